// Handles bodies that Kafka accepts and the library rejects. Each normalizer recognizes one known
// difference at the offset of the error, and replaces those bytes with what Kafka takes them to
// mean. If the explanation is wrong, the decoded value will differ from Kafka's.

import { DecodeError, type DecodeOptions, type Path } from "../../../codec/protocol/wire/mod.ts";
import { splice } from "../hostile/mutations.ts";
import type { MessageVersion, Plan, PlannedField } from "../../support/plan.ts";
import type { Message } from "../../support/same.ts";
import { varintAt } from "../../support/varint.ts";
import { findPodSites } from "./pod.ts";
import { type Difference, DIFFERENCES, MismatchError } from "./differences.ts";
import { findSites, findTagEnd, withVarint } from "./wire.ts";

/** A decoded message, its normalized bytes, and the differences that were normalized. */
export interface Decoded {
  readonly message: Message;
  readonly bytes: Uint8Array;
  readonly differences: readonly Difference[];
}

type Step = readonly [difference: Difference, bytes: Uint8Array];
type Normalizer = (
  target: MessageVersion,
  bytes: Uint8Array,
  error: DecodeError,
) => Step | undefined;

const MAX_INT32 = 2 ** 31 - 1;
const MAX_UINT32 = 2 ** 32 - 1;
const MAX_STEPS = 1000;
const UNUSED_TAG = 99;

/** Accepts invalid text without normalizing. compare.ts accounts for it. */
export const LENIENT: DecodeOptions = {
  replaceInvalidUtf8: true,
};

/** Returns the message or the `DecodeError`. Other errors are thrown. */
export function tryDecode(
  { codec, version }: MessageVersion,
  bytes: Uint8Array,
  options?: DecodeOptions,
): Message | DecodeError {
  try {
    return codec.decode(bytes, version, options) as Message;
  } catch (error) {
    if (error instanceof DecodeError) return error;
    throw error;
  }
}

/** Normalizes one error at a time until the library decodes the body. */
export function decodeNormalized(target: MessageVersion, bytes: Uint8Array): Decoded {
  const differences: Difference[] = [];
  while (differences.length < MAX_STEPS) {
    const result = tryDecode(target, bytes, LENIENT);
    if (!(result instanceof DecodeError)) return { message: result, bytes, differences };
    const [difference, next] = normalizeOnce(target, bytes, result);
    differences.push(difference);
    bytes = next;
  }
  throw new MismatchError(`still rejected after normalizing ${[...new Set(differences)]}`);
}

function normalizeOnce(target: MessageVersion, bytes: Uint8Array, error: DecodeError): Step {
  for (
    const normalizer of [
      fixPod,
      fixHighBits,
      fixTagNumber,
      fixMarker,
      fixLength,
      fixTagSize,
      fixRepeatedTag,
    ]
  ) {
    const result = normalizer(target, bytes, error);
    if (result) return result;
  }
  throw new MismatchError(`only Kafka accepts it: ${error.message} (${error.reason})`);
}

/** Kafka does not reject the tag of a pod after a pod, so it becomes another unknown tag. */
const fixPod: Normalizer = (target, bytes, { offset }) => {
  const site = findPodSites(target, bytes).filter((site) => site.offset <= offset).at(-1);
  if (!site || offset > site.offset + site.length) return;
  return [DIFFERENCES.pod, withVarint(bytes, site.offset, UNUSED_TAG)];
};

const fixHighBits: Normalizer = (_, bytes, { reason, offset }) => {
  const { value } = varintAt(bytes, offset);
  if (reason !== "varint-range" || value <= MAX_UINT32 || bytes[offset + 4]! > 127) return;
  return [DIFFERENCES.highBits, withVarint(bytes, offset, value % 2 ** 32)];
};

/** Lowers the tag to 2^31 - 1, which both sides also decode but cannot re-encode. */
const fixTagNumber: Normalizer = (target, bytes, error) => {
  if (!isBeyondInt32(bytes, error) || error.path.at(-1) !== "taggedFields") return;
  const { offset } = error;
  const lowered = withVarint(bytes, offset, MAX_INT32);
  // A tag count has the same path. It fails again at the same offset, and stays unexplained.
  const again = tryDecode(target, lowered, LENIENT);
  if (again instanceof DecodeError && again.offset === offset) return;
  return [DIFFERENCES.tagNumber, lowered];
};

