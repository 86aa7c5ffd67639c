import { readDefault } from "./defaults.ts";
import { parseJson } from "./json.ts";
import { appendFields, markFields, type Overlay } from "./overlay.ts";
import { type RawField, type RawMessage, readMessage } from "./raw.ts";
import type { FieldSpec, MessageSpec, Module } from "./spec.ts";
import { collectStructs, type Structs } from "./structs.ts";
import { validateMessage } from "./validate.ts";
import { isEmpty, NONE } from "./versions.ts";

/**
 * Parses and validates one message schema, and applies the overlays for it. Use `checkMessages` for
 * the rules that involve several schemas.
 *
 * @throws {SchemaError} If the schema or one of its overlays is invalid.
 */
export function parseMessage(source: SchemaSource, options: ParseOptions = {}): MessageSpec {
  const { allowExtensions = false, overlays = [], descriptions = new Map() } = options;
  const message = stripRemovedApi(readMessage(source.file, parseJson(source.file, source.text)));
  appendFields(message, overlays);
  const structs = collectStructs(message);
  validateMessage(message, structs, allowExtensions);
  return markFields(buildMessage(source, message, structs, descriptions), overlays);
}

/** A schema file. */
export interface SchemaSource {
  /** The path of the file, for error messages. */
  readonly file: string;
  readonly module: Module;
  readonly text: string;
}

/** Options for {@linkcode parseMessage}. */
export interface ParseOptions {
  /**
   * Accepts what forks add without changing how a message is encoded: their own `listeners` and
   * `entityType` values, and high tags that stay clear of those that Kafka will assign. An unknown
   * key is still an error, because it could be a misspelt one that does change the encoding.
   */
  readonly allowExtensions?: boolean;
  /** The overlays to apply. Those for other messages are ignored. */
  readonly overlays?: readonly Overlay[];
  readonly descriptions?: Descriptions;
}

/** The descriptions of recurring fields, by name. They apply to fields that have no `about` text. */
type Descriptions = ReadonlyMap<string, string>;

/** Kafka keeps the key of a removed API and ignores the rest of its schema. */
function stripRemovedApi(message: RawMessage): RawMessage {
  return !isEmpty(message.validVersions) ? message : {
    ...message,
    flexibleVersions: NONE,
    listeners: [],
    latestVersionUnstable: false,
    headerVersions: null,
    fields: [],
    commonStructs: [],
  };
}

function buildMessage(
  source: SchemaSource,
  message: RawMessage,
  structs: Structs,
  descriptions: Descriptions,
): MessageSpec {
  const buildFields = (fields: readonly RawField[]) =>
    fields.map((field) => buildField(message, field, descriptions));
  return {
    name: message.name,
    type: message.type,
    module: source.module,
    file: source.file,
    line: message.source.locate("name").line,
    apiKey: message.apiKey,
    versions: message.validVersions,
    validVersions: message.validVersions,
    flexibleVersions: message.flexibleVersions,
    listeners: message.listeners,
    latestVersionUnstable: message.latestVersionUnstable,
    headerVersions: message.headerVersions,
    about: message.about,
    fields: buildFields(message.fields),
    structs: new Map(
      [...structs.byName.values()].map((
        { name, versions, fields },
      ) => [name, { name, versions, fields: buildFields(fields) }]),
    ),
  };
}

function buildField(message: RawMessage, field: RawField, descriptions: Descriptions): FieldSpec {
  return {
    name: field.name,
    type: field.type,
    versions: field.versions,
    nullableVersions: field.nullableVersions,
    taggedVersions: field.taggedVersions,
    tag: field.tag,
    flexibleVersions: field.flexibleVersions ?? message.flexibleVersions,
    default: readDefault(field),
    hasDefault: field.default !== null,
    ignorable: field.ignorable,
    mapKey: field.mapKey,
    entityType: field.entityType,
    zeroCopy: field.zeroCopy,
    about: field.about || (descriptions.get(field.name) ?? ""),
    overlay: field.overlay,
    secret: false,
    repeating: false,
    whenOmitted: null,
  };
}
