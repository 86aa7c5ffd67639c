import { describe, expect, it } from "vitest";
import { registry } from "../../../codec/protocol/catalog/registry.ts";
import { readSegment } from "../../../codec/protocol/records/mod.ts";
import { Progress } from "../../support/progress.ts";
import { decompressors } from "../../protocol/records/decompressors.ts";
import { logFile } from "../../protocol/records/files.ts";

const names = [
  "payments-0",
  "payments-1",
  "orders-none-0",
  "orders-gzip-0",
  "orders-snappy-0",
  "orders-lz4-0",
  "orders-zstd-0",
];

describe("readSegment", () => {
  for (const name of names) {
    it(`loses at most one batch and takes under a second for any bit flip in ${name}`, async () => {
      const log = await logFile(`${name}/00000000000000000000.log`);
      const total = await countValidBatches(log);
      const progress = new Progress(`Bit flips in ${name}`);
      let maxMs = 0;
      for (let bit = 0; bit < 8 * log.length; bit++) {
        const flipped = log.slice();
        flipped[bit >> 3]! ^= 1 << (bit & 7);
        const start = performance.now();
        const valid = await countValidBatches(flipped);
        maxMs = Math.max(maxMs, performance.now() - start);
        expect(valid, `bit ${bit}`).toBeGreaterThanOrEqual(total - 1);
        progress.at(bit);
      }
      progress.end(`${8 * log.length} flips, slowest ${maxMs.toFixed(1)} ms`);
      expect(maxMs).toBeLessThan(1_000);
    });
  }
});

async function countValidBatches(log: Uint8Array): Promise<number> {
  let valid = 0;
  for await (const event of readSegment(log, { registry, decompressors })) {
    if (event.kind === "batch" && event.crcValid) valid++;
  }
  return valid;
}
