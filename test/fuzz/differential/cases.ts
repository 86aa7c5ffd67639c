// Generates the bodies that both implementations decode.

import { createMutant, encodeAtSite, splice } from "../hostile/mutations.ts";
import type { MessageVersion } from "../../support/plan.ts";
import type { Site } from "../../support/scan.ts";
import { createFullMessage, createRandomMessage } from "../../support/values.ts";
import { varint, varintAt } from "../../support/varint.ts";
import { findSites, findTagEnd, withVarint } from "./wire.ts";

/** Returns `count` random bodies, three times as many mutants, and a few edge cases. */
export function createCases(target: MessageVersion, count: number): Uint8Array[] {
  const { codec, version } = target;
  return [
    ...Array.from(
      { length: count },
      (_, i) => codec.encode(createRandomMessage(target, i), version),
    ),
    ...Array.from({ length: 3 * count }, (_, i) => createMutant(target, i)),
    ...createEdgeCases(target),
  ];
}

/** Returns edge cases that random mutation is unlikely to produce. */
function createEdgeCases(target: MessageVersion): Uint8Array[] {
  const { codec, version, plan } = target;
  const bytes = codec.encode(createFullMessage(plan), version);
  const sites = findSites(plan, bytes);
  const counts = sites.filter(({ kind }) => kind === "tag count");
  return [
    ...counts.map(({ offset }) => withFirstTagTwice(bytes, offset)),
    ...counts.slice(0, 1).map(({ offset }) => withTooManyTags(bytes, offset)),
    ...sites.filter(({ kind }) => kind === "size").map(({ offset }) => withMarker(bytes, offset)),
    ...sites.filter(({ kind }) => kind === "string").map((site) => withSurrogate(bytes, site)),
  ];
}

function withFirstTagTwice(bytes: Uint8Array, countAt: number): Uint8Array {
  const { value, end } = varintAt(bytes, countAt);
  const first = [...bytes.subarray(end, findTagEnd(bytes, end))];
  return withVarint(splice(bytes, end, 0, first), countAt, value + 1);
}

/** Appends 1,024 unknown tags to the existing ones. */
function withTooManyTags(bytes: Uint8Array, countAt: number): Uint8Array {
  const { value, end } = varintAt(bytes, countAt);
  let last = end;
  for (let i = 0; i < value; i++) last = findTagEnd(bytes, last);
  const added = Array.from({ length: 1024 }, (_, i) => [...varint(100 + i), 0]).flat();
  return withVarint(splice(bytes, last, 0, added), countAt, value + 1024);
}

/** Replaces the content of a tagged field with the varint 2^31. */
function withMarker(bytes: Uint8Array, sizeAt: number): Uint8Array {
  const { value, end } = varintAt(bytes, sizeAt);
  return splice(bytes, sizeAt, end - sizeAt + value, [5, ...varint(2 ** 31)]);
}

/** Replaces a two-byte string from `createFullMessage` with an encoded surrogate. */
function withSurrogate(bytes: Uint8Array, site: Site): Uint8Array {
  return splice(bytes, site.offset, site.length + 2, [
    ...encodeAtSite(site, 3)[0]!,
    0xed,
    0xa0,
    0x80,
  ]);
}
