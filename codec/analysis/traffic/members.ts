// What the members of groups and their clients did, whether or not the capture shows them joining.

import { limitName } from "../../capture/kafka/resources.ts";
import { ApiKey, ErrorCode } from "../../protocol/catalog/constants.ts";
import { MemberEpoch } from "../../protocol/enums.ts";
import type { JoinGroupRequest } from "../../protocol/messages/join-group.ts";
import {
  findTopics,
  type FrameEvent,
  getFrameBody,
  isLongPoll,
  isReliable,
  type Struct,
} from "../event_fields.ts";
import type { MemoryBudget } from "../summary/counting.ts";
import { formatName, quoteName } from "../text/strings.ts";
import type { Response } from "./connections.ts";
import { type Connection, Evidence, type Moment, Names, type Request, Table } from "./evidence.ts";

const MAX_MEMBERS = 20_000;
const MAX_CLIENTS = 10_000;
const MAX_CONNECTIONS = 1_000;
const MAX_TOPICS = 10;

const HEARTBEAT_APIS: ReadonlySet<number | undefined> = new Set([
  ApiKey.Heartbeat,
  ApiKey.ConsumerGroupHeartbeat,
  ApiKey.ShareGroupHeartbeat,
  ApiKey.StreamsGroupHeartbeat,
]);

/** The APIs that commit offsets. A share consumer's acknowledgements do not count as commits. */
export const COMMIT_APIS: ReadonlySet<number | undefined> = new Set([
  ApiKey.OffsetCommit,
  ApiKey.TxnOffsetCommit,
]);

/** The commits of one group, from its members and from any other client. */
export interface GroupActivity {
  readonly groupId: string;
  /** The clients that are its members, or that commit for it without being one. */
  readonly clients: Set<ConsumerClient>;
  readonly commits: Evidence;
  readonly rejectedCommits: Evidence;
}

/** One client ID on one host. A Fetch request names no group, so only this links it to a group. */
export interface ConsumerClient {
  /** The key that identifies the client by its host and client ID. */
  readonly key: string;
  readonly clientId: string;
  /** The client's group, or `null` if it has several. */
  group?: GroupActivity | null;
  /** The client's Fetch and ShareFetch requests. */
  readonly fetches: Evidence;
  /** The connections on which it fetches, without those that either side has closed. */
  readonly fetchConnections: Set<Connection>;
  /** Until when the broker may hold its latest fetch. */
  fetchingUntil: number;
  /** Whether it has a fetch session, which omits the partitions that have no new records. */
  hasSession?: boolean;
  /** The topics for which it has committed offsets. */
  readonly committedTopics: Set<string>;
}

/** The requests with one member ID, or those of one client that has not received an ID. */
export interface Activity {
  /** The escaped group ID. */
  readonly group: string;
  readonly hasId: boolean;
  readonly client: ConsumerClient;
  /** The member's subscribed topics, escaped and sorted, if they were seen and are few. */
  topics?: readonly string[];
  /** The assignors that it offered in its latest JoinGroup request. */
  assignors?: Names;
  /** Its first and its latest request. */
  readonly first: Required<Moment>;
  last: Required<Moment>;
  readonly heartbeats: Evidence;
  /** The time of its latest request to join. */
  joinedAt?: number;
  /**
   * When the member's session was last renewed: by a request, or by a response that it waited for.
   */
  renewedAt?: number;
  /** Whether the coordinator is holding its latest request until the other members have joined. */
  isWaiting?: boolean;
  /** The longest time between two of its requests, in seconds. */
  longestSilence?: number;
  /** Whether it has a `group.instance.id`. */
  isStatic?: boolean;
  /** Whether it has left the group. With KIP-848, it can come back with the same ID. */
  hasLeft?: boolean;
  /**
   * Whether the member left because it exceeded `max.poll.interval.ms`. The sign is that the same
   * connection then has a commit, or a new join if the member had stayed for at least that
   * interval.
   */
  hasOverrun?: boolean;
}

