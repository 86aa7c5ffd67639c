// Unusual gzip blocks and how kafka-clients 4.4.0 on Java 25 reads them.

import { crc32 } from "../../../../codec/protocol/records/crc32.ts";
import { concat } from "../../../support/bytes.ts";
import { Bits, HEADER, member, stored, trailer } from "./deflate_builder.ts";

/** A description, the block, and the text that Kafka reads, or `null` if it rejects the block. */
export type DecompressionCase = readonly [name: string, block: Uint8Array, kafka: string | null];

/** Builds the cases. Runtimes differ in what may follow the first member, so there is only one. */
export function createGzipCases(text: string): DecompressionCase[] {
  const a = storeGzip(new TextEncoder().encode(text));
  const b = storeGzip(new TextEncoder().encode("b"));
  const data = b.slice(HEADER.length);
  return [
    ["one member", a, text],
    ["a wrong checksum", changed(a, -8), null],
    ["a wrong size", changed(a, -4), null],
    ...[0, 2 ** 31, 2 ** 32 - 1].map((size): DecompressionCase => [
      `size ${size}`,
      concat(a.subarray(0, -4), trailer(0, size).slice(4)),
      null,
    ]),
    ["no end", a.subarray(0, -1), null],
    ["another method", concat([0x1f, 0x8b, 7], a.subarray(3)), null],
    ["no magic number", changed(a, 1), null],
    ["the text flag", concat(header(1), data), "b"],
    [
      "extra field, name, comment",
      concat(header(28), [3, 0, 9, 9, 9], [65, 0, 66, 67, 0], data),
      "b",
    ],
    ["a name without end", concat(header(8), [65, 66]), null],
    ["an extra field beyond the block", concat(header(4), [255, 255], data), null],
    ["a checksum of the header", concat(checked(header(2)), data), "b"],
    ["a wrong checksum of the header", concat(header(2), [0, 0], data), null],
    ["half a checksum of the header", concat(header(2), [0]), null],
  ];
}

function storeGzip(plain: Uint8Array): Uint8Array {
  return member(stored(new Bits(), 1, plain).bytes(), plain);
}

function header(flags: number): number[] {
  return HEADER.map((byte, i) => i === 3 ? flags : byte);
}

function checked(bytes: number[]): number[] {
  return [...bytes, ...trailer(crc32(Uint8Array.from(bytes)), 0).slice(0, 2)];
}

function changed(block: Uint8Array, at: number): Uint8Array {
  const copy = block.slice();
  copy.set([copy.at(at)! ^ 1], at < 0 ? copy.length + at : at);
  return copy;
}
