/**
 * The machine-readable cause of a {@linkcode DecodeError}.
 *
 * - `truncated`: the input ends in the middle of a value.
 * - `length-out-of-range`: a length or count is negative or larger than the remaining input.
 * - `varint-range`: a varint has more bits than its type allows.
 * - `null-not-allowed`: a field is null in a version where it is not nullable.
 * - `invalid-utf8`: a string is not valid UTF-8.
 * - `tag-duplicate`: a known tagged field appears twice.
 * - `tag-size`: the declared size of a tagged field differs from the size of its value.
 * - `trailing-bytes`: there are bytes after the last field.
 * - `unsupported-version`: the version, API key or record type is not supported.
 * - `limit`: a configured limit was exceeded.
 * - `limit-memory`: the decoded value would use more memory than `limits.budget`.
 * - `corrupt`: a checksum, record batch or compressed block is invalid.
 * - `missing-decompressor`: no decompressor was provided for a batch's compression type.
 * - `unknown-format`: the input is not in any supported capture format.
 * - `not-kafka`: the peer speaks another protocol, such as TLS or HTTP.
 * - `invalid-json`: text is not valid JSON, or does not match the message's schema.
 */
export type DecodeReason =
  | "truncated"
  | "length-out-of-range"
  | "varint-range"
  | "null-not-allowed"
  | "invalid-utf8"
  | "tag-duplicate"
  | "tag-size"
  | "trailing-bytes"
  | "unsupported-version"
  | "limit"
  | "limit-memory"
  | "corrupt"
  | "missing-decompressor"
  | "unknown-format"
  | "not-kafka"
  | "invalid-json";

/** Returns whether decoding has stopped at a limit, so that the input may well be valid. */
export function isOverLimit(reason: DecodeReason | undefined): boolean {
  return reason === "limit" || reason === "limit-memory";
}

/** The field names and array indexes that lead to a value, such as `["topics", 0, "name"]`. */
export type Path = readonly (string | number)[];

/**
 * Thrown when input cannot be decoded.
 *
 * The error describes structure only. It contains no decoded strings or payload bytes, so it is
 * safe to log.
 *
 * @example
 * ```ts
 * import assert from "node:assert/strict";
 * import { decodeMetadataResponse } from "kafka-wire";
 *
 * assert.throws(() => decodeMetadataResponse(Uint8Array.of(0, 0, 0, 1, 0, 0), 0), {
 *   name: "DecodeError",
 *   reason: "length-out-of-range",
 *   path: ["brokers"],
 *   offset: 0,
 * });
 * ```
 */
export class DecodeError extends Error {
  /** The machine-readable cause. */
  declare readonly reason: DecodeReason;
  /** The field that could not be decoded. */
  declare readonly path: Path;
  /**
   * The position of the invalid count, length, tag or value, in bytes from the start of the input.
   * For JSON input, it is an index into the string.
   */
  declare readonly offset: number;
  /** What the decoder expected, or `""` if there is nothing to compare. */
  declare readonly expected: string;
  /** What the decoder found, or `""` if there is nothing to compare. */
  declare readonly found: string;
  /** The description of the failure: `message` without the location and any advice. */
  declare readonly problem: string;

  /** Creates an error. Pass `expected` and `found`, or `problem`, or all three. */
  constructor(details: {
    readonly reason: DecodeReason;
    /** What was being decoded, such as `MetadataResponse`. */
    readonly subject: string;
    readonly path: Path;
    readonly offset: number;
    /** The unit of `offset`. Defaults to `"byte"`. */
    readonly unit?: "byte" | "character";
    readonly expected?: string | undefined;
    readonly found?: string | undefined;
    /** Defaults to "expected …, found …". */
    readonly problem?: string | undefined;
    /**
     * Advice for the application that called the decoder. It is not part of `problem`, so library
     * code that wraps this error leaves it out.
     *
     * @internal
     */
    readonly advice?: string | undefined;
  }) {
    checkUsage(Array.isArray(details?.path), "new DecodeError({ reason, subject, path, offset })");
    const { reason, subject, path, offset, unit = "byte", expected = "", found = "" } = details;
    const { problem = `expected ${expected}, found ${found}` } = details;
    const text = details.advice ? `${problem}. ${details.advice}` : problem;
    super(`Cannot decode ${formatPath([subject, ...path])} at ${unit} ${offset}: ${text}`);
    Object.assign(this, { name: "DecodeError", reason, path, offset, expected, found, problem });
  }
}

/** The argument of the {@linkcode DecodeError} constructor. */
export type DecodeErrorDetails = ConstructorParameters<typeof DecodeError>[0];

/**
 * Thrown when a value cannot be encoded: it has the wrong type, is out of range, or uses a field
 * that the chosen version does not have.
 *
 * Nothing has been written when it is thrown. The error names the type of the invalid value but
 * never the value itself, so it is safe to log.
 */
export class EncodeError extends Error {
  /** The field that could not be encoded. */
  declare readonly path: Path;
  /** What the field accepts, or `""` if there is nothing to compare. */
  declare readonly expected: string;
  /** The kind of value that was passed, or `""` if there is nothing to compare. */
  declare readonly found: string;
  /** The description of the failure: the part of `message` that follows the location. */
  declare readonly problem: string;
  /**
   * If an encoder was given a value for a field that this version lacks, the versions that have the
   * field, as in Kafka's schemas: `"3"`, `"0-4"` or `"5+"`.
   *
   * @internal
   */
  declare readonly fieldVersions?: string;

  /** Creates an error that describes a problem with the field of `subject` at `path`. */
  constructor(subject: string, path: Path, problem: string);
  /** Creates an error whose problem is "expected …, found …". */
  constructor(subject: string, path: Path, expected: string, found: string);
  constructor(subject: string, path: Path, text: string, found?: string) {
    checkUsage(Array.isArray(path), "new EncodeError(subject, path, problem)");
    const expected = found === undefined ? "" : text;
    const problem = found === undefined ? text : `expected ${expected}, found ${found}`;
    super(`Cannot encode ${formatPath([subject, ...path])}: ${problem}`);
    Object.assign(this, { name: "EncodeError", path, expected, found: found ?? "", problem });
  }
}

/**
 * Formats a path as a JavaScript property access.
 *
 * @example
 * ```ts
 * import assert from "node:assert/strict";
 * import { formatPath } from "kafka-wire/inspect";
 *
 * assert.equal(formatPath(["topics", 49, "name"]), "topics[49].name");
 * ```
 *
 * @experimental
 */
export function formatPath(path: Path): string {
  return path.map((key, i) => typeof key === "number" ? `[${key}]` : i ? `.${key}` : key).join("");
}

/** Throws a `TypeError` that shows the right call, for arguments that only JavaScript allows. */
export function checkUsage(isValid: boolean, usage: string): void {
  if (!isValid) throw new TypeError(`Invalid arguments: expected ${usage}`);
}

/** Returns a number as text, and only the type of any other value, which might be a secret. */
export function describeNumber(value: unknown): string {
  return typeof value === "number" ? `${value}` : typeof value;
}
