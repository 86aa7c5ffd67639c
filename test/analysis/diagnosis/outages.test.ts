import { ErrorCode } from "kafka-wire";
import { all, describeCases, type Stage } from "./cases.ts";
import { Consumer } from "./consumer.ts";
import {
  BROKER,
  type ClusterState,
  every,
  type Link,
  ONE,
  type Scenario,
  SECOND_BROKER,
  TWO,
} from "./scenario.ts";

const BOTH = { ...TWO, leaders: [2], replicas: [2, 1] };
const MOVED = { ...BOTH, leaders: [1] };
const REMOVED = { ...ONE, leaders: [1], replicas: [1] };

/** The first broker reports each state at its time. */
function report(states: Record<number, ClusterState>): Stage {
  return (s) =>
    Object.entries(states).sort(([a], [b]) => Number(a) - Number(b))
      .reduce((link, [time, state]) => link.metadata(Number(time), state), s.connect(0, BROKER));
}

/** The second broker responds for the last time at 19.9 s, and closes its connection at 20 s. */
function stop(s: Scenario) {
  return s.connect(0, SECOND_BROKER).ping(19.9).close(20, "server");
}

function reject(times: number[], server = SECOND_BROKER, host = ""): Stage {
  return (s) => times.map((time) => s.addRefusedAttempt(time, server, host));
}

function respondAt(time: number): Stage {
  return (s) => s.connect(time, SECOND_BROKER);
}

const PLANNED = "info planned-shutdown: A controlled shutdown of broker 2";
const LEFT = "warning broker-down: Broker 2 at 10.0.0.2:9092 left the cluster";
const DOWN = "error broker-down: Broker 2 at 10.0.0.2:9092 went down";

