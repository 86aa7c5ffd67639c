import { describe, expect, it } from "vitest";
import { ErrorCode } from "kafka-wire";
import { all, describeCases, type Stage } from "./cases.ts";
import { Consumer } from "./consumer.ts";
import {
  BROKER,
  type ClusterState,
  diagnose,
  every,
  type Link,
  ONE,
  Scenario,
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
const LEFT = "warning broker-down: Broker 2 at 10.0.0.2:9092 left the cluster";
const DOWN = "error broker-down: Broker 2 at 10.0.0.2:9092 went down";

describeCases("a broker that stops", {
  "was shut down if the metadata drops it within 1.5 s": [
    all(stop, report({ 1: BOTH, 21.4: REMOVED }), reject([22]), respondAt(30)),
    "info planned-shutdown: Broker 2 at 10.0.0.2:9092 was shut down in a controlled way",
  ],
  "has left if the metadata drops it later": [
    all(stop, report({ 1: BOTH, 21.6: REMOVED })),
    "warning broker-down: Broker 2 at 10.0.0.2:9092 left the cluster",
  ],
  "was shut down if it handed over its partitions in the 10 s before": [
    all(stop, report({ 1: BOTH, 10.5: MOVED, 25: REMOVED })),
    "info planned-shutdown: Broker 2 at 10.0.0.2:9092 was shut down in a controlled way",
  ],
  "has left if its partitions moved earlier": [
    all(stop, report({ 1: BOTH, 9.5: MOVED, 25: REMOVED })),
    "warning broker-down: Broker 2 at 10.0.0.2:9092 left the cluster",
  ],
  "has left if it is still listed after 1.5 s": [
    all(stop, report({ 1: BOTH, 15: MOVED, 21.6: MOVED, 25: REMOVED })),
    LEFT,
  ],
  "is not harmless if a partition loses its only replica": [
    all(stop, report({ 1: BOTH, 20.5: { ...ONE, leaders: [-1], replicas: [2], isr: [] } })),
    "error broker-down: Broker 2 at 10.0.0.2:9092 left the cluster…Related: Broker 2 was",
  ],
  "accounts for the warnings of a shutdown": [
    all(stop, report({ 1: BOTH, 21: { ...ONE, replicas: [2, 1], isr: [1] } })),
    "info planned-shutdown: Broker 2 at 10.0.0.2:9092 was shut down in a controlled way",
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
    "info planned-shutdown: Broker 2 at 10.0.0.2:9092 was shut down in a controlled way",
  ],
  "is part of a rolling restart": [
    (s) => {
      all(stop, report({ 1: BOTH, 21: REMOVED, 31: MOVED }))(s);
      s.connect(0, BROKER).ping(39).close(40, "server");
      s.connect(30, SECOND_BROKER).metadata(41, { brokers: { 2: SECOND_BROKER }, leaders: [2] });
    },
    "info planned-shutdown: Broker 2 at 10.0.0.2:9092 was shut down in a controlled way",
    "info planned-shutdown: Broker 1 at 10.0.0.1:9092 was shut down in a controlled way",
  ],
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
    "error broker-down: Broker 2 at 10.0.0.2:9092 went down",
  ],
  "went down if it responds 1 s after that": [
    all(stop, report({ 1: BOTH }), reject([21]), respondAt(22.1)),
    "error broker-down: Broker 2 at 10.0.0.2:9092 went down",
  ],
  "is accepted if an older connection responds within 3 s": [
    all(stop, reject([21]), (s) => s.connect(0, SECOND_BROKER).ping(23.9)),
  ],
  "went down twice": [
    all(stop, report({ 1: BOTH }), reject([21, 31]), respondAt(25)),
    `${DOWN} 2 times`,
  ],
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
    "info planned-shutdown: Broker 2 at 10.0.0.2:9092 was shut down in a controlled way",
  ],
  "was shut down if it is removed less than 7 s after its last response": [
    all(respondAt(14.2), reject([20]), report({ 1: BOTH, 21: REMOVED })),
    "info planned-shutdown: Broker 2 at 10.0.0.2:9092 was shut down in a controlled way",
  ],
  "may have crashed if it is removed later, and no connection was open": [
    all(respondAt(13.8), reject([20]), report({ 1: BOTH, 21: REMOVED })),
    "info broker-down: Broker 2 at 10.0.0.2:9092 was shut down or has crashed…cannot tell…| Check whether",
  ],
  "went down if it is still listed after it has rejected a connection": [
    all(respondAt(10), reject([20]), report({ 1: BOTH, 22: BOTH, 25: REMOVED })),
    DOWN,
  ],
  "was shut down if an idle connection shows when": [
    all(
      (s) => s.connect(0, SECOND_BROKER).close(20, "server"),
      report({ 1: BOTH, 21: REMOVED }),
    ),
    "info planned-shutdown: Broker 2 at 10.0.0.2:9092 was shut down in a controlled way",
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
    "error broker-down: Broker 2 at 10.0.0.2:9092 went down",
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
  "is not credited with partitions that it still leads": [
    all(stop, reject([21]), report({ 25: BOTH })),
    `${DOWN}…refused. It did not`,
  ],
  "went down even if it had started late": [
    all(reject([0, 21]), (s) => s.connect(5, SECOND_BROKER), report({ 6: BOTH })),
    DOWN,
  ],
  "does not also report the connections that it drops": [(s) => {
    for (const time of [1, 2, 3]) {
      s.connect(0, SECOND_BROKER).ping(time, Infinity).close(time + 0.1, "server");
    }
    s.connect(0, SECOND_BROKER).ping(0.5);
    all(reject([1.05]), respondAt(3.5), report({ 0.1: BOTH }))(s);
  }, "error broker-down: Broker 2 at 10.0.0.2:9092 went down"],
  "is not silent if it responds again within 1 s": [
    all(stop, respondAt(20.8), report({ 1: BOTH, 20.5: REMOVED })),
  ],
  "is silent if it responds again after 1 s": [
    all(stop, respondAt(21), report({ 1: BOTH, 20.5: REMOVED })),
    "info planned-shutdown: Broker 2 at 10.0.0.2:9092 was shut down in a controlled way",
  ],
  "does not account for a warning that outlasts it by 30 s": [
    all(
      stop,
      respondAt(25),
      report({ 1: BOTH, 21: { ...ONE, replicas: [2, 1], isr: [1] }, 56: { ...MOVED, isr: [1] } }),
    ),
    "warning under-replicated",
    "info planned-shutdown: Broker 2 at 10.0.0.2:9092 was shut down in a controlled way",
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
    "info planned-shutdown: Broker 2 at 10.0.0.2:9092 was shut down in a controlled way",
  ],
  "accounts for a partition that was in sync long before": [
    all(
      (s) => s.connect(0, SECOND_BROKER).ping(39.9).close(40, "server"),
      report({ 1: BOTH, 41: { ...ONE, replicas: [2, 1], isr: [1] } }),
    ),
    "info planned-shutdown: Broker 2 at 10.0.0.2:9092 was shut down in a controlled way",
  ],
});

