import { ErrorCode } from "../../protocol/catalog/constants.ts";
import { Produce, type ProduceResponse } from "../../protocol/messages/produce.ts";
import { ZERO_UUID } from "../../protocol/wire/mod.ts";
import { formatPartition } from "../cluster/partitions.ts";
import { ADVICE } from "../errors/advice.ts";
import { ClientError, isTransient } from "../errors/client_error.ts";
import { addLastFailure, describeCause, toClientError } from "../errors/causes.ts";
import { nestByTopic } from "../context/topics.ts";
import { coalesce } from "../context/coalesce.ts";
import type { VersionTable } from "../connection/effects.ts";
import { DeadlineTimer } from "../driver/clock.ts";
import { createResponseError } from "../errors/response_errors.ts";
import type { Accumulator } from "./accumulator.ts";
import type { Acknowledgement, Compression, ProducerBatch } from "./batch.ts";
import type { ProducerContext } from "./context.ts";
import type { PartitionQueue } from "./partition_queue.ts";

/** What a transaction adds to sending. */
export interface SendPolicy {
  /** The API, limited to the versions that the transaction protocol allows. */
  readonly produceApi: typeof Produce;
  /** Returns whether a partition may be written to now. */
  maySend(queue: PartitionQueue): boolean;
}

/** A batch in a request. */
interface Entry {
  readonly topic: string;
  /** As it was when the queue allowed the batch. A new topic would accept it out of order. */
  readonly topicId: string;
  readonly partition: number;
  readonly queue: PartitionQueue;
  readonly batch: ProducerBatch;
}

type PartitionResponse = ProduceResponse["responses"][number]["partitionResponses"][number];

/**
 * The errors that a broker returns only before it appends a batch. After any other, including
 * NOT_LEADER_OR_FOLLOWER, the batch may be in the log.
 */
const REJECTIONS: readonly number[] = /* @__PURE__ */ (() => [
  ErrorCode.CORRUPT_MESSAGE,
  ErrorCode.MESSAGE_TOO_LARGE,
  ErrorCode.INVALID_TOPIC_EXCEPTION,
  ErrorCode.RECORD_LIST_TOO_LARGE,
  ErrorCode.NOT_ENOUGH_REPLICAS,
  ErrorCode.INVALID_REQUIRED_ACKS,
  ErrorCode.TOPIC_AUTHORIZATION_FAILED,
  ErrorCode.CLUSTER_AUTHORIZATION_FAILED,
  ErrorCode.INVALID_TIMESTAMP,
  ErrorCode.UNSUPPORTED_FOR_MESSAGE_FORMAT,
  ErrorCode.OUT_OF_ORDER_SEQUENCE_NUMBER,
  ErrorCode.INVALID_PRODUCER_EPOCH,
  ErrorCode.INVALID_TXN_STATE,
  ErrorCode.INVALID_PRODUCER_ID_MAPPING,
  ErrorCode.CONCURRENT_TRANSACTIONS,
  ErrorCode.TRANSACTIONAL_ID_AUTHORIZATION_FAILED,
  ErrorCode.UNKNOWN_PRODUCER_ID,
  ErrorCode.UNSUPPORTED_COMPRESSION_TYPE,
  ErrorCode.INVALID_RECORD,
  ErrorCode.PRODUCER_FENCED,
  ErrorCode.UNKNOWN_TOPIC_ID,
  ErrorCode.TRANSACTION_ABORTABLE,
])();

/** The first version of Produce that allows zstd (KIP-110). */
const FIRST_ZSTD_VERSION = 7;
const NO_OFFSET: Acknowledgement = { baseOffset: -1n, logAppendTimeMs: -1n };
/**
 * Without `lingerMs`, a batch waits only for a response from its broker, as in Nagle's algorithm. So
 * concurrent records share requests, and a loop that awaits each record is not delayed: on loopback
 * it is 13 times as fast as with Java's 5 ms. The limit keeps a distant broker from adding a whole
 * round trip.
 */
const MAX_DEFAULT_LINGER_MS = 5;

/**
 * Takes batches from the accumulator to their leaders, and expires those that take too long.
 *
 * Each broker with ready batches has a task that waits until its connection can take a request, and
 * only then builds one. Until that moment batches keep growing, and can still follow a new leader.
 */
