// Runs a broker client or a cluster client with random calls, faults, idle periods and pauses of the
// process, and checks its invariants.

import {
  type BrokerClientOptions,
  type CallOptions,
  type Client,
  ClientError,
  connectBroker,
  connectCluster,
} from "kafka-wire";
import { Metadata, MetadataServer } from "kafka-wire/messages/metadata";
import { Produce, ProduceServer } from "kafka-wire/messages/produce";
import { FakeBroker, type Fault } from "kafka-wire/testing";
import { Network, RANDOM_FAULTS } from "../../support/network.ts";
import { Random } from "../../support/random.ts";

export interface Outcome {
  /** Descriptions of the invariants that were violated. */
  readonly violations: readonly string[];
  /** How often each failure reason, or `success`, occurred. */
  readonly counts: ReadonlyMap<string, number>;
}

const STEPS = 60;
/** How long timeouts are postponed after a timer that is slightly late, and after a long pause. */
const MIN_GRACE_MS = 6;
const MAX_GRACE_MS = 1_001;
/** The only failures if nothing is wrong but pauses and a load balancer that drops idle connections. */
const HARMLESS = ["ABORTED", "CALL_TIMEOUT", "CLOSED", "DRAIN_TIMEOUT", "LOCAL_CLOSE"];

type AnyClient = Client;

class Run {
  readonly #random: Random;
  readonly #network: Network;
  readonly #isCluster: boolean;
  /** Whether the broker and the packets are free of faults. */
  readonly #isCalm: boolean;
  readonly #broker: FakeBroker;
  readonly #options: Omit<BrokerClientOptions, "host" | "port">;
  readonly #violations: string[] = [];
  readonly #counts = new Map<string, number>();
  /** The numbers of the calls that the broker received, in order. */
  readonly #received: number[] = [];
  readonly #open = new Set<number>();
  #calls = 0;
  #resumeMs = -Infinity;

