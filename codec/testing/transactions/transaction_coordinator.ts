import { ErrorCode } from "../../protocol/catalog/constants.ts";
import { ABORT_TYPE } from "../../protocol/records/control_record.ts";
import { encodePlainBatch } from "../../protocol/records/encode_batch.ts";
import type { OffsetStore } from "../groups/offset_store.ts";
import type { FakePartition } from "../metadata/topic.ts";

const COMMIT_TYPE = 1;
/** The last producer epoch, which only transaction markers use. The producer then gets a new ID. */
const EXHAUSTED_EPOCH = 32_767;
/** Beyond this number, the least recently used ID expires early. */
const MAX_TRANSACTIONAL_IDS = 10_000;
/**
 * These limits bound the transaction markers to write if all open transactions time out at once.
 */
const MAX_OPEN_TRANSACTIONS = 1000;
const MAX_PARTICIPANTS = 20_000;

export interface Producer {
  readonly producerId: bigint;
  readonly producerEpoch: number;
}

export interface TransactionalProducer extends Producer {
  readonly transactionalId: string;
}

/** An error code and, on success, the ID and epoch for the producer's next request. */
export interface ProducerResult extends Producer {
  readonly errorCode: number;
}

/** A partition that a transaction writes to, or the ID of a group that it commits offsets for. */
export type Participant = FakePartition | string;

/** What InitProducerId sets for the transactions that follow. */
interface Settings {
  readonly timeoutMs: number;
  /** How often the broker looks for transactions that have timed out. */
  readonly abortIntervalMs: number;
  /** The broker's `transactional.id.expiration.ms`. */
  readonly expirationMs: number;
  /** The broker's `transaction.version`. */
  readonly version: number;
}

interface Transaction {
  producer: Producer;
  /** The producer before the last epoch bump, which may retry the request that caused it. */
  previous: Producer | undefined;
  state: "Empty" | "Ongoing" | "CompleteCommit" | "CompleteAbort";
  settings: Settings;
  /** When the latest transaction started, on the clock of the requests and as a Unix time. */
  start?: { readonly nowMs: number; readonly timestamp: bigint };
  lastUsedMs: number;
  readonly participants: Set<Participant>;
}

/**
 * The producer IDs and transactions of a cluster (KIP-98). All brokers share them. Markers are
 * written immediately, so there are no Prepare states.
 *
 * @internal
 */
export class FakeTransactionCoordinator {
  readonly #offsets: OffsetStore;
  /** Keyed by transactional ID, least recently used first. */
  readonly #transactions = new Map<string, Transaction>();
  /** When each ongoing transaction times out. */
  readonly #deadlines = new Map<Transaction, number>();
  #participantCount = 0;
  #nextProducerId = 0n;
  /** The time of the current request. */
  #nowMs = 0;

  constructor(offsets: OffsetStore) {
    this.#offsets = offsets;
  }

  /** The state of each transactional ID. */
  get byId(): ReadonlyMap<string, Readonly<Transaction>> {
    return this.#transactions;
  }

