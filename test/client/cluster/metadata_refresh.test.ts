import { describe, expect, it } from "vitest";
import type { ClusterOptions } from "kafka-wire/client-parts";
import {
  ClusterHarness,
  COORDINATOR,
  expectAbout,
  intervals,
  LEADER,
  startCluster,
} from "../../support/cluster_harness.ts";
import { range } from "../../support/lists.ts";

/** Checks that the delays between refreshes follow the backoff from 100 ms up to 1000 ms. */
function expectBackoff(times: readonly number[], count: number): void {
  // Each response takes 1 ms, and the backoff starts after it.
  const delays = intervals(times).slice(0, count).map((interval) => interval - 1);
  expect(delays).toHaveLength(count);
  delays.forEach((delay, attempt) => {
    const base = Math.min(100 * 2 ** attempt, 1_000);
    expect(delay).toBeGreaterThanOrEqual(0.8 * base);
    expect(delay).toBeLessThanOrEqual(Math.min(1.2 * base, 1_000));
  });
}

/** Returns a cluster that is connected to its only broker, which has the unused topics t and u. */
function connectToOne(options: Partial<ClusterOptions> = {}): ClusterHarness {
  const setup = { nodes: [1], topics: [{ name: "t" }, { name: "u" }] };
  return new ClusterHarness({ connectionsMaxIdleMs: -1, ...options }, setup).start().connect(1);
}

/** Checks the approximate delays between the refreshes after the first. */
function expectDelays(h: ClusterHarness, ...delaysMs: number[]): void {
  const actual = intervals(h.refreshTimes.slice(1));
  expect(actual).toHaveLength(delaysMs.length);
  delaysMs.forEach((ms, i) => expectAbout(actual[i], ms));
}

const listTopics = (h: ClusterHarness) => h.refreshes.slice(1).map(({ topics }) => topics);

