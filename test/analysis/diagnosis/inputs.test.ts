// Inputs other than a finished plaintext capture: TLS, byte streams, live captures and damaged frames.

import { describe, expect, it } from "vitest";
import { ErrorCode } from "kafka-wire";
import { Diagnosis } from "kafka-wire/analysis";
import { type CaptureEvent, type CaptureOptions, decodeCapture } from "kafka-wire/capture";
import { ApiKey, registry } from "kafka-wire/messages";
import { readTlsRecording } from "../../capture/tls/recordings.ts";
import {
  batch,
  byteRange,
  connectionEvent,
  record,
  request,
  response,
  timeAt,
  undecodable,
} from "../events.ts";
import { readCapture } from "./captures.ts";
import { describeCases } from "./cases.ts";
import { diagnose, Scenario } from "./scenario.ts";

const NAMED = { brokers: { 1: "kafka:29092" } };
const DECRYPTED = {
  state: "tls",
  tls: { cipherSuite: "TLS_AES_128_GCM_SHA256", decrypted: true },
} as const;

function add(...events: CaptureEvent[]): Diagnosis {
  const diagnosis = new Diagnosis();
  for (const event of events) diagnosis.add(event);
  return diagnosis;
}

function listKinds(...events: CaptureEvent[]): string[] {
  return add(...events).read().map(({ kind }) => kind);
}

function at(seconds: number) {
  return { time: timeAt(1_700_000_000 + seconds) };
}

const PING = request({ topics: [] });
const PONG = response({ brokers: [], topics: [] });

describe("a capture with TLS", () => {
  it("is complete with its key log", async () => {
    const { capture, keyLog } = await readTlsRecording("tls13-java.pcap");
    expect((await diagnose(capture)).read()).toMatchObject([{ kind: "incomplete-capture" }]);
    expect((await diagnose(capture, { keyLog })).read()).toEqual([]);
  });

  it("is complete if the keys arrive late", () => {
    const encrypted = connectionEvent({
      state: "tls",
      tls: { decrypted: false, reason: "no-key" },
    });
    expect(listKinds(encrypted, connectionEvent(DECRYPTED), PING, PONG)).toEqual([]);
  });

  it("still has an unread broker after a later connection to it carried nothing", () => {
    const server = { address: "10.0.0.2", port: 9093 };
    const events = (["no-key", "no-data"] as const).flatMap((reason, connection) =>
      (["tls", "closed"] as const).map((state) =>
        connectionEvent({ connection, server, state, tls: { decrypted: false, reason } })
      )
    );
    expect(add(...events).examined.encryptedBrokers).toBe(1);
  });

  it("names the host that a certificate must have, and ignores alerts after a response", () => {
    const start = connectionEvent({ ...DECRYPTED, tls: { ...DECRYPTED.tls, serverName: "kafka" } });
    const alert = { sender: "client", name: "unknown_ca", fatal: true } as const;
    const warning = {
      kind: "warning",
      id: 4,
      connection: 0,
      code: "tls-alert",
      text: "",
      count: 1,
      alert,
    } as const;
    expect(add(start, warning).read()[0]!.advice).toContain("names kafka.");
    expect(listKinds(start, PING, PONG, warning)).toEqual([]);
  });
});

describeCases(
  "a connection that is decrypted",
  {
    "is a broker's even on the port of HTTPS": [
      (s) => s.connect(0, "10.0.0.1:443").ping(1, 4),
      "warning unresponsive-broker: Broker 10.0.0.1:443",
    ],
  },
  (
    event,
  ) => [event.kind === "connection" && event.state === "open" ? { ...event, ...DECRYPTED } : event],
);

describeCases(
  "a capture that is still running",
  {
    "counts the wait of a request that has no response yet": [
      (s) => [s.bootstrap().ping(1, Infinity), s.connect(10, "10.0.0.2:9092")],
      "warning unresponsive-broker…did not respond for 9.0 s",
    ],
  },
  (event) => event.kind === "connection" && event.state === "closed" ? [] : [event],
);

