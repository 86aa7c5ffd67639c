// Runs the cluster programs in docs/examples against fake brokers on real sockets.

import { once } from "node:events";
import { type AddressInfo, createServer, type Server } from "node:net";
import { describe, expect, it } from "vitest";
import { ErrorCode } from "../../codec/protocol/catalog/constants.ts";
import { InitProducerIdServer } from "../../codec/protocol/messages/init-producer-id.ts";
import { encodePlainBatch } from "../../codec/protocol/records/mod.ts";
import { FakeBroker, FakeCluster, type FakeTopicInit, serve } from "../../codec/testing/mod.ts";
import { Program } from "../support/program.ts";
import { runExample } from "./run_example.ts";

/** Serves a fake broker on a free port. It advertises a host name that cannot be resolved. */
async function startBroker(
  server: Server,
  cluster: FakeCluster,
  nodeId: number,
  pod: string,
): Promise<FakeBroker> {
  await once(server.listen(0, "127.0.0.1"), "listening");
  const { port } = server.address() as AddressInfo;
  const advertised = { host: `broker-${nodeId}.invalid`, port };
  const rack = `r${nodeId}`;
  const broker = new FakeBroker({
    cluster,
    nodeId,
    host: "127.0.0.1",
    port,
    advertised,
    rack,
    pod,
  });
  server.on("connection", (socket) => {
    const peer = serve(broker.accept(), {
      send: (bytes) => void socket.write(bytes),
      close: () => void socket.end(),
      fail: () => void socket.destroy(),
    });
    socket.on("data", (bytes) => peer.receive(bytes));
    socket.on("error", () => {}).on("close", () => peer.closed());
  });
  return broker;
}

/** Runs a test with broker 1 in the pod "main", broker 2 in the pod "canary", and one topic. */
async function withBrokers(
  topic: FakeTopicInit,
  test: (first: FakeBroker, second: FakeBroker) => Promise<void>,
): Promise<void> {
  const cluster = new FakeCluster();
  const servers = [createServer(), createServer()] as const;
  try {
    const first = await startBroker(servers[0], cluster, 1, "main");
    const second = await startBroker(servers[1], cluster, 2, "canary");
    cluster.createTopic(topic);
    await test(first, second);
  } finally {
    for (const server of servers) await once(server.close(), "close");
  }
}

describe("the example program", () => {
  it("list_cluster.ts prints each pod's brokers, racks and partition leaders", () =>
    withBrokers({ name: "orders", assignments: [[1], [2], [2]] }, async (first, second) => {
      expect(await runExample("list_cluster.ts", `127.0.0.1:${second.port}`)).toBe([
        `cluster ${first.cluster.clusterId}`,
        "pod main",
        `  1 at broker-1.invalid:${first.port}, rack r1, leads orders: 0`,
        "pod canary",
        `  2 at broker-2.invalid:${second.port}, rack r2, leads orders: 1 2`,
        "",
      ].join("\n"));
    }));

  it("read_topic.ts fetches from each partition's leader through a redirect rule", () =>
    withBrokers({ name: "orders", assignments: [[1], [2]] }, async ({ cluster, port }) => {
      for (const { index, log } of cluster.topic("orders")!.partitions) {
        for (const line of [`a${index}`, `b${index}`]) {
          const value = new TextEncoder().encode(line);
          log.append(encodePlainBatch({ records: [{ timestamp: 1n, value }] }));
        }
      }
      const rule = "*.invalid => 127.0.0.1";
      expect(await runExample("read_topic.ts", `127.0.0.1:${port}`, "orders", rule))
        .toBe("0/0: a0\n0/1: b0\n1/0: a1\n1/1: b1\n");
    }));

  it("producer.ts writes each record once although the leader drops connections", () =>
    withBrokers({ name: "orders", assignments: [[2]] }, async (first, leader) => {
      // A cluster that has just started returns this error until it has producer IDs.
      const errorCodes: number[] = [ErrorCode.COORDINATOR_LOAD_IN_PROGRESS];
      for (const broker of [first, leader]) {
        broker.node.host = broker.host; // Advertise the real address.
        broker.on(InitProducerIdServer, () => ({
          throttleTimeMs: 0,
          errorCode: errorCodes.shift() ?? ErrorCode.NONE,
          producerId: 7n,
          producerEpoch: 0,
        }));
      }
      leader.injectFault({ kind: "hangUp", times: 2 });
      leader.injectFault({ kind: "close", api: "Produce", times: 2 }); // Closes after the append.
      const producer = Program.startExample("producer.ts", `127.0.0.1:${first.port}`, "orders");
      expect(await producer.write(["a", "key:b", "c"]).finish()).toEqual(["0/0", "0/1", "0/2"]);
      expect(leader.requests.filter(({ apiName }) => apiName === "Produce").length).toBe(5);
    }));
});
