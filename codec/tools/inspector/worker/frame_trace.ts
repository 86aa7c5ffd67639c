// Maps the bytes of a frame to its fields.

import { formatCount } from "../../../capture/format.ts";
import { getInt32 } from "../../../capture/bytes.ts";
import { SIZE_BYTES } from "../../../capture/kafka/header.ts";
import { findMessage, registry } from "../../../protocol/catalog/registry.ts";
import type { Span } from "../../../protocol/inspect/span.ts";
import { traceMessage } from "../../../protocol/inspect/trace_message.ts";
import { RequestHeaderCodec } from "../../../protocol/messages/request-header.ts";
import { ResponseHeaderCodec } from "../../../protocol/messages/response-header.ts";
import type { Notice } from "../protocol.ts";
import type { DecodedFrame } from "./event_reader.ts";
import { SpanTree } from "./span_tree.ts";
import type { Topics } from "./topics.ts";

/** Bounds memory. A message of about 12 MB has this many spans. */
const MAX_SPANS = 300_000;

/**
 * Traces a frame, and returns its spans with any notices about the trace. The header and the body
 * are traced where the event has them, because a reading need not agree with the frame's own header.
 */
export function buildSpanTree(
  frame: DecodedFrame,
  topics: Topics,
): { spanTree: SpanTree; notices: Notice[] } {
  const { event, bytes, limits } = frame;
  const { apiKey = -1, direction, header, version, range, reading, masked } = event;
  const options = { maxSpans: MAX_SPANS, allowTrailingBytes: true, limits };
  const codec = reading ? findMessage(reading.name) : registry.api(apiKey)?.[direction];
  const headerStart = reading?.headerStart ?? SIZE_BYTES;
  const bodyStart = Math.min(event.bodyStart, bytes.length);
  const whole = { start: 0, end: bytes.length, path: [], role: "field", parent: -1 } as const;
  const spans: Span[] = [{ ...whole, part: "frame", type: "frame" }];
  const append = (part: Span["part"], offset: number, added: readonly Span[]) => {
    const first = spans.length;
    for (const span of added) {
      const parent = span.parent < 0 ? 0 : first + span.parent;
      spans.push({ ...span, part, parent, start: offset + span.start, end: offset + span.end });
    }
  };

  if (headerStart === SIZE_BYTES && bytes.length >= SIZE_BYTES) {
    const size = {
      end: SIZE_BYTES,
      type: "int32",
      role: "length",
      value: getInt32(bytes, 0),
    } as const;
    append("frame", 0, [{ ...spans[0]!, ...size }]);
  }
  if (headerStart < bodyStart) {
    const headerCodec = direction === "request" ? RequestHeaderCodec : ResponseHeaderCodec;
    const headerBytes = bytes.subarray(headerStart, bodyStart);
    const trace = traceMessage<object>(headerCodec, headerBytes, header.headerVersion!, options);
    append("header", headerStart, trace.spans);
  }
  const body = bytes.subarray(bodyStart);
  const trace = codec && masked !== "body"
    ? traceMessage(codec, body, version!, { ...options, missing: range.missing })
    : undefined;
  if (trace?.spans.length) append("body", bodyStart, trace.spans);
  else if (body.length > 0) {
    const opaque = { ...whole, end: body.length, part: "body", type: "bytes" } as const;
    append("body", bodyStart, [opaque, { ...opaque, role: "data", parent: 0 }]);
  }

  const notices: Notice[] = [];
  if (trace?.omitted) {
    const text = `The tree is too large and omits ${formatCount(trace.omitted, "field")}.`;
    notices.push({ severity: "warning", text });
  }
  return { spanTree: new SpanTree(frame, spans, codec?.name, topics), notices };
}
