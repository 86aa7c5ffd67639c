import { AcknowledgeType } from "../../protocol/enums.ts";
import type { ShareFetchResponse } from "../../protocol/messages/share-fetch.ts";
import { scanBatches } from "../../protocol/records/fetched_records.ts";
import { decompressAndRead } from "../../protocol/records/open_batch.ts";
import { describePartition, formatPartition } from "../cluster/partitions.ts";
import { getBatchOptions, toBatchError } from "../consumer/shared/batch_limits.ts";
import { FetchedRecord } from "../consumer/shared/record.ts";
import { RecordBytes } from "../context/record_data.ts";
import { addContext } from "../errors/causes.ts";
import { ClientError } from "../errors/client_error.ts";
import { Lock, type LockOwner } from "./lock.ts";
import type { ShareContext } from "./options.ts";

type Fetched = ShareFetchResponse["responses"][number]["partitions"][number];

/** An entry of the `acknowledgementBatches` of a request. One type applies to all its offsets. */
interface Range {
  readonly firstOffset: bigint;
  lastOffset: bigint;
  readonly acknowledgeTypes: readonly [number];
}

/** The acknowledgements of one partition in one request. */
export interface Acknowledgements {
  readonly ranges: readonly Range[];
  /** Receives the broker's result for the partition, which applies to all of them. */
  handleResult(error: ClientError | undefined): void;
}

/** The callbacks from a partition to its session. */
export interface PartitionListener {
  onSettled(): void;
  /** Called if the acceptance or rejection of a record has failed. */
  onFailure(error: ClientError): void;
}

const COUNTERS = [undefined, "recordsAccepted", "recordsReleased", "recordsRejected"] as const;

/** The locks that a share session holds in one partition, and its unsent acknowledgements. */
export class SharePartition implements LockOwner {
  readonly topic: string;
  readonly topicId: string;
  readonly partition: number;
  /** The locks that are not lost, and whose outcome the broker has not confirmed, by offset. */
  readonly locks: Map<bigint, Lock> = new Map();
  /** Whether the session should fetch it. Its locks outlast that. */
  isAssigned = true;
  readonly #context: ShareContext;
  readonly #listener: PartitionListener;
  #settled: Lock[] = [];
  /** Acquired offsets that have no record for the application. */
  #gaps: Range[] = [];

  constructor(
    context: ShareContext,
    { topic, topicId, partition }: Pick<SharePartition, "topic" | "topicId" | "partition">,
    listener: PartitionListener,
  ) {
    this.topic = topic;
    this.topicId = topicId;
    this.partition = partition;
    this.#context = context;
    this.#listener = listener;
  }

  get hasAcknowledgements(): boolean {
    return this.#settled.length > 0 || this.#gaps.length > 0;
  }