export class Sender {
  policy: SendPolicy = { produceApi: Produce, maySend: () => true };
  readonly #context: ProducerContext;
  readonly #accumulator: Accumulator;
  readonly #compression: Compression | undefined;
  readonly #getAcks: () => number;
  readonly #timer: DeadlineTimer;
  /** The brokers that have a task. */
  readonly #busyNodes = new Set<number>();
  /** The number of requests in flight to each broker that has any. */
  readonly #inFlightCounts = new Map<number, number>();

  constructor(
    context: ProducerContext,
    accumulator: Accumulator,
    compression: Compression | undefined,
    getAcks: () => number,
  ) {
    this.#context = context;
    this.#accumulator = accumulator;
    this.#compression = compression;
    this.#getAcks = getAcks;
    this.#timer = new DeadlineTimer(context.clock, () => this.#run());
  }

  /** Whether no request is in flight. */
  get isIdle(): boolean {
    return this.#inFlightCounts.size === 0;
  }

  /** Looks for work once the current code has finished, so that its records share batches. */
  readonly wake: () => void = coalesce(() => this.#run());

  stop(): void {
    this.#timer.set(Infinity);
  }

  #run(): void {
    const context = this.#context;
    if (context.tasks.isClosed) return;
    const nowMs = context.clock.nowMs();
    this.#timer.startGraceIfLate(nowMs);
    const { graceEndMs } = this.#timer;
    const dueNodes = new Set<number>();
    let wakeMs = Infinity;
    for (const queue of this.#accumulator.activeQueues) {
      if (nowMs >= graceEndMs) this.#expire(queue, nowMs);
      const [oldest] = queue.batches;
      if (!oldest) continue;
      wakeMs = Math.min(wakeMs, Math.max(oldest.first.deadlineMs, graceEndMs));
      const readyMs = queue.leaderId < 0 ? nowMs : this.#getReadyMs(queue, nowMs);
      if (readyMs > nowMs) wakeMs = Math.min(wakeMs, readyMs);
      else if (!this.#busyNodes.has(queue.leaderId)) dueNodes.add(queue.leaderId);
    }
    this.#timer.set(wakeMs);
    for (const nodeId of dueNodes) context.tasks.spawn(() => this.#send(nodeId));
    context.tasks.notify();
  }

  /** Returns when a queue's next batch is due, or `Infinity` if it waits for something else. */
  #getReadyMs(queue: PartitionQueue, nowMs: number): number {
    const batch = this.#findSendable(queue, nowMs);
    if (!batch) return Infinity;
    const { isFull, flushedId } = this.#accumulator;
    const lingers = !batch.isSealed && !isFull && batch.first.id > flushedId;
    // With `acks: 0` a send waits for no I/O, so a loop that awaits each would block the event loop.
    const shouldWait = this.#inFlightCounts.has(queue.leaderId) || this.#getAcks() === 0;
    const lingerMs = this.#context.settings.lingerMs ?? (shouldWait ? MAX_DEFAULT_LINGER_MS : 0);
    return Math.max(batch.createdMs + (lingers ? lingerMs : 0), queue.retryAtMs);
  }

  /** An overdue batch stays in its queue for a moment after a pause, but is not sent any more. */
  #findSendable(queue: PartitionQueue, nowMs: number): ProducerBatch | undefined {
    const batch = queue.peek(nowMs);
    if (!batch || batch.first.deadlineMs <= nowMs || queue.leaderId < 0) return undefined;
    return this.policy.maySend(queue) ? batch : undefined;
  }

