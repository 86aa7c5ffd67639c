import { describe, expect, it } from "vitest";
import { ErrorCode } from "kafka-wire";
import { formatDiagnosis } from "kafka-wire/analysis";
import { ascii, pack } from "../../support/capture_writer.ts";
import { all, describeCases, type Stage } from "./cases.ts";
import {
  BROKER,
  CLIENT_HELLO,
  diagnose,
  every,
  type Link,
  ONE,
  Scenario,
  SECOND_BROKER,
  TWO,
} from "./scenario.ts";

const SERVER_HELLO = pack([
  Uint8Array.of(22, 3, 3, 0, 42, 2, 0, 0, 38, 3, 3),
  new Uint8Array(32),
  Uint8Array.of(0, 0xc0, 0x2f, 0),
]);
const TLS_13_SERVER_HELLO = pack([
  Uint8Array.of(22, 3, 3, 0, 50, 2, 0, 0, 46, 3, 3),
  new Uint8Array(32),
  Uint8Array.of(0, 0x13, 1, 0, 0, 6, 0, 43, 0, 2, 3, 4),
]);

function createAlert(description: number): Uint8Array {
  return Uint8Array.of(21, 3, 3, 0, 2, 2, description);
}

/** Returns a capture in which a client does the same on three connections. */
function repeat(server: string, handshake: boolean, stage: (link: Link, time: number) => unknown) {
  const scenario = new Scenario();
  for (const time of every(1, 3, 1)) {
    stage(scenario.connect(time, server, { handshake }), time + 0.1);
  }
  return scenario;
}

describe("protocol-mismatch", () => {
  const cases: Record<string, Scenario> = {
    "a TLS client on a plaintext port": repeat(
      BROKER,
      false,
      (link, time) => link.write(time, "client", CLIENT_HELLO).close(time, "server"),
    ),
    "a plaintext client on a TLS port": repeat(
      BROKER,
      false,
      (link, time) =>
        link.call(time, "ApiVersions", 0, {}).write(time, "server", createAlert(80))
          .close(time, "server"),
    ),
    "a client without SASL on a SASL port": repeat(
      BROKER,
      true,
      (link, time) => link.call(time, "Metadata", 1, { topics: [] }).close(time, "server"),
    ),
    "a SASL client on a port without SASL": repeat(BROKER, true, (link, time) => {
      const response = { errorCode: ErrorCode.ILLEGAL_SASL_STATE, mechanisms: [] };
      link.call(time, "SaslHandshake", 1, { mechanism: "PLAIN" }, response);
    }),
  };
  for (const [problem, scenario] of Object.entries(cases)) {
    it(`recognises ${problem}`, async () => {
      expect(await scenario.findProblems()).toMatchObject([
        { kind: "protocol-mismatch", title: `Protocol mismatch at broker ${BROKER}: ${problem}` },
      ]);
    });
  }

  it("does not suspect SASL on a port that serves clients without it", async () => {
    const scenario = repeat(
      BROKER,
      true,
      (link, time) => link.call(time, "Metadata", 1, { topics: [] }).close(time, "server"),
    );
    scenario.connect(5, BROKER).metadata(5.1, ONE);
    expect(await scenario.findProblems()).toEqual([]);
  });

  it("ignores the TLS failures of other services", async () => {
    for (const server of ["10.0.0.1:443", "10.0.0.7:5671"]) {
      const scenario = repeat(
        server,
        false,
        (link, time) => link.write(time, "client", CLIENT_HELLO).close(time, "server"),
      );
      scenario.connect(5, BROKER).metadata(5.1, ONE);
      expect(await scenario.findProblems()).toEqual([]);
    }
  });
});

