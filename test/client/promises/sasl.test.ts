import { describe, expect, it } from "vitest";
import type { BrokerOptions } from "../../../codec/client/promises/broker_client.ts";
import { decodeRequestFrame } from "../../../codec/protocol/frame/mod.ts";
import { SaslAuthenticateServer } from "../../../codec/protocol/messages/sasl-authenticate.ts";
import { SaslHandshakeServer } from "../../../codec/protocol/messages/sasl-handshake.ts";
import type { SaslExchange } from "../../../codec/client/mod.ts";
import { startScram } from "../../../codec/client/sasl/scram.ts";
import { rfc7677 } from "../sasl/exchanges.ts";
import {
  ADVERTISED,
  type Attempt,
  connecting,
  Echo,
  expectNothingLeft,
  flush,
  getDetails,
  never,
  track,
  until,
} from "./kit.ts";

const PASSWORD = "alice-secret";
const PLAIN: Partial<BrokerOptions> = {
  tls: false,
  sasl: { mechanism: "PLAIN", username: "alice", password: PASSWORD },
};

/** Sends the SaslHandshake response. */
async function handshake({ broker }: Attempt, errorCode = 0): Promise<void> {
  broker.session.reply(SaslHandshakeServer, { errorCode, mechanisms: ["PLAIN"] });
  await flush();
}

/** Sends a SaslAuthenticate response. */
async function token(
  { broker }: Attempt,
  text = "",
  error: { errorCode?: number; errorMessage?: string; sessionLifetimeMs?: bigint } = {},
): Promise<void> {
  const authBytes = new TextEncoder().encode(text);
  broker.session.reply(SaslAuthenticateServer, {
    errorCode: 0,
    errorMessage: null,
    authBytes,
    ...error,
  });
  await flush();
}

/** Returns the tokens that the broker has received. */
function tokens({ broker }: Attempt): string[] {
  return broker.session.requests.filter(({ apiKey }) => apiKey === 36).map(({ frame }) => {
    const { body } = decodeRequestFrame(SaslAuthenticateServer, frame);
    return new TextDecoder().decode(body.authBytes);
  });
}

/** Returns the options for a custom mechanism. */
function mechanism(respond: SaslExchange["respond"]): Partial<BrokerOptions> {
  return {
    tls: false,
    sasl: { mechanism: "TEST", start: () => ({ respond }) },
  };
}

/** Checks the error properties that all cases share and returns the others. */
function failure({ connecting: { error } }: Attempt): Record<string, unknown> {
  const { sent, advertised, dialled, ...details } = getDetails(error);
  expect({ sent, advertised, dialled }).toEqual({
    sent: "no",
    advertised: ADVERTISED,
    dialled: ADVERTISED,
  });
  return details;
}

