import { readFileSync } from "node:fs";
import { constants, gunzipSync } from "node:zlib";
import { describe, expect, it } from "vitest";
import { decodeCapture } from "../../../codec/capture/mod.ts";
import { registry } from "../../../codec/protocol/catalog/registry.ts";
import type { ByteSource } from "../../../codec/protocol/records/mod.ts";
import { withoutBuiltins } from "../../support/builtins.ts";
import { concat } from "../../support/bytes.ts";
import { gzip } from "../../support/gzip.ts";

const url = new URL("../../fixtures/captures/broker-4.4/tools.pcap", import.meta.url);
const pcap = new Uint8Array(readFileSync(url));
const compressed = await gzip(pcap);

async function listEvents(source: ByteSource): Promise<string[]> {
  const events = [];
  for await (const event of decodeCapture(source, registry, { decode: "headers" })) {
    if (event.kind === "warning") events.push(event.text);
    if (event.kind === "message") events.push(`${event.apiName} at ${event.range.file}`);
  }
  return events;
}

describe("A gzipped capture", () => {
  it("has the events of the plain file, with offsets into the decompressed data", async () => {
    expect(await listEvents(compressed)).toEqual(await listEvents(pcap));
  });

  it("keeps the first messages if it is truncated, and has a warning", async () => {
    const events = await listEvents(compressed.subarray(0, compressed.length * 0.9));
    expect(events.slice(0, 5)).toEqual((await listEvents(pcap)).slice(0, 5));
    expect(events).toContain("The file is damaged. The gzip data is truncated or corrupt");
  });

  it("keeps every message before the point at which it is truncated", async () => {
    const listMessages = async (source: ByteSource) =>
      (await listEvents(source)).filter((text) => /^\w+ at /.test(text));
    for (const length of [3_000, 12_000, compressed.length * 0.9]) {
      const start = compressed.subarray(0, length);
      const plain = gunzipSync(start, { finishFlush: constants.Z_SYNC_FLUSH });
      expect(await listMessages(start)).toEqual(await listMessages(plain));
    }
  });

  it("is read completely if it has several members, wherever a chunk ends", async () => {
    const members = await Promise.all([pcap.subarray(0, 9_000), pcap.subarray(9_000)].map(gzip));
    const expected = await listEvents(pcap);
    async function* inChunks() {
      yield* members;
    }
    expect(await listEvents(concat(...members))).toEqual(expected);
    expect(await listEvents(inChunks())).toEqual(expected);
    expect(await listEvents(concat(...members, new Uint8Array(40_000)))).toEqual(expected);
  });

  it("has no warning if its padding fills several chunks", async () => {
    async function* inChunks() {
      yield* [compressed, new Uint8Array(512), new Uint8Array(512), new Uint8Array(0)];
    }
    expect(await listEvents(inChunks())).toEqual(await listEvents(pcap));
  });

  it("has a warning if a member follows padding, wherever a chunk ends", async () => {
    const parts = [compressed, new Uint8Array(512), new Uint8Array(512), compressed];
    async function* inChunks() {
      yield* parts;
    }
    for (const source of [concat(...parts), inChunks()]) {
      const events = await listEvents(source);
      expect(events.filter((text) => /padding.* is unread/.test(text))).toHaveLength(1);
    }
  });

  it("closes its source when the reader stops early", () =>
    new Promise<void>((resolve, reject) => {
      async function* repeat() {
        try {
          for (;;) yield compressed;
        } finally {
          resolve();
        }
      }
      const events = decodeCapture(repeat(), registry)[Symbol.asyncIterator]();
      events.next().then((first) => {
        expect(first.done).toBe(false);
        return events.return!();
      }).catch(reject);
    }));

  it("advises gunzip if the web's streams stop before its end", async () => {
    const events = await withoutBuiltins(() => listEvents(concat(compressed, [1, 2, 3])));
    expect(events.join("\n")).toMatch(/The rest of the file is unread.*several members.*gunzip/);
  });

  it("passes on an error of its source", async () => {
    const error = Object.assign(new Error("The disk has failed"), { code: "EIO" });
    async function* fail() {
      yield compressed.subarray(0, 5_000);
      await Promise.reject(error);
    }
    expect(await listEvents(fail()).catch((error) => error)).toBe(error);
  });
});
