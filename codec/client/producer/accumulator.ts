import { findTracingChannel, hasSubscribers } from "../../platform/tracing.ts";
import { ErrorCode } from "../../protocol/catalog/constants.ts";
import { estimateBatchSize } from "../../protocol/records/batch_builder.ts";
import { BufferPool } from "../../protocol/records/buffer_pool.ts";
import { ZERO_UUID } from "../../protocol/wire/mod.ts";
import { describePartition } from "../cluster/partitions.ts";
import { ADVICE } from "../errors/advice.ts";
import { type ClientError, isTransient } from "../errors/client_error.ts";
import { isFatalLookupError } from "../cluster/error_codes.ts";
import { toPartitionRoute } from "../cluster/routes.ts";
import { addContext, toClientError } from "../errors/causes.ts";
import { coalesce } from "../context/coalesce.ts";
import type { BrokerTask, Wait } from "../context/status.ts";
import { createResponseError } from "../errors/response_errors.ts";
import { RECEIPT_BYTES } from "./batch.ts";
import type { ProducerContext } from "./options.ts";
import { PartitionQueue, type QueueOwner } from "./partition_queue.ts";
import { TopicPartitioner } from "./topic_partitioner.ts";
import type { ProducerEpochs } from "./producer_id.ts";
import {
  copyRecord,
  createRecordError,
  type OutgoingRecord,
  type Receipt,
  serializeRecord,
} from "./record.ts";
import { StringEncoder } from "./string_encoder.ts";
import type { ProducerRecord, RecordMetadata, SendTrace } from "./types.ts";

/**
 * The size of the buffer into which `StringEncoder` encodes each record's strings. A string that
 * does not fit needs an allocation, which only unusually large records pay for.
 */
const STRING_BUFFER_BYTES = 64 << 10;

/**
 * How long a topic or partition may be missing from the metadata before its records fail as if it
 * had been deleted. This applies if the producer has seen the topic before, or if
 * `allowAutoCreateTopics` is off. With a much shorter time, one broker whose metadata lags behind
 * could make records fail. Without the limit, the records for a deleted topic would wait until they
 * time out.
 */
const MAX_MISSING_MS = 10_000;

/**
 * How many unused topics keep their queues and sequence numbers, at about 1 kB for each partition.
 * Beyond this number they are all forgotten, so that a producer that keeps writing to new topics
 * does not leak memory. Forgetting them requires a new producer epoch, which briefly holds up every
 * partition. With a much lower limit, a few rarely used topics would cause that delay again and
 * again.
 */
const MAX_UNUSED_TOPICS = 100;

/** A record that waits for the metadata of its topic. */
interface WaitingRecord {
  readonly record: OutgoingRecord;
  readonly receipt: Receipt;
  readonly memory: number;
  readonly deadlineMs: number;
}

interface Topic {
  readonly name: string;
  readonly partitioner: TopicPartitioner;
  /**
   * The queue of every partition that the topic has ever had, by partition. Unlike `queues`, this
   * list is kept while the topic is unused or missing, because the queues hold the sequence
   * numbers.
   */
  readonly allQueues: PartitionQueue[];
  /** One queue for each partition. It is empty while the producer has no metadata for the topic. */
  queues: readonly PartitionQueue[];
  topicId: string | undefined;
  /**
   * The records that wait for metadata. While there are any, later records wait too, so that they
   * keep their order.
   */
  waiting: WaitingRecord[];
  lastUsedMs: number;
  /** When the producer began its current attempt to get the topic's metadata. */
  lookupMs: number;
  /**
   * Since when the Metadata responses have reported the topic or one of its partitions as missing,
   * or `Infinity`. See `MAX_MISSING_MS`.
   */
  missingSinceMs: number;
  /** Why the topic's current lookup has not succeeded, which decides whether to create it. */
  lastError?: ClientError;
}

/**
 * The producer's buffer. It holds every record from `send` until the record is acknowledged or
 * fails.
 *
 * Usually the topic's metadata is known, and a record goes straight into the `PartitionQueue` of
 * its partition, from which `Sender` takes the batches. Otherwise the record waits in a list, while
 * a lookup follows the cluster client's metadata refreshes until no record is left waiting.
 */
