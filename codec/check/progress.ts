// Watches a group until its lag can be judged, and judges its offsets and its members.

import { quoteName } from "../analysis/text/strings.ts";
import { formatCount } from "../capture/format.ts";
import { describeMembers, findCommitted } from "../client/admin/groups.ts";
import type { LedPartition } from "../client/admin/offsets.ts";
import { formatPartition } from "../client/cluster/partitions.ts";
import { toClientError } from "../client/errors/causes.ts";
import { ClientError, isTransient } from "../client/errors/client_error.ts";
import { hasDefaultReset, RESET_ADVICE } from "../client/share_consumer/group_start.ts";
import { CoordinatorType, IsolationLevel, OffsetSpec } from "../protocol/enums.ts";
import { formatList } from "../protocol/format_list.ts";
import { escapeControls } from "../protocol/wire/escape.ts";
import { adviseOnStart } from "./groups.ts";
import { checkLag, getCommitLimitMs, getMaxWaitMs, listAwaited, listBacklogs } from "./lag.ts";
import { describeClients } from "./members.ts";
import { OffsetReader } from "./offsets.ts";
import {
  describeMember,
  findAssigned,
  formatLag,
  formatSeconds,
  getLag,
  getSpanMs,
  isStable,
  listNames,
  MARKER,
  type Sample,
} from "./samples.ts";
import { type Session, WATCH_MS } from "./session.ts";

/** How long a group may be without a coordinator, while that moves to another broker. */
const FAILOVER_MS = 3_000;
/** A shorter wait for a commit is not worth a message. */
const MIN_WAIT_MS = 2_000;

/**
 * Watches a group and checks its progress. It stops early once every partition is at its `goal`.
 */
export async function checkProgress(
  session: Session,
  groupId: string,
  partitions: readonly LedPartition[],
): Promise<void> {
  const { settings } = session;
  const names = partitions.map(formatPartition);
  const offsets = new OffsetReader(session, `The lag of group ${quoteName(groupId)}`, partitions);
  const starts = await offsets.read(OffsetSpec.EARLIEST);
  const goals = await offsets.read(OffsetSpec.LATEST, IsolationLevel.READ_COMMITTED);
  let samples: Sample[] = [];
  /** Takes a sample of the group, and returns whether there is nothing left to watch. */
  const addSample = async () => {
    const { group, stored } = await readGroup(session, groupId);
    const ends = await offsets.read(OffsetSpec.LATEST);
    const partitions = names.filter((name) => ends.has(name)).map((name) => {
      const end = ends.get(name)!;
      const { shareLag, committed } = stored.get(name) ?? {};
      // A share group counts as having committed as many records as it has finished.
      const offset = shareLag === undefined ? committed : end - shareLag;
      return { name, start: starts.get(name)!, goal: goals.get(name)!, committed: offset, end };
    });
    if (partitions.length !== samples[0]?.partitions.length) {
      samples = samples.map((sample) => (
        { ...sample, partitions: sample.partitions.filter(({ name }) => ends.has(name)) }
      ));
    }
    const sample = { ...group, atMs: settings.clock.nowMs(), partitions, names };
    samples.push(sample);
    return group.members.length === 0 || isStable(group) && listBacklogs([sample]).length === 0;
  };

  // Extend the deadline, so that slow earlier steps do not shorten the watch.
  session.extendDeadline(WATCH_MS);
  await session.watch(WATCH_MS, addSample);
  checkOffsets(session, samples[0]!);
  const isSkipping = await session.attempt(
    `Where group ${quoteName(groupId)} starts`,
    () => checkStartOffsets(session, samples[0]!),
  );
  // Wait for no commits after an error, such as a broker that is down: report it at once. Nor will
  // a share group commit the records that it has skipped.
  const listNeeded = () =>
    session.hasError || isSkipping || samples.at(-1)!.members.length === 0 || isRebalancing(samples)
      ? []
      : listAwaited(settings, samples.filter(isStable));
  const awaited = listNeeded();
  const maxWaitMs = getMaxWaitMs(settings);
  if (awaited.length > 0) session.extendDeadline(maxWaitMs);
  if (awaited.length > 0 && session.hasTimeFor(MIN_WAIT_MS)) {
    settings.onWait?.(escapeControls(
      `Group ${quoteName(groupId)} has ${formatLag(samples.at(-1)!)}, and may only commit ` +
        `rarely. Waiting for its commits in ${listNames(awaited)}, up to ` +
        `${formatSeconds(getCommitLimitMs(settings))} for each.`,
    ));
    await session.watch(maxWaitMs, async () => await addSample() || listNeeded().length === 0);
  }
  const canProgress = checkMembers(session, samples) && samples[0]!.partitions.length > 0;
  if (canProgress) await checkLag(session, samples.filter(isStable), offsets);
}

