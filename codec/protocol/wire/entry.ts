// The frame around every generated decoder and encoder: version, second pass, trailing bytes.

import type { MessageCodec } from "./api.ts";
import { DecodeError, describeNumber, EncodeError } from "./errors.ts";
import { type DecodeOptions, formatByteCount, type InvalidText, Reader } from "./reader.ts";
import { describeKind, Full, isBytes, isStruct, Writer } from "./writer.ts";

/** Reads the body of one message. */
export type Read<T> = (r: Reader, version: number) => T;

/**
 * Decodes a whole body.
 *
 * The first pass knows no path, and leaves it to the view to end numbers that are cut (a `RangeError`). If it
 * fails, a second one with a named reader fails at the same byte, since decoding is pure, and says where that
 * is.
 */
export function runDecode<T extends object>(
  name: string,
  min: number,
  max: number,
  read: Read<T>,
  body: Uint8Array,
  version: number,
  options: DecodeOptions = {},
): T {
  // Spelt out here and for encoders: a function for it takes 11 bytes that the smallest decoder does not have.
  if (!(Number.isInteger(version) && version >= min && version <= max)) {
    throw new DecodeError({
      reason: "unsupported-version",
      subject: name,
      path: [],
      offset: 0,
      expected: `version ${min} to ${max}`,
      found: `version ${describeNumber(version)}`,
    });
  }
  const decode = (r: Reader): T & Replaced => {
    const message: T & Replaced = read(r, version);
    r.up();
    if (r.end - r.position > 0 && !options.allowTrailingBytes) {
      throw r.error(
        "trailing-bytes",
        r.position,
        "end of message",
        formatByteCount(r.end - r.position),
      );
    }
    if (r.invalid?.length) message.invalidText = r.invalid;
    return message;
  };
  try {
    return decode(options.reader?.(body, options) ?? new Reader(body, options));
  } catch (error) {
    if (!(error instanceof DecodeError || error instanceof RangeError)) throw error;
    const message = decode(new Reader(body, options, name));
    if (!message.invalidText) throw error; // it was of the caller's reader
    return message;
  }
}

interface Replaced {
  invalidText?: readonly InvalidText[];
}

/** Writes the body of one message. */
export type Write<T> = (w: Writer, message: T, version: number) => void;

/** A body as an array of its own, which also passes as `BufferSource` and `BlobPart`. */
export type Bytes = ReturnType<Uint8Array["slice"]>;

const FIRST_SIZE = 16_384;
const KEPT_SIZE = 16_777_216;
const MAX_SIZE = 2_147_483_647;

let kept: Writer | undefined;

/** Encodes a whole body into an array of its own. */
export function runEncode<T>(
  name: string,
  min: number,
  max: number,
  write: Write<T>,
  message: T,
  version: number,
): Bytes {
  const w = written(name, min, max, write, message, version);
  const body = w.written().slice();
  keep(w);
  return body;
}

/** Encodes a whole body into `target` from `offset` on and gives its length. */
export function encodeInto<Init>(
  codec: MessageCodec<object, Init>,
  message: NoInfer<Init>,
  version: number,
  target: Uint8Array,
  offset = 0,
): number {
  const { name, minVersion: min, maxVersion: max, write } = codec;
  const w = written(name, min, max, write, message, version);
  try {
    const body = w.written();
    checkTarget(name, target, offset, body.length);
    target.set(body, offset);
    return body.length;
  } finally {
    keep(w);
  }
}

function checkTarget(name: string, target: Uint8Array, offset: number, n: number): void {
  if (!isBytes(target)) {
    throw new EncodeError(name, [], "Uint8Array as target", describeKind(target));
  }
  if (!(Number.isInteger(offset) && offset >= 0 && offset <= target.length)) {
    throw new EncodeError(name, [], `offset from 0 to ${target.length}`, describeNumber(offset));
  }
  const room = target.length - offset;
  if (n > room) {
    throw new EncodeError(name, [], `target of at least ${n} bytes`, `${room} after the offset`);
  }
}

/** The kept writer is taken while it is in use, so that a getter of the message may encode, too. */
function written<T>(
  name: string,
  min: number,
  max: number,
  write: Write<T>,
  message: T,
  version: number,
): Writer {
  if (!(Number.isInteger(version) && version >= min && version <= max)) {
    throw new EncodeError(
      name,
      [],
      `version ${min} to ${max}`,
      `version ${describeNumber(version)}`,
    );
  }
  let w = kept ?? new Writer(FIRST_SIZE);
  kept = undefined;
  for (;;) {
    try {
      w.reset();
      if (!isStruct(message)) throw w.bad(name, message);
      write(w, message, version);
      return w;
    } catch (error) {
      if (error instanceof Full) {
        w = new Writer(sizeFor(error.wanted, w.size, name));
        continue;
      }
      const thrown = error instanceof EncodeError
        ? explained(name, write, message, version, w, error)
        : error;
      keep(w);
      throw thrown;
    }
  }
}

function sizeFor(wanted: number, size: number, name: string): number {
  if (wanted <= MAX_SIZE) return Math.min(Math.max(wanted, 2 * size), MAX_SIZE);
  throw new EncodeError(name, [], `message of at most ${MAX_SIZE} bytes`, "a larger one");
}

/** Writes once more to learn the path. A message that changes under its getters may fail elsewhere, or not at all. */
function explained<T>(
  name: string,
  write: Write<T>,
  message: T,
  version: number,
  failed: Writer,
  first: EncodeError,
): EncodeError {
  try {
    const w = new Writer(failed, name);
    if (!isStruct(message)) throw w.bad(name, message);
    write(w, message, version);
  } catch (second) {
    if (second instanceof EncodeError) return second;
  }
  return new EncodeError(name, [], first.expected, first.found);
}

function keep(w: Writer): void {
  if (w.size <= KEPT_SIZE) kept = w;
}