describe("Cluster refreshes its metadata", () => {
  it("every metadataMaxAgeMs, from a known node rather than the bootstrap address", () => {
    const h = startCluster({ metadataMaxAgeMs: 10_000 }, [1]).runTo(30_100);
    expect(h.requestLog().slice(1)).toEqual(Array(3).fill("n:1/main Metadata"));
    expectDelays(h, 10_000, 10_000);
  });

  it("after metadataMaxAgeMs without increasing the backoff, even if nothing has changed", () => {
    const h = startCluster({ metadataMaxAgeMs: 200, retryBackoffMaxMs: 1_000 }).run(4_000);
    expectAbout(Math.max(...intervals(h.refreshTimes.slice(1))), 200);
  });

  it("with a growing backoff while refreshes fail, which a success resets", () => {
    for (const seed of range(1, 6)) {
      let failures = 6;
      const h = connectToOne({ seed, retryBackoffMaxMs: 1_000 });
      h.patchMetadata(() => failures-- > 0 && { brokers: [] }).requestRefresh().run(1_000);
      expect([h.view.generation, h.nodeIds]).toEqual([1, [1]]);
      expectBackoff(h.run(5_000).refreshTimes.slice(1), 6);
      expectBackoff(h.requestRefresh().run(1).requestRefresh().run(400).refreshTimes.slice(8), 1);
    }
  });

  it("with a growing backoff while responses contain nothing new, which a change resets", () => {
    const h = startCluster({ retryBackoffMaxMs: 1_000 }).connect(1);
    h.call({ leader: "t", partition: 7 });
    expectBackoff(h.run(3_000).refreshTimes.slice(1), 5);
    h.setLeader(2).runUntil(() => h.view.partitionsOf("t")[0]!.leaderId === 2).run(130);
    expectBackoff(h.refreshTimes.slice(-2), 1);
  });

  it("only once more if several refreshes are requested while one is in flight", () => {
    const h = connectToOne().hold("Metadata", 1).requestRefresh();
    for (const _ of range(1, 21)) h.requestRefresh().run(10);
    expectDelays(h.release(1).run(5_000), 300);
  });

  it("again on request, even if the refresh in flight returns something new", () => {
    const h = startCluster().connect(1).setLeader(2).requestRefresh().requestRefresh();
    expectDelays(h.run(5_000), 100);
  });

  for (const [epoch, count] of [[0, 2], [1, 1]] as const) {
    it(`${count > 1 ? "again" : "only once"} if a connection fails during a refresh with ${epoch ? "a" : "no"} new leader epoch`, () => {
      const h = startCluster().connect(1, 2).setLeader(1, epoch).hold("Metadata", 1);
      h.hold("ListGroups", 2).call({ node: 2 });
      h.deliver().requestRefresh().kill(2).release(1).run(5_000);
      expect(h.refreshes.slice(1)).toHaveLength(count);
    });
  }

  it("until a topic that has no leader gets one", () => {
    let errorCode = 5;
    const h = connectToOne().patchMetadata(({ topics }) => ({
      topics: [{ ...topics[0]!, errorCode }],
    }));
    expect(h.useTopics(["t"]).run(1_000).view.topics).toEqual([]);
    errorCode = 0;
    const count = h.run(200).refreshes.length;
    expect([h.view.topics, h.run(5_000).refreshes.length]).toEqual([["t"], count]);
  });

  it("for an error in a list of all topics only if a call has used that topic", () => {
    const h = connectToOne().patchMetadata(({ topics }) => ({
      topics: topics.map((it) => it.name === "t" ? { ...it, errorCode: 5 } : it),
    }));
    expect(listTopics(h.useTopics(null).run(5_000))).toEqual([null]);
    h.call(LEADER, { timeoutMs: 10 });
    const count = h.run(1_000).refreshes.length;
    expect(h.run(2_000).refreshes.length).toBeGreaterThan(count);
  });

  it("no more once it is idle, although the other brokers are listed and down", () => {
    const h = startCluster({}, [1, 2, 3]).connect(1).setMode("down", 2, 3);
    h.call({ node: 3 }, { timeoutMs: 8_000 });
    const count = h.run(10_000).refreshes.length;
    expect(count).toBeGreaterThan(5);
    expect(h.run(60_000).refreshes).toHaveLength(count);
  });

  it("from another node if the connection fails or the request times out", () => {
    const start = () =>
      startCluster({ requestTimeoutMs: 2_000 }).connect(1).hold("Metadata", 1).requestRefresh();
    expect(start().run(10).kill(1).run(300).requestLog().at(-1)).toBe("n:2/main Metadata");
    expect(start().run(2_500).requestLog().at(-1)).toBe("n:2/main Metadata");
  });

  it("again after a response that cannot be decoded, and closes that connection", () => {
    const h = startCluster().connect(1).hold("Metadata", 1).requestRefresh();
    h.network.socket.send(Uint8Array.of(0, 0, 0, 9, 0, 0, 0, 2, 0, 0, 0, 0, 0));
    h.listener(1).held.clear();
    h.run(300);
    expect([h.disconnects, h.view.generation]).toEqual([["n:1/main PROTOCOL_ERROR"], 2]);
  });

  it("again if the request is too large for a frame", () => {
    const h = connectToOne({ receiveMaxFrameBytes: 1_000 }).useTopics(["x".repeat(1_000)]).run(50);
    expect(listTopics(h.useTopics([]).run(100))).toEqual([[]]);
  });

  it("from another bootstrap address if one lacks the Metadata API or lists no brokers", () => {
    for (const seed of range(1, 9)) {
      const options = { seed, bootstrapServers: "b1.test:9092,b2.test:9092,b3.test:9092" };
      const h = new ClusterHarness(options, {
        nodes: [{ nodeId: 1, versions: { Metadata: null } }, 2, 3],
      });
      h.patchMetadata(() => ({ brokers: [] }), [2]).handle({ type: "tick" }).run(1_000);
      expect(h.nodeIds).toEqual([1, 2, 3]);
    }
  });

  it("before it sends calls, but delays them by at most requestTimeoutMs", () => {
    const options = { requestTimeoutMs: 3_000, connectTimeoutMs: null };
    const h = startCluster({ ...options, maxInFlightRequestsPerConnection: 1 }, [1, 2]);
    h.connect(1, 2).patchCoordinator(() => ({ nodeId: 2 })).setMode("blackHole", 2);
    h.call(COORDINATOR, { timeoutMs: 100 });
    // Node 1 is busy, and node 2 seems frozen, so neither gets the Metadata request.
    h.run(200).hold("ListGroups", 1).call({ node: 1 }, { timeoutMs: 60_000 });
    h.requestRefresh();
    expectAbout(h.measure(() => h.servedBy(h.call({ node: 2 }))), 3_000);
  });

  it("without delaying the calls to a coordinator", () => {
    const h = startCluster({ metadataRecoveryStrategy: "none" }, [1]);
    h.servedBy(h.call(COORDINATOR));
    // The coordinator connection stays ready, but metadata needs the main one.
    h.setMode("blackHole", 1).run(1_000).handle({ type: "peerClosed", ...h.socketId("n:1/main") });
    h.run(60).requestRefresh();
    expectAbout(h.measure(() => h.servedBy(h.call(COORDINATOR))), 0);
  });
});