/** Returns the members and the committed offsets. It follows a coordinator that moves. */
async function readGroup(session: Session, groupId: string) {
  const read = async () => {
    const group = await describeMembers(session, groupId);
    const offsets = await findCommitted(session, group);
    return { group, stored: new Map(offsets.map((it) => [formatPartition(it), it])) };
  };
  let result = await read().catch(toClientError);
  await session.watch(FAILOVER_MS, async () => {
    if (!isTransient(result)) return true;
    await session.findCoordinator(CoordinatorType.GROUP, groupId);
    result = await read().catch(toClientError);
    return !isTransient(result);
  });
  if (result instanceof ClientError) throw result;
  return result;
}

function isRebalancing(samples: readonly Sample[]): boolean {
  return !isStable(samples.at(-1)!) && samples.filter(isStable).length < samples.length / 2;
}

function checkOffsets(session: Session, { groupId, partitions }: Sample): void {
  const passed = partitions.filter(({ start, committed = start }) => committed + MARKER < start);
  if (passed[0]) {
    const { name, committed, start } = passed[0];
    session.report({
      kind: "skipped-records",
      severity: "error",
      title: `Retention has passed the offsets of group ${quoteName(groupId)} in ` +
        listNames(passed),
      detail: `It has committed ${committed} in ${name}, whose log now starts at ${start}. The ` +
        "records between were deleted unread. A consumer receives OFFSET_OUT_OF_RANGE.",
      advice: "Reset the offsets to the start, because auto.offset.reset=latest would skip the " +
        "remaining records too. Increase the topic's retention.ms or retention.bytes.",
    });
  }
  const ahead = partitions.filter(({ committed = 0n, end }) => committed > end);
  if (ahead[0]) {
    const { name, committed, end } = ahead[0];
    session.report({
      kind: "lost-records",
      severity: "error",
      title: `The offsets of group ${quoteName(groupId)} are beyond the end of ${listNames(ahead)}`,
      detail: `It has committed ${committed} in ${name}, which ends at ${end}. The topic was ` +
        "recreated or truncated, or the offset comes from another cluster.",
      advice: "Stop the consumers, and reset the group's offsets. Otherwise it can skip records.",
    });
  }
}

/** Returns whether a share group skips records that nobody has chosen to skip. */
async function checkStartOffsets(session: Session, sample: Sample): Promise<boolean> {
  const { groupId, type, members, partitions } = sample;
  const assigned = findAssigned(members);
  const unstarted = partitions.filter((it) => assigned.has(it.name) && it.committed === undefined);
  if (type !== "share" || unstarted.length === 0) return false;
  if (!await hasDefaultReset(session, groupId)) return false;
  session.report({
    kind: "skipped-records",
    severity: "warning",
    title: `Share group ${quoteName(groupId)} has no start offset in ${listNames(unstarted)}`,
    detail: "It skips the records that were sent before its first fetch. Until it has finished a " +
      "record there, it also skips those that are sent while no consumer is running.",
    advice: RESET_ADVICE,
  });
  return true;
}

