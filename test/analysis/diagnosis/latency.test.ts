import { describe, expect, it } from "vitest";
import { ErrorCode } from "kafka-wire";
import { ApiKey } from "kafka-wire/messages";
import { Diagnosis } from "kafka-wire/analysis";
import { request, response } from "../events.ts";
import { all, describeCases, type Stage } from "./cases.ts";
import { Consumer } from "./consumer.ts";
import {
  BROKER,
  every,
  type Link,
  ONE,
  type ProduceOptions,
  type Scenario,
  SECOND_BROKER,
  TWO,
} from "./scenario.ts";

/** Sends a Metadata request with each latency, 1.5 s apart by default. */
function pings(latencies: number[], { server = BROKER, interval = 1.5 } = {}): Stage {
  return (s) =>
    latencies.reduce(
      (link, latency, i) => link.ping(1 + i * interval, latency),
      s.connect(0, server, { handshake: false }),
    );
}

function writes(latencies: number[], options: ProduceOptions = {}, server = BROKER): Stage {
  return (s) =>
    latencies.reduce(
      (link, latency, i) => link.produce(1 + i * 1.5, { ...options, latency }),
      s.connect(0, server),
    );
}

function repeat(count: number, value: number): number[] {
  return every(0, count, value);
}

function rise(from: number, to: number, count = 5): number[] {
  return [...repeat(3, from), ...repeat(count, to)];
}

const SLOW = "warning high-latency";
const ELSEWHERE = { server: SECOND_BROKER };

