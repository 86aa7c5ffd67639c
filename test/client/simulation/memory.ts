// A consumer works on many partitions at once, and each has batches of about 1 MB. One batch of
// each partition can take more than `fetchMaxBytes`. Even so:
//
// - No batch is downloaded twice, unless its partition has sought or been assigned again. Near the
//   ceiling of four times `fetchMaxBytes`, a partition that has long been blocked may lose its
//   buffer.
// - If those batches take less than half of the ceiling, no handler stays idle, and nothing warns.
// - A live topic keeps up. That does not hold for every workload, so these stay within the limits
//   that `live_topic.ts` describes.

import { FetchServer } from "../../../codec/protocol/messages/fetch.ts";
import { sum } from "../../support/lists.ts";
import {
  type Backlog,
  COMPRESSION_RATIO,
  DEFAULT_FETCH_MAX_BYTES,
  MAX_BATCH_WAIT_MS,
  type Member,
  MIB,
  readBacklogs,
  type Rule,
  STEP_MS,
  type Topic,
  type Workload,
} from "./backlogs.ts";
import { FETCH_MAX_WAIT_MS, LiveTopic } from "./live_topic.ts";
import type { World } from "./world.ts";

const DURATION_MS = 60_000;
/** How many batches of each partition the handlers get through in that time. */
const HANDLED_BATCHES = 2.5;
const BATCH_LENGTH = 20;
/** All handlers together need this long for one record of each partition. */
const ROUND_MS = DURATION_MS / HANDLED_BATCHES / BATCH_LENGTH;
/** Most runs have a tenth of the default sizes, which takes less time. */
const SCALED_TURN_BYTES = 100_000;
/** How long a partition must have had no delivery before it may lose its buffer. */
const BLOCKED_MS = 5_000;

/** What differs between the runs with long backlogs and those with short ones. */
interface Setup extends Pick<Workload, "options" | "loops" | "concurrencies" | "orderings"> {
  readonly busy: Omit<Topic, "name">;
  readonly live: LiveTopic | undefined;
}

export function runMemory(world: World): Promise<void> {
  const isShort = world.choose("backlogs", ["long", "long", "short"]) === "short";
  const { busy, live, options, ...choices } = (isShort ? chooseShortBacklogs : chooseLongBacklogs)(
    world,
  );
  const { partitionCount, batchBytes, batchLength } = busy;
  const { fetchMaxBytes = DEFAULT_FETCH_MAX_BYTES } = options;
  const fields = world.choose("fields", ["none", "key", "keyAndHeaders"]);
  return readBacklogs(world, {
    topics: [{ name: "busy", ...busy, fields }, ...live ? [live.topic] : []],
    options,
    bytesPerMs: partitionCount * batchBytes / batchLength / ROUND_MS,
    brokerDelaysMs: [0, 0, 200],
    intervalMs: world.random.one([DURATION_MS / 4, DURATION_MS, 4 * DURATION_MS]),
    maxDurationMs: DURATION_MS,
    concurrencies: [4, 8, partitionCount, partitionCount + 4],
    ...choices,
    produce: ([partition]) => live?.produce(partition!),
    createRules: (member) => [
      createDownloadRule(world, member, fetchMaxBytes),
      createIdleRule(world, member, fetchMaxBytes),
      ...live ? [live.createRule(member)] : [],
    ],
  });
}