describe("authentication-failure", () => {
  it("lists the mechanisms of a broker that does not support the client's", async () => {
    const response = { errorCode: ErrorCode.UNSUPPORTED_SASL_MECHANISM, mechanisms: ["GSSAPI"] };
    const scenario = repeat(
      BROKER,
      true,
      (link, time) => link.call(time, "SaslHandshake", 1, { mechanism: "PLAIN" }, response),
    );
    expect(await scenario.findProblems()).toMatchObject([{
      title: 'Client "app" failed to authenticate with SASL PLAIN',
      detail: expect.stringContaining("UNSUPPORTED_SASL_MECHANISM, and offers GSSAPI"),
    }]);
  });

  it("reports a certificate that the broker rejects", async () => {
    const scenario = repeat(
      BROKER,
      false,
      (link, time) =>
        link.write(time, "client", CLIENT_HELLO).write(time, "server", createAlert(42))
          .close(time, "server"),
    );
    expect(await scenario.findProblems()).toMatchObject([
      { kind: "authentication-failure", detail: expect.stringContaining("bad_certificate") },
    ]);
  });

  it("escapes and shortens text from the wire, and prints no credentials", async () => {
    const scenario = new Scenario();
    const authBytes = new TextEncoder().encode("\0alice\0hunter2");
    const errorMessage = "no\n\x1b[2J\u202e".repeat(500);
    const response = { errorCode: ErrorCode.SASL_AUTHENTICATION_FAILED, errorMessage, authBytes };
    scenario.connect(0, BROKER, { client: "a\u202e" })
      .call(1, "SaslHandshake", 1, { mechanism: "\x07" }, { errorCode: 0, mechanisms: [] })
      .call(2, "SaslAuthenticate", 1, { authBytes }, response);
    const diagnosis = await diagnose(scenario.toFile(), { redact: false });
    const text = formatDiagnosis(diagnosis.read(), diagnosis.examined).join(" ");
    expect(text).toContain('"a\\u202e"');
    expect(text).toContain("no\\n\\u001b[2J");
    expect(text).not.toMatch(/[\p{Cc}\p{Cf}]|hunter2/u);
    expect(text.slice(0, text.indexOf("Checked:")).length).toBeLessThan(1_000);
  });
});

describe("authorization-failure", () => {
  it("names a topic that is addressed by ID, and a group that only the request names", async () => {
    const scenario = new Scenario();
    const member = { groupId: "billing", memberId: "m", generationId: 1 };
    scenario.connect(0, BROKER).metadata(0.1, ONE)
      .produce(1, { errorCode: ErrorCode.TOPIC_AUTHORIZATION_FAILED })
      .produce(2, { errorCode: ErrorCode.TOPIC_AUTHORIZATION_FAILED })
      .call(3, "Heartbeat", 1, member, { errorCode: ErrorCode.GROUP_AUTHORIZATION_FAILED });
    expect((await scenario.findProblems()).map(({ title }) => title)).toEqual([
      'Client "app" is not authorized to access topic "orders"',
      'Client "app" is not authorized to access group "billing"',
    ]);
  });
});

describe("error-responses", () => {
  function stageErrors(errorCode: number, count: number): Scenario {
    const scenario = new Scenario();
    const link = scenario.connect(0, BROKER).metadata(0.1, ONE);
    for (const time of every(1, count, 1)) link.produce(time, { errorCode });
    link.produce(count + 1);
    return scenario;
  }

  it("reports an error that repeats, with advice for its code", async () => {
    expect(await stageErrors(ErrorCode.NOT_ENOUGH_REPLICAS, 12).findProblems()).toMatchObject([{
      title: 'Client "app" received NOT_ENOUGH_REPLICAS 12 times for topic "orders"',
      advice: expect.stringMatching(/^(?!.*lower).*more replicas than min.insync.replicas/),
    }]);
  });

  it("reports a transient error only if it lasts", async () => {
    expect(await stageErrors(ErrorCode.NOT_LEADER_OR_FOLLOWER, 5).findProblems()).toEqual([]);
    expect(await stageErrors(ErrorCode.NOT_LEADER_OR_FOLLOWER, 12).findProblems()).toHaveLength(1);
    expect(await stageErrors(ErrorCode.CONCURRENT_TRANSACTIONS, 12).findProblems()).toEqual([]);
  });

  it("distinguishes a missing topic from one that is being created", async () => {
    const scenario = new Scenario();
    const link = scenario.connect(0, BROKER);
    const errorCode = ErrorCode.UNKNOWN_TOPIC_OR_PARTITION;
    for (const time of every(1, 5, 1)) link.metadata(time, { ...ONE, errorCode });
    expect(await scenario.findProblems()).toMatchObject([{ kind: "error-responses" }]);
    link.metadata(6, ONE);
    expect(await scenario.findProblems()).toEqual([]);
  });
});

