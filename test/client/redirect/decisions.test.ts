import { describe, expect, it } from "vitest";
import { ConnectionHarness, dial } from "../../support/connection_harness.ts";

/** Starts a TLS connection to `B1.Internal.:9092`, whose redirector function returns a decision. */
function connect(decision: unknown): ConnectionHarness {
  return dial(
    new ConnectionHarness({ host: "B1.Internal.", tls: true, redirector: () => decision as never }),
  );
}

describe("The decision of a redirector function", () => {
  const to = (target: object) => ({ type: "to", ...target });
  const list = (candidates: unknown) => ({ type: "candidates", candidates });
  const gateway = (tls: unknown) => to({ host: "Gw.example.", tls });
  const ADVERTISED = "b1.internal";

  const valid: [
    decision: unknown,
    dialled: string,
    serverName?: string | null,
    verifyName?: string,
  ][] = [
    [null, "B1.Internal.:9092"],
    [undefined, "B1.Internal.:9092"],
    [{ type: "keep" }, "B1.Internal.:9092"],
    [to({ host: null, port: undefined, tls: null }), "B1.Internal.:9092"],
    [{ host: "gw.example", port: 19092 }, "gw.example:19092"],
    [{ host: "gw.example", nodeId: 1 }, "gw.example:9092"],
    [to({ port: 19092 }), "B1.Internal.:19092"],
    [to({ host: "127.0.0.1" }), "127.0.0.1:9092"],
    [to({ host: "bücher.example.", port: 1 }), "xn--bcher-kva.example.:1"],
    [list(Array.from({ length: 16 }, (_, i) => ({ port: i + 1 }))), "B1.Internal.:1"],
    [to({ host: "[::1]", tls: "target" }), "::1:9092", null, "::1"],
    [gateway("original"), "Gw.example.:9092"],
    [gateway("target"), "Gw.example.:9092", "gw.example", "gw.example"],
    [gateway({ serverName: "Sni.Example." }), "Gw.example.:9092", "sni.example"],
    [gateway({ verifyName: "é.example" }), "Gw.example.:9092", ADVERTISED, "xn--9ca.example"],
    [gateway({ serverName: "10.0.0.1", verifyName: "[::1%2]" }), "Gw.example.:9092", null, "::1"],
    [gateway({ verify: false, rejectUnauthorized: false }), "Gw.example.:9092"],
  ];
  for (const [decision, dialled, serverName = ADVERTISED, verifyName = ADVERTISED] of valid) {
    it(`${JSON.stringify(decision)?.slice(0, 100)} sets the address and the TLS names`, () => {
      const conn = connect(decision);
      const { host, port } = conn.last("open");
      expect(`${host}:${port}`).toBe(dialled);
      expect(conn.opened()[0])
        .toEqual({ type: "secure", attempt: 1, seq: expect.any(Number), serverName, verifyName });
    });
  }

  it("is reported as keep if there is none, and may reject without a message", () => {
    expect(connect(null).last("redirectDecided").decision).toEqual({ type: "keep" });
    const { reason, detail } = connect({ type: "reject" }).last("disconnected");
    expect([reason, /undefined/.test(detail.message)]).toEqual(["REDIRECT_REJECTED", false]);
  });

  const throwing = {
    get type() {
      throw new Error("no");
    },
  };
  const invalid: [code: string, detail: string, ...decisions: unknown[]][] = [
    ["BAD_DECISION", "the decision's type is undefined", "keep", 7, {}, []],
    [
      "BAD_DECISION",
      "return { host, port }",
      { hostname: "gw", port: 1 },
      { host: undefined, port: 1 },
    ],
    [
      "BAD_DECISION",
      `the decision's type is "dial"`,
      { type: "dial", host: "gw" },
      { type: "dial", dial: [{}] },
    ],
    ["BAD_DECISION", 'or an object of type "keep"', { type: "toString" }, { type: Symbol() }],
    ["BAD_DECISION", "reading the decision threw an error", throwing],
    ["BAD_DECISION", "the decision has no candidates", list(undefined), list([])],
    ["TOO_MANY", "the decision has 17 candidates", list(new Array(17).fill({}))],
    ["BAD_DECISION", "must be an object", list([{}, null]), list(["b1:9092"]), list(new Array(1))],
    ["BAD_DECISION", "a host must be a string", to({ host: 7 }), to({ tls: { verifyName: null } })],
    ["BAD_HOST", "the host is empty", to({ host: "" }), to({ tls: { serverName: "" } })],
    ["BAD_HOST", '"b1:9092" is not a valid host', to({ host: "b1:9092" })],
    ["BAD_HOST", '"a\\u0000b" is not a valid host', to({ host: "a\0b" })],
    ["BAD_HOST", 'aaa…" is not a valid host', to({ host: "a".repeat(65_536) })],
    ["BAD_IPV4", '"127.1" is not a valid', to({ host: "127.1" }), gateway({ verifyName: "127.1" })],
    ["PORT_RANGE", "cannot redirect to port 0", to({ port: 0 }), list([{}, { port: 0 }])],
    [
      "PORT_RANGE",
      "the port must be a number from 1 to 65535",
      ...[65_536, NaN, 90.92, "9093", 9093n].map((port) => to({ port })),
    ],
    ["BAD_DECISION", 'tls must be "original", "target" or', gateway("none"), gateway(false)],
  ];
  for (const [code, text, ...decisions] of invalid) {
    it(`ends the attempt with ${code} and the text: ${text}`, () => {
      const detail = { code, message: expect.stringContaining(text) };
      for (const decision of decisions) {
        expect(connect(decision).last("disconnected"))
          .toMatchObject({ reason: "REDIRECT_INVALID", phase: "redirect", detail });
      }
    });
  }
});