  handleSettled(lock: Lock): void {
    if (this.#settled.push(lock) === 1) this.#listener.onSettled();
  }

  /**
   * Returns a lock for each acquired record. A response has whole batches, of which other members
   * may have acquired the rest.
   *
   * @throws {ClientError} If a batch cannot be read. Closing the session releases its records.
   */
  async acquire({ records, acquiredRecords }: Fetched, expiresMs: number): Promise<Lock[]> {
    const { settings, counters, clock } = this.#context;
    const nowMs = clock.nowMs();
    const ranges = [...acquiredRecords].sort((a, b) => Number(a.firstOffset - b.firstOffset));
    const locks: Lock[] = [];
    /** The first offset that is not accounted for, which is in or before `ranges[0]`. */
    let next = ranges[0]?.firstOffset ?? 0n;
    const skipTo = (end: bigint, type: number) => {
      for (let range; (range = ranges[0]) && next < end;) {
        const lastOffset = range.lastOffset < end ? range.lastOffset : end - 1n;
        if (next <= lastOffset) {
          this.#gaps.push({ firstOffset: next, lastOffset, acknowledgeTypes: [type] });
        }
        next = lastOffset + 1n;
        if (next > range.lastOffset) next = (ranges.shift(), ranges[0]?.firstOffset ?? end);
      }
    };
    try {
      const options = getBatchOptions(settings);
      for (const { batch, isVisible } of scanBatches({ records }, options)) {
        if (ranges.length === 0) break;
        counters.bytesReceived += batch.bytes.length;
        const decoded = isVisible && batch.lastOffset >= next
          ? await decompressAndRead(batch, options, RecordBytes)
          : [];
        const first = locks.length;
        for (const record of decoded) {
          skipTo(record.offset, AcknowledgeType.GAP);
          if (record.offset !== next || !ranges[0]) continue;
          const lock = new Lock(this, next++, nowMs, expiresMs);
          lock.record = new FetchedRecord(lock, record, ranges[0].deliveryCount);
          locks.push(lock);
          if (next > ranges[0].lastOffset) next = (ranges.shift(), ranges[0]?.firstOffset ?? next);
        }
        skipTo(batch.lastOffset + 1n, AcknowledgeType.GAP);
        // A few records must not keep a large batch in memory.
        for (const lock of 2 * (locks.length - first) < decoded.length ? locks.slice(first) : []) {
          lock.record = FetchedRecord.copy(lock.record, lock, lock.record.deliveryCount);
        }
      }
    } catch (cause) {
      const { topic, partition } = this;
      const action = `read ${describePartition(this)} at offset ${next}`;
      const error = toBatchError(cause as Error, settings);
      const advice = error.reason === "CORRUPT_BATCH" ? undefined : error.advice;
      throw addContext(action, error, { topic, partition, offset: next, advice });
    }
    // Nothing shows that the offsets after the last batch have no records.
    skipTo(2n ** 63n, AcknowledgeType.RELEASE);
    const repeated = locks.flatMap(({ offset }) => this.locks.get(offset) ?? []);
    // The broker can be the first to notice that a lock has expired.
    this.expire(repeated, nowMs);
    if (repeated[0]) this.lose(repeated, createLossError("the broker has delivered them again"));
    for (const lock of locks) this.locks.set(lock.offset, lock);
    return locks;
  }

  /** Removes and returns the outcomes and the gaps. */
  takeAcknowledgements(nowMs: number): Acknowledgements {
    // One offset that is no longer locked would make the broker reject all of them.
    this.expire(this.#settled, nowMs);
    const locks = this.#settled.splice(0).filter(({ isLost }) => !isLost);
    // From now on, only the response can tell whether they were in time.
    for (const lock of locks) lock.expiresMs = Infinity;
    return {
      ranges: toRanges(this.#gaps.splice(0), locks, (lock) => lock.outcome!),
      handleResult: (error) => {
        if (error) return this.lose(locks, error);
        for (const { offset, outcome } of locks) {
          if (this.locks.delete(offset)) this.#context.counters[COUNTERS[outcome!]]++;
        }
      },
    };
  }

  /** Returns the renewals that are due. They would make their locks last until `expiresMs`. */
  takeRenewals(expiresMs: number): Acknowledgements {
    const locks = [...this.locks.values()].filter((it) => it.isOpen && it.renewal === "requested");
    return {
      ranges: toRanges([], locks, () => AcknowledgeType.RENEW),
      handleResult: (error) => {
        for (const lock of locks) {
          lock.renewal = error ? "ended" : "none";
          if (!error) lock.expiresMs = expiresMs;
        }
      },
    };
  }

  /** Loses those of these locks whose time is up. */
  expire(locks: Iterable<Lock>, nowMs: number): void {
    const expired = [...locks].filter(({ expiresMs }) => expiresMs <= nowMs);
    if (expired.length === 0) return;
    const { maxPollIntervalMs, acknowledgementMode } = this.#context.settings;
    const isMissing = acknowledgementMode === "explicit" &&
      expired.some(({ isDelivered, isOpen }) => isDelivered && isOpen);
    const advice = expired.some(({ sinceMs }) => nowMs >= sinceMs + maxPollIntervalMs)
      ? "Increase maxPollIntervalMs, or do less work at a time."
      : expired.some(({ renewal }) => renewal === "ended")
      ? "The broker has not renewed them. Check share.renew.acknowledge.enable and share.record.lock.duration.ms of the group."
      : "Check whether the broker is slow, or the event loop was blocked.";
    const problem = `they have expired${isMissing ? " without a call of acknowledge()" : ""}`;
    this.lose(expired, createLossError(problem, advice));
  }

  /** Forgets everything that the broker would no longer accept. */
  loseAll(cause: ClientError): void {
    this.lose([...this.locks.values()], cause);
    this.#settled = [];
    this.#gaps = [];
  }

  /** Aborts the signals of these records, and reports them in one event. */
  lose(candidates: readonly Lock[], cause: ClientError): void {
    const locks = candidates.filter(({ isLost }) => !isLost);
    if (locks.length === 0) return;
    const { topic, partition } = this;
    const offsets = locks.map(({ offset }) => offset);
    const more = offsets.length > 1 ? ` and ${offsets.length - 1} more` : "";
    const action = `keep the locks of offset ${offsets[0]}${more} in ${formatPartition(this)}`;
    const outcome = "The records may be delivered again.";
    const error = addContext(action, cause, { topic, partition, offset: offsets[0], outcome });
    for (const lock of locks) {
      lock.lose(error);
      this.locks.delete(lock.offset);
    }
    this.#context.counters.locksLost += locks.length;
    this.#context.emit({ type: "lockLost", level: "warn", topic, partition, offsets, error });
    const isFinished = ({ outcome }: Lock) => outcome && outcome !== AcknowledgeType.RELEASE;
    if (locks.some(isFinished)) this.#listener.onFailure(error);
    this.#context.tasks.notify();
  }
}

export function createLossError(problem: string, advice?: string): ClientError {
  return new ClientError(problem, { reason: "LOCK_LOST", advice });
}

/** Returns ranges in the ascending order that the broker requires, and joins adjacent ones. */
function toRanges(
  gaps: readonly Range[],
  locks: readonly Lock[],
  getType: (lock: Lock) => number,
): Range[] {
  const all = locks.map((lock): Range => (
    { firstOffset: lock.offset, lastOffset: lock.offset, acknowledgeTypes: [getType(lock)] }
  )).concat(gaps).sort((a, b) => a.firstOffset < b.firstOffset ? -1 : 1);
  const joined: Range[] = [];
  for (const range of all) {
    const last = joined.at(-1);
    const isAdjacent = last?.lastOffset === range.firstOffset - 1n &&
      last.acknowledgeTypes[0] === range.acknowledgeTypes[0];
    if (isAdjacent) last.lastOffset = range.lastOffset;
    else joined.push(range);
  }
  return joined;
}
