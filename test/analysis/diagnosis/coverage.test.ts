import { describe, expect, it } from "vitest";
import { ErrorCode } from "kafka-wire";
import { Diagnosis, formatDiagnosis } from "kafka-wire/analysis";
import { decodeCapture } from "kafka-wire/capture";
import { registry } from "kafka-wire/messages";
import { readItems, selectPackets } from "../../capture/files/read_items.ts";
import { concat } from "../../support/bytes.ts";
import {
  enhancedPacket,
  interfaceBlock,
  pcapFile,
  pcapngFile,
} from "../../support/capture_writer.ts";
import { createBatch, toProduced } from "../batches.ts";
import { all, describeCases, type Stage } from "./cases.ts";
import { Consumer } from "./consumer.ts";
import {
  BROKER,
  diagnose,
  every,
  type Link,
  ONE,
  Scenario,
  SECOND_BROKER,
  TWO,
} from "./scenario.ts";

const { REBALANCE_IN_PROGRESS } = ErrorCode;

function examine(stage: Stage): Promise<Diagnosis> {
  const scenario = new Scenario();
  stage(scenario);
  return diagnose(scenario.toFile());
}

function consume(seconds: number, state = ONE): Stage {
  return (s) =>
    new Consumer(s.bootstrap(state)).join(1).fetchOffset(2, 0).fetch(seconds - 0.002, 0, 0);
}

/** Commits every 5 s, `lag` records behind a log that grows by 50 in that time. */
function keepUp(
  seconds: number,
  { lag = 0, state = ONE, members = { app: [0] } as Record<string, number[]> } = {},
): Stage {
  return (s) =>
    every(5, seconds / 5 + 1, 3).reduce(
      (consumer, time, i) =>
        consumer.fetch(time, 1_000 + 50 * i, 1_050 + 50 * i).commit(
          time + 0.1,
          1_050 + 50 * i - lag,
        ),
      new Consumer(s.bootstrap(state)).join(1, 1, { members }).fetchOffset(2, 1_000 - lag),
    );
}

/** Returns the results of one check, as `subject: passed` or with the reason. */
async function check(stage: Stage, name: string): Promise<string[]> {
  const { checked, unchecked } = (await examine(stage)).examined;
  return [...checked, ...unchecked].filter((check) => check.name === name)
    .map(({ subjects, reason = "passed" }) => `${subjects}: ${reason}`);
}

async function listKinds(stage: Stage): Promise<string[]> {
  const scenario = new Scenario();
  stage(scenario);
  return (await scenario.findProblems()).map(({ kind }) => kind);
}

