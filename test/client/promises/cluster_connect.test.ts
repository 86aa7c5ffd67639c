import { describe, expect, it } from "vitest";
import type { ClusterClientOptions } from "../../../codec/client/promises/cluster_client.ts";
import { DescribeCluster } from "../../../codec/protocol/messages/describe-cluster.ts";
import type { FakeNodeOptions } from "../../../codec/testing/mod.ts";
import { ClusterWorld, SERVERS } from "./cluster_kit.ts";
import { getRejection, track } from "./kit.ts";

const DESCRIBE_CLUSTER = { includeClusterAuthorizedOperations: false };

/** Returns a cluster in which the given nodes have a permanent fault. */
function faulty(kind: "refuse" | "blackHole" | "hangUp", ...nodeIds: number[]): ClusterWorld {
  const world = new ClusterWorld();
  for (const id of nodeIds) world.broker(id).injectFault({ kind, times: Infinity });
  return world;
}

describe("connectCluster", () => {
  it("loads the metadata from one bootstrap server", async () => {
    const world = await new ClusterWorld().begin();
    const { clusterId, nodes, generation, topics } = world.client.view();
    expect(clusterId).toBe(world.cluster.clusterId);
    expect(nodes.map(({ nodeId, host, port }) => `${nodeId} ${host}:${port}`)).toEqual([
      "1 b1:9091",
      "2 b2:9092",
      "3 b3:9093",
    ]);
    expect(generation).toBe(1);
    expect(topics).toEqual([]);
    expect(world.dialled.length).toBe(1);
    expect(world.clock.nowMs()).toBe(0);
    await world.end();
  });

  it("loads the metadata of the topics option", async () => {
    const some = await new ClusterWorld().begin({ topics: ["orders"] });
    expect(some.client.view().topics).toEqual(["orders"]);
    expect(some.client.view().partitionsOf("orders").map(({ leaderId }) => leaderId)).toEqual([
      1,
      2,
      3,
    ]);
    await some.end();
    const all = await new ClusterWorld().begin({ topics: null });
    expect(all.client.view().topics).toEqual(["orders"]);
    await all.end();
  });

  it("tries the next bootstrap server if one is down, each at most once", async () => {
    for (const seed of [1, 2, 3, 4, 5, 6]) {
      const world = faulty("refuse", 1, 3);
      await world.begin({ seed, retryBackoffMaxMs: 100 });
      const failures = world.dialled.length - 1;
      expect(world.clock.nowMs(), `seed ${seed}`).toBeLessThanOrEqual(120 * failures);
      expect(world.dialled.at(-1)).toBe("b2:9092");
      expect(new Set(world.dialled).size).toBe(world.dialled.length);
      await world.end();
    }
  });

  it("tries the next bootstrap server after connectTimeoutMs", async () => {
    for (const seed of [1, 2, 3, 4, 5, 6]) {
      const world = faulty("blackHole", 1, 3);
      await world.begin({ seed, connectTimeoutMs: 2_000, retryBackoffMaxMs: 100 });
      const failures = world.dialled.length - 1;
      expect(world.clock.nowMs(), `seed ${seed}`).toBeLessThanOrEqual(2_120 * failures);
      expect(world.clock.nowMs(), `seed ${seed}`).toBeGreaterThanOrEqual(2_000 * failures);
      expect(world.dialled.at(-1)).toBe("b2:9092");
      expect(new Set(world.dialled).size).toBe(world.dialled.length);
      await world.end();
    }
  });

  it("tries the next bootstrap server after requestTimeoutMs", async () => {
    let silent = 0;
    for (const seed of [1, 2, 3, 4]) {
      const world = new ClusterWorld();
      for (const id of [1, 3]) world.broker(id).injectFault({ kind: "silence", api: "Metadata" });
      await world.begin({ seed, requestTimeoutMs: 3_000, retryBackoffMaxMs: 100 });
      const failures = world.dialled.length - 1;
      silent += failures;
      expect(world.clock.nowMs()).toBeGreaterThanOrEqual(3_000 * failures);
      expect(world.clock.nowMs()).toBeLessThanOrEqual(3_120 * failures);
      expect(world.client.view().nodes.length).toBe(3);
      await world.end();
    }
    expect(silent).toBeGreaterThan(0);
  });
});

