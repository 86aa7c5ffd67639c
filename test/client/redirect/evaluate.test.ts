import { describe, expect, it } from "vitest";
import { explainRedirect, OptionsError, parseRedirector } from "kafka-wire";
import { createInput, type Overrides } from "./inputs.ts";

/** Applies rules to node 1 at b1.internal:9092, with some fields replaced. */
function evaluate(rules: string, overrides?: Overrides) {
  return parseRedirector(rules).evaluate(createInput(overrides));
}

describe("explainRedirect", () => {
  const rules = parseRedirector(`
    b1.internal:9092            => 127.0.0.1:19092
    .kafka.svc                  => {label}.example.com:+10000 tls=original
    10.0.0.0/8 & purpose:broker => gw.example.com:{nodeId}+30000
    purpose:bootstrap           => keep
    *                           => reject "not reachable from here"
  `);
  const explain = (host: string, overrides?: Overrides) =>
    explainRedirect(rules, { host, port: 9092, ...overrides });

  it("returns the rule, the decision and the targets with their TLS names", () => {
    const names = { serverName: "b1.internal", verifyName: "b1.internal" };
    expect(explain("B1.Internal.")).toEqual({
      rule: 0,
      decision: { type: "to", host: "127.0.0.1", port: 19092 },
      targets: [{ host: "127.0.0.1", port: 19092, isIpAddress: true, ...names }],
    });
    expect(explain("kafka-2.kafka.svc")).toMatchObject({
      rule: 1,
      decision: { type: "to", host: "kafka-2.example.com", port: 19092, tls: "original" },
      targets: [{ serverName: "kafka-2.kafka.svc", verifyName: "kafka-2.kafka.svc" }],
    });
  });

  it("assumes a broker connection, and sends no SNI for an advertised IP address", () => {
    for (const host of ["10.9.8.7", "::ffff:10.9.8.7"]) {
      expect(explain(host, { nodeId: 7 })).toMatchObject({
        rule: 2,
        targets: [{
          host: "gw.example.com",
          port: 30007,
          serverName: null,
          verifyName: "10.9.8.7",
        }],
      });
    }
  });

  it("returns the advertised address for a keep rule", () => {
    expect(explain("seed.example.com", { purpose: "bootstrap" })).toMatchObject({
      rule: 3,
      decision: { type: "keep" },
      targets: [{ host: "seed.example.com", port: 9092, serverName: "seed.example.com" }],
    });
  });

  for (
    const [host, dialled, isIpAddress, serverName, verifyName] of [
      ["bücher.example", "bücher.example", false, "xn--bcher-kva.example", "xn--bcher-kva.example"],
      ["[FE80::1%eth0]", "FE80::1%eth0", true, null, "fe80::1"],
      ["010.0.0.1", "010.0.0.1", false, null, "010.0.0.1"],
      ["10.0.0.1.", "10.0.0.1.", false, null, "10.0.0.1"],
      ["my host.", "my host.", false, "my host", "my host"],
      ["", "", false, null, ""],
    ] as const
  ) {
    it(`keeps the advertised host ${JSON.stringify(host)} and any port without rules`, () => {
      expect(explainRedirect(parseRedirector(""), { host, port: 70_000 }).targets)
        .toEqual([{ host: dialled, port: 70_000, isIpAddress, serverName, verifyName }]);
    });
  }

  it("returns no targets for a reject rule", () => {
    const decision = { type: "reject", message: "not reachable from here" };
    for (const host of ["b1.internal", "kafka.svc", "xkafka.svc", "11.0.0.1"]) {
      expect(explain(host, { port: 9093 })).toEqual({ rule: 4, decision, targets: [] });
    }
  });

  it("reports a missing node ID, a port out of range and an invalid advertised address", () => {
    expect(explain("10.9.8.7")).toMatchObject({ rule: 2, invalid: { code: "FIELD_NULL" } });
    expect(explain("kafka-2.kafka.svc", { port: 60_000 }))
      .toMatchObject({ rule: 1, invalid: { code: "PORT_RANGE" } });
    expect(explain("010.0.0.1")).toMatchObject({ rule: "none", invalid: { code: "BAD_IPV4" } });
  });

  it("passes the rack, pod and cluster ID to the rules", () => {
    const broker = { host: "b1", port: 9092, rack: "r", pod: "p", clusterId: "c" };
    const { decision } = explainRedirect(parseRedirector("b1 => {rack}.{pod}.{clusterId}"), broker);
    expect(decision).toEqual({ type: "to", host: "r.p.c" });
  });

  it("throws OptionsError if the host or the port is missing", () => {
    expect(() => explainRedirect(rules, { host: "b1" } as never)).toThrow(OptionsError);
    expect(() => explainRedirect(rules, { port: 9092 } as never)).toThrow(OptionsError);
  });
});

