import { readFile } from "node:fs/promises";

/** Reads a file by its path from the repository root. */
export async function readRepoFile(path: string): Promise<Uint8Array<ArrayBuffer>> {
  return new Uint8Array(await readFile(path));
}
