// The members of groups over time. The traffic model knows who they were and why they went, and the
// index has the times of their requests.

import type { GroupSummary, MemberIdentity } from "../../../analysis/groups/types.ts";
import { formatName } from "../../../analysis/text/strings.ts";
import type { Traffic } from "../../../analysis/traffic/traffic.ts";
import { limitName } from "../../../capture/kafka/resources.ts";
import { ApiKey } from "../../../protocol/catalog/constants.ts";
import type { MemberMark, Period, Timeline } from "../protocol.ts";
import { ABSENT } from "./columns.ts";
import type { EventIndex } from "./event_index.ts";
import { getListedTime } from "./rows.ts";

const MAX_MEMBERS = 6;
/** About as many marks of one type as can be told apart across the timeline. */
const SLOTS = 400;

/** The time in which one member ID was in use. */
interface Membership extends Period {
  readonly name: string;
  /** The requests, each from when it was sent until the session timeout started again. */
  readonly contacts: readonly (Period & { readonly apiKey: number })[];
  /** The session timeout in seconds. It is unknown without a JoinGroup request. */
  readonly timeout: number | undefined;
  /** The member's departures. With KIP-848 there can be several: it can return with the same ID. */
  readonly exits: readonly MemberMark[];
}

/** Returns the members' lines for a period. */
export function buildMemberLines(
  index: EventIndex,
  traffic: Traffic,
  period: Period,
): Pick<Timeline, "members" | "omittedMembers"> {
  // A member gets a new ID each time it joins. It continues on a free line of its name.
  const byName = new Map<string, Membership[][]>();
  const groups = traffic.groups.read();
  for (const membership of groups.flatMap((group) => listMemberships(index, traffic, group))) {
    const namesakes = byName.get(membership.name) ?? [];
    byName.set(membership.name, namesakes);
    const line = namesakes.find((line) => line.at(-1)!.to <= membership.from);
    if (line) line.push(membership);
    else namesakes.push([membership]);
  }
  const members = [...byName.values()].flat().map((line) => {
    const { name, timeout } = line[0]!;
    const marks = line.flatMap((membership, i) =>
      listMarks(membership, line[i + 1]?.from ?? traffic.now)
    );
    return {
      name: timeout ? `${name}, session timeout ${timeout} s` : name,
      marks: selectVisible(marks, period),
      hasFailed: marks.some(({ type }) => type === "silence" || type === "removed"),
    };
  }).sort((a, b) => Number(b.hasFailed) - Number(a.hasFailed) || a.name.localeCompare(b.name));
  return {
    members: members.slice(0, MAX_MEMBERS),
    omittedMembers: Math.max(0, members.length - MAX_MEMBERS),
  };
}

/** Returns the members whose own requests are in the capture, in the order of their first one. */
function listMemberships(index: EventIndex, traffic: Traffic, group: GroupSummary): Membership[] {
  const { columns } = index;
  const getTime = (row: number) => getListedTime(index, row) ?? 0;
  const identities = new Map<string, MemberIdentity>();
  for (const member of [...group.generations.flatMap(({ members }) => members), ...group.changes]) {
    identities.set(member.memberId, member);
  }
  return [...identities.values()].flatMap(({ memberId, clientId, instanceId }) => {
    const rows = index.requestsByMember.get(limitName(memberId)) ?? [];
    const contacts = rows.map((row) => {
      const [apiKey, endRow] = [columns.apiKey.get(row), columns.waitEndRow.get(row)];
      // No heartbeat is due while the coordinator holds back its response.
      const isWaiting = isJoining(apiKey) && endRow !== ABSENT;
      const to = !isWaiting ? getTime(row) : endRow === row ? traffic.now : getTime(endRow);
      return { apiKey, from: getTime(row), to };
    });
    if (contacts.length === 0) return [];
    const exits = group.changes.flatMap(({ memberId: id, type, event }) => {
      if (id !== memberId || (type !== "left" && type !== "removed")) return [];
      const time = getTime(index.findRow(event));
      return { type, from: time, to: time };
    });
    const timeoutMs = rows.map((row) => columns.sessionTimeoutMs.get(row)).findLast(Boolean);
    const name = formatName(instanceId ?? clientId ?? memberId);
    const host = traffic.members.find(memberId)?.first.connection.host;
    return {
      name: `${formatName(group.groupId)}: ${name}${host ? ` on ${host}` : ""}`,
      from: contacts[0]!.from,
      to: contacts.at(-1)!.to,
      contacts,
      timeout: timeoutMs && timeoutMs / 1_000,
      exits,
    };
  }).sort((a, b) => a.from - b.from);
}

/** @param until When the capture ends, or the next member takes over the line. */
function listMarks(
  { from, to, contacts, timeout, exits }: Membership,
  until: number,
): MemberMark[] {
  const exit = exits.find((exit) => exit.from >= contacts.at(-1)!.from);
  const last = Math.min(exit?.from ?? until, until);
  // A member that stops without leaving may have crashed, so its bar ends with its last request.
  const marks: MemberMark[] = [{ type: "member", from, to: exit ? Math.max(to, last) : to }];
  for (const [i, { apiKey, from, to }] of contacts.entries()) {
    if (isJoining(apiKey)) marks.push({ type: "joining", from, to });
    else if (apiKey !== ApiKey.OffsetCommit) marks.push({ type: "heartbeat", from, to });
    const next = contacts[i + 1]?.from ?? last;
    if (timeout && next - to > timeout) marks.push({ type: "silence", from: to, to: next });
  }
  return [...marks, ...exits];
}

function isJoining(apiKey: number): boolean {
  return apiKey === ApiKey.JoinGroup || apiKey === ApiKey.SyncGroup;
}

/** Returns the marks in a period, without those that another one would cover. */
function selectVisible(marks: readonly MemberMark[], { from, to }: Period): MemberMark[] {
  const getSlot = (time: number) => Math.floor(SLOTS * (time - from) / (to - from));
  const entries = marks.filter((mark) => mark.to >= from && mark.from <= to)
    .map((mark) => [`${mark.type} ${getSlot(mark.from)} ${getSlot(mark.to)}`, mark] as const);
  return [...new Map(entries).values()];
}
