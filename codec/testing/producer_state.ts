import { ErrorCode } from "../protocol/catalog/constants.ts";
import type { Batch } from "../protocol/records/batch.ts";

/** Kafka's `ProducerStateEntry.NUM_BATCHES_TO_RETAIN`. */
const BATCHES_TO_RETAIN = 5;
const SEQUENCE_MODULUS = 2 ** 31;

interface RetainedBatch {
  readonly baseSequence: number;
  readonly lastSequence: number;
  readonly baseOffset: bigint;
}

/** Tracks the epochs and sequence numbers of the idempotent producers of a partition (KIP-98). */
export class ProducerState {
  readonly #producers = new Map<bigint, { epoch: number; batches: RetainedBatch[] }>();

  /** Returns the offset at which the same batch was recently appended, if it was. */
  findDuplicate(batch: Batch): bigint | undefined {
    const lastSequence = getLastSequence(batch);
    return this.#getRetained(batch).find((retained) =>
      retained.baseSequence === batch.baseSequence && retained.lastSequence === lastSequence
    )?.baseOffset;
  }

  /** Returns the error code for a batch. An unknown producer can start at any sequence number. */
  validate(batch: Batch): number {
    const producer = this.#producers.get(batch.producerId);
    if (!producer) return ErrorCode.NONE;
    if (batch.producerEpoch < producer.epoch) return ErrorCode.INVALID_PRODUCER_EPOCH;
    const last = this.#getRetained(batch).at(-1);
    const next = last ? (last.lastSequence + 1) % SEQUENCE_MODULUS : 0;
    return batch.baseSequence === next ? ErrorCode.NONE : ErrorCode.OUT_OF_ORDER_SEQUENCE_NUMBER;
  }

  /** Records that a batch was appended at `baseOffset`. */
  update(batch: Batch, baseOffset: bigint): void {
    const { producerId, producerEpoch: epoch, baseSequence } = batch;
    if (producerId < 0n) return;
    const appended = { baseSequence, lastSequence: getLastSequence(batch), baseOffset };
    const batches = [...this.#getRetained(batch), appended].slice(-BATCHES_TO_RETAIN);
    this.#producers.set(producerId, { epoch, batches });
  }

  /** Returns the recent batches with the same producer ID and epoch, oldest first. */
  #getRetained({ producerId, producerEpoch }: Batch): readonly RetainedBatch[] {
    const producer = this.#producers.get(producerId);
    return producer?.epoch === producerEpoch ? producer.batches : [];
  }
}

function getLastSequence({ baseSequence, baseOffset, lastOffset }: Batch): number {
  return (baseSequence + Number(lastOffset - baseOffset)) % SEQUENCE_MODULUS;
}
