import { findShape, messages } from "../../../codec/protocol/catalog/mod.ts";
import type { Shape } from "../../../codec/protocol/json/mod.ts";
import type { MessageCodec } from "../../../mod.ts";

/** A message's codec together with its JSON shape. */
export interface Known extends MessageCodec {
  readonly shape: Shape;
}

/** All messages by name. */
export const known: ReadonlyMap<string, Known> = new Map(
  messages.map((codec) => [codec.name, { ...codec, shape: findShape(codec.name)! }]),
);

/** Lists the versions of a message in ascending order. */
export function listVersions({ minVersion, maxVersion }: MessageCodec): number[] {
  return Array.from({ length: maxVersion - minVersion + 1 }, (_, i) => minVersion + i);
}
