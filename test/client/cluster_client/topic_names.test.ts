import { describe, expect, it } from "vitest";
import { type Client, connectBroker, ErrorCode } from "kafka-wire";
import { createSendCommand } from "kafka-wire/client-parts";
import { DeleteTopics } from "kafka-wire/messages/delete-topics";
import { Fetch } from "kafka-wire/messages/fetch";
import { OffsetCommit, OffsetCommitServer } from "kafka-wire/messages/offset-commit";
import { OffsetFetch } from "kafka-wire/messages/offset-fetch";
import { Produce } from "kafka-wire/messages/produce";
import { encodeBatch } from "kafka-wire/records";
import { EncodeError } from "kafka-wire/runtime";
import type { FakeNodeOptions } from "../../../codec/testing/node_options.ts";
import * as messages from "../../../codec/protocol/catalog/mod.ts";
import { catchRejection } from "../../support/promises.ts";
import { ClusterWorld, expectNothingLeft } from "./worlds.ts";

const route = { leader: "orders", partition: 0 };
const records = await encodeBatch({ records: [{ timestamp: 1n, value: Uint8Array.of(1) }] });

/** Frozen, so that a client that modifies the request throws. */
function produce(topic: { name?: string; topicId?: string } = { name: "orders" }, acks = -1) {
  const entry = Object.freeze({ ...topic, partitionData: [{ index: 0, records }] });
  return Object.freeze({ acks, timeoutMs: 1000, topicData: Object.freeze([entry]) });
}

const FETCH = {
  maxWaitMs: 0,
  minBytes: 0,
  topics: [{
    topic: "orders",
    partitions: [{ partition: 0, fetchOffset: 0n, partitionMaxBytes: 1000 }],
  }],
};

/** Runs a test with a client whose calls go to the only broker. */
async function withClient(
  kind: "broker" | "cluster",
  test: (world: ClusterWorld, client: Client) => Promise<void>,
  options: FakeNodeOptions = {},
): Promise<void> {
  const world = new ClusterWorld(options, [{}]);
  const client = kind === "cluster" ? (await world.begin()).client : await world.run(
    connectBroker({ dialer: world.network.dial, host: "b1", port: 9091, clock: world.clock }),
  );
  await test(world, client);
  await world.run(client.close());
  expectNothingLeft(world);
}

function listVersions(world: ClusterWorld, api: { readonly name: string }): number[] {
  return world.brokers.flatMap(({ requests }) => requests)
    .filter(({ apiName }) => apiName === api.name).map(({ apiVersion }) => apiVersion);
}

function recreateTopic({ cluster }: ClusterWorld): void {
  const { topicId } = cluster.topic("orders")!;
  cluster.deleteTopic("orders");
  expect(cluster.createTopic({ name: "orders", partitions: 3 }).topicId).not.toBe(topicId);
}

