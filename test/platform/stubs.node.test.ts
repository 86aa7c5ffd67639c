// Some runtimes have stubs of Node's API that throw when called. They must behave like a browser.

import zlib from "node:zlib";
import { describe, expect, it } from "vitest";
import { connectCluster } from "kafka-wire";
import { encodeBatch, openBatch, readBatches } from "kafka-wire/records";
import { startCluster } from "kafka-wire/testing";
import { validateCaptureOptions } from "../../codec/capture/options.ts";
import { findNativeDecompressor } from "../../codec/protocol/records/compression/native.ts";
import { withBuiltins, withoutBuiltins } from "../support/builtins.ts";
import { scenario } from "../support/kit.ts";
import { Random } from "../support/random.ts";

function stub(): never {
  throw new Error("not implemented");
}

const LOOKUPS = {
  "process.getBuiltinModule": stub,
  "every function of a module": () => new Proxy({}, { get: () => stub }),
};

const WITHOUT_PORTABLE_CODE: Record<string, () => unknown> = {
  "zstd": () => encodeBatch({ codec: "zstd", records: [{ timestamp: 0n, value: null }] }),
  "connecting": () => connectCluster({ bootstrapServers: "127.0.0.1:1" }),
  "listening": () => startCluster(),
  "decrypting a capture": () => validateCaptureOptions({ keyLog: "" }),
};

for (const [what, lookUp] of Object.entries(LOOKUPS)) {
  describe(`a runtime in which ${what} is a stub`, () => {
    it("writes and reads small and large gzip batches", () =>
      withBuiltins(lookUp, async () => {
        for (const size of [10, 70_000]) {
          const value = new Random(1).bytes(size);
          const bytes = await encodeBatch({ codec: "gzip", records: [{ timestamp: 0n, value }] });
          const [batch] = readBatches(bytes);
          const [record] = await openBatch(batch!);
          expect(record!.value).toEqual(value);
        }
      }));

    scenario("produces and consumes with a dialer", (t) =>
      withBuiltins(lookUp, async () => {
        await (await t.connectProducer()).send({ topic: "orders", partition: 0, value: "a" });
        expect(await t.readAll()).toEqual([0]);
      }));

    for (const [feature, use] of Object.entries(WITHOUT_PORTABLE_CODE)) {
      it(`gives a browser's error for ${feature}`, async () => {
        const expected = await withoutBuiltins(use).catch((error) => error) as Error;
        await expect(withBuiltins(lookUp, use)).rejects.toThrow(expected.message);
      });
    }
  });
}

describe("a runtime with only some stubs", () => {
  it("keeps its gzip if zstd is a stub, also after corrupt input", () => {
    const module = {
      ...zlib,
      zstdCompress: stub,
      zstdCompressSync: stub,
      zstdDecompressSync: stub,
    };
    const request = { codec: "gzip", framing: "frame", maxBytes: 100 } as const;
    const read = (block: Uint8Array) => findNativeDecompressor("gzip")!(block, request);
    return withBuiltins(() => module, () => {
      expect(findNativeDecompressor("zstd")).toBeUndefined();
      expect(() => read(new Uint8Array(30))).toThrow("invalid gzip data");
      expect(read(zlib.gzipSync("a"))).toEqual(Uint8Array.of(97));
    });
  });
});
