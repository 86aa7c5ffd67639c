// Checks the generated codecs against the independent scanner in test/support/scan.ts.

import { DecodeError, EncodeError } from "../../../codec/protocol/wire/mod.ts";
import { toHex } from "../../support/hex.ts";
import type { MessageVersion } from "../../support/plan.ts";
import { difference, type Message, sameBytes } from "../../support/same.ts";
import { type Form, type Scan, scan, ScanError } from "../../support/scan.ts";

/** The result of {@linkcode checkBody}. */
export interface CheckResult {
  /** The reason of the `DecodeError`, or "" if the body was decoded. */
  readonly reason: string;
  /** The non-canonical encodings in the body. */
  readonly forms: readonly Form[];
  /** A description of the codec's bug, or "" if it behaved correctly. */
  readonly problem: string;
}

/** Encodings that decode to a message that cannot be encoded again. */
const UNENCODABLE: readonly Form[] = ["unknown tag twice", "unknown tag 2147483647"];

/**
 * Checks how a codec handles arbitrary bytes. An invalid body must throw a `DecodeError` with the
 * scanner's reason and offset. A canonical body must be encoded back to the same bytes. Any other
 * body must be encoded to bytes that decode to the same message and then no longer change.
 */
export function checkBody(target: MessageVersion, bytes: Uint8Array): CheckResult {
  const expected = tryScan(target, bytes);
  const withInput = (problem: string) => problem && `${target.name} ${toHex(bytes)}: ${problem}`;
  let message: Message;
  try {
    message = target.codec.decode(bytes, target.version) as Message;
  } catch (error) {
    const reason = error instanceof DecodeError ? error.reason : "";
    return { reason, forms: [], problem: withInput(checkError(error, expected, bytes.length)) };
  }
  if (expected instanceof ScanError) {
    return { reason: "", forms: [], problem: withInput(`decoded despite ${expected.message}`) };
  }
  const forms = [...expected.forms];
  return { reason: "", forms, problem: withInput(checkReencoding(target, bytes, message, forms)) };
}

function tryScan(target: MessageVersion, bytes: Uint8Array): Scan | ScanError {
  try {
    return scan(target.plan, bytes);
  } catch (error) {
    if (error instanceof ScanError) return error;
    throw error;
  }
}

function checkError(error: unknown, expected: Scan | ScanError, length: number): string {
  if (!(error instanceof DecodeError)) return `not a DecodeError: ${error}`;
  const { reason, offset } = error;
  if (!(offset >= 0 && offset <= length)) return `offset ${offset} is outside ${length} bytes`;
  if (!(expected instanceof ScanError)) return `valid body was rejected: ${error.message}`;
  // If a tagged field overruns its size, the decoder may fail in the field's content first.
  if (expected.reason === "tag-size" && reason !== "tag-size") return "";
  if (expected.reason === reason && expected.offset === offset) return "";
  return `expected ${expected.message}, found ${error.message} (${reason})`;
}

function checkReencoding(
  { codec, version, plan }: MessageVersion,
  bytes: Uint8Array,
  message: Message,
  forms: readonly Form[],
): string {
  const mustFail = forms.some((form) => UNENCODABLE.includes(form));
  let encoded: Uint8Array;
  try {
    encoded = codec.encode(message, version);
  } catch (error) {
    return mustFail && error instanceof EncodeError ? "" : `cannot be re-encoded: ${error}`;
  }
  if (mustFail) return `re-encoded despite ${forms}`;
  if (sameBytes(encoded, bytes)) return forms.length > 0 ? `unchanged despite ${forms}` : "";
  if (forms.length === 0) return `canonical body was re-encoded as ${toHex(encoded)}`;
  const decoded = codec.decode(encoded, version) as Message;
  const path = difference(plan, message, decoded);
  if (path !== "") return `re-encoded as ${toHex(encoded)}, which differs at ${path}`;
  return sameBytes(codec.encode(decoded, version), encoded) ? "" : "changed on the second encode";
}

/** Runs `body` with stack traces disabled. They dominate the run time if most inputs throw. */
export function withoutStacks<T>(body: () => T): T {
  const engine = Error as { stackTraceLimit?: number };
  const { stackTraceLimit } = engine;
  engine.stackTraceLimit = 0;
  try {
    return body();
  } finally {
    if (stackTraceLimit === undefined) delete engine.stackTraceLimit;
    else engine.stackTraceLimit = stackTraceLimit;
  }
}
