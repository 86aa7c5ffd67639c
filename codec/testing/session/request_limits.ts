// The limits on a request that apply to every API. With them, a handler can take time and memory in
// proportion to its request, and still not block the process for more than about a second.

import { decodeRequestFrame, type RequestFrame } from "../../protocol/frame/frames.ts";
import type { ServerApi } from "../../protocol/wire/api.ts";
import { DecodeError } from "../../protocol/wire/errors.ts";
import { FakeBrokerError } from "../fake_broker_error.ts";

const MAX_ELEMENTS = 50_000;
const TOO_MANY_ELEMENTS = `its arrays have more than ${MAX_ELEMENTS} elements`;
const MAX_CHARACTERS = 8_000_000;
/** The limit on a string. V8 hashes one above 16,383 characters by its length, which slows maps. */
const MAX_STRING_LENGTH = 16_000;
/** An estimate of the heap that one decoded element uses. */
const ELEMENT_BYTES = 150;

/**
 * Decodes a request, and estimates the memory that it uses in bytes.
 *
 * @throws {DecodeError} If the request is malformed.
 * @throws {FakeBrokerError} If it exceeds a limit.
 */
export function readRequest(
  api: ServerApi<unknown, never>,
  frame: Uint8Array,
): RequestFrame<unknown> & { sizeBytes: number } {
  try {
    // Kafka ignores trailing bytes.
    const options = { allowTrailingBytes: true, limits: { elements: MAX_ELEMENTS } };
    const { header, body } = decodeRequestFrame(api, frame, options);
    return { header, body, sizeBytes: frame.length + measureBody(api.name, body) };
  } catch (error) {
    const isTooLarge = error instanceof DecodeError && error.expected.endsWith("limits.elements");
    if (!isTooLarge) throw error;
    throw createLimitError(api.name, TOO_MANY_ELEMENTS);
  }
}

/**
 * Checks the limits on strings, and returns the estimated memory of a request in bytes. A string
 * counts against the limit again for each element of the arrays next to it, because a handler can
 * repeat a topic name or a group ID for each partition, in a lookup or in a message.
 */
function measureBody(apiName: string, body: unknown): number {
  let bytes = 0;
  let characters = 0;
  let elements = 0; // The decoder does not count short lists of partition indexes.
  function visit(item: unknown, outerLength: number): void {
    const fields = typeof item === "object" && item ? Object.entries(item) : [["", item] as const];
    let length = outerLength;
    for (const [name, field] of fields) {
      if (typeof field !== "string") continue;
      // A config's `value` is exempt. It is never a map key, and can be as long as a certificate.
      if (field.length > MAX_STRING_LENGTH && name !== "value") {
        throw createLimitError(apiName, `a string has more than ${MAX_STRING_LENGTH} characters`);
      }
      length += field.length;
    }
    bytes += ELEMENT_BYTES + length - outerLength;
    characters += length;
    for (const [, field] of fields) {
      if (Array.isArray(field)) {
        elements += field.length;
        if (elements > MAX_ELEMENTS) throw createLimitError(apiName, TOO_MANY_ELEMENTS);
        for (const element of field) visit(element, length);
      } else if (field?.constructor === Object) visit(field, length);
    }
  }
  visit(body, 0);
  if (characters <= MAX_CHARACTERS) return bytes;
  throw createLimitError(
    apiName,
    `it has more than ${MAX_CHARACTERS} characters, counting a name for each of its partitions`,
  );
}

function createLimitError(api: string, problem: string): FakeBrokerError {
  return new FakeBrokerError(`The ${api} request is too large for the fake cluster: ${problem}.`);
}
