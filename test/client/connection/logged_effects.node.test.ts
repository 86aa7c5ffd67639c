import { Buffer } from "node:buffer";
import { inspect } from "node:util";
import { expect, it } from "vitest";
import { Connection, encodeResponseFrame, peekRequestFrame } from "kafka-wire";
import { ApiVersionsServer, SaslHandshakeServer } from "kafka-wire/messages";

function findSecretWrite(password: string) {
  const sasl = { mechanism: "PLAIN", username: "a", password } as const;
  const connection = new Connection({ host: "10.0.0.1", port: 9092, seed: 1, tls: false, sasl });
  const apiKeys = [17, 18, 36].map((apiKey) => ({ apiKey, minVersion: 0, maxVersion: 1 }));
  connection.handle({ type: "connect" }, 0);
  for (let effect; (effect = connection.poll());) {
    if (effect.type === "open") {
      connection.handle({ type: "opened", attempt: effect.attempt, remote: "10.0.0.1:9092" }, 0);
    }
    if (effect.type !== "write") continue;
    if (effect.secret) return effect;
    const { attempt, writeSeq } = effect;
    const header = peekRequestFrame(effect.bytes);
    const bytes = header.apiKey === ApiVersionsServer.key
      ? encodeResponseFrame(ApiVersionsServer, header, { apiKeys }, header.apiVersion)
      : encodeResponseFrame(
        SaslHandshakeServer,
        header,
        { mechanisms: ["PLAIN"] },
        header.apiVersion,
      );
    connection.handle({ type: "flushed", attempt, writeSeq }, 0);
    connection.handle({ type: "received", attempt, bytes }, 0);
  }
  throw new Error("There is no secret write.");
}

it("a secret write and its copies log no bytes, but keep them", () => {
  const effect = findSecretWrite("zzzzzzzz");
  for (const text of [inspect(effect), inspect({ ...effect }), JSON.stringify({ ...effect })]) {
    expect(text).toContain(`«${effect.bytes.length} bytes»`);
    expect(text).not.toContain("122");
  }
  expect(Buffer.from(structuredClone(effect).bytes).includes("zzzzzzzz")).toBe(true);
});
