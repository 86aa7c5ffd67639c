// What a transaction needs from the consumer of its input. Neither client imports the other, so that
// a bundle can contain only one of them.

import type { TopicPartition } from "../cluster/partitions.ts";

/** Identifies a group member to the coordinator, which rejects the commits of former members. */
export interface MemberIdentity {
  readonly groupId: string;
  readonly memberId: string;
  readonly generationIdOrMemberEpoch: number;
  readonly groupInstanceId: string | null;
}

/** The offset to commit for a partition: that of the next record to read. */
export interface PartitionOffset extends TopicPartition {
  readonly offset: bigint;
  /** The leader epoch of the previous record, or -1. With it, the next reader detects truncation. */
  readonly leaderEpoch: number;
  /** The topic that was read. The name may belong to another by the time that a request is sent. */
  readonly topicId?: string | undefined;
}

/** Commits in the name of a consumer, which is usually a member of its group. */
export interface CommitAuthority {
  /**
   * Calls `commit` until it succeeds, with the member's current identity and a timeout for its call.
   * It is repeated after a transient error, and if a rebalance has changed the identity meanwhile.
   */
  commitAsMember(
    commit: (member: MemberIdentity, timeoutMs: number) => Promise<unknown>,
    deadlineMs: number,
  ): Promise<void>;
}

export type TransactionOutcome = "committed" | "aborted" | "unknown";

/** Consecutive records of one partition, as the input of a transaction. */
export interface TransactionInput {
  readonly group: CommitAuthority;
  readonly offset: PartitionOffset;
  /** Until `end`, only the transaction that has these inputs can commit later records. */
  begin(inputs: readonly TransactionInput[]): void;
  /**
   * Waits for the consumer's own commits of the partition, and holds back further ones until `end`.
   * Kafka keeps the offset that was written last, even if the transaction commits after that.
   *
   * @throws {ClientError} At the deadline.
   */
  beginCommit(deadlineMs: number): Promise<void>;
  /**
   * Refreshes stale metadata, so that `checkCurrent` notices a topic that was deleted and created
   * again. One call covers the `offsets` of all inputs from the same consumer.
   */
  confirmTopics(offsets: readonly PartitionOffset[]): Promise<void>;
  /**
   * @throws {ClientError} If the partition is no longer assigned, the records will be delivered again,
   *   or an earlier one is in another transaction.
   */
  checkCurrent(): void;
  /**
   * Reports the transaction's outcome. After a commit, the partition moves on. After an abort, it
   * goes back to the first record. If the outcome is unknown, it fetches the committed offset.
   */
  end(outcome: TransactionOutcome): void;
}

/** Turns records of one partition into the inputs of one transaction, in the order of their offsets. */
export type InputFactory = (records: readonly object[]) => TransactionInput[];

/**
 * The input factory of each partition, by the `signal` that its records share. Only a consumer with
 * a group adds one.
 */
export const inputFactories: WeakMap<AbortSignal, InputFactory> = /* @__PURE__ */ new WeakMap();
