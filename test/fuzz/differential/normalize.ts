// Bytes that Kafka reads and the library refuses. A row explains that only if its form stands at the byte of the
// error. The form is then replaced by what the row says that Kafka takes it for, so that the rest of the message
// can still be compared: a wrong explanation gives another value than Kafka's.

import { DecodeError, type DecodeOptions, type Path } from "../../../codec/protocol/wire/mod.ts";
import { spliced } from "../hostile/mutations.ts";
import type { MessageVersion, Plan, PlannedField } from "../../support/plan.ts";
import type { Message } from "../../support/same.ts";
import { varintAt } from "../../support/varint.ts";
import { podSites } from "./pod.ts";
import { type Row, ROWS, Unexplained } from "./differences.ts";
import { endOfTag, sitesOf, withVarint } from "./wire.ts";

/** What the library has read, and what it took. */
export interface Reading {
  readonly message: Message;
  readonly bytes: Uint8Array;
  readonly rows: readonly Row[];
}

type Mended = readonly [row: Row, bytes: Uint8Array];
type Mender = (place: MessageVersion, bytes: Uint8Array, error: DecodeError) => Mended | undefined;

const MAX_INT32 = 2 ** 31 - 1;
const MAX_UINT32 = 2 ** 32 - 1;
const MOST_STEPS = 1000;
const NOBODYS_TAG = 99;

/** Text and the limit are not mended but let through; whoever compares checks that they were the cause. */
export const LENIENT: DecodeOptions = {
  replaceInvalidUtf8: true,
  limits: { unknownTagsPerStruct: 4096 },
};

/** The message, or the `DecodeError`; any other error ends the run. */
export function decoded(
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

/** Mends one form after the other until the library reads the bytes. */
export function readMended(place: MessageVersion, bytes: Uint8Array): Reading {
  const rows: Row[] = [];
  while (rows.length < MOST_STEPS) {
    const result = decoded(place, bytes, LENIENT);
    if (!(result instanceof DecodeError)) return { message: result, bytes, rows };
    const [row, next] = mended(place, bytes, result);
    rows.push(row);
    bytes = next;
  }
  throw new Unexplained(`still refused after mending ${[...new Set(rows)]}`);
}

function mended(place: MessageVersion, bytes: Uint8Array, error: DecodeError): Mended {
  for (const mender of [pod, highBits, tagNumber, marker, length, tagSize, knownTwice]) {
    const result = mender(place, bytes, error);
    if (result) return result;
  }
  throw new Unexplained(`Kafka reads it; ${error.message} (${error.reason})`);
}

/** Kafka does not look into a pod, nor mind a second one: it becomes a tag that nobody knows. */
const pod: Mender = (place, bytes, { offset, path }) => {
  const site = podSites(place, bytes).filter((site) => site.offset <= offset).at(-1);
  if (!site || !(path.at(-1) === "pod" || offset <= site.offset + site.length)) return;
  return [ROWS.pod, withVarint(bytes, site.offset, NOBODYS_TAG)];
};

const highBits: Mender = (_, bytes, { reason, offset }) => {
  const { value } = varintAt(bytes, offset);
  if (reason !== "varint-range" || value <= MAX_UINT32 || bytes[offset + 4]! > 127) return;
  return [ROWS.highBits, withVarint(bytes, offset, value % 2 ** 32)];
};

/** Kafka keeps such a tag and cannot write it, as both do with 2³¹ − 1. */
const tagNumber: Mender = (place, bytes, error) => {
  if (!isBeyondInt32(bytes, error) || error.path.at(-1) !== "taggedFields") return;
  const { offset } = error;
  const lowered = withVarint(bytes, offset, MAX_INT32);
  // The count of the tags has the same path. It is still refused at the same byte, and no row explains it.
  const again = decoded(place, lowered, LENIENT);
  if (again instanceof DecodeError && again.offset === offset) return;
  return [ROWS.tagNumber, lowered];
};

const marker: Mender = ({ plan }, bytes, error) => {
  const f = fieldAt(plan, error.path);
  if (!isBeyondInt32(bytes, error) || !f?.struct || f.list || !f.nullable || f.tag < 0) return;
  return [ROWS.marker, withVarint(bytes, error.offset, 0)];
};

function isBeyondInt32(bytes: Uint8Array, { reason, offset }: DecodeError): boolean {
  return reason === "varint-range" && varintAt(bytes, offset).value > MAX_INT32;
}

/** Every length that is negative as an int32 is null to Kafka. */
const length: Mender = ({ plan }, bytes, { reason, path, offset }) => {
  const f = fieldAt(plan, path);
  if (reason !== "length-out-of-range" || !f?.nullable) return;
  const isString = f.type === "string" && !f.list;
  return f.compact ? compactNull(bytes, offset, isString) : classicNull(bytes, offset, isString);
};

function compactNull(bytes: Uint8Array, offset: number, isString: boolean): Mended | undefined {
  const { value } = varintAt(bytes, offset);
  if (value <= 2 ** 31) return;
  const row = isString && value === MAX_UINT32 ? ROWS.compactNull : ROWS.otherCompactNull;
  return [row, withVarint(bytes, offset, 0)];
}

function classicNull(bytes: Uint8Array, offset: number, isString: boolean): Mended | undefined {
  const view = new DataView(bytes.buffer, bytes.byteOffset, bytes.length);
  const value = isString ? view.getInt16(offset) : view.getInt32(offset);
  if (value >= -1) return;
  const row = isString && value === -2 ? ROWS.classicNull : ROWS.otherClassicNull;
  const minusOne = isString ? [255, 255] : [255, 255, 255, 255];
  return [row, spliced(bytes, offset, minusOne.length, minusOne)];
}

/** A size beyond the input first becomes 0: the next error says how long the content is. */
const tagSize: Mender = (_, bytes, { reason, path, offset, expected }) => {
  const { value, end } = varintAt(bytes, offset);
  if (reason === "tag-size" && value !== parseInt(expected)) {
    return [ROWS.tagSize, withVarint(bytes, offset, parseInt(expected))];
  }
  const isBeyond = reason === "length-out-of-range" && value > bytes.length - end;
  if (!isBeyond || path.at(-1) !== "taggedFields") return;
  return [ROWS.tagSize, withVarint(bytes, offset, 0)];
};

/** The last one wins, so the first is taken out. */
const knownTwice: Mender = ({ plan }, bytes, { reason, offset }) => {
  if (reason !== "tag-duplicate") return;
  const sites = sitesOf(plan, bytes);
  const path = sites.find((site) => site.offset === offset)?.path;
  const before = sites.filter((site) => site.path === path && site.offset < offset);
  const count = before.filter(({ kind }) => kind === "tag count").at(-1);
  const first = count && before.find((site) =>
    site.kind === "tag" && site.offset > count.offset &&
    varintAt(bytes, site.offset).value === varintAt(bytes, offset).value
  );
  if (!first) return;
  const shorter = spliced(bytes, first.offset, endOfTag(bytes, first.offset) - first.offset, []);
  const left = varintAt(bytes, count.offset).value - 1;
  return [ROWS.knownTwice, withVarint(shorter, count.offset, left)];
};

/** The field that a path ends in; none where it ends in an element or a tagged section. */
function fieldAt(plan: Plan, path: Path): PlannedField | undefined {
  if (typeof path.at(-1) !== "string") return;
  let field: PlannedField | undefined;
  let struct: Plan | undefined = plan;
  for (const name of path.filter((key) => typeof key === "string")) {
    field = struct?.fields.find((f) => f.name === name);
    struct = field?.struct;
  }
  return field;
}
