import { describe, expect, it } from "vitest";
import { ErrorCode } from "kafka-wire";
import { all, describeCases, type Stage } from "./cases.ts";
import { Consumer } from "./consumer.ts";
import {
  BROKER,
  diagnose,
  every,
  type Link,
  ONE,
  type ProduceOptions,
  Scenario,
  SECOND_BROKER,
} from "./scenario.ts";

type Step = (link: Link, time: number) => unknown;

/** Runs `step` on `count` connections, `interval` apart, while the broker serves another client. */
function drop(
  count: number,
  step: Step,
  { interval = 3, handshake = true, until = 20 } = {},
): Stage {
  return (s) => {
    const steady = s.bootstrap(ONE, "steady");
    for (const time of every(0.9, until / 0.9, 0.5)) steady.ping(time);
    for (const time of every(interval, count, 1)) {
      step(s.connect(time, BROKER, { handshake }), time);
    }
  };
}

/** Sends a request after `idle` seconds. `by` closes the connection `wait` seconds later. */
function lose(by: "client" | "server", idle: number, wait: number): Step {
  return (link, time) => link.ping(time + idle, Infinity).close(time + idle + wait, by);
}

function loseWrite(by: "client" | "server", options: ProduceOptions, wait = 0.5): Step {
  return (link, time) =>
    link.produce(time + 0.1, { ...options, latency: Infinity }).close(time + 0.1 + wait, by);
}

function abandonPoll(...waits: number[]): Step {
  return (link, time) =>
    link.fetch(time + 0.1, 5_000, Infinity).close(time + 0.1 + waits[(time - 1) / 3]!, "client");
}

function logIn(link: Link, time: number, sessionLifetimeMs: bigint): Link {
  const authBytes = new Uint8Array();
  const response = { errorCode: 0, errorMessage: null, authBytes, sessionLifetimeMs };
  return link.call(
    time,
    "SaslHandshake",
    1,
    { mechanism: "PLAIN" },
    { errorCode: 0, mechanisms: [] },
  )
    .call(time + 0.01, "SaslAuthenticate", 1, { authBytes }, response);
}

const DROPPED = "dropped-connections: Connections to broker 1 at 10.0.0.1:9092";
const IDLE = `warning ${DROPPED} are lost when they have been idle`;
const CLOSED = `warning ${DROPPED} are closed while requests are in flight`;

