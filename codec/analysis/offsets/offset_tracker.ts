// Follows the offsets of each partition and of its consumers.
//
// A Fetch request names no group. It is attributed to the group for which the same client ID on the
// same host requested or committed that partition's offset. If the traffic shows that several
// consumers have that client ID, their positions are dropped, and only their commits count. A
// member of a group that never commits is presumed to fetch for that group, if it has no other.
//
// A fetch session (KIP-227) omits what has not changed: the offset to read from in a request, and
// the end of the log in a response.

import type { MessageEvent, RecordSet } from "../../capture/event.ts";
import { limitName } from "../../capture/kafka/resources.ts";
import { ApiKey, ErrorCode } from "../../protocol/catalog/constants.ts";
import { IsolationLevel, OffsetSpec } from "../../protocol/enums.ts";
import type { FetchRequest, FetchResponsePartitionData } from "../../protocol/messages/fetch.ts";
import type { OffsetFetchResponse } from "../../protocol/messages/offset-fetch.ts";
import { ZERO_UUID } from "../../protocol/wire/uuid.ts";
import { type FrameEvent, getTopic, isReliable, type Struct } from "../event_fields.ts";
import type { MemoryBudget } from "../summary/counting.ts";
import { formatName, isTopicId } from "../text/strings.ts";
import type { ObservedCluster } from "../traffic/cluster.ts";
import { OFFSET_APIS, type Response } from "../traffic/connections.ts";
import { type Connection, Evidence, type Request, Table } from "../traffic/evidence.ts";
import type {
  ConsumerLag,
  Membership,
  OffsetChange,
  PartitionLog,
  Progress,
  SeekCause,
} from "./types.ts";

const MAX_CONSUMERS_PER_PARTITION = 100;
const MAX_PRODUCERS_PER_PARTITION = 16;

interface Log extends PartitionLog {
  readonly consumers: Map<string, Consumer>;
  /** The consumer that the fetches of each host and client ID belong to. */
  readonly readers: Map<string, Consumer>;
  /** The first sequence number of each producer's latest batch, to recognise retries. */
  readonly sequences: Map<bigint, number>;
}

interface Consumer extends Progress {
  log: Log;
  group: string | undefined;
  /** The offset of its latest Fetch request, and that request's connection. */
  cursor?: { readonly offset: number; readonly stream: Stream } | undefined;
  /** The connection that it fetched on before that one. */
  previousStream?: Stream | undefined;
  /** Why the next fetch may start somewhere else. */
  nextCause?: SeekCause | undefined;
  /** The result of its latest ListOffsets request. */
  listed?: number | undefined;
}

/** The Fetch requests of one connection, for as long as none is missing from the capture. */
interface Stream {
  readonly readsCommitted: boolean;
  session: NonNullable<PartitionLog["session"]>;
  isInterrupted?: boolean;
}

/** A partition in a request: the offset to commit or look up, or the number of records to append. */
interface Sent {
  readonly value: number;
  /** For a commit, whether a member sent it. For Produce, the lowest offset that it can receive. */
  readonly isMember?: boolean;
  readonly minOffset?: number;
}

/** What is known about one client ID on one host. */
interface Client {
  /** The first topics that it fetched only by ID, and that it committed without fetching them. */
  readonly ids: Set<string>;
  readonly names: Set<string>;
  /** Its group, or `null` if it has several. */
  membership?: Membership | null;
}

/** A partition in a message, with the fields of whichever API it is. */
type Entry = Record<"partitionIndex" | "partition" | "index" | "errorCode", number> & Struct;

/** Tracks log offsets, fetch positions and committed offsets. Its memory use is bounded. */
export class OffsetTracker {
  /** By escaped name, the responses that showed a topic with records to have been deleted. */
  readonly deletions: Table<string, Evidence>;
  readonly #budget: MemoryBudget;
  readonly #cluster: ObservedCluster;
  readonly #topics = new Map<string, Map<number, Log>>();
  readonly #streams = new WeakMap<Connection, Stream>();
  readonly #sent = new WeakMap<Request, Map<Log, Sent>>();
  readonly #clients: Table<string, Client>;
  readonly #memberships: Table<string, Membership>;
  /** The names that were inferred for topic IDs. */
  readonly #names = new Map<string, string>();
  #changes: OffsetChange[] = [];