describeCases("high-latency", {
  "reports a rise of more than 0.1 s": [
    pings(rise(0.0095, 0.12)),
    `${SLOW}: Broker ${BROKER} took 0.1 s to respond | From 5.6 s to 11.6 s, Metadata at ` +
    `${BROKER} typically took 0.1 s, against 10 ms otherwise. | Check the broker's disks`,
  ],
  "accepts a smaller rise": [pings(rise(0.01, 0.105))],
  "reports five times the usual latency": [pings(rise(0.06, 0.31)), SLOW],
  "accepts less than that": [pings(rise(0.06, 0.29))],
  "accepts four slow responses": [pings(rise(0.01, 0.3, 4), { interval: 2 })],
  "accepts a rise that lasts less than 5 s": [pings(rise(0.01, 0.3), { interval: 1.2 })],
  "reports a rise that has ended": [pings([...rise(0.01, 0.3), 0.01]), SLOW],
  "accepts slow responses between fast ones": [
    pings([...rise(0.01, 0.3, 4), ...rise(0.01, 0.3, 4)]),
  ],
  "accepts a slow start": [pings(rise(0.01, 0.3).reverse())],
  ...Object.fromEntries(
    [2, 3].map((bursts) => [
      `${bursts > 2 ? "reports" : "accepts"} ${bursts} slow bursts`,
      [
        all(...repeat(3, 0).map(() => pings(repeat(bursts, 0.6), { interval: 6 }))),
        ...repeat(bursts - 2, 0).map(() => SLOW),
      ] as const,
    ]),
  ),
  "reports 0.5 s without a comparison": [pings(repeat(5, 0.51)), `${SLOW}…typically took 0.5 s. |`],
  "accepts less without a comparison": [pings(repeat(5, 0.49))],
  "compares a broker with the others": [
    all(pings(repeat(5, 0.3)), pings(repeat(3, 0.0095), ELSEWHERE)),
    `${SLOW}: Broker ${BROKER} took…against 10 ms elsewhere`,
  ],
  "does not compare it with two responses": [
    all(pings(repeat(5, 0.3)), pings(repeat(2, 0.01), ELSEWHERE)),
  ],
  "accepts a broker that has caught up with the others": [
    all(pings(rise(0.01, 0.3).reverse()), pings(repeat(3, 0.01), ELSEWHERE)),
  ],
  "does not compare writes with other requests": [
    all(writes(repeat(5, 0.3)), pings(repeat(5, 0.01))),
  ],
  "blames replication once for all leaders if only acks=all is slow": [
    all(
      ...[BROKER, SECOND_BROKER].flatMap((server) => [
        writes(rise(0.01, 0.3), {}, server),
        pings(repeat(8, 0.01), { server }),
      ]),
    ),
    `${SLOW}: Broker ${BROKER} and broker ${SECOND_BROKER} took 0.3 s to replicate…were not slow. ` +
    "| Look for a slow follower…the ISR. |",
  ],
  "names both causes if no other request was sent at that time": [
    all(writes(rise(0.01, 0.3)), pings([0.01, 0.01], { interval: 20 })),
    `${SLOW}…to respond…otherwise. | Look for a slow follower…Check the broker's disks`,
  ],
  "blames the broker if everything is slow": [
    all(writes(rise(0.01, 0.3)), pings(rise(0.01, 0.3))),
    `${SLOW}…to respond…| Check the broker's disks`,
  ],
  "blames the broker for acks=1": [writes(rise(0.01, 0.3), { acks: 1 }), `${SLOW}…| Check the`],
  "is a symptom of a follower that fell out of sync": [
    all(writes(rise(0.01, 0.3)), (s) => shrink(s, 9)),
    "warning under-replicated…Related: Broker 1 at…took 0.3 s",
  ],
  "is no symptom of that if the broker itself is slow": [
    all(writes(rise(0.01, 0.3), { acks: 1 }), (s) => shrink(s, 20)),
    "warning under-replicated",
    SLOW,
  ],
  "accepts throttled responses": [writes(repeat(5, 0.6), { throttleTimeMs: 1 }), "info throttled"],
  "accepts slow errors": [writes(repeat(5, 0.6), { errorCode: ErrorCode.CONCURRENT_TRANSACTIONS })],
  "accepts long polls, and the requests behind them": [(s) => {
    const link = s.connect(0, BROKER);
    for (const time of every(1.5, 6, 1)) link.fetch(time, 900).ping(time + 0.1, 0.81);
  }],
  "keeps its resolution in a long capture": [
    pings([...repeat(200, 0.01), ...repeat(12, 0.3), ...repeat(40, 0.01)]),
    SLOW,
  ],
  "blames replication for slow commits": [(s) => {
    const link = s.connect(0, BROKER);
    for (const time of every(1.5, 5, 1)) {
      link.call(time, "OffsetCommit", 8, { groupId: "g", topics: [] }, { topics: [] }, 0.6);
    }
  }, `${SLOW}…| Look for a slow follower`],
  "separates a slow broker from another broker's slow writes": [
    all(pings(repeat(5, 0.6)), writes(repeat(5, 0.6), {}, SECOND_BROKER)),
    `${SLOW}…| Check the broker's disks`,
    `${SLOW}…| Look for a slow follower`,
  ],
  "accepts responses that are slow to transfer": [
    (s) => every(1.5, 5, 1).reduce((link, time) => download(link, time, 0.6, 51), s.bootstrap()),
  ],
  "accepts a broker that is up to 0.25 s away": [
    all(pings(repeat(5, 0.24)), pings(repeat(3, 0.01), ELSEWHERE)),
  ],
  "does not compare with latencies that are too short to measure": [pings(rise(0, 0.3))],
});

function shrink(s: Scenario, time: number): Link {
  const state = { ...TWO, replicas: [1, 2] };
  return s.bootstrap(state).metadata(time, { ...state, isr: [1] });
}

/** Each delay is a time and the milliseconds of throttling, on a connection of its own. */
function throttle(...delays: [time: number, ms: number][]): Stage {
  return (s) => delays.map(([time, ms]) => s.connect(0, BROKER).ping(time, 0.002, ms));
}

function waitBehindWrites(acks: number, ...waits: number[]): Stage {
  return (s) =>
    waits.reduce(
      (link, wait, i) => link.produce(1 + 20 * i, { acks }).ping(2 + 20 * i, wait),
      s.connect(0, BROKER),
    );
}

