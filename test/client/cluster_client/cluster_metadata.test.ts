import { describe, expect, it } from "vitest";
import { OptionsError } from "kafka-wire";
import type { ClusterView } from "kafka-wire/client-parts";
import { DescribeCluster } from "kafka-wire/messages/describe-cluster";
import { MetadataServer } from "kafka-wire/messages/metadata";

import { track } from "../../support/promises.ts";
import { ClusterWorld, expectNothingLeft, getDetails, TrackedAbortController } from "./worlds.ts";

const DESCRIBE_CLUSTER = { includeClusterAuthorizedOperations: false };

function metadataRequests(world: ClusterWorld): number {
  return [1, 2, 3].flatMap((id) => world.requests(id)).filter((name) => name === "Metadata").length;
}

describe("ClusterClient.refreshMetadata", () => {
  it("returns the updated metadata and emits nodesChanged", async () => {
    const world = await new ClusterWorld().begin();
    world.cluster.addNode({ nodeId: 7, host: "b7", port: 9097 });
    expect((await world.run(world.client.refreshMetadata())).nodes).toHaveLength(4);
    expect(world.events).toContainEqual(
      expect.objectContaining({ type: "nodesChanged", added: [7] }),
    );
    await world.end();
  });

  it("shares at most two requests among concurrent refreshes", async () => {
    const world = await new ClusterWorld().begin();
    const before = metadataRequests(world);
    await world.run(
      Promise.all(Array.from({ length: 1_000 }, () => world.client.refreshMetadata())),
    );
    expect(metadataRequests(world) - before).toBeLessThanOrEqual(2);
    await world.end();
  });

  it("is not completed by a request that was sent before it was called", async () => {
    const world = await new ClusterWorld().begin();
    const { client, cluster } = world;
    let second: Promise<ClusterView> | undefined;
    for (const broker of world.brokers) {
      broker.on(MetadataServer, (request, context) => {
        const response = context.next(request);
        if (second) return response;
        cluster.addNode({ nodeId: 7, host: "b7", port: 9097 }); // The response does not include it.
        second = Promise.resolve().then(() => client.refreshMetadata());
        return response;
      });
    }
    const idsIn = async (view: Promise<ClusterView>) =>
      (await world.run(view)).nodes.map(({ nodeId }) => nodeId);
    expect(await idsIn(client.refreshMetadata())).toEqual([1, 2, 3]);
    expect(await idsIn(second!)).toEqual([1, 2, 3, 7]);
    await world.end();
  });

  it("rejects after defaultApiTimeoutMs", async () => {
    const world = await new ClusterWorld().begin({ defaultApiTimeoutMs: 7_000 });
    for (const broker of world.brokers) {
      broker.injectFault({ kind: "silence", api: "Metadata", times: Infinity });
    }
    const startMs = world.clock.nowMs();
    expect(await world.failure(world.client.refreshMetadata())).toEqual({
      reason: "CALL_TIMEOUT",
      sent: "no",
    });
    expect(world.clock.nowMs() - startMs).toBeCloseTo(7_000, -2);
    await world.end();
  });

  it("rejects when its signal aborts", async () => {
    const world = await new ClusterWorld().begin();
    const controller = new TrackedAbortController();
    const refresh = track(world.client.refreshMetadata({ signal: controller.signal }));
    controller.abort(new Error("enough"));
    await world.clock.advance(0);
    expect(getDetails(refresh.error)).toEqual({ reason: "ABORTED", sent: "no" });
    expect(controller.listeners.size).toBe(0);
    await world.end();
  });
});

describe("ClusterClient.useTopics", () => {
  it("replaces the topics whose metadata is fetched", async () => {
    const world = await new ClusterWorld().begin();
    const { client } = world;
    expect(client.view().topics).toEqual([]);
    client.useTopics(["orders"]);
    await world.run(client.refreshMetadata());
    expect(client.view().topics).toEqual(["orders"]);
    expect(client.view().partitionsOf("orders").length).toBe(3);
    client.useTopics([]);
    await world.run(client.refreshMetadata());
    expect(client.view().topics).toEqual([]);
    await world.end();
  });

  it("rejects anything but a list of topic names", async () => {
    const world = await new ClusterWorld().begin();
    for (const topics of ["orders", [5], [""], ["\ud800"]]) {
      expect(() => world.client.useTopics(topics as string[])).toThrow(OptionsError);
    }
    await world.end();
  });
});

describe("ClusterClient.setRedirector", () => {
  it("applies to the next call, unless the redirector is invalid", async () => {
    const world = await new ClusterWorld().begin();
    const { client, network } = world;
    network.listener("tunnel:1").broker = world.broker(2);
    for (
      const [redirector, address] of [
        ["b2:9092 => tunnel:1", "tunnel:1"],
        [null, "b2:9092"],
      ] as const
    ) {
      client.setRedirector(redirector);
      expect(() => client.setRedirector(5 as never)).toThrow(OptionsError);
      await world.run(client.call(DescribeCluster, DESCRIBE_CLUSTER, { route: { node: 2 } }));
      expect(world.dialled.at(-1)).toBe(address);
    }
    await world.end();
  });
});

it("ClusterClient.close rejects a pending refresh and later ones, and keeps the last view", async () => {
  const world = await new ClusterWorld().begin();
  const { client } = world;
  const pending = track(client.refreshMetadata());
  await world.end();
  const closed = { reason: "CLOSED", sent: "no" };
  expect(getDetails(pending.error)).toEqual(closed);
  expect(await world.failure(client.refreshMetadata())).toEqual(closed);
  client.useTopics(["orders"]);
  client.setRedirector(null);
  expect(client.view().nodes.length).toBe(3);
  expectNothingLeft(world);
});
