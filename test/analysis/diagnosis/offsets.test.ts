import { describe, expect, it } from "vitest";
import { ErrorCode } from "kafka-wire";
import { type CaptureSummary, Summary } from "kafka-wire/analysis";
import { formatSummary } from "../../../codec/analysis/summary/format_summary.ts";
import { decodeCapture } from "kafka-wire/capture";
import { registry } from "kafka-wire/messages";
import { encodePlainBatch } from "kafka-wire/records";
import type { Stage } from "./cases.ts";
import { Consumer } from "./consumer.ts";
import { BROKER, diagnose, every, ONE, Scenario } from "./scenario.ts";

async function summarize(stage: Stage, filter = ""): Promise<CaptureSummary> {
  const scenario = new Scenario();
  stage(scenario);
  const events = decodeCapture(scenario.toFile(), registry, { records: "batches" });
  const summary = new Summary(events, { filter });
  for await (const _event of events);
  return summary.read();
}

/** Returns a member of group `g` that has committed 10, and read up to 20 of 50 offsets. */
function read(s: Scenario): Consumer {
  return new Consumer(s).fetchOffset(1, 10).fetch(2, 10, 20, { end: 50 });
}

function readInTwoGroups(s: Scenario): void {
  read(s);
  new Consumer(s, { client: "cat", readsCommitted: true }).fetch(3, 0, 5, {
    stable: 30,
    end: 1_050,
  });
}

const [OTHER_ID, THIRD_ID] = ["BBECAwQFBgcICQoLDA0ODw", "CCECAwQFBgcICQoLDA0ODw"];

/** Fetches from offset 20 of a topic whose name the capture does not show. */
function fetchById(consumer: Consumer, time: number, topicId: string): Consumer {
  const sent = { partition: 0, fetchOffset: 20n, partitionMaxBytes: 1_000 };
  const result = {
    partitionIndex: 0,
    errorCode: 0,
    highWatermark: 50n,
    lastStableOffset: 50n,
    records: null,
  };
  const request = { maxWaitMs: 500, minBytes: 1, topics: [{ topicId, partitions: [sent] }] };
  consumer.link.call(time, "Fetch", 13, request, {
    responses: [{ topicId, partitions: [result] }],
  });
  return consumer;
}

const FAILED = { errorCode: ErrorCode.NOT_LEADER_OR_FOLLOWER };
/** A request in a fetch session, which lists no partition whose offset is unchanged. */
const IN_SESSION = { request: { sessionEpoch: 5, topics: [] } };

