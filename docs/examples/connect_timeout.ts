// Shows the connect timeout on any network, with a fake broker that never completes a TCP handshake.
//
//   deno run docs/examples/connect_timeout.ts

import { ClientError, connectBroker } from "kafka-wire";
import { FakeBroker, memoryDial } from "kafka-wire/testing";

const broker = new FakeBroker();
broker.injectFault({ kind: "blackHole" });

try {
  const dialer = memoryDial(broker);
  await connectBroker({ dialer, host: "localhost", port: 9092, connectTimeoutMs: 300 });
} catch (error) {
  if (!(error instanceof ClientError)) throw error;
  console.log(`${error.reason}: ${error.message}`);
}
