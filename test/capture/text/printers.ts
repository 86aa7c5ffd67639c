// Writes bytes in each supported text format, independently of the parsers.

import { toHex } from "../../support/hex.ts";

export type Printer = (bytes: Uint8Array) => string;

/** The formats with offsets. */
export const dumpFormats: Readonly<Record<string, Printer>> = {
  "xxd": (bytes) => xxd(bytes, 16, 2),
  "xxd -g1 -c8": (bytes) => xxd(bytes, 8, 1),
  "xxd -g4 -c20": (bytes) => xxd(bytes, 20, 4),
  "hexdump -C": (bytes) =>
    collapseRepeats(bytes, (offset, row) => `${hex(offset, 8)}  ${halves(row)}  |${ascii(row)}|`) +
    `${hex(bytes.length, 8)}\n`,
  "od -A x -t x1z": (bytes) =>
    collapseRepeats(
      bytes,
      (offset, row) => `${hex(offset, 6)} ${pairs(row).padEnd(47)}  >${ascii(row)}<`,
    ) +
    `${hex(bytes.length, 6)}\n`,
  "od -A x -t x1": (bytes) => od(bytes, 16).replace(/^0/gm, ""),
  "od -t x1": (bytes) => od(bytes, 8),
  "od -A d -t x1": (bytes) => od(bytes, 10),
  "Wireshark": (bytes) =>
    rows(bytes, 16).map((row, i) =>
      `${hex(16 * i, 4)}   ${pairs(row).padEnd(47)}   ${ascii(row)}\n`
    )
      .join(""),
  "bars": (bytes) =>
    rows(bytes, 16).map((row, i) =>
      `${hex(16 * i, 4)} | ${pairs(row).padEnd(47)} | ${ascii(row)}\n`
    )
      .join(""),
};

/** The formats without offsets. */
export const plainFormats: Readonly<Record<string, Printer>> = {
  "digits": toHex,
  "upper case": (bytes) => toHex(bytes).toUpperCase(),
  "pairs": pairs,
  "xxd -p": (bytes) => rows(bytes, 30).map((row) => `${toHex(row)}\n`).join(""),
  "colons": (bytes) => `${pairs(bytes).replaceAll(" ", ":")}:`,
  "dashes": (bytes) => pairs(bytes).replaceAll(" ", "-"),
  "0x": (bytes) => list(bytes, (byte) => `0x${hex(byte, 2)}`, " "),
  "comments": (bytes) => rows(bytes, 5).map((row) => `${pairs(row)}  # ${ascii(row)}\n`).join(""),
};

/** The formats that show both directions of a connection. */
export const followFormats: Readonly<Record<string, (segments: readonly SentSegment[]) => string>> =
  {
    "raw": (segments) =>
      addFollowHeader(
        "raw",
        segments.map(({ side, bytes }) => `${"\t".repeat(side)}${toHex(bytes)}\n`),
      ),
    "hex": (segments) => {
      const offsets = [0, 0];
      return addFollowHeader(
        "hex",
        segments.map(({ side, bytes }) => {
          const text = rows(bytes, 16).map((row, i) =>
            `${"\t".repeat(side)}${hex(offsets[side]! + 16 * i, 8)}  ${halves(row)}  ${
              ascii(row)
            }\n`
          );
          offsets[side]! += bytes.length;
          return text.join("");
        }),
      );
    },
  };

export interface SentSegment {
  readonly side: 0 | 1;
  readonly bytes: Uint8Array;
}

function xxd(bytes: Uint8Array, width: number, group: number): string {
  const size = width * 2 + Math.ceil(width / group) - 1;
  return rows(bytes, width).map((row, i) => {
    const groups = rows(row, group).map(toHex).join(" ").padEnd(size);
    return `${hex(width * i, 8)}: ${groups}  ${ascii(row)}\n`;
  }).join("");
}

function od(bytes: Uint8Array, base: number): string {
  const offset = (n: number) => n.toString(base).padStart(7, "0");
  return collapseRepeats(bytes, (at, row) => `${offset(at)} ${pairs(row)}`) +
    `${offset(bytes.length)}\n`;
}

/** Writes lines of 16 bytes, and replaces repeated lines with "*". */
function collapseRepeats(
  bytes: Uint8Array,
  line: (offset: number, row: Uint8Array) => string,
): string {
  let text = "";
  let before = "";
  rows(bytes, 16).forEach((row, i) => {
    const same = row.length === 16 && toHex(row) === before;
    if (!same) text += `${line(16 * i, row)}\n`;
    else if (!text.endsWith("*\n")) text += "*\n";
    before = toHex(row);
  });
  return text;
}

function addFollowHeader(mode: string, lines: readonly string[]): string {
  const rule = "=".repeat(67);
  return `\n${rule}\nFollow: tcp,${mode}\nFilter: tcp.stream eq 0\nNode 0: a:1\nNode 1: b:2\n${
    lines.join("")
  }${rule}\n`;
}

function rows(bytes: Uint8Array, width: number): readonly Uint8Array[] {
  const all: Uint8Array[] = [];
  for (let i = 0; i < bytes.length; i += width) all.push(bytes.subarray(i, i + width));
  return all;
}

function halves(row: Uint8Array): string {
  return `${pairs(row.subarray(0, 8)).padEnd(23)}  ${pairs(row.subarray(8)).padEnd(23)}`;
}

function pairs(bytes: Uint8Array): string {
  return list(bytes, (byte) => hex(byte, 2), " ");
}

function list(bytes: Iterable<number>, text: (byte: number) => string, between = ", "): string {
  return Array.from(bytes, text).join(between);
}

function hex(n: number, digits: number): string {
  return n.toString(16).padStart(digits, "0");
}

function ascii(bytes: Uint8Array): string {
  return list(bytes, (byte) => byte > 31 && byte < 127 ? String.fromCharCode(byte) : ".", "");
}