  /** When the next transaction times out, or `Infinity`. */
  get deadlineMs(): number {
    return [...this.#deadlines.values()].reduce((a, b) => Math.min(a, b), Infinity);
  }

  /** Aborts the transactions that have timed out, fences their producers, and forgets idle IDs. */
  expire(nowMs: number): void {
    this.#nowMs = nowMs;
    for (const [transaction, deadlineMs] of this.#deadlines) {
      if (deadlineMs <= nowMs) this.#fence(transaction);
    }
    for (const [id, { state, lastUsedMs, settings }] of this.#transactions) {
      if (nowMs < lastUsedMs + settings.expirationMs) break;
      if (state !== "Ongoing") this.#transactions.delete(id);
    }
  }

  createProducer(): Producer {
    return { producerId: this.#nextProducerId++, producerEpoch: 0 };
  }

  /**
   * Starts a new epoch. A producer that is recovering from an error passes its current ID and epoch
   * (KIP-360), and a new one passes -1. If a transaction is ongoing, it is aborted instead, and the
   * producer must retry.
   */
  initProducer(request: TransactionalProducer, settings: Settings): ProducerResult {
    const transaction = this.#find(request.transactionalId);
    if (!transaction) return succeed(this.#create(request.transactionalId, settings));
    const isNew = request.producerId === -1n;
    const ids = [transaction.producer.producerId, transaction.previous?.producerId];
    if (!isNew && !ids.includes(request.producerId)) return fail(ErrorCode.PRODUCER_FENCED);
    if (transaction.state === "Ongoing") {
      this.#fence(transaction);
      return fail(ErrorCode.CONCURRENT_TRANSACTIONS);
    }
    if (isNew || isSameProducer(request, transaction.producer)) this.#bumpEpoch(transaction);
    else if (!isSameProducer(request, transaction.previous)) return fail(ErrorCode.PRODUCER_FENCED);
    if (isNew) transaction.previous = undefined;
    transaction.state = "Empty";
    delete transaction.start;
    transaction.settings = settings;
    return succeed(transaction);
  }

  /**
   * Adds participants to a transaction, starting one if necessary. Returns an error code.
   *
   * @throws {RangeError} If the open transactions would be too many or too large.
   */
  add(request: TransactionalProducer, participants: readonly Participant[], nowMs: number): number {
    const transaction = this.#find(request.transactionalId);
    const errorCode = validateProducer(request, transaction);
    if (!transaction || errorCode !== ErrorCode.NONE) return errorCode;
    const added = new Set(participants.filter((it) => !transaction.participants.has(it)));
    const openCount = this.#deadlines.size + (transaction.state === "Ongoing" ? 0 : 1);
    if (
      openCount > MAX_OPEN_TRANSACTIONS || this.#participantCount + added.size > MAX_PARTICIPANTS
    ) {
      throw new RangeError(
        `The fake cluster is limited to ${MAX_OPEN_TRANSACTIONS} open transactions, with ` +
          `${MAX_PARTICIPANTS} partitions and groups in all.`,
      );
    }
    this.#participantCount += added.size;
    if (transaction.state !== "Ongoing") {
      transaction.state = "Ongoing";
      transaction.start = { nowMs, timestamp: BigInt(Date.now()) };
      const { timeoutMs, abortIntervalMs } = transaction.settings;
      const checks = Math.ceil((nowMs + timeoutMs) / abortIntervalMs);
      this.#deadlines.set(transaction, checks * abortIntervalMs);
    }
    for (const participant of added) transaction.participants.add(participant);
    return ErrorCode.NONE;
  }

  /** Returns an error code unless the participant is in the ongoing transaction (KIP-890). */
  verify(request: TransactionalProducer, participant: Participant): number {
    const transaction = this.#find(request.transactionalId);
    const errorCode = validateProducer(request, transaction);
    if (!transaction || errorCode !== ErrorCode.NONE) return errorCode;
    const isAdded = transaction.participants.has(participant);
    return isAdded ? ErrorCode.NONE : ErrorCode.TRANSACTION_ABORTABLE;
  }

  /**
   * Commits or aborts a transaction.
   *
   * @param isV2 Whether the client uses transaction version 2 (KIP-890), in which every transaction
   * ends with an epoch bump and an empty one can be aborted.
   */
  end(request: TransactionalProducer, isCommit: boolean, isV2: boolean): ProducerResult {
    const transaction = this.#find(request.transactionalId);
    if (!transaction) return fail(ErrorCode.INVALID_PRODUCER_ID_MAPPING);
    const { state, producer, previous } = transaction;
    const outcome = isCommit ? "CompleteCommit" : "CompleteAbort";
    const isComplete = state === "CompleteCommit" || state === "CompleteAbort";
    if (isComplete && isSameProducer(request, isV2 ? previous : producer)) {
      // This is a retry, which must request the same outcome.
      return state === outcome ? succeed(transaction) : fail(ErrorCode.INVALID_TXN_STATE);
    }
    const errorCode = validateProducer(request, transaction);
    if (errorCode !== ErrorCode.NONE) return fail(errorCode);
    if (state !== "Ongoing" && (isCommit || !isV2)) return fail(ErrorCode.INVALID_TXN_STATE);
    this.#complete(transaction, outcome, isV2);
    return succeed(transaction);
  }

  #find(transactionalId: string): Transaction | undefined {
    const transaction = this.#transactions.get(transactionalId);
    if (!transaction) return undefined;
    transaction.lastUsedMs = this.#nowMs;
    this.#transactions.delete(transactionalId);
    this.#transactions.set(transactionalId, transaction);
    return transaction;
  }

  #create(transactionalId: string, settings: Settings): Transaction {
    for (const [id, { state }] of this.#transactions) {
      if (this.#transactions.size < MAX_TRANSACTIONAL_IDS) break;
      if (state !== "Ongoing") this.#transactions.delete(id);
    }
    const transaction: Transaction = {
      producer: this.createProducer(),
      previous: undefined,
      state: "Empty",
      settings,
      lastUsedMs: this.#nowMs,
      participants: new Set(),
    };
    this.#transactions.set(transactionalId, transaction);
    return transaction;
  }

  /**
   * Aborts a transaction with a new epoch. Its producer can recover only in transaction version 2.
   */
  #fence(transaction: Transaction): void {
    this.#complete(transaction, "CompleteAbort", true);
    if (transaction.settings.version < 2) transaction.previous = undefined;
  }

  #complete(
    transaction: Transaction,
    outcome: "CompleteCommit" | "CompleteAbort",
    bumpsEpoch: boolean,
  ): void {
    const { producerId, producerEpoch } = transaction.producer;
    const isCommit = outcome === "CompleteCommit";
    const author = { producerId, producerEpoch: bumpsEpoch ? producerEpoch + 1 : producerEpoch };
    for (const participant of transaction.participants) {
      if (typeof participant !== "string") appendMarker(participant, author, isCommit);
    }
    this.#offsets.endTransaction(producerId, isCommit);
    this.#deadlines.delete(transaction);
    this.#participantCount -= transaction.participants.size;
    transaction.participants.clear();
    transaction.state = outcome;
    if (bumpsEpoch) this.#bumpEpoch(transaction);
  }

