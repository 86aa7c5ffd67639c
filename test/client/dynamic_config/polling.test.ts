import { describe, expect, it } from "vitest";
import { stateKey } from "../../support/machine_state.ts";
import {
  applied,
  GATE_OPENED,
  Harness,
  ignored,
  LOCKED,
  MANAGED,
  REJOIN,
  SESSION,
  startActive,
  startProbing,
  STATIC,
  times,
} from "./harness.ts";

const DESCRIBE = { type: "describe", resourceType: 9, resourceName: "shop", keys: null };
const OFF = { type: "enable", enabled: false } as const;
const ON = { type: "enable", enabled: true } as const;

function opened(reason: string): object {
  return { type: "gateOpened", reason };
}

function disabled(reason: string): object {
  return { type: "disabled", reason };
}

function errorWarning(errorCode: number): object {
  return {
    type: "warning",
    code: "DESCRIBE_ERROR",
    detail: `DescribeConfigs failed with error code ${errorCode}`,
  };
}

describe("DynamicConfig polling", () => {
  it("sends the first request when a node is ready", () => {
    const harness = new Harness();
    expect(harness.start("producer")).toEqual([]);
    expect(harness.machine.deadlineMs).toBeUndefined();
    expect(harness.send({ type: "nodeReady" }, 700)).toEqual([DESCRIBE]);
  });
  it("sends the first request on start if a node is already ready", () => {
    const harness = new Harness();
    expect(harness.send({ type: "nodeReady" })).toEqual([]);
    expect(harness.start("producer")).toEqual([DESCRIBE]);
  });
  it("sends the next request about metadata.max.age.ms after a response", () => {
    const harness = startActive("producer");
    harness.tickAtDeadline();
    harness.now += 5_000;
    harness.respond({});
    const waitMs = harness.machine.deadlineMs! - harness.now;
    expect(waitMs).toBeGreaterThanOrEqual(270_000);
    expect(waitMs).toBeLessThan(330_000);
    expect(harness.tickAtDeadline()).toEqual([DESCRIBE]);
  });
  it("has at most one request in flight", () => {
    const harness = startProbing("producer");
    expect(harness.machine.deadlineMs).toBeUndefined();
    for (let i = 0; i < 3; i++) expect(harness.send({ type: "nodeReady" })).toEqual([]);
    expect(harness.tickAt(10_000_000)).toEqual([]);
    harness.respond({});
    expect(harness.send({ type: "nodeReady" })).toEqual([]);
    expect(harness.emitted("describe")).toHaveLength(1);
  });
  it("ignores a response or failure when no request is in flight", () => {
    const harness = startActive("producer");
    const before = stateKey(harness.machine);
    expect(harness.respond({ acks: 0 })).toEqual([]);
    expect(harness.respondError(42)).toEqual([]);
    expect(harness.failRequest()).toEqual([]);
    expect(stateKey(harness.machine)).toEqual(before);
  });
  it("uses the configured resource type", () => {
    const harness = startProbing("producer", STATIC, { resourceType: 77 });
    expect(harness.emitted("describe")).toEqual([{ ...DESCRIBE, seq: 0, resourceType: 77 }]);
    expect(harness.respond({ acks: "all" })).toEqual([applied(["acks", 1, -1, "client"])]);
  });
});

