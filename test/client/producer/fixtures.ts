// A producer on a fake cluster in virtual time, and ways to observe and disturb it.

import {
  ClientError,
  type ClientEvent,
  ErrorCode,
  type Producer,
  type ProducerOptions,
  type ProducerRecord,
  type RecordMetadata,
} from "kafka-wire";
import { ApiKey } from "kafka-wire/messages";
import { type ProduceRequest, ProduceServer } from "kafka-wire/messages/produce";
import { type Batch, readBatches } from "kafka-wire/records";
import type { FakeBroker, FakeClusterOptions } from "kafka-wire/testing";
import { MAX_VERSIONS, RELEASES } from "../../fixtures/old_brokers.ts";
import { Deployment, ONE_PARTITION } from "../../support/kit.ts";
import type { Network, SeenRequest } from "../../support/network.ts";

export type Options = Partial<ProducerOptions> & { readonly cluster?: FakeClusterOptions };

export const ORDER = { topic: "orders", value: "a" };
export const MISTAKE = new Error("mistake");
export const NO_CREATION = { defaultConfigs: { "auto.create.topics.enable": "false" } };
export const AUTO_CREATION = { defaultConfigs: { "auto.create.topics.enable": "true" } };

/** Runs a scenario with a connected producer. */
export async function withProducer(
  { cluster, ...options }: Options,
  scenario: (t: ProducerDeployment) => Promise<void>,
): Promise<void> {
  await new ProducerDeployment(cluster).run(async (t) => {
    t.producer = await t.connectProducer(options);
    await scenario(t);
  });
}

/** By default, `orders` has one partition. */
export class ProducerDeployment extends Deployment {
  producer!: Producer;
  /** A waiting producer is cheap, and several of its timeouts are minutes long. */
  override limitMs = 3_600_000;

  constructor(options: FakeClusterOptions = {}) {
    super({ ...ONE_PARTITION, ...options });
  }

  get network(): Network {
    return this.networks.get(this.producer)!;
  }

  get producerEvents(): ClientEvent[] {
    return this.events.get(this.producer)!;
  }

  /** The leader of `orders-0`. */
  get leader(): FakeBroker {
    return this.cluster.broker(this.cluster.findLeader("orders", 0));
  }

  /** Sends each value to `orders`, and returns the outcomes. */
  send(values: Iterable<string>, record: Partial<ProducerRecord> = {}): Promise<Outcome[]> {
    const sends = Array.from(
      values,
      (value) => this.producer.send({ topic: "orders", value, ...record }),
    );
    return Promise.all(sends.map(toOutcome));
  }

  /** Returns the committed values of `orders`, joined. */
  async readLog(): Promise<string> {
    return (await this.cluster.readRecords("orders")).map(({ value }) => value).join("");
  }

  /** Returns the producer's requests of one API, in the order of their arrival. */
  listRequests(api: string): SeenRequest[] {
    return this.network.listRequests(api);
  }

  /** Returns the batches that the brokers have received for this partition of any topic. */
  listBatches(partition = 0): Batch[] {
    return this.listRequests("Produce")
      .flatMap(({ body }) => (body as ProduceRequest).topicData)
      .flatMap(({ partitionData }) => partitionData.filter(({ index }) => index === partition))
      .flatMap(({ records }) => [...readBatches(records!)]);
  }

  /** Returns `epoch:sequence` of those batches. */
  listSequences(partition = 0): string {
    return this.listBatches(partition).map((it) => `${it.producerEpoch}:${it.baseSequence}`)
      .join(" ");
  }

  /** Overrides fields of each partition's result in Produce responses. */
  editResults(edit: (partition: number) => object | undefined): void {
    for (const broker of this.cluster.brokers) {
      broker.on(ProduceServer, (request, context) => {
        const response = context.next(request)!;
        for (const { partitionResponses } of response.responses) {
          for (const result of partitionResponses) Object.assign(result, edit(result.index));
        }
        return response;
      });
    }
  }
}

/** An offset, or a failure such as `"DELIVERY_TIMEOUT maybe"`. */
export type Outcome = number | string;

export function toOutcome(sending: Promise<RecordMetadata>): Promise<Outcome> {
  return sending.then(({ offset }) => Number(offset), summarize);
}

/** Returns the reason, or the name of the broker's error code, followed by `sent`. */
export function summarize(error: unknown): string {
  if (!(error instanceof ClientError)) return String(error);
  const name = Object.entries(ErrorCode).find(([, code]) => code === error.errorCode)?.[0];
  return `${error.reason === "ERROR_RESPONSE" ? name : error.reason} ${error.sent}`;
}

/** Sends records, and returns the partitions that they are written to. */
export async function findPartitions(
  t: ProducerDeployment,
  records: Partial<ProducerRecord>[],
): Promise<number[]> {
  const results = await Promise.all(records.map((it) => t.producer.send({ ...ORDER, ...it })));
  return results.map(({ partition }) => partition);
}

/** A cluster in which `orders` has one partition on each of these brokers, and no other replica. */
export function placeOn(...nodeIds: number[]): FakeClusterOptions {
  return { topics: [{ name: "orders", assignments: nodeIds.map((id) => [id]) }] };
}

export function runRelease(release: typeof RELEASES[number]): FakeClusterOptions {
  const versions = Object.keys(ApiKey).map((name) => {
    const max = MAX_VERSIONS[name]?.[RELEASES.indexOf(release)] ?? null;
    return [name, max === null ? null : { min: 0, max }];
  });
  return { versions: Object.fromEntries(versions) };
}
