// Everything there is about a message, found by its name.

import { shapes } from "../../../codec/protocol/catalog/shapes.ts";
import type { Shape } from "../../../codec/protocol/json/mod.ts";
import { messages } from "../../../codec/protocol/catalog/registry.ts";
import { encodeInto, type MessageCodec } from "../../../codec/protocol/wire/mod.ts";

/** Writes a message into a given array, as `encodeMetadataResponseInto` does. */
export type EncodeInto = (
  message: object,
  version: number,
  target: Uint8Array,
  offset?: number,
) => number;

/** A message's codec, the function that its codec lacks, and its shape. */
export interface Known extends MessageCodec {
  readonly encodeInto: EncodeInto;
  readonly shape: Shape;
}

const shapeOf = new Map(shapes.map((shape) => [shape.name, shape]));

/** Every message, by name. */
export const known: ReadonlyMap<string, Known> = new Map(
  messages.map((codec) => [codec.name, {
    ...codec,
    encodeInto: (...rest) => encodeInto(codec, ...rest),
    shape: shapeOf.get(codec.name)!,
  }]),
);

/** The versions of a message, ascending. */
export function versionsOf({ minVersion, maxVersion }: MessageCodec): number[] {
  return Array.from({ length: maxVersion - minVersion + 1 }, (_, i) => minVersion + i);
}
