import { build } from "esbuild";
import { gzipSync } from "node:zlib";
import { describe, expect, it } from "vitest";

const connection = `export {
  Connection, restoreConnection, createSendCommand, readResponse, timerDelayMs, explainWait,
} from "./codec/client/connection/mod.ts";`;

/** Bytes, minified and gzip -9, the runtime included. Which of them are above their aims: docs/decisions/2026-12-25-sizes.md. */
const limits: [name: string, code: string, limit: number][] = [
  ["nothing", `import "./mod.ts";`, 20],
  ["decodeMetadataResponse", exported("metadata", "decodeMetadataResponse"), 3200],
  [
    "four responses",
    exported("metadata", "decodeMetadataResponse") +
    exported("describe_cluster", "decodeDescribeClusterResponse") +
    exported("describe_configs", "decodeDescribeConfigsResponse") +
    exported("api_versions", "decodeApiVersionsResponse"),
    5000,
  ],
  ["Connection and its functions", connection, 22_300],
  ["redirect", `export * from "./codec/client/redirect/mod.ts";`, 6_400],
  ["scram", `export { scram } from "./codec/client/promises/mod.ts";`, 1024],
  [
    "connectBroker with Metadata",
    driver("connectBroker") + exported("metadata", "Metadata"),
    30_300,
  ],
  [
    "Cluster with connection and redirect",
    `export { Cluster } from "./codec/client/cluster/mod.ts";
     export { parseRedirector } from "./codec/client/redirect/mod.ts";`,
    43_500,
  ],
  [
    "connectCluster with Metadata",
    driver("connectCluster") + exported("metadata", "Metadata"),
    46_150,
  ],
  [
    "DynamicConfig",
    `export { DynamicConfig } from "./codec/proposals/dynamic_config/mod.ts";`,
    5_850,
  ],
  ["pods", `export * from "./codec/proposals/pods/mod.ts";`, 7_250],
  ["workersDialer", driver("workersDialer"), 1024],
  ["webSocketDialer", driver("webSocketDialer"), 1024],
  ["encodeMetadataRequest", exported("metadata", "encodeMetadataRequest"), 3200],
];

function exported(file: string, name: string): string {
  return `export { ${name} } from "./codec/protocol/messages/${file}.ts";`;
}

function driver(name: string): string {
  return `export { ${name} } from "./codec/client/promises/mod.ts";`;
}

describe("sizes", () => {
  for (const [name, code, limit] of limits) {
    it(`${name} <= ${limit} bytes`, async () => {
      const text = await bundle(code);
      expect(text).not.toMatch(/["']node:|\brequire\(|(?<![A-Za-z])Buffer\b|\bprocess\.|\bDeno\./);
      expect(sizeOf(text)).toBeLessThanOrEqual(limit);
    });
  }
});

it("reading batches that are not compressed takes <= 3000 bytes beyond what decoding takes", async () => {
  const message = exported("metadata", "decodeMetadataResponse");
  const batches = `export { readBatches, readRecords } from "./codec/protocol/records/mod.ts";`;
  const [alone, both] = await Promise.all([message, message + batches].map(bundle));
  expect(sizeOf(both!) - sizeOf(alone!)).toBeLessThanOrEqual(3000);
});

function sizeOf(text: string): number {
  return gzipSync(text, { level: 9 }).length;
}

async function bundle(code: string): Promise<string> {
  const { outputFiles } = await build({
    stdin: { contents: code, resolveDir: "." },
    bundle: true,
    minify: true,
    format: "esm",
    platform: "neutral",
    target: "es2022",
    write: false,
    logLevel: "error",
    logOverride: { "ignored-bare-import": "silent" },
  });
  return outputFiles[0]!.text;
}
