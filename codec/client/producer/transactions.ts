import { ErrorCode } from "../../protocol/catalog/constants.ts";
import { groupBy } from "../../protocol/group_by.ts";
import { describePartition, formatPartition } from "../cluster/partitions.ts";
import { ClientError, hasErrorCode } from "../errors/client_error.ts";
import { addContext, describeCause, toClientError } from "../errors/causes.ts";
import type { TransactionInput, TransactionOutcome } from "../context/transaction_input.ts";
import type { Accumulator } from "./accumulator.ts";
import type { Backpressure } from "./backpressure.ts";
import { BulkSend } from "./bulk_send.ts";
import type { TransactionCoordinator } from "./coordinator.ts";
import type { ProducerContext } from "./options.ts";
import type { PartitionQueue } from "./partition_queue.ts";
import { toRecordError } from "./record.ts";
import type { Sender, SendPolicy } from "./sender.ts";
import type { ProducerRecords, SendAllResult, Transaction } from "./types.ts";

/** The parts of a producer that a transaction uses. */
export interface TransactionParts {
  readonly context: ProducerContext;
  readonly accumulator: Accumulator;
  readonly backpressure: Backpressure;
  readonly sender: Sender;
  readonly coordinator: TransactionCoordinator;
}

/**
 * The errors that fence a producer. The last means that the transactional ID has expired, perhaps
 * after a successor had it.
 */
const FENCING_ERRORS: readonly number[] = /* @__PURE__ */ (() => [
  ErrorCode.PRODUCER_FENCED,
  ErrorCode.INVALID_PRODUCER_EPOCH,
  ErrorCode.INVALID_PRODUCER_ID_MAPPING,
])();

/** How long an abort waits for the requests in flight when its time has run out. */
const MIN_DRAIN_MS = 200;

/**
 * Runs a producer's transactions one after another.
 *
 * Ending a transaction continues in the background if its caller has stopped waiting, because the
 * consumers of its partitions are blocked until then. The next transaction waits for that. If the
 * producer is denied access meanwhile, the next transaction repeats the step that has failed.
 */
export class TransactionManager {
  readonly #parts: TransactionParts;
  /** Settles when the last transaction so far has returned to its caller. */
  #queue: Promise<unknown> = Promise.resolve();
  /** Resolves when the last transaction has ended, and the epoch is ready for the next. */
  #cleanup: Promise<unknown> = Promise.resolve();
  /** The transaction that has started, and has not returned to its caller. */
  #current: OpenTransaction | undefined;
  #failedStep: (() => Promise<void>) | undefined;
  /** Why no more transactions start. */
  #failure: ClientError | undefined;

  constructor(parts: TransactionParts) {
    this.#parts = parts;
  }

  run<Result>(
    callback: (transaction: Transaction) => Result | Promise<Result>,
    inputs: readonly TransactionInput[],
  ): Promise<Result> {
    // After the callback's first `await`, a nested call looks like that of any other caller.
    const outer = this.#current?.callbackState === "onStack" ? this.#current : undefined;
    const result = this.#queue.then(() => this.#run(callback, inputs, outer));
    for (const input of inputs) input.begin(inputs);
    this.#queue = result.catch(() => {});
    return result;
  }

  /** Resolves when all transactions so far have ended. */
  async drain(): Promise<void> {
    await this.#queue;
    await this.#cleanup.catch(() => {});
  }

  /** Aborts the running transaction unless its commit has begun, and fails those that wait. */
  cancel(error: ClientError): void {
    this.#failure ??= error;
    this.#current?.cancel(error);
  }

