import { describe, expect, it } from "vitest";
import {
  connectCluster,
  DescribeCluster,
  ErrorCode,
  MetadataServer,
  throwOnError,
} from "kafka-wire";
import { DeleteTopics } from "kafka-wire/messages/delete-topics";
import { Fetch } from "kafka-wire/messages/fetch";
import { FindCoordinator } from "kafka-wire/messages/find-coordinator";
import { ListOffsets } from "kafka-wire/messages/list-offsets";
import { OffsetFetch } from "kafka-wire/messages/offset-fetch";
import { memoryDial } from "kafka-wire/testing";
import type { Deployment } from "../../support/kit.ts";
import { catchClientError } from "../../support/promises.ts";
import { BOTH_CLIENTS, createSite, LIST_OFFSETS, TO_LEADER } from "./fixtures.ts";

describe("cached metadata", () => {
  for (const max of [7, 8, 9, 13]) {
    it(`is replaced when a topic is recreated with another leader, with Metadata v${max}`, async () => {
      const site = createSite({ brokers: 2, topics: [], versions: { Metadata: { max } } });
      const { cluster, clock } = site;
      const topic = { name: "orders", assignments: [[2, 1]] };
      cluster.createTopic(topic);
      cluster.setLeader("orders", 0, 1);
      const client = await site.connectCluster();
      await clock.run(client.call(ListOffsets, LIST_OFFSETS, TO_LEADER));
      expect(client.view().partitionsOf("orders")[0]!.leaderEpoch).toBe(max < 9 ? -1 : 1);

      cluster.deleteTopic("orders");
      cluster.createTopic(topic);
      throwOnError(await clock.run(client.call(ListOffsets, LIST_OFFSETS, TO_LEADER), 5_000));
      expect(client.view().partitionsOf("orders")[0]!.leaderId).toBe(2);
    });
  }

  /** Makes a broker report that node 1 leads every partition, with this leader epoch. */
  function reportLeader1(site: Deployment, nodeId: number, getEpoch: () => number | undefined) {
    site.cluster.broker(nodeId).on(MetadataServer, (request, context) => {
      const response = context.next(request)!;
      const leaderEpoch = getEpoch();
      if (leaderEpoch === undefined) return response;
      const topics = response.topics.map((topic) => ({
        ...topic,
        partitions: topic.partitions.map((it) => ({ ...it, leaderId: 1, leaderEpoch })),
      }));
      return { ...response, topics };
    });
  }

  const topics = [{ name: "orders", assignments: [[1, 2]] }];

  it("is replaced after one response with a far too high leader epoch", async () => {
    const site = createSite({ brokers: 2, topics });
    site.cluster.setLeader("orders", 0, 2);
    const epochs = [1_000];
    for (const nodeId of [1, 2]) reportLeader1(site, nodeId, () => epochs.pop());
    const client = await site.connectCluster({ topics: ["orders"] });
    expect(client.view().partitionsOf("orders")[0]!.leaderId).toBe(1);
    throwOnError(await site.clock.run(client.call(ListOffsets, LIST_OFFSETS, TO_LEADER)));
  });

  it("is never replaced by that of one broker that lags behind", async () => {
    const site = createSite({ brokers: 2, topics, versions: { Metadata: { max: 9 } } });
    site.cluster.setLeader("orders", 0, 2);
    let epoch: number | undefined = undefined;
    reportLeader1(site, 1, () => epoch);
    const client = await site.connectCluster({ topics: ["orders"] });
    await site.clock.run(client.call(DescribeCluster, {}, { route: { node: 1 } }));
    epoch = 0;
    for (let i = 0; i < 50; i++) {
      const view = await site.clock.run(client.refreshMetadata());
      expect(view.partitionsOf("orders")[0]!.leaderId).toBe(2);
    }
  });
});

it("a connection that has reached the wrong broker is replaced", async () => {
  const topics = [{ name: "orders", assignments: [[2]] }];
  const site = createSite({ brokers: 2, topics, versions: { ApiVersions: { max: 4 } } });
  const dial = memoryDial(site.cluster.brokers, { clock: site.clock });
  const [first, second] = [site.cluster.broker(1), site.cluster.broker(2)];
  // As if DNS still had an old address of broker 2, which broker 1 has taken over.
  const staleAddresses = [{ host: first.host, port: first.port }];
  const client = await site.connectCluster({
    bootstrapServers: `${first.host}:${first.port}`,
    dialer(target, signal) {
      const isSecond = target.host === second.host && target.port === second.port;
      return dial({ ...target, ...(isSecond && staleAddresses.pop()) }, signal);
    },
  });
  const response = await site.clock.run(client.call(ListOffsets, LIST_OFFSETS, TO_LEADER), 15_000);
  expect(throwOnError(response).topics).toHaveLength(1);
  expect(staleAddresses).toEqual([]);
});

