// A topic that the consumer has caught up with comes before the backlogs of others, but the consumer
// does not guarantee that it keeps up. This rule covers two cases in which it does:
//
// - Heavy traffic keeps up, and recovers from a burst, while every backlog has more left than that.
// - Light traffic without a burst keeps up however little the backlogs have left.
//
// In both, the topic has one partition, and its records take no time in a handler. A live topic can
// wait much longer in these cases, so no run has them:
//
// - Many idle partitions receive large batches at once, or more than the handlers can process.
// - Several batches expand enormously when they are decompressed.
// - Short backlogs fill the buffers, because `fetchMaxBytes` is small or very many have a handler.

import type { Backlog, Member, Rule, Topic } from "./backlogs.ts";
import type { World } from "./world.ts";

/** The consumer's default. */
export const FETCH_MAX_WAIT_MS = 500;
/** A handler stays with one partition for this long, and then finishes its record. */
const MAX_BUSY_MS = 100;
/** The topic receives one record in each step, and this many of them make a turn. */
const RECORDS_PER_TURN = { heavy: 60, light: 1_000 };

type Traffic = keyof typeof RECORDS_PER_TURN;

interface Sizes {
  readonly fetchMaxBytes: number;
  /** What a Fetch requests of one partition. */
  readonly turnBytes: number;
  /** How long all handlers together need for one record of each backlog. */
  readonly roundMs: number;
}

export class LiveTopic {
  readonly topic: Topic;
  readonly burstBytes: number;
  readonly #world: World;
  readonly #traffic: Traffic;
  readonly #sizes: Sizes;
  /** When the burst is due, or `Infinity` once it has been written. */
  #burstMs: number;
  /** When each record was written. */
  readonly #writtenMs: number[] = [];

  constructor(world: World, traffic: Traffic, sizes: Sizes) {
    this.#world = world;
    this.#traffic = traffic;
    this.#sizes = sizes;
    // The rule covers bursts that take up to an eighth of `fetchMaxBytes` when decoded.
    const burstPercent = traffic === "heavy" ? world.choose("burstPercent", [0, 5, 9, 9]) : 0;
    this.burstBytes = burstPercent / 100 * sizes.fetchMaxBytes;
    this.#burstMs = 5_000 + world.random.below(15_000);
    this.topic = {
      name: "live",
      partitionCount: 1,
      batchBytes: sizes.turnBytes / RECORDS_PER_TURN[traffic],
      batchLength: 1,
      backlogBytes: 0,
      codec: "none",
      isInstant: true,
    };
  }

  produce(partition: Backlog): void {
    const nowMs = this.#world.clock.nowMs();
    // Until then, the consumer may not have seen that the topic is empty.
    if (nowMs < 3_000) return;
    let count = 1;
    if (nowMs >= this.#burstMs) {
      count += Math.floor(this.burstBytes / partition.batchBytes);
      this.#burstMs = Infinity;
    }
    for (let i = 0; i < count; i++) {
      partition.appendBatch();
      this.#writtenMs.push(nowMs);
    }
  }

  createRule(member: Member): Rule {
    const world = this.#world;
    /** The topic's partition, if it has caught up since it was last assigned, sought or paused. */
    let live: Backlog | undefined;
    const minBacklogBytes = this.burstBytes + this.#sizes.turnBytes;
    const hasEnoughLeft = (it: Backlog) =>
      (it.endOffset - it.position) * it.recordBytes > minBacklogBytes;
    return {
      handleStart: (backlog) => {
        if (backlog === live) live = undefined;
      },
      handleChange: (backlog) => {
        if (backlog.topic.name !== this.topic.name) return;
        if (!member.assigned.has(backlog) || member.isPaused(backlog)) live = undefined;
        else if (!backlog.hasRecords) live = backlog;
      },
      check: () => {
        const backlogs = [...member.assigned].filter((it) => it !== live);
        if (!live?.hasRecords) return;
        // The partitions that are nearest to their ends come first, and may be backlogs.
        if (this.#traffic === "heavy" && !backlogs.every(hasEnoughLeft)) return;
        const lagMs = world.clock.nowMs() - this.#writtenMs[live.position]!;
        const maxLagMs = this.#getMaxLagMs(member, backlogs.length);
        if (lagMs <= maxLagMs) return;
        world.reportProblem(
          `${live} stays behind at ${member.process.name}: offset ${live.position} has waited ` +
            `for ${lagMs} ms, and the limit is ${maxLagMs} ms`,
        );
      },
    };
  }

  /**
   * Each turn of a burst can wait for the Fetch that is in flight, for its own, for a free handler,
   * and for each backlog to be served once. One more turn is for the records before the burst, and
   * another for a response that the backlogs have almost filled.
   */
  #getMaxLagMs({ fetchMs, handlers }: Member, backlogCount: number): number {
    const { turnBytes, roundMs } = this.#sizes;
    const handlerWaitMs = handlers.longestMs + roundMs +
      Math.ceil(backlogCount / handlers.count) * MAX_BUSY_MS;
    const turnCount = Math.ceil(this.burstBytes / turnBytes) + 2;
    return turnCount * (FETCH_MAX_WAIT_MS + 2 * fetchMs + handlerWaitMs);
  }
}
