// Follows the offsets of each partition and of its consumers.
//
// A Fetch request names no group. It is attributed to the group for which the same client ID on the
// same host requested or committed that partition's offset. If that fits several groups, or none,
// the client counts as a consumer without a group.
//
// In a fetch session (KIP-227), a request lists only the partitions whose offset has changed. So each
// connection has a cursor for each partition, which holds the offset that the broker reads from.

import type { CaptureEvent, MessageEvent, RecordSet } from "../../capture/event.ts";
import { limitName } from "../../capture/kafka/resources.ts";
import { ApiKey, ErrorCode } from "../../protocol/catalog/constants.ts";
import { IsolationLevel, OffsetSpec } from "../../protocol/enums.ts";
import type {
  FetchRequest,
  FetchResponse,
  FetchResponsePartitionData,
} from "../../protocol/messages/fetch.ts";
import type {
  ListOffsetsRequest,
  ListOffsetsResponse,
} from "../../protocol/messages/list-offsets.ts";
import type {
  OffsetCommitRequest,
  OffsetCommitResponse,
} from "../../protocol/messages/offset-commit.ts";
import type { OffsetFetchResponse } from "../../protocol/messages/offset-fetch.ts";
import type { ProduceResponse } from "../../protocol/messages/produce.ts";
import { isFinalState } from "../connection_table.ts";
import { getTopic, isFollowerFetch, isReliable, type Struct } from "../event_fields.ts";
import { MemoryBudget } from "../summary/counting.ts";
import type { ConsumerLag, OffsetChange, PartitionLog, Progress, SeekCause } from "./types.ts";

const MAX_CONNECTIONS = 50_000;
/** The maximum number of cursors and of partitions in pending requests, on all connections. */
const MAX_ENTRIES = 200_000;
const MAX_CONSUMERS_PER_PARTITION = 100;
const MAX_HELD_PER_CONNECTION = 100;
const MAX_PRODUCERS_PER_PARTITION = 16;
/** Positions are meaningless once connections have taken turns this often without a rebalance. */
const MAX_ALTERNATIONS = 3;

interface Log extends PartitionLog {
  readonly consumers: Map<string, Consumer>;
  /** The first sequence number of each producer's latest batch, to recognise retries. */
  readonly sequences: Map<bigint, number>;
}

interface Consumer extends Progress {
  readonly log: Log;
  /** The hosts and client IDs that requested or committed the group's offset. */
  readonly clients: Set<string>;
  /** The connections of the latest fetch and of the latest one on another connection. */
  connection?: number | undefined;
  previousConnection?: number | undefined;
  alternations: number;
  /** Why the next fetch may start somewhere else. */
  nextCause?: SeekCause | undefined;
  /** The result of its latest ListOffsets request. */
  listed?: number | undefined;
}

interface Cursor {
  consumer: Consumer;
  offset: number;
}

/** One partition of a request that waits for its response. */
interface Pending {
  readonly request: number;
  /** The offset to commit, or the number of records to append. */
  readonly value: number;
  /** For a commit, whether a member sent it. For Produce, the lowest offset that it can receive. */
  readonly isMember?: boolean;
  readonly minOffset?: number;
}

interface Connection {
  readonly id: number;
  readonly host: string;
  clientId: string;
  isFollower?: boolean;
  readsCommitted?: boolean;
  readonly cursors: Map<Log, Cursor>;
  readonly pending: Map<Log, Pending[]>;
  /** The partitions in its fetch session that have an open transaction. */
  readonly held: Set<Log>;
  entries: number;
}

/** Tracks log offsets, fetch positions and committed offsets. Its memory use is bounded. */
export class OffsetTracker {
  readonly #budget = new MemoryBudget();
  readonly #topics = new Map<string, Map<number, Log>>();
  readonly #connections = new Map<number, Connection>();
  #entries = 0;
  #changes: OffsetChange[] = [];

  /** Whether something was omitted to limit memory use. */
  get isIncomplete(): boolean {
    return this.#budget.hasOmitted;
  }

