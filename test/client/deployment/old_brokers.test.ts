import { describe, expect, it } from "vitest";
import { type CallOptions, EncodeError, ErrorCode, throwOnError } from "kafka-wire";
import {
  CreateTopics,
  DeleteTopics,
  DescribeCluster,
  Fetch,
  FindCoordinator,
  IsolationLevel,
  JoinGroup,
  LeaveGroup,
  ListOffsets,
  Metadata,
  OffsetCommit,
  OffsetFetch,
  OffsetSpec,
  Produce,
  SyncGroup,
} from "kafka-wire/messages";
import { encodeBatch } from "kafka-wire/records";
import type { Api } from "kafka-wire/runtime";
import { MAX_VERSIONS, RELEASES } from "../../fixtures/old_brokers.ts";
import { runRelease } from "../producer/fixtures.ts";
import { BOTH_CLIENTS, createSite, LIST_OFFSETS, TO_LEADER } from "./fixtures.ts";

type Release = typeof RELEASES[number];

const TO_GROUP = { route: { coordinator: "group", key: "g" } } as const;
const TOPIC_ID = "AAECAwQFBgcICQoLDA0ODw";
const FETCH = {
  maxWaitMs: 0,
  minBytes: 0,
  topics: [{
    topic: "orders",
    partitions: [{ partition: 0, fetchOffset: 0n, partitionMaxBytes: 1000 }],
  }],
};
const records = await encodeBatch({ records: [{ timestamp: 1n, value: Uint8Array.of(1) }] });

/** Connects to a fake broker with the version ranges of a release. */
async function connectTo(release: Release, connect: typeof BOTH_CLIENTS[number]) {
  const site = createSite(runRelease(release));
  const client = await site[connect]();
  const call = async <Req, Res extends object>(
    api: Api<Req, Res>,
    request: NoInfer<Req>,
    options?: CallOptions,
  ) => await site.clock.run(client.call(api, request, options));
  return { site, call };
}

async function getProblem(promise: Promise<unknown>): Promise<string> {
  const error = await promise.catch((error) => error);
  expect(error).toBeInstanceOf(EncodeError);
  return (error as EncodeError).message;
}

function listOffsetsAt(timestamp: bigint) {
  const { partitions } = LIST_OFFSETS.topics[0]!;
  return {
    topics: [{ name: "orders", partitions: [...partitions, { partitionIndex: 0, timestamp }] }],
  };
}

