import { describe, expect, it } from "vitest";
import type { ClusterView } from "../../../codec/client/cluster/mod.ts";
import type { ClusterClientEvent } from "../../../codec/client/promises/cluster_client.ts";
import { DescribeCluster } from "../../../codec/protocol/messages/describe-cluster.ts";
import { MetadataServer } from "../../../codec/protocol/messages/metadata.ts";
import { OptionsError } from "../../../codec/protocol/options/options_error.ts";
import { parseRedirector } from "../../../codec/client/redirect/mod.ts";
import { FakeBroker, memoryDial } from "../../../codec/testing/mod.ts";
import { ClusterWorld } from "./cluster_kit.ts";
import { getDetails, track, TrackedAbortController } from "./kit.ts";

const DESCRIBE_CLUSTER = { includeClusterAuthorizedOperations: false };

function metadataRequests(world: ClusterWorld): number {
  return [1, 2, 3].flatMap((id) => world.requests(id)).filter((name) => name === "Metadata").length;
}

function has(events: readonly ClusterClientEvent[], type: ClusterClientEvent["type"]): boolean {
  return events.some((event) => event.type === type && event.connection === undefined);
}

describe("ClusterClient.refreshMetadata", () => {
  it("returns the updated metadata and emits nodesChanged", async () => {
    const world = await new ClusterWorld().begin();
    const { client, cluster } = world;
    const before = client.view();
    cluster.addNode({ nodeId: 7, host: "b7", port: 9097, rack: "r" });
    const after = await world.run(client.refreshMetadata());
    expect(after.generation).toBeGreaterThan(before.generation);
    expect(before.nodes.map(({ nodeId }) => nodeId)).toEqual([1, 2, 3]);
    expect(after.nodes.map(({ nodeId, rack }) => [nodeId, rack])).toEqual([
      [1, null],
      [2, null],
      [3, null],
      [7, "r"],
    ]);
    await world.clock.advance(0);
    expect(world.events).toContainEqual(expect.objectContaining({
      type: "nodesChanged",
      added: [7],
      moved: [],
      removed: [],
    }));
    await world.end();
  });

  it("resolves even if the metadata is unchanged", async () => {
    const world = await new ClusterWorld().begin();
    const { nodes } = await world.run(world.client.refreshMetadata());
    expect(nodes.length).toBe(3);
    expect(metadataRequests(world)).toBe(2);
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
    expect(world.clock.nowMs() - startMs).toBe(7_000);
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
    for (const topics of ["orders", [5], [""]]) {
      expect(() => world.client.useTopics(topics as string[])).toThrow(OptionsError);
    }
    await world.end();
  });
});

describe("ClusterClient.setRedirector", () => {
  it("replaces the affected connections without failing a call", async () => {
    const world = new ClusterWorld();
    const { cluster, clock } = world;
    const other = new FakeBroker({
      cluster,
      nodeId: 2,
      host: "127.0.0.1",
      port: 19092,
      advertised: { host: "b2", port: 9092 },
    });
    world.brokers.push(other);
    const dial = memoryDial(world.brokers, { clock });
    await world.begin({}, (target, signal) => {
      world.signals.push(signal);
      return dial(target, signal);
    });
    const { client } = world;
    const call = () => client.call(DescribeCluster, DESCRIBE_CLUSTER, { route: { node: 2 } });
    await world.run(call());
    world.broker(2).injectFault({ kind: "slow", delayMs: 500, api: "DescribeCluster" });
    const slow = track(call());
    await world.clock.advance(100);
    client.setRedirector(parseRedirector("b2:9092 => 127.0.0.1:19092"));
    await world.run(call());
    expect(other.requests.map(({ apiName }) => apiName)).toContain("DescribeCluster");
    await world.clock.advance(1_000);
    expect(slow.state).toBe("resolved");
    expect(world.broker(2).openConnections).toBeLessThanOrEqual(1); // The bootstrap connection may remain.
    client.setRedirector(null);
    const before = other.requests.length;
    await world.run(call());
    expect(other.requests.length).toBe(before);
    await world.end();
  });

  it("rejects an invalid redirector and keeps working", async () => {
    const world = await new ClusterWorld().begin();
    expect(() => world.client.setRedirector("ask-driver")).toThrow(OptionsError);
    expect(() => world.client.setRedirector("ask-driver")).toThrow(
      'Invalid redirector: "ask-driver" requires the decide option',
    );
    expect(() => world.client.setRedirector(5 as never)).toThrow(/redirector/i);
    await world.run(world.client.call(DescribeCluster, DESCRIBE_CLUSTER, { route: { node: 3 } }));
    await world.end();
  });
});

