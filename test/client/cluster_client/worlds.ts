// A `BrokerClient` or a `ClusterClient` whose brokers, sockets and clock a test moves step by step.
// Tests that only need working clients use support/kit.ts.

import { expect } from "vitest";

import {
  type BrokerClient,
  type BrokerClientOptions,
  type Client,
  ClientError,
  type ClusterClient,
  type ClusterClientOptions,
  connectBroker,
  connectCluster,
  type Dial,
  type Duplex,
} from "kafka-wire";
import { type Api, EncodeError, type ServerApi } from "kafka-wire/runtime";
import { FakeBroker, FakeCluster, type VirtualClock } from "kafka-wire/testing";
import type { BaseClient } from "../../../codec/client/cluster_client/client.ts";
import type { MachineEvent } from "../../../codec/client/cluster_client/events.ts";
import type { FakeNodeOptions } from "../../../codec/testing/node_options.ts";
import { ClientLog } from "../../support/failure_report.ts";
import { Network, type Socket } from "../../support/network.ts";
import { catchRejection, track, type Tracked } from "../../support/promises.ts";

// One broker

/** An API whose request and response are plain text. It borrows the API key of Metadata. */
export const Echo: Api<string, string> = {
  name: "Echo",
  key: 3,
  minVersion: 0,
  maxVersion: 5,
  flexibleFrom: null,
  encodeRequest: (text) => {
    if (text !== "invalid") return new TextEncoder().encode(text);
    throw new EncodeError("EchoRequest", ["text"], "the text is invalid");
  },
  decodeResponse: (body) => new TextDecoder("utf-8", { fatal: true }).decode(body),
};

const EchoServer: ServerApi<string, { text: string }> = {
  ...Echo,
  maxVersion: 4,
  decodeRequest: (body) => new TextDecoder().decode(body),
  encodeResponse: ({ text }) => new TextEncoder().encode(text),
};

/** The advertised address of the broker. */
export const ADVERTISED = { host: "b1.internal", port: 9092 };
/** The properties of the error for a request that was in flight when its connection ended. */
export const LOST: object = { sent: "maybe", advertised: ADVERTISED, dialled: ADVERTISED };
/** The IP address of the first host that is resolved. */
export const ADDRESS = "10.0.0.1";

/** Options without jitter: every backoff is 50 ms and every setup timeout is 10 s. */
const NO_JITTER = { reconnectBackoffMs: 50, socketConnectionSetupTimeoutMaxMs: 10_000, seed: 1 };

/** Returns a network on which every address leads to one broker. Its `Echo` responses are held. */
export function createNetwork(broker: FakeBroker = new FakeBroker()): Network {
  broker.on(EchoServer, (text) => ({ text }));
  const network = new Network(() => broker);
  network.held.add(Echo.name);
  return network;
}

export interface World {
  readonly client: BrokerClient;
  readonly clock: VirtualClock;
  readonly network: Network;
}

/** A call to `connectBroker` that may still be pending. */
export interface Attempt extends Omit<World, "client"> {
  readonly connecting: Tracked<BrokerClient>;
}

/** Calls `connectBroker` without waiting for the result. */
export async function connecting(
  options: Partial<BrokerClientOptions> = {},
  network: Network = createNetwork(),
): Promise<Attempt> {
  const { clock, clientClock, dial } = network;
  const log = new ClientLog("Broker client", network);
  const promise = log.follow(connectBroker({
    ...ADVERTISED,
    ...NO_JITTER,
    onEvent: log.record,
    dialer: dial,
    clock: clientClock,
    ...log.tap(options),
  }));
  const attempt = { clock, network, connecting: track(promise) };
  await clock.advance(0);
  return attempt;
}

/** Returns a connected client. */
export async function connected(
  options: Partial<BrokerClientOptions> = {},
  network: Network = createNetwork(),
): Promise<World> {
  const { clock, connecting: { value, error } } = await connecting(options, network);
  if (!value) throw error;
  return { client: value, clock, network };
}

/** Checks that the client has left no timer, pending dial or open connection. */
export function expectNothingLeft({ network }: Pick<World, "network">): void {
  expect(network.countLeaks()).toEqual({ timers: 0, dials: 0, sockets: 0 });
}

/** Closes the client and checks for leaks. */
export async function end(world: World): Promise<void> {
  await world.clock.run(world.client.close());
  expectNothingLeft(world);
}

/** Streams that a test can end, fail and inspect. `dial` connects them to the broker. */
export class Pipe {
  readonly duplex: Duplex;
  /** How often the client has called each way of closing. */
  readonly ended = { cancel: 0, close: 0, abort: 0, free: 0 };
  source!: ReadableStreamDefaultController<Uint8Array>;
  sink!: WritableStreamDefaultController;
  /** Runs in each operation on the streams, which waits for the result. */
  hooks: { [Name in "write" | "cancel" | "close" | "abort" | "free"]?: () => unknown } = {};
  #socket: Socket | undefined;

