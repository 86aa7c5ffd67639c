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
