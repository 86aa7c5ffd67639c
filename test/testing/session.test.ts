import { describe, expect, it } from "vitest";
import { decodeResponseFrame, encodeRequestFrame } from "kafka-wire";
import {
  ApiVersions,
  Fetch,
  Metadata,
  Produce,
  SaslAuthenticate,
  SaslHandshake,
} from "kafka-wire/messages";
import { encodePlainBatch } from "kafka-wire/records";
import { FakeBroker, type Fault } from "kafka-wire/testing";
import type { FakeAction } from "../../codec/testing/faults/faults.ts";
import { toHex } from "../support/hex.ts";
import { Random } from "../support/random.ts";
import { slowUnless } from "../support/slow.ts";
import { call } from "./requests.ts";

const sasl = { users: { alice: "alice-secret" } };
const token = new TextEncoder().encode("\0alice\0alice-secret");
const records = encodePlainBatch({ records: [{ timestamp: 1n, value: new Uint8Array(500) }] });

/** Returns a client's byte stream: SASL, some valid requests, an unknown API key and one more. */
function conversation(handshake: 0 | 1): Uint8Array {
  const numbered = (correlationId: number) => ({ correlationId, clientId: "test" });
  const named = { clientSoftwareName: "test", clientSoftwareVersion: "1" };
  const topicData = [{ name: "orders", partitionData: [{ index: 0, records }] }];
  const authenticated = handshake === 1
    ? encodeRequestFrame(SaslAuthenticate, numbered(3), { authBytes: token }, 2)
    : Uint8Array.of(0, 0, 0, token.length, ...token);
  return Uint8Array.of(
    ...encodeRequestFrame(ApiVersions, numbered(1), named, 5),
    ...encodeRequestFrame(SaslHandshake, numbered(2), { mechanism: "PLAIN" }, handshake),
    ...authenticated,
    ...encodeRequestFrame(Metadata, numbered(4), { topics: null }, 13),
    ...encodeRequestFrame(Produce, numbered(5), { acks: 0, timeoutMs: 1, topicData }, 12),
    ...encodeRequestFrame(Produce, numbered(6), { acks: 1, timeoutMs: 1, topicData }, 12),
    ...encodeRequestFrame(Metadata, numbered(7), { topics: [] }, 0),
    ...[0, 0, 0, 10, 0, 193, 0, 0, 0, 0, 0, 8, 255, 255],
    ...encodeRequestFrame(Metadata, numbered(9), { topics: [] }, 0),
  );
}

const faults: readonly (Fault | undefined)[] = [
  undefined,
  { kind: "silence", api: "Metadata" },
  { kind: "slow", delayMs: 10, times: Infinity },
  { kind: "truncate", api: "Produce" },
  { kind: "wrongCorrelationId", api: "Metadata" },
];

/** Feeds the chunks to a new session and returns its actions as strings. */
function feed(chunks: readonly Uint8Array[], fault: Fault | undefined): string[] {
  const topics = [{ name: "orders", topicId: "b3JkZXJzLXRvcGljLWlkLQ" }];
  const broker = new FakeBroker({ sasl, clusterId: "c", topics });
  if (fault) broker.injectFault(fault);
  const session = broker.accept();
  return chunks.flatMap((chunk) => session.receive(chunk)).map(formatAction);
}

function formatAction(action: FakeAction): string {
  const bytes = action.type === "send" ? toHex(action.bytes) : "";
  return `${action.type} ${action.afterMs} ${bytes}`;
}

