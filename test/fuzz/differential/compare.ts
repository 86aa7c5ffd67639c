// Compares the library with Kafka for one body: acceptance, decoded value and re-encoded bytes.

import { formatJson, type Shape } from "../../../codec/protocol/json/mod.ts";
import { findShape } from "../../../codec/protocol/catalog/shapes.ts";
import { DecodeError, EncodeError, type InvalidText } from "../../../codec/protocol/wire/mod.ts";
import { toHex } from "../../support/hex.ts";
import { findTag, type MessageVersion } from "../../support/plan.ts";
import { type Message, sameBytes } from "../../support/same.ts";
import { isUtf8, scan } from "../../support/scan.ts";
import type { Accepted, KafkaResult } from "./kafka.ts";
import { type Decoded, decodeNormalized, LENIENT, tryDecode } from "./normalize.ts";
import { findPodSites, hasPod, shapeWithoutPod } from "./pod.ts";
import { type Difference, DIFFERENCES, MismatchError } from "./differences.ts";
import { findUnknownTags, type UnknownTags } from "./wire.ts";

/** Which side accepted the body, and the known differences that apply to it. */
export interface Outcome {
  readonly verdict: "both accept" | "both reject" | "only Kafka accepts" | "only Kafka rejects";
  readonly differences: readonly Difference[];
}

/** Throws a {@linkcode MismatchError} unless known differences explain every mismatch. */
export function compare(target: MessageVersion, bytes: Uint8Array, kafka: KafkaResult): Outcome {
  const ours = tryDecode(target, bytes);
  if (ours instanceof DecodeError) {
    if (!kafka.accepted) return { verdict: "both reject", differences: [] };
    return {
      verdict: "only Kafka accepts",
      differences: explainOurRejection(target, bytes, ours, kafka),
    };
  }
  if (!kafka.accepted) {
    return {
      verdict: "only Kafka rejects",
      differences: [explainKafkaRejection(target, ours, kafka.error)],
    };
  }
  if (kafka.consumed !== bytes.length) {
    throw new MismatchError(`Kafka consumed only ${kafka.consumed} bytes`);
  }
  const decoded = { message: ours, bytes, differences: [] };
  return { verdict: "both accept", differences: compareContent(target, decoded, kafka) };
}

function getShape({ codec }: MessageVersion): Shape {
  return findShape(codec.name)!;
}

/** Checks that the tag Kafka rejects is one that its struct has only in later versions. */
function explainKafkaRejection(
  target: MessageVersion,
  message: Message,
  error: string,
): Difference {
  const tag = Number(/: Tag (\d+) is not valid for version/.exec(error)?.[1]);
  const isEarly = ({ struct, tags }: UnknownTags) =>
    tags.includes(tag) &&
    struct.fields.filter((f) => f.tagged).some((f, i) =>
      findTag(target.codec.name, f.name, i) === tag && target.version < f.tagged![0]
    );
  if (findUnknownTags(getShape(target), message).some(isEarly)) return DIFFERENCES.earlyTag;
  throw new MismatchError(`only Kafka rejects it: ${error}`);
}

/** Normalizes the bytes that Kafka consumed, after which both sides must agree. */
function explainOurRejection(
  target: MessageVersion,
  bytes: Uint8Array,
  error: DecodeError,
  kafka: Accepted,
): Difference[] {
  const normalized = decodeNormalized(target, bytes.subarray(0, kafka.consumed));
  const differences = [
    ...normalized.differences,
    ...explainInvalidText(normalized.message),
  ];
  if (kafka.consumed < bytes.length) differences.push(DIFFERENCES.trailing);
  if (differences.length === 0) {
    throw new MismatchError(`only the library rejects it: ${error.message}`);
  }
  return [...differences, ...compareContent(target, { ...normalized, differences }, kafka)];
}

function explainInvalidText(message: Message): Difference[] {
  return ((message["invalidText"] ?? []) as InvalidText[]).map(({ data }) => {
    if (isUtf8(data, 0, data.length)) throw new MismatchError(`${toHex(data)} is valid UTF-8`);
    const isSurrogate = (byte: number, i: number) => byte === 0xed && data[i + 1]! >> 5 === 0b101;
    return data.some(isSurrogate) ? DIFFERENCES.surrogate : DIFFERENCES.utf8;
  });
}

function compareContent(target: MessageVersion, decoded: Decoded, kafka: Accepted): Difference[] {
  return [
    ...compareValues(target, decoded, kafka.json),
    ...compareEncodings(target, decoded, kafka.reencoded),
  ];
}

