// Share groups (KIP-932).

import { setTimeout as sleep } from "node:timers/promises";
import { expect } from "vitest";
import {
  AcknowledgeType,
  AclOperation,
  AclPermissionType,
  AclResourceType,
} from "../../../codec/protocol/enums.ts";
import { AlterShareGroupOffsets } from "../../../codec/protocol/messages/alter-share-group-offsets.ts";
import { DeleteGroups } from "../../../codec/protocol/messages/delete-groups.ts";
import { DescribeGroups } from "../../../codec/protocol/messages/describe-groups.ts";
import { Fetch } from "../../../codec/protocol/messages/fetch.ts";
import { Heartbeat } from "../../../codec/protocol/messages/heartbeat.ts";
import { JoinGroup } from "../../../codec/protocol/messages/join-group.ts";
import { LeaveGroup } from "../../../codec/protocol/messages/leave-group.ts";
import { ListGroups } from "../../../codec/protocol/messages/list-groups.ts";
import { OffsetDelete } from "../../../codec/protocol/messages/offset-delete.ts";
import { readBatches } from "../../../codec/protocol/records/mod.ts";
import { eventually } from "../../support/eventually.ts";
import { withAcls } from "./acls.ts";
import { ConsumerGroup, createTopic } from "./consumer_groups.ts";
import { Producer } from "./helpers/producer.ts";
import { type Acknowledgement, ShareGroup } from "./helpers/share_group.ts";
import { createBatch, FIRST_TIMESTAMP, Topic } from "./helpers/topic.ts";
import { createPartition } from "./replicas.ts";
import { listVersions, type Scenarios, type Side } from "./side.ts";
import { DescribeShareGroupOffsets } from "../../../codec/protocol/messages/describe-share-group-offsets.ts";
import { ShareFetch } from "../../../codec/protocol/messages/share-fetch.ts";

const { GAP, ACCEPT, RELEASE, REJECT, RENEW } = AcknowledgeType;
const NO_FETCH = { maxWaitMs: 0, minBytes: 0, maxBytes: 0, maxRecords: 0 };

/** Creates a topic with batches of these sizes, a group, and two members without sessions. */
async function setUp(side: Side, sizes: number[], configs: Record<string, string> = {}) {
  const topic = await Topic.create(side, 2);
  for (const size of sizes) await topic.produce(createBatch(size));
  const group = await ShareGroup.create(side, topic, configs);
  return { topic, group, a: await group.connect(side, "a"), b: await group.connect(side, "b") };
}

function listPartitions({ topicId }: Topic, ...indexes: number[]) {
  const partitions = indexes.map((partitionIndex) => ({
    partitionIndex,
    acknowledgementBatches: [],
  }));
  return [{ topicId, partitions }];
}

function alterOffsets(side: Side, { groupId, topic }: ShareGroup, partitionIndex = 0) {
  const topics = [{ topicName: topic.name, partitions: [{ partitionIndex, startOffset: 2n }] }];
  return side.call(AlterShareGroupOffsets, { groupId, topics });
}

