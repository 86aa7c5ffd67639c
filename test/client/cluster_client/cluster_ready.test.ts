import { describe, expect, it } from "vitest";
import { DescribeCluster } from "kafka-wire/messages/describe-cluster";
import { track } from "../../support/promises.ts";
import { ClusterWorld } from "./worlds.ts";

const DESCRIBE_CLUSTER = { includeClusterAuthorizedOperations: false };
const route = { node: 2 };
const VIA_NODE_1 = { bootstrapServers: "b1:9091" };

describe("ClusterClient.ready", () => {
  it("connects to the node and returns its versions, without sending a request", async () => {
    const world = await new ClusterWorld().begin(VIA_NODE_1);
    const before = world.requests(2);
    const { nodeId, versions } = await world.run(world.client.ready(route));
    expect([nodeId, versions[DescribeCluster.key]?.min, world.requests(2)]).toEqual([2, 0, before]);
    const leader = await world.run(world.client.ready({ leader: "orders", partition: 2 }));
    expect(leader.nodeId).toBe(3);
    await world.end();
  });

  it("waits for the earlier calls and until another may be in flight", async () => {
    const world = await new ClusterWorld().begin({ maxInFlightRequestsPerConnection: 1 });
    const call = () => track(world.client.call(DescribeCluster, DESCRIBE_CLUSTER, { route }));
    const calls = [call(), call()];
    const states = world.client.ready(route).then(() => calls.map(({ state }) => state));
    expect(await world.run(states)).toEqual(["resolved", "resolved"]);
    await world.end();
  });

  it("fails like a call that was not sent", async () => {
    const world = await new ClusterWorld().begin(VIA_NODE_1);
    const { client } = world;
    world.broker(2).injectFault({ kind: "refuse", times: Infinity });
    const controller = new AbortController();
    const aborted = client.ready(route, { signal: controller.signal });
    controller.abort();
    expect(await world.failure(aborted)).toEqual({
      reason: "ABORTED",
      sent: "no",
      route,
      nodeId: 2,
      phase: "tcp",
    });
    expect(await world.failure(client.ready(route, { timeoutMs: 500 })))
      .toMatchObject({ reason: "CALL_TIMEOUT", sent: "no", lastFailure: "CONNECT_REFUSED" });
    expect(await world.failure(client.ready({ node: 9 })))
      .toMatchObject({ reason: "NODE_GONE", sent: "no" });
    const pending = client.ready(route);
    client.close({ timeoutMs: 600_000 });
    for (const closed of [pending, client.ready(route)].map((it) => world.failure(it))) {
      expect(await closed).toMatchObject({ reason: "CLOSED", sent: "no", route });
    }
    await world.end();
  });

  it("rejects an invalid route or option", async () => {
    const world = await new ClusterWorld().begin(VIA_NODE_1);
    await expect(world.client.ready({ node: -1 })).rejects.toThrow(/route/);
    await expect(world.client.ready(route, { timeoutMs: 0 })).rejects.toThrow(/timeoutMs/);
    await world.end();
  });
});
