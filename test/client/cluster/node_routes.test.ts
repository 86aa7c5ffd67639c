import { describe, expect, it } from "vitest";
import { parseRedirector } from "kafka-wire";
import { Fetch } from "kafka-wire/messages/fetch";
import { ListGroups } from "kafka-wire/messages/list-groups";
import { Produce, ProduceServer } from "kafka-wire/messages/produce";
import { encodePlainBatch } from "kafka-wire/records";
import {
  type ClusterHarness,
  COORDINATOR,
  LEADER,
  startCluster,
} from "../../support/cluster_harness.ts";
import { range } from "../../support/lists.ts";

const records = encodePlainBatch({ records: [{ timestamp: 0n, value: new Uint8Array(1) }] });
const produce = (name = "t") => ({
  api: Produce,
  message: { acks: 1, timeoutMs: 1, topicData: [{ name, partitionData: [{ index: 0, records }] }] },
});
const partitions = [{ partition: 0, fetchOffset: 0n, partitionMaxBytes: 1 }];
const FETCH = {
  api: Fetch,
  message: { maxWaitMs: 0, minBytes: 0, topics: [{ topic: "t", partitions }] },
};
/** From version 11, a follower serves a consumer too. */
const LEADER_FETCH = { ...FETCH, api: { ...Fetch, maxVersion: 10 } };
/** Moves the only replica, so that no other broker serves a Fetch. */
function moveReplica(h: ClusterHarness, nodeId: number): ClusterHarness {
  Object.assign(h.fake.topic("t")!.partitions[0]!, { replicas: [nodeId], isr: [nodeId] });
  return h.setLeader(nodeId);
}
const getLeader = (h: ClusterHarness) => h.view.partitionsOf("t")[0]!.leaderId;

describe("Leader hints (KIP-951)", () => {
  const REQUESTS = {
    "Produce": produce(),
    "Produce v10": { ...produce(), api: { ...Produce, maxVersion: 10 } },
    "Fetch": FETCH,
  };
  for (const [name, request] of Object.entries(REQUESTS)) {
    it(`of ${name} update the leader and the nodes before the call completes`, () => {
      const h = startCluster().connect(1);
      const { generation } = h.view;
      h.addBroker(3);
      h.finish(moveReplica(h, 3).call({ node: 1 }, request));
      expect([getLeader(h), h.nodeIds, h.view.generation]).toEqual([3, [1, 2, 3], generation]);
      expect(h.timeline("nodesChanged", "topicsChanged", "callCompleted").slice(-3))
        .toEqual(["nodesChanged", "topicsChanged", "callCompleted"]);
      expect(h.run(150).view.generation).toBe(generation + 1);
    });
  }

  /** Returns the leader after a hint that is valid apart from `fields`. */
  function sendHint(fields: object): number {
    const h = startCluster();
    const { topicId, ...currentLeader } = {
      topicId: h.view.topicIdOf("t")!,
      leaderId: 2,
      leaderEpoch: 1,
      ...fields,
    };
    const partitionResponses = [{ index: 0, errorCode: 6, baseOffset: -1n, currentLeader }];
    h.broker(1).on(ProduceServer, () => ({ responses: [{ topicId, partitionResponses }] }));
    // The response has only the ID. As after a recreated topic, the request says that it is "t".
    const { message } = produce();
    const topicData = [{ ...message.topicData[0], topicId }];
    const id = h.call({ node: 1 }, { api: Produce, message: { ...message, topicData } });
    expect(h.servedBy(id)).toBe(1);
    return getLeader(h);
  }

  const IGNORED = {
    "an epoch that is not newer": { leaderEpoch: 0 },
    "another topic ID": { topicId: "AAAAAAAAAAAAAAAAAAAABw" },
    "a leader without an address": { leaderId: 9 },
  };
  for (const [name, fields] of Object.entries(IGNORED)) {
    it(`are ignored for ${name}`, () => {
      expect([sendHint({}), sendHint(fields)]).toEqual([2, 1]);
    });
  }

  it("move a call that is waiting for the old leader to accept a connection", () => {
    const h = startCluster({}, [1, 2, 3]).connect(2, 3).kill(1, "blackHole").run(1_000);
    const waiting = h.patchMetadata(() => ({ brokers: [] })).call(LEADER, FETCH);
    h.finish(moveReplica(h, 2).call({ node: 3 }, FETCH));
    expect(h.servedBy(waiting, 20)).toBe(2);
  });

  it("replace the connection to a new leader whose address has changed", () => {
    const h = startCluster().connect(1, 2).moveNode(2, "new.test");
    h.finish(moveReplica(h, 2).call({ node: 1 }, FETCH));
    expect(h.connect(2).dials.at(-1)).toContain("new.test:9092");
  });

  it("redirect calls with a leader route without a backoff or a refresh", () => {
    const h = moveReplica(startCluster().connect(1, 2), 2);
    h.patchMetadata(() => ({ brokers: [] }));
    const ids = range(1, 4).map(() => h.call(LEADER, FETCH));
    expect(ids.map((id) => h.servedBy(id, 20))).toEqual([2, 2, 2]);
  });
});

