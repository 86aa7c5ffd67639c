import { describe, expect, it } from "vitest";
import type { ClusterClientOptions } from "kafka-wire";
import { DescribeCluster } from "kafka-wire/messages/describe-cluster";
import type { FakeNodeOptions } from "../../../codec/testing/node_options.ts";
import { type Deployment, scenario } from "../../support/kit.ts";
import { Network } from "../../support/network.ts";
import { catchRejection, track } from "../../support/promises.ts";
import { ClusterWorld, expectNothingLeft, SERVERS } from "./worlds.ts";

const DESCRIBE_CLUSTER = { includeClusterAuthorizedOperations: false };

/** Returns a cluster in which the given nodes have a permanent fault. */
function faulty(kind: "refuse" | "blackHole" | "hangUp", ...nodeIds: number[]): ClusterWorld {
  const world = new ClusterWorld();
  for (const id of nodeIds) world.broker(id).injectFault({ kind, times: Infinity });
  return world;
}

describe("connectCluster", () => {
  it("loads the nodes and the topics of its option from one bootstrap server", async () => {
    for (
      const [options, topics] of [
        [{}, []],
        [{ topics: ["orders"] }, ["orders"]],
        [{ topics: null }, ["orders"]],
      ] as const
    ) {
      const world = await new ClusterWorld().begin(options);
      expect(world.client.view()).toMatchObject({
        clusterId: world.cluster.clusterId,
        generation: 1,
        topics,
      });
      expect([world.client.view().nodes.length, world.dialled.length]).toEqual([3, 1]);
      await world.end();
    }
  });

  it("rejects at once if it has topics and a redirect rule rejects its only server", async () => {
    const world = new ClusterWorld();
    const options = { bootstrapServers: "b1:9091", redirector: "* => reject", topics: ["orders"] };
    expect(await world.failure(world.connecting(options)))
      .toMatchObject({ reason: "ALL_NODES_DOWN", lastFailure: "REDIRECT_REJECTED" });
    expect(world.clock.nowMs()).toBe(0);
  });

  for (
    const [fault, delayMs] of [
      [{ kind: "refuse" }, 0],
      [{ kind: "blackHole" }, 2_000],
      [{ kind: "silence", api: "Metadata" }, 3_000],
    ] as const
  ) {
    it(`tries the next bootstrap server ${delayMs} ms after a "${fault.kind}" fault, and each only once`, async () => {
      let allFailures = 0;
      for (const seed of [1, 2, 3, 4]) {
        const world = new ClusterWorld();
        for (const id of [1, 3]) world.broker(id).injectFault(fault);
        await world.begin({
          seed,
          connectTimeoutMs: 2_000,
          requestTimeoutMs: 3_000,
          retryBackoffMaxMs: 100,
        });
        const failures = world.dialled.length - 1;
        allFailures += failures;
        expect(world.clock.nowMs()).toBeGreaterThanOrEqual(delayMs * failures);
        expect(world.clock.nowMs()).toBeLessThanOrEqual((delayMs + 120) * failures);
        expect(new Set(world.dialled).size).toBe(failures + 1);
        await world.end();
      }
      expect(allFailures).toBeGreaterThan(0);
    });
  }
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
      phase: "tcp",
      ...(host === "b2"
        ? { lastFailure: "CONNECT_TIMEOUT" }
        : { lastFailure: "CONNECT_REFUSED", code: "ECONNREFUSED" }),
      advertised: last,
      dialled: last,
    });
    const message = String(await catchRejection(connecting));
    for (const address of SERVERS.split(", ")) expect(message).toContain(address);
    expectNothingLeft(world);
  });

  for (const nodeIds of [[1, 2], [1, 2, 3]]) {
    it(`rejects once each of ${nodeIds.length} silent servers has timed out`, async () => {
      const bootstrapServers = SERVERS.split(", ").slice(0, nodeIds.length);
      for (const seed of [1, 2, 3, 4]) {
        const world = faulty("blackHole", ...nodeIds);
        expect(await world.failure(world.connecting({ bootstrapServers, seed })))
          .toMatchObject({ reason: "ALL_NODES_DOWN", lastFailure: "CONNECT_TIMEOUT" });
        expect(new Set(world.dialled).size).toBe(nodeIds.length);
        expect(world.clock.nowMs()).toBeLessThanOrEqual(5_000 * nodeIds.length);
        expectNothingLeft(world);
      }
    });
  }

  for (const options of [{ socketConnectionSetupTimeoutMs: 4_000 }, { connectTimeoutMs: null }]) {
    it(`rejects once each silent server has timed out with ${JSON.stringify(options)}`, async () => {
      for (const seed of [1, 2, 3, 4]) {
        const world = faulty("blackHole", 1, 2, 3);
        expect(await world.failure(world.connecting({ ...options, seed })))
          .toMatchObject({ reason: "ALL_NODES_DOWN" });
        expect(world.clock.nowMs()).toBeLessThan(20_000);
      }
    });
  }

  scenario(
    "tries a server's next address after a setup timeout, beside a silent server",
    async (t) => {
      const network = new Network(t.cluster.brokers, { clock: t.clock, latencyMs: 1 });
      network.dns.set("mixed", ["silent", "broker-1"]);
      network.listener("silent:9092").mode = "blackHole";
      const options = { bootstrapServers: "silent:9092,mixed:9092", connectTimeoutMs: null };
      for (const seed of [1, 2, 3, 4]) {
        const client = await t.connectCluster({ ...options, dialer: network.dialer, seed });
        expect(client.view().nodes).toHaveLength(3);
      }
    },
  );

  for (
    const [name, hosts] of Object.entries({
      "servers whose lookups take 15 s": ["slow-1", "slow-2", "slow-3"],
      "a server whose lookup takes 15 s, beside a silent one": ["silent", "slow-1"],
      "the last address of a server, beside a silent server": ["silent", "mixed"],
    })
  ) {
    scenario(`connects to ${name}`, async (t) => {
      for (const seed of [1, 2, 3, 4]) {
        const network = new Network(t.cluster.brokers, { clock: t.clock, latencyMs: 1 });
        for (const id of [1, 2, 3]) network.dns.set(`slow-${id}`, [`broker-${id}`]);
        network.dns.set("mixed", ["closing", "silent", "broker-1"]);
        network.listener("silent:9092").mode = "blackHole";
        Object.assign(network.listener("closing:9092"), {
          mode: "hangUp",
          broker: t.cluster.broker(1),
        });
        const resolve: typeof network.dialer.resolve = async (host, ...args) => {
          if (host.startsWith("slow")) await t.sleep(15_000);
          return await network.dialer.resolve(host, ...args);
        };
        const dialer = { ...network.dialer, resolve };
        const bootstrapServers = hosts.map((host) => `${host}:9092`);
        const client = await t.connectCluster({ bootstrapServers, dialer, seed });
        expect(client.view().nodes).toHaveLength(3);
      }
    });
  }

  for (const step of ["lookups", "redirectors"]) {
    /** Returns options with which that step takes 8 s, and a TCP handshake `handshakeMs`. */
    const slowDown = (t: Deployment, handshakeMs: number): Partial<ClusterClientOptions> => {
      const { dialer } = new Network(t.cluster.brokers, { clock: t.clock });
      const open: typeof dialer.open = async (...args) => {
        await t.sleep(handshakeMs);
        return await dialer.open(...args);
      };
      const resolve: typeof dialer.resolve = async (...args) => {
        if (step === "lookups") await t.sleep(8_000);
        return await dialer.resolve(...args);
      };
      const redirector = () => t.sleep(8_000).then(() => undefined);
      return { dialer: { ...dialer, open, resolve }, ...step !== "lookups" && { redirector } };
    };

    scenario(`connects if slow ${step} leave too little time for a first handshake`, async (t) => {
      for (let seed = 1; seed <= 6; seed++) {
        const client = await t.connectCluster({ ...slowDown(t, 3_000), seed });
        expect(client.view().nodes).toHaveLength(3);
        await client.close();
      }
    });

    scenario(`rejects silent servers at their second attempt after slow ${step}`, async (t) => {
      expect(await catchRejection(t.connectCluster(slowDown(t, 100_000))))
        .toMatchObject({ reason: "ALL_NODES_DOWN" });
      expect(t.clock.nowMs()).toBeLessThan(35_000);
    });
  }

  scenario("rejects silent servers at their first attempt after quick lookups", async (t) => {
    const network = new Network(t.cluster.brokers, { clock: t.clock });
    const bootstrapServers = ["silent-1:9092", "silent-2:9092", "silent-3:9092"];
    for (const address of bootstrapServers) network.listener(address).mode = "blackHole";
    const resolve: typeof network.dialer.resolve = async (...args) => {
      await t.sleep(100);
      return await network.dialer.resolve(...args);
    };
    const dialer = { ...network.dialer, resolve };
    for (const seed of [1, 2, 3, 4]) {
      const startMs = t.clock.nowMs();
      const options = { bootstrapServers, connectTimeoutMs: null, dialer, seed };
      expect(await catchRejection(t.connectCluster(options)))
        .toMatchObject({ reason: "ALL_NODES_DOWN", lastFailure: "SETUP_TIMEOUT" });
      expect(t.clock.nowMs() - startMs).toBeLessThan(20_000);
    }
  });

  scenario("rejects once each lookup has failed, although their retries overlap", async (t) => {
    const { dialer } = new Network(t.cluster.brokers, { clock: t.clock });
    const resolve = async () => {
      await t.sleep(4_000);
      throw Object.assign(new Error("the name server is silent"), { code: "EAI_AGAIN" });
    };
    expect(await catchRejection(t.connectCluster({ dialer: { ...dialer, resolve } })))
      .toMatchObject({ reason: "ALL_NODES_DOWN", lastFailure: "DNS_FAILED" });
    expect(t.clock.nowMs()).toBeLessThan(15_000);
  });

  scenario("rejects once each server has refused, although the redirector is slow", async (t) => {
    for (const broker of t.cluster.brokers) broker.injectFault({ kind: "refuse", times: Infinity });
    const redirector = async () => {
      await t.sleep(4_000);
      return undefined;
    };
    expect(await catchRejection(t.connectCluster({ redirector })))
      .toMatchObject({ reason: "ALL_NODES_DOWN", lastFailure: "CONNECT_REFUSED" });
    expect(t.clock.nowMs()).toBeLessThan(15_000);
  });

  it("lists at most ten servers in the error", async () => {
    const bootstrapServers = Array.from({ length: 30 }, (_, i) => `h${i}:9092`);
    const world = new ClusterWorld();
    const message = String(await catchRejection(world.run(world.connecting({ bootstrapServers }))));
    expect(new Set(message.match(/h\d+:9092/g)).size).toBe(10);
    expect(message).toContain("and 20 more");
    expectNothingLeft(world);
  });

  it("keeps trying with retryConnect", async () => {
    const world = new ClusterWorld();
    const repaired = world.brokers.map((broker) =>
      broker.injectFault({ kind: "refuse", times: Infinity })
    );
    const connecting = track(world.connecting({ retryConnect: true }));
    await world.clock.advance(130_000);
    expect(connecting.state).toBe("pending");
    expect(world.dialled.length).toBeGreaterThan(130);
    expect(world.dialled.length).toBeLessThan(3 * 260); // reconnect.backoff.max.ms is 1000
    for (const repair of repaired) repair();
    await world.clock.advance(1_500);
    expect(connecting.state).toBe("resolved");
    await world.run(connecting.value!.close());
    expectNothingLeft(world);
  });

  it("rejects after defaultApiTimeoutMs without retryConnect", async () => {
    const world = new ClusterWorld();
    for (const broker of world.brokers) {
      broker.injectFault({ kind: "silence", api: "Metadata", times: Infinity });
    }
    const failure = await world.failure(
      world.connecting({ defaultApiTimeoutMs: 12_345 }),
    );
    expect(world.clock.nowMs()).toBeCloseTo(12_345, -2);
    expect(failure).toEqual({
      reason: "CALL_TIMEOUT",
      sent: "no",
    });
    expectNothingLeft(world);
  });

  it("lists the servers' failures after a timeout too", async () => {
    const world = faulty("refuse", 1, 2);
    world.broker(3).injectFault({ kind: "silence", times: Infinity });
    const message = String(
      await catchRejection(world.run(
        world.connecting({ defaultApiTimeoutMs: 500 }),
      )),
    );
    expect(message).toMatch(/no metadata within 500 ms: .*b3:9093 has not responded/);
    expect(message).toMatch(/Connection failures: .*b[12]:909[12]/);
    expectNothingLeft(world);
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

  it("rejects if every server rejects the credentials, even with retryConnect", async () => {
    for (const retryConnect of [false, true]) {
      const world = withSasl({}, {}, {});
      const failure = await world.failure(world.connecting({ ...plain("wrong"), retryConnect }));
      expect(world.clock.nowMs()).toBeLessThan(2_000);
      expect(failure).toMatchObject({ reason: "AUTH_FAILED", errorCode: 58 });
      expect(JSON.stringify(failure)).not.toMatch(/wrong|secret/);
      expect(world.dialled.length).toBe(3);
      expectNothingLeft(world);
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
    expectNothingLeft(world);
  });

  it("rejects a wrong password with retryConnect although one server stays down", async () => {
    const world = withSasl({}, {}, {});
    world.broker(3).injectFault({ kind: "refuse", times: Infinity });
    const failure = await world.failure(
      world.connecting({ ...plain("wrong"), retryConnect: true }),
    );
    expect(failure).toMatchObject({ lastFailure: "AUTH_FAILED" });
    expectNothingLeft(world);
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
});
