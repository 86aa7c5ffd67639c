import { buildSync } from "esbuild";
import { execFileSync } from "node:child_process";
import { readFileSync } from "node:fs";
import { execPath } from "node:process";
import { describe, expect, it } from "vitest";
import loadWabt from "wabt";
import { KERNEL } from "../../codec/platform/crc32c_kernel.ts";

describe("the WebAssembly kernel", () => {
  it("is the output of `npm run wasm` for its source", async () => {
    const source = readFileSync("codec/platform/crc32c_kernel.wat", "utf8");
    expect(KERNEL).toEqual([...(await loadWabt()).parseWat("kernel", source).toBinary({}).buffer]);
  });

  it("is compiled once, on the first large input", () => {
    const output = run(`
      import { encodePlainBatch } from "./codec/node.ts";
      const { Module } = WebAssembly;
      WebAssembly.Module = function (bytes) {
        console.log("compiled");
        return new Module(bytes);
      };
      for (const size of [10, 10_000, 20_000]) {
        console.log(size);
        encodePlainBatch({ records: [{ timestamp: 0n, value: new Uint8Array(size) }] });
      }
    `);
    expect(output).toEqual(["10", "10000", "compiled", "20000"]);
  });
});

describe("without WebAssembly and eval", () => {
  it("the portable entries and the Node entry read each other's batches", () => {
    const output = run(
      `
      import * as node from "./codec/node.ts";
      import * as portable from "./codec/protocol/records/mod.ts";
      import { decodeMetadataRequest, encodeMetadataRequest } from "./mod.ts";
      console.log(typeof WebAssembly, decodeMetadataRequest(encodeMetadataRequest({ topics: null }, 1), 1).topics);
      const value = Uint8Array.from({ length: 50_000 }, (_, i) => i * i >> 7);
      for (const codec of ["none", "gzip", "snappy", "lz4"]) {
        for (const [writer, reader] of [[node, portable], [portable, node]]) {
          const bytes = await writer.encodeBatch({ codec, records: [{ timestamp: 0n, value }] });
          const [batch] = reader.readBatches(bytes);
          const [record] = await reader.openBatch(batch);
          console.log(batch.crcValid && record.value.join() === value.join());
        }
      }
    `,
      "delete globalThis.WebAssembly;",
    );
    expect(output).toEqual(["undefined null", ...Array(8).fill("true")]);
  });
});

/** Runs a module in a process that cannot use `eval`, and returns the lines that it prints. */
function run(contents: string, prelude = ""): string[] {
  const { outputFiles } = buildSync({
    stdin: { contents, resolveDir: "." },
    banner: { js: prelude },
    bundle: true,
    format: "esm",
    platform: "node",
    write: false,
  });
  const flags = ["--disallow-code-generation-from-strings", "--input-type=module"];
  const input = outputFiles[0]!.text;
  return execFileSync(execPath, flags, { input, encoding: "utf8" }).trim().split("\n");
}
