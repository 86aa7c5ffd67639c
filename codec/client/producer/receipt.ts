// How the outcome of a record finds its way back to the call that has sent it.

import type { RecordForm } from "./failed_record.ts";
import type { OutgoingRecord } from "./record.ts";
import type { ProducerRecord, RecordMetadata } from "./types.ts";

/** A call of `send` or `sendAll`. It learns the outcome of each of its records once. */
export interface Caller {
  /** The receipt of its latest record, if the next may share that. */
  readonly receipt?: Receipt | undefined;
  createReceipt(id: number, deadlineMs: number, record: OutgoingRecord): Receipt;
  /** Counts what its records take of the buffer. `bytes` is negative when they leave. */
  addMemory(bytes: number): void;
  /** Reports consecutive records of a batch, from the position `start` on. */
  handleWritten(batch: WrittenBatch, start: number, count: number): void;
  /**
   * @param index The record's position in the source of the call.
   * @param copy Returns the record as the caller has passed it. It works only during this call.
   */
  handleFailed(error: unknown, index: number, copy: () => ProducerRecord): void;
}

/**
 * What the producer keeps about a record besides its bytes. The records that one call adds at the
 * same time and in the same form share one, so a record of `sendAll` needs no object of its own.
 */
export interface Receipt {
  /** It is unset for a record that has failed but is still in its batch. */
  readonly caller: Caller | undefined;
  /** Numbers the receipts in order. `flush` uses it to wait only for the records before it. */
  readonly id: number;
  /** When the delivery timeout expires, on the client's clock. */
  readonly deadlineMs: number;
  readonly form: RecordForm;
}

/** Where a batch was written. */
export interface WrittenBatch {
  readonly topic: string;
  readonly partition: number;
  /** The offset of its first record, or -1. */
  readonly baseOffset: bigint;
  /** The broker's timestamp for its records, or -1 if they keep their own. */
  readonly appendTimeMs: number;
}

/** Returns the offset of the record at a position in a batch, or -1. */
export function getOffset({ baseOffset }: WrittenBatch, position: number): bigint {
  return baseOffset < 0n ? baseOffset : baseOffset + BigInt(position);
}

/** Settles the promise of one record. It is its own receipt, which saves an allocation. */
export class PromiseCaller implements Caller, Receipt {
  readonly caller: Caller = this;
  id = 0;
  deadlineMs = 0;
  form!: RecordForm;
  #timestamp = 0;
  readonly #resolve: (metadata: RecordMetadata) => void;
  readonly #reject: (error: unknown) => void;

  constructor(resolve: (metadata: RecordMetadata) => void, reject: (error: unknown) => void) {
    this.#resolve = resolve;
    this.#reject = reject;
  }

  createReceipt(id: number, deadlineMs: number, { form, timestamp }: OutgoingRecord): Receipt {
    this.id = id;
    this.deadlineMs = deadlineMs;
    this.form = form;
    this.#timestamp = timestamp;
    return this;
  }

  addMemory(): void {}

  handleWritten(batch: WrittenBatch, start: number): void {
    const { topic, partition, appendTimeMs } = batch;
    const timestamp = appendTimeMs < 0 ? this.#timestamp : appendTimeMs;
    this.#resolve({ topic, partition, offset: getOffset(batch, start), timestamp });
  }

  handleFailed(error: unknown): void {
    this.#reject(error);
  }
}

/** Reports one record to its trace, and then to its caller. */
export function traceCaller(trace: Caller, caller: Caller, input: ProducerRecord): Caller {
  return {
    createReceipt(id, deadlineMs, record) {
      for (const it of [trace, caller]) it.createReceipt(id, deadlineMs, record);
      return { caller: this, id, deadlineMs, form: record.form };
    },
    addMemory: (bytes) => caller.addMemory(bytes),
    handleWritten(batch, start, count) {
      for (const it of [trace, caller]) it.handleWritten(batch, start, count);
    },
    handleFailed(error, index) {
      // The record in the buffer has the headers that the subscribers have added.
      for (const it of [trace, caller]) it.handleFailed(error, index, () => input);
    },
  };
}
