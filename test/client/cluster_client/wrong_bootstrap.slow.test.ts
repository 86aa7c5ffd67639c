import { describe, expect, it } from "vitest";
import { connectCluster } from "kafka-wire";
import { FakeCluster, VirtualClock } from "kafka-wire/testing";
import { Network } from "../../support/network.ts";

const KINDS = [
  ["bootstrapServers", "bootstrapControllers", /bootstrap.?controllers/i],
  ["bootstrapControllers", "bootstrapServers", /bootstrap.?servers/i],
] as const;

function createCluster(nodes: number) {
  const clock = new VirtualClock();
  const kafka = new FakeCluster({ brokers: nodes, controllers: nodes, clock });
  const { dial } = new Network([...kafka.brokers, ...kafka.controllers], { clock });
  const connect = (options: object) =>
    clock.run(connectCluster({ dialer: dial, ...options, clock } as never));
  return { clock, kafka, connect };
}

for (const [option, other, advice] of KINDS) {
  describe(`connectCluster with the wrong kind of node in ${option}`, () => {
    for (const [nodes, more] of [[1, ""], [3, ""], [5, ""], [2, ",unknown:1"]] as const) {
      it(`rejects quickly with ${nodes} such nodes${more && " and one that is down"}`, async () => {
        for (let seed = 0; seed < 10; seed++) {
          const { clock, kafka, connect } = createCluster(nodes);
          const error = await connect({ [option]: kafka[other] + more, seed }).catch((e) => e);
          expect(error.reason).toBe("ALL_NODES_DOWN");
          expect(error.message).toMatch(advice);
          expect(clock.nowMs()).toBeLessThan(5_000);
          expect(clock.pending).toBe(0);
        }
      });
    }

    it("skips them if one node is of the right kind", async () => {
      for (let seed = 0; seed < 20; seed++) {
        const { clock, kafka, connect } = createCluster(3);
        const [right] = kafka[option].split(",");
        const client = await connect({ [option]: `${kafka[other]},${right}`, seed });
        expect(client.view().nodes).toHaveLength(3);
        await clock.run(client.close());
      }
    });
  });
}
