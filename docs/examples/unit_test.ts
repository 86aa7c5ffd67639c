// Tests code that calls a broker, without a network and without waiting for real timeouts.
//
//   deno test docs/examples/unit_test.ts

import assert from "node:assert/strict";
import { test } from "node:test";
import { type BrokerClient, ClientError, connectBroker } from "kafka-wire";
import { Metadata } from "kafka-wire/messages/metadata";
import { FakeBroker, memoryDial, VirtualClock } from "kafka-wire/testing";

/** The code under test: returns the number of partitions of a topic, retrying once on a timeout. */
async function countPartitions(client: BrokerClient, name: string): Promise<number> {
  const getMetadata = () => client.call(Metadata, { topics: [{ name }] }, { timeoutMs: 5_000 });
  const { topics } = await getMetadata().catch((error) => {
    if (error instanceof ClientError && error.reason === "CALL_TIMEOUT") return getMetadata();
    throw error;
  });
  return topics[0]!.partitions.length;
}

test("countPartitions returns the number of partitions", async () => {
  const broker = new FakeBroker({ topics: [{ name: "orders", partitions: 3 }] });
  const client = await connectBroker({ dialer: memoryDial(broker), host: "localhost", port: 9092 });
  assert.equal(await countPartitions(client, "orders"), 3);
  await client.close();
});

test("countPartitions retries after a timeout of five seconds", async () => {
  const broker = new FakeBroker({ topics: [{ name: "orders", partitions: 3 }] });
  const clock = new VirtualClock();
  const dial = memoryDial(broker, { clock });
  const client = await connectBroker({ dialer: dial, host: "localhost", port: 9092, clock });
  broker.injectFault({ kind: "slow", api: "Metadata", delayMs: 6_000 });
  assert.equal(await clock.run(countPartitions(client, "orders")), 3);
  assert.ok(clock.nowMs() >= 5_000);
  assert.equal(broker.requests.filter(({ apiName }) => apiName === "Metadata").length, 2);
  await clock.run(client.close());
});
