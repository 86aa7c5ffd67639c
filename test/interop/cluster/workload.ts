import { setTimeout as sleep } from "node:timers/promises";
import type { ClusterClient } from "kafka-wire";
import { Fetch } from "../../../codec/protocol/messages/fetch.ts";
import { openBatch, readBatches } from "../../../codec/protocol/records/mod.ts";
import { findTopic, Producer, type Topic } from "./producer.ts";

/** The result of one write. */
interface Outcome {
  readonly value: string;
  readonly timeMs: number;
  /** `null` if the record was acknowledged. */
  readonly error: Error | null;
}

/** Brokers respond in order, so on a shared connection a long-polling Fetch would delay Produce. */
interface Clients {
  readonly producer: ClusterClient;
  readonly consumer: ClusterClient;
}

/** Idempotent writes must be sequential. The others overlap, so that a fault hits more of them. */
const WRITERS = { idempotent: 1, plain: 5 };
const PAUSE_MS = 5;
const FETCH = { maxWaitMs: 200, minBytes: 1, maxBytes: 1 << 20 };

/** Continuously produces to and consumes from partition 0 of an empty topic. */
export class Workload {
  readonly outcomes: Outcome[] = [];
  /** The consumed values, in order. */
  readonly consumed: string[] = [];
  /** The number of writes in progress. */
  pending = 0;
  readonly #consumer: ClusterClient;
  readonly #topic: Topic;
  readonly #producer: Producer;
  readonly #running: Promise<unknown>;
  #isWriting = true;
  #count = 0;
  #lastOffset = -1n;
  #endOffset: bigint | undefined;

  static async start(clients: Clients, name: string, isIdempotent: boolean): Promise<Workload> {
    return new Workload(clients, await findTopic(clients.producer, name), isIdempotent);
  }

  private constructor({ producer, consumer }: Clients, topic: Topic, isIdempotent: boolean) {
    this.#consumer = consumer;
    this.#topic = topic;
    this.#producer = new Producer(producer, topic, isIdempotent);
    const writers = WRITERS[isIdempotent ? "idempotent" : "plain"];
    this.#running = Promise.all([this.#write(writers), this.#read()]);
  }

  get acknowledged(): Outcome[] {
    return this.outcomes.filter(({ error }) => error === null);
  }

  get failed(): Outcome[] {
    return this.outcomes.filter(({ error }) => error !== null);
  }

  /** Returns the longest interval between two acknowledgements that ended after `startMs`. */
  getLongestStallMs(startMs: number): number {
    const times = this.acknowledged.map(({ timeMs }) => timeMs);
    return Math.round(Math.max(...times.map((ms, i) => ms < startMs ? 0 : ms - times[i - 1]!)));
  }

  /** Waits for `count` further acknowledgements. */
  async waitForAcks(count: number): Promise<void> {
    const target = this.acknowledged.length + count;
    while (this.acknowledged.length < target) await sleep(PAUSE_MS);
  }

  /** Stops producing and waits until every acknowledged record has been consumed. */
  async stop(): Promise<void> {
    this.#isWriting = false;
    await this.#running;
  }

  async #write(writers: number): Promise<void> {
    await Promise.all(Array.from({ length: writers }, () => this.#writeLoop()));
    this.#endOffset = this.#lastOffset + 1n;
  }

  async #writeLoop(): Promise<void> {
    while (this.#isWriting) {
      const value = `${this.#topic.name} ${this.#count++}`;
      this.pending++;
      const error = await this.#producer.write(value).then((offset) => {
        if (offset > this.#lastOffset) this.#lastOffset = offset;
        return null;
      }, (error: Error) => error);
      this.pending--;
      this.outcomes.push({ value, timeMs: performance.now(), error });
      await sleep(PAUSE_MS);
    }
  }

  async #read(): Promise<void> {
    let position = 0n;
    while (this.#endOffset === undefined || position < this.#endOffset) {
      for (const batch of readBatches(await this.#fetch(position))) {
        for (const { offset, value } of await openBatch(batch)) {
          if (offset < position) continue;
          this.consumed.push(new TextDecoder().decode(value!));
          position = offset + 1n;
        }
      }
    }
  }

  async #fetch(fetchOffset: bigint): Promise<Uint8Array> {
    const { name: topic, topicId } = this.#topic;
    const partitions = [{ partition: 0, fetchOffset, partitionMaxBytes: FETCH.maxBytes }];
    const message = { ...FETCH, topics: [{ topic, topicId, partitions }] };
    const route = { leader: topic, partition: 0 };
    const { responses } = await this.#consumer.call(Fetch, message, { route, idempotent: true });
    const { errorCode, records } = responses[0]!.partitions[0]!;
    if (errorCode !== 0) throw new Error(`Cannot fetch: error ${errorCode}`);
    return records ?? new Uint8Array(0);
  }
}
