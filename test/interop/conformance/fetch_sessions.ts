// Scenarios for fetch sessions (KIP-227).

import { setTimeout as sleep } from "node:timers/promises";
import { expect } from "vitest";
import { IsolationLevel } from "../../../codec/protocol/enums.ts";
import { Fetch, type FetchRequestInit } from "../../../codec/protocol/messages/fetch.ts";
import { Producer } from "./helpers/producer.ts";
import { createBatch, Topic } from "./helpers/topic.ts";
import { listVersions, type Scenarios, type Side } from "./side.ts";

const FIRST_SESSION_VERSION = 7;
const LONG_WAIT_MS = 20_000;

type Topics = FetchRequestInit["topics"];

/** Returns the `topics` of a request for these offsets, which are keyed by partition. */
function at({ name, topicId }: Topic, offsets: Record<number, number>, fields = {}): Topics {
  const partitions = Object.entries(offsets).map(([index, offset]) => (
    { partition: Number(index), fetchOffset: BigInt(offset), partitionMaxBytes: 10_000, ...fields }
  ));
  return [{ topic: name, topicId, partitions }];
}

function forget({ name, topicId }: Topic, ...partitions: number[]): Partial<FetchRequestInit> {
  return { forgottenTopicsData: [{ topic: name, topicId, partitions }] };
}

/** Creates a session, and returns a function that sends a request with its next epoch. */
async function open(side: Side, topics: Topics, sessionVersion?: number) {
  const session = { sessionId: 0, sessionEpoch: 0 };
  function fetch(
    topics: Topics = [],
    fields: Partial<FetchRequestInit> = {},
    version = sessionVersion,
  ) {
    const request = { maxWaitMs: 0, minBytes: 1, topics, ...session, ...fields };
    if (fields.sessionEpoch === undefined) session.sessionEpoch++;
    return side.call(Fetch, request, version);
  }
  session.sessionId = (await fetch(topics)).sessionId;
  expect(session.sessionId).not.toBe(0);
  return fetch;
}

export const fetchSessionScenarios: Scenarios = {
  async "opens, continues and closes a fetch session in every version"(side) {
    const topic = await Topic.create(side, 2);
    await topic.produce(createBatch(2));
    for (const version of listVersions(Fetch).filter((it) => it >= FIRST_SESSION_VERSION)) {
      const fetch = await open(side, at(topic, { 0: 0 }), version);
      await fetch();
      await fetch(at(topic, { 0: 2, 1: 0 }));
      await fetch();
      for (const sessionEpoch of [3, 5, -2]) {
        await side.fails("INVALID_FETCH_SESSION_EPOCH", fetch([], { sessionEpoch }));
      }
      const otherKind = fetch([], { sessionEpoch: 4 }, version < 13 ? 13 : 12);
      await side.fails("FETCH_SESSION_TOPIC_ID_ERROR", otherKind);
      await fetch();
      await fetch(at(topic, { 0: 0 }), { sessionEpoch: version % 2 ? -1 : 0 });
      await side.fails("FETCH_SESSION_ID_NOT_FOUND", fetch());
    }
  },

  async "forgets the partitions of a fetch session"(side) {
    const topic = await Topic.create(side, 3);
    const fetch = await open(side, at(topic, { 0: 0, 1: 0, 2: 0 }));
    for (const index of [0, 1]) await topic.produce(createBatch(), { index });
    await fetch([], forget(topic, 0, 7));
    await fetch(at(topic, { 1: 0 }), forget(topic, 1));
    await fetch(at(topic, { 0: 1 }));
    await fetch([], forget(topic, 0, 2));
    await side.fails("FETCH_SESSION_ID_NOT_FOUND", fetch());
    const empty = await open(side, []);
    await empty(at(topic, { 0: 0 }));
  },

  async "reports only the changes in a fetch session"(side) {
    const topic = await Topic.create(side, 2);
    await topic.produce(createBatch(2));
    const fetch = await open(side, at(topic, { 0: 2, 1: 0 }));
    await topic.deleteRecords(1n);
    await fetch();
    await side.fails("OFFSET_OUT_OF_RANGE", fetch(at(topic, { 0: 0 })));
    await side.fails("OFFSET_OUT_OF_RANGE", fetch());
    await fetch(at(topic, { 0: 2 }));
    await fetch(at(topic, { 0: 3 }, { lastFetchedEpoch: 0 }));
    await fetch();
    await fetch(at(topic, { 0: 2 }));

    // An open transaction moves only the high watermark.
    await (await Producer.start(side, topic, 2)).send(0);
    const committed = { isolationLevel: IsolationLevel.READ_COMMITTED };
    await fetch([], committed);
    await fetch([], committed);
  },

  async "lets the partitions of a fetch session take turns"(side) {
    const [a, b] = [await Topic.create(side, 2, "a"), await Topic.create(side, 1, "b")];
    for (const [topic, index] of [[a, 0], [a, 1], [b, 0]] as const) {
      await topic.produce(createBatch(), { index });
    }
    const fetch = await open(side, [...at(a, { 0: 0, 1: 0 }), ...at(b, { 0: 0 })]);
    for (let i = 0; i < 4; i++) await fetch([], { maxBytes: 1 });
    // The response lists the first topic twice.
    expect((await fetch()).responses).toHaveLength(3);
  },

  async "waits for records in a fetch session"(side) {
    const topic = await Topic.create(side);
    const fetch = await open(side, at(topic, { 0: 0 }));
    const waiting = fetch([], { maxWaitMs: LONG_WAIT_MS });
    await sleep(300);
    await topic.produce(createBatch());
    await waiting;

    const overtaken = fetch(at(topic, { 0: 1 }), { maxWaitMs: LONG_WAIT_MS });
    await sleep(300);
    await fetch();
    await topic.produce(createBatch());
    await side.fails("INVALID_FETCH_SESSION_EPOCH", overtaken);
  },

  async "follows a recreated topic in a fetch session"(side) {
    const old = await Topic.create(side);
    const byName = await open(side, at(old, { 0: 0 }), 12);
    const byId = await open(side, at(old, { 0: 0 }));
    await old.delete();
    for (const fetch of [byName, byId]) await side.fails("UNKNOWN_TOPIC_OR_PARTITION", fetch());
    const topic = await Topic.create(side);
    await topic.produce(createBatch());
    await byName();
    await side.fails("INCONSISTENT_TOPIC_ID", byId());
    await side.fails("INCONSISTENT_TOPIC_ID", byId(at(old, { 0: 0 }, { currentLeaderEpoch: 1 })));
    await side.fails("INCONSISTENT_TOPIC_ID", byId(at(topic, { 0: 1 })));
    await byId(at(topic, { 0: 0 }), forget(old, 0));
    await side.fails("UNKNOWN_TOPIC_ID", byId(at(old, { 0: 0 })));
  },

  async "does not wait at an offset beyond the last stable offset"(side) {
    const topic = await Topic.create(side);
    await (await Producer.start(side, topic, 2)).send(0);
    const startMs = performance.now();
    const isolationLevel = IsolationLevel.READ_COMMITTED;
    await topic.fetch({ fetchOffset: 1n, isolationLevel, maxWaitMs: LONG_WAIT_MS });
    expect(performance.now() - startMs).toBeLessThan(LONG_WAIT_MS / 2);
  },
};