describe("Diagnosis.examined", () => {
  it("counts the traffic, and only addresses with Kafka traffic as brokers", async () => {
    const stage = all(consume(20), (s) => s.connect(0, SECOND_BROKER, { handshake: false }));
    expect((await examine(stage)).examined)
      .toMatchObject({ seconds: 20, requests: 7, responses: 7, connections: 1, brokers: 1 });
  });

  it("lists brokers in the order of their node IDs, and then those with only an address", async () => {
    const brokers = { 1: BROKER, 2: SECOND_BROKER, 10: "10.0.0.10:9092" };
    const stage: Stage = (s) => {
      s.bootstrap({ brokers });
      for (const server of ["1.0.0.9:9092", brokers[10], SECOND_BROKER]) {
        s.connect(1, server).ping(2, 0.001);
      }
    };
    expect(await check(stage, "availability"))
      .toEqual(["broker 1,broker 2,broker 10,broker 1.0.0.9:9092: passed"]);
  });

  it("counts a broker as available if it responds at another of its listeners", async () => {
    const listener = "10.0.0.1:9094";
    const respondAt = (time: number): Stage => (s) => {
      s.connect(0, listener).metadata(0.1, { brokers: { 1: listener } }).close(5, "server");
      s.bootstrap().ping(time);
    };
    expect(await check(respondAt(20), "availability")).toEqual(["broker 1: passed"]);
    expect(await check(respondAt(4), "availability"))
      .toEqual(["broker 1: it closed its connections, and nothing followed"]);

    const refuse: Stage = (s) => s.addRefusedAttempt(6, listener);
    const [finding] = (await examine(all(respondAt(20), refuse))).read();
    expect(finding?.detail).toContain(`not respond again at this address, but did at ${BROKER}.`);
  });

  const progress: Record<string, [Stage, string]> = {
    "keeps up": [keepUp(20, { lag: 30 }), 'group "g": passed'],
    "is idle at the end": [
      (s) => new Consumer(s.bootstrap()).fetchOffset(1, 0).fetch(2, 0, 0).fetch(20, 0, 0),
      'group "g": passed',
    ],
    "is seen briefly": [keepUp(10), 'group "g": seen for less than 15 s'],
    "stays far behind": [
      keepUp(20, { lag: 500 }),
      'group "g": records are waiting, and there is no clear trend',
    ],
    "has a partition without traffic": [
      keepUp(20, { state: { ...ONE, leaders: [1, 2] }, members: { app: [0], other: [1] } }),
      'group "g": passed',
    ],
    "has stopped fetching": [
      all(keepUp(20), (s) => s.lastUntil(60)),
      'group "g": nothing shows whether it stopped on purpose or has moved to another host',
    ],
    "only commits": [
      (s) => new Consumer(s).commit(1, 5).commit(20, 5),
      'group "g": it commits, but no fetch was seen',
    ],
    "only sends heartbeats": [
      (s) => new Consumer(s).stay(1, 20),
      'group "g": nothing shows what member "app" should be fetching',
    ],
    "has no group": [
      (s) => new Consumer(s).fetch(1, 0, 5).fetch(20, 5, 6),
      'client "app": passed',
    ],
    "is in one of two clusters": [
      all(
        keepUp(20, { state: { ...ONE, clusterId: "a" } }),
        (s) => s.bootstrap({ ...ONE, clusterId: "b" }),
      ),
      'group "g": the capture has several clusters',
    ],
    "never commits": [
      (s) => new Consumer(s).stay(1, 20).fetch(2, 0, 5).fetch(19, 5, 5),
      'group "g": the capture ends before it commits what it has received',
    ],
    "shares its group with a member that only sends heartbeats": [
      all(
        keepUp(20, { state: { ...ONE, leaders: [1, 1] } }),
        (s) => new Consumer(s, { client: "hung" }).stay(1, 20),
      ),
      'group "g": nothing shows what member "hung" should be fetching',
    ],
    "shares its group with a member that has lost its partition in a rebalance": [
      all(
        keepUp(20, { members: { app: [0], spare: [] } }),
        (s) =>
          new Consumer(s, { client: "spare" }).join(0.2, 0)
            .join(1, 1, { members: { app: [0], spare: [] } }).stay(2, 23),
      ),
      'group "g": passed',
    ],
    "commits once a minute": [
      (s) =>
        new Consumer(s.bootstrap()).fetchOffset(1, 0).fetch(2, 0, 5).commit(62, 5).fetch(63, 5, 5),
      'group "g": passed',
    ],
    "fetches nothing after a rebalance": [
      (s) =>
        new Consumer(s.bootstrap()).join(1).fetchOffset(2, 0).fetch(3, 0, 0).fetch(20, 0, 0).join(
          21,
          2,
        ).stay(22, 40),
      'group "g": nothing shows what member "app" should be fetching',
    ],
    "is only a tool": [
      (s) => new Consumer(s).fetchOffset(20, 5),
      ": the capture lacks the messages that would show a problem",
    ],
  };
  it("does not pass the progress of a group that leaves a partition without a member", async () => {
    expect(await check(keepUp(20, { state: { ...ONE, leaders: [1, 2] } }), "progress")).toEqual([]);
  });

  for (const [name, [stage, result]] of Object.entries(progress)) {
    it(`assesses the progress of a consumer that ${name}`, async () => {
      expect(await check(stage, "progress")).toEqual([result]);
    });
  }

  const doubts: Record<string, [check: string, Stage, result: string]> = {
    "a client that produces with acks=0 on one of its connections": [
      "quotas",
      (s) => [s.bootstrap().ping(20), s.bootstrap().produce(1, { acks: 0 })],
      'client "app": it produces with acks=0',
    ],
    "a transaction that has only just begun": [
      "transactions",
      (s) => new Consumer(s).fetch(1, 0, 5).fetch(20, 5, 5, { end: 9, stable: 5 }),
      'topic "orders": one was open at the end',
    ],
    "replicas that were in sync long ago": [
      "replicas",
      (s) => s.lastUntil(20).bootstrap(),
      'topic "orders": no recent Metadata response was captured',
    ],
    "a group that has lost a member": [
      "rebalances",
      (s) => new Consumer(s.lastUntil(30)).join(1).leave(5),
      'group "g": a member left, and may return',
    ],
    "a group whose member does not rejoin": [
      "rebalances",
      (s) =>
        new Consumer(s).heartbeat(1, REBALANCE_IN_PROGRESS).heartbeat(20, REBALANCE_IN_PROGRESS),
      'group "g": one began, and was not seen to end',
    ],
    "a broker that has just stopped responding": [
      "responsiveness",
      (s) => s.lastUntil(23).bootstrap().ping(20).ping(21, Infinity),
      "broker 1: a response was overdue at the end",
    ],
    "an assignment whose leader was not captured": [
      "assignment",
      (s) =>
        new Consumer(s.lastUntil(20).bootstrap()).join(1, 1, { members: { other: [1], app: [0] } }),
      'group "g": the capture may not show all members and partitions',
    ],
    "an even load on the partitions of only one of two leaders": [
      "partition balance",
      (s) =>
        s.bootstrap({ ...TWO, leaders: [1, 1, 2] }).produce(1, { records: 60 })
          .produce(2, { partition: 1, records: 60 }),
      'topic "orders": the capture may not include all partitions',
    ],
    "a client ID that is fine on one host, and was seen briefly on another": [
      "efficiency",
      (s) => [s.bootstrap().ping(20), s.connect(1, BROKER, { host: "10.0.0.98" }).ping(2)],
      'client "app": seen for less than 15 s',
    ],
  };
  for (const [subject, [name, stage, result]] of Object.entries(doubts)) {
    it(`does not pass ${subject}`, async () => {
      expect(await check(stage, name)).toEqual([result]);
    });
  }

  it("passes a client if only one of its connections has had no response", async () => {
    const stage: Stage = (s) => [s.bootstrap().ping(20), s.resume().ping(20, Infinity)];
    expect(await check(stage, "quotas")).toEqual(['client "app": passed']);
  });

  it("names a topic by a produced batch that is fetched after older ones", async () => {
    const topicId = "AAECAwQFBgcICQoLDA0ODw";
    const fetch = (link: Link, time: number, records: Uint8Array) => {
      const partition = { partition: 0, fetchOffset: 0n, partitionMaxBytes: 1_000 };
      const request = {
        maxWaitMs: 500,
        minBytes: 1,
        topics: [{ topicId, partitions: [partition] }],
      };
      const partitions = [{ partitionIndex: 0, highWatermark: 3n, lastStableOffset: 3n, records }];
      link.call(time, "Fetch", 13, request, { responses: [{ topicId, partitions }] });
    };
    const stage: Stage = (s) => {
      const link = s.resume();
      fetch(link, 1, concat());
      s.resume().call(2, "Produce", 7, toProduced(createBatch(0, 2), 0));
      fetch(link, 20, concat(createBatch(0), createBatch(1, 2)));
    };
    expect(await check(stage, "transactions")).toEqual(['topic "orders": passed']);
  });

  it("does not pass a group for the fetches of another one with the same client ID", async () => {
    const stage = all(keepUp(20), (s) => new Consumer(s, { group: "h" }).commit(4, 1_050));
    expect(await check(stage, "progress"))
      .toEqual(['group "g": passed', expect.stringMatching(/^group "h": (?!passed)/)]);
  });

  it("passes each of the clients whose IDs differ only in a number", async () => {
    const stage: Stage = (s) => ["a-1", "a-2"].map((client) => s.bootstrap(ONE, client).ping(20));
    expect(await check(stage, "efficiency")).toEqual(['client "a-1",client "a-2": passed']);
  });

  it("has no verdicts for the clients of brokers", async () => {
    const request = { replicaId: 2 };
    const stage = all(
      consume(20),
      (s) => new Consumer(s, { client: "fetcher" }).fetch(1, 0, 0, { request }),
    );
    expect(JSON.stringify((await examine(stage)).examined)).not.toContain("fetcher");
  });

  it("lists a broker without traffic as not checked", async () => {
    expect(await check(consume(20, TWO), "availability"))
      .toEqual(["broker 1: passed", "broker 2: no request is known to have gone there"]);
  });

  it("does not pass the availability of a broker that the metadata shows to be offline", async () => {
    const stage: Stage = (s) => {
      s.connect(0, BROKER).metadata(1, TWO).metadata(30, { ...ONE, replicas: [1, 2], isr: [1] });
      s.connect(0, SECOND_BROKER).ping(2).close(3, "client");
    };
    expect(await check(stage, "availability")).toEqual(["broker 1: passed"]);
  });

  it("passes the availability of a broker whose replica only lags", async () => {
    const listState = (isr: number[]) => ({ ...TWO, leaders: [1], replicas: [1, 2], isr });
    const stage: Stage = (s) => {
      s.connect(0, BROKER).metadata(1, listState([1, 2])).metadata(30, listState([1]));
      s.connect(0, SECOND_BROKER).ping(2).ping(30);
    };
    expect(await listKinds(stage)).toEqual(["under-replicated"]);
    expect(await check(stage, "availability")).toEqual(["broker 1,broker 2: passed"]);
  });

  describe("with a broker that responds on one of its two listeners", () => {
    const OTHER_LISTENER = "10.0.0.2:9093";
    const useOtherListener: Stage = (s) =>
      s.connect(0, OTHER_LISTENER)
        .metadata(0.5, { brokers: { 1: "10.0.0.1:9093", 2: OTHER_LISTENER }, leaders: [1] })
        .close(0.6, "client");

    it("does not pass its availability if the other refuses some connections", async () => {
      const stage = all(useOtherListener, (s) => {
        s.connect(0, BROKER).metadata(1, TWO);
        s.connect(0, SECOND_BROKER).ping(1).ping(2).ping(3);
        for (const time of [1.1, 1.6, 2.2]) s.addRefusedAttempt(time, SECOND_BROKER);
      });
      expect(await listKinds(stage)).toEqual(["broker-down"]);
      expect(await check(stage, "availability")).toEqual(["broker 1: passed"]);
    });

    it("does not pass its availability if it is then found to be down", async () => {
      const stage = all(useOtherListener, (s) => {
        s.connect(0, BROKER).metadata(1, { ...TWO, leaders: [1] }).metadata(6, ONE);
        s.addRefusedAttempt(2, SECOND_BROKER);
      });
      expect(await listKinds(stage)).toEqual(["broker-down"]);
      expect(await check(stage, "availability")).toEqual(["broker 1: passed"]);
    });
  });

  it("does not pass a subject that has a finding", async () => {
    const stage: Stage = (s) => s.bootstrap().ping(1, 0.002, 900).ping(20);
    expect(await check(stage, "quotas")).toEqual([]);
  });

  it("does not pass the login of a connection that began before the capture", async () => {
    expect(await check((s) => s.resume().ping(1), "logins"))
      .toEqual(['client "app": the capture lacks the messages that would show a problem']);
  });

  it("does not pass a client whose last request failed", async () => {
    const errorCode = ErrorCode.NOT_LEADER_OR_FOLLOWER;
    expect(await check((s) => s.bootstrap().produce(1, { errorCode }), "error codes"))
      .toEqual(['client "app": no success was seen after NOT_LEADER_OR_FOLLOWER']);
  });
});