describeCases("a broker that stops", {
  "was shut down if the metadata drops it within 1.5 s": [
    all(stop, report({ 1: BOTH, 21.4: REMOVED }), reject([22]), respondAt(30)),
    `${PLANNED} | …stopped at 20.0 s, and responded again at 30.0 s. Metadata no longer listed it ` +
    "at 21.4 s. Leadership moved: orders-0 to broker 1. |",
  ],
  "has left if the metadata drops it later": [
    all(stop, report({ 1: BOTH, 21.6: REMOVED })),
    `${LEFT} | It closed the connections of client app.…no attempt to connect to it failed`,
  ],
  "was shut down if it handed over its partitions in the 10 s before": [
    all(stop, report({ 1: BOTH, 10.5: MOVED, 25: REMOVED })),
    PLANNED,
  ],
  "has left if its partitions moved earlier": [
    all(stop, report({ 1: BOTH, 9.5: MOVED, 25: REMOVED })),
    `${LEFT}…at 25.0 s. The evidence`,
  ],
  "has left if it is still listed after 1.5 s": [
    all(stop, report({ 1: BOTH, 15: MOVED, 21.6: MOVED, 25: REMOVED })),
    LEFT,
  ],
  "is not harmless if a partition loses its only replica": [
    all(stop, report({ 1: BOTH, 20.5: { ...ONE, leaders: [-1], replicas: [2], isr: [] } })),
    "error broker-down…at 20.5 s. Partition orders-0 had no leader…Related: Broker 2 is offline",
  ],
  ...Object.fromEntries(
    ([[3.1, 0, LEFT], [2.9, 0, PLANNED], [3.4, 500, PLANNED]] as const).map((
      [wait, maxWaitMs, finding],
    ) => [
      `${
        finding === LEFT ? "has left" : "was shut down"
      } if a fetch for ${maxWaitMs} ms had waited for ${wait} s`,
      [
        all(
          stop,
          (s) =>
            s.connect(0, SECOND_BROKER).fetch(20 - wait, maxWaitMs, Infinity).close(20, "server"),
          (s) => s.connect(18.5, SECOND_BROKER),
          report({ 1: BOTH, 21: REMOVED }),
        ),
        finding,
      ] as const,
    ]),
  ),
  "accounts for the warnings of a shutdown": [
    all(stop, report({ 1: BOTH, 21: { ...ONE, replicas: [2, 1], isr: [1] } })),
    PLANNED,
  ],
  "does not account for an error": [
    all(
      stop,
      report({ 1: BOTH, 21: REMOVED }),
      (s) =>
        s.lastUntil(30).connect(0, BROKER).produce(22, {
          errorCode: ErrorCode.NOT_ENOUGH_REPLICAS,
        }),
    ),
    "error error-responses",
    PLANNED,
  ],
  "is part of a rolling restart": [(s) => {
    all(stop, report({ 1: BOTH, 21: REMOVED, 31: MOVED }))(s);
    s.connect(0, BROKER).ping(39).close(40, "server");
    s.connect(30, SECOND_BROKER).metadata(41, { brokers: { 2: SECOND_BROKER }, leaders: [2] });
  }, "info planned-shutdown: A rolling restart of brokers 2 and 1"],
  "is accepted if it stays in the metadata": [all(stop, report({ 1: BOTH, 25: BOTH }))],
  "is accepted if the client closed the connection": [
    all((s) => s.connect(0, SECOND_BROKER).close(20, "client"), report({ 1: BOTH, 25: REMOVED })),
  ],
  "is not linked to a removal more than 10 s earlier": [
    all(stop, report({ 1: BOTH, 9.5: REMOVED })),
  ],
  "is not linked to a removal after it responded again": [
    all(stop, respondAt(23), report({ 1: BOTH, 25: REMOVED })),
  ],
  "is not linked to the removal of another broker": [
    all(
      stop,
      report({ 1: { brokers: { ...TWO.brokers, 3: "10.0.0.3:9092" }, leaders: [3] }, 21: TWO }),
    ),
  ],
  "went down if it rejects a connection": [
    all(stop, report({ 1: BOTH }), reject([21])),
    `${DOWN} | Its last response was at 19.9 s. It closed the connections of client app. 1 ` +
    "connection attempt from 10.0.0.99 was refused. It did not respond again before the capture " +
    "ended. | …| 20.00 s to 21.00 s",
  ],
  "went down if it responds 1 s after that": [
    all(stop, report({ 1: BOTH }), reject([21]), respondAt(22.1)),
    `${DOWN}…refused. It responded again at 22.1 s. | …| 20.00 s to 22.10 s`,
  ],
  "is accepted if it responds sooner": [all(stop, reject([21]), respondAt(21.9))],
  "is accepted if an older connection responds within 3 s": [
    all(stop, reject([21]), (s) => s.connect(0, SECOND_BROKER).ping(23.9)),
  ],
  "was shut down even if a later attempt gets no response": [
    all(
      stop,
      report({ 1: BOTH, 21: REMOVED }),
      (s) => s.lastUntil(26).addUnansweredAttempt(21.5, SECOND_BROKER),
    ),
    PLANNED,
  ],
  "went down twice": [
    all(stop, report({ 1: BOTH }), reject([21, 31]), respondAt(25)),
    `${DOWN} 2 times`,
  ],
  "is inferred from the preferred leaders if the metadata came late": [
    all(stop, report({ 25: MOVED }), reject([21])),
    `${DOWN}…Leadership moved, judging by the preferred leaders: orders-0 to broker 1.`,
  ],
  "names the new leader that an error reveals": [(s) => {
    all(stop, reject([21]))(s);
    const currentLeader = { leaderId: 1, leaderEpoch: 5 };
    const result = {
      index: 0,
      errorCode: ErrorCode.NOT_LEADER_OR_FOLLOWER,
      baseOffset: -1n,
      currentLeader,
    };
    s.bootstrap({ ...BOTH, leaderEpoch: 4 })
      .call(22, "Produce", 10, { acks: 1, timeoutMs: 0, topicData: [] }, {
        responses: [{ name: "orders", partitionResponses: [result] }],
      })
      .metadata(23, { ...BOTH, leaders: [3], leaderEpoch: 4 });
  }, `${DOWN}…Leadership moved: orders-0 to broker 1.`],
  ...Object.fromEntries(([[50, 1], [52, 2]] as const).map(([time, count]) => [
    `${count === 1 ? "explains" : "does not explain"} an error ${time - 21} s later`,
    [
      all(
        stop,
        report({ 1: BOTH }),
        reject([21]),
        (s) =>
          s.lastUntil(60).bootstrap(BOTH).produce(time, { errorCode: ErrorCode.REQUEST_TIMED_OUT }),
      ),
      ...count === 1 ? [`${DOWN}…Related: Client app received`] : [DOWN, "error error-responses"],
    ] as const,
  ])),
  "does not explain an error long before": [
    all(
      report({ 1: BOTH }),
      respondAt(39),
      reject([40]),
      (s) => s.bootstrap(BOTH).produce(9, { errorCode: ErrorCode.REQUEST_TIMED_OUT }),
    ),
    DOWN,
    "error error-responses",
  ],
  "does not explain a fatal error": [
    all(
      stop,
      report({ 1: BOTH }),
      reject([21]),
      (s) => s.bootstrap(BOTH).produce(22, { errorCode: ErrorCode.INVALID_RECORD }),
    ),
    DOWN,
    "error error-responses",
  ],
  "names each client that it disconnects": [
    all(
      stop,
      (s) => s.connect(0, SECOND_BROKER, { client: "b" }).close(20, "server"),
      report({ 1: BOTH, 25: REMOVED }),
    ),
    `${LEFT} | It closed the connections of clients app and b.`,
  ],
  "has left even if it returns and later closes an idle connection": [
    all(
      stop,
      report({ 1: BOTH, 25: REMOVED }),
      (s) => s.connect(30, SECOND_BROKER).close(40, "server"),
    ),
    LEFT,
  ],
  "is accepted if it only closes a connection that was never used": [(s) => {
    s.connect(0, SECOND_BROKER).close(1, "client");
    s.connect(2, SECOND_BROKER, { handshake: false }).close(20, "server");
    report({ 1: BOTH, 25: REMOVED })(s);
  }],
  "has left if a write had waited for 3 s": [
    all(
      stop,
      report({ 1: BOTH, 21: REMOVED }),
      respondAt(18.5),
      (s) => s.connect(0, SECOND_BROKER).produce(16.5, { latency: Infinity }).close(20, "server"),
    ),
    LEFT,
  ],
  "was shut down if only a rejected connection shows when": [
    all(respondAt(19), reject([20]), report({ 1: BOTH, 21: REMOVED })),
    PLANNED,
  ],
  "went down if an attempt got no response instead": [
    all(
      respondAt(19),
      (s) => s.lastUntil(30).addUnansweredAttempt(20, SECOND_BROKER),
      report({ 1: BOTH, 21: REMOVED }),
    ),
    DOWN,
  ],
  "went down once if it is fenced later": [
    all(stop, reject([21]), report({ 1: BOTH, 29: REMOVED })),
    `${DOWN}…listed it at 29.0 s. Leadership moved: orders-0 to broker 1. It did not respond again before the capture ended. |`,
  ],
  "was not shut down if it responds before it is removed": [
    all(stop, respondAt(21), report({ 1: BOTH, 21.3: REMOVED })),
  ],
  "is not credited with the changes of another broker": [
    all(
      stop,
      reject([21]),
      report({
        1: { brokers: { ...TWO.brokers, 3: "10.0.0.3:9092" }, leaders: [3] },
        15: TWO,
        25: ONE,
      }),
    ),
    `${DOWN}…refused. Metadata no longer listed it at 25.0 s. It did not`,
  ],
  "is not credited with changes after it has returned": [
    all(stop, reject([21]), respondAt(23), report({ 1: BOTH, 25: REMOVED })),
    `${DOWN}…refused. It responded again`,
  ],
  "is not credited with partitions that it still leads": [
    all(stop, reject([21]), report({ 25: BOTH })),
    `${DOWN}…refused. It did not`,
  ],
  "went down even if it had started late": [
    all(reject([0, 21]), (s) => s.connect(5, SECOND_BROKER), report({ 6: BOTH })),
    DOWN,
  ],
  "names the new leader that a failed Fetch reveals": [(s) => {
    all(stop, reject([21]))(s);
    const currentLeader = { leaderId: 1, leaderEpoch: 5 };
    const partitions = [0, 9].map((partitionIndex) => ({
      partitionIndex,
      errorCode: ErrorCode.NOT_LEADER_OR_FOLLOWER,
      highWatermark: -1n,
      records: null,
      currentLeader,
    }));
    s.bootstrap(BOTH).call(22, "Fetch", 12, { maxWaitMs: 0, minBytes: 0, topics: [] }, {
      responses: [{ topic: "orders", partitions }],
    });
  }, `${DOWN}…Leadership moved: orders-0 to broker 1.`],
  "does not also report the connections that it drops": [(s) => {
    for (const time of [1, 2, 3]) {
      s.connect(0, SECOND_BROKER).ping(time, Infinity).close(time + 0.1, "server");
    }
    s.connect(0, SECOND_BROKER).ping(0.5);
    all(reject([1.05]), respondAt(3.5), report({ 0.1: BOTH }))(s);
  }, `${DOWN}…responded again at 3.5 s. |`],
  "is not silent if it responds again within 1 s": [
    all(stop, respondAt(20.8), report({ 1: BOTH, 20.5: REMOVED })),
  ],
  "is silent if it responds again after 1 s": [
    all(stop, respondAt(21), report({ 1: BOTH, 20.5: REMOVED })),
    PLANNED,
  ],
  "does not account for a warning that outlasts it by 30 s": [
    all(
      stop,
      respondAt(25),
      report({ 1: BOTH, 21: { ...ONE, replicas: [2, 1], isr: [1] }, 56: { ...MOVED, isr: [1] } }),
    ),
    "warning under-replicated",
    PLANNED,
  ],
  "does not account for a warning that began 30 s earlier": [
    all(
      (s) => s.connect(0, SECOND_BROKER).ping(39.9).close(40, "server"),
      report({
        1: { ...BOTH, isr: [2] },
        39: { ...BOTH, isr: [2] },
        41: { ...ONE, replicas: [2, 1], isr: [1] },
      }),
    ),
    "warning under-replicated",
    PLANNED,
  ],
  "accounts for a partition that was in sync long before": [
    all(
      (s) => s.connect(0, SECOND_BROKER).ping(39.9).close(40, "server"),
      report({ 1: BOTH, 41: { ...ONE, replicas: [2, 1], isr: [1] } }),
    ),
    PLANNED,
  ],
});

