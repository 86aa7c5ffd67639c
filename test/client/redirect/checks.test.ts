import { describe, expect, it } from "vitest";
import { parseRedirector } from "kafka-wire";
import { findIssues } from "./inputs.ts";

/** Returns each issue as `code@rule`. */
function findCodes(text: string): string[] {
  return findIssues(text).map(({ code, rule }) => `${code}@${rule}`);
}

describe("the check for unreachable redirect rules", () => {
  for (
    const [earlier, later] of [
      ["*", "a"],
      ["*", "node:1 & a:1"],
      ["a", "a"],
      ["a", "A.:9092"],
      ["a", "a & node:1"],
      ["a:1", "a:1 & purpose:broker"],
      [".svc", ".svc"],
      [".svc", ".kafka.svc"],
      [".svc", "a.svc"],
      [".svc", "a.b.svc:9092"],
      [".svc", "*.svc"],
      [".svc", "**.a-*.svc"],
      ["**.svc", ".svc"],
      ["**.svc", ".kafka.svc"],
      ["*.svc", "a*.svc"],
      ["a*.svc", "ab*c.svc"],
      ["**", "a.b"],
      ["**", ".b"],
      ["**.*", "*.**"],
      ["10.0.0.0/8", "10.1.0.0/16"],
      ["10.0.0.0/8", "10.1.2.3"],
      ["10.0.0.0/8", "::ffff:10.1.2.3"],
      ["::ffff:0:0/96", "10.0.0.0/8"],
      ["fd00::/8", "[fd00::1]:9092"],
      ["node:1-9", "node:1,3-5"],
      ["node:1,2", "node:2"],
      ["rack:r", "rack:r & .svc"],
      ["purpose:broker", "purpose:broker & node:1"],
      ["stage:address & 10.0.0.0/8", "10.1.0.0/16 & stage:address"],
    ] as const
  ) {
    it(`warns that ${later} is unreachable after ${earlier}`, () => {
      expect(findCodes(`${earlier} => keep\n${later} => :+1`)).toEqual(["SHADOWED@1"]);
    });
  }

  for (
    const [earlier, later] of [
      ["a", "*"],
      ["a", "b"],
      ["a:1", "a"],
      ["a:1", "a:2"],
      ["a & node:1", "a"],
      [".kafka.svc", ".svc"],
      [".kafka.svc", ".xkafka.svc"],
      [".svc", "svc"],
      ["*.svc", ".svc"],
      ["*.*.svc", ".svc"],
      ["*.svc", "**.svc"],
      ["*.**.svc", ".svc"],
      ["ab*.svc", "a*.svc"],
      ["**", "10.0.0.0/8"],
      ["**", "10.0.0.1"],
      ["10.1.0.0/16", "10.0.0.0/8"],
      ["0.0.0.0/0", "::/0"],
      ["::/0", "10.0.0.0/8"],
      ["node:1,2", "node:1-3"],
      ["node:1", "a"],
      ["rack:r", "rack:s"],
      ["rack:r", "pod:r"],
      ["purpose:broker", "purpose:controller"],
      ["stage:address & 10.0.0.0/8", "10.1.0.0/16"],
      ["* & node:1", "*"],
    ] as const
  ) {
    it(`accepts ${later} after ${earlier}`, () => {
      expect(findCodes(`${earlier} => keep\n${later} => :+1`)).toEqual([]);
    });
  }

  it("names the first earlier rule that matches the same connections", () => {
    const [warning] = parseRedirector("b => keep; .svc => keep; * => keep; a.svc => :1").warnings;
    expect(warning).toEqual({
      level: "warning",
      code: "SHADOWED",
      setting: "broker.redirector",
      rule: 3,
      column: 1,
      message:
        "the rule never applies, because rule 1 matches the same connections first; move it up or remove it",
    });
  });
});

