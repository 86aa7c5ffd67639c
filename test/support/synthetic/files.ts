// Generates test-only codecs from synthetic schemas.

import { emitMessageFile, groupIntoFiles } from "../../../schemas/generate/emit_message.ts";
import { parseMessage } from "../../../schemas/generate/parse.ts";

const HERE = "test/support/synthetic";

/** Schemas that cover every field type and every kind of tagged field. */
const SYNTHETIC = ["AllTags", "Kitchen", "NullableTagged", "Prim"] as const;

/** Returns the generated sources by path, relative to the root of the repository. */
export function generateSyntheticFiles(read: (file: string) => string): ReadonlyMap<string, string> {
  const specs = SYNTHETIC.map((name) => {
    const file = `${HERE}/${name}.json`;
    return parseMessage({ file, module: "clients", text: read(file) });
  });
  return new Map(groupIntoFiles(specs).map((file) => [
    `${HERE}/${file.file.replaceAll("-", "_")}.ts`,
    emitMessageFile(file, "../../../codec/protocol/wire/mod.ts"),
  ]));
}