  #expire(queue: PartitionQueue, nowMs: number): void {
    const { cluster: { view }, settings } = this.#context;
    for (let batch; (batch = queue.batches[0]) && batch.first.deadlineMs <= nowMs;) {
      const topicError = view.errorCodeOf(queue.topic);
      const cause = topicError !== undefined ? createResponseError(topicError) : queue.lastError;
      const failure = this.#context.cluster.findConnectionFailure(batch.createdMs, queue.leaderId);
      const { errorCode, lastFailure, advice = ADVICE.deliveryTimeout } = cause ?? {};
      let problem =
        `it was not acknowledged within the delivery timeout of ${settings.deliveryTimeoutMs} ms`;
      if (!failure) problem += `: ${cause ? describeCause(cause) : describeLeader(queue)}`;
      const details = {
        reason: "DELIVERY_TIMEOUT",
        advice,
        errorCode,
        lastFailure,
        cause,
      } as const;
      queue.failOldest(addLastFailure(new ClientError(problem, details), failure), nowMs);
    }
  }

  /** Sends one request to a broker, as soon as its connection can take it, and applies the result. */
  async #send(nodeId: number): Promise<void> {
    const context = this.#context;
    const { client } = context;
    this.#busyNodes.add(nodeId);
    const versions = client.findVersionsIfReady(nodeId, context.clock.nowMs()) ??
      await this.#waitForNode(nodeId);
    let entries = versions && this.#checkCompression(nodeId, versions) ? this.#drain(nodeId) : [];
    this.#countInFlight(nodeId, 1);
    if (this.#compression && entries.length > 0) {
      entries = await this.#compress(entries, this.#compression);
    }
    this.#busyNodes.delete(nodeId);
    this.wake();
    if (entries.length === 0) return this.#countInFlight(nodeId, -1);

    let getResult: (entry: Entry) => Acknowledgement | ClientError = () => NO_OFFSET;
    try {
      const request = this.#createRequest(entries);
      // The queues do the retries, because those of the client would let batches overtake each other.
      const options = { route: { node: nodeId }, retries: 0, timeoutMs: request.timeoutMs };
      if (request.acks === 0) await client.send(Produce, request, options);
      else {
        const { produceApi } = this.policy;
        getResult = indexResults(
          await client.call(produceApi, request, { ...options, idempotent: true }),
        );
      }
    } catch (thrown) {
      const error = toClientError(thrown);
      getResult = () => error;
    }
    this.#applyResults(entries, getResult);
    this.#countInFlight(nodeId, -1);
    this.wake();
  }

  /**
   * Returns a broker's API versions once it can take a request, or `undefined` after a failure. Node
   * -1 stands for the partitions without a leader. Nothing is sent for those, but their records fail
   * if no broker accepts the login, because no new metadata can arrive then.
   */
  async #waitForNode(nodeId: number): Promise<VersionTable | undefined> {
    const context = this.#context;
    const { retryBackoffMaxMs, requestTimeoutMs: timeoutMs } = context.settings;
    try {
      if (nodeId < 0) await context.tasks.sleep(retryBackoffMaxMs);
      const { versions } = await context.client.ready(nodeId < 0 ? "any" : { node: nodeId }, {
        timeoutMs,
      });
      return nodeId < 0 ? undefined : versions;
    } catch (thrown) {
      const error = toClientError(thrown);
      if (!isTransient(error)) return void this.#failQueues(nodeId, error);
      context.emit({ type: "retrying", level: "debug", error });
      await context.tasks.sleep(context.getBackoffMs(0));
      return undefined;
    }
  }

  /** Fails a broker's records and returns `false` if it is too old for their compression. */
  #checkCompression(nodeId: number, versions: VersionTable): boolean {
    const maxVersion = versions[Produce.key]?.max ?? 0;
    if (this.#compression?.codec !== "zstd" || maxVersion >= FIRST_ZSTD_VERSION) return true;
    const problem = `node ${nodeId} is older than Kafka 2.1, which zstd needs`;
    const details = { reason: "UNSUPPORTED_VERSION", advice: ADVICE.changeCompression } as const;
    this.#failQueues(nodeId, new ClientError(problem, details));
    return false;
  }

  #failQueues(leaderId: number, error: ClientError): void {
    for (const queue of this.#accumulator.activeQueues) {
      if (queue.leaderId === leaderId) queue.failAll(error);
    }
  }

  /** Starts the next batch of each partition that the broker leads, including those that linger. */
  #drain(nodeId: number): Entry[] {
    const { clock, settings, cluster: { view } } = this.#context;
    const { activeQueues } = this.#accumulator;
    const nowMs = clock.nowMs();
    const entries: Entry[] = [];
    let size = 0;
    for (const queue of activeQueues) {
      if (queue.leaderId !== nodeId || queue.retryAtMs > nowMs) continue;
      queue.separateExpired();
      const batch = this.#findSendable(queue, nowMs);
      if (!batch) continue;
      size += batch.size;
      if (size > settings.maxRequestSize && entries.length > 0) break;
      queue.start(batch);
      const { topic, partition } = queue;
      entries.push({ topic, topicId: view.topicIdOf(topic) ?? ZERO_UUID, partition, queue, batch });
    }
    // The partitions that did not fit come first next time.
    for (const { queue } of entries) {
      activeQueues.delete(queue);
      activeQueues.add(queue);
    }
    return entries;
  }

  /** Compresses the batches, and returns those for which that succeeded. */
  async #compress(entries: readonly Entry[], compression: Compression): Promise<Entry[]> {
    const context = this.#context;
    const subject = `the ${compression.codec} compressor`;
    const results = new Map<ProducerBatch, ClientError | "compressed">();
    const compressing = Promise.all(entries.map(async ({ batch }) => {
      try {
        await batch.compress(compression);
        results.set(batch, "compressed");
      } catch (cause) {
        const problem = `${subject} threw the cause of this error`;
        results.set(batch, new ClientError(problem, { reason: "INVALID_RECORD", cause }));
      }
    }));
    // One call that never finishes must not block the broker's partitions for ever.
    await context.tasks.waitFor(
      compressing,
      context.clock.nowMs() + context.settings.requestTimeoutMs,
    );
    return entries.filter(({ queue, batch }) => {
      // The batch may have failed meanwhile, and must not follow the abort of its transaction.
      const result = (batch.state === "done" ? undefined : results.get(batch)) ??
        new ClientError(`${subject} has not finished within the request timeout`, {
          reason: "CALL_TIMEOUT",
        });
      if (result === "compressed") return true;
      queue.handleFailure(batch, result, context.clock.nowMs());
      return false;
    });
  }

  #applyResults(
    entries: readonly Entry[],
    getResult: (entry: Entry) => Acknowledgement | ClientError,
  ): void {
    const context = this.#context;
    const nowMs = context.clock.nowMs();
    let retriedError: ClientError | undefined;
    for (const entry of entries) {
      const { queue, batch } = entry;
      const result = getResult(entry);
      if (result instanceof ClientError) {
        queue.handleFailure(batch, result, nowMs);
        if (batch.state !== "queued") continue;
        retriedError ??= result;
        context.counters.recordRetries += batch.receipts.length - batch.expiredCount;
      } else queue.handleSuccess(batch, result, nowMs);
    }
    if (retriedError) context.emit({ type: "retrying", level: "debug", error: retriedError });
  }

  #countInFlight(nodeId: number, change: number): void {
    const count = (this.#inFlightCounts.get(nodeId) ?? 0) + change;
    if (count > 0) this.#inFlightCounts.set(nodeId, count);
    else this.#inFlightCounts.delete(nodeId);
  }

  #createRequest(entries: readonly Entry[]) {
    const { settings, counters } = this.#context;
    const { compressionType, transactionalId = null, requestTimeoutMs: timeoutMs } = settings;
    const acks = this.#getAcks();
    const topicIds = new Map(entries.map(({ topic, topicId }) => [topic, topicId]));
    const topicData = nestByTopic(
      entries,
      ({ partition, batch }) => {
        const records = batch.encode(compressionType);
        counters.bytesSent += records.length;
        return { index: partition, records };
      },
      // Without a response, a stale ID would go unnoticed.
      (name, partitionData) => ({
        name,
        topicId: acks === 0 ? ZERO_UUID : topicIds.get(name)!,
        partitionData,
      }),
    );
    return { transactionalId, acks, timeoutMs, topicData };
  }
}