export class Accumulator implements QueueOwner {
  readonly context: ProducerContext;
  readonly epochs: ProducerEpochs;
  readonly buffers: BufferPool = new BufferPool();
  readonly activeQueues: Set<PartitionQueue> = new Set();
  readonly #onBatch: () => void;
  readonly #strings: StringEncoder;
  readonly #channel = findTracingChannel("kafka-wire:send");
  readonly #topics = new Map<string, Topic>();
  /** The topics whose metadata the cluster client keeps up to date. */
  readonly #topicsInUse = new Set<Topic>();
  readonly #topicsBeingLookedUp = new Set<Topic>();
  /** The topics whose lookup has yet to start. */
  readonly #topicsToLookUp: Topic[] = [];
  #usedMemory = 0;
  #addedMemory = 0;
  #lastId = 0;
  /** The ID of the last record before the latest flush. Records up to this ID do not linger. */
  #flushedId = 0;

  /** @param onBatch Called when a batch may have become ready to send. */
  constructor(context: ProducerContext, epochs: ProducerEpochs, onBatch: () => void) {
    this.context = context;
    this.epochs = epochs;
    this.#onBatch = onBatch;
    // With a custom partitioner, strings do not share a buffer. The partitioner may keep the key
    // and the value, or call `send`, and the next record would overwrite them.
    this.#strings = new StringEncoder(context.settings.partitioner ? 0 : STRING_BUFFER_BYTES);
    context.watch(() => this.listWaiting());
  }

  get usedMemory(): number {
    return this.#usedMemory;
  }

  adjustMemory(bytes: number): void {
    this.#usedMemory += bytes;
  }

  get isFull(): boolean {
    return this.#usedMemory >= this.context.settings.bufferMemory;
  }

  /**
   * Roughly the total memory of all records that have ever been added. Unlike `usedMemory`, it
   * never decreases.
   */
  get addedMemory(): number {
    return this.#addedMemory;
  }

  /** The topics whose records wait for metadata. */
  get lookups(): Iterable<Readonly<Pick<Topic, "lookupMs" | "waiting">>> {
    return this.#topicsBeingLookedUp;
  }

  get flushedId(): number {
    return this.#flushedId;
  }