  /** Adds the next event, and returns what it shows. */
  add(event: CaptureEvent): readonly OffsetChange[] {
    if (this.#changes.length > 0) this.#changes = [];
    if (event.kind === "message" && event.enclosedBy === undefined && isReliable(event)) {
      this.#addMessage(event);
    } else if (event.kind === "gap" || event.kind === "undecodable" || event.kind === "message") {
      this.#forgetPositions(event.connection);
    } else if (event.kind === "connection") {
      if (isFinalState(event.state)) this.#removeConnection(event.connection);
      else this.#getConnection(event.connection, event.client?.address);
    }
    return this.#changes;
  }

  /** Returns the partitions that were seen. */
  *listLogs(): Iterable<PartitionLog> {
    for (const partitions of this.#topics.values()) yield* partitions.values();
  }

  /** Returns the current lag of each consumer on each partition, as far as it is known. */
  read(): ConsumerLag[] {
    return [...this.listLogs()].flatMap(({ consumers, ...log }) =>
      [...consumers.values()].flatMap(({ group, clientId, firstOffset, position, committed }) => {
        const { topic, partition, lastStableOffset, endOffset } = log;
        const offset = group === undefined ? position : committed ?? firstOffset;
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

  #addMessage(event: MessageEvent): void {
    const isRequest = event.direction === "request";
    const connection = this.#getConnection(event.connection);
    if (isRequest) connection.clientId = limitName(event.header.clientId ?? "");
    for (const id in event.topicNames) this.#rename(id, event.topicNames[id]!);
    switch (event.apiKey) {
      case ApiKey.Fetch:
        return isRequest ? this.#addFetch(connection, event) : this.#addFetched(connection, event);
      case ApiKey.Produce:
        return isRequest
          ? this.#addProduce(connection, event)
          : this.#addProduced(connection, event);
      case ApiKey.OffsetCommit:
      case ApiKey.TxnOffsetCommit:
        return isRequest
          ? this.#addCommit(connection, event)
          : this.#addCommitted(connection, event);
      case ApiKey.OffsetFetch:
        return isRequest ? undefined : this.#addGroupOffsets(connection, event);
      case ApiKey.ListOffsets:
        return isRequest
          ? this.#addListOffsets(connection, event)
          : this.#addListedOffsets(connection, event);
    }
  }

  #addFetch(connection: Connection, event: MessageEvent): void {
    const { topics, isolationLevel, sessionEpoch, forgottenTopicsData = [] } = event
      .message as FetchRequest;
    if (sessionEpoch <= 0 || forgottenTopicsData.length > 0) connection.held.clear();
    connection.isFollower = isFollowerFetch(event.message!);
    connection.readsCommitted = isolationLevel === IsolationLevel.READ_COMMITTED;
    if (connection.isFollower) return;
    for (const [log, { fetchOffset }] of this.#list(event, topics, (topic) => topic.partitions)) {
      const offset = toOffset(fetchOffset);
      const cursor = offset === undefined ? undefined : this.#setCursor(connection, log, offset);
      if (cursor) this.#moveTo(connection, cursor);
    }
  }

  #addFetched(connection: Connection, event: MessageEvent): void {
    const { responses } = event.message as FetchResponse;
    const sets = new Map(
      event.records?.map((set) => [this.#getLog(set.topic, set.partition), set]),
    );
    for (const [log, data] of this.#list(event, responses, (topic) => topic.partitions)) {
      let cursor = connection.cursors.get(log);
      if (data.errorCode === ErrorCode.OFFSET_OUT_OF_RANGE && cursor) {
        cursor.consumer.nextCause = "out-of-range";
      }
      const highWatermark = toOffset(data.highWatermark);
      connection.held.delete(log);
      if (data.errorCode !== ErrorCode.NONE || highWatermark === undefined) continue;
      // The consumer went back, and the records that it had received are no longer there.
      if (cursor && cursor.consumer.recordsEnd! > Math.max(cursor.offset, highWatermark)) {
        this.#truncate(log, highWatermark);
      }
      log.endOffset = Math.max(log.endOffset ?? 0, highWatermark);
      const wasHeld = log.lastStableOffset !== undefined;
      const isHeld = data.lastStableOffset < data.highWatermark;
      log.lastStableOffset = isHeld ? toOffset(data.lastStableOffset) : undefined;
      if (data.logStartOffset >= 0n) log.logStartOffset = Number(data.logStartOffset);

      const set = sets.get(log);
      if (!cursor && connection.isFollower === false) {
        // The session began before the capture. A consumer that receives nothing is at the end.
        const end = connection.readsCommitted ? data.lastStableOffset : data.highWatermark;
        const offset = toOffset(set?.batches[0]?.baseOffset ?? (sets.size === 0 ? end : -1n));
        if (offset !== undefined) cursor = this.#setCursor(connection, log, offset);
      }
      if (cursor) this.#addRecords(connection, cursor, data, set);
      this.#changes.push({ type: "log", log });
      if (isHeld && connection.held.size < MAX_HELD_PER_CONNECTION) connection.held.add(log);
      if (wasHeld && !isHeld) this.#changes.push({ type: "stable", log });
    }
    // In a session, a response omits the partitions whose offsets have not changed.
    for (const log of connection.held) {
      if (log.lastStableOffset === undefined) connection.held.delete(log);
      else this.#changes.push({ type: "stable", log });
    }
  }

  #addRecords(
    connection: Connection,
    cursor: Cursor,
    { abortedTransactions }: FetchResponsePartitionData,
    set: RecordSet | undefined,
  ): void {
    const { consumer: progress, offset } = cursor;
    if (!this.#moveTo(connection, cursor)) return;
    progress.nextCause = undefined;
    const aborted = new Set(abortedTransactions?.map(({ producerId }) => producerId));
    let hasRecords = false;
    for (
      const { baseOffset, lastOffset, isControl, producerId, count, codec } of set?.batches ?? []
    ) {
      const end = (toOffset(lastOffset) ?? -1) + 1;
      if (end <= offset) continue;
      progress.position = end;
      if (isControl || count === 0 || aborted.has(producerId)) continue;
      if (progress.compression?.codec !== codec && end > (progress.recordsEnd ?? 0)) {
        progress.compression = { codec, since: progress.compression && Number(baseOffset) };
      }
      progress.recordsEnd = end;
      hasRecords = true;
    }
    const isPartial = set?.batches.length === 0 && set.partialBytes !== undefined;
    this.#changes.push({ type: "fetch", progress, offset, hasRecords, isPartial });
  }

  /** Makes the cursor's offset its consumer's position. Returns whether positions are meaningful. */
  #moveTo({ id, clientId, readsCommitted }: Connection, { consumer, offset: to }: Cursor): boolean {
    const { position: from, nextCause, listed, committed } = consumer;
    const isSameConnection = consumer.connection === id;
    if (!isSameConnection) {
      if (consumer.previousConnection === id && from !== to) consumer.alternations++;
      [consumer.previousConnection, consumer.connection] = [consumer.connection, id];
    }
    consumer.clientId = clientId;
    consumer.readsCommitted = readsCommitted!;
    consumer.position = to;
    consumer.firstOffset ??= to;
    if (consumer.alternations >= MAX_ALTERNATIONS) {
      delete consumer.recordsEnd;
      return false;
    }
    if (from === to) return true;
    const isExplicit = to !== committed && (to === listed || (isSameConnection && !nextCause));
    const cause = nextCause && nextCause !== "other"
      ? nextCause
      : isExplicit
      ? "explicit"
      : "other";
    consumer.nextCause = consumer.listed = undefined;
    this.#changes.push({ type: "seek", progress: consumer, from, to, cause });
    return true;
  }

  #addProduce(connection: Connection, event: MessageEvent): void {
    if ((event.message as Struct)["acks"] === 0) return;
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
      const minOffset = isNew ? log.endOffset ?? 0 : 0;
      this.#addPending(connection, log, { request: event.id, value: count ?? 1, minOffset });
    }
  }

  #addProduced(connection: Connection, event: MessageEvent): void {
    const { responses } = event.message as ProduceResponse;
    for (const [log, result] of this.#list(event, responses, (t) => t.partitionResponses)) {
      const sent = this.#takePending(connection, log, event);
      const offset = toOffset(result.baseOffset);
      if (!sent || result.errorCode !== ErrorCode.NONE || offset === undefined) continue;
      // Batches that were in flight together all show the same truncation.
      if (offset < sent.minOffset! && sent.minOffset! <= log.endOffset!) {
        this.#truncate(log, offset);
      }
      log.endOffset = Math.max(log.endOffset ?? 0, offset + sent.value);
      this.#changes.push({ type: "log", log });
    }
  }

  #truncate(log: Log, to: number): void {
    this.#changes.push({ type: "truncation", log, from: log.endOffset!, to });
    log.endOffset = to;
    for (const consumer of log.consumers.values()) delete consumer.recordsEnd;
  }

