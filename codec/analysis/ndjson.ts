import { isBytes } from "../protocol/wire/mod.ts";
import { formatBase64 } from "../protocol/wire/base64.ts";
import type { CaptureEvent } from "../capture/event.ts";
import type { CaptureTime } from "../capture/packet.ts";
import { printable } from "./text/strings.ts";

/**
 * The event as one line of JSON, without the newline: its members in their order, the undefined ones left out.
 *
 * `time` is text, seconds since 1970 with nine decimals; null for a record without one. An int64 is a number if a
 * double holds it, else text, as are NaN and the infinities. Bytes are base64. An unknown tagged field is
 * `{tag, data, text}`, `text` only where its bytes look like ASCII. An error is its facts and its sentence.
 * What would move a terminal is written as `\uXXXX`.
 *
 * Measured with Node 20 on one core: 220 MB of output a second, for Metadata responses of 330 to 2,600 bytes.
 *
 * @example
 * ```ts
 * import { formatEventAsJson } from "kafka-wire/analysis";
 * const line = formatEventAsJson({ kind: "warning", id: 1, code: "a", text: "b", count: 1 });
 * if (line !== '{"kind":"warning","id":1,"code":"a","text":"b","count":1}') throw new Error("Cannot match");
 * ```
 */
export function formatEventAsJson(event: CaptureEvent): string {
  return struct(event);
}

function struct(x: object): string {
  let out = "";
  for (const key in x) { // Object.keys would allocate; these objects are plain
    const member = (x as Readonly<Record<string, unknown>>)[key];
    if (member !== undefined) out += `${out === "" ? "" : ","}"${key}":${valueOf(key, member)}`;
  }
  return `{${out}}`;
}

/** The few members that are not written as their type says. No field of a message is called `time`. */
function valueOf(key: string, x: unknown): string {
  switch (key) {
    case "time":
      return time(x as CaptureTime | bigint);
    case "unknownTaggedFields":
      return list(x as readonly unknown[], tag);
    case "topicNames": // of the event; a message has a list of that name
      return Array.isArray(x) ? value(x) : names(x as Readonly<Record<string, string>>);
    default:
      return value(x);
  }
}

function value(x: unknown): string {
  switch (typeof x) {
    case "string":
      return quote(x);
    case "number":
      return Number.isFinite(x) ? `${x}` : `"${x}"`;
    case "bigint":
      return int64(x);
    case "object":
      return object(x);
    default:
      return x === true ? "true" : x === false ? "false" : "null";
  }
}

function object(x: object | null): string {
  if (x === null) return "null";
  if (Array.isArray(x)) return list(x, value);
  if (isBytes(x)) return `"${formatBase64(x)}"`;
  return x instanceof Error ? error(x) : struct(x);
}

function list(x: readonly unknown[], element: (x: unknown) => string): string {
  let out = "";
  for (let i = 0; i < x.length; i++) out += i === 0 ? element(x[i]) : `,${element(x[i])}`;
  return `[${out}]`;
}

/** JSON's own escapes, then those for a terminal, which mean the same to whoever reads JSON. */
function quote(x: string): string {
  return /^[ !#-[\]-~]*$/.test(x) ? `"${x}"` : printable(JSON.stringify(x));
}

function int64(x: bigint): string {
  const exact = x >= Number.MIN_SAFE_INTEGER && x <= Number.MAX_SAFE_INTEGER;
  return exact ? `${x}` : `"${x}"`;
}

function error(x: Error): string {
  return struct({ ...x, name: undefined, message: x.message });
}

/** The keys are from the wire, unlike all others. */
function names(x: Readonly<Record<string, string>>): string {
  return `{${Object.entries(x).map(([id, name]) => `${quote(id)}:${quote(name)}`).join(",")}}`;
}

/** Of a packet, or of a record: milliseconds, −1 if there is none. */
function time(x: CaptureTime | bigint): string {
  if (typeof x === "object") return `"${decimal(BigInt(x.seconds), x.nanoseconds)}"`;
  if (x === -1n) return "null";
  const ms = (x % 1000n + 1000n) % 1000n;
  return `"${decimal((x - ms) / 1000n, Number(ms) * 1_000_000)}"`;
}

/** Before 1970 the seconds are negative; the nanoseconds count upwards all the same. */
function decimal(seconds: bigint, nanoseconds: number): string {
  if (seconds < 0n && nanoseconds > 0) return `-${decimal(-1n - seconds, 1e9 - nanoseconds)}`;
  return `${seconds}.${`${nanoseconds}`.padStart(9, "0")}`;
}

function tag(x: unknown): string {
  const { data } = x as { readonly data: unknown };
  return struct({ ...x as object, text: isBytes(data) ? guess(data) : undefined });
}

const GUESSED = 256; // bytes of a field that are looked at
const DOT = 46;

/** Its ASCII, with a dot for any other byte; nothing unless most bytes are ASCII. */
function guess(bytes: Uint8Array): string | undefined {
  const start = bytes.subarray(0, GUESSED);
  const codes = Array.from(start, (code) => code < 32 || code > 126 ? DOT : code);
  const others = codes.filter((code, i) => code !== start[i]).length;
  return others * 2 < codes.length ? String.fromCharCode.apply(null, codes) : undefined;
}
