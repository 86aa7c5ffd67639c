// Runs consumers against a fake cluster in virtual time, and records what they do.

import { describe, expect, it } from "vitest";
import {
  type ClientEvent,
  type Consumer,
  type ConsumerOptions,
  type ConsumerRecord,
  ErrorCode,
  type ForEachOptions,
} from "kafka-wire";
import { ConsumerGroupHeartbeatServer } from "kafka-wire/messages/consumer-group-heartbeat";
import { type BatchInit, encodePlainBatch } from "kafka-wire/records";
import type { ServerApi } from "kafka-wire/runtime";
import type { FakeClusterOptions } from "kafka-wire/testing";
import type { Limits } from "../../../codec/client/consumer/shared/memory_budget.ts";
import { V2_HEADER_SIZE } from "../../../codec/protocol/records/layout.ts";
import { Deployment } from "../../support/deployment.ts";
import type { Network } from "../../support/network.ts";

export const P0 = { topic: "orders", partition: 0 };
export const P1 = { topic: "orders", partition: 1 };
export const EAGER = { groupId: "g" } as const;
export const COOPERATIVE: ConsumerOptions = {
  groupId: "g",
  partitionAssignmentStrategy: ["cooperative-sticky"],
};
export const KIP_848 = { groupId: "g", groupProtocol: "consumer" } as const;
export const MANUAL = { ...EAGER, enableAutoCommit: false };
export const RARE_COMMITS = { autoCommitIntervalMs: 100_000 };
export const LOADING = ErrorCode.COORDINATOR_LOAD_IN_PROGRESS;

export const ONE_BROKER = { brokers: 1 };
export const ONE_PARTITION = { topics: [{ name: "orders" }] };
export const TWO_TOPICS = { topics: [{ name: "orders", partitions: 2 }, { name: "refunds" }] };

/** A consumer, with its events and the records that `read` has delivered. */
export class Reader {
  readonly consumer: Consumer;
  readonly network: Network;
  readonly records: ConsumerRecord[] = [];
  readonly #events: readonly ClientEvent[];

  constructor(consumer: Consumer, network: Network, events: readonly ClientEvent[]) {
    this.consumer = consumer;
    this.network = network;
    this.#events = events;
  }

  /** The indexes of the assigned partitions. */
  get owned(): number[] {
    return this.consumer.assignment().map(({ partition }) => partition);
  }

  /** Runs `forEach`. The result needs no handler, but should be awaited if it can reject. */
  read(
    handler?: (record: ConsumerRecord) => unknown,
    concurrency = 1,
    ordering?: ForEachOptions["ordering"],
  ): Promise<void> {
    const reading = this.consumer.forEach((record) => {
      this.records.push(record);
      return handler?.(record);
    }, { concurrency, ordering });
    reading.catch(() => {});
    return reading;
  }

  offsets(partition = 0, topic = "orders"): number[] {
    return this.records.filter((it) => it.partition === partition && it.topic === topic)
      .map(({ offset }) => Number(offset));
  }

  events(type: ClientEvent["type"]): ClientEvent[] {
    return this.#events.filter((event) => event.type === type);
  }

  /** Returns the bodies of the requests that brokers have received, oldest first. */
  // deno-lint-ignore no-explicit-any
  requests(api?: string): any[] {
    return this.network.sockets.flatMap(({ requests }) => requests)
      .filter(({ apiName }) => apiName === (api ?? apiName))
      .sort((a, b) => a.atMs - b.atMs).map(({ body }) => body);
  }

  /** Cuts the consumer off from all brokers, until `network.heal()`. */
  isolate(): void {
    for (const id of [1, 2, 3]) this.network.listener(`broker-${id}:9092`).isPartitioned = true;
  }

  /** Sends the responses that `network.held` has kept back. */
  release(): void {
    this.network.held.clear();
    for (const socket of this.network.sockets) socket.release();
  }
}

export class Scenario extends Deployment {
  /** The virtual time at which the scenario counts as stuck. */
  limitMs = 200_000;
  readonly #cancelSleeps: (() => void)[] = [];

  constructor(options: FakeClusterOptions) {
    super({ topics: [{ name: "orders", partitions: 2 }], ...options });
    // The fake's own interval is so short that it makes long scenarios slow.
    this.edit(ConsumerGroupHeartbeatServer, { heartbeatIntervalMs: 1_000 });
  }