  /** @param outer The transaction whose callback has requested this one. */
  async #run<Result>(
    callback: (transaction: Transaction) => Result | Promise<Result>,
    inputs: readonly TransactionInput[],
    outer: OpenTransaction | undefined,
  ): Promise<Result> {
    const { context } = this.#parts;
    let outcome: TransactionOutcome = "aborted";
    const action = "start a transaction";
    try {
      if (outer?.callbackState === "waiting") {
        const problem = "the callback of the previous one has timed out";
        const advice = "If it waits for this one, note that transactions cannot be nested.";
        throw new ClientError(problem, { reason: "TRANSACTION_ABORTED", action, advice });
      }
      if (this.#failedStep) this.#setCleanup(this.#failedStep());
      const isReady = !this.#failure && await this.#waitFor(this.#cleanup);
      if (this.#failure) throw addContext(action, this.#failure, { sent: "no" });
      if (!isReady) {
        const problem = "the previous one has not ended within maxBlockMs";
        throw new ClientError(problem, { reason: "CALL_TIMEOUT", action });
      }
      for (const input of inputs) input.checkCurrent();
      const transaction = new OpenTransaction(this.#parts);
      this.#current = transaction;
      let result: Result;
      try {
        result = await transaction.prepare(callback, inputs);
      } catch (error) {
        this.#setCleanup(this.#abort(transaction));
        // The caller's own error comes first, even if the producer is fenced.
        await this.#waitFor(this.#cleanup).catch((fatal) => {
          if (error instanceof ClientError && isFatal(fatal) && !context.tasks.isClosed) {
            throw fatal;
          }
        });
        throw error;
      }
      outcome = "unknown";
      try {
        await this.#commit(transaction);
      } catch (error) {
        if ((error as ClientError).sent === "no") outcome = "aborted";
        throw error;
      }
      outcome = "committed";
      return result;
    } finally {
      this.#current = undefined;
      for (const input of inputs) input.end(outcome);
    }
  }

  async #commit(transaction: OpenTransaction): Promise<void> {
    const { context, coordinator } = this.#parts;
    if (!transaction.hasStarted) return;
    const commit = coordinator.end(true);
    this.#setCleanup(commit.then(
      // In version 1, a late request could start the next transaction, add old offsets to it, or
      // commit it half-way.
      () => this.#renewEpoch(coordinator.mayHaveLateRequests),
      () => this.#abort(transaction),
    ));
    const unknown = {
      sent: "maybe",
      outcome: "The transaction may or may not be committed.",
    } as const;
    let hasEnded: boolean;
    try {
      hasEnded = await this.#waitFor(commit);
    } catch (thrown) {
      const isRejected = !context.tasks.isClosed && (thrown as ClientError).sent === "no";
      const cause = await this.#waitFor(this.#cleanup)
        .then(() => thrown, (error) => isFatal(error) ? error : thrown);
      throw addContext("commit", cause, isRejected ? { sent: "no" } : unknown);
    }
    if (hasEnded) return;
    const problem = "the coordinator has not confirmed it within maxBlockMs";
    throw new ClientError(problem, { reason: "OUTCOME_UNKNOWN", action: "commit", ...unknown });
  }

  async #abort(transaction: OpenTransaction): Promise<void> {
    const { coordinator, accumulator: { epochs } } = this.#parts;
    const cause = await transaction.discard();
    if (!transaction.hasStarted) return;
    // In version 1, late requests of this transaction could become part of the next.
    let needsEpoch = coordinator.version === 1;
    try {
      await coordinator.end(false);
    } catch (error) {
      // A request for a new epoch would make Kafka abort the open transaction of the successor.
      const isDenied = (error as ClientError).reason !== "ERROR_RESPONSE" ||
        hasErrorCode(error, ErrorCode.TRANSACTIONAL_ID_AUTHORIZATION_FAILED, ...FENCING_ERRORS);
      if (isDenied) this.#failStep(error, () => this.#abort(transaction));
      // The coordinator may never have seen the transaction start.
      needsEpoch = true;
    }
    if (epochs.current === undefined && !coordinator.canRenewEpoch) {
      const why = "Brokers before Kafka 2.5 cannot continue after a failed write (KIP-360).";
      throw this.#createFatalError(cause, "UNSUPPORTED_VERSION", why);
    }
    await this.#renewEpoch(needsEpoch);
  }

  /** Makes the coordinator's epoch the current one, after requesting a new one if `isNeeded`. */
  async #renewEpoch(isNeeded: boolean): Promise<void> {
    const { coordinator, accumulator: { epochs } } = this.#parts;
    if (isNeeded && coordinator.canRenewEpoch) {
      await coordinator.init(Infinity).catch((error) =>
        this.#failStep(error, () => this.#renewEpoch(true))
      );
    }
    epochs.adopt(coordinator.id);
  }

  #failStep(error: unknown, step: () => Promise<void>): never {
    if (hasErrorCode(error, ...FENCING_ERRORS)) {
      const why = "Another producer may have that ID, or a transaction has timed out.";
      throw this.#createFatalError(error, "PRODUCER_FENCED", why);
    }
    this.#failedStep = step;
    throw addContext("end a transaction", toClientError(error), { sent: "no" });
  }

  #createFatalError(cause: ClientError, reason: ClientError["reason"], why: string): ClientError {
    const { settings, tasks: { isClosed } } = this.#parts.context;
    if (isClosed) return cause;
    return addContext(
      `use the transactional ID ${JSON.stringify(settings.transactionalId)} any longer`,
      cause,
      { reason, sent: "no", advice: `${why} Close this producer.` },
    );
  }

  #setCleanup(cleanup: Promise<void>): void {
    this.#cleanup = cleanup;
    this.#failedStep = undefined;
    this.#parts.context.tasks.spawn(() => cleanup.catch((it) => isFatal(it) && Promise.reject(it)));
  }

  #waitFor(promise: Promise<unknown>): Promise<boolean> {
    const { context } = this.#parts;
    return context.tasks.waitFor(promise, context.clock.nowMs() + context.settings.maxBlockMs);
  }
}