describe("a ClusterClient in a changing cluster", () => {
  it("routes calls for any node around a node that is down", async () => {
    const world = await new ClusterWorld().begin();
    const { client } = world;
    await world.run(
      Promise.all(
        [1, 2, 3].map((node) =>
          client.call(DescribeCluster, DESCRIBE_CLUSTER, { route: { node } })
        ),
      ),
    );
    world.broker(2).injectFault({ kind: "refuse", times: Infinity });
    world.broker(2).disconnect();
    const startMs = world.clock.nowMs();
    const calls = Array.from(
      { length: 20 },
      () => client.call(DescribeCluster, DESCRIBE_CLUSTER, { idempotent: true }),
    );
    await world.run(Promise.all(calls));
    expect(world.clock.nowMs() - startMs).toBeLessThan(1_000); // a few backoffs
    await world.end();
  });

  it("delays only the calls to a silent node, by one request timeout", async () => {
    const world = await new ClusterWorld().begin({ requestTimeoutMs: 4_000 });
    const { client } = world;
    world.broker(2).injectFault({ kind: "silence", api: "DescribeCluster" });
    const startMs = world.clock.nowMs();
    const route = { node: 2 };
    const silent = track(
      client.call(DescribeCluster, DESCRIBE_CLUSTER, { route, idempotent: true }),
    );
    for (let i = 0; i < 5; i++) {
      const startMs = world.clock.nowMs();
      await world.run(client.call(DescribeCluster, DESCRIBE_CLUSTER, { route: { node: 3 } }));
      expect(world.clock.nowMs() - startMs).toBe(0);
      await world.clock.advance(700);
    }
    expect(silent.state).toBe("pending");
    while (silent.state === "pending") await world.clock.advance(10);
    expect(silent.state).toBe("resolved");
    expect(world.clock.nowMs() - startMs).toBeLessThan(4_500);
    await world.end();
  });

  it("rebootstraps when all nodes have moved (KIP-899)", async () => {
    const world = await new ClusterWorld().begin({ metadataRecoveryRebootstrapTriggerMs: 10_000 });
    const { client, cluster, clock } = world;
    for (const broker of world.brokers) {
      broker.injectFault({ kind: "refuse", times: Infinity });
      broker.disconnect();
    }
    const call = track(client.call(DescribeCluster, DESCRIBE_CLUSTER, { timeoutMs: 60_000 }));
    await clock.advance(5_000);
    expect(has(world.events, "allNodesDown")).toBe(true);
    expect(call.state).toBe("pending");
    // The nodes return, and only the first one keeps its address.
    const moved = [1, 2, 3].map((nodeId) => {
      const host = nodeId === 1 ? "b1" : `c${nodeId}`;
      return new FakeBroker({ cluster, nodeId, host, port: 9090 + nodeId });
    });
    world.brokers.splice(0, 3, ...moved);
    await clock.advance(30_000);
    expect(has(world.events, "rebootstrapped")).toBe(true);
    expect(call.state).toBe("resolved");
    expect(client.view().nodes.map(({ host }) => host)).toEqual(["b1", "c2", "c3"]);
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
  world.expectNothingLeft();
});
