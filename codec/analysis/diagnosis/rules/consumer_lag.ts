// A consumer makes progress, but less than the producers, so that its lag keeps growing.
//
// Lag rises between any two commits, so it is measured at the commits. A consumer that commits too
// seldom for that is measured at its fetches.

import { formatNumber } from "../../../capture/format.ts";
import { groupBy } from "../../../protocol/group_by.ts";
import type { GroupGeneration } from "../../groups/types.ts";
import type { OffsetChange, Progress } from "../../offsets/types.ts";
import { formatName } from "../../text/strings.ts";
import { Evidence, type Moment, Names, Table } from "../evidence.ts";
import { findGrowth, type Growth, MIN_SAMPLES, type Sample, Series } from "../growth.ts";
import type { Observations, Report, Rule } from "../rule.ts";
import { formatConsumer, formatDuration, formatPartition, joinSentences } from "../wording.ts";

const MAX_PARTITIONS = 10_000;

interface PartitionGrowth extends Growth {
  readonly progress: Progress;
}

export class ConsumerLag implements Rule {
  readonly #observations: Observations;
  readonly #series: Table<Progress, Record<"commit" | "fetch", Series>>;

  constructor(observations: Observations) {
    this.#observations = observations;
    this.#series = new Table(observations.budget, MAX_PARTITIONS);
  }

  onOffsets(change: OffsetChange, { id, time }: Moment): void {
    if (change.type !== "commit" && change.type !== "fetch") return;
    const { progress } = change;
    const { endOffset, lastStableOffset } = progress.log;
    const end = (progress.readsCommitted ? lastStableOffset : undefined) ?? endOffset;
    if (end === undefined) return;
    const offset = change.type === "commit" ? change.to : progress.position!;
    const lag = Math.max(0, end - offset);
    // In a large cluster, the rest of the table is for the partitions that have any lag.
    if (lag === 0 && this.#series.size >= MAX_PARTITIONS / 2 && !this.#series.has(progress)) return;
    const create = () => ({ commit: new Series(), fetch: new Series() });
    this.#series.getOrAdd(progress, create)[change.type].add({ id, time, end, lag });
  }

  read(): Report[] {
    const growths = [...this.#series].flatMap(([progress, { commit, fetch }]) => {
      const growth = findGrowth((commit.samples.length >= MIN_SAMPLES ? commit : fetch).samples);
      return growth ? { ...growth, progress } : [];
    });
    const generations = new Map<string | undefined, GroupGeneration | undefined>(
      this.#observations.groups.read().map((group) => [group.groupId, group.generations.at(-1)]),
    );
    return [...groupBy(growths, ({ progress }) => formatConsumer(progress))].map(([name, all]) =>
      this.#describe(name, all, findRemedy(generations.get(all[0]!.progress.group)))
    );
  }

  #describe(consumer: string, growths: readonly PartitionGrowth[], remedy: string): Report {
    const sum = (read: (growth: Growth) => number) =>
      growths.reduce((total, growth) => total + read(growth), 0);
    const formatRate = (read: (sample: Sample) => number) => {
      const rate = sum(({ first, peak }) => (read(peak) - read(first)) / (peak.time - first.time));
      return rate < 1 ? rate.toFixed(2) : formatNumber(Math.round(rate));
    };
    const evidence = new Evidence(growths.flatMap(({ first, peak }) => [first, peak]));
    const partitions = new Names(growths.map(({ progress }) => formatPartition(progress.log)));
    const clients = new Names(growths.map(({ progress }) => formatName(progress.clientId ?? "")));
    const { group, log } = growths[0]!.progress;
    const all = this.#observations.cluster.getPartitions(formatName(log.topic))?.size ?? 0;
    return {
      kind: "consumer-lag",
      severity: "warning",
      title: joinSentences(`${consumer} is falling behind on ${partitions}`),
      detail: joinSentences(
        `The lag grew from ${formatNumber(sum(({ first }) => first.lag))} to ` +
          `${formatNumber(sum(({ peak }) => peak.lag))} in ${formatDuration(evidence.duration)}.`,
        `${clients.after("client")} consumed ${formatRate(({ end, lag }) => end - lag)} records ` +
          `per second, while ${formatRate(({ end }) => end)} were produced.`,
        all > growths.length && "The capture shows no such growth on the topic's other partitions.",
      ),
      advice: `Make the handler faster, or ${remedy}. If each fetch returns little, raise ` +
        "max.partition.fetch.bytes.",
      ...evidence.read(),
      explains: [`lag ${formatName(group ?? "")}`],
      symptomOf: [
        "brokers",
        `group ${formatName(group ?? "")}`,
        `restarts ${formatName(group ?? "")}`,
        `stall ${formatName(group ?? "")}`,
        ...clients.toSubjects("client"),
      ],
    };
  }
}

/** Returns what would spread the work, given the group's latest assignment. */
function findRemedy(generation: GroupGeneration | undefined): string {
  const shares = (generation?.members ?? [])
    .map(({ assignment }) =>
      assignment?.flatMap(({ partitions }) => partitions).length ?? Infinity
    );
  if (shares.length > 0 && shares.every((share) => share <= 1)) {
    return "add partitions, because each has its own consumer";
  }
  return shares.includes(0)
    ? "use the roundrobin or a sticky assignor, because some members have no partition"
    : "add consumers";
}
