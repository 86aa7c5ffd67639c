import { expect } from "vitest";
import { ConfigOperation, ConfigResourceType } from "../../../../codec/protocol/enums.ts";
import { DescribeConfigs } from "../../../../codec/protocol/messages/describe-configs.ts";
import { DescribeShareGroupOffsets } from "../../../../codec/protocol/messages/describe-share-group-offsets.ts";
import { IncrementalAlterConfigs } from "../../../../codec/protocol/messages/incremental-alter-configs.ts";
import {
  ShareAcknowledge,
  type ShareAcknowledgeRequestInit,
} from "../../../../codec/protocol/messages/share-acknowledge.ts";
import {
  ShareFetch,
  type ShareFetchRequestInit,
} from "../../../../codec/protocol/messages/share-fetch.ts";
import { ShareGroupDescribe } from "../../../../codec/protocol/messages/share-group-describe.ts";
import {
  ShareGroupHeartbeat,
  type ShareGroupHeartbeatRequestInit,
} from "../../../../codec/protocol/messages/share-group-heartbeat.ts";
import { eventually } from "../../../support/eventually.ts";
import type { RawClient } from "../../raw_client.ts";
import type { Side } from "../side.ts";
import type { Topic } from "./topic.ts";

/** The first offset, the last offset, and one type for all of them or one for each. */
export type Acknowledgement = readonly [number, number, ...number[]];

type Configs = Readonly<Record<string, string>>;

/** Sends the requests of a share group that reads one topic. */
export class ShareGroup {
  readonly groupId: string;
  readonly topic: Topic;
  readonly #side: Side;

  /** Returns a group without members whose partitions are ready. By default, it reads everything. */
  static async create(side: Side, topic: Topic, configs: Configs = {}, suffix = "group") {
    const groupId = side.name(suffix);
    const group = new ShareGroup(await side.coordinator(groupId), topic, groupId);
    await group.configure({ "share.auto.offset.reset": "earliest", ...configs });
    await group.waitForAssignment("setup");
    await group.#side.probe(ShareGroupHeartbeat, { groupId, memberId: "setup", memberEpoch: -1 });
    return group;
  }

  constructor(side: Side, topic: Topic, groupId = side.name("group")) {
    this.#side = side;
    this.topic = topic;
    this.groupId = groupId;
  }

  alterConfigs(configs: Configs) {
    const entries = Object.entries(configs)
      .map(([name, value]) => ({ name, value, configOperation: ConfigOperation.SET }));
    const resources = [{ ...this.#resource, configs: entries }];
    return this.#side.call(IncrementalAlterConfigs, { resources, validateOnly: false });
  }

  /** Sets configs, and waits until every broker has them. */
  async configure(configs: Configs): Promise<void> {
    await this.alterConfigs(configs);
    const resources = [{ ...this.#resource, configurationKeys: Object.keys(configs) }];
    for (const i of this.#side.target.ports.keys()) {
      await eventually(async () => {
        const { results } = await this.#side.broker(i + 1).probe(DescribeConfigs, { resources });
        const found = results[0]!.configs.map(({ name, value }) => [name, value]);
        expect(Object.fromEntries(found)).toEqual(configs);
      });
    }
  }

  /** Joins until the member has partitions, which Kafka initializes in the background. */
  waitForAssignment(memberId: string): Promise<void> {
    const { groupId, topic } = this;
    const request = { groupId, memberId, memberEpoch: 0, subscribedTopicNames: [topic.name] };
    return eventually(async () => {
      const { assignment } = await this.#side.probe(ShareGroupHeartbeat, request);
      expect(assignment?.topicPartitions).toHaveLength(1);
    });
  }

  join(memberId: string, fields: Partial<ShareGroupHeartbeatRequestInit> = {}) {
    return this.heartbeat(memberId, 0, { subscribedTopicNames: [this.topic.name], ...fields });
  }

  heartbeat(
    memberId: string,
    memberEpoch: number,
    fields: Partial<ShareGroupHeartbeatRequestInit> = {},
  ) {
    const request = { groupId: this.groupId, memberId, memberEpoch, ...fields };
    return this.#side.call(ShareGroupHeartbeat, request);
  }

  describe() {
    const request = { groupIds: [this.groupId], includeAuthorizedOperations: true };
    return this.#side.call(ShareGroupDescribe, request);
  }

  /** Without `partitions`, describes all that the group has. */
  describeOffsets(partitions?: number[], version?: number) {
    const topics = partitions ? [{ topicName: this.topic.name, partitions }] : null;
    const groups = [{ groupId: this.groupId, topics }];
    return this.#side.call(DescribeShareGroupOffsets, { groups }, version);
  }

  /** Returns a member with its own connection to a broker. */
  async connect(side: Side, memberId: string, version?: number): Promise<ShareMember> {
    return new ShareMember(side, this, memberId, await side.connect(), version);
  }

  get #resource() {
    return { resourceType: ConfigResourceType.GROUP, resourceName: this.groupId };
  }
}

/** Sends requests about partition 0 in one share session, and keeps its epoch. */
export class ShareMember {
  epoch = 0;
  readonly client: RawClient;
  readonly #side: Side;
  readonly #group: ShareGroup;
  readonly #memberId: string;
  readonly #version: number | undefined;

  constructor(side: Side, group: ShareGroup, id: string, client: RawClient, version?: number) {
    this.#side = side;
    this.#group = group;
    this.#memberId = id;
    this.client = client;
    this.#version = version;
  }

  /** Waits for records, because Kafka loads a partition in the background. */
  fetch(fields: Partial<ShareFetchRequestInit> = {}, ...acknowledgements: Acknowledgement[]) {
    const limits = { maxWaitMs: 10_000, minBytes: 1, maxRecords: 500, batchSize: 500 };
    const request = { ...this.#createRequest(acknowledgements), forgottenTopicsData: [] };
    const body = { ...request, ...limits, ...fields };
    return this.#count(this.#side.call(ShareFetch, body, this.#version, this.client));
  }

  /** Fetches when no records are expected. */
  poll(fields: Partial<ShareFetchRequestInit> = {}, ...acknowledgements: Acknowledgement[]) {
    return this.fetch({ maxWaitMs: 300, ...fields }, ...acknowledgements);
  }

  /** Fetches no more than `maxRecords` (KIP-1206). */
  take(maxRecords: number) {
    return this.fetch({ maxRecords, shareAcquireMode: 1 });
  }

  acknowledge(...acknowledgements: Acknowledgement[]) {
    return this.send({}, ...acknowledgements);
  }

  /** Sends a ShareAcknowledge request. */
  send(fields: Partial<ShareAcknowledgeRequestInit>, ...acknowledgements: Acknowledgement[]) {
    const request = { ...this.#createRequest(acknowledgements), ...fields };
    return this.#count(this.#side.call(ShareAcknowledge, request, this.#version, this.client));
  }

  #createRequest(acknowledgements: readonly Acknowledgement[]) {
    const acknowledgementBatches = acknowledgements.map(([first, last, ...acknowledgeTypes]) => (
      { firstOffset: BigInt(first), lastOffset: BigInt(last), acknowledgeTypes }
    ));
    const { groupId, topic: { topicId } } = this.#group;
    const topics = [{ topicId, partitions: [{ partitionIndex: 0, acknowledgementBatches }] }];
    return { groupId, memberId: this.#memberId, shareSessionEpoch: this.epoch, topics };
  }

  async #count<Res extends { errorCode: number }>(pending: Promise<Res>): Promise<Res> {
    const response = await pending;
    if (!response.errorCode) this.epoch++;
    return response;
  }
}
