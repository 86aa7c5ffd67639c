// Interleaves the two directions of a stored connection, which have no timestamps to order them.

import { type ByteSource, ByteWindow, readChunks } from "../protocol/records/byte_source.ts";
import type { Direction } from "./event.ts";

/** The requests to read ahead before any responses. It is well below the tracker's in-flight limit. */
const MAX_REQUEST_LEAD = 4_096;
/** A response has at least 8 bytes, so one read contains at most `MAX_REQUEST_LEAD` of them. */
const READ_BYTES = MAX_REQUEST_LEAD * 8;
/** Enough for a few responses, which show whether their requests have been read yet. */
const PROBE_BYTES = 64;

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
): AsyncGenerator<{ readonly direction: Direction; readonly bytes: Uint8Array }> {
  readChunks(responses); // If this source is invalid, throw before the other one is locked.
  const windows = { request: new ByteWindow(requests), response: new ByteWindow(responses) };
  const read = async (direction: Direction, maxBytes = READ_BYTES) => {
    const window = windows[direction];
    if (!await window.fill(1)) return undefined;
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
