// A consumer is stuck or falls behind, although every request succeeds.
//
// A group passes only if it keeps up on every partition of its topics, because a partition on which
// it is stuck can have no traffic at all. `kafka-wire check` can measure what a capture cannot.

import { formatCount } from "../../../capture/format.ts";
import { groupBy } from "../../../protocol/group_by.ts";
import { getGroup } from "../../offsets/offset_tracker.ts";
import type { OffsetChange, Progress } from "../../offsets/types.ts";
import { formatName, isTopicId } from "../../text/strings.ts";
import { mergeEvidence, type Moment, Names } from "../../traffic/evidence.ts";
import { formatClientCommand, formatRecordsCommand } from "../advice.ts";
import { PartitionHistory, type Problem } from "../partition_history.ts";
import { conclude, type Link, MIN_TREND_SECONDS, type Report, type Result, Rule } from "../rule.ts";
import { formatConsumer, formatPartition, joinSentences, listExamples } from "../wording.ts";

const SYMPTOMS: Readonly<Record<Problem["symptom"], readonly [title: string, advice: string]>> = {
  loops: [
    "makes no progress on",
    "The application probably fails on the record at that offset, or soon after it, and starts " +
    "over. Look for the error in its log, and handle or skip the record. If nothing fails, check " +
    "enable.auto.commit and that the application commits at all.",
  ],
  stalled: [
    "is stuck on",
    "Check whether the application has paused the partition, or its handler is blocked. Look in " +
    "its log for an error on the record at that offset. If only one record is left, check that it " +
    "commits the offset after the one that it has processed.",
  ],
  growing: [
    "is falling behind on",
    "Make the handler faster, or spread the partitions over more members. A member without a " +
    "partition does not help.",
  ],
  uncommitted: [
    "has not committed the records that it received from",
    "Unless the application commits seldom or stores its offsets elsewhere, check " +
    "enable.auto.commit and its calls to commit, and whether its handler is blocked.",
  ],
  stopped: [
    "has stopped before the end of",
    "Unless it was stopped on purpose, or a member on another host has taken over, check whether " +
    "its process has died, and look in its log for an error at that offset.",
  ],
  behind: ["behind on", "Measure whether the lag shrinks. If not, make the handler faster."],
};

type Assessment = [problem: Problem | undefined, obstacle: string | false];

export class ConsumerProgress extends Rule {
  readonly check = "progress";
  readonly #histories = this.createTable<Progress, PartitionHistory>(20_000);

  onOffsets(change: OffsetChange, moment: Required<Moment>): void {
    if (change.type === "log") {
      for (const one of change.log.consumers.values()) {
        this.#histories.get(one)?.add(change, moment);
      }
    } else if (change.type !== "truncation" && !(change.type === "commit" && change.isExternal)) {
      const { progress } = change;
      const create = () => new PartitionHistory(progress, moment);
      this.#histories.getOrAdd(progress, create).add(change, moment);
    }
  }

