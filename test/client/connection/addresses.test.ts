import { describe, expect, it } from "vitest";
import { parseRedirector, type RedirectDecision, type RedirectInput } from "kafka-wire";
import type { ConnectionOptions } from "kafka-wire/client-parts";
import {
  ConnectionHarness,
  dial,
  effectTypes,
  withoutSeq,
} from "../../support/connection_harness.ts";

function failOpen(conn: ConnectionHarness): ConnectionHarness {
  conn.report("openFailed", { code: "ECONNREFUSED" });
  return conn;
}

function dialledAddresses(conn: ConnectionHarness): (string | null)[] {
  return conn.allOf("open").map(({ address }) => address);
}

function resolvedHosts(conn: ConnectionHarness): string[] {
  return conn.allOf("resolve").map(({ host }) => host);
}

const TO = (host: string): RedirectDecision => ({ type: "to", host });

describe("Connection address selection", () => {
  it("tries one resolved address per attempt, and resolves again after the last", () => {
    const conn = new ConnectionHarness();
    const all = ["10.0.0.1", "10.0.0.2", "10.0.0.3"];
    for (let i = 0; i < 3; i++) failOpen(dial(conn, all));
    expect(dialledAddresses(conn)).toEqual(all);
    expect(resolvedHosts(conn).length).toBe(1);
    failOpen(dial(conn, all));
    expect(dialledAddresses(conn)).toEqual([...all, "10.0.0.1"]);
    expect(resolvedHosts(conn).length).toBe(2);
  });
  it("skips the first address of a new DNS result if it was the last one tried", () => {
    const conn = new ConnectionHarness();
    failOpen(dial(conn, ["10.0.0.1"]));
    failOpen(dial(conn, ["10.0.0.1", "10.0.0.2"]));
    expect(dialledAddresses(conn)).toEqual(["10.0.0.1", "10.0.0.2"]);
    failOpen(dial(conn, ["10.0.0.2"]));
    expect(dialledAddresses(conn)).toEqual(["10.0.0.1", "10.0.0.2", "10.0.0.2"]);
  });
  it("resolves the host again after an idle connection is closed", () => {
    for (const end of ["idle", "peer"]) {
      const conn = dial(new ConnectionHarness(), ["10.0.0.1", "10.0.0.2"]);
      conn.opened();
      conn.replyVersions();
      if (end === "idle") conn.tickAtDeadline();
      else conn.report("peerClosed", {});
      dial(conn, ["10.0.0.8"]);
      expect(resolvedHosts(conn).length).toBe(2);
      expect(dialledAddresses(conn)).toEqual(["10.0.0.1", "10.0.0.8"]);
    }
  });
  const HOSTS: readonly (readonly [string, string])[] = [
    ["::1", "::1"],
    ["[::1]", "::1"],
    ["fe80::1%2", "fe80::1%2"],
    ["2001:db8::9092", "2001:db8::9092"],
    ["::ffff:10.0.0.1", "::ffff:10.0.0.1"],
    ["10.0.0.1", "10.0.0.1"],
  ];
  for (const [host, address] of HOSTS) {
    it(`dials the IP address ${host} without splitting it at a colon`, () => {
      const conn = dial(new ConnectionHarness({ host, port: 9_093 }));
      expect(conn.allOf("resolve")).toEqual([]);
      expect(conn.last("open")).toMatchObject({ host: address, address, port: 9_093 });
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
      const conn = new ConnectionHarness({ addressFamily: addressFamily! });
      for (let i = 0; i < dialled.length; i++) failOpen(dial(conn, all));
      expect(conn.last("resolve").family).toBe(addressFamily);
      expect(dialledAddresses(conn)).toEqual(dialled);
      expect(resolvedHosts(conn).length).toBe(1);
    });
  }
  it("mentions the addresses that addressFamily excluded in every failure message", () => {
    const conn = new ConnectionHarness({ addressFamily: 4, tls: true });
    failOpen(dial(conn, ["10.0.0.1", "fd00::1", "10.0.0.2", "10.0.0.3", "fd00::2", "10.0.0.4"]));
    failOpen(dial(conn));
    dial(conn);
    conn.tickAtDeadline();
    dial(conn).opened();
    conn.report("secureFailed", { code: "EPROTO" });
    const messages = conn.allOf("disconnected").map(({ detail }) => detail.message);
    expect(messages.length).toBe(4);
    for (const message of messages) {
      expect(message).toMatch(/address.family=4 excluded 2 of the addresses/);
    }
  });
  it("fails with DNS_FAILED if addressFamily excludes every address", () => {
    const conn = dial(new ConnectionHarness({ addressFamily: 6 }));
    const { reason, detail } = conn.last("disconnected");
    expect(reason).toBe("DNS_FAILED");
    expect(detail.message).toMatch(/address.family=6 excluded 1 of the addresses/);
  });
  it("does not mention addressFamily if it excluded nothing", () => {
    const conn = failOpen(dial(new ConnectionHarness({ addressFamily: 4 }), ["10.0.0.1"]));
    expect(conn.last("disconnected").detail.message).not.toMatch(/excluded/);
  });
  it("names the dialled address only in the failure of the attempt that has dialled it", () => {
    const conn = failOpen(dial(new ConnectionHarness()));
    expect(conn.last("disconnected").detail.message).toContain("dialled 10.0.0.1:9092");
    expect(dial(conn, []).last("disconnected").detail.message).not.toContain("dialled");
  });
  it("passes the host name to a transport that resolves names itself", () => {
    const conn = new ConnectionHarness({ transport: { resolve: false } });
    expect(withoutSeq(conn.step({ type: "connect" }))).toEqual([
      { type: "open", attempt: 1, host: "b1.internal", address: null, port: 9092 },
      { type: "stateChanged", from: "idle", to: "tcp", cause: expect.any(String) },
    ]);
    const literal = new ConnectionHarness({ host: "10.1.2.3", transport: { resolve: false } });
    literal.step({ type: "connect" });
    expect(literal.last("open")).toMatchObject({ host: "10.1.2.3", address: "10.1.2.3" });
  });
});