describe("RedirectRules.evaluate", () => {
  it("applies the first rule that matches", () => {
    expect(evaluate("b1.internal => :1; b1.internal:9092 => :2; * => :3").rule).toBe(0);
    expect(evaluate("b2.internal => :1; b1.internal:9092 => :2; * => :3").rule).toBe(1);
  });

  it("keeps the advertised address if no rule matches", () => {
    const kept = { rule: "none", decision: { type: "keep" } };
    expect(evaluate("b2.internal => :1")).toMatchObject(kept);
    expect(evaluate("", { host: "010.0.0.1" })).toMatchObject(kept);
  });

  // A string stands for an advertised host.
  type Brokers = (string | Overrides)[];
  const selectors: [selector: string, matching: Brokers, others: Brokers][] = [
    ["B1.internal.:9092", [{}, "b1.INTERNAL.", " b1.internal "], [{ port: 9093 }, "b2.internal"]],
    [
      "[2001:db8::1%2]:9092",
      ["2001:DB8:0::1", "2001:db8::1%3"],
      [{ host: "2001:db8::1", port: 1 }, "2001:db8::2"],
    ],
    ["10.9.8.7", ["::ffff:10.9.8.7", { host: "10.9.8.7", port: 1 }], ["::10.9.8.7"]],
    ["bücher.example", ["xn--bcher-kva.EXAMPLE", "BÜCHER.example."], [{}]],
    [
      ".Kafka.svc.",
      ["a.kafka.svc", "A.B.kafka.SVC."],
      ["kafka.svc", "xkafka.svc", "a.kafka.svc.x"],
    ],
    [".bücher.example", ["b1.xn--bcher-kva.example"], ["xn--bcher-kva.example"]],
    [
      "kafka-*.kafka.svc",
      ["kafka-0.kafka.svc", "KAFKA-.kafka.svc."],
      ["kafka-0.a.kafka.svc", "a.kafka-0.kafka.svc", "kafka.kafka.svc"],
    ],
    ["*.svc", ["a.svc"], ["svc", "a.b.svc"]],
    ["**.svc", ["a.svc", "a.b.c.svc"], ["svc", "xsvc"]],
    ["a.**.*-1", ["a.b.c-1", "a.b.c.d-1"], ["a.c-1", "a.b.c-1.d"]],
    ["**", [{}, "localhost"], ["10.0.0.1", "::1"]],
    ["*.*.*.*", ["a.b.c.d"], ["10.0.0.1"]],
    [
      "10.0.0.0/8",
      ["10.0.0.0", "10.255.255.255", "::ffff:10.1.1.1"],
      ["11.0.0.0", "9.255.255.255", "::10.0.0.1", {}],
    ],
    ["10.1.2.3/8", ["10.200.0.1"], ["11.1.2.3"]],
    ["10.0.0.4/30", ["10.0.0.4", "10.0.0.7"], ["10.0.0.3", "10.0.0.8"]],
    ["10.0.0.4/32", ["10.0.0.4"], ["10.0.0.5"]],
    ["0.0.0.0/0", ["1.2.3.4", "::ffff:1.2.3.4"], ["::1", {}]],
    ["::/0", ["::1", "fe80::1%2"], ["1.2.3.4", "::ffff:1.2.3.4"]],
    ["::ffff:10.0.0.0/104", ["10.1.1.1", "::ffff:10.1.1.1"], ["11.0.0.1"]],
    ["fd00::/8", ["fd12::1"], ["fe00::1", "10.0.0.1"]],
    ["fd00::/15", ["FD01::1:0:0"], ["fd02::"]],
    ["node:3", [{ nodeId: 3 }], [{ nodeId: 30 }, { nodeId: null }]],
    [
      "node:0, 2-4 ,7",
      [0, 2, 4, 7].map((nodeId) => ({ nodeId })),
      [1, 5, null].map((nodeId) => ({ nodeId })),
    ],
    ["rack:r1", [{ rack: "r1" }], [{ rack: "R1" }, { rack: null }]],
    ["pod:p1", [{ pod: "p1" }], [{ pod: "p1 " }, { pod: null }]],
    ["purpose:controller", [{ purpose: "controller" }], [{ purpose: "coordinator" }]],
    ["*", [{}, "010.0.0.1", "", { nodeId: null }], []],
    [".svc & a*.**", ["a.svc", "ab.c.svc"], ["b.svc", "a.local"]],
    [
      ".svc & node:1 & purpose:broker",
      ["a.svc"],
      [{ host: "a.svc", nodeId: 2 }, { host: "a.svc", purpose: "controller" }, {}],
    ],
    ["stage:address", [], [{}]],
  ];
  for (const [selector, matching, others] of selectors) {
    it(`applies the selector ${selector} only to the brokers that it describes`, () => {
      const isMatch = (broker: Brokers[number]) =>
        evaluate(`${selector} => keep`, typeof broker === "string" ? { host: broker } : broker)
          .rule === 0;
      expect([...matching, ...others].filter(isMatch)).toEqual(matching);
    });
  }

  const node7 = { nodeId: 7, host: "B7.Kafka.svc.", rack: "r1", pod: "p1", clusterId: "c1" };
  const targets: [target: string, expected: object, broker?: Overrides][] = [
    ["gw.example.com", { host: "gw.example.com" }],
    ["gw.example.com:1", { host: "gw.example.com", port: 1 }],
    [":19092", { port: 19092 }],
    [":+10000", { port: 19092 }],
    ["gw:-92", { host: "gw", port: 9000 }],
    [":{nodeId}+30000", { port: 30007 }],
    [":3000{nodeId}", { port: 30007 }],
    [":{port}-1", { port: 9091 }],
    ["gw:{port}", { host: "gw", port: 9092 }],
    ["{host}:{port}", { host: "B7.Kafka.svc.", port: 9092 }],
    ["{host}.x", { host: "b7.kafka.svc.x" }],
    ["{label}-x.{domain}", { host: "b7-x.kafka.svc" }],
    ["b{nodeId}.{rack}.{pod}.{clusterId}", { host: "b7.r1.p1.c1" }],
    ["10.0.0.{nodeId}", { host: "10.0.0.7" }],
    ["::1", { host: "::1" }],
    ["[::1]:1", { host: "[::1]", port: 1 }],
    ["fe80::1%eth0", { host: "fe80::1%eth0" }],
    ["{host}:1", { host: "::1", port: 1 }, { host: "::1" }],
    ["{host}:1", { host: "[::1%2]", port: 1 }, { host: "[::1%2]" }],
    ["{host}.x", { host: "10.0.0.1.x" }, { host: "::ffff:10.0.0.1" }],
    ["[::1]:6553{nodeId}", { host: "[::1]", port: 65_535 }, { nodeId: 5 }],
  ];
  for (const [target, expected, broker = node7] of targets) {
    it(`fills in the target ${target} as ${JSON.stringify(expected)}`, () => {
      const { decision } = evaluate(`purpose:broker => ${target}`, broker);
      expect(decision).toEqual({ type: "to", ...expected });
    });
  }

  it("returns several targets as candidates, each with the rule's TLS names", () => {
    const tls = { serverName: "gw.example.com", verifyName: "gw.example.com" };
    expect(evaluate("* => a:{port} | :+1 | {host} tls=gw.example.com").decision).toEqual({
      type: "candidates",
      candidates: [
        { host: "a", port: 9092, tls },
        { port: 9093, tls },
        { host: "b1.internal", tls },
      ],
    });
  });

  it("names the rule in the message of a rejection that has no reason", () => {
    const { decision } = evaluate("node:7 => keep\n* => reject");
    expect(decision).toEqual({ type: "reject", message: "rejected by rule 1" });
  });

  const invalidTargets: [target: string, broker: Overrides, code: string, detail: string][] = [
    [":+60000", {}, "PORT_RANGE", "cannot redirect to port 69092"],
    [":-9092", {}, "PORT_RANGE", "cannot redirect to port 0"],
    [":{nodeId}", { nodeId: 65_536 }, "PORT_RANGE", "cannot redirect to port 65536"],
    [":{nodeId}{nodeId}", { nodeId: 99_999 }, "PORT_RANGE", "cannot redirect to port 9999999999"],
    ["a:{port} | :+60000", {}, "PORT_RANGE", "cannot redirect to port 69092"],
    ["{rack}.x", {}, "FIELD_NULL", "{rack} has no value for this broker"],
    ["{pod}.x", {}, "FIELD_NULL", "{pod} has no value"],
    ["{clusterId}.x", {}, "FIELD_NULL", "{clusterId} has no value"],
    ["x.{domain}", { host: "localhost" }, "FIELD_NULL", "{domain} has no value"],
    ["{label}.x", { host: "10.9.8.7" }, "FIELD_NULL", "{label} has no value"],
    ["x.{domain}", { host: "10.9.8.7" }, "FIELD_NULL", "{domain} has no value"],
    ["{host}.x", { host: "::1" }, "BAD_HOST", '"::1.x" is not a valid host'],
    ["{rack}.x", { rack: "a b" }, "BAD_HOST", '"a b.x" is not a valid host'],
    ["{rack}", { rack: "" }, "BAD_HOST", "the host is empty"],
    ["{rack}", { rack: "{pod}" }, "BAD_HOST", '"{pod}" is not a valid host'],
    ["{rack}", { rack: "x:80" }, "BAD_HOST", '"x:80" is not a valid host'],
    ["10.0.0.{nodeId}", { nodeId: 256 }, "BAD_IPV4", '"10.0.0.256" is not a valid IPv4 address'],
  ];
  for (const [target, broker, code, text] of invalidTargets) {
    it(`rejects the target ${target} with ${code} for ${JSON.stringify(broker)}`, () => {
      const detail = expect.stringContaining(text);
      expect(evaluate(`purpose:broker => ${target}`, broker)).toEqual({
        rule: 0,
        decision: { type: "reject", message: detail },
        targets: [],
        invalid: { code, detail },
      });
    });
  }

  it("accepts an invalid advertised host if the matching rule does not depend on it", () => {
    const cases = [
      "",
      "* => keep",
      "node:1 => :1; .svc => :2",
      "node:2 & .svc => :1",
      "rack:r => {host}:1",
    ];
    expect(cases.filter((rules) => evaluate(rules, { host: "my host" }).invalid)).toEqual([]);
  });

  it("rejects an invalid advertised host if a rule matches on it or uses it", () => {
    const cases = [
      "b1 => keep",
      "* => {host}.x",
      "node:1 & .svc => :1",
      "* => {host}:1",
      "* => {label}:1",
    ];
    for (const rules of cases) {
      for (const host of ["my host", ""]) {
        expect(evaluate(rules, { host }))
          .toMatchObject({ rule: "none", invalid: { code: "BAD_HOST" } });
      }
    }
  });

  it("does not apply the rules again to the target of a rule", () => {
    expect(evaluate("a => b; b => a", { host: "a" }).decision).toEqual({ type: "to", host: "b" });
    expect(evaluate("a => b; b => a", { host: "b" }).decision).toEqual({ type: "to", host: "a" });
  });

  it("rejects other spellings of a loopback host that the rules deny", () => {
    const rules = "127.0.0.0/8 => reject; ::1 => reject; .localhost => reject; localhost => reject";
    for (
      const host of ["127.9.9.9", "::1", "localhost", "a.LOCALHOST.", "::ffff:127.0.0.1", "127.1"]
    ) {
      expect(evaluate(rules, { host }).decision.type).toBe("reject");
    }
    expect(evaluate(rules).decision.type).toBe("keep");
  });

  it("does not backtrack through the many wildcards of a glob", () => {
    const rules = `${"*a".repeat(30)}*b => keep; ${"**.a.".repeat(40)}b => keep`;
    for (const host of ["a".repeat(63), `${"a.".repeat(120)}c`]) {
      expect(evaluate(rules, { host }).rule).toBe("none");
    }
  });

  // With quadratic work, this test would time out.
  it("rejects a hostile host, rack or pod of 1 MiB", () => {
    const rules = parseRedirector(
      "**.*a*a*a*a*b.** => :1; .a.b => :1; rack:x => :1; pod:x => :1; * => {rack}.x | {host}.{pod}",
    );
    for (const part of ["a", "a.", "a-", "[", ":", "{rack}", "é"]) {
      const long = part.repeat(2 ** 20 / part.length);
      for (const host of [long, long.slice(0, 250), "b1"]) {
        expect(rules.evaluate(createInput({ host, rack: long, pod: long })).invalid).toBeDefined();
      }
    }
  });
});