  read(now: number): Result[] {
    const { offsets, members, groups, cluster } = this.traffic;
    const histories = offsets.listLogs().flatMap(({ consumers }) => [...consumers.values()])
      .flatMap((progress) => this.#histories.get(progress) ?? []);
    const consumers = groupBy(histories, ({ progress }) => formatConsumer(progress));
    const activities = groupBy(members.list(), ({ group }) => `group ${group}`);
    const summaries = groupBy(groups.read(), ({ groupId }) => `group ${formatName(groupId)}`);
    return [...new Set([...consumers.keys(), ...activities.keys()])].flatMap((subject) => {
      const own = cluster.isAmbiguous ? [] : consumers.get(subject) ?? [];
      const requests = (activities.get(subject) ?? []).map(({ last }) => last);
      const [summary] = summaries.get(subject) ?? [];
      const { groupId = own[0]?.progress.group, generations = [], changes = [] } = summary ?? {};
      // The first generation in a capture that starts late is no rebalance.
      const rebalance = changes.length > 0 || generations.length > 1
        ? generations.at(-1)?.event
        : 0;
      const assessments = assess(own, requests, rebalance ?? 0, now);
      const problems = groupBy(assessments.flatMap(([problem]) => problem ?? []), (p) => p.symptom);
      const reports = [...problems.values()].map((similar) => this.#describe(subject, similar));
      if (reports.some(({ severity }) => severity !== "info")) return reports;

      const isPartial = [...groupBy(own, ({ progress }) => formatName(progress.log.topic))]
        .some(([topic, seen]) => !(cluster.getPartitions(topic)?.size! <= seen.length));
      const readers = new Set(own.map(({ progress }) => progress.clientId));
      const idle = new Names(
        requests.flatMap(({ connection }) =>
          readers.has(connection.clientId) ? [] : connection.client
        ),
      );
      const verdict = conclude(
        subject,
        cluster.isAmbiguous && "the capture has several clusters",
        own.length === 0 && "no fetch or commit of it was seen",
        isPartial && !idle.isEmpty && `no fetch or commit of ${idle.after("member")} was seen`,
        assessments.find(([, obstacle]) => obstacle)?.[1],
        isPartial && "good on the partitions that were seen, but there may be others",
      );
      const { connection } = own[0]?.latest ?? requests[0] ?? {};
      const command = formatClientCommand("check", connection, { group: groupId ?? "GROUP" }) ??
        formatClientCommand("check", connection, { group: "GROUP" });
      return [...reports, { ...verdict, command }];
    });
  }

  #describe(subject: string, problems: Problem[]): Report {
    // The partition that stopped first may have stopped the others.
    const [first] = problems.sort((a, b) => a.evidence.start - b.evidence.start) as [Problem];
    const { symptom, history } = first;
    const { severity } = problems.find(({ severity }) => severity !== "info") ?? first;
    const [title] = SYMPTOMS[symptom];
    // A faster handler does not help a partition whose offset does not move at all.
    const isStill = symptom === "growing" && problems.every((p) => p.history.advances.count < 2);
    const [, advice] = SYMPTOMS[isStill ? "stalled" : symptom];
    const lag = formatCount(problems.reduce((sum, { history }) => sum + history.lag, 0), "offset");
    const partitions = new Names(
      problems.map(({ history }) => formatPartition(history.progress.log)),
    );
    const group = formatName(getGroup(history.progress) ?? "");
    const isSlow = symptom === "growing" || symptom === "behind";
    const shown = isSlow || symptom === "uncommitted" ? {} : this.#findRecord(first);
    const links: Link[] = [`restarts ${group}`, "connections"];
    const effects: Link[] = symptom === "loops" ? links : [`${isSlow ? "lag" : "stall"} ${group}`];
    const causes: Link[] = symptom === "loops" ? [] : [...links, `stall ${group}`, "brokers"];
    return {
      kind: isSlow ? "consumer-lag" : "stuck-consumer",
      severity,
      title: joinSentences(
        `${subject} ${symptom === "behind" ? `is at least ${lag} ` : ""}${title} ${partitions}`,
      ),
      detail: joinSentences(
        listExamples(problems.map(({ detail }) => detail), "partition"),
        isTopicId(history.progress.log.topic) &&
          "The capture has the topic's ID, but not its name.",
        history.progress.log.isNameInferred &&
          "Its fetches have only a topic ID, so the name is inferred from the captured commits.",
      ),
      advice: joinSentences(advice, shown.command && "This command prints the record."),
      ...shown,
      evidence: mergeEvidence(problems).cite(shown.record?.event ?? history.latest.id),
      needsEveryMessage: !isSlow && severity !== "info",
      explains: severity === "info" ? [] : effects,
      symptomOf: [`group ${group}`, ...causes],
    };
  }

  /** Returns the record that a consumer has not got past, with a command that prints it. */
  #findRecord({ history, offset }: Problem): Pick<Report, "record" | "command"> {
    const { topic, partition } = history.progress.log;
    const event = history.findDelivery(offset);
    if (event === undefined) {
      const options = { topic, partition, offset, "max-messages": 1 };
      return { command: formatClientCommand("consume", history.latest.connection, options) };
    }
    const command = formatRecordsCommand(this.context.input, event, offset);
    return { record: { event, topic, partition, offset }, command };
  }
}

/**
 * Returns the problem and the obstacle to a pass on each partition of a consumer. `requests` has the
 * latest request of each member, and `rebalance` is the event that began the latest generation.
 */
function assess(
  histories: readonly PartitionHistory[],
  requests: readonly Required<Moment>[],
  rebalance: number,
  now: number,
): Assessment[] {
  const findLatest = (times: number[]) => times.reduce((a, b) => Math.max(a, b), -Infinity);
  return [...groupBy(histories, ({ progress }) => progress.clientId)].flatMap(([clientId, own]) => {
    const lastSeen = findLatest(
      requests.flatMap((r) => r.connection.clientId === clientId ? r.time : []),
    );
    // A slow consumer works through what it has fetched one partition at a time.
    const busyUntil = findLatest(own.map(({ busyUntil }) => busyUntil));
    return own.map((history): Assessment => {
      if (rebalance > history.latest.id) {
        const obstacle = "a rebalance may have moved partitions to another host";
        return [history.findLoop() ?? history.findGrowth(), obstacle];
      }
      const until = Math.max(history.latest.time, lastSeen);
      const stall = until - busyUntil >= MIN_TREND_SECONDS ? history.findStall(until) : undefined;
      const problem = history.findLoop() ?? stall ?? history.findGrowth() ??
        history.findBacklog(until, now);
      return [problem, history.findObstacle(until, now)];
    });
  });
}
