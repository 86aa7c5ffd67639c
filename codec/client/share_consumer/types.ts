// The share consumer's public interface.

import type { AsyncDisposal, CloseOptions, RequestMetrics } from "../cluster_client/client.ts";
import type {
  BatchOptions,
  ConsumerRecord,
  ForEachBatchOptions,
  ForEachOptions,
} from "../consumer/types.ts";
import type { ClientStatus } from "../context/status.ts";

/** What a share consumer has done since it connected. Only `bufferedBytes` can decrease. */
export interface ShareConsumerMetrics extends RequestMetrics {
  /** The deliveries to the application. */
  readonly recordsConsumed: number;
  /** The records whose acceptance a broker has confirmed. */
  readonly recordsAccepted: number;
  /** The records whose release a broker has confirmed. */
  readonly recordsReleased: number;
  /** The records whose rejection a broker has confirmed. */
  readonly recordsRejected: number;
  /** The records of all `lockLost` events. */
  readonly locksLost: number;
  /** The size of the fetched batches, before decompression. */
  readonly bytesReceived: number;
  /** Roughly the memory that the fetched records take until they are delivered. */
  readonly bufferedBytes: number;
  /** How often the group has given this member an assignment. */
  readonly rebalances: number;
}

/**
 * Reads records as a member of a share group (KIP-932), which is a work queue. Each record goes to
 * one member at a time, in no particular order. Create one with `connectShareConsumer`.
 *
 * A record is finished, and accepted, when the loop requests the next one. After `break` or an
 * exception, it is released. In explicit mode, it waits for `acknowledge` in all these cases. The
 * consumer renews its lock meanwhile, for up to `maxPollIntervalMs`.
 */
export interface ShareConsumer extends AsyncIterable<ConsumerRecord>, AsyncDisposal {
  /**
   * Calls `handler` for each record, until the consumer is closed. A record is accepted when its
   * handler resolves. If one throws, its record is released, and only records that may be on their
   * last delivery still start. `forEach` then waits for the handlers and rejects with that error, unless the
   * record's lock was lost meanwhile.
   */
  forEach(
    handler: (record: ConsumerRecord) => unknown,
    options?: Pick<ForEachOptions, "concurrency">,
  ): Promise<void>;
  /**
   * Returns the records in arrays of at least one. They are accepted when the loop requests the next
   * batch. A redelivered record comes in a batch of its own, so that one which always fails does not use
   * up the deliveries of others. A batch waits for at most half of the group's lock duration.
   */
  batches(options?: BatchOptions): AsyncIterable<ConsumerRecord[]>;
  /**
   * Like `forEach`, but calls `handler` with batches, as `batches` returns them. If it throws, the
   * records that it has not acknowledged are released.
   */
  forEachBatch(
    handler: (records: ConsumerRecord[]) => unknown,
    options?: Omit<ForEachBatchOptions, "signal">,
  ): Promise<void>;
  /**
   * Settles records, in either `acknowledgementMode`. The broker learns of that within about
   * `fetchMaxWaitMs`. If it fails, or the lock has been lost, there is a `lockLost` event.
   *
   * @param type `"accept"`, the default, finishes a record. `"release"` returns it to the queue at
   *   once, or drops it if that was its last delivery. `"reject"` drops it.
   * @throws {TypeError} If a record has been settled in another way, or is not from a share consumer.
   */
  acknowledge(
    records: ConsumerRecord | readonly ConsumerRecord[],
    type?: "accept" | "release" | "reject",
  ): void;
  /**
   * Replaces the topics, as in Java. It resolves when it has found the new ones, and does not wait for
   * their assignment. The records in progress of a removed topic can still be acknowledged. Those that
   * have not started are released, unless they may be on their last delivery.
   *
   * @param topics At least one name or pattern, as in the option `topics`.
   * @throws {OptionsError} If `topics` is invalid.
   * @throws {ClientError} If a new name is missing or may not be described, or no broker responds within
   *   `defaultApiTimeoutMs`. The consumer then continues with its old topics.
   */
  subscribe(topics: readonly (string | RegExp)[]): Promise<void>;
  /** Returns the current counters and gauges. */
  metrics(): ShareConsumerMetrics;
  /** Returns whether the consumer is making progress, as a health check needs. It sends no request. */
  status(): ClientStatus;
  /**
   * Ends the loop, sends the acknowledgements, releases all other records, leaves the group and
   * closes the connections, all within `timeoutMs` (default 10000). It first starts any record that
   * may be on its last delivery, as Kafka would drop it, and waits for the records in progress. That
   * gets half of the time, or all but 5 seconds. Inside the loop, do not await it.
   *
   * @throws {ClientError} If an acknowledgement fails meanwhile, so that finished records may be
   *   delivered again.
   * @throws The error that has stopped the consumer, unless a loop has thrown it before this call.
   */
  close(options?: CloseOptions): Promise<void>;
}
