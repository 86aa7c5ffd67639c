import { describe, expect, it } from "vitest";
import { FakeBroker } from "kafka-wire/testing";
import type { SaslExchange } from "../../../codec/client/connection/sasl_authenticator.ts";
import { startScram } from "../../../codec/client/sasl/scram.ts";
import { hang, nextTurn } from "../../support/promises.ts";
import { rfc7677 } from "../sasl/exchanges.ts";
import {
  ADVERTISED,
  type Attempt,
  connected,
  connecting,
  createNetwork,
  Echo,
  end,
  expectNothingLeft,
  getDetails,
} from "./worlds.ts";

const PASSWORD = "alice-secret";
const PLAIN = { mechanism: "PLAIN", username: "alice", password: PASSWORD } as const;
const COMMON = { sent: "no", phase: "sasl", advertised: ADVERTISED, dialled: ADVERTISED };

/** Returns a network whose broker knows alice, and whose mechanism TEST accepts any one token. */
function createSaslNetwork(sessionLifetimeMs = 0) {
  const mechanisms = { TEST: () => () => ({ principal: "alice" }) };
  return createNetwork(
    new FakeBroker({
      sasl: { users: { alice: PASSWORD }, mechanisms },
      configs: { "connections.max.reauth.ms": `${sessionLifetimeMs}` },
    }),
  );
}

function connectWith(respond: SaslExchange["respond"]): Promise<Attempt> {
  return connecting(
    { tls: false, sasl: { mechanism: "TEST", start: () => ({ respond }) } },
    createSaslNetwork(),
  );
}

describe("BrokerClient SASL", () => {
  // The exchange of RFC 7677, section 3.
  for (
    const [outcome, signature] of [
      ["resolved", "v=6rriTRBi23WpRR/wtup+mMhUZUn/dB5nLTJRsjl95G4="],
      ["rejected", "v=AAAA"],
    ]
  ) {
    it(`is ${outcome} with the SCRAM signature ${signature}`, async () => {
      const nonce = "r=rOprNGfwEbeRWgbNEkqO%hvYDpWUa2RaTCAfuxFIlj)hNlF$k0";
      const tokens: string[] = [];
      const evaluate = (token: Uint8Array) =>
        tokens.push(new TextDecoder().decode(token)) === 1
          ? { token: new TextEncoder().encode(`${nonce},s=W22ZaJ0SNY7soEsUEjb6gQ==,i=4096`) }
          : { token: new TextEncoder().encode(signature), principal: "user" };
      const mechanism = "SCRAM-SHA-256";
      const attempt = await connecting(
        {
          tls: false,
          retryConnect: true,
          sasl: { mechanism, start: () => startScram(rfc7677, rfc7677.nonce) },
        },
        createNetwork(new FakeBroker({ sasl: { mechanisms: { [mechanism]: () => evaluate } } })),
      );
      await attempt.clock.advance(0);
      expect(tokens).toEqual([
        "n,,n=user,r=rOprNGfwEbeRWgbNEkqO",
        `c=biws,${nonce},p=dHzbZapWIk4jUhN+Ute9ytag9zjfMHgsqmmiz7AndVQ=`,
      ]);
      const { state, value, error = { reason: "AUTH_FAILED" } } = attempt.connecting;
      expect([state, error]).toMatchObject([outcome, { reason: "AUTH_FAILED" }]);
      await value?.close();
      expectNothingLeft(attempt);
    });
  }

  for (
    const [sasl, reason, errorCode] of [
      [{ ...PLAIN, username: "bob" }, "AUTH_FAILED", 58],
      [{ mechanism: "OTHER", start: () => ({ respond: hang }) }, "SASL_UNSUPPORTED", 33],
    ] as const
  ) {
    it(`does not retry after ${reason}, and keeps the password out of the error`, async () => {
      const attempt = await connecting(
        { tls: false, sasl, retryConnect: true },
        createSaslNetwork(),
      );
      await attempt.clock.advance(1000);
      const { error } = attempt.connecting;
      expect(getDetails(error)).toEqual({ ...COMMON, reason, errorCode });
      expect(JSON.stringify(error) + (error as Error).stack).not.toContain(PASSWORD);
      expectNothingLeft(attempt);
    });
  }

  it("reports any failure of the authenticator", async () => {
    const fail = () => {
      throw new TypeError("at once");
    };
    const cases: [(challenge: unknown) => unknown, reason: string, text: string][] = [
      [() => Promise.reject(new Error("no ticket")), "TOKEN_UNAVAILABLE", "TEST failed: Error"],
      [fail, "TOKEN_UNAVAILABLE", "TypeError"],
      [() => Promise.reject(Object.create(null)), "TOKEN_UNAVAILABLE", "UNKNOWN"],
      [() => undefined, "TOKEN_UNAVAILABLE", "TypeError"],
      [() => Object.defineProperty({}, "token", { get: fail }), "TOKEN_UNAVAILABLE", "TypeError"],
      [(challenge) => challenge ? fail() : { token: Uint8Array.of(1) }, "AUTH_FAILED", "TypeError"],
      [() => ({ token: "text" }), "AUTH_FAILED", "Uint8Array"],
      [() => ({ token: [1], done: true }), "AUTH_FAILED", "Uint8Array"],
    ];
    for (const [respond, reason, text] of cases) {
      const attempt = await connectWith(respond as SaslExchange["respond"]);
      expect(attempt.connecting.error).toMatchObject({
        ...COMMON,
        reason,
        message: expect.stringContaining(text),
      });
      expectNothingLeft(attempt);
    }
  });

  it("times out an authenticator that hangs, and ignores its late token", async () => {
    let finish = () => {};
    const attempt = await connectWith(() =>
      new Promise((resolve) => finish = () => resolve({ token: new Uint8Array(1) }))
    );
    await attempt.clock.advance(10_000);
    expect(getDetails(attempt.connecting.error))
      .toEqual({ ...COMMON, reason: "SETUP_TIMEOUT", code: "MECHANISM" });
    finish();
    await nextTurn();
    expectNothingLeft(attempt);
  });

  it("queues calls during re-authentication (KIP-368)", async () => {
    const world = await connected({ tls: false, sasl: PLAIN }, createSaslNetwork(10_000));
    const { held, socket } = world.network;
    const { length } = socket.requests;
    held.add("SaslHandshake");
    await world.clock.advance(9_500);
    const call = world.client.call(Echo, "after");
    held.clear();
    socket.release();
    expect(await call).toBe("after");
    expect(socket.requests.slice(length).map(({ apiName }) => apiName)).toEqual([
      "SaslHandshake",
      "SaslAuthenticate",
      "Echo",
    ]);
    await end(world);
  });
});
