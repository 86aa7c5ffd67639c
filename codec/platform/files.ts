import { findBuiltin } from "./builtins.ts";

interface FileSystem {
  openSync(path: string | URL, flags: "r"): number;
  readSync(file: number, into: Uint8Array, offset: number, length: number, at: null): number;
  closeSync(file: number): void;
}

/** Reads a file or a pipe to its end, but no further than `maxBytes`. Throws if it cannot. */
export function readFileStart(path: string | URL, maxBytes: number): Uint8Array {
  const fs = findBuiltin<FileSystem>("node:fs");
  if (!fs) throw new Error("this runtime has no files");
  const bytes = new Uint8Array(maxBytes);
  const file = fs.openSync(path, "r");
  try {
    let length = 0;
    for (let count = 1; count > 0 && length < maxBytes; length += count) {
      count = fs.readSync(file, bytes, length, maxBytes - length, null);
    }
    return bytes.subarray(0, length);
  } finally {
    fs.closeSync(file);
  }
}

/** Returns the encoding of a text file: UTF-8, unless it has a byte order mark of UTF-16. */
export function findEncoding(bytes: Uint8Array): "utf-8" | "utf-16le" | "utf-16be" {
  if (bytes[0] === 0xff && bytes[1] === 0xfe) return "utf-16le";
  return bytes[0] === 0xfe && bytes[1] === 0xff ? "utf-16be" : "utf-8";
}
