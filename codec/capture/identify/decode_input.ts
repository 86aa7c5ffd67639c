// Decodes what a user has given to `decode` or the inspector. Captures, logs and valid streams go to
// the capture decoder. A few frames that it would leave unexplained are identified one by one.

import { concatBytes } from "../../protocol/records/concat_bytes.ts";
import type { ByteSource } from "../../protocol/records/mod.ts";
import { DecodeError, type Registry } from "../../protocol/wire/mod.ts";
import { borrowChunks } from "../bytes.ts";
import { type CaptureReading, SourceDecoder } from "../decode_capture.ts";
import type { CaptureEvent } from "../event.ts";
import type { EventBatches } from "../event_iterator.ts";
import { formatCount } from "../format.ts";
import { readFrameLength, RESPONSE_HEADER_END, SIZE_BYTES, tryDecode } from "../kafka/header.ts";
import { KafkaTracker } from "../kafka/kafka_tracker.ts";
import type { CaptureOptions } from "../options.ts";
import {
  detectSourceKind,
  isKindEvident,
  peekBytes,
  readTextFile,
  SNIFF_BYTES,
} from "../source.ts";
import type { ParsedText } from "../text/parser.ts";
import { describeText, isOneDirection, readText } from "../text/read_text.ts";
import {
  identifyBytes,
  type IdentifyOptions,
  type Reading,
  RECORD_BATCH,
  shareLimits,
} from "./identify_bytes.ts";

/** Larger input is a stream. It would have to be held in memory, in several copies. */
const MAX_BYTES = 16_777_216;
/** More frames are a stream, because each takes a search of its own and may have many readings. */
const MAX_FRAMES = 16;
/** Several frames share the limits of one, so large ones are better off in a stream. */
const MAX_BYTES_OF_FRAMES = 262_144;

/** The code of the warnings that introduce readings. */
const READINGS = "readings";

interface InputOptions extends CaptureOptions, IdentifyOptions {
  /** What notes and errors call the control that sets `as`. The default is the CLI's `--as`. */
  readonly asLabel?: string;
}

/** Returns whether an event shows that the input was identified instead of being read as a stream. */
export function isIdentified(event: CaptureEvent): boolean {
  return "reading" in event || event.kind === "warning" && event.code === READINGS;
}

/**
 * Like `decodeCapture`, but each reading of identified bytes is an event that has a `reading`.
 * Observers do not receive those events, because at most one of them is real.
 *
 * @param source Its chunks are not copied, so it must not reuse their memory.
 * @throws {DecodeError} During iteration, if the bytes fit no message and are no stream either.
 */
export function decodeInput(
  source: ByteSource | string,
  registry: Registry,
  { as, asLabel = "--as", ...options }: InputOptions,
): CaptureReading {
  const decoder = new SourceDecoder(registry, options);
  const { redact, showRecords, decompressors, limits } = options;
  const identifyOptions = { as, redact, showRecords, decompressors };
  const identify = (bytes: Uint8Array, frameCount = 1) =>
    identifyBytes(bytes, registry, { ...identifyOptions, limits: shareLimits(limits, frameCount) });

  async function* decodeFile(file: ByteSource): EventBatches {
    let { first, all } = await peekBytes(borrowChunks(file), SNIFF_BYTES, isKindEvident);
    try {
      const kind = tryDecode(() => detectSourceKind(first, registry));
      if (kind === "text") return yield* decodeText(await readTextFile(all));
      let isStream = kind === "packets" || kind === "log" && as === undefined;
      if (kind === "stream" && as === undefined) {
        // A pipe may stay open, so a valid request is not held back for what follows it.
        const hasFrame = (bytes: Uint8Array) => splitFrames(bytes).length > 0;
        ({ first, all } = await peekBytes(all, MAX_BYTES, hasFrame));
        const [frame] = splitFrames(first);
        isStream = frame !== undefined && isValidRequest(await identify(frame));
      }
      if (!isStream) ({ first, all } = await peekBytes(all, MAX_BYTES + 1, isTooLong));
      const decodeStream = () => decoder.decodeFiles([all], borrowChunks);
      yield* decodeBytes(isStream ? undefined : first, decodeStream);
    } finally {
      await all.return!();
    }
  }

  async function* decodeText(text: string): EventBatches {
    const parsed = readText(text);
    const parts = parsed.chunks.map(({ bytes }) => bytes);
    const bytes = isOneDirection(parsed) ? concatBytes(parts) : undefined;
    yield* decodeBytes(bytes, () => decoder.decodeText(text), parsed);
  }

  /** @param bytes Absent if the input is not the bytes of one sender. */
  async function* decodeBytes(
    bytes: Uint8Array | undefined,
    decodeStream: () => EventBatches,
    text?: ParsedText,
  ): EventBatches {
    if (!bytes || isTooLong(bytes)) {
      if (as === undefined) return yield* decodeStream();
      throw createError(
        `${asLabel} names a single message, but this is a capture or a long stream`,
      );
    }
    const frames = splitFrames(bytes);
    const isWhole = frames.reduce((sum, { length }) => sum + length, 0) === bytes.length;
    const pieces = isWhole && frames.length > 0 ? frames : [bytes];
    const readings: (readonly Reading[])[] = [];
    for (const piece of pieces) readings.push(await identify(piece, pieces.length));

    const notes = text ? [createNote("text", describeText(text))] : [];
    if (readings[0]![0]?.name === RECORD_BATCH) {
      const events = numberEvents([
        ...notes,
        createNote(READINGS, "Read the bytes as a record batch"),
      ]);
      yield events;
      return yield* decoder.decodeLogs([bytes], events.length);
    }
    const isUnknown = readings.every(({ length }) => length === 0);
    if (as === undefined) {
      // Only a stream explains raw SASL tokens, frames around a gap, and other protocols.
      const tracker = new KafkaTracker(registry, { limits });
      const stream = [...tracker.pushWholeInput(0, bytes), ...tracker.end()];
      const has = (kind: CaptureEvent["kind"]) => stream.some((event) => event.kind === kind);
      // A stream prints correlation IDs, and a huge one is more likely to be part of a secret.
      const areFrames = frames.length > 1 && frames.every((frame) => frame[SIZE_BYTES] === 0);
      const isStream = has("sasl") ||
        (isWhole ? readings.every(isValidRequest) : has("message")) ||
        isUnknown && (areFrames || stream.some(isOtherProtocol));
      if (isStream) return yield* decodeStream();
    }
    if (isUnknown) {
      // This throws an error that names the formats that a file can have.
      if (!text) detectSourceKind(bytes.subarray(0, SNIFF_BYTES), registry);
      const remarks = text ? [`The text was read as ${text.format}`, ...text.notes] : [];
      throw createError([describeUnknown(bytes, asLabel), ...remarks].join(". "));
    }
    yield numberEvents([
      ...notes,
      ...readings.flatMap((found, i) => listEvents(found, pieces[i]!, asLabel)),
    ]);
  }

  return decoder.createReading(
    typeof source === "string" ? decodeText(source) : decodeFile(source),
  );
}

