import { gzipSync, strToU8 } from "fflate";

/**
 * Returns the size of `text` after gzip. `node:zlib` would give a result that is about 4 % smaller,
 * but differs between builds of Node.
 */
export function measureGzipped(text: string): number {
  return gzipSync(strToU8(text), { level: 9 }).length;
}
