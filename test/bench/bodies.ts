// One process writes the benchmark bodies to files and the others read them, so that the data
// generators cannot influence V8's object shapes in a measuring process.

import { mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { type Case, cases, findMismatch } from "./data.ts";

const DIRECTORY = "build/bench";

/** Encodes and checks every body and writes it to its file. */
export async function prepare(): Promise<number> {
  mkdirSync(DIRECTORY, { recursive: true });
  for (const benchCase of cases) {
    writeFileSync(getPath(benchCase), await verifyBody(benchCase, encodeCase(benchCase)));
  }
  return cases.length;
}

function encodeCase({ codec, message, version }: Case): Uint8Array {
  return codec.encode(message(), version);
}

/** Reads and verifies the body of a case. */
export function readBody(benchCase: Case): Promise<Uint8Array> {
  return verifyBody(benchCase, Uint8Array.from(readFileSync(getPath(benchCase))));
}

function getPath({ name }: Case): string {
  return `${DIRECTORY}/${name.replaceAll(" ", "_")}.bin`;
}

async function verifyBody(benchCase: Case, body: Uint8Array): Promise<Uint8Array> {
  const mismatch = await findMismatch(benchCase, body);
  if (mismatch) throw new Error(`Invalid benchmark data: ${mismatch}`);
  return body;
}

/** Throws if a benchmark produced the wrong bytes. */
export function assertSameBytes(found: Uint8Array, expected: Uint8Array): void {
  if (found.length === expected.length && found.every((byte, i) => byte === expected[i])) return;
  throw new Error("The benchmark's result does not match the original body");
}