describeCases("dropped-connections", {
  "reports three connections that are closed during a request": [
    drop(3, lose("server", 0.1, 0.1)),
    CLOSED,
  ],
  "reports three closes after acks=0": [
    drop(3, loseWrite("server", { acks: 0 })),
    `error ${DROPPED} are closed after Produce requests with acks=0`,
  ],
  "reports long polls that are abandoned after the same time": [
    drop(3, abandonPoll(2, 2, 2)),
    `warning ${DROPPED} are given up`,
  ],
  "accepts two resets after less idle time": [drop(2, lose("server", 1.4, 0.1))],
  "accepts two resets that come later than 1 s": [drop(2, lose("server", 2, 1.1))],
  "accepts one reset after less than 30 s": [drop(1, lose("server", 29, 0.1), { until: 35 })],
  "reports one reset after 30 s": [drop(1, lose("server", 31, 0.1), { until: 35 }), IDLE],
  "accepts two that give up within 1 s": [drop(2, lose("client", 2, 0.9))],
  "accepts two long polls that are abandoned in time": [
    drop(2, (link, time) => link.fetch(time + 2, 5_000, Infinity).close(time + 4, "client")),
  ],
  "does not blame the broker for the silence on an idle connection": [
    (s) => [s.bootstrap().ping(40, Infinity).close(45, "client"), s.connect(45.1, BROKER)],
    `${IDLE}…Related: …did not respond`,
  ],
  "counts connections that end together once": [
    drop(3, lose("server", 0.45, 0.1), { interval: 0.11 }),
  ],
  "accepts connections that are closed between requests": [
    drop(3, (link, time) => link.close(time + 2, "server")),
  ],
  "counts more connections than it keeps": [
    drop(103, lose("server", 0.01, 0.01), { interval: 0.1 }),
    `${CLOSED} | Client "app" lost 103 connections`,
  ],
  "is still a warning if another connection lost packets": [
    all(drop(3, lose("server", 0.5, 0.1)), (s) => s.addLoss(2)),
    CLOSED,
    "info incomplete-capture",
  ],
  "reports three clients that give up after 0.2 s": [
    drop(3, lose("client", 0.1, 0.25)),
    "warning dropped-connections: Connections to broker 1 at 10.0.0.1:9092 are given up by",
  ],
  "accepts two of them": [drop(2, lose("client", 0.1, 0.25))],
  "accepts clients that shut down sooner": [drop(3, lose("client", 0.1, 0.15))],
  "accepts clients that stop waiting to join": [drop(3, (link, time) => {
    new Consumer(link).join(time + 0.1, 1, { wait: Infinity });
    link.close(time + 2, "client");
  })],
  "accepts long polls that are abandoned after different times": [drop(3, abandonPoll(1, 1, 1.3))],
  "accepts long polls that are abandoned within 0.5 s": [drop(3, abandonPoll(0.45, 0.45, 0.45))],
  "is an error if retries may duplicate records": [
    all(drop(3, loseWrite("client", {})), (s) => s.bootstrap().produce(15)),
    "error dropped-connections: Connections to broker 1 at 10.0.0.1:9092 are given up by",
  ],
  "is a warning if the producer is idempotent": [
    all(drop(3, loseWrite("client", { sequence: 0 })), (s) => s.bootstrap().produce(15)),
    "warning dropped-connections: Connections to broker 1 at 10.0.0.1:9092 are given up by",
  ],
  "is an error if only one of the producers is not idempotent": [
    all(
      drop(3, (link, time) => loseWrite("client", time === 4 ? {} : { sequence: 0 })(link, time)),
      (s) => s.bootstrap().produce(15),
    ),
    `error ${DROPPED} are given up by…Enable idempotence`,
  ],
  "does not use the names of Java's settings if one of the clients is another library": [
    all(drop(0, () => {}), (s) => {
      for (const [i, software] of ["apache-kafka-java", "sarama", "apache-kafka-java"].entries()) {
        lose("client", 0.1, 0.25)(s.connect(i + 1, BROKER, { software }), i + 1);
      }
    }),
    `warning ${DROPPED} are given up by…the request timeout`,
  ],
  "suspects the MTU if only large requests get no response": [
    all(drop(3, loseWrite("client", { recordBytes: 1_200 })), (s) => s.bootstrap().produce(15)),
    "error dropped-connections: Connections to broker 1 at 10.0.0.1:9092 are lost at large",
  ],
  "does not blame the size of requests that fit into a packet": [
    all(drop(3, loseWrite("server", { recordBytes: 1_000 })), (s) => s.bootstrap().produce(15)),
    CLOSED,
  ],
  "does not blame the size if a larger request succeeded": [
    all(
      drop(3, loseWrite("server", { recordBytes: 1_200 })),
      (s) => s.bootstrap().produce(14, { recordBytes: 1_300 }).produce(15),
    ),
    CLOSED,
  ],
  "accepts one close after acks=0": [drop(1, loseWrite("server", { acks: 0 }))],
  "accepts closes more than 1 s after acks=0": [drop(2, loseWrite("server", { acks: 0 }, 1.1))],
  "reports three connections that are closed at once": [
    all(
      drop(3, (link, time) => link.close(time + 0.9, "server"), { handshake: false }),
      (s) => s.connect(0, BROKER, { host: "10.0.0.50" }),
      (s) => s.connect(0, "10.0.0.7:9092"),
    ),
    "error dropped-connections: Connections to broker 1 at 10.0.0.1:9092 are closed at once",
  ],
  "reports three that are closed at ApiVersions": [
    drop(3, (link, time) => link.call(time, "ApiVersions", 0, {}).close(time, "server"), {
      handshake: false,
    }),
    `error ${DROPPED} are closed at once`,
  ],
  "accepts two that are closed at once": [
    drop(2, (link, time) => link.close(time, "server"), { handshake: false }),
  ],
  "accepts unused connections that are closed later": [
    drop(3, (link, time) => link.close(time + 1.1, "server"), { handshake: false }),
  ],
  "accepts an earlier close": [
    drop(1, (link, time) => lose("server", 3.8, 0.1)(logIn(link, time + 0.01, 5_000n), time)),
  ],
  "accepts a close if the session does not expire": [
    drop(1, (link, time) => lose("server", 4, 0.1)(logIn(link, time + 0.01, 0n), time)),
  ],
  "reports three connections without a response for 5 s": [
    drop(3, (link, time) => link.ping(time + 0.1, Infinity), { interval: 6.4 }),
    "warning dropped-connections: Connections to broker 1 at 10.0.0.1:9092 are given up by",
  ],
  "accepts them if one has waited for less": [
    drop(3, (link, time) => link.ping(time + 0.1, Infinity), { interval: 7 }),
  ],
  "accepts long polls that are still waiting": [
    drop(3, (link, time) => link.fetch(time + 0.1, 10_000, Infinity)),
  ],
  "leaves an unsupported version to protocol-mismatch": [
    drop(3, (link, time) => link.call(time + 0.1, "ListGroups", 0, {}).close(time + 0.2, "server")),
    "error protocol-mismatch…It sent ListGroups v0. |",
  ],
  "accepts two that give up on connections that were not idle": [drop(2, lose("client", 0.1, 1.1))],
  "does not take a slow first request for an idle connection": [
    drop(2, lose("client", 2, 1.1), { handshake: false }),
  ],
  "accepts new connections of which only the requests were captured": [
    drop(3, (link, time) => link.ping(time + 0.1, Infinity), { handshake: false }),
  ],
  "does not blame a limit for a close after another first request": [
    drop(3, lose("server", 0.1, 0.1), { handshake: false }),
  ],
  "does not blame a limit for connections that began before the capture": [(s) => {
    s.bootstrap();
    for (const time of [1, 2, 3]) s.resume().call(time, "ApiVersions", 0, {}).close(time, "server");
  }],
  "reports a limit although the broker is otherwise idle": [(s) => {
    s.lastUntil(9).bootstrap();
    for (const time of [1, 2, 3]) {
      s.connect(time, BROKER, { handshake: false }).close(time, "server");
    }
  }, `error ${DROPPED} are closed at once |…older than Kafka 0.10`],
  "reports closes after a login": [(s) => {
    for (const time of [1, 2, 3]) {
      lose("server", 0.5, 0.1)(
        logIn(s.connect(time, BROKER, { handshake: false }), time, 0n),
        time,
      );
    }
  }, "warning dropped-connections…while requests are in flight"],
  "reports closes of connections that began before the capture": [(s) => {
    for (const time of [1, 2, 3]) lose("server", 0.5, 0.1)(s.resume().ping(time), time);
  }, "warning dropped-connections…while requests are in flight"],
  "leaves a close after two ApiVersions requests to protocol-mismatch": [(s) => {
    for (const time of [1, 2, 3]) {
      const link = s.connect(time, BROKER).call(
        time + 0.1,
        "ApiVersions",
        0,
        {},
        { errorCode: 0, apiKeys: [] },
      );
      lose("server", 0.5, 0.1)(link, time);
    }
  }, "error protocol-mismatch: Protocol mismatch at broker 10.0.0.1:9092: a request version"],
  "is a warning if the third request is of another kind": [
    all(drop(3, loseWrite("server", {})), drop(1, lose("server", 1.2, 0.1))),
    CLOSED,
  ],
  ...Object.fromEntries(
    ([[BROKER, 60], [BROKER, 0], [SECOND_BROKER, 50]] as const).map(([server, time]) => [
      `reports closes apart from an outage of ${server} at ${time} s`,
      [
        (s: Scenario) => {
          s.connect(time, server).close(time + 1, "server");
          s.addRefusedAttempt(time + 2, server);
          s.connect(time + 4, server);
          for (const time of [51, 52, 53]) {
            lose("server", 0.5, 0.1)(s.connect(time, BROKER).ping(time + 0.1), time);
          }
          s.connect(54, BROKER);
        },
        ...time === 0
          ? ["error broker-down", "warning dropped-connections"]
          : ["error broker-down…Related: Connections"],
      ] as const,
    ]),
  ),
  "does not take a request behind a long poll for one after idling": [
    drop(2, (link, time) => lose("server", 2.1, 0.5)(link.fetch(time + 0.1, 2_100), time)),
  ],
  "accepts a close at the end of a SASL session if the broker never responds again": [
    (s) => lose("server", 4, 0.1)(logIn(s.lastUntil(9).connect(0, BROKER), 0.01, 5_000n), 0),
  ],
  "does not take a connection without any response for one that was lost while idle": [
    drop(2, (link, time) => lose("client", 2, 1.1)(link.produce(time, { acks: 0 }), time), {
      handshake: false,
    }),
  ],
});