describe("RedirectRules.evaluateAddress", () => {
  const rules = parseRedirector(`
    .kafka.svc                         => gw.example.com:+1
    172.17.0.0/16 & stage:address      => 127.0.0.1:+10000 | 127.0.0.2
    192.168.0.9:9092 & stage:address   => :19092
    192.168.0.0/16 & stage:address     => keep
    fe80::/10 & stage:address          => reject
    node:9 & stage:address             => :+60000
    stage:address & purpose:controller => reject "not for controllers"
  `);
  const cases: [address: string, rule: number | "none", targets: string[], broker?: Overrides][] = [
    ["172.17.0.2", 1, ["127.0.0.1:19092", "127.0.0.2:9092"]],
    ["::ffff:172.17.0.2", 1, ["127.0.0.1:19092", "127.0.0.2:9092"]],
    ["192.168.0.9", 2, ["192.168.0.9:19092"]],
    ["192.168.0.9", 3, ["192.168.0.9:9093"], { port: 9093 }],
    ["fe80::1%eth0", 4, []],
    ["10.0.0.1", "none", ["10.0.0.1:9092"]],
    ["10.0.0.1", 5, [], { nodeId: 9 }],
    ["10.0.0.1", 6, [], { purpose: "controller" }],
  ];
  for (const [address, rule, targets, broker = {}] of cases) {
    it(`maps ${address} to [${targets.join(", ")}] for ${JSON.stringify(broker)}`, () => {
      const result = rules.evaluateAddress(
        createInput({ host: "b1.kafka.svc", ...broker }),
        address,
      );
      expect(result.rule).toBe(rule);
      expect(result.targets.map(({ host, port }) => `${host}:${port}`)).toEqual(targets);
    });
  }

  it("ignores rules without stage:address", () => {
    for (const host of ["10.0.0.1", "::1", "fe80::1%2"]) {
      expect(parseRedirector("* => reject").evaluateAddress(createInput(), host))
        .toMatchObject({ rule: "none", targets: [{ host, port: 9092 }] });
    }
  });
});