describe("FakeSession.receive()", () => {
  for (const handshake of [0, 1] as const) {
    for (const fault of faults) {
      const bytes = conversation(handshake);
      const whole = feed([bytes], fault);
      for (const isSample of handshake === 1 && !fault ? [true, false] : [false]) {
        it(`is independent of chunk boundaries (SaslHandshake v${handshake}, fault ${fault?.kind ?? "none"})${slowUnless(isSample)}`, () => {
          expect(whole.length).toBeGreaterThan(2);
          expect(feed(Array.from(bytes, (byte) => Uint8Array.of(byte)), fault)).toEqual(whole);
          for (let at = 0; at <= bytes.length; at += isSample ? 97 : at < 400 ? 1 : 13) {
            expect(feed([bytes.subarray(0, at), bytes.subarray(at)], fault)).toEqual(whole);
          }
          const random = new Random(handshake);
          for (let run = 0; run < (isSample ? 3 : 30); run++) {
            const chunks: Uint8Array[] = [];
            for (let at = 0; at < bytes.length;) {
              const length = 1 + random.below(random.chance(50) ? 20 : 400);
              chunks.push(bytes.subarray(at, at += length));
            }
            expect(feed(chunks, fault)).toEqual(whole);
          }
        });
      }
    }
  }
  it("responds to each valid request and closes at the first invalid one", () => {
    const types = feed([conversation(1)], undefined).map((line) => line.split(" ")[0]);
    expect(types).toEqual(["send", "send", "send", "send", "send", "send", "close"]);
  });
  it("never throws on corrupt input and records a reason whenever it closes [slow]", () => {
    const bytes = conversation(1);
    for (let seed = 0; seed < 2000; seed++) {
      const random = new Random(seed);
      const corrupted = bytes.slice();
      for (let n = random.below(4); n >= 0; n--) {
        corrupted[random.below(corrupted.length)] = random.uint32();
      }
      const broker = new FakeBroker({
        ...random.chance(50) && { sasl },
        topics: [{ name: "orders" }],
      });
      const actions = broker.accept().receive(corrupted);
      const closeCount = actions.filter(({ type }) => type === "close").length;
      expect(closeCount).toBe(broker.closeReasons.length);
      expect(closeCount).toBeLessThanOrEqual(1);
    }
  });
  it("throws a TypeError for input that is not a Uint8Array", () => {
    expect(() => new FakeBroker().accept().receive("bytes" as never)).toThrow(TypeError);
  });
});

describe("FakeBroker history", () => {
  it("keeps only the last 1,000 requests", () => {
    const broker = new FakeBroker();
    const session = broker.accept();
    for (let i = 0; i < 1100; i++) call(session, Metadata, { topics: [{ name: `${i}` }] }, 4);
    expect(broker.requests.length).toBe(1000);
    expect(broker.requests[0]?.body).toMatchObject({ topics: [{ name: "100" }] });
  });
  it("keeps at most 16 MiB of requests", () => {
    const broker = new FakeBroker({ topics: [{ name: "orders" }] });
    const session = broker.accept();
    const records = new Uint8Array(4 << 20);
    const topicData = [{ name: "orders", partitionData: [{ index: 0, records }] }];
    for (let i = 0; i < 6; i++) call(session, Produce, { acks: 1, timeoutMs: 1, topicData }, 12);
    expect(broker.requests.length).toBe(3);
  });
  it("keeps only the last 100 close reasons", () => {
    const broker = new FakeBroker();
    for (let key = 200; key < 310; key++) {
      broker.accept().receive(Uint8Array.of(0, 0, 0, 8, key >> 8, key, 0, 0, 0, 0, 0, 1));
    }
    expect(broker.closeReasons.length).toBe(100);
    expect(broker.closeReasons[0]).toBe("Unsupported API key 210");
  });
  it("logs an unknown version of ApiVersions with a null body", () => {
    const broker = new FakeBroker();
    broker.accept().receive(Uint8Array.of(0, 0, 0, 11, 0, 18, 0, 99, 0, 0, 0, 7, 255, 255, 0));
    expect(broker.requests).toEqual([{
      apiName: "ApiVersions",
      apiKey: 18,
      apiVersion: 99,
      correlationId: 7,
      clientId: null,
      body: null,
    }]);
  });
});

describe("FakeSession with a reused read buffer", () => {
  it("keeps the request behind a waiting one intact", () => {
    const session = new FakeBroker({ topics: [{ name: "orders" }] }).accept();
    const partitions = [{ partition: 0, fetchOffset: 0n, partitionMaxBytes: 1_000 }];
    const fetch = { maxWaitMs: 500, minBytes: 1, topics: [{ topic: "orders", partitions }] };
    const buffer = Uint8Array.of(
      ...encodeRequestFrame(Fetch, { correlationId: 1 }, fetch, 12),
      ...encodeRequestFrame(Metadata, { correlationId: 2 }, { topics: [] }, 12),
    );
    expect(session.receive(buffer)).toEqual([]);
    buffer.fill(0xee);
    const [, action] = session.resume(500);
    const response = action?.type === "send" && decodeResponseFrame(Metadata, action.bytes, 12);
    expect(response).toMatchObject({ header: { correlationId: 2 } });
  });
});
