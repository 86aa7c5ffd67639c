import { describe, expect, it } from "vitest";
import type { ConnectionOptions } from "../../../codec/client/connection/mod.ts";
import {
  parseRedirector,
  type RedirectDecision,
  type RedirectInput,
} from "../../../codec/client/redirect/mod.ts";
import {
  backoffConnection,
  connectionIn,
  effectTypes,
  Harness,
  NO_JITTER,
  withoutSeq,
} from "../../support/connection_harness.ts";

/** Starts an attempt, and reports these addresses if it needs DNS. */
function attempt(conn: Harness, addresses: readonly string[] = []): Harness {
  const before = conn.effects.length;
  if (conn.state === "backoff") conn.tickAtDeadline();
  if (conn.state === "idle") conn.step({ type: "connect" });
  const resolves = conn.effects.slice(before).some(({ type }) => type === "resolve");
  if (resolves) conn.report("resolved", { addresses });
  return conn;
}

function failOpen(conn: Harness): Harness {
  conn.report("openFailed", { code: "ECONNREFUSED" });
  return conn;
}

function dialledAddresses(conn: Harness): (string | null)[] {
  return conn.allOf("open").map(({ address }) => address);
}

function resolvedHosts(conn: Harness): string[] {
  return conn.allOf("resolve").map(({ host }) => host);
}

const TO = (host: string, port?: number): RedirectDecision => ({
  type: "to",
  host,
  ...(port !== undefined && { port }),
});

