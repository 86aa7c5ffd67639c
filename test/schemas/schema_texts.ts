import { SchemaError } from "../../schemas/generate/errors.ts";
import { parseMessage, type ParseOptions } from "../../schemas/generate/parse.ts";
import type { FieldSpec, MessageSpec, Module } from "../../schemas/generate/spec.ts";

/** The file name of the schemas in these tests. */
export const FILE = "schemas/clients/M.json";

/**
 * Returns the schema of a data message M, versions 0-3, flexible from 1, with fields from line 2
 * on.
 */
export function dataText(...fields: string[]): string {
  return messageText('"type": "data", "validVersions": "0-3", "flexibleVersions": "1+"', fields);
}

/** Returns the schema of a message M with the given keys, with fields from line 2 on. */
export function messageText(keys: string, fields: string[] = []): string {
  return `{ "name": "M", ${keys}, "fields": [\n${fields.join(",\n")}\n] }`;
}

/** Parses a schema as `FILE`. */
export function parse(text: string, options?: ParseOptions): MessageSpec {
  return parseMessage({ file: FILE, module: "clients", text }, options);
}

/** Parses several schemas, each under a file name derived from its module and name. */
export function parseAll(...texts: [module: Module, text: string][]): MessageSpec[] {
  return texts.map(([module, text]) => {
    const name = /"name": "(\w+)"/.exec(text)![1]!;
    return parseMessage({ file: `schemas/${module}/${name}.json`, module, text });
  });
}

/** Parses a field F with the given keys in addition to its name and versions. */
export function parseField(keys: string): FieldSpec {
  return parse(dataText(`{ "name": "F", "versions": "0+", ${keys} }`)).fields[0]!;
}

/** Returns the message of the `SchemaError` that `body` throws, or "valid". */
export function schemaError(body: () => unknown): string {
  try {
    body();
  } catch (error) {
    if (error instanceof SchemaError) return error.message;
    throw error;
  }
  return "valid";
}

/** Returns the error message for a schema, with "line" in place of the file name, or "valid". */
export function parseError(text: string, options?: ParseOptions): string {
  return schemaError(() => parse(text, options)).replace(`${FILE}:`, "line ");
}