describeCases("an input without addresses", {
  "does not show whether an advertised address is reached": [
    (s) => s.bootstrap(NAMED).metadata(2, NAMED).metadata(4, NAMED),
  ],
  "names no host of a producer that is fenced": [
    (s) => s.bootstrap().endTransaction(1, "t", ErrorCode.PRODUCER_FENCED),
    'error fenced-producer…| Client "app" received',
  ],
}, (event) => event.kind === "connection" ? [] : [event]);

describeCases("a request that a broker forwards", {
  "is left to the client's own connection": [(s) => {
    const topics = [{ name: "t", errorCode: ErrorCode.INVALID_CONFIG, errorMessage: null }];
    s.bootstrap().forward(1, "CreateTopics", 2, { topics: [], timeoutMs: 0 }, { topics });
  }],
});

describe("a frame that cannot be read completely", () => {
  it("does not count as examined", () => {
    const { message: _message, ...skipped } = PING;
    expect(add(undecodable(), skipped).examined).toMatchObject({ requests: 0, responses: 0 });
  });

  it("is reported if it was decoded although bytes are missing", () => {
    expect(add(PING, { ...PONG, range: byteRange(344, 10) }).read())
      .toMatchObject([{ detail: expect.stringContaining("TCP segments were missing") }]);
  });

  it("shows a late response, unless only its end is late", () => {
    const late = { ...at(5), pairedWith: PING.id };
    expect(listKinds(connectionEvent(), PING, undecodable(late))).toContain("unresponsive-broker");
    expect(listKinds(connectionEvent(), PING, undecodable({ ...late, transferMs: 4_990 })))
      .toEqual(["incomplete-capture"]);
  });
});

describe("unusual events", () => {
  it("take no time if they are the records of a log segment", () => {
    expect(add(batch(), record()).examined.seconds).toBe(0);
  });

  it("are accepted if a response precedes any request", () => {
    expect(listKinds(PONG, { ...PING, id: 4, pairedWith: PONG.id })).toEqual([]);
  });

  it("show no silence if a response is out of order", () => {
    const others = [2, 4, 0, 6].map((time) => ({
      ...PONG,
      ...at(time),
      id: 10 + time,
      connection: 1,
    }));
    expect(listKinds(PING, ...others, { ...PONG, ...at(6) })).not.toContain("unresponsive-broker");
  });

  it("are reported if the history of a group cannot keep them", () => {
    const member = { groupId: "g", memberId: "m", generationId: 1, groupInstanceId: null };
    const api = { apiKey: 12, apiName: "Heartbeat", range: byteRange(2 ** 25) };
    expect(add(request(member, api)).read()[0]!.detail).toContain("left out to limit memory use");
  });
});

describe("A diagnosis of a recording", () => {
  it("blames nobody for a masked message, and says that it could not read it", async () => {
    const scenario = new Scenario();
    const link = scenario.bootstrap();
    const frame = link.call(1, "CreateTopics", 4, { topics: [], timeoutMs: 1 }).takeBack();
    link.write(1, "client", frame.fill(0x2a, -9));
    expect((await diagnose(scenario.toFile())).read()).toMatchObject([
      {
        kind: "incomplete-capture",
        detail: "1 message had been masked when the file was written.",
      },
    ]);
  });
});

describe("A diagnosis without bodies", () => {
  const CASES: Record<string, CaptureOptions["decode"]> = {
    "all are skipped": "headers",
    "only those of Metadata are skipped": ({ apiKey }) => apiKey !== ApiKey.Metadata,
  };
  for (const [name, decode] of Object.entries(CASES)) {
    it(`blames nobody and passes no check if ${name}`, async () => {
      const file = await readCapture("incidents/healthy-broker-restarts.pcap.gz");
      const events = decodeCapture(file, registry, { decode, records: "batches" });
      const diagnosis = new Diagnosis(events);
      for await (const _event of events);
      expect(diagnosis.read().map(({ kind }) => kind)).toEqual(["incomplete-capture"]);
      expect(diagnosis.verdict).toBe("inconclusive");
      expect(diagnosis.examined)
        .toMatchObject({ flaw: "message bodies were not decoded", checked: [] });
    });
  }
});
