// The delivery state of one partition in one share group (KIP-932).
//
// Everything before the start offset is finished. The records after it that a fetch has reached are
// in flight, and each has a state and a delivery count. Kafka stores that state when a delivery
// ends, but keeps locks only in the leader's memory. A new leader therefore knows nothing of the
// deliveries in progress, and does not count them.

import { ErrorCode } from "../../protocol/catalog/constants.ts";
import { AcknowledgeType } from "../../protocol/enums.ts";
import type { ShareAcknowledgeRequestAcknowledgementBatch as AcknowledgementBatch } from "../../protocol/messages/share-acknowledge.ts";
import type {
  ShareFetchRequest,
  ShareFetchResponseAcquiredRecordsInit as AcquiredRecords,
} from "../../protocol/messages/share-fetch.ts";
import type { FakeConfigValues } from "../configs/config_store.ts";
import { parseResetDuration } from "../configs/definitions.ts";
import type { StoredBatch } from "../log/partition_log.ts";
import type { FakePartition } from "../metadata/topic.ts";

/** What has become of an offset in a share group. */
export interface FakeDelivery {
  /** The partition index. */
  readonly partition: number;
  /** The offset. */
  readonly offset: bigint;
  /**
   * The last four states are final. `exhausted` means that the delivery limit was reached, and
   * `skipped` that the offset is a gap, or its record was aborted or deleted.
   */
  readonly state: "available" | "acquired" | "accepted" | "rejected" | "exhausted" | "skipped";
  /** How often a member has acquired the offset. */
  readonly deliveryCount: number;
}

interface InFlightRecord {
  readonly offset: bigint;
  state: FakeDelivery["state"];
  deliveryCount: number;
  /** The latest lock, which applies only while the record is acquired. */
  lock?: { readonly memberId: string; readonly deadlineMs: number };
}

type Limits = Pick<ShareFetchRequest, "maxRecords" | "batchSize" | "shareAcquireMode">;

/** Whether `maxRecords` is rounded up to whole batches (KIP-1206). */
const ShareAcquireMode = { BATCH_OPTIMIZED: 0, RECORD_LIMIT: 1 };
/** The minimum number of finished records that a partition remembers for `listDeliveries()`. */
const HISTORY_LENGTH = 50_000;
const OUTCOMES = new Map<number, FakeDelivery["state"]>([
  [AcknowledgeType.GAP, "skipped"],
  [AcknowledgeType.ACCEPT, "accepted"],
  [AcknowledgeType.REJECT, "rejected"],
]);

export class SharePartition {
  readonly partition: FakePartition;
  readonly #configs: FakeConfigValues;
  /** The records in flight, grouped as they were first acquired. Kafka redelivers in these units. */
  #batches: InFlightRecord[][] = [];
  readonly #history: InFlightRecord[] = [];
  #startOffset = -1n;
  /** The leader that has the partition in memory. It loads the partition at the first fetch. */
  #leader: Pick<FakePartition, "leaderId" | "leaderEpoch"> | undefined;
  /** The state that was last stored. Kafka stores the start offset just before it advances it. */
  #stored: { startOffset: bigint; finishedCount: number } | undefined;
  #leaderEpoch = 0;

  /** @param configs The group's configs. */
  constructor(partition: FakePartition, configs: FakeConfigValues, startOffset = -1n) {
    this.partition = partition;
    this.#configs = configs;
    this.#startOffset = startOffset;
    if (startOffset >= 0n) this.#stored = { startOffset, finishedCount: 0 };
  }

  /** When the next lock expires. */
  get deadlineMs(): number {
    return this.#acquired.reduce((min, { lock }) => Math.min(min, lock!.deadlineMs), Infinity);
  }

