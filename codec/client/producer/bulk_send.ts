import { ClientError } from "../errors/client_error.ts";
import type { Accumulator } from "./accumulator.ts";
import type { Backpressure, BulkCall } from "./backpressure.ts";
import { toRecordError } from "./record.ts";
import { type FailedRecord, SendAllError } from "./send_all_error.ts";
import type {
  ProducerRecord,
  ProducerRecords,
  RecordMetadata,
  SendAllResult,
  WrittenPartition,
} from "./types.ts";

/** The producer or the transaction on which `sendAll` was called. */
export interface BulkOwner {
  readonly accumulator: Accumulator;
  readonly backpressure: Backpressure;
  /** Throws if the producer or the transaction accepts no records. */
  checkOpen(): void;
  /** Called when a record has entered the buffer. */
  onRecord?(): void;
  /** Called with the first failure, without waiting for the other records. */
  onFailure?(error: ClientError): void;
}

type TakenRecord = Omit<FailedRecord, "error">;
type WrittenRange = { -readonly [Key in keyof WrittenPartition]: WrittenPartition[Key] };

/**
 * How long `sendAll` reads before it pauses. A source that needs no I/O would otherwise keep the
 * event loop from running until the buffer is full.
 */
const MAX_BUSY_MS = 20;

/**
 * One call of `sendAll`. It keeps a record only until that is acknowledged, and stops at the first
 * failure, so the length of the source does not affect its memory.
 *
 * The loop that reads the source can wait for it without limit. So `run` does not wait for that
 * loop, but for the end of the source or a failure.
 */
export class BulkSend implements BulkCall {
  readonly #owner: BulkOwner;
  /** The written ranges by topic, and then by partition. */
  readonly #written = new Map<string, Map<number, WrittenRange>>();
  readonly #failures: FailedRecord[] = [];
  #takenCount = 0;
  #pendingCount = 0;
  #memory = 0;
  /**
   * The source's iterator. It is unset once the source has ended or thrown, and so needs no
   * closing.
   */
  #iterator: Iterator<ProducerRecord> | AsyncIterator<ProducerRecord> | undefined;
  /** The result that an async source has yet to deliver. */
  #reading: Promise<IteratorResult<ProducerRecord>> | undefined;
  /** The record that waits for space. */
  #held: TakenRecord | undefined;
  /** Why `sendAll` takes no more records. */
  #failure: ClientError | undefined;
  /** Makes `run` check its condition again. */
  #wake = () => {};

  constructor(owner: BulkOwner) {
    this.#owner = owner;
  }

  get memory(): number {
    return this.#memory;
  }

  get isStopped(): boolean {
    return this.#failure !== undefined;
  }