describe("a cluster client", () => {
  it("produces and fetches by topic name in every version", () =>
    withClient("cluster", async (world, client) => {
      for (let version = 3; version <= Produce.maxVersion; version++) {
        const { responses } = await world.run(client.call(Produce, produce(), { version }));
        expect(responses).toMatchObject([{
          name: "orders",
          partitionResponses: [{ errorCode: 0, baseOffset: BigInt(version - 3) }],
        }]);
        expect(listVersions(world, Produce).at(-1)).toBe(version);
      }
      for (let version = 4; version <= Fetch.maxVersion; version++) {
        const { responses } = await world.run(client.call(Fetch, FETCH, { version }));
        expect(responses).toMatchObject([{ topic: "orders", partitions: [{ errorCode: 0 }] }]);
      }
    }));

  it("uses a version with names when it has no ID", () =>
    withClient("cluster", async (world, client) => {
      const { responses } = await world.run(client.call(Produce, produce({ name: "missing" })));
      expect(responses[0]!.partitionResponses[0]!.errorCode)
        .toBe(ErrorCode.UNKNOWN_TOPIC_OR_PARTITION);
      expect(listVersions(world, Produce)).toEqual([12]);
    }));

  it("looks up the ID if the broker has no version with names, and keeps the order", () =>
    withClient("cluster", async (world, client) => {
      const calls = [0, 1, 2].map(() => client.call(Produce, produce()));
      const offsets = (await world.run(Promise.all(calls)))
        .map(({ responses }) => responses[0]!.partitionResponses[0]!.baseOffset);
      expect(offsets).toEqual([0n, 1n, 2n]);
    }, { versions: { Produce: { min: 13 } } }));

  it("follows a topic that was deleted and recreated", () =>
    withClient("cluster", async (world, client) => {
      await world.run(client.call(Produce, produce(), { version: 13 }));
      recreateTopic(world);
      const { responses } = await world.run(client.call(Produce, produce(), { version: 13 }));
      expect(responses[0]!.partitionResponses).toMatchObject([{ errorCode: 0, baseOffset: 0n }]);
    }));

  it("sends the caller's own topic ID, even if it is stale", () =>
    withClient("cluster", async (world, client) => {
      const { topicId } = world.cluster.topic("orders")!;
      recreateTopic(world);
      const request = produce({ name: "orders", topicId });
      const { responses } = await world.run(client.call(Produce, request));
      expect(responses).toMatchObject([{
        name: "orders",
        partitionResponses: [{ errorCode: ErrorCode.UNKNOWN_TOPIC_ID }],
      }]);
    }));

  it("keeps the caller's topic ID even if it has cached another for that name", () =>
    withClient("cluster", async (world, client) => {
      await world.run(client.call(Produce, produce(), { route }));
      const stale = produce({ name: "orders", topicId: "AAAAAAAAAAAAAAAAAAAABw" });
      const request = { ...stale, topicData: [...stale.topicData, ...produce().topicData] };
      const { responses } = await world.run(client.call(Produce, request, { retries: 0 }));
      expect(responses.map(({ partitionResponses }) => partitionResponses[0]!.errorCode).sort())
        .toEqual([ErrorCode.NONE, ErrorCode.UNKNOWN_TOPIC_ID]);
    }));

  it("looks up an ID if another topic of the request has no name", () =>
    withClient("cluster", async (world, client) => {
      const { topicId } = world.cluster.createTopic({ name: "other" });
      const topicData = [...produce().topicData, ...produce({ topicId }).topicData];
      const { responses } = await world.run(client.call(Produce, { ...produce(), topicData }));
      expect(responses.map(({ partitionResponses }) => partitionResponses[0]!.errorCode)).toEqual([
        0,
        0,
      ]);
    }));

  it("throws instead of sending a zero ID or an empty name", () =>
    withClient("cluster", async (world, client) => {
      const { topicId } = world.cluster.topic("orders")!;
      for (
        const [topic, options, expected] of [
          [{ name: "missing" }, { version: 13 }, 'the ID of "missing" is unknown'],
          [{ topicId }, { version: 12 }, "version 12 identifies topics by name"],
          [{}, {}, "topicData[0]: set name to the name of the topic"],
        ] as const
      ) {
        const error = await catchRejection(
          world.run(client.call(Produce, produce(topic), options)),
        );
        expect(error).toBeInstanceOf(EncodeError);
        expect(`${error}`).toContain(expected);
      }
      expect(listVersions(world, Produce)).toEqual([]);
    }));

  it("looks up the ID again after losing the connection", () =>
    withClient("cluster", async (world, client) => {
      world.broker(1).injectFault({ kind: "close", api: "Metadata" });
      const { responses } = await world.run(client.call(Produce, produce(), { version: 13 }));
      expect(responses[0]!.partitionResponses[0]!.errorCode).toBe(0);
    }));

  it("names a topic that only an earlier request of a fetch session listed", () =>
    withClient("cluster", async (world, client) => {
      const first = { ...FETCH, sessionEpoch: 0 };
      const { sessionId } = await world.run(client.call(Fetch, first, { version: 17 }));
      world.cluster.appendRecords("orders", ["a"]);
      const next = { ...FETCH, sessionId, sessionEpoch: 1, topics: [] };
      const { responses } = await world.run(client.call(Fetch, next, { version: 17 }));
      expect(responses[0]!.topic).toBe("orders");
    }));

  it("names a recreated topic in a fetch session by its new ID, and not by its old", () =>
    withClient("cluster", async (world, client) => {
      const call = (request: typeof FETCH) =>
        world.run(client.call(Fetch, request, { version: 17 }));
      const fetchInSession = async () => {
        const first = { ...FETCH, sessionEpoch: 0 };
        const { sessionId } = await call(first);
        world.cluster.appendRecords("orders", [{ partition: 0, value: "a" }]);
        const next = { ...FETCH, sessionId, sessionEpoch: 1, topics: [] };
        return (await call(next)).responses[0]!.topic;
      };
      expect(await fetchInSession()).toBe("orders");
      const { topicId: oldId } = world.cluster.topic("orders")!;
      recreateTopic(world);
      await world.run(world.client.refreshMetadata());
      expect(await fetchInSession()).toBe("orders");
      const stale = await world.run(client.call(Produce, produce({ topicId: oldId })));
      expect(stale.responses).toMatchObject([{ topicId: oldId, name: "" }]);
    }));

  it("sends Produce with acks=0 by name, because a stale ID would go unnoticed", () =>
    withClient("cluster", async (world, client) => {
      await world.run(client.call(Fetch, FETCH, { route }));
      recreateTopic(world);
      const sent = client.send(Produce, produce({ name: "orders" }, 0), { route });
      expect(await world.run(sent)).toBeUndefined();
      const { responses } = await world.run(client.call(Fetch, FETCH, { route }));
      expect(responses[0]!.partitions[0]!.highWatermark).toBe(1n);
      expect(listVersions(world, Produce)).toEqual([12]);
    }));
});

