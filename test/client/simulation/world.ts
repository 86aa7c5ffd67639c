// The cluster, the client processes and the history of one run.

import { ClientError, type ConsumerOptions, type ProducerOptions } from "../../../mod.ts";
import { ConsumerGroupHeartbeatServer } from "../../../codec/protocol/messages/consumer-group-heartbeat.ts";
import { InitProducerIdServer } from "../../../codec/protocol/messages/init-producer-id.ts";
import { ABORT_TYPE, readControlType } from "../../../codec/protocol/records/control_record.ts";
import { readBatches } from "../../../codec/protocol/records/read_batches.ts";
import { BatchReader } from "../../../codec/testing/batch_codec.ts";
import { BROKER_HANDLERS } from "../../../codec/testing/handlers/mod.ts";
import { FakeCluster, VirtualClock } from "../../../codec/testing/mod.ts";
import { Network } from "../../support/network.ts";
import { Random } from "../../support/random.ts";
import type { HistoryEvent, Log, LogRecord, Observation, Partition } from "../history/history.ts";

export const INPUT = "in";
export const OUTPUT = "out";
export const GROUP = "group";

/** How often a client may read the clock within one millisecond. */
const MAX_CLOCK_READS = 20_000;

const decoder = new TextDecoder();

/** A record's value is its ID, the ID of the record that it is a copy of, and padding. */
export function parseValue(value: Uint8Array | null): { id: string; source: string } {
  const [id = "", source = ""] = decoder.decode(value!).split(" ", 2);
  return { id, source };
}

export class World {
  readonly clock: VirtualClock = new VirtualClock();
  readonly random: Random;
  readonly cluster: FakeCluster;
  readonly events: HistoryEvent[] = [];
  /** What has gone wrong besides the violations in the history. */
  readonly problems: string[] = [];
  /** The options, incidents and outcomes that have occurred. */
  readonly seen: Set<string> = new Set();
  /** The processes that are running. */
  readonly processes: Set<Process> = new Set();
  /** When the coordinator last had a reason to fence a transactional producer. */
  fencedMs = -Infinity;
  /** Faults occur in the first phase. Producers stop in the second, and consumers in the third. */
  phase: "faults" | "recovery" | "end" = "faults";
  readonly transactionalIds: string[] = [];
  /** Producers start no new work while it is set. */
  isQuiet = false;
  nextPauseMs = 0;
  unsettledCount = 0;
  /** When a record last failed with an unknown outcome because of a gap in its sequence. */
  lastUncertainGapMs = -1;
  /** Until when a delayed request can still arrive. */
  lateUntilMs = 0;
  readonly #trace: ((line: string) => void) | undefined;
  #nextId = 0;

  constructor(seed: number, trace?: (line: string) => void) {
    const random = this.random = new Random(Math.imul(seed, 0x9e3779b1));
    const configs = { "max.message.bytes": random.chance(25) ? "300" : "100000" };
    this.#trace = trace;
    this.cluster = new FakeCluster({
      seed: 1,
      brokers: random.one([1, 2, 3, 3]),
      topics: [INPUT, OUTPUT].map((name) => ({ name, partitions: 1 + random.below(4), configs })),
      transactionVersion: this.choose("transactionVersion", [1, 2] as const),
      clock: this.clock,
      seed,
    });
    this.#observeCoordinators();
  }

  get partitions(): Partition[] {
    return this.cluster.topics.flatMap(({ name: topic, partitions }) =>
      partitions.map(({ index }) => ({ topic, partition: index }))
    );
  }

  createId(prefix: string): string {
    return `${prefix}${this.#nextId++}`;
  }

  /** Returns a random choice, and notes that it has occurred. */
  choose<const Choice extends string | number>(name: string, choices: readonly Choice[]): Choice {
    const choice = this.random.one(choices);
    this.note(`${name}:${choice}`);
    return choice;
  }

  note(what: string, details = ""): void {
    this.seen.add(what);
    this.trace(() => `${what} ${details}`);
  }

  trace(describe: () => string): void {
    this.#trace?.(`${this.clock.nowMs()} ${describe()}`);
  }