describe("hot-partition", () => {
  function stageRecords(software: string, leaders: number[], choose: (i: number) => number) {
    const scenario = new Scenario();
    const brokers = { ...ONE.brokers, 2: "10.0.0.2:9092" };
    const link = scenario.connect(0, BROKER, { software }).metadata(0.1, { brokers, leaders });
    for (const [i, time] of every(0.1, 100, 1).entries()) {
      link.produce(time, { partition: choose(i), records: 2 });
    }
    return scenario.findProblems();
  }

  it("reports a partition that a sticky producer keeps returning to", async () => {
    expect(await stageRecords("apache-kafka-java", [1, 1, 1], (i) => i % 5 ? 2 : i % 2))
      .toMatchObject([{ title: 'Partition 2 of topic "orders" receives 80% of its records' }]);
  });

  it("accepts a single partition, and a capture of one partition's leader", async () => {
    expect(await stageRecords("librdkafka", [1], () => 0)).toEqual([]);
    expect(await stageRecords("librdkafka", [1, 2, 2], () => 0)).toEqual([]);
  });
});

/** Runs `step` on `count` connections without ApiVersions, which the broker then closes. */
function reject(
  count: number,
  step: (link: Link, time: number) => Link,
  { server = BROKER, wait = 0.1 } = {},
): Stage {
  return (s) =>
    every(5, count, 1).map((time) =>
      step(s.connect(time, server, { handshake: false }), time).close(time + wait, "server")
    );
}

const sendHello = (link: Link, time: number) => link.write(time, "client", CLIENT_HELLO);
const sendMetadata = (link: Link, time: number) => link.ping(time, Infinity);
const sendVersions = (link: Link, time: number) => link.call(time, "ApiVersions", 0, {});

function offerSasl(link: Link, time: number, version = 1): Link {
  return link.call(
    time,
    "SaslHandshake",
    version,
    { mechanism: "PLAIN" },
    { errorCode: 0, mechanisms: [] },
  );
}

function skipLogin(wait: number, by: "client" | "server" = "server"): Stage {
  return (s) => s.connect(0, BROKER).ping(1, Infinity).close(1 + wait, by);
}

function useTls(s: Scenario, server = BROKER): Link {
  return sendHello(s.connect(0, server, { handshake: false }), 0.1).write(
    0.2,
    "server",
    SERVER_HELLO,
  )
    .write(0.3, "client", CHANGE_CIPHER_SPEC).write(0.3, "server", CHANGE_CIPHER_SPEC)
    .write(0.4, "client", createRecord(22)).write(0.4, "server", createRecord(22))
    .write(0.5, "client", createRecord(23));
}

/** Returns an encrypted TLS record. */
function createRecord(type: number, length = 40): Uint8Array {
  return pack([Uint8Array.of(type, 3, 3, 0, length), new Uint8Array(length)]);
}

const CHANGE_CIPHER_SPEC = Uint8Array.of(20, 3, 3, 0, 1, 1);
const HTTPS = "10.0.0.1:443";
const ENCRYPTED = "info incomplete-capture…| 1 TLS connection could not be decrypted.";
const MISMATCH = "protocol-mismatch: Protocol mismatch at broker";
const NO_SASL = "a client without SASL on a SASL port";

