import { expect } from "vitest";
import { encodeSubscription } from "../../../../codec/protocol/consumer/consumer_protocol.ts";
import {
  DescribeGroups,
  type DescribeGroupsResponse,
} from "../../../../codec/protocol/messages/describe-groups.ts";
import {
  Heartbeat,
  type HeartbeatRequestInit,
  type HeartbeatResponse,
} from "../../../../codec/protocol/messages/heartbeat.ts";
import {
  JoinGroup,
  type JoinGroupRequestInit,
  type JoinGroupResponse,
} from "../../../../codec/protocol/messages/join-group.ts";
import {
  LeaveGroup,
  type LeaveGroupResponse,
} from "../../../../codec/protocol/messages/leave-group.ts";
import { ListGroups } from "../../../../codec/protocol/messages/list-groups.ts";
import {
  SyncGroup,
  type SyncGroupRequestInit,
  type SyncGroupResponse,
} from "../../../../codec/protocol/messages/sync-group.ts";
import { eventually } from "../../../support/eventually.ts";
import type { Side } from "../side.ts";
import type { Topic } from "./topic.ts";

/** Sends the requests of the members of the scenario's group, with the classic protocol. */
export class ClassicGroup {
  readonly groupId: string;
  readonly #side: Side;
  readonly #metadata: Uint8Array;

  constructor(side: Side, topic: Topic, suffix = "group") {
    this.#side = side;
    this.groupId = side.name(suffix);
    this.#metadata = encodeSubscription({ topics: [topic.name] });
  }

  async join(
    fields: Partial<JoinGroupRequestInit> = {},
    version?: number,
  ): Promise<JoinGroupResponse> {
    const response = await this.#side.call(JoinGroup, {
      groupId: this.groupId,
      sessionTimeoutMs: 300_000,
      rebalanceTimeoutMs: 300_000,
      memberId: "",
      protocolType: "consumer",
      protocols: [{ name: "range", metadata: this.#metadata }],
      ...fields,
    }, version);
    // Kafka responds to the first member before it has stored the group for others to read.
    if (!fields.memberId && response.memberId) await this.#waitForState(/./);
    return response;
  }

  /** Returns the ID that a new member must join with (KIP-394). */
  async requestMemberId(version?: number): Promise<string> {
    return (await this.#side.fails("MEMBER_ID_REQUIRED", this.join({}, version))).memberId;
  }

  sync(
    memberId: string,
    generationId: number,
    fields: Partial<SyncGroupRequestInit> = {},
    version?: number,
  ): Promise<SyncGroupResponse> {
    const protocol = { protocolType: "consumer", protocolName: "range" };
    const assignments = [{ memberId, assignment: Uint8Array.of(generationId) }];
    const request = { groupId: this.groupId, memberId, generationId, assignments };
    return this.#side.call(SyncGroup, { ...request, ...protocol, ...fields }, version);
  }

  heartbeat(
    memberId: string,
    generationId: number,
    fields: Partial<HeartbeatRequestInit> = {},
    version?: number,
  ): Promise<HeartbeatResponse> {
    const request = { groupId: this.groupId, memberId, generationId, ...fields };
    return this.#side.call(Heartbeat, request, version);
  }

  leave(
    memberId: string,
    groupInstanceId: string | null = null,
    version = LeaveGroup.maxVersion,
  ): Promise<LeaveGroupResponse> {
    const member = version < 3 ? { memberId } : { members: [{ memberId, groupInstanceId }] };
    return this.#side.call(LeaveGroup, { groupId: this.groupId, ...member }, version);
  }

  describe(version = DescribeGroups.maxVersion): Promise<DescribeGroupsResponse> {
    const request = { groups: [this.groupId], includeAuthorizedOperations: version >= 3 };
    return this.#side.call(DescribeGroups, request, version);
  }

  /** Waits until the coordinator has processed a JoinGroup request that is still pending. */
  waitForRebalance(): Promise<void> {
    return this.#waitForState(/^PreparingRebalance$/);
  }

  #waitForState(pattern: RegExp): Promise<void> {
    return eventually(async () => {
      const { groups } = await this.#side.probe(ListGroups, {});
      expect(groups.find(({ groupId }) => groupId === this.groupId)?.groupState).toMatch(pattern);
    });
  }
}
