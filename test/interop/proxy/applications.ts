import { expect } from "vitest";
import type { ClusterClient } from "../../../mod.ts";
import { CreateTopics, ListOffsets, OffsetSpec } from "../../../codec/protocol/catalog/mod.ts";
import {
  type Consumer,
  kafkajs,
  type Producer,
  type Target,
  TRANSACTION_VALUES,
  type TransactionalClient,
} from "../clients.ts";
import { eventually } from "../../support/eventually.ts";
import { callUntilSuccess } from "../../support/until_success.ts";

export const PARTITIONS = [0, 1, 2];
/** Many programs start at the same time, so one of them can take long on a busy machine. */
export const TIMEOUT_MS = 120_000;

/** A producer and a group member of one client, on their own topic. */
export class Application {
  readonly client: TransactionalClient;
  readonly target: Target;
  readonly #producer: Producer;
  readonly #consumers: Consumer[];
  readonly #sent = new Set<string>();

  constructor(client: TransactionalClient, target: Target) {
    this.client = client;
    this.target = target;
    this.#producer = client.startProducer(target);
    this.#consumers = [client.startConsumer(target)];
  }

  /** Sends records to all partitions, and waits until the group has received them. */
  async exchange(prefix: string): Promise<void> {
    const values = Array.from({ length: 30 }, (_, i) => `${prefix}-${i}`);
    const lines = values.map((value, i) => `${i}:${value}`);
    // When kafkajs retries a call, it silently omits the partitions that have moved to a broker that
    // has already responded to that call.
    const calls = this.client === kafkajs ? lines.map((line) => [line]) : [lines];
    for (const call of calls) await this.#producer.send(call);
    await this.#waitFor(values);
  }

  /** Commits a transaction, and waits until the group has received its records. */
  async runTransaction(): Promise<void> {
    await this.client.runTransaction(this.target);
    await this.#waitFor(TRANSACTION_VALUES);
  }

  /** Closes the consumer, and returns a function that starts another in its group. */
  async stopConsumer(): Promise<() => void> {
    await this.#consumers.at(-1)!.close();
    return () => this.#consumers.push(this.client.startConsumer(this.target));
  }

  async close(): Promise<void> {
    await Promise.all([this.#producer.close?.(), this.#consumers.at(-1)!.close()]);
  }

  /** Allows duplicates, because a group repeats records after a failure. */
  #waitFor(values: readonly string[]): Promise<void> {
    for (const value of values) this.#sent.add(value);
    const check = () =>
      expect(new Set(this.#consumers.flatMap(({ lines }) => lines)), this.target.topic).toEqual(
        this.#sent,
      );
    return eventually(check, TIMEOUT_MS);
  }
}

/** Creates topics and waits until their leaders serve them. */
export async function createTopics(
  admin: ClusterClient,
  names: readonly string[],
  replicationFactor: number,
): Promise<void> {
  const topics = names.map((name) => ({
    name,
    numPartitions: PARTITIONS.length,
    replicationFactor,
  }));
  await callUntilSuccess(admin, CreateTopics, { topics, timeoutMs: 60_000 });
  await Promise.all(names.flatMap((name) =>
    PARTITIONS.map((partition) => {
      const partitions = [{ partitionIndex: partition, timestamp: OffsetSpec.LATEST }];
      const request = { replicaId: -1, topics: [{ name, partitions }] };
      return callUntilSuccess(admin, ListOffsets, request, { route: { leader: name, partition } });
    })
  ));
}
