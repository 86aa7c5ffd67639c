// Loads the golden vectors in test/fixtures/golden.

import { readdirSync } from "node:fs";
import { readFile } from "node:fs/promises";
import { gunzipSync } from "node:zlib";
import { fromHex } from "./hex.ts";

const FOLDER = "test/fixtures/golden";
const EXTENSION = ".jsonl.gz";

/** How the names of the files of bodies, of frames and of metadata log values start. */
export const GOLDEN_KINDS = ["kafka", "frames", "metadata-frames"] as const;
export type GoldenKind = typeof GOLDEN_KINDS[number];

/** A body written by Kafka, with the output of Kafka's JSON converter for it. */
export interface BodyLine {
  readonly message: string;
  readonly version: number;
  readonly body: Uint8Array;
  readonly json: string;
}

/** A frame written by Kafka, with the JSON of its header and body. */
export interface FrameLine {
  readonly api: string;
  readonly apiKey: number;
  readonly version: number;
  readonly direction: "request" | "response";
  readonly headerVersion: number;
  readonly frame: Uint8Array;
  readonly header: string;
  readonly body: string;
}

/** A metadata log value written by Kafka, including its type and version prefix. */
export interface RecordLine {
  readonly record: string;
  readonly version: number;
  readonly value: Uint8Array;
  readonly json: string;
}

/** Lists the files of one kind, such as "frames-3.9" and "frames-4.4". */
export function listGoldenFiles(kind: GoldenKind): string[] {
  return readdirSync(FOLDER).filter((file) =>
    file.startsWith(`${kind}-`) && file.endsWith(EXTENSION)
  )
    .map((file) => file.slice(0, -EXTENSION.length)).sort();
}

export function getGoldenPath(name: string): string {
  return `${FOLDER}/${name}${EXTENSION}`;
}

/** Loads the frames of all releases. */
export async function allGoldenFrames(): Promise<FrameLine[]> {
  return (await Promise.all(listGoldenFiles("frames").map(goldenFrames))).flat();
}

/** Loads a file of bodies. */
export async function goldenBodies(name: string): Promise<BodyLine[]> {
  return (await goldenLines(name)).map((line) => {
    const [fields, json] = splitLastMember(line, "json");
    const { message, version, hex } = JSON.parse(fields);
    return { message, version, body: fromHex(hex), json };
  });
}

/** Loads a file of frames. */
export async function goldenFrames(name: string): Promise<FrameLine[]> {
  return (await goldenLines(name)).map((line) => {
    const [rest, body] = splitLastMember(line, "body");
    const [fields, header] = splitLastMember(rest, "header");
    const { hex, ...numbers } = JSON.parse(fields);
    return { ...numbers, frame: fromHex(hex), header, body };
  });
}

/** Loads a file of metadata log values. */
export async function goldenRecords(name: string): Promise<RecordLine[]> {
  return (await goldenLines(name)).map((line) => {
    const [fields, json] = splitLastMember(line, "json");
    const { record, version, hex } = JSON.parse(fields);
    return { record, version, value: fromHex(hex), json };
  });
}

/**
 * Splits off the last member of a JSON line as text, because `JSON.parse` would round its int64
 * values. Quotes inside strings are escaped, so the first match is the member's key.
 */
function splitLastMember(line: string, last: string): [rest: string, text: string] {
  const at = line.indexOf(`,"${last}":`);
  return [`${line.slice(0, at)}}`, line.slice(at + last.length + 4, -1)];
}

/** Loads the lines of a golden file as text. */
export async function goldenLines(name: string): Promise<string[]> {
  const file = await readFile(getGoldenPath(name));
  return gunzipSync(file).toString().trimEnd().split("\n");
}