describeCases("throttled", {
  "warns about 0.5 s in all": [
    throttle([1, 300], [2, 210]),
    `warning throttled: Client app lost 0.5 s to a quota | Broker ${BROKER} throttled it in 2 ` +
    "responses to Metadata, for up to 0.3 s at a time.",
  ],
  "notes less than that": [throttle([1, 300], [2, 190]), "info throttled"],
  "counts delays that overlap once": [
    throttle([1, 4_000], [2, 1_000], [3, 4_000], [10, 1_000]),
    "warning throttled: Client app lost 7.0 s",
  ],
  "does not explain other findings if it is brief": [
    (s) => {
      throttle([1, 100])(s);
      const consumer = new Consumer(s);
      for (const time of every(1, 10, 1)) consumer.fetch(time, time, time + 1, { end: 99 * time });
      consumer.fetch(12, 11, 12, { end: 1_200 });
    },
    "warning consumer-lag",
    "info throttled",
  ],
  "infers a quota from the longest wait behind acks=0": [
    waitBehindWrites(0, 3.1, 4, 3.5),
    "warning throttled: Client app waited 4.0 s, probably for a quota",
  ],
  "accepts a wait of less than 3 s": [waitBehindWrites(0, 2.9)],
  "does not infer a quota with acks=1": [waitBehindWrites(1, 4), "warning unresponsive-broker"],
  "does not infer a quota from a long poll": [
    (s) => s.bootstrap().produce(1, { acks: 0 }).fetch(2, 5_000),
  ],
  "does not infer a quota from a response that is slow to transfer": [
    (s) => download(s.bootstrap().produce(1, { acks: 0 }), 2, 4, 51),
  ],
  "ignores a response that cannot be trusted": [
    (s) => s.bootstrap().ping(1, 0.002, 900).pad("server"),
    "info incomplete-capture",
  ],
  "states less than 0.1 s in milliseconds": [
    throttle([1, 90]),
    "info throttled: Client app lost 90 ms",
  ],
});

/** Each wait is the time of a Metadata request and its latency, on a connection of its own. */
function freeze(...waits: [time: number, latency: number][]): Stage {
  return (s) => waits.map(([time, latency]) => s.connect(0, BROKER).ping(time, latency));
}

function slowWrite(replicas: number[], options: ProduceOptions): Stage {
  return (s) => s.bootstrap({ ...TWO, replicas }).produce(1, options);
}

function slowCommit(s: Scenario, latency: number): Link {
  return s.bootstrap(TWO)
    .call(1, "OffsetCommit", 8, { groupId: "g", topics: [] }, { topics: [] }, latency);
}

/** Sends a Metadata request whose response arrives in `packets` packets. */
function download(link: Link, time: number, latency: number, packets: number): Link {
  const response = { clusterId: "c".repeat(50), brokers: [], topics: [] };
  return link.call(time, "Metadata", 4, { topics: [] }, response, latency).split(packets);
}

const SILENT = "unresponsive-broker";