const fixMarker: Normalizer = ({ plan }, bytes, error) => {
  const f = findField(plan, error.path);
  if (!isBeyondInt32(bytes, error) || !f?.struct || f.list || !f.nullable || f.tag < 0) return;
  return [DIFFERENCES.marker, withVarint(bytes, error.offset, 0)];
};

function isBeyondInt32(bytes: Uint8Array, { reason, offset }: DecodeError): boolean {
  return reason === "varint-range" && varintAt(bytes, offset).value > MAX_INT32;
}

/** Kafka reads every length that is negative as an int32 as null. */
const fixLength: Normalizer = ({ plan }, bytes, { reason, path, offset }) => {
  const f = findField(plan, path);
  if (reason !== "length-out-of-range" || !f?.nullable) return;
  const isString = f.type === "string" && !f.list;
  return f.compact
    ? fixCompactNull(bytes, offset, isString)
    : fixClassicNull(bytes, offset, isString);
};

function fixCompactNull(bytes: Uint8Array, offset: number, isString: boolean): Step | undefined {
  const { value } = varintAt(bytes, offset);
  if (value <= 2 ** 31) return;
  const difference = isString && value === MAX_UINT32
    ? DIFFERENCES.compactNull
    : DIFFERENCES.otherCompactNull;
  return [difference, withVarint(bytes, offset, 0)];
}

function fixClassicNull(bytes: Uint8Array, offset: number, isString: boolean): Step | undefined {
  const view = new DataView(bytes.buffer, bytes.byteOffset, bytes.length);
  const value = isString ? view.getInt16(offset) : view.getInt32(offset);
  if (value >= -1) return;
  const difference = isString && value === -2
    ? DIFFERENCES.classicNull
    : DIFFERENCES.otherClassicNull;
  const minusOne = isString ? [255, 255] : [255, 255, 255, 255];
  return [difference, splice(bytes, offset, minusOne.length, minusOne)];
}

/** A size beyond the input is first set to 0, so that the next error reports the real size. */
const fixTagSize: Normalizer = (_, bytes, { reason, path, offset, expected }) => {
  const { value, end } = varintAt(bytes, offset);
  if (reason === "tag-size" && value !== parseInt(expected)) {
    return [DIFFERENCES.tagSize, withVarint(bytes, offset, parseInt(expected))];
  }
  const isBeyond = reason === "length-out-of-range" && value > bytes.length - end;
  if (!isBeyond || path.at(-1) !== "taggedFields") return;
  return [DIFFERENCES.tagSize, withVarint(bytes, offset, 0)];
};

/** Kafka keeps the last value of a repeated tag, so the first is removed. */
const fixRepeatedTag: Normalizer = ({ plan }, bytes, { reason, offset }) => {
  if (reason !== "tag-duplicate") return;
  const sites = findSites(plan, bytes);
  const path = sites.find((site) => site.offset === offset)?.path;
  const before = sites.filter((site) => site.path === path && site.offset < offset);
  const count = before.filter(({ kind }) => kind === "tag count").at(-1);
  const first = count && before.find((site) =>
    site.kind === "tag" && site.offset > count.offset &&
    varintAt(bytes, site.offset).value === varintAt(bytes, offset).value
  );
  if (!first) return;
  const shorter = splice(bytes, first.offset, findTagEnd(bytes, first.offset) - first.offset, []);
  const left = varintAt(bytes, count.offset).value - 1;
  return [DIFFERENCES.knownTwice, withVarint(shorter, count.offset, left)];
};

/** Returns the field at a path, or `undefined` for an array element or a tagged section. */
function findField(plan: Plan, path: Path): PlannedField | undefined {
  if (typeof path.at(-1) !== "string") return;
  let field: PlannedField | undefined;
  let struct: Plan | undefined = plan;
  for (const name of path.filter((key) => typeof key === "string")) {
    field = struct?.fields.find((f) => f.name === name);
    struct = field?.struct;
  }
  return field;
}
