import { describe, expect, it } from "vitest";
import { parseRedirector } from "kafka-wire";
import { Fetch } from "kafka-wire/messages/fetch";
import { ListGroups } from "kafka-wire/messages/list-groups";
import { Produce, ProduceServer } from "kafka-wire/messages/produce";
import { expectAbout, intervals, LEADER, startCluster } from "../../support/cluster_harness.ts";
import { range } from "../../support/lists.ts";

describe("Cluster retries after a connection failure", () => {
  it("a request that was not written yet is sent again without using a retry", () => {
    const h = startCluster().connect(1);
    const id = h.submitCall({ node: 1 }, { retries: 0 });
    h.handle({ type: "peerClosed", ...h.socketId("n:1/main") });
    expect(h.servedBy(id)).toBe(1);
    expect(h.requests("ListGroups").slice(1)).toHaveLength(1);
  });

  it("an unwritten request on another connection is not affected", () => {
    const h = startCluster().connect(1, 2);
    const id = h.submitCall({ node: 2 }, { retries: 0 });
    expect(h.handle({ type: "peerClosed", ...h.socketId("n:1/main") }).servedBy(id, 10)).toBe(2);
  });

  it('an unwritten request for "any" moves to another node immediately', () => {
    const h = startCluster().connect(1);
    const id = h.submitCall("any", { retries: 0 });
    expect(h.handle({ type: "peerClosed", ...h.socketId("n:1/main") }).servedBy(id, 10)).toBe(2);
  });

  it("the retry backoff doubles, with a jitter of 20 %", () => {
    const h = startCluster({ retryBackoffMaxMs: 1_000 }, [1]);
    h.broker(1).injectFault({ kind: "close", api: "ListGroups", times: 4 });
    h.servedBy(h.call("any", { idempotent: true }));
    const delays = intervals(h.requests("ListGroups").map(({ atMs }) => atMs));
    expect(delays).toHaveLength(4);
    delays.forEach((delay, i) =>
      expect(Math.abs(delay - 100 * 2 ** i)).toBeLessThanOrEqual(20 * 2 ** i + 3)
    );
  });

  it("a call to a leader refreshes the metadata before its retry", () => {
    const h = startCluster().connect(1, 2).hold("ListGroups", 1);
    const id = h.call(LEADER, { idempotent: true });
    h.run(1).setLeader(2).kill(1).finish(id);
    expect(h.requestLog().slice(-3))
      .toEqual(["n:1/main ListGroups", "n:2/main Metadata", "n:2/main ListGroups"]);
  });

  it("calls that are not idempotent fail with OUTCOME_UNKNOWN and are not sent again", () => {
    const h = startCluster().connect(1).hold("ListGroups", 1);
    const ids = range(1, 4).map(() => h.call({ node: 1 }));
    h.deliver().kill(1, "normal").run(5_000);
    for (const id of ids) {
      expect(h.summarize(id)).toBe("OUTCOME_UNKNOWN PEER_CLOSED, sent maybe");
      expect(h.finish(id)).toMatchObject({
        nodeId: 1,
        connectionFailure: { message: h.finish(id)["detail"] },
      });
    }
    expect(h.requests("ListGroups")).toHaveLength(1 + 3);
  });

  for (const retries of [0, 1, 3]) {
    it(`a call with retries=${retries} fails with RETRIES_EXHAUSTED after ${retries + 1} attempts`, () => {
      const closing = startCluster();
      closing.broker(1).injectFault({ kind: "close", api: "ListGroups", times: Infinity });
      const rejecting = startCluster().respondWith(1, 6);
      for (const [h, cause] of [[closing, "PEER_CLOSED"], [rejecting, 6]] as const) {
        expect(h.summarize(h.call(LEADER, { idempotent: true, retries })))
          .toContain(`RETRIES_EXHAUSTED ${cause}, sent maybe`);
        expect(h.requests("ListGroups")).toHaveLength(retries + 1);
      }
    });
  }

  it("a failure that is not retriable fails only the calls that wait for that node", () => {
    const h = startCluster({ redirector: parseRedirector("node:2 => :+60000") }, [1, 2, 3]);
    const other = h.setMode("blackHole", 3).call({ node: 3 });
    expect(h.summarize(h.call({ node: 2 }))).toBe("REDIRECT_INVALID, sent no");
    expect(h.results.get(other)).toBeUndefined();
  });

  it('a call for "any" fails once every node has had a failure that is not retriable', () => {
    const redirector = parseRedirector("purpose:broker => :+60000");
    const h = startCluster({ redirector, metadataRecoveryStrategy: "none" });
    expect(h.summarize(h.call("any"), 10_000)).toContain("REDIRECT_INVALID, sent no");
  });
});