/** These backlogs outlast the run, and the live topic's burst. */
function chooseLongBacklogs(world: World): Setup {
  const { random } = world;
  const hasLiveTopic = world.choose("liveTopic", ["yes", "no"]) === "yes";
  const isScaled = hasLiveTopic || random.chance(94);
  const turnBytes = isScaled ? SCALED_TURN_BYTES : MIB;
  const turnsInMemory = random.one(hasLiveTopic ? [25, 50, 50] : [8, 25, 50, 50]);
  const fetchMaxBytes = isScaled ? turnsInMemory * turnBytes : DEFAULT_FETCH_MAX_BYTES;
  const partitionCount = random.one(isScaled ? [16, 32, 60, 60, 90] : [32]);
  const codec = world.choose("codec", ["none", "lz4"]);
  const batchBytes = getBatchBytes(turnBytes, codec);
  const live = hasLiveTopic
    ? new LiveTopic(world, "heavy", { fetchMaxBytes, turnBytes, roundMs: ROUND_MS })
    : undefined;
  const backlogBytes = 2 * HANDLED_BATCHES * batchBytes + (live ? live.burstBytes + turnBytes : 0);
  const lengths = { backlogBytes, maxBacklogBytes: backlogBytes + 2 * batchBytes };
  return {
    busy: { partitionCount, codec, batchBytes, batchLength: BATCH_LENGTH, ...lengths },
    live,
    options: isScaled ? { fetchMaxBytes, maxPartitionFetchBytes: turnBytes } : {},
    // `forEachBatch` takes only ten records of the live topic in each round, which is too few.
    loops: [
      "records",
      "forEach",
      "forEach",
      "forEach",
      "pausing",
      live ? "forEach" : "forEachBatch",
    ],
  };
}

/**
 * These backlogs have one to four batches. They are so near the ends of their logs that the consumer
 * treats some as live, and they compete for the memory that it keeps for the live topic.
 */
function chooseShortBacklogs(world: World): Setup {
  const { random } = world;
  const turnBytes = SCALED_TURN_BYTES;
  // With 20 turns, one batch of each partition reaches the ceiling. Only runs with a handler for
  // each partition have so little memory. In others the live topic could wait, and a plain loop
  // could exceed the limit in `backlogs.ts`. So those get 50 turns, as by default.
  const turnsInMemory = world.choose("turnsInMemory", [20, 50]);
  const fetchMaxBytes = turnsInMemory * turnBytes;
  // With 20 turns, the batches of 120 handlers could fill even the live partitions' memory.
  const partitionCount = random.one(turnsInMemory === 20 ? [90, 100, 100] : [90, 120, 120]);
  const codec = world.choose("codec", ["none", "lz4", "lz4", "lz4"]);
  const batchBytes = getBatchBytes(turnBytes, codec);
  // With 20 records in a batch, backlogs end during the run. With 100, a decoded batch stays in
  // memory for the whole run, so a live topic that has to wait for space misses its deadline.
  const batchLength = world.choose("batchLength", [BATCH_LENGTH, 100, 100]);
  const backlogBytes = random.one([1, 2]) * batchBytes;
  const lengths = { backlogBytes, maxBacklogBytes: backlogBytes + 2 * batchBytes };
  return {
    busy: { partitionCount, codec, batchBytes, batchLength, ...lengths },
    live: new LiveTopic(world, "light", { fetchMaxBytes, turnBytes, roundMs: ROUND_MS }),
    options: { fetchMaxBytes, maxPartitionFetchBytes: turnBytes },
    loops: ["records", "forEach", "forEach", "pausing"],
    ...turnsInMemory === 20 && {
      loops: ["forEach", "forEach", "forEach", "pausing"],
      concurrencies: [partitionCount, partitionCount + 4],
      orderings: ["partition"],
    },
  };
}

/** Returns the stored size of a batch that takes almost a turn when it is decompressed. */
function getBatchBytes(turnBytes: number, codec: Topic["codec"]): number {
  return 0.95 * turnBytes / (codec === "lz4" ? COMPRESSION_RATIO : 1);
}