describeCases("a listener that closes connections", {
  "is accepted if it closes later": [skipLogin(2.1)],
  "is accepted if the client closes": [skipLogin(0.1, "client")],
  "requires SASL if another client logs in": [
    all(skipLogin(0.1), (s) => offerSasl(s.connect(0, BROKER), 0.5).ping(2)),
    `error ${MISMATCH}…${NO_SASL}…needs a login. |`,
  ],
  "requires SASL of a client that skips ApiVersions": [
    all(reject(1, sendMetadata), (s) => offerSasl(s.connect(0, BROKER), 0.5)),
    `error ${MISMATCH}…${NO_SASL}`,
  ],
  "counts the retries without ApiVersions too": [
    all(skipLogin(0.1), reject(1, sendMetadata)),
    `error ${MISMATCH}…${NO_SASL} | On 2 connections`,
  ],
  "is accepted after a login": [
    (s) => offerSasl(s.connect(0, BROKER), 0.5).ping(1, Infinity).close(1.1, "server"),
  ],
  "is accepted if the start of the connection is missing": [
    (s) => s.resume().ping(0.5).ping(1, Infinity).close(1.1, "server"),
  ],
  "is accepted once without any response": [reject(1, sendMetadata)],
  "is accepted twice if it responds to others": [
    all(reject(2, sendMetadata), (s) => s.bootstrap()),
  ],
  "lacks TLS if it responds to plaintext": [
    all(reject(1, sendHello), (s) => s.bootstrap()),
    `error ${MISMATCH}…without a response. |`,
  ],
  "is accepted once on another port": [reject(1, sendHello, { server: "10.0.0.1:7000" })],
  "is an error twice on another port": [
    reject(2, sendHello, { server: "10.0.0.1:7000" }),
    `error ${MISMATCH}`,
  ],
  ...Object.fromEntries(
    ([[993, false], [8_443, false], [1_100, true]] as const).map(([port, isReported]) => [
      `is ${isReported ? "reported" : "accepted"} on port ${port} of a broker's host`,
      [
        all(reject(2, sendHello, { server: `10.0.0.1:${port}` }), (s) => s.bootstrap()),
        ...isReported ? [`error ${MISMATCH}`] : [],
      ] as const,
    ]),
  ),
  "is reported on a Kafka port of another host": [
    all(reject(2, sendHello, { server: SECOND_BROKER }), (s) => s.bootstrap()),
    `error ${MISMATCH}`,
  ],
  "has no TLS version in common with the client": [
    reject(1, (link, time) => sendHello(link, time).write(time, "server", createAlert(70))),
    `error ${MISMATCH}…no TLS version in common`,
  ],
  ...Object.fromEntries(
    [0, 5].map((version) => [
      `does not support version ${version}`,
      [
        (s: Scenario) => {
          const apiKeys = [{ apiKey: 3, minVersion: 1, maxVersion: 4 }];
          s.connect(0, BROKER, { handshake: false }).call(
            0,
            "ApiVersions",
            0,
            {},
            { errorCode: 0, apiKeys },
          )
            .call(1, "Metadata", version, { topics: [] }).close(1.1, "server");
        },
        `error ${MISMATCH}…It sent Metadata v${version}, and the broker supports v1 to v4.`,
      ] as const,
    ]),
  ),
  "has removed a version of Produce that it still advertises": [
    (s) =>
      s.bootstrap().call(1, "Produce", 2, { acks: 1, timeoutMs: 0, topicData: [] }).close(
        1.1,
        "server",
      ),
    `error ${MISMATCH}…It sent Produce v2, which Kafka 4 removed.`,
  ],
  "may be too old to have removed a version of Fetch": [
    (s) =>
      s.bootstrap().call(1, "Fetch", 2, { maxWaitMs: 0, minBytes: 0, topics: [] }).close(
        1.1,
        "server",
      ),
  ],
  "does not lack TLS if it has completed a handshake": [
    all(reject(2, sendHello), useTls),
    ENCRYPTED,
  ],
  "is reported once if it also sends an alert": [
    all(
      reject(2, sendVersions),
      reject(1, (link, time) => sendVersions(link, time).write(time, "server", createAlert(80))),
    ),
    `error ${MISMATCH}…a plaintext client on a TLS port | On 1 connection`,
  ],
  "does not require SASL for ApiVersions": [
    all(reject(1, sendVersions), (s) => offerSasl(s.connect(0, BROKER), 0.5)),
  ],
  "does not require SASL for a second ApiVersions request": [
    (s) => sendVersions(s.connect(0, BROKER), 1).close(1.1, "server"),
  ],
  "is not at a limit if it uses TLS": [all(reject(3, (link) => link), useTls), ENCRYPTED],
  "is down if it has used TLS on a Kafka port": [
    all(useTls, (s) => s.addRefusedAttempt(2, BROKER)),
    "error broker-down: Broker 10.0.0.1:9092 went down",
    ENCRYPTED,
  ],
  "has removed a version, if its versions are unknown": [
    reject(
      1,
      (link, time) => link.call(time, "Fetch", 2, { maxWaitMs: 0, minBytes: 0, topics: [] }),
    ),
    `error ${MISMATCH}…Fetch v2, which Kafka 4 removed`,
  ],
  "does not lack the versions that an error response leaves out": [(s) => {
    s.connect(0, BROKER, { handshake: false }).call(
      0,
      "ApiVersions",
      0,
      {},
      { errorCode: ErrorCode.UNSUPPORTED_VERSION, apiKeys: [] },
    )
      .ping(0.5).ping(1, Infinity).close(1.1, "server");
  }],
  "is not at a limit if it closes three TLS handshakes": [
    all(reject(3, sendHello), (s) => s.bootstrap()),
    `error ${MISMATCH}…a TLS client on a plaintext port…without a response. |`,
  ],
  "requires TLS if it sends handshake_failure, even if the client closes first": [
    (s) =>
      sendVersions(s.connect(0, BROKER, { handshake: false }), 1).write(
        1,
        "server",
        createAlert(40),
      ).close(2, "client"),
    `error ${MISMATCH}…a plaintext client on a TLS port`,
  ],
  "is ignored on the port of HTTPS, whatever it responds": [
    all(
      (s) => useTls(s, HTTPS),
      reject(
        1,
        (link, time) =>
          sendHello(link, time).write(time, "server", ascii("HTTP/1.1 400 Bad Request\r\n\r\n")),
        { server: HTTPS },
      ),
    ),
    ENCRYPTED,
  ],
  "is not blamed for retransmissions without a readable request": [
    (s) => every(0.2, 10, 1).reduce((link, time) => link.retransmit(time), useTls(s)),
    ENCRYPTED,
  ],
  "is told apart from a path that drops encrypted requests": [
    (s) => [0.7, 1.1, 1.9, 3.5, 6.7].reduce((link, time) => link.retransmit(time), useTls(s)),
    "warning packet-loss…were not acknowledged for 6.2 s",
    ENCRYPTED,
  ],
});

