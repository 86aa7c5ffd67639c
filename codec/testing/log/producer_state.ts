import { ErrorCode } from "../../protocol/catalog/constants.ts";
import type { DescribeProducersResponseProducerState as DescribedProducer } from "../../protocol/messages/describe-producers.ts";
import type { Batch } from "../../protocol/records/batch.ts";
import { ABORT_TYPE, readControlType } from "../../protocol/records/control_record.ts";
import { readRecords } from "../../protocol/records/read_records.ts";

/** Kafka's `ProducerStateEntry.NUM_BATCHES_TO_RETAIN`. */
const BATCHES_TO_RETAIN = 5;
const SEQUENCE_MODULUS = 2 ** 31;
/** Beyond this number, the least recently used producer expires early. */
const MAX_PRODUCERS = 1000;

interface RetainedBatch {
  readonly baseSequence: number;
  readonly lastSequence: number;
  readonly baseOffset: bigint;
  readonly maxTimestamp: bigint;
}

interface Producer extends Pick<DescribedProducer, "producerEpoch" | "lastTimestamp"> {
  readonly batches: readonly RetainedBatch[];
  readonly lastUsedMs: number;
  /** The coordinator epoch of the last transaction marker, which is always 0, or -1 without one. */
  readonly coordinatorEpoch: number;
}

export interface AbortedTransaction {
  readonly producerId: bigint;
  readonly firstOffset: bigint;
}

/**
 * Tracks the epochs, sequence numbers and transactions of the producers of a partition (KIP-98).
 *
 * @internal
 */
export class ProducerState {
  /** Least recently used first. */
  readonly #producers = new Map<bigint, Producer>();
  /** The first offset of each open transaction, keyed by producer ID, oldest first. */
  readonly #open = new Map<bigint, bigint>();
  #aborted: (AbortedTransaction & { readonly markerOffset: bigint })[] = [];
  /** The time of the latest Produce request. */
  #nowMs = 0;

  /** The first offset of the oldest open transaction. */
  get firstUnstableOffset(): bigint | undefined {
    return this.#open.values().next().value;
  }

  has(producerId: bigint): boolean {
    return this.#producers.has(producerId);
  }

  /** Returns the producers as DescribeProducers reports them. */
  describe(): DescribedProducer[] {
    return [...this.#producers].map(([producerId, { batches, lastUsedMs: _, ...producer }]) => ({
      ...producer,
      producerId,
      lastSequence: batches.at(-1)?.lastSequence ?? -1,
      currentTxnStartOffset: this.#open.get(producerId) ?? -1n,
    }));
  }

  /** Returns the aborted transactions that overlap the offsets from `from` to before `to`. */
  findAborted(from: bigint, to: bigint): AbortedTransaction[] {
    return this.#aborted
      .filter(({ firstOffset, markerOffset }) => markerOffset >= from && firstOffset < to)
      .map(({ producerId, firstOffset }) => ({ producerId, firstOffset }));
  }

  /** Forgets the aborted transactions that end before `offset`. */
  deleteBefore(offset: bigint): void {
    this.#aborted = this.#aborted.filter(({ markerOffset }) => markerOffset >= offset);
  }

  /** Forgets the producers that have no batch from `offset` on and no open transaction. */
  forgetBefore(offset: bigint): void {
    for (const [id, { batches }] of this.#producers) {
      const lastOffset = batches.at(-1)?.baseOffset ?? 0n;
      if (lastOffset < offset && !this.#open.has(id)) this.#producers.delete(id);
    }
  }

  /** Forgets the producers that have been idle for `expirationMs` and have no open transaction. */
  expire(expirationMs = 0, nowMs: number = this.#nowMs): void {
    this.#nowMs = nowMs;
    for (const [id, { lastUsedMs }] of this.#producers) {
      if (nowMs < lastUsedMs + expirationMs) break;
      if (!this.#open.has(id)) this.#producers.delete(id);
    }
  }

  /** Returns the recently appended batch that has the same sequence numbers, if there is one. */
  findDuplicate(batch: Batch): RetainedBatch | undefined {
    const lastSequence = getLastSequence(batch);
    return this.#getRetained(batch).find((retained) =>
      retained.baseSequence === batch.baseSequence && retained.lastSequence === lastSequence
    );
  }

  /** Returns the error code for a batch. An unknown producer can start at any sequence number. */
  validate(batch: Batch): number {
    const producer = this.#producers.get(batch.producerId);
    if (!producer || batch.isControl) return ErrorCode.NONE;
    if (batch.producerEpoch < producer.producerEpoch) return ErrorCode.INVALID_PRODUCER_EPOCH;
    const last = this.#getRetained(batch).at(-1);
    const next = last ? (last.lastSequence + 1) % SEQUENCE_MODULUS : 0;
    if (batch.baseSequence !== next) return ErrorCode.OUT_OF_ORDER_SEQUENCE_NUMBER;
    const leavesTransaction = !batch.isTransactional && this.#open.has(batch.producerId);
    return leavesTransaction ? ErrorCode.INVALID_TXN_STATE : ErrorCode.NONE;
  }

  /** Records that a batch was appended at `baseOffset`. */
  update(batch: Batch, baseOffset: bigint): void {
    const { producerId, producerEpoch, baseSequence, maxTimestamp } = batch;
    if (producerId < 0n) return;
    let batches = this.#getRetained(batch);
    if (batch.isControl) {
      this.#endTransaction(batch, baseOffset);
    } else {
      const lastSequence = getLastSequence(batch);
      const appended = { baseSequence, lastSequence, baseOffset, maxTimestamp };
      batches = [...batches, appended].slice(-BATCHES_TO_RETAIN);
      const startsTransaction = batch.isTransactional && !this.#open.has(producerId);
      if (startsTransaction) this.#open.set(producerId, baseOffset);
    }
    const coordinatorEpoch = batch.isControl
      ? 0
      : this.#producers.get(producerId)?.coordinatorEpoch ?? -1;
    this.#producers.delete(producerId);
    for (const id of this.#producers.keys()) {
      if (this.#producers.size < MAX_PRODUCERS) break;
      if (!this.#open.has(id)) this.#producers.delete(id);
    }
    this.#producers.set(producerId, {
      producerEpoch,
      batches,
      lastTimestamp: maxTimestamp,
      lastUsedMs: this.#nowMs,
      coordinatorEpoch,
    });
  }

  #endTransaction(marker: Batch, markerOffset: bigint): void {
    const { producerId } = marker;
    const firstOffset = this.#open.get(producerId);
    if (firstOffset === undefined) return;
    this.#open.delete(producerId);
    const isAbort = readRecords(marker).some((record) => readControlType(record) === ABORT_TYPE);
    if (isAbort) this.#aborted.push({ producerId, firstOffset, markerOffset });
  }

  /** Returns the recent batches with the same producer ID and epoch, oldest first. */
  #getRetained({ producerId, producerEpoch }: Batch): readonly RetainedBatch[] {
    const producer = this.#producers.get(producerId);
    return producer?.producerEpoch === producerEpoch ? producer.batches : [];
  }
}

function getLastSequence({ baseSequence, baseOffset, lastOffset }: Batch): number {
  return (baseSequence + Number(lastOffset - baseOffset)) % SEQUENCE_MODULUS;
}