/** The second broker keeps responding from 0 s to 5 s. */
function serve(s: Scenario) {
  return every(0.5, 10, 0.5).reduce((link, time) => link.ping(time), s.connect(0, SECOND_BROKER));
}

function ignore(seconds: number): Stage {
  return all(respondAt(0), (s) => s.addUnansweredAttempt(2, SECOND_BROKER), respondAt(2 + seconds));
}

/** The second broker has responded once. A proxy in front of it then accepts connections in vain. */
function proxy(count: number, by: "client" | "server" = "server"): Stage {
  return (s) => {
    s.connect(0, SECOND_BROKER).close(1, "client");
    for (const time of every(1, count, 2)) {
      s.connect(time, SECOND_BROKER, { handshake: false }).call(time, "ApiVersions", 0, {}).close(
        time,
        by,
      );
    }
  };
}

describeCases("failed attempts to connect", {
  "are an outage after 3 s without a response": [
    ignore(4.1),
    "error broker-down…not answered. A broken network path",
  ],
  "are accepted if a response follows sooner": [ignore(2.9)],
  "are a warning if a broker that runs rejects three in 1 s": [
    all(serve, reject([1.1, 1.6, 2.2])),
    "warning broker-down…did not accept some connections | 3 connection attempts",
  ],
  "are accepted if it rejects two": [all(serve, reject([1.1, 3.1]))],
  "are accepted if it rejects three at once": [all(serve, reject([1.1, 1.6, 2.05]))],
  "are noted if the broker starts late": [
    all(reject([0]), (s) => s.connect(5, SECOND_BROKER).metadata(6, TWO)),
    "info broker-down…was not accepting connections at first…It responded at 5.0 s.",
  ],
  "are a warning if the cluster already advertised that broker": [
    all(report({ 0.5: TWO }), reject([1]), respondAt(5)),
    "warning broker-down…at first",
  ],
  "are accepted twice for a bootstrap server": [
    reject([1, 2]),
    "info incomplete-capture…Attempts to connect to",
  ],
  "are accepted if the client has another bootstrap server": [
    all(reject([1, 2, 3], "10.0.0.5:9093"), (s) => s.bootstrap()),
  ],
  "are accepted if another host serves that port": [
    all(reject([1, 2, 3], SECOND_BROKER, "10.0.0.50"), (s) => s.connect(0, BROKER)),
  ],
  ...Object.fromEntries(
    ([[9_091, false], [19_092, true], [9_098, true], [9_099, false]] as const).map((
      [port, isKafka],
    ) => [
      `are ${isKafka ? "a warning" : "accepted"} on port ${port}`,
      [
        all(reject([1, 2, 3], `10.0.0.5:${port}`, "10.0.0.50"), (s) => s.bootstrap()),
        ...isKafka ? ["warning broker-down: No broker accepts"] : [],
      ] as const,
    ]),
  ),
  "are an outage if a proxy closes two connections at ApiVersions": [
    proxy(2),
    "error broker-down…2 connection attempts…were accepted but closed",
  ],
  "are accepted if it closes one": [proxy(1)],
  "are accepted if the client closes them": [proxy(2, "client")],
  "are not an outage if a proxy closes unused connections": [(s) => {
    s.connect(0, SECOND_BROKER).close(1, "client");
    for (const time of [2, 3]) {
      s.connect(time, SECOND_BROKER, { handshake: false }).close(time, "server");
    }
  }],
  "are not an outage while the broker has other connections": [all(proxy(2), respondAt(0))],
  "are an outage on any port that has served Kafka": [
    all((s) => s.connect(0, "10.0.0.1:7000"), reject([1], "10.0.0.1:7000")),
    "error broker-down",
  ],
  "are an outage if an older connection responds only after 3 s": [
    all(reject([2]), (s) => s.connect(0, SECOND_BROKER).ping(5.1)),
    "error broker-down",
  ],
  "are counted by outcome": [
    all(respondAt(0), reject([1, 2]), (s) => s.lastUntil(9).addUnansweredAttempt(3, SECOND_BROKER)),
    "error broker-down…2 connection attempts from 10.0.0.99 were refused, and 1 was not answered.",
  ],
  "are a warning if a broker that is seldom used rejects three": [
    all(reject([1.5, 2.5, 2.9]), (s) => s.connect(0, SECOND_BROKER).ping(3)),
    "warning broker-down…did not accept some connections",
  ],
  "are accepted just before a broker's first response": [
    all(
      (s) => [0, 1, 1.5].map((time) => s.addUnansweredAttempt(time, SECOND_BROKER)),
      respondAt(2.9),
    ),
  ],
  "are an error if one host gets no response at all": [
    all(serve, reject([1.1, 1.6, 2.2], SECOND_BROKER, "10.0.0.50")),
    "error broker-down: Host 10.0.0.50 cannot reach broker 10.0.0.2:9092, which is running",
  ],
  "are not reported twice for an address that has responded": [
    all(respondAt(0), reject([1, 2, 3]), (s) => s.connect(0, BROKER, { host: "10.0.0.50" })),
    "error broker-down",
  ],
  "do not account for warnings if the broker only starts late": [
    all(reject([0]), respondAt(5), report({ 6: { ...ONE, replicas: [1, 3], isr: [1] } })),
    "warning under-replicated",
    "info broker-down",
  ],
  "are a warning although another address accepts connections without responding": [
    all(reject([1, 2, 3]), (s) => s.connect(0, BROKER, { handshake: false })),
    "warning broker-down: No broker accepts",
    "info incomplete-capture",
  ],
  "are accepted on port 9099 in a capture without Kafka traffic": [
    reject([1, 2, 3], "10.0.0.5:9099"),
    "info incomplete-capture",
  ],
  "are not an outage if the connections began before the capture": [(s) => {
    s.connect(0, SECOND_BROKER).close(1, "client");
    for (const time of [2, 3]) {
      s.resume(SECOND_BROKER).call(time, "ApiVersions", 0, {}).close(time, "server");
    }
  }],
});

