// The kit for tests of the clients: a fake cluster and its clients, in virtual time.
// "Your first fix" in docs/contributing.md has an example.

import { expect, it } from "vitest";
import {
  type Admin,
  type AdminOptions,
  type BrokerClient,
  type BrokerClientOptions,
  type ClientEvent,
  type ClusterClient,
  type ClusterClientOptions,
  connectAdmin,
  connectBroker,
  connectCluster,
  connectProducer,
  type Consumer,
  type ConsumerOptions,
  type ConsumerRecord,
  ErrorCode,
  type ForEachOptions,
  type Producer,
  type ProducerOptions,
  type ShareConsumer,
  type ShareConsumerOptions,
} from "kafka-wire";
import { ConsumerGroupHeartbeatServer } from "kafka-wire/messages/consumer-group-heartbeat";
import type { ServerApi } from "kafka-wire/runtime";
import { FakeCluster, type FakeClusterOptions, VirtualClock } from "kafka-wire/testing";
import { receiveRepeats } from "../../codec/client/cluster_client/repeated_events.ts";
import { connectWithLimits as connectConsumer } from "../../codec/client/consumer/consumer.ts";
import type { Limits } from "../../codec/client/consumer/shared/memory_budget.ts";
import { connectWithLimits as connectShareConsumer } from "../../codec/client/share_consumer/share_consumer.ts";
import { ConfigResourceType } from "../../codec/protocol/enums.ts";
import { ClientLog } from "./failure_report.ts";
import { Network } from "./network.ts";

export type ErrorName = keyof typeof ErrorCode;
type AnyClient = Producer | Consumer | ShareConsumer | Admin | ClusterClient | BrokerClient;
type CommonOptions = Required<
  Pick<AdminOptions, "bootstrapServers" | "dialer" | "clock" | "seed" | "onEvent">
>;

export const P0 = { topic: "orders", partition: 0 };
export const P1 = { topic: "orders", partition: 1 };

export const ONE_BROKER = { brokers: 1 };
export const ONE_PARTITION = { topics: [{ name: "orders" }] };
export const TWO_TOPICS = { topics: [{ name: "orders", partitions: 2 }, { name: "refunds" }] };

/** Registers a test that runs in a new `Deployment`. */
export function scenario(
  name: string,
  body: (deployment: Deployment) => Promise<void>,
  options: FakeClusterOptions = {},
): void {
  it(name, () => new Deployment(options).run(body));
}

/**
 * A fake cluster with clients. Each client has its own network, so that it can be paused or cut off
 * alone. Inside `run`, time passes whenever the test waits. Outside it, the test advances `clock`.
 */
export class Deployment {
  readonly clock: VirtualClock;
  readonly cluster: FakeCluster;
  readonly networks: Map<AnyClient, Network> = new Map();
  readonly events: Map<AnyClient, ClientEvent[]> = new Map();
  /** The round trip and the bandwidth of the clients that connect from now on. */
  link: { readonly latencyMs?: number; readonly kbps?: number } = {};
  /** The virtual time at which `run` fails, because the test is stuck. */
  limitMs = 200_000;
  readonly #cancelSleeps: (() => void)[] = [];
  #isRunning = false;

  /** By default it has three brokers, and a topic `orders` with two partitions. */
  constructor(options: FakeClusterOptions = {}, clock: VirtualClock = new VirtualClock()) {
    this.clock = clock;
    const topics = [{ name: "orders", partitions: 2 }];
    this.cluster = new FakeCluster({ brokers: 3, topics, clock: this.clock, ...options });
    // The fake's own intervals are so short that they make long tests slow.
    this.edit(ConsumerGroupHeartbeatServer, { heartbeatIntervalMs: 1_000 });
    this.cluster.configs.set(ConfigResourceType.BROKER, "", {
      "group.share.heartbeat.interval.ms": "1000",
    });
  }

