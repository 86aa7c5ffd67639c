// One case: verdict, value and the bytes written again, held against Kafka's answer.

import { formatJson, type Shape } from "../../../codec/protocol/json/mod.ts";
import { findShape } from "../../../codec/protocol/catalog/shapes.ts";
import { DecodeError, EncodeError, type InvalidText } from "../../../codec/protocol/wire/mod.ts";
import { toHex } from "../../support/hex.ts";
import { findTag, type MessageVersion } from "../../support/plan.ts";
import { type Message, sameBytes } from "../../support/same.ts";
import { isUtf8, scan } from "../../support/scan.ts";
import type { Accepted, Answer } from "./kafka.ts";
import { decoded, LENIENT, type Reading, readMended } from "./normalize.ts";
import { hasPod, podSites, shapeWithoutPod } from "./pod.ts";
import { type Row, ROWS, Unexplained } from "./differences.ts";
import { endOfTag, type Unknowns, unknownsOf } from "./wire.ts";

/** Who read the bytes, and the rows that explain what differs; none where nothing does. */
export interface Outcome {
  readonly verdict: "both accept" | "both refuse" | "only Kafka accepts" | "only Kafka refuses";
  readonly rows: readonly Row[];
}

/** Throws {@linkcode Unexplained} for a difference that no row explains. */
export function compare(place: MessageVersion, bytes: Uint8Array, kafka: Answer): Outcome {
  const ours = decoded(place, bytes);
  if (ours instanceof DecodeError) {
    if (!kafka.accepted) return { verdict: "both refuse", rows: [] };
    return { verdict: "only Kafka accepts", rows: refusalRows(place, bytes, ours, kafka) };
  }
  if (!kafka.accepted) {
    return { verdict: "only Kafka refuses", rows: [earlyTag(place, ours, kafka.error)] };
  }
  if (kafka.consumed !== bytes.length) throw new Unexplained(`Kafka ends at ${kafka.consumed}`);
  const reading = { message: ours, bytes, rows: [] };
  return { verdict: "both accept", rows: contentRows(place, reading, kafka) };
}

function shapeOf({ codec }: MessageVersion): Shape {
  return findShape(codec.name)!;
}

/** Kafka names a tag; the library must have kept it in a struct that has it in later versions. */
function earlyTag(place: MessageVersion, message: Message, error: string): Row {
  const tag = Number(/: Tag (\d+) is not valid for version/.exec(error)?.[1]);
  const isEarly = ({ struct, tags }: Unknowns) =>
    tags.includes(tag) &&
    struct.fields.filter((f) => f.tagged).some((f, i) =>
      findTag(place.codec.name, f.name, i) === tag && place.version < f.tagged![0]
    );
  if (unknownsOf(shapeOf(place), message).some(isEarly)) return ROWS.earlyTag;
  throw new Unexplained(`only Kafka refuses it: ${error}`);
}

/** The library reads what Kafka has consumed, mended, and must then agree with it. */
function refusalRows(
  place: MessageVersion,
  bytes: Uint8Array,
  error: DecodeError,
  kafka: Accepted,
): Row[] {
  const mended = readMended(place, bytes.subarray(0, kafka.consumed));
  const rows = [...mended.rows, ...textRows(mended.message), ...limitRows(place, mended.message)];
  if (kafka.consumed < bytes.length) rows.push(ROWS.trailing);
  if (rows.length === 0) throw new Unexplained(`refused for no reason: ${error.message}`);
  return [...rows, ...contentRows(place, { ...mended, rows }, kafka)];
}

function textRows(message: Message): Row[] {
  return ((message["invalidText"] ?? []) as InvalidText[]).map(({ path, data }) => {
    if (isUtf8(data, 0, data.length)) throw new Unexplained(`${toHex(data)} is UTF-8`);
    if (path.at(-1) === "pod") return ROWS.pod;
    const isSurrogate = (byte: number, i: number) => byte === 0xed && data[i + 1]! >> 5 === 0b101;
    return data.some(isSurrogate) ? ROWS.surrogate : ROWS.utf8;
  });
}

function limitRows(place: MessageVersion, message: Message): Row[] {
  const isOver = unknownsOf(shapeOf(place), message).some(({ tags }) => tags.length > 1024);
  return isOver ? [ROWS.limit] : [];
}

function contentRows(place: MessageVersion, reading: Reading, kafka: Accepted): Row[] {
  return [...valueRows(place, reading, kafka.json), ...writtenRows(place, reading, kafka.written)];
}

