// What the rules know about groups: their history, and where and when each member was active.

import type { CaptureEvent } from "../../capture/event.ts";
import { limitName } from "../../capture/kafka/resources.ts";
import { findTopics, type FrameEvent, getFrameBody } from "../event_fields.ts";
import { GroupHistory } from "../groups/group_history.ts";
import type { GroupGeneration, GroupSummary, MemberIdentity } from "../groups/types.ts";
import type { MemoryBudget } from "../summary/counting.ts";
import { formatName } from "../text/strings.ts";
import { Table } from "./evidence.ts";
import type { Connection, Settings } from "./traffic.ts";

const MAX_MEMBERS = 20_000;
const MAX_TOPICS = 10;
/** A classic member ID is the client ID or instance ID, followed by a UUID. */
const MEMBER_ID_SUFFIX = /-[\da-f]{8}(?:-[\da-f]{4}){3}-[\da-f]{12}$/;

/** The requests with one member ID, or those of one client that has not received an ID. */
export interface Activity {
  /** The group and the client ID, both escaped. */
  readonly group: string;
  readonly client: string;
  readonly host: string;
  readonly settings: Settings;
  /** The topics that it subscribes to, if the capture shows them and they are few. Not escaped. */
  topics?: readonly string[];
  readonly firstConnection: number;
  lastConnection: number;
  lastSeen: number;
}

export class Groups {
  readonly #budget: MemoryBudget;
  readonly #history = new GroupHistory();
  readonly #activities: Table<string, Activity>;
  /** The subscription in each connection's JoinGroup request, until a request has its member ID. */
  readonly #subscriptions = new WeakMap<Connection, { group: string; topics: readonly string[] }>();

  constructor(budget: MemoryBudget) {
    this.#budget = budget;
    this.#activities = new Table(budget, MAX_MEMBERS);
  }

  /** The members of all groups, and the clients that tried to join one. */
  get activities(): Activity[] {
    return [...this.#activities.values()];
  }

  findActivity(memberId: string): Activity | undefined {
    return this.#activities.get(formatName(memberId));
  }

  read(): GroupSummary[] {
    return this.#history.read();
  }

  add(event: CaptureEvent): void {
    this.#history.add(event);
    if (this.#history.isIncomplete) this.#budget.noteOmission();
  }

  addRequest(source: Connection, event: FrameEvent, time: number): void {
    const { client, host, settings } = source;
    const { memberId, groupId, protocols } = getFrameBody(event) ?? {};
    if (typeof memberId !== "string" || typeof groupId !== "string") return;
    if (memberId === "" && protocols === undefined) return;
    const { connection } = event;
    const group = formatName(groupId);
    const key = memberId === "" ? `${group} ${host} ${client}` : formatName(memberId);
    const activity: Activity = this.#activities.getOrAdd(key, () => ({
      group,
      client,
      host,
      settings,
      firstConnection: connection,
      lastConnection: connection,
      lastSeen: time,
    }));
    activity.lastConnection = connection;
    activity.lastSeen = time;
    const topics = protocols === undefined ? [] : [...findTopics(event)];
    if (topics.length > 0 && topics.length <= MAX_TOPICS) {
      this.#subscriptions.set(source, { group, topics: topics.map(limitName) });
    }
    // A static member, or any member before KIP-394, joins without an ID and does not join again.
    const subscription = this.#subscriptions.get(source);
    if (memberId === "" || subscription?.group !== group) return;
    activity.topics = subscription.topics;
    this.#subscriptions.delete(source);
  }
}

/** Returns the escaped name by which an operator knows a member. */
export function getMemberName({ instanceId, clientId, memberId }: MemberIdentity): string {
  return formatName(instanceId ?? clientId ?? memberId.replace(MEMBER_ID_SUFFIX, ""));
}

/** Returns the names of the members that a generation assigns no partition. */
export function listIdleMembers({ members }: GroupGeneration): string[] {
  return members.filter(({ assignment }) => assignment?.length === 0).map(getMemberName);
}
