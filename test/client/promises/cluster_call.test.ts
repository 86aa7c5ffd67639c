import { describe, expect, it } from "vitest";
import { CreateTopics } from "../../../codec/protocol/messages/create-topics.ts";
import { DescribeCluster } from "../../../codec/protocol/messages/describe-cluster.ts";
import { ListGroups, ListGroupsServer } from "../../../codec/protocol/messages/list-groups.ts";
import { ListOffsets } from "../../../codec/protocol/messages/list-offsets.ts";
import { Metadata } from "../../../codec/protocol/messages/metadata.ts";
import type { Api } from "../../../codec/protocol/wire/mod.ts";
import { ClusterWorld } from "./cluster_kit.ts";

const DESCRIBE_CLUSTER = { includeClusterAuthorizedOperations: false };
const IDEMPOTENT = { idempotent: true } as const;

/** Returns a ListOffsets request for the end of a partition. */
function offsets(partition: number) {
  const end = { partitionIndex: partition, timestamp: -1n };
  return { replicaId: -1, topics: [{ name: "orders", partitions: [end] }] };
}

/** Returns the ID of the receiving broker for each request of an API. */
function receivers(world: ClusterWorld, name: string): number[] {
  return [1, 2, 3].flatMap((id) => world.requests(id).filter((one) => one === name).map(() => id));
}

describe("ClusterClient.call", () => {
  it("sends the request to the node that the route selects", async () => {
    const world = new ClusterWorld();
    world.broker(2).on(ListGroupsServer, () => ({ errorCode: 0, groups: [] }));
    const { client } = await world.begin();
    for (const node of [1, 2, 3]) {
      await world.run(client.call(DescribeCluster, DESCRIBE_CLUSTER, { route: { node } }));
    }
    expect(receivers(world, "DescribeCluster")).toEqual([1, 2, 3]);
    for (const partition of [0, 1, 2]) {
      const route = { leader: "orders", partition };
      const { topics } = await world.run(client.call(ListOffsets, offsets(partition), { route }));
      expect(topics[0]!.partitions[0]!.errorCode).toBe(0);
    }
    expect(receivers(world, "ListOffsets")).toEqual([1, 2, 3]);
    world.cluster.controllerId = 3;
    await world.run(client.refreshMetadata());
    const topic = {
      name: "new",
      numPartitions: 1,
      replicationFactor: 1,
      assignments: [],
      configs: [],
    };
    await world.run(
      client.call(CreateTopics, { topics: [topic], timeoutMs: 1000 }, { route: "controller" }),
    );
    expect(receivers(world, "CreateTopics")).toEqual([3]);
    const key = ["a", "b", "c"].find((key) => world.cluster.findCoordinator(key)?.nodeId === 2)!;
    const route = { coordinator: "group", key } as const;
    expect((await world.run(client.call(ListGroups, {}, { route }))).groups).toEqual([]);
    expect(receivers(world, "ListGroups")).toEqual([2]);
    await world.end();
  });

  it("spreads requests over the least loaded nodes by default", async () => {
    const world = await new ClusterWorld().begin();
    const { client } = world;
    await world.run(
      Promise.all(
        [1, 2, 3].map((node) =>
          client.call(DescribeCluster, DESCRIBE_CLUSTER, { route: { node } })
        ),
      ),
    );
    for (const broker of world.brokers) broker.injectFault({ kind: "slow", delayMs: 10, times: 9 });
    const calls = [1, 2, 3, 4, 5, 6].map(() => client.call(Metadata, { topics: [] }, IDEMPOTENT));
    await world.run(Promise.all(calls));
    const extra = receivers(world, "Metadata").length - 6;
    expect(extra).toBeGreaterThanOrEqual(1); // The client also refreshes its own metadata.
    for (const id of [1, 2, 3]) {
      const count = receivers(world, "Metadata").filter((one) => one === id).length;
      expect(count, `node ${id}`).toBeGreaterThanOrEqual(2);
    }
    await world.end();
  });

  it("opens connections only when a call needs them", async () => {
    const world = await new ClusterWorld().begin();
    await world.clock.advance(60_000);
    expect(world.dialled.length).toBe(1);
    await world.end();
  });

  it("retries on the new leader when the leader has moved", async () => {
    const world = await new ClusterWorld().begin({ topics: ["orders"] });
    const partition = world.cluster.topic("orders")!.partitions[0]!;
    Object.assign(partition, { leaderId: 2, leaderEpoch: 1 });
    const call = world.client.call(ListOffsets, offsets(0), {
      ...IDEMPOTENT,
      route: { leader: "orders", partition: 0 },
    });
    expect((await world.run(call)).topics[0]!.partitions[0]!.errorCode).toBe(0);
    expect(receivers(world, "ListOffsets")).toEqual([1, 2]);
    await world.end();
  });

  it("returns a response that contains error codes", async () => {
    const world = await new ClusterWorld().begin();
    const { topics } = await world.run(world.client.call(Metadata, { topics: [{ name: "none" }] }));
    expect(topics[0]!.errorCode).toBe(3);
    await world.end();
  });

  it("decodes each response once", async () => {
    let decoded = 0;
    const api: Api<unknown, unknown> = {
      ...DescribeCluster,
      encodeRequest: () => DescribeCluster.encodeRequest(DESCRIBE_CLUSTER, 0),
      maxVersion: 0,
      decodeResponse: (body, version) => {
        decoded++;
        return DescribeCluster.decodeResponse(body, version);
      },
    };
    const world = await new ClusterWorld().begin();
    await world.run(world.client.call(api, DESCRIBE_CLUSTER));
    expect(decoded).toBe(1);
    await world.end();
  });
});

