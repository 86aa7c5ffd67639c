// Stages the requests of a consumer of the topic `orders`.

import {
  encodeAssignment,
  encodeSubscription,
} from "../../../codec/protocol/consumer/consumer_protocol.ts";
import { encodePlainBatch } from "../../../codec/protocol/records/mod.ts";
import { ErrorCode } from "../../../mod.ts";
import { BROKER, every, Link, type Scenario } from "./scenario.ts";

export interface ConsumerOptions {
  /** When it connects. */
  readonly time?: number;
  readonly client?: string;
  readonly host?: string;
  readonly group?: string;
  /** The default is the client ID. */
  readonly memberId?: string;
  readonly instanceId?: string;
  readonly readsCommitted?: boolean;
}

export interface FetchOptions {
  readonly topic?: string;
  readonly partition?: number;
  /** The log start offset, the last stable offset and the high watermark. */
  readonly start?: number;
  readonly stable?: number;
  readonly end?: number;
  readonly errorCode?: number;
  readonly timestampMs?: number;
  readonly batch?: "marker" | "aborted" | "empty" | "partial" | "corrupt" | "gzip";
  /** Replaces fields of the request. */
  readonly request?: object;
}

export interface JoinOptions {
  /** The partitions of each member. The first member is the leader. */
  readonly members?: Readonly<Record<string, readonly number[]>>;
  readonly topic?: string;
  /** The seconds until the response to JoinGroup. */
  readonly wait?: number;
  readonly reason?: string;
}

const MAGIC_BYTE = 16;
const ATTRIBUTES_LOW_BYTE = 22;

export class Consumer {
  readonly link: Link;
  readonly #member: { groupId: string; memberId: string; groupInstanceId: string | null };
  readonly #isolationLevel: number;
  #generationId = 1;
  #hasJoined = false;

  /** Uses a connection, or opens one in a scenario. */
  constructor(source: Scenario | Link, options: ConsumerOptions = {}) {
    const { time = 0, client = "app", host = "", group = "g", memberId = client } = options;
    this.link = source instanceof Link ? source : source.connect(time, BROKER, { client, host });
    this.#member = { groupId: group, memberId, groupInstanceId: options.instanceId ?? null };
    this.#isolationLevel = options.readsCommitted ? 1 : 0;
  }

