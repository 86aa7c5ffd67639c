// Authentication and hostile brokers, in both clients, against the fake broker.

import { describe, expect, it } from "vitest";
import { type ClusterClientOptions, connectBroker, connectCluster } from "kafka-wire";
import { Metadata } from "kafka-wire/messages/metadata";
import { FakeBroker } from "kafka-wire/testing";
import type { OAuthBearerOptions } from "../../../codec/client/connection/sasl_options.ts";
import { Network } from "../../support/network.ts";
import { catchClientError, hang } from "../../support/promises.ts";
import { recordMachineEvents } from "./worlds.ts";

const CHALLENGE = '{"status":"invalid_token"}';

/** A broker that accepts only the bearer token "valid", and records what clients send. */
function createWorld(kind: "broker" | "cluster", sessionLifetimeMs = 0) {
  const received: string[] = [];
  const OAUTHBEARER = () => (token: Uint8Array) => {
    const text = new TextDecoder().decode(token);
    if (text === "\x01") return { error: CHALLENGE };
    received.push(text);
    if (text.includes("Bearer valid\x01")) return { principal: "alice" };
    return { token: new TextEncoder().encode(CHALLENGE) };
  };
  const broker = new FakeBroker({
    sasl: { mechanisms: { OAUTHBEARER } },
    configs: { "connections.max.reauth.ms": `${sessionLifetimeMs}` },
  });
  const { clock, dial } = new Network([broker]);
  const connect = (sasl: Omit<OAuthBearerOptions, "mechanism">, retryConnect = true) => {
    const options = {
      clock,
      retryConnect,
      tls: false,
      sasl: { mechanism: "OAUTHBEARER", ...sasl },
    } as const;
    return kind === "broker"
      ? clock.run(connectBroker({ dialer: dial, host: "localhost", port: 9092, ...options }))
      : clock.run(connectCluster({ dialer: dial, bootstrapServers: "localhost:9092", ...options }));
  };
  return { clock, received, connect };
}

for (const kind of ["broker", "cluster"] as const) {
  describe(`OAUTHBEARER in a ${kind} client`, () => {
    it("sends the token and the extensions as in RFC 7628", async () => {
      const { clock, received, connect } = createWorld(kind);
      const client = await connect({ token: () => "valid", extensions: { a: "1", pool: "p 2" } });
      await clock.run(client.close());
      expect(received).toEqual(["n,,\x01auth=Bearer valid\x01a=1\x01pool=p 2\x01\x01"]);
    });

    it("fails once with the broker's reason for a rejected token", async () => {
      const { received, connect } = createWorld(kind);
      const error = await catchClientError(connect({ token: () => "expired" }));
      expect(error).toMatchObject({ reason: "AUTH_FAILED", errorCode: 58 });
      expect(error.message).toContain(CHALLENGE);
      expect(received.length).toBe(1);
    });

    it("explains a provider that returns an invalid token", async () => {
      const providers: [provide: () => unknown, message: string][] = [
        [() => undefined, "returned undefined"],
        [() => ({ token: "secret" }), "returned an object"],
        [() => "", "returned an empty string"],
        [() => "Bearer secret", "must return a non-empty"],
        [() => "secret\x01a=b", "must return a non-empty"],
      ];
      for (const [token, message] of providers) {
        const { received, connect } = createWorld(kind);
        const error = await catchClientError(connect({ token: token as never }));
        expect(error.reason).toBe("AUTH_FAILED");
        expect(error.message).toContain(message);
        expect([error.message.includes("secret"), received]).toEqual([false, []]);
      }
    });

    it("times out a provider that hangs, and aborts its signal", async () => {
      const signals: AbortSignal[] = [];
      const token = (signal: AbortSignal) => (signals.push(signal), hang());
      const error = await catchClientError(createWorld(kind).connect({ token }, false));
      expect(error.lastFailure ?? error.reason).toBe("SETUP_TIMEOUT");
      expect(error.message).toContain("waiting for the token provider");
      expect(signals.map(({ aborted }) => aborted)).toEqual([true]);
    });

    it("tries a revoked token a few times, then once for each call and not in the background", async () => {
      const { clock, received, connect } = createWorld(kind, 10_000);
      let token = "valid";
      const client = await connect({ token: () => token });
      const call = () => clock.run(client.call(Metadata, { topics: [] }));
      await call();
      token = "revoked";
      await clock.advance(120_000);
      const countRejections = () => received.filter((text) => text.includes("revoked")).length;
      expect(countRejections()).toBe(1);
      expect(await catchClientError(call())).toMatchObject({
        reason: "AUTH_FAILED",
        errorCode: 58,
      });
      await clock.advance(120_000);
      const count = countRejections();
      expect(count).toBeLessThan(10);
      expect((await catchClientError(call())).reason).toBe("AUTH_FAILED");
      await clock.advance(60_000);
      expect(countRejections()).toBe(count + 1);
      if ("refreshMetadata" in client) {
        expect((await catchClientError(clock.run(client.refreshMetadata()))).reason).toBe(
          "AUTH_FAILED",
        );
        expect(countRejections()).toBe(count + 2);
      }
      token = "valid";
      expect((await call()).brokers.length).toBe(1);
      await clock.run(client.close());
    });

    it("re-authenticates at most once a second if sessions last a millisecond", async () => {
      const { clock, received, connect } = createWorld(kind, 1);
      const client = await connect({ token: () => "valid" });
      await clock.advance(5_000);
      expect(received.length).toBeGreaterThan(0);
      expect(received.length).toBeLessThanOrEqual(7);
      await clock.run(client.close());
    });
  });
}

describe("a host name with control characters in metadata", () => {
  const host = "evil\x1b[2J\x07\n\x9b\u202e";
  const cases: Record<string, Partial<ClusterClientOptions>> = {
    "is unreachable": {},
    "is invalid for a redirect rule": { redirector: "*.internal => localhost" },
    "is quoted by a redirector": {
      redirector: ({ host, nodeId }) => nodeId === 1 ? { type: "reject", message: host } : null,
    },
  };
  for (const [name, options] of Object.entries(cases)) {
    it(`is escaped in errors and events if it ${name}`, async () => {
      const { clock, dial } = new Network([new FakeBroker({ host })]);
      let dials = 0;
      const texts: unknown[] = [];
      const client = await clock.run(
        connectCluster({
          onEvent: ({ message }) => texts.push(message),
          dialer: (target, signal) =>
            dials++ ? Promise.reject({ code: host }) : dial({ ...target, host }, signal),
          bootstrapServers: "localhost:9092",
          clock,
          metadataRecoveryStrategy: "none",
          ...options,
        }),
      );
      const events = recordMachineEvents(client);
      const call = client.call(Metadata, { topics: [] }, { route: { node: 1 }, timeoutMs: 300 });
      const error = await catchClientError(clock.run(call));
      await clock.run(client.close());
      texts.push(error.message, error.code);
      for (const event of events) {
        const { message, detail } = Object(event);
        texts.push(message, detail?.message ?? detail, detail?.code);
      }
      expect(error.message).toContain("evil\\u001b[2J\\u0007\\u000a\\u009b\\u202e");
      expect(texts.length).toBeGreaterThan(10);
      expect(texts.join()).not.toMatch(/[\p{Cc}\p{Cf}]/u);
    });
  }
});