function valueRows(place: MessageVersion, { message, rows }: Reading, theirs: string): Row[] {
  const ours = formatJson(shapeOf(place), message, place.version);
  if (sameJson(ours, theirs, rows)) return [];
  const without = formatJson(shapeWithoutPod(shapeOf(place)), message, place.version);
  if (hasPod(place) && sameJson(without, theirs, rows)) return [ROWS.pod];
  throw new Unexplained(`the value is ${ours}, for Kafka ${theirs}`);
}

function sameJson(ours: string, theirs: string, rows: readonly Row[]): boolean {
  if (ours === theirs) return true;
  const plain = (json: string) =>
    shortestDoubles(rows.includes(ROWS.surrogate) ? squeezed(json) : json);
  return plain(ours) === plain(theirs);
}

/** A surrogate is one U+FFFD to Kafka and three to the library: every run of them becomes one. */
function squeezed<T>(x: T): T {
  if (typeof x === "string") return x.replace(/\ufffd+/g, "\ufffd") as T;
  if (typeof x !== "object" || x === null || x instanceof Uint8Array) return x;
  if (Array.isArray(x)) return x.map(squeezed) as T;
  return Object.fromEntries(Object.entries(x).map(([key, value]) => [key, squeezed(value)])) as T;
}

/** Before version 19 Java prints some doubles with more digits than they need; the number is the same. */
function shortestDoubles(json: string): string {
  return json.replace(
    /"(?:[^"\\]|\\.)*"|\d+\.\d+(?:E-?\d+)?/g,
    (token) => token.startsWith('"') ? token : Number(token).toExponential(),
  );
}

function writtenRows(place: MessageVersion, reading: Reading, theirs: Uint8Array | string): Row[] {
  // The mended pod has another number, so that the bytes cannot be the same.
  if (reading.rows.includes(ROWS.pod)) return [];
  const ours = encoded(place, reading.message);
  if (typeof ours === "string") {
    if (typeof theirs === "string") return [];
    throw new Unexplained(`only Kafka writes it again: ${ours}`);
  }
  if (typeof theirs === "string") return [unwritten(place, reading, theirs)];
  return sameBytes(ours, theirs) ? [] : [otherBytes(place, reading, ours, theirs)];
}

/** The bytes, or the text of the `EncodeError`. */
function encoded({ codec, version }: MessageVersion, message: Message): Uint8Array | string {
  try {
    return codec.encode(message, version);
  } catch (error) {
    if (error instanceof EncodeError) return error.message;
    throw error;
  }
}

/** Kafka does not sort unknown tags, of which a pod is one. */
function unwritten(place: MessageVersion, { message, bytes }: Reading, error: string): Row {
  const [, tag, before] = (/tag (\d+) comes after tag (\d+)/.exec(error) ?? []).map(Number);
  const descends = ({ tags }: Unknowns) => tags.some((x, i) => x === tag && tags[i - 1] === before);
  if (tag! < before!) {
    if (unknownsOf(shapeOf(place), message).some(descends)) return ROWS.descending;
    if (podSites(place, bytes).some((site) => (bytes[site.offset]! & 127) === tag)) return ROWS.pod;
  }
  throw new Unexplained(`only Kafka does not write it again: ${error}`);
}

/** Kafka's bytes must hold the form that it keeps, and say the same as those of the library. */
function otherBytes(
  place: MessageVersion,
  reading: Reading,
  ours: Uint8Array,
  theirs: Uint8Array,
): Row {
  const message = decoded(place, theirs, LENIENT);
  const hasSurrogate = reading.rows.includes(ROWS.surrogate);
  const again = (x: Message) => place.codec.encode(hasSurrogate ? squeezed(x) : x, place.version);
  if (!(message instanceof DecodeError) && sameBytes(again(message), again(reading.message))) {
    if (hasSurrogate) return ROWS.surrogate;
    if (scan(place.plan, theirs).forms.has("NaN payload")) return ROWS.nan;
    if (differsInPod(place, ours, theirs)) return ROWS.pod;
  }
  throw new Unexplained(`written as ${toHex(ours)}, by Kafka as ${toHex(theirs)}`);
}

/** Kafka writes a pod as it came: also a null, also with a length of too many bytes. */
function differsInPod(place: MessageVersion, ours: Uint8Array, theirs: Uint8Array): boolean {
  const pods = (bytes: Uint8Array) =>
    podSites(place, bytes).map(({ offset }) => bytes.subarray(offset, endOfTag(bytes, offset)));
  return pods(ours).map(toHex).join() !== pods(theirs).map(toHex).join();
}
