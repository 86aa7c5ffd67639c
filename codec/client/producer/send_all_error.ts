import { checkUsage } from "../../protocol/wire/errors.ts";
import { describeCause } from "../errors/causes.ts";
import { ClientError } from "../errors/client_error.ts";
import type { ProducerRecord } from "./types.ts";

/** A record that `sendAll` has taken from its source, and that has not been acknowledged. */
export interface FailedRecord {
  /** The record's position in the source, counted from 0. */
  readonly index: number;
  /**
   * A copy of the record as the source has yielded it. It can be sent again, even if the source has
   * since reused the object or its buffers.
   */
  readonly record: ProducerRecord;
  /**
   * Why the record has failed. `sent` is `"no"` if it is certainly not in the log, and else
   * `"maybe"`.
   */
  readonly error: ClientError;
}

/**
 * Thrown when `producer.sendAll` stops early. The first `takenCount` records of the source have
 * been written, except for those in `failures`. No later record has been sent.
 *
 * `reason` and the other properties of `ClientError` describe the failure that has stopped the
 * call. `sent` is `"no"` only if none of the records is in the log. Logging the error does not
 * print records.
 *
 * @example
 * ```ts
 * import assert from "node:assert/strict";
 * import { connectProducer, SendAllError } from "kafka-wire";
 * import { FakeCluster, memoryDial } from "kafka-wire/testing";
 *
 * const { brokers, bootstrapServers } = new FakeCluster({ topics: [{ name: "orders" }] });
 * const producer = await connectProducer({ dialer: memoryDial(brokers), bootstrapServers });
 * const records = ["a", "b".repeat(2 << 20), "c"].map((value) => ({ topic: "orders", value }));
 * const error = await producer.sendAll(records).catch((error) => error);
 * assert.ok(error instanceof SendAllError);
 * assert.equal(error.reason, "RECORD_TOO_LARGE");
 * assert.equal(error.takenCount, 2);
 * assert.deepEqual(error.failures.map(({ index }) => index), [1]);
 * await producer.close();
 * ```
 */
export class SendAllError extends ClientError {
  /** Always `"SendAllError"`. */
  override readonly name: string = "SendAllError";
  /** How many records `sendAll` has taken from the source. The next record has this index. */
  readonly takenCount: number;
  // These two fields are private, with getters, because they contain records, which may be
  // sensitive. A logger would print them if they were ordinary properties.
  readonly #failures: readonly FailedRecord[];
  readonly #nextRecord: Promise<ProducerRecord | undefined> | undefined;

  /**
   * Creates the error from the failure that has stopped `sendAll`, and from its progress so far.
   */
  constructor(
    failure: ClientError,
    progress: Pick<SendAllError, "takenCount" | "failures" | "nextRecord">,
  ) {
    const isValid = failure?.reason !== undefined && Array.isArray(progress?.failures);
    checkUsage(isValid, "new SendAllError(clientError, { takenCount, failures })");
    const { takenCount, failures, nextRecord } = progress;
    const writtenCount = takenCount - failures.length;
    const unknownCount = failures.filter(({ error }) => error.sent === "maybe").length;
    super(describeCause(failure), {
      ...failure,
      cause: failure.cause,
      action: "send all records",
      sent: writtenCount + unknownCount > 0 ? "maybe" : "no",
      outcome: `Records taken from the source: ${takenCount}, written: ${writtenCount}, ` +
        `not written: ${failures.length - unknownCount}, possibly written: ${unknownCount}.`,
    });
    this.takenCount = takenCount;
    this.#failures = failures;
    this.#nextRecord = nextRecord;
  }

  /**
   * The records that were not written, or may not have been, in the order of the source. The list
   * is no longer than the number of records that fit into `bufferMemory`.
   */
  get failures(): readonly FailedRecord[] {
    return this.#failures;
  }

  /**
   * Set if `sendAll` stopped while it was waiting for an async source to deliver the record with
   * the index `takenCount`. It resolves to that record, which is not sent, or to `undefined` if the
   * source ends or throws. You need it only to avoid losing that record from a source that cannot
   * be read again.
   */
  get nextRecord(): Promise<ProducerRecord | undefined> | undefined {
    return this.#nextRecord;
  }
}