function describeLeader({ leaderId }: PartitionQueue): string {
  if (leaderId < 0) return "the partition has no leader";
  return `its leader, node ${leaderId}, is unreachable or too slow`;
}

function indexResults(response: ProduceResponse): (entry: Entry) => Acknowledgement | ClientError {
  const results = new Map<string, PartitionResponse>();
  for (const { name: topic, partitionResponses } of response.responses) {
    for (const result of partitionResponses) {
      results.set(formatPartition({ topic, partition: result.index }), result);
    }
  }
  return (entry) => {
    const result = results.get(formatPartition(entry));
    if (!result) {
      const problem = "the broker's response does not mention the partition";
      return new ClientError(problem, { reason: "PROTOCOL_ERROR", sent: "maybe" });
    }
    const { errorCode, errorMessage, recordErrors } = result;
    if (errorCode === ErrorCode.NONE) return result;
    if (errorCode === ErrorCode.DUPLICATE_SEQUENCE_NUMBER) return NO_OFFSET;
    entry.batch.invalidCount = recordErrors.length;
    const explanation = recordErrors.length > 1
      ? errorMessage
      : recordErrors[0]?.batchIndexErrorMessage ?? errorMessage;
    return createResponseError(
      errorCode,
      explanation,
      REJECTIONS.includes(errorCode) ? "no" : "maybe",
    );
  };
}