/** Counts only whole batches, because a broker can cut the last batch of a response. */
function createDownloadRule(world: World, member: Member, fetchMaxBytes: number): Rule {
  const { clock, cluster } = world;
  const { name } = member.process;
  const downloads = new Map<Backlog, {
    /** The index of the batch after the last that a broker has returned. */
    nextBatch: number;
    /** How often the consumer may still go back to an earlier batch. */
    rewinds: number;
    deliveredMs: number;
  }>();

  const handleRecords = (backlog: Backlog, offset: number, bytes: number) => {
    const download = downloads.get(backlog)!;
    const first = Math.floor(offset / backlog.topic.batchLength);
    const count = backlog.countBatches(first, bytes);
    if (count === 0) return;
    if (first < download.nextBatch && --download.rewinds < 0) {
      world.reportProblem(`${name} downloads a batch twice: ${backlog}@${offset}`);
    }
    download.nextBatch = first + count;
  };
  for (const broker of cluster.brokers) {
    broker.on(FetchServer, (request, context) => {
      const response = context.next(request);
      if (context.clientId !== name) return response;
      for (const backlog of downloads.keys()) {
        const { topic, partition } = backlog.place;
        const i = request.topics.findIndex((it) => it.topicId === cluster.topic(topic)?.topicId);
        const j = request.topics[i]?.partitions.findIndex((it) => it.partition === partition) ?? -1;
        const records = response?.responses?.[i]?.partitions?.[j]?.records;
        if (!records) continue;
        handleRecords(
          backlog,
          Number(request.topics[i]!.partitions[j]!.fetchOffset),
          records.length,
        );
      }
      return response;
    });
  }

  return {
    handleStart(backlog) {
      const download = downloads.get(backlog);
      if (download) download.rewinds++;
      else downloads.set(backlog, { nextBatch: 0, rewinds: 0, deliveredMs: clock.nowMs() });
    },
    handleDelivery(records) {
      for (const backlog of records) downloads.get(backlog)!.deliveredMs = clock.nowMs();
    },
    check() {
      // A buffer may be dropped above 3.5 times the limit, but a check can miss that peak.
      if (member.bufferedBytes < 3 * fetchMaxBytes) return;
      for (const download of downloads.values()) {
        const isBlocked = clock.nowMs() + STEP_MS >= download.deliveredMs + BLOCKED_MS;
        if (isBlocked) download.rewinds = Math.max(download.rewinds, 1);
      }
    },
  };
}

function createIdleRule(world: World, member: Member, fetchMaxBytes: number): Rule {
  const { process, handlers, assigned } = member;
  // A partition can wait for a long poll, a few more Fetch requests, and its batch to fill.
  const maxIdleMs = FETCH_MAX_WAIT_MS + 6 * member.fetchMs + MAX_BATCH_WAIT_MS + 1_000;
  /** The partitions that could deliver to an idle handler, and since when. */
  const waits = new Map<Backlog, number>();
  const everAssigned = new Set<Backlog>();
  return {
    handleStart(backlog) {
      everAssigned.add(backlog);
      waits.delete(backlog);
    },
    handleChange(backlog) {
      if (!member.mayDeliver(backlog)) waits.delete(backlog);
    },
    check() {
      const nowMs = world.clock.nowMs();
      if (sum([...everAssigned].map((it) => it.decodedBatchBytes)) > 2 * fetchMaxBytes) return;
      const warning = process.warnings.find((it) => it.includes("fetchMaxBytes"));
      if (warning) return world.reportProblem(`${process.name} warns without need: ${warning}`);
      if (handlers.runningCount >= handlers.count) return waits.clear();
      for (const backlog of assigned) {
        if (member.mayDeliver(backlog) && !waits.has(backlog)) waits.set(backlog, nowMs);
      }
      // A partition that is about to be revoked stops, and waits for the running handlers.
      const rebalanceMs = world.seen.has("action:rebalance") ? handlers.longestMs : 0;
      for (const [backlog, sinceMs] of waits) {
        if (nowMs - sinceMs <= maxIdleMs + rebalanceMs) continue;
        return world.reportProblem(
          `${process.name} leaves a handler idle: ${backlog} could deliver since ${sinceMs} ms`,
        );
      }
    },
  };
}
