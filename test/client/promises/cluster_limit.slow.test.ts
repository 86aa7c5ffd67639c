import { describe, expect, it } from "vitest";
import { DescribeCluster } from "../../../codec/protocol/messages/describe-cluster.ts";
import { ClusterWorld } from "./cluster_kit.ts";

const DESCRIBE_CLUSTER = { includeClusterAuthorizedOperations: false };

describe("the limit of pending calls of a ClusterClient", () => {
  it("does not count invalid calls or aborted refreshes", async () => {
    const world = await new ClusterWorld().begin();
    const { client } = world;
    const invalid = { route: "invalid" as "any" };
    const controller = new AbortController();
    const { signal } = controller;
    const calls = Array.from({ length: 6_000 }, () => [
      client.call(DescribeCluster, DESCRIBE_CLUSTER, invalid),
      client.refreshMetadata({ signal }),
    ]);
    controller.abort();
    const outcomes = await Promise.allSettled(calls.flat());
    const reasons = outcomes.map((outcome) =>
      outcome.status === "rejected" && (outcome.reason.reason ?? outcome.reason.name)
    );
    expect([...new Set(reasons)]).toEqual([
      (await client.call(DescribeCluster, DESCRIBE_CLUSTER, invalid).catch((e) => e)).name,
      "ABORTED",
    ]);
    await world.run(client.call(DescribeCluster, DESCRIBE_CLUSTER));
    await world.end();
  });

  it("does not count aborted calls", async () => {
    const world = await new ClusterWorld().begin();
    const controller = new AbortController();
    const call = () =>
      world.client.call(DescribeCluster, DESCRIBE_CLUSTER, { signal: controller.signal });
    const settled = Promise.allSettled(Array.from({ length: 10_000 }, call));
    controller.abort();
    expect((await world.run(world.client.call(DescribeCluster, DESCRIBE_CLUSTER))).errorCode).toBe(
      0,
    );
    expect((await settled).every(({ status }) => status === "rejected")).toBe(true);
    await world.end();
  });
});