describe("DynamicConfig after a failed request", () => {
  it("backs off exponentially up to the maximum, and resets the backoff after a response", () => {
    const harness = startProbing("producer");
    const waits: number[] = [];
    for (let i = 0; i < 8; i++) {
      harness.failRequest();
      waits.push(harness.machine.deadlineMs! - harness.now);
      harness.tickAtDeadline();
    }
    [100, 200, 400, 800, 1_000, 1_000, 1_000, 1_000].forEach((about, i) => {
      expect(waits[i]).toBeGreaterThanOrEqual(0.8 * about);
      expect(waits[i]).toBeLessThanOrEqual(Math.min(1.2 * about, 1_000));
    });
    harness.respondError(31);
    harness.tickAtDeadline();
    harness.failRequest();
    expect(harness.machine.deadlineMs! - harness.now).toBeLessThanOrEqual(120);
  });
  it("does not end the backoff early on nodeReady", () => {
    const harness = startProbing("producer");
    harness.failRequest();
    expect(harness.send({ type: "nodeReady" })).toEqual([]);
  });
  it("keeps the current values and retries", () => {
    const harness = startActive("producer", { acks: 0 });
    harness.tickAtDeadline();
    expect(harness.failRequest()).toEqual([]);
    expect(harness.effective).toEqual({ acks: 0 });
    expect(harness.machine.deadlineMs! - harness.now).toBeLessThanOrEqual(120);
  });
  it("waits 1 ms between requests if the backoff and polling interval are 0", () => {
    const harness = startProbing("producer", STATIC, {
      retryBackoffMs: 0,
      retryBackoffMaxMs: 0,
      metadataMaxAgeMs: 0,
    });
    for (let i = 0; i < 5; i++) {
      harness.failRequest();
      expect(harness.machine.deadlineMs).toBe(harness.now + 1);
      expect(harness.tickAtDeadline()).toEqual([DESCRIBE]);
      harness.respond({});
      expect(harness.machine.deadlineMs).toBe(harness.now + 1);
      expect(harness.tickAtDeadline()).toEqual([DESCRIBE]);
    }
  });
});

describe("DynamicConfig with a broker that lacks KIP-649", () => {
  for (
    const [errorCode, reason] of [[42, "invalid-request"], [35, "unsupported-version"]] as const
  ) {
    it(`stops polling after error ${errorCode}`, () => {
      const harness = startProbing("producer");
      expect(harness.respondError(errorCode)).toEqual([disabled(reason)]);
      expect(harness.state).toBe("disabled");
      expect(harness.machine.deadlineMs).toBeUndefined();
      expect(harness.send({ type: "nodeReady" })).toEqual([]);
      expect(harness.send(ON)).toEqual([]);
      expect(harness.tickAt(10_000_000)).toEqual([]);
    });
  }
  for (const changed of [{ resourceType: 16 }, { resourceName: "x" }, { resourceName: "" }]) {
    it(`stops polling after a successful response for ${JSON.stringify(changed)}`, () => {
      const harness = startProbing("producer");
      const entries = [{ name: "acks", value: "0", isSensitive: false, source: 7 }];
      expect(harness.send(harness.createReport({ ...changed, entries })))
        .toEqual([disabled("other-resource")]);
      expect(harness.effective).toEqual({ acks: 1 });
    });
  }
  it("does not compare the resource of an error response", () => {
    const harness = startProbing("producer");
    expect(harness.send(harness.createReport({ errorCode: 31, resourceType: 0, resourceName: "" })))
      .toEqual([errorWarning(31)]);
  });
  it("tries again after a rebootstrap", () => {
    const harness = startProbing("producer");
    harness.respondError(42);
    expect(harness.send({ type: "rebootstrapped" })).toEqual([DESCRIBE]);
    expect(harness.respond({ acks: "all" })).toEqual([applied(["acks", 1, -1, "client"])]);
    expect(harness.state).toBe("active");
  });
  it("warns only if enabled is true and no request has succeeded", () => {
    const warning = {
      type: "warning",
      code: "UNSUPPORTED",
      detail: "The broker does not support dynamic client configuration",
    };
    expect(startProbing("producer", STATIC, { enabled: "auto" }).respondError(42))
      .toEqual([disabled("invalid-request")]);
    expect(startProbing("producer", STATIC, { enabled: true }).respondError(42))
      .toEqual([warning, disabled("invalid-request")]);
    const later = startActive("producer", {}, STATIC, { enabled: true });
    later.tickAtDeadline();
    expect(later.respondError(42)).toEqual([disabled("invalid-request")]);
  });
  it("keeps the values applied earlier until it is switched off", () => {
    const harness = startActive("consumer", times(10_000));
    harness.tickAtDeadline();
    expect(harness.respondError(35)).toEqual([disabled("unsupported-version")]);
    expect(harness.effective).toEqual(times(10_000, 3_000));
    expect(harness.send({ type: "rebootstrapped" })).toEqual([DESCRIBE]);
    expect(harness.respondError(42)).toEqual([disabled("invalid-request")]);
    expect(harness.effective).toEqual(times(10_000, 3_000));
    expect(harness.send(OFF)).toEqual([{ type: "reverted", keys: [SESSION] }, REJOIN]);
  });
  it("reverts the values applied earlier on stop", () => {
    const harness = startActive("producer", { acks: 0 });
    harness.tickAtDeadline();
    harness.respondError(42);
    expect(harness.send({ type: "stop" })).toEqual([{ type: "reverted", keys: ["acks"] }]);
  });
});

