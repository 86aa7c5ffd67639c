// A consumer works on many partitions at once, and each has batches of about 1 MB. One batch of
// each partition can take more than `fetchMaxBytes`. Even so:
//
// - No batch is downloaded twice, unless its partition has sought or been assigned again. Near the
//   ceiling of four times `fetchMaxBytes`, a partition that has long been blocked may lose its
//   buffer.
// - If those batches take less than half of the ceiling, no handler stays idle, and nothing warns.
// - A live topic keeps up (see `live_topic.ts`).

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
} from "./backlogs.ts";
import { FETCH_MAX_WAIT_MS, LiveTopic } from "./live_topic.ts";
import type { World } from "./world.ts";

const DURATION_MS = 60_000;
/** How many batches of each partition the handlers get through in that time. */
const HANDLED_BATCHES = 2.5;
const BATCH_LENGTH = 20;
/** How long a partition must have had no delivery before it may lose its buffer. */
const BLOCKED_MS = 5_000;

export function runMemory(world: World): Promise<void> {
  const { random } = world;
  const hasLiveTopic = world.choose("liveTopic", ["yes", "no"]) === "yes";
  // Most runs have a tenth of the default sizes, which takes less time.
  const isScaled = hasLiveTopic || random.chance(94);
  const turnBytes = isScaled ? 100_000 : MIB;
  const turnsInMemory = random.one(hasLiveTopic ? [25, 50, 50] : [8, 25, 50, 50]);
  const fetchMaxBytes = isScaled ? turnsInMemory * turnBytes : DEFAULT_FETCH_MAX_BYTES;
  const partitionCount = random.one(isScaled ? [16, 32, 60, 60, 90] : [32]);
  const codec = world.choose("codec", ["none", "lz4"]);
  const batchBytes = 0.95 * turnBytes / (codec === "lz4" ? COMPRESSION_RATIO : 1);
  const bytesPerMs = partitionCount * HANDLED_BATCHES * batchBytes / DURATION_MS;
  // All handlers together need this long for one record of each partition.
  const roundMs = DURATION_MS / HANDLED_BATCHES / BATCH_LENGTH;
  const live = hasLiveTopic
    ? new LiveTopic(world, { fetchMaxBytes, turnBytes, roundMs })
    : undefined;
  // The backlogs have to outlast the live topic's burst.
  const backlogBytes = 2 * HANDLED_BATCHES * batchBytes + (live ? live.burstBytes + turnBytes : 0);
  const backlog = { name: "busy", partitionCount, batchBytes, batchLength: BATCH_LENGTH };
  return readBacklogs(world, {
    topics: [{ ...backlog, backlogBytes, codec }, ...live ? [live.topic] : []],
    options: isScaled ? { fetchMaxBytes, maxPartitionFetchBytes: turnBytes } : {},
    bytesPerMs,
    brokerDelaysMs: [0, 0, 200],
    intervalMs: random.one([DURATION_MS / 4, DURATION_MS, 4 * DURATION_MS]),
    maxDurationMs: DURATION_MS,
    // `forEachBatch` takes only ten records of the live topic in each round, which is too few.
    loops: [
      "records",
      "forEach",
      "forEach",
      "forEach",
      "pausing",
      live ? "forEach" : "forEachBatch",
    ],
    concurrencies: [4, 8, partitionCount, partitionCount + 4],
    produce: ([partition]) => live?.produce(partition!),
    createRules: (member) => [
      createDownloadRule(world, member, fetchMaxBytes),
      createIdleRule(world, member, fetchMaxBytes),
      ...live ? [live.createRule(member)] : [],
    ],
  });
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
    const count = Math.floor(bytes / backlog.batchBytes);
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
