// A simulated network between clients and fake brokers, in virtual time.
//
// Pass `network.dial`, or `network.dialer` for separate DNS, TCP and TLS steps, to a client together
// with `network.clientClock`, and advance `network.clock`. Faults come from three places:
//
//   Network    DNS, random faults, bandwidth, a load balancer's idle timeout, and pauses of the client
//   Listener   everything at one address: refused connections, latency, partitions, held responses
//   Socket     one connection, which a test can cut, drop, delay or answer step by step
//
// Brokers stop, freeze and misbehave through `FakeCluster` and `injectFault`. The same seed always
// has the same result.

import type { Dial, Dialer, DialTarget } from "../../codec/client/dialers/dialer.ts";
import type { Clock } from "../../codec/client/driver/clock.ts";
import { memoryDuplex } from "../../codec/testing/network/memory.ts";
import { type FakeBroker, serve, VirtualClock } from "../../codec/testing/mod.ts";
import { Random } from "./random.ts";
import { SimulatedLink } from "./simulated_link.ts";

export const FAILURE_MODES = ["down", "blackHole", "silent", "hangUp"] as const;

/** How a listener treats new connections. `down` refuses them; `silent` accepts and never responds. */
export type ListenerMode = "normal" | typeof FAILURE_MODES[number];

/** The faults that can occur at random. */
export const RANDOM_FAULTS = [
  // For each lookup or connection attempt.
  "dnsFailure",
  "slowDns",
  "refused",
  "blackHole",
  "slowOpen",
  // For each write. They call the method of `Socket` with that name.
  "drop",
  "cut",
  "delay",
  // For each response.
  "cutMidFrame",
  "splitChunk",
  "joinChunks",
] as const;

/** The probability of each fault in percent. */
export type RandomFaults = { readonly [Fault in typeof RANDOM_FAULTS[number]]?: number };

/** A `host:port` on the network. */
export interface Listener {
  readonly address: string;
  /** Overrides the broker that listens here. */
  broker: FakeBroker | undefined;
  mode: ListenerMode;
  /** The delay of opening a socket, and of each response. */
  latencyMs: number;
  /** Holds all packets back until `Network.heal`. */
  isPartitioned: boolean;
  /** The APIs whose responses, and all later ones on the same socket, wait for `Socket.release`. */
  readonly held: Set<string>;
}

export type SeenRequest = FakeBroker["requests"][number] & {
  readonly atMs: number;
  readonly socket: Socket;
};

/** What the client's end of a socket observes. `code` is an error code such as `ECONNRESET`. */
export interface SocketEvents {
  opened(): void;
  refused(code: string): void;
  received(bytes: Uint8Array): void;
  closed(code: string | undefined): void;
}

export class Network {
  readonly clock: VirtualClock;
  readonly random: Random;
  /** The hosts whose addresses a name resolves to, if not its own. `null` makes the lookup fail. */
  readonly dns: Map<string, readonly string[] | null> = new Map();
  readonly listeners: Map<string, Listener> = new Map();
  /** The calls of `dial`, oldest first. */
  readonly dials: (DialTarget & { readonly signal: AbortSignal })[] = [];
  /** Every socket so far, oldest first. */
  readonly sockets: Socket[] = [];
  /** Like `Listener.held`, for all addresses. */
  readonly held: Set<string> = new Set();
  faults: RandomFaults = {};
  /** The random delays of packets, in addition to the latency of their listener. */
  jittersMs: readonly number[] = [0];
  /** The bandwidth of the client's link in each direction, in kbit/s. Its sockets share it evenly. */
  kbps = Infinity;
  readonly uplink: SimulatedLink;
  readonly downlink: SimulatedLink;
  /** The idle time after which a load balancer silently drops a socket. */
  idleTimeoutMs = Infinity;
  /** How far the client's clock is ahead. Changing it makes that clock jump. */
  skewMs = 0;
  /** Called when a broker has handled a request, from inside the write if there is no jitter. */
  onRequest: ((request: SeenRequest) => void) | undefined;
  readonly #findBroker: (host: string, port: number) => FakeBroker | undefined;
  #latencyMs: number;
  /** The host at index n has the IP address 10.0.0.n+1. */
  readonly #hosts: string[] = [];
  #resumeMs = -Infinity;