describe("DynamicConfig after other error responses", () => {
  for (const errorCode of [31, -1, 1, 7, 41, 87, 32_767, -32_768]) {
    it(`keeps the current values after error ${errorCode} and polls at the normal interval`, () => {
      const harness = startActive("producer", { acks: 0 });
      harness.tickAtDeadline();
      expect(harness.respondError(errorCode)).toEqual([errorWarning(errorCode)]);
      expect(harness.effective).toEqual({ acks: 0 });
      expect(harness.machine.deadlineMs! - harness.now).toBeGreaterThanOrEqual(270_000);
      expect(harness.machine.deadlineMs! - harness.now).toBeLessThan(330_000);
    });
  }
  it("warns once until the error code changes or a request succeeds", () => {
    const harness = startProbing("producer");
    const respond = (errorCode: number) => {
      const effects = harness.respondError(errorCode);
      harness.tickAtDeadline();
      return effects;
    };
    expect(respond(31)).toEqual([errorWarning(31)]);
    expect(respond(31)).toEqual([]);
    expect(respond(41)).toEqual([errorWarning(41)]);
    expect(harness.failRequest()).toEqual([]);
    harness.tickAtDeadline();
    expect(respond(41)).toEqual([]);
    harness.respond({});
    harness.tickAtDeadline();
    expect(respond(41)).toEqual([errorWarning(41)]);
  });
});

describe("DynamicConfig join gate", () => {
  it("opens exactly once, on the first outcome of any kind", () => {
    const outcomes: readonly (readonly [string, (harness: Harness) => object[]])[] = [
      ["described", (harness) => harness.respond({})],
      ["described", (harness) => harness.respondError(31)],
      ["disabled", (harness) => harness.respondError(42)],
      ["failed", (harness) => harness.failRequest()],
      ["timeout", (harness) => harness.tickAt(3_000)],
      ["off", (harness) => harness.send(OFF)],
      ["stopped", (harness) => harness.send({ type: "stop" })],
    ];
    for (const [reason, trigger] of outcomes) {
      const harness = startProbing("consumer");
      expect(trigger(harness).at(-1)).toEqual(opened(reason));
      for (const [, again] of outcomes) again(harness);
      expect(harness.emitted("gateOpened")).toHaveLength(1);
    }
  });
  it("opens after the smaller of gateMs and requestTimeoutMs", () => {
    const opensAt = (options: object) => {
      const harness = startProbing("consumer", STATIC, options);
      expect(harness.tickAt(harness.machine.deadlineMs! - 1)).toEqual([]);
      expect(harness.tickAtDeadline()).toEqual([opened("timeout")]);
      return harness.now;
    };
    expect(opensAt({})).toBe(3_000);
    expect(opensAt({ gateMs: 5 })).toBe(5);
    expect(opensAt({ requestTimeoutMs: 2_000 })).toBe(2_000);
  });
  it("times out even if no node is ready", () => {
    const harness = new Harness();
    harness.start("consumer");
    expect(harness.tickAtDeadline()).toEqual([opened("timeout")]);
    expect(harness.now).toBe(3_000);
    expect(harness.send({ type: "nodeReady" })).toEqual([DESCRIBE]);
  });
  it("opens immediately if gateMs is 0", () => {
    const harness = new Harness({ gateMs: 0 });
    expect(harness.start("consumer")).toEqual([opened("timeout")]);
  });
  it("handles a response that arrives at the deadline before the timeout", () => {
    const harness = startProbing("consumer");
    harness.now = 3_000;
    expect(harness.respond(times(10_000)).at(-1)).toEqual(GATE_OPENED);
  });
  it("does not prevent a late response from being applied", () => {
    const harness = startProbing("consumer");
    harness.tickAt(3_000);
    expect(harness.respond(times(10_000))).toEqual([
      applied([SESSION, 45_000, 10_000, "client"]),
      REJOIN,
    ]);
  });
  it("opens immediately if polling is off or the broker manages the timeouts", () => {
    expect(new Harness({ enabled: false }).start("consumer")).toEqual([opened("off")]);
    expect(new Harness().start("consumer", MANAGED)).toEqual([opened("broker-managed")]);
    expect(new Harness({ enabled: false }).start("consumer", MANAGED)).toEqual([opened("off")]);
  });
  it("does not exist for a producer", () => {
    const harness = startActive("producer");
    harness.send({ type: "stop" });
    expect(harness.emitted("gateOpened")).toEqual([]);
    expect(new Harness({ enabled: false }).start("producer")).toEqual([]);
  });
});

