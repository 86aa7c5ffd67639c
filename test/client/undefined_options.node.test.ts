// Like undefined_options.test.ts, for the options that need sockets.

import { expect, it } from "vitest";
import { socketDialer } from "kafka-wire/client-parts";
import { startCluster } from "kafka-wire/testing";

it("a socketDialer whose TLS options are undefined still requires TLS", () => {
  expect(socketDialer({ ca: undefined }).requiresTls).toBe(true);
  expect(socketDialer({}).requiresTls).toBe(false);
});

it("startCluster gives a node with an undefined address the cluster's addresses", async () => {
  const kafka = await startCluster({
    advertisedHost: "kafka.test",
    brokers: [{ advertised: undefined }],
  });
  try {
    expect(kafka.broker(1).node.host).toBe("kafka.test");
    expect(kafka.addBroker({ host: undefined, port: undefined }).host).toBe("127.0.0.1");
  } finally {
    await kafka.close();
  }
});
