// Emits the files that cover all messages: codec/protocol/catalog and the table of APIs.

import { compare, formatPath, formatSecret } from "./code.ts";
import { type ApiKeyRow, flexibleFrom, type MessageFile } from "./emit_message.ts";
import { shapeName } from "./emit_shape.ts";
import { Lines } from "./lines.ts";
import { listFields } from "./model.ts";
import { apiName } from "./names.ts";
import { OUTLINE_ROLES, type OutlineMark, type SecretPath } from "./overlay.ts";
import type { FieldSpec, MessageSpec } from "./spec.ts";

/** A row of `schemas/error_codes.json`. */
export interface ErrorRow {
  readonly code: number;
  readonly name: string;
  readonly retriable: boolean;
}

/** Emits `catalog/mod.ts`, the `kafka-wire/messages` entry. */
export function emitEntry(files: readonly MessageFile[]): string {
  return template(`
/**
 * The codecs of all Kafka messages, with the registry, API keys and error codes.
 *
 * Without a bundler, this entry loads every message. To load only one API, import it from its own
 * module, such as \`kafka-wire/messages/metadata\`.
 *
 * @module
 */

// Look up messages and error codes
export * from "./registry.ts";
export type { ApiName, MessageTypes } from "./message_types.ts";
export { createRegistry, type KnownApi } from "../registry.ts";
export type { Registry, RegistryApi } from "../wire/mod.ts";
export { findShape } from "./shapes.ts";
export { type ErrorCodeInfo, findErrorCode } from "./error_codes.ts";

// Use Kafka's constants
export * from "./constants.ts";
export * from "../enums.ts";

// Work with UUIDs and buffers
export { toKafkaUuid } from "../uuids.ts";
export { detach, ZERO_UUID } from "../wire/mod.ts";

${files.map(({ file }) => `export * from "../messages/${file}.ts";`).join("\n")}`);
}

/** Emits `catalog/registry.ts`. */
export function emitRegistry(files: readonly MessageFile[]): string {
  const { imports, names } = importFromAll(files, (name) => `${name}Codec`);
  return template(`
import { createRegistry, type KnownApi } from "../registry.ts";
import type { MessageCodec, Registry } from "../wire/mod.ts";
${imports}
import type { MessageTypes } from "./message_types.ts";

/** The codecs of all messages, sorted by name. */
export const messages: readonly MessageCodec[] = ${formatArray(names)};

/** Finds the codec of any message by its API key or record type. */
export const registry: Registry<KnownApi> = /* @__PURE__ */ createRegistry(messages);

/** Returns the codec for a message name such as \`"MetadataResponse"\`, or \`undefined\`. */
export function findMessage<Name extends keyof MessageTypes>(
  name: Name,
): MessageCodec<MessageTypes[Name], object> | undefined;
/** Returns the codec for a name that is known only at run time, or \`undefined\`. */
export function findMessage(name: string): MessageCodec | undefined;
export function findMessage(name: string): MessageCodec | undefined {
  return messages.find((codec) => codec.name === name);
}`);
}

/** Emits `catalog/message_types.ts`. */
export function emitMessageTypes(files: readonly MessageFile[]): string {
  const { imports, names } = importFromAll(files, (name) => name);
  return template(`
${imports.replaceAll("import {", "import type {")}

/**
 * The type of every decoded message, by the name of its schema. The types of captured messages,
 * internal records, a registry's APIs and a fake broker's requests are derived from it. To include
 * the messages of your own schemas, add them to this interface in a
 * \`declare module "kafka-wire/messages"\` block.
 */
export interface MessageTypes {
${names.map((name) => `  /** See {@linkcode ${name}}. */\n  ${name}: ${name};`).join("\n")}
}

/** The name of an API whose request and response are in {@linkcode MessageTypes}. */
export type ApiName = {
  [Name in keyof MessageTypes]: Name extends \`\${infer Api}Request\` ? Api : never;
}[keyof MessageTypes];`);
}