describe("the lags of a summary", () => {
  it("have the offsets of each consumer, the largest lag first", async () => {
    const log = { topic: "orders", partition: 0, lastStableOffset: 30, endOffset: 1_050 };
    expect((await summarize(readInTwoGroups)).lags).toStrictEqual([
      { ...log, clientId: "cat", position: 5, lag: 1_045 },
      { ...log, group: "g", clientId: "app", position: 20, committed: 10, lag: 1_040 },
    ]);
  });

  it("count from the first fetch for a group that has not committed", async () => {
    const { lags } = await summarize((s) => new Consumer(s).fetchOffset(1, -1).fetch(2, 10, 50));
    expect(lags).toMatchObject([{ position: 50, lag: 40 }]);
  });

  it("are printed as a table", async () => {
    const lines = formatSummary(await summarize(readInTwoGroups));
    const start = lines.findIndex((line) => line.startsWith("Consumer"));
    expect(lines.slice(start, start + 3).map((line) => line.trim().split(/ {2,}/))).toEqual([
      ["Consumer", "partition", "position", "committed", "end", "lag", "notes"],
      ["client cat", "orders-0", "5", "1,050", "1,045", "open transaction at 30"],
      ["group g", "orders-0", "20", "10", "1,050", "1,040", "open transaction at 30"],
    ]);
  });

  it("are printed for 20 partitions", async () => {
    const lines = formatSummary(
      await summarize((s) =>
        every(1, 22).reduce(
          (c, i) => c.fetch(1 + i, 0, 1, { partition: i, end: 1 + i }),
          new Consumer(s),
        )
      ),
    );
    expect(lines.filter((line) => /client app +orders-/.test(line))).toHaveLength(20);
    expect(lines.join("\n")).toContain("2 more partitions with less lag");
  });

  it("name the client that commits, unless it is a tool or a producer", async () => {
    for (
      const [memberId, txn, expected] of [
        ["m", "", "app"],
        ["", "t", undefined],
        ["", "", undefined],
      ] as const
    ) {
      const { lags } = await summarize((s) =>
        new Consumer(s, { memberId }).commit(1, 10, { txn }).listOffset(2, 50)
      );
      expect(lags.map(({ clientId }) => clientId)).toEqual([expected]);
    }
  });

  it("are limited to the clients that a filter matches", async () => {
    expect((await summarize(readInTwoGroups, "client==app")).lags).toMatchObject([{ group: "g" }]);
  });

  it("have no client or position if only a tool requested the offsets", async () => {
    const { lags } = await summarize((s) => new Consumer(s).fetchOffset(1, 10).listOffset(2, 50));
    expect(lags)
      .toStrictEqual([{
        group: "g",
        topic: "orders",
        partition: 0,
        committed: 10,
        endOffset: 50,
        lag: 40,
      }]);
  });

  /** Each entry is a group or else a client, its position, its committed offset and the log's end. */
  const cases: Record<string, [Stage, ...string[]]> = {
    "follow a commit": [(s) => read(s).commit(3, 20), "g 20 20 50"],
    "follow a commit in a transaction": [(s) => read(s).commit(3, 20, { txn: "t" }), "g 20 20 50"],
    "follow a commit that deletes the offset": [(s) => read(s).commit(3, -1), "g 20 - 50"],
    "follow a producer": [
      (s) => read(s).link.metadata(3, ONE).produce(4, { offset: 50, records: 5 }),
      "g 20 10 55",
    ],
    "follow a topic whose name appears later": [
      (s) => {
        s.connect(0, BROKER).produce(0.5, { offset: 70 }).metadata(0.6, ONE).produce(0.7, {
          partition: 1,
        });
        read(s);
      },
      "g 20 10 71",
    ],
    "ignore requests that fail": [
      (s) =>
        read(s).commit(3, 20, FAILED).fetchOffset(4, 15, FAILED).listOffset(5, 90, FAILED)
          .fetch(6, 20, 20, { ...FAILED, end: 90 }).link.metadata(7, ONE)
          .produce(8, { ...FAILED, offset: 90 }),
      "g 20 10 50",
    ],
    "ignore the offset of a timestamp": [
      (s) => read(s).listOffset(3, 90, { timestamp: 5n }),
      "g 20 10 50",
    ],
    "ignore a follower": [(s) => new Consumer(s).fetch(1, 0, 5, { request: { replicaId: 2 } })],
    "ignore a batch before the requested offset": [
      (s) => read(s).fetch(3, 20, 20, { end: 50 }).fetch(4, 5, 15, { ...IN_SESSION, end: 50 }),
      "g 20 10 50",
    ],
    "ignore an offset that is too large to be exact": [
      (s) => read(s).fetch(3, 20, 20, { end: 2 ** 60 }),
      "g 20 10 50",
    ],
    "read the offsets in an old version of OffsetFetch": [(s) => {
      const partitions = [{ partitionIndex: 0, committedOffset: 10n, metadata: "", errorCode: 0 }];
      const link = s.connect(0, BROKER).call(
        1,
        "OffsetFetch",
        5,
        { groupId: "g", topics: null },
        { topics: [{ name: "orders", partitions }] },
      );
      new Consumer(link).fetch(2, 10, 20);
    }, "g 20 10 20"],
    "do not link a producer that commits in a transaction": [
      (s) => new Consumer(s).commit(1, 10, { txn: "t" }).fetch(2, 30, 40, { end: 50 }),
      "g - 10 50",
      "app 40 - 50",
    ],
    "do not link a tool that commits": [
      (s) => new Consumer(s, { memberId: "" }).commit(1, 10).fetch(2, 30, 40, { end: 50 }),
      "g - 10 50",
      "g 40 - 50",
    ],
    "ignore placeholders for offsets": [
      (s) => read(s).listOffset(3, -1).fetch(4, -1, -1),
      "g 20 10 50",
    ],
    "do not pair a response with an earlier request that has none": [(s) => {
      const consumer = read(s).listOffset(3, 50);
      const topics = [{ name: "orders", partitions: [{ partitionIndex: 0, timestamp: -1n }] }];
      consumer.link.call(4, "ListOffsets", 5, { replicaId: -1, topics });
      consumer.listOffset(5, 90, { timestamp: 5n });
    }, "g 20 10 50"],
    "do not place a partition at the end if others may have filled the response": [(s) => {
      const records = encodePlainBatch({ records: [{ timestamp: 0n, value: null }] });
      const partitions = [records, null].map((records, partitionIndex) => ({
        partitionIndex,
        errorCode: 0,
        highWatermark: 50n,
        lastStableOffset: 50n,
        records,
      }));
      const request = { maxWaitMs: 500, minBytes: 1, ...IN_SESSION.request };
      s.connect(0, BROKER).call(1, "Fetch", 11, request, {
        responses: [{ topic: "orders", partitions }],
      });
    }, "app 1 - 50"],
    "omit a partition whose end is unknown": [(s) => new Consumer(s).fetchOffset(1, 10)],
    "omit a group without an offset": [(s) => new Consumer(s).fetchOffset(1, -1).listOffset(2, 50)],
    "link a client to its group at its first commit": [
      (s) => new Consumer(s).fetch(1, 10, 20).commit(2, 20).fetch(3, 20, 30),
      "g 30 20 30",
    ],
    "have no position for a client ID that commits for two groups": [
      (s) => {
        read(s).commit(3, 20);
        new Consumer(s, { group: "h" }).commit(4, 30);
      },
      "g - 20 50",
      "h - 30 50",
    ],
    "do not link a client on another host": [
      (s) => {
        read(s);
        new Consumer(s, { host: "10.0.0.50" }).fetch(3, 40, 45);
      },
      "g 20 10 50",
      "app 45 - 50",
    ],
    "find the position in a session that began before the capture": [
      (s) => new Consumer(s).fetch(1, 10, 20, { ...IN_SESSION, end: 50 }),
      "app 20 - 50",
    ],
    "place a session that receives nothing at the end": [
      (s) => new Consumer(s).fetch(1, 0, 0, { ...IN_SESSION, stable: 30, end: 50 }),
      "app 50 - 50",
    ],
    "place it at the last stable offset with read_committed": [
      (s) =>
        new Consumer(s, { readsCommitted: true }).fetch(1, 0, 0, {
          ...IN_SESSION,
          stable: 30,
          end: 50,
        }),
      "app 30 - 50",
    ],
    "forget a topic that was deleted": [
      (s) => read(s).link.metadata(3, { ...ONE, errorCode: ErrorCode.UNKNOWN_TOPIC_OR_PARTITION }),
    ],
    "start again for a topic with a new ID": [
      (s) => {
        const consumer = read(s);
        consumer.link.metadata(2.5, ONE).metadata(3, { ...ONE, topicId: OTHER_ID });
        consumer.fetchOffset(4, -1).fetch(5, 0, 5);
      },
      "g 5 - 5",
    ],
    "match the only topic ID of a client with the only name that it commits": [
      (s) => fetchById(new Consumer(s), 1, OTHER_ID).commit(2, 5).commit(3, 5),
      "g 20 5 50",
    ],
    "do not match one of two topic IDs with a name": [
      (s) => fetchById(fetchById(new Consumer(s), 1, OTHER_ID), 1.5, THIRD_ID).commit(2, 5),
      "g 20 - 50",
      "g 20 - 50",
    ],
  };
  for (const [name, [stage, ...expected]] of Object.entries(cases)) {
    it(name, async () => {
      expect(
        (await summarize(stage)).lags.map(({ group, clientId, position, committed, endOffset }) =>
          `${group ?? clientId} ${position ?? "-"} ${committed ?? "-"} ${endOffset}`
        ),
      ).toEqual(expected);
    });
  }
});

it("does not claim that two members that fetch a partition have one client ID", async () => {
  const scenario = new Scenario();
  const [a, b] = ["mailer-1", "mailer-2"].map((client) => new Consumer(scenario, { client }));
  a!.fetchOffset(0.5, 0).fetch(1, 0, 10).commit(1.5, 10);
  b!.fetchOffset(0.6, 0).fetch(2.5, 10, 20).commit(3, 15);
  a!.fetch(4.5, 10, 30);
  const { unchecked } = (await diagnose(scenario.toFile())).examined;
  expect(unchecked.find(({ name }) => name === "offsets")?.reason)
    .toBe("the fetches of a partition may come from several consumers");
});