  /** When `append` received the oldest record that is still in the buffer, or `Infinity`. */
  get oldestRecordMs(): number {
    const receipts = [
      ...Array.from(this.activeQueues, ({ batches }) => batches[0]!.first),
      ...[...this.#topicsBeingLookedUp].flatMap(({ waiting }) => waiting[0]?.receipt ?? []),
    ];
    return receipts.reduce((min, { deadlineMs }) => Math.min(min, deadlineMs), Infinity) -
      this.context.settings.deliveryTimeoutMs;
  }

  /**
   * Validates and copies a record, and returns the promise of its delivery.
   *
   * @param checkOpen Throws if the producer or the transaction accepts no records.
   */
  append(input: ProducerRecord, checkOpen: () => void): Promise<RecordMetadata> {
    return new Promise((resolve, reject) => this.#trace(input, checkOpen, resolve, reject, false));
  }

  /**
   * Like `append`, but for a record of `sendAll` that `Backpressure` has admitted. It accepts the
   * record even if the buffer is full. If the record is invalid, `reject` is called before this
   * returns.
   */
  appendAdmitted(
    input: ProducerRecord,
    checkOpen: () => void,
    resolve: Receipt["resolve"],
    reject: Receipt["reject"],
  ): void {
    this.#trace(input, checkOpen, resolve, reject, true);
  }

  /** Sends the records so far without lingering. */
  endLinger(): void {
    this.#flushedId = this.#lastId;
    this.#onBatch();
  }

  /**
   * Sends the buffered records without lingering, and resolves when each of them has been
   * acknowledged or has failed. It does not wait for later records.
   */
  async flush(): Promise<void> {
    const id = this.#lastId;
    this.endLinger();
    await this.context.tasks.waitUntil(() => {
      for (const { batches } of this.activeQueues) if (batches[0]!.first.id <= id) return false;
      for (const { waiting } of this.#topicsBeingLookedUp) {
        if (waiting[0] && waiting[0].receipt.id <= id) return false;
      }
      return true;
    });
  }

  /** Returns the queue of each partition that the topic has ever had. */
  listQueues(topic: string): readonly PartitionQueue[] {
    return this.#topics.get(topic)?.allQueues ?? [];
  }

  /** Rejects every record that has not been acknowledged. */
  failAll(error: ClientError): void {
    for (const topic of this.#topicsBeingLookedUp) this.#failWaiting(topic, error);
    for (const queue of this.activeQueues) queue.failAll(error);
    this.context.tasks.notify();
  }

  /** Applies the new metadata of these topics. */
  updateTopics(names: readonly string[]): void {
    for (const name of names) {
      const topic = this.#topics.get(name);
      if (topic && this.#topicsInUse.has(topic)) this.#updateTopic(topic);
    }
    this.#onBatch();
  }

  /**
   * Tells the cluster client to stop refreshing the metadata of unused topics. A topic is unused if
   * it has no buffered records, and either does not exist or has not been sent to for
   * `metadataMaxIdleMs`. Its `queues` list is emptied, but the queues themselves stay in
   * `allQueues`, because they hold the sequence numbers.
   */
  releaseUnusedTopics(candidates: Iterable<Topic> = this.#topicsInUse): void {
    const { cluster: { view }, clock, settings, client } = this.context;
    const idleSinceMs = clock.nowMs() - settings.metadataMaxIdleMs;
    const countBefore = this.#topicsInUse.size;
    for (const topic of candidates) {
      const isWanted = topic.lastUsedMs > idleSinceMs && view.partitionsOf(topic.name).length > 0;
      if (isWanted || this.#topicsBeingLookedUp.has(topic) || hasBatches(topic.allQueues)) continue;
      this.#topicsInUse.delete(topic);
      topic.queues = [];
      if (topic.allQueues.length === 0) this.#topics.delete(topic.name);
    }
    if (this.#topicsInUse.size < countBefore) {
      client.useTopics(Array.from(this.#topicsInUse, ({ name }) => name));
    }
  }

  /**
   * Drops the queues of the topics that `releaseUnusedTopics` has released, if there are more than
   * `MAX_UNUSED_TOPICS` such topics. That loses their sequence numbers, so a topic is dropped only
   * once the producer epoch that its queues have used is over.
   */
  forgetUnusedTopics(): void {
    const unused = [...this.#topics.values()]
      .filter((topic) => !this.#topicsInUse.has(topic) && !this.#topicsBeingLookedUp.has(topic));
    if (unused.length <= MAX_UNUSED_TOPICS) return;
    for (const { name, allQueues } of unused) {
      if (allQueues.every((queue) => queue.tryRetire())) this.#topics.delete(name);
    }
  }

  /** Adds a record, and traces it if the channel has subscribers. Every record passes here. */
  #trace(
    input: ProducerRecord,
    checkOpen: () => void,
    resolve: Receipt["resolve"],
    reject: Receipt["reject"],
    isAdmitted: boolean,
  ): void {
    const channel = this.#channel;
    if (!channel || !hasSubscribers(channel)) {
      return this.#add(input, checkOpen, resolve, reject, isAdmitted);
    }
    const { clientId } = this.context.settings;
    // The record has not been validated yet, and a subscriber must not throw on `null`.
    const trace: SendTrace = { record: input ?? {}, clientId, headers: {} };
    // The caller of `send` does not get the promise of `tracePromise`, because that settles a
    // little later than the record, possibly after a `flush` has resolved. So there are two
    // promises, one for the caller and one for the trace, and the record settles both.
    const run = () =>
      new Promise<RecordMetadata>((resolveTrace, rejectTrace) => {
        const resolveBoth = (result: RecordMetadata) => {
          resolveTrace(result);
          resolve(result);
        };
        const rejectBoth = (error: unknown) => {
          rejectTrace(error);
          reject(error);
        };
        this.#add(input, checkOpen, resolveBoth, rejectBoth, isAdmitted, trace.headers);
      });
    channel.tracePromise(run, trace).catch(() => {});
  }

  #add(
    input: ProducerRecord,
    checkOpen: () => void,
    resolve: Receipt["resolve"],
    reject: Receipt["reject"],
    isAdmitted: boolean,
    traceHeaders?: SendTrace["headers"],
  ): void {
    try {
      checkOpen();
      const { settings, clock } = this.context;
      const record = serializeRecord(input, this.#strings, traceHeaders);
      const memory = this.#checkSize(record, isAdmitted) + RECEIPT_BYTES;
      this.#addedMemory += memory;
      const nowMs = clock.nowMs();
      const deadlineMs = nowMs + settings.deliveryTimeoutMs;
      const receipt = {
        id: ++this.#lastId,
        deadlineMs,
        timestamp: record.timestamp,
        resolve,
        reject,
      };
      const topic = this.#topics.get(record.topic) ?? this.#addTopic(record.topic);
      topic.lastUsedMs = nowMs;
      // A record for a partition that the metadata does not list waits for a lookup too, because
      // the partition may have been added since the last refresh.
      if (topic.waiting.length === 0 && (record.partition ?? 0) < topic.queues.length) {
        return this.#enqueue(topic, record, receipt, nowMs);
      }
      this.#usedMemory += memory;
      topic.waiting.push({
        record: copyRecord(record),
        receipt,
        memory,
        deadlineMs: Math.min(deadlineMs, nowMs + settings.maxBlockMs),
      });
      this.#startLookUp(topic);
    } catch (error) {
      this.context.counters.recordErrors++;
      reject(error);
    }
  }

  /**
   * Lists the topics that wait for metadata, and the partitions that wait for an acknowledgement.
   */
  *listWaiting(): Iterable<BrokerTask & Wait & { topic: string; partition?: number }> {
    for (const topic of this.#topicsBeingLookedUp) {
      if (!needsMetadata(topic)) continue;
      const action = `send to ${describePartition({ topic: topic.name })}`;
      yield {
        action,
        topic: topic.name,
        route: "any",
        sinceMs: topic.lookupMs,
        error: topic.lastError,
      };
    }
    for (const queue of this.activeQueues) {
      const sinceMs = queue.progressMs + (this.context.settings.lingerMs ?? 0);
      const action = `send to ${describePartition(queue)}`;
      const { topic, partition, leaderId, lastError: error } = queue;
      yield { action, topic, partition, route: toPartitionRoute(queue, leaderId), sinceMs, error };
    }
  }

  #checkSize(record: OutgoingRecord, isAdmitted: boolean): number {
    const { maxRequestSize, bufferMemory } = this.context.settings;
    const size = estimateBatchSize(record);
    const limit = Math.min(maxRequestSize, bufferMemory);
    if (size > limit) {
      const problem = `the record takes ${size} bytes, but the limit is ${limit}`;
      const advice = limit === maxRequestSize ? ADVICE.recordSize : ADVICE.bufferSize;
      throw createRecordError(record, problem, { reason: "RECORD_TOO_LARGE", advice });
    }
    if (isAdmitted || !this.isFull) return size;
    const problem = `unacknowledged records fill the buffer of ${bufferMemory} bytes`;
    const advice = "Use sendAll(), which waits for space, or increase bufferMemory.";
    throw createRecordError(record, problem, { reason: "QUEUE_FULL", advice });
  }

  #enqueue(topic: Topic, record: OutgoingRecord, receipt: Receipt, nowMs: number): void {
    const queue = topic.partitioner.choose(record, topic.queues, nowMs);
    const isNewBatch = queue.append(record, receipt, nowMs);
    if (isNewBatch || this.isFull) this.#onBatch();
  }

  #addTopic(name: string): Topic {
    const topic: Topic = {
      name,
      partitioner: new TopicPartitioner(this.context.settings, this.context.random),
      allQueues: [],
      queues: [],
      topicId: undefined,
      waiting: [],
      lastUsedMs: 0,
      lookupMs: 0,
      missingSinceMs: Infinity,
    };
    this.#topics.set(name, topic);
    return topic;
  }

  #updateTopic(topic: Topic): void {
    const { view } = this.context.cluster;
    const { name, allQueues } = topic;
    const partitions = view.partitionsOf(name);
    if (partitions.length > 0) {
      // A topic never loses partitions, so a lower count for the same topic ID comes from a broker
      // that lags behind. Keep the higher count, or keys would be hashed to other partitions.
      const topicId = view.topicIdOf(name);
      const minCount = topicId === topic.topicId && topicId !== ZERO_UUID ? topic.queues.length : 0;
      const count = Math.max(partitions.length, minCount);
      // A recreated topic does not know this producer, and accepts any sequence number, so a later
      // batch could overtake an earlier one. Clearing the leader makes each queue start again with
      // one batch at a time. The real leader is set below.
      if (topicId !== topic.topicId) { for (const queue of allQueues) queue.setLeader(-1); }
      while (allQueues.length < count) {
        allQueues.push(new PartitionQueue(name, allQueues.length, this));
      }
      topic.queues = allQueues.slice(0, count);
      topic.topicId = topicId;
    }
    const leaderIds = new Map(partitions.map(({ partition, leaderId }) => [partition, leaderId]));
    for (const queue of allQueues) queue.setLeader(leaderIds.get(queue.partition) ?? -1);
    const errorCode = view.errorCodeOf(name);
    if (errorCode === ErrorCode.UNKNOWN_TOPIC_OR_PARTITION) {
      // The topic does not exist, or has been deleted. Emptying `queues` makes its records start a
      // lookup, which can ask the broker to create the topic.
      topic.queues = [];
    } else if (errorCode !== undefined && isFatalLookupError(errorCode)) {
      const error = createResponseError(errorCode);
      // If the topic was missing, the broker has refused to create it. The lookup would not see
      // that, because the next refresh reports the topic as missing again. The queued batches keep
      // waiting, because the topic may exist after all. See `MAX_MISSING_MS`.
      if (isMissingTopic(topic.lastError)) this.#failWaiting(topic, error);
      else for (const queue of allQueues) queue.failAll(error);
      topic.queues = [];
    }
    this.#startLookUp(topic);
  }

  #startLookUp(topic: Topic): void {
    if (this.#topicsBeingLookedUp.has(topic) || !needsMetadata(topic)) return;
    this.#topicsBeingLookedUp.add(topic);
    this.#topicsToLookUp.push(topic);
    topic.lookupMs = this.context.clock.nowMs();
    topic.missingSinceMs = Infinity;
    this.#startLookUps();
  }

  /**
   * Starts the pending lookups in a microtask, so that the new topics of consecutive calls of
   * `send` share their Metadata requests.
   */
  readonly #startLookUps = coalesce(() => {
    const topics = this.#topicsToLookUp.splice(0);
    for (const topic of topics) this.#topicsInUse.add(topic);
    this.context.tasks.spawn(() => this.#lookUp(topics));
  });

  /**
   * Waits for one refresh of these topics after another, for as long as any of their records need
   * metadata. The cluster client backs off between the refreshes.
   */
  async #lookUp(topics: readonly Topic[]): Promise<void> {
    const { context } = this;
    const { client, clock, settings, tasks } = context;
    while ((topics = this.#endLookUps(topics)).length > 0) {
      const { lastError } = topics[0]!;
      if (lastError) context.emit({ type: "retrying", level: "debug", error: lastError });
      // Ask to create only the topics that the last refresh did not find. So any number of topics
      // that exist need only one request.
      const missing = topics.filter(({ lastError }) => isMissingTopic(lastError));
      const refreshing = client.refreshTopics({
        topics: topics.map(({ name }) => name),
        topicsToCreate: settings.allowAutoCreateTopics ? missing.map(({ name }) => name) : [],
        isRetry: lastError !== undefined,
      });
      const failure = await this.#expireDuring(refreshing, topics).catch(toClientError);
      if (tasks.isClosed) return;
      for (const topic of topics) {
        const error = failure ?? this.#enqueueWaiting(topic);
        if (error) this.#handleLookUpFailure(topic, error, clock.nowMs());
      }
      // A call can fail at once, for example if too many are pending.
      if (failure) await this.#expireDuring(tasks.sleep(settings.retryBackoffMs), topics);
    }
  }

  /** Waits for a promise, and meanwhile fails the waiting records that reach their deadline. */
  async #expireDuring(promise: Promise<void>, topics: readonly Topic[]): Promise<undefined> {
    const { clock, settings, tasks } = this.context;
    for (;;) {
      // A record that is sent during the wait cannot expire before this time.
      let deadlineMs = clock.nowMs() + Math.min(settings.maxBlockMs, settings.deliveryTimeoutMs);
      for (const { waiting: [oldest] } of topics) {
        if (oldest) deadlineMs = Math.min(deadlineMs, oldest.deadlineMs);
      }
      if (await tasks.waitFor(promise, deadlineMs)) return;
      for (const topic of topics) this.#expireWaiting(topic, clock.nowMs());
    }
  }

  /** Ends the lookups that no record needs any more, and returns the other topics. */
  #endLookUps(topics: readonly Topic[]): Topic[] {
    const ended = topics.filter((topic) => !needsMetadata(topic));
    for (const topic of ended) {
      this.#topicsBeingLookedUp.delete(topic);
      delete topic.lastError;
    }
    this.releaseUnusedTopics(ended);
    this.context.tasks.notify();
    return topics.filter((topic) => this.#topicsBeingLookedUp.has(topic));
  }

  /**
   * Moves a topic's waiting records to the queues of their partitions. Returns an error if the
   * topic still needs metadata afterwards.
   */
  #enqueueWaiting(topic: Topic): ClientError | undefined {
    this.#updateTopic(topic);
    const { cluster: { view }, clock } = this.context;
    if (view.partitionsOf(topic.name).length === 0) {
      return createResponseError(view.errorCodeOf(topic.name) ?? ErrorCode.LEADER_NOT_AVAILABLE);
    }
    const nowMs = clock.nowMs();
    // If a custom partitioner calls `send`, that record joins the end of `waiting`, and this loop
    // reaches it too.
    for (const { record, receipt, memory } of topic.waiting) {
      this.#usedMemory -= memory;
      try {
        this.#enqueue(topic, record, receipt, nowMs);
      } catch (error) {
        this.context.counters.recordErrors++;
        receipt.reject(error);
      }
    }
    topic.waiting = [];
    if (!needsMetadata(topic)) return undefined;
    const why = "the topic has been recreated with fewer partitions";
    return createResponseError(ErrorCode.UNKNOWN_TOPIC_OR_PARTITION, why);
  }

  /**
   * Fails the waiting records that have expired. If the error is permanent, or the topic has been
   * missing for `MAX_MISSING_MS`, it fails them all.
   */
  #handleLookUpFailure(topic: Topic, error: ClientError, nowMs: number): void {
    const isMissing = isMissingTopic(error) &&
      (topic.allQueues.length > 0 || !this.context.settings.allowAutoCreateTopics);
    topic.lastError = error;
    topic.missingSinceMs = isMissing ? Math.min(topic.missingSinceMs, nowMs) : Infinity;
    const isDeleted = nowMs >= topic.missingSinceMs + MAX_MISSING_MS;
    if (isDeleted) { for (const queue of listMissingQueues(topic)) queue.failAll(error); }
    if (isTransient(error) && !isDeleted) this.#expireWaiting(topic, nowMs);
    else this.#failWaiting(topic, error);
  }