describe("connectCluster when the bootstrap servers fail", () => {
  it("rejects with the failure of each server", async () => {
    const world = faulty("refuse", 1, 3);
    world.broker(2).injectFault({ kind: "blackHole" });
    const connecting = world.connecting({ connectTimeoutMs: 2_000 });
    const details = await world.failure(connecting);
    const [host, port] = world.dialled.at(-1)!.split(":");
    const last = { host, port: Number(port) };
    expect(details).toEqual({
      reason: "ALL_NODES_DOWN",
      sent: "no",
      ...(host === "b2"
        ? { lastFailure: "CONNECT_TIMEOUT" }
        : { lastFailure: "CONNECT_REFUSED", code: "ECONNREFUSED" }),
      advertised: last,
      dialled: last,
    });
    const message = String(await getRejection(connecting));
    for (const address of SERVERS.split(", ")) expect(message).toContain(address);
    world.expectNothingLeft();
  });

  it("lists at most ten servers in the error", async () => {
    const bootstrapServers = Array.from({ length: 30 }, (_, i) => `h${i}:9092`);
    const world = new ClusterWorld();
    const message = String(await getRejection(world.run(world.connecting({ bootstrapServers }))));
    expect(new Set(message.match(/h\d+:9092/g)).size).toBe(10);
    expect(message).toContain("and 20 more");
    world.expectNothingLeft();
  });

  it("keeps trying with the retry option", async () => {
    const world = new ClusterWorld();
    const repaired = world.brokers.map((broker) =>
      broker.injectFault({ kind: "refuse", times: Infinity })
    );
    const connecting = track(world.connecting({ retryConnect: true }));
    await world.clock.advance(20_000);
    expect(connecting.state).toBe("pending");
    expect(world.dialled.length).toBeGreaterThan(20);
    expect(world.dialled.length).toBeLessThan(3 * 60); // reconnect.backoff.max.ms is 1000
    for (const repair of repaired) repair();
    await world.clock.advance(1_500);
    expect(connecting.state).toBe("resolved");
    await world.run(connecting.value!.close());
    world.expectNothingLeft();
  });

  it("rejects after defaultApiTimeoutMs, with or without the retry option", async () => {
    for (const retry of [true, false]) {
      const world = new ClusterWorld();
      for (const broker of world.brokers) {
        broker.injectFault({ kind: "silence", api: "Metadata", times: Infinity });
      }
      const failure = await world.failure(world.connecting({ defaultApiTimeoutMs: 12_345, retry }));
      expect(world.clock.nowMs()).toBe(12_345);
      expect(failure).toEqual({
        reason: "CALL_TIMEOUT",
        sent: "no",
      });
      world.expectNothingLeft();
    }
  });

  it("lists the servers' failures after a timeout too", async () => {
    const world = faulty("refuse", 1, 2, 3);
    const message = String(
      await getRejection(world.run(
        world.connecting({ retryConnect: true, defaultApiTimeoutMs: 500 }),
      )),
    );
    expect(message).toContain("no response within 500 ms");
    expect(new Set(message.match(/b\d:909\d/g)).size).toBe(3);
    world.expectNothingLeft();
  });
});