  /** @param brokers A list that is searched for each connection, or a function that does so. */
  constructor(
    brokers: readonly FakeBroker[] | ((host: string, port: number) => FakeBroker | undefined),
    { seed = 1, latencyMs = 0, clock = new VirtualClock() } = {},
  ) {
    this.clock = clock;
    this.random = new Random(seed);
    this.uplink = new SimulatedLink(clock, () => this.kbps);
    this.downlink = new SimulatedLink(clock, () => this.kbps);
    this.#latencyMs = latencyMs;
    this.#findBroker = typeof brokers === "function"
      ? brokers
      : (host, port) => brokers.find((broker) => broker.host === host && broker.port === port);
  }

  // The client's side

  /** The time as the client's process sees it: `clock`, with its pauses and its skew. */
  readonly clientClock: Clock = {
    nowMs: () => this.clock.nowMs() + this.skewMs,
    schedule: (delayMs, callback) => {
      const fire = () => {
        const pausedMs = this.#resumeMs - this.clock.nowMs();
        if (pausedMs > 0) cancel = this.clock.schedule(Math.ceil(pausedMs), fire);
        else callback();
      };
      let cancel = this.clock.schedule(delayMs, fire);
      return () => cancel();
    },
  };

  readonly dial: Dial = (target, signal) =>
    new Promise((resolve, reject) => {
      this.dials.push({ ...target, signal });
      const streams = memoryDuplex((end) => {
        const socket = this.connect(target, {
          opened: () => queueMicrotask(() => resolve({ ...streams, close: () => socket.end() })),
          refused: (code) => reject(createSocketError(code)),
          received: end.send,
          closed: (code) => code ? end.fail(createSocketError(code)) : end.close(),
        });
        signal.addEventListener("abort", () => {
          if (socket.hasOpened) return;
          socket.end();
          reject(signal.reason);
        });
        return {
          receive: (bytes) => new Promise((flushed) => socket.write(bytes, flushed)),
          closed() {},
        };
      });
    });

  /** A dialer with separate steps. Its TLS does not encrypt. */
  readonly dialer: Required<Pick<Dialer, "resolve" | "open" | "secure">> = {
    resolve: (host, _family, signal) =>
      new Promise((resolve, reject) => {
        const cancel = this.lookUp(host, resolve, (code) => reject(createSocketError(code)));
        signal.addEventListener("abort", cancel);
      }),
    open: this.dial,
    secure: (duplex) => Promise.resolve(duplex),
  };