/** Sends a raw token after SaslHandshake v0, at 1 s. */
function sendToken(s: Scenario): Link {
  return offerSasl(s.connect(0, BROKER), 0.5, 0).write(
    1,
    "client",
    Uint8Array.of(0, 0, 0, 4, 0, 97, 0, 98),
  );
}

function alert(from: "client" | "server", description: number, server = BROKER): Stage {
  return reject(
    1,
    (link, time) =>
      sendHello(link, time).write(time, "server", SERVER_HELLO).write(
        time,
        from,
        createAlert(description),
      ),
    { server },
  );
}

const LOGIN = "error authentication-failure: Client";

describeCases("a failed login", {
  "is a close within 10 s of a raw token": [
    (s) => sendToken(s).close(10.9, "server"),
    `${LOGIN}…with SASL PLAIN…after the client's token`,
  ],
  "is not a later close": [(s) => sendToken(s).close(11.1, "server")],
  "is not a close by the client": [(s) => sendToken(s).close(2, "client")],
  "is not a close after a response": [
    (s) => sendToken(s).write(1.1, "server", new Uint8Array(4)).close(2, "server"),
  ],
  "names the client's certificate if it has expired": [
    alert("server", 45),
    `${LOGIN}…The broker sent…| Renew the client's`,
  ],
  "names the broker's certificate if it has expired": [
    alert("client", 45),
    `${LOGIN}…The client sent…| Renew the broker's`,
  ],
  "advises the client to trust the broker's CA": [
    alert("client", 48),
    `${LOGIN}…| Check that the client trusts`,
  ],
  "advises the client to send a certificate": [alert("server", 42), `${LOGIN}…ssl.client.auth`],
  "is ignored for another service": [
    all(alert("server", 42, "10.0.0.7:5671"), (s) => s.bootstrap()),
  ],
  "is a warning if the alert is encrypted": [
    reject(
      1,
      (link, time) =>
        sendHello(link, time).write(time, "server", TLS_13_SERVER_HELLO).write(
          time,
          "client",
          createRecord(23, 19),
        ),
    ),
    "warning authentication-failure…The client ended the handshake with an encrypted alert",
  ],
  "is reported without a message or a mechanism": [(s) => {
    const authBytes = new Uint8Array();
    s.resume().ping(0.5).call(
      1,
      "SaslAuthenticate",
      1,
      { authBytes },
      { errorCode: ErrorCode.SASL_AUTHENTICATION_FAILED, errorMessage: null, authBytes },
    );
  }, `${LOGIN} "app" failed to authenticate with SASL |…SASL_AUTHENTICATION_FAILED. |`],
  "is one finding for a host, even if the capture starts during a login": [
    (s) => {
      const authBytes = new Uint8Array();
      const errorCode = ErrorCode.SASL_AUTHENTICATION_FAILED;
      const links = ["a", "b"].map((client) =>
        s.connect(1, BROKER, { client })
          .call(
            2,
            "SaslHandshake",
            1,
            { mechanism: "SCRAM-SHA-256" },
            { errorCode: 0, mechanisms: [] },
          )
      );
      for (const link of [s.resume(BROKER, "a"), ...links]) {
        link.call(
          3,
          "SaslAuthenticate",
          1,
          { authBytes },
          { errorCode, errorMessage: null, authBytes },
        );
      }
    },
    'error authentication-failure: Clients "a" and "b" failed to authenticate with SASL SCRAM-SHA-256 | It failed 3 times',
  ],
  "shows 255 characters of a name": [
    (s) =>
      s.connect(0, BROKER, { client: "a".repeat(256) }).call(
        1,
        "SaslHandshake",
        1,
        { mechanism: "PLAIN" },
        { errorCode: ErrorCode.UNSUPPORTED_SASL_MECHANISM, mechanisms: [] },
      ),
    `${LOGIN} "${"a".repeat(255)}"… failed…UNSUPPORTED_SASL_MECHANISM. |`,
  ],
  "is a close after a raw token and a request": [
    (s) => sendToken(s).ping(1.1, Infinity).close(2, "server"),
    LOGIN,
  ],
});

