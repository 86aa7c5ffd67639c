// Checks how every function that takes a stream treats it.

import { describe, expect, it } from "vitest";
import { decodeCapture, decodeStreams } from "kafka-wire/capture";
import { registry } from "kafka-wire/messages";
import { type ByteSource, readSegment } from "kafka-wire/records";
import { concat } from "../support/bytes.ts";
import { readRegistrations } from "../support/registrations.ts";
import { readRepoFile } from "../support/read_file.ts";
import { createBatch, metadataRequest, metadataResponse } from "./support/frames.ts";

function repeat(create: (i: number) => Uint8Array): Uint8Array {
  return concat(...Array.from({ length: 300 }, (_, i) => create(i)));
}

const capture = await readRepoFile("codec/tools/cli/example.pcap");
const log = repeat((i) => createBatch(`value ${i}`));
const requests = repeat((i) => metadataRequest(i));
const responses = repeat((i) => metadataResponse(i));
const options = { redact: false, keepRaw: "always" } as const;

/** Each reader gets a function that turns bytes into the source under test. */
const READERS: Readonly<
  Record<string, (open: (bytes: Uint8Array) => ByteSource) => AsyncIterable<unknown>>
> = {
  "readSegment": (open) => readSegment(open(log)),
  "decodeCapture of packets": (open) => decodeCapture(open(capture), registry, options),
  "decodeCapture of a log": (open) => decodeCapture(open(log), registry, options),
  "decodeCapture of requests": (open) => decodeCapture(open(requests), registry, options),
  "decodeStreams": (open) =>
    decodeStreams({ requests: open(requests), responses: open(responses) }, registry, options),
};

/** Creates web streams, and records what happens to them. */
class Streams {
  readonly #opened: { stream: ReadableStream<Uint8Array>; cancels: number }[] = [];
  readonly #atEnd: "close" | "fail" | "wait";

  constructor(atEnd: "close" | "fail" | "wait") {
    this.#atEnd = atEnd;
  }

  readonly open = (bytes: Uint8Array): ReadableStream<Uint8Array> => {
    const entry = {
      cancels: 0,
      stream: new ReadableStream<Uint8Array>({
        start: (controller) => controller.enqueue(bytes),
        pull: (controller) => {
          if (this.#atEnd === "close") controller.close();
          if (this.#atEnd === "fail") controller.error(new Error("disk failure"));
        },
        cancel: (): void => void entry.cancels++,
      }),
    };
    this.#opened.push(entry);
    return entry.stream;
  };

  get isAnyLocked(): boolean {
    return this.#opened.some(({ stream }) => stream.locked);
  }

  expectReleased(expectedCancels: number): void {
    expect(this.#opened.map(({ stream, cancels }) => [stream.locked, cancels]))
      .toEqual(this.#opened.map(() => [false, expectedCancels]));
  }
}

async function collect(events: AsyncIterable<unknown>): Promise<unknown[]> {
  const all = [];
  for await (const event of events) all.push(event);
  return all;
}

for (const [name, read] of Object.entries(READERS)) {
  describe(name, () => {
    it("cancels a stream once and unlocks it if the iteration ends early", async () => {
      const streams = new Streams("wait");
      for await (const _ of read(streams.open)) break;
      streams.expectReleased(1);
    });

    it("unlocks a stream that has ended", async () => {
      const streams = new Streams("close");
      await collect(read(streams.open));
      streams.expectReleased(0);
    });

    it("unlocks a stream that fails, and passes on its error", async () => {
      const streams = new Streams("fail");
      await expect(collect(read(streams.open))).rejects.toThrow("disk failure");
      expect(streams.isAnyLocked).toBe(false);
    });
  });
}

describe("A stream whose contents are rejected", () => {
  it("is released by decodeCapture", async () => {
    const streams = new Streams("wait");
    const junk = streams.open(new Uint8Array(5_000).fill(0xfe));
    await expect(collect(decodeCapture(junk, registry))).rejects.toThrow("Cannot decode");
    streams.expectReleased(1);
  });

  it("is released by replayRegistrations", async () => {
    const streams = new Streams("wait");
    const corrupt = log.map((byte, i) => i === 70 ? ~byte : byte);
    await expect(readRegistrations(streams.open(corrupt))).rejects.toThrow("checksum");
    streams.expectReleased(1);
  });
});
