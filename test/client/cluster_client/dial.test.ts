import { describe, expect, it } from "vitest";
import type { BrokerClientOptions, Dialer, RedirectDecision, RedirectInput } from "kafka-wire";
import { createSocketError } from "../../support/network.ts";
import { catchRejection, nextTurn } from "../../support/promises.ts";
import {
  ADDRESS,
  ADVERTISED,
  connected,
  connecting,
  createNetwork,
  Echo,
  end,
  expectNothingLeft,
  getDetails,
  getFailure,
  Pipe,
} from "./worlds.ts";

const DIALLED = { host: ADDRESS, port: 9092 };
const NAMES = { serverName: "b1.internal", verifyName: "b1.internal" };

/** Connects with some of the network's dialer steps. Returns their arguments, in order. */
async function recordSteps(
  options: Partial<BrokerClientOptions>,
  other: Partial<Dialer> = {},
): Promise<unknown[]> {
  const network = createNetwork();
  const { resolve, open, secure } = network.dialer;
  const steps: unknown[] = [];
  const dialer: Dialer = {
    resolve: (host, family, signal) => (steps.push([host, family]), resolve(host, family, signal)),
    open: (target, signal) => (steps.push(target), open(target, signal)),
    secure: (duplex, names, signal) => (steps.push(names), secure(duplex, names, signal)),
    ...other,
  };
  await end(await connected({ ...options, dialer }, network));
  return steps;
}

describe("a dialer with resolve(), open() and secure()", () => {
  const STEPS = [["b1.internal", "any"], { ...ADVERTISED, address: ADDRESS }, NAMES];

  it("is called in that order, and secure() only for TLS", async () => {
    expect(await recordSteps({ tls: true })).toEqual(STEPS);
    expect(await recordSteps({})).toEqual(STEPS.slice(0, 2));
  });

  it("resolves the redirected host, and keeps the advertised name for TLS", async () => {
    expect(await recordSteps({ tls: true, redirector: "b1.internal => gw.test:19093" }))
      .toEqual([["gw.test", "any"], { host: "gw.test", address: ADDRESS, port: 19093 }, NAMES]);
  });

  it("has capabilities that can restrict those steps, but not add any", async () => {
    const missing = { resolve: undefined as never, secure: undefined as never };
    for (
      const other of [
        missing,
        { ...missing, capabilities: { resolve: true, tls: "upgrade" } },
        { capabilities: { resolve: false, tls: "with-open" } },
      ] as const
    ) {
      expect(await recordSteps({ tls: true }, other)).toEqual([{
        ...ADVERTISED,
        address: null,
        tls: NAMES,
      }]);
    }
  });

  it("is rejected if the rules need TLS names that it cannot set", async () => {
    const steps = recordSteps(
      { tls: true, redirector: "* => gw.test" },
      { capabilities: { tlsNames: false } },
    );
    expect(await catchRejection(steps)).toMatchObject({
      issues: [{ code: "TLS_NAMES_UNSUPPORTED" }],
    });
  });

  it("provides the streams that secure() returns", async () => {
    const network = createNetwork();
    const plain = new Pipe();
    const world = await connected({
      tls: true,
      dialer: {
        open: () => Promise.resolve(plain.duplex),
        secure: (_duplex, _names, signal) => network.dial({ ...ADVERTISED, address: null }, signal),
      },
    }, network);
    await end(world);
    expect(plain.ended.free).toBe(0); // The TLS socket closes the one underneath.
  });

  it("has both addresses reported when its connection is lost", async () => {
    const network = createNetwork();
    const world = await connected({ dialer: network.dialer, redirector: "* => gw.test" }, network);
    const call = world.client.call(Echo, "lost");
    network.socket.close();
    expect(await getFailure(call)).toMatchObject({ advertised: ADVERTISED, dialled: DIALLED });
    await end(world);
  });
});

