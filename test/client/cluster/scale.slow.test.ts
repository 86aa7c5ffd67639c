// Checks that the work of a cluster does not grow quadratically with calls, topics or partitions.

import { describe, expect, it } from "vitest";
import type { Route } from "kafka-wire/client-parts";
import {
  ClusterHarness,
  COORDINATOR,
  intervals,
  LEADER,
  startCluster,
} from "../../support/cluster_harness.ts";
import { range } from "../../support/lists.ts";

/** About ten times what these steps take on a busy machine. */
const TIME_LIMIT_MS = 3_000;

function measureMs(action: () => void): number {
  const startMs = performance.now();
  action();
  return performance.now() - startMs;
}

describe("Cluster with many calls", () => {
  for (
    const [what, createRoute, prepare] of [
      ["coordinators are found", (i: number) => ({ ...COORDINATOR, key: `g${i}` }), () => {}],
      ["backoffs end", () => LEADER, (h: ClusterHarness) => h.respondWith(1, 6)],
      ["topics expire", (i: number) => ({ leader: `u${i}`, partition: 0 }), () => {}],
    ] as const
  ) {
    it(`reads each route a bounded number of times while ${what}`, () => {
      const options = { retryBackoffMs: 1_000, retryBackoffMaxMs: 10_000, metadataMaxIdleMs: 500 };
      const h = startCluster(options, [1]).connect(1);
      prepare(h);
      let reads = 0;
      const countReads = {
        get: (route: object, name: string) => (reads++, Reflect.get(route, name)),
      };
      for (const i of range(1, 501)) {
        h.call(new Proxy(createRoute(i), countReads) as Route, { timeoutMs: 3_000 });
      }
      expect(h.run(3_000).results.size).toBe(501);
      expect(reads).toBeLessThan(500 * 60);
    });
  }

  it("looks up each of more coordinators than the cache holds once, and forgets the oldest", () => {
    const h = startCluster({ maxInFlightRequestsPerConnection: 1_000 }, [1]);
    h.servedBy(h.call(COORDINATOR));
    for (const i of range(1, 10051)) h.submitCall({ ...COORDINATOR, key: `g${i}` });
    h.poll();
    h.run(1_000);
    const countLookups = () => h.requests("FindCoordinator").length;
    expect([h.effects("callCompleted").length, countLookups()]).toEqual([10_051, 10_051]);
    for (const [key, count] of [["g10050", 10_051], ["g", 10_052]] as const) {
      h.servedBy(h.call({ ...COORDINATOR, key }));
      expect(countLookups()).toBe(count);
    }
  });

  it("refreshes at most once per backoff during a thousand leadership errors", () => {
    const h = startCluster({ maxInFlightRequestsPerConnection: 1_000 }).connect(1, 2);
    h.respondWith(1, 6);
    for (const _ of range(1, 1001)) h.call(LEADER, { timeoutMs: 950 });
    const delays = intervals(h.run(1_000).refreshTimes);
    expect([delays.length > 3, Math.min(...delays) >= 100, h.results.size])
      .toEqual([true, true, 1_002]);
  });

  it("requests many new topics together", () => {
    const topics = range(1, 301).map((i) => ({ name: `t${i}` }));
    const h = new ClusterHarness({}, { nodes: [1], topics }).start().connect(1);
    for (const id of topics.map(({ name }) => h.call({ leader: name, partition: 0 }))) {
      h.servedBy(id);
    }
    expect(h.refreshes.length).toBeLessThanOrEqual(4);
  });

  it("stays fast while effects are not polled", () => {
    const h = startCluster().connect(1);
    const stale = { type: "opened", connection: "n:1/main", attempt: 9, remote: "" } as const;
    expect(measureMs(() => range(1, 15001).forEach(() => h.submit(stale))))
      .toBeLessThan(TIME_LIMIT_MS);
    expect(h.poll()).toHaveLength(15_000);
  });
});

describe("Cluster with large metadata", () => {
  it("merges and groups 60,000 partitions quickly", () => {
    const partition = {
      errorCode: 0,
      leaderId: 1,
      leaderEpoch: 3,
      replicaNodes: [1],
      isrNodes: [1],
    };
    const partitions = range(1, 60001).map((partitionIndex) => ({ ...partition, partitionIndex }));
    const h = startCluster().patchMetadata(() => ({
      topics: [{ errorCode: 0, name: "t", partitions }],
    }));
    h.refresh().requestRefresh();
    expect(
      measureMs(() => expect(h.run(1).view.partitionsByPod("t").get(null)).toHaveLength(60_000)),
    )
      .toBeLessThan(TIME_LIMIT_MS);
    expect(h.view.generation).toBe(3);
  });

  it("replaces 60,000 topics in use quickly", () => {
    const h = new ClusterHarness().useTopics(range(1, 60001).map((i) => `t${i}`));
    expect(measureMs(() => h.useTopics(range(1, 60001).map((i) => `u${i}`)))).toBeLessThan(
      TIME_LIMIT_MS,
    );
  });
});