/** Opens `count` connections over `seconds`, each under a client ID with a new number. */
function open(count: number, seconds: number, step: Step = () => {}): Stage {
  return (s) =>
    every(seconds / (count - 1), count, 1)
      .map((time, i) => step(s.connect(time, BROKER, { client: `app-${i}` }), time));
}

function closeAfter(seconds: number, by: "client" | "server" = "client"): Step {
  return (link, time) => link.ping(time + 0.01).close(time + seconds, by);
}

/** Runs `step` `count` times over `seconds`, on one connection. */
function flood(count: number, seconds: number, step: Step, client = "app"): Stage {
  return (s) => {
    const link = s.connect(0, BROKER, { client });
    for (const time of every(seconds / (count - 1), count, 1)) step(link, time);
  };
}

const ping: Step = (link, time) => link.ping(time);
const poll: Step = (link, time) => link.fetch(time, 2);
const commit: Step = (link, time) => new Consumer(link).commit(time, 0);
const receive: Step = (link, time) =>
  new Consumer(link).fetch(time, 0, 1, { partition: 1, batch: "marker" });
const WASTE = "warning inefficient-client";

describeCases("inefficient-client", {
  "reports 30 short connections in 6 s": [
    open(30, 6, closeAfter(0.1)),
    "warning inefficient-client…kept opening and closing connections | In 6.0 s, it opened 30 connections.",
  ],
  "reports connections that are left open": [
    open(30, 6, (link, time) => link.ping(time + 0.01)),
    "warning inefficient-client…without closing them",
  ],
  "accepts 19 short connections": [open(19, 6, closeAfter(0.1))],
  "accepts them within less than 5 s": [open(20, 4.9, closeAfter(0.1))],
  "accepts fewer per second": [open(20, 21, closeAfter(0.1))],
  "accepts connections that stay open for longer": [open(20, 19, closeAfter(5.1))],
  "accepts connections that the broker closes": [open(20, 19, closeAfter(2, "server"))],
  "accepts 19 that are left open": [open(19, 6)],
  "accepts 20 that are opened at the start": [open(20, 4.9)],
  "allows three more for each that is used again": [
    open(22, 6, (link, time) => time === 1 && link.produce(6.1)),
  ],
  "does not count metadata or early requests as use": [
    open(20, 6, (link, time) => link.produce(time + 4.9).ping(time + 9)),
    WASTE,
  ],
  "reports five requests per second": [
    flood(100, 19, ping),
    'warning inefficient-client: Client "app" flooded the cluster with Metadata requests',
  ],
  "accepts fewer requests per second": [flood(100, 21, ping)],
  "accepts a burst of requests": [flood(100, 4.9, ping)],
  "divides the rate among instances": [
    all(flood(50, 19, ping, "app-1"), flood(50, 19, ping, "app-2")),
  ],
  "accepts many transactions": [flood(100, 6, (link, time) => link.endTransaction(time, "t"))],
  "does not count requests that fail": [
    flood(
      100,
      6,
      (link, time) => link.initProducer(time, "t", {}, ErrorCode.CONCURRENT_TRANSACTIONS),
    ),
  ],
  "reports 100 single records per second": [
    flood(520, 5.1, (link, time) => link.produce(time)),
    `${WASTE}: Client "app" sent each record in its own request…for 520 records. | Raise linger.ms`,
  ],
  "accepts fewer single records": [flood(490, 5.1, (link, time) => link.produce(time))],
  "accepts two records in each request": [
    flood(520, 5.1, (link, time) => link.produce(time, { records: 2 })),
  ],
  "reports 30 empty fetches per second and connection, if three in four are empty": [
    all(flood(312, 5.1, poll), flood(104, 5, receive)),
    'warning inefficient-client: Client "app" polled in a busy loop',
  ],
  "accepts many idle consumers that share a client ID": [
    (s) =>
      every(0, 18).map(() =>
        every(0.502, 20, 1).reduce((link, time) => link.fetch(time, 500), s.bootstrap())
      ),
  ],
  "accepts fewer empty fetches": [flood(150, 5.1, poll)],
  "accepts a larger share with records": [all(flood(312, 5.1, poll), flood(105, 5, receive))],
  "accepts a follower's empty fetches": [flood(156, 5.1, (link, time) => {
    link.call(
      time,
      "Fetch",
      11,
      { replicaId: 2, maxWaitMs: 0, minBytes: 1, topics: [] },
      { responses: [] },
    );
  })],
  "reports three commits for each fetch": [
    all(flood(102, 19, commit), flood(34, 1, receive)),
    'warning inefficient-client: Client "app" committed too often',
  ],
  "accepts fewer commits for each fetch": [all(flood(102, 19, commit), flood(35, 1, receive))],
  "accepts fewer than five commits per second": [flood(100, 21, commit)],
  "accepts connections without a response": [(s) => {
    s.bootstrap(ONE, "steady");
    for (const time of every(0.3, 20, 1)) {
      s.connect(time, BROKER, { handshake: false }).ping(time, Infinity).close(
        time + 0.1,
        "client",
      );
    }
  }],
  "accepts old connections that are closed one by one": [(s) => {
    for (const time of every(0.3, 20, 1)) s.resume().ping(time).close(time + 0.1, "client");
  }],
  "accepts a follower that reconnects": [open(20, 6, (link, time) => {
    new Consumer(link).fetch(time, 0, 0, { request: { replicaId: 2 } }).link.ping(time + 0.01)
      .close(
        time + 0.1,
        "client",
      );
  })],
  "does not take connections that began before the capture for a leak": [
    (s) => every(0.3, 20, 1).map((time) => s.resume().ping(time)),
  ],
});

describe("Too few drops for a finding", () => {
  const UNANSWERED = "some had a request without a response";
  for (
    const [name, stage, reason] of [
      ["that the client has closed", drop(1, lose("client", 0.1, 0.25)), UNANSWERED],
      ["that the client has closed after idling", drop(1, lose("client", 2, 1.5)), UNANSWERED],
      [
        "that the broker has closed after acks=0",
        drop(1, loseWrite("server", { acks: 0 })),
        "the broker closed some",
      ],
    ] as const
  ) {
    it(`say what was seen of a connection ${name}`, async () => {
      const scenario = new Scenario();
      stage(scenario);
      const { unchecked } = (await diagnose(scenario.toFile())).examined;
      expect(unchecked.find(({ name }) => name === "connections")?.reason)
        .toBe(`${reason}, but too few to show why`);
    });
  }
});