describe("The metadataRefreshed event", () => {
  it("follows a refresh that was sent after refreshMetadata, for each command", () => {
    const h = connectToOne();
    for (const id of [1, 2, 3]) h.handle({ type: "refreshMetadata", id });
    expect(h.run(50).events("metadataRefreshed")).toEqual([{ id: 1 }]);
    expect(h.run(500).refresh().events("metadataRefreshed"))
      .toEqual([1, 2, 3].map((id) => ({ id })));
  });

  it("is emitted only after a refresh succeeds, even across a rebootstrap", () => {
    const failures = [{ brokers: [] }, { errorCode: 129 }];
    const h = connectToOne().patchMetadata(() => failures.shift() ?? {});
    h.handle({ type: "refreshMetadata", id: 0 }).run(1_000);
    expect(h.timeline("rebootstrapped", "metadataRefreshed"))
      .toEqual(["rebootstrapped error-129", "metadataRefreshed"]);
  });
});

describe("A cluster's Metadata request", () => {
  it("lists the topics of useTopics: none, some or all", () => {
    const h = connectToOne();
    expect(h.useTopics(null).run(300).useTopics(null).view.topics).toEqual(["t", "u"]);
    expect(h.useTopics(["u", "u"]).refresh().view.topics).toEqual(["u"]);
    expect(h.useTopics([]).refresh().view.topics).toEqual([]);
    expect(listTopics(h)).toEqual([null, ["u"], []]);
  });

  it("lists only a new topic, and skips the backoff for it", () => {
    const h = connectToOne().requestRefresh().run(2).useTopics(["t"]).run(2);
    h.call({ leader: "u", partition: 0 });
    expect(listTopics(h.run(5))).toEqual([[], ["t"], ["u"]]);
    expect(h.view.topics).toEqual(["t", "u"]);
  });

  it("is sent once for a new topic, however often the topic is used", () => {
    const h = connectToOne();
    h.listener(1).latencyMs = 10;
    for (const _ of range(1, 11)) h.run(3).call(LEADER);
    expect(listTopics(h.useTopics(["t"]).run(2_000))).toEqual([["t"]]);
  });

  it("lists a topic that was added during a refresh in the next one", () => {
    const h = connectToOne().hold("Metadata", 1).requestRefresh().useTopics(["t"]).run(50);
    expect(listTopics(h.release(1).run(5_000))).toEqual([[], ["t"]]);
  });

  it("lists all topics in use if a full refresh was also requested", () => {
    const h = connectToOne().useTopics(["t"]).run(500).requestRefresh().requestRefresh();
    h.servedBy(h.call({ leader: "u", partition: 0 }));
    expect(listTopics(h)).toEqual([["t"], ["t"], ["t", "u"]]);
  });

  it("lists all topics in use if the metadata expires just as a topic is added", () => {
    const h = startCluster({ metadataMaxAgeMs: 2_000 }).connect(1);
    h.deliver().network.clock.step(h.machine.deadlineMs!);
    h.call({ leader: "u", partition: 0 });
    expect(listTopics(h)).toEqual([["t", "u"]]);
  });

  for (const [idleMs, topics] of [[999, ["t"]], [1_000, []]] as const) {
    it(`${topics.length ? "keeps" : "drops"} a topic ${idleMs} ms after its last call if metadataMaxIdleMs is 1000`, () => {
      const h = connectToOne({ metadataMaxIdleMs: 1_000 });
      h.servedBy(h.call(LEADER));
      h.run(200).call(LEADER);
      expect(listTopics(h.run(500).refresh().run(idleMs - 650).refresh()).at(-1)).toEqual(topics);
    });
  }

  it("keeps the topic of a pending call beyond metadataMaxIdleMs", () => {
    const h = connectToOne({ metadataMaxIdleMs: 1_000 });
    h.servedBy(h.call(LEADER));
    h.hold("ListGroups", 1).call("any");
    h.call(LEADER);
    expect(listTopics(h.run(2_500).refresh()).at(-1)).toEqual(["t"]);
  });

  for (const [max, allowAutoTopicCreation] of [[3, true], [4, false]] as const) {
    it(`has allowAutoTopicCreation=${allowAutoTopicCreation} in version ${max}`, () => {
      const h = startCluster({}, [{ nodeId: 1, versions: { Metadata: { max } } }]);
      expect(h.requests("Metadata"))
        .toMatchObject([{ apiVersion: max, body: { allowAutoTopicCreation } }]);
    });
  }

  it("uses an empty list for all topics in version 0", () => {
    const setup = {
      nodes: [{ nodeId: 1, versions: { Metadata: { max: 0 } } }],
      topics: [{ name: "t" }],
    };
    const h = new ClusterHarness({}, setup).useTopics(null).start();
    expect(h.refreshes).toMatchObject([{ topics: [] }]);
    expect(h.view).toMatchObject({ topics: ["t"], clusterId: null, controllerId: -1 });
  });
});
