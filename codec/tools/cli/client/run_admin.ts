// The commands that print what an admin client reads.

import { escapeControls } from "../../../analysis/text/strings.ts";
import { formatTable } from "../../../analysis/text/table.ts";
import { formatCount } from "../../../capture/format.ts";
import { connectAdmin } from "../../../client/admin/admin.ts";
import type { Admin, AdminOptions } from "../../../client/admin/types.ts";
import { formatPartition } from "../../../client/cluster/partitions.ts";
import type { ClusterPartition } from "../../../client/cluster/view.ts";
import { hasErrorCode } from "../../../client/errors/client_error.ts";
import { ErrorCode } from "../../../protocol/catalog/constants.ts";
import { formatList } from "../../../protocol/format_list.ts";
import { groupBy } from "../../../protocol/group_by.ts";
import { type Arguments, describeUnknown } from "../arguments.ts";
import { CliError, ExitStatus } from "../errors.ts";
import type { CliIo } from "../io.ts";
import { formatJsonLine } from "../json_line.ts";
import type { Output } from "../output.ts";
import { readClientOptions } from "./options.ts";
import { Session } from "./session.ts";

/** A result in both formats. */
interface Report {
  readonly json: object;
  readonly lines: readonly string[];
}

const READERS = {
  topic: { list: listTopics, describe: describeTopic },
  group: { list: listGroups, describe: describeGroup },
};

/** Runs `kafka-wire topics` or `kafka-wire groups`, and returns its exit status. */
export async function runQuery(
  kind: keyof typeof READERS,
  args: Arguments,
  io: CliIo,
  output: Output,
): Promise<number> {
  // Kafka's own tools take the name as an option.
  const [name, ...others] = [...args.files, ...args.getAll(kind)];
  if (others.length > 0 || name === "") throw args.usageError(`Name one ${kind}, or none.`);
  const session = new Session(io, output);
  const admin = await session.connect(connectAdmin, readClientOptions(args) as AdminOptions);
  const report = name ? READERS[kind].describe(admin, name) : READERS[kind].list(admin);
  const { json, lines } = await session.explainWaits(report, () => "the brokers to respond")
    .finally(() => admin.close());
  await output.print(args.has("json") ? [formatJsonLine(json)] : lines);
  return ExitStatus.SUCCESS;
}

async function listTopics(admin: Admin): Promise<Report> {
  const topics = await admin.describeTopics();
  const rows = topics.map(({ name, partitions }) => {
    const problems = [...groupBy(partitions, findProblem)].filter(([problem]) => problem)
      .map(([problem, { length }]) => `${length} ${problem}`);
    const replicas = partitions[0]?.replicas.length ?? 0;
    return [escapeControls(name), `${partitions.length}`, `${replicas}`, problems.join(", ")];
  });
  const table = formatTable(rows, "lrrl", ["Topic", "Partitions", "Replicas", "Problems"]);
  return { json: topics, lines: rows.length > 0 ? table : ["There are no topics."] };
}

async function describeTopic(admin: Admin, name: string): Promise<Report> {
  const [topic] = await admin.describeTopics([name]).catch(async (error) => {
    if (!hasErrorCode(error, ErrorCode.UNKNOWN_TOPIC_OR_PARTITION)) throw error;
    throw new CliError(describeUnknown("topic", name, await admin.listTopics()));
  });
  // Only a leader knows the offsets, and the rest matters most when one is missing.
  const hasLeaders = topic!.partitions.every(({ leaderId }) => leaderId >= 0);
  const starts = hasLeaders ? await admin.listOffsets(name, "start") : [];
  const ends = hasLeaders ? await admin.listOffsets(name, "end") : [];
  const partitions = topic!.partitions.map((it, i) => (
    { ...it, start: starts[i]?.offset, end: ends[i]?.offset }
  ));
  const rows = partitions.map((it) => {
    const { partition, leaderId, replicas, isr, start = "", end = "" } = it;
    return [partition, leaderId < 0 ? "-" : leaderId, replicas, isr, start, end, findProblem(it)]
      .map(String);
  });
  const headings = ["Partition", "Leader", "Replicas", "In sync", "Start", "End", "Problem"];
  return { json: { ...topic, partitions }, lines: formatTable(rows, "rrllrrl", headings) };
}

function findProblem({ leaderId, replicas, isr }: ClusterPartition): string {
  return leaderId < 0 ? "offline" : isr.length < replicas.length ? "under-replicated" : "";
}

async function listGroups(admin: Admin): Promise<Report> {
  const groups = await admin.listGroups();
  const rows = groups.map(({ groupId, type, state = "" }) =>
    [groupId, type, state].map(escapeControls)
  );
  const table = formatTable(rows, "lll", ["Group", "Type", "State"]);
  return { json: groups, lines: rows.length > 0 ? table : ["There are no groups."] };
}

async function describeGroup(admin: Admin, groupId: string): Promise<Report> {
  const group = await admin.describeGroup(groupId).catch(async (error) => {
    if (!hasErrorCode(error, ErrorCode.GROUP_ID_NOT_FOUND)) throw error;
    const groupIds = (await admin.listGroups()).map((it) => it.groupId);
    // The brokers also list groups of other types, such as those of Kafka Streams.
    throw groupIds.includes(groupId)
      ? error
      : new CliError(describeUnknown("group", groupId, groupIds));
  });
  const { state, members, offsets } = group;
  const formatMember = ({ groupInstanceId, clientId, host }: typeof members[number]) =>
    `${groupInstanceId ?? clientId} on ${host}`;
  // In a share group, a partition can have several members.
  const owners = groupBy(
    members.flatMap((member) => member.partitions.map((it) => ({ ...it, member }))),
    formatPartition,
  );
  const rows = offsets.map((it) => {
    const { topic, partition, committed = "-", end, lag = "-" } = it;
    const names = owners.get(formatPartition(it))?.map(({ member }) => formatMember(member));
    return [topic, partition, committed, end, lag, formatList(names ?? [])].map(String);
  });
  const headings = ["Topic", "Partition", "Committed", "End", "Lag", "Member"];
  const idle = members.filter(({ partitions }) => partitions.length === 0);
  const lags = offsets.flatMap(({ lag }) => lag ?? []);
  const total = lags.length > 0
    ? `total lag ${lags.reduce((a, b) => a + b)}`
    : "no committed offsets";
  const lines = [
    `${group.type === "share" ? "Share group" : "Group"} ${groupId}: ${state}, ${
      formatCount(members.length, "member")
    }, ${total}`,
    ...rows.length > 0 ? ["", ...formatTable(rows, "lrrrrl", headings)] : [],
    ...idle.length > 0 ? ["", `Without partitions: ${idle.map(formatMember).join(", ")}`] : [],
  ];
  return { json: group, lines: lines.map(escapeControls) };
}
