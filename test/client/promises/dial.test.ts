import { describe, expect, it } from "vitest";
import type { BrokerOptions } from "../../../codec/client/promises/broker_client.ts";
import type { Dialer } from "../../../codec/client/dialers/dialer.ts";
import type { AddressFamily, TlsNames } from "../../../codec/client/connection/mod.ts";
import {
  parseRedirector,
  type RedirectDecision,
  type RedirectInput,
} from "../../../codec/client/redirect/mod.ts";
import {
  ADDRESS,
  ADVERTISED,
  connected,
  connecting,
  Echo,
  expectNothingLeft,
  flush,
  getDetails,
  getFailure,
  getRejection,
  never,
  platformError,
  TestBroker,
  threeStepDialer,
  track,
} from "./kit.ts";

interface Calls {
  readonly resolved: { host: string; family: AddressFamily }[];
  readonly secured: TlsNames[];
}

/** Returns a three-step dialer that records its calls. */
function recording(broker: TestBroker, calls: Calls, other: Partial<Dialer> = {}): Dialer {
  const steps = threeStepDialer(broker, other);
  return {
    ...steps,
    resolve(host, family, signal) {
      calls.resolved.push({ host, family });
      return steps.resolve!(host, family, signal);
    },
    secure(duplex, names, signal) {
      calls.secured.push(names);
      return steps.secure!(duplex, names, signal);
    },
  };
}

/** Returns the failure of connecting with a three-step dialer. */
async function connectFailure(other: Partial<Dialer>, options: Partial<BrokerOptions> = {}) {
  const attempt = await connecting(options, (broker) => threeStepDialer(broker, other));
  if (attempt.connecting.state === "pending") await attempt.clock.advance(10_000);
  expectNothingLeft(attempt);
  return getDetails(attempt.connecting.error);
}

const DIALLED = { host: ADDRESS, port: 9092 };
const SSL: Partial<BrokerOptions> = { tls: true };
const NAMES: TlsNames = { serverName: "b1.internal", verifyName: "b1.internal" };

describe("connectBroker with a dialer that has resolve(), open() and secure()", () => {
  it("calls them in that order", async () => {
    const calls: Calls = { resolved: [], secured: [] };
    const broker = new TestBroker();
    const world = await connected(SSL, broker, recording(broker, calls));
    expect(calls).toEqual({
      resolved: [{ host: "b1.internal", family: "any" }],
      secured: [NAMES],
    });
    expect(broker.targets).toEqual([{ host: "b1.internal", address: ADDRESS, port: 9092 }]);
    await world.client.close();
    expectNothingLeft(world);
  });

  it("does not call secure() for a plaintext connection", async () => {
    const calls: Calls = { resolved: [], secured: [] };
    const broker = new TestBroker();
    const { client } = await connected({}, broker, recording(broker, calls));
    expect(calls.secured).toEqual([]);
    await client.close();
  });

  it("uses the streams that secure() returns", async () => {
    const broker = new TestBroker();
    const secure: Dialer["secure"] = () => Promise.resolve(broker.open());
    const world = await connected(SSL, broker, threeStepDialer(broker, { secure }));
    const [plain, secured] = broker.sessions;
    expect(plain!.received).toBe(0);
    expect(secured!.received).toBeGreaterThan(0);
    await world.client.close();
    expect(secured!.freed).toBe(1);
    expect(plain!.freed).toBe(0); // The TLS socket closes the one underneath.
  });

  it("reports the resolved address in errors", async () => {
    const broker = new TestBroker();
    const options = { maxInFlightRequestsPerConnection: 1 };
    const { client, clock } = await connected(options, broker, threeStepDialer(broker));
    const first = track(client.call(Echo, "first"));
    const failure = getFailure(client.call(Echo, "second", { timeoutMs: 10 }));
    await clock.advance(10);
    expect((await failure)["dialled"]).toEqual(DIALLED);
    expect(first.state).toBe("pending");
    await client.close();
  });

  it("dials the next address on the next attempt", async () => {
    const broker = new TestBroker();
    const calls: Calls = { resolved: [], secured: [] };
    const dialer = recording(broker, calls, {
      resolve: () => Promise.resolve(["10.0.0.1", "10.0.0.2"]),
      open: (target, signal) =>
        target.address === "10.0.0.2"
          ? broker.dial(target, signal)
          : Promise.reject(platformError("EHOSTUNREACH")),
    });
    const attempt = await connecting({ retryConnect: true }, () => dialer, broker);
    await attempt.clock.advance(50);
    expect(broker.targets).toEqual([{ host: "b1.internal", address: "10.0.0.2", port: 9092 }]);
    expect(calls.resolved.length).toBe(1);
    await attempt.connecting.value!.close();
    expectNothingLeft(attempt);
  });
});

