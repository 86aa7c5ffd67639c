// Text about pods, audit issues and reassignments. The inspector shows some of it too.

import { formatFirst, formatRange, formatString } from "../../../analysis/text/strings.ts";
import { formatTable } from "../../../analysis/text/table.ts";
import { formatCount, formatNumber } from "../../../capture/format.ts";
import type {
  PodCluster,
  PodDescription,
  PodFinding,
  ReassignmentPlan,
} from "../../../proposals/pods/mod.ts";

/** The values of `canary.partition.interval` (0 disables canaries) and `canary.pod.name`. */
export interface Canaries {
  readonly interval: number;
  readonly pod: string;
}

const MAX_LISTED = 8;
const MAX_LISTED_ISSUES = 20;
const POD_ADVICE =
  "Give each broker its pod with --pod NAME=IDS, and name another canary pod with --canary-name.";
const POD_HEADINGS = "Pod,brokers,fenced,racks,leaders,per broker,replicas,per broker".split(",");

/** What each issue code means, in the order in which reports list them. */
const ISSUE_DESCRIPTIONS: Readonly<Record<PodFinding["code"], string>> = {
  POD_UNKNOWN: "the pods of these brokers are uncertain, so other issues may be wrong",
  DEAD_RULE: "the pod has no active broker, so its placement rule was not checked",
  OVERLAP: "two placement rules apply to the same partition",
  LEAK: "canary partition with replicas outside the canary pod",
  SPILL: "regular partition with replicas in the canary pod",
  UNDERSIZED: "fewer active brokers than the replication factor",
  LEADER_OUTSIDE: "canary partition led from outside its pod despite an in-sync replica inside",
  UNLABELLED: "replicas on brokers without a pod, so isolation is incomplete",
  RACK_NARROW: "the pod spans fewer racks than the rest of the cluster",
  SKEW: "leaders or replicas are unevenly distributed over the pod's brokers",
  MIXED_CASE: "pod names differ only in case or whitespace",
  NO_CANARY: "topic has too few partitions to have a canary",
};

/** Returns the size of a cluster, such as `4 brokers in 2 pods, 1 topic, 4 partitions`. */
export function formatClusterHeading(
  { clusterId, brokers, topics }: PodCluster & { readonly clusterId: string | null },
  pods: readonly PodDescription[],
  includeId: boolean,
): string {
  const podCount = pods.filter(({ pod }) => pod !== null).length;
  const inPods = podCount === 0 ? "without pods" : `in ${formatCount(podCount, "pod")}`;
  const partitions = topics.reduce((sum, { partitions }) => sum + partitions.length, 0);
  return [
    ...includeId ? [`cluster ${clusterId === null ? "unknown" : formatString(clusterId)}`] : [],
    `${formatCount(brokers.length, "broker")} ${inPods}`,
    formatCount(topics.length, "topic"),
    formatCount(partitions, "partition"),
  ].join(", ");
}

/** Returns the lines of a table with one row for each pod. */
export function formatPodTable(pods: readonly PodDescription[]): string[] {
  return formatTable(pods.map(formatPodRow), "llllrlrl", POD_HEADINGS);
}

function formatPodRow(description: PodDescription): string[] {
  const { pod, brokers, fenced, racks, leaders, replicas } = description;
  const formatName = (name: string | null) => name === null ? "(none)" : formatString(name);
  return [
    formatName(pod),
    formatBrokerIds(brokers),
    formatBrokerIds(fenced),
    formatFirst(racks.map(formatName), MAX_LISTED),
    formatNumber(leaders),
    formatSpread(description.leaderSpread),
    formatNumber(replicas),
    formatSpread(description.replicaSpread),
  ];
}

function formatSpread({ min, max }: PodDescription["leaderSpread"]): string {
  if (max === 0) return "";
  return min === max ? formatNumber(max) : `${formatNumber(min)} to ${formatNumber(max)}`;
}

/** Returns sorted broker IDs with consecutive ones as ranges, such as `1, 3-7`. */
export function formatBrokerIds(ids: readonly number[]): string {
  const ranges: [first: number, last: number][] = [];
  for (const id of [...new Set(ids)].sort((a, b) => a - b)) {
    const range = ranges.at(-1);
    if (range?.[1] === id - 1) range[1] = id;
    else ranges.push([id, id]);
  }
  const texts = ranges.map(([first, last]) => formatRange(first, last));
  return formatFirst(texts, MAX_LISTED);
}