export const shareGroupScenarios: Scenarios = {
  async "keeps the members of a share group"(side) {
    const group = new ShareGroup(side, await createTopic(side, 1));
    await side.fails("GROUP_ID_NOT_FOUND", group.describe());
    for (const epoch of [1, -1]) {
      await side.fails("GROUP_ID_NOT_FOUND", group.heartbeat("a", epoch));
    }
    const first = await group.join("a", { rackId: "r1" });
    await group.waitForAssignment("a");
    const { memberEpoch } = await group.heartbeat("a", first.memberEpoch);
    await group.join("b");
    await group.describe();
    await group.heartbeat("a", memberEpoch);
    await group.heartbeat("a", memberEpoch, { subscribedTopicNames: [group.topic.name] });
    for (const epoch of [first.memberEpoch, 99]) {
      await side.fails("FENCED_MEMBER_EPOCH", group.heartbeat("a", epoch));
    }
    for (const epoch of [1, -1]) await side.fails("UNKNOWN_MEMBER_ID", group.heartbeat("c", epoch));
    await group.heartbeat("a", memberEpoch + 1, { subscribedTopicNames: [] });
    await side.call(ListGroups, { typesFilter: ["share"] });
    await side.fails("NON_EMPTY_GROUP", side.call(DeleteGroups, { groupsNames: [group.groupId] }));
    await group.heartbeat("a", -1);
    await group.describe();
    await group.heartbeat("b", -1);
    await group.describe();
    await side.call(DeleteGroups, { groupsNames: [group.groupId] });
    await side.fails("GROUP_ID_NOT_FOUND", group.describe());
    await group.describeOffsets();
  },

  async "rejects invalid heartbeats and configs of a share group"(side) {
    const group = new ShareGroup(side, Topic.unknown(side));
    for (
      const fields of [
        { memberId: "" },
        { memberId: "x".repeat(37) },
        { groupId: "" },
        { rackId: "" },
        { memberEpoch: -2 },
        { subscribedTopicNames: [] },
      ]
    ) await side.fails("INVALID_REQUEST", group.join("a", fields));
    await group.join("a");
    for (
      const [name, value] of [
        ["share.auto.offset.reset", "none"],
        ["share.auto.offset.reset", "by_duration:1h"],
        ["share.delivery.count.limit", "11"],
        ["share.partition.max.record.locks", "5000"],
        ["share.record.lock.duration.ms", "60001"],
      ]
    ) await side.fails("INVALID_CONFIG", group.alterConfigs({ [name!]: value! }));
  },

  async "keeps share groups and other groups apart"(side) {
    const { topic, group } = await setUp(side, []);
    const { groupId } = group;
    const consumers = new ConsumerGroup(side, topic);
    const member = { groupId, memberId: "a", generationId: 1 };
    await side.fails("GROUP_ID_NOT_FOUND", consumers.join("a"));
    await side.fails("GROUP_ID_NOT_FOUND", consumers.describe());
    await side.fails("GROUP_ID_NOT_FOUND", side.call(DescribeGroups, { groups: [groupId] }));
    await side.fails("GROUP_ID_NOT_FOUND", topic.commitOffset(1n));
    await topic.fetchOffsets();
    await side.fails("GROUP_ID_NOT_FOUND", side.call(OffsetDelete, { groupId, topics: [] }));
    await side.fails("UNKNOWN_MEMBER_ID", side.call(Heartbeat, member));
    await side.fails("UNKNOWN_MEMBER_ID", side.call(LeaveGroup, { groupId, members: [member] }));
    const protocols = [{ name: "range", metadata: new Uint8Array(0) }];
    const join = { groupId, memberId: "", sessionTimeoutMs: 30_000, protocolType: "consumer" };
    await side.fails("INCONSISTENT_GROUP_PROTOCOL", side.call(JoinGroup, { ...join, protocols }));

    const other = new ShareGroup(side, topic, side.name("other"));
    await topic.commitOffset(1n, { groupId: other.groupId });
    await side.fails("GROUP_ID_NOT_FOUND", other.join("a"));
    await side.fails("GROUP_ID_NOT_FOUND", other.describe());
    await side.fails("GROUP_ID_NOT_FOUND", alterOffsets(side, other));
    await other.describeOffsets();
  },

  async "delivers and acknowledges a share group's records in every version"(side) {
    const topic = await Topic.create(side);
    for (const size of [3, 3, 3]) await topic.produce(createBatch(size));
    for (const version of listVersions(ShareFetch)) {
      const group = await ShareGroup.create(side, topic, {}, `v${version}`);
      const member = await group.connect(side, "a", version);
      await group.describeOffsets();
      await member.fetch({ maxRecords: 4 });
      await group.describeOffsets();
      await member.acknowledge([0, 3, ACCEPT, RELEASE, REJECT, GAP]);
      for (const version of listVersions(DescribeShareGroupOffsets)) {
        await group.describeOffsets([0], version);
      }
      await member.fetch({ maxRecords: 0 }, [4, 5, RELEASE]);
      await member.fetch();
      await member.poll({}, [1, 1, ACCEPT], [4, 8, ACCEPT]);
      await group.describeOffsets();
      await member.poll();
    }
  },

  async "limits a share fetch by records and by bytes"(side) {
    const { a, b } = await setUp(side, [5, 5, 5, 5, 5, 5, 5, 5]);
    await a.take(2);
    await b.take(4);
    await a.fetch({ maxRecords: 1 });
    await a.fetch({ maxBytes: 1 });
    await b.fetch({ maxRecords: 16, batchSize: 7 });
    await a.acknowledge([0, 1, RELEASE], [6, 14, RELEASE]);
    await b.take(3);
    await b.fetch();
  },

  async "applies all of a partition's share acknowledgements or none"(side) {
    const { a, b } = await setUp(side, [6]);
    await a.take(3);
    await b.take(2);
    const malformed: Acknowledgement[][] = [
      [[1, 0, ACCEPT]],
      [[0, 0]],
      [[0, 2, ACCEPT, ACCEPT]],
      [[0, 0, 5]],
      [[0, 0, RENEW]],
      [[2, 2, ACCEPT], [0, 0, ACCEPT]],
      [[0, 6, ACCEPT]],
      [[7, 7, ACCEPT]],
    ];
    for (const batches of malformed) await side.fails("INVALID_REQUEST", a.acknowledge(...batches));
    await side.fails("INVALID_RECORD_STATE", a.acknowledge([0, 3, ACCEPT]));
    await side.fails("INVALID_RECORD_STATE", a.acknowledge([0, 1, ACCEPT], [1, 2, ACCEPT]));
    await side.fails("INVALID_RECORD_STATE", a.fetch(NO_FETCH, [0, 0, ACCEPT], [5, 5, ACCEPT]));
    await a.acknowledge([0, 0, ACCEPT], [2, 2, ACCEPT]);
    await b.acknowledge([0, 0, REJECT]);
    await side.fails("INVALID_RECORD_STATE", a.acknowledge([2, 2, ACCEPT]));
    await a.acknowledge([0, 1, ACCEPT]);
    await b.take(1);
    await b.acknowledge([3, 5, ACCEPT]);
    await side.fails("INVALID_RECORD_STATE", a.acknowledge([6, 6, ACCEPT]));
  },

  async "delivers smaller portions as a share group nears its delivery limit"(side) {
    const { group, a } = await setUp(side, [8, 2]);
    for (let deliveries = 0; deliveries < 50;) {
      const { acquiredRecords } = (await a.fetch()).responses[0]!.partitions[0]!;
      const ranges = acquiredRecords
        .map((it): Acknowledgement => [Number(it.firstOffset), Number(it.lastOffset), RELEASE]);
      for (const [first, last] of ranges) deliveries += last - first + 1;
      await a.acknowledge(...ranges);
    }
    await a.poll();
    await group.describeOffsets([0]);
  },

  async "limits the records that a share group has in flight"(side) {
    const configs = { "share.partition.max.record.locks": "100" };
    const { a, b } = await setUp(side, [60, 60, 60], configs);
    await a.take(500);
    await b.take(500);
    await a.acknowledge([1, 99, ACCEPT]);
    await b.poll();
    const waiting = b.fetch();
    await a.acknowledge([0, 0, ACCEPT]);
    await waiting;
  },

  async "expires and renews the locks of a share group"(side) {
    const { group, a, b } = await setUp(side, [3], { "share.record.lock.duration.ms": "2000" });
    await a.take(3);
    await sleep(1000);
    await side.fails("INVALID_REQUEST", a.fetch({ isRenewAck: true }, [0, 0, RENEW]));
    await a.fetch({ ...NO_FETCH, isRenewAck: true }, [0, 0, RENEW]);
    await a.send({ isRenewAck: true }, [1, 1, RENEW]);
    await b.fetch();
    await side.fails("INVALID_RECORD_STATE", a.acknowledge([2, 2, ACCEPT]));
    await a.send({ isRenewAck: true }, [0, 1, ACCEPT, RENEW]);
    await group.configure({ "share.renew.acknowledge.enable": "false" });
    await side.fails("INVALID_RECORD_STATE", a.send({ isRenewAck: true }, [1, 1, RENEW]));
    await sleep(2500);
    await side.fails("INVALID_RECORD_STATE", a.acknowledge([1, 1, ACCEPT]));
    await a.fetch();
  },

  async "checks the epochs of share sessions"(side) {
    const { topic, group, a } = await setUp(side, [2]);
    for (const shareSessionEpoch of [1, -1]) {
      await side.fails("SHARE_SESSION_NOT_FOUND", a.fetch({ shareSessionEpoch }));
      await side.fails("SHARE_SESSION_NOT_FOUND", a.send({ shareSessionEpoch }));
    }
    await side.fails("INVALID_SHARE_SESSION_EPOCH", a.acknowledge());
    await side.fails("INVALID_REQUEST", a.fetch({}, [0, 0, ACCEPT]));
    for (const fields of [{ groupId: null }, { memberId: null }, { memberId: "" }]) {
      await side.fails("INVALID_REQUEST", a.fetch(fields));
      await side.fails("INVALID_REQUEST", a.send(fields));
    }
    await a.fetch(NO_FETCH);
    await side.fails("UNKNOWN_TOPIC_OR_PARTITION", a.acknowledge([0, 0, ACCEPT]));
    await a.fetch();
    await a.acknowledge();
    for (const shareSessionEpoch of [1, 9]) {
      await side.fails("INVALID_SHARE_SESSION_EPOCH", a.fetch({ shareSessionEpoch }));
      await side.fails("INVALID_SHARE_SESSION_EPOCH", a.send({ shareSessionEpoch }));
    }
    a.epoch = 0;
    await a.poll();
    await a.acknowledge([0, 0, ACCEPT]);

    const waiting = a.fetch();
    await sleep(300);
    const twin = await group.connect(side, "a");
    twin.epoch = a.epoch + 1;
    await twin.acknowledge([1, 1, ACCEPT]);
    await topic.produce(createBatch());
    await side.fails("INVALID_SHARE_SESSION_EPOCH", waiting);
    await twin.acknowledge([2, 2, ACCEPT]);
  },

  async "adds and forgets the partitions of a share session"(side) {
    const { topic, a, b } = await setUp(side, [2]);
    await a.fetch();
    await a.poll({ topics: listPartitions(topic, 1) });
    const waiting = a.fetch({ topics: [] });
    await topic.produce(createBatch(), { index: 1 });
    await waiting;
    const forgottenTopicsData = [{ topicId: topic.topicId, partitions: [0] }];
    await a.poll({ forgottenTopicsData }, [0, 0, RELEASE]);
    await b.fetch();
    await a.send({ shareSessionEpoch: -1, topics: [] });
    await b.poll();

    await side.fails("UNKNOWN_TOPIC_OR_PARTITION", b.poll({ topics: listPartitions(topic, 2) }));
    const stranger = await new ShareGroup(side, topic, side.name("none")).connect(side, "a");
    await side.fails("UNKNOWN_SERVER_ERROR", stranger.poll());

    await topic.delete();
    await side.fails("UNKNOWN_TOPIC_OR_PARTITION", b.fetch({ topics: [] }));
    // Without an authorizer, the partition would have UNKNOWN_TOPIC_ID.
    await side.fails("UNKNOWN_SERVER_ERROR", b.acknowledge([0, 0, ACCEPT]));
    await side.fails("UNKNOWN_SERVER_ERROR", b.fetch({ shareSessionEpoch: b.epoch + 1 }));
  },

  async "rotates the partitions of a share session by its epoch"(side) {
    const topic = await Topic.create(side, 3);
    const group = await ShareGroup.create(side, topic);
    const member = await group.connect(side, "a");
    // Kafka loads a partition in the background, and skips it until then.
    for (const index of [0, 1, 2]) {
      await topic.produce(createBatch(), { index });
      await member.fetch({ topics: listPartitions(topic, index) });
    }
    for (const index of [0, 1, 2]) await topic.produce(createBatch(20), { index });
    // From epoch 13 on, two partitions alternate and the third starves. No fetch starts at the last
    // index, because Kafka then passes over the partition that it has just served.
    for (const epoch of [3, 4, 6, 9, 12, 13, 16, 19, 22, 24]) {
      while (member.epoch < epoch) await member.send({ topics: [] });
      await member.fetch({ topics: [], maxRecords: 1, shareAcquireMode: 1 });
    }
  },

  async "releases records when a share session or its connection closes"(side) {
    const { group, a, b } = await setUp(side, [4], { "share.delivery.count.limit": "10" });
    // Kafka releases in the background, and a waiting fetch may notice only at its deadline.
    const wait = { maxWaitMs: 2000 };
    await a.fetch();
    await a.send({ shareSessionEpoch: -1 }, [0, 0, ACCEPT]);
    await side.fails("SHARE_SESSION_NOT_FOUND", a.acknowledge([1, 1, ACCEPT]));
    await b.fetch(wait);
    await b.fetch({ shareSessionEpoch: -1 }, [1, 1, ACCEPT]);
    a.epoch = b.epoch = 0;
    await a.fetch(wait);
    // Leaving the group releases nothing.
    await group.join("a");
    await group.heartbeat("a", -1);
    await b.poll();
    a.client.close();
    await b.fetch(wait);
    const again = await group.connect(side, "a");
    await side.fails("SHARE_SESSION_NOT_FOUND", again.fetch({ shareSessionEpoch: a.epoch }));
  },

  async "starts a share group where its configs say"(side) {
    const { topic, a } = await setUp(side, [2], { "share.auto.offset.reset": "latest" });
    await topic.produce(createBatch());
    await a.poll({ maxWaitMs: 1000 });
    await topic.produce(createBatch());
    await a.fetch();

    // A start offset is stored only when a delivery ends.
    const idle = await ShareGroup.create(
      side,
      topic,
      { "share.auto.offset.reset": "latest" },
      "idle",
    );
    const first = await idle.connect(side, "a");
    await first.poll({ maxWaitMs: 1000 });
    await idle.describeOffsets([0]);
    first.client.close();
    await sleep(300);
    await topic.produce(createBatch());
    await (await idle.connect(side, "b")).poll({ maxWaitMs: 1000 });

    for (const duration of ["P36500D", "PT1H"]) {
      const configs = { "share.auto.offset.reset": `by_duration:${duration}` };
      const group = await ShareGroup.create(side, topic, configs, duration);
      const pending = (await group.connect(side, "a")).poll({ maxWaitMs: 1000 });
      await side.fails(duration === "PT1H" ? "OFFSET_NOT_AVAILABLE" : [], pending);
    }
  },

  async "alters and describes the offsets of a share group"(side) {
    const { topic, group, a } = await setUp(side, [5]);
    await alterOffsets(side, group);
    await side.fails("UNKNOWN_TOPIC_OR_PARTITION", alterOffsets(side, group, 2));
    await group.describeOffsets([0, 1]);
    await a.fetch();
    await group.join("a");
    await side.fails("NON_EMPTY_GROUP", alterOffsets(side, group));
    const unknown = new ShareGroup(side, Topic.unknown(side), side.name("new"));
    await unknown.describeOffsets([0]);
    await side.fails("UNKNOWN_TOPIC_OR_PARTITION", alterOffsets(side, unknown));
    const created = new ShareGroup(side, topic, side.name("created"));
    await created.describeOffsets([0]);
    await alterOffsets(side, created);
    await created.describe();
    await created.describeOffsets();
  },

  async "gives a share group the transactions of its isolation level"(side) {
    const topic = await Topic.create(side);
    const producer = await Producer.start(side, topic, 2);
    for (const outcome of ["abort", "commit"] as const) {
      await producer.send(0);
      await topic.produce(createBatch());
      await producer.end(outcome);
    }
    await producer.send(0);
    for (const level of ["read_uncommitted", "read_committed"]) {
      const group = await ShareGroup.create(side, topic, { "share.isolation.level": level }, level);
      const member = await group.connect(side, "a");
      await member.take(1);
      await member.fetch();
      await member.acknowledge([1, 5, ACCEPT, GAP, ACCEPT, ACCEPT, GAP]);
      await group.describeOffsets();
    }
    await producer.end("abort");
  },

  async "moves a share group past deleted records"(side) {
    const { topic, group, a } = await setUp(side, [3, 3, 3]);
    await a.take(2);
    await topic.deleteRecords(6n);
    // Kafka uses one fetch to find out.
    await a.fetch();
    await a.fetch();
    await a.acknowledge([0, 1, ACCEPT], [6, 7, ACCEPT]);
    await group.describeOffsets([0]);
  },

  async "gives a share group the gaps of a compacted topic"(side) {
    const configs = {
      "cleanup.policy": "compact",
      "min.cleanable.dirty.ratio": "0",
      "segment.ms": "1000",
    };
    const topic = await Topic.create(side, 1, "topic", configs);
    // Kafka compacts only closed segments. A later timestamp starts a new one.
    for (const [i, keys] of [[1], [2, 1, 3], [1], [1, 4], [5]].entries()) {
      const timestamp = FIRST_TIMESTAMP + (i === 4 ? 2000n : 0n);
      const records = keys.map((key) => ({
        key: Uint8Array.of(key),
        value: Uint8Array.of(i),
        timestamp,
      }));
      await topic.produce(createBatch(0, { records }));
    }
    side.target.cleaner?.compact(topic.name);
    const partitions = [{ partition: 0, fetchOffset: 0n, partitionMaxBytes: 1 }];
    const request = { maxWaitMs: 0, minBytes: 1, topics: [{ topicId: topic.topicId, partitions }] };
    await eventually(async () => {
      const { records } = (await side.probe(Fetch, request)).responses[0]!.partitions[0]!;
      expect([...readBatches(records)][0]!.baseOffset).toBe(1n);
    });
    const group = await ShareGroup.create(side, topic);
    const member = await group.connect(side, "a");
    await member.take(2);
    await member.take(3);
    await member.acknowledge([1, 5, ACCEPT, GAP, ACCEPT, GAP, ACCEPT]);
    await group.describeOffsets();
    const other = await ShareGroup.create(side, topic, {}, "other");
    await (await other.connect(side, "a")).fetch({ maxRecords: 5 });
  },

  async "checks the ACLs of a share group"(side) {
    const [admin, alice] = [side.user("admin"), side.user("alice")];
    const { topic } = await setUp(admin, [1]);
    const group = new ShareGroup(alice, topic);
    const member = await group.connect(alice, "a");
    const deny = { operation: AclOperation.ALL, permissionType: AclPermissionType.DENY };
    const requests = [
      () => group.join("a"),
      () => member.fetch(),
      () => member.acknowledge([0, 0, ACCEPT]),
      () => group.describeOffsets([0]),
      () => alterOffsets(alice, group),
    ];
    await withAcls(side, [{ ...deny, resourceType: AclResourceType.GROUP }], async () => {
      for (const send of [...requests, () => group.describe()]) {
        await side.fails<unknown>("GROUP_AUTHORIZATION_FAILED", send());
      }
    });
    await withAcls(side, [deny], async () => {
      for (const send of requests) await side.fails<unknown>("TOPIC_AUTHORIZATION_FAILED", send());
      await group.describeOffsets();
      await new ShareGroup(admin, topic).join("a");
      await side.fails("TOPIC_AUTHORIZATION_FAILED", group.describe());
    });
  },
};

