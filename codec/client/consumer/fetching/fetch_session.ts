// A fetch session (KIP-227)
//
// A broker remembers the partitions of a full Fetch request. Each later request lists only those that
// are new, have changed or are to be forgotten, and its response only those with records, an error or
// a new end. Whenever the two sides may disagree, the next request is a full one again.

import { ErrorCode } from "../../../protocol/catalog/constants.ts";
import type { FetchResponse } from "../../../protocol/messages/fetch.ts";
import { ZERO_UUID } from "../../../protocol/wire/mod.ts";
import { formatPartition, type TopicPartition } from "../../cluster/partitions.ts";
import { nestByTopic } from "../../context/topics.ts";
import { ClientError } from "../../errors/client_error.ts";
import { createEmptiedError, isEmptiedByQuota } from "../../errors/quota.ts";
import { createResponseError } from "../../errors/response_errors.ts";
import type { AssignedPartition, Snapshot } from "../partition.ts";
import {
  type FetchResult,
  type Outcome,
  type SessionRequest,
  toResult,
} from "./leader_requests.ts";

/** The epoch of a full request that closes the session with its ID, and requests a new one. */
const INITIAL_EPOCH = 0;
/** The epoch of a full request that closes the session with its ID, and creates none. */
const FINAL_EPOCH = -1;
const MAX_EPOCH = 2 ** 31 - 1;

/** The broker has evicted the session or has restarted, or cannot continue it for another reason. */
const SESSION_ERRORS: readonly number[] = /* @__PURE__ */ (() => [
  ErrorCode.FETCH_SESSION_ID_NOT_FOUND,
  ErrorCode.INVALID_FETCH_SESSION_EPOCH,
  ErrorCode.FETCH_SESSION_TOPIC_ID_ERROR,
])();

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
  /** The ends that the broker has last reported, and does not repeat. An error clears them. */
  ends: Pick<FetchResult, "highWatermark" | "lastStableOffset"> | undefined;
}

/** The partitions that a consumer fetches from one broker. A partition is in at most one session. */
export class FetchSession {
  readonly nodeId: number;
  readonly #firstEpoch: number;
  #id = 0;
  #epoch: number;
  #respondedMs = -Infinity;
  /** The partitions' entries by key, in the order in which the broker fills its response. */
  readonly #entries = new Map<string, Entry>();
  /** The partitions to fetch. The entries of all others are forgotten with the next request. */
  readonly #members = new Map<string, Snapshot>();
  /** The keys for which the next request has news. */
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
   * Returns when a response last showed no error for a partition, even by leaving the partition
   * out.
   */
  getConfirmedMs(partition: AssignedPartition): number {
    return this.#has(partition) && this.#entries.get(partition.key)?.ends
      ? this.#respondedMs
      : -Infinity;
  }

  /**
   * Fetches a partition from where its buffer ends. The partition must have left any other session,
   * and no request may be in flight.
   */
  set(assigned: AssignedPartition, partitionMaxBytes: number): void {
    const { key, topic, topicId = ZERO_UUID, partition, replicas: { leaderEpoch } } = assigned;
    const { fetchOffset } = assigned.buffer!;
    this.#members.set(key, assigned.takeSnapshot());
    const known = this.#entries.get(key);
    // To the broker, the partition of a recreated topic is another one.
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
  delete(partition: AssignedPartition): void {
    if (!this.#has(partition)) return;
    this.#members.delete(partition.key);
    this.#changed.add(partition.key);
  }

  /** Returns the session's part of the next request. The response must go to `handleResponse`. */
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
      // The order decides which partitions get records, so as in Java, a topic can occur again.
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

  /** Returns the session's part of the request that closes it, if the broker has one. */
  createFinalRequest(): SessionRequest | undefined {
    const sessionId = this.#id;
    this.#id = 0;
    if (sessionId === 0) return undefined;
    return { sessionId, sessionEpoch: FINAL_EPOCH, topics: [], forgottenTopicsData: [] };
  }

  /**
   * Returns the outcomes of the partitions that a response mentions, and of those in `awaited` for
   * which it has no news. If the request has failed or a quota has emptied the response, that is
   * the outcome of all.
   */
  handleResponse(
    response: FetchResponse | ClientError,
    awaited: readonly AssignedPartition[],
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
    // A broker whose cache is full creates no session, and is asked again each time.
    this.#id = this.#firstEpoch === FINAL_EPOCH ? 0 : response.sessionId;
    this.#epoch = this.#id === 0 ? this.#firstEpoch : this.#epoch % MAX_EPOCH + 1;
    if (isEmptiedByQuota(response)) return this.#failAll(createEmptiedError(this.nodeId));
    this.#respondedMs = nowMs;

    const results = this.#readPartitions(response);
    for (const key of isFull ? this.#members.keys() : awaited.map(({ key }) => key)) {
      if (results.has(key) || !this.#members.has(key)) continue;
      const ends = isFull ? undefined : this.#entries.get(key)!.ends;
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
   * Compares the object and not only the key, because the partition may have been lost and assigned
   * again.
   */
  #has(partition: AssignedPartition): boolean {
    return this.#members.get(partition.key)?.partition === partition;
  }

  #readPartitions({ responses }: FetchResponse): Map<string, FetchResult | undefined> {
    const results = new Map<string, FetchResult | undefined>();
    for (const { topic, partitions } of responses) {
      for (const result of partitions) {
        const { partitionIndex: partition, errorCode, highWatermark, lastStableOffset } = result;
        const key = formatPartition({ topic, partition });
        const entry = this.#entries.get(key);
        // An unknown partition restarts the session. It is not always the broker's fault, because
        // the ID of a deleted topic has no name.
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
