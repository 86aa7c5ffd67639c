// A fetch session (KIP-227)
//
// A session starts with a full Fetch request, which lists all partitions, and the broker remembers
// them. Later requests are incremental: they list only the partitions to add, update or forget.
// Their responses list only the partitions with records, an error or a new end offset. Whenever the
// consumer and the broker may disagree about the session, the next request is a full request again.

import { ErrorCode } from "../../../protocol/catalog/constants.ts";
import type { FetchResponse } from "../../../protocol/messages/fetch.ts";
import { ZERO_UUID } from "../../../protocol/wire/mod.ts";
import { formatPartition, type TopicPartition } from "../../cluster/partitions.ts";
import { nestByTopic } from "../../context/topics.ts";
import { ClientError } from "../../errors/client_error.ts";
import { createEmptiedError, isEmptiedByQuota } from "../../errors/quota.ts";
import { createResponseError } from "../../errors/response_errors.ts";
import type { FetchingPartition, ReadonlyPartition } from "../partition_access.ts";
import {
  type FetchResult,
  type Outcome,
  type SessionRequest,
  toResult,
} from "./leader_requests.ts";
import { type Snapshot, takeSnapshot } from "./snapshot.ts";

/** The session epoch of a full request that asks for a new session, and closes any old one. */
const INITIAL_EPOCH = 0;
/** The session epoch of a full request that asks for no session, and closes any old one. */
const FINAL_EPOCH = -1;
const MAX_EPOCH = 2 ** 31 - 1;

/**
 * The errors with which a broker says that it cannot continue a session, for example because it has
 * evicted the session or has restarted. A full request follows at once.
 */
const SESSION_ERRORS: readonly number[] = /* @__PURE__ */ (() => [
  ErrorCode.FETCH_SESSION_ID_NOT_FOUND,
  ErrorCode.INVALID_FETCH_SESSION_EPOCH,
  ErrorCode.FETCH_SESSION_TOPIC_ID_ERROR,
])();

/** Stands in for the result of a partition that an incremental response leaves out. */
const NO_NEWS = {
  errorCode: 0,
  records: null,
  abortedTransactions: null,
  preferredReadReplica: -1,
};

/** What the broker knows about a partition, or will after the next request. */
interface Entry extends TopicPartition {
  readonly topicId: string;
  readonly currentLeaderEpoch: number;
  readonly fetchOffset: bigint;
  readonly partitionMaxBytes: number;
  /**
   * The end offsets that the broker last reported. They are kept because an incremental response
   * leaves the partition out while they stay the same. An error clears them.
   */
  ends: Pick<FetchResult, "highWatermark" | "lastStableOffset"> | undefined;
}

/**
 * The partitions that a consumer fetches from one broker. A partition is in at most one session at
 * a time.
 */
export class FetchSession {
  readonly nodeId: number;
  readonly #firstEpoch: number;
  #id = 0;
  #epoch: number;
  #respondedMs = -Infinity;
  /** The partitions' entries by key, in the order in which the broker fills its response. */
  readonly #entries = new Map<string, Entry>();
  /**
   * The partitions to fetch, by key. If a partition is in `#entries` but not here, the next request
   * tells the broker to forget it.
   */
  readonly #members = new Map<string, Snapshot>();
  /** The keys of the partitions that the next incremental request has to add, update or forget. */
  readonly #changed = new Set<string>();

  /** @param isIncremental Whether to request a session. The broker need not create one. */
  constructor(nodeId: number, isIncremental: boolean) {
    this.nodeId = nodeId;
    this.#epoch = this.#firstEpoch = isIncremental ? INITIAL_EPOCH : FINAL_EPOCH;
  }

  get isEmpty(): boolean {
    return this.#members.size === 0;
  }

  /**
   * Returns the time of the last response if it showed that the partition has no error, and
   * otherwise `-Infinity`. An incremental response that leaves the partition out counts too.
   */
  getConfirmedMs(partition: ReadonlyPartition): number {
    return this.#has(partition) && this.#entries.get(partition.key)?.ends
      ? this.#respondedMs
      : -Infinity;
  }

