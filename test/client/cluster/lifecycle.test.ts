import { describe, expect, it } from "vitest";
import { parseRedirector } from "kafka-wire";
import type { Route } from "kafka-wire/client-parts";
import { ListGroups } from "kafka-wire/messages/list-groups";
import {
  ClusterHarness,
  COORDINATOR,
  expectAbout,
  LEADER,
  startCluster,
} from "../../support/cluster_harness.ts";
import { FAILURE_MODES } from "../../support/network.ts";

const ROUTES: readonly Route[] = [
  "any",
  "bootstrap",
  "controller",
  { node: 3 },
  { node: 9 },
  LEADER,
  COORDINATOR,
  { pod: "blue" },
];

/** Runs a cluster through failures, redirects and a drain. Returns its effects with relative times. */
function traceLifetime(seed: number, startMs = 0, Harness = ClusterHarness): string[] {
  const h = new Harness(
    { seed, reconnectBackoffMaxMs: 1_000, retryBackoffMaxMs: 1_000, requestTimeoutMs: 3_000 },
    {
      nodes: [{ nodeId: 1, pod: "blue" }, 2, 3],
      topics: [{ name: "t", assignments: [[2]] }],
      startMs,
    },
  );
  const callAll = (idempotent: boolean) => ROUTES.forEach((route) => h.call(route, { idempotent }));
  for (const mode of ["normal", ...FAILURE_MODES] as const) {
    h.kill(2, mode);
    callAll(mode !== "silent");
    h.requestRefresh().run(1_000);
  }
  h.handle({ type: "setRedirector", redirector: parseRedirector("node:1-2 => b3.test:9092") });
  callAll(true);
  h.run(1_000).handle({ type: "setRedirector", redirector: null });
  h.kill(1).kill(3).run(4_000).setMode("normal").run(4_000).hold("ListGroups", 1);
  callAll(false);
  h.handle({ type: "drain", timeoutMs: 1_500 }).run(5_000);
  expect([h.results.size, h.events("closed").length]).toEqual([7 * ROUTES.length, 1]);
  expect([h.openSockets, h.machine.deadlineMs]).toEqual([[], undefined]);
  expect(h.effects("response" as never, "requestFailed" as never, "hint" as never)).toEqual([]);
  return h.log.map(({ atMs, effect }) => `${atMs - startMs} ${effect.connection} ${effect.type}`);
}

describe("Cluster as a state machine", () => {
  let baseline: string[] | undefined;
  const getBaseline = () => baseline ??= traceLifetime(1);

  it("produces the same effects for the same seed, and others for another seed", () => {
    expect(traceLifetime(1)).toEqual(getBaseline());
    expect(traceLifetime(2)).not.toEqual(getBaseline());
  });

  it("does not depend on the origin of the clock", () => {
    expect(traceLifetime(1, Number.MIN_SAFE_INTEGER)).toEqual(getBaseline());
  });

  it("is not affected by ticks that are early or in the past", () => {
    class ExtraTicks extends ClusterHarness {
      override step(limitMs: number): boolean {
        if (this.machine.deadlineMs! > this.now) {
          this.handle({ type: "tick" }, this.now - 1_000).handle({ type: "tick" });
        }
        return super.step(limitMs);
      }
    }
    expect(traceLifetime(1, 0, ExtraTicks)).toEqual(getBaseline());
  });
});

