// Passes one reused buffer to every public function that takes bytes in chunks, as a read loop does.
// The results must be the same as with a new array for each chunk, even after the last read.

import { describe, expect, it } from "vitest";
import { encodeRequestFrame, FrameReader } from "kafka-wire";
import { decodeCapture, decodeStreams, KafkaTracker, KeyLog } from "kafka-wire/capture";
import type { ClusterInput } from "kafka-wire/client-parts";
import { registry } from "kafka-wire/messages";
import { Fetch } from "kafka-wire/messages/fetch";
import { readSegment } from "kafka-wire/records";
import { FakeBroker } from "kafka-wire/testing";
import {
  createBatch,
  metadataRequest,
  metadataResponse,
  produceRecordsRequest,
} from "./capture/support/frames.ts";
import { concat, utf8 } from "./support/bytes.ts";
import { ClusterHarness, LEADER } from "./support/cluster_harness.ts";
import { inFlight, responseFrame } from "./support/connection_harness.ts";
import { toHex } from "./support/hex.ts";
import { Deployment, P0 } from "./support/kit.ts";
import { range } from "./support/lists.ts";
import { readRepoFile } from "./support/read_file.ts";

/** Small messages fit a chunk, and the large ones span several. */
const CHUNK_BYTES = 1_500;
const TEXTS = range(100).map((i) => `value ${i} `.repeat(i % 10 === 0 ? 500 : 1));
const OPTIONS = { redact: false, keepRaw: "always" } as const;

const capture = await readRepoFile("codec/tools/cli/example.pcap");
const log = concat(...TEXTS.map((text) => createBatch(text)));
const requests = concat(...TEXTS.map((_, i) => metadataRequest(i)));
const responses = concat(...TEXTS.map((_, i) => metadataResponse(i)));
const writes = concat(...TEXTS.map((text, i) => produceRecordsRequest(i, 9, createBatch(text))));

type Split = (bytes: Uint8Array) => Iterable<Uint8Array>;

function* splitIntoCopies(bytes: Uint8Array): Generator<Uint8Array> {
  for (let at = 0; at < bytes.length; at += CHUNK_BYTES) yield bytes.slice(at, at + CHUNK_BYTES);
}

/** Like Node's `Buffer`, whose `slice` does not copy. */
class SharingBytes extends Uint8Array {
  override slice(start?: number, end?: number) {
    return this.subarray(start, end);
  }
}

function splitIntoOne(Bytes: new (length: number) => Uint8Array): Split {
  return function* (bytes) {
    const buffer = new Bytes(CHUNK_BYTES);
    for (const chunk of splitIntoCopies(bytes)) {
      buffer.set(chunk);
      yield buffer.subarray(0, chunk.length);
      buffer.fill(0xff);
    }
  };
}

async function* toSource(chunks: Iterable<Uint8Array>): AsyncGenerator<Uint8Array> {
  yield* chunks;
}

/** A stream without a queue, which asks for a chunk only when it is read. */
function toStream(chunks: Iterable<Uint8Array>): ReadableStream<Uint8Array> {
  const iterator = chunks[Symbol.iterator]();
  return new ReadableStream(
    {
      pull(controller) {
        const { done, value } = iterator.next();
        if (done) controller.close();
        else controller.enqueue(value);
      },
    },
    { highWaterMark: 0 },
  );
}

async function collect(events: AsyncIterable<unknown>): Promise<unknown[]> {
  const all = [];
  for await (const event of events) all.push(event);
  return all;
}

function createFetch(topic: string, partition: number) {
  const partitions = [{ partition, fetchOffset: 0n, partitionMaxBytes: 1 << 20 }];
  return { maxWaitMs: 0, minBytes: 1, topics: [{ topic, partitions }] };
}