  get deliveries(): FakeDelivery[] {
    const { index: partition } = this.partition;
    return [...this.#history, ...this.#records]
      .map(({ offset, state, deliveryCount }) => ({ partition, offset, state, deliveryCount }));
  }

  /** The offset at which the group's isolation level makes a fetch stop. */
  get readableEndOffset(): bigint {
    const { log } = this.partition;
    return this.#isReadCommitted ? log.lastStableOffset : log.highWatermark;
  }

  /** Returns the start offset and the number of unfinished offsets after it (KIP-1226). */
  describe(): { startOffset: bigint; leaderEpoch: number; lag: bigint } {
    const { startOffset = -1n, finishedCount = 0 } = this.#stored ?? {};
    const lag = this.partition.log.highWatermark - startOffset - BigInt(finishedCount);
    return { startOffset, leaderEpoch: this.#leaderEpoch, lag: this.#stored ? lag : -1n };
  }

  /** Applies a change of leader, and releases the records whose locks have expired. */
  advance(nowMs: number): void {
    this.#checkLeader();
    this.#release(this.#acquired.filter(({ lock }) => lock!.deadlineMs <= nowMs));
    if (this.#freeLockCount > 0) return;
    // Move the start offset past finished records. Skipped records get no acknowledgement, and
    // would otherwise keep counting as in flight.
    this.#moveStart(this.#records.find((it) => !isFinished(it))?.offset ?? this.#endOffset);
  }

  isLoadedBy(nodeId: number): boolean {
    this.#checkLeader();
    return this.#leader?.leaderId === nodeId;
  }

  /** Forgets what only the leader's memory holds. */
  unload(): void {
    this.#leader = undefined;
    for (const record of this.#acquired) {
      record.state = "available";
      record.deliveryCount--;
    }
    const isUnknown = (it: InFlightRecord) => it.state === "available" && it.deliveryCount === 0;
    while (this.#batches.at(-1)?.every(isUnknown)) this.#batches.pop();
  }

  /** Prepares for a fetch. Returns `false` if `by_duration` finds no record to start with. */
  load(): boolean {
    if (!this.#leader && !this.#stored) this.#startOffset = this.#findInitialOffset();
    if (this.#startOffset < 0n) return false;
    const { leaderId, leaderEpoch } = this.partition;
    this.#leader = { leaderId, leaderEpoch };
    this.#leaderEpoch = leaderEpoch;
    return true;
  }

  /** Moves to the start of the log if the next record has been deleted, and returns whether it was. */
  skipDeleted(): boolean {
    const { startOffset } = this.partition.log;
    const isDeleted = this.#nextOffset < startOffset;
    if (isDeleted) this.#moveStart(startOffset);
    return isDeleted;
  }

  /**
   * Returns the log's batches from the first available offset on, or `undefined` if the limit on
   * records in flight has been reached.
   */
  read(
    { maxBytes, minOneBatch }: { maxBytes: number; minOneBatch: boolean },
  ): StoredBatch[] | undefined {
    const { log } = this.partition;
    const offset = this.#nextOffset;
    if (offset === this.#endOffset && this.#freeLockCount <= 0) return undefined;
    // Every batch has at least one offset, so no fetch can acquire more batches than this.
    const maxCount = this.#configs.getNumber("share.partition.max.record.locks");
    let sizeBytes = 0;
    return log.listBatches(offset, this.readableEndOffset, maxCount)
      .filter(({ bytes }, i) => {
        sizeBytes += bytes.length;
        return sizeBytes <= maxBytes || minOneBatch && i === 0;
      });
  }

  /** Locks records for a member, from the batches that `read()` has just returned. */
  acquire(
    memberId: string,
    source: readonly StoredBatch[],
    limits: Limits,
    nowMs: number,
  ): AcquiredRecords[] {
    if (!source[0] || limits.maxRecords <= 0) return [];
    // Compaction may have removed whole batches.
    const { baseOffset } = source[0];
    for (const record of this.#records) {
      if (record.state === "available" && record.offset < baseOffset) record.state = "skipped";
    }
    if (this.#batches.length === 0) this.#moveStart(baseOffset);
    const lock = this.#createLock(memberId, nowMs);
    const { log } = this.partition;
    const skipsAborted = this.#isReadCommitted;
    return this.#select(source, limits).flatMap((records) => {
      for (const record of records) {
        record.state = skipsAborted && log.isAborted(record.offset) ? "skipped" : "acquired";
        record.deliveryCount++;
        record.lock = lock;
      }
      return toRanges(records.filter(({ state }) => state === "acquired"));
    });
  }

  /** Applies all the acknowledgements, or none. Renewals before an error still apply, as in Kafka. */
  acknowledge(
    memberId: string,
    batches: readonly AcknowledgementBatch[],
    nowMs: number,
  ): { errorCode: number; errorMessage: string } | undefined {
    const fail = (errorMessage: string, errorCode: number = ErrorCode.INVALID_RECORD_STATE) => (
      { errorCode, errorMessage }
    );
    const types = new Map<InFlightRecord, number>();
    const records = this.#records;
    const renewed = this.#createLock(memberId, nowMs);
    const canRenew = this.#configs.getBoolean("share.renew.acknowledge.enable");
    let index = 0;
    for (const { firstOffset, lastOffset, acknowledgeTypes } of batches) {
      if (lastOffset < this.#startOffset) continue;
      if (records.length === 0) {
        return fail(
          "Batch record not found. The request batch offsets are not found in the cache.",
        );
      }
      if (lastOffset >= this.#endOffset) {
        const which = firstOffset >= this.#endOffset ? "first" : "last";
        const reason = `The ${which} offset in request is past acquired records.`;
        return fail(`Batch record not found. ${reason}`, ErrorCode.INVALID_REQUEST);
      }
      // A batch may begin at the last offset of the one before it.
      for (
        index = Math.max(0, index - 1);
        index < records.length && records[index]!.offset <= lastOffset;
        index++
      ) {
        const record = records[index]!;
        if (record.offset < firstOffset) continue;
        if (record.state !== "acquired" || types.has(record)) {
          return fail("The offset cannot be acknowledged. The offset is not acquired.");
        }
        if (record.lock!.memberId !== memberId) return fail("Member is not the owner of offset");
        const type = acknowledgeTypes[Number(record.offset - firstOffset)] ?? acknowledgeTypes[0]!;
        if (type !== AcknowledgeType.RENEW) types.set(record, type);
        else if (canRenew) record.lock = renewed;
        else return fail("Renewing acquisition locks is not enabled for the group.");
      }
    }
    this.#endDeliveries(types);
    return undefined;
  }

  /** Releases the records of a member whose share session has ended. */
  releaseAll(memberId: string): void {
    this.#release(this.#acquired.filter(({ lock }) => lock!.memberId === memberId));
  }

  get #records(): InFlightRecord[] {
    return this.#batches.flat().filter(({ offset }) => offset >= this.#startOffset);
  }

  get #acquired(): InFlightRecord[] {
    return this.#records.filter(({ state }) => state === "acquired");
  }

  /** The offset after the records in flight. */
  get #endOffset(): bigint {
    const last = this.#batches.at(-1)?.at(-1);
    return last ? last.offset + 1n : this.#startOffset;
  }

  get #nextOffset(): bigint {
    return this.#records.find(({ state }) => state === "available")?.offset ?? this.#endOffset;
  }

  /** How many more records can be in flight. Those after an unfinished record all count. */
  get #freeLockCount(): number {
    const count = Number(this.#endOffset - this.#startOffset);
    return this.#configs.getNumber("share.partition.max.record.locks") - count;
  }

  get #isReadCommitted(): boolean {
    return this.#configs.getString("share.isolation.level") === "read_committed";
  }

  #checkLeader(): void {
    if (this.#leader && this.#leader.leaderEpoch !== this.partition.leaderEpoch) this.unload();
  }

  #createLock(memberId: string, nowMs: number): NonNullable<InFlightRecord["lock"]> {
    const durationMs = this.#configs.getNumber("share.record.lock.duration.ms");
    return { memberId, deadlineMs: nowMs + durationMs };
  }

  #findInitialOffset(): bigint {
    const { log } = this.partition;
    const strategy = this.#configs.getString("share.auto.offset.reset")!;
    if (strategy === "earliest") return log.startOffset;
    if (strategy === "latest") return log.highWatermark;
    const timestamp = Math.max(0, Date.now() - parseResetDuration(strategy));
    return log.findByTimestamp(BigInt(timestamp)).offset;
  }