describe("Connection address selection", () => {
  it("tries one resolved address per attempt, and resolves again after the last", () => {
    const conn = new Harness(NO_JITTER);
    const all = ["10.0.0.1", "10.0.0.2", "10.0.0.3"];
    for (let i = 0; i < 3; i++) failOpen(attempt(conn, all));
    expect(dialledAddresses(conn)).toEqual(all);
    expect(resolvedHosts(conn).length).toBe(1);
    failOpen(attempt(conn, all));
    expect(dialledAddresses(conn)).toEqual([...all, "10.0.0.1"]);
    expect(resolvedHosts(conn).length).toBe(2);
  });
  it("skips the first address of a new DNS result if it was the last one tried", () => {
    const conn = new Harness(NO_JITTER);
    failOpen(attempt(conn, ["10.0.0.1"]));
    failOpen(attempt(conn, ["10.0.0.1", "10.0.0.2"]));
    expect(dialledAddresses(conn)).toEqual(["10.0.0.1", "10.0.0.2"]);
    failOpen(attempt(conn, ["10.0.0.2"]));
    expect(dialledAddresses(conn)).toEqual(["10.0.0.1", "10.0.0.2", "10.0.0.2"]);
  });
  for (const state of ["negotiating", "ready"] as const) {
    it(`resolves the host again after the connection is lost in state ${state}`, () => {
      const conn = attempt(new Harness(NO_JITTER), ["10.0.0.1", "10.0.0.2"]);
      conn.opened();
      if (state === "ready") {
        conn.replyVersions();
        conn.send(1);
        conn.pollAll();
      }
      conn.report("peerClosed", {});
      attempt(conn, ["10.0.0.8", "10.0.0.9"]);
      expect(resolvedHosts(conn).length).toBe(2);
      expect(dialledAddresses(conn)).toEqual(["10.0.0.1", "10.0.0.8"]);
    });
  }
  it("resolves the host again after an idle connection is closed", () => {
    for (const end of ["idle", "peer"]) {
      const conn = attempt(new Harness(NO_JITTER), ["10.0.0.1", "10.0.0.2"]);
      conn.opened();
      conn.replyVersions();
      if (end === "idle") conn.tickAtDeadline();
      else conn.report("peerClosed", {});
      attempt(conn, ["10.0.0.8"]);
      expect(resolvedHosts(conn).length).toBe(2);
      expect(dialledAddresses(conn)).toEqual(["10.0.0.1", "10.0.0.8"]);
    }
  });
  it("moves to the next address without resolving again after a failed TLS handshake", () => {
    const conn = attempt(new Harness({ ...NO_JITTER, tls: true }), [
      "10.0.0.1",
      "10.0.0.2",
    ]);
    conn.opened();
    conn.report("secureFailed", { code: "EPROTO" });
    attempt(conn);
    expect(dialledAddresses(conn)).toEqual(["10.0.0.1", "10.0.0.2"]);
    expect(resolvedHosts(conn).length).toBe(1);
  });
  it("retries the same address after a certificate error", () => {
    const conn = attempt(new Harness({ ...NO_JITTER, tls: true }), [
      "10.0.0.1",
      "10.0.0.2",
    ]);
    conn.opened();
    conn.report("secureFailed", { code: "CERT", authentication: true });
    attempt(conn);
    expect(dialledAddresses(conn)).toEqual(["10.0.0.1", "10.0.0.1"]);
  });
  for (const [host, address] of [["10.1.2.3", "10.1.2.3"], ["fd00::1", "fd00::1"]] as const) {
    it(`connects to the IP address ${host} without resolving it`, () => {
      const conn = new Harness({ ...NO_JITTER, host });
      expect(withoutSeq(conn.step({ type: "connect" }))).toEqual([
        { type: "open", attempt: 1, host, address, port: 9092 },
        { type: "stateChanged", from: "idle", to: "tcp", cause: expect.any(String) },
      ]);
    });
  }
  const FAMILIES: readonly (readonly [ConnectionOptions["addressFamily"], readonly string[]])[] = [
    ["any", ["fd00::1", "10.0.0.1", "fd00::2"]],
    ["first", ["fd00::1", "fd00::2"]],
    [4, ["10.0.0.1"]],
    [6, ["fd00::1", "fd00::2"]],
  ];
  for (const [addressFamily, dialled] of FAMILIES) {
    it(`tries only the matching addresses with addressFamily ${addressFamily}`, () => {
      const all = ["fd00::1", "10.0.0.1", "fd00::2"];
      const conn = new Harness({ ...NO_JITTER, addressFamily: addressFamily! });
      for (let i = 0; i < dialled.length; i++) failOpen(attempt(conn, all));
      expect(conn.lastAction("resolve").family).toBe(addressFamily);
      expect(dialledAddresses(conn)).toEqual(dialled);
      expect(resolvedHosts(conn).length).toBe(1);
    });
  }
  it("mentions the addresses that addressFamily excluded in every failure message", () => {
    const conn = new Harness({ ...NO_JITTER, addressFamily: 4, tls: true });
    failOpen(attempt(conn, ["10.0.0.1", "fd00::1", "10.0.0.2", "10.0.0.3", "fd00::2", "10.0.0.4"]));
    failOpen(attempt(conn));
    attempt(conn);
    conn.tickAtDeadline();
    attempt(conn).opened();
    conn.report("secureFailed", { code: "EPROTO" });
    const messages = conn.allOf("disconnected").map(({ detail }) => detail.message);
    expect(messages.length).toBe(4);
    for (const message of messages) {
      expect(message).toMatch(/address.family=4 excluded 2 of the addresses/);
    }
  });
  it("fails with DNS_FAILED if addressFamily excludes every address", () => {
    const conn = connectionIn("resolving", { addressFamily: 6 });
    conn.report("resolved", { addresses: ["10.0.0.1"] });
    const { reason, detail } = conn.lastEvent("disconnected");
    expect(reason).toBe("DNS_FAILED");
    expect(detail.message).toMatch(/address.family=6 excluded 1 of the addresses/);
  });
  it("does not mention addressFamily if it excluded nothing", () => {
    const conn = failOpen(attempt(new Harness({ ...NO_JITTER, addressFamily: 4 }), ["10.0.0.1"]));
    expect(conn.lastEvent("disconnected").detail.message).not.toMatch(/excluded/);
  });
  it("passes the host name to a transport that resolves names itself", () => {
    const conn = new Harness({ transport: { resolve: false } });
    expect(withoutSeq(conn.step({ type: "connect" }))).toEqual([
      { type: "open", attempt: 1, host: "b1.internal", address: null, port: 9092 },
      { type: "stateChanged", from: "idle", to: "tcp", cause: expect.any(String) },
    ]);
    const literal = new Harness({ host: "10.1.2.3", transport: { resolve: false } });
    literal.step({ type: "connect" });
    expect(literal.lastAction("open")).toMatchObject({ host: "10.1.2.3", address: "10.1.2.3" });
  });
});