for (const connect of BOTH_CLIENTS) {
  for (const release of RELEASES) {
    describe(`${connect} with the versions of Kafka ${release}`, () => {
      it("produces, fetches and lists offsets, also after recreating the topic", async () => {
        const { call } = await connectTo(release, connect);
        const topicData = [{ name: "orders", partitionData: [{ index: 0, records }] }];
        for (const deletion of [{ topics: [{ name: "orders" }] }, { topicNames: ["orders"] }]) {
          const deleted = await call(DeleteTopics, deletion, { route: "controller" });
          expect(deleted.responses).toMatchObject([{ name: "orders", errorCode: 0 }]);
          const topics = [{ name: "orders", numPartitions: 1, replicationFactor: 1 }];
          throwOnError(await call(CreateTopics, { topics }, { route: "controller" }));
          throwOnError(await call(Produce, { acks: -1, timeoutMs: 1000, topicData }, TO_LEADER));
          expect((await call(Fetch, FETCH, TO_LEADER)).responses)
            .toMatchObject([{
              topic: "orders",
              partitions: [{ errorCode: 0, highWatermark: 1n }],
            }]);
          expect((await call(ListOffsets, LIST_OFFSETS, TO_LEADER)).topics)
            .toMatchObject([{ partitions: [{ offset: 1n }] }]);
        }
      });

      it("joins a group, commits, reads the offset and leaves", async () => {
        const { site, call } = await connectTo(release, connect);
        expect(await call(FindCoordinator, { key: "g" }))
          .toMatchObject({ errorCode: 0, nodeId: 1 });
        const protocol = { protocolType: "test", protocolName: "p" };
        const protocols = [{ name: "p", metadata: new Uint8Array() }];
        const join = {
          protocolType: protocol.protocolType,
          groupId: "g",
          sessionTimeoutMs: 10_000,
          rebalanceTimeoutMs: 10_000,
          protocols,
        };
        let joined = await call(JoinGroup, { ...join, memberId: "" }, TO_GROUP);
        const member = { groupId: "g", memberId: joined.memberId };
        if (joined.errorCode === ErrorCode.MEMBER_ID_REQUIRED) {
          joined = await call(JoinGroup, { ...join, ...member }, TO_GROUP);
        }
        const { generationId } = throwOnError(joined);
        throwOnError(await call(SyncGroup, { ...member, ...protocol, generationId }, TO_GROUP));
        // Kafka 2.8 fails a SyncGroup request without a client ID.
        expect(site.cluster.broker(1).requests.at(-1)).toMatchObject({ clientId: "kafka-wire" });
        const topics = [{
          name: "orders",
          partitions: [{ partitionIndex: 0, committedOffset: 7n }],
        }];
        await call(
          OffsetCommit,
          { ...member, generationIdOrMemberEpoch: generationId, topics },
          TO_GROUP,
        );
        expect(await call(OffsetFetch, { groupId: "g", topics: null }, TO_GROUP))
          .toMatchObject({ topics });
        expect(await call(LeaveGroup, member, TO_GROUP)).toMatchObject({ errorCode: 0 });
      });

      it("does not send an OffsetSpec that the broker would take for a time", async () => {
        const { site, call } = await connectTo(release, connect);
        for (const [timestamp, version] of [[-3n, 7], [-4n, 8], [-5n, 9], [-6n, 11]] as const) {
          if (version <= MAX_VERSIONS["ListOffsets"]![RELEASES.indexOf(release)]!) continue;
          expect(await getProblem(call(ListOffsets, listOffsetsAt(timestamp), TO_LEADER)))
            .toContain(
              `partitions[1].timestamp: this value needs version ${version} or later, but the broker is too old`,
            );
        }
        expect(site.count("ListOffsets")).toBe(0);
      });
    });
  }

  describe(connect, () => {
    // deno-lint-ignore no-explicit-any
    const TOO_NEW: [Release, Api<any, object>, request: object, advice: string][] = [
      ["2.1.1", DescribeCluster, {}, "Use Metadata instead."],
      ["2.1.1", CreateTopics, { topics: [{ name: "u" }] }, "Use an explicit number instead."],
      [
        "2.1.1",
        DeleteTopics,
        { topics: [{ name: "orders", topicId: TOPIC_ID }] },
        "Use topic names",
      ],
      [
        "2.1.1",
        LeaveGroup,
        { groupId: "g", members: [{ memberId: "m" }] },
        "Use memberId instead.",
      ],
      ["2.1.1", OffsetFetch, { groupId: "g", requireStable: true }, "needs version 7"],
      [
        "2.8.2",
        OffsetFetch,
        { groups: [{ groupId: "g", topics: null }] },
        "Use groupId and topics",
      ],
      ["2.8.2", FindCoordinator, { coordinatorKeys: ["g"] }, "Use key instead."],
      ["2.8.2", Metadata, { topics: [{ topicId: TOPIC_ID }] }, "Use name instead."],
      ["3.3.2", FindCoordinator, { keyType: 2, coordinatorKeys: ["g"] }, "needs version 6"],
    ];
    for (const [release, api, request, advice] of TOO_NEW) {
      it(`reports that Kafka ${release} is too old for ${api.name} ${JSON.stringify(request)}`, async () => {
        const { call } = await connectTo(release, connect);
        const problem = await getProblem(call(api, request));
        expect(problem).toContain("too old");
        expect(problem).toContain(advice);
      });
    }

    it("sends a value in the first version that has it, and blames a lower pinned version", async () => {
      const { call } = await connectTo("3.3.2", connect);
      const request = {
        topics: [{
          name: "orders",
          partitions: [{ partitionIndex: 0, timestamp: OffsetSpec.MAX_TIMESTAMP }],
        }],
      };
      throwOnError(await call(ListOffsets, request));
      expect(await getProblem(call(ListOffsets, request, { version: 6 })))
        .toContain("needs version 7 or later, but the request uses version 6");
      const committed = { ...FETCH, isolationLevel: IsolationLevel.READ_COMMITTED };
      expect(await getProblem(call(Fetch, committed, { version: 3 }))).toContain("isolationLevel");
    });

    it("creates a topic with assignments and without counts on Kafka 2.1", async () => {
      const { call } = await connectTo("2.1.1", connect);
      const topics = [{ name: "u", assignments: [{ partitionIndex: 0, brokerIds: [1] }] }];
      expect((await call(CreateTopics, { topics })).topics).toMatchObject([{ errorCode: 0 }]);
    });
  });
}

it("a call to a share coordinator fails with the error of its lookup on an old broker", async () => {
  const { call } = await connectTo("3.3.2", "connectCluster");
  const route = { coordinator: "share", key: `g:${TOPIC_ID}:0` } as const;
  expect(await getProblem(call(Metadata, { topics: [] }, { route }))).toContain("too old");
});
