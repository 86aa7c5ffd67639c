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

  const encodeThreeBatches = `
    import { encodePlainBatch } from "../../codec/protocol/records/mod.ts";
    const { Module } = WebAssembly;
    WebAssembly.Module = function (bytes) {
      console.log("compiled");
      return new Module(bytes);
    };
    for (const size of [10, 10_000, 20_000]) {
      console.log(size);
      encodePlainBatch({ records: [{ timestamp: 0n, value: new Uint8Array(size) }] });
    }`;

  it("is compiled once, on the first large input", () => {
    expect(run(encodeThreeBatches)).toEqual(["10", "10000", "compiled", "20000"]);
  });

  it("is not compiled where a browser's polyfill has replaced process", () => {
    const output = run(encodeThreeBatches, "globalThis.process = { env: {} };");
    expect(output).toEqual(["10", "10000", "20000"]);
  });
});

describe("the library", () => {
  it("looks up no built-in module when it is imported", () => {
    const output = run(
      `
      export * as main from "../../mod.ts";
      export * as records from "../../codec/protocol/records/mod.ts";
      export * as capture from "../../codec/capture/mod.ts";
      export * as testing from "../../codec/testing/mod.ts";
      console.log("imported");
    `,
      "process.getBuiltinModule = console.log;",
    );
    expect(output).toEqual(["imported"]);
  });
});

describe("without WebAssembly and eval", () => {
  it("messages and batches are written and read", () => {
    const output = run(
      `
      import { encodeBatch, openBatch, readBatches } from "../../codec/protocol/records/mod.ts";
      import { decodeMetadataRequest, encodeMetadataRequest } from "../../mod.ts";
      console.log(typeof WebAssembly, decodeMetadataRequest(encodeMetadataRequest({ topics: null }, 1), 1).topics);
      const value = Uint8Array.from({ length: 50_000 }, (_, i) => i * i >> 7);
      for (const codec of ["none", "gzip", "snappy", "lz4"]) {
        const bytes = await encodeBatch({ codec, records: [{ timestamp: 0n, value }] });
        const [batch] = readBatches(bytes);
        const [record] = await openBatch(batch);
        console.log(batch.crcValid && record.value.join() === value.join());
      }
    `,
      "delete globalThis.WebAssembly;",
    );
    expect(output).toEqual(["undefined null", ...Array(4).fill("true")]);
  });
});

/** Runs a module in a process that cannot use `eval`, and returns the lines that it prints. */
function run(contents: string, prelude = ""): string[] {
  const { outputFiles } = buildSync({
    stdin: { contents, resolveDir: import.meta.dirname },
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