/** Each returns what it has read, which includes the text `expected`. */
const READERS: Record<string, [expected: string, read: (split: Split) => unknown]> = {
  "FrameReader": [TEXTS[90]!, (split) => {
    const reader = new FrameReader();
    const frames = [];
    for (const chunk of split(writes)) {
      reader.push(chunk);
      for (let frame; (frame = reader.next());) frames.push(frame);
    }
    return frames;
  }],
  "Connection": [TEXTS[90]!, (split) => {
    const connection = inFlight(1);
    for (const chunk of split(responseFrame(1, [...log]))) connection.receive(chunk);
    return connection.last("response");
  }],
  "Cluster": [TEXTS[90]!, (split) => {
    const h = new class extends ClusterHarness {
      override submit(input: ClusterInput, nowMs?: number) {
        if (input.type !== "received") return super.submit(input, nowMs);
        for (const bytes of split(input.bytes)) super.submit({ ...input, bytes }, nowMs);
        return { ok: true } as const;
      }
    }({}, { topics: [{ name: "t" }] });
    h.fake.appendRecords("t", TEXTS.map((value) => ({ value, timestamp: 1 })));
    return h.finish(h.call(LEADER, { api: Fetch, message: createFetch("t", 0) }));
  }],
  "FakeSession": [TEXTS[90]!, (split) => {
    const session = new FakeBroker({ topics: [{ name: "orders", partitions: 4 }] }).accept();
    const fetch = encodeRequestFrame(Fetch, { correlationId: 1 }, createFetch("orders", 3), 12);
    const actions = [];
    for (const chunk of split(concat(writes, fetch))) actions.push(...session.receive(chunk));
    return actions;
  }],
  "sendAll": ["value 99", async (split) => {
    let values: unknown;
    await new Deployment().run(async (t) => {
      const producer = await t.connectProducer();
      await producer.sendAll(function* () {
        for (const value of split(log)) yield { ...P0, value };
      }());
      const reader = await t.connect({ until: "end" });
      await reader.read();
      values = concat(...reader.records.map(({ value }) => value!));
    });
    return values;
  }],
  "KafkaTracker": [TEXTS[90]!, (split) => {
    const tracker = new KafkaTracker(registry, OPTIONS);
    const events = [];
    for (const chunk of split(writes)) events.push(...tracker.push(1, "request", undefined, chunk));
    return events;
  }],
  "KeyLog": ["c".repeat(48), (split) => {
    const randoms = range(100).map((i) => new Uint8Array(32).fill(i));
    const lines = randoms.map((it, i) =>
      `CLIENT_RANDOM ${toHex(it)} ${toHex(new Uint8Array(48).fill(i))}\n`
    );
    const keyLog = new KeyLog();
    for (const chunk of split(utf8(lines.join("")))) keyLog.push(chunk);
    return randoms.map((it) => keyLog.find("CLIENT_RANDOM", it));
  }],
  "readSegment": [TEXTS[90]!, (split) => collect(readSegment(toSource(split(log))))],
  "readSegment of a web stream": [
    TEXTS[90]!,
    (split) => collect(readSegment(toStream(split(log)))),
  ],
  "decodeCapture of packets": [
    "orders",
    (split) => collect(decodeCapture(toSource(split(capture)), registry, OPTIONS)),
  ],
  "decodeCapture of a log": [
    TEXTS[90]!,
    (split) => collect(decodeCapture(toSource(split(log)), registry, OPTIONS)),
  ],
  "decodeCapture of requests": [
    TEXTS[90]!,
    (split) => collect(decodeCapture(toSource(split(writes)), registry, OPTIONS)),
  ],
  "decodeStreams": ["broker-2", (split) => {
    const streams = { requests: toSource(split(requests)), responses: toSource(split(responses)) };
    return collect(decodeStreams(streams, registry, OPTIONS));
  }],
};

/** Shows each byte as one character, so that text in the bytes can be found. */
function serialize(result: unknown): string {
  return JSON.stringify(result, (_, value) => {
    if (value instanceof Uint8Array) {
      return Array.from(value, (it) => String.fromCharCode(it)).join("");
    }
    return typeof value === "bigint" ? `${value}` : value;
  });
}

describe("A reused read buffer", () => {
  for (const [name, [text, read]] of Object.entries(READERS)) {
    it(`does not change the results of ${name}`, async () => {
      const expected = serialize(await read(splitIntoCopies));
      expect(expected).toContain(text);
      for (const Bytes of [Uint8Array, SharingBytes]) {
        // A diff of such long texts would not help.
        expect(serialize(await read(splitIntoOne(Bytes))) === expected, Bytes.name).toBe(true);
      }
    });
  }
});
