import { ErrorCode } from "../../protocol/catalog/constants.ts";
import type { ConfigStore, FakeConfigValues } from "../configs/config_store.ts";
import type { PartitionKey } from "./assignors.ts";
import { ClassicGroup } from "./classic_group.ts";
import type { ConsumerGroup } from "./consumer_group.ts";
import type { Committer } from "./group.ts";
import type { OffsetStore } from "./offset_store.ts";
import type { ShareGroup } from "./share_group.ts";
import type { SharePartition } from "./share_partition.ts";

/** Beyond either limit, the least recently used empty groups are deleted before they expire. */
const MAX_GROUPS = 10_000;
const MAX_SIZE_MIB = 64;
const MINUTE_MS = 60_000;
/** The first versions of OffsetCommit and TxnOffsetCommit that have the errors of KIP-848. */
const FIRST_NEW_ERRORS_VERSION = 9;
const FIRST_NEW_ERRORS_TXN_VERSION = 6;

export type Group = ClassicGroup | ConsumerGroup | ShareGroup;

interface Entry {
  group: Group;
  /** The coordinator at the last lookup. */
  coordinatorId: number | undefined;
  /** The time of the last lookup that found members, or of the last commit. */
  lastActiveMs: number;
  /** The memory for the group and its offsets, when it was last measured. */
  sizeBytes: number;
}

/**
 * The groups of a cluster, which all brokers share. There are no timers: whenever a group is looked
 * up, it is reloaded if its coordinator has changed, and applies the timeouts that are due.
 *
 * @internal
 */
export class GroupCoordinator {
  readonly #offsets: OffsetStore;
  readonly #configs: ConfigStore;
  readonly #findCoordinatorId: (groupId: string) => number | undefined;
  readonly #entries = new Map<string, Entry>();
  /** The group IDs, least recently used first. */
  readonly #usage = new Set<string>();
  #sizeBytes = 0;
  /** The group of the last request that could add data, which has not been measured since. */
  #growingId = "";

  constructor(
    offsets: OffsetStore,
    configs: ConfigStore,
    findCoordinatorId: (groupId: string) => number | undefined,
  ) {
    this.#offsets = offsets;
    this.#configs = configs;
    this.#findCoordinatorId = findCoordinatorId;
  }

  get groupIds(): string[] {
    return [...this.#entries.keys()];
  }

  /** Returns a group as the last request left it. */
  peek(groupId: string): Group | undefined {
    return this.#entries.get(groupId)?.group;
  }

  /** Returns the partitions of a share group, which their leaders use without the coordinator. */
  getSharePartitions(groupId: string): ReadonlyMap<PartitionKey, SharePartition> {
    const group = this.peek(groupId);
    return group?.type === "share" ? group.partitions : new Map();
  }

  get(groupId: string, nowMs: number): Group | undefined {
    const entry = this.#entries.get(groupId);
    if (!entry) return undefined;
    const coordinatorId = this.#findCoordinatorId(groupId);
    const configs = this.#configs.broker(coordinatorId);
    if (coordinatorId !== entry.coordinatorId) entry.group.reload(nowMs);
    entry.coordinatorId = coordinatorId;
    entry.group.advance(nowMs);
    // A share group never expires.
    if (entry.group.state !== "Empty" || entry.group.type === "share") entry.lastActiveMs = nowMs;
    else if (
      nowMs - entry.lastActiveMs >= configs.getNumber("offsets.retention.minutes") * MINUTE_MS
    ) {
      this.delete(groupId);
      return undefined;
    }
    const migration = entry.group.type === "consumer" && entry.group.findDowngrade();
    if (migration && allowsMigration(configs, "downgrade")) {
      entry.group = ClassicGroup.fromMigration(migration, nowMs);
    }
    if (this.#usage.delete(groupId)) this.#usage.add(groupId);
    return entry.group;
  }

  /** Adds a group, or replaces one that used the other protocol. */
  set(groupId: string, group: Group, nowMs: number): void {
    const coordinatorId = this.#findCoordinatorId(groupId);
    const { sizeBytes = 0 } = this.#entries.get(groupId) ?? {};
    this.#usage.add(groupId);
    this.#entries.set(groupId, { group, coordinatorId, lastActiveMs: nowMs, sizeBytes });
  }

  /** Deletes a group and its offsets. */
  delete(groupId: string): void {
    this.#offsets.delete(() => true, groupId);
    this.#sizeBytes -= this.#entries.get(groupId)?.sizeBytes ?? 0;
    this.#usage.delete(groupId);
    this.#entries.delete(groupId);
  }

  /**
   * Deletes empty groups, if necessary, before a request that can create a group or add data to it.
   *
   * @throws {RangeError} If the groups that are in use are too many or too large.
   */
  reserve(groupId: string, nowMs: number): void {
    this.#measure(this.#growingId);
    this.#growingId = groupId;
    const isTooLarge = () => this.#sizeBytes > MAX_SIZE_MIB << 20;
    const isWithinLimits = () =>
      !isTooLarge() && (this.#entries.size < MAX_GROUPS || this.#entries.has(groupId));
    for (const id of this.#usage) {
      if (isWithinLimits()) return;
      const { group } = this.#entries.get(id)!;
      group.advance(nowMs);
      if (group.state === "Empty" && id !== groupId) this.delete(id);
      else if (isTooLarge()) this.#measure(id);
    }
    if (isWithinLimits()) return;
    throw new RangeError(
      `The fake cluster is limited to ${MAX_GROUPS} groups, and ${MAX_SIZE_MIB} MiB for them and their offsets.`,
    );
  }

  /** Returns the error code for a commit. Creates the group if the sender is not a member. */
  validateCommit(committer: Committer, nowMs: number): number {
    const { groupId, generationId, isTransactional, apiVersion } = committer;
    this.reserve(groupId, nowMs);
    const group = this.get(groupId, nowMs) ?? (generationId < 0 ? new ClassicGroup() : undefined);
    const errorCode = group?.validateCommit(committer, nowMs) ?? ErrorCode.GROUP_ID_NOT_FOUND;
    if (group && !errorCode) this.set(groupId, group, nowMs);
    const isNewError = errorCode === ErrorCode.GROUP_ID_NOT_FOUND ||
      errorCode === ErrorCode.STALE_MEMBER_EPOCH;
    const firstVersion = isTransactional ? FIRST_NEW_ERRORS_TXN_VERSION : FIRST_NEW_ERRORS_VERSION;
    return isNewError && apiVersion < firstVersion ? ErrorCode.ILLEGAL_GENERATION : errorCode;
  }

  #measure(groupId: string): void {
    const entry = this.#entries.get(groupId);
    if (!entry) return;
    this.#sizeBytes -= entry.sizeBytes;
    entry.sizeBytes = groupId.length + entry.group.sizeBytes + this.#offsets.measure(groupId);
    this.#sizeBytes += entry.sizeBytes;
  }
}

/** Returns whether a group with members can change from or to the classic protocol. */
export function allowsMigration(
  brokerConfigs: FakeConfigValues,
  direction: "upgrade" | "downgrade",
): boolean {
  const policy = brokerConfigs.getString("group.consumer.migration.policy");
  return policy === direction || policy === "bidirectional";
}