describeCases("unresponsive-broker", {
  "warns if one request waits for 3 s": [
    freeze([1, 3.1]),
    `warning ${SILENT}: Broker ${BROKER} did not respond for 3.1 s | From 1.0 s to 4.1 s…Long ` +
    "polls and throttling do not explain the wait. Only one request shows this. | Look on the broker",
  ],
  "accepts a shorter silence": [freeze([1, 2.9])],
  "is an error if a second request waits for 0.9 s": [
    freeze([1, 4], [4.05, 0.95]),
    `error ${SILENT}…explain the wait. |`,
  ],
  "does not count a shorter wait": [freeze([1, 4], [4.15, 0.85]), `warning ${SILENT}`],
  "accepts a wait while other connections get responses": [
    all(freeze([1, 6]), (s) => s.connect(0, BROKER).ping(3).ping(5)),
  ],
  "reports the longest of several silences": [
    freeze([1, 4], [10, 6]),
    `warning ${SILENT}…for 6.0 s…the longest of 2 such silences`,
  ],
  "states that a silence has not ended": [
    all(freeze([1, Infinity]), (s) => s.lastUntil(9)),
    `warning ${SILENT}…It had not responded when the capture ended at 9.0 s.`,
  ],
  "notes a write that may wait for replicas": [
    slowWrite([1, 2], { latency: 32.5 }),
    `info ${SILENT}…delayed writes…The evidence is indirect…| Check this broker and the followers`,
  ],
  "warns if that write outlasts its timeout by 3 s": [
    slowWrite([1, 2], { latency: 33.5 }),
    `warning ${SILENT}…Long polls`,
  ],
  "warns about a write with acks=1": [
    slowWrite([1, 2], { latency: 4, acks: 1 }),
    `warning ${SILENT}…Long polls`,
  ],
  "is sure if the partition has one replica": [
    slowWrite([1], { latency: 4 }),
    `warning ${SILENT}…Long polls`,
  ],
  "is unsure if the replicas are unknown": [
    slowWrite([1], { latency: 4, partition: 5 }),
    `warning ${SILENT}…did not respond…The evidence is indirect`,
  ],
  "allows a coordinator 5 s for its replicas": [(s) => slowCommit(s, 7.9)],
  "warns about a coordinator 3 s later": [(s) => slowCommit(s, 8.1), `warning ${SILENT}…indirect`],
  "is sure if the broker is fenced by 1 s after the silence": [(s) => {
    slowCommit(s, 9);
    s.connect(0, SECOND_BROKER).metadata(10.9, { brokers: { 2: SECOND_BROKER }, leaders: [] });
  }, `warning ${SILENT}…Long polls…Metadata no longer listed it at 10.9 s`],
  ...Object.fromEntries(
    [5, 11.1].map((time) => [
      `is unsure if it is fenced at ${time} s`,
      [(s: Scenario) => {
        slowCommit(s, 9);
        s.connect(0, SECOND_BROKER).metadata(time, { brokers: { 2: SECOND_BROKER }, leaders: [] });
      }, `warning ${SILENT}…indirect`] as const,
    ]),
  ),
  "does not blame a leader that waits for a silent follower": [
    all(slowWrite([1, 2], { latency: 5 }), (s) => s.connect(0, SECOND_BROKER).ping(1, 5)),
    `warning ${SILENT}: Broker 2 at…Only one request shows this. |`,
  ],
  ...Object.fromEntries([[1, 50], [50, 1]].map(([write, ping]) => [
    `reports a write at ${write} s apart from another broker's silence at ${ping} s`,
    [
      (s: Scenario) => {
        s.bootstrap({ ...TWO, replicas: [1, 2] }).produce(write!, { latency: 5 });
        s.connect(0, SECOND_BROKER).ping(ping!, 5);
      },
      `warning ${SILENT}: Broker 2`,
      `info ${SILENT}: Broker 1`,
    ] as const,
  ])),
  "prefers a silence that is certain to a longer one that is not": [
    (s) => s.bootstrap({ ...ONE, replicas: [1, 2] }).produce(1, { latency: 9 }).ping(20, 4),
    `warning ${SILENT}…did not respond for 4.0 s`,
  ],
  "accepts a response that an old broker delayed for a quota": [
    (s) => s.bootstrap().ping(1, 5, 5_000),
    "warning throttled",
  ],
  "counts a response of 50 packets": [
    (s) => download(s.bootstrap(), 1, 4, 50),
    `warning ${SILENT}`,
  ],
  "accepts a larger one, which may have been slow to transfer": [
    (s) => download(s.bootstrap(), 1, 4, 51),
  ],
  "does not count time in which the request was queued": [
    (s) => s.bootstrap().fetch(1, 4_000).ping(1.1, 3.95),
  ],
  "is sure about a long poll": [
    (s) => s.bootstrap().fetch(1, 500, 4),
    `warning ${SILENT}…Long polls`,
  ],
  "allows JoinGroup its rebalance timeout": [(s) => new Consumer(s).join(1, 1, { wait: 9 })],
  "does not also report a broker that is down": [(s) => {
    s.bootstrap().ping(1, Infinity).close(6, "client");
    s.lastUntil(12).addUnansweredAttempt(6.1, BROKER);
  }, "error broker-down…capture ended. |"],
  "accepts a server whose responses were not captured": [(s) => {
    const connect = () =>
      s.lastUntil(9).connect(0, BROKER, { handshake: false }).call(0.1, "ApiVersions", 0, {});
    connect();
    connect().ping(0.2, Infinity);
  }, "info incomplete-capture"],
  "accepts a first request that is not ApiVersions": [
    (s) => s.lastUntil(9).connect(0, BROKER, { handshake: false }).ping(1, Infinity),
    "info incomplete-capture",
  ],
  "accepts ApiVersions on a connection whose start is missing": [
    (s) => s.lastUntil(9).resume().call(1, "ApiVersions", 0, {}),
    "info incomplete-capture",
  ],
  "counts an earlier silence if the client closed the connection": [(s) => {
    s.bootstrap().ping(1, Infinity).close(8, "client");
    s.connect(7.5, BROKER);
  }, `warning ${SILENT}…for 6.5 s`],
  "does not count it if the capture may lack the end of the connection": [(s) => {
    s.bootstrap().ping(1, Infinity);
    s.connect(7.5, BROKER);
  }],
  "explains errors at that time": [
    all(
      freeze([1, 4]),
      (s) =>
        s.lastUntil(12).connect(0, SECOND_BROKER).produce(2, {
          errorCode: ErrorCode.REQUEST_TIMED_OUT,
        }),
    ),
    `error ${SILENT}…Related: Client app received`,
  ],
  "does not account for warnings if it only delayed writes": [
    all(slowWrite([1, 2], { latency: 4 }), pings(repeat(5, 0.6), ELSEWHERE)),
    SLOW,
    `info ${SILENT}`,
  ],
  "is a symptom of a follower that fell out of sync": [
    (s) => shrink(s, 6).produce(1, { latency: 4 }),
    "warning under-replicated…Related: …delayed writes",
  ],
  "explains a follower that fell out of sync if it is certain": [
    all(freeze([1, 4]), (s) => shrink(s, 6)),
    `warning ${SILENT}…Related: Broker 2`,
  ],
  "is the cause if clients give up on it": [(s) => {
    for (const time of [0.6, 0.9, 1.2]) {
      s.connect(0, BROKER).ping(time, Infinity).close(time + 3.5, "client");
    }
    s.connect(5.2, BROKER);
  }, `error ${SILENT}…Related: Connections`],
  "only warns if two writes may be waiting for replicas": [
    all(slowWrite([1], { latency: 4, partition: 5 }), slowWrite([1], { latency: 4, partition: 6 })),
    `warning ${SILENT}…The evidence is indirect`,
  ],
  "is unsure if the partitions of a write are unknown": [
    (s) =>
      s.bootstrap().call(1, "Produce", 8, { acks: -1, timeoutMs: 30_000, topicData: [] }, {
        responses: [],
      }, 4),
    `warning ${SILENT}…The evidence is indirect`,
  ],
  "allows any time for a JoinGroup request without a rebalance timeout": [(s) => {
    const request = {
      groupId: "g",
      memberId: "m",
      sessionTimeoutMs: 30_000,
      protocolType: "c",
      protocols: [],
    };
    s.lastUntil(9).bootstrap().call(1, "JoinGroup", 0, request);
  }],
  "keeps waiting for a response if a later request was not captured": [
    (s) =>
      s.bootstrap().ping(1, Infinity).ping(2, Infinity).lose(1).ping(3, Infinity).ping(3, Infinity)
        .close(5, "client"),
    `warning ${SILENT}`,
    "info incomplete-capture",
  ],
});