export class Members {
  readonly #budget: MemoryBudget;
  readonly #activities: Table<string, Activity>;
  readonly #clients: Table<string, ConsumerClient>;
  readonly #groups: Table<string, GroupActivity>;
  /** The subscription in each connection's JoinGroup request, until a request has its member ID. */
  readonly #subscriptions = new WeakMap<Connection, { group: string; topics: readonly string[] }>();
  /** The requests that wait for the other members, so that no heartbeat is due. */
  readonly #waiting = new WeakMap<Request, Activity>();
  /** The member that last left on each connection, and for how many seconds it had stayed. */
  readonly #departures = new WeakMap<Connection, { activity: Activity; stay: number }>();
  readonly #commits = new WeakMap<Request, GroupActivity>();

  constructor(budget: MemoryBudget) {
    this.#budget = budget;
    this.#activities = new Table(budget, MAX_MEMBERS);
    this.#clients = new Table(budget, MAX_CLIENTS);
    this.#groups = new Table(budget, MAX_CLIENTS);
  }

  /** Returns the members of all groups, and the clients that tried to join one. */
  list(): Activity[] {
    return [...this.#activities.values()];
  }

  find(memberId: string): Activity | undefined {
    return this.#activities.get(formatName(memberId));
  }

  listClients(): ConsumerClient[] {
    return [...this.#clients.values()];
  }

  listGroups(): GroupActivity[] {
    return [...this.#groups.values()];
  }

  /** Returns the client of a connection, adding it if it is new. */
  getClient(connection: Connection): ConsumerClient {
    const key = connection.clientKey;
    return this.#clients.getOrAdd(key, () => ({
      key,
      clientId: connection.clientId,
      fetches: new Evidence(),
      fetchConnections: new Set(),
      fetchingUntil: 0,
      committedTopics: new Set(),
    }));
  }

  /**
   * Returns the clients whose records a commit is about. A transactional producer commits for a
   * consumer, whose member ID it passes only from Kafka 2.5 on (KIP-447).
   */
  findCommitters(request: Request, memberId: string): ConsumerClient[] {
    if (request.apiKey !== ApiKey.TxnOffsetCommit) return [this.getClient(request.connection)];
    const member = this.find(memberId);
    return member ? [member.client] : [...this.#commits.get(request)?.clients ?? []];
  }

  addRequest(request: Request, event: FrameEvent): void {
    const { apiKey, connection } = request;
    const body = getFrameBody(event) ?? {};
    const isFetch = apiKey === ApiKey.Fetch ? !connection.isFollower : apiKey === ApiKey.ShareFetch;
    if (isFetch) this.#addFetch(request, body);
    const { groupId, protocols, members } = body;
    // From version 3 on, LeaveGroup has a list, in which a consumer names only itself.
    const { memberId } = apiKey === ApiKey.LeaveGroup && (members as Struct[])?.[0] || body;
    if (typeof groupId !== "string" || typeof memberId !== "string" || event.masked) return;
    const group = this.#getGroup(limitName(groupId));
    if (COMMIT_APIS.has(apiKey)) this.#commits.set(request, group);
    // TxnOffsetCommit comes from a producer, so it shows neither the member's host nor that it is
    // alive.
    if (apiKey === ApiKey.TxnOffsetCommit) return;
    const client = this.getClient(connection);
    client.group = client.group === undefined || client.group === group ? group : null;
    this.#budget.add(group.clients, client);
    if (memberId !== "" || protocols !== undefined) this.#addActivity(request, event, memberId);
    if (!isReliable(event)) return;
    this.#checkForOverrun(request, body);
    if (isLeave(request, body)) this.#addDeparture(request, memberId);
  }

  addResponse(response: Response): void {
    const { request, time, body, errors } = response;
    if (request === undefined) return;
    const activity = this.#waiting.get(request);
    if (activity) Object.assign(activity, { renewedAt: time, isWaiting: false });
    const group = body && this.#commits.get(request);
    // A commit that fails during a rebalance is normal, and the member repeats it afterwards.
    if (errors[0]?.code === ErrorCode.REBALANCE_IN_PROGRESS) return;
    (errors.length === 0 ? group?.commits : group?.rejectedCommits)?.add(response);
  }

  removeConnection(connection: Connection): void {
    this.#clients.get(connection.clientKey)?.fetchConnections.delete(connection);
  }

  #addFetch(request: Request, { sessionEpoch }: Struct): void {
    const { apiKey, connection, time, timeout = 0 } = request;
    const client = this.getClient(connection);
    client.fetches.add(request);
    if (client.fetchConnections.size < MAX_CONNECTIONS) client.fetchConnections.add(connection);
    client.fetchingUntil = Math.max(client.fetchingUntil, time + timeout);
    client.hasSession ||= apiKey === ApiKey.ShareFetch || Number(sessionEpoch) > 0;
  }