describe("Connection retarget command", () => {
  it("clears the addresses, failure counts, throttle and backoff when the host changes", () => {
    const conn = failOpen(dial(new ConnectionHarness(), ["10.0.0.1", "10.0.0.2"]));
    conn.step({ type: "throttle", throttleMs: 500 });
    expect(effectTypes(conn.step({ type: "retarget", host: "b9.internal", port: 9093 })))
      .toBe("backoff>idle");
    expect(conn.machine.deadlineMs).toBeUndefined();
    dial(conn, ["10.0.0.9"]);
    expect(conn.last("resolve").host).toBe("b9.internal");
    expect(conn.last("open")).toMatchObject({ address: "10.0.0.9", port: 9093 });
    failOpen(conn);
    expect(conn.last("disconnected")).toMatchObject({
      failedAttempts: 1,
      setupFailures: 1,
      detail: { advertised: { host: "b9.internal", port: 9093 } },
    });
  });
  it("continues with the next address if only the rack has changed", () => {
    const conn = failOpen(dial(new ConnectionHarness(), ["10.0.0.1", "10.0.0.2"]));
    conn.step({ type: "retarget", host: "b1.internal", port: 9092, rack: "r2" });
    expect(dialledAddresses(dial(conn))).toEqual(["10.0.0.1", "10.0.0.2"]);
  });
  it("treats a change of port as a new address", () => {
    const conn = failOpen(dial(new ConnectionHarness()));
    expect(effectTypes(conn.step({ type: "retarget", host: "b1.internal", port: 9_999 })))
      .toBe("backoff>idle");
    failOpen(dial(conn, ["10.0.0.1"]));
    expect(conn.last("open").port).toBe(9_999);
    expect(conn.last("disconnected").failedAttempts).toBe(1);
  });
  it("passes a new rack and pod to the redirector without ending the backoff", () => {
    const inputs: RedirectInput[] = [];
    const conn = failOpen(
      dial(new ConnectionHarness({ redirector: (input) => (inputs.push(input), null) })),
    );
    expect(conn.step({ type: "retarget", host: "b1.internal", port: 9092, rack: "r2", pod: "p2" }))
      .toEqual([]);
    expect(conn.state).toBe("backoff");
    dial(conn);
    expect(inputs.at(-1)).toMatchObject({ rack: "r2", pod: "p2", generation: 1, setupFailures: 1 });
    expect(inputs[0]).toMatchObject({ rack: null, pod: null, generation: 0, setupFailures: 0 });
  });
});

