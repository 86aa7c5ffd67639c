import { expect, it, onTestFinished } from "vitest";
import { connectCluster, connectProducer } from "kafka-wire";
import { FakeBroker } from "kafka-wire/testing";
import { connecting, createNetwork, expectNothingLeft } from "./worlds.ts";

it("connecting names a global that an old Jest hides, even with retryConnect", async () => {
  const { ReadableStream } = globalThis;
  Object.assign(globalThis, { ReadableStream: undefined });
  onTestFinished(() => void Object.assign(globalThis, { ReadableStream }));
  for (const connect of [connectCluster, connectProducer]) {
    await expect(connect({ bootstrapServers: "127.0.0.1:1", retryConnect: true }))
      .rejects.toThrow(/lacks the globals ReadableStream\. In Jest, use version 28/);
  }
});

it("connecting without sockets names the oldest runtimes and a Worker's date", async () => {
  const { getBuiltinModule } = process;
  Object.assign(process, { getBuiltinModule: undefined });
  onTestFinished(() => void Object.assign(process, { getBuiltinModule }));
  await expect(connectCluster({ bootstrapServers: "127.0.0.1:1" }))
    .rejects.toThrow(/nodejs_compat with a compatibility date from 2024-09-23.* and Bun 1\.3/);
});

it("a login that throws because the runtime lacks a method fails the connection", async () => {
  const network = createNetwork(new FakeBroker({ sasl: { users: { alice: "alice-secret" } } }));
  const { toBase64 } = Uint8Array.prototype;
  Object.assign(Uint8Array.prototype, { toBase64: undefined });
  onTestFinished(() => void Object.assign(Uint8Array.prototype, { toBase64 }));
  // The client encodes its earlier token, to remove it from the mechanism's error.
  const token = new TextEncoder().encode("\0alice\0alice-secret");
  const respond = (challenge: Uint8Array | null) =>
    challenge ? Promise.reject(new Error("No")) : Promise.resolve({ token });
  const sasl = { mechanism: "PLAIN", start: () => ({ respond }) };
  const attempt = await connecting({ tls: false, sasl }, network);
  expect(attempt.connecting.error).toMatchObject({
    reason: "PROTOCOL_ERROR",
    code: "EXCEPTION",
    advice: expect.stringContaining("runtime"),
    cause: { original: expect.any(TypeError) },
  });
  expectNothingLeft(attempt);
});
