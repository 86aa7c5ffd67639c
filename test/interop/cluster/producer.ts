// A minimal producer on top of ClusterClient, with optional idempotence.

import { setTimeout as sleep } from "node:timers/promises";
import type { ClusterClient } from "kafka-wire";
import { ErrorCode } from "../../../codec/protocol/catalog/constants.ts";
import { InitProducerId } from "../../../codec/protocol/messages/init-producer-id.ts";
import { Metadata } from "../../../codec/protocol/messages/metadata.ts";
import { Produce } from "../../../codec/protocol/messages/produce.ts";
import { encodePlainBatch } from "../../../codec/protocol/records/mod.ts";

export interface Topic {
  readonly name: string;
  readonly topicId: string;
}

/** Thrown when the broker responds with an error code. */
export class ProduceError extends Error {
  readonly errorCode: number;

  constructor(errorCode: number) {
    super(`Cannot produce: error ${errorCode}`);
    this.errorCode = errorCode;
  }
}

const RETRIABLE_ERRORS: readonly number[] = [
  ErrorCode.REQUEST_TIMED_OUT,
  ErrorCode.COORDINATOR_LOAD_IN_PROGRESS, // The broker is waiting for a block of producer IDs.
  ErrorCode.NOT_ENOUGH_REPLICAS,
  ErrorCode.NOT_ENOUGH_REPLICAS_AFTER_APPEND,
];
const RETRY_BACKOFF_MS = 100;
const BROKER_TIMEOUT_MS = 5000;

/** Looks up a topic's ID, which recent versions of Produce and Fetch require. */
export async function findTopic(client: ClusterClient, name: string): Promise<Topic> {
  const request = { topics: [{ name }], allowAutoTopicCreation: false };
  const { topics } = await client.call(Metadata, request, { idempotent: true });
  const { errorCode, topicId } = topics[0]!;
  if (errorCode !== 0) throw new Error(`Cannot find topic ${name}: error ${errorCode}`);
  return { name, topicId };
}

/**
 * Writes records to partition 0 with acks=all. An idempotent producer retries, because the broker
 * discards duplicates, but it supports only one write at a time.
 */
export class Producer {
  readonly #client: ClusterClient;
  readonly #topic: Topic;
  readonly #isIdempotent: boolean;
  #identity: { readonly producerId: bigint; readonly producerEpoch: number } | undefined;
  #baseSequence = 0;

  constructor(client: ClusterClient, topic: Topic, isIdempotent: boolean) {
    this.#client = client;
    this.#topic = topic;
    this.#isIdempotent = isIdempotent;
  }

  /** Writes one record and returns its offset. */
  async write(value: string): Promise<bigint> {
    const records = encodePlainBatch({
      ...this.#isIdempotent && await this.#getSequence(),
      records: [{ timestamp: BigInt(Date.now()), value: new TextEncoder().encode(value) }],
    });
    try {
      const offset = await this.#send(records);
      this.#baseSequence++;
      return offset;
    } catch (error) {
      this.#identity = undefined; // The next sequence number is unknown, so start a new producer.
      throw error;
    }
  }

  async #getSequence() {
    this.#identity ??= await this.#initProducerId();
    return { ...this.#identity, baseSequence: this.#baseSequence };
  }

  async #initProducerId() {
    const request = { transactionalId: null, transactionTimeoutMs: BROKER_TIMEOUT_MS };
    this.#baseSequence = 0;
    for (;;) {
      const response = await this.#client.call(InitProducerId, request, { idempotent: true });
      const { errorCode, producerId, producerEpoch } = response;
      if (errorCode === 0) return { producerId, producerEpoch };
      if (!RETRIABLE_ERRORS.includes(errorCode)) throw new ProduceError(errorCode);
      await sleep(RETRY_BACKOFF_MS);
    }
  }

  async #send(records: Uint8Array): Promise<bigint> {
    const topicData = [{ ...this.#topic, partitionData: [{ index: 0, records }] }];
    const message = { acks: -1, timeoutMs: BROKER_TIMEOUT_MS, topicData };
    const route = { leader: this.#topic.name, partition: 0 };
    const options = { route, idempotent: this.#isIdempotent };
    for (;;) {
      const { responses } = await this.#client.call(Produce, message, options);
      const { errorCode, baseOffset } = responses[0]!.partitionResponses[0]!;
      if (errorCode === 0) return baseOffset;
      if (!this.#isIdempotent || !RETRIABLE_ERRORS.includes(errorCode)) {
        throw new ProduceError(errorCode);
      }
      await sleep(RETRY_BACKOFF_MS);
    }
  }
}