/** Follows the size prefixes, and returns the whole frames, up to one more than can be identified. */
function splitFrames(bytes: Uint8Array): Uint8Array[] {
  const frames: Uint8Array[] = [];
  while (frames.length <= MAX_FRAMES) {
    const length = readFrameLength(bytes);
    if (length < RESPONSE_HEADER_END || length > bytes.length) break;
    frames.push(bytes.subarray(0, length));
    bytes = bytes.subarray(length);
  }
  return frames;
}

function isTooLong(bytes: Uint8Array): boolean {
  const { length } = splitFrames(bytes);
  return length > MAX_FRAMES || bytes.length > (length > 1 ? MAX_BYTES_OF_FRAMES : MAX_BYTES);
}

/** A stream would show the fields of a reading that is masked, so such a request does not count. */
function isValidRequest([reading, ...others]: readonly Reading[]): boolean {
  return others.length === 0 && reading?.event?.direction === "request" &&
    reading.problems.length === 0 && !reading.event.masked;
}

function isOtherProtocol(event: CaptureEvent): boolean {
  return event.kind === "connection" &&
    (event.state === "tls" || event.state === "not-kafka" && event.protocol !== "unknown");
}

/** Returns the events of one frame's readings, with a note wherever there is a choice. */
function listEvents(
  readings: readonly Reading[],
  bytes: Uint8Array,
  asLabel: string,
): CaptureEvent[] {
  const [first, ...others] = readings;
  if (!first?.event) return [createNote("unidentified", describeUnknown(bytes, asLabel))];
  const events = others.map(({ event }) => event!);
  const isMasked = readings.some(({ isGuess, event }) => isGuess && event!.masked);
  const warning = isMasked ? `. ${asLabel} can reveal masked fields, which may hold a secret` : "";
  if (!first.isGuess) {
    const text = `The same bytes fit ${formatCount(events.length, "other reading")}${warning}`;
    return events.length > 0 ? [first.event, createNote(READINGS, text), ...events] : [first.event];
  }
  const fits = first.event.kind === "message" && !first.event.trailingBytes;
  let text = "One message fits, but it is a guess. Confirm or correct it";
  if (!fits) text = "No message fits, and the closest may be wrong. Name yours";
  else if (events.length > 0) text = `${readings.length} readings fit. Choose one`;
  const option = `${asLabel} ${first.name}:${first.versions.at(-1)}`;
  return [createNote(READINGS, `${text}, as in ${option}${warning}`), first.event, ...events];
}

function describeUnknown(bytes: Uint8Array, asLabel: string): string {
  const length = readFrameLength(bytes);
  const isCut = length > bytes.length && length <= MAX_BYTES;
  const cut = isCut
    ? `, and a size prefix would mean that ${length - bytes.length} more are missing`
    : "";
  const size = formatCount(bytes.length, "byte");
  return `No Kafka message fits these ${size}${cut}. To see where they are wrong, name the ` +
    `message, as in ${asLabel} MetadataResponse:12`;
}

function createNote(code: string, text: string): CaptureEvent {
  return { kind: "warning", id: 1, code, text, count: 1 };
}

function numberEvents(events: readonly CaptureEvent[]): CaptureEvent[] {
  return events.map((event, i) => ({ ...event, id: i + 1 }));
}

function createError(problem: string): DecodeError {
  return new DecodeError({
    reason: "unknown-format",
    subject: "input",
    path: [],
    offset: 0,
    problem,
  });
}
