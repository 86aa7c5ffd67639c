import { ClientError } from "../errors/client_error.ts";

/** A producer ID with one of its epochs. Each epoch has its own sequence numbers (KIP-98). */
export interface ProducerId {
  readonly producerId: bigint;
  readonly producerEpoch: number;
}

export const NO_PRODUCER_ID: ProducerId = { producerId: -1n, producerEpoch: -1 };

const MAX_EPOCH = 32_767;

/**
 * Returns the ID in a response. A broker would not detect duplicates with a negative ID, so that is
 * an error.
 */
export function readProducerId({ producerId, producerEpoch }: ProducerId): ProducerId {
  if (producerId >= 0n && producerEpoch >= 0) return { producerId, producerEpoch };
  const problem = `the broker returned the producer ID ${producerId} with epoch ${producerEpoch}`;
  throw new ClientError(problem, { reason: "PROTOCOL_ERROR", sent: "maybe" });
}

/** The producer ID and epoch for new batches. */
export class ProducerEpochs {
  readonly mode: "plain" | "idempotent" | "transactional";
  #current: ProducerId | undefined;

  constructor(mode: ProducerEpochs["mode"]) {
    this.mode = mode;
    this.#current = mode === "plain" ? NO_PRODUCER_ID : undefined;
  }

  /**
   * The current ID, or `undefined` while a new one has to be requested. Nothing is sent meanwhile.
   */
  get current(): ProducerId | undefined {
    return this.#current;
  }

  /** Uses an ID and epoch that a broker has issued. */
  adopt(id: ProducerId): void {
    this.#current = id;
  }

  /**
   * Stops using an epoch in which a partition's sequence has a gap. An idempotent producer chooses
   * the next one itself (KIP-360). A transactional one must abort, and get it from its coordinator.
   */
  abandon(id: ProducerId | undefined): void {
    if (id !== this.#current || id === undefined || this.mode === "plain") return;
    const canIncrement = this.mode === "idempotent" && id.producerEpoch < MAX_EPOCH;
    this.#current = canIncrement ? { ...id, producerEpoch: id.producerEpoch + 1 } : undefined;
  }

  /**
   * Makes sure that an epoch is never used again, and returns whether that was possible. A
   * transactional producer has to wait until its coordinator has issued the next one.
   */
  tryEnd(id: ProducerId | undefined): boolean {
    if (this.mode === "transactional") return this.#current !== undefined && id !== this.#current;
    this.abandon(id);
    return true;
  }
}
