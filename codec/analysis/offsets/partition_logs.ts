// The partitions in a capture, and the consumers of each. The trackers in this folder share them.
//
// A capture that starts late shows some things under a provisional key first: a topic under its ID,
// and a group's fetches under its client. Each is merged into the real entry once that is known.

import { limitName } from "../../capture/kafka/resources.ts";
import { ErrorCode } from "../../protocol/catalog/constants.ts";
import { type FrameEvent, getTopic, type Struct } from "../event_fields.ts";
import type { MemoryBudget } from "../summary/counting.ts";
import type { Response } from "../traffic/connections.ts";
import type { Connection } from "../traffic/evidence.ts";
import type { TopicIdentity, TopicIds } from "../traffic/topic_ids.ts";
import type { OffsetChange, PartitionLog, Progress, SeekCause } from "./types.ts";

const MAX_CONSUMERS_PER_PARTITION = 100;

/** An offset that a response has shown a log to reach. */
export interface End extends Pick<Connection, "server" | "clock"> {
  readonly offset: number;
  readonly time: number;
}

export interface Log extends PartitionLog {
  readonly consumers: Map<string, Consumer>;
  /** The consumer that the fetches of each host and client ID belong to. */
  readonly readers: Map<string, Consumer>;
  /** The epoch and first sequence number of each producer's latest batch, to recognise retries. */
  readonly sequences: Map<bigint, number>;
  /** The highest end in the responses to each idempotent producer, or else connection, by its ID. */
  readonly ends: Map<bigint | number, End>;
  /** Where the latest truncation left the end. */
  truncatedTo?: number;
}

export interface Consumer extends Progress {
  log: Log;
  mergedInto?: Consumer;
  /** The offset of the consumer's latest Fetch request, and that request's connection. */
  cursor?: { readonly offset: number; readonly stream: Stream } | undefined;
  /** The connection that the consumer fetched on before that of `cursor`. */
  previousStream?: Stream | undefined;
  /** Why the next fetch may start somewhere else. */
  nextCause?: SeekCause | undefined;
  /** The result of the consumer's latest ListOffsets request. */
  listed?: number | undefined;
  /** The first offset that it passed unseen, until a response shows where the log starts. */
  unseenFrom?: number | undefined;
}

/** The Fetch requests of one connection, for as long as none is missing from the capture. */
export interface Stream {
  readonly readsCommitted: boolean;
  session: NonNullable<PartitionLog["session"]>;
  /** Whether the consumer may have received records just before, in a response that is missing. */
  readonly followsGap: boolean;
  isInterrupted?: boolean;
  /** Whether any of its partitions is known to be read for a group. */
  hasGroup?: boolean;
}

/** A partition in a message, with the fields of whichever API it is. */
export type Entry = Record<"partitionIndex" | "partition" | "index" | "errorCode", number> & Struct;

export class PartitionLogs {
  readonly #budget: MemoryBudget;
  readonly #topicIds: TopicIds;
  readonly #topics = new Map<string, Map<number, Log>>();
  #changes: OffsetChange[] = [];

  constructor(budget: MemoryBudget, topicIds: TopicIds) {
    this.#budget = budget;
    this.#topicIds = topicIds;
  }

  /** Adds something that the current frame shows. */
  addChange(change: OffsetChange): void {
    this.#changes.push(change);
  }

  /** Returns the changes since the last call. */
  takeChanges(): OffsetChange[] {
    const changes = this.#changes;
    this.#changes = [];
    return changes;
  }

