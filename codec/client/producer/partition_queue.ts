// How a partition's records are written once and in order
//
// A broker accepts a batch only if its sequence number follows that of the previous one, and
// recognizes the last five batches as duplicates. So the producer may resend any of its five oldest
// batches, as long as it keeps their producer ID, epoch and sequence number. The rules:
//
// 1. Only the oldest batch completes. A later one that is acknowledged waits for it.
// 2. After any failure, the queue waits for its requests in flight, and then sends the oldest batch
//    alone until that succeeds. It starts in the same way, because a broker that does not know the
//    producer accepts any sequence number, and would let the second batch overtake the first.
// 3. A batch that fails for good leaves a gap, or may still arrive late. Its epoch is abandoned, and
//    the queue starts again at sequence number 0 in a new one, which makes the broker reject the old.
// 4. The queue moves to a new epoch only when none of its batches may be in the log, because the
//    broker would not recognize them there. Such batches are resent in their own epoch, where they
//    succeed, fail with `sent: "maybe"`, or prove to be behind a gap that nothing can fill.
// 5. The records that a broker names as invalid fail, and the rest of their batch is sent again as
//    one. If it names none, or an earlier attempt may have been written, the batch is halved instead
//    until the records at fault are alone. A rejection says nothing about earlier attempts: the broker
//    checks for duplicates only afterwards, and the topic's configuration may have changed.
// 6. Batches are merged only before their first attempt.
// 7. A record above 16 KiB that is larger than any batch the partition has recently accepted gets a
//    batch of its own, and nothing follows until its response. Otherwise, if the topic rejected it
//    after a lost response, the records with it and behind it would have to fail as possibly written.
// 8. Nothing follows a batch that is much larger than the recent ones, because the link may be slow.

import { ErrorCode } from "../../protocol/catalog/constants.ts";
import { estimateBatchSize, type SerializedRecord } from "../../protocol/records/batch_builder.ts";
import type { BufferPool } from "../../protocol/records/buffer_pool.ts";
import { describePartition } from "../cluster/partitions.ts";
import { type ClientError, hasErrorCode, isTransient } from "../errors/client_error.ts";
import { addContext } from "../errors/causes.ts";
import { type Acknowledgement, ProducerBatch, RECEIPT_BYTES, sumSizes } from "./batch.ts";
import { BatchSizeLimit, type LinkEstimate } from "./batch_size.ts";
import { MAX_IN_FLIGHT_BATCHES, type ProducerContext } from "./options.ts";
import type { ProducerEpochs, ProducerId } from "./producer_id.ts";
import type { Receipt } from "./record.ts";

/** What the queues of one producer share. */
export interface QueueOwner {
  readonly context: ProducerContext;
  readonly epochs: ProducerEpochs;
  readonly buffers: BufferPool;
  /** The queues that have batches. */
  readonly activeQueues: Set<PartitionQueue>;
  /** Adds to the bytes that count against `bufferMemory`. A negative number frees them. */
  adjustMemory(bytes: number): void;
}

/** The errors of the records that a broker has named as invalid (KIP-467), by index in the batch. */
export type RecordErrors = ReadonlyMap<number, ClientError>;

/** A broker can forget an idle producer, so rule 2 applies again after this long. */
const MAX_IDLE_MS = 10_000;

/** The batches of one partition, oldest first, and their sequence numbers. */
export class PartitionQueue {
  readonly topic: string;
  readonly partition: number;
  readonly #owner: QueueOwner;
  readonly #sizeLimit: BatchSizeLimit;
  readonly #batches: ProducerBatch[] = [];
  /** The sum of their sizes. */
  #backlogSize = 0;
  #progressMs = 0;
  #leaderId = -1;
  #producerId: ProducerId | undefined;
  #nextSequence = 0;
  /**
   * The number of batches in flight. It includes batches that have left the queue while they were
   * in flight.
   */
  #inFlightCount = 0;
  /** Until when more than one batch may be in flight. Each success extends it. */
  #pipelineUntilMs = -Infinity;
  /** Whether the oldest batch has been the only one in flight since it was sent. */
  #isAlone = false;
  /** Whether the batch before the oldest has left a gap that no late request can fill. */
  #isGapFinal = false;
  #failures = 0;
  #retryAtMs = -Infinity;
  #lastError: ClientError | undefined;