  constructor(budget: MemoryBudget, cluster: ObservedCluster) {
    this.#budget = budget;
    this.#cluster = cluster;
    this.deletions = new Table(budget);
    this.#clients = new Table(budget, 10_000);
    this.#memberships = new Table(budget, 10_000);
  }

  /** Adds a request, and returns what it shows. */
  addRequest(request: Request, event: FrameEvent): readonly OffsetChange[] {
    if (!this.#start(request.connection, event)) return [];
    const { topics, groupId, memberId } = event.message as Struct;
    if (typeof groupId === "string" && memberId !== undefined) {
      const [client, group] = [this.#getClient(request.connection), limitName(groupId)];
      const membership = this.#memberships.getOrAdd(group, () => ({ group, hasCommits: false }));
      membership.hasCommits ||= OFFSET_APIS.has(event.apiKey);
      const { membership: known = membership } = client;
      client.membership = known === membership ? membership : null;
    }
    if (event.apiKey === ApiKey.Fetch) this.#addFetch(request, event);
    else if (event.apiKey === ApiKey.Produce) this.#addProduce(request, event);
    else if (OFFSET_APIS.has(event.apiKey)) {
      const entries = this.#list(event, topics).map(([log, { committedOffset, timestamp }]) =>
        [log, { value: Number(committedOffset ?? timestamp), isMember: !!memberId }] as const
      );
      this.#sent.set(request, new Map(entries));
    }
    return this.#changes;
  }

  /** Adds a response and the topics that it shows to have been deleted. Returns what it shows. */
  addResponse(response: Response, deletedTopics: readonly string[]): readonly OffsetChange[] {
    const { connection, event } = response;
    if (!this.#start(connection, event)) return [];
    for (const topic of deletedTopics) {
      const wasUsed = [...this.#topics.get(topic)?.values() ?? []].some((log) => log.endOffset);
      if (wasUsed) this.deletions.getOrAdd(formatName(topic), () => new Evidence()).add(response);
      this.#removeTopic(topic);
    }
    if (event.apiKey === ApiKey.Fetch) this.#addFetched(response, event);
    else if (event.apiKey === ApiKey.Produce) this.#addProduced(response);
    else if (event.apiKey === ApiKey.OffsetFetch) this.#addGroupOffsets(response);
    else if (event.apiKey === ApiKey.ListOffsets) this.#addListedOffsets(response);
    else if (event.apiKey === ApiKey.OffsetForLeaderEpoch) this.#addEpochEnds(response);
    else if (OFFSET_APIS.has(event.apiKey)) this.#addCommitted(response);
    return this.#changes;
  }

  /** After a frame that could not be read, a jump in a position may be no more than that frame. */
  interrupt(connection: Connection): void {
    const stream = this.#streams.get(connection);
    if (stream) stream.isInterrupted = true;
    this.#streams.delete(connection);
  }

  /** Returns the partitions that were seen, except those of deleted topics. */
  listLogs(): PartitionLog[] {
    return [...this.#topics.values()].flatMap((partitions) => [...partitions.values()]);
  }

  /** Returns the current lag of each consumer on each partition, as far as it is known. */
  read(): ConsumerLag[] {
    return this.listLogs().flatMap(({ consumers, topic, partition, lastStableOffset, endOffset }) =>
      [...consumers.values()].flatMap((progress) => {
        const { clientId, position, committed } = progress;
        const [group, offset] = [getGroup(progress), getFinishedOffset(progress)];
        return offset === undefined || endOffset === undefined ? [] : {
          ...group !== undefined && { group },
          ...clientId !== undefined && { clientId },
          topic,
          partition,
          ...position !== undefined && { position },
          ...committed !== undefined && { committed },
          ...lastStableOffset !== undefined && { lastStableOffset },
          endOffset,
          lag: Math.max(0, endOffset - offset),
        };
      })
    );
  }

  /** Prepares for a frame, and returns whether its fields can be trusted. */
  #start(connection: Connection, event: FrameEvent): event is MessageEvent {
    this.#changes = [];
    if (event.kind !== "message" || !isReliable(event)) {
      this.interrupt(connection);
      return false;
    }
    for (const id in event.topicNames) this.#rename(id, event.topicNames[id]!);
    return true;
  }

  #addFetch({ connection, id, time }: Request, event: MessageEvent): void {
    const { topics = [], isolationLevel, sessionEpoch, forgottenTopicsData } = event
      .message as FetchRequest;
    const readsCommitted = isolationLevel === IsolationLevel.READ_COMMITTED;
    const stream = this.#streams.get(connection) ?? { readsCommitted, session: { id, time } };
    this.#streams.set(connection, stream);
    if (sessionEpoch <= 0) stream.session = { id, time };
    for (const topic of forgottenTopicsData ?? []) {
      for (const partition of topic.partitions) {
        const log = this.#getLog(getTopic(event, { ...topic }, "topics"), partition);
        if (log?.session === stream.session) log.session = { ...stream.session };
      }
    }
    if (connection.isFollower) return;
    const ids = topics.flatMap(({ topicId }) => event.topicNames?.[topicId] ? [] : topicId);
    this.#matchTopics(connection, "ids", ids.filter((id) => id !== ZERO_UUID));
    for (const [log, entry] of this.#list(event, topics)) {
      const offset = toOffset(entry["fetchOffset"]);
      if (offset !== undefined) this.#moveTo(log, connection, offset);
    }
  }

  #addFetched({ connection, id, time }: Response, event: MessageEvent): void {
    const { responses, errorCode } = event.message as Struct;
    const stream = this.#streams.get(connection);
    if (stream && !errorCode) Object.assign(stream.session, { id, time });
    const sets = new Map(
      event.records?.map((set) => [this.#getLog(set.topic, set.partition), set]),
    );
    for (const [log, entry] of this.#list(event, responses)) {
      const data = entry as unknown as FetchResponsePartitionData;
      const reader = log.readers.get(getClientKey(connection));
      const end = toOffset(data.highWatermark);
      if (data.errorCode !== ErrorCode.NONE || end === undefined) {
        if (log.session) log.session = { ...log.session };
        if (reader && data.errorCode === ErrorCode.OFFSET_OUT_OF_RANGE) {
          reader.nextCause = "out-of-range";
        }
        continue;
      }
      const isHeld = data.lastStableOffset < data.highWatermark;
      log.lastStableOffset = isHeld ? toOffset(data.lastStableOffset) : undefined;
      log.logStartOffset = toOffset(data.logStartOffset) ?? log.logStartOffset;
      log.session = stream?.session ?? { id, time };
      // A follower or a new leader can report a lower high watermark without having lost anything.
      log.endOffset = Math.max(log.endOffset ?? 0, end);
      if (stream && !connection.isFollower) {
        // If the session began before the capture, a consumer that receives nothing is at the end.
        const readable = stream.readsCommitted ? log.lastStableOffset ?? end : end;
        const set = sets.get(log);
        const offset = reader?.cursor?.stream === stream
          ? reader.cursor.offset
          : reader?.cursor && !reader.cursor.stream.isInterrupted
          ? undefined
          : toOffset(set?.batches[0]?.baseOffset ?? (sets.size === 0 ? readable : -1));
        const consumer = offset !== undefined && this.#moveTo(log, connection, offset);
        if (consumer) this.#addRecords(consumer, data, set);
      }
      this.#changes.push({ type: "log", log });
    }
  }

  #addRecords(progress: Consumer, data: FetchResponsePartitionData, set?: RecordSet): void {
    const offset = progress.position!;
    const aborted = new Set(data.abortedTransactions?.map(({ producerId }) => producerId));
    let hasRecords = false;
    for (const { lastOffset, isControl, producerId, count } of set?.batches ?? []) {
      const end = (toOffset(lastOffset) ?? -1) + 1;
      if (end <= offset) continue;
      progress.position = end;
      if (isControl || count === 0 || aborted.has(producerId)) continue;
      progress.recordsEnd = end;
      hasRecords = true;
    }
    progress.nextCause = undefined;
    this.#changes.push({ type: "fetch", progress, offset, hasRecords });
  }

  /** Notes that a client reads from an offset. Returns its consumer, unless that is ambiguous. */
  #moveTo(log: Log, connection: Connection, to: number): Consumer | undefined {
    const consumer = log.readers.get(getClientKey(connection)) ?? this.#link(log, connection);
    if (consumer === undefined) return undefined;
    const stream = this.#streams.get(connection)!;
    const { cursor, position, nextCause, listed, committed } = consumer;
    const from = cursor?.stream.isInterrupted ? undefined : position;
    const isSameStream = cursor?.stream === stream;
    // One consumer returns to an earlier connection where it left off, as after reading a follower.
    if (!isSameStream && consumer.previousStream === stream && from !== to) markShared(consumer);
    if (!isSameStream) consumer.previousStream = cursor?.stream;
    consumer.cursor = { offset: to, stream };
    consumer.clientId = connection.clientId;
    consumer.member = this.#getClient(connection);
    consumer.readsCommitted = stream.readsCommitted;
    if (consumer.isShared) return undefined;
    consumer.position = to;
    consumer.firstOffset ??= to;
    if (from === to) return consumer;
    const isExplicit = to !== committed && (to === listed || (isSameStream && !nextCause));
    const cause = nextCause && nextCause !== "other"
      ? nextCause
      : isExplicit
      ? "explicit"
      : "other";
    consumer.nextCause = consumer.listed = undefined;
    this.#changes.push({ type: "seek", progress: consumer, from, to, cause });
    return consumer;
  }

  #addProduce(request: Request, event: MessageEvent): void {
    const sent = new Map<Log, Sent>();
    for (const { topic, partition, batches: [batch] } of event.records ?? []) {
      const log = this.#getLog(topic, partition);
      if (!log || !batch) continue;
      // The response to an idempotent producer's retry has the offset of the first attempt.
      const { producerId, baseSequence, count } = batch;
      const isNew = producerId < 0n || baseSequence > (log.sequences.get(producerId) ?? Infinity);
      if (log.sequences.size >= MAX_PRODUCERS_PER_PARTITION) log.sequences.clear();
      if (producerId >= 0n && (isNew || !log.sequences.has(producerId))) {
        log.sequences.set(producerId, baseSequence);
      }
      sent.set(log, { value: count ?? 1, minOffset: isNew ? log.endOffset ?? 0 : 0 });
    }
    this.#sent.set(request, sent);
  }