describe("a broker that may have crashed", () => {
  it("gets no all-clear from a later controlled shutdown", async () => {
    const scenario = new Scenario();
    all(
      respondAt(10),
      reject([20]),
      (s) => s.connect(40, SECOND_BROKER).ping(59.9).close(60, "server"),
      report({ 1: BOTH, 21: REMOVED, 41: BOTH, 61: REMOVED }),
    )(scenario);
    const diagnosis = await diagnose(scenario.toFile());
    expect(diagnosis.verdict).toBe("inconclusive");
    expect(diagnosis.examined.unchecked.filter(({ isRequired }) => isRequired))
      .toMatchObject([{ name: "availability", subjects: ["broker 2"] }]);
  });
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
    "warning broker-down: Host 10.0.0.99 could not connect to broker 10.0.0.2:9092",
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
  "are accepted if the client has another bootstrap server": [
    all(reject([1, 2, 3], "10.0.0.5:9093"), (s) => s.bootstrap()),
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
    "error broker-down: Broker 10.0.0.2:9092 went down",
  ],
  "are a warning if a broker that is seldom used rejects three": [
    all(reject([1.5, 2.5, 2.9]), (s) => s.connect(0, SECOND_BROKER).ping(3)),
    "warning broker-down: Host 10.0.0.99 could not connect to broker 10.0.0.2:9092",
  ],
  "are accepted just before a broker's first response": [
    all(
      (s) => [0, 1, 1.5].map((time) => s.addUnansweredAttempt(time, SECOND_BROKER)),
      respondAt(2.9),
    ),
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

describeCases("under-replicated", {
  "warns about a replica that drops out of the ISR, even if it returns": [
    report({ 1: IN_SYNC, 2: BEHIND, 3: IN_SYNC }),
    "warning under-replicated: Broker 2 was online, but out of sync, which left orders-0",
  ],
  "lists replicas in numeric order": [
    report({ 1: { ...TWO, replicas: [10, 3, 2, 1], isr: [10, 1, 2] } }),
    "warning under-replicated…ISR [1,2,10] of [1,2,3,10].",
  ],
  "notes a replica that is catching up": [
    report({ 1: BEHIND, 10.9: BEHIND }),
    "info under-replicated: Broker 2 was online, but out of sync, which left orders-0",
  ],
  "accepts a replica that has caught up": [report({ 1: BEHIND, 20: BEHIND, 21: IN_SYNC })],
  "only notes a reassignment": [
    report({ 1: TWO, 2: BEHIND, 20: BEHIND, 21: BEHIND }),
    "info under-replicated: Broker 2 was online, but out of sync, which left orders-0",
  ],
  "accepts a replica that is removed": [report({ 1: IN_SYNC, 2: TWO })],
  "warns about a replica that drops out after a reassignment": [
    report({ 1: TWO, 2: BEHIND, 3: IN_SYNC, 4: { ...BEHIND, ...ONE } }),
    "warning under-replicated: Broker 2 was offline, which left orders-0 under-replicated",
  ],
  "accepts a broker that leaves the ISR up to 10 s before a restart": [
    report({ 1: IN_SYNC, 2: BEHIND, 11.9: { ...BEHIND, ...ONE }, 20: IN_SYNC }),
  ],
  "warns about a broker that is offline": [
    report({ 1: { ...BEHIND, ...ONE, offlineReplicas: [2] } }),
    "warning under-replicated: Broker 2 was offline, which left orders-0 under-replicated",
  ],
  "is an error if a partition has no leader": [
    report({ 1: { ...ONE, leaders: [-1], replicas: [2, 3] } }),
    "error under-replicated: Brokers 2 and 3 were offline, which left orders-0 without a leader",
  ],
  "recognises a failed disk": [
    report({ 1: IN_SYNC, 2: { ...BEHIND, offlineReplicas: [2] } }),
    "warning under-replicated: Broker 2 was online with a failed log directory, which left",
  ],
  "is an error if the failed disk had the only replica": [
    report({ 1: { ...TWO, leaders: [-1], replicas: [2], offlineReplicas: [2] } }),
    "error under-replicated: Broker 2 was online with a failed log directory, which left",
  ],
  "ignores a response with an older leader epoch": [
    report({ 1: { ...IN_SYNC, leaderEpoch: 5 }, 2: { ...BEHIND, leaderEpoch: 4 } }),
  ],
  "forgets a topic that was deleted": [
    report({ 1: BEHIND, 2: { ...TWO, errorCode: ErrorCode.UNKNOWN_TOPIC_OR_PARTITION } }),
  ],
  "warns about a replica that drops out long after a reassignment": [
    report({ 1: TWO, 2: IN_SYNC, 3: { ...BEHIND, ...ONE } }),
    "warning under-replicated: Broker 2 was offline, which left orders-0 under-replicated",
  ],
  "accepts a response without leader epochs after one with them": [
    report({ 1: { ...BEHIND, leaderEpoch: 5 }, 2: IN_SYNC }),
  ],
  "does not excuse a replica because another broker restarts": [
    report({ 1: { ...IN_SYNC, brokers: THREE }, 2: BEHIND, 3: IN_SYNC }),
    "warning under-replicated: Broker 2 was online, but out of sync, which left orders-0",
  ],
  "does not blame a replica that is online for a partition without a leader": [
    report({ 1: { ...ONE, leaders: [-1, 1], replicas: [1, 2], isr: [2, 1] } }),
    "error under-replicated: Broker 2 was offline, which left orders-0 without a leader",
  ],
});

const NAMED = { brokers: { 1: "kafka:29092" } };
const LISTENER = "unreachable-advertised-listener";
const UNUSED = `${LISTENER}: Broker 1 advertises kafka:29092, and a client got no further`;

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

describeCases(LISTENER, {
  "notes a client that only looks up a broker": [
    lookUp([1, 2, 3, 4]),
    `info ${UNUSED}…run this proxy`,
  ],
  "reports failed attempts on an advertised address": [
    unreachable(10),
    `error ${LISTENER}: Broker 2 advertises 10.0.0.2:9092, which clients cannot reach…Check that the broker is running`,
  ],
  "takes the broker for dead if it is fenced later": [
    unreachable(10, ONE),
    "error broker-down: Broker 2 at 10.0.0.2:9092 is down",
  ],
  "is a warning if only the port links attempts to a name": [(s) => {
    s.bootstrap({ brokers: { 1: BROKER, 2: "kafka:9093" } }).produce(1);
    s.addRefusedAttempt(2, "10.0.0.2:9093");
  }, `warning ${LISTENER}…only the port links them`],
  "notes a host that gets no further with a name that works for another": [(s) => {
    const state = { brokers: { 1: "kafka:9092" } };
    s.bootstrap(state).produce(1);
    const link = s.connect(0, BROKER, { host: "10.0.0.50" });
    for (const time of every(1, 4, 1)) link.metadata(time, state);
  }, `info ${LISTENER}`],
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
  return link.call(
    1,
    "FindCoordinator",
    4,
    { keyType, coordinatorKeys: ["g"] },
    { throttleTimeMs: 0, coordinators },
  );
}

const NAMES = { brokers: { 1: "a:9092", 2: "b:9092" }, leaders: [2] };
const FROZEN = "warning unresponsive-broker:";
const IS_UNKNOWN = `${FROZEN} Broker ${BROKER} did`;

describeCases("the node ID of an address", {
  "follows from a write": [
    identify(BROKER, (link) => link.metadata(1, NAMES).produce(2)),
    "warning unresponsive-broker: Broker 2 at 10.0.0.1:9092 did not respond for 4.0 s",
  ],
  "follows from a fetch": [
    identify(BROKER, (link) => new Consumer(link.metadata(1, NAMES)).fetch(2, 0, 0)),
    "warning unresponsive-broker: Broker 2 at 10.0.0.1:9092 did not respond for 4.0 s",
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
    "warning unresponsive-broker: Broker 2 at 10.0.0.1:9092 did not respond for 4.0 s",
  ],
  ...Object.fromEntries(
    [
      ["127.0.0.1", "0.0.0.0"],
      ["127.0.0.1", "LocalHost"],
      ["[::1]", "::"],
      ["[fd00::2]", "fd00:0::2"],
    ].map(([address, host]) => [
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
});

describeCases("a replica that leaves the ISR", {
  "is reported although the leader epoch stays the same": [(s) => {
    const state = { ...TWO, replicas: [1, 2], leaderEpoch: 3 };
    s.bootstrap(state).metadata(1, { ...state, isr: [1] });
  }, "warning under-replicated: Broker 2 was online, but out of sync"],
});