function compareValues(
  target: MessageVersion,
  { message, differences }: Decoded,
  theirs: string,
): Difference[] {
  const ours = formatJson(getShape(target), message, target.version);
  if (sameJson(ours, theirs, differences)) return [];
  const without = formatJson(shapeWithoutPod(getShape(target)), message, target.version);
  if (hasPod(target) && sameJson(without, theirs, differences)) return [DIFFERENCES.pod];
  throw new MismatchError(`decoded as ${ours}, but by Kafka as ${theirs}`);
}

function sameJson(ours: string, theirs: string, differences: readonly Difference[]): boolean {
  if (ours === theirs) return true;
  const normalize = (json: string) =>
    normalizeDoubles(
      differences.includes(DIFFERENCES.surrogate) ? collapseReplacements(json) : json,
    );
  return normalize(ours) === normalize(theirs);
}

/** Collapses runs of U+FFFD. Kafka replaces a surrogate with one, and the library with three. */
function collapseReplacements<T>(x: T): T {
  if (typeof x === "string") return x.replace(/\ufffd+/g, "\ufffd") as T;
  if (typeof x !== "object" || x === null || x instanceof Uint8Array) return x;
  if (Array.isArray(x)) return x.map(collapseReplacements) as T;
  return Object.fromEntries(
    Object.entries(x).map(([key, value]) => [key, collapseReplacements(value)]),
  ) as T;
}

/** Normalizes doubles, which Java before 19 sometimes prints with unnecessary digits. */
function normalizeDoubles(json: string): string {
  return json.replace(
    /"(?:[^"\\]|\\.)*"|\d+\.\d+(?:E-?\d+)?/g,
    (token) => token.startsWith('"') ? token : Number(token).toExponential(),
  );
}

function compareEncodings(
  target: MessageVersion,
  decoded: Decoded,
  theirs: Uint8Array | string,
): Difference[] {
  // Normalization changed the pod's tag, so the bytes cannot match.
  if (decoded.differences.includes(DIFFERENCES.pod)) return [];
  const ours = tryEncode(target, decoded.message);
  if (typeof ours === "string") {
    if (typeof theirs === "string") return [];
    throw new MismatchError(`only Kafka can re-encode it: ${ours}`);
  }
  if (typeof theirs === "string") return [explainEncodeFailure(target, decoded, theirs)];
  return sameBytes(ours, theirs) ? [] : [explainDifferentBytes(target, decoded, ours, theirs)];
}

/** Returns the encoded message, or the text of the `EncodeError`. */
function tryEncode({ codec, version }: MessageVersion, message: Message): Uint8Array | string {
  try {
    return codec.encode(message, version);
  } catch (error) {
    if (error instanceof EncodeError) return error.message;
    throw error;
  }
}

/** Explains why only Kafka cannot re-encode: it does not sort unknown tags, including a pod. */
function explainEncodeFailure(
  target: MessageVersion,
  { message, bytes }: Decoded,
  error: string,
): Difference {
  const [, tag, before] = (/tag (\d+) comes after tag (\d+)/.exec(error) ?? []).map(Number);
  const descends = ({ tags }: UnknownTags) =>
    tags.some((x, i) => x === tag && tags[i - 1] === before);
  if (tag! < before!) {
    if (findUnknownTags(getShape(target), message).some(descends)) return DIFFERENCES.descending;
    if (findPodSites(target, bytes).some((site) => (bytes[site.offset]! & 127) === tag)) {
      return DIFFERENCES.pod;
    }
  }
  throw new MismatchError(`only Kafka cannot re-encode it: ${error}`);
}

/** Explains different re-encoded bytes. Both must still decode to the same message. */
function explainDifferentBytes(
  target: MessageVersion,
  decoded: Decoded,
  ours: Uint8Array,
  theirs: Uint8Array,
): Difference {
  const message = tryDecode(target, theirs, LENIENT);
  const hasSurrogate = decoded.differences.includes(DIFFERENCES.surrogate);
  const reencode = (x: Message) =>
    target.codec.encode(hasSurrogate ? collapseReplacements(x) : x, target.version);
  if (
    !(message instanceof DecodeError) && sameBytes(reencode(message), reencode(decoded.message))
  ) {
    if (hasSurrogate) return DIFFERENCES.surrogate;
    if (scan(target.plan, theirs).forms.has("NaN payload")) return DIFFERENCES.nan;
  }
  throw new MismatchError(`re-encoded as ${toHex(ours)}, but by Kafka as ${toHex(theirs)}`);
}