function isFatal(error: unknown): boolean {
  return !(error instanceof ClientError) || error.reason === "PRODUCER_FENCED" ||
    error.reason === "UNSUPPORTED_VERSION";
}

/** One transaction, from its callback until it is ready to commit or to abort. */
class OpenTransaction implements SendPolicy {
  readonly produceApi: SendPolicy["produceApi"];
  readonly #parts: TransactionParts;
  /**
   * When the transaction times out. This leaves time to abort before the coordinator's timeout
   * fences the producer.
   */
  readonly #deadlineMs: number;
  /** For version 1: the partitions that have records, and whether the coordinator knows them. */
  readonly #partitions = new Map<PartitionQueue, "new" | "added">();
  /** The running calls of `sendAll`. */
  readonly #bulkSends = new Set<BulkSend>();
  #state: "open" | "flushing" | "ended" = "open";
  #hasStarted = false;
  #callbackState: "onStack" | "waiting" | "finished" = "onStack";
  #isCancelled = false;
  #isAddingPartitions = false;
  #pendingCount = 0;
  /** Why the transaction aborts, usually the first failure of a send. */
  #failure: ClientError | undefined;

  constructor(parts: TransactionParts) {
    const { clock, settings } = parts.context;
    this.#parts = parts;
    const marginMs = Math.min(2 * MIN_DRAIN_MS, settings.transactionTimeoutMs / 10);
    this.#deadlineMs = clock.nowMs() + settings.transactionTimeoutMs - marginMs;
    this.produceApi = parts.coordinator.produceApi;
    parts.sender.setPolicy(this);
  }

  /** Whether a broker may know of the transaction. */
  get hasStarted(): boolean {
    return this.#hasStarted;
  }

  get callbackState(): "onStack" | "waiting" | "finished" {
    return this.#callbackState;
  }

