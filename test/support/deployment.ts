// A fake cluster with clients on the simulated network, in virtual time.

import {
  type Admin,
  type AdminOptions,
  type ClientEvent,
  connectAdmin,
  connectProducer,
  type Consumer,
  type ConsumerOptions,
  type Producer,
  type ProducerOptions,
  type ShareConsumer,
  type ShareConsumerOptions,
} from "../../mod.ts";
import { receiveRepeats } from "../../codec/client/cluster_client/repeated_events.ts";
import { connectWithLimits as connectConsumer } from "../../codec/client/consumer/consumer.ts";
import type { Limits } from "../../codec/client/consumer/shared/memory_budget.ts";
import { connectWithLimits as connectShareConsumer } from "../../codec/client/share_consumer/share_consumer.ts";
import { FakeCluster, type FakeClusterOptions, VirtualClock } from "../../codec/testing/mod.ts";
import { Network } from "./network.ts";

type AnyClient = Producer | Consumer | ShareConsumer | Admin;

/** Each client has its own network, so that it can be paused or cut off alone. */
export class Deployment {
  readonly clock: VirtualClock = new VirtualClock();
  readonly cluster: FakeCluster;
  readonly networks: Map<AnyClient, Network> = new Map();
  /** The events of each client that has no `onEvent` of its own. */
  readonly events: Map<AnyClient, ClientEvent[]> = new Map();
  /** The round trip and the bandwidth of the clients that connect from now on. */
  link: { readonly latencyMs?: number; readonly kbps?: number } = {};

  /** By default it has three brokers, and a topic `orders` with one partition. */
  constructor(options: FakeClusterOptions = {}) {
    const defaults = { brokers: 3, topics: [{ name: "orders" }], clock: this.clock };
    this.cluster = new FakeCluster({ ...defaults, ...options });
  }

  connectProducer(options: ProducerOptions = {}): Promise<Producer> {
    return this.#connect((common) => connectProducer({ ...common, ...options }));
  }

  connectConsumer(options: ConsumerOptions = {}, limits: Partial<Limits> = {}): Promise<Consumer> {
    const topics = options.partitions ? [] : ["orders"];
    return this.#connect((common) => connectConsumer({ ...common, topics, ...options }, limits));
  }

  connectAdmin(options: AdminOptions = {}): Promise<Admin> {
    return this.#connect((common) => connectAdmin({ ...common, ...options }));
  }

  connectShareConsumer(
    options: Partial<ShareConsumerOptions> = {},
    limits: Partial<Limits> = {},
  ): Promise<ShareConsumer> {
    const defaults = { groupId: "g", topics: ["orders"] };
    return this.#connect((common) =>
      connectShareConsumer({ ...common, ...defaults, ...options }, limits)
    );
  }

  /** Lets virtual time pass. Unlike `clock.advance`, it is for code inside `run`. */
  sleep(ms: number): Promise<void> {
    return new Promise((resolve) => this.clock.schedule(ms, resolve));
  }

  /** Returns the virtual time that passes until a promise resolves. */
  async measure(promise: Promise<unknown>): Promise<number> {
    const startMs = this.clock.nowMs();
    await promise;
    return this.clock.nowMs() - startMs;
  }

  /** Makes the next of three brokers the leader of `orders-0`. */
  moveLeader(): void {
    this.cluster.setLeader("orders", 0, this.cluster.findLeader("orders", 0) % 3 + 1);
  }

  /** Runs a scenario while virtual time advances, and then closes the clients. */
  async run(scenario: (deployment: this) => Promise<void>): Promise<void> {
    await this.clock.run(scenario(this), 24 * 3_600_000);
    const clients = [...this.networks.keys()];
    await this.clock.run(
      Promise.allSettled(clients.map((client) => client.close({ timeoutMs: 1_000 }))),
    );
  }

  async #connect<Client extends AnyClient>(
    connect: (common: ProducerOptions & ConsumerOptions) => Promise<Client>,
  ): Promise<Client> {
    const { brokers, bootstrapServers } = this.cluster;
    const seed = this.networks.size + 1;
    const network = new Network(brokers, { seed, latencyMs: 1, clock: this.clock });
    network.setLink(this.link);
    const events: ClientEvent[] = [];
    const client = await connect({
      bootstrapServers,
      dialer: network.dial,
      clock: network.clientClock,
      seed,
      // Tests count the attempts of a client by its events.
      onEvent: receiveRepeats((event: ClientEvent) => events.push(event)),
    });
    this.events.set(client, events);
    this.networks.set(client, network);
    return client;
  }
}
