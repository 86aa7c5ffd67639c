// A fake cluster of three brokers with a client and a virtual clock.

import { expect } from "vitest";
import type {
  ClusterClient,
  ClusterClientEvent,
} from "../../../codec/client/promises/cluster_client.ts";
import type { ClusterClientOptions } from "../../../codec/client/promises/cluster_client.ts";
import { connectCluster } from "../../../codec/client/promises/cluster_client.ts";
import type { Dial, Dialer } from "../../../codec/client/dialers/dialer.ts";
import {
  FakeBroker,
  FakeCluster,
  type FakeNodeOptions,
  memoryDial,
  VirtualClock,
} from "../../../codec/testing/mod.ts";
import { getDetails, getRejection } from "./kit.ts";

/** The addresses of the brokers. */
export const SERVERS = "b1:9091, b2:9092, b3:9093";

export class ClusterWorld {
  readonly clock: VirtualClock = new VirtualClock();
  readonly cluster: FakeCluster = new FakeCluster({
    topics: [{ name: "orders", partitions: 3 }],
  });
  readonly brokers: FakeBroker[];
  /** The `host:port` of each dial, in order. */
  readonly dialled: string[] = [];
  /** The signals of the dials. */
  readonly signals: AbortSignal[] = [];
  /** The client's events so far. */
  readonly events: ClusterClientEvent[] = [];
  readonly dial: Dial;
  client!: ClusterClient;

  constructor(options: FakeNodeOptions = {}, nodes: readonly FakeNodeOptions[] = [{}, {}, {}]) {
    const { cluster, clock } = this;
    this.brokers = nodes.map((node, i) =>
      new FakeBroker({
        ...options,
        cluster,
        nodeId: i + 1,
        host: `b${i + 1}`,
        port: 9091 + i,
        ...node,
      })
    );
    const dial = memoryDial(this.brokers, { clock });
    this.dial = (target, signal) => {
      this.dialled.push(`${target.host}:${target.port}`);
      this.signals.push(signal);
      return dial(target, signal);
    };
  }

  broker(nodeId: number): FakeBroker {
    return this.brokers[nodeId - 1]!;
  }

  /** Calls `connectCluster` without advancing the clock. */
  connecting(
    options: Partial<ClusterClientOptions> = {},
    dial: Dial | Dialer = this.dial,
  ): Promise<ClusterClient> {
    return connectCluster({ dialer: dial, ...optionsFor(this.clock, options) });
  }

  /** Connects the client. */
  async begin(
    options: Partial<ClusterClientOptions> = {},
    dial: Dial | Dialer = this.dial,
  ): Promise<this> {
    this.client = await this.clock.run(this.connecting(options, dial));
    void this.#listen();
    return this;
  }

  async #listen(): Promise<void> {
    for await (const event of this.client.events()) this.events.push(event);
  }

  /** Advances the clock until a promise settles. */
  run<T>(promise: Promise<T>): Promise<T> {
    return this.clock.run(promise);
  }

  /** Returns the properties of the `ClientError` that a promise rejects with. */
  async failure(promise: Promise<unknown>): Promise<Record<string, unknown>> {
    return getDetails(await getRejection(this.run(promise)));
  }

  /** Returns the API names of a broker's requests, except those of the connection setup. */
  requests(nodeId: number): string[] {
    const names = this.broker(nodeId).requests.map(({ apiName }) => apiName);
    return names.filter((name) => !name.startsWith("ApiVersions") && !name.startsWith("Sasl"));
  }

  /** Closes the client and checks for leaks. */
  async end(): Promise<void> {
    await this.run(this.client.close());
    this.expectNothingLeft();
  }

  /** Checks that the client has left no timer, pending dial or open connection. */
  expectNothingLeft(): void {
    const left = {
      timers: this.clock.pending,
      transports: this.brokers.map(({ openConnections }) => openConnections),
      dials: this.signals.filter(({ aborted }) => !aborted).length,
    };
    expect(left).toEqual({ timers: 0, transports: this.brokers.map(() => 0), dials: 0 });
  }
}

/** Returns options without jitter. */
function optionsFor(
  clock: VirtualClock,
  options: Partial<ClusterClientOptions> = {},
): ClusterClientOptions {
  return {
    bootstrapServers: SERVERS,
    clock,
    seed: 1,
    reconnectBackoffMs: 50,
    socketConnectionSetupTimeoutMaxMs: 10_000,
    ...options,
  };
}
