import type { AcknowledgeType } from "../../protocol/enums.ts";
import type { TopicPartition } from "../cluster/partitions.ts";
import type { RecordOwnership } from "../consumer/shared/record.ts";
import type { ClientError } from "../errors/client_error.ts";

/** A gap is an acquired offset that has no record for the application. */
export type Outcome = typeof AcknowledgeType["GAP" | "ACCEPT" | "RELEASE" | "REJECT"];

/** The locks that one share session has in one partition. */
export interface LockOwner extends TopicPartition {
  /** Queues the acknowledgement of a lock that has received its outcome. */
  handleSettled(lock: Lock): void;
}

/**
 * The acquisition lock of one offset, from its fetch until the broker has its outcome. It stands in
 * for the record's partition, so that `FetchedRecord.findOwner` returns it.
 */
export class Lock implements RecordOwnership, TopicPartition {
  readonly topic: string;
  readonly partition: number;
  readonly offset: bigint;
  readonly holder: LockOwner;
  readonly deliveryCount: number;
  /**
   * Whether Kafka may drop the record if it is released. The client does not know the group's limit,
   * but if that is at least 3, a last delivery comes without other records of its partition.
   */
  mayBeLast = false;
  /**
   * The earliest time at which the broker can take the lock back, counted from when a request was
   * sent.
   */
  expiresMs: number;
  /** The state of the lock's renewal. It is `"ended"` once the broker has rejected a renewal. */
  renewal: "none" | "requested" | "ended" = "none";
  #sinceMs: number;
  #isDelivered = false;
  #outcome: Outcome | undefined;
  #loss: ClientError | undefined;
  /**
   * Is created on first use, because most handlers never read the signal, and it is expensive to
   * create.
   */
  #controller: AbortController | undefined;

  constructor(
    holder: LockOwner,
    offset: bigint,
    deliveryCount: number,
    sinceMs: number,
    expiresMs: number,
  ) {
    this.topic = holder.topic;
    this.partition = holder.partition;
    this.offset = offset;
    this.holder = holder;
    this.deliveryCount = deliveryCount;
    this.#sinceMs = sinceMs;
    this.expiresMs = expiresMs;
  }

  get owner(): this {
    return this;
  }

  get isRedelivery(): boolean {
    return this.deliveryCount > 1;
  }

  /** When the record was delivered, or else fetched. */
  get sinceMs(): number {
    return this.#sinceMs;
  }

  get isDelivered(): boolean {
    return this.#isDelivered;
  }

  get outcome(): Outcome | undefined {
    return this.#outcome;
  }

  get isLost(): boolean {
    return this.#loss !== undefined;
  }

  /** Whether the lock is held, and has no outcome yet. */
  get isOpen(): boolean {
    return this.#outcome === undefined && !this.isLost;
  }

  get signal(): AbortSignal {
    this.#controller ??= new AbortController();
    if (this.#loss) this.#controller.abort(this.#loss);
    return this.#controller.signal;
  }

  /** Notes that the application has received the record. */
  deliver(nowMs: number): void {
    this.#isDelivered = true;
    this.#sinceMs = nowMs;
  }

  /** Gives the lock an outcome, unless it has one or is lost. */
  settle(outcome: Outcome): void {
    if (!this.isOpen) return;
    this.#outcome = outcome;
    this.holder.handleSettled(this);
  }

  /** Aborts the record's signal. */
  lose(error: ClientError): void {
    this.#loss ??= error;
    this.#controller?.abort(this.#loss);
  }
}