describe("the check for conflicting redirect rules", () => {
  it("rejects two rules with the same host and port but different targets", () => {
    const text = "* & node:9 => keep; A.:1 => :2; a:1 => :3";
    expect(() => parseRedirector(text)).toThrow(
      "Invalid broker.redirector rule 2, column 1: rule 1 has a different target for the same host and port; remove one of the two rules",
    );
    expect(findCodes(text)).toEqual(["DUPLICATE_EXACT@2"]);
    expect(findCodes("* => keep; a:1 => :2; a:1 => :3"))
      .toEqual(["SHADOWED@1", "DUPLICATE_EXACT@2"]);
    expect(findCodes("a:1 => b tls=target; a:1 => b")).toEqual(["DUPLICATE_EXACT@1"]);
    expect(findCodes("::ffff:1.2.3.4 & [::1]:1 => keep")).toEqual([]);
    expect(findCodes("1.2.3.4:1 => :2; [::ffff:1.2.3.4]:1 => :3")).toEqual(["DUPLICATE_EXACT@1"]);
  });

  it("reports no error if the targets are the same or the selectors differ", () => {
    expect(findCodes("a:1 => :2; a:1 => :2")).toEqual(["SHADOWED@1"]);
    expect(findCodes("a:1 => :2; a:2 => :3")).toEqual([]);
    expect(findCodes("a:1 & node:1 => :2; a:1 => :3")).toEqual([]);
    expect(findCodes("a:1 => :2; a:1 & node:1 => :3")).toEqual(["SHADOWED@1"]);
    expect(findCodes("a => :2; a => :3")).toEqual(["SHADOWED@1"]);
  });
});

describe("the check for brokers that share a redirect target", () => {
  for (
    const text of [
      "* => gw:9092",
      "* => gw",
      ".svc => gw:1",
      "*.svc => {domain}.gw",
      "10.0.0.0/8 => 10.0.0.1 tls=target",
      "node:1-3 => gw",
      "node:1,2 => gw | gw2",
      "rack:r => {rack}.gw",
      "pod:canary-broker => canary-gw:9443",
      "purpose:broker => gw",
      "10.0.0.0/8 & stage:address => 10.0.0.1",
    ]
  ) {
    it(`warns about ${text}`, () => {
      expect(findCodes(text)).toEqual(["COLLAPSE@0"]);
    });
  }

  for (
    const text of [
      "* => {host}:1",
      "* => {label}.gw:1",
      "* => gw:{port}",
      "* => gw:+1",
      "* => gw:-1",
      "* => :9092",
      "node:1-3 => gw{nodeId}",
      "node:1-3 => gw | gw:{nodeId}",
      "node:7 => gw:1",
      "a => gw:1",
      "a:1 => gw:1",
      "purpose:bootstrap => gw:1",
      "* => keep",
      "* => reject",
    ]
  ) {
    it(`accepts ${text}`, () => {
      expect(findCodes(text)).toEqual([]);
    });
  }
});

describe("the check for redirected IP addresses that TLS would verify", () => {
  for (
    const text of [
      "10.0.0.1 => gw",
      "10.0.0.1:1 => gw tls=original",
      "fd00::/8 => gw:+1",
      "::1 => :1 | gw",
    ]
  ) {
    it(`warns about ${text}`, () => {
      expect(findCodes(text)).toEqual(["IDENTITY_MISMATCH@0"]);
    });
  }

  for (
    const text of [
      "10.0.0.1 => gw tls=target",
      "10.0.0.1 => gw tls=b1.internal",
      "10.0.0.1 => :1",
      "10.0.0.1 => {host}:1",
      "10.0.0.1 => keep",
      "a => 10.0.0.1",
      "10.0.0.1 & stage:address => 10.0.0.2",
    ]
  ) {
    it(`accepts ${text}`, () => {
      expect(findCodes(text)).toEqual([]);
    });
  }
});