  async connect(options: ConsumerOptions = {}, limits: Partial<Limits> = {}): Promise<Reader> {
    const consumer = await this.connectConsumer(options, limits);
    return new Reader(consumer, this.networks.get(consumer)!, this.events.get(consumer)!);
  }

  /** Connects a consumer, and reads in the background. */
  async start(options?: ConsumerOptions, ...args: Parameters<Reader["read"]>): Promise<Reader> {
    const reader = await this.connect(options);
    reader.read(...args);
    return reader;
  }

  /** Returns the offsets that a consumer without a group reads up to the end. */
  async readAll(options?: ConsumerOptions): Promise<number[]> {
    const reader = await this.connect({ until: "end", ...options });
    await reader.read();
    return reader.offsets();
  }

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

  fail(api: string, errorCode: number, times = 1): () => void {
    return this.cluster.injectFault({ kind: "error", api, errorCode, times });
  }

  moveCoordinator(): void {
    this.cluster.setCoordinator("g", this.cluster.findCoordinator("g")!.nodeId % 3 + 1);
  }

  /** Waits for a condition, and fails if it does not hold in time. */
  async until(condition: () => unknown, withinMs = 20_000): Promise<void> {
    const deadlineMs = this.clock.nowMs() + withinMs;
    while (!condition() && this.clock.nowMs() < deadlineMs) await this.sleep(withinMs / 100);
    expect(condition(), `${condition}`).toBeTruthy();
  }

  override sleep(ms: number): Promise<void> {
    return new Promise((resolve) => this.#cancelSleeps.push(this.clock.schedule(ms, resolve)));
  }

  /** Also checks that the closed clients have left no timer or socket behind. */
  override async run(scenario: (deployment: this) => Promise<void>): Promise<void> {
    const watch = async () => {
      while (this.clock.nowMs() < this.limitMs) await this.sleep(100_000);
      throw new Error("The scenario is stuck.");
    };
    await super.run(() => Promise.race([scenario(this), watch()]));
    for (const cancel of this.#cancelSleeps) cancel();
    await this.clock.advance(10);
    for (const network of this.networks.values()) {
      expect(network.countLeaks()).toMatchObject({ timers: 0, sockets: 0 });
    }
  }
}

/** Registers a test. By default, the topic `orders` has two partitions. */
export function scenario(
  name: string,
  body: (scenario: Scenario) => Promise<void>,
  options: FakeClusterOptions = {},
): void {
  it(name, () => new Scenario(options).run(body));
}

/** Registers tests for each way of rebalancing. */
export function describeGroups(subject: string, body: (group: ConsumerOptions) => void): void {
  const groups = { eager: EAGER, cooperative: COOPERATIVE, "KIP-848": KIP_848 };
  for (const [name, group] of Object.entries(groups)) {
    describe(`${subject} (${name})`, () => body(group));
  }
}

/** Encodes a batch with empty records at these offsets. */
export function encodeOffsets(offsets: number[], init?: Partial<BatchInit>): Uint8Array {
  const records = offsets.map((offset) => ({ offset: BigInt(offset), timestamp: 0n }));
  return encodePlainBatch({ baseOffset: records[0]?.offset ?? 0n, records, ...init });
}

/** Returns the records of a batch without its header, as a decompressor would. */
export function encodeRecords(records: BatchInit["records"]): Uint8Array {
  return encodePlainBatch({ records }).subarray(V2_HEADER_SIZE);
}

/** Deletes `orders`, and creates it again with one partition of `count` records. */
export function replaceTopic(t: Scenario, count: number): void {
  t.cluster.deleteTopic("orders");
  t.cluster.createTopic({ name: "orders" });
  t.append(count);
}

/** Makes the outcome of the next transaction unknown to its producer. */
export function obscureOutcome(t: Scenario, applied: boolean): void {
  const errorCode = ErrorCode.REQUEST_TIMED_OUT;
  t.cluster.injectFault({ kind: "error", api: "EndTxn", errorCode, applied });
  t.fail("EndTxn", ErrorCode.TRANSACTION_ABORTABLE);
}