const THREE = { ...TWO.brokers, 3: "10.0.0.3:9092" };
const IN_SYNC = { ...TWO, replicas: [1, 2] };
const BEHIND = { ...IN_SYNC, isr: [1] };
const LAGGING = "under-replicated: Broker 2 is online, but fell out of sync on 1 partition";

describeCases("under-replicated", {
  "warns about a replica that drops out of the ISR, even if it returns": [
    report({ 1: IN_SYNC, 2: BEHIND, 3: IN_SYNC }),
    `warning ${LAGGING} | It dropped out of an ISR once.`,
  ],
  "notes a replica that is catching up": [
    report({ 1: BEHIND, 10.9: BEHIND }),
    `info ${LAGGING} | It may be catching up`,
  ],
  "warns if that takes 10 s": [report({ 1: BEHIND, 11.1: BEHIND }), `warning ${LAGGING}`],
  "accepts a replica that has caught up": [report({ 1: BEHIND, 20: BEHIND, 21: IN_SYNC })],
  "accepts a reassignment": [report({ 1: TWO, 2: BEHIND, 20: BEHIND, 21: BEHIND })],
  "accepts a replica that is removed": [report({ 1: IN_SYNC, 2: TWO })],
  "warns about a replica that drops out after a reassignment": [
    report({ 1: TWO, 2: BEHIND, 3: IN_SYNC, 4: { ...BEHIND, ...ONE } }),
    "warning under-replicated: Broker 2 is offline",
  ],
  "accepts a broker that leaves the ISR up to 10 s before a restart": [
    report({ 1: IN_SYNC, 2: BEHIND, 11.9: { ...BEHIND, ...ONE }, 20: IN_SYNC }),
  ],
  "warns if it leaves the ISR earlier": [
    report({ 1: IN_SYNC, 2: BEHIND, 12.1: { ...BEHIND, ...ONE }, 20: IN_SYNC }),
    `warning ${LAGGING}`,
  ],
  "warns about a broker that is offline": [
    report({ 1: { ...BEHIND, ...ONE, offlineReplicas: [2] } }),
    "warning under-replicated: Broker 2 is offline, which leaves orders-0 under-replicated | " +
    "Partition orders-0 has leader 1 and ISR [1] of [1,2], with broker 2 offline. | Start broker 2.",
  ],
  "is an error if a partition has no leader": [
    report({ 1: { ...ONE, leaders: [-1], replicas: [2, 3] } }),
    "error under-replicated: Brokers 2 and 3 are offline, which leaves orders-0 without a leader…has no leader",
  ],
  "recognises a failed disk": [
    report({ 1: IN_SYNC, 2: { ...BEHIND, offlineReplicas: [2] } }),
    "warning under-replicated: A log directory of broker 2 has failed, with orders-0 | …of [1,2]. |",
  ],
  "is an error if the failed disk had the only replica": [
    report({ 1: { ...TWO, leaders: [-1], replicas: [2], offlineReplicas: [2] } }),
    "error under-replicated: A log directory",
  ],
  "ignores a response with an older leader epoch": [
    report({ 1: { ...IN_SYNC, leaderEpoch: 5 }, 2: { ...BEHIND, leaderEpoch: 4 } }),
  ],
  "forgets a topic that was deleted": [
    report({ 1: BEHIND, 2: { ...TWO, errorCode: ErrorCode.UNKNOWN_TOPIC_OR_PARTITION } }),
  ],
  "warns about a replica that drops out long after a reassignment": [
    report({ 1: TWO, 2: IN_SYNC, 3: { ...BEHIND, ...ONE } }),
    "warning under-replicated: Broker 2 is offline",
  ],
  "accepts a response without leader epochs after one with them": [
    report({ 1: { ...BEHIND, leaderEpoch: 5 }, 2: IN_SYNC }),
  ],
  "does not excuse a replica because another broker restarts": [
    report({ 1: { ...IN_SYNC, brokers: THREE }, 2: BEHIND, 3: IN_SYNC }),
    `warning ${LAGGING}`,
  ],
  "counts the drops of each broker": [
    report({
      1: { brokers: THREE, replicas: [1, 2, 3] },
      2: { brokers: THREE, replicas: [1, 2, 3], isr: [1] },
    }),
    `warning ${LAGGING} | It dropped out of an ISR once.`,
    "warning under-replicated: Broker 3",
  ],
  "does not blame a replica that is online for a partition without a leader": [
    report({ 1: { ...ONE, leaders: [-1, 1], replicas: [1, 2], isr: [2, 1] } }),
    "error under-replicated: Broker 2 is offline, which leaves orders-0 without a leader…offline. |",
  ],
  "names only the partitions without a leader, and three examples": [
    report({ 1: { ...ONE, leaders: [1, 1, 1, -1], replicas: [1, 2], isr: [1] } }),
    "error under-replicated…leaves orders-3 without a leader…orders-1 has leader 1 and ISR [1] of " +
    "[1,2], with broker 2 offline. It is similar for 1 more partition.",
  ],
});