describe("a dialer failure", () => {
  const common = { sent: "no", advertised: ADVERTISED };

  it("in resolve() is reported as DNS_FAILED", async () => {
    const error = platformError("ENOTFOUND");
    expect(await connectFailure({ resolve: () => Promise.reject(error) })).toEqual({
      ...common,
      reason: "DNS_FAILED",
      phase: "resolve",
      code: "ENOTFOUND",
    });
  });

  it("is reported as DNS_FAILED if no address of the right family is found", async () => {
    const none = await connectFailure({ resolve: () => Promise.resolve([]) });
    const ipv6 = await connectFailure({ resolve: () => Promise.resolve(["fd00::1"]) }, {
      addressFamily: 4,
    });
    expect([none["reason"], ipv6["reason"]]).toEqual(["DNS_FAILED", "DNS_FAILED"]);
  });

  it("is reported as SETUP_TIMEOUT if resolve() hangs", async () => {
    let signal: AbortSignal | undefined;
    const failure = await connectFailure({
      resolve: (_host, _family, given) => {
        signal = given;
        return never();
      },
    });
    expect(failure).toEqual({
      ...common,
      reason: "SETUP_TIMEOUT",
      phase: "resolve",
    });
    expect(signal!.aborted).toBe(true);
  });

  it("in open() is classified by its error code", async () => {
    const reasons: unknown[] = [];
    for (const code of ["ECONNREFUSED", "ConnectionRefused", "EHOSTUNREACH", "ECONNRESET"]) {
      const { reason, phase, dialled } = await connectFailure({
        open: () => Promise.reject(platformError(code)),
      });
      expect({ phase, dialled }).toEqual({
        phase: "tcp",
        dialled: DIALLED,
      });
      reasons.push(reason);
    }
    expect(reasons).toEqual(["CONNECT_REFUSED", "CONNECT_REFUSED", "UNREACHABLE", "PEER_RESET"]);
  });

  it("without a code is identified by the error's name", async () => {
    const failure = await connectFailure({
      open: () => Promise.reject(new DOMException("no", "NotAllowedError")),
    });
    expect(failure["code"]).toBe("NotAllowedError");
  });

  it("in secure() distinguishes a handshake error from an untrusted certificate", async () => {
    const handshake = await connectFailure({
      secure: () => Promise.reject(platformError("ERR_SSL_NO_CIPHER")),
    }, SSL);
    expect(handshake).toEqual({
      ...common,
      reason: "TLS_HANDSHAKE",
      phase: "tls",
      code: "ERR_SSL_NO_CIPHER",
      dialled: DIALLED,
    });
    const error = platformError("CERT_HAS_EXPIRED", { reason: "TLS_IDENTITY" });
    const identity = await connectFailure({ secure: () => Promise.reject(error) }, {
      ...SSL,
      retryConnect: true,
    });
    expect(identity).toEqual({
      ...common,
      reason: "TLS_IDENTITY",
      phase: "tls",
      code: "CERT_HAS_EXPIRED",
      dialled: DIALLED,
    });
  });

  it("is reported as SETUP_TIMEOUT if secure() hangs", async () => {
    let signal: AbortSignal | undefined;
    const failure = await connectFailure({
      secure: (_duplex, _names, given) => {
        signal = given;
        return never();
      },
    }, SSL);
    expect(failure).toMatchObject({ reason: "SETUP_TIMEOUT", phase: "tls" });
    expect(signal!.aborted).toBe(true);
  });

  it("closes the socket that secure() returns after the timeout", async () => {
    const broker = new TestBroker();
    let finish = () => {};
    const secure: Dialer["secure"] = () =>
      new Promise((resolve) => finish = () => resolve(broker.open()));
    const attempt = await connecting(SSL, () => threeStepDialer(broker, { secure }), broker);
    await attempt.clock.advance(10_000);
    expect(attempt.connecting.state).toBe("rejected");
    finish();
    await flush();
    expect(broker.sessions.map(({ freed }) => freed)).toEqual([1, 1]);
  });
});