/** Sends three batches over 12 s, whose timestamps advance by `seconds`. */
function send(seconds: number, firstMs = 1e12): Stage {
  return (s) =>
    every(1, 3).reduce(
      (link, i) => link.produce(1 + 6 * i, { timestampMs: firstMs + i * seconds * 500 }),
      s.bootstrap(),
    );
}

describeCases("producer-lag", {
  "reports records whose age grows by a fifth of the time": [
    send(9.5),
    "warning producer-lag: Client app is falling behind with its records for topic orders | In 12.0 s…grew by 2.5 s.",
  ],
  "accepts a slower growth": [send(9.7)],
  "reports timestamps that advance at a tenth of the clock's pace": [
    send(1.3),
    "warning producer-lag",
  ],
  "accepts timestamps that hardly advance": [send(1.1)],
  "accepts records without timestamps": [send(6, -9_000)],
  ...Object.fromEntries([1.9, 2.1].map((growth) => [
    `${growth < 2 ? "accepts" : "reports"} a growth of ${growth} s in 10 s`,
    [
      (s: Scenario) =>
        every(1, 3).reduce(
          (link, i) =>
            link.produce(1 + 5.05 * i, { timestampMs: 1e12 + i * (5_050 - growth * 500) }),
          s.bootstrap(),
        ),
      ...growth < 2 ? [] : ["warning producer-lag"],
    ] as const,
  ])),
  "skips a batch without a timestamp": [
    all(send(9.5), (s) => s.bootstrap().produce(14, { timestampMs: -1 })),
    "warning producer-lag",
  ],
});

