// Interleaves the two directions of a stored connection, which have no timestamps to order them.

import { type ByteSource, ByteWindow, readChunks } from "../protocol/records/byte_source.ts";
import { concatBytes } from "../protocol/records/concat_bytes.ts";
import { DecodeError } from "../protocol/wire/mod.ts";
import type { Direction } from "./event.ts";
import { identifyOtherProtocol } from "./kafka/other_protocols.ts";
import type { ParsedText } from "./text/parser.ts";
import { decodeTextFile, isOneDirection, looksLikeText, readText } from "./text/read_text.ts";

/** The requests to read ahead before any responses. It is well below the tracker's in-flight limit. */
const MAX_REQUEST_LEAD = 4_096;
/** A response has at least 8 bytes, so one read contains at most `MAX_REQUEST_LEAD` of them. */
const READ_BYTES = MAX_REQUEST_LEAD * 8;
/** Enough for a few responses, which show whether their requests have been read yet. */
const PROBE_BYTES = 64;

/** Bytes of one direction, or a remark about how a text was read. */
type Part = { readonly direction: Direction; readonly bytes: Uint8Array } | {
  readonly note: string;
};

/**
 * Reads requests before their responses, but switches to the responses before the tracker would
 * drop old requests. The order depends only on the data, never on which source is faster.
 *
 * @param getRequestLead Returns the value of `KafkaTracker.getRequestLead()`.
 */
export async function* interleaveStreams(
  requests: ByteSource,
  responses: ByteSource,
  getRequestLead: () => number,
): AsyncGenerator<Part> {
  readChunks(responses); // If this source is invalid, throw before the other one is locked.
  const windows = { request: new ByteWindow(requests), response: new ByteWindow(responses) };
  const unread = new Set<Direction>(["request", "response"]);
  const read = async (direction: Direction, maxBytes = READ_BYTES): Promise<Part | undefined> => {
    const window = windows[direction];
    if (!await window.fill(1)) return undefined;
    if (unread.delete(direction) && await isTextFile(window)) {
      await window.fill(Infinity);
      const { format, chunks, notes } = readDirection(window.bytes, direction);
      windows[direction] = new ByteWindow(concatBytes(chunks.map(({ bytes }) => bytes)));
      return { note: [`Read the ${direction}s as ${format}`, ...notes].join(". ") };
    }
    const bytes = window.bytes.subarray(0, maxBytes);
    window.consume(bytes.length);
    return { direction, bytes };
  };
  try {
    for (let isProbe = false;;) {
      // A large lead may also mean that responses were lost, so probe before reading many of them.
      const lead = getRequestLead();
      const probeSucceeded = isProbe && lead >= 0;
      isProbe = !isProbe && lead >= MAX_REQUEST_LEAD;
      const next = probeSucceeded || isProbe
        ? await read("response", isProbe ? PROBE_BYTES : READ_BYTES) ?? await read("request")
        : await read("request") ?? await read("response");
      if (next === undefined) return;
      yield next;
    }
  } finally {
    // Errors are ignored, because they cannot affect the data already read.
    await Promise.allSettled([windows.request.close(), windows.response.close()]);
  }
}

/** Returns whether a source is text that describes bytes, and not a text protocol such as HTTP. */
async function isTextFile(window: ByteWindow): Promise<boolean> {
  if (window.bytes[0] === 0) return false; // The size of a frame, so there is no need to wait.
  await window.fill(PROBE_BYTES);
  return looksLikeText(window.bytes.subarray(0, PROBE_BYTES)) &&
    identifyOtherProtocol(window.bytes) === undefined;
}

/** Parses the text of one direction. An error says which of the two it is about. */
function readDirection(file: Uint8Array, direction: Direction): ParsedText {
  try {
    const parsed = readText(decodeTextFile(file));
    if (isOneDirection(parsed)) return parsed;
    const problem = "the text has packets or both directions. Decode it alone";
    throw new DecodeError({
      reason: "unknown-format",
      subject: "text",
      path: [],
      offset: 0,
      problem,
    });
  } catch (error) {
    if (!(error instanceof DecodeError)) throw error;
    const problem = `in the ${direction}s, ${error.problem}`;
    throw new DecodeError({ ...error, subject: "text", problem });
  }
}
