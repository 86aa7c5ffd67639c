import { describe, expect, it } from "vitest";
import { type CaptureOptions, decodeCapture } from "kafka-wire/capture";
import { ApiKey, registry } from "kafka-wire/messages";
import { findDefects } from "../../codec/capture/defects.ts";
import { missingDecompressorError } from "../../codec/protocol/records/batch_error.ts";
import { concat } from "../support/bytes.ts";
import { conversation, pcapFile } from "../support/capture_writer.ts";
import { request, response } from "../tools/cli/frames.ts";
import { runCli } from "../tools/cli/run_cli.ts";
import {
  createBatch,
  toFetched,
  toProduced,
  withWrongChecksum,
  withWrongCodec,
  withWrongMagic,
} from "../analysis/batches.ts";

const [FIRST, SECOND] = [createBatch(5), createBatch(6)];
const CORRUPT = withWrongChecksum(SECOND);

function fetch(...fields: Uint8Array[]): Uint8Array {
  return pcapFile(conversation({
    requests: [request(ApiKey.Fetch, 11, 1, {})],
    responses: [response(ApiKey.Fetch, 11, 1, toFetched(...fields))],
  }));
}

function produce(records: Uint8Array): Uint8Array {
  return pcapFile(conversation({ requests: [request(ApiKey.Produce, 7, 1, toProduced(records))] }));
}

async function decode(file: Uint8Array, ...args: string[]): Promise<string> {
  return (await runCli(["decode", "in", ...args], { in: file })).out;
}

describe("a corrupt batch", () => {
  const marks: Record<string, [file: Uint8Array, mark: string]> = {
    "a wrong checksum": [fetch(concat(FIRST, CORRUPT)), "orders-0 at offset 6: wrong checksum"],
    "an invalid header": [
      fetch(FIRST, concat(FIRST, withWrongMagic(SECOND))),
      "orders-1 at offset 6: magic: expected 0 to 2, found 9",
    ],
    "a wrong checksum beside an intact partition": [
      fetch(FIRST, CORRUPT),
      "orders-1 at offset 6: wrong checksum",
    ],
    "an invalid header after several batches": [
      fetch(concat(FIRST, createBatch(6, 3), withWrongMagic(createBatch(9)))),
      "orders-0 at offset 9: magic",
    ],
    "an invalid header at the start": [fetch(withWrongMagic(FIRST)), "orders-0: magic"],
    "a wrong checksum in a request": [produce(CORRUPT), "orders-0: wrong checksum"],
    "too few bytes in a request": [produce(FIRST.subarray(0, -5)), "orders-0: the batch ends"],
  };
  for (const [name, [file, mark]] of Object.entries(marks)) {
    it(`with ${name} is on its message's line, and in the filter and the summary`, async () => {
      expect(await decode(file, "--details", "none")).toContain(`✗ corrupt batch in ${mark}`);
      expect(await decode(file, "--filter", "malformed")).toContain(mark);
      expect(await decode(file, "--filter", "!malformed")).not.toContain(mark);
      expect(await decode(file, "--summary")).toContain("1 corrupt record batch");
    });
  }

  it("is counted if its message has several", async () => {
    const file = fetch(concat(CORRUPT, CORRUPT), CORRUPT);
    expect(await decode(file)).toContain("orders-0 at offset 6 (and 2 more): wrong checksum");
    expect(await decode(file, "--summary")).toContain("3 corrupt record batches");
    expect(await decode(file, "--summary", "--filter", "request")).not.toContain("corrupt");
  });

  it("with the right checksum is found by the filter, which opens the batches", async () => {
    const file = fetch(withWrongCodec(FIRST, "gzip"));
    expect(await decode(file)).not.toContain("corrupt");
    expect(await decode(file, "--filter", "malformed")).toMatch(/at offset 5: block: .*gzip/);
  });

  it("in a log segment is in the filter and the summary", async () => {
    const log = concat(FIRST, CORRUPT, createBatch(7));
    expect(await decode(log, "--filter", "malformed")).toMatch(/^ +3 +offset 6 .*CRC mismatch/);
    expect(await decode(log, "--summary")).toContain("1 corrupt record batch");
    const unreadable = concat(FIRST, withWrongMagic(SECOND), createBatch(7));
    expect(await decode(unreadable, "--filter", "malformed")).toContain("expected 0 to 2");
  });
});

describe("findDefects", () => {
  const harmless: Record<string, [file: Uint8Array, options?: CaptureOptions]> = {
    "a batch that the fetch size has cut off": [fetch(concat(FIRST, SECOND.subarray(0, -5)))],
    "records that an export has masked": [fetch(FIRST.map(() => "*".charCodeAt(0)))],
    "more batches than the limit": [fetch(concat(FIRST, SECOND)), {
      limits: { messageRecords: 1 },
    }],
    "more array elements than the limit": [fetch(FIRST, FIRST, FIRST), { limits: { elements: 2 } }],
  };
  for (const [name, [file, options]] of Object.entries(harmless)) {
    it(`accepts ${name}`, async () => {
      const defects = [];
      for await (const event of decodeCapture(file, registry, options)) {
        if ("direction" in event && event.direction === "response") {
          defects.push(findDefects(event));
        }
      }
      expect(defects).toEqual([[]]);
    });
  }

  it("accepts a batch for which there is no decompressor", async () => {
    const zstd = () => {
      throw missingDecompressorError("zstd", "");
    };
    const file = produce(withWrongCodec(FIRST, "zstd"));
    const results = [];
    for await (const event of decodeCapture(file, registry, { decompressors: { zstd } })) {
      if (event.kind !== "message") continue;
      results.push([event.records![0]!.batches[0]!.issues.length, findDefects(event)]);
    }
    expect(results).toEqual([[1, []]]);
  });
});
