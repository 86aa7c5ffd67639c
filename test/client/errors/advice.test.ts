import { describe, expect, it } from "vitest";
import { type ClientError, connectBroker, connectCluster } from "kafka-wire";
import { findAdvice } from "../../../codec/client/errors/advice.ts";

describe("findAdvice()", () => {
  it("names kafka-wire check before the log of a broker that keeps closing connections", () => {
    for (const lastFailure of ["PEER_CLOSED", "PEER_RESET"] as const) {
      expect(findAdvice({ action: "call Metadata", reason: "CALL_TIMEOUT", lastFailure }))
        .toMatch(/^Run kafka-wire check .* its log/);
    }
  });

  it("gives the same advice for a DNS lookup that times out as for one that fails", () => {
    for (const isRedirected of [false, true]) {
      const details = { action: "connect", isRedirected };
      expect(findAdvice({ ...details, reason: "SETUP_TIMEOUT", code: "DNS" }))
        .toBe(findAdvice({ ...details, reason: "DNS_FAILED" }));
    }
  });
});

describe("The advice for an address that cannot be reached", () => {
  const CASES = [
    ["ENOTFOUND", "B1.test", undefined, /add a redirect rule/],
    ["ENOTFOUND", "B1.test", "b1.test => b1.test", /add a redirect rule/],
    ["EHOSTUNREACH", "b1.test", "other.test => b2.test", /add a redirect rule/],
    ["EHOSTUNREACH", "10.0.0.1", "10.0.0.0/8 & stage:address => keep", /add a redirect rule/],
    ["ENOTFOUND", "b1.test", "b1.test => b2.test", /^Check the redirect rule/],
    ["EHOSTUNREACH", "b1.test", "b1.test => b1.test:9093", /^Check the redirect rule/],
    [
      "EHOSTUNREACH",
      "10.0.0.1",
      "10.0.0.1 & stage:address => 10.0.0.2",
      /^Check the redirect rule/,
    ],
  ] as const;
  for (const [code, host, redirector, advice] of CASES) {
    it(`after ${code} for ${host} with the rules ${redirector} is ${advice}`, async () => {
      const options = { redirector, dialer: () => Promise.reject({ code }) };
      const getAdvice = (error: ClientError) => error.advice;
      expect(await connectBroker({ ...options, host, port: 9092 }).catch(getAdvice)).toMatch(
        advice,
      );
      expect(
        await connectCluster({ ...options, bootstrapServers: `${host}:9092` }).catch(getAdvice),
      )
        .toMatch(advice);
    });
  }
});