  constructor(seed: number) {
    const random = this.#random = new Random(seed);
    this.#isCluster = seed % 2 === 0;
    this.#isCalm = seed % 3 === 0;
    const usesSasl = this.#random.chance(30);
    this.#broker = new FakeBroker({ ...(usesSasl && { sasl: { users: { alice: "secret" } } }) })
      .on(MetadataServer, (request, context) => {
        for (const { name } of request.topics!) this.#receive(name!);
        return context.next(request);
      })
      .on(ProduceServer, (request) => {
        this.#receive(request.topicData[0]!.name);
        return null;
      });
    const network = this.#network = new Network([this.#broker], { seed });
    network.jittersMs = random.one([[0], [0, 1, 3]]);
    network.idleTimeoutMs = random.one([Infinity, 35_000, this.#isCalm ? 60_000 : 500]);
    if (!this.#isCalm) network.faults = { [random.one(RANDOM_FAULTS)]: 5 };
    this.#options = this.#createOptions(usesSasl);
  }

  get #clock(): Network["clock"] {
    return this.#network.clock;
  }

  async run(): Promise<Outcome> {
    if (this.#random.chance(60)) this.#fault();
    const connecting: Promise<AnyClient> = this.#isCluster
      ? connectCluster({ ...this.#options, bootstrapServers: "localhost:9092" })
      : connectBroker({ ...this.#options, host: "localhost", port: 9092 });
    if (this.#random.chance(20)) await this.#pause();
    const client = await this.#settled("connect", connecting);
    if (client) await this.#use(client);
    await this.#checkForLeaks();
    return { violations: this.#violations, counts: this.#counts };
  }

  #createOptions(usesSasl: boolean): Omit<BrokerClientOptions, "host" | "port"> {
    const random = this.#random;
    const plain = { username: "alice", password: "secret" };
    return {
      dialer: this.#network.dialer,
      clock: this.#network.clientClock,
      seed: random.uint32(),
      onEvent: ({ type, message }) => {
        if (/undefined|NaN/.test(message)) this.#violations.push(`${type} says ${message}`);
      },
      retryConnect: random.chance(50),
      requestTimeoutMs: random.one([this.#isCalm ? 5_000 : 50, 1_000, 30_000]),
      connectTimeoutMs: random.one([null, 100, 5_000]),
      socketConnectionSetupTimeoutMs: 2_000,
      connectionsMaxIdleMs: random.one([-1, 500, 540_000]),
      maxInFlightRequestsPerConnection: random.one([1, 2, 5, 100]),
      ...(usesSasl && { tls: false, sasl: { mechanism: "PLAIN", ...plain } }),
    };
  }

  async #use(client: AnyClient): Promise<void> {
    const calls: Promise<void>[] = [];
    for (let i = 0; i < STEPS; i++) {
      if (this.#random.chance(60)) calls.push(this.#call(client));
      if (this.#random.chance(15)) this.#fault();
      if (this.#random.chance(4)) await this.#pause();
      if (this.#random.chance(3)) {
        await this.#clock.advance(this.#random.one([9_000, 11_000, 70_000]));
      }
      if (this.#random.chance(40)) await this.#clock.advance(this.#random.one([0, 1, 7, 60, 700]));
    }
    if (this.#random.chance(50)) await this.#clock.run(Promise.all(calls));
    const timeoutMs = this.#random.one([0, 0, 1_000]);
    await this.#clock.run(client.close({ timeoutMs }));
    await this.#clock.advance(0);
    for (const number of this.#open) this.#violations.push(`call ${number} is open after close`);
    await Promise.all(calls);
  }

  /** The application may continue before the client's timers and sockets, as in a serverless function. */
  async #pause(): Promise<void> {
    const ms = this.#random.one([2, 300, 15_000, 600_000]);
    await this.#clock.advance(0);
    this.#resumeMs = this.#clock.nowMs() + ms;
    this.#network.pause(ms);
    await this.#clock.advance(this.#random.one([ms - 1, ms]));
  }

  async #call(client: AnyClient): Promise<void> {
    const number = this.#calls++;
    const timeoutMs = this.#random.one([undefined, 20, 400, 10_000]);
    const startMs = this.#clock.nowMs();
    const isSend = this.#random.chance(15);
    this.#open.add(number);
    const { cancel, ...abortOptions } = this.#abortOptions();
    const options = { ...abortOptions, ...(timeoutMs !== undefined && { timeoutMs }) };
    const outcome = isSend
      ? client.send(Produce, produceRequest(number), { ...options, version: 12 })
      : this.#metadata(client, number, options);
    await this.#settled(`call ${number}`, outcome, (error) => this.#checkSent(number, error));
    this.#open.delete(number);
    cancel();
    const limitMs = Math.max(
      (timeoutMs ?? 60_000) + MIN_GRACE_MS,
      this.#resumeMs + MAX_GRACE_MS - startMs,
    );
    const tookMs = this.#clock.nowMs() - startMs;
    if (tookMs > limitMs) this.#violations.push(`call ${number} took ${tookMs} ms of ${limitMs}`);
  }

  async #metadata(client: AnyClient, number: number, options: CallOptions): Promise<void> {
    const topics = [{ name: topicName(number) }];
    const { topics: found } = await client.call(Metadata, { topics }, options);
    if (found[0]?.name !== topicName(number)) {
      this.#violations.push(`call ${number} got ${found[0]?.name}`);
    }
    if (!this.#received.includes(number)) {
      this.#violations.push(`call ${number} resolved without a request`);
    }
  }

  /** Aborts some calls, immediately or after a delay. */
  #abortOptions(): CallOptions & { cancel(): void } {
    if (!this.#random.chance(15)) return { cancel() {} };
    const controller = new AbortController();
    const { signal } = controller;
    if (this.#random.chance(20)) controller.abort();
    const delayMs = this.#random.one([1, 5, 100]);
    return {
      signal,
      cancel: this.#network.clientClock.schedule(delayMs, () => controller.abort()),
    };
  }

  #checkSent(number: number, error: ClientError): void {
    if (error.sent === "no" && this.#received.includes(number)) {
      this.#violations.push(`call ${number} was sent, but ${error.reason} has sent: "no"`);
    }
  }

  #receive(name: string): void {
    const number = Number(name.slice(NAME.length));
    if (this.#received.includes(number)) this.#violations.push(`call ${number} was sent twice`);
    const last = this.#received.at(-1) ?? -1;
    // A delayed request on an old connection can arrive after those on the next one.
    if (number < last && !this.#isCluster && !this.#network.faults.delay) {
      this.#violations.push(`call ${number} was sent after ${last}`);
    }
    this.#received.push(number);
  }

  #fault(): void {
    if (this.#isCalm) return;
    if (this.#random.chance(15)) {
      return this.#broker.disconnect(this.#random.one(["close", "reset"]));
    }
    const delayMs = this.#random.one([1, 30, 500, 3_000]);
    const throttleTimeMs = this.#random.one([1, 50, 400]);
    const fault = this.#random.one<Fault>([
      { kind: "slow", delayMs },
      { kind: "slow", delayMs, times: 3 },
      { kind: "truncate" },
      { kind: "truncate", bytes: this.#random.below(12) },
      { kind: "garbage" },
      { kind: "garbage", bytes: this.#random.bytes(1 + this.#random.below(20)) },
      { kind: "throttle", throttleTimeMs },
      { kind: "silence" },
      { kind: "wrongCorrelationId" },
      { kind: "unsupportedVersion" },
      { kind: "close" },
      { kind: "reset" },
      { kind: "refuse", times: this.#random.one([1, 5]) },
      { kind: "blackHole" },
      { kind: "hangUp" },
    ]);
    this.#broker.injectFault(fault);
  }

  /** Counts the outcome of a promise and returns its value, if any. */
  async #settled<T>(
    what: string,
    promise: Promise<T>,
    check: (error: ClientError) => void = () => {},
  ): Promise<T | undefined> {
    try {
      const value = what === "connect" ? await this.#clock.run(promise) : await promise;
      this.#count("success");
      return value;
    } catch (error) {
      if (error instanceof ClientError) check(error);
      else this.#checkOther(what, error as Error);
      // A pause can outlast the socket of the only connection attempt.
      const wasInterrupted = what === "connect" && this.#resumeMs > 0;
      if (this.#isCalm && !wasInterrupted && !HARMLESS.includes((error as ClientError).reason)) {
        this.#violations.push(`${what} failed without a fault: ${error}`);
      }
      this.#count(error instanceof ClientError ? error.reason : (error as Error).name);
      return undefined;
    }
  }

  /** A garbage response can cause a DecodeError. No other error is expected. */
  #checkOther(what: string, { name, message }: Error): void {
    if (name !== "DecodeError") this.#violations.push(`${what}: ${name}: ${message}`);
  }

  #count(kind: string): void {
    this.#counts.set(kind, (this.#counts.get(kind) ?? 0) + 1);
  }

  async #checkForLeaks(): Promise<void> {
    // Only packets of the client may still be in transit, so it must not use its clock any more.
    const clock = this.#network.clientClock;
    clock.nowMs = () => this.#violations.push("a timer fired after close");
    await this.#clock.advance(600_000);
    const leaks = { ...this.#network.countLeaks(), sessions: this.#broker.openConnections };
    if (Object.values(leaks).some(Boolean)) {
      this.#violations.push(`leaks: ${JSON.stringify(leaks)}`);
    }
  }
}

const NAME = "call-";

function topicName(number: number): string {
  return `${NAME}${number}`;
}

function produceRequest(number: number): Parameters<typeof Produce.encodeRequest>[0] {
  const partitionData = [{ index: 0, records: null }];
  return { acks: 0, timeoutMs: 1_000, topicData: [{ name: topicName(number), partitionData }] };
}

/** Runs consecutive seeds. Each violation names its seed. */
export async function simulateAll(
  first: number,
  seeds: number,
  progress: (seed: number) => void = () => {},
): Promise<Outcome> {
  const violations: string[] = [];
  const counts = new Map<string, number>();
  for (let seed = first; seed < first + seeds; seed++) {
    const outcome = await new Run(seed).run();
    violations.push(...outcome.violations.map((text) => `seed ${seed}: ${text}`));
    for (const [kind, times] of outcome.counts) counts.set(kind, (counts.get(kind) ?? 0) + times);
    progress(seed);
  }
  return { violations, counts };
}