  /** Returns the partitions of one topic, or of all that were not deleted. */
  list(topic?: string): Log[] {
    const topics = topic === undefined ? [...this.#topics.values()] : [this.#topics.get(topic)];
    return topics.flatMap((partitions) => [...partitions?.values() ?? []]);
  }

  find(topic: string, partition: number): Log | undefined {
    return this.#topics.get(topic)?.get(partition);
  }

  /** Returns the log of a partition, adding it if it is new and the budget allows. */
  get(nameOrId: string | undefined, partition: number | undefined): Log | undefined {
    if (nameOrId === undefined || partition === undefined) return undefined;
    const topic = this.#topicIds.resolve(limitName(nameOrId));
    const known = this.find(topic, partition);
    if (known || !this.#budget.charge(1, this.#topics.has(topic) ? "" : topic)) return known;
    const log = {
      topic,
      partition,
      consumers: new Map(),
      readers: new Map(),
      sequences: new Map(),
      ends: new Map(),
    };
    this.#topics.set(topic, (this.#topics.get(topic) ?? new Map()).set(partition, log));
    return log;
  }

  /** Returns the entry of each partition in the `topics` of a message, with that partition's log. */
  listEntries(event: FrameEvent, topics: unknown): [Log, Entry][] {
    const list: [Log, Entry][] = [];
    for (const topic of topics as Struct[] | null ?? []) {
      const name = getTopic(event, topic, "topics");
      if (name !== undefined && name === topic["topicId"]) this.#topicIds.addId(name);
      for (const entry of (topic["partitions"] ?? topic["partitionResponses"]) as Entry[]) {
        const log = this.get(name, entry.partitionIndex ?? entry.partition ?? entry.index);
        if (log) list.push([log, entry]);
      }
    }
    return list;
  }

  /** Returns the partitions of a response that have no error. */
  listSuccesses({ event, body }: Response): [Log, Entry][] {
    return this.listEntries(event, body!["topics"] ?? body!["responses"])
      .filter(([, { errorCode }]) => errorCode === ErrorCode.NONE);
  }

  /** Adds what is known under a topic's ID to what is known under its name. */
  rename([id, name]: TopicIdentity): void {
    const partitions = id === name ? undefined : this.#topics.get(id);
    if (partitions === undefined) return;
    this.#topics.delete(id);
    for (const source of partitions.values()) {
      const log = this.get(name, source.partition);
      if (log) this.#mergeLogs(log, source);
    }
  }

  /** Forgets a deleted topic. If it is created again, it starts at offset 0 without commits. */
  removeTopic(topic: string): void {
    for (const log of this.list(topic)) log.isRemoved = true;
    this.#topics.delete(topic);
  }

  /** Returns a group's progress on a partition, adding it if it is new and the budget allows. */
  getGroup(log: Log, groupId: string): Consumer | undefined {
    const group = limitName(groupId);
    return this.#getConsumer(log, `group ${group}`, group);
  }

  /** Attributes the fetches of a client to a group, or without one to the client itself. */
  link(log: Log, clientKey: string, groupId?: string): Consumer | undefined {
    const consumer = groupId === undefined
      ? this.#getConsumer(log, clientKey, undefined)
      : this.getGroup(log, groupId);
    if (!consumer || !this.#budget.admit(log.readers, clientKey)) return undefined;
    // A capture can begin after a member has requested its offsets, and before its next commit.
    const earlier = groupId === undefined ? undefined : log.consumers.get(clientKey);
    if (earlier) {
      log.consumers.delete(clientKey);
      this.#mergeConsumers(consumer, earlier);
    }
    log.readers.set(clientKey, consumer);
    return consumer;
  }

  /** Sets a group's committed offset. `undefined` stands for a placeholder such as -1. */
  commit(
    progress: Consumer,
    to: number | undefined,
    { clock, isExternal = false, isProvisional = false }: {
      clock?: number | undefined;
      isExternal?: boolean;
      isProvisional?: boolean;
    } = {},
  ): void {
    // A lower offset after a provisional one only shows that its transaction was aborted.
    const wasAborted = progress.isCommitProvisional && to! < progress.committed!;
    const from = wasAborted ? undefined : progress.committed;
    const fromClock = progress.commitClock;
    progress.committed = to;
    progress.commitClock = clock;
    progress.isCommitProvisional = isProvisional;
    if (to !== undefined) {
      this.addChange({ type: "commit", progress, from, fromClock, to, isExternal });
    }
  }

  #getConsumer(log: Log, key: string, group: string | undefined): Consumer | undefined {
    const create = () => ({ log, group });
    return this.#budget.getOrAdd(log.consumers, key, create, MAX_CONSUMERS_PER_PARTITION);
  }

  #mergeLogs(log: Log, source: Log): void {
    const { session, logStartOffset, lastStableOffset, endOffset = -1, writes } = source;
    if (session) Object.assign(log, { session, logStartOffset, lastStableOffset });
    if (endOffset > (log.endOffset ?? -1)) log.endOffset = endOffset;
    if (writes) log.writes ??= writes;
    if (log.ends.size === 0) source.ends.forEach((end, id) => log.ends.set(id, end));
    for (const [key, consumer] of source.consumers) {
      const known = log.readers.get(key) ?? log.consumers.get(key);
      if (known) this.#mergeConsumers(known, consumer);
      else log.consumers.set(key, Object.assign(consumer, { log }));
    }
    for (const [key, reader] of source.readers) {
      if (!log.readers.has(key)) log.readers.set(key, reader.mergedInto ?? reader);
    }
  }

  /** Continues the fetches of `from` as those of `progress`. */
  #mergeConsumers(progress: Consumer, from: Consumer): void {
    const { log, group, committed = from.committed, commitClock } = progress;
    Object.assign(progress, from, { log, group, committed, commitClock });
    from.mergedInto = progress;
    this.addChange({ type: "merge", progress, from });
  }
}

/** Drops the position of a consumer whose fetches turned out to come from several consumers. */
export function markShared(consumer: Consumer): void {
  consumer.isShared = true;
  delete consumer.position;
  delete consumer.recordsEnd;
}

/** Returns an offset as a number, unless it is a placeholder such as -1 or too large to be exact. */
export function toOffset(offset: unknown): number | undefined {
  const number = Number(offset);
  return Number.isSafeInteger(number) && number >= 0 ? number : undefined;
}
