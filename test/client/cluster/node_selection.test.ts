import { describe, expect, it } from "vitest";
import { type ClusterHarness, expectAbout, startCluster } from "../../support/cluster_harness.ts";
import { range } from "../../support/lists.ts";

const SEEDS = range(1, 9);

/** Prevents further metadata refreshes, which would open connections of their own. */
const NO_REFRESH = {
  metadataRecoveryStrategy: "none",
  retryBackoffMs: 3_600_000,
  retryBackoffMaxMs: 3_600_000,
} as const;

const withInFlight = (count: number) => (h: ClusterHarness, node: number) => {
  h.connect(node).hold("ListGroups", node);
  for (const _ of range(1, count + 1)) h.call({ node });
};

/** Each function puts a node into a state. */
const STATES = {
  "untried": () => {},
  "idle": withInFlight(0),
  "1 in flight": withInFlight(1),
  "3 in flight": withInFlight(3),
  "full": withInFlight(5),
  "still writing": (h: ClusterHarness, node: number) => {
    h.connect(node).hold("ListGroups", node).network.socket.blockWrites();
    h.call({ node });
  },
  "throttled": (h: ClusterHarness, node: number) => {
    h.broker(node).injectFault({ kind: "throttle", throttleTimeMs: 60_000, api: "ListGroups" });
    h.connect(node);
  },
  "connecting": (h: ClusterHarness, node: number) =>
    void h.setMode("blackHole", node).call({ node }),
  "in backoff": (h: ClusterHarness, node: number) => {
    h.setMode("down", node).call({ node }, { timeoutMs: 2 });
    h.run(3);
  },
  "failed earlier": (h: ClusterHarness, node: number) => {
    STATES["in backoff"](h, node);
    h.run(60);
  },
};

describe('A cluster call for "any" node', () => {
  for (
    const [first, second, expected] of [
      ["idle", "idle", [1, 2]],
      ["3 in flight", "1 in flight", [2]],
      ["3 in flight", "3 in flight", [1, 2]],
      ["3 in flight", "untried", [1]],
      ["idle", "connecting", [1]],
      ["full", "untried", [2]],
      ["full", "failed earlier", [2]],
      ["still writing", "untried", [2]],
      ["untried", "untried", [1, 2]],
      ["failed earlier", "untried", [2]],
      ["failed earlier", "failed earlier", [1]],
      ["connecting", "untried", []],
      ["in backoff", "in backoff", []],
      ["throttled", "in backoff", []],
    ] as const
  ) {
    const action = expected.length > 0 ? `uses node ${expected.join(" or ")}` : "waits";
    it(`${action} when the states of nodes 1 and 2 are "${first}" and "${second}"`, () => {
      const chosen = SEEDS.flatMap((seed) => {
        const h = startCluster({ ...NO_REFRESH, seed });
        STATES[first](h, 1);
        STATES[second](h, 2);
        h.deliver().submitCall("any");
        return h.poll().filter(({ type }) => type === "write" || type === "resolve");
      });
      expect([...new Set(chosen.map(({ connection }) => connection))].sort())
        .toEqual(expected.map((node) => `n:${node}/main`));
    });
  }

  it("tries every node once before it tries any node again", () => {
    for (const seed of SEEDS) {
      const h = startCluster({ ...NO_REFRESH, seed }, range(1, 5)).setMode("down");
      h.call("any");
      const { dials } = h.run(200);
      expect([new Set(dials.slice(0, 4)).size, dials.slice(4, 8)]).toEqual([4, dials.slice(0, 4)]);
    }
  });

  for (
    const [mode, options, delayMs] of [
      ["down", {}, 0],
      ["hangUp", {}, 0],
      ["blackHole", {}, 5_000],
      ["blackHole", { connectTimeoutMs: 1_000 }, 1_000],
      ["blackHole", { requestTimeoutMs: 2_000 }, 2_000],
      ["silent", {}, 30_000],
    ] as const
  ) {
    const setting = Object.keys(options).map((name) => ` set by ${name}`).join();
    it(`fails over from a node in mode "${mode}" after ${delayMs} ms${setting}, without using a retry`, () => {
      const latencies = SEEDS.map((seed) => {
        const h = startCluster({ ...options, seed }).setMode(mode, 1);
        return h.measure(() => expect(h.servedBy(h.call("any", { retries: 0 }))).toBe(2));
      });
      expectAbout(Math.max(...latencies), delayMs);
    });
  }

  it("reaches a live node after at most one connect timeout per unreachable node", () => {
    for (const seed of range(1, 13)) {
      const h = startCluster({ seed }, range(1, 6)).setMode("blackHole", 1, 4).setMode("down", 2);
      h.network.dns.set("b5.test", null);
      expect(h.servedBy(h.call("any"), 2 * 5_000 + 10)).toBe(3);
      expect(new Set(h.dials).size).toBe(h.dials.length);
    }
  });
});
