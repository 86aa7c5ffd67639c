// Keeps the results of a full run on disk, so that a failure loses only the cases in progress.

import { mkdirSync, readFileSync, renameSync, writeFileSync } from "node:fs";
import { dirname } from "node:path";
import type { Row } from "./measure.ts";

export interface Results {
  /** The rows of each case that has finished, by the name of the case. */
  readonly cases: Readonly<Record<string, readonly Row[]>>;
  /** The versions and the machine. It is missing until all cases have finished. */
  readonly environment?: string;
}

export function readResults(path: string): Results {
  return JSON.parse(readFileSync(path, "utf8"));
}

/** Replaces the file in one step, so that a full disk does not destroy the earlier results. */
export function writeResults(path: string, results: Results): void {
  mkdirSync(dirname(path), { recursive: true });
  writeFileSync(`${path}.new`, JSON.stringify(results));
  renameSync(`${path}.new`, path);
}
