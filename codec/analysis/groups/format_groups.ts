// Describes the history of a group in text, for the CLI's summary and the inspector.

import { formatPartitions } from "../text/outline.ts";
import { escapeControls, formatFirst, formatString } from "../text/strings.ts";
import type { GroupGeneration, GroupSummary, MemberIdentity } from "./types.ts";

const MAX_TOPICS = 4;

/** One line in the history of a group. Its text is escaped. */
interface GroupHistoryEntry extends Pick<GroupGeneration, "event" | "time"> {
  readonly text: string;
  /** For a generation, each member's name and partitions. */
  readonly members: readonly (readonly [name: string, partitions: string])[];
}

/** Returns the generations and membership changes of a group, in capture order. */
export function describeGroupHistory(group: GroupSummary): GroupHistoryEntry[] {
  const nameMember = createMemberNames(group);
  const changes = group.changes.map(({ type, reason, event, time, ...member }) => ({
    event,
    ...(time && { time }),
    text: `${nameMember(member)} ${type === "removed" ? "was removed" : type}` +
      (reason === undefined ? "" : `: ${escapeControls(reason)}`),
    members: [],
  }));
  const noun = group.type === "classic" ? "Generation" : "Epoch";
  const generations = group.generations.map(({ generation, assignor, members, event, time }) => ({
    event,
    ...(time && { time }),
    text: `${noun} ${generation}${assignor === undefined ? "" : ` (${formatString(assignor)})`}`,
    members: members.map((member) => [nameMember(member), formatAssignment(member)] as const)
      .sort(([a], [b]) => a < b ? -1 : 1),
  }));
  // The sort is stable, so a removal stays before the generation that reveals it.
  return [...changes, ...generations].sort((a, b) => a.event - b.event);
}

/**
 * Returns a function that names a member by its instance ID or client ID. If members of one
 * generation share a client ID, it adds the end of the member ID.
 */
function createMemberNames({ generations }: GroupSummary): (member: MemberIdentity) => string {
  const shared = new Set<string | undefined>();
  for (const { members } of generations) {
    const seen = new Set<string | undefined>();
    for (const { clientId } of members) (seen.has(clientId) ? shared : seen).add(clientId);
  }
  return ({ memberId, clientId, instanceId }) => {
    const name = formatString(instanceId ?? clientId ?? memberId);
    const isAmbiguous = instanceId === undefined && clientId !== undefined && shared.has(clientId);
    return isAmbiguous ? `${name} (…${formatString(memberId.slice(-6))})` : name;
  };
}

/** Returns text such as `orders[0-2,5], payments-1`. */
function formatAssignment({ assignment }: GroupGeneration["members"][number]): string {
  if (assignment === undefined) return "assignment not seen or unreadable";
  if (assignment.length === 0) return "no partitions";
  const topics = assignment.map(({ topic, partitions }) => formatPartitions(topic, partitions));
  return formatFirst(topics.sort(), MAX_TOPICS);
}
