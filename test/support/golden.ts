// Loads the golden vectors in test/fixtures/golden on Node, on Deno and in browsers.

import { fromHex } from "./hex.ts";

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
  const file = await readBytes(new URL(`../fixtures/golden/${name}.jsonl.gz`, here));
  const text = await new Response(isGzip(file) ? gunzip(file) : file).text();
  return text.trimEnd().split("\n");
}

// A variable, since Vite rewrites `new URL(template, import.meta.url)` into a glob of imports.
const here = import.meta.url;

/**
 * A web server may set Content-Encoding, in which case `fetch` has already decompressed the file.
 */
function isGzip(file: Uint8Array): boolean {
  return file[0] === 0x1f && file[1] === 0x8b;
}

function gunzip(file: Uint8Array<ArrayBuffer>): ReadableStream {
  return new Blob([file]).stream().pipeThrough(new DecompressionStream("gzip"));
}

async function readBytes(url: URL): Promise<Uint8Array<ArrayBuffer>> {
  if (url.protocol !== "file:") return new Uint8Array(await (await fetch(url)).arrayBuffer());
  const { readFile } = await import("node:fs/promises");
  return new Uint8Array(await readFile(url));
}