describe("BrokerClient SASL", () => {
  it("authenticates with PLAIN", async () => {
    const attempt = await connecting(PLAIN);
    await handshake(attempt);
    expect(tokens(attempt)).toEqual([`\0alice\0${PASSWORD}`]);
    await token(attempt);
    expect(attempt.connecting.state).toBe("resolved");
    const call = track(attempt.connecting.value!.call(Echo, "in"));
    await flush();
    attempt.broker.session.respond();
    await flush();
    expect(call.value).toBe("in");
    await attempt.connecting.value!.close();
    expectNothingLeft(attempt);
  });

  it("authenticates with SCRAM and takes the mechanism from the authenticator", async () => {
    const sasl = {
      mechanism: "SCRAM-SHA-256",
      start: () => startScram(rfc7677, rfc7677.nonce),
    };
    const attempt = await connecting({ tls: false, sasl });
    const { session } = attempt.broker;
    const { body } = decodeRequestFrame(SaslHandshakeServer, session.requests[0]!.frame);
    expect(body.mechanism).toBe("SCRAM-SHA-256");
    await handshake(attempt);
    await until(() => tokens(attempt).length === 1);
    // The exchange of RFC 7677, section 3.
    await token(
      attempt,
      "r=rOprNGfwEbeRWgbNEkqO%hvYDpWUa2RaTCAfuxFIlj)hNlF$k0,s=W22ZaJ0SNY7soEsUEjb6gQ==,i=4096",
    );
    await until(() => tokens(attempt).length === 2);
    expect(tokens(attempt)).toEqual([
      "n,,n=user,r=rOprNGfwEbeRWgbNEkqO",
      "c=biws,r=rOprNGfwEbeRWgbNEkqO%hvYDpWUa2RaTCAfuxFIlj)hNlF$k0," +
      "p=dHzbZapWIk4jUhN+Ute9ytag9zjfMHgsqmmiz7AndVQ=",
    ]);
    await token(attempt, "v=6rriTRBi23WpRR/wtup+mMhUZUn/dB5nLTJRsjl95G4=");
    await until(() => attempt.connecting.state !== "pending");
    expect(attempt.connecting.state).toBe("resolved");
    await attempt.connecting.value!.close();
    expectNothingLeft(attempt);
  });

  it("does not retry if the broker's SCRAM signature is wrong", async () => {
    const sasl = {
      mechanism: "SCRAM-SHA-256",
      start: () => startScram(rfc7677, rfc7677.nonce),
    };
    const attempt = await connecting({
      tls: false,
      sasl,
      retryConnect: true,
    });
    await handshake(attempt);
    await until(() => tokens(attempt).length === 1);
    await token(
      attempt,
      "r=rOprNGfwEbeRWgbNEkqO%hvYDpWUa2RaTCAfuxFIlj)hNlF$k0,s=W22ZaJ0SNY7soEsUEjb6gQ==,i=4096",
    );
    await until(() => tokens(attempt).length === 2);
    await token(attempt, "v=AAAA");
    await until(() => attempt.connecting.state !== "pending");
    expect(failure(attempt)).toEqual({
      reason: "AUTH_FAILED",
      phase: "sasl",
      code: "MECHANISM",
    });
    expectNothingLeft(attempt);
  });

  it("does not retry a rejected password, and keeps it out of the error", async () => {
    const attempt = await connecting({ ...PLAIN, retryConnect: true });
    await handshake(attempt);
    await token(attempt, "", { errorCode: 58, errorMessage: "Authentication failed" });
    expect(failure(attempt)).toEqual({
      reason: "AUTH_FAILED",
      phase: "sasl",
      code: "ERROR_58",
    });
    const { error } = attempt.connecting;
    expect(JSON.stringify(error) + String((error as Error).stack)).not.toContain(PASSWORD);
    expectNothingLeft(attempt);
  });

  it("does not retry an unsupported mechanism", async () => {
    const attempt = await connecting({
      ...mechanism(() => never()),
      retryConnect: true,
    });
    await handshake(attempt, 33);
    expect(failure(attempt)).toEqual({
      reason: "SASL_UNSUPPORTED",
      phase: "sasl",
      code: "ERROR_33",
    });
    expectNothingLeft(attempt);
  });

  it("reports any failure of the authenticator as AUTH_FAILED", async () => {
    const messages: string[] = [];
    const responders: SaslExchange["respond"][] = [
      () => Promise.reject(new Error("no ticket")),
      () => {
        throw new TypeError("at once");
      },
      () => Promise.reject(undefined),
      () => Promise.reject(Object.create(null)),
      () => Promise.resolve(undefined as never),
      () => Promise.resolve({ token: "text" as never }),
      () => Promise.resolve({ token: [1] as never, done: true }),
      () =>
        Promise.resolve({
          get token(): never {
            throw new Error("a getter");
          },
        }),
    ];
    for (const respond of responders) {
      const attempt = await connecting(mechanism(respond));
      await handshake(attempt);
      expect(failure(attempt)).toEqual({ reason: "AUTH_FAILED", phase: "sasl", code: "MECHANISM" });
      messages.push(String(attempt.connecting.error));
      expectNothingLeft(attempt);
    }
    const expected = [
      "no ticket",
      "at once",
      "undefined",
      "unknown error",
      "undefined",
      "Uint8Array",
      "Uint8Array",
      "a getter",
    ];
    expected.forEach((text, i) => expect(messages[i]).toContain(text));
  });

  it("times out an authenticator that hangs, and ignores its late token", async () => {
    let finish = () => {};
    const attempt = await connecting(
      mechanism(() =>
        new Promise((resolve) => finish = () => resolve({ token: new Uint8Array(1) }))
      ),
    );
    await handshake(attempt);
    await attempt.clock.advance(10_000);
    expect(failure(attempt)).toEqual({
      reason: "SETUP_TIMEOUT",
      phase: "sasl",
    });
    finish();
    await flush();
    expectNothingLeft(attempt);
  });

  it("queues calls during re-authentication (KIP-368)", async () => {
    const rounds: number[] = [];
    const attempt = await connecting(mechanism((challenge) => {
      const round = challenge ? 1 : 0;
      rounds.push(round);
      return Promise.resolve({ token: Uint8Array.of(round), ...(round > 0 && { done: true }) });
    }));
    await handshake(attempt);
    await token(attempt, "", { sessionLifetimeMs: 10_000n });
    const client = attempt.connecting.value!;
    await attempt.clock.advance(9_500); // between 85 and 95 % of the session
    const { session } = attempt.broker;
    expect(session.requests.map(({ apiKey }) => apiKey)).toEqual([17, 36, 17]);
    const call = track(client.call(Echo, "after"));
    await flush();
    expect(session.requests.length).toBe(3);
    await handshake(attempt);
    await token(attempt, "", { sessionLifetimeMs: 10_000n });
    expect(session.requests.map(({ apiKey }) => apiKey)).toEqual([17, 36, 17, 36, 3]);
    session.respond();
    await flush();
    expect(call.value).toBe("after");
    expect(rounds).toEqual([0, 1, 0, 1]);
    await client.close();
    expectNothingLeft(attempt);
  });

  it("fails the queued calls if authentication fails on a reconnect", async () => {
    const attempt = await connecting(PLAIN);
    await handshake(attempt);
    await token(attempt);
    const client = attempt.connecting.value!;
    attempt.broker.session.disconnect();
    await flush();
    const calls = ["a", "b"].map((text) => track(client.call(Echo, text)));
    await attempt.clock.advance(50);
    await handshake(attempt);
    await token(attempt, "", { errorCode: 58, errorMessage: "revoked" });
    expect(calls.map(({ error }) => getDetails(error))).toEqual(calls.map(() => ({
      reason: "AUTH_FAILED",
      sent: "no",
      phase: "sasl",
      code: "ERROR_58",
      advertised: ADVERTISED,
      dialled: ADVERTISED,
    })));
    await attempt.clock.advance(60_000);
    expect(attempt.broker.sessions.length).toBe(2); // No call needs a connection.

    const later = track(client.call(Echo, "c")); // the password is right again
    await flush();
    await handshake(attempt);
    await token(attempt);
    attempt.broker.session.respond();
    await flush();
    expect(later.value).toBe("c");
    await client.close();
    expectNothingLeft(attempt);
  });
});