  constructor() {
    const count = (name: keyof Pipe["ended"]) => () => {
      this.ended[name]++;
      if (name === "free") this.#socket?.end();
      return this.hooks[name]?.() as void;
    };
    const readable = new ReadableStream<Uint8Array>({
      start: (controller) => void (this.source = controller),
      cancel: count("cancel"),
    });
    const writable = new WritableStream<Uint8Array>({
      start: (controller) => void (this.sink = controller),
      write: (bytes) =>
        (this.hooks.write ? this.hooks.write() : this.#socket?.write(bytes, () => {})) as void,
      close: count("close"),
      abort: count("abort"),
    });
    this.duplex = { readable, writable, close: count("free") };
  }

  dial(network: Network): Dial {
    return (target) => {
      const received = (bytes: Uint8Array) => this.source.enqueue(bytes);
      this.#socket = network.connect(target, { opened() {}, refused() {}, closed() {}, received });
      return Promise.resolve(this.duplex);
    };
  }
}

/** Returns a client that is connected through a `Pipe`. */
export async function piped(
  options: Partial<BrokerClientOptions> = {},
): Promise<World & { pipe: Pipe }> {
  const [pipe, network] = [new Pipe(), createNetwork()];
  return { ...await connected({ ...options, dialer: pipe.dial(network) }, network), pipe };
}

// A cluster

/** The addresses of the brokers. */
export const SERVERS = "b1:9091, b2:9092, b3:9093";

/** A fake cluster, by default of three brokers, with a client. */
export class ClusterWorld {
  readonly cluster: FakeCluster = new FakeCluster({
    brokers: 0,
    controllers: 0,
    topics: [{ name: "orders", partitions: 3 }],
  });
  readonly brokers: FakeBroker[] = [];
  readonly network: Network = new Network(this.brokers);
  readonly clock: VirtualClock = this.network.clock;
  /** The events of the client's machine so far. */
  events: MachineEvent[] = [];
  client!: ClusterClient;

  constructor(options: FakeNodeOptions = {}, nodes: readonly FakeNodeOptions[] = [{}, {}, {}]) {
    for (const [i, node] of nodes.entries()) {
      const identity = { cluster: this.cluster, nodeId: i + 1, host: `b${i + 1}`, port: 9091 + i };
      this.brokers.push(new FakeBroker({ ...options, ...identity, ...node }));
    }
  }

  /** The `host:port` of each dial, in order. */
  get dialled(): string[] {
    return this.network.dials.map(({ host, port }) => `${host}:${port}`);
  }

  broker(nodeId: number): FakeBroker {
    return this.brokers[nodeId - 1]!;
  }

  /** Calls `connectCluster` without advancing the clock. */
  connecting(options: Partial<ClusterClientOptions> = {}): Promise<ClusterClient> {
    const { dial: dialer, clientClock: clock } = this.network;
    const log = new ClientLog("Cluster client", this.network);
    return log.follow(connectCluster({
      bootstrapServers: SERVERS,
      ...NO_JITTER,
      onEvent: log.record,
      dialer,
      clock,
      ...log.tap(options),
    }));
  }

  /** Connects the client. */
  async begin(options: Partial<ClusterClientOptions> = {}): Promise<this> {
    this.client = await this.run(this.connecting(options));
    this.events = recordMachineEvents(this.client);
    return this;
  }

  /** Advances the clock until a promise settles. */
  run<T>(promise: Promise<T>): Promise<T> {
    return this.clock.run(promise);
  }

  /** Returns the properties of the `ClientError` that a promise rejects with. */
  failure(promise: Promise<unknown>): Promise<Record<string, unknown>> {
    return getFailure(this.run(promise));
  }

  /** Returns the API names of a broker's requests, except those of the connection setup. */
  requests(nodeId: number): string[] {
    const names = this.broker(nodeId).requests.map(({ apiName }) => apiName);
    return names.filter((name) => !name.startsWith("ApiVersions") && !name.startsWith("Sasl"));
  }

  /** Closes the client and checks for leaks. */
  async end(): Promise<void> {
    await this.run(this.client.close());
    expectNothingLeft(this);
  }
}

// Promises

/** An `AbortController` that tracks the listeners of its signal. */
export class TrackedAbortController extends AbortController {
  readonly listeners: Set<unknown> = new Set();

  constructor() {
    super();
    const { signal, listeners } = this;
    const add = signal.addEventListener.bind(signal) as AddListener;
    const remove = signal.removeEventListener.bind(signal) as AddListener;
    Object.assign(signal, {
      addEventListener(type: string, listener: () => void) {
        listeners.add(listener);
        add(type, listener);
      },
      removeEventListener(type: string, listener: () => void) {
        listeners.delete(listener);
        remove(type, listener);
      },
    });
  }
}

type AddListener = (type: string, listener: () => void) => void;

/** Returns the properties of a `ClientError`, without its name and the parts of its message. */
export function getDetails(error: unknown): Record<string, unknown> {
  if (!(error instanceof ClientError)) throw new Error(`Expected a ClientError, got ${error}.`);
  const wording = ["name", "action", "problem", "connectionProblem", "outcome", "advice"];
  return Object.fromEntries(Object.entries(error).filter(([key]) => !wording.includes(key)));
}

/** Returns the properties of the `ClientError` that a promise rejects with. */
export async function getFailure(promise: Promise<unknown>): Promise<Record<string, unknown>> {
  return getDetails(await catchRejection(promise));
}

/** Returns an array that fills with the events of the client's machine. */
export function recordMachineEvents(client: Client): MachineEvent[] {
  const events: MachineEvent[] = [];
  (client as unknown as BaseClient).observe((event) => events.push(event));
  return events;
}
