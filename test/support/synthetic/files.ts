// Generates test-only codecs from synthetic schemas, and from Kafka's schemas without overlays.

import { emitMessageFile, type MessageFile, groupIntoFiles } from "../../../schemas/generate/emit_message.ts";
import { parseMessage } from "../../../schemas/generate/parse.ts";
import type { MessageSpec, Module } from "../../../schemas/generate/spec.ts";

const HERE = "test/support/synthetic";

/** Schemas that cover every field type and every kind of tagged field. */
const SYNTHETIC = ["AllTags", "Kitchen", "NullableTagged", "Prim"] as const;

/** Messages generated without the pod field, to act as an older peer. */
const WITHOUT_OVERLAYS: readonly [module: Module, name: string][] = [
  ["metadata", "RegisterBrokerRecord"],
  ["clients", "DescribeClusterResponse"],
];

/** Returns the generated sources by path, relative to the root of the repository. */
export function generateSyntheticFiles(read: (file: string) => string): ReadonlyMap<string, string> {
  return new Map([
    ...groupIntoFiles(SYNTHETIC.map((name) => parse(read, "clients", `${HERE}/${name}.json`)))
      .map((file) => emitCodec(file, snakeCase(file))),
    ...groupIntoFiles(
      WITHOUT_OVERLAYS.map(([module, name]) =>
        parse(read, module, `schemas/${module}/${name}.json`)
      ),
    ).map((file) => emitCodec(file, `${snakeCase(file)}_without_overlay`)),
  ]);
}

function parse(read: (file: string) => string, module: Module, file: string): MessageSpec {
  return parseMessage({ file, module, text: read(file) });
}

function emitCodec(file: MessageFile, name: string): [string, string] {
  return [`${HERE}/${name}.ts`, emitMessageFile(file, "../../../codec/protocol/wire/mod.ts")];
}

function snakeCase(file: MessageFile): string {
  return file.file.replaceAll("-", "_");
}