  #addProduced(response: Response): void {
    for (const [log, entry, sent] of this.#listSuccesses(response)) {
      const offset = toOffset(entry["baseOffset"]);
      if (!sent || offset === undefined) continue;
      // Batches that were in flight together all show the same truncation.
      if (offset < sent.minOffset! && sent.minOffset! <= log.endOffset!) {
        this.#truncate(log, offset);
      }
      this.#extend(log, offset + sent.value, response);
    }
  }

  /** After a change of leader, a consumer asks where the epoch of its last record ends (KIP-320). */
  #addEpochEnds(response: Response): void {
    for (const [log, entry] of this.#listSuccesses(response)) {
      const end = toOffset(entry["endOffset"]) ?? Infinity;
      const { position = 0, cursor } = log.readers.get(getClientKey(response.connection)) ?? {};
      if (end < Math.min(position, cursor?.offset ?? 0, log.endOffset!)) this.#truncate(log, end);
    }
  }

  #addListedOffsets(response: Response): void {
    for (const [log, entry, sent] of this.#listSuccesses(response)) {
      const offset = toOffset((entry["oldStyleOffsets"] as bigint[])[0] ?? entry["offset"]);
      if (offset === undefined) continue;
      const consumer = log.readers.get(getClientKey(response.connection));
      if (consumer) consumer.listed = offset;
      if (sent?.value === Number(OffsetSpec.LATEST)) this.#extend(log, offset, response);
    }
  }

  #extend(log: Log, end: number, { time }: Response): void {
    log.endOffset = Math.max(log.endOffset ?? 0, end);
    log.extendedAt = time;
    this.#changes.push({ type: "log", log });
  }

  #truncate(log: Log, to: number): void {
    this.#changes.push({ type: "truncation", log, from: log.endOffset!, to });
    log.endOffset = to;
    for (const consumer of log.consumers.values()) delete consumer.recordsEnd;
  }

  #addCommitted(response: Response): void {
    const { connection, event } = response;
    const group = event.request?.groups[0];
    if (group === undefined) return;
    const isTransactional = event.apiKey === ApiKey.TxnOffsetCommit;
    const commits = this.#listSuccesses(response);
    const key = getClientKey(connection);
    const unread = commits.filter(([log]) => !isTransactional && !log.readers.get(key)?.cursor);
    this.#matchTopics(
      connection,
      "names",
      unread.flatMap(([{ topic }]) => isTopicId(topic) ? [] : topic),
    );
    for (const [log, , sent] of commits) {
      if (sent === undefined) continue;
      const reader = log.readers.get(key);
      const isExternal = !sent.isMember && !isTransactional && !reader?.cursor;
      const progress = isExternal || isTransactional
        ? this.#getConsumer(log, connection, group)
        : this.#link(log, connection, group);
      if (progress === undefined) continue;
      // One client ID commits for two groups, so its fetches may belong to either.
      if (reader?.group !== undefined && reader !== progress && !isExternal && !isTransactional) {
        [reader, progress].forEach(markShared);
      }
      const [from, to] = [progress.committed, toOffset(sent.value)];
      if (!isExternal) progress.clientId ??= connection.clientId;
      progress.committed = to;
      progress.isCommitProvisional = isTransactional;
      if (to !== undefined) this.#changes.push({ type: "commit", progress, from, to, isExternal });
    }
  }

  #addGroupOffsets({ connection, event, body }: Response): void {
    const { groups, topics } = body as unknown as OffsetFetchResponse;
    const results = groups.length > 0 ? groups : [{ groupId: event.request?.groups[0], topics }];
    for (const { groupId, topics } of results) {
      for (const [log, entry] of this.#list(event, topics)) {
        if (groupId === undefined || entry.errorCode !== ErrorCode.NONE) continue;
        // A consumer requests its offsets before it fetches, so earlier fetches were another one's.
        log.consumers.delete(getClientKey(connection));
        const consumer = this.#link(log, connection, groupId);
        if (!consumer) continue;
        const offset = toOffset(entry["committedOffset"]);
        // The group continues where it had committed, unless that offset has expired.
        if (
          offset === undefined && !consumer.isCommitProvisional && consumer.committed !== undefined
        ) {
          consumer.position = consumer.committed;
        }
        if (consumer.nextCause !== "out-of-range") {
          consumer.nextCause = offset === undefined ? "no-offset" : "other";
        }
        consumer.committed = offset;
        consumer.previousStream = consumer.cursor = undefined;
      }
    }
  }

  /**
   * Fetch requests have topic IDs and commits have names, and a capture that starts late may never
   * show which belong together. They do if the client has only one of each. A second one of either
   * makes that doubtful, so what was concluded from it is dropped.
   */
  #matchTopics(connection: Connection, type: "ids" | "names", added: string[]): void {
    if (added.length === 0) return;
    const topics = this.#getClient(connection);
    for (const topic of added) if (topics[type].size < 2) topics[type].add(topic);
    const [[id = "", secondId], [name, secondName]] = [topics.ids, topics.names];
    if (name === undefined) return;
    if ((secondId ?? secondName) !== undefined) {
      if (this.#names.get(id) === name && this.#names.delete(id)) this.#removeTopic(name);
    } else if (this.#topics.has(id) && !this.#cluster.getPartitions(formatName(name))) {
      this.#rename(id, name);
      this.#names.set(id, name);
      for (const log of this.#topics.get(name)?.values() ?? []) log.isNameInferred = true;
    }
  }

  #getClient(connection: Connection): Client {
    const create = () => ({ ids: new Set<string>(), names: new Set<string>() });
    return this.#clients.getOrAdd(getClientKey(connection), create);
  }

  /** Returns the entries of a message for each partition, with that partition's log. */
  #list(event: FrameEvent, topics: unknown): [Log, Entry][] {
    const list: [Log, Entry][] = [];
    for (const topic of topics as Struct[] | null ?? []) {
      const name = getTopic(event, topic, "topics");
      for (const entry of (topic["partitions"] ?? topic["partitionResponses"]) as Entry[]) {
        const log = this.#getLog(name, entry.partitionIndex ?? entry.partition ?? entry.index);
        if (log) list.push([log, entry]);
      }
    }
    return list;
  }

  /** Returns the partitions of a response that have no error, each with its part of the request. */
  #listSuccesses({ event, body, request }: Response): [Log, Entry, Sent | undefined][] {
    const sent = request && this.#sent.get(request);
    return this.#list(event, body!["topics"] ?? body!["responses"])
      .filter(([, { errorCode }]) => errorCode === ErrorCode.NONE)
      .map(([log, entry]) => [log, entry, sent?.get(log)]);
  }

  #getLog(name: string | undefined, partition: number | undefined): Log | undefined {
    if (name === undefined || partition === undefined) return undefined;
    const topic = this.#names.get(name) ?? limitName(name);
    const known = this.#topics.get(topic)?.get(partition);
    if (known || !this.#budget.charge(1, this.#topics.has(topic) ? "" : topic)) return known;
    const log = {
      topic,
      partition,
      consumers: new Map(),
      readers: new Map(),
      sequences: new Map(),
    };
    this.#topics.set(topic, (this.#topics.get(topic) ?? new Map()).set(partition, log));
    return log;
  }

  /** Adds what is known under a topic's ID to what is known under its name. */
  #rename(id: string, name: string): void {
    const inferred = this.#names.get(id);
    if (this.#names.delete(id) && inferred !== name) this.#removeTopic(inferred!);
    const partitions = id === name ? undefined : this.#topics.get(id);
    if (partitions === undefined) return;
    this.#topics.delete(id);
    for (const { partition, readers, ...source } of partitions.values()) {
      const log = this.#getLog(name, partition);
      if (log === undefined) continue;
      if (source.session) {
        const { session, logStartOffset, lastStableOffset } = source;
        Object.assign(log, { session, logStartOffset, lastStableOffset });
      }
      if (source.endOffset! > (log.endOffset ?? -1)) log.endOffset = source.endOffset!;
      for (const [key, reader] of readers) {
        const known = log.readers.get(key);
        if (known) takeOver(known, reader);
        else {
          log.readers.set(key, Object.assign(reader, { log }));
          log.consumers.set(reader.group === undefined ? key : `group ${reader.group}`, reader);
        }
      }
    }
  }

  /** A topic that is created again starts at offset 0, and its groups have no offsets. */
  #removeTopic(topic: string): void {
    for (const log of this.#topics.get(topic)?.values() ?? []) log.isRemoved = true;
    this.#topics.delete(topic);
  }

  /** Returns the progress of a group or, without one, of the connection's client. */
  #getConsumer(log: Log, connection: Connection, groupId?: string): Consumer | undefined {
    const group = groupId && limitName(groupId);
    const key = group === undefined ? getClientKey(connection) : `group ${group}`;
    const create = () => ({ log, group });
    return this.#budget.getOrAdd(log.consumers, key, create, MAX_CONSUMERS_PER_PARTITION);
  }

  /** Attributes a client's fetches to a group, or to the client itself. */
  #link(log: Log, connection: Connection, group?: string): Consumer | undefined {
    const key = getClientKey(connection);
    const consumer = this.#getConsumer(log, connection, group);
    if (!consumer || !this.#budget.admit(log.readers, key)) return undefined;
    // A capture can begin after a member has requested its offsets, and before its next commit.
    const reader = group === undefined ? undefined : log.consumers.get(key);
    if (reader && log.consumers.delete(key)) takeOver(consumer, reader);
    log.readers.set(key, consumer);
    return consumer;
  }
}

/** Returns the group that a consumer is known or presumed to belong to. */
export function getGroup({ group, member }: Progress): string | undefined {
  return group ?? (member?.membership?.hasCommits ? undefined : member?.membership?.group);
}

/** Returns the offset from which the lag of a consumer counts. */
export function getFinishedOffset(progress: Progress): number | undefined {
  const { committed, firstOffset, position } = progress;
  return getGroup(progress) === undefined ? position : committed ?? firstOffset;
}

/** Continues the fetches of `reader` as those of `consumer`. */
function takeOver(consumer: Consumer, reader: Consumer): void {
  const { log, group, committed = reader.committed } = consumer;
  Object.assign(consumer, reader, { log, group, committed });
}

function markShared(consumer: Consumer): void {
  consumer.isShared = true;
  delete consumer.position;
  delete consumer.recordsEnd;
}

function getClientKey({ host, clientId }: Connection): string {
  return `client ${host} ${clientId}`;
}

/** Returns an offset as a number, unless it is a placeholder such as -1 or too large to be exact. */
function toOffset(offset: unknown): number | undefined {
  const number = Number(offset);
  return Number.isSafeInteger(number) && number >= 0 ? number : undefined;
}