  /** Resolves a host name. Returns a function that cancels the lookup. */
  lookUp(
    host: string,
    resolved: (addresses: string[]) => void,
    failed: (code: string) => void,
  ): () => void {
    const hosts = this.dns.get(host);
    const deliveries = new DeliveryQueue(this.clock, () => this.readableAtMs);
    deliveries.push(
      this.occurs("slowDns") ? this.random.below(60_000) : this.pickJitterMs(),
      () => {
        if (hosts === null) failed("ENOTFOUND");
        else if (this.occurs("dnsFailure")) failed("EAI_AGAIN");
        else resolved((hosts ?? [host]).map((host) => this.#getAddress(host)));
      },
    );
    return () => deliveries.clear();
  }

  /** Starts to open a socket. Without latency, `events` is called before this returns. */
  connect({ host, address, port }: DialTarget, events: SocketEvents): Socket {
    host = this.#hosts.find((_, i) => address === `10.0.0.${i + 1}`) ?? this.dns.get(host)?.[0] ??
      host;
    const listener = this.listener(`${host}:${port}`);
    const socket = new Socket(this, listener, () => this.#findBroker(host, port), events);
    this.sockets.push(socket);
    return socket;
  }

  // Faults

  listener(address: string): Listener {
    const listener = this.listeners.get(address) ?? {
      address,
      broker: undefined,
      mode: "normal",
      latencyMs: this.#latencyMs,
      isPartitioned: false,
      held: new Set(),
    };
    this.listeners.set(address, listener);
    return listener;
  }

  /** Sets the time of a round trip to all addresses, and the bandwidth. */
  setLink({ latencyMs = this.#latencyMs, kbps = this.kbps }): void {
    this.#latencyMs = latencyMs;
    this.kbps = kbps;
    for (const listener of this.listeners.values()) listener.latencyMs = latencyMs;
  }

  /** Ends the partitions, and resets the mode and the latency of all listeners. */
  heal(): void {
    for (const listener of this.listeners.values()) {
      Object.assign(listener, { mode: "normal", latencyMs: this.#latencyMs, isPartitioned: false });
    }
    for (const socket of this.listOpenSockets()) socket.deliver();
  }

  /** Sends the responses that `held` has kept back, and holds no more. */
  release(): void {
    this.held.clear();
    for (const socket of this.listOpenSockets()) socket.release();
  }

  /**
   * Stops the client's process for the next `ms`, while brokers and packets carry on. As in a real
   * runtime, its overdue timers then fire before it reads its sockets.
   */
  pause(ms: number): void {
    this.#resumeMs = Math.max(this.#resumeMs, this.clock.nowMs() + ms);
  }

  // Observations

  /** The most recent socket. */
  get socket(): Socket {
    return this.sockets.at(-1)!;
  }

  /** Returns the sockets that are open or opening at the client's end. */
  listOpenSockets(listener?: Listener): Socket[] {
    return this.sockets.filter((it) => it.isActive && (!listener || it.listener === listener));
  }

  /** Returns the requests that brokers have received, of one API or of all, oldest first. */
  listRequests(api?: string): SeenRequest[] {
    return this.sockets.flatMap(({ requests }) => requests)
      .filter(({ apiName }) => apiName === (api ?? apiName)).sort((a, b) => a.atMs - b.atMs);
  }

  /** Counts what a closed client must not leave behind. */
  countLeaks(): { timers: number; dials: number; sockets: number } {
    return {
      timers: this.clock.pending,
      dials: this.dials.filter(({ signal }) => !signal.aborted).length,
      sockets: this.sockets.filter(({ hasOpened, ends }) => hasOpened && ends !== 1).length,
    };
  }

  // For sockets

  /** The earliest time at which the client notices I/O. */
  get readableAtMs(): number {
    return this.#resumeMs + 1;
  }

  occurs(fault: keyof RandomFaults): boolean {
    const percent = this.faults[fault];
    return percent !== undefined && this.random.below(10_000) < 100 * percent;
  }

  pickJitterMs(): number {
    return this.random.one(this.jittersMs);
  }

  #getAddress(host: string): string {
    if (!this.#hosts.includes(host)) this.#hosts.push(host);
    return `10.0.0.${this.#hosts.indexOf(host) + 1}`;
  }
}

/** One TCP connection. */
export class Socket {
  readonly listener: Listener;
  /** The requests that the broker has handled as they arrived. */
  readonly requests: SeenRequest[] = [];
  /** Whether the client has seen it open. */
  hasOpened = false;
  /** Whether the client still expects events. */
  isActive = true;
  /** How often the client has called `end`. */
  ends = 0;
  /** How many bytes have reached the client. */
  receivedBytes = 0;
  /** Whether the client has written anything since it last received something. */
  isAwaitingResponse = false;
  readonly #network: Network;
  readonly #events: SocketEvents;
  readonly #toBroker: DeliveryQueue;
  readonly #toClient: DeliveryQueue;
  /** The chunks that are on their way to the client. */
  readonly #chunks: Uint8Array[] = [];
  readonly #heldResponses: Uint8Array[] = [];
  #blockedWrites: (() => void)[] | undefined;
  #server: { broker: FakeBroker; peer: ReturnType<typeof serve> } | undefined;
  /** The responses to the write that the broker is handling. */
  #responses: (() => void)[] | undefined;
  #isBroken = false;
  #lastUsedMs: number;

  constructor(
    network: Network,
    listener: Listener,
    findBroker: () => FakeBroker | undefined,
    events: SocketEvents,
  ) {
    const { clock } = this.#network = network;
    this.listener = listener;
    this.#events = events;
    this.#lastUsedMs = clock.nowMs();
    this.#toBroker = new DeliveryQueue(clock, () => listener.isPartitioned ? Infinity : -Infinity);
    this.#toClient = new DeliveryQueue(
      clock,
      () => listener.isPartitioned ? Infinity : network.readableAtMs,
    );
    this.#toBroker.push(
      network.pickJitterMs(),
      () => this.#accept(listener.broker ?? findBroker()),
    );
  }

  /** The bodies of the requests, except ApiVersions. */
  get bodies(): unknown[] {
    return this.requests.filter(({ apiName }) => apiName !== "ApiVersions").map(({ body }) => body);
  }

  // The client's side

  write(bytes: Uint8Array, flushed: () => void): void {
    const network = this.#network;
    this.#recordTraffic();
    this.isAwaitingResponse = true;
    if (network.occurs("drop")) this.drop();
    if (network.occurs("delay")) this.delay(network.random.one([50, 500, 5_000, 120_000]));
    if (this.#blockedWrites) this.#blockedWrites.push(flushed);
    else flushed();
    if (!this.#isBroken) {
      this.#sendToBroker(network.pickJitterMs(), bytes.length, () => this.#handle(bytes));
    }
    if (network.occurs("cut")) this.cut("ECONNRESET");
  }

  /** Closes the client's end. What it has written still arrives, unless there is a partition. */
  end(): void {
    this.ends++;
    this.isActive = false;
    this.#clearToClient();
    if (this.listener.isPartitioned || !this.#server) this.#break();
    else this.#sendToBroker(0, 0, () => this.#break());
  }

  // Faults

  /** Closes the broker's end, or resets it with an error code. Held responses are lost. */
  close(code?: string): void {
    this.#break();
    this.#sendToClient(this.#pickLatencyMs(), () => this.#reportClosed(code));
  }

  /** Like `close`, but the client notices at once, and the responses in transit are lost too. */
  cut(code?: string): void {
    this.#break();
    this.#clearToClient();
    this.#sendToClient(
      0,
      () => this.hasOpened ? this.#reportClosed(code) : this.#refuse("ECONNRESET"),
    );
  }

  /** Loses all packets from now on, without telling the client. */
  drop(): void {
    if (this.#isBroken) return;
    this.#break();
    this.#clearToClient();
  }

  /** Delays all packets in both directions. */
  delay(ms: number): void {
    this.#toBroker.delay(ms);
    this.#toClient.delay(ms);
  }

  /** Leaves the client's writes unflushed, as a full send buffer does, until the result is called. */
  blockWrites(): () => void {
    const blocked: (() => void)[] = this.#blockedWrites = [];
    return () => {
      this.#blockedWrites = undefined;
      for (const flushed of blocked) flushed();
    };
  }

  /** Sends the oldest held responses, by default all of them. */
  release(count: number = Infinity): void {
    for (const bytes of this.#heldResponses.splice(0, count)) this.send(bytes);
  }

  /** Sends any bytes to the client. */
  send(bytes: Uint8Array): void {
    const network = this.#network;
    this.#recordTraffic();
    if (this.#isBroken) return;
    const isCut = network.occurs("cutMidFrame");
    if (isCut) bytes = bytes.subarray(0, network.random.below(bytes.length));
    const length = network.occurs("splitChunk")
      ? network.random.below(bytes.length + 1)
      : undefined;
    for (
      const chunk of length === undefined
        ? [bytes]
        : [bytes.subarray(0, length), bytes.subarray(length)]
    ) {
      this.#chunks.push(chunk);
      this.#sendToClient(this.#pickLatencyMs(), () => {
        const [first, ...others] = this.#chunks.splice(
          0,
          network.occurs("joinChunks") ? Infinity : 1,
        );
        this.receivedBytes += chunk.length;
        if (!first) return;
        this.isAwaitingResponse = false;
        this.#events.received(
          others.reduce((all, next) => Uint8Array.from([...all, ...next]), first),
        );
      }, chunk.length);
    }
    if (isCut) this.close("ECONNRESET");
  }

  /** Delivers the packets that a partition has held back. */
  deliver(): void {
    this.#toBroker.deliver();
    this.#toClient.deliver();
  }

  // The broker's side

  #accept(broker: FakeBroker | undefined): void {
    const network = this.#network;
    const { mode } = this.listener;
    if (mode === "blackHole" || network.occurs("blackHole")) return;
    const isRefused = mode === "down" || network.occurs("refused");
    const session = isRefused ? undefined : broker?.accept();
    if (session?.opening === "blackHole") return;
    const delayMs = network.occurs("slowOpen")
      ? network.random.below(20_000)
      : this.#pickLatencyMs();
    if (!session || session.opening === "refuse") {
      return this.#sendToClient(delayMs, () => this.#refuse("ECONNREFUSED"));
    }
    this.#sendToClient(delayMs, () => {
      this.hasOpened = true;
      this.#events.opened();
    });
    if (mode === "hangUp") return this.close();
    if (mode === "silent") return;
    const respond = (action: () => void) =>
      this.#responses ? this.#responses.push(action) : action();
    const peer = serve(
      session,
      {
        send: (bytes) => respond(() => this.#sendOrHold(bytes)),
        close: () => respond(() => this.close()),
        fail: () => respond(() => this.close("ECONNRESET")),
      },
      { clock: network.clock },
    );
    this.#server = { broker: broker!, peer };
  }

  #handle(bytes: Uint8Array): void {
    if (!this.#server) return;
    const { broker, peer } = this.#server;
    const previous = broker.requests.at(-1);
    const responses: (() => void)[] = this.#responses = [];
    peer.receive(bytes);
    this.#responses = undefined;
    const request = broker.requests.at(-1);
    const isNew = request && request !== previous;
    if (isNew) this.requests.push({ ...request, atMs: this.#network.clock.nowMs(), socket: this });
    for (const respond of responses) respond();
    if (isNew) this.#network.onRequest?.(this.requests.at(-1)!);
  }

  #sendOrHold(bytes: Uint8Array): void {
    const apiName = this.requests.at(-1)?.apiName ?? "";
    const isHeld = this.listener.held.has(apiName) || this.#network.held.has(apiName);
    if (isHeld || this.#heldResponses.length > 0) this.#heldResponses.push(bytes);
    else this.send(bytes);
  }

  #sendToBroker(delayMs: number, size: number, arrive: () => void): void {
    this.#network.uplink.transmit(this, size, () => this.#toBroker.push(delayMs, arrive));
  }

  #sendToClient(delayMs: number, arrive: () => void, size = 0): void {
    if (!this.isActive) return;
    const propagate = () => this.#toClient.push(delayMs, () => this.isActive && arrive());
    this.#network.downlink.transmit(this, size, propagate);
  }

  #clearToClient(): void {
    this.#network.downlink.clear(this);
    this.#toClient.clear();
  }

  #refuse(code: string): void {
    this.isActive = false;
    this.#events.refused(code);
  }