describe("A node route", () => {
  for (const mode of ["down", "blackHole", "silent"] as const) {
    it(`refreshes the metadata every second while its node is ${mode}`, () => {
      const h = startCluster().setMode(mode, 2);
      h.handle({ type: "awaitRoute", id: 1, route: { node: 2 } });
      for (const epoch of range(1, 9)) {
        expect(h.setLeader(1, epoch).run(1_200).view.partitionsOf("t")[0]!.leaderEpoch).toBe(epoch);
      }
    });
  }

  it("reports a wrong broker once until the node works again, and replaces the connection", () => {
    const h = startCluster({ metadataClusterCheckEnable: false }).connect(2);
    const sendMany = (brokerId: number) => {
      h.kill(1, "normal").listener(1).broker = h.broker(brokerId);
      h.run(200);
      for (const _ of range(1, 21)) h.connect(1).run(150).finish(h.call({ node: 1 }, LEADER_FETCH));
      return h.events("misrouteSuspected").length;
    };
    expect([sendMany(2), sendMany(1), sendMany(2)]).toEqual([1, 1, 2]);
    expect(h.dials).toContain("n:1/main.3 b1.test:9092");
  });

  it("does not report a node that the metadata does not name as the leader", () => {
    const h = startCluster();
    for (const _ of range(1, 11)) h.run(150).finish(h.call({ node: 2 }, FETCH));
    expect(h.events("misrouteSuspected")).toEqual([]);
  });
});

describe("Calls with the same node route and no retries", () => {
  const submit = (h: ClusterHarness, id: number) =>
    h.submitCall(
      { node: 1 },
      { api: ListGroups, message: { statesFilter: [`${id}`] }, retries: 0 },
    );
  const listReceived = (h: ClusterHarness) =>
    h.requests("ListGroups").flatMap(({ body }) => Object(body).statesFilter.map(Number));
  const redirect = (h: ClusterHarness) => {
    h.listener("other.test:9092").broker = h.broker(1);
    h.submit({ type: "setRedirector", redirector: parseRedirector("node:1 => other.test") });
  };
  const cut = (h: ClusterHarness) => {
    for (const socket of h.network.listOpenSockets(h.listener(1))) socket.cut();
    h.submit({ type: "peerClosed", ...h.socketId("n:1/main") });
  };

  for (const [name, disturb] of Object.entries({ "fails": cut, "is retired": redirect })) {
    it(`stay in order if the connection ${name} while they are unsent`, () => {
      // New metadata would reroute all calls, oldest first.
      const h = startCluster().connect(1, 2).hold("Metadata", 2).kill(1, "normal").run(200);
      h.requestRefresh().connect(1);
      for (const id of range(1, 5)) submit(h, id);
      disturb(h);
      submit(h, 5);
      h.poll();
      expect(listReceived(h.run(1_000))).toEqual(range(1, 6));
    });
  }

  it("stay in order while the connection is throttled and the metadata is refreshed", () => {
    const h = startCluster();
    h.broker(1).injectFault({ kind: "throttle", api: "ListGroups", throttleTimeMs: 300, times: 3 });
    for (const id of range(1, 21)) {
      submit(h, id);
      h.requestRefresh().run(30);
    }
    expect([listReceived(h.run(2_000)), h.effects("throttled").length > 0])
      .toEqual([range(1, 21), true]);
  });

  it("wait for those in flight on a retired connection", () => {
    const h = startCluster().connect(1).hold("ListGroups", 1);
    submit(h, 1);
    redirect(h);
    submit(h, 2);
    h.poll();
    expect(listReceived(h.run(1_000))).toEqual([1]);
    expect(listReceived(h.release(1).run(100))).toEqual([1, 2]);
  });

  it("wait for one that needs a topic ID", () => {
    const h = startCluster().connect(1).useTopics([]).refresh();
    const api = { ...Produce, minVersion: 13 };
    h.call({ node: 1 }, { ...produce(), api, retries: 0 });
    h.call({ node: 1 }, { retries: 0 });
    expect(h.run(1_000).requestLog().slice(-2))
      .toEqual(["n:1/main Produce", "n:1/main ListGroups"]);
  });
});

describe("A call that times out at a frozen coordinator", () => {
  for (const state of ["in flight", "waiting for its connection"]) {
    it(`makes the next call look it up at another node, if it was ${state}`, () => {
      let nodeId = 1;
      const h = startCluster().patchCoordinator(() => ({ nodeId })).connect(1);
      if (state === "in flight") h.finish(h.call(COORDINATOR));
      else h.setMode("silent", 1);
      const id = h.hold("ListGroups", 1).call(COORDINATOR, { timeoutMs: 500 });
      expect(h.summarize(id)).toMatch(/^CALL_TIMEOUT/);
      nodeId = 2;
      h.hold("FindCoordinator", 1).hold("Metadata", 1);
      expect(h.servedBy(h.call(COORDINATOR, { timeoutMs: 500 }))).toBe(2);
    });
  }
});
