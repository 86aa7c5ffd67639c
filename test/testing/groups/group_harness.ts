// Plays the members of a group against a fake broker, at times that the test chooses.

import { type Api, decodeResponseFrame, encodeRequestFrame } from "kafka-wire";
import {
  ConsumerGroupDescribe,
  ConsumerGroupHeartbeat,
  type ConsumerGroupHeartbeatRequestInit,
  DeleteGroups,
  DescribeGroups,
  Heartbeat,
  JoinGroup,
  type JoinGroupRequestInit,
  LeaveGroup,
  ListGroups,
  OffsetCommit,
  type OffsetCommitRequestInit,
  OffsetDelete,
  OffsetFetch,
  SyncGroup,
} from "kafka-wire/messages";
import { FakeBroker } from "kafka-wire/testing";
import { encodeSubscription } from "../../../codec/protocol/consumer/consumer_protocol.ts";

export const GROUP_APIS: readonly Api<never, unknown>[] = [
  ConsumerGroupDescribe,
  ConsumerGroupHeartbeat,
  DeleteGroups,
  DescribeGroups,
  Heartbeat,
  JoinGroup,
  LeaveGroup,
  ListGroups,
  OffsetCommit,
  OffsetDelete,
  OffsetFetch,
  SyncGroup,
];

export const groupId = "billing";
export const topicId = "AAAAAAAAAAAAAAAAAAAAMQ";
export const SESSION_TIMEOUT_MS = 10_000;
export const REBALANCE_TIMEOUT_MS = 30_000;
export const ORDERS = { name: "orders", topicId, partitions: 4 };

export function createProtocols(...names: string[]) {
  return names.map((name) => ({ name, metadata: encodeSubscription({ topics: ["orders"] }) }));
}

export class GroupHarness {
  nowMs = 0;
  broker: FakeBroker;

  constructor(broker: FakeBroker = new FakeBroker({ topics: [ORDERS] })) {
    this.broker = broker;
  }

  /** Sends a request on a new connection. The result returns the response once there is one. */
  start<Req, Res>(api: Api<Req, Res>, request: NoInfer<Req>, version = api.maxVersion) {
    const session = this.broker.accept();
    const frame = encodeRequestFrame(api, { correlationId: 1, clientId: "test" }, request, version);
    let [action] = session.receive(frame, this.nowMs);
    const poll = (): Res | undefined => {
      action ??= session.resume(this.nowMs)[0];
      if (action?.type !== "send") return undefined;
      return decodeResponseFrame(api, action.bytes, version).body;
    };
    return Object.assign(poll, { session });
  }

  call<Req, Res>(api: Api<Req, Res>, request: NoInfer<Req>, version?: number): Res {
    const response = this.start(api, request, version)();
    if (!response) throw new Error(`The broker did not respond to ${api.name}`);
    return response;
  }

  /** Sends JoinGroup, by default in the last version that needs no member ID. */
  join(request: Partial<JoinGroupRequestInit> = {}, version = request.groupInstanceId ? 9 : 3) {
    return this.start(JoinGroup, {
      groupId,
      sessionTimeoutMs: SESSION_TIMEOUT_MS,
      rebalanceTimeoutMs: REBALANCE_TIMEOUT_MS,
      memberId: "",
      protocolType: "consumer",
      protocols: createProtocols("range"),
      ...request,
    }, version);
  }

  /** Sends SyncGroup with an assignment of one byte for each member ID. */
  sync(memberId: string, generationId: number, assigned: Record<string, number> = {}) {
    const assignments = Object.entries(assigned)
      .map(([memberId, byte]) => ({ memberId, assignment: Uint8Array.of(byte) }));
    return this.start(SyncGroup, { groupId, memberId, generationId, assignments }, 4);
  }

  heartbeat(memberId: string, generationId: number, groupInstanceId: string | null = null) {
    return this.call(Heartbeat, { groupId, memberId, generationId, groupInstanceId }).errorCode;
  }

  /** Forms a stable classic group at generation 2, and returns the leader's and follower's IDs. */
  formPair(follower: Partial<JoinGroupRequestInit> = {}): [string, string] {
    const a = this.join()()!.memberId;
    const joining = this.join(follower);
    this.join({ memberId: a });
    const b = joining()!.memberId;
    this.sync(a, 2, { [a]: 1, [b]: 2 });
    this.sync(b, 2);
    return [a, b];
  }

  /** Sends ConsumerGroupHeartbeat. With epoch 0, it subscribes to "orders". */
  beat(
    memberId: string,
    memberEpoch: number,
    request: Partial<ConsumerGroupHeartbeatRequestInit> = {},
    version?: number,
  ) {
    const joining = memberEpoch === 0 && {
      rebalanceTimeoutMs: REBALANCE_TIMEOUT_MS,
      subscribedTopicNames: ["orders"],
      topicPartitions: [],
    };
    const message = { groupId, memberId, memberEpoch, ...joining, ...request };
    return this.call(ConsumerGroupHeartbeat, message, version);
  }

  /** Commits offset 5 for a partition of "orders", and returns the error code. */
  commit(request: Partial<OffsetCommitRequestInit> = {}, partitionIndex = 0, version = 9) {
    const partitions = [{ partitionIndex, committedOffset: 5n, committedMetadata: null }];
    const topics = [{ name: "orders", topicId, partitions }];
    const response = this.call(OffsetCommit, { groupId, topics, ...request }, version);
    return response.topics[0]?.partitions[0]?.errorCode;
  }

  get state(): string | undefined {
    return this.call(ListGroups, {}).groups[0]?.groupState;
  }
}