  #addCommit(connection: Connection, event: MessageEvent): void {
    const { topics, memberId } = event.message as OffsetCommitRequest;
    for (const [log, entry] of this.#list(event, topics, (topic) => topic.partitions)) {
      const value = toOffset(entry.committedOffset) ?? -1;
      this.#addPending(connection, log, { request: event.id, value, isMember: memberId !== "" });
    }
  }

  #addCommitted(connection: Connection, event: MessageEvent): void {
    const { topics } = event.message as OffsetCommitResponse;
    const group = event.request?.groups[0];
    const isTransactional = event.apiKey === ApiKey.TxnOffsetCommit;
    for (const [log, { errorCode }] of this.#list(event, topics, (topic) => topic.partitions)) {
      const sent = this.#takePending(connection, log, event);
      if (!sent || group === undefined || errorCode !== ErrorCode.NONE) continue;
      const progress = this.#getConsumer(log, group, connection);
      if (!progress) continue;
      const { value: to, isMember } = sent;
      const from = progress.committed;
      const isExternal = !isMember && !isTransactional &&
        progress.clientId !== connection.clientId &&
        this.#findReader(log, connection) === undefined;
      if (!isExternal && !isTransactional) this.#link(progress, connection);
      if (!isExternal) progress.clientId ??= connection.clientId;
      progress.committed = to < 0 ? undefined : to;
      progress.isCommitProvisional = isTransactional;
      if (to >= 0) this.#changes.push({ type: "commit", progress, from, to, isExternal });
    }
  }

  #addGroupOffsets(connection: Connection, event: MessageEvent): void {
    const response = event.message as OffsetFetchResponse;
    const groups = response.groups.length > 0
      ? response.groups
      : [{ groupId: event.request?.groups[0], topics: response.topics }];
    for (const { groupId, topics } of groups) {
      for (const [log, entry] of this.#list(event, topics, (topic) => topic.partitions)) {
        if (groupId === undefined || entry.errorCode !== ErrorCode.NONE) continue;
        const consumer = this.#getConsumer(log, groupId, connection);
        if (!consumer) continue;
        const offset = toOffset(entry.committedOffset);
        const isLost = offset === undefined && consumer.committed !== undefined &&
          !consumer.isCommitProvisional;
        if (isLost) consumer.position = consumer.committed!;
        if (consumer.nextCause !== "out-of-range" && consumer.nextCause !== "lost-offset") {
          consumer.nextCause = isLost
            ? "lost-offset"
            : offset === undefined
            ? "no-offset"
            : "other";
        }
        consumer.committed = offset;
        consumer.previousConnection = consumer.connection = undefined;
        consumer.alternations = 0;
        this.#link(consumer, connection);
      }
    }
  }

  #addListOffsets(connection: Connection, event: MessageEvent): void {
    const { topics } = event.message as ListOffsetsRequest;
    for (const [log, { timestamp }] of this.#list(event, topics, (topic) => topic.partitions)) {
      if (timestamp !== OffsetSpec.LATEST) continue;
      this.#addPending(connection, log, { request: event.id, value: 0 });
    }
  }

  #addListedOffsets(connection: Connection, event: MessageEvent): void {
    const { topics } = event.message as ListOffsetsResponse;
    for (const [log, entry] of this.#list(event, topics, (topic) => topic.partitions)) {
      const isLatest = this.#takePending(connection, log, event) !== undefined;
      const offset = toOffset(entry.oldStyleOffsets[0] ?? entry.offset);
      if (entry.errorCode !== ErrorCode.NONE || offset === undefined) continue;
      const consumer = this.#findGroup(log, connection) ?? this.#findReader(log, connection);
      if (consumer) consumer.listed = offset;
      if (!isLatest) continue;
      log.endOffset = Math.max(log.endOffset ?? 0, offset);
      this.#changes.push({ type: "log", log });
    }
  }

  /** Returns the entries of a message for each partition, with that partition's log. */
  #list<Topic extends object, Entry extends object>(
    event: MessageEvent,
    topics: readonly Topic[] | undefined,
    getEntries: (topic: Topic) => readonly Entry[] | undefined,
  ): [Log, Entry][] {
    const list: [Log, Entry][] = [];
    for (const topic of topics ?? []) {
      const name = getTopic(event, topic as Struct, "topics");
      for (const entry of getEntries(topic) ?? []) {
        const { partitionIndex, partition, index } = entry as Record<string, number>;
        const log = this.#getLog(name, partitionIndex ?? partition ?? index);
        if (log) list.push([log, entry]);
      }
    }
    return list;
  }

  #getLog(topic: string | undefined, partition: number | undefined): Log | undefined {
    if (topic === undefined || partition === undefined) return undefined;
    const known = this.#topics.get(topic)?.get(partition);
    if (known || !this.#budget.charge(1, this.#topics.has(topic) ? "" : topic)) return known;
    const log = { topic: limitName(topic), partition, consumers: new Map(), sequences: new Map() };
    this.#topics.set(topic, (this.#topics.get(topic) ?? new Map()).set(partition, log));
    return log;
  }

  /** Moves what is known under a topic's ID to its name, unless the name is in use already. */
  #rename(id: string, name: string): void {
    const partitions = id === name ? undefined : this.#topics.get(id);
    if (partitions === undefined) return;
    this.#topics.delete(id);
    for (const log of partitions.values()) log.topic = limitName(name);
    this.#topics.set(name, new Map([...partitions, ...this.#topics.get(name) ?? []]));
  }

  /** Returns the progress of a group or, without one, of the connection's client. */
  #getConsumer(log: Log, group: string | undefined, connection: Connection): Consumer | undefined {
    const key = group === undefined ? getClientKey(connection) : `group ${limitName(group)}`;
    if (!this.#budget.admit(log.consumers, key, MAX_CONSUMERS_PER_PARTITION)) return undefined;
    if (!log.consumers.has(key)) {
      const name = group && limitName(group);
      log.consumers.set(key, { log, group: name, clients: new Set(), alternations: 0 });
    }
    return log.consumers.get(key);
  }

  #findReader(log: Log, connection: Connection): Consumer | undefined {
    return log.consumers.get(getClientKey(connection));
  }

  #findGroup(log: Log, connection: Connection): Consumer | undefined {
    const key = getClientKey(connection);
    const groups = [...log.consumers.values()].filter(({ clients }) => clients.has(key));
    // Of several groups, it can only be one that has requested its offset and not fetched since.
    const [only, other] = groups.length > 1
      ? groups.filter((g) => g.connection === undefined)
      : groups;
    return other ? undefined : only;
  }

  #link({ clients }: Consumer, connection: Connection): void {
    const key = getClientKey(connection);
    if (this.#budget.admit(clients, key)) clients.add(key);
  }

  #setCursor(connection: Connection, log: Log, offset: number): Cursor | undefined {
    const known = connection.cursors.get(log);
    let consumer = known?.consumer;
    if (consumer?.group === undefined) {
      // A capture can begin after a member has requested its offsets, and before its next commit.
      const group = this.#findGroup(log, connection);
      if (group && consumer) log.consumers.delete(getClientKey(connection));
      consumer = group ?? this.#getConsumer(log, undefined, connection);
    }
    if (!consumer || !(known || this.#reserve(connection))) return undefined;
    const cursor = { consumer, offset };
    connection.cursors.set(log, cursor);
    return cursor;
  }

  /** After a frame that could not be read, a jump in a position may be no more than that frame. */
  #forgetPositions(id: number): void {
    const connection = this.#connections.get(id);
    if (connection === undefined) return;
    for (const { consumer } of connection.cursors.values()) {
      if (consumer.connection !== id) continue;
      delete consumer.position;
      consumer.connection = undefined;
    }
    this.#release(connection, connection.cursors.size);
    connection.cursors.clear();
  }

  #addPending(connection: Connection, log: Log, entry: Pending): void {
    if (!this.#reserve(connection)) return;
    const queue = connection.pending.get(log);
    if (queue) queue.push(entry);
    else connection.pending.set(log, [entry]);
  }

  /** Returns a partition's part of the request, and drops those whose responses were not captured. */
  #takePending(connection: Connection, log: Log, { pairedWith = 0 }: MessageEvent) {
    const queue = connection.pending.get(log) ?? [];
    let last: Pending | undefined;
    while (queue[0] && queue[0].request <= pairedWith) {
      last = queue.shift();
      this.#release(connection, 1);
    }
    if (queue.length === 0) connection.pending.delete(log);
    return last?.request === pairedWith ? last : undefined;
  }

  #reserve(connection: Connection): boolean {
    if (this.#entries >= MAX_ENTRIES) {
      this.#budget.noteOmission();
      return false;
    }
    this.#release(connection, -1);
    return true;
  }

  #release(connection: Connection, count: number): void {
    connection.entries -= count;
    this.#entries -= count;
  }

  #getConnection(id: number, host = ""): Connection {
    let connection = this.#connections.get(id);
    if (connection) return connection;
    if (this.#connections.size >= MAX_CONNECTIONS) {
      this.#removeConnection(this.#connections.keys().next().value!);
    }
    connection = {
      id,
      host,
      clientId: "",
      cursors: new Map(),
      pending: new Map(),
      held: new Set(),
      entries: 0,
    };
    this.#connections.set(id, connection);
    return connection;
  }

  #removeConnection(id: number): void {
    this.#entries -= this.#connections.get(id)?.entries ?? 0;
    this.#connections.delete(id);
  }
}

function getClientKey({ host, clientId }: Connection): string {
  return `client ${host} ${clientId}`;
}

/** Returns an offset as a number, unless it is a placeholder such as -1 or too large to be exact. */
function toOffset(offset: bigint): number | undefined {
  return offset >= 0n && offset <= Number.MAX_SAFE_INTEGER ? Number(offset) : undefined;
}