  /** Chooses the records for a fetch: first those that are available again, and then new ones. */
  #select(source: readonly StoredBatch[], limits: Limits): InFlightRecord[][] {
    const isStrict = limits.shareAcquireMode === ShareAcquireMode.RECORD_LIMIT;
    const { lastOffset } = source.at(-1)!;
    const freeLockCount = this.#freeLockCount;
    let remaining = freeLockCount > 0
      ? Math.min(limits.maxRecords, freeLockCount)
      : limits.maxRecords;
    const selected: InFlightRecord[][] = [];
    const deliveryLimit = this.#configs.getNumber("share.delivery.count.limit");
    for (const batch of this.#batches) {
      const available = batch.filter((it) => it.state === "available" && it.offset <= lastOffset);
      if (available.length === 0) continue;
      const portion = throttle(available, batch.length, deliveryLimit);
      if (portion && selected.length > 0) return selected;
      selected.push((portion ?? available).slice(0, isStrict ? remaining : undefined));
      remaining -= selected.at(-1)!.length;
      if (portion || remaining <= 0) return selected;
    }
    if (freeLockCount <= 0 || lastOffset < this.#endOffset) return selected;
    const added = this.#extend(source, remaining, isStrict ? Infinity : limits.batchSize);
    return [...selected, ...added.map((batch) => isStrict ? batch.slice(0, remaining) : batch)];
  }