  cancel(error: ClientError): void {
    if (this.#state !== "ended") this.#fail(error);
    this.#isCancelled = true;
    this.#parts.context.tasks.notify();
  }

  /** Runs the callback, and writes the records and the offsets. Throws if it has to abort. */
  async prepare<Result>(
    callback: (transaction: Transaction) => Result | Promise<Result>,
    inputs: readonly TransactionInput[],
  ): Promise<Result> {
    const { context, accumulator } = this.#parts;
    const transaction: Transaction = {
      send: (record) => this.#track(accumulator.append(record, this.#checkOpen)),
      sendAll: (records) => this.#track(this.#sendAll(records)),
    };
    const running = (async () => await callback(transaction))()
      .finally(() => {
        this.#callbackState = "finished";
        context.tasks.notify();
      });
    running.catch(() => {});
    this.#callbackState = "waiting";
    if (!await this.#waitUntil(() => this.#callbackState === "finished")) {
      throw this.#createTimeoutError();
    }
    const result = await running;
    this.#state = "flushing";
    accumulator.flush().catch(() => {});
    const isDone = () => this.#pendingCount === 0 || this.#failure !== undefined;
    if (!await this.#waitUntil(isDone)) throw this.#createTimeoutError();
    try {
      if (this.#failure) throw this.#failure;
      await this.#commitOffsets(inputs);
      if (this.#failure) throw this.#failure;
    } catch (error) {
      if (!(error instanceof ClientError)) throw error;
      const outcome = "The transaction is aborted.";
      throw addContext("commit", error, { sent: "no", outcome });
    }
    this.#state = "ended";
    return result;
  }

  /** Stops sending, waits for the requests in flight, fails the other records and returns the cause. */
  async discard(): Promise<ClientError> {
    const { context, accumulator, sender } = this.#parts;
    this.#state = "ended";
    const problem = "its callback or its commit has failed";
    this.#failure ??= new ClientError(problem, { reason: "TRANSACTION_ABORTED" });
    this.#stopBulkSends();
    const isIdle = () => sender.isIdle && !this.#isAddingPartitions;
    await this.#waitUntil(isIdle)
      .then(() => context.tasks.waitUntil(isIdle, context.clock.nowMs() + MIN_DRAIN_MS))
      .finally(() => accumulator.failAll(this.#createAbortError()));
    return this.#failure;
  }

  maySend(queue: PartitionQueue): boolean {
    const { coordinator, context } = this.#parts;
    if (this.#state === "ended" || this.#failure) return false;
    this.#hasStarted = true;
    if (coordinator.version === 2) return true;
    if (!this.#partitions.has(queue)) this.#partitions.set(queue, "new");
    if (this.#partitions.get(queue) === "added") return true;
    if (!this.#isAddingPartitions) context.tasks.spawn(() => this.#addPartitions());
    return false;
  }

  async #waitUntil(condition: () => boolean): Promise<boolean> {
    await this.#parts.context.tasks.waitUntil(
      () => condition() || this.#isCancelled,
      this.#deadlineMs,
    );
    return condition();
  }

  readonly #checkOpen = (): void => {
    if (this.#failure) throw this.#createAbortError();
    if (this.#state === "open") return;
    // Not `TRANSACTION_ABORTED`, which would invite a repeat of a transaction that has committed.
    throw new ClientError("the transaction's callback has already finished", {
      reason: "TRANSACTION_REQUIRED",
      action: "send",
      advice: "Call send() and sendAll() before the callback finishes.",
    });
  };

  /**
   * Implements `sendAll`. A call goes on after the callback has returned, and the commit waits for
   * it.
   */
  async #sendAll(records: ProducerRecords): Promise<SendAllResult> {
    this.#checkOpen();
    const { accumulator, backpressure } = this.#parts;
    const bulkSend = new BulkSend({
      accumulator,
      backpressure,
      checkOpen: () => {
        if (this.#failure) throw this.#createAbortError();
      },
      onRecord: () => {
        if (this.#state === "flushing") accumulator.endLinger();
      },
      onFailure: (error) => this.#fail(error),
    });
    this.#bulkSends.add(bulkSend);
    try {
      return await bulkSend.run(records);
    } catch {
      // A `SendAllError` would invite the caller to skip the acknowledged records, which are aborted.
      const outcome = "The transaction is aborted.";
      throw addContext("send all records", this.#failure!, { sent: "no", outcome });
    } finally {
      this.#bulkSends.delete(bulkSend);
    }
  }

  #stopBulkSends(): void {
    for (const bulkSend of this.#bulkSends) bulkSend.stop(this.#createAbortError());
  }

  /** Makes the commit wait for a call, and its failure abort the transaction. */
  #track<Result>(sending: Promise<Result>): Promise<Result> {
    // Once the commit has begun, a record cannot abort it, so its failure must not be hidden.
    if (this.#state === "ended" && !this.#failure) return sending;
    this.#pendingCount++;
    sending.catch((error) => this.#fail(error)).then(() => {
      if (--this.#pendingCount === 0) this.#parts.context.tasks.notify();
    });
    return sending;
  }

  /**
   * Makes the transaction abort. It ends the other sends too, because the callback may be waiting
   * for them.
   */
  #fail(error: unknown): void {
    if (this.#failure) return;
    this.#failure = toRecordError(error);
    this.#stopBulkSends();
    const { context, sender, accumulator } = this.#parts;
    context.tasks.notify();
    context.tasks.spawn(async () => {
      await context.tasks.waitUntil(() => sender.isIdle);
      if (this.#state !== "ended") accumulator.failAll(this.#createAbortError());
    });
  }

  async #addPartitions(): Promise<void> {
    const { context, coordinator, sender } = this.#parts;
    this.#isAddingPartitions = true;
    await undefined; // The sender may find more partitions in this turn.
    const queues = [...this.#partitions].filter(([, state]) => state === "new").map(([it]) => it);
    try {
      await context.retry(coordinator.work, async (timeoutMs) => {
        if (this.#state !== "ended") await coordinator.addPartitions(queues, timeoutMs);
      }, this.#deadlineMs);
      for (const queue of queues) this.#partitions.set(queue, "added");
    } catch (error) {
      this.#fail(toClientError(error));
    }
    this.#isAddingPartitions = false;
    sender.wake();
  }

  async #commitOffsets(inputs: readonly TransactionInput[]): Promise<void> {
    await Promise.all(inputs.map((input) => input.beginCommit(this.#deadlineMs)));
    for (const [group, ofGroup] of groupBy(inputs, ({ group }) => group)) {
      const offsets = Array.from(
        groupBy(ofGroup.map(({ offset }) => offset), formatPartition).values(),
        (ofPartition) => ofPartition.reduce((a, b) => a.offset > b.offset ? a : b),
      );
      await group.commitAsMember(async (member, timeoutMs) => {
        await ofGroup[0]!.confirmTopics(offsets);
        for (const input of inputs) input.checkCurrent();
        this.#hasStarted = true;
        return this.#parts.coordinator.commitOffsets(member, offsets, timeoutMs);
      }, this.#deadlineMs);
    }
    for (const input of inputs) input.checkCurrent();
  }

  #createAbortError(): ClientError {
    const cause = this.#failure!;
    const problem = `the transaction is aborted: ${describeCause(cause)}`;
    return new ClientError(problem, { reason: "TRANSACTION_ABORTED", advice: cause.advice, cause });
  }

  #createTimeoutError(): ClientError {
    const { context: { settings, client }, accumulator } = this.#parts;
    const pending = accumulator.findPending();
    const { topic, partition, leaderId = -1, lastError: cause } = pending ?? {};
    const throttle = leaderId >= 0 && cause?.errorCode === undefined
      ? client.findThrottle({ node: leaderId }, leaderId, settings.transactionTimeoutMs)
      : undefined;
    const why = throttle?.problem ?? (cause && describeCause(cause));
    const isReading = this.#bulkSends.size > 0;
    const problem = `the transaction has not finished within transactionTimeoutMs ` +
      `(${settings.transactionTimeoutMs} ms). ` +
      (pending
        ? `Records for ${describePartition(pending)} are not acknowledged`
        : isReading
        ? "The source of a sendAll has not ended"
        : "Its callback is still running") +
      (why ? `: ${why}` : "");
    const advice = pending || isReading
      ? cause?.advice
      : "Note that transactions cannot be nested.";
    const details = { reason: "TRANSACTION_ABORTED", advice, topic, partition, cause } as const;
    return this.#failure ??= new ClientError(problem, { ...details, ...throttle });
  }
}