describe("an error code of a lookup", () => {
  for (const name of ["TOPIC_AUTHORIZATION_FAILED", "INVALID_TOPIC_EXCEPTION"] as const) {
    it(`fails a call at once if it is ${name}, and only while it lasts`, async () => {
      const site = createSite();
      const errorCode = ErrorCode[name];
      const client = await site.connectCluster();
      const heal = site.cluster.injectFault({
        kind: "error",
        api: "Metadata",
        errorCode,
        times: 99,
      });
      const call = () => site.clock.run(client.call(ListOffsets, LIST_OFFSETS, TO_LEADER), 2_000);
      const error = await catchClientError(call());
      expect(error).toMatchObject({ reason: "ERROR_RESPONSE", errorCode, sent: "no" });
      expect(error.message).toContain(`${name} for topic "orders"`);
      expect(error.message).not.toContain("timeout");
      expect(site.count("Metadata")).toBe(2);
      expect(client.view().errorCodeOf("orders")).toBe(errorCode);

      heal();
      throwOnError(await call());
      expect(client.view().errorCodeOf("orders")).toBeUndefined();
    });
  }

  it("fails a call that needs the ID of a denied topic", async () => {
    const site = createSite();
    const client = await site.connectCluster();
    site.cluster.injectFault({ kind: "error", api: "Metadata", errorCode: 29, times: 99 });
    const partitions = [{ partition: 0, fetchOffset: 0n, partitionMaxBytes: 1 }];
    const request = { maxWaitMs: 0, minBytes: 0, topics: [{ topic: "orders", partitions }] };
    const error = await catchClientError(
      site.clock.run(client.call(Fetch, request, { version: 17 })),
    );
    expect(error).toMatchObject({ reason: "ERROR_RESPONSE", errorCode: 29 });
  });

  for (const route of [{ leader: "typo", partition: 0 }, { leader: "orders", partition: 7 }]) {
    it(`explains the timeout of a call to ${route.leader}-${route.partition}`, async () => {
      const site = createSite();
      const client = await site.connectCluster();
      const call = client.call(ListOffsets, LIST_OFFSETS, { route, timeoutMs: 3_000 });
      const error = await catchClientError(site.clock.run(call));
      expect(error).toMatchObject({ reason: "CALL_TIMEOUT", errorCode: 3 });
      expect(error.message).toMatch(/is not in the metadata.*topic and the partition exist\.$/);
      // A broker has returned a code only for the topic that does not exist.
      expect(error.message.includes("UNKNOWN_TOPIC")).toBe(route.leader === "typo");
    });
  }

  for (
    const [name, reason] of [
      ["GROUP_AUTHORIZATION_FAILED", "ERROR_RESPONSE"],
      ["COORDINATOR_NOT_AVAILABLE", "CALL_TIMEOUT"],
    ] as const
  ) {
    it(`is reported if FindCoordinator returns ${name}`, async () => {
      const site = createSite();
      const errorCode = ErrorCode[name];
      const client = await site.connectCluster();
      site.cluster.injectFault({
        kind: "error",
        api: "FindCoordinator",
        errorCode,
        times: Infinity,
      });
      const route = { coordinator: "group", key: "g" } as const;
      const call = client.call(
        OffsetFetch,
        { groups: [{ groupId: "g", topics: null }] },
        { route },
      );
      const error = await catchClientError(site.clock.run(call));
      expect(error).toMatchObject({ reason, errorCode, sent: "no" });
      expect(error.message).toContain(name);
    });
  }

  for (const [errorCode, reason] of [[31, "AUTH_FAILED"], [-1, "CALL_TIMEOUT"]] as const) {
    it(`is reported if a controller rejects DescribeCluster with ${errorCode}`, async () => {
      const { cluster, clock } = createSite({ controllers: 1 });
      const api = "DescribeCluster";
      cluster.controller.injectFault({ kind: "error", api, errorCode, times: Infinity });
      const dialer = memoryDial(cluster.controllers, { clock });
      const { bootstrapControllers } = cluster;
      const error = await catchClientError(
        clock.run(connectCluster({ dialer, clock, bootstrapControllers })),
      );
      expect(error).toMatchObject({ reason, errorCode });
    });
  }
});

describe("the version of a request", () => {
  const old = { OffsetFetch: { max: 7 }, FindCoordinator: { max: 3 } };
  for (const connect of BOTH_CLIENTS) {
    for (const [age, versions] of [["a new", {}], ["an old", old]] as const) {
      it(`is one that has the request's fields, with ${connect} and ${age} broker`, async () => {
        const site = createSite({ versions });
        const { clock } = site;
        const client = await site[connect]();
        const topics = [{ name: "orders", partitionIndexes: [0] }];
        const offsets = await clock.run(client.call(OffsetFetch, { groupId: "g", topics }));
        expect(offsets.topics[0]?.partitions[0]?.committedOffset).toBe(-1n);
        expect((await clock.run(client.call(FindCoordinator, { key: "g" }))).nodeId).toBe(1);
        throwOnError(
          await clock.run(
            client.call(DeleteTopics, { topics: [{ name: "orders" }], timeoutMs: 1 }),
          ),
        );
        expect(site.cluster.topic("orders")).toBeUndefined();
      });
    }
  }

  it("is not lowered below the one that the caller has chosen", async () => {
    const site = createSite();
    const client = await site.connectCluster();
    await expect(site.clock.run(client.call(FindCoordinator, { key: "g" }, { version: 4 })))
      .rejects.toThrow("exists only in versions 0-3");
  });
});