interface Skew {
  readonly software?: string;
  /** The seconds between batches, and the size of each record. */
  readonly interval?: number;
  readonly recordBytes?: number;
  readonly leaders?: number[];
}

/** Sends `batches` of `records` to partition 0, and one batch with each of `others` to the next ones. */
function skew(batches: number, records: number, others: number[] = [], options: Skew = {}) {
  const { software = "librdkafka", interval = 0.2, recordBytes = 1, leaders = [1, 1, 1] } = options;
  return (s: Scenario) => {
    const link = s.connect(0, BROKER, { software }).metadata(0.1, { ...TWO, leaders });
    for (const [i, records] of others.entries()) link.produce(0.5, { partition: i + 1, records });
    for (const time of every(interval, batches, 1)) link.produce(time, { records, recordBytes });
    return link;
  };
}

const HOT = 'hot-partition: Partition 0 of topic "orders" receives';
const MANY = { leaders: every(0, 10, 1) };

describeCases("a skewed topic", {
  "is accepted with 99 records": [skew(11, 9)],
  "is accepted below four times the average of the others": [skew(100, 1, [26, 25])],
  "is accepted below twice the next busiest": [skew(20, 5, [51], MANY)],
  "is a note if the producer may not have moved on yet": [
    skew(10, 10, [], { interval: 0.13 }),
    `info ${HOT}…too short to rule out`,
  ],
  "is a note if one burst has most of the records": [
    (s) => skew(10, 1)(s).produce(4, { records: 100 }),
    `info ${HOT}`,
  ],
  "does not count rejected records": [
    (s) => skew(10, 9)(s).produce(4, { records: 20, errorCode: ErrorCode.NOT_LEADER_OR_FOLLOWER }),
  ],
});

describeCases("a client behind a proxy that logs in with its own client ID", {
  "is named if it keeps reconnecting": [(s) => {
    for (const time of every(0.25, 40)) {
      const link = s.connect(time, BROKER, { client: "proxy" });
      link.clientId = "app";
      link.produce(time + 0.01).close(time + 0.02, "client");
    }
  }, 'warning inefficient-client: Client "app" kept opening and closing connections'],
});

/** Sends 40 Fetch requests a second, each of which gets an empty response at once. */
function poll(maxWaitMs: number, minBytes: number): Stage {
  const request = { maxWaitMs, minBytes, topics: [] };
  return (s) =>
    every(0.025, 220, 1).reduce(
      (link, time) => link.call(time, "Fetch", 11, request, { responses: [] }),
      s.bootstrap(),
    );
}

describeCases("a consumer whose fetches return at once", {
  "is blamed if it allows no wait": [poll(0, 1), "warning inefficient-client…busy loop"],
  "is blamed if it needs no bytes": [poll(500, 0), "warning inefficient-client…busy loop"],
  "is not blamed if the broker could have waited": [poll(500, 1)],
});
