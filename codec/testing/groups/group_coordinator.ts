import { ErrorCode } from "../../protocol/catalog/constants.ts";
import { ClassicGroup } from "./classic_group.ts";
import type { ConsumerGroup } from "./consumer_group.ts";
import type { Committer } from "./group.ts";
import type { OffsetStore } from "./offset_store.ts";

/** Kafka forgets empty groups and their offsets after a week. The fake limits their number instead. */
const MAX_GROUPS = 10_000;
/** The first versions of OffsetCommit and TxnOffsetCommit that have the errors of KIP-848. */
const FIRST_NEW_ERRORS_VERSION = 9;
const FIRST_NEW_ERRORS_TXN_VERSION = 6;

export type Group = ClassicGroup | ConsumerGroup;

/**
 * The groups of a cluster, which all brokers share. There are no timers: whenever a group is looked
 * up, it is reloaded if its coordinator has changed, and applies the timeouts that are due.
 *
 * @internal
 */
export class GroupCoordinator {
  readonly #offsets: OffsetStore;
  readonly #findCoordinatorId: (groupId: string) => number | undefined;
  readonly #groups = new Map<string, Group>();
  /** The coordinator of each group at its last lookup. */
  readonly #coordinatorIds = new WeakMap<Group, number | undefined>();
  /** The group IDs, least recently used first. */
  readonly #usage = new Set<string>();

  constructor(offsets: OffsetStore, findCoordinatorId: (groupId: string) => number | undefined) {
    this.#offsets = offsets;
    this.#findCoordinatorId = findCoordinatorId;
  }

  get groupIds(): string[] {
    return [...this.#groups.keys()];
  }

  get(groupId: string, nowMs: number): Group | undefined {
    const group = this.#groups.get(groupId);
    if (!group) return undefined;
    const coordinatorId = this.#findCoordinatorId(groupId);
    if (coordinatorId !== this.#coordinatorIds.get(group)) group.reload(nowMs);
    this.#coordinatorIds.set(group, coordinatorId);
    group.advance(nowMs);
    if (this.#usage.delete(groupId)) this.#usage.add(groupId);
    return group;
  }

  /** Adds a group, or replaces an empty group that used the other protocol. */
  set(groupId: string, group: Group, nowMs: number): void {
    for (const id of this.#usage) {
      if (this.#groups.size < MAX_GROUPS || this.#groups.has(groupId)) break;
      const oldest = this.#groups.get(id)!;
      oldest.advance(nowMs);
      if (oldest.state === "Empty") this.delete(id);
    }
    this.#usage.add(groupId);
    this.#groups.set(groupId, group);
    this.#coordinatorIds.set(group, this.#findCoordinatorId(groupId));
  }

  /** Deletes a group and its offsets. */
  delete(groupId: string): void {
    this.#offsets.delete((id) => id === groupId);
    this.#usage.delete(groupId);
    this.#groups.delete(groupId);
  }

  /** Returns the error code for a commit. Creates the group if the sender is not a member. */
  validateCommit(committer: Committer, nowMs: number): number {
    const { groupId, generationId, isTransactional, apiVersion } = committer;
    if (generationId < 0 && !this.#groups.has(groupId)) {
      this.set(groupId, new ClassicGroup(), nowMs);
    }
    const errorCode = this.get(groupId, nowMs)?.validateCommit(committer, nowMs) ??
      ErrorCode.GROUP_ID_NOT_FOUND;
    const isNewError = errorCode === ErrorCode.GROUP_ID_NOT_FOUND ||
      errorCode === ErrorCode.STALE_MEMBER_EPOCH;
    const firstVersion = isTransactional ? FIRST_NEW_ERRORS_TXN_VERSION : FIRST_NEW_ERRORS_VERSION;
    return isNewError && apiVersion < firstVersion ? ErrorCode.ILLEGAL_GENERATION : errorCode;
  }
}
