import zlib from "node:zlib";
import { describe, expect, it } from "vitest";
import {
  type CompressionCodec,
  encodeBatch,
  openBatch,
  readBatches,
  readFetchedRecords,
  readSegment,
} from "kafka-wire/records";
import { startCluster } from "kafka-wire/testing";
import { withoutBuiltins } from "../support/builtins.ts";
import { Random } from "../support/random.ts";

const value = new Random(1).bytes(5_000);
const records = [{ timestamp: 0n, value }];

/** Returns the values that each of the three reading functions finds. */
async function readValues(bytes: Uint8Array, options?: Parameters<typeof openBatch>[1]) {
  const values = [];
  for (const batch of readBatches(bytes)) {
    for (const record of await openBatch(batch, options)) values.push(record.value);
  }
  for await (const record of readFetchedRecords({ records: bytes }, 0n, options)) {
    values.push(record.value);
  }
  for await (const event of readSegment(bytes, options)) {
    if (event.kind === "record") values.push(event.value);
  }
  return values;
}

describe("the record functions", () => {
  it("keep the runtime's codecs when the caller adds others or passes undefined", async () => {
    const codec: CompressionCodec = "zstdCompress" in zlib ? "zstd" : "gzip";
    for (const codecs of [{ lz4: () => new Uint8Array(0) }, undefined]) {
      const bytes = await encodeBatch({ codec, records }, { compressors: codecs });
      expect(await readValues(bytes, { decompressors: codecs })).toEqual([value, value, value]);
    }
  });

  it("read and write the same gzip with and without node:zlib", async () => {
    const write = () => encodeBatch({ codec: "gzip", records });
    const native = await write();
    expect(await withoutBuiltins(() => readValues(native))).toEqual([value, value, value]);
    expect(await readValues(await withoutBuiltins(write))).toEqual([value, value, value]);
  });
});

describe("startCluster()", () => {
  it("names the alternatives on a runtime without sockets", async () => {
    const error = await withoutBuiltins(() => startCluster()).catch((error) => error);
    expect(error.name).toBe("ListenError");
    expect(error.message).toMatch(/no node:net.*memoryDial/);
  });
});
