// Fetch sessions (KIP-227). The broker remembers the partitions that a client reads, so that a
// request lists only those that the client has changed, and a response only those that have news.
//
// Sessions wrap both the Fetch handler and the faults. An incremental request is expanded to a full
// one before they see it, and their response is reduced afterwards, so neither knows of sessions.

import { ErrorCode } from "../../protocol/catalog/constants.ts";
import type { FetchRequest, FetchResponseInit } from "../../protocol/messages/fetch.ts";
import { ZERO_UUID } from "../../protocol/wire/mod.ts";
import type { RequestContext } from "../handlers/handler.ts";
import { FIRST_TOPIC_ID_VERSION } from "../handlers/partition_lookup.ts";

const INITIAL_EPOCH = 0;
const FINAL_EPOCH = -1;
/** Kafka's `MIN_INCREMENTAL_FETCH_SESSION_EVICTION_MS`. */
const EVICTION_MS = 120_000;
/** Beyond this memory, the least recently used sessions are evicted early. */
const MAX_BYTES = 16 << 20;
/** An estimate of the heap that a cached partition uses besides its topic name. */
const PARTITION_BYTES = 300;

type FetchContext = Pick<RequestContext, "apiVersion" | "cluster" | "node" | "nowMs">;
type RequestedTopic = FetchRequest["topics"][number];
type PartitionData = FetchResponseInit["responses"][number]["partitions"][number];
type TopicKey = Omit<FetchResponseInit["responses"][number], "partitions">;

interface CachedPartition {
  topic: string;
  readonly topicId: string;
  readonly requested: RequestedTopic["partitions"][number];
  /** What the client was last told, unless that was an error. */
  sent?: Pick<PartitionData, "highWatermark" | "logStartOffset"> | undefined;
}

/** A Fetch in progress. */
export interface PendingFetch {
  /** Lists every partition to read. */
  readonly request: FetchRequest;
  /** Turns the response to `request` into the one that the client receives. */
  finish(response: FetchResponseInit): FetchResponseInit;
}

/** The fetch sessions of one broker. */
export class FetchSessionCache {
  /** Keyed by ID, least recently used first. */
  readonly #sessions = new Map<number, FetchSession>();
  #lastId = 0;

  clear(): void {
    this.#sessions.clear();
  }