  /**
   * Adds or updates a partition, so that the next request fetches it from where its buffer ends.
   * The partition must have left any other session, and no request may be in flight.
   */
  set(assigned: FetchingPartition, partitionMaxBytes: number): void {
    const { key, topic, topicId = ZERO_UUID, partition, replicas: { leaderEpoch } } = assigned;
    const { fetchOffset } = assigned.buffer!;
    this.#members.set(key, takeSnapshot(assigned));
    const known = this.#entries.get(key);
    // If the topic has been recreated, start a new session. The broker would take the new topic ID
    // for an additional partition, and keep the old partition in the session.
    if (known && known.topicId !== topicId) this.#epoch = this.#firstEpoch;
    else if (
      known?.fetchOffset === fetchOffset && known.currentLeaderEpoch === leaderEpoch &&
      known.partitionMaxBytes === partitionMaxBytes
    ) return;
    this.#changed.add(key);
    this.#entries.set(key, {
      topic,
      topicId,
      partition,
      currentLeaderEpoch: leaderEpoch,
      fetchOffset,
      partitionMaxBytes,
      ends: known?.topicId === topicId ? known.ends : undefined,
    });
  }

  /** Stops fetching a partition, and ignores it in the response that is in flight. */
  delete(partition: FetchingPartition): void {
    if (!this.#has(partition)) return;
    this.#members.delete(partition.key);
    this.#changed.add(partition.key);
  }

  /**
   * Returns the fields of the next Fetch request that name the session and its partitions. The
   * response must be passed to `handleResponse`.
   */
  createRequest(): SessionRequest {
    const isFull = this.#epoch === this.#firstEpoch;
    const topics: { topic: string; topicId: string; partitions: Entry[] }[] = [];
    const forgotten: Entry[] = [];
    for (const key of isFull ? this.#entries.keys() : this.#changed) {
      const entry = this.#entries.get(key)!;
      const { topic, topicId } = entry;
      if (!this.#members.has(key)) {
        this.#entries.delete(key);
        if (!isFull) forgotten.push(entry);
      } else if (topics.at(-1)?.topic === topic) topics.at(-1)!.partitions.push(entry);
      // The broker fills its response in the order of the request. To keep that order, a topic is
      // listed again if its partitions are not adjacent, as Java's consumer does.
      else topics.push({ topic, topicId, partitions: [entry] });
    }
    this.#changed.clear();
    const forgottenTopicsData = nestByTopic(
      forgotten,
      ({ partition }) => partition,
      (topic, partitions, { topicId }) => ({ topic, topicId, partitions }),
    );
    return { sessionId: this.#id, sessionEpoch: this.#epoch, topics, forgottenTopicsData };
  }

  /** Returns the fields of a Fetch request that closes the session, if the broker has one. */
  createFinalRequest(): SessionRequest | undefined {
    const sessionId = this.#id;
    this.#id = 0;
    if (sessionId === 0) return undefined;
    return { sessionId, sessionEpoch: FINAL_EPOCH, topics: [], forgottenTopicsData: [] };
  }

  /**
   * Updates the session from a response, and returns a result or an error for each partition that
   * the response mentions. A partition in `awaited` gets a result even if it is left out: no
   * records, and the same end offsets as before.
   *
   * If the whole request has failed, or the broker has sent an empty response because of a quota,
   * every partition in the session gets that error.
   */
  handleResponse(
    response: FetchResponse | ClientError,
    awaited: readonly FetchingPartition[],
    nowMs: number,
  ): Outcome<FetchResult>[] {
    const isFull = this.#epoch === this.#firstEpoch;
    if (response instanceof ClientError || response.errorCode !== ErrorCode.NONE) {
      this.#epoch = this.#firstEpoch;
      if (response.errorCode === ErrorCode.FETCH_SESSION_ID_NOT_FOUND) this.#id = 0;
      if (!isFull && SESSION_ERRORS.includes(response.errorCode!)) return [];
      const error = response instanceof ClientError
        ? response
        : createResponseError(response.errorCode);
      return this.#failAll(error);
    }
    // A broker whose session cache is full returns the ID 0. The next request is then a full
    // request, which asks for a session again.
    this.#id = this.#firstEpoch === FINAL_EPOCH ? 0 : response.sessionId;
    this.#epoch = this.#id === 0 ? this.#firstEpoch : this.#epoch % MAX_EPOCH + 1;
    if (isEmptiedByQuota(response)) return this.#failAll(createEmptiedError(this.nodeId));
    this.#respondedMs = nowMs;

    const results = this.#readPartitions(response);
    for (const key of isFull ? this.#members.keys() : awaited.map(({ key }) => key)) {
      if (results.has(key) || !this.#members.has(key)) continue;
      const ends = isFull ? undefined : this.#entries.get(key)!.ends;
      // The response has left this partition out. That is valid only in an incremental response,
      // and only if the broker has reported the partition's end offsets before. If it is not valid,
      // start a new session, and store `undefined`, which `toResult` turns into an error.
      if (!ends) this.#epoch = this.#firstEpoch;
      results.set(key, ends && { ...ends, ...NO_NEWS });
    }
    const outcomes: Outcome<FetchResult>[] = [];
    for (const [key, result] of results) {
      const snapshot = this.#members.get(key);
      if (snapshot) outcomes.push([snapshot, toResult(result)]);
    }
    return outcomes;
  }

  #failAll(error: ClientError): Outcome<FetchResult>[] {
    return Array.from(this.#members.values(), (snapshot) => [snapshot, error]);
  }

  /**
   * Returns whether a partition is in the session. It compares the object and not only the key,
   * because a partition that was lost and assigned again is a new object with the same key.
   */
  #has(partition: ReadonlyPartition): boolean {
    return this.#members.get(partition.key)?.partition === partition;
  }

  #readPartitions({ responses }: FetchResponse): Map<string, FetchResult | undefined> {
    const results = new Map<string, FetchResult | undefined>();
    for (const { topic, partitions } of responses) {
      for (const result of partitions) {
        const { partitionIndex: partition, errorCode, highWatermark, lastStableOffset } = result;
        const key = formatPartition({ topic, partition });
        const entry = this.#entries.get(key);
        // If the response has a partition that we do not know, start a new session, but report no
        // error. The broker need not be at fault: responses identify topics by ID, and we can no
        // longer map the ID of a deleted topic to its name.
        if (!entry) this.#epoch = this.#firstEpoch;
        else {
          entry.ends = errorCode === ErrorCode.NONE
            ? { highWatermark, lastStableOffset }
            : undefined;
          results.set(key, result);
          // A partition that has returned records moves to the end, as it does in the broker's
          // session, so that the other partitions come first next time.
          if (result.records?.length && this.#entries.delete(key)) this.#entries.set(key, entry);
        }
      }
    }
    return results;
  }
}