  /** Runs a test. Then it closes the clients, and checks that they leave nothing behind. */
  async run(body: (deployment: this) => Promise<void>): Promise<void> {
    this.#isRunning = true;
    await this.#runUntilLimit(body(this));
    const clients = [...this.networks.keys()];
    await this.clock.run(
      Promise.allSettled(clients.map((client) => client.close({ timeoutMs: 1_000 }))),
    );
    for (const cancel of this.#cancelSleeps) cancel();
    await this.clock.advance(10);
    for (const network of this.networks.values()) {
      expect(network.countLeaks()).toEqual({ timers: 0, dials: 0, sockets: 0 });
    }
  }

  // Clients

  connectProducer(options: Partial<ProducerOptions> = {}): Promise<Producer> {
    return this.#connect("producer", options, connectProducer);
  }

  /** Subscribes to `orders` by default. */
  connectConsumer(
    options: Partial<ConsumerOptions> = {},
    limits: Partial<Limits> = {},
  ): Promise<Consumer> {
    const all = { topics: options.partitions ? [] : ["orders"], ...options };
    return this.#connect("consumer", all, (it) => connectConsumer(it, limits));
  }

  /** Subscribes to `orders` in the group `g` by default. */
  connectShareConsumer(
    options: Partial<ShareConsumerOptions> = {},
    limits: Partial<Limits> = {},
  ): Promise<ShareConsumer> {
    const all = { groupId: "g", topics: ["orders"], ...options };
    return this.#connect("share consumer", all, (it) => connectShareConsumer(it, limits));
  }

  connectAdmin(options: Partial<AdminOptions> = {}): Promise<Admin> {
    return this.#connect("admin", options, connectAdmin);
  }

  connectCluster(options: Partial<ClusterClientOptions> = {}): Promise<ClusterClient> {
    return this.#connect("cluster client", options, connectCluster);
  }

  /** Connects to broker 1 by default. */
  connectBroker(options: Partial<BrokerClientOptions> = {}): Promise<BrokerClient> {
    const { host, port } = this.cluster.broker(1);
    const all = { host, port, ...options };
    return this.#connect(
      "broker client",
      all,
      ({ bootstrapServers: _, ...it }) => connectBroker(it),
    );
  }

  /** Connects a consumer, and returns its `Reader`. */
  async connect(options?: Partial<ConsumerOptions>, limits?: Partial<Limits>): Promise<Reader> {
    return new Reader(this, await this.connectConsumer(options, limits));
  }

  /** Connects a consumer, and reads in the background. */
  async start(
    options?: Partial<ConsumerOptions>,
    ...args: Parameters<Reader["read"]>
  ): Promise<Reader> {
    const reader = await this.connect(options);
    reader.read(...args);
    return reader;
  }

  /** Returns the offsets that a consumer without a group reads up to the end. */
  async readAll(options?: Partial<ConsumerOptions>): Promise<number[]> {
    const reader = await this.connect({ until: "end", ...options });
    await reader.read();
    return reader.offsets();
  }

  // Time, inside `run`

  sleep(ms: number): Promise<void> {
    return new Promise((resolve) => this.#cancelSleeps.push(this.clock.schedule(ms, resolve)));
  }

  /** Waits for a condition, and fails if it does not hold in time. */
  async until(condition: () => unknown, withinMs = 20_000): Promise<void> {
    const deadlineMs = this.clock.nowMs() + withinMs;
    while (!condition() && this.clock.nowMs() < deadlineMs) await this.sleep(withinMs / 100);
    expect(condition(), `${condition} after ${withinMs} ms`).toBeTruthy();
  }

  /** Like `until`, but a failure shows the actual value. It compares with `===`. */
  async untilEqual<T extends string | number | bigint | boolean | null | undefined>(
    read: () => T,
    expected: NoInfer<T>,
    withinMs = 20_000,
  ): Promise<void> {
    const deadlineMs = this.clock.nowMs() + withinMs;
    while (read() !== expected && this.clock.nowMs() < deadlineMs) await this.sleep(withinMs / 100);
    expect(read(), `${read} after ${withinMs} ms`).toBe(expected);
  }

  /** Returns the virtual time that passes until a promise resolves. */
  async measure(promise: Promise<unknown>): Promise<number> {
    const startMs = this.clock.nowMs();
    await promise;
    return this.clock.nowMs() - startMs;
  }

  // The topic `orders` and the group `g`

  /** Appends `count` batches of one record. */
  append(count: number, partition = 0, { topic = "orders", bytes = 1 } = {}): void {
    const record = { partition, value: new Uint8Array(bytes) };
    for (let i = 0; i < count; i++) this.cluster.appendRecords(topic, [record]);
  }

  log(partition = 0) {
    return this.cluster.topic("orders")!.partitions[partition]!.log;
  }

  committed(partition = 0, topic = "orders"): number | undefined {
    const committed = this.cluster.offsets.get("g", topic, partition);
    return committed && Number(committed.offset);
  }

  setCommitted(offset: number, partition = 0): void {
    const committed = { ...P0, partition, offset: BigInt(offset), leaderEpoch: -1, metadata: "" };
    this.cluster.offsets.commit("g", committed);
  }

  /** Makes the next of three brokers the leader of `orders-0`. */
  moveLeader(): void {
    this.cluster.setLeader("orders", 0, this.cluster.findLeader("orders", 0) % 3 + 1);
  }

  /** Makes the next of three brokers the coordinator of `g`. */
  moveCoordinator(): void {
    this.cluster.setCoordinator("g", this.cluster.findCoordinator("g")!.nodeId % 3 + 1);
  }

  // Brokers

  /** Returns how many requests of an API the brokers have received. */
  count(api: string): number {
    return this.cluster.brokers.flatMap(({ requests }) => requests)
      .filter(({ apiName }) => apiName === api).length;
  }

  /** Replaces a handler on all brokers. */
  on<Req, Res>(
    api: ServerApi<Req, Res>,
    handle: (request: Req, next: (request: Req) => Res | null) => Res | null,
  ): void {
    for (const broker of this.cluster.brokers) {
      broker.on(api, (request, context) => handle(request, (it) => context.next(it)));
    }
  }

  /** Overrides fields in all responses to an API. */
  edit<Req, Res>(api: ServerApi<Req, Res>, fields: Partial<NoInfer<Res>>): void {
    this.on(api, (request, next) => ({ ...next(request)!, ...fields }));
  }

  /** Makes the next request of an API fail. Returns a function that removes the fault. */
  fail(
    api: string,
    error: ErrorName | number,
    more?: { readonly times?: number; readonly applied?: boolean },
  ): () => void {
    const errorCode = typeof error === "number" ? error : ErrorCode[error];
    return this.cluster.injectFault({ kind: "error", api, errorCode, ...more });
  }

  async #runUntilLimit(test: Promise<void>): Promise<void> {
    const { limitMs } = this;
    try {
      await this.clock.run(test, limitMs - this.clock.nowMs());
    } catch (error) {
      if (this.limitMs === limitMs) throw error;
      await this.#runUntilLimit(test); // The test has raised its limit meanwhile.
    }
  }