describe("a dial function", () => {
  it("receives the TLS names", async () => {
    const world = await connected(SSL);
    expect(world.broker.targets).toEqual([
      { host: "b1.internal", address: null, port: 9092, tls: NAMES },
    ]);
    await world.client.close();
    expectNothingLeft(world);
  });

  it("receives no SNI name for an IP address", async () => {
    const { broker, client } = await connected({ ...SSL, host: "10.1.2.3" });
    expect(broker.targets).toEqual([{
      host: "10.1.2.3",
      address: "10.1.2.3",
      port: 9092,
      tls: { serverName: null, verifyName: "10.1.2.3" },
    }]);
    await client.close();
  });
});

describe("connectBroker with a redirector", () => {
  it("redirects before resolving and keeps the advertised name for TLS", async () => {
    const calls: Calls = { resolved: [], secured: [] };
    const broker = new TestBroker();
    const redirector = parseRedirector("b1.internal:9092 => gw.example.com:19093");
    const { client } = await connected({ ...SSL, redirector }, broker, recording(broker, calls));
    expect(calls).toEqual({
      resolved: [{ host: "gw.example.com", family: "any" }],
      secured: [NAMES],
    });
    expect(broker.targets).toEqual([{ host: "gw.example.com", address: ADDRESS, port: 19093 }]);
    await client.close();
  });

  it("uses the target's name for TLS with tls=target", async () => {
    const redirector = parseRedirector("b1.internal:9092 => gw.example.com:19093 tls=target");
    const { broker, client } = await connected({ ...SSL, redirector });
    expect(broker.targets).toEqual([{
      host: "gw.example.com",
      address: null,
      port: 19093,
      tls: { serverName: "gw.example.com", verifyName: "gw.example.com" },
    }]);
    await client.close();
  });

  it("rejects rules that need TLS names which the dialer cannot set", async () => {
    const redirector = parseRedirector("* => gw.example.com");
    const error = await getRejection(connected(
      { ...SSL, redirector },
      new TestBroker(),
      { ...threeStepDialer(new TestBroker()), capabilities: { tlsNames: false } },
    ));
    expect((error as Error).name).toBe("OptionsError");
    expect((error as { issues: { code: string }[] }).issues.map(({ code }) => code)).toEqual([
      "TLS_NAMES_UNSUPPORTED",
    ]);
  });

  it("reports both addresses when an established connection is lost", async () => {
    const redirector = parseRedirector("* => 127.0.0.1:19093");
    const { client, broker, clock } = await connected({ redirector, nodeId: 3 });
    const call = client.call(Echo, "lost");
    broker.session.disconnect();
    expect(await getFailure(call)).toEqual({
      reason: "PEER_CLOSED",
      sent: "maybe",
      phase: "ready",
      advertised: ADVERTISED,
      dialled: { host: "127.0.0.1", port: 19093 },
    });
    await client.close();
    expectNothingLeft({ clock, broker });
  });

  it("fails with REDIRECT_REJECTED without dialing if a rule rejects", async () => {
    const redirector = parseRedirector(`* => reject "not reachable from here"`);
    const { connecting: { error }, broker } = await connecting({ redirector });
    expect(getDetails(error)).toEqual({
      reason: "REDIRECT_REJECTED",
      sent: "no",
      phase: "redirect",
      advertised: ADVERTISED,
    });
    expect(broker.targets).toEqual([]);
  });

  it("calls decide() once per attempt", async () => {
    const inputs: RedirectInput[] = [];
    const decisions: (RedirectDecision | null)[] = [
      { type: "reject", message: "not yet" },
      { type: "to", host: "10.9.9.9", port: 1234 },
    ];
    const attempt = await connecting({
      retryConnect: true,
      redirector: "ask-driver",
      decide: (input) => {
        inputs.push(input);
        return Promise.resolve(decisions.shift());
      },
    });
    await attempt.clock.advance(50);
    expect(
      inputs.map(({ host, port, attempt, lastFailure }) => ({ host, port, attempt, lastFailure })),
    )
      .toEqual([
        { ...ADVERTISED, attempt: 1, lastFailure: undefined },
        { ...ADVERTISED, attempt: 2, lastFailure: "REDIRECT_REJECTED" },
      ]);
    expect(attempt.broker.targets).toEqual([{ host: "10.9.9.9", address: "10.9.9.9", port: 1234 }]);
    await attempt.connecting.value!.close();
    expectNothingLeft(attempt);
  });

  it("keeps the address if decide() returns null", async () => {
    const world = await connected({
      redirector: "ask-driver",
      decide: () => Promise.resolve(null),
    });
    expect(world.broker.targets).toEqual([{ host: "b1.internal", address: null, port: 9092 }]);
    await world.client.close();
  });

  it("fails with SETUP_TIMEOUT if decide() hangs", async () => {
    let decide = (_decision: RedirectDecision) => {};
    const attempt = await connecting({
      redirector: "ask-driver",
      decide: () => new Promise((resolve) => decide = resolve),
    });
    await attempt.clock.advance(10_000);
    expect(getDetails(attempt.connecting.error)).toMatchObject({
      reason: "SETUP_TIMEOUT",
      phase: "redirect",
    });
    decide({ type: "keep" });
    await flush();
    expect(attempt.broker.targets).toEqual([]);
    expectNothingLeft(attempt);
  });

  it("does not retry if decide() returns an invalid decision", async () => {
    const decisions = [
      { type: "to", port: 99_999 },
      { type: "somewhere" },
      "127.0.0.1:9092",
      {
        get type(): never {
          throw new Error("no");
        },
      },
    ];
    for (const decision of decisions) {
      const attempt = await connecting({
        retryConnect: true,
        redirector: "ask-driver",
        decide: () => Promise.resolve(decision as never),
      });
      expect(getDetails(attempt.connecting.error)["reason"]).toBe("REDIRECT_INVALID");
      expectNothingLeft(attempt);
    }
  });

  it("does not retry if decide() throws any value", async () => {
    const messages: string[] = [];
    const fails: (() => Promise<never>)[] = [
      () => Promise.reject(new Error("no table")),
      () => {
        throw new TypeError("at once");
      },
      () => Promise.reject("text"),
      () => Promise.reject(undefined),
      () => Promise.reject(Object.create(null)),
      () =>
        Promise.reject({
          toString: () => {
            throw new Error("no");
          },
        }),
      () =>
        Promise.reject(Object.defineProperty(new Error(), "message", {
          get: () => {
            throw new Error("no");
          },
        })),
    ];
    for (const decide of fails) {
      const attempt = await connecting({ retryConnect: true, redirector: "ask-driver", decide });
      const { reason, code } = getDetails(attempt.connecting.error);
      messages.push(String(attempt.connecting.error));
      expect({ reason, code }).toEqual({ reason: "REDIRECT_INVALID", code: "THREW" });
      expectNothingLeft(attempt);
    }
    const expected = [
      "no table",
      "at once",
      "text",
      "undefined",
      ...Array(3).fill("unknown error"),
    ];
    expected.forEach((text, i) => expect(messages[i]).toContain(text));
  });
});