/** Emits `catalog/shapes.ts`. */
export function emitShapeIndex(files: readonly MessageFile[]): string {
  const { imports, names } = importFromAll(files, shapeName);
  return template(`
import type { Shape } from "../json/shape.ts";
${imports}

/** The shapes of all messages, sorted by name. */
export const shapes: readonly Shape[] = ${formatArray(names)};

/** Returns the JSON shape for a message name such as \`"MetadataResponse"\`, or \`undefined\`. */
export function findShape(name: string): Shape | undefined {
  return shapes.find((shape) => shape.name === name);
}`);
}

/** Emits `catalog/client_apis.ts`. */
export function emitClientApis(files: readonly MessageFile[]): string {
  const apis = files.filter(({ messages }) => messages.length === 2);
  return template(`
${apis.map(({ name, file }) => `import { ${name} } from "../messages/${file}.ts";`).join("\n")}
import type { Api } from "../wire/mod.ts";

/** The client side of every API, sorted by name. */
export const clientApis: readonly Api<object, object>[] = ${
  formatArray(apis.map(({ name }) => name))
};`);
}

/** Emits `catalog/secrets.ts`. */
export function emitSecrets(secrets: readonly SecretPath[]): string {
  return template(`
/** A field that holds a secret, such as a password or token. */
export interface SecretField {
  /** The name of the message. */
  readonly message: string;
  /** The field names from the top of the message, without array indexes. */
  readonly path: readonly string[];
  /** The path of a boolean field that marks the value as secret, or \`null\` if it always is. */
  readonly when: readonly string[] | null;
}

/** All fields that hold secrets. Decoders do not mask them, so check this list before logging. */
export const secrets: readonly SecretField[] = ${formatArray(secrets.map(formatSecret))};`);
}

/** Emits `catalog/outline_fields.ts`. */
export function emitOutlineFields(marks: readonly OutlineMark[]): string {
  const lists = Object.entries(OUTLINE_ROLES).map(([role, about]) => {
    const names = marks.filter((mark) => mark.role === role).map(({ name }) => `"${name}",`);
    const rows = names.join(" ").match(/\S.{0,94},/g) ?? [];
    return [`  /** ${about} */`, `  ${role}: [`, ...rows.map((row) => `    ${row}`), "  ],"];
  });
  return template(`
/** The names of the fields that have a role in the one-line outline of a message. */
export const outlineFields = {
${lists.flat().join("\n")}
} as const;`);
}

/** Emits `catalog/field_locations.ts`. */
export function emitFieldLocations(specs: readonly MessageSpec[]): string {
  const fields = specs.flatMap((spec) =>
    listFields(spec).map(({ field, path }) => ({
      spec,
      field,
      location: `message: "${spec.name}", path: ${formatPath(path)}`,
    }))
  );
  // Today's Kafka accepts the tag of a proposed field in any version, because it does not know it.
  const lateTags = fields.flatMap(({ spec, field: { tag, taggedVersions, overlay }, location }) =>
    tag !== null && overlay === "" && taggedVersions.lowest > spec.flexibleVersions.lowest
      ? `{ ${location}, tag: ${tag}, from: ${taggedVersions.lowest} }`
      : []
  );
  const select = (test: (field: FieldSpec) => boolean) =>
    formatArray(fields.filter(({ field }) => test(field)).map(({ location }) => `{ ${location} }`));
  return template(`
/** The location of a field, for code that handles messages generically. */
export interface FieldLocation {
  /** The name of the message. */
  readonly message: string;
  /** The field names from the top of the message, without array indexes. */
  readonly path: readonly string[];
}

/** The fields that hold record batches. */
export const recordFields: readonly FieldLocation[] = ${
  select(({ type }) => type.kind === "records")
};

/** The fields that hold a topic ID. */
export const topicIdFields: readonly FieldLocation[] = ${
  select(({ name, type }) => name === "TopicId" && type.kind === "uuid")
};

/** A tagged field that the first flexible version of its message does not have. */
export interface LateTag extends FieldLocation {
  /** The field's tag. */
  readonly tag: number;
  /** The first version that has the field. Kafka rejects the tag in earlier versions. */
  readonly from: number;
}

/** The tagged fields that were added to a message in a later version. */
export const lateTags: readonly LateTag[] = ${formatArray(lateTags)};`);
}

