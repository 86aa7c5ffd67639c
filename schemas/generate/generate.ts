import { checkMessages } from "./check.ts";
import {
  emitApis,
  emitClientApis,
  emitConstants,
  emitEntry,
  emitErrorCodes,
  emitFieldLocations,
  emitMessageTypes,
  emitOutlineFields,
  emitRegistry,
  emitSecrets,
  emitShapeIndex,
  type ErrorRow,
} from "./emit_catalog.ts";
import { emitDenoJson } from "./emit_exports.ts";
import { emitMessageFile, groupIntoFiles } from "./emit_message.ts";
import { type ApiKeyDetails, emitCodesPage, emitMessagesPage, type Row } from "./emit_reference.ts";
import { parseTable } from "./json.ts";
import { type Overlay, parseOverlays, secretPaths } from "./overlay.ts";
import { parseMessage } from "./parse.ts";
import { type MessageSpec, MODULES } from "./spec.ts";

const CODES = "schemas/codes.json";
const ERROR_CODES = "schemas/error_codes.json";
const DESCRIPTIONS = "schemas/descriptions.json";

/** File contents by path, relative to the root of the repository. */
export type Files = ReadonlyMap<string, string>;

/**
 * Returns all generated files. It is a pure function of the schemas and `deno.json`.
 *
 * @throws {SchemaError} For the first invalid schema, with its file and line.
 */
export function generate(sources: Files): Files {
  const overlays = readOverlays(sources);
  const specs = parseMessages(sources, overlays);
  const codes = parseTable<{ apiKeys: (ApiKeyDetails & Row)[] }>(CODES, sources.get(CODES)!);
  const errors = parseTable<ErrorRow[]>(ERROR_CODES, sources.get(ERROR_CODES)!);
  const outline = overlays.flatMap((overlay) => overlay.outline);
  const files = groupIntoFiles(specs, codes.apiKeys);
  return new Map([
    ...files.map((f) => [`codec/protocol/messages/${f.file}.ts`, emitMessageFile(f)] as const),
    ["codec/protocol/catalog/mod.ts", emitEntry(files)],
    ["codec/protocol/catalog/client_apis.ts", emitClientApis(files)],
    ["codec/protocol/catalog/constants.ts", emitConstants(specs, errors)],
    ["codec/protocol/catalog/error_codes.ts", emitErrorCodes(errors)],
    ["codec/protocol/catalog/field_locations.ts", emitFieldLocations(specs)],
    ["codec/protocol/catalog/message_types.ts", emitMessageTypes(files)],
    ["codec/protocol/catalog/outline_fields.ts", emitOutlineFields(outline)],
    ["codec/protocol/catalog/registry.ts", emitRegistry(files)],
    ["codec/protocol/catalog/secrets.ts", emitSecrets(secretPaths(specs, overlays))],
    ["codec/protocol/catalog/shapes.ts", emitShapeIndex(files)],
    ["codec/protocol/frame/apis.ts", emitApis(specs, codes.apiKeys)],
    ["docs/reference/messages.md", emitMessagesPage(files, codes.apiKeys)],
    ["docs/reference/codes.md", emitCodesPage(errors, codes)],
    ["deno.json", emitDenoJson(sources.get("deno.json")!, files)],
  ]);
}

/** Parses all message schemas and checks them against each other. */
export function parseMessages(
  sources: Files,
  overlays: readonly Overlay[] = readOverlays(sources),
): MessageSpec[] {
  const table = parseTable<Record<string, string>>(DESCRIPTIONS, sources.get(DESCRIPTIONS) ?? "{}");
  const descriptions = new Map(Object.entries(table));
  const specs = MODULES.flatMap((module) =>
    selectFolder(sources, `schemas/${module}/`)
      .map(({ file, text }) => parseMessage({ file, module, text }, { overlays, descriptions }))
  );
  checkMessages(specs, overlays);
  return specs;
}

/** Parses the files in `schemas/overlays`. */
export function readOverlays(sources: Files): Overlay[] {
  return parseOverlays(selectFolder(sources, "schemas/overlays/"));
}

/** Returns the files in a folder and its subfolders, sorted by path. */
export function selectFolder(sources: Files, folder: string): { file: string; text: string }[] {
  return [...sources.keys()].filter((file) => file.startsWith(folder)).sort()
    .map((file) => ({ file, text: sources.get(file)! }));
}