describe("Connection with a redirector", () => {
  it("calls the redirector once per attempt, before DNS", () => {
    let calls = 0;
    const redirector = () => (calls++, TO("gw.example.com"));
    const conn = dial(new ConnectionHarness({ redirector }), ["10.0.0.1", "10.0.0.2"]);
    expect(resolvedHosts(conn)).toEqual(["gw.example.com"]);
    expect(calls).toBe(1);
    failOpen(conn);
    expect(calls).toBe(1);
    dial(conn);
    expect(calls).toBe(2);
  });
  it("does not dial the remaining addresses of a host that the redirector no longer chooses", () => {
    const conn = new ConnectionHarness({ redirector: ({ attempt }) => TO(`gw${attempt}.test`) });
    failOpen(dial(conn, ["10.0.0.1", "10.0.0.2"]));
    expect(dialledAddresses(dial(conn, ["10.0.0.9"]))).toEqual(["10.0.0.1", "10.0.0.9"]);
  });
  it("skips no address because the redirector has timed out", () => {
    const conn = new ConnectionHarness({
      redirector: ({ attempt }) => attempt === 2 ? Promise.resolve(null) : null,
    });
    failOpen(dial(conn, ["10.0.0.1", "10.0.0.2", "10.0.0.3"]));
    dial(conn).tickAtDeadline();
    expect(dialledAddresses(dial(conn))).toEqual(["10.0.0.1", "10.0.0.2"]);
  });
  it("says so if the rules exclude an advertised IP address", () => {
    const redirector = "10.0.0.0/8 & stage:address => reject";
    const conn = dial(new ConnectionHarness({ host: "10.0.0.1", redirector }));
    expect(conn.last("disconnected").detail.message).toContain("exclude every address");
  });
  it("parses rules as the clients do", () => {
    for (
      const redirector of ["*.internal => gw.example.com", { "b1.internal": "gw.example.com" }]
    ) {
      expect(resolvedHosts(dial(new ConnectionHarness({ redirector })))).toEqual([
        "gw.example.com",
      ]);
    }
  });
  it("applies stage:address rules to resolved addresses without changing the TLS names", () => {
    const redirector = parseRedirector("10.0.0.0/8 & stage:address => 127.0.0.1:+1");
    const conn = dial(new ConnectionHarness({ redirector, tls: true }));
    expect(conn.last("open"))
      .toMatchObject({ host: "b1.internal", address: "127.0.0.1", port: 9093 });
    conn.opened();
    expect(conn.last("secure"))
      .toMatchObject({ serverName: "b1.internal", verifyName: "b1.internal" });
  });
  it("skips addresses that a rule rejects, and fails with REDIRECT_REJECTED if none is left", () => {
    const redirector = parseRedirector('10.0.0.0/8 & stage:address => reject "inside"');
    const some = dial(new ConnectionHarness({ redirector }), ["10.0.0.1", "11.0.0.1"]);
    expect(dialledAddresses(some)).toEqual(["11.0.0.1"]);
    const none = dial(new ConnectionHarness({ redirector }), ["10.0.0.1", "10.0.0.2"]);
    expect(dialledAddresses(none)).toEqual([]);
    expect(none.last("disconnected").reason).toBe("REDIRECT_REJECTED");
  });
  it("applies stage:address rules to an advertised IP address", () => {
    const redirector = parseRedirector("10.0.0.0/8 & stage:address => 127.0.0.1");
    const conn = dial(new ConnectionHarness({ redirector, host: "10.0.0.7" }));
    expect(dialledAddresses(conn)).toEqual(["127.0.0.1"]);
  });
  it("rejects the attempt if a stage:address rule excludes the advertised IP address", () => {
    const redirector = parseRedirector("10.0.0.0/8 & stage:address => reject");
    const conn = dial(new ConnectionHarness({ redirector, host: "10.0.0.7" }));
    expect(dialledAddresses(conn)).toEqual([]);
    expect(conn.last("redirectDecided").target).toBeNull();
    expect(conn.last("disconnected"))
      .toMatchObject({ reason: "REDIRECT_REJECTED", phase: "redirect" });
  });
  it("bases the port of a stage:address rule on the redirected port", () => {
    const rules = "b1.internal => gw:19092; 10.0.0.0/8 & stage:address => 127.0.0.1";
    const kept = dial(new ConnectionHarness({ redirector: parseRedirector(rules) }));
    expect(kept.last("open")).toMatchObject({ address: "127.0.0.1", port: 19_092 });
    const moved = parseRedirector(`${rules}:+1`);
    const conn = dial(new ConnectionHarness({ redirector: moved }), ["10.0.0.1"]);
    expect(conn.last("open")).toMatchObject({ address: "127.0.0.1", port: 19_093 });
  });
  it("passes the kind and the canonical form of the host to the redirector", () => {
    const seen: string[] = [];
    const redirector = (it: RedirectInput) => void seen.push(`${it.hostKind} ${it.canonicalHost}`);
    for (const host of ["B1.", "::ffff:10.9.8.7", "[2001:DB8::1%2]", "010.0.0.1"]) {
      dial(new ConnectionHarness({ host, redirector }));
    }
    expect(seen).toEqual(["name b1", "ipv4 10.9.8.7", "ipv6 2001:db8::1", "name 010.0.0.1"]);
  });
  it("passes the failure history to the redirector on the next attempt", () => {
    const inputs: RedirectInput[] = [];
    const redirector = (input: RedirectInput) => {
      inputs.push(input);
      return input.setupFailures > 0 ? TO("127.0.0.2") : TO("127.0.0.1");
    };
    const options = { redirector, nodeId: 4, rack: "r1", pod: "p1" };
    const conn = dial(new ConnectionHarness({ ...options, clusterId: "c" }));
    dial(failOpen(conn));
    expect(dialledAddresses(conn)).toEqual(["127.0.0.1", "127.0.0.2"]);
    const node = { purpose: "broker", nodeId: 4, host: "b1.internal", port: 9092, rack: "r1" };
    const more = { hostKind: "name", canonicalHost: "b1.internal", pod: "p1", clusterId: "c" };
    const first = { ...node, ...more, attempt: 1, setupFailures: 0, generation: 0 };
    const second = { ...first, attempt: 2, setupFailures: 1, lastFailure: "CONNECT_REFUSED" };
    expect(inputs).toEqual([first, second]);
  });
  it("counts only the setup failures since it was last ready", () => {
    const inputs: RedirectInput[] = [];
    const redirector = (input: RedirectInput) => {
      inputs.push(input);
      return TO("127.0.0.1");
    };
    const conn = dial(failOpen(dial(new ConnectionHarness({ redirector }))));
    conn.opened();
    conn.replyVersions();
    conn.tickAtDeadline(); // The connection is idle, so it closes.
    dial(conn);
    expect(inputs.map(({ setupFailures }) => setupFailures)).toEqual([0, 1, 0]);
  });
  it("passes the promise of an asynchronous redirector to the driver", () => {
    // Vitest would report this rejection if the connection left it unhandled.
    const decision = Promise.reject(new Error("down"));
    const conn = new ConnectionHarness({ redirector: () => decision });
    expect(effectTypes(conn.step({ type: "connect" }))).toBe("redirect idle>redirecting");
    expect(conn.last("redirect").decision).toBe(decision);
    conn.report("redirectFailed", { message: "down" });
    expect(conn.last("disconnected").detail.message).toMatch(/the redirector failed: down$/);
  });
  it("fails with REDIRECT_INVALID and the error's name if the redirector throws", () => {
    const original = new Error("no route");
    const redirector = () => {
      throw original;
    };
    const conn = dial(new ConnectionHarness({ redirector }));

    expect(conn.last("disconnected")).toMatchObject({
      reason: "REDIRECT_INVALID",
      detail: {
        code: "THREW",
        message: expect.stringContaining("failed: Error"),
        cause: { original },
      },
    });
  });
  it("neither resolves nor opens anything if a rule rejects the address", () => {
    const conn = dial(
      new ConnectionHarness({ redirector: parseRedirector('* => reject "not here"') }),
    );
    expect(effectTypes(conn.effects))
      .toBe("idle>redirecting redirectDecided redirecting>backoff disconnected hint");
    expect(conn.last("redirectDecided")).toMatchObject({ rule: 0, target: null, verifyName: null });
    expect(conn.last("disconnected").detail.message).toContain("not here");
  });
  it("passes a malformed host name to DNS if there are no rules", () => {
    for (const host of ["010.0.0.1", "a b", "1.2"]) {
      const conn = dial(new ConnectionHarness({ host }), ["10.0.0.1"]);
      expect(conn.last("open")).toMatchObject({ host, address: "10.0.0.1" });
    }
  });
  it("reports a malformed IPv4 address as invalid if a rule has to match it", () => {
    const conn = new ConnectionHarness({
      host: "010.0.0.1",
      redirector: parseRedirector("b1.internal => a"),
    });
    conn.step({ type: "connect" });
    expect(conn.last("disconnected").detail.code).toBe("BAD_IPV4");
  });
});