const NAMED = { brokers: { 1: "kafka:29092" } };
const TOOL = { ...NAMED, isProducer: false };
const LISTENER = "unreachable-advertised-listener";
const NEVER_DIALLED =
  `warning ${LISTENER}: Broker 1 advertises kafka:29092, which clients never dialled`;

/** A client looks up its leader at each of the times, and then closes its connection. */
function lookUp(times: number[], state: ClusterState = NAMED, close = times.at(-1)! + 0.1): Stage {
  return (s) =>
    times.reduce((link, time) => link.metadata(time, state), s.connect(0, BROKER)).close(
      close,
      "client",
    );
}

/** The second broker is advertised, and rejects a connection at 1 s. */
function unreachable(until: number, state: ClusterState = TWO): Stage {
  return all(report({ 0.5: TWO, [until]: state }), reject([1]));
}

const UNUSED = `info ${LISTENER}: No client got past bootstrapping`;

describeCases(LISTENER, {
  "reports three lookups in 2 s": [
    lookUp([1, 2, 3.1]),
    `${NEVER_DIALLED}…3 times…does not resolve`,
  ],
  "only notes two lookups": [lookUp([1, 4]), UNUSED],
  "only notes three quicker lookups": [lookUp([1, 2, 2.9]), UNUSED],
  "reports lookups every 10 s although the bootstrap server is advertised": [
    lookUp([1, 10, 20.5], { ...TWO, leaders: [2] }),
    `warning ${LISTENER}…never dialled…no route to the address`,
  ],
  "accepts rarer lookups": [lookUp([1, 10, 21.5], { ...TWO, leaders: [2] })],
  "reports a client that waits for 5 s after one lookup": [lookUp([1], NAMED, 6.1), NEVER_DIALLED],
  "only notes a shorter wait": [all(lookUp([1], NAMED, 5.9), (s) => s.lastUntil(20)), UNUSED],
  "only notes a tool that waits": [lookUp([1], TOOL, 9), UNUSED],
  "reports a tool that reconnects three times": [
    all(...[1, 3, 5].map((time) => lookUp([time], TOOL))),
    NEVER_DIALLED,
  ],
  "only notes one that reconnects twice": [all(lookUp([1, 3], TOOL), lookUp([5], TOOL)), UNUSED],
  "accepts a tool that reconnects to a server that is advertised": [
    all(...[1, 3, 5].map((time) => lookUp([time], { ...TWO, leaders: [2], isProducer: false }))),
  ],
  "takes a client that starts a producer for no tool": [
    (s) => s.lastUntil(9).bootstrap(TOOL).initProducer(0.5, null),
    NEVER_DIALLED,
  ],
  "reports a coordinator that is never dialled": [(s) => {
    const response = { errorCode: 0, nodeId: 1, host: "kafka", port: 29_092 };
    s.lastUntil(9).connect(0, BROKER).call(1, "FindCoordinator", 1, { key: "g" }, response);
  }, NEVER_DIALLED],
  "accepts a stuck client if another on its host has reached the broker": [
    all(lookUp([1, 2, 4]), (s) => s.connect(0, BROKER, { client: "other" }).produce(1)),
  ],
  "cannot rule out a crash within 20 s": [
    unreachable(20.5),
    `error ${LISTENER}…has just gone down`,
  ],
  "rules it out later": [unreachable(21.5), `error ${LISTENER}…was refused. |`],
  "reports a crash if the broker is fenced within 20 s": [
    unreachable(20.5, ONE),
    "error broker-down",
  ],
  "does not if it is fenced later": [unreachable(21.5, ONE), `error ${LISTENER}`],
  "accepts attempts before the address was advertised": [all(reject([1]), report({ 2: TWO }))],
  "is a warning if only the port links attempts to a name": [
    (s) => {
      s.bootstrap({ brokers: { 1: BROKER, 2: "kafka:9093" } }).produce(1);
      reject([2], "10.0.0.2:9093")(s);
    },
    `warning ${LISTENER}: Broker 2…only the port links them to the name. The capture is too short`,
  ],
  "is an error if a client is stuck too": [
    all(lookUp([1]), reject([2], "127.0.0.1:29092")),
    `error ${LISTENER}…Client app never got past bootstrapping. | Set the broker's`,
  ],
  "accepts the attempts of a host without Kafka clients": [(s) => {
    s.bootstrap({ brokers: { 1: BROKER, 2: "kafka:9093" } }).produce(1);
    reject([2, 3, 4], "10.0.0.2:9093", "10.0.0.50")(s);
  }],
  "reports brokers that advertise one address": [
    report({ 1: { brokers: { 1: BROKER, 2: BROKER } } }),
    `warning ${LISTENER}: Brokers 1 and 2 advertise the same address, ${BROKER}`,
  ],
  "accepts a broker that takes over an address": [
    report({ 1: ONE, 2: { brokers: { 2: BROKER }, leaders: [2] } }),
  ],
  "reports a client that is still connected after 5 s": [
    (s) => s.lastUntil(6.1).connect(0, BROKER).metadata(1, NAMED),
    NEVER_DIALLED,
  ],
  "only notes a client that requests all topics": [(s) => {
    const partitions = [{
      errorCode: 0,
      partitionIndex: 0,
      leaderId: 1,
      replicaNodes: [1],
      isrNodes: [1],
    }];
    const response = {
      brokers: [{ nodeId: 1, host: "kafka", port: 29_092 }],
      topics: [{ errorCode: 0, name: "orders", partitions }],
    };
    const link = s.connect(0, BROKER).initProducer(0.5, null);
    for (const time of [1, 3, 5]) link.call(time, "Metadata", 4, { topics: null }, response);
  }, UNUSED],
  "does not take a request for no topics for that of a producer": [
    (s) => s.lastUntil(9).bootstrap(TOOL).ping(0.5),
    UNUSED,
  ],
  "does not note a client whose lookup failed": [
    lookUp([1], { ...NAMED, errorCode: ErrorCode.LEADER_NOT_AVAILABLE }),
  ],
  "accepts a client that works with another broker": [
    (s) =>
      [1, 2, 4].reduce(
        (link, time) => link.metadata(time, { ...TWO, leaders: [1, 2] }),
        s.bootstrap().produce(0.5),
      ),
  ],
  "accepts a client that starts a transaction": [
    (s) => s.lastUntil(9).bootstrap(NAMED).initProducer(1, "t"),
  ],
  "is not reassured by work with another broker": [
    all(
      lookUp([1, 2, 4], { ...TWO, leaders: [1, 2] }),
      (s) => s.connect(0, BROKER, { client: "other" }).produce(1),
    ),
    `warning ${LISTENER}: Broker 2`,
  ],
  "counts any host's attempts on an advertised address": [
    all((s) => s.bootstrap(TWO).produce(0.5), reject([1], SECOND_BROKER, "10.0.0.50")),
    `error ${LISTENER}…was refused. The capture is too short…=> HOST:9092`,
  ],
  "does not count attempts on another address": [
    all((s) => s.bootstrap(TWO).produce(0.5), reject([1], "10.0.0.7:9092")),
  ],
  "does not link attempts to a name that no client needs, if two share the port": [
    all(
      (s) => s.bootstrap({ brokers: { 1: BROKER, 2: "kafka:9092" } }).produce(0.5),
      reject([1], "10.0.0.7:9092", "10.0.0.99"),
    ),
  ],
  "does not link attempts on an advertised address to a name": [
    all(lookUp([1], { brokers: { 2: SECOND_BROKER, 3: "kafka:9092" }, leaders: [3] }), reject([2])),
    `error ${LISTENER}: Broker 2`,
  ],
  "accepts a host that tries IPv6 for a name that works with IPv4": [
    all(
      (s) => s.bootstrap({ brokers: { 1: "kafka:9092" } }).produce(1),
      (s) => s.connect(0, "[fd00::7]:7000"),
      reject([2], "[fd00::1]:9092"),
    ),
  ],
  "reports a host that cannot reach a name that works for another": [
    all(
      (s) => s.bootstrap({ brokers: { 1: "kafka:9092" } }).produce(1),
      (s) => s.connect(0, BROKER, { host: "10.0.0.50" }),
      reject([2], "10.0.0.7:9092", "10.0.0.50"),
    ),
    `warning ${LISTENER}`,
  ],
  "is no crash if another broker is fenced": [
    all(report({ 0.5: { brokers: THREE }, 5: TWO }), reject([1])),
    `error ${LISTENER}`,
  ],
  "is no crash if the broker was fenced before the attempts": [
    all(report({ 0.5: TWO, 1: ONE, 2: TWO }), reject([3])),
    `error ${LISTENER}`,
  ],
  "does not guess a target for brokers that share a port": [
    lookUp([1, 2, 4], { brokers: { 1: "a:9092", 2: "b:9093", 3: "c:9093" }, leaders: [2] }),
    `warning ${LISTENER}…b:9093 => HOST:9092`,
  ],
  "does not guess a target if the bootstrap port is not advertised": [
    lookUp([1, 2, 4], { brokers: { 1: "a:9093", 2: "b:9094" } }),
    `warning ${LISTENER}…a:9093 => HOST:9092`,
  ],
  "selects a broker by its ID if its port is invalid": [
    lookUp([1, 2, 4], { brokers: { 1: "a:0" } }),
    `warning ${LISTENER}…node:1 =>`,
  ],
  "selects a broker by its IP address": [
    lookUp([1, 2, 4], { brokers: { 1: "10.0.0.7:9093" } }),
    `warning ${LISTENER}…: 10.0.0.7:9093 =>`,
  ],
  "is not reassured by a server on that port that has only bootstrapped": [
    all(lookUp([1], { brokers: { 1: "kafka:9092" } }), reject([2], "[fd00::1]:9092")),
    `error ${LISTENER}`,
  ],
  "does not take a tool without topics for a client that is stuck": [(s) => {
    s.bootstrap({ brokers: { 1: BROKER, 2: "kafka:9093" } }).produce(1);
    s.connect(0, BROKER, { client: "tool" });
    reject([2], "10.0.0.2:9093", "10.0.0.50")(s);
  }],
  "does not suggest a rule that changes nothing": [
    all(
      (s) => s.bootstrap({ brokers: { 1: BROKER, 2: "10.0.0.1:9093" } }),
      reject([1], "10.0.0.1:9093"),
    ),
    `error ${LISTENER}…10.0.0.1:9093 => HOST:9092`,
  ],
  "is not reassured by a connection to another port of the advertised host": [
    lookUp([1, 2, 4], { brokers: { 1: "10.0.0.1:9093" } }),
    `warning ${LISTENER}…never dialled`,
  ],
  "is not reassured by another host that works with a port that is not advertised": [
    all(lookUp([1], NAMED, 9), (s) => s.connect(0, BROKER, { host: "10.0.0.50" }).produce(1)),
    NEVER_DIALLED,
  ],
  "is not reassured by a connection that gets no response": [
    all(unreachable(5), (s) => s.connect(2, SECOND_BROKER, { handshake: false })),
    `error ${LISTENER}`,
  ],
  "remembers that a host has reached the broker when it connects again": [
    all(lookUp([1, 2, 4]), (s) => [s.bootstrap(NAMED, "other").produce(1), s.connect(5, BROKER)]),
  ],
  "does not blame a name for attempts on an address that has responded": [
    all(lookUp([1], { brokers: { 1: "kafka:9092" } }), reject([2], BROKER)),
    "error broker-down",
    UNUSED,
  ],
  "does not note a client whose metadata cannot be trusted": [
    (s) =>
      s.bootstrap({ ...NAMED, errorCode: ErrorCode.LEADER_NOT_AVAILABLE }).metadata(1, NAMED).pad(
        "server",
      ),
    "info incomplete-capture",
  ],
  "selects a broker by its ID if its port is too high": [
    lookUp([1, 2, 4], { brokers: { 1: "a:65536" } }),
    `warning ${LISTENER}…node:1 =>`,
  ],
});

