import { describe, expect, it } from "vitest";
import {
  type Client,
  type ClientOptions,
  connectBroker,
} from "../../../codec/client/promises/mod.ts";
import { Fetch } from "../../../codec/protocol/messages/fetch.ts";
import { Heartbeat, HeartbeatServer } from "../../../codec/protocol/messages/heartbeat.ts";
import { JoinGroup, JoinGroupServer } from "../../../codec/protocol/messages/join-group.ts";
import { ListGroups, ListGroupsServer } from "../../../codec/protocol/messages/list-groups.ts";
import { OptionsError } from "../../../codec/protocol/options/options_error.ts";
import { ClusterWorld } from "./cluster_kit.ts";
import { getRejection } from "./kit.ts";

const route = { coordinator: "group", key: "g" } as const;

for (const kind of ["broker", "cluster"] as const) {
  const connect = (world: ClusterWorld, options: ClientOptions & { requestTimeoutMs?: number }) =>
    world.run<Client>(
      kind === "cluster"
        ? world.connecting({ bootstrapServers: "b1:9091", ...options })
        : connectBroker({
          dialer: world.dial,
          host: "b1",
          port: 9091,
          clock: world.clock,
          ...options,
        }),
    );

  describe(`a ${kind} client`, () => {
    it("waits longer than requestTimeoutMs for a Fetch with a larger timeoutMs", async () => {
      const world = new ClusterWorld({}, [{}]);
      world.broker(1).injectFault({ kind: "slow", api: "Fetch", delayMs: 3000 });
      const client = await connect(world, { requestTimeoutMs: 1500 });
      const request = { maxWaitMs: 3000, minBytes: 0, topics: [] };
      const response = await world.run(client.call(Fetch, request, { timeoutMs: 10_000 }));
      expect(response.errorCode).toBe(0);
      await world.run(client.close());
    });

    it("waits for JoinGroup as long as the rebalance may take", async () => {
      const world = new ClusterWorld({}, [{}]);
      world.broker(1).on(HeartbeatServer, () => ({ errorCode: 0 }));
      world.broker(1).on(JoinGroupServer, () => {
        return { errorCode: 0, protocolName: "range", leader: "m", memberId: "m", members: [] };
      });
      world.broker(1).injectFault({ kind: "slow", api: "JoinGroup", delayMs: 300_000, times: 2 });
      const client = await connect(world, {});
      const request = {
        groupId: "g",
        sessionTimeoutMs: 45_000,
        rebalanceTimeoutMs: 300_000,
        memberId: "",
        protocolType: "consumer",
        protocols: [],
      };
      const joined = client.call(JoinGroup, request, { route });
      // A request that waits behind it must not close the connection by timing out.
      const heartbeat = { groupId: "g", generationId: 1, memberId: "m" };
      void client.call(Heartbeat, heartbeat, { route }).catch(() => {});
      expect((await world.run(joined)).memberId).toBe("m");
      const limited = client.call(JoinGroup, request, { route, timeoutMs: 1000 });
      expect(await world.failure(limited)).toMatchObject({ reason: "CALL_TIMEOUT" });
      await world.run(client.close());
    });

    it("keeps to timeoutMs after the largest possible throttle time", async () => {
      const world = new ClusterWorld({}, [{}]);
      let count = 0;
      world.broker(1).on(
        ListGroupsServer,
        () => count++ === 0 ? { throttleTimeMs: 2_147_483_647, errorCode: 0, groups: [] } : null,
      );
      const client = await connect(world, {});
      const startMs = world.clock.nowMs();
      const [first, second] = [0, 1].map(() => client.call(ListGroups, {}, { timeoutMs: 1000 }));
      expect(await world.failure(second!)).toMatchObject({ reason: "CALL_TIMEOUT" });
      expect((await first!).throttleTimeMs).toBe(2_147_483_647);
      expect(world.clock.nowMs() - startMs).toBe(1000);
      await world.run(client.close());
    });

    it("names the pinned version if the broker does not support it", async () => {
      const world = new ClusterWorld({}, [{}]);
      const client = await connect(world, {});
      const call = client.call(Fetch, { maxWaitMs: 0, minBytes: 0, topics: [] }, { version: 3 });
      await expect(world.run(call)).rejects.toThrow("but the request needs version 3");
      await world.run(client.close());
    });

    it("takes redirect rules as text or as a map", async () => {
      for (const redirector of ["b1 => b2:9092", { "b1:9091": "b2:9092" }]) {
        const world = new ClusterWorld();
        await world.run((await connect(world, { redirector })).close());
        expect(world.dialled).toEqual(["b2:9092"]);
      }
      for (const redirector of ["b1 b2", Promise.resolve("b1 => b2") as never]) {
        const error = await getRejection(connect(new ClusterWorld(), { redirector }));
        expect(error).toBeInstanceOf(OptionsError);
      }
    });
  });
}
