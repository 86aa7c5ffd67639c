// Provides the project's schemas to the tools, from the repository or from the built CLI.

import { Buffer } from "node:buffer";
import { readdirSync, readFileSync } from "node:fs";
import { gunzipSync, gzipSync } from "node:zlib";

/** The result of {@linkcode packSchemas}. Only the CLI's build defines it. */
declare const PACKED_SCHEMAS: string | undefined;

/** Returns the text of each JSON file in `schemas`, by its path from the repository root. */
export function readSchemas(): Map<string, string> {
  if (typeof PACKED_SCHEMAS === "string") {
    return new Map(JSON.parse(gunzipSync(Buffer.from(PACKED_SCHEMAS, "base64")).toString()));
  }
  const root = new URL("../../", import.meta.url);
  const files = readdirSync(new URL("schemas", root), { recursive: true, encoding: "utf8" })
    .filter((file) => file.endsWith(".json"))
    .map((file) => `schemas/${file.replaceAll("\\", "/")}`).sort();
  return new Map(files.map((file) => [file, readFileSync(new URL(file, root), "utf8")]));
}

/** Returns the schemas as compressed text, which is about an eighth of their size. */
export function packSchemas(): string {
  return gzipSync(JSON.stringify([...readSchemas()]), { level: 9 }).toString("base64");
}
