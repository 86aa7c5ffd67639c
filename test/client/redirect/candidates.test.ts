import { describe, expect, it } from "vitest";
import { resolveDecision } from "../../../codec/client/redirect/candidates.ts";

const input = { host: "B1.Internal.", port: 9092 };
const kept = {
  host: "B1.Internal.",
  port: 9092,
  isIpAddress: false,
  serverName: "b1.internal",
  verifyName: "b1.internal",
};

function dial(...targets: object[]) {
  return { type: "dial", targets };
}

describe("resolveDecision", () => {
  for (const decision of [null, undefined, { type: "keep" }, { type: "to" }]) {
    it(`keeps the advertised address for ${JSON.stringify(decision)}`, () => {
      expect(resolveDecision(decision, input)).toEqual(dial(kept));
    });
  }

  it("takes an omitted host or port from the advertised address", () => {
    expect(resolveDecision({ type: "to", port: 19092 }, input))
      .toEqual(dial({ ...kept, port: 19092 }));
    expect(resolveDecision({ type: "to", host: "127.0.0.1" }, input))
      .toEqual(dial({ ...kept, host: "127.0.0.1", isIpAddress: true }));
    expect(resolveDecision({ type: "to", host: null, port: undefined, tls: null }, input))
      .toEqual(dial(kept));
  });

  for (
    const [host, dialled, isIpAddress, serverName, verifyName] of [
      ["Gw.Example.com.", "Gw.Example.com.", false, "gw.example.com", "gw.example.com"],
      ["bücher.example", "bücher.example", false, "xn--bcher-kva.example", "xn--bcher-kva.example"],
      ["10.9.8.7", "10.9.8.7", true, null, "10.9.8.7"],
      ["::ffff:10.9.8.7", "::ffff:10.9.8.7", true, null, "10.9.8.7"],
      ["[FE80::1%eth0]", "FE80::1%eth0", true, null, "fe80::1"],
      ["010.0.0.1", "010.0.0.1", false, null, "010.0.0.1"],
      ["10.0.0.1.", "10.0.0.1.", false, null, "10.0.0.1"],
      ["my host.", "my host.", false, "my host", "my host"],
      ["", "", false, null, ""],
    ] as const
  ) {
    it(`accepts the advertised host ${JSON.stringify(host)} without validating it`, () => {
      const target = { host: dialled, port: 9092, isIpAddress, serverName, verifyName };
      expect(resolveDecision(null, { host, port: 9092 })).toEqual(dial(target));
    });
  }

  it("accepts an advertised port that is out of range", () => {
    for (const port of [-1, 0, 70_000]) {
      expect(resolveDecision(null, { ...input, port })).toMatchObject({ targets: [{ port }] });
    }
  });

  for (
    const [host, dialled, isIpAddress] of [
      ["Gw.Example.com.", "Gw.Example.com.", false],
      ["bücher.example.", "xn--bcher-kva.example.", false],
      ["[::1]", "::1", true],
      ["fe80::1%eth0", "fe80::1%eth0", true],
      ["10.0.0.1", "10.0.0.1", true],
    ] as const
  ) {
    it(`connects to ${host} but keeps the advertised name for TLS`, () => {
      expect(resolveDecision({ type: "to", host, port: 1 }, input))
        .toEqual(dial({ ...kept, host: dialled, port: 1, isIpAddress }));
    });
  }

  for (
    const [tls, serverName, verifyName] of [
      ["original", "b1.internal", "b1.internal"],
      ["target", "gw.example.com", "gw.example.com"],
      [
        { serverName: "Sni.Example.", verifyName: "bücher.example" },
        "sni.example",
        "xn--bcher-kva.example",
      ],
      [{ serverName: "sni.example" }, "sni.example", "b1.internal"],
      [{ verifyName: "10.0.0.1" }, "b1.internal", "10.0.0.1"],
      [{ serverName: "10.0.0.1", verifyName: "[::1%2]" }, null, "::1"],
      [{}, "b1.internal", "b1.internal"],
    ] as const
  ) {
    it(`sets the SNI and certificate names from tls: ${JSON.stringify(tls)}`, () => {
      expect(resolveDecision({ type: "to", host: "Gw.example.com.", tls }, input)).toEqual(
        dial({ host: "Gw.example.com.", port: 9092, isIpAddress: false, serverName, verifyName }),
      );
    });
  }

  it("sends no SNI if tls is target and the target is an IP address", () => {
    expect(resolveDecision({ type: "to", host: "::1", tls: "target" }, input)).toEqual(
      dial({ host: "::1", port: 9092, isIpAddress: true, serverName: null, verifyName: "::1" }),
    );
  });

  it("returns 16 candidates in their order", () => {
    const candidates = Array.from({ length: 16 }, (_, i) => ({ port: i + 1 }));
    expect(resolveDecision({ type: "candidates", candidates }, input))
      .toEqual(dial(...candidates.map(({ port }) => ({ ...kept, port }))));
  });

  it("returns no targets for a rejection", () => {
    expect(resolveDecision({ type: "reject", message: "no" }, input)).toEqual(
      { type: "reject", message: "no" },
    );
    expect(resolveDecision({ type: "reject" }, input)).toEqual({ type: "reject", message: "" });
  });

  const throwing = {
    get type() {
      throw new Error("no");
    },
  };
  const to = (target: object) => ({ type: "to", ...target });
  const list = (candidates: unknown) => ({ type: "candidates", candidates });
  const invalid: [code: string, detail: string, ...decisions: unknown[]][] = [
    ["BAD_DECISION", "the decision's type is undefined", "keep", 7, {}, []],
    ["BAD_DECISION", `the decision's type is "dial"`, { type: "dial", dial: [{}] }],
    ["BAD_DECISION", 'type "keep", "to", "candidates" or "reject"', { type: "toString" }, {
      type: "__proto__",
    }, { type: Symbol("keep") }],
    ["BAD_DECISION", "reading the decision threw an error", throwing],
    ["BAD_DECISION", "the decision has no candidates", list(undefined), list([])],
    ["TOO_MANY", "the decision has 17 candidates", list(new Array(17).fill({}))],
    [
      "BAD_DECISION",
      "a candidate must be an object",
      list([{}, null]),
      list(["b1:9092"]),
      list(new Array(1)),
    ],
    ["BAD_DECISION", "a host must be a string", to({ host: 7 }), to({ tls: { verifyName: null } })],
    ["BAD_HOST", "the host is empty", to({ host: "" }), to({ tls: { serverName: "" } })],
    ["BAD_HOST", '"b1:9092" is not a valid host', to({ host: "b1:9092" })],
    ["BAD_HOST", '"a\\u0000b" is not a valid host', to({ host: "a\0b" })],
    ["BAD_HOST", 'aaa…" is not a valid host', to({ host: "a".repeat(65_536) })],
    [
      "BAD_IPV4",
      '"127.1" is not a valid IPv4 address',
      to({ host: "127.1" }),
      to({ tls: { verifyName: "127.1" } }),
    ],
    ["PORT_RANGE", "cannot redirect to port 0", to({ port: 0 }), list([{}, { port: 0 }])],
    [
      "PORT_RANGE",
      "the port must be a number from 1 to 65535",
      ...[65_536, NaN, 90.92, "9093", 9093n].map((port) => to({ port })),
    ],
    [
      "BAD_DECISION",
      'tls must be "original", "target" or',
      to({ tls: "none" }),
      to({ tls: false }),
    ],
  ];
  for (const [code, detail, ...decisions] of invalid) {
    it(`reports ${code} with the text: ${detail}`, () => {
      const expected = { type: "invalid", code, detail: expect.stringContaining(detail) };
      for (const decision of decisions) expect(resolveDecision(decision, input)).toEqual(expected);
    });
  }

  it("does not modify its arguments", () => {
    const decision = Object.freeze(list(Object.freeze([Object.freeze({ port: 1 })])));
    expect(resolveDecision(decision, Object.freeze({ ...input })))
      .toEqual(dial({ ...kept, port: 1 }));
  });

  it("ignores properties that try to turn off certificate verification", () => {
    for (const tls of [{ verify: false }, { rejectUnauthorized: false }]) {
      expect(resolveDecision(to({ host: "gw", tls }), input))
        .toEqual(dial({ ...kept, host: "gw" }));
    }
  });
});
