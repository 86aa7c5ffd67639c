import { type ElementType, type FieldType, PRIMITIVE_TYPES } from "./spec.ts";

/** Parses a type such as `int32`, `Broker` or `[]Broker`. Returns `null` if it is invalid. */
export function parseType(text: string): FieldType | null {
  const isArray = text.startsWith("[]");
  const element = parseElement(isArray ? text.slice(2) : text);
  return isArray && element ? { kind: "array", element } : element;
}

function parseElement(text: string): ElementType | null {
  const kind = PRIMITIVE_TYPES.find((primitive) => primitive === text);
  if (kind) return { kind };
  return isStructName(text) ? { kind: "struct", name: text } : null;
}

/** Returns whether `text` is a valid name for a message or struct. */
export function isStructName(text: string): boolean {
  return /^[A-Z][A-Za-z0-9]*$/.test(text);
}

/** Returns whether `text` is a valid field name. */
export function isFieldName(text: string): boolean {
  return /^[A-Za-z][A-Za-z0-9]*$/.test(text);
}

/** Formats a type in schema syntax. */
export function formatType(type: FieldType): string {
  if (type.kind === "array") return `[]${formatType(type.element)}`;
  return type.kind === "struct" ? type.name : type.kind;
}

/** Returns the element type of an array. Any other type is returned unchanged. */
export function getElementType(type: FieldType): ElementType {
  return type.kind === "array" ? type.element : type;
}

/** Returns the struct name of a struct or array of structs, and `null` for other types. */
export function structName(type: FieldType): string | null {
  const element = getElementType(type);
  return element.kind === "struct" ? element.name : null;
}

/** Returns whether a field of this type may have `nullableVersions`. */
export function canBeNull(type: FieldType): boolean {
  return ["string", "bytes", "records", "struct", "array"].includes(type.kind);
}