describe("DynamicConfig jitter", () => {
  it("varies the polling interval by up to 10 % and does not delay the first request", () => {
    const waits = Array.from({ length: 300 }, (_, seed) => {
      const harness = startProbing("producer", STATIC, { seed });
      expect(harness.now).toBe(0);
      harness.respond({});
      return harness.machine.deadlineMs!;
    });
    expect(Math.min(...waits)).toBeGreaterThanOrEqual(270_000);
    expect(Math.min(...waits)).toBeLessThan(272_000);
    expect(Math.max(...waits)).toBeGreaterThan(328_000);
    expect(Math.max(...waits)).toBeLessThan(330_000);
    expect(waits.every(Number.isInteger)).toBe(true);
  });
});

describe("DynamicConfig with a generated client ID", () => {
  const options = { clientId: "producer-1", clientIdGenerated: true };
  const warning = {
    type: "warning",
    code: "GENERATED_CLIENT_ID",
    detail: "The client ID is generated, so only default configs apply",
  };
  it("warns once and requests only the default", () => {
    const harness = new Harness(options);
    harness.send({ type: "nodeReady" });
    expect(harness.start("producer")).toEqual([warning, { ...DESCRIBE, resourceName: "" }]);
    harness.respond({}, { acks: "all" });
    harness.send(OFF);
    harness.send(ON);
    expect(harness.emitted("warning")).toHaveLength(1);
  });
  it("does not warn until it is switched on", () => {
    const harness = new Harness({ ...options, enabled: false });
    expect(harness.start("producer")).toEqual([]);
    expect(harness.send(ON)).toEqual([warning]);
  });
  it("does not warn about an empty client ID that the application chose", () => {
    const harness = new Harness({ clientId: "" });
    expect(harness.start("producer")).toEqual([]);
    expect(harness.send({ type: "nodeReady" })).toEqual([{ ...DESCRIBE, resourceName: "" }]);
  });
});