describe("Cluster retries after an error code", () => {
  // The codes of Kafka's InvalidMetadataException, without 13 and 56.
  for (const code of [3, 5, 6, 9, 72, 74, 80, 83, 84, 100, 103]) {
    it(`error ${code} from a leader refreshes the metadata and retries any call`, () => {
      const h = startCluster().connect(1, 2).respondWith(1, code, 0);
      expectAbout(h.measure(() => h.servedBy(h.call(LEADER))), 100);
      expect(h.refreshes).toHaveLength(2);
    });
  }

  for (const code of [13, 56]) {
    it(`error ${code} can occur after the request took effect, so only idempotent calls are retried`, () => {
      for (const [idempotent, errorCode] of [[true, 0], [false, code]] as const) {
        const h = startCluster().connect(1).respondWith(1, code, 0);
        expect(h.finish(h.call(LEADER, { idempotent }))).toMatchObject({ response: { errorCode } });
        expect(h.refreshes).toHaveLength(2);
      }
    });
  }

  it("NOT_LEADER_OR_FOLLOWER for Produce is returned unless the call is idempotent", () => {
    const message = { acks: -1, timeoutMs: 1_000, topicData: [] };
    for (const [idempotent, errorCode] of [[true, 0], [false, 6]] as const) {
      let attempts = 0;
      const decodeResponse = () => ({ errorCode: attempts++ === 0 ? 6 : 0 });
      const h = startCluster().connect(1);
      h.broker(1).on(ProduceServer, () => ({ responses: [] }));
      const call = h.call(LEADER, { api: { ...Produce, decodeResponse }, message, idempotent });
      expect(h.finish(call)).toMatchObject({ response: { errorCode } });
    }
  });

  it("a response is not retried if any of its parts succeeded", () => {
    const response = { errorCode: 0, partitions: [{ errorCode: 6 }, { errorCode: 0 }] };
    const responses = [response, { errorCode: 0 }];
    const api = { ...ListGroups, decodeResponse: () => responses.shift() };
    const h = startCluster().connect(1);
    expect(h.finish(h.call(LEADER, { api, idempotent: true }))).toMatchObject({ response });
  });

  it("a partition's error leads to a retry although the top-level error code is 0", () => {
    const h = startCluster(
      {},
      [1, 2].map((nodeId) => ({ nodeId, versions: { Fetch: { max: 10 } } })),
    );
    const partitions = [{ partition: 0, fetchOffset: 0n, partitionMaxBytes: 1_000 }];
    const message = { maxWaitMs: 0, minBytes: 0, topics: [{ topic: "t", partitions }] };
    expect(h.setLeader(2).servedBy(h.call(LEADER, { api: Fetch, message }))).toBe(2);
  });

  it("UNKNOWN_TOPIC_ID is returned after five retries", () => {
    const h = startCluster().respondWith(1, 100);
    expect(h.finish(h.call(LEADER), 10_000)).toMatchObject({ response: { errorCode: 100 } });
    expect(h.requests("ListGroups")).toHaveLength(6);
  });

  it("a leadership error on another kind of route is returned, and refreshes the metadata", () => {
    for (const route of ["any", { node: 1 }] as const) {
      const h = startCluster().connect(1).respondWith(1, 6, 0);
      expect(h.finish(h.call(route))).toMatchObject({ response: { errorCode: 6 } });
      expect(h.refreshes).toHaveLength(2);
    }
  });

  it("a leadership error refreshes the metadata even if its call has timed out", () => {
    const h = startCluster().connect(1).respondWith(1, 6);
    h.listener(1).latencyMs = 1_000;
    h.call(LEADER, { timeoutMs: 500 });
    expect(h.run(5_000).refreshes).toHaveLength(2);
  });

  it("other error codes are returned without a retry or a refresh", () => {
    const h = startCluster();
    for (const errorCode of [1, 7, 22, 25, 35, 42, 87, 129]) {
      expect(h.respondWith(1, errorCode).finish(h.call(LEADER)))
        .toMatchObject({ response: { errorCode } });
    }
    expect(h.run(1_000).refreshes).toHaveLength(1);
  });

  it("NOT_CONTROLLER clears the cached controller and retries at the new one", () => {
    const h = startCluster().connect(1, 2).respondWith(1, 41);
    const id = h.call("controller");
    h.fake.controllerId = 2;
    expect(h.run(1).view.controllerId).toBe(-1);
    expect(h.servedBy(id)).toBe(2);
  });
});