describe("Cluster timers", () => {
  it("deadlineMs is the earliest deadline of the cluster and its connections", () => {
    const h = startCluster({ connectTimeoutMs: 700 }).setMode("blackHole", 1);
    h.call({ node: 1 }, { timeoutMs: 300 });
    const startMs = h.now;
    expect(h.deliver().machine.deadlineMs).toBe(startMs + 300);
    expect(h.run(300).machine.deadlineMs).toBe(startMs + 700);
  });

  it("a response that arrives exactly at the deadline completes the call", () => {
    const h = startCluster().connect(1);
    h.listener(1).latencyMs = 500;
    expect(h.servedBy(h.call({ node: 1 }, { timeoutMs: 500 }))).toBe(1);
  });

  for (
    const [responds, expected] of [[true, "node 1"], [false, "CALL_TIMEOUT, sent maybe"]] as const
  ) {
    it(`after postponeTimeouts, an overdue call ${responds ? "can still complete" : "fails when the delay ends"}`, () => {
      const h = startCluster().connect(1).hold("ListGroups", 1);
      const id = h.call({ node: 1 }, { timeoutMs: 4_000 });
      h.deliver().network.clock.step(20_000);
      expect(h.handle({ type: "postponeTimeouts", delayMs: 50 }).run(40).results.has(id))
        .toBe(false);
      if (responds) h.release(1);
      expect(h.summarize(id, 10)).toBe(expected);
    });
  }

  it("an idle cluster wakes only to refresh its metadata", () => {
    const h = startCluster({ connectionsMaxIdleMs: 10_000 }).connect(1).run(20_000);
    expectAbout(h.machine.deadlineMs, 300_000);
  });

  it("a connection without waiting calls causes no wake-ups", () => {
    const h = startCluster({ reconnectBackoffMs: 20_000 }).connect(2).setMode("down", 1);
    h.hold("Metadata", 2);
    h.finish(h.call(LEADER, { timeoutMs: 100 }));
    expect(h.machine.deadlineMs).toBeGreaterThan(h.now + 15_000);
  });

  for (const mode of FAILURE_MODES) {
    it(`the cluster does not spin while all brokers are in mode "${mode}"`, () => {
      const h = startCluster({ reconnectBackoffMaxMs: 1_000 }).setMode(mode);
      for (const route of ROUTES) h.call(route, { timeoutMs: 3_600_000 });
      let steps = 0;
      while (h.step(60_000)) steps++;
      expect(steps).toBeLessThan(60 * 40);
    });
  }

  it("time advances even if backoffs are 0 and connections fail instantly", () => {
    const h = startCluster({
      metadataRecoveryStrategy: "none",
      reconnectBackoffMs: 0,
      retryBackoffMs: 0,
    });
    for (const node of [1, 2]) Object.assign(h.listener(node), { mode: "down", latencyMs: 0 });
    const ids = ROUTES.slice(2, 6).map((route) => h.call(route, { timeoutMs: 50 }));
    for (const id of ids) expect(h.summarize(id)).toMatch(/^CALL_TIMEOUT.*, sent no$/);
  });
});

describe("Cluster shutdown", () => {
  const CALL = { type: "call", id: 99, api: ListGroups, message: {}, route: "any" } as const;

  it("drain rejects new calls, waits for pending ones and then closes", () => {
    const h = startCluster().connect(1).hold("ListGroups", 1);
    const id = h.call({ node: 1 }, { id: 0 });
    expect(h.handle({ type: "drain" }).submit(CALL)).toEqual({ ok: false, reason: "DRAINING" });
    expect(h.run(1_000).release(1).servedBy(id)).toBe(1);
    expect(h.timeline("drained", "close", "abort", "closed").slice(-5))
      .toEqual(["drained", "n:1/main close", "n:1/main drained", "n:1/main closed", "closed"]);
  });

  for (const timeoutMs of [700, undefined]) {
    it(`drain fails pending calls after ${timeoutMs ? "its own timeout" : "requestTimeoutMs"}`, () => {
      const h = startCluster({ requestTimeoutMs: 5_000 }).connect(1).hold("ListGroups", 1);
      const id = h.call({ node: 1 }, { timeoutMs: 60_000 });
      h.handle({ type: "drain", ...(timeoutMs && { timeoutMs }) }).run(10).handle({
        type: "drain",
      });
      expectAbout(10 + h.measure(() => h.finish(id)), timeoutMs ?? 5_000);
      expect(h.summarize(id)).toBe("CLOSED LOCAL_CLOSE, sent maybe");
      expect([h.events("closed").length, h.openSockets]).toEqual([1, []]);
    });
  }

  it("close fails all calls immediately, even during a drain", () => {
    const h = startCluster().connect(1).hold("ListGroups", 1);
    const ids = [h.call({ node: 1 }), h.call({ leader: "u", partition: 0 })];
    h.handle({ type: "drain" }).handle({ type: "close" });
    expect(ids.map((id) => h.summarize(id, 0)))
      .toEqual(["CLOSED LOCAL_CLOSE, sent maybe", "CLOSED, sent no"]);
    expect([h.timeline().at(-1), h.openSockets]).toEqual(["closed", []]);
  });

  it("close or drain as the first input opens no connection", () => {
    expect(new ClusterHarness().handle({ type: "close" }).timeline()).toEqual(["closed"]);
    expect(new ClusterHarness().handle({ type: "drain" }).timeline())
      .toEqual(["drained", "closed"]);
  });
});