/** Runs `step` on a connection to `server`, which then freezes. */
function identify(server: string, step: (link: Link) => unknown): Stage {
  return (s) => step(s.connect(0, server).ping(5, 4));
}

function findCoordinator(link: Link, keyType: number, errorCode = 0): Link {
  const coordinators = [{
    key: "g",
    nodeId: 2,
    host: "b",
    port: 9092,
    errorCode,
    errorMessage: null,
  }];
  return link.call(1, "FindCoordinator", 4, { keyType, coordinatorKeys: ["g"] }, {
    throttleTimeMs: 0,
    coordinators,
  });
}

const NAMES = { brokers: { 1: "a:9092", 2: "b:9092" }, leaders: [2] };
const FROZEN = "warning unresponsive-broker:";
const IS_SECOND = `${FROZEN} Broker 2 at ${BROKER} (advertised as b:9092) did`;
const IS_UNKNOWN = `${FROZEN} Broker ${BROKER} did`;

describeCases("the node ID of an address", {
  "follows from a write": [
    identify(BROKER, (link) => link.metadata(1, NAMES).produce(2)),
    IS_SECOND,
  ],
  "follows from a fetch": [
    identify(BROKER, (link) => new Consumer(link.metadata(1, NAMES)).fetch(2, 0, 0)),
    IS_SECOND,
  ],
  "follows from a heartbeat": [
    identify(
      BROKER,
      (link) => new Consumer(findCoordinator(link.metadata(0.5, NAMES), 0)).heartbeat(2),
    ),
    IS_SECOND,
  ],
  "does not follow from a transaction's coordinator": [
    identify(
      BROKER,
      (link) => new Consumer(findCoordinator(link.metadata(0.5, NAMES), 1)).heartbeat(2),
    ),
    IS_UNKNOWN,
  ],
  "does not follow from a lookup that failed": [
    identify(
      BROKER,
      (link) =>
        new Consumer(
          findCoordinator(link.metadata(0.5, NAMES), 0, ErrorCode.COORDINATOR_NOT_AVAILABLE),
        ).heartbeat(2),
    ),
    IS_UNKNOWN,
  ],
  "does not follow from a port that brokers share": [
    identify(BROKER, (link) => link.metadata(1, NAMES).produce(2, { partition: 5 })),
    IS_UNKNOWN,
  ],
  "follows from a port that only one name has": [
    identify(
      BROKER,
      (link) =>
        link.metadata(1, { brokers: { 1: "a:9093", 2: "b:9092" } }).produce(2, { partition: 5 }),
    ),
    IS_SECOND,
  ],
  ...Object.fromEntries(
    [["127.0.0.1", "0.0.0.0"], ["127.0.0.1", "LocalHost"], ["[::1]", "::"], [
      "[fd00::2]",
      "fd00:0::2",
    ]].map(([address, host]) => [
      `follows from ${host} for ${address}`,
      [
        identify(
          `${address}:9092`,
          (link) =>
            link.metadata(1, { brokers: { 1: "a:9092", 2: `${host}:9092` } }).produce(2, {
              partition: 5,
            }),
        ),
        `${FROZEN} Broker 2 at`,
      ] as const,
    ]),
  ),
  "does not follow from a wildcard address on another host": [
    identify(
      BROKER,
      (link) =>
        link.metadata(1, { brokers: { 1: ":::9092", 2: "0.0.0.0:9092" } }).produce(2, {
          partition: 5,
        }),
    ),
    IS_UNKNOWN,
  ],
  "is left out for a controller": [
    identify(
      BROKER,
      (link) =>
        link.call(1, "BrokerHeartbeat", 0, {
          brokerId: 1,
          currentMetadataOffset: 0n,
          wantFence: false,
          wantShutDown: false,
        }, { throttleTimeMs: 0, errorCode: 0, shouldShutDown: false }),
    ),
    `${FROZEN} Controller ${BROKER}`,
  ],
  "does not follow from a write to a partition without a known leader": [
    identify(
      BROKER,
      (link) => link.metadata(1, { ...NAMES, leaders: [-1], replicas: [2] }).produce(2),
    ),
    IS_UNKNOWN,
  ],
});

describeCases("mixed-clusters", {
  "reports a client that reaches two clusters": [
    (s) => {
      s.bootstrap({ ...ONE, clusterId: "a" });
      s.connect(1, SECOND_BROKER).metadata(2, { brokers: { 1: SECOND_BROKER }, clusterId: "b" });
    },
    `warning mixed-clusters: Client app…${BROKER} is in cluster a. Broker ${SECOND_BROKER} is in cluster b.`,
  ],
  "accepts a tool that only describes them": [(s) => {
    for (const [server, clusterId] of [[BROKER, "a"], [SECOND_BROKER, "b"]] as const) {
      const request = { includeClusterAuthorizedOperations: false };
      s.connect(0, server).call(1, "DescribeCluster", 0, request, {
        throttleTimeMs: 0,
        errorCode: 0,
        clusterId,
        brokers: [],
      });
    }
  }],
});
