import { ClientError } from "../errors/client_error.ts";

/** A producer ID with one of its epochs. Each epoch has its own sequence numbers (KIP-98). */
export interface ProducerId {
  readonly producerId: bigint;
  readonly producerEpoch: number;
}

export const NO_PRODUCER_ID: ProducerId = { producerId: -1n, producerEpoch: -1 };

const MAX_EPOCH = 32_767;

/**
 * Returns the producer ID and epoch from a response. It throws if either is negative, because a
 * broker would not detect the duplicates of batches that were sent with such a value.
 */
export function readProducerId({ producerId, producerEpoch }: ProducerId): ProducerId {
  if (producerId >= 0n && producerEpoch >= 0) return { producerId, producerEpoch };
  const problem = `the broker returned the producer ID ${producerId} with epoch ${producerEpoch}`;
  throw new ClientError(problem, { reason: "PROTOCOL_ERROR", sent: "maybe" });
}

/**
 * Holds the producer ID and epoch for new batches, which all partitions share. When one partition
 * needs a new epoch, every `PartitionQueue` moves to it as soon as that is safe. A producer in the
 * mode `plain` has no idempotence, and so no ID.
 */
export class ProducerEpochs {
  readonly mode: "plain" | "idempotent" | "transactional";
  #current: ProducerId | undefined;

  constructor(mode: ProducerEpochs["mode"]) {
    this.mode = mode;
    this.#current = mode === "plain" ? NO_PRODUCER_ID : undefined;
  }

  /**
   * The current ID and epoch, or `undefined` while the producer needs new ones from a broker. No
   * batch is sent meanwhile.
   */
  get current(): ProducerId | undefined {
    return this.#current;
  }

  /** Uses an ID and epoch that a broker has issued. */
  adopt(id: ProducerId): void {
    this.#current = id;
  }

  /**
   * Stops using an epoch, usually because a failed batch has left a gap in a partition's sequence
   * numbers. It does nothing if `id` has been replaced already.
   *
   * An idempotent producer increments the epoch itself (KIP-360), and needs a new producer ID only
   * after the highest epoch. A transactional producer must abort its transaction, and get the next
   * epoch from its coordinator.
   */
  abandon(id: ProducerId | undefined): void {
    if (id !== this.#current || id === undefined || this.mode === "plain") return;
    const canIncrement = this.mode === "idempotent" && id.producerEpoch < MAX_EPOCH;
    this.#current = canIncrement ? { ...id, producerEpoch: id.producerEpoch + 1 } : undefined;
  }

  /**
   * Tries to make sure that the epoch of `id` is never used again, and returns whether that is now
   * certain. An idempotent producer abandons the epoch at once. A transactional producer cannot
   * choose its epoch, so the result is `false` until its coordinator has issued the next epoch.
   */
  tryEnd(id: ProducerId | undefined): boolean {
    if (this.mode === "transactional") return this.#current !== undefined && id !== this.#current;
    this.abandon(id);
    return true;
  }
}
