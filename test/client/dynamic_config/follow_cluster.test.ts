import { expect, it } from "vitest";
import type { ClusterClient } from "../../../codec/client/promises/cluster_client.ts";
import {
  type ConfigFollower,
  followConfig,
} from "../../../codec/client/dynamic_config/follow_config.ts";
import type { DynamicConfigEvent } from "../../../codec/client/dynamic_config/mod.ts";
import { enableClientConfigs } from "../../../codec/testing/mod.ts";
import { ClusterWorld, expectNothingLeft } from "../../client/promises/kit.ts";
import { STATIC } from "./harness.ts";

/** Follows the configuration of the producer `shop`. */
function follow({ client, clock }: ClusterWorld): ConfigFollower {
  return followConfig(client, {
    seed: 1,
    clientId: "shop",
    role: "producer",
    config: STATIC,
    clock,
  });
}

/** Returns the ID of the broker that received each DescribeConfigs request. */
function listDescribes(world: ClusterWorld): number[] {
  return [1, 2, 3].flatMap((id) =>
    world.requests(id).filter((name) => name === "DescribeConfigs").map(() => id)
  );
}

it("followConfig polls a cluster, and polls again after the cluster client rebootstraps", async () => {
  const world = new ClusterWorld();
  const stores = world.brokers.map((broker) => enableClientConfigs(broker));
  for (const store of stores) store.put("shop", "acks", "all");
  await world.begin({ metadataRecoveryRebootstrapTriggerMs: 10_000 });
  const follower = follow(world);
  await world.clock.advance(1_000);
  expect(follower.values.acks).toBe(-1);
  expect(listDescribes(world).length).toBe(1);

  for (const store of stores) store.put("shop", "acks", "0");
  const repairs = world.brokers.map((broker) =>
    broker.injectFault({ kind: "refuse", times: Infinity })
  );
  for (const broker of world.brokers) broker.disconnect();
  world.client.refreshMetadata().catch(() => {});
  await world.clock.advance(15_000);
  for (const repair of repairs) repair();
  await world.clock.advance(60_000);
  expect(world.events.map(({ type }) => type)).toContain("rebootstrapped");
  expect(listDescribes(world).length).toBeGreaterThan(1);
  expect(follower.values.acks).toBe(0);

  follower.stop();
  await world.clock.advance(600_000);
  const before = listDescribes(world).length;
  await world.clock.advance(600_000);
  expect(listDescribes(world).length).toBe(before);
  await world.end();
});

it("followConfig succeeds through a cluster client when brokers close the connection once", async () => {
  const world = new ClusterWorld();
  for (const broker of world.brokers) enableClientConfigs(broker).put("shop", "acks", "all");
  await world.begin({ requestTimeoutMs: 2_000 });
  for (const id of [1, 2, 3]) {
    world.broker(id).injectFault({ kind: "close", api: "DescribeConfigs" });
  }
  const follower = follow(world);
  const events: DynamicConfigEvent[] = [];
  void (async () => {
    for await (const event of follower.events()) events.push(event);
  })();
  await world.clock.advance(30_000);
  expect(follower.values.acks).toBe(-1);
  expect(events.map(({ type }) => type)).toEqual(["applied"]); // The cluster client retried the request.
  follower.stop();
  await world.end();
});

it("followConfig marks its requests as idempotent", async () => {
  const world = await new ClusterWorld().begin();
  const { client, clock } = world;
  const callOptions: unknown[] = [];
  const source: Pick<ClusterClient, "call"> = {
    call(api, message, options) {
      callOptions.push(options);
      return client.call(api, message, options);
    },
  };
  const follower = followConfig(source, {
    seed: 1,
    clientId: "shop",
    role: "producer",
    config: STATIC,
    clock,
  });
  await clock.advance(0);
  expect(callOptions).toEqual([{ idempotent: true }]);
  follower.stop();
  await world.end();
});

it("followConfig leaves no timer when it is stopped after the cluster client has closed", async () => {
  const world = await new ClusterWorld().begin();
  const follower = follow(world);
  await world.run(world.client.close());
  follower.stop();
  expect(world.clock.pending).toBe(0);
  expectNothingLeft(world);
});

it("followConfig stops polling if no broker of the cluster supports DescribeConfigs", async () => {
  const world = await new ClusterWorld({ versions: { DescribeConfigs: null } }).begin();
  const follower = follow(world);
  const events: string[] = [];
  void (async () => {
    for await (const event of follower.events()) events.push(event.type);
  })();
  await world.clock.advance(1_000);
  expect(events).toEqual(["disabled"]);
  follower.stop();
  await world.end();
});
