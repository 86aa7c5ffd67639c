// A capture that starts after its clients lacks the offsets of groups and the names of topic IDs.

import { describe, expect, it } from "vitest";
import { type Finding, formatDiagnosis, Summary } from "kafka-wire/analysis";
import { decodeCapture } from "kafka-wire/capture";
import { ErrorCode, registry } from "kafka-wire/messages";
import { encodePlainBatch } from "kafka-wire/records";
import { Traffic } from "../../../codec/analysis/traffic/traffic.ts";
import { LagHistory } from "../../../codec/tools/inspector/worker/lag_history.ts";
import { all, describeCases, type Stage } from "./cases.ts";
import { Consumer } from "./consumer.ts";
import { BROKER, diagnose, every, type Link, ONE, Scenario } from "./scenario.ts";

/** The ID of `orders`, and that of another topic. */
const ORDERS = "AAECAwQFBgcICQoLDA0ODw";
const OTHER = "BBECAwQFBgcICQoLDA0ODw";

/** Fetches from offset 100 of a log that ends at 900, and receives nothing. */
function fetchById(link: Link, time: number, topicId: string, request = {}, stable = 900n): void {
  const partitions = [{ partition: 0, fetchOffset: 100n, partitionMaxBytes: 1_000 }];
  const result = { partitionIndex: 0, errorCode: 0, highWatermark: 900n, lastStableOffset: stable };
  const topics = [{ topicId, partitions }];
  link.call(
    time,
    "Fetch",
    13,
    { maxWaitMs: 500, minBytes: 1, topics, ...request },
    { responses: [{ topicId, partitions: [{ ...result, records: null }] }] },
  );
}

function commitById(link: Link, time: number, topicId: string): void {
  const partitions = [{ partitionIndex: 0, committedOffset: 100n, errorCode: 0 }];
  const topics = [{ topicId, partitions }];
  link.call(time, "OffsetCommit", 10, { groupId: "g", memberId: "m", topics }, { topics });
}

/** Fetches from offset `from`, and receives a batch up to `to` unless they are equal. */
function receiveById(
  link: Link,
  time: number,
  topicId: string,
  from: number,
  to: number,
  end = to,
): void {
  const topics = [{
    topicId,
    partitions: [{ partition: 0, fetchOffset: BigInt(from), partitionMaxBytes: 1 }],
  }];
  const records = from === to ? null : encodeBatch(from, to);
  const partitions = [{ partitionIndex: 0, errorCode: 0, highWatermark: BigInt(end), records }];
  link.call(
    time,
    "Fetch",
    13,
    { maxWaitMs: 500, minBytes: 1, topics },
    { responses: [{ topicId, partitions }] },
  );
}

function encodeBatch(from: number, to: number): Uint8Array {
  const range = { baseOffset: BigInt(from), lastOffset: BigInt(to - 1) };
  return encodePlainBatch({ ...range, records: [{ timestamp: 0n, value: null }] });
}

function commitByName(link: Link, time: number, name: string, offset: number): void {
  const partitions = [{ partitionIndex: 0, committedOffset: BigInt(offset), errorCode: 0 }];
  const body = { groupId: "g", memberId: "m", topics: [{ name, partitions }] };
  link.call(time, "OffsetCommit", 8, body, body);
}

const TIMES = every(5, 5, 1);

/** A member fetches the topics by ID, and keeps committing offset 100 of `orders` by name. */
function stall(...topicIds: string[]): Stage {
  return (s) => {
    const link = s.resume();
    for (const time of TIMES) {
      for (const topicId of time < 10 ? topicIds.slice(0, 1) : topicIds) {
        fetchById(link, time, topicId);
      }
      new Consumer(link).commit(time + 1, 100);
    }
  };
}