describe("formatDiagnosis", () => {
  const throttle = (count: number, ms: number): Stage => (s) =>
    every(1, count).map((i) => s.connect(0, BROKER, { client: `c${i}` }).ping(1, 0.002, ms));
  const format = async (stage: Stage) => {
    const diagnosis = await examine(stage);
    return formatDiagnosis(diagnosis.read(), diagnosis.examined);
  };

  for (
    const [stage, verdict] of [
      [keepUp(20), 'No problems seen. Group "g" keeps up on the one partition in the capture.'],
      [keepUp(20), '  group "g": offsets, rebalances, assignment, progress'],
      [
        keepUp(10),
        "Inconclusive. It takes a capture of 15 s to rule out most problems. On the client's host, run:",
      ],
      [keepUp(10), `  kafka-wire check --bootstrap-server ${BROKER} --group g`],
      [
        (s) => s.addLoss(1).bootstrap().ping(20),
        "No problems seen in the traffic that could be read. The capture has no consumer.",
      ],
      [
        (s) => [s.bootstrap().ping(20), s.bootstrap(ONE, "brief")],
        '  quotas of client "brief", efficiency of client "brief": seen for less than 15 s',
      ],
      [throttle(2, 900), "Found 2 warnings."],
      [
        (s) => every(1, 3).map((time) => s.addRefusedAttempt(time, BROKER)),
        "Found 1 error, but no Kafka messages that could be read.",
      ],
      [
        (s) => s.resume().ping(1, Infinity),
        "No diagnosis is possible: the input has no Kafka responses that could be read. Check the interface",
      ],
      [
        consume(20),
        "Examined 7 requests and 7 responses on 1 connection to 1 broker address over 20.0 s.",
      ],
    ] as [Stage, string][]
  ) {
    it(`prints "${verdict}"`, async () => {
      expect(await format(stage)).toContain(verdict);
    });
  }

  it("prints five findings of a kind", async () => {
    const lines = await format(throttle(6, 900));
    expect(lines.filter((line) => line.startsWith("WARNING"))).toHaveLength(5);
    expect(lines).toContain("Not shown: 1 more throttled finding. --json lists all.");
    expect((await format(throttle(5, 900))).join()).not.toContain("Not shown");
  });

  it("prints 8 of the 20 events of a finding", async () => {
    const diagnosis = await examine((s) =>
      every(1, 30, 1).reduce((link, time) => link.ping(time, 0.002, 900), s.bootstrap())
    );
    const findings = diagnosis.read();
    expect(findings[0]!.events).toHaveLength(20);
    expect(formatDiagnosis(findings, diagnosis.examined)[1])
      .toMatch(/^ {2}When +1.00 s to 30.00 s \(throttled, events( \d+){8} …\)$/);
  });

  it("prints an event once, and no time for a finding without events", async () => {
    const lines = await format((s) =>
      new Consumer(s.lastUntil(20).bootstrap({ ...ONE, leaders: [1, 1] })).join(1)
    );
    expect(lines[1]).toMatch(/\(uneven-assignment, event \d+\)$/);
    expect((await format((s) => s.lastUntil(1))).join()).not.toContain("When");
  });

  it("prints the date and time if that is requested", async () => {
    const scenario = new Scenario();
    scenario.bootstrap().produce(1.5, { errorCode: ErrorCode.INVALID_RECORD });
    for (
      const [time, when] of [["utc", /^\d{4}-.*:\d\d\.502Z$/], ["relative", /^1.50 s$/]] as const
    ) {
      const events = decodeCapture(scenario.toFile(), registry);
      const diagnosis = new Diagnosis(events, { time });
      for await (const _event of events);
      expect(diagnosis.read()[0]!.when).toMatch(when);
    }
  });
});

