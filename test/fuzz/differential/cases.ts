// The bytes that both sides are given. Every case has a seed of its own.

import { formsOf } from "../hostile/inputs.ts";
import { mutantOf, spliced } from "../hostile/mutations.ts";
import type { MessageVersion } from "../../support/plan.ts";
import type { Site } from "../../support/scan.ts";
import { createFullMessage, createRandomMessage } from "../../support/values.ts";
import { varint, varintAt } from "../../support/varint.ts";
import { endOfTag, sitesOf, withVarint } from "./wire.ts";

/** So many random messages of a version, three times as many damaged ones, and a few made on purpose. */
export function casesOf(place: MessageVersion, values: number): Uint8Array[] {
  const { codec, version } = place;
  return [
    ...Array.from(
      { length: values },
      (_, i) => codec.encode(createRandomMessage(place, i), version),
    ),
    ...Array.from({ length: 3 * values }, (_, i) => mutantOf(place, i)),
    ...madeCases(place),
  ];
}

/** Forms that take more than one change, or five right bytes, and that chance does not find. */
function madeCases(place: MessageVersion): Uint8Array[] {
  const { codec, version, plan } = place;
  const bytes = codec.encode(createFullMessage(plan), version);
  const sites = sitesOf(plan, bytes);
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
  const first = [...bytes.subarray(end, endOfTag(bytes, end))];
  return withVarint(spliced(bytes, end, 0, first), countAt, value + 1);
}

/** One more than reliability.md 4.4 allows, after the tags that are there. */
function withTooManyTags(bytes: Uint8Array, countAt: number): Uint8Array {
  const { value, end } = varintAt(bytes, countAt);
  let last = end;
  for (let i = 0; i < value; i++) last = endOfTag(bytes, last);
  const added = Array.from({ length: 1024 }, (_, i) => [...varint(100 + i), 0]).flat();
  return withVarint(spliced(bytes, last, 0, added), countAt, value + 1024);
}

/** A tagged field that holds nothing but the varint 2³¹. */
function withMarker(bytes: Uint8Array, sizeAt: number): Uint8Array {
  const { value, end } = varintAt(bytes, sizeAt);
  return spliced(bytes, sizeAt, end - sizeAt + value, [5, ...varint(2 ** 31)]);
}

/** In place of the two bytes that `createFullMessage` gives every string. */
function withSurrogate(bytes: Uint8Array, site: Site): Uint8Array {
  return spliced(bytes, site.offset, site.length + 2, [...formsOf(site, 3)[0]!, 0xed, 0xa0, 0x80]);
}