  #bumpEpoch(transaction: Transaction): void {
    transaction.previous = transaction.producer;
    const { producerId, producerEpoch } = transaction.producer;
    transaction.producer = producerEpoch + 1 < EXHAUSTED_EPOCH
      ? { producerId, producerEpoch: producerEpoch + 1 }
      : this.createProducer();
  }
}

export function fail(errorCode: number): ProducerResult {
  return { errorCode, producerId: -1n, producerEpoch: -1 };
}

function succeed({ producer }: Transaction): ProducerResult {
  return { errorCode: ErrorCode.NONE, ...producer };
}

function isSameProducer(a: Producer, b: Producer | undefined): boolean {
  return a.producerId === b?.producerId && a.producerEpoch === b.producerEpoch;
}

function validateProducer(request: Producer, transaction: Transaction | undefined): number {
  const producer = transaction?.producer;
  if (request.producerId !== producer?.producerId) return ErrorCode.INVALID_PRODUCER_ID_MAPPING;
  return isSameProducer(request, producer) ? ErrorCode.NONE : ErrorCode.PRODUCER_FENCED;
}

function appendMarker({ log, leaderEpoch }: FakePartition, producer: Producer, isCommit: boolean) {
  const record = {
    timestamp: BigInt(Date.now()),
    key: Uint8Array.of(0, 0, 0, isCommit ? COMMIT_TYPE : ABORT_TYPE),
    value: new Uint8Array(6), // An EndTxnMarker with version 0 and coordinator epoch 0.
  };
  const marker = { ...producer, isTransactional: true, isControl: true, records: [record] };
  log.append(encodePlainBatch(marker), leaderEpoch);
}