describe("connectCluster with SASL", () => {
  const SASL = { tls: false } as const;

  function withSasl(...nodes: FakeNodeOptions[]): ClusterWorld {
    return new ClusterWorld({ sasl: { users: { alice: "secret" } } }, nodes);
  }

  function plain(password: string): Partial<ClusterClientOptions> {
    return { ...SASL, sasl: { mechanism: "PLAIN", username: "alice", password } };
  }

  it("rejects if every server rejects the credentials, even with the retry option", async () => {
    for (const retry of [false, true]) {
      const world = withSasl({}, {}, {});
      const failure = await world.failure(world.connecting({ ...plain("wrong"), retry }));
      expect(world.clock.nowMs()).toBeLessThan(2_000);
      expect(failure).toMatchObject({ reason: "AUTH_FAILED", code: "ERROR_58" });
      expect(JSON.stringify(failure)).not.toMatch(/wrong|secret/);
      expect(world.dialled.length).toBe(3);
      world.expectNothingLeft();
    }
  });

  it("keeps retrying while one server has a retriable failure", async () => {
    const world = withSasl({}, {}, { sasl: { users: { alice: "wrong" } } });
    const repair = world.broker(3).injectFault({ kind: "refuse", times: Infinity });
    const connecting = track(world.connecting({ ...plain("wrong"), retryConnect: true }));
    await world.clock.advance(5_000);
    expect(connecting.state).toBe("pending");
    repair();
    await world.clock.advance(2_000);
    expect(connecting.state).toBe("resolved");
    await world.run(connecting.value!.close());
    world.expectNothingLeft();
  });

  it("starts a separate exchange of one authenticator for each connection", async () => {
    const token = new Uint8Array(1);
    const twoRounds = () => {
      let round = 0;
      return () => round++ === 0 ? { token } : { principal: "alice", token };
    };
    const world = new ClusterWorld({ sasl: { mechanisms: { TWO: twoRounds } } });
    const exchanges: { rounds: number }[] = [];
    const start = () => {
      const state = { rounds: 0 };
      exchanges.push(state);
      return { respond: () => Promise.resolve({ token, done: ++state.rounds === 3 }) };
    };
    const { client } = await world.begin({ ...SASL, sasl: { mechanism: "TWO", start } });
    const calls = [1, 2, 3].map((node) =>
      client.call(DescribeCluster, DESCRIBE_CLUSTER, { route: { node } })
    );
    await world.run(Promise.all(calls));
    expect(exchanges).toEqual(world.dialled.map(() => ({ rounds: 3 })));
    await world.end();
  });

  it("reports an authenticator that cannot start as AUTH_FAILED", async () => {
    const world = withSasl({});
    const start = () => {
      throw new Error("no ticket");
    };
    const options = {
      ...SASL,
      bootstrapServers: "b1:9091",
      sasl: { mechanism: "PLAIN", start },
    };
    const connecting = world.connecting(options);
    expect((await world.failure(connecting))["reason"]).toBe("AUTH_FAILED");
    expect(String(await getRejection(connecting))).toContain("no ticket");
    world.expectNothingLeft();
  });
});

describe("connectCluster with a redirector", () => {
  const REDIRECTED = { "b1:9091": "x1:1", "b2:9092": "x2:2", "b3:9093": "x3:3" };

  function moved(): ClusterWorld {
    const nodes = [1, 2, 3].map((id) => ({
      host: `x${id}`,
      port: id,
      advertised: { host: `b${id}`, port: 9090 + id },
    }));
    return new ClusterWorld({}, nodes);
  }

  it("passes the node to decide() and dials the result", async () => {
    const world = moved();
    const inputs: string[] = [];
    await world.begin({
      redirector: "ask-driver",
      decide: ({ host, port, nodeId }) => {
        inputs.push(`${nodeId} ${host}:${port}`);
        const [target, at] = REDIRECTED[`${host}:${port}` as keyof typeof REDIRECTED].split(":");
        return Promise.resolve({ type: "to", host: target!, port: Number(at) });
      },
    });
    const { client } = world;
    await world.run(client.call(DescribeCluster, DESCRIBE_CLUSTER, { route: { node: 3 } }));
    expect(inputs.at(-1)).toBe("3 b3:9093");
    expect(world.dialled.at(-1)).toBe("x3:3");
    expect(client.view().nodes.map(({ host }) => host)).toEqual(["b1", "b2", "b3"]);
    await world.end();
  });

  it("reports both addresses of an unreachable node", async () => {
    const world = moved();
    world.broker(2).injectFault({ kind: "refuse", times: Infinity });
    await world.begin({
      bootstrapServers: "b1:9091",
      redirector: ({ host, port }) => ({
        type: "to",
        host: host.replace("b", "x"),
        port: port - 9090,
      }),
    });
    const call = world.client.call(DescribeCluster, DESCRIBE_CLUSTER, {
      route: { node: 2 },
      timeoutMs: 100,
    });
    const { advertised, dialled, code } = await world.failure(call);
    expect({ advertised, dialled, code }).toEqual({
      advertised: { host: "b2", port: 9092 },
      dialled: { host: "x2", port: 2 },
      code: "ECONNREFUSED",
    });
    await world.end();
  });
});