  #addDeparture({ connection, time }: Request, memberId: string): void {
    const activity = this.find(memberId);
    if (activity === undefined) return;
    activity.hasLeft = true;
    const joinedAt = activity.joinedAt ?? activity.first.time;
    this.#departures.set(connection, { activity, stay: time - joinedAt });
  }

  /** The first commit or join on a connection after a departure decides `hasOverrun`. */
  #checkForOverrun(request: Request, body: Struct): void {
    const { apiKey, connection } = request;
    const departure = this.#departures.get(connection);
    const isCommit = apiKey === ApiKey.OffsetCommit;
    if (departure === undefined || !(isCommit || isJoin(request, body))) return;
    const pollIntervalMs = connection.timeouts?.rebalanceTimeoutMs ?? 0;
    departure.activity.hasOverrun ||= isCommit ||
      pollIntervalMs > 0 && departure.stay * 1_000 >= pollIntervalMs;
    this.#departures.delete(connection);
  }

  #addActivity(request: Request, event: FrameEvent, memberId: string): void {
    const { id, time, connection, apiKey } = request;
    const group = request.group!;
    const body = getFrameBody(event)!;
    const { memberEpoch, protocols } = body as Struct & Partial<JoinGroupRequest>;
    const key = memberId
      ? formatName(memberId)
      : `${group} ${connection.host} ${connection.client}`;
    const moment = { id, time, connection };
    const activity: Activity = this.#activities.getOrAdd(key, () => ({
      group,
      hasId: memberId !== "",
      client: this.getClient(connection),
      first: moment,
      last: moment,
      heartbeats: new Evidence(),
    }));
    const silence = time - (activity.renewedAt ?? time);
    activity.longestSilence = Math.max(activity.longestSilence ?? 0, silence);
    activity.renewedAt = time;
    activity.last = moment;
    if (body["groupInstanceId"] ?? body["instanceId"]) activity.isStatic = true;
    if (isJoin(request, body)) activity.joinedAt = time;
    activity.isWaiting = isLongPoll(request) && apiKey !== ApiKey.ShareFetch;
    if (activity.isWaiting) this.#waiting.set(request, activity);
    if (HEARTBEAT_APIS.has(apiKey)) activity.heartbeats.add(moment);
    if (memberEpoch === MemberEpoch.JOIN_GROUP) activity.hasLeft = false;
    if (protocols && isReliable(event)) {
      activity.assignors = new Names(protocols.map(({ name }) => quoteName(name)));
    }

    const topics = protocols === undefined ? [] : [...findTopics(event)];
    if (topics.length > 0 && topics.length <= MAX_TOPICS) {
      this.#subscriptions.set(connection, { group, topics: topics.map(quoteName).sort() });
    }
    // A static member, or any member before KIP-394, joins without an ID and does not join again.
    const subscription = this.#subscriptions.get(connection);
    if (memberId === "" || subscription?.group !== group) return;
    activity.topics = subscription.topics;
    this.#subscriptions.delete(connection);
  }

  #getGroup(groupId: string): GroupActivity {
    return this.#groups.getOrAdd(groupId, () => ({
      groupId,
      clients: new Set(),
      commits: new Evidence(),
      rejectedCommits: new Evidence(),
    }));
  }
}

function isJoin({ apiKey }: Request, { memberEpoch }: Struct): boolean {
  return apiKey === ApiKey.JoinGroup ||
    HEARTBEAT_APIS.has(apiKey) && memberEpoch === MemberEpoch.JOIN_GROUP;
}

/** With KIP-848, a member leaves with a heartbeat that has a negative epoch. */
function isLeave({ apiKey }: Request, { memberEpoch }: Struct): boolean {
  return apiKey === ApiKey.LeaveGroup ||
    HEARTBEAT_APIS.has(apiKey) && Number(memberEpoch) < MemberEpoch.JOIN_GROUP;
}