  constructor(topic: string, partition: number, owner: QueueOwner) {
    this.topic = topic;
    this.partition = partition;
    this.#owner = owner;
    this.#sizeLimit = new BatchSizeLimit(owner.context.settings);
  }

  /** The error that was last retried, unless a batch has succeeded since. */
  get lastError(): ClientError | undefined {
    return this.#lastError;
  }

  get batches(): readonly ProducerBatch[] {
    return this.#batches;
  }

  /** When the queue was last seen not to be stuck, or last stopped being empty. */
  get progressMs(): number {
    return this.#progressMs;
  }

  get isInFlight(): boolean {
    return this.#inFlightCount > 0;
  }

  /** When the backoff after a failure ends. */
  get retryAtMs(): number {
    return this.#retryAtMs;
  }

  /** The node ID of the leader, or -1. */
  get leaderId(): number {
    return this.#leaderId;
  }

  /**
   * Prepares an empty queue to be dropped with its sequence numbers, and returns whether it can be.
   * Its successor would start again at 0, so their epoch has to be over.
   */
  tryRetire(): boolean {
    return !this.isInFlight && this.#owner.epochs.tryEnd(this.#producerId);
  }

  setLeader(leaderId: number): void {
    if (leaderId === this.#leaderId) return;
    this.#leaderId = leaderId;
    this.#pipelineUntilMs = this.#retryAtMs = -Infinity;
  }

  /**
   * Counts a response of the leader as progress: a queue without an error only waits for its turn.
   */
  handleLeaderProgress(atMs: number): void {
    if (!this.#lastError) this.#progressMs = Math.max(this.#progressMs, atMs);
  }

  /** Adds a record to the newest batch or to a new one. Returns whether it started a new one. */
  append(record: SerializedRecord, receipt: Receipt, nowMs: number): boolean {
    const last = this.#batches.at(-1);
    if (!last && nowMs > this.#progressMs + MAX_IDLE_MS) this.#sizeLimit.handleIdle();
    const { forAppending: maxSize, acceptedSize } = this.#sizeLimit;
    const sizeBefore = last?.size ?? 0;
    const mayShare = last && !this.#hasUntriedSize(last) &&
      estimateBatchSize(record) <= acceptedSize;
    if (mayShare && last.tryAppend(record, receipt, maxSize)) {
      this.#adjustBacklog(last.size - sizeBefore, 1);
      return false;
    }
    if (!last) this.#progressMs = nowMs;
    const batch = new ProducerBatch(nowMs, this.#owner.buffers);
    batch.tryAppend(record, receipt, maxSize);
    this.#batches.push(batch);
    this.#adjustBacklog(batch.size, 1);
    this.#owner.activeQueues.add(this);
    return true;
  }

  #adjustBacklog(size: number, recordCount: number): void {
    this.#backlogSize += size;
    this.#owner.adjustMemory(size + recordCount * RECEIPT_BYTES);
  }

  /** Returns whether rule 7 applies to a batch. */
  #hasUntriedSize({ size, receipts }: ProducerBatch): boolean {
    return receipts.length === 1 && size > this.#sizeLimit.acceptedSize;
  }

  /** Keeps expired records from being sent, unless the broker needs them to detect a duplicate. */
  separateExpired(): void {
    const { expiredCount, state, mayBeWritten } = this.#batches[0]!;
    if (expiredCount > 0 && state === "queued" && !mayBeWritten) {
      this.#splitAt(0, expiredCount);
    }
  }

  /** Returns the batch that the rules allow to be sent next, if any. It ignores the backoff. */
  peek(nowMs: number): ProducerBatch | undefined {
    const { current } = this.#owner.epochs;
    if (current === undefined) return undefined;
    if (this.#inFlightCount === 0) return this.#batches[0];
    if (nowMs >= this.#pipelineUntilMs || this.#producerId !== current) return undefined;
    const count = Math.min(this.#batches.length, MAX_IN_FLIGHT_BATCHES);
    for (let i = 0; i < count; i++) {
      const batch = this.#batches[i]!;
      if (batch.state === "queued") return batch;
      if (this.#hasUntriedSize(batch) || this.#sizeLimit.isSuddenGrowth(batch.size)) break;
    }
    return undefined;
  }

  /**
   * Returns roughly the size with which the batch from `peek` would start, and whether it would be
   * pointless to wait for more records.
   */
  preview(batch: ProducerBatch, link: LinkEstimate): { size: number; isFull: boolean } {
    const maxSize = this.#sizeLimit.getForMerging(this.#backlogSize, link);
    const following = this.#listMergeable(batch, maxSize);
    const size = batch.size + sumSizes(following);
    const isLast = (following.at(-1) ?? batch) === this.#batches.at(-1);
    const isFull = !this.#isMergeable(batch) || !isLast || size >= maxSize;
    return { size: Math.max(Math.min(size, maxSize), batch.size), isFull };
  }

  /** Marks the batch from `peek` as in flight, and assigns its sequence number if it has none. */
  start(batch: ProducerBatch, link: LinkEstimate): void {
    const maxSize = this.#sizeLimit.getForMerging(this.#backlogSize, link);
    this.#merge(batch, maxSize);
    this.#sizeLimit.handleStart(maxSize, link);
    const { current, mode } = this.#owner.epochs;
    if (this.#producerId !== current && !this.#batches.some(({ mayBeWritten }) => mayBeWritten)) {
      this.#producerId = current;
      this.#nextSequence = 0;
      this.#pipelineUntilMs = -Infinity;
      for (const queued of this.#batches) queued.producer = undefined;
    }
    if (!batch.producer) {
      batch.seal();
      batch.producer = {
        producerId: this.#producerId!.producerId,
        producerEpoch: this.#producerId!.producerEpoch,
        baseSequence: mode === "plain" ? -1 : this.#nextSequence,
        isTransactional: mode === "transactional",
      };
      this.#nextSequence = batch.nextSequence;
    }
    batch.state = "inFlight";
    batch.attempts++;
    this.#isAlone = this.#inFlightCount++ === 0;
  }

  #isMergeable(batch: ProducerBatch | undefined): boolean {
    return batch !== undefined && !batch.isSealed && !this.#hasUntriedSize(batch);
  }

  /** Returns the batches behind this one that it may take over, up to the one that exceeds `maxSize`. */
  #listMergeable(batch: ProducerBatch, maxSize: number): ProducerBatch[] {
    if (!this.#isMergeable(batch)) return [];
    const batches = this.#batches;
    const start = batches.indexOf(batch) + 1;
    let end = start;
    for (let size = batch.size; size < maxSize && this.#isMergeable(batches[end]); end++) {
      size += batches[end]!.size;
    }
    return batches.slice(start, end);
  }

  #merge(batch: ProducerBatch, maxSize: number): void {
    const following = this.#listMergeable(batch, maxSize);
    if (following.length === 0) return;
    const sizeBefore = batch.size;
    const count = batch.merge(following, maxSize);
    const merged = this.#batches.splice(this.#batches.indexOf(batch) + 1, count);
    this.#adjustBacklog(batch.size - sizeBefore - sumSizes(merged), 0);
  }

  handleSuccess(batch: ProducerBatch, acknowledgement: Acknowledgement, nowMs: number): void {
    this.#inFlightCount--;
    if (batch.state === "done") return;
    const { baseOffset, logAppendTimeMs } = acknowledgement;
    // For a duplicate, Kafka reports the batch's highest timestamp as if it were the append time.
    const isOwnTime = batch.mayBeWritten && Number(logAppendTimeMs) ===
        batch.receipts.reduce((max, { timestamp }) => Math.max(max, timestamp), -1);
    batch.acknowledgement = { baseOffset, logAppendTimeMs: isOwnTime ? -1n : logAppendTimeMs };
    if (batch.isFragment && this.#owner.epochs.mode !== "plain") {
      // The fragment's sequence numbers were free, so the batch that it was split from is not in
      // the log.
      for (const it of this.#batches) if (it.isFragment) it.isFragment = it.mayBeWritten = false;
    }
    batch.state = "acknowledged";
    batch.mayBeWritten = true;
    batch.release();
    this.#sizeLimit.handleAccepted(batch.size, batch.receipts.length);
    // After invalid records, the next batch probably has some too. All batches in flight behind it
    // would then have to be sent again.
    const canPipeline = this.#inFlightCount === 0 && !batch.hadInvalidRecords ||
      nowMs < this.#pipelineUntilMs;
    // Without sequence numbers, only one batch at a time keeps the order.
    if (canPipeline && this.#owner.epochs.mode !== "plain") {
      this.#pipelineUntilMs = nowMs + MAX_IDLE_MS;
    }
    this.#failures = 0;
    this.#progressMs = nowMs;
    this.#lastError = undefined;
    this.#completeAcknowledged();
  }

  /** Handles a failed attempt. `error.sent` is whether that attempt may have written the batch. */
  handleFailure(
    batch: ProducerBatch,
    error: ClientError,
    nowMs: number,
    recordErrors: RecordErrors = new Map(),
  ): void {
    this.#inFlightCount--;
    this.#pipelineUntilMs = -Infinity;
    if (batch.state === "done") return;
    batch.state = "queued";
    batch.mayBeWritten ||= error.sent === "maybe";
    // The error of a later batch may only be a consequence. It gets its turn as the oldest.
    if (batch !== this.#batches[0]) {
      batch.attempts--;
      return;
    }
    if (isTooLarge(error)) this.#sizeLimit.handleTooLarge(batch.size, batch.receipts.length);
    if (isSequenceError(error)) {
      if (!this.#isAlone) {
        batch.attempts--;
        return;
      }
      if (!this.#tryNewEpoch(error)) return this.failOldest(error);
    } else if (isContentError(error)) {
      if (this.#canFailTogether(recordErrors)) return this.#failInvalid(recordErrors);
      return batch.receipts.length > 1 ? this.#splitRejected() : this.failOldest(error);
    } else if (!isTransient(error) || batch.attempts > this.#owner.context.settings.retries) {
      return this.failOldest(error);
    }
    this.#lastError = error;
    this.#retryAtMs = nowMs + this.#owner.context.getBackoffMs(this.#failures++, error.errorCode);
  }

  /**
   * Returns whether the batches can be resent in a new epoch after a sequence error. Such an error
   * means that the broker has lost the end of the log, has forgotten the producer, or has seen a
   * gap.
   */
  #tryNewEpoch(error: ClientError): boolean {
    if (this.#owner.epochs.mode !== "idempotent") return false;
    this.#owner.epochs.abandon(this.#producerId);
    // The broker knows the producer and not the oldest batch, so the gap has kept all batches out
    // of the log.
    const isBehindGap = this.#isGapFinal &&
      error.errorCode === ErrorCode.OUT_OF_ORDER_SEQUENCE_NUMBER &&
      !this.#batches.some(({ isFragment, state }) => isFragment || state === "acknowledged");
    if (isBehindGap) { for (const batch of this.#batches) batch.mayBeWritten = false; }
    return this.#batches.every(({ mayBeWritten }) => !mayBeWritten);
  }

  /**
   * Returns whether the invalid records can be taken out of the oldest batch. The others then move to
   * a new epoch, which would duplicate them if an earlier attempt has been written. Without
   * idempotence, any retry has that risk.
   */
  #canFailTogether({ size: invalidCount }: RecordErrors): boolean {
    const { receipts, mayBeWritten } = this.#batches[0]!;
    return invalidCount > 0 &&
      (!mayBeWritten || invalidCount === receipts.length || this.#owner.epochs.mode === "plain");
  }

  /** Fails the invalid records of the oldest batch, and leaves the others in its place. */
  #failInvalid(recordErrors: RecordErrors): void {
    const batch = this.#batches[0]!;
    const validIndexes = [...batch.receipts.keys()].filter((i) => !recordErrors.has(i));
    // Each invalid record gets a batch in front of the rest, so that `failOldest` can give it its error.
    const groups = [...Array.from(recordErrors.keys(), (i) => [i]), validIndexes];
    const rest = this.#split(0, groups)[recordErrors.size];
    if (rest) rest.hadInvalidRecords = true;
    batch.state = "done";
    this.#owner.context.counters.recordRetries += validIndexes.length;
    for (const error of recordErrors.values()) this.failOldest(error);
  }

  /** Halves the oldest batch, and the queued ones that the topic would reject as too large. */
  #splitRejected(): void {
    const { topicLimit } = this.#sizeLimit;
    for (let i = this.#batches.length - 1; i > 0; i--) {
      const { state, size, receipts, mayBeWritten } = this.#batches[i]!;
      if (mayBeWritten) continue; // The broker recognizes it only as a whole.
      if (state === "queued" && size > topicLimit && receipts.length > 1) this.#halve(i);
    }
    this.#halve(0);
  }

  #halve(index: number): void {
    this.#splitAt(index, Math.ceil(this.#batches[index]!.receipts.length / 2));
  }

  #splitAt(index: number, recordIndex: number): void {
    const indexes = [...this.#batches[index]!.receipts.keys()];
    this.#split(index, [indexes.slice(0, recordIndex), indexes.slice(recordIndex)]);
  }

  #split(index: number, groups: readonly (readonly number[])[]): ProducerBatch[] {
    const [batch, ...following] = this.#batches.splice(index);
    const parts = batch!.split(groups);
    for (const it of [...parts, ...following]) this.#batches.push(it);
    this.#adjustBacklog(sumSizes(parts) - batch!.size, 0);
    return parts;
  }

  /** Rejects the records of the oldest batch whose deadline is not after `expiryMs`. */
  failOldest(cause: ClientError, expiryMs: number = Infinity): void {
    const { topic, partition } = this;
    const batch = this.#batches[0]!;
    const { mayBeWritten, state, producer, receipts } = batch;
    const sent = mayBeWritten || state === "inFlight" ? "maybe" : "no";
    const outcome = sent === "no" ? "The record was not written." : "It may have been written.";
    const advice = isSequenceError(cause) && this.#owner.epochs.mode === "idempotent"
      ? "An earlier record has failed, or the broker has lost the producer's state."
      : cause.advice;
    const details = { topic, partition, sent, outcome, advice } as const;
    const error = addContext(`send to ${describePartition(this)}`, cause, details);
    batch.seal();
    for (; batch.expiredCount < receipts.length; batch.expiredCount++) {
      if (batch.first.deadlineMs > expiryMs) return;
      this.#owner.context.counters.recordErrors++;
      batch.first.reject(error);
    }
    if (producer) this.#owner.epochs.abandon(this.#producerId);
    this.#isGapFinal = producer !== undefined &&
      (sent === "no" || isContentError(cause) || this.#isGapFinal && isSequenceError(cause));
    this.#removeOldest();
    this.#completeAcknowledged();
  }

  failAll(cause: ClientError): void {
    while (this.#batches.length > 0) this.failOldest(cause);
  }

  #completeAcknowledged(): void {
    const { topic, partition } = this;
    while (this.#batches[0]?.state === "acknowledged") {
      const { receipts, acknowledgement, expiredCount } = this.#removeOldest();
      this.#owner.context.counters.recordsSent += receipts.length - expiredCount;
      this.#isGapFinal = false;
      const appendTime = Number(acknowledgement!.logAppendTimeMs);
      let offset = acknowledgement!.baseOffset;
      for (const { resolve, timestamp } of receipts) {
        resolve({ topic, partition, offset, timestamp: appendTime < 0 ? timestamp : appendTime });
        if (offset >= 0n) offset++;
      }
    }
  }

  #removeOldest(): ProducerBatch {
    const batch = this.#batches.shift()!;
    batch.state = "done";
    this.#adjustBacklog(-batch.size, -batch.receipts.length);
    if (this.#batches.length === 0) {
      this.#owner.activeQueues.delete(this);
      this.#sizeLimit.handleEmpty();
    }
    return batch;
  }
}

function isSequenceError(error: ClientError): boolean {
  return hasErrorCode(
    error,
    ErrorCode.OUT_OF_ORDER_SEQUENCE_NUMBER,
    ErrorCode.UNKNOWN_PRODUCER_ID,
    ErrorCode.INVALID_PRODUCER_EPOCH,
  );
}

function isContentError(error: ClientError): boolean {
  return isTooLarge(error) ||
    hasErrorCode(error, ErrorCode.INVALID_RECORD, ErrorCode.INVALID_TIMESTAMP);
}

function isTooLarge(error: ClientError): boolean {
  return hasErrorCode(error, ErrorCode.MESSAGE_TOO_LARGE, ErrorCode.RECORD_LIST_TOO_LARGE);
}