  /** Rejects the waiting records that have reached their deadline. */
  #expireWaiting(topic: Topic, nowMs: number): void {
    const count = topic.waiting.findIndex(({ deadlineMs }) => deadlineMs > nowMs);
    if (count === 0 || topic.waiting.length === 0) return;
    const { lastError: error, lookupMs: sinceMs } = topic;
    const failure = {
      reason: "CALL_TIMEOUT",
      problem: "its metadata has not arrived in time",
    } as const;
    const timeout = this.context.explain(failure, { route: "any", sinceMs, error });
    // If a broker's error code is still the cause, the metadata has arrived, and has that code.
    const isRejected = error?.reason === "ERROR_RESPONSE" && timeout.errorCode === error.errorCode;
    this.#failWaiting(topic, isRejected ? error : timeout, count < 0 ? Infinity : count);
  }

  /** Rejects the oldest `count` waiting records. */
  #failWaiting(topic: Topic, error: ClientError, count = Infinity): void {
    for (const { record, receipt, memory } of topic.waiting.splice(0, count)) {
      this.#usedMemory -= memory;
      const details = { topic: topic.name, partition: record.partition, sent: "no" } as const;
      this.context.counters.recordErrors++;
      receipt.reject(addContext(`send to ${describePartition(record)}`, error, details));
    }
    this.context.tasks.notify();
  }
}

function isMissingTopic(error: ClientError | undefined): boolean {
  return error?.errorCode === ErrorCode.UNKNOWN_TOPIC_OR_PARTITION;
}

function hasBatches(queues: readonly PartitionQueue[]): boolean {
  return queues.some(({ batches }) => batches.length > 0);
}

/** Returns the queues of the partitions that the metadata no longer lists. */
function listMissingQueues({ allQueues, queues }: Topic): PartitionQueue[] {
  return allQueues.slice(queues.length);
}

function needsMetadata(topic: Topic): boolean {
  return topic.waiting.length > 0 || hasBatches(listMissingQueues(topic));
}