/** Returns the lines of an audit, with a section for each code that has issues. */
export function formatAudit(issues: readonly PodFinding[], { interval, pod }: Canaries): string[] {
  const share = interval === 1 ? "all partitions" : `1 in ${formatNumber(interval)} partitions`;
  const result = issues.length === 0 ? "no issues" : formatCount(issues.length, "issue");
  const lines = [`Canary audit (${share}, pod ${formatString(pod)}): ${result}`];
  for (const [code, description] of Object.entries(ISSUE_DESCRIPTIONS)) {
    const group = issues.filter((issue) => issue.code === code);
    if (group.length === 0) continue;
    const { severity } = group[0]!;
    const count = formatCount(group.length, severity === "info" ? "note" : severity);
    const rows = formatTable(group.slice(0, MAX_LISTED_ISSUES).map(formatIssueRow), "ll");
    const omitted = group.length - MAX_LISTED_ISSUES;
    if (omitted > 0) rows.push(`… ${formatNumber(omitted)} more. Use --ndjson to list them all.`);
    const topics = [...new Set(group.flatMap(({ topics = [] }) => topics))];
    const suffix = topics.length > 0 ? ` of ${formatNames(topics)}` : "";
    lines.push("", `${code} (${count}): ${description}${suffix}`, ...rows.map((row) => `  ${row}`));
  }
  // A pod that has brokers is only down.
  const lacksPods = issues.some(({ code, brokers }) =>
    code === "DEAD_RULE" ? brokers.length === 0 : code === "UNLABELLED"
  );
  if (lacksPods) lines.push("", POD_ADVICE);
  return lines;
}

/** Returns the two cells for an issue: the partition, topic or pods, and the brokers. */
function formatIssueRow({ code, topic, partition, brokers, pods, expected }: PodFinding): string[] {
  const subject = topic === undefined
    ? formatNames(pods)
    : formatString(topic) + (partition === undefined ? "" : `-${partition}`);
  const noun = brokers.length === 1 ? "broker" : "brokers";
  const ids = brokers.length === 0 ? "" : `${noun} ${formatBrokerIds(brokers)}`;
  if (code === "UNDERSIZED") return [subject, `${ids || "none"} (needs ${expected})`];
  if (code === "RACK_NARROW") return [subject, `${ids} (other brokers span ${expected} racks)`];
  return [subject, ids];
}

/** Returns why a plan may lack moves, so that an empty one is not taken for a correct placement. */
export function formatPlanGaps(issues: readonly PodFinding[]): string[] {
  const podless = issues.flatMap(({ code, brokers }) => code === "UNLABELLED" ? brokers : []);
  const gaps = podless.length === 0 ? [] : [
    `Replicas stay on the brokers without a pod: ${formatBrokerIds(podless)}. Add --pod for them.`,
  ];
  return gaps.concat(issues.flatMap(({ code, pods, brokers }) => {
    if (code === "DEAD_RULE") {
      const advice = brokers.length === 0 ? ` ${POD_ADVICE}` : "";
      return `Pod ${formatNames(pods)} has no active broker to move canaries to.${advice}`;
    }
    if (code !== "POD_UNKNOWN") return [];
    const ids = formatBrokerIds(brokers);
    return `Moves may be missing, because the pods of these brokers are uncertain: ${ids}`;
  }));
}

/** Returns why there can be no plan while these partitions are being reassigned, if any are. */
export function formatMoving(partitions: readonly string[]): string | undefined {
  if (partitions.length === 0) return undefined;
  return `A reassignment is running for ${formatNames(partitions)}. Plan when it has finished.`;
}

/** Returns how many partitions a plan moves, and how many of them get a replica in each pod. */
export function formatMoves(moves: ReassignmentPlan["moves"], cluster: PodCluster): string {
  if (moves.length === 0) return "The plan contains no moves.";
  const pods = new Map(cluster.brokers.map(({ id, pod }) => [id, pod]));
  const targets = moves.flatMap(({ added }) => [...new Set(added.map((id) => pods.get(id)))]);
  const counts = [...Map.groupBy(targets, (pod) => pod ?? null)].map(([pod, { length }]) =>
    `${formatNumber(length)} to ${pod === null ? "unlabelled brokers" : `pod ${formatString(pod)}`}`
  );
  const total = formatCount(cluster.topics.flatMap((it) => it.partitions).length, "partition");
  return `The plan moves ${formatNumber(moves.length)} of ${total}: ${counts.join(", ")}.`;
}

/** Returns why partitions are left out of a reassignment plan. */
export function formatImpossibleMoves(moves: ReassignmentPlan["impossible"]): string[] {
  const lines = moves.slice(0, MAX_LISTED_ISSUES).map(({ topic, partition, pods, ...why }) => {
    const where = pods.length > 0 ? `in pod ${formatNames(pods)}` : "outside the canary pod";
    const causes = {
      PLACEMENT_OVERLAP: `the placement rules of pods ${formatNames(pods)} overlap`,
      TOO_FEW_BROKERS: `too few active brokers ${where} can take a replica (${why.detail})`,
      TOO_FEW_RACKS:
        `too few racks ${where} (${why.detail}). To move it anyway, add --disable-rack-aware.`,
      BROKER_UNAVAILABLE: why.detail,
    };
    return `Cannot move ${formatString(topic)}-${partition}: ${causes[why.reason]}`;
  });
  const omitted = moves.length - MAX_LISTED_ISSUES;
  if (omitted > 0) lines.push(`${formatCount(omitted, "more partition")} cannot be moved`);
  return lines;
}

function formatNames(names: readonly string[]): string {
  return formatFirst(names.map(formatString), MAX_LISTED);
}