describe("Connection retarget command", () => {
  it("clears the addresses, failure counts, throttle and backoff when the host changes", () => {
    const conn = backoffConnection();
    conn.step({ type: "throttle", throttleMs: 500 });
    expect(effectTypes(conn.step({ type: "retarget", host: "b9.internal", port: 9093 }))).toEqual([
      "backoff>idle",
    ]);
    expect(conn.machine.deadlineMs).toBeUndefined();
    attempt(conn, ["10.0.0.9"]);
    expect(conn.lastAction("resolve").host).toBe("b9.internal");
    expect(conn.lastAction("open")).toMatchObject({ address: "10.0.0.9", port: 9093 });
    failOpen(conn);
    expect(conn.lastEvent("disconnected")).toMatchObject({
      failedAttempts: 1,
      setupFailures: 1,
      detail: { advertised: { host: "b9.internal", port: 9093 } },
    });
  });
  it("treats a change of port as a new address", () => {
    const conn = backoffConnection();
    expect(effectTypes(conn.step({ type: "retarget", host: "b1.internal", port: 9_999 }))).toEqual([
      "backoff>idle",
    ]);
    failOpen(attempt(conn, ["10.0.0.1"]));
    expect(conn.lastAction("open").port).toBe(9_999);
    expect(conn.lastEvent("disconnected").failedAttempts).toBe(1);
  });
  it("does not reuse the resolved addresses of the previous host", () => {
    const conn = failOpen(attempt(new Harness(NO_JITTER), ["10.0.0.1", "10.0.0.2"]));
    conn.step({ type: "retarget", host: "b9.internal", port: 9092 });
    attempt(conn, ["10.0.0.9"]);
    expect(dialledAddresses(conn)).toEqual(["10.0.0.1", "10.0.0.9"]);
  });
  it("passes a new rack and pod to the redirector without ending the backoff", () => {
    const inputs: RedirectInput[] = [];
    const conn = backoffConnection({ redirector: (input) => (inputs.push(input), null) });
    conn.step({ type: "throttle", throttleMs: 10 });
    expect(
      conn.step({ type: "retarget", host: "b1.internal", port: 9092, rack: "r2", pod: "p2" }),
    ).toEqual([]);
    expect(conn.state).toBe("backoff");
    expect(conn.machine.deadlineMs).toBe(10);
    conn.tickAt(50);
    conn.step({ type: "connect" });
    expect(inputs.at(-1)).toMatchObject({ rack: "r2", pod: "p2", generation: 1, setupFailures: 1 });
    expect(inputs[0]).toMatchObject({ rack: null, pod: null, generation: 0, setupFailures: 0 });
  });
});

