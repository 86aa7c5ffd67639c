// Reads test/fixtures/golden/NAME.jsonl.gz on Node, on Deno and in a page.

import { fromHex } from "./hex.ts";

/** A body that Kafka wrote, and the text its JSON converter gave for it. */
export interface BodyLine {
  readonly message: string;
  readonly version: number;
  readonly body: Uint8Array;
  readonly json: string;
}

/** A whole frame, and the text for its header and its body. */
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

/** A value of the metadata log, its record frame included. */
export interface RecordLine {
  readonly record: string;
  readonly version: number;
  readonly value: Uint8Array;
  readonly json: string;
}

/** The lines of a file of bodies, in order. */
export async function goldenBodies(name: string): Promise<BodyLine[]> {
  return (await goldenLines(name)).map((line) => {
    const [facts, json] = cut(line, "json");
    const { message, version, hex } = JSON.parse(facts);
    return { message, version, body: fromHex(hex), json };
  });
}

/** The lines of a file of frames, in order. */
export async function goldenFrames(name: string): Promise<FrameLine[]> {
  return (await goldenLines(name)).map((line) => {
    const [rest, body] = cut(line, "body");
    const [facts, header] = cut(rest, "header");
    const { hex, ...numbers } = JSON.parse(facts);
    return { ...numbers, frame: fromHex(hex), header, body };
  });
}

/** The lines of a file of metadata log values, in order. */
export async function goldenRecords(name: string): Promise<RecordLine[]> {
  return (await goldenLines(name)).map((line) => {
    const [facts, json] = cut(line, "json");
    const { record, version, hex } = JSON.parse(facts);
    return { record, version, value: fromHex(hex), json };
  });
}

/**
 * The line without its last member, and the text of that: a value that JSON.parse must not see, for it rounds
 * int64. No quote in a string stands alone, so the first match is the member.
 */
function cut(line: string, last: string): [rest: string, text: string] {
  const at = line.indexOf(`,"${last}":`);
  return [`${line.slice(0, at)}}`, line.slice(at + last.length + 4, -1)];
}

/** The lines of any file, as text. */
export async function goldenLines(name: string): Promise<string[]> {
  const file = await readBytes(new URL(`../fixtures/golden/${name}.jsonl.gz`, here));
  const text = await new Response(isGzip(file) ? gunzip(file) : file).text();
  return text.trimEnd().split("\n");
}

// A variable, since Vite rewrites `new URL(template, import.meta.url)` into a glob of imports.
const here = import.meta.url;

/** False where the server of a page has announced the compression, so that `fetch` undid it. */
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
