import { describe, expect, it } from "vitest";
import { connectCluster } from "../../../codec/client/promises/mod.ts";
import { FakeCluster, memoryDial, VirtualClock } from "../../../codec/testing/mod.ts";

const KINDS = [
  ["bootstrapServers", "bootstrapControllers", "a controller belongs to bootstrap.controllers"],
  ["bootstrapControllers", "bootstrapServers", "a broker belongs to bootstrap.servers"],
] as const;

function clusterOf(nodes: number) {
  const clock = new VirtualClock();
  const kafka = new FakeCluster({ brokers: nodes, controllers: nodes, clock });
  const dial = memoryDial([...kafka.brokers, ...kafka.controllers], { clock });
  const connect = (options: object) => clock.run(connectCluster(dial, { ...options, clock }));
  return { clock, kafka, connect };
}

for (const [option, other, advice] of KINDS) {
  describe(`connection B.12: nodes of the other kind among ${option}`, () => {
    for (const [nodes, more] of [[1, ""], [3, ""], [5, ""], [2, ",nobody:1"]] as const) {
      it(`${nodes} of them${more && " and one that refuses"} are told at once`, async () => {
        for (let seed = 0; seed < 10; seed++) {
          const { clock, kafka, connect } = clusterOf(nodes);
          const error = await connect({ [option]: kafka[other] + more, seed }).catch((e) => e);
          expect(error.reason).toBe("ALL_NODES_DOWN");
          expect(error.message).toContain(advice);
          expect(clock.nowMs()).toBeLessThan(5_000);
          expect(clock.pending).toBe(0);
        }
      });
    }

    it("are passed over where one is right", async () => {
      for (let seed = 0; seed < 20; seed++) {
        const { clock, kafka, connect } = clusterOf(3);
        const [right] = kafka[option].split(",");
        const client = await connect({ [option]: `${kafka[other]},${right}`, seed });
        expect(client.view().nodes).toHaveLength(3);
        await clock.run(client.close());
      }
    });
  });
}
