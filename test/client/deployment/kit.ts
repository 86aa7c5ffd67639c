import {
  type AdminOptions,
  type BrokerClientOptions,
  type ClusterClientOptions,
  connectAdmin,
  connectBroker,
  connectCluster,
  connectConsumer,
  connectProducer,
  connectShareConsumer,
  type ConsumerOptions,
  type ProducerOptions,
  type ShareConsumerOptions,
} from "kafka-wire";
import { FakeCluster, type FakeClusterOptions, memoryDial, VirtualClock } from "kafka-wire/testing";

/** A fake cluster in virtual time, used only through the public API, as an application would. */
export class Deployment {
  readonly clock = new VirtualClock();
  readonly kafka: FakeCluster;

  constructor(options: FakeClusterOptions = {}) {
    this.kafka = new FakeCluster({ brokers: 1, topics: [{ name: "t" }], ...options });
  }

  get #common() {
    const { clock } = this;
    return { dialer: memoryDial(this.kafka.brokers, { clock }), clock, seed: 1 };
  }

  connectCluster(options: ClusterClientOptions = {}) {
    const { bootstrapServers } = this.kafka;
    return this.clock.run(connectCluster({ ...this.#common, bootstrapServers, ...options }));
  }

  connectBroker(options: Partial<BrokerClientOptions> = {}) {
    const { host, port } = this.kafka.broker(1);
    return this.clock.run(connectBroker({ ...this.#common, host, port, ...options }));
  }

  connectProducer(options: Partial<ProducerOptions> = {}) {
    const { bootstrapServers } = this.kafka;
    return this.clock.run(connectProducer({ ...this.#common, bootstrapServers, ...options }));
  }

  connectConsumer(options: Partial<ConsumerOptions> = {}) {
    const { bootstrapServers } = this.kafka;
    const all = { ...this.#common, bootstrapServers, topics: ["t"], ...options };
    return this.clock.run(connectConsumer(all as ConsumerOptions));
  }

  connectShareConsumer(options: ShareConsumerOptions = {}) {
    const { bootstrapServers } = this.kafka;
    const all = { ...this.#common, bootstrapServers, groupId: "g", topics: ["t"], ...options };
    return this.clock.run(connectShareConsumer(all));
  }

  connectAdmin(options: AdminOptions = {}) {
    const { bootstrapServers } = this.kafka;
    return this.clock.run(connectAdmin({ ...this.#common, bootstrapServers, ...options }));
  }

  /** Returns how many requests of an API the brokers have received. */
  count(api: string): number {
    return this.kafka.brokers.flatMap(({ requests }) => requests)
      .filter(({ apiName }) => apiName === api).length;
  }
}

export const BOTH_CLIENTS = ["connectBroker", "connectCluster"] as const;
export const TO_LEADER = { route: { leader: "t", partition: 0 }, idempotent: true };
export const LIST_OFFSETS = {
  topics: [{ name: "t", partitions: [{ partitionIndex: 0, timestamp: -1n }] }],
};

/** Lists every string that can be reached through properties and getters, also inherited ones. */
export function listStrings(value: unknown, seen = new Set<unknown>()): string[] {
  if (typeof value === "string") return [value];
  if (typeof value !== "object" || value === null || seen.has(value)) return [];
  seen.add(value);
  const names: string[] = [];
  for (let it = value; it && it !== Object.prototype; it = Object.getPrototypeOf(it)) {
    names.push(...Object.getOwnPropertyNames(it));
  }
  return names.flatMap((name) => listStrings(Object(value)[name], seen));
}