/** Sends `requests`, of which the first `lost` are retransmitted. */
function retransmit(lost: number, requests = lost) {
  return (s: Scenario) => {
    const link = s.connect(0, BROKER, { handshake: false });
    for (const time of every(0.4, lost, 1)) link.fetch(time, 350).retransmit(time + 0.3);
    for (const time of every(0.001, requests - lost, 9)) link.endTransaction(time, "t");
    return link;
  };
}

const LOSS = "warning packet-loss";

describeCases("packet-loss", {
  "reports ten retransmissions": [
    retransmit(10),
    `${LOSS}: Packets are lost between 10.0.0.99 and broker ${BROKER} | …10 retransmissions after a timeout, for 10 requests. |`,
  ],
  "accepts nine": [retransmit(9)],
  "reports one in 50 requests": [retransmit(10, 490), LOSS],
  "accepts fewer": [retransmit(10, 510)],
  "names only the clients and hosts that are affected": [(s) => {
    retransmit(10)(s);
    s.connect(0, BROKER, { client: "near" });
    s.connect(0, BROKER, { host: "10.0.0.50" });
  }, `${LOSS}…of client app needed…11 requests. Other hosts are not affected.`],
  "accepts ten on a connection that has died": [(s) => retransmit(10)(s).ping(6, Infinity)],
  "reports ten on a consumer's connection, whose last long poll is not overdue": [
    (s) => retransmit(10)(s).fetch(6, 500, Infinity),
    LOSS,
  ],
  "accepts ten if that long poll is overdue": [
    (s) => retransmit(10)(s.lastUntil(8)).fetch(6, 500, Infinity),
  ],
  "reports more on such a connection": [(s) => retransmit(11)(s).ping(6, Infinity), LOSS],
});

describe("throttled without timestamps", () => {
  it("adds up the delays", () => {
    const diagnosis = new Diagnosis();
    const api = { apiKey: ApiKey.Heartbeat, apiName: "Heartbeat" };
    for (const id of [1, 3]) {
      const { time: _sent, ...sent } = request({ groupId: "g", memberId: "" }, { ...api, id });
      const { time: _received, ...received } = response({ errorCode: 0, throttleTimeMs: 900 }, {
        ...api,
        id: id + 1,
        pairedWith: id,
      });
      diagnosis.add(sent);
      diagnosis.add(received);
    }
    expect(diagnosis.read()[0]!.title).toContain("lost 1.8 s");
  });
});