it("a broker client uses a version with names, and never looks up an ID", () =>
  withClient("broker", async (world, client) => {
    await world.run(client.call(Produce, produce()));
    const error = await catchRejection(client.call(Produce, produce(), { version: 13 }));
    expect(`${error}`).toContain("set topicId, or use a version below 13");
    expect([listVersions(world, Produce), world.requests(1)]).toEqual([[12], ["Produce"]]);
  }));

describe("a cluster client with cached topic IDs", () => {
  it("uses the highest version", async () => {
    const world = await new ClusterWorld().begin();
    const { responses } = await world.run(world.client.call(Produce, produce(), { route }));
    const { topicId } = world.cluster.topic("orders")!;
    expect(responses).toMatchObject([{ name: "orders", topicId }]);
    expect(listVersions(world, Produce)).toEqual([Produce.maxVersion]);
    expect(world.client.view().topicNameOf(topicId)).toBe("orders");
    await world.end();
  });

  it("retries a call to a coordinator when the topic has been recreated or deleted", async () => {
    const world = new ClusterWorld({}, [{}]);
    world.broker(1).on(OffsetCommitServer, ({ topics }, { apiVersion, cluster }) => ({
      topics: topics.map(({ name, topicId }) => {
        const errorCode = apiVersion < 10
          ? ErrorCode.UNKNOWN_TOPIC_OR_PARTITION
          : cluster.topicById(topicId)
          ? ErrorCode.NONE
          : ErrorCode.UNKNOWN_TOPIC_ID;
        return { name, topicId, partitions: [{ partitionIndex: 0, errorCode }] };
      }),
    }));
    const { client } = await world.begin({ topics: ["orders"] });
    const topics = [{ name: "orders", partitions: [{ partitionIndex: 0, committedOffset: 1n }] }];
    const commit = async () => {
      const route = { coordinator: "group", key: "g" } as const;
      const response = await world.run(
        client.call(OffsetCommit, { groupId: "g", topics }, { route }),
      );
      return [response.topics[0]!.name, response.topics[0]!.partitions[0]!.errorCode];
    };
    recreateTopic(world);
    expect(await commit()).toEqual(["orders", ErrorCode.NONE]);
    world.cluster.deleteTopic("orders");
    expect(await commit()).toEqual(["orders", ErrorCode.UNKNOWN_TOPIC_OR_PARTITION]);
    expect(listVersions(world, OffsetCommit)).toEqual([10, 10, 10, 9]);
    await world.end();
  });
});

describe("createSendCommand", () => {
  it("requests the offsets of all topics in a version whose response has their names", () => {
    const message = { groups: [{ groupId: "g", topics: null }] };
    const versions = { [OffsetFetch.key]: { min: 1, max: 10 } };
    expect(createSendCommand(OffsetFetch, { id: 1, message, versions }).apiVersion).toBe(9);
  });

  it("never drops the topicNames of DeleteTopics", () => {
    const create = (min: number) => {
      const versions = { [DeleteTopics.key]: { min, max: 6 } };
      return createSendCommand(DeleteTopics, { id: 1, message: { topicNames: ["t"] }, versions });
    };
    expect([create(1).apiVersion, create(5).apiVersion]).toEqual([5, 5]);
    expect(() => create(6)).toThrow("Use topics instead");
  });

  it("moves the topics of DeleteTopics to topicNames in version 5, unless both are set", () => {
    const versions = { [DeleteTopics.key]: { min: 1, max: 5 } };
    const encode = (message: object) =>
      createSendCommand(DeleteTopics, { id: 1, message, versions }).body;
    expect(encode({ topics: [{ name: "t" }] })).toEqual(encode({ topicNames: ["t"] }));
    expect(() => encode({ topics: [{ name: "t" }], topicNames: ["u"] })).toThrow(EncodeError);
  });

  it("knows every API in which IDs replace topic names", () => {
    const found = Object.values(messages).map(Object).filter(({ topicIds }) => topicIds);
    expect(Object.fromEntries(found.map(({ name, topicIds }) => [name, topicIds.from]))).toEqual({
      AlterPartition: 2,
      Fetch: 13,
      OffsetCommit: 10,
      OffsetFetch: 10,
      Produce: 13,
      TxnOffsetCommit: 6,
    });
  });
});