describe("the checks of redirect targets", () => {
  it("allow 16 candidates but not 17", () => {
    const targets = Array.from({ length: 17 }, (_, i) => `:${i + 1}`);
    expect(findCodes(`a => ${targets.slice(1).join("|")}`)).toEqual([]);
    expect(findCodes(`a => ${targets.join("|")}`)).toEqual(["TOO_MANY_CANDIDATES@0"]);
  });

  it("allow {nodeId} only in rules that cannot match a bootstrap server", () => {
    for (
      const selector of [
        "purpose:broker",
        "purpose:controller",
        "node:0-5",
        "node:1 & purpose:bootstrap",
      ]
    ) {
      expect(findCodes(`${selector} => :{nodeId}+1`)).toEqual([]);
    }
    for (const selector of ["*", ".svc", "purpose:bootstrap", "rack:r"]) {
      expect(findCodes(`${selector} => :{nodeId}+1`)).toEqual(["FIELD_NEEDS_NODE@0"]);
      expect(findCodes(`${selector} => {nodeId}.gw`)).toEqual(["FIELD_NEEDS_NODE@0"]);
    }
  });

  it("allow only IP addresses and ports in stage:address rules", () => {
    for (const target of ["10.0.0.1", "[::1]:+1", ":1", ":+1 | 10.0.0.1:{port}"]) {
      expect(findCodes(`10.0.0.1 & stage:address => ${target}`)).toEqual([]);
    }
    for (const target of ["gw", "{label}", "10.0.0.{nodeId}", ":1 | gw"]) {
      expect(findCodes(`10.0.0.1 & node:1 & stage:address => ${target}`)).toEqual([
        "ADDRESS_STAGE_TARGET@0",
      ]);
    }
    for (const selector of ["a", "a:1", ".svc", "*.svc"]) {
      expect(findCodes(`${selector} & stage:address => :1`)).toEqual(["ADDRESS_STAGE_NAME@0"]);
    }
  });
});

describe("RedirectRules.checkTransport", () => {
  function check(text: string, tls: boolean, tlsNames: boolean) {
    return parseRedirector(text).checkTransport({ tls, tlsNames });
  }

  for (
    const rule of [
      "b1 => gw",
      "b1 => b2",
      "b1 => gw tls=original",
      "b1 => {label}.gw",
      ".svc => gw.svc:{port}",
      "b1 => gw tls=b1",
      "b1 => gw tls=sni.example",
      "b1 => :1 tls=gw",
      ".svc => {host}:1 tls=gw",
      "b1 => :1 | gw",
      "10.0.0.1:1 => 10.0.0.2",
    ]
  ) {
    it(`rejects ${rule} if the transport cannot set TLS names`, () => {
      expect(check(`node:9 => keep\n${rule}`, true, false)).toEqual([{
        level: "error",
        code: "TLS_NAMES_UNSUPPORTED",
        setting: "broker.redirector",
        rule: 1,
        message:
          "this transport can verify only the host that it connects to; add tls=target to the rule",
      }]);
      expect(check(rule, true, true)).toEqual([]);
    });
  }

  for (
    const rule of [
      "b1 => gw tls=target",
      "b1 => {label}.gw tls=target",
      "b1 => :1",
      "* => {host}:1",
      "b1:1 => B1.:2",
      "10.0.0.1 => ::ffff:10.0.0.1",
      "b1 => gw tls=GW.",
      "b1 => :1 tls=b1",
      "* => keep",
      "* => reject",
      '* => reject "no"',
      "10.0.0.1 & stage:address => 10.0.0.2",
    ]
  ) {
    it(`accepts ${rule} even if the transport cannot set TLS names`, () => {
      expect(check(rule, true, false)).toEqual([]);
    });
  }

  it("warns about tls= if the security protocol is plaintext", () => {
    for (const tlsNames of [true, false]) {
      expect(check("b1 => gw; b2 => gw tls=target; b3 => gw tls=x", false, tlsNames)).toEqual(
        [1, 2].map((rule) => ({
          level: "warning",
          code: "IDENTITY_MISMATCH",
          setting: "broker.redirector",
          rule,
          message: expect.stringContaining("the security protocol does not use TLS"),
        })),
      );
    }
  });
});
