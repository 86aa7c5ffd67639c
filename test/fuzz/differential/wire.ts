// Helpers for inspecting and editing bodies.

import type { StructShape } from "../../../codec/protocol/json/mod.ts";
import type { TaggedField } from "../../../codec/protocol/wire/mod.ts";
import { splice } from "../hostile/mutations.ts";
import type { Plan } from "../../support/plan.ts";
import type { Message } from "../../support/same.ts";
import { ScanError, Scanner, type Site } from "../../support/scan.ts";
import { varint, varintAt } from "../../support/varint.ts";

/** Returns a copy in which the varint at `offset` is replaced. */
export function withVarint(bytes: Uint8Array, offset: number, value: number): Uint8Array {
  return splice(bytes, offset, varintAt(bytes, offset).end - offset, varint(value));
}

/** Returns the end of the tagged field at `offset`, according to its declared size. */
export function findTagEnd(bytes: Uint8Array, offset: number): number {
  const size = varintAt(bytes, varintAt(bytes, offset).end);
  return size.end + size.value;
}

/** Returns the sites of a body up to its first error, ignoring invalid UTF-8. */
export function findSites(plan: Plan, bytes: Uint8Array): readonly Site[] {
  const scanner = new Scanner(bytes, true);
  try {
    scanner.struct(plan, "");
  } catch (error) {
    if (!(error instanceof ScanError)) throw error;
    if (error.reason === "invalid-utf8") {
      return findSites(plan, Uint8Array.from(bytes).fill(0, error.offset, scanner.position));
    }
  }
  return scanner.sites;
}

/** The unknown tags of one struct, in wire order. */
export interface UnknownTags {
  readonly struct: StructShape;
  readonly tags: readonly number[];
}

/** Returns the unknown tags of a message and of every struct in it. */
export function findUnknownTags(struct: StructShape, message: Message): UnknownTags[] {
  const kept = (message["unknownTaggedFields"] ?? []) as readonly TaggedField[];
  const below = struct.fields.filter((f) => f.struct).flatMap((f) =>
    ([message[f.name] ?? []].flat() as Message[]).flatMap((x) => findUnknownTags(f.struct!, x))
  );
  return [{ struct, tags: kept.map(({ tag }) => tag) }, ...below];
}