describe("a dialer failure", () => {
  const PHASES = { resolve: "resolve", open: "tcp", secure: "tls" };

  for (
    const [step, code, reason, more] of [
      ["resolve", "ENOTFOUND", "DNS_FAILED"],
      ["open", "ConnectionRefused", "CONNECT_REFUSED"],
      ["open", "EHOSTUNREACH", "UNREACHABLE"],
      ["open", "ECONNRESET", "PEER_RESET"],
      ["open", "NO_TLS", "DIALER_UNSUPPORTED", { reason: "DIALER_UNSUPPORTED" }],
      ["secure", "ERR_SSL_NO_CIPHER", "TLS_HANDSHAKE"],
      ["secure", "CERT_HAS_EXPIRED", "TLS_IDENTITY", { reason: "TLS_IDENTITY" }],
    ] as const
  ) {
    it(`with ${code} in ${step}() is reported as ${reason}`, async () => {
      const network = createNetwork();
      const dialer = {
        ...network.dialer,
        [step]: () => Promise.reject(createSocketError(code, more)),
      };
      // A failure with its own reason is not retried.
      const attempt = await connecting({ tls: true, dialer, retryConnect: !!more }, network);
      expect(getDetails(attempt.connecting.error)).toEqual({
        reason,
        code,
        sent: "no",
        phase: PHASES[step],
        advertised: ADVERTISED,
        ...step !== "resolve" && { dialled: DIALLED },
        ...code === "CERT_HAS_EXPIRED" && { tlsProblem: "expired" },
      });
      expectNothingLeft(attempt);
    });
  }

  for (const [step, phase] of Object.entries(PHASES)) {
    it(`by hanging in ${step}() times out, aborts the signal and discards a late result`, async () => {
      const network = createNetwork();
      const late = new Pipe();
      let signal: unknown;
      let finish = () => {};
      const hang = (...args: unknown[]) => {
        signal = args.at(-1);
        return new Promise((resolve) => finish = () => resolve(late.duplex));
      };
      const attempt = await connecting(
        { tls: true, dialer: { ...network.dialer, [step]: hang } },
        network,
      );
      await attempt.clock.advance(10_000);
      expect(attempt.connecting.error).toMatchObject({
        reason: step === "open" ? "CONNECT_TIMEOUT" : "SETUP_TIMEOUT",
        phase,
      });
      expect(signal).toMatchObject({ aborted: true });
      finish();
      await nextTurn();
      expect(late.ended.free).toBe(step === "resolve" ? 0 : 1);
      expectNothingLeft(attempt);
    });
  }
});

describe("an asynchronous redirector", () => {
  it("is called once per attempt, also after it has failed or rejected the address", async () => {
    const inputs: RedirectInput[] = [];
    const decisions: (RedirectDecision | undefined)[] = [
      undefined,
      { type: "reject", message: "not yet" },
      { type: "to", port: 1234 },
    ];
    const attempt = await connecting({
      retryConnect: true,
      redirector(input) {
        const decision = decisions[inputs.push(input) - 1];
        return decision ? Promise.resolve(decision) : Promise.reject(new Error("HTTP 503"));
      },
    });
    await attempt.clock.advance(1000);
    expect(inputs.map(({ lastFailure }) => lastFailure)).toEqual([
      undefined,
      "REDIRECT_FAILED",
      "REDIRECT_REJECTED",
    ]);
    expect(attempt.network.dials).toMatchObject([{ host: "b1.internal", port: 1234 }]);
    await end({ ...attempt, client: attempt.connecting.value! });
  });

  it("times out, and its late decision is ignored", async () => {
    let decide = (_decision: RedirectDecision) => {};
    const attempt = await connecting({
      redirector: () => new Promise((resolve) => decide = resolve),
    });
    await attempt.clock.advance(10_000);
    expect(attempt.connecting.error).toMatchObject({ reason: "SETUP_TIMEOUT", phase: "redirect" });
    decide({ type: "keep" });
    await nextTurn();
    expect(attempt.network.dials).toEqual([]);
    expectNothingLeft(attempt);
  });

  const fail = () => {
    throw new Error("no");
  };

  it("is not retried if it returns an invalid decision", async () => {
    const throwing = Object.defineProperty({}, "type", { get: fail });
    for (const decision of [{ type: "to", port: 99_999 }, { type: "somewhere" }, "b:1", throwing]) {
      const attempt = await connecting({
        retryConnect: true,
        redirector: () => Promise.resolve(decision as never),
      });
      expect(attempt.connecting.error).toMatchObject({ reason: "REDIRECT_INVALID" });
      expectNothingLeft(attempt);
    }
  });

  it("can reject with any value", async () => {
    for (
      const [error, text] of [
        [new Error("no table"), "failed: Error"],
        ["text", "failed: UNKNOWN"],
        [undefined, "failed: UNKNOWN"],
        [Object.create(null), "failed: UNKNOWN"],
        [{ toString: fail }, "failed: UNKNOWN"],
        [Object.defineProperty(new Error(), "message", { get: fail }), "failed: Error"],
        [Object.defineProperty(new Error(), "code", { get: fail }), "failed: UNKNOWN"],
      ]
    ) {
      const attempt = await connecting({ redirector: () => Promise.reject(error) });
      expect(attempt.connecting.error).toMatchObject({
        reason: "REDIRECT_FAILED",
        message: expect.stringContaining(text),
      });
      expectNothingLeft(attempt);
    }
  });
});
