// Converts Kafka's JSON back to bytes and compares them with the golden bytes.

import { parseJson, type StructShape } from "../../../codec/protocol/json/mod.ts";
import type { FieldShape } from "../../../codec/protocol/json/shape.ts";
import type { BodyLine } from "../../support/golden.ts";
import { toHex } from "../../support/hex.ts";
import { difference, failures } from "./failures.ts";
import { known } from "./catalog.ts";

/**
 * Parses the JSON of each line, encodes it, and returns the failures. A line with data that JSON
 * omits is compared without that data.
 */
export function roundTripJson(lines: readonly BodyLine[]): string[] {
  const label = ({ message, version }: BodyLine, i: number) => `${i + 1}, ${message} v${version}`;
  return failures(lines, label, ({ message, version, body, json }) => {
    const { decode, encode, shape } = known.get(message)!;
    const whole = decode(body, version);
    const shown = stripNonJsonData(shape, whole);
    const encoded = encode(parseJson(shape, json, version), version);
    if (sameValue(whole, shown)) return difference(toHex(body), toHex(encoded));
    return sameValue(decode(encoded, version), shown) ? "" : "another message";
  });
}

type Struct = Record<string, unknown>;

/** Copies a message without its unknown tagged fields and with empty record batches. */
function stripNonJsonData(shape: StructShape, message: object): object {
  const { unknownTaggedFields: _, ...shown } = message as Struct;
  for (const field of shape.fields) shown[field.name] = stripField(field, shown[field.name]);
  return shown;
}

function stripField({ type, struct }: FieldShape, x: unknown): unknown {
  if (x === null) return null;
  if (type === "records") return new Uint8Array(0);
  if (struct === undefined) return x;
  return Array.isArray(x)
    ? x.map((element) => stripNonJsonData(struct, element))
    : stripNonJsonData(struct, x as object);
}

/** Deep equality with `Object.is` for primitives. */
function sameValue(a: unknown, b: unknown): boolean {
  if (Object.is(a, b)) return true;
  if (a instanceof Uint8Array && b instanceof Uint8Array) return sameItems(a, b);
  if (Array.isArray(a) && Array.isArray(b)) return sameItems(a, b);
  if (!isStruct(a) || !isStruct(b)) return false;
  const keys = Object.keys(a);
  return keys.length === Object.keys(b).length &&
    keys.every((key) => Object.hasOwn(b, key) && sameValue(a[key], b[key]));
}

function sameItems(a: ArrayLike<unknown>, b: ArrayLike<unknown>): boolean {
  if (a.length !== b.length) return false;
  for (let i = 0; i < a.length; i++) if (!sameValue(a[i], b[i])) return false;
  return true;
}

function isStruct(x: unknown): x is Struct {
  return typeof x === "object" && x !== null && !Array.isArray(x) && !(x instanceof Uint8Array);
}
