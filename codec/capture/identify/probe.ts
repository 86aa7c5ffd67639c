// Tries to decode a candidate, and notes how far it gets and where it would have secrets.

import { lateTags } from "../../protocol/catalog/field_locations.ts";
import { startsWithFields } from "../../protocol/inspect/find_spans.ts";
import {
  DecodeError,
  type DecodeLimits,
  type DecodeOptions,
  type DecodeReason,
  defaultBudget,
  formatPath,
  type Key,
  type MessageCodec,
  Reader,
  type TaggedField,
} from "../../protocol/wire/mod.ts";
import { isOverLimit } from "../../protocol/wire/errors.ts";
import { isBinaryUtf8 } from "../kafka/body.ts";
import { visitFieldsAt } from "../kafka/fields.ts";
import { MAX_ERROR_CODE } from "../kafka/inference.ts";
import { findSecrets } from "../kafka/redaction.ts";
import type { Candidate } from "./candidate.ts";

/** A range of the bytes that are being identified. */
export type Range = readonly [start: number, end: number];

/** What a reader has seen of a body. */
interface Observations {
  /** Whether every error code, throttle time, boolean and string is one that Kafka could send. */
  isPlausible: boolean;
  /** The number of bytes before the first value that is implausible or cannot be read. */
  progress: number;
  /** The length of the strings in those bytes. Unlike numbers, strings rarely decode by chance. */
  textBytes: number;
  /**
   * Whether it is throttled, lists an empty string, or its first text is not a name in a list. Few
   * real responses are like that, but many fragments of other messages. `undefined` until known.
   */
  mayBeFragment: boolean | undefined;
  endsWithText: boolean;
  /** Whether the bytes end in the middle of a value. */
  isCut: boolean;
  /** Whether the whole message was read, and other bytes follow it. */
  hasTrailingBytes: boolean;
  /** Whether a limit has kept it from reading a message that has secrets. */
  isLimited: boolean;
  hasUnknownTags: boolean;
  /** Whether it has a bytes field that is neither empty nor a secret. */
  hasOpaqueBytes: boolean;
  /** Whether its numbers look like text or a key, because they lack the bytes 00, 01 and ff. */
  hasDenseNumbers: boolean;
  /** The bytes that this message would mask, even if it then fails. */
  readonly secrets: Range[];
}

/** A candidate, and what came of decoding it. */
export interface Probe extends Candidate, Readonly<Observations> {
  /** Whether the body is exactly this message. */
  readonly fits: boolean;
}

/**
 * How much a message may lack and still count as cut. With more, text would pass for
 * the length of a secret, and nearly every guess would be masked.
 */
const MAX_MISSING_BYTES = 65_535;

/**
 * All probes together may read this many values, and one more for each 16 bytes of `limits.budget`.
 * By default that takes a few seconds, and is enough for the metadata of 200,000 partitions.
 */
const MIN_STEPS = 500_000;

/**
 * Text and keys have long runs of bytes other than 00, 01 and ff. Numbers do not: even the
 * timestamp 00 00 01 9b 76 da a8 10 has only five.
 */
const MIN_DENSE_BYTES = 6;

/** The secrets that one probe lists separately. A hostile message can have millions. */
const MAX_RANGES = 1_000;

/** A larger throttle time is more likely to be four other bytes. */
const MAX_THROTTLE_MS = 86_400_000;

/** Thrown instead of an error, whose creation would be most of the cost of a probe. */
const MISMATCH = /* @__PURE__ */ Symbol("mismatch");

interface Work {
  stepsLeft: number;
}

/** Runs the probes of one search, which share a limit on their work. */
export class Prober {
  readonly #limits: DecodeLimits;
  readonly #work: Work;

  constructor(limits: DecodeLimits) {
    this.#limits = limits;
    this.#work = { stepsLeft: MIN_STEPS + (limits.budget ?? defaultBudget(Infinity)) / 16 };
  }

  /** Whether a probe was cut short, so that its message may fit although it seems not to. */
  get isExhausted(): boolean {
    return this.#work.stepsLeft < 0;
  }

  probe(candidate: Candidate): Probe {
    const { framing: { frame, added }, codec, version, bodyStart } = candidate;
    const seen: Observations = {
      isPlausible: true,
      progress: 0,
      textBytes: 0,
      mayBeFragment: undefined,
      endsWithText: false,
      isCut: false,
      hasTrailingBytes: false,
      isLimited: false,
      hasUnknownTags: false,
      hasOpaqueBytes: false,
      hasDenseNumbers: false,
      secrets: [],
    };
    // Nearly every probe fails, and spreading the objects would double the time of a search.
    const mismatch = () => Object.assign(seen, candidate, { fits: false });
    if (!codec || bodyStart === undefined) return mismatch();
    const body = frame.subarray(bodyStart);
    let reader: Reader | undefined;
    try {
      const message = codec.decode(body, version, {
        allowTrailingBytes: true,
        limits: this.#limits,
        reader: (bytes, options) =>
          reader = new ProbingReader(bytes, options, codec, bodyStart - added, seen, this.#work),
      });
      seen.hasTrailingBytes = reader !== undefined && reader.position < body.length;
      if (seen.hasTrailingBytes) return mismatch();
      const earlyTags = seen.hasUnknownTags ? findEarlyTags(codec, version, message) : [];
      return { ...candidate, ...seen, fits: true, mistakes: [...candidate.mistakes, ...earlyTags] };
    } catch (error) {
      if (error === MISMATCH || error instanceof DecodeError) return mismatch();
      throw error;
    }
  }
}

/** Our decoders take the tag of a later version's field for an unknown one, but Kafka rejects it. */
function findEarlyTags({ name }: MessageCodec, version: number, message: object): string[] {
  return lateTags.filter((late) =>
    late.message === name && version < late.from &&
    visitFieldsAt(
      message,
      [...late.path.slice(0, -1), "unknownTaggedFields"],
      (fields) => (fields as TaggedField[] | undefined)?.some(({ tag }) => tag === late.tag),
    )
  ).map(({ path, tag, from }) => `tag ${tag} (${formatPath(path)}) needs version ${from} or later`);
}

class ProbingReader extends Reader {
  declare end: number;
  readonly #secretPaths: readonly (readonly string[])[];
  readonly #offset: number;
  readonly #seen: Observations;
  readonly #work: Work;
  /** The number of bytes other than 00, 01 and ff at the end of the numbers that were just read. */
  #denseBytes = 0;

