import { describe, expect, it } from "vitest";
import { compressors } from "../../codec/platform/compression.ts";
import * as platform from "../../codec/platform/records.ts";
import { OptionsError } from "../../codec/protocol/options/options_error.ts";
import { crc32c } from "../../codec/protocol/records/crc32.ts";
import * as portable from "../../codec/protocol/records/mod.ts";
import { Random } from "../support/random.ts";

const value = new Random(1).bytes(5_000);
const records = [{ timestamp: 0n, value }];

describe("the platform's record functions", () => {
  it("write the same bytes as the portable ones", () => {
    expect(platform.encodePlainBatch({ records })).toEqual(portable.encodePlainBatch({ records }));
  });

  it("keep the platform's codecs when the caller adds others or passes undefined", async () => {
    const codec = compressors.zstd ? "zstd" : "gzip";
    const unused = { lz4: () => new Uint8Array(0) };
    for (const codecs of [unused, undefined]) {
      const bytes = await platform.encodeBatch({ codec, records }, { compressors: codecs });
      const options = { decompressors: codecs };
      const values = [];
      for (const batch of platform.readBatches(bytes)) {
        for (const record of await platform.openBatch(batch, options)) values.push(record.value);
      }
      for await (const record of platform.readFetchedRecords({ records: bytes }, 0n, options)) {
        values.push(record.value);
      }
      for await (const event of platform.readSegment(bytes, options)) {
        if (event.kind === "record") values.push(event.value);
      }
      expect(values).toEqual([value, value, value]);
    }
  });

  it("prefer the caller's functions", async () => {
    const options = { compressors: { gzip: () => Uint8Array.of(7) }, crc32c: () => 9 };
    const bytes = await platform.encodeBatch({ codec: "gzip", records }, options);
    const [batch] = platform.readBatches(bytes, { crc: "report" });
    expect(batch).toMatchObject({ block: Uint8Array.of(7), crc: 9, crcValid: false });
  });

  it("reject invalid options", async () => {
    const [batch] = platform.readBatches(platform.encodePlainBatch({ records }));
    const invalid = [null, "skip", new Map(), { crc32: 1 }, { crc32c: null }, {
      decompressors: [],
    }];
    for (const options of invalid as never[]) {
      const calls = [
        () => platform.readBatches(null, options),
        () => platform.openBatch(batch!, options),
        () => platform.readFetchedRecords({ records: null }, 0n, options),
        () => platform.readSegment(new Uint8Array(0), options).next(),
        () => platform.encodeBatch({ records }, options),
        () => platform.encodePlainBatch({ records }, options),
      ];
      for (const call of calls) {
        await expect(Promise.resolve().then<unknown>(call)).rejects.toThrow(OptionsError);
      }
    }
  });
});

describe("the crc32c option", () => {
  it("must return a number, not a promise", () => {
    const options = { crc32c: () => Promise.resolve(1) } as never;
    const bytes = portable.encodePlainBatch({ records });
    expect(() => portable.encodePlainBatch({ records }, options)).toThrow("must return a number");
    expect(() => [...portable.readBatches(bytes, options)]).toThrow("must return a number");
  });

  it("is called once for each batch, and may return a signed integer", async () => {
    let calls = 0;
    const options = { crc32c: (bytes: Uint8Array) => (calls++, crc32c(bytes) | 0) };
    const init = { records: [{ timestamp: 2n }] };
    await portable.encodeBatch({ ...init, codec: "lz4" }, options);
    const bytes = portable.encodePlainBatch(init, options);
    const [batch] = portable.readBatches(bytes, options);
    expect(batch!.crc).toBeGreaterThan(2 ** 31);
    for await (const _ of portable.readFetchedRecords({ records: bytes }, 0n, options));
    for await (const _ of portable.readSegment(bytes, options));
    expect(calls).toBe(5);
  });
});