  record(observation: Observation): void {
    this.events.push({ ...observation, atMs: this.clock.nowMs() });
    this.trace(() => toJson(observation));
  }

  reportProblem(problem: string): void {
    this.problems.push(`${problem} (at ${this.clock.nowMs()} ms)`);
    this.trace(() => `PROBLEM ${problem}`);
  }

  sleep(ms: number): Promise<void> {
    return new Promise((resolve) => this.clock.schedule(Math.max(ms, 1), resolve));
  }

  /** Reads a log, and decides from its markers which records are committed. */
  readLog({ topic, partition }: Partition): Log {
    const { log } = this.cluster.topic(topic)!.partitions[partition]!;
    const records: LogRecord[] = [];
    const open = new Map<bigint, LogRecord[]>();
    for (const batch of readBatches(log.read(0n))) {
      const { producerId, isTransactional } = batch;
      const decoded = new BatchReader().read(batch).records;
      if (batch.isControl) {
        const isCommitted = readControlType(decoded[0]!) !== ABORT_TYPE;
        for (const record of open.get(producerId) ?? []) Object.assign(record, { isCommitted });
        open.delete(producerId);
        continue;
      }
      const added = decoded.map(({ offset, value }) => (
        { offset: Number(offset), ...parseValue(value), isCommitted: !isTransactional }
      ));
      records.push(...added);
      if (isTransactional) open.set(producerId, [...open.get(producerId) ?? [], ...added]);
    }
    return { topic, partition, records };
  }

  #observeCoordinators(): void {
    const { brokers, offsets, transactions } = this.cluster;
    const known = new WeakSet<object>();
    const recordCommits = () => {
      for (const committed of offsets.list(GROUP).filter((it) => !known.has(it))) {
        const { topic, partition, offset } = committed;
        known.add(committed);
        this.record({ type: "committed", group: GROUP, topic, partition, offset: Number(offset) });
      }
    };
    const commit = offsets.commit.bind(offsets);
    const endTransaction = offsets.endTransaction.bind(offsets);
    const expire = transactions.expire.bind(transactions);
    offsets.commit = (...args) => (commit(...args), recordCommits());
    offsets.endTransaction = (...args) => (endTransaction(...args), recordCommits());
    transactions.expire = (nowMs) => {
      if (transactions.deadlineMs <= nowMs) this.fencedMs = nowMs;
      expire(nowMs);
    };
    for (const broker of brokers) {
      // A late copy of a producer's first request looks like that of a successor.
      broker.on(InitProducerIdServer, (request, context) => {
        const isNew = request.transactionalId !== null && request.producerId < 0n;
        if (isNew) this.fencedMs = this.clock.nowMs();
        return context.next(request);
      });
      // The fake's own interval is so short that heartbeats would be most of the work.
      broker.on(ConsumerGroupHeartbeatServer, (request, context) => {
        const response = context.next(request);
        return response && { ...response, heartbeatIntervalMs: 3_000 };
      });
      if (this.#trace) this.#traceRequests(broker);
    }
  }

  #traceRequests(broker: FakeCluster["brokers"][number]): void {
    for (const { api } of BROKER_HANDLERS) {
      if (api.name === "ApiVersions" || api.name === "Metadata") continue;
      broker.on(api, (request, context) => {
        const { clientId, cluster } = context;
        const response = context.next(request);
        const result = cluster === this.cluster ? toJson(response) : "an injected error";
        const { nodeId } = broker.node;
        this.trace(() => `${clientId} > ${nodeId} ${api.name} ${toJson(request)} < ${result}`);
        return response;
      });
    }
  }
}

interface Client {
  close(options?: { timeoutMs?: number }): Promise<void>;
  events(): AsyncIterable<{ readonly type: string; readonly error?: unknown }>;
}

/** One life of an application, with its own network and clock. */
export class Process {
  readonly name: string;
  readonly network: Network;
  state: "running" | "closing" | "crashed" = "running";
  readonly #world: World;
  readonly #clients: Client[] = [];
  #timerCount = 0;
  #reads = { nowMs: 0, count: 0 };