  /** Applies a request to its session, which advances even if the response is then lost. */
  begin(request: FetchRequest, context: FetchContext): PendingFetch {
    const { sessionId, sessionEpoch } = request;
    const usesTopicIds = context.apiVersion >= FIRST_TOPIC_ID_VERSION;
    const sessionless: PendingFetch = { request, finish: (response) => response };
    if (sessionEpoch === INITIAL_EPOCH || sessionEpoch === FINAL_EPOCH) {
      this.#sessions.delete(sessionId);
      if (sessionEpoch === FINAL_EPOCH) return sessionless;
      const session = new FetchSession(usesTopicIds, context.nowMs);
      session.update({ ...request, forgottenTopicsData: [] }, context);
      return { request, finish: (response) => this.#create(session, response, context) };
    }
    const fail = (errorCode: number): PendingFetch => ({
      request: { ...request, topics: [], forgottenTopicsData: [] },
      finish: (response) => ({ ...response, errorCode, responses: [] }),
    });
    const session = this.#sessions.get(sessionId);
    if (!session) return fail(ErrorCode.FETCH_SESSION_ID_NOT_FOUND);
    if (session.epoch !== sessionEpoch) return fail(ErrorCode.INVALID_FETCH_SESSION_EPOCH);
    if (session.usesTopicIds !== usesTopicIds) return fail(ErrorCode.FETCH_SESSION_TOPIC_ID_ERROR);
    session.update(request, context);
    this.#sessions.delete(sessionId);
    if (session.size === 0) return sessionless;
    this.#add(sessionId, session);
    return {
      request: { ...request, topics: session.listTopics(), forgottenTopicsData: [] },
      finish(response) {
        if (response.errorCode) return response;
        if (session.epoch === sessionEpoch + 1) {
          return { sessionId, ...response, responses: session.takeChanges(response) };
        }
        // Another connection has used the session while this request was waiting.
        return { sessionId, errorCode: ErrorCode.INVALID_FETCH_SESSION_EPOCH, responses: [] };
      },
    };
  }

  #create(session: FetchSession, response: FetchResponseInit, context: FetchContext) {
    const isThrottled = response.throttleTimeMs && response.responses.length === 0;
    if (response.errorCode || isThrottled || !this.#makeRoom(session, context)) return response;
    session.takeChanges(response);
    this.#add(++this.#lastId, session);
    return { sessionId: this.#lastId, ...response };
  }

  /** Frees a slot in a full cache: evicts an idle session, or else the smallest that is not new. */
  #makeRoom({ size, createdMs }: FetchSession, { cluster, node }: FetchContext): boolean {
    const configs = cluster.configs.broker(node.nodeId);
    const slots = configs.getNumber("max.incremental.fetch.session.cache.slots");
    if (this.#sessions.size < slots) return true;
    const entries = [...this.#sessions];
    const evicted = entries.find(([, it]) => createdMs - it.lastUsedMs > EVICTION_MS) ??
      entries.sort(([, a], [, b]) => a.size - b.size)
        .find(([, it]) => it.size < size && it.lastUsedMs - it.createdMs > EVICTION_MS);
    return evicted !== undefined && this.#sessions.delete(evicted[0]);
  }

  #add(id: number, session: FetchSession): void {
    this.#sessions.set(id, session);
    let bytes = 0;
    for (const [id, { sizeBytes }] of [...this.#sessions].reverse()) {
      bytes += sizeBytes;
      if (bytes > MAX_BYTES) this.#sessions.delete(id);
    }
  }
}

class FetchSession {
  readonly usesTopicIds: boolean;
  readonly createdMs: number;
  lastUsedMs = 0;
  /** The epoch that the next request must have. */
  epoch = INITIAL_EPOCH;
  sizeBytes = 0;
  /** In the order in which they are read. */
  readonly #partitions = new Map<string, CachedPartition>();

  constructor(usesTopicIds: boolean, nowMs: number) {
    this.usesTopicIds = usesTopicIds;
    this.createdMs = nowMs;
  }

  get size(): number {
    return this.#partitions.size;
  }

  update({ topics, forgottenTopicsData }: FetchRequest, { cluster, nowMs }: FetchContext): void {
    for (const { partitions, ...topic } of topics) {
      for (const requested of partitions) {
        const key = this.#toKey(topic, requested.partition);
        this.#partitions.set(key, { ...topic, ...this.#partitions.get(key), requested });
      }
    }
    for (const topic of forgottenTopicsData) {
      for (const index of topic.partitions) this.#partitions.delete(this.#toKey(topic, index));
    }
    this.sizeBytes = 0;
    for (const cached of this.#partitions.values()) {
      // Remember the topic's name even after its deletion. That is how Kafka notices a recreated
      // topic.
      cached.topic ||= cluster.topicById(cached.topicId)?.name ?? "";
      this.sizeBytes += PARTITION_BYTES + cached.topic.length;
    }
    this.lastUsedMs = nowMs;
    this.epoch++;
  }

  /**
   * Returns the partitions in order, by topic. A topic recurs if its partitions are not adjacent.
   */
  listTopics(): RequestedTopic[] {
    return groupByTopic([...this.#partitions.values()].map((it) => [it, it.requested]));
  }

  /** Returns the parts of a response that the client does not know yet, and remembers them. */
  takeChanges({ responses }: FetchResponseInit): FetchResponseInit["responses"] {
    const all = responses.flatMap((topic) => topic.partitions.map((it) => [topic, it] as const));
    return groupByTopic(all.filter(([topic, partition]) => this.#takeChange(topic, partition)));
  }

  #takeChange(topic: TopicKey, partition: PartitionData): boolean {
    const { errorCode, highWatermark, logStartOffset, records } = partition;
    const key = this.#toKey(topic, partition.partitionIndex);
    const cached = this.#partitions.get(key);
    if (!cached) return true;
    const { sent } = cached;
    cached.sent = errorCode ? undefined : { highWatermark, logStartOffset };
    // A partition with records moves to the end, so that partitions take turns at `maxBytes`. The
    // session's first, full response leaves the order as it is.
    if (records?.length && this.epoch > 1) {
      this.#partitions.delete(key);
      this.#partitions.set(key, cached);
    }
    // A change of only the last stable offset is not reported.
    return errorCode !== ErrorCode.NONE || Boolean(records?.length) ||
      sent?.highWatermark !== highWatermark || sent.logStartOffset !== logStartOffset ||
      (partition.preferredReadReplica ?? -1) >= 0 || (partition.divergingEpoch?.epoch ?? -1) >= 0;
  }

  #toKey({ topic, topicId }: TopicKey, index: number): string {
    return `${index} ${this.usesTopicIds ? topicId : topic}`;
  }
}

/** Merges neighbouring partitions of the same topic. */
function groupByTopic<T>(entries: readonly (readonly [TopicKey, T])[]) {
  const topics: { topic: string; topicId: string; partitions: T[] }[] = [];
  for (const [{ topic = "", topicId = ZERO_UUID }, partition] of entries) {
    const last = topics.at(-1);
    if (last?.topic === topic && last.topicId === topicId) last.partitions.push(partition);
    else topics.push({ topic, topicId, partitions: [partition] });
  }
  return topics;
}