describeCases("a topic that is fetched by its ID", {
  "is the one topic that its client commits": [
    stall(ORDERS),
    'error stuck-consumer: Group "g" is stuck on orders-0…its name is inferred',
  ],
  "gets its name from later metadata": [(s) => {
    const link = s.resume();
    fetchById(link, 1, ORDERS);
    fetchById(link.metadata(2, { brokers: { 1: BROKER } }), 3, ORDERS);
  }, 'info consumer-lag: Client "app" is at least 800 offsets behind on orders-0 |'],
  "keeps its offsets if its client commits several topics by ID": [
    (s) => {
      const link = s.resume();
      for (const time of TIMES) {
        commitById(link, time, ORDERS);
        fetchById(link, time + 1, ORDERS);
      }
      commitById(link, 23, OTHER);
    },
    `error stuck-consumer: Group "g" is stuck on ${ORDERS}-0…has the topic ID ${ORDERS}, but no name. |`,
  ],
  "is not reported again for a follower": [(s) => {
    const [consumer, follower] = [new Consumer(s.resume()), s.resume(BROKER, "follower")];
    for (const time of [1, 7]) {
      consumer.fetch(time, 900, 900, { stable: 100 });
      fetchById(follower, time, ORDERS, { replicaId: 2 }, 100n);
    }
  }, "info open-transaction: An open transaction blocks orders-0"],
});

/** Two logs end at 900 and 5,000. The group is behind on the second, and its first commit is 900. */
function passOtherEnd(firstCommitAt: number): Stage {
  return (s) => {
    const [first, second] = [s.resume(), s.resume()];
    for (const time of every(1, 12, 1)) {
      receiveById(first, time, ORDERS, 900, 900);
      receiveById(second, time + 0.8, OTHER, 2_000, 2_000, 5_000);
    }
    for (const [i, time] of every(2, 4, firstCommitAt).entries()) {
      commitByName(first, time, "refunds", 900 + i);
    }
  };
}

/** A client without a group fetches the first batch by ID, after it was written to these topics. */
function copy(...names: string[]): Stage {
  return (s) => {
    const [consumer, producer] = [s.resume(), s.resume(BROKER, "writer")];
    receiveById(consumer, 1, ORDERS, 0, 0, 800);
    const partitionData = [{ index: 0, records: encodeBatch(0, 1) }];
    const topicData = names.map((name) => ({ name, partitionData }));
    producer.call(2, "Produce", 9, { acks: 0, timeoutMs: 1_000, topicData });
    receiveById(consumer, 3, ORDERS, 0, 1, 800);
  };
}

const BEHIND_ON_REFUNDS =
  'info consumer-lag: Group "g" is at least 4,097 offsets behind on refunds-0…log ends at 5,000';

describeCases("the name of a topic ID", {
  "is not inferred from one commit that is far from the end": [(s) => {
    const link = s.resume();
    for (const time of [1, 3]) fetchById(link, time, ORDERS);
    commitByName(link, 4, "refunds", 100);
  }],
  "is not inferred from a commit that happens to be at the end of another log": [
    passOtherEnd(3.5),
    BEHIND_ON_REFUNDS,
  ],
  "is not inferred before each connection has shown its topics": [
    passOtherEnd(1.5),
    BEHIND_ON_REFUNDS,
  ],
  "is withdrawn with its offsets if metadata contradicts it": [(s) => {
    const link = s.resume();
    for (const time of TIMES) {
      fetchById(link, time, ORDERS);
      commitByName(link, time + 1, "refunds", 100);
    }
    link.metadata(23, ONE);
  }],
  "is inferred from a batch that was produced by name": [
    copy("refunds"),
    'info consumer-lag: Client "app" is at least 799 offsets behind on refunds-0…name is inferred',
  ],
  "is not inferred from a batch that went to two topics": [
    copy("refunds", "audit"),
    `info consumer-lag: Client "app" is at least 799 offsets behind on ${ORDERS}-0`,
  ],
});

/** A member receives 10 records a second by ID, and commits once. The topic is named after that. */
const commitRarely: Stage = (s) => {
  const { link } = new Consumer(s.resume(), { memberId: "m" }).stay(0, 60);
  for (const time of every(1, 60, 1)) receiveById(link, time, ORDERS, 10 * time - 10, 10 * time);
  commitByName(link, 35.5, "orders", 320);
  link.metadata(35.7, ONE);
};

