// Runs a BrokerClient against a fake broker with random calls and faults, and checks its invariants.

import {
  type BrokerClient,
  type BrokerOptions,
  type CallOptions,
  ClientError,
  connectBroker,
} from "../../../codec/client/promises/mod.ts";
import { Metadata, MetadataServer } from "../../../codec/protocol/messages/metadata.ts";
import { Produce, ProduceServer } from "../../../codec/protocol/messages/produce.ts";
import { FakeBroker, type Fault, memoryDial, VirtualClock } from "../../../codec/testing/mod.ts";
import { Random } from "../../support/random.ts";

export interface Outcome {
  /** Descriptions of the invariants that were violated. */
  readonly violations: readonly string[];
  /** How often each failure reason, or `success`, occurred. */
  readonly counts: ReadonlyMap<string, number>;
}

const STEPS = 60;
const TIMER_SLACK_MS = 1;

class Run {
  readonly #random: Random;
  readonly #clock = new VirtualClock();
  readonly #broker: FakeBroker;
  readonly #options: BrokerOptions;
  readonly #violations: string[] = [];
  readonly #counts = new Map<string, number>();
  /** The numbers of the calls that the broker received, in order. */
  readonly #received: number[] = [];
  readonly #open = new Set<number>();
  #calls = 0;

  constructor(seed: number) {
    this.#random = new Random(seed);
    const usesSasl = this.#random.chance(30);
    this.#broker = new FakeBroker({ ...(usesSasl && { sasl: { users: { alice: "secret" } } }) })
      .on(MetadataServer, (request, context) => {
        this.#receive(request.topics![0]!.name!);
        return context.next(request);
      })
      .on(ProduceServer, (request) => {
        this.#receive(request.topicData[0]!.name);
        return null;
      });
    this.#options = this.#createOptions(usesSasl);
  }

  async run(): Promise<Outcome> {
    if (this.#random.chance(60)) this.#fault();
    const dial = memoryDial(this.#broker, { clock: this.#clock });
    const client = await this.#settled(
      "connect",
      connectBroker({ dialer: dial, ...this.#options }),
    );
    if (client) await this.#use(client);
    this.#checkForLeaks();
    return { violations: this.#violations, counts: this.#counts };
  }

  #createOptions(usesSasl: boolean): BrokerOptions {
    const random = this.#random;
    const plain = { username: "alice", password: "secret" };
    return {
      host: "localhost",
      port: 9092,
      clock: this.#clock,
      seed: random.uint32(),
      retryConnect: random.chance(50),
      requestTimeoutMs: random.one([50, 1_000, 30_000]),
      connectTimeoutMs: random.one([null, 100, 5_000]),
      socketConnectionSetupTimeoutMs: 2_000,
      connectionsMaxIdleMs: random.one([-1, 500, 540_000]),
      maxInFlightRequestsPerConnection: random.one([1, 2, 5, 100]),
      ...(usesSasl && { tls: false, sasl: { mechanism: "PLAIN", ...plain } }),
    };
  }

  async #use(client: BrokerClient): Promise<void> {
    const events = this.#follow(client);
    const calls: Promise<void>[] = [];
    for (let i = 0; i < STEPS; i++) {
      if (this.#random.chance(60)) calls.push(this.#call(client));
      if (this.#random.chance(15)) this.#fault();
      if (this.#random.chance(3)) this.#broker.disconnect(this.#random.one(["close", "reset"]));
      if (this.#random.chance(40)) await this.#clock.advance(this.#random.one([0, 1, 7, 60, 700]));
    }
    if (this.#random.chance(50)) await this.#clock.run(Promise.all(calls));
    const drainTimeoutMs = this.#random.one([0, 0, 1_000]);
    await this.#clock.run(client.close({ drainTimeoutMs }));
    await this.#clock.advance(0);
    for (const number of this.#open) this.#violations.push(`call ${number} is open after close`);
    await Promise.all(calls);
    await events;
  }

  /** Events are numbered and end with `closed`. */
  async #follow(client: BrokerClient): Promise<void> {
    let last = -1;
    let type = "";
    for await (const event of client.events()) {
      if (event.seq <= last) this.#violations.push(`event ${event.seq} follows ${last}`);
      last = event.seq;
      type = event.type;
    }
    if (type !== "closed") this.#violations.push(`the last event is ${type}`);
  }

  async #call(client: BrokerClient): Promise<void> {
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
    const limitMs = (timeoutMs ?? 60_000) + TIMER_SLACK_MS;
    const tookMs = this.#clock.nowMs() - startMs;
    if (tookMs > limitMs) this.#violations.push(`call ${number} took ${tookMs} ms of ${limitMs}`);
  }

  async #metadata(client: BrokerClient, number: number, options: CallOptions): Promise<void> {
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
    return { signal, cancel: this.#clock.schedule(delayMs, () => controller.abort()) };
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
    if (number < last) this.#violations.push(`call ${number} was sent after ${last}`);
    this.#received.push(number);
  }

  #fault(): void {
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

  #checkForLeaks(): void {
    const { pending } = this.#clock;
    const { openConnections } = this.#broker;
    if (pending > 0) this.#violations.push(`${pending} timers are left`);
    if (openConnections > 0) this.#violations.push(`${openConnections} transports are left`);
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