function sendOneWay(count: number): Stage {
  return (s) => every(1, count, 1).reduce((link, time) => link.ping(time, Infinity), s.resume());
}

const INCOMPLETE = "info incomplete-capture: Some traffic could not be examined";

describeCases("incomplete-capture", {
  "reports lost packets": [
    (s) => s.addLoss(1).bootstrap(),
    "info incomplete-capture: Some traffic could not be examined",
  ],
  "reports three requests without a response": [
    all(sendOneWay(3), (s) => s.bootstrap()),
    `${INCOMPLETE} | 1 connection had messages in only one direction. |`,
  ],
  "accepts two": [all(sendOneWay(2), (s) => s.bootstrap())],
  "reports a capture without responses once": [
    sendOneWay(3),
    "info incomplete-capture: Some traffic could not be examined",
  ],
  "reports a message that cannot be decoded": [
    (s) =>
      s.bootstrap().write(
        1,
        "client",
        Uint8Array.of(0, 0, 0, 11, 0, 1, 0, 11, 0, 0, 0, 9, 255, 255, 0),
      ),
    "warning malformed-message",
    `${INCOMPLETE} | 1 message could not be decoded. |`,
  ],
  "reports more than 100 consumers of a partition": [
    (s) =>
      every(1, 101).map((i) =>
        new Consumer(s, { client: `c${i}`, group: `g${i}` }).fetchOffset(1, 0).commit(2, 0).fetch(
          3,
          0,
          0,
        )
      ),
    "info incomplete-capture: Some traffic could not be examined",
  ],
});

