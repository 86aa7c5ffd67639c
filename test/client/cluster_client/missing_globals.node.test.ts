import { expect, it, onTestFinished } from "vitest";
import { connectCluster, connectProducer } from "kafka-wire";

it("connecting names a global that an old Jest hides, even with retryConnect", async () => {
  const { ReadableStream } = globalThis;
  Object.assign(globalThis, { ReadableStream: undefined });
  onTestFinished(() => void Object.assign(globalThis, { ReadableStream }));
  for (const connect of [connectCluster, connectProducer]) {
    await expect(connect({ bootstrapServers: "127.0.0.1:1", retryConnect: true }))
      .rejects.toThrow(/lacks the globals ReadableStream\. In Jest, use version 28/);
  }
});

it("connecting without sockets names the compatibility date that a Worker needs", async () => {
  const { getBuiltinModule } = process;
  Object.assign(process, { getBuiltinModule: undefined });
  onTestFinished(() => void Object.assign(process, { getBuiltinModule }));
  await expect(connectCluster({ bootstrapServers: "127.0.0.1:1" }))
    .rejects.toThrow("enable nodejs_compat with a compatibility date from 2024-09-23");
});
