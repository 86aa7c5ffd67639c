// Generates corrupt bodies. A "site" is the position of a length, count, tag or size in a body.

import type { MessageVersion } from "../../support/plan.ts";
import { hashSeed, Random } from "../../support/random.ts";
import { scan, type Site } from "../../support/scan.ts";
import { createFullMessage, createRandomMessage } from "../../support/values.ts";
import { varint } from "../../support/varint.ts";

/** Encodes a message with every field set. */
export function createFullBody({ codec, plan, version }: MessageVersion): Uint8Array {
  return codec.encode(createFullMessage(plan), version);
}

/** Yields the full body truncated at each site, followed by a boundary value and 0 to 8 bytes. */
export function* generateBoundaryBodies(target: MessageVersion): Iterable<Uint8Array> {
  const full = createFullBody(target);
  for (const site of scan(target.plan, full, true).sites) {
    for (let padding = 0; padding <= 8; padding++) {
      const maxCount = Math.floor(padding / site.min);
      const values = new Set([
        ...[-(2 ** 31), -2, -1, 0, 1, 127, 128, padding, padding + 1, maxCount, maxCount + 1],
        ...[2 ** 31 - 1, 2 ** 32 - 1],
      ]);
      for (const encoded of [...values].flatMap((value) => encodeAtSite(site, value))) {
        for (const fill of padding === 0 ? [0] : [0x00, 0x01, 0xff]) {
          const bytes = new Uint8Array(site.offset + encoded.length + padding).fill(fill);
          bytes.set(full.subarray(0, site.offset));
          bytes.set(encoded, site.offset);
          yield bytes;
        }
      }
    }
  }
}

/** Returns the encodings of a number at a site. For a varint of 1, two of them are overlong. */
export function encodeAtSite({ kind, compact }: Site, n: number): number[][] {
  if (!compact) {
    const shifts = kind === "string" ? [8, 0] : [24, 16, 8, 0];
    return [shifts.map((shift) => n >> shift & 255)];
  }
  const isLength = kind === "array" || kind === "string" || kind === "bytes";
  const x = (isLength ? n + 1 : n) >>> 0;
  return n === 1 ? [varint(x), [x | 0x80, 0], [x | 0x80, 0x80, 0x80, 0x80, 0x10]] : [varint(x)];
}

/** Returns a random body with one or two mutations. The result depends only on the arguments. */
export function createMutant(target: MessageVersion, index: number): Uint8Array {
  const random = new Random(hashSeed(`mutant ${target.name} ${index}`));
  const bytes = target.codec.encode(createRandomMessage(target, index), target.version);
  const { sites } = scan(target.plan, bytes, true);
  const mutant = sites.length > 0 && random.chance(70)
    ? mutateSite(bytes, random.one(sites), random)
    : mutateBytes(bytes, random);
  return random.chance(20) ? mutateBytes(mutant, random) : mutant;
}

/** Replaces the number at a site with a boundary value or a random one. */
function mutateSite(bytes: Uint8Array, site: Site, random: Random): Uint8Array {
  const { offset, length } = site;
  const rest = bytes.length - offset - length;
  const number = random.one([
    ...[-2, -1, 0, 1, 2, 3, 127, 128, 2 ** 31 - 1, 2 ** 31, 2 ** 32 - 1, -(2 ** 31)],
    ...[rest, rest + 1, Math.floor(rest / site.min), Math.floor(rest / site.min) + 1],
    random.below(300),
    random.uint32(),
  ]);
  return splice(bytes, offset, length, random.one(encodeAtSite(site, number)));
}

/** Deletes, duplicates or replaces up to five bytes at a random offset. */
function mutateBytes(bytes: Uint8Array, random: Random): Uint8Array {
  const offset = random.below(bytes.length + 1);
  const length = Math.min(random.below(6), bytes.length - offset);
  const part = [...bytes.subarray(offset, offset + length)];
  const replacements = [[], [...part, ...part], [...random.bytes(length)], [0], [0xff], [0x80]];
  return splice(bytes, offset, length, random.one(replacements));
}

/** Returns a copy of `bytes` in which `length` bytes at `offset` are replaced. */
export function splice(
  bytes: Uint8Array,
  offset: number,
  length: number,
  replacement: readonly number[],
): Uint8Array {
  const result = new Uint8Array(bytes.length - length + replacement.length);
  result.set(bytes.subarray(0, offset));
  result.set(replacement, offset);
  result.set(bytes.subarray(offset + length), offset + replacement.length);
  return result;
}