describe("Connection with a redirector", () => {
  it("calls the redirector once per attempt, before DNS", () => {
    let calls = 0;
    const redirector = () => (calls++, TO("gw.example.com"));
    const conn = attempt(new Harness({ ...NO_JITTER, redirector }), ["10.0.0.1", "10.0.0.2"]);
    expect(resolvedHosts(conn)).toEqual(["gw.example.com"]);
    expect(calls).toBe(1);
    failOpen(conn);
    expect(calls).toBe(1);
    attempt(conn);
    expect(calls).toBe(2);
  });
  it("never resolves an advertised host that a rule replaces", () => {
    const redirector = parseRedirector("b1.internal => gw.example.com");
    const conn = attempt(new Harness({ ...NO_JITTER, redirector }), ["10.0.0.1"]);
    failOpen(conn);
    attempt(conn, ["10.0.0.1"]);
    expect(resolvedHosts(conn)).toEqual(["gw.example.com", "gw.example.com"]);
  });
  it("reports both the advertised and the dialled address in a failure", () => {
    const redirector = parseRedirector("* => 127.0.0.1:19092");
    const conn = failOpen(attempt(new Harness({ ...NO_JITTER, redirector, nodeId: 1 })));
    expect(conn.lastEvent("disconnected").detail).toMatchObject({
      advertised: { host: "b1.internal", port: 9092 },
      dialled: { host: "127.0.0.1", port: 19_092 },
    });
  });
  it("applies stage:address rules to resolved addresses without changing the TLS names", () => {
    const redirector = parseRedirector("10.0.0.0/8 & stage:address => 127.0.0.1:+1");
    const conn = attempt(
      new Harness({ ...NO_JITTER, redirector, tls: true }),
      ["10.0.0.1"],
    );
    expect(conn.lastAction("open")).toMatchObject({
      host: "b1.internal",
      address: "127.0.0.1",
      port: 9093,
    });
    conn.opened();
    expect(conn.lastAction("secure")).toMatchObject({
      serverName: "b1.internal",
      verifyName: "b1.internal",
    });
  });
  it("skips addresses that a rule rejects, and fails with REDIRECT_REJECTED if none is left", () => {
    const redirector = parseRedirector('10.0.0.0/8 & stage:address => reject "inside"');
    const some = attempt(new Harness({ ...NO_JITTER, redirector }), ["10.0.0.1", "11.0.0.1"]);
    expect(dialledAddresses(some)).toEqual(["11.0.0.1"]);
    const none = attempt(new Harness({ ...NO_JITTER, redirector }), ["10.0.0.1", "10.0.0.2"]);
    expect(dialledAddresses(none)).toEqual([]);
    expect(none.lastEvent("disconnected").reason).toBe("REDIRECT_REJECTED");
  });
  it("applies stage:address rules to an advertised IP address", () => {
    const redirector = parseRedirector("10.0.0.0/8 & stage:address => 127.0.0.1");
    const conn = attempt(new Harness({ ...NO_JITTER, redirector, host: "10.0.0.7" }));
    expect(dialledAddresses(conn)).toEqual(["127.0.0.1"]);
  });
  it("rejects the attempt if a stage:address rule excludes the advertised IP address", () => {
    const redirector = parseRedirector("10.0.0.0/8 & stage:address => reject");
    const conn = attempt(new Harness({ ...NO_JITTER, redirector, host: "10.0.0.7" }));
    expect(dialledAddresses(conn)).toEqual([]);
    expect(conn.lastEvent("redirectDecided").target).toBeNull();
    expect(conn.lastEvent("disconnected")).toMatchObject({
      reason: "REDIRECT_REJECTED",
      phase: "redirect",
    });
  });
  it("bases the port of a stage:address rule on the redirected port", () => {
    const rules = "b1.internal => gw:19092; 10.0.0.0/8 & stage:address => 127.0.0.1";
    const kept = attempt(new Harness({ ...NO_JITTER, redirector: parseRedirector(rules) }), [
      "10.0.0.1",
    ]);
    expect(kept.lastAction("open")).toMatchObject({ address: "127.0.0.1", port: 19_092 });
    const moved = parseRedirector(`${rules}:+1`);
    const conn = attempt(new Harness({ ...NO_JITTER, redirector: moved }), ["10.0.0.1"]);
    expect(conn.lastAction("open")).toMatchObject({ address: "127.0.0.1", port: 19_093 });
  });
  it("applies the rules only once, so two hosts can be swapped", () => {
    const redirector = parseRedirector("b1.internal => b2.internal; b2.internal => b1.internal");
    expect(attempt(new Harness({ redirector }), ["10.0.0.2"]).lastAction("resolve").host).toBe(
      "b2.internal",
    );
    const other = attempt(new Harness({ redirector, host: "b2.internal" }), ["10.0.0.1"]);
    expect(other.lastAction("resolve").host).toBe("b1.internal");
  });
  it("passes the failure history to the redirector on the next attempt", () => {
    const inputs: RedirectInput[] = [];
    const redirector = (input: RedirectInput) => {
      inputs.push(input);
      return input.setupFailures > 0 ? TO("127.0.0.2") : TO("127.0.0.1");
    };
    const options = { ...NO_JITTER, redirector, nodeId: 4, rack: "r1", pod: "p1" };
    const conn = attempt(new Harness({ ...options, expectClusterId: "c" }));
    attempt(failOpen(conn));
    expect(dialledAddresses(conn)).toEqual(["127.0.0.1", "127.0.0.2"]);
    expect(inputs).toEqual([
      {
        purpose: "broker",
        nodeId: 4,
        host: "b1.internal",
        port: 9092,
        hostKind: "name",
        canonicalHost: "b1.internal",
        rack: "r1",
        pod: "p1",
        clusterId: "c",
        attempt: 1,
        setupFailures: 0,
        generation: 0,
      },
      {
        purpose: "broker",
        nodeId: 4,
        host: "b1.internal",
        port: 9092,
        hostKind: "name",
        canonicalHost: "b1.internal",
        rack: "r1",
        pod: "p1",
        clusterId: "c",
        attempt: 2,
        setupFailures: 1,
        lastFailure: "CONNECT_REFUSED",
        generation: 0,
      },
    ]);
  });
  for (const purpose of ["bootstrap", "broker", "coordinator", "controller"] as const) {
    it(`matches rules for purpose ${purpose}`, () => {
      const redirector = parseRedirector(`purpose:${purpose} => 127.0.0.1`);
      expect(dialledAddresses(attempt(new Harness({ redirector, purpose })))).toEqual([
        "127.0.0.1",
      ]);
    });
  }
  it("emits a redirect action with the complete input if the redirector is ask-driver", () => {
    const conn = new Harness({ redirector: "ask-driver", host: "B1.Internal." });
    expect(withoutSeq(conn.step({ type: "connect" }))).toEqual([
      {
        type: "redirect",
        attempt: 1,
        input: {
          purpose: "broker",
          nodeId: null,
          host: "B1.Internal.",
          port: 9092,
          hostKind: "name",
          canonicalHost: "b1.internal",
          rack: null,
          pod: null,
          clusterId: null,
          attempt: 1,
          setupFailures: 0,
          generation: 0,
        },
      },
      { type: "stateChanged", from: "idle", to: "redirecting", cause: expect.any(String) },
    ]);
  });
  const INVALID_DECISIONS: readonly (readonly [unknown, string])[] = [
    [7, "BAD_DECISION"],
    ["keep", "BAD_DECISION"],
    [{}, "BAD_DECISION"],
    [{ type: "candidates", candidates: [] }, "BAD_DECISION"],
    [{ type: "candidates", candidates: [null] }, "BAD_DECISION"],
    [{ type: "candidates", candidates: Array(17).fill({ port: 1 }) }, "TOO_MANY"],
    [{ type: "to", host: "a b" }, "BAD_HOST"],
    [{ type: "to", host: "010.0.0.1" }, "BAD_IPV4"],
    [{ type: "to", port: 65_536 }, "PORT_RANGE"],
  ];
  for (const [decision, code] of INVALID_DECISIONS) {
    it(`reports ${code} for the decision ${JSON.stringify(decision).slice(0, 50)}`, () => {
      const conn = connectionIn("redirecting");
      const effects = conn.report("redirected", { decision: decision as never });
      expect(withoutSeq(effects)[0]).toEqual({
        type: "redirectInvalid",
        attempt: 1,
        code,
        detail: expect.any(String),
      });
      expect(conn.lastEvent("disconnected")).toMatchObject({
        reason: "REDIRECT_INVALID",
        phase: "redirect",
        detail: { code },
      });
    });
  }
  it("fails with REDIRECT_INVALID and the error's message if the redirector throws", () => {
    const redirector = () => {
      throw new Error("redirector failed");
    };
    const conn = new Harness({ ...NO_JITTER, redirector });
    expect(withoutSeq(conn.step({ type: "connect" }))).toEqual([
      { type: "stateChanged", from: "idle", to: "redirecting", cause: expect.any(String) },
      { type: "redirectInvalid", attempt: 1, code: "THREW", detail: "redirector failed" },
      { type: "stateChanged", from: "redirecting", to: "backoff", cause: expect.any(String) },
      {
        type: "disconnected",
        reason: "REDIRECT_INVALID",
        phase: "redirect",
        detail: {
          code: "THREW",
          message: expect.stringContaining("redirector failed"),
          advertised: { host: "b1.internal", port: 9092 },
        },
        failedAttempts: 1,
        setupFailures: 1,
        backoffUntilMs: 50,
      },
    ]);
    const external = connectionIn("redirecting");
    external.report("redirectFailed", { message: "redirector failed" });
    expect(external.lastEvent("redirectInvalid")).toMatchObject({
      code: "THREW",
      detail: "redirector failed",
    });
  });
  it("fails with SETUP_TIMEOUT if the driver does not report a decision in time", () => {
    const conn = connectionIn("redirecting");
    conn.tickAt(10_000);
    expect(conn.lastEvent("disconnected")).toMatchObject({
      reason: "SETUP_TIMEOUT",
      phase: "redirect",
    });
  });
  it("keeps the advertised host or port where the decision omits it", () => {
    for (const decision of [null, undefined]) {
      const conn = connectionIn("redirecting");
      conn.report("redirected", { decision });
      expect(conn.lastEvent("redirectDecided")).toMatchObject({
        decision: { type: "keep" },
        target: { host: "b1.internal", port: 9092 },
      });
    }
    const host = connectionIn("redirecting");
    host.report("redirected", { decision: TO("gw.internal") });
    expect(host.lastEvent("redirectDecided").target).toEqual({ host: "gw.internal", port: 9092 });
    const port = connectionIn("redirecting");
    port.report("redirected", { decision: { type: "to", port: 1 } });
    expect(port.lastEvent("redirectDecided").target).toEqual({ host: "b1.internal", port: 1 });
  });
  it("neither resolves nor opens anything if a rule rejects the address", () => {
    const conn = new Harness({
      ...NO_JITTER,
      redirector: parseRedirector('* => reject "not from here"'),
    });
    expect(withoutSeq(conn.step({ type: "connect" }))).toEqual([
      { type: "stateChanged", from: "idle", to: "redirecting", cause: expect.any(String) },
      {
        type: "redirectDecided",
        nodeId: null,
        purpose: "broker",
        from: { host: "b1.internal", port: 9092 },
        decision: { type: "reject", message: "not from here" },
        rule: 0,
        target: null,
        serverName: null,
        verifyName: null,
        candidate: 0,
        attempt: 1,
      },
      { type: "redirectRejected", attempt: 1, message: "not from here" },
      { type: "stateChanged", from: "redirecting", to: "backoff", cause: expect.any(String) },
      {
        type: "disconnected",
        reason: "REDIRECT_REJECTED",
        phase: "redirect",
        detail: {
          message: expect.stringContaining("not from here"),
          advertised: { host: "b1.internal", port: 9092 },
        },
        failedAttempts: 1,
        setupFailures: 1,
        backoffUntilMs: 50,
      },
      { type: "hint", kind: "requestMetadata", urgent: false },
    ]);
  });
  it("passes a malformed host name to DNS if there are no rules", () => {
    for (const host of ["010.0.0.1", "a b", "1.2"]) {
      const conn = attempt(new Harness({ ...NO_JITTER, host }), ["10.0.0.1"]);
      expect(conn.lastAction("open")).toMatchObject({ host, address: "10.0.0.1" });
    }
  });
  it("reports a malformed IPv4 address as invalid if a rule has to match it", () => {
    const conn = new Harness({
      host: "010.0.0.1",
      redirector: parseRedirector("b1.internal => a"),
    });
    conn.step({ type: "connect" });
    expect(conn.lastEvent("redirectInvalid").code).toBe("BAD_IPV4");
  });
});