/** Returns whether the group has members that could have made progress. */
function checkMembers(session: Session, samples: readonly Sample[]): boolean {
  const last = samples.at(-1)!;
  const { groupId, partitions, names } = last;
  const lag = formatLag(last);
  if (last.members.length === 0) {
    const title = `Group ${quoteName(groupId)} has no members, and ${lag}`;
    const isNew = partitions.every(({ committed }) => committed === undefined);
    if (partitions.length === 0) {
      session.skip(`Group ${quoteName(groupId)}`, "unknown", `it has no members, and ${lag}`);
    } else if (partitions.every((it) => getLag(it) <= MARKER)) session.pass(title);
    else {
      session.report({
        kind: "stuck-consumer",
        severity: "warning",
        title,
        detail: isNew
          ? `It has committed no offset in ${listNames(partitions)}.`
          : "No consumer is running, unless it assigns partitions to itself.",
        advice: isNew
          ? adviseOnStart(last)
          : "Start the consumers. Their log shows why they stopped.",
      });
    }
    return false;
  }
  if (isRebalancing(samples)) {
    session.report({
      kind: "slow-rebalance",
      severity: "warning",
      title: `Group ${quoteName(groupId)} is rebalancing, and has ${lag}`,
      detail: `It has ${formatCount(last.members.length, "member")}, and was not stable for most ` +
        `of ${formatSeconds(getSpanMs(samples))}. Its state is ${last.state}.` +
        describeClients(last.members),
      advice: "A rebalance waits for a member that has crashed or is busy. Look for consumers " +
        "that keep restarting, and for handlers that take longer than max.poll.interval.ms.",
    });
    return false;
  }
  const { members } = samples.filter(isStable).at(-1)!;
  const unreadable = members.filter((it) => it.isUnreadable).map(describeMember);
  if (unreadable.length > 0) {
    const problem = `the subscription or assignment of ${formatList(unreadable)} is unreadable`;
    session.skip(`The progress of group ${quoteName(groupId)}`, "undecided", problem);
    return false;
  }
  const assigned = findAssigned(members);
  const unassigned = names.filter((name) => !assigned.has(name));
  const idle = members.filter((it) => it.partitions.length === 0);
  const size = formatCount(members.length, "member");
  const clients = describeClients(members);
  if (unassigned.length > 0) {
    const subscriptions = [
      ...new Set(members.map((it) => `[${formatList(it.topics.map(quoteName))}]`)),
    ];
    const differ = subscriptions.length > 1;
    session.report({
      kind: "uneven-assignment",
      severity: "warning",
      title: `No member of group ${quoteName(groupId)} reads ${formatList(unassigned)}` +
        (differ ? ", and its members subscribe to different topics" : ""),
      detail: `It has ${size}, with subscriptions to ${formatList(subscriptions)}.${clients}`,
      advice: differ
        ? "Some clients assign only the topics of the group's leader. Give each application its " +
          "own group.id."
        : last.type === "share"
        ? "Check the consumers' topics. A member that was killed stays until its session expires. " +
          "A share group gets no partitions on a cluster with fewer brokers than " +
          "share.coordinator.state.topic.replication.factor."
        : "Check the consumers' topics. They notice new partitions only after metadata.max.age.ms.",
    });
  } else if (idle.length > 0) {
    session.report({
      kind: "uneven-assignment",
      severity: "warning",
      title: `Group ${quoteName(groupId)} has ${size} for ` +
        `${formatCount(assigned.size, "partition")}, and ${idle.length} without a partition`,
      detail: "Each partition goes to one member, so no records reach " +
        `${formatList(idle.map(describeMember))}.${clients}`,
      advice: "If they are different applications that should each receive every record, give " +
        "each a group.id of its own. To use more consumers of one application, add partitions.",
    });
  } else {
    const title = `Group ${quoteName(groupId)} is stable with ${size}, ` +
      "and every partition is assigned";
    session.pass(clients ? `${title}.${clients}` : title);
  }
  return true;
}