/** Emits `frame/apis.ts`. An API without a row in `apiKeys` is assumed to keep all its versions. */
export function emitApis(specs: readonly MessageSpec[], apiKeys: readonly ApiKeyRow[]): string {
  const rows = listRequests(specs).map((request) => {
    const { apiKey, name, validVersions: { lowest, highest } } = request;
    const response = specs.find((spec) => spec.type === "response" && spec.apiKey === apiKey);
    const parts = [
      `key: ${apiKey}`,
      `name: "${apiName(name)}"`,
      `minVersion: ${lowest}`,
      `maxVersion: ${highest}`,
      `flexibleFrom: ${flexibleFrom(request)}`,
    ];
    for (const message of [request, response]) {
      const pairs = message?.headerVersions?.map((h) => `[${h.versions.lowest}, ${h.header}]`);
      if (pairs) parts.push(`${message!.type}Headers: [${pairs.join(", ")}]`);
    }
    const row = apiKeys.find(({ id }) => id === apiKey);
    if (row && row.lowestVersion !== lowest) parts.push(`keptFrom: ${row.lowestVersion ?? null}`);
    return `{ ${parts.join(", ")} }`;
  });
  return template(`
import type { ApiInfo } from "./api_info.ts";

/** The name and versions of every Kafka API, including removed ones, sorted by key. */
export const apis: readonly ApiInfo[] = ${formatArray(rows)};`);
}

/** Emits `catalog/error_codes.ts`. */
export function emitErrorCodes(errors: readonly ErrorRow[]): string {
  const rows = errors.map(({ code, name, retriable }) =>
    `{ code: ${code}, name: "${name}", retriable: ${retriable} }`
  );
  return template(`
/** An error code, as defined by Kafka's \`Errors\` enum. */
export interface ErrorCodeInfo {
  /** The int16 in a response's \`errorCode\` field. */
  readonly code: number;
  /** Kafka's name for the error, such as \`"NOT_CONTROLLER"\`. */
  readonly name: string;
  /** Whether the same request may succeed if it is retried. */
  readonly retriable: boolean;
}

/** All error codes of Kafka 4.4.0, in ascending order. */
export const errorCodes: readonly ErrorCodeInfo[] = ${formatArray(rows)};

/** Returns the name and retriability of an error code, or \`undefined\` if the code is unknown. */
export function findErrorCode(code: number): ErrorCodeInfo | undefined {
  return errorCodes.find((row) => row.code === code);
}`);
}

/** Emits `catalog/constants.ts`. */
export function emitConstants(specs: readonly MessageSpec[], errors: readonly ErrorRow[]): string {
  return template(`
/** The key of each Kafka API. For example, \`ApiKey.Metadata\` is 3. */
export const ApiKey = {
${listRequests(specs).map(({ name, apiKey }) => `  ${apiName(name)}: ${apiKey},`).join("\n")}
} as const;

/** Kafka's error codes. For example, \`ErrorCode.NOT_CONTROLLER\` is 41. */
export const ErrorCode = {
${errors.map(({ name, code }) => `  ${name}: ${code},`).join("\n")}
} as const;`);
}

/** Adds the header of a generated file, and wraps long lines. */
function template(source: string): string {
  return `${
    new Lines().add("// Generated by schemas/generate. Do not edit.", ...source.split("\n"))
  }`;
}

/** Returns the import statements for one export of each message, and the sorted imported names. */
function importFromAll(files: readonly MessageFile[], exportName: (message: string) => string) {
  const imports = files.map(({ file, messages }) => {
    const names = messages.map(({ name }) => exportName(name));
    return `import { ${names.join(", ")} } from "../messages/${file}.ts";`;
  });
  const names = files.flatMap(({ messages }) => messages.map(({ name }) => name)).sort(compare);
  return { imports: imports.join("\n"), names: names.map(exportName) };
}

function listRequests(specs: readonly MessageSpec[]): MessageSpec[] {
  return specs.filter(({ type }) => type === "request").sort((a, b) => a.apiKey! - b.apiKey!);
}

function formatArray(items: readonly string[]): string {
  return `[\n${items.map((item) => `  ${item},\n`).join("")}]`;
}