describe("Connection with several redirect candidates", () => {
  const CANDIDATES: RedirectDecision = {
    type: "candidates",
    candidates: [{ host: "a" }, { host: "b", port: 2 }, { host: "127.0.0.9" }],
  };
  const redirector = () => CANDIDATES;
  it("tries every address of every candidate in turn, one per attempt", () => {
    const conn = new Harness({ ...NO_JITTER, redirector });
    for (let i = 0; i < 6; i++) failOpen(attempt(conn, ["10.0.0.1", "10.0.0.2"]));
    expect(conn.allOf("open").map(({ host, address, port }) => [host, address, port])).toEqual([
      ["a", "10.0.0.1", 9092],
      ["a", "10.0.0.2", 9092],
      ["b", "10.0.0.1", 2],
      ["b", "10.0.0.2", 2],
      ["127.0.0.9", "127.0.0.9", 9092],
      ["a", "10.0.0.1", 9092],
    ]);
    const candidates = conn.allOf("redirectDecided").map(({ candidate }) => candidate);
    expect(candidates).toEqual([0, 0, 1, 1, 2, 0]);
  });
  it("moves to the next candidate after DNS_FAILED", () => {
    const conn = new Harness({ ...NO_JITTER, redirector });
    conn.step({ type: "connect" });
    conn.report("resolveFailed", { code: "ENOTFOUND" });
    attempt(conn, ["10.0.0.1"]);
    expect(resolvedHosts(conn)).toEqual(["a", "b"]);
  });
  it("returns to the same candidate after an established connection is lost", () => {
    const conn = new Harness({ ...NO_JITTER, redirector });
    failOpen(attempt(conn, ["10.0.0.1"]));
    attempt(conn, ["10.0.0.2"]).opened();
    conn.replyVersions();
    conn.send(1);
    conn.pollAll();
    conn.report("peerClosed", {});
    attempt(conn, ["10.0.0.3"]);
    expect(resolvedHosts(conn)).toEqual(["a", "b", "b"]);
    expect(dialledAddresses(conn)).toEqual(["10.0.0.1", "10.0.0.2", "10.0.0.3"]);
  });
  it("starts from the first candidate when the list of candidates changes", () => {
    let last = "c";
    const changing = (): RedirectDecision => ({
      type: "candidates",
      candidates: [{ host: "a" }, { host: "b" }, { host: last }],
    });
    const conn = new Harness({ ...NO_JITTER, redirector: changing });
    failOpen(attempt(conn, ["10.0.0.1"]));
    last = "d";
    failOpen(attempt(conn, ["10.0.0.1"]));
    attempt(conn, ["10.0.0.1"]);
    expect(resolvedHosts(conn)).toEqual(["a", "a", "b"]);
  });
  it("moves to the next candidate after CLUSTER_MISMATCH", () => {
    const conn = attempt(new Harness({ ...NO_JITTER, redirector }), ["10.0.0.1"]);
    conn.opened();
    conn.replyVersions({}, 129);
    attempt(conn, ["10.0.0.1"]);
    expect(resolvedHosts(conn)).toEqual(["a", "b"]);
  });
});