describe("A group whose topic is named late", () => {
  const scenario = new Scenario();
  commitRarely(scenario);

  it("is measured against the time that its first commit took", async () => {
    const diagnosis = await diagnose(scenario.toFile());
    expect(diagnosis.read()).toEqual([]);
    expect(diagnosis.verdict).toBe("healthy");
  });

  it("has the group and the name on all samples of the inspector's chart", async () => {
    const events = decodeCapture(scenario.toFile(), registry);
    const history = new LagHistory(Traffic.of(events));
    for await (const _event of events);
    const samples = history.read();
    expect(samples[0]!.seconds).toBeLessThan(2);
    const names = samples.flatMap(({ lags }) => lags.map((lag) => `${lag.consumer} ${lag.topic}`));
    expect(new Set(names)).toEqual(new Set(["g orders"]));
  });
});

/** Fetches two topics by ID, and commits them by name. The second is `lag` offsets behind. */
function readTwo(ends: readonly [number, number], lag = 0): Stage {
  return (s) => {
    const link = s.resume();
    for (const time of every(2, 15, 1)) {
      const offsets = ends.map((end) => BigInt(end + 10 * time));
      const byId = (read: (offset: bigint) => object) =>
        [ORDERS, OTHER].map((topicId, i) => ({ topicId, partitions: [read(offsets[i]!)] }));
      const topics = byId((end) => ({
        partition: 0,
        fetchOffset: end - 20n,
        partitionMaxBytes: 1,
      }));
      const result = { partitionIndex: 0, errorCode: 0, records: null };
      const responses = byId((highWatermark) => {
        const range = { baseOffset: highWatermark - 20n, lastOffset: highWatermark - 1n };
        const records = encodePlainBatch({ ...range, records: [{ timestamp: 0n, value: null }] });
        return { ...result, highWatermark, records };
      });
      link.call(time, "Fetch", 13, { maxWaitMs: 500, minBytes: 1, topics }, { responses });
      const committed = ["orders", "refunds"].map((name, i) => ({
        name,
        partitions: [{ ...result, committedOffset: offsets[i]! - BigInt(i * lag) }],
      }));
      const body = { groupId: "g", memberId: "m", topics: committed };
      link.call(time + 1, "OffsetCommit", 8, body, body);
    }
  };
}

describe("Two topics that are fetched by ID and committed by name", () => {
  const examine = async (stage: Stage) => {
    const scenario = new Scenario();
    stage(scenario);
    return await diagnose(scenario.toFile());
  };

  it("are matched by their offsets", async () => {
    expect((await examine(readTwo([100, 5_000]))).verdict).toBe("healthy");
  });

  it("are not swapped if the group is so far behind on one that it is near the other", async () => {
    expect((await examine(readTwo([100, 5_000], 4_905))).read().map(({ title }) => title))
      .toEqual(['Group "g" is at least 4,905 offsets behind on refunds-0']);
  });

  it("are not guessed if their offsets are the same", async () => {
    const diagnosis = await examine(readTwo([100, 100]));
    expect(diagnosis.read()).toEqual([]);
    expect(diagnosis.examined.unchecked.filter(({ isRequired }) => isRequired))
      .toMatchObject([{
        subjects: ['group "g"'],
        reason: expect.stringContaining("which is which"),
      }]);
  });
});

/** A member receives 30 records a second. */
function receive(seconds: number): Stage {
  return (s) =>
    every(1, seconds, 1).reduce(
      (consumer, time) => consumer.heartbeat(time).fetch(time + 0.5, 30 * time, 30 * time + 30),
      new Consumer(s.resume()),
    );
}