describe("DynamicConfig enable command", () => {
  it("reverts the values when switched off and reapplies them when switched on", () => {
    const harness = startActive("consumer", times(10_000, 1_000));
    expect(harness.send(OFF)).toEqual([
      { type: "reverted", keys: [SESSION, "heartbeat.interval.ms"] },
      REJOIN,
    ]);
    expect(harness.effective).toEqual(times(45_000, 3_000));
    expect(harness.machine.deadlineMs).toBeUndefined();
    expect(harness.send(OFF)).toEqual([]);
    expect(harness.send(ON)).toEqual([DESCRIBE]);
    expect(harness.send(ON)).toEqual([]);
    expect(harness.respond(times(10_000, 1_000))).toHaveLength(2);
  });
  it("reverts a heartbeat interval without a rejoin", () => {
    const harness = startActive("consumer", times(undefined, 1_000));
    expect(harness.send(OFF)).toEqual([{ type: "reverted", keys: ["heartbeat.interval.ms"] }]);
  });
  it("emits nothing when switched off with the static values in effect", () => {
    expect(startActive("producer", { acks: 1 }).send(OFF)).toEqual([]);
    expect(startProbing("producer", LOCKED).send(OFF)).toEqual([]);
  });
  it("discards the response to a request sent before it was switched off and on", () => {
    const harness = startProbing("producer");
    harness.send(OFF);
    expect(harness.send(ON)).toEqual([]);
    expect(harness.respond({ acks: 0 })).toEqual([DESCRIBE]);
    expect(harness.effective).toEqual({ acks: 1 });
    expect(harness.respond({ acks: "all" })).toEqual([applied(["acks", 1, -1, "client"])]);
  });
  it("discards a response that arrives while it is off", () => {
    const harness = startProbing("producer");
    harness.send(OFF);
    expect(harness.respondError(42)).toEqual([]);
    expect(harness.state).toBe("off");
    expect(harness.send(ON)).toEqual([DESCRIBE]);
  });
  it("does not back off after an obsolete request fails", () => {
    const harness = startProbing("producer");
    harness.send(OFF);
    harness.send(ON);
    expect(harness.failRequest()).toEqual([DESCRIBE]);
    expect(harness.machine.deadlineMs).toBeUndefined();
  });
  it("sends no request while enabled is false", () => {
    const harness = new Harness({ enabled: false });
    harness.start("producer");
    expect(harness.send({ type: "nodeReady" })).toEqual([]);
    expect(harness.tickAt(1_000_000)).toEqual([]);
    expect(harness.send(ON)).toEqual([DESCRIBE]);
  });
  it("warns about the same error again after being switched off and on", () => {
    const harness = startProbing("producer");
    harness.respondError(31);
    harness.send(OFF);
    harness.send(ON);
    expect(harness.respondError(31)).toEqual([errorWarning(31)]);
  });
});

describe("DynamicConfig after a rebootstrap", () => {
  it("keeps the current values, polls immediately and evaluates the response again", () => {
    const harness = startActive("consumer", { ...times(3_000), x: 1 });
    expect(harness.send({ type: "rebootstrapped" })).toEqual([DESCRIBE]);
    expect(harness.respond({ ...times(3_000), x: 1 })).toEqual([
      ignored("x", "unknown"),
      { type: "rejected", reason: "heartbeat-not-below-session", candidate: times(3_000, 3_000) },
    ]);
    const producer = startActive("producer", { acks: 0 });
    producer.send({ type: "rebootstrapped" });
    expect(producer.effective).toEqual({ acks: 0 });
    expect(producer.respond({ acks: 0 })).toEqual([]);
  });
  it("discards the response in flight and then sends a new request", () => {
    const harness = startProbing("consumer");
    expect(harness.send({ type: "rebootstrapped" })).toEqual([]);
    expect(harness.send({ type: "rebootstrapped" })).toEqual([]);
    expect(harness.respond(times(10_000))).toEqual([DESCRIBE]);
    expect(harness.respond(times(11_000))).toEqual([
      applied([SESSION, 45_000, 11_000, "client"]),
      REJOIN,
      GATE_OPENED,
    ]);
  });
  it("cancels and resets the backoff", () => {
    const harness = startProbing("producer");
    harness.failRequest();
    harness.tickAtDeadline();
    harness.failRequest();
    expect(harness.send({ type: "rebootstrapped" })).toEqual([DESCRIBE]);
    expect(harness.machine.deadlineMs).toBeUndefined();
    harness.failRequest();
    expect(harness.machine.deadlineMs! - harness.now).toBeLessThanOrEqual(120);
  });
  it("does nothing before start or while switched off", () => {
    const harness = new Harness({ enabled: false });
    harness.send({ type: "nodeReady" });
    expect(harness.send({ type: "rebootstrapped" })).toEqual([]);
    harness.start("producer");
    expect(harness.send({ type: "rebootstrapped" })).toEqual([]);
  });
  it("waits for a ready node", () => {
    const harness = new Harness();
    harness.start("producer");
    expect(harness.send({ type: "rebootstrapped" })).toEqual([]);
    expect(harness.send({ type: "nodeReady" })).toEqual([DESCRIBE]);
  });
});