  /** @throws {SendAllError} */
  async run(records: ProducerRecords): Promise<SendAllResult> {
    // A caller that collects records in an array may empty it before all of them have found space.
    const source = Array.isArray(records) ? records.slice() : records;
    this.#read(source).catch((error) => this.#fail(toRecordError(error)));
    await this.#waitUntil(() => !!this.#failure || !this.#iterator && this.#pendingCount === 0);
    const failure = this.#failure;
    if (!failure) {
      const partitions = [...this.#written.values()]
        .flatMap((ranges) => [...ranges.values()].sort((a, b) => a.partition - b.partition));
      return { count: this.#takenCount, partitions };
    }
    this.#owner.onFailure?.(failure);
    this.#sendHeld();
    this.#owner.accumulator.context.tasks.notify(); // Others may be waiting behind that record.
    const nextRecord = this.#reading?.then((it) => it.done ? undefined : it.value, () => undefined);
    await this.#closeSource();
    await this.#waitUntil(() => this.#pendingCount === 0);
    const failures = this.#failures.sort((a, b) => a.index - b.index);
    throw new SendAllError(failure, { takenCount: this.#takenCount, failures, nextRecord });
  }

  /** Takes no more records. If the source has ended, the outcomes of its records decide. */
  stop(error: ClientError): void {
    if (this.#iterator) this.#fail(error);
  }

  async #read(records: ProducerRecords): Promise<void> {
    const { backpressure, accumulator: { context: { clock, tasks } } } = this.#owner;
    const isAsync = Symbol.asyncIterator in Object(records);
    if (!isAsync && !(Symbol.iterator in Object(records))) {
      throw new ClientError("they must be an array, an iterable or an async iterable", {
        reason: "INVALID_RECORD",
        advice: "Pass records such as [{ topic, value }], each with its own topic.",
      });
    }
    try {
      this.#iterator = isAsync
        ? (records as AsyncIterable<ProducerRecord>)[Symbol.asyncIterator]()
        : (records as Iterable<ProducerRecord>)[Symbol.iterator]();
    } catch (cause) {
      throw createSourceError(cause);
    }
    this.#owner.checkOpen();
    for (let busySinceMs = clock.nowMs(); !this.#failure;) {
      try {
        // The records of an array enter the buffer in one step, so that they share batches.
        let step = this.#iterator.next() as IteratorResult<ProducerRecord>;
        if (isAsync) {
          const reading = Promise.resolve(step);
          this.#reading = reading;
          step = await reading;
          if (this.#failure) return;
          this.#reading = undefined;
        }
        if (step.done) return this.#endSource();
        this.#held = { record: step.value, index: this.#takenCount++ };
      } catch (cause) {
        this.#fail(createSourceError(cause));
        return this.#endSource();
      }
      if (backpressure.admitsBulk(this)) this.#sendHeld();
      else await backpressure.waitToSendBulk(this, () => this.#sendHeld());
      if (clock.nowMs() - busySinceMs < MAX_BUSY_MS) continue;
      await tasks.sleep(1);
      busySinceMs = clock.nowMs();
    }
  }

  #endSource(): void {
    this.#iterator = this.#reading = undefined;
    this.#wake();
  }

  /** As in a `for` loop, an error from closing the source does not replace the first one. */
  async #closeSource(): Promise<void> {
    const closing = (async () => await this.#iterator?.return?.())().catch(() => {});
    // A generator closes only after it has delivered the record that it is waiting for.
    if (this.#reading) return;
    await this.#owner.accumulator.context.tasks.waitFor(closing).catch(() => {});
  }

  /**
   * Adds the held record to the buffer. After a failure the record is rejected, and is still traced
   * and counted like any other.
   */
  #sendHeld(): void {
    const taken = this.#held;
    if (!taken) return;
    this.#held = undefined;
    const { accumulator } = this.#owner;
    let memory = 0;
    let isSettled = false;
    const settle = (outcome: RecordMetadata | ClientError) => {
      // A record that has expired is still acknowledged with the rest of its batch.
      if (isSettled) return;
      isSettled = true;
      this.#addMemory(-memory);
      if (outcome instanceof ClientError) {
        this.#failures.push({ ...taken, error: outcome });
        this.#fail(outcome);
      } else this.#addWritten(outcome);
      if (--this.#pendingCount === 0) this.#wake();
    };
    this.#pendingCount++;
    const usedBefore = accumulator.usedMemory;
    accumulator.appendAdmitted(taken.record, this.#checkOpen, settle, (error) => {
      settle(toRecordError(error));
    });
    if (isSettled) return;
    memory = accumulator.usedMemory - usedBefore;
    this.#addMemory(memory);
    this.#owner.onRecord?.();
  }

  #addMemory(bytes: number): void {
    this.#memory += bytes;
    this.#owner.backpressure.addBulkMemory(bytes);
  }

  readonly #checkOpen = (): void => {
    this.#owner.checkOpen();
    if (!this.#failure) return;
    throw new ClientError("an earlier record has failed", { reason: "ABORTED", action: "send" });
  };

  #addWritten({ topic, partition, offset }: RecordMetadata): void {
    let ranges = this.#written.get(topic);
    if (!ranges) {
      ranges = new Map();
      this.#written.set(topic, ranges);
    }
    const range = ranges.get(partition);
    if (range) {
      range.count++;
      range.lastOffset = offset;
    } else {
      ranges.set(partition, {
        topic,
        partition,
        count: 1,
        firstOffset: offset,
        lastOffset: offset,
      });
    }
  }

  /**
   * Notes the first failure. This is called while a queue changes, so only `run` may go on to call
   * the application's code.
   */
  #fail(error: ClientError): void {
    this.#failure ??= error;
    this.#wake();
  }

  /**
   * Waits for a condition of this call alone. `Tasks.waitUntil` would check every call of `sendAll`
   * whenever one of them changes.
   */
  async #waitUntil(condition: () => boolean): Promise<void> {
    while (!condition()) await new Promise<void>((resolve) => this.#wake = resolve);
  }
}

function createSourceError(cause: unknown): ClientError {
  const problem = "the source of the records threw an exception (see error.cause)";
  return new ClientError(problem, { reason: "SOURCE_FAILED", cause });
}
