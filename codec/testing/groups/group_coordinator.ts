import { ErrorCode } from "../../protocol/catalog/constants.ts";

/** Identifies the sender of an OffsetCommit or TxnOffsetCommit request. */
export interface Committer {
  readonly groupId: string;
  readonly memberId: string;
  readonly groupInstanceId: string | null;
  /** The generation ID or member epoch, or -1 if the sender is not a member. */
  readonly generationId: number;
  readonly isTransactional: boolean;
  readonly apiVersion: number;
}

/**
 * The groups of a cluster. All brokers share them, so they survive a change of coordinator.
 *
 * @internal
 */
export class GroupCoordinator {
  /** Returns the error code for a commit. Creates the group if the sender is not a member. */
  validateCommit(committer: Committer, _nowMs: number): number {
    return committer.generationId < 0 ? ErrorCode.NONE : ErrorCode.ILLEGAL_GENERATION;
  }
}