  /** @param offset The position of the body in the bytes that are being identified. */
  constructor(
    body: Uint8Array,
    options: DecodeOptions,
    codec: MessageCodec,
    offset: number,
    seen: Observations,
    work: Work,
  ) {
    super(body, options, codec.name); // With a name, it tracks the path and sees every number.
    this.#secretPaths = findSecrets(codec)?.fields.map(({ path }) => path) ?? [];
    this.#offset = offset;
    this.#seen = seen;
    this.#work = work;
    // A length or count may then reach past the end, so that the values before a cut are seen.
    this.end += MAX_MISSING_BYTES;
    if (this.limits.budget === undefined) this.budget = defaultBudget(this.end);
  }

  override next(key: Key, n: number, kind: string): number {
    const at = super.next(key, n, kind);
    const throttleMs = kind === "int32" && key === "throttleTimeMs" ? this.view.getUint32(at) : 0;
    if (throttleMs > 0) this.#seen.mayBeFragment ??= true;
    this.#seen.isPlausible &&= throttleMs <= MAX_THROTTLE_MS && this.#isPlausible(key, kind, at);
    return at;
  }

  override take(n: number, kind: string): number {
    const seen = this.#seen;
    const start = this.position;
    const end = Math.min(start + n, this.bytes.length);
    this.#work.stepsLeft -= kind === "bytes" || kind === "records" ? 1 : 1 + (end - start) / 32;
    if (this.#work.stepsLeft < 0) throw MISMATCH;
    if (kind === "unknown") seen.hasUnknownTags = true;
    if (kind === "string") this.#observeString(n, end);
    const isData = kind === "string" || kind === "bytes" || kind === "records";
    if (isData && end > start && this.#isAtSecret()) {
      // To bound the memory, the last range grows to cover any further secrets.
      const [from] = seen.secrets.length < MAX_RANGES
        ? [this.#offset + start]
        : seen.secrets.pop()!;
      seen.secrets.push([from, this.#offset + end]);
    } else if (kind === "string" && end > start && seen.isPlausible) {
      seen.isPlausible = !isBinaryUtf8(this, start, end);
      if (seen.isPlausible) seen.textBytes += end - start;
    } else if (kind === "bytes" && end > start) seen.hasOpaqueBytes = true;
    if (isData || kind === "uuid" || kind === "unknown") this.#denseBytes = 0;
    else this.#countDenseBytes(start, end);
    if (seen.isPlausible) seen.progress = end;
    seen.isCut = end < start + n;
    if (seen.isCut) throw MISMATCH;
    return super.take(n, kind);
  }

  override error(reason: DecodeReason): never {
    if (isOverLimit(reason) && this.#secretPaths.length > 0) {
      // What a limit has kept the probe from reading may have a secret anywhere.
      this.#seen.isLimited = true;
      this.#seen.secrets.push([this.#offset + this.position, Infinity]);
    }
    throw MISMATCH;
  }

  #observeString(length: number, end: number): void {
    const seen = this.#seen;
    seen.endsWithText = length > 0 && end === this.bytes.length;
    if (length === 0 && Number.isInteger(this.path.at(-1))) seen.mayBeFragment = true;
    if (seen.mayBeFragment !== undefined) return;
    const isListed = this.path.some(Number.isInteger);
    if (isListed || length > 0) seen.mayBeFragment = !isListed || length === 0;
  }

  #countDenseBytes(start: number, end: number): void {
    for (let at = start; at < end; at++) {
      this.#denseBytes = this.bytes[at]! % 0xff > 1 ? this.#denseBytes + 1 : 0;
      if (this.#denseBytes === MIN_DENSE_BYTES) this.#seen.hasDenseNumbers = true;
    }
  }

  #isAtSecret(): boolean {
    return this.#secretPaths.some((path) => startsWithFields(this.path, path));
  }

  #isPlausible(key: Key, kind: string, at: number): boolean {
    if (kind === "bool") return this.bytes[at]! <= 1;
    if (kind !== "int16" || !/errorCode$/i.test(`${key}`)) return true;
    const code = this.view.getInt16(at);
    return code >= -1 && code <= MAX_ERROR_CODE;
  }
}