describeCases("a member whose offsets were not captured", {
  "is noted if it receives records and never commits": [
    receive(10),
    'info stuck-consumer: Group "g" has not committed the records that it received from orders-0 | ' +
    "On orders-0 it has fetched from offset 30 to 330, and the log ends at 330. Records have " +
    "waited 9.0 s for a commit.",
  ],
  "is not noted before an automatic commit is overdue": [receive(5)],
  "is not noted if a producer commits for it": [
    all(receive(10), (s) => new Consumer(s, { client: "sink" }).commit(10, 330, { txn: "t" })),
  ],
  "is not noted if its client ID is also in another group": [
    all(receive(10), (s) => new Consumer(s, { group: "h" }).heartbeat(2).heartbeat(3)),
  ],
  "is not taken for a client with that ID on another host": [(s) => {
    new Consumer(s, { host: "10.0.0.98" }).stay(1, 12);
    new Consumer(s).fetch(2, 0, 50).fetch(11, 50, 90);
  }],
});

/** Keeps committing offset 100 of partition 1, and reads partition 0 with a `backlog`. */
function pause(backlog: number): Stage {
  return (s) => {
    const [consumer, producer] = [new Consumer(s.bootstrap()), s.bootstrap(undefined, "writer")];
    for (const [i, time] of every(5, 6, 1).entries()) {
      producer.produce(time, { partition: 1, offset: 100 + 30 * i, records: 30 });
      consumer.commit(time + 1, 100, { partition: 1 }).commit(time + 1, 100 + 50 * i - backlog)
        .fetch(time + 2, 100 + 50 * i, 150 + 50 * i);
    }
  };
}

describeCases("a partition that is paused", {
  "is stuck, although records of another one are about to be committed": [
    pause(0),
    'error stuck-consumer: Group "g" is stuck on orders-1…| Check whether the application has paused',
  ],
  "is not blamed on a slow handler if the consumer is busy": [
    pause(25),
    'warning consumer-lag: Group "g" is falling behind on orders-1…| Check whether the application has paused',
  ],
});

describe("A diagnosis without topic names", () => {
  it("marks each ID as one, and has the command that prints its name", async () => {
    const scenario = new Scenario();
    const link = scenario.resume();
    for (const time of TIMES) [commitById, fetchById].forEach((send) => send(link, time, ORDERS));
    const diagnosis = await diagnose(scenario.toFile());
    expect(diagnosis.read()[0]!.command)
      .toBe(`kafka-wire topics --bootstrap-server ${BROKER} ${ORDERS}`);
    expect(formatDiagnosis([], diagnosis.examined)).toContain(`  topic ID ${ORDERS}: transactions`);
  });

  it("does not let the command take an ID with a leading hyphen for an option", async () => {
    const scenario = new Scenario();
    const [link, id] = [scenario.resume(), `-${ORDERS.slice(1)}`];
    for (const time of TIMES) [commitById, fetchById].forEach((send) => send(link, time, id));
    const [finding] = (await diagnose(scenario.toFile())).read();
    expect(finding!.detail).toContain(id);
    expect(finding!.command).toBeUndefined();
    expect(finding!.advice).not.toContain("prints the topic's name");
  });

  it("does not take a name that looks like an ID for one", async () => {
    const scenario = new Scenario();
    const topics = [{ name: "CustomerOrderEventsRaw", errorCode: 29, partitions: [] }];
    scenario.resume().call(1, "Metadata", 4, { topics }, { brokers: [], topics });
    const [{ title }] = (await diagnose(scenario.toFile())).read() as [Finding];
    expect(title).toBe('Client "app" is not authorized to access topic "CustomerOrderEventsRaw"');
  });
});

describe("A summary", () => {
  it("counts a rejected batch as failed if its topic is named before the response", async () => {
    const scenario = new Scenario();
    scenario.resume().produce(1, { errorCode: ErrorCode.INVALID_RECORD, latency: 2 });
    scenario.resume().metadata(2, { brokers: { 1: BROKER } });
    const events = decodeCapture(scenario.toFile(), registry);
    const summary = new Summary(events);
    for await (const _event of events);
    expect(summary.read().topics)
      .toMatchObject([{ topic: "orders", produced: { records: 0 }, failed: { records: 1 } }]);
  });
});