describe("Connection with several redirect candidates", () => {
  const CANDIDATES: RedirectDecision = {
    type: "candidates",
    candidates: [{ host: "a" }, { host: "b", port: 2 }, { host: "127.0.0.9" }],
  };
  const redirector = () => CANDIDATES;
  it("tries every address of every candidate in turn, one per attempt", () => {
    const conn = new ConnectionHarness({ redirector });
    for (let i = 0; i < 6; i++) failOpen(dial(conn, ["10.0.0.1", "10.0.0.2"]));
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
    const conn = new ConnectionHarness({ redirector });
    conn.step({ type: "connect" });
    conn.report("resolveFailed", { code: "ENOTFOUND" });
    dial(conn, ["10.0.0.1"]);
    expect(resolvedHosts(conn)).toEqual(["a", "b"]);
  });
  it("returns to the same candidate after an established connection is lost", () => {
    const conn = new ConnectionHarness({ redirector });
    failOpen(dial(conn, ["10.0.0.1"]));
    dial(conn, ["10.0.0.2"]).opened();
    conn.replyVersions();
    conn.send(1);
    conn.pollAll();
    conn.report("peerClosed", {});
    dial(conn, ["10.0.0.3"]);
    expect(resolvedHosts(conn)).toEqual(["a", "b", "b"]);
    expect(dialledAddresses(conn)).toEqual(["10.0.0.1", "10.0.0.2", "10.0.0.3"]);
  });
  it("starts from the first candidate when the list of candidates changes", () => {
    let last = "c";
    const changing = (): RedirectDecision => ({
      type: "candidates",
      candidates: [{ host: "a" }, { host: "b" }, { host: last }],
    });
    const conn = new ConnectionHarness({ redirector: changing });
    failOpen(dial(conn, ["10.0.0.1"]));
    last = "d";
    failOpen(dial(conn, ["10.0.0.1"]));
    dial(conn, ["10.0.0.1"]);
    expect(resolvedHosts(conn)).toEqual(["a", "a", "b"]);
  });
  it("moves to the next candidate after CLUSTER_MISMATCH", () => {
    const conn = dial(new ConnectionHarness({ redirector }), ["10.0.0.1"]);
    conn.opened();
    conn.replyVersions({}, 129);
    dial(conn, ["10.0.0.1"]);
    expect(resolvedHosts(conn)).toEqual(["a", "b"]);
  });
});

describe("Connection redirectDecided event", () => {
  it("follows the state change and describes the decision", () => {
    const redirector = parseRedirector("node:1 => {label}.example.com:+10000 tls=target");
    const conn = new ConnectionHarness({ redirector, nodeId: 1, purpose: "controller" });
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
    const rules = ["b2.internal => a; b1.internal => b", "b2.internal => a"].map(parseRedirector);
    const connections = [...rules, () => null].map((it) =>
      dial(new ConnectionHarness({ redirector: it }))
    );
    expect(connections.map((it) => it.last("redirectDecided").rule)).toEqual([
      1,
      "none",
      "function",
    ]);
  });
});
