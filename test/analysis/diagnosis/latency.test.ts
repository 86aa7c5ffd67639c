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
  "reports a rise to more than 0.1 s that lasts": [
    pings(rise(0.01, 0.12, 15)),
    `${SLOW}: Broker ${BROKER} took 0.1 s to respond | …simple requests were slow. At its best, it took 1…ms.`,
  ],
  "accepts one of less than 15 s": [pings(rise(0.01, 0.12, 9))],
  "reports a rise that has ended": [pings([...rise(0.01, 0.3, 9), ...repeat(5, 0.01)]), SLOW],
  "reports half a second without anything to compare it with": [pings(repeat(10, 0.6)), SLOW],
  "points to the followers if only writes with acks=all are slow": [
    writes(rise(0.01, 0.3, 9)),
    `${SLOW}…responses to writes were slow…Look for a follower`,
  ],
  "reports each slow broker": [
    all(pings(rise(0.01, 0.3, 9)), pings(rise(0.01, 0.3, 9), ELSEWHERE)),
    SLOW,
    SLOW,
  ],
  "accepts a rise to less than 0.1 s": [pings(rise(0.001, 0.09, 9))],
  "does not count a simple request that waits behind a write": [
    (s) =>
      every(3, 8, 1).reduce(
        (link, time) => link.produce(time, { latency: 2 }).ping(time + 0.1, 1.901),
        s.bootstrap(),
      ),
    `${SLOW}: Writes to broker 1`,
  ],
  "accepts less than five times the usual latency": [pings(rise(0.05, 0.2, 9))],
  "accepts a brief rise": [pings([...rise(0.01, 0.3, 3), ...repeat(9, 0.01)])],
  "accepts a slow start": [pings([...repeat(9, 0.3), ...repeat(9, 0.01)])],
  "accepts a broker that is far away": [pings(repeat(20, 0.3))],
  "accepts responses with errors": [
    writes(rise(0.01, 0.3, 6), { errorCode: ErrorCode.REBALANCE_IN_PROGRESS }),
  ],
  "accepts requests that are queued behind a long poll": [
    (s) =>
      every(1, 20, 1).reduce(
        (link, time) => link.fetch(time, 800).ping(time + 0.1, 0.71),
        s.bootstrap(),
      ),
  ],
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
    `warning throttled: Client "app" lost 0.5 s to a quota | Broker ${BROKER} throttled it in 2 ` +
    "responses to Metadata, for up to 0.3 s at a time.",
  ],
  "notes less than that": [throttle([1, 300], [2, 190]), "info throttled"],
  "counts delays that overlap once": [
    throttle([1, 4_000], [2, 1_000], [3, 4_000], [10, 1_000]),
    'warning throttled: Client "app" lost 7.0 s',
  ],
  "accepts a wait of less than 3 s": [waitBehindWrites(0, 2.9)],
  "does not infer a quota with acks=1": [waitBehindWrites(1, 4), "warning unresponsive-broker"],
  "does not infer a quota from a long poll": [
    (s) => s.bootstrap().produce(1, { acks: 0 }).fetch(2, 5_000),
  ],
  "does not infer a quota from a late response of many packets": [
    (s) => download(s.bootstrap().produce(1, { acks: 0 }), 2, 4, 51),
  ],
  "ignores a response that cannot be trusted": [
    (s) => s.bootstrap().ping(1, 0.002, 900).pad("server"),
    "info incomplete-capture",
  ],
  "states less than 0.1 s in milliseconds": [
    throttle([1, 90]),
    'info throttled: Client "app" lost 90 ms',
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
    "warning unresponsive-broker: Broker 10.0.0.1:9092 did not respond for 3.1 s",
  ],
  "accepts a shorter silence": [freeze([1, 2.9])],
  "is an error if a second request waits for 0.9 s": [
    freeze([1, 4], [4.05, 0.95]),
    "error unresponsive-broker: Broker 10.0.0.1:9092 did not respond for 4.0 s",
  ],
  "does not count a shorter wait": [freeze([1, 4], [4.15, 0.85]), `warning ${SILENT}`],
  "accepts a wait while other connections get responses": [
    all(freeze([1, 6]), (s) => s.connect(0, BROKER).ping(3).ping(5)),
  ],
  "reports the longest of several silences": [
    freeze([1, 4], [10, 6]),
    "warning unresponsive-broker: Broker 10.0.0.1:9092 did not respond for 6.0 s",
  ],
  "notes a write that may wait for replicas": [
    slowWrite([1, 2], { latency: 32.5 }),
    "warning unresponsive-broker: Broker 1 at 10.0.0.1:9092 delayed writes for 32.5 s",
  ],
  "warns if that write outlasts its timeout by 3 s": [
    slowWrite([1, 2], { latency: 33.5 }),
    "warning unresponsive-broker: Broker 1 at 10.0.0.1:9092 delayed writes for 33.5 s",
  ],
  "warns about a write with acks=1": [
    slowWrite([1, 2], { latency: 4, acks: 1 }),
    "warning unresponsive-broker: Broker 1 at 10.0.0.1:9092 did not respond for 4.0 s",
  ],
  "allows a coordinator 5 s for its replicas": [(s) => slowCommit(s, 7.9)],
  "warns about a coordinator 3 s later": [
    (s) => slowCommit(s, 8.1),
    "warning unresponsive-broker: Broker 1 at 10.0.0.1:9092 delayed writes for 3.1 s",
  ],
  "does not blame a leader that waits for a silent follower": [
    all(slowWrite([1, 2], { latency: 5 }), (s) => s.connect(0, SECOND_BROKER).ping(1, 5)),
    "warning unresponsive-broker: Broker 2 at 10.0.0.2:9092 did not respond for 5.0 s",
  ],
  "accepts a response that an old broker delayed for a quota": [
    (s) => s.bootstrap().ping(1, 5, 5_000),
    "warning throttled",
  ],
  "counts a late response of many packets": [
    (s) => download(s.bootstrap(), 1, 4, 51),
    `warning ${SILENT}`,
  ],
  "does not count time in which the request was queued": [
    (s) => s.bootstrap().fetch(1, 4_000).ping(1.1, 3.95),
  ],
  "allows JoinGroup its rebalance timeout": [(s) => new Consumer(s).join(1, 1, { wait: 9 })],
  "does not also report a broker that is down": [(s) => {
    s.bootstrap().ping(1, Infinity).close(6, "client");
    s.lastUntil(12).addUnansweredAttempt(6.1, BROKER);
  }, "error broker-down: Broker 1 at 10.0.0.1:9092 went down"],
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
    `error ${SILENT}…Related: Client "app" received`,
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
  }, "error unresponsive-broker: Broker 10.0.0.1:9092 did not respond for 4.1 s"],
  "only warns if two writes may be waiting for replicas": [
    all(slowWrite([1], { latency: 4, partition: 5 }), slowWrite([1], { latency: 4, partition: 6 })),
    "warning unresponsive-broker: Broker 1 at 10.0.0.1:9092 delayed writes for 4.0 s",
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
      (link, i) => link.produce(1 + 8 * i, { timestampMs: firstMs + i * seconds * 500 }),
      s.bootstrap(),
    );
}

describeCases("producer-lag", {
  "reports records whose age grows by a fifth of the time": [
    send(12),
    "warning producer-lag…grew by 4.0 s",
  ],
  "accepts a slower growth": [send(13.5)],
  "accepts timestamps that hardly advance": [send(1.5)],
  "accepts records without timestamps": [send(6, -9_000)],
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
      const { time: _received, ...received } = response(
        { errorCode: 0, throttleTimeMs: 900 },
        { ...api, id: id + 1, pairedWith: id },
      );
      diagnosis.add(sent);
      diagnosis.add(received);
    }
    expect(diagnosis.read()[0]!.title).toContain("lost 1.8 s");
  });
});