  /** Puts `count` more offsets in flight, and the rest of the log's batch that has the last one. */
  #extend(source: readonly StoredBatch[], count: number, batchSize: number): InFlightRecord[][] {
    const added: InFlightRecord[][] = [[]];
    let offset = this.#endOffset;
    if (offset < source[0]!.baseOffset) offset = source[0]!.baseOffset;
    const limit = offset + BigInt(count);
    const addUntil = (end: bigint) => {
      while (offset < end) {
        added.at(-1)!.push({ offset: offset++, state: "available", deliveryCount: 0 });
      }
    };
    for (const { baseOffset, lastOffset } of source) {
      if (lastOffset < offset) continue;
      addUntil(baseOffset < limit ? baseOffset : limit);
      if (offset >= limit) break;
      if (added.at(-1)!.length >= Math.max(1, batchSize)) added.push([]);
      addUntil(lastOffset + 1n);
    }
    this.#batches.push(...added);
    return added;
  }

  #release(records: readonly InFlightRecord[]): void {
    this.#endDeliveries(new Map(records.map((record) => [record, AcknowledgeType.RELEASE])));
  }

  #endDeliveries(types: ReadonlyMap<InFlightRecord, number>): void {
    if (types.size === 0) return;
    const limit = this.#configs.getNumber("share.delivery.count.limit");
    for (const [record, type] of types) {
      record.state = OUTCOMES.get(type) ??
        (record.deliveryCount < limit ? "available" : "exhausted");
    }
    const records = this.#records;
    const unfinished = records.filter((record) => !isFinished(record));
    const finishedCount = records.length - unfinished.length;
    this.#stored = { startOffset: this.#startOffset, finishedCount };
    this.#moveStart(unfinished[0]?.offset ?? this.#endOffset);
  }

  #moveStart(startOffset: bigint): void {
    if (startOffset <= this.#startOffset) return;
    for (const record of this.#records.filter(({ offset }) => offset < startOffset)) {
      if (!isFinished(record)) record.state = "skipped";
      this.#history.push(record);
    }
    this.#startOffset = startOffset;
    if (this.#history.length > 2 * HISTORY_LENGTH) this.#history.splice(0, HISTORY_LENGTH);
    this.#batches = this.#batches.filter((batch) => batch.at(-1)!.offset >= startOffset);
  }
}

function isFinished({ state }: InFlightRecord): boolean {
  return state !== "available" && state !== "acquired";
}

/**
 * Returns the records to deliver by themselves, if some have used half of their deliveries. Kafka
 * halves the portion each time, and makes a last delivery alone, so that a record that crashes its
 * consumer does not use up the deliveries of its neighbours.
 */
function throttle(
  available: readonly InFlightRecord[],
  batchLength: number,
  deliveryLimit: number,
): InFlightRecord[] | undefined {
  const threshold = Math.max(2, Math.ceil(deliveryLimit / 2));
  const suspect = available.find(({ deliveryCount }) => deliveryCount >= threshold);
  if (!suspect) return undefined;
  const size = Math.max(1, batchLength >> suspect.deliveryCount - threshold + 1);
  const portion = available.slice(0, size > available.indexOf(suspect) ? size : undefined);
  const last = portion.findIndex(({ deliveryCount }) => deliveryCount === deliveryLimit - 1);
  return last < 0 ? portion : portion.slice(0, Math.max(1, last));
}

function toRanges(records: readonly InFlightRecord[]): AcquiredRecords[] {
  const ranges: AcquiredRecords[] = [];
  for (const { offset, deliveryCount } of records) {
    const last = ranges.at(-1);
    if (last?.lastOffset === offset - 1n && last.deliveryCount === deliveryCount) {
      last.lastOffset = offset;
    } else ranges.push({ firstOffset: offset, lastOffset: offset, deliveryCount });
  }
  return ranges;
}