describe("a capture that lacks something", () => {
  const scenario = new Scenario();
  every(1, 3, 1).reduce(
    (link, time) => link.produce(time, { recordBytes: 200 }),
    scenario.bootstrap(),
  );
  scenario.connect(0, SECOND_BROKER);
  const read = async (file: Uint8Array) =>
    (await diagnose(file)).read().map(({ detail }) => detail);

  it("is reported if it has only responses", async () => {
    expect(await read(scenario.toFile(({ from }) => from === "server")))
      .toEqual([expect.stringContaining("only one direction")]);
  });

  it("is reported if one connection has only responses", async () => {
    const file = scenario.toFile(({ from, link }) =>
      from === "server" || link.ends.server.address === "10.0.0.2"
    );
    expect(await read(file)).toEqual([
      expect.stringContaining("1 connection had messages in only one direction."),
    ]);
  });

  it("is reported if the file ends within a packet", async () => {
    expect(await read(scenario.toFile().slice(0, -5))).toEqual([
      expect.stringContaining("truncated or corrupt"),
    ]);
  });

  it("is reported if the snap length is short", async () => {
    const packets = selectPackets(readItems(scenario.toFile())).map((packet) => (
      { ...packet, data: packet.data.subarray(0, 250), origLen: packet.data.length }
    ));
    expect(await read(pcapFile(packets))).toEqual([
      "3 places lacked data because of the snap length.",
    ]);
  });

  it("is reported if packets were dropped or cannot be read", async () => {
    const file = pcapngFile(
      interfaceBlock(),
      enhancedPacket({ data: new Uint8Array(3), drops: 2 }),
    );
    expect(await read(file)).toEqual([
      expect.stringContaining(
        "2 packets got dropped by the capture tool. 1 packet could not be read.",
      ),
    ]);
  });

  it("is reported if it has no timestamps", async () => {
    const events = decodeCapture("0000000b 0012 0000 00000001 0001 61", registry);
    const diagnosis = new Diagnosis(events, { time: "utc" });
    for await (const _event of events);
    expect(diagnosis.read()).toMatchObject([{
      detail: expect.stringContaining("no timestamp"),
      start: 0,
    }]);
  });
});
