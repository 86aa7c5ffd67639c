import { describe, expect, it } from "vitest";
import type { ConsumerOptions } from "kafka-wire";
import { Deployment } from "../../support/deployment.ts";
import type { Network } from "../../support/network.ts";

/** Returns the records that a member receives although a second one has taken over its partition. */
async function findLateRecords(options: ConsumerOptions, disturb: (network: Network) => void) {
  const late: string[] = [];
  await new Deployment({ topics: [{ name: "orders", partitions: 2 }] }).run(async (deployment) => {
    const common = { groupId: "billing", maxPollIntervalMs: 10_000, ...options };
    const first = await deployment.connectConsumer(common);
    await deployment.sleep(1_000);
    disturb(deployment.networks.get(first)!);
    const second = await deployment.connectConsumer(common);
    void first.forEach((record) => late.push(record.text()));
    void second.forEach(() => {});
    while (second.assignment().length === 0) await deployment.sleep(100);
    const { partition } = second.assignment()[0]!;
    deployment.cluster.appendRecords("orders", [{ partition, value: "late" }]);
    await deployment.sleep(1_000);
  });
  return late;
}

describe("A member that the coordinator removes at the rebalance timeout", () => {
  it("stops delivering by then if its JoinGroup is lost while its heartbeats succeed", async () => {
    const options = { partitionAssignmentStrategy: ["cooperative-sticky"] } as const;
    const late = await findLateRecords(options, (network) => {
      network.onRequest = ({ apiName, socket }) => {
        if (apiName !== "Heartbeat") return;
        network.onRequest = undefined;
        network.clock.schedule(1, () => socket.drop());
      };
    });
    expect(late).toEqual([]);
  });

  it("stops delivering by then if the responses that revoke a partition are lost", async () => {
    const late = await findLateRecords({ groupProtocol: "consumer" }, (network) => {
      network.held.add("ConsumerGroupHeartbeat");
      network.onRequest = ({ apiName, socket }) => {
        if (apiName === "ConsumerGroupHeartbeat") network.clock.schedule(500, () => socket.cut());
      };
    });
    expect(late).toEqual([]);
  });
});