/** These need three brokers. */
export const shareLeaderScenarios: Scenarios = {
  async "loses the locks of a share group when the leader changes"(side) {
    const partition = await createPartition(side, [1, 2]);
    const topic = await partition.onLeader(1);
    await topic.produce(createBatch(6));
    const group = await ShareGroup.create(side, topic);
    const [old, next] = [await group.connect(side, "a"), await group.connect(side.broker(2), "a")];
    await side.fails("NOT_LEADER_OR_FOLLOWER", next.fetch());
    await side.fails("NOT_LEADER_OR_FOLLOWER", (await group.connect(side.broker(3), "a")).fetch());
    await old.take(3);
    await old.acknowledge([0, 1, RELEASE, ACCEPT]);
    await old.fetch();

    await partition.reassign([2, 1]);
    await partition.waitFor(1, [2, 1]);
    await partition.elect(0);
    await partition.waitFor(2, [2, 1]);
    await partition.onLeader(2);
    await side.fails("UNKNOWN_TOPIC_OR_PARTITION", old.acknowledge([0, 0, ACCEPT]));
    const errors = ["NOT_LEADER_OR_FOLLOWER", "UNKNOWN_TOPIC_OR_PARTITION"] as const;
    await side.fails(errors, old.fetch({}, [0, 0, ACCEPT]));
    await side.fails("UNKNOWN_TOPIC_OR_PARTITION", next.acknowledge([0, 0, ACCEPT]));
    await next.fetch();
    await next.acknowledge([0, 0, ACCEPT]);
    await group.describeOffsets();

    const { nodeId } = await side.coordinator(group.groupId);
    const elsewhere = side.broker(nodeId % 3 + 1);
    const { groupId } = group;
    const client = await elsewhere.connect();
    const topics = [{ topicName: topic.name, partitions: [0] }];
    await side.call(DescribeShareGroupOffsets, { groups: [{ groupId, topics }] }, 1, client);
    const request = { groups: [{ groupId, topics: null }] };
    await side.fails("NOT_COORDINATOR", side.call(DescribeShareGroupOffsets, request, 1, client));
  },
};