describe("Connection redirectDecided event", () => {
  it("follows the state change and describes the decision", () => {
    const redirector = parseRedirector("node:1 => {label}.example.com:+10000 tls=target");
    const conn = new Harness({ redirector, nodeId: 1, purpose: "controller" });
    expect(withoutSeq(conn.step({ type: "connect" }))).toEqual([
      { type: "resolve", attempt: 1, host: "b1.example.com", family: "any" },
      { type: "stateChanged", from: "idle", to: "resolving", cause: expect.any(String) },
      {
        type: "redirectDecided",
        nodeId: 1,
        purpose: "controller",
        from: { host: "b1.internal", port: 9092 },
        decision: { type: "to", host: "b1.example.com", port: 19_092, tls: "target" },
        rule: 0,
        target: { host: "b1.example.com", port: 19_092 },
        serverName: "b1.example.com",
        verifyName: "b1.example.com",
        candidate: 0,
        attempt: 1,
      },
    ]);
  });
  it("names the index of the matching rule, 'none' or 'function'", () => {
    const rules = (text: string) => {
      const conn = new Harness({ redirector: parseRedirector(text) });
      conn.step({ type: "connect" });
      return conn.lastEvent("redirectDecided").rule;
    };
    expect(rules("b2.internal => a; b1.internal => b")).toBe(1);
    expect(rules("b2.internal => a")).toBe("none");
    const external = connectionIn("redirecting");
    external.report("redirected", { decision: null });
    expect(external.lastEvent("redirectDecided").rule).toBe("function");
    const inline = new Harness({ redirector: () => null });
    inline.step({ type: "connect" });
    expect(inline.lastEvent("redirectDecided").rule).toBe("function");
  });
  it("is not emitted without a redirector", () => {
    expect(connectionIn("resolving").allOf("redirectDecided")).toEqual([]);
  });
  it("keeps the identity of two nodes that are redirected to the same target", () => {
    const redirector = parseRedirector("* => 127.0.0.1:9092");
    const events = [1, 2].map((nodeId) => {
      const conn = attempt(new Harness({ redirector, nodeId, host: `b${nodeId}.internal` }));
      const { from, target } = conn.lastEvent("redirectDecided");
      return { nodeId: conn.lastEvent("redirectDecided").nodeId, from, target };
    });
    const target = { host: "127.0.0.1", port: 9092 };
    expect(events).toEqual([
      { nodeId: 1, from: { host: "b1.internal", port: 9092 }, target },
      { nodeId: 2, from: { host: "b2.internal", port: 9092 }, target },
    ]);
  });
});
