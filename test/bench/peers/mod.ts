// The peers are installed in this folder, so the benchmarks import them through this module. Their
// codecs are mostly internal, which is one reason why their versions are pinned.

import { createRequire } from "node:module";

export * as kafkatsClient from "@kafkats/client";
export * as platformatic from "@platformatic/kafka";
export * as platformaticApis from "@platformatic/kafka/apis";
export * as lz4 from "lz4-napi";
export * as snappy from "snappy";

const require = createRequire(import.meta.url);

/** Returns an internal module of kafkajs, which has no type declarations for them. */
export function kafkajs(path: string): ReturnType<typeof require> {
  return require(`kafkajs/src/${path}`);
}

/** Returns a module of kafka-ts. */
export function kafkaTs(path: string): ReturnType<typeof require> {
  require("kafka-ts"); // Its modules form a cycle that loads only from the entry point.
  return require(`kafka-ts/dist/${path}.js`);
}
