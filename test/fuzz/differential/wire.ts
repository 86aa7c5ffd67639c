// Looking at the bytes and the structs of a case.

import type { StructShape } from "../../../codec/protocol/json/mod.ts";
import type { TaggedField } from "../../../codec/protocol/wire/mod.ts";
import { spliced } from "../hostile/mutations.ts";
import type { Plan } from "../../support/plan.ts";
import type { Message } from "../../support/same.ts";
import { ScanError, Scanner, type Site } from "../../support/scan.ts";
import { varint, varintAt } from "../../support/varint.ts";

/** The bytes with another value in the varint at an offset. */
export function withVarint(bytes: Uint8Array, offset: number, value: number): Uint8Array {
  return spliced(bytes, offset, varintAt(bytes, offset).end - offset, varint(value));
}

/** Where the tagged field that starts at an offset ends, by its size. */
export function endOfTag(bytes: Uint8Array, offset: number): number {
  const size = varintAt(bytes, varintAt(bytes, offset).end);
  return size.end + size.value;
}

/** The sites of a body, as far as the model can read it. Ill-formed text does not stop it. */
export function sitesOf(plan: Plan, bytes: Uint8Array): readonly Site[] {
  const scanner = new Scanner(bytes, true);
  try {
    scanner.struct(plan, "");
  } catch (error) {
    if (!(error instanceof ScanError)) throw error;
    if (error.reason === "invalid-utf8") {
      return sitesOf(plan, Uint8Array.from(bytes).fill(0, error.offset, scanner.position));
    }
  }
  return scanner.sites;
}

/** The unknown tagged fields of one struct, in the order of the wire. */
export interface Unknowns {
  readonly struct: StructShape;
  readonly tags: readonly number[];
}

/** Those of a message and of every struct in it. */
export function unknownsOf(struct: StructShape, message: Message): Unknowns[] {
  const kept = (message["unknownTaggedFields"] ?? []) as readonly TaggedField[];
  const below = struct.fields.filter((f) => f.struct).flatMap((f) =>
    ([message[f.name] ?? []].flat() as Message[]).flatMap((x) => unknownsOf(f.struct!, x))
  );
  return [{ struct, tags: kept.map(({ tag }) => tag) }, ...below];
}
