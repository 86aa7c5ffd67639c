import { describe, expect, it } from "vitest";
import { ErrorCode } from "kafka-wire";
import { Diagnosis, formatDiagnosis } from "kafka-wire/analysis";
import { decodeCapture } from "kafka-wire/capture";
import { registry } from "kafka-wire/messages";
import {
  enhancedPacket,
  interfaceBlock,
  pcapFile,
  pcapngFile,
} from "../../support/capture_writer.ts";
import { readItems, selectPackets } from "../../capture/files/helpers.ts";
import { all, describeCases, type Stage } from "./cases.ts";
import { Consumer } from "./consumer.ts";
import { BROKER, diagnose, every, ONE, Scenario, SECOND_BROKER, TWO } from "./scenario.ts";

function examine(stage: Stage): Promise<Diagnosis> {
  const scenario = new Scenario();
  stage(scenario);
  return diagnose(scenario.toFile());
}

function consume(seconds: number, state = ONE): Stage {
  return (s) =>
    new Consumer(s.bootstrap(state)).join(1).fetchOffset(2, 0).fetch(seconds - 0.002, 0, 0);
}

const KEYS = "the keys and values of records (they are not read)";

describe("Diagnosis.examined", () => {
  it("lists everything as checked for a consumer that runs for 15 s", async () => {
    expect((await examine(consume(15.1))).examined).toEqual({
      seconds: 15.1,
      requests: 7,
      responses: 7,
      connections: 1,
      brokers: 1,
      checked: [
        "connections",
        "logins",
        "error codes and quotas",
        "the offsets of 1 consumer",
        "stalls, growing lag, open transactions, latency and waste",
        "the rebalances of 1 group",
        "the leaders and replicas of 1 partition",
      ],
      unchecked: [KEYS],
    });
  });

  it("counts only addresses with Kafka traffic as brokers", async () => {
    const stage = all(consume(20), (s) => s.connect(0, SECOND_BROKER, { handshake: false }));
    expect((await examine(stage)).examined.brokers).toBe(1);
  });

  const cases: Record<string, [Stage, ...string[]]> = {
    "a short capture": [
      all(consume(14.9), (s) => s.lastUntil(60)),
      "stalls, growing lag, open transactions, latency and waste (the responses span under 15 s)",
      KEYS,
    ],
    "a consumer without a group": [
      (s) => new Consumer(s.bootstrap()).fetch(1, 0, 0).fetch(20, 0, 0),
      "whether client app stalled (no commit was seen)",
      "the rebalances of groups (no member was seen)",
      KEYS,
    ],
    "a short capture of it": [
      (s) => new Consumer(s.bootstrap()).fetch(1, 0, 0),
      "stalls, growing lag, open transactions, latency and waste (the responses span under 15 s)",
      "the rebalances of groups (no member was seen)",
      KEYS,
    ],
    "a capture of one broker": [consume(20, TWO), KEYS, "broker 2 (no traffic was captured)"],
    "an address that may be the other broker": [
      all(consume(20, TWO), (s) => s.connect(0, "10.0.0.7:9092")),
      KEYS,
    ],
    "a connection to the other broker without Kafka traffic": [
      all(consume(20, TWO), (s) => s.connect(0, SECOND_BROKER, { handshake: false })),
      KEYS,
      "broker 2 (no traffic was captured)",
    ],
    "two clusters and a consumer without a group": [
      (s) => {
        s.bootstrap({ ...ONE, clusterId: "b" });
        new Consumer(s.bootstrap({ ...ONE, clusterId: "a" })).fetch(20, 0, 0);
      },
      "the progress of consumers (the capture has several clusters)",
      "the rebalances of groups (no member was seen)",
      KEYS,
    ],
    "two clusters": [
      all(consume(20, { ...ONE, clusterId: "a" }), (s) => s.bootstrap({ ...ONE, clusterId: "b" })),
      "the progress of consumers (the capture has several clusters)",
      KEYS,
    ],
    "a tool that only reads a group's offsets": [
      (s) => new Consumer(s.bootstrap()).fetchOffset(20, 5),
      "the progress of consumers (no consumer's offsets were seen)",
      "the rebalances of groups (no member was seen)",
      KEYS,
    ],
    "a consumer that began before the capture, and whose coordinator is elsewhere": [
      (s) => new Consumer(s.resume()).fetch(1, 0, 5).fetch(20, 5, 6),
      "logins (every connection began before the capture)",
      "whether client app stalled (no commit was seen)",
      "the rebalances of groups (no member was seen)",
      "the leaders and replicas of partitions (no Metadata response lists any)",
      KEYS,
    ],
    "requests without responses": [
      (s) => s.resume().ping(1, Infinity),
      "logins (no responses)",
      "error codes and quotas (no responses)",
      "the progress of consumers (no consumer's offsets were seen)",
      "latency and waste (no responses)",
      "the rebalances of groups (no member was seen)",
      "the leaders and replicas of partitions (no Metadata response lists any)",
      KEYS,
    ],
  };
  for (const [name, [stage, ...unchecked]] of Object.entries(cases)) {
    it(`states what cannot be checked with ${name}`, async () => {
      expect((await examine(stage)).examined.unchecked).toEqual(unchecked);
    });
  }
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
      [consume(20), "No problems found."],
      [throttle(1, 1), "No problems found, unless the notes are unexpected."],
      [
        (s) => s.addLoss(1).bootstrap(),
        "No problems found in the part of the traffic that could be read.",
      ],
      [throttle(2, 900), "Found 2 warnings."],
      [
        (s) => every(1, 3).map((time) => s.addRefusedAttempt(time, BROKER)),
        "Found 1 warning, but no Kafka messages that could be read.",
      ],
      [
        (s) => s.lastUntil(1),
        "No diagnosis is possible: the input has no Kafka messages that could be read.",
      ],
      [
        consume(20),
        "Checked: connections; logins; error codes and quotas; the offsets of 1 consumer; stalls, growing",
      ],
      [consume(20), `Not checked: ${KEYS}.`],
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

/** A consumer skips records at `time`, and packets are lost at 45 s. */
function skipAt(time: number): Stage {
  return (s) =>
    new Consumer(s.addLoss(45)).fetchOffset(1, 0).fetch(time - 1, 0, 0).fetch(time, 9, 9);
}

function sendOneWay(count: number): Stage {
  return (s) => every(1, count, 1).reduce((link, time) => link.ping(time, Infinity), s.resume());
}

const INCOMPLETE = "info incomplete-capture: Some traffic could not be examined";

describeCases("incomplete-capture", {
  "reports lost packets": [
    (s) => s.addLoss(1).bootstrap(),
    `${INCOMPLETE} | Data is missing in 1 place, because packets were not captured. | …(-B)`,
  ],
  "casts doubt on what happened up to 10 s before the loss": [
    skipAt(31),
    "info skipped-records",
    INCOMPLETE,
  ],
  "does not on what happened earlier": [skipAt(29), "warning skipped-records", INCOMPLETE],
  "casts doubt on what happened up to 10 s after it": [
    skipAt(59),
    "info skipped-records",
    INCOMPLETE,
  ],
  "does not on what happened later": [skipAt(61), "warning skipped-records", INCOMPLETE],
  "reports three requests without a response": [
    all(sendOneWay(3), (s) => s.bootstrap()),
    `${INCOMPLETE} | 1 connection had messages in only one direction. |`,
  ],
  "accepts two": [all(sendOneWay(2), (s) => s.bootstrap())],
  "reports a capture without responses once": [
    sendOneWay(3),
    `${INCOMPLETE} | The capture has no responses. |`,
  ],
  "reports a capture without Kafka traffic": [
    (s) => s.lastUntil(1),
    "info incomplete-capture: No Kafka traffic could be examined | The input contains no Kafka " +
    "requests or responses. |",
  ],
  "reports a message that cannot be decoded": [
    (s) =>
      s.bootstrap().write(
        1,
        "client",
        Uint8Array.of(0, 0, 0, 11, 0, 1, 0, 11, 0, 0, 0, 9, 255, 255, 0),
      ),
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
    `${INCOMPLETE} | Some clients, topics or connections were left out`,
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
      .toEqual([expect.stringContaining("The capture has no requests.")]);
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
      "Data is missing in 3 places, because the snap length truncated the packets.",
    ]);
  });

  it("is reported if packets were dropped or cannot be read", async () => {
    const file = pcapngFile(
      interfaceBlock(),
      enhancedPacket({ data: new Uint8Array(3), drops: 2 }),
    );
    expect(await read(file)).toEqual([
      expect.stringContaining("The capture tool dropped 2 packets. 1 packet could not be read."),
    ]);
  });

  it("is reported if it has no timestamps", async () => {
    const events = decodeCapture("0000000b 0012 0000 00000001 0001 61", registry);
    const diagnosis = new Diagnosis(events, { time: "utc" });
    for await (const _event of events);
    expect(diagnosis.read()).toMatchObject([{
      detail: expect.stringContaining("no timestamps"),
      start: 0,
    }]);
  });
});
