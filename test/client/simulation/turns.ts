// The partitions of a consumer take turns:
//
//   While a partition has records on the broker and may deliver, the other partitions deliver at
//   most `fetchMaxBytes`, plus two turns each, before its next record.
//
// A turn is `maxPartitionFetchBytes` (1 MiB if unset), or one batch if that is larger, and bytes
// count as the broker stores them. Time in which a partition waits for its own broker does not
// count, and a slow broker must not hold back the others.

import { sum } from "../../support/lists.ts";
import {
  type Backlog,
  formatBytes,
  MAX_BATCH_WAIT_MS,
  type Member,
  MIB,
  readBacklogs,
  type Rule,
} from "./backlogs.ts";
import type { World } from "./world.ts";

/** A record of a quick broker can wait for a long poll, a few round trips and its batch. */
const MAX_IDLE_MS = 1_000 + MAX_BATCH_WAIT_MS;
const SLOW_BROKER_MS = 2 * MAX_IDLE_MS;

/** The numbers of partitions whose batches are much smaller than a turn, and about as large. */
const SHAPES = {
  small: [[24, 24, 60], [0]],
  large: [[0], [24, 24, 60]],
  mixed: [[24, 24, 36], [1, 4, 4, 12]],
} as const;

interface Sizes {
  readonly fetchMaxBytes: number;
  readonly maxPartitionFetchBytes?: number;
}

export function runTurns(world: World): Promise<void> {
  const { random } = world;
  // Most runs have a tenth of the default sizes, which takes less time.
  const isScaled = random.chance(97);
  const turnBytes = isScaled ? 100_000 : MIB;
  const shape = SHAPES[world.choose("batches", ["small", "large", "mixed", "mixed", "mixed"])];
  const [smallCount, largeCount] = [random.one(shape[0]), random.one(shape[1])];
  // There is not enough memory for all partitions to fetch a turn and then the next.
  const turnsInMemory = random.one([0.4, 1, 1, 1]);
  const fetchMaxBytes = Math.round(turnsInMemory * turnBytes) * (smallCount + largeCount);
  // A partition can only wait for too long if the others have much more than the rule allows.
  const backlogBytes = 3 * (turnsInMemory + 2) * turnBytes;
  const createTopic = (
    name: string,
    partitionCount: number,
    turns: number,
    batchLength: number,
  ) => (
    { name, partitionCount, batchBytes: turns * turnBytes, batchLength, backlogBytes }
  );
  const topics = [
    createTopic("small", smallCount, random.one([0.1, 0.15]), 1),
    createTopic("large", largeCount, random.one([0.6, 0.9, 0.9, 1.5]), random.one([1, 6])),
    {
      ...createTopic("quiet", random.one([0, 1, 1, 3]), random.one([0.01, 0.9]), 1),
      backlogBytes: 0,
    },
  ].filter(({ partitionCount }) => partitionCount > 0);
  const options = { fetchMaxBytes, ...isScaled && { maxPartitionFetchBytes: turnBytes } };
  const busyMs = random.one([10_000, 30_000]);
  return readBacklogs(world, {
    topics: random.chance(50) ? topics : topics.reverse(),
    options,
    bytesPerMs: (smallCount + largeCount) * backlogBytes / busyMs,
    brokerDelaysMs: [0, 0, 200, world.cluster.brokers.length > 1 ? SLOW_BROKER_MS : 0],
    intervalMs: random.one([busyMs / 4, busyMs, 4 * busyMs]),
    maxDurationMs: busyMs,
    createRules: (member) => [new TurnRule(world, member, options)],
  });
}

class TurnRule implements Rule {
  readonly #world: World;
  readonly #member: Member;
  readonly #sizes: Sizes;
  /** The turn of each partition that the member has had. */
  readonly #turnBytes = new Map<Backlog, number>();
  /** The partitions that may deliver, since when, and what the others have delivered meanwhile. */
  readonly #waits = new Map<Backlog, { readonly sinceMs: number; bytes: number }>();
  #lastBusyMs = 0;

  constructor(world: World, member: Member, sizes: Sizes) {
    this.#world = world;
    this.#member = member;
    this.#sizes = sizes;
  }

  handleStart(backlog: Backlog): void {
    const { maxPartitionFetchBytes = MIB } = this.#sizes;
    this.#turnBytes.set(backlog, Math.max(maxPartitionFetchBytes, backlog.batchBytes));
    // A seek discards whatever has been fetched for the partition's turn.
    this.#waits.delete(backlog);
    this.handleChange(backlog);
  }

  handleChange(backlog: Backlog): void {
    const sinceMs = this.#world.clock.nowMs();
    if (!this.#member.mayDeliver(backlog)) this.#waits.delete(backlog);
    else if (!this.#waits.has(backlog)) this.#waits.set(backlog, { sinceMs, bytes: 0 });
  }

  handleDelivery(records: readonly Backlog[]): void {
    const { process } = this.#member;
    const { fetchMaxBytes } = this.#sizes;
    const allTurnsBytes = sum([...this.#turnBytes.values()]);
    const awaitedIds = this.#listAwaitedBrokers();
    this.#lastBusyMs = this.#world.clock.nowMs();
    for (const [backlog, wait] of this.#waits) {
      // The records of its own broker always count. Otherwise a consumer could starve a partition
      // unnoticed, by keeping that broker busy with requests for the others.
      for (const { leaderId, recordBytes } of records) {
        const isExcused = leaderId !== backlog.leaderId && awaitedIds.includes(backlog.leaderId);
        if (!isExcused) wait.bytes += recordBytes;
      }
      const maxBytes = fetchMaxBytes + 2 * (allTurnsBytes - this.#turnBytes.get(backlog)!);
      if (wait.bytes <= maxBytes) continue;
      this.#waits.delete(backlog);
      this.#world.reportProblem(
        `${backlog} misses its turn at ${process.name}: since ${wait.sinceMs} ms the others ` +
          `have delivered ${formatBytes(wait.bytes)}, and the limit is ${formatBytes(maxBytes)}`,
      );
    }
  }

  check(): void {
    const { process, assigned, slowBrokerId } = this.#member;
    const nowMs = this.#world.clock.nowMs();
    if ([...assigned].some(({ runningCount }) => runningCount > 0)) this.#lastBusyMs = nowMs;
    for (const [backlog, { sinceMs }] of this.#waits) {
      const idleMs = nowMs - Math.max(sinceMs, this.#lastBusyMs);
      if (idleMs <= MAX_IDLE_MS || backlog.leaderId === slowBrokerId) continue;
      return this.#world.reportProblem(
        `${backlog} is held back at ${process.name}: its broker is quick and has records, but no ` +
          `handler has run for ${idleMs} ms`,
      );
    }
  }

  /** Returns the IDs of the brokers that owe the member a connection or a response. */
  #listAwaitedBrokers(): number[] {
    const addresses = this.#member.process.network.listOpenSockets()
      .filter(({ hasOpened, isAwaitingResponse }) => !hasOpened || isAwaitingResponse)
      .map(({ listener }) => listener.address);
    return this.#world.cluster.brokers
      .filter(({ host, port }) => addresses.includes(`${host}:${port}`))
      .map(({ node }) => node.nodeId);
  }
}