  /** Sends JoinGroup and SyncGroup. */
  join(time: number, generationId = 1, options: JoinOptions = {}): this {
    const { memberId } = this.#member;
    const { members = { [memberId]: [0] }, topic = "orders", wait = 0.01, reason = null } = options;
    const [leader] = Object.keys(members);
    const metadata = encodeSubscription({ topics: [topic] }, 0);
    const assign = (partitions: readonly number[] = []) =>
      encodeAssignment({ assignedPartitions: [{ topic: "orders", partitions }] }, 0);
    const listed = Object.entries(leader === memberId ? members : {})
      .map(([memberId, partitions]) => ({ memberId, metadata, assignment: assign(partitions) }));
    const group = { ...this.#member, generationId, protocolType: "consumer" };
    const request = {
      ...group,
      sessionTimeoutMs: 45_000,
      rebalanceTimeoutMs: 300_000,
      protocols: [{ name: "range", metadata }],
      reason,
    };
    const joined = { ...group, errorCode: 0, protocolName: "range", leader, members: listed };
    const isStatic = group.groupInstanceId !== null;
    if (!this.#hasJoined && !isStatic) {
      const response = { ...joined, errorCode: ErrorCode.MEMBER_ID_REQUIRED, members: [] };
      this.link.call(time, "JoinGroup", 8, { ...request, memberId: "" }, response, 0);
    }
    const sent = !this.#hasJoined && isStatic ? { ...request, memberId: "" } : request;
    this.link.call(time, "JoinGroup", 8, sent, joined, wait);
    this.#generationId = generationId;
    this.#hasJoined = true;
    if (wait === Infinity) return this;
    const response = { errorCode: 0, assignment: assign(members[memberId]) };
    this.link.call(time + wait + 0.01, "SyncGroup", 3, { ...group, assignments: listed }, response);
    return this;
  }

  heartbeat(time: number, errorCode = 0): this {
    const request = { ...this.#member, generationId: this.#generationId };
    this.link.call(time, "Heartbeat", 3, request, { errorCode });
    return this;
  }

  /** Sends a heartbeat at `to`, and every 3 s before that back to `from`. */
  stay(from: number, to: number): this {
    for (const time of every(-3, Math.floor((to - from) / 3) + 1, to)) this.heartbeat(time);
    return this;
  }

  leave(time: number, reason: string | null = null): this {
    const request = { groupId: this.#member.groupId, members: [{ ...this.#member, reason }] };
    this.link.call(time, "LeaveGroup", 5, request, { errorCode: 0, members: [] });
    return this;
  }

  /** Requests the group's committed offset. -1 means that there is none. */
  fetchOffset(time: number, offset: number, { partition = 0, errorCode = 0 } = {}): this {
    const { groupId } = this.#member;
    const entry = { partitionIndex: partition, committedOffset: BigInt(offset), metadata: "" };
    this.link.call(
      time,
      "OffsetFetch",
      8,
      { groups: [{ groupId, topics: null }] },
      { groups: [{ groupId, topics: inTopic({ ...entry, errorCode }) }] },
    );
    return this;
  }

  /** Looks up an offset, by default the latest. */
  listOffset(time: number, offset: number, { timestamp = -1n, errorCode = 0 } = {}): this {
    const request = { replicaId: -1, topics: inTopic({ partitionIndex: 0, timestamp }) };
    const topics = inTopic({ partitionIndex: 0, errorCode, offset: BigInt(offset) });
    this.link.call(time, "ListOffsets", 5, request, { topics });
    return this;
  }

  /** Fetches from offset `from`, and receives a batch that ends before `to` unless they are equal. */
  fetch(time: number, from: number, to: number, options: FetchOptions = {}): this {
    const { partition = 0, start = 0, end = to, stable = end, errorCode = 0, batch } = options;
    const timestamp = BigInt(options.timestampMs ?? 0);
    const records = to === from ? null : encodePlainBatch({
      baseOffset: BigInt(from),
      lastOffset: BigInt(to - 1),
      isControl: batch === "marker",
      isTransactional: true,
      producerId: 7n,
      producerEpoch: 0,
      records: batch === "empty" ? [] : [{ timestamp, key: new Uint8Array(4), value: null }],
    }).subarray(0, batch === "partial" ? 30 : undefined);
    // Only the headers of batches are read, so the records need not be compressed.
    if (batch === "gzip") records![ATTRIBUTES_LOW_BYTE]! |= 1;
    if (batch === "corrupt") records![MAGIC_BYTE] = 9;
    const entry = { partition, fetchOffset: BigInt(from), partitionMaxBytes: 1_000 };
    this.link.call(time, "Fetch", 11, {
      maxWaitMs: 500,
      minBytes: 1,
      isolationLevel: this.#isolationLevel,
      topics: inTopic(entry, options.topic),
      ...options.request,
    }, {
      responses: inTopic({
        partitionIndex: partition,
        errorCode,
        logStartOffset: BigInt(start),
        lastStableOffset: BigInt(stable),
        highWatermark: BigInt(end),
        abortedTransactions: batch === "aborted" ? [{ producerId: 7n, firstOffset: 0n }] : [],
        records,
      }, options.topic),
    });
    return this;
  }

  commit(time: number, offset: number, { partition = 0, errorCode = 0, txn = "" } = {}): this {
    const entry = { partitionIndex: partition, committedOffset: BigInt(offset), errorCode };
    const response = { throttleTimeMs: 0, topics: inTopic(entry) };
    const request = { ...this.#member, ...response };
    if (txn) {
      const producer = { transactionalId: txn, producerId: 7n, producerEpoch: 0 };
      this.link.call(time, "TxnOffsetCommit", 3, { ...request, ...producer }, response);
    } else this.link.call(time, "OffsetCommit", 8, request, response);
    return this;
  }
}

/** Returns a stage in which a connection that has been used for a group loses packets. */
export function loseGroupMessages(time: number, group = "g"): (scenario: Scenario) => Link {
  return (scenario) => {
    const link = scenario.connect(0, BROKER, { client: "tool" });
    return requestNoOffsets(link, 0.05, group).addLoss(time);
  };
}

/** Sends a request that names a group, and shows nothing about it. */
export function requestNoOffsets(link: Link, time: number, groupId: string): Link {
  return link.call(time, "OffsetFetch", 5, { groupId, topics: [] }, { topics: [] });
}

function inTopic(entry: object, topic = "orders"): object[] {
  return [{ name: topic, topic, partitions: [entry] }];
}
