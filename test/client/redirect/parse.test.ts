import { describe, expect, it } from "vitest";
import { parseRedirector, type RedirectRule } from "kafka-wire";
import { findIssues } from "./inputs.ts";

const WARNING_CODES = ["CIDR_HOST_BITS", "DUPLICATE_CANDIDATE", "COLLAPSE", "IDENTITY_MISMATCH"];

function parseRules(value: Parameters<typeof parseRedirector>[0]): readonly RedirectRule[] {
  return parseRedirector(value).rules;
}

/** Matches an issue of the first rule whose message contains `text`. */
function anIssue(code: string, text: string, column?: number): object {
  const level = WARNING_CODES.includes(code) ? "warning" : "error";
  const message = expect.stringContaining(text);
  return { level, code, setting: "broker.redirector", rule: 0, ...column && { column }, message };
}

describe("parseRedirector", () => {
  const forms: [text: string, rule: RedirectRule][] = [
    ["b1.internal:9092 => 127.0.0.1:19092", {
      match: { exact: "b1.internal:9092" },
      to: "127.0.0.1:19092",
    }],
    ["[fd00::1]:9092 => [::1]:19092", { match: { exact: "[fd00::1]:9092" }, to: "[::1]:19092" }],
    ["b1.internal => 127.0.0.1", { match: { host: "b1.internal" }, to: "127.0.0.1" }],
    ["fd00::1 => ::1", { match: { host: "fd00::1" }, to: "::1" }],
    [".svc.cluster.local => {label}.example.com", {
      match: { suffix: ".svc.cluster.local" },
      to: "{label}.example.com",
    }],
    ["kafka-*.kafka.svc => :+1", { match: { glob: "kafka-*.kafka.svc" }, to: ":+1" }],
    ["10.0.0.0/8 => :-1", { match: { cidr: "10.0.0.0/8" }, to: ":-1" }],
    ["fd00::/8 => :19092", { match: { cidr: "fd00::/8" }, to: ":19092" }],
    ["node:1-3 => {host}:{port}", { match: { node: "1-3" }, to: "{host}:{port}" }],
    ["rack:us-east-1a => gw:{port}", { match: { rack: "us-east-1a" }, to: "gw:{port}" }],
    ["pod:canary-broker => canary-gw:{port}", {
      match: { pod: "canary-broker" },
      to: "canary-gw:{port}",
    }],
    ["purpose:bootstrap => keep", { match: { purpose: "bootstrap" }, to: "keep" }],
    ["* => reject", { match: { all: true }, to: { reject: "" } }],
    ['* => reject "a; # \\"b\\" \\\\ => & |"', {
      match: { all: true },
      to: { reject: 'a; # "b" \\ => & |' },
    }],
    ["10.0.0.0/8 & stage:address => 192.168.0.1:+1 | :+2", {
      match: { cidr: "10.0.0.0/8", stage: "address" },
      to: ["192.168.0.1:+1", ":+2"],
    }],
    ["  .svc&node:1,2&purpose:broker=>a:{nodeId}|b:{nodeId} tls=target  ", {
      match: { suffix: ".svc", node: "1,2", purpose: "broker" },
      to: ["a:{nodeId}", "b:{nodeId}"],
      tls: "target",
    }],
    [".svc => {label}.x tls=original", {
      match: { suffix: ".svc" },
      to: "{label}.x",
      tls: "original",
    }],
    [".svc => {label}.x tls=gw.example.com", {
      match: { suffix: ".svc" },
      to: "{label}.x",
      tls: { serverName: "gw.example.com", verifyName: "gw.example.com" },
    }],
  ];
  for (const [text, rule] of forms) {
    it(`parses ${text.trim()} `, () => {
      expect(parseRules(text)).toEqual([rule]);
    });
  }

  it("splits rules at line breaks and semicolons, and ignores comments", () => {
    expect(
      parseRules(
        '# all\n\na => x; b => y # two\r\n;; c => reject "#;" ; # no => rule; none\n d=>z#',
      ),
    ).toEqual([
      { match: { host: "a" }, to: "x" },
      { match: { host: "b" }, to: "y" },
      { match: { host: "c" }, to: { reject: "#;" } },
      { match: { host: "d" }, to: "z" },
    ]);
    for (const empty of ["", " \n ; # nothing", {}, null as unknown as string]) {
      expect(parseRules(empty)).toEqual([]);
    }
  });

  it("parses a map from hosts and addresses to targets", () => {
    expect(
      parseRules({
        "b1:9092": "x:1 | y:2 tls=target",
        "[::1]:9092": "keep",
        b2: 'reject "no"',
        "::1": ":1",
      }),
    ).toEqual([
      { match: { exact: "b1:9092" }, to: ["x:1", "y:2"], tls: "target" },
      { match: { exact: "[::1]:9092" }, to: "keep" },
      { match: { host: "b2" }, to: { reject: "no" } },
      { match: { host: "::1" }, to: ":1" },
    ]);
    expect(findIssues({ ".svc": "x:{port}", "*": "keep", "b1 & b2": "keep" })).toMatchObject([
      { rule: 0, column: 1, code: "BAD_HOST" },
      { rule: 1, column: 1, code: "BAD_HOST" },
      { rule: 2, column: 1, code: "BAD_HOST" },
    ]);
  });

  it("reports the issues of all rules at once, ordered by rule and column", () => {
    const text = [
      "a:0 & 10.1.0.0/8 => x:0 | x:{foo}",
      "b => keep",
      "b:9092 => c..d | 1.2 tls=-?",
      "b:9092 => :+1",
    ].join("\n");
    expect(findIssues(text).map(({ rule, column, level, code }) => [rule, column, level, code]))
      .toEqual([
        [0, 3, "error", "BAD_PORT"],
        [0, 7, "warning", "CIDR_HOST_BITS"],
        [0, 23, "error", "BAD_PORT"],
        [0, 29, "error", "UNKNOWN_FIELD"],
        [2, 11, "error", "BAD_HOST"],
        [2, 18, "error", "BAD_IPV4"],
        [2, 22, "error", "BAD_TLS_NAME"],
        [3, 1, "warning", "SHADOWED"],
      ]);
  });

  it("orders the issues of different checks by column", () => {
    const warnings = findIssues("* => keep\n10.1.0.0/8 & purpose:broker => gw:1");
    expect(warnings.map(({ rule, column, code }) => [rule, column, code])).toEqual([
      [1, 1, "CIDR_HOST_BITS"],
      [1, 1, "SHADOWED"],
      [1, 32, "COLLAPSE"],
      [1, 32, "IDENTITY_MISMATCH"],
    ]);
    const errors = findIssues("stage:address & .svc => gw.x | :0");
    expect(errors.map(({ column, code }) => [column, code])).toEqual([
      [7, "ADDRESS_STAGE_NAME"],
      [25, "ADDRESS_STAGE_TARGET"],
      [25, "COLLAPSE"],
      [33, "BAD_PORT"],
    ]);
  });

  it("leaves the credentials of a pasted URL out of its issues", () => {
    for (
      const rule of ["* => alice:secret@b1", "* => ssl://alice:secret@b1:9092", "a:secret@b1 => b2"]
    ) {
      expect(() => parseRedirector(rule)).toThrow(/^(?!.*secret).*…@b1/s);
    }
  });

  it("accepts a Map like a plain object", () => {
    const map = { b1: "gw:9092", b2: "gw:9093" };
    expect(parseRules(new Map(Object.entries(map)) as never)).toEqual(parseRules(map));
  });

  it("rejects a map whose values are not strings", () => {
    for (const to of [9092, null, ["a"]]) {
      expect(findIssues({ b1: to })).toEqual([anIssue("RULE_SYNTAX", "use strings")]);
    }
  });

  it("explains that a Java class name is not a rule", () => {
    expect(() => parseRedirector("com.example.MyRedirector")).toThrow(
      'Invalid broker.redirector rule 0, column 1: "com.example.MyRedirector" has no "=>"; ' +
        'write a rule as "selector => target" (Java class names are not supported)',
    );
  });

  it("rejects a function or a number in place of rules", () => {
    expect(findIssues(() => null)).toEqual([anIssue("RULE_SYNTAX", "or a map, not a function")]);
    expect(findIssues(7)).toEqual([anIssue("RULE_SYNTAX", "or a map, not 7")]);
  });

  it("accepts a port offset of 65535, which is valid for node 0", () => {
    expect(parseRules("node:0 => gw:{nodeId}+65535")).toHaveLength(1);
  });

  it("rejects words such as off as TLS names, but not hosts that contain them", () => {
    for (const word of ["OFF", "false", "None", "no"]) {
      expect(() => parseRedirector(`a => b tls=${word}`)).toThrow("cannot turn off TLS");
    }
    expect(parseRules("a => b tls=office.example.no")).toHaveLength(1);
  });

  it("reports the column of a candidate that follows an invalid one", () => {
    expect(findIssues("a => :0 | b | b")).toMatchObject([
      { code: "BAD_PORT", column: 7 },
      { code: "DUPLICATE_CANDIDATE", column: 15 },
    ]);
  });

  const seventeenPorts = Array.from({ length: 17 }, (_, i) => `:${i + 1}`).join("|");
  const textIssues: { [code: string]: [rule: string, column: number, message: string][] } = {
    RULE_SYNTAX: [
      ["b1", 1, '"b1" has no "=>"'],
      ["b1 = > b2", 1, '"b1 = > b2" has no "=>"'],
      ["node:1 & node:2 => b", 10, `"node:2" is the rule's second node selector`],
      ["purpose:admin => b:{port}", 9, '"admin" is not a purpose; use one of bootstrap, broker'],
      ["stage:dns => b:{port}", 7, '"dns" is not a stage; use one of name, address'],
      ["rack: => b:{port}", 6, "the rack is empty"],
      ["a => b | keep", 10, '"keep" is not an address'],
      ["a => reject no", 6, '"reject no" is not an address'],
      ['a => reject "no', 6, '"reject \\"no" is not an address'],
      ["a => keep tls=target", 11, "tls has no effect"],
      ["10.0.0.1 & stage:address => :+1 tls=target", 33, "tls has no effect"],
    ],
    EMPTY_HOST: [
      [" => b", 1, "the host is empty"],
      ["node:1 & => b", 10, "the host is empty"],
      [":9092 => b", 1, "the host is empty"],
      ["a => ", 5, "the host is empty"],
      ["a => b | ", 9, "the host is empty"],
    ],
    BAD_HOST: [
      ["a..b => b", 1, '"a..b" is not a valid host; use a DNS name or an IP address'],
      ["a => b c", 6, '"b c" is not a valid host'],
      ["a => b => c", 6, '"b => c" is not a valid host'],
      ["a => host:::9092", 6, '"host:::9092" is not a valid host'],
      ["a => {label}..x", 6, '"{label}..x" is not a valid host'],
      ["a => {label", 6, '"{label" is not a valid host'],
      ["a => {{label}}", 6, '"{{label}}" is not a valid host'],
      [".a..b => :1", 1, '"a..b" is not a valid host'],
      ["*..b => :1", 1, '"*..b" is not a valid host'],
      ["a**.b => :1", 1, '"a**.b" is not a valid pattern'],
      ["***.b => :1", 1, '"***.b" is not a valid pattern'],
      ["*.é => :1", 1, '"*.é" is not a valid pattern'],
      ["10.0.*.* => :1", 1, '"10.0.*.*" cannot match IP addresses; use a CIDR block'],
    ],
    BAD_IPV4: [
      ["10.* => :1", 1, '"10.*" is not a valid IPv4 address'],
      ["010.0.0.1 => b", 1, '"010.0.0.1" is not a valid IPv4 address'],
      [".0.1 => :1", 1, '"0.1" is not a valid IPv4 address'],
      ["a => 127.1:{port}", 6, '"127.1" is not a valid IPv4 address'],
      ["10.0.0/8 => :1", 1, '"10.0.0" is not a valid IPv4 address'],
    ],
    BAD_PORT: [
      ["a:65536 => b", 3, '"65536" is not a valid port; use a number from 1 to 65535'],
      ["a: => b", 3, '"" is not a valid port'],
      ["a:09092 => b", 3, '"09092" is not a valid port'],
      ["[::1]:x => b", 7, '"x" is not a valid port'],
      ["a => b:0", 8, '"0" is not a valid port'],
      ["a => b:", 8, '"" is not a valid port'],
      ["a => b:{host}", 8, '"{host}" is not a valid port'],
      ["a => b:+123456", 8, '"+123456" is not a valid port'],
      ["a => b:+65536", 8, "the port offset +65536 is too large"],
      ["a => b:+1+1", 8, '"+1+1" is not a valid port'],
      ["a => :+", 7, '"+" is not a valid port'],
    ],
    BAD_CIDR: [
      "10.0.0.0/33",
      "fd00::/129",
      "::ffff:10.0.0.0/95",
      "10.0.0.0/",
      "10.0.0.0/-1",
      "a.b/8",
    ]
      .map((block) => [`${block} => :1`, 1, `"${block}" is not a valid CIDR block`]),
    BAD_RANGE: ["3-1", "1,,", "-1", "x"]
      .map((ids) => [`node:${ids} => :1`, 6, `"${ids}" is not a valid list of node IDs`]),
    BAD_TLS_NAME: [
      ["a => b tls=off", 8, 'a rule cannot turn off TLS verification with "off"'],
      ["a => b tls=", 8, '"" is not a valid TLS name'],
      ["a => b tls=none!", 8, '"none!" is not a valid TLS name'],
    ],
    UNKNOWN_FIELD: [
      ["a => b.{node}.c", 8, '"{node}" is not a placeholder; use one of {host}, {label}'],
      ["a => b:{NodeId}+1", 8, '"{NodeId}" is not a placeholder'],
      ["a => {constructor}", 6, '"{constructor}" is not a placeholder'],
    ],
    FIELD_NEEDS_NODE: [
      ["* => b:{nodeId}+1", 8, "bootstrap servers, which have no {nodeId}"],
      ["purpose:bootstrap => b-{nodeId}", 24, "bootstrap servers, which have no {nodeId}"],
    ],
    TOO_MANY_CANDIDATES: [[`a => ${seventeenPorts}`, 61, "has 17 candidates; use at most 16"]],
    DUPLICATE_CANDIDATE: [["a => B:1 | b:1", 12, 'the candidate "b:1" is listed twice']],
    CIDR_HOST_BITS: [
      ["10.1.2.3/8 => :1", 1, '"10.1.2.3/8" has bits set after the prefix'],
      ["fd00::1/64 => :1", 1, '"fd00::1/64" has bits set after the prefix'],
    ],
    COLLAPSE: [["* => gw:9092", 6, 'every broker that matches is redirected to "gw:9092"']],
    IDENTITY_MISMATCH: [["10.9.8.7:9092 => gw:1", 18, "would verify the advertised IP address"]],
    ADDRESS_STAGE_NAME: [[".svc & stage:address => 10.0.0.1:{port}", 14, "match a host name"]],
    ADDRESS_STAGE_TARGET: [
      ["10.0.0.0/8 & stage:address => b:{port}", 31, 'cannot redirect to "b:{port}"'],
      ["10.0.0.0/8 & stage:address => {host}:1", 31, 'cannot redirect to "{host}:1"'],
    ],
  };
  for (const [code, cases] of Object.entries(textIssues)) {
    for (const [rule, column, message] of cases) {
      it(`reports ${code} at column ${column} of ${rule}`, () => {
        expect(findIssues(rule)).toEqual([anIssue(code, message, column)]);
      });
    }
  }
});
