// Unusual gzip blocks and how kafka-clients 4.4.0 on Java 25 reads them.

import { storeGzip } from "../../../../codec/protocol/records/compression/gzip.ts";
import { crc32 } from "../../../../codec/protocol/records/crc32.ts";
import { concat } from "../../../support/capture_writer.ts";
import { HEADER, trailer } from "./deflate_builder.ts";

/** A description, the block, and the text that Kafka reads, or `null` if it rejects the block. */
export type DecompressionCase = readonly [name: string, block: Uint8Array, kafka: string | null];

/** Builds the cases. The first member contains `text` and a second one, if any, contains "b". */
export function createGzipCases(text: string): DecompressionCase[] {
  const a = storeGzip(new TextEncoder().encode(text));
  const b = storeGzip(new TextEncoder().encode("b"));
  const empty = storeGzip(new Uint8Array(0));
  const data = b.slice(HEADER.length);
  const both = `${text}b`;
  return [
    ["one member", a, text],
    ["two members", concat(a, b), both],
    ["the same member twice", concat(a, a), text + text],
    ["an empty member between", concat(a, empty, b), both],
    ["zeros at the end", concat(a, new Uint8Array(40)), text],
    ["many zeros at the end", concat(a, new Uint8Array(200_000)), text],
    ["many other bytes at the end", concat(a, new Uint8Array(200_000).fill(1)), text],
    ["one zero at the end", concat(a, [0]), text],
    ["other bytes at the end", concat(a, [1, 2, 3, 4]), text],
    ["half a header at the end", concat(a, b.subarray(0, 9)), text],
    ...[...data.keys()].map((n): DecompressionCase => [
      `a second member that ends ${n} bytes after its header`,
      concat(a, HEADER, data.subarray(0, n)),
      null,
    ]),
    ["a second member of another method", concat(a, [0x1f, 0x8b, 7], b.subarray(3)), text],
    ["a second member that is not deflated", concat(a, HEADER, new Uint8Array(20).fill(255)), null],
    ["a second member with a wrong checksum", concat(a, changed(b, -8)), null],
    ["a second member with a wrong size", concat(a, changed(b, -4)), null],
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
    ["reserved flags", concat(header(0xe0), data), "b"],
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
    ["a wrong checksum of a second header", concat(a, header(2), [0, 0], data), text],
    ["half a checksum of the header", concat(header(2), [0]), null],
  ];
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