  constructor(world: World, role: string) {
    const { random, clock, cluster } = this.#world = world;
    this.name = world.createId(role);
    this.network = new Network(
      (host) =>
        this.state === "crashed" ? undefined : cluster.brokers.find((it) => it.host === host),
      { seed: random.uint32(), latencyMs: random.one([1, 1, 10, 50]), clock },
    );
    this.network.jittersMs = random.one([[0], [0, 0, 1, 5], [0, 3, 40]]);
    world.processes.add(this);
  }

  get isRunning(): boolean {
    return this.state === "running";
  }

  /** Connects a client with the options that producers and consumers share. */
  async connect<Result extends Client>(
    connect: (common: ProducerOptions & ConsumerOptions) => Promise<Result>,
  ): Promise<Result> {
    const world = this.#world;
    const client = await connect({
      bootstrapServers: world.cluster.bootstrapServers,
      clientId: this.name,
      dialer: this.network.dial,
      clock: { nowMs: this.#nowMs, schedule: this.#schedule },
      seed: world.random.uint32(),
      requestTimeoutMs: world.random.one([2_000, 5_000, 30_000]),
      enableDynamicConfig: world.random.chance(10) && "auto",
      retryBackoffMs: world.random.one([100, 500]),
    });
    this.#clients.push(client);
    void this.#watch(client);
    return client;
  }

  record(observation: Observation): void {
    if (this.state !== "crashed") this.#world.record(observation);
  }

  /** Unlike `World.sleep`, it is delayed while the process is paused. */
  sleep(ms: number): Promise<void> {
    return new Promise((resolve) => this.network.clientClock.schedule(Math.max(ms, 1), resolve));
  }

  /** From now on, nothing that the process does reaches a broker or the history. */
  crash(): void {
    this.record({ type: "crashed", client: this.name });
    this.state = "crashed";
    for (const socket of this.network.listOpenSockets()) socket.cut("ECONNRESET");
    void this.close(0);
  }

  async close(timeoutMs?: number): Promise<void> {
    if (this.isRunning) this.state = "closing";
    const options = timeoutMs === undefined ? {} : { timeoutMs };
    await Promise.all(this.#clients.map((client) =>
      client.close(options).catch((error) => {
        if (!/before closing/.test(error.message)) throw error;
      })
    ));
  }

  /** Closes the clients, and checks that they leave nothing behind. */
  async exit(): Promise<void> {
    await this.close();
    this.#world.processes.delete(this);
    const leaks = { ...this.network.countLeaks(), timers: this.#timerCount };
    if (Object.values(leaks).some(Boolean)) {
      this.#world.reportProblem(`${this.name} has left ${toJson(leaks)}`);
    }
  }

  /** Ends a client that loops without waiting, which would stop virtual time. */
  readonly #nowMs = () => {
    const nowMs = this.network.clientClock.nowMs();
    if (nowMs !== this.#reads.nowMs) this.#reads = { nowMs, count: 0 };
    if (++this.#reads.count === MAX_CLOCK_READS) {
      this.#world.reportProblem(`${this.name} is in a busy loop`);
      queueMicrotask(() => this.crash());
    }
    return nowMs;
  };

  readonly #schedule = (delayMs: number, callback: () => void) => {
    let isPending = true;
    const end = () => {
      if (isPending) this.#timerCount--;
      isPending = false;
    };
    this.#timerCount++;
    const cancel = this.network.clientClock.schedule(delayMs, () => (end(), callback()));
    return () => (end(), cancel());
  };

  async #watch(client: Client): Promise<void> {
    const world = this.#world;
    for await (const event of client.events()) {
      const { type, error } = event;
      world.seen.add(`event:${type}`);
      if (error instanceof ClientError) world.seen.add(`errorCode:${error.errorCode}`);
      if (type === "routeReady") continue;
      world.trace(() => `${this.name} event ${error ? `${type} ${error}` : toJson(event)}`);
    }
  }
}

export function toJson(value: unknown): string {
  return JSON.stringify(value, (_, item) => {
    if (item instanceof Uint8Array) return `${item.length} bytes`;
    return typeof item === "bigint" ? Number(item) : item;
  });
}