  async #connect<Options extends Partial<CommonOptions>, Client extends AnyClient>(
    kind: string,
    options: Options,
    connect: (options: CommonOptions & Options) => Promise<Client>,
  ): Promise<Client> {
    const { brokers, bootstrapServers } = this.cluster;
    const seed = this.networks.size + 1;
    const network = new Network(brokers, { seed, latencyMs: 1, clock: this.clock });
    network.setLink(this.link);
    const log = new ClientLog(`Client ${seed}, ${kind}`, network);
    const connecting = log.follow(connect({
      bootstrapServers,
      dialer: network.dial,
      clock: network.clientClock,
      seed,
      // Tests count the attempts of a client by its events.
      onEvent: receiveRepeats(log.record),
      ...log.tap(options),
    }));
    const client = await (this.#isRunning ? connecting : this.clock.run(connecting));
    this.events.set(client, log.events);
    this.networks.set(client, network);
    return client;
  }
}

/** A consumer or a share consumer, with its events and the records that `read` has delivered. */
export class Reader<Client extends Consumer | ShareConsumer = Consumer> {
  readonly consumer: Client;
  readonly network: Network;
  readonly records: ConsumerRecord[] = [];
  readonly #events: readonly ClientEvent[];

  constructor(deployment: Deployment, consumer: Client) {
    this.consumer = consumer;
    this.network = deployment.networks.get(consumer)!;
    this.#events = deployment.events.get(consumer)!;
  }

  /** The indexes of the assigned partitions. A share consumer does not report them. */
  get owned(): number[] {
    return (this.consumer as Consumer).assignment().map(({ partition }) => partition);
  }

  // The following are properties, so that a test can destructure them.

  /** Runs `forEach`. The result needs no handler, but should be awaited if it can reject. */
  readonly read = (
    handler?: (record: ConsumerRecord) => unknown,
    concurrency = 1,
    ordering?: ForEachOptions["ordering"],
  ): Promise<void> => {
    const reading = this.consumer.forEach((record) => {
      this.records.push(record);
      return handler?.(record);
    }, { concurrency, ...ordering && { ordering } });
    reading.catch(() => {});
    return reading;
  };

  readonly offsets = (partition = 0, topic = "orders"): number[] =>
    this.records.filter((it) => it.partition === partition && it.topic === topic)
      .map(({ offset }) => Number(offset));

  /** Returns `offset#deliveryCount` for each record of a share consumer. */
  readonly deliveries = (): string[] =>
    this.records.map(({ offset, deliveryCount }) => `${offset}#${deliveryCount}`);

  readonly events = <Type extends ClientEvent["type"]>(type: Type) =>
    this.#events.filter((event) => event.type === type) as (ClientEvent & { type: Type })[];

  /** Returns the bodies of the requests that brokers have received, oldest first. */
  // deno-lint-ignore no-explicit-any
  readonly requests = (api?: string): any[] =>
    this.network.listRequests(api).map(({ body }) => body);

  /** Cuts the consumer off from all brokers, until `network.heal()`. */
  isolate(): void {
    for (const id of [1, 2, 3]) this.network.listener(`broker-${id}:9092`).isPartitioned = true;
  }
}