  #reportClosed(code: string | undefined): void {
    this.isActive = false;
    this.#events.closed(code);
  }

  #break(): void {
    this.#isBroken = true;
    this.#network.uplink.clear(this);
    this.#toBroker.clear();
    this.#server?.peer.closed();
  }

  #recordTraffic(): void {
    const nowMs = this.#network.clock.nowMs();
    if (nowMs - this.#lastUsedMs > this.#network.idleTimeoutMs) this.drop();
    this.#lastUsedMs = nowMs;
  }

  #pickLatencyMs(): number {
    return this.listener.latencyMs + this.#network.pickJitterMs();
  }
}

/** Delivers packets in order, each after its delay and not before `getEarliestMs()`. */
class DeliveryQueue {
  readonly #clock: VirtualClock;
  readonly #getEarliestMs: () => number;
  readonly #packets: { readonly atMs: number; readonly arrive: () => void }[] = [];
  #delayedUntilMs = -Infinity;
  #cancelTimer = () => {};

  constructor(clock: VirtualClock, getEarliestMs: () => number) {
    this.#clock = clock;
    this.#getEarliestMs = getEarliestMs;
  }

  push(delayMs: number, arrive: () => void): void {
    if (this.#packets.push({ atMs: this.#clock.nowMs() + delayMs, arrive }) === 1) this.deliver();
  }

  delay(ms: number): void {
    this.#delayedUntilMs = this.#clock.nowMs() + ms;
  }

  clear(): void {
    this.#packets.length = 0;
    this.#cancelTimer();
  }

  deliver(): void {
    for (let packet; (packet = this.#packets[0]);) {
      const atMs = Math.max(packet.atMs, this.#delayedUntilMs, this.#getEarliestMs());
      const delayMs = Math.ceil(atMs - this.#clock.nowMs());
      this.#cancelTimer();
      if (delayMs === Infinity) return;
      if (delayMs > 0) {
        this.#cancelTimer = this.#clock.schedule(delayMs, () => this.deliver());
        return;
      }
      this.#packets.shift()!.arrive();
    }
  }
}

/** Returns an error like those of a runtime's sockets. */
export function createSocketError(code: string, more: object = {}): Error {
  return Object.assign(new Error(`socket error ${code}`), { code, ...more });
}