describe("ClusterClient.call failures", () => {
  it("are NODE_GONE for a node that the cluster does not have", async () => {
    const world = await new ClusterWorld().begin();
    const failure = await world.failure(
      world.client.call(DescribeCluster, DESCRIBE_CLUSTER, { route: { node: 9 } }),
    );
    expect(failure).toEqual({
      reason: "NODE_GONE",
      sent: "no",
      route: { node: 9 },
      nodeId: 9,
    });
    await world.end();
  });

  it("are OUTCOME_UNKNOWN if a request that is not idempotent may have been processed", async () => {
    const world = await new ClusterWorld().begin();
    world.broker(2).injectFault({ kind: "close", api: "DescribeCluster" });
    const call = world.client.call(DescribeCluster, DESCRIBE_CLUSTER, { route: { node: 2 } });
    const address = { host: "b2", port: 9092 };
    expect(await world.failure(call)).toEqual({
      reason: "OUTCOME_UNKNOWN",
      sent: "maybe",
      route: { node: 2 },
      nodeId: 2,
      lastFailure: "PEER_CLOSED",
      advertised: address,
      dialled: address,
    });
    await world.end();
  });

  it("are retried if the request is idempotent", async () => {
    const world = await new ClusterWorld().begin();
    world.broker(2).injectFault({ kind: "close", api: "DescribeCluster", times: 2 });
    const call = world.client.call(DescribeCluster, DESCRIBE_CLUSTER, {
      ...IDEMPOTENT,
      route: { node: 2 },
    });
    expect((await world.run(call)).errorCode).toBe(0);
    expect(receivers(world, "DescribeCluster")).toEqual([2, 2, 2]);
    await world.end();
  });

  it("are RETRIES_EXHAUSTED when the retries are used up", async () => {
    const world = await new ClusterWorld().begin();
    world.broker(2).injectFault({ kind: "close", api: "DescribeCluster", times: Infinity });
    const route = { node: 2 };
    const call = world.client.call(DescribeCluster, DESCRIBE_CLUSTER, {
      ...IDEMPOTENT,
      retries: 1,
      route,
    });
    const { reason, sent, lastFailure } = await world.failure(call);
    expect({ reason, sent, lastFailure }).toEqual({
      reason: "RETRIES_EXHAUSTED",
      sent: "maybe",
      lastFailure: "PEER_CLOSED",
    });
    expect(receivers(world, "DescribeCluster")).toEqual([2, 2]);
    await world.end();
  });

  it("include the last connection failure after a timeout", async () => {
    const world = await new ClusterWorld().begin();
    world.broker(3).injectFault({ kind: "blackHole", times: Infinity });
    const startMs = world.clock.nowMs();
    const call = world.client.call(DescribeCluster, DESCRIBE_CLUSTER, {
      route: { node: 3 },
      timeoutMs: 7_000,
    });
    const { reason, sent, nodeId, advertised } = await world.failure(call);
    expect(world.clock.nowMs() - startMs).toBe(7_000);
    expect({ reason, sent, nodeId, advertised }).toEqual({
      reason: "CALL_TIMEOUT",
      sent: "no",
      nodeId: 3,
      advertised: { host: "b3", port: 9093 },
    });
    await world.end();
  });

  it("are QUEUE_FULL beyond 10,000 pending calls", async () => {
    const world = await new ClusterWorld().begin();
    for (const broker of world.brokers) broker.injectFault({ kind: "silence", times: Infinity });
    const calls = Array.from(
      { length: 10_000 },
      () => world.client.call(DescribeCluster, DESCRIBE_CLUSTER),
    );
    const settled = Promise.allSettled(calls);
    const failure = await world.failure(world.client.call(DescribeCluster, DESCRIBE_CLUSTER));
    expect(failure).toEqual({
      reason: "QUEUE_FULL",
      sent: "no",
      route: "any",
    });
    await world.end();
    expect((await settled).map(({ status }) => status)).toEqual(calls.map(() => "rejected"));
  });
});

describe("ClusterClient.call with a signal", () => {
  it("does not send a request that was aborted while its node was unreachable", async () => {
    const world = await new ClusterWorld().begin();
    const repair = world.broker(3).injectFault({ kind: "refuse", times: Infinity });
    const controller = new AbortController();
    const route = { node: 3 };
    const call = world.client.call(DescribeCluster, DESCRIBE_CLUSTER, {
      route,
      signal: controller.signal,
    });
    await world.clock.advance(1_000);
    controller.abort();
    expect(await world.failure(call)).toEqual({ reason: "ABORTED", sent: "no", route });
    repair();
    await world.clock.advance(5_000);
    expect(receivers(world, "DescribeCluster")).toEqual([]);
    await world.end();
  });

  it("stops retrying an idempotent request", async () => {
    const world = await new ClusterWorld().begin();
    world.broker(2).injectFault({ kind: "close", api: "DescribeCluster", times: Infinity });
    const controller = new AbortController();
    const options = { ...IDEMPOTENT, route: { node: 2 }, signal: controller.signal };
    const call = world.client.call(DescribeCluster, DESCRIBE_CLUSTER, options);
    await world.clock.advance(3_000);
    const attempts = receivers(world, "DescribeCluster").length;
    expect(attempts).toBeGreaterThan(2);
    controller.abort();
    expect(await world.failure(call)).toMatchObject({ reason: "ABORTED", sent: "maybe" });
    await world.clock.advance(30_000);
    expect(receivers(world, "DescribeCluster").length).toBe(attempts);
    await world.end();
  });
});
