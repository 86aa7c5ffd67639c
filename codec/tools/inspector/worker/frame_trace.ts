// Maps the bytes of a frame to its fields.

import type { FrameEvent } from "../../../analysis/event_fields.ts";
import { formatCount } from "../../../capture/format.ts";
import { registry } from "../../../protocol/catalog/registry.ts";
import type { Span } from "../../../protocol/inspect/span.ts";
import { traceRequestFrame, traceResponseFrame } from "../../../protocol/inspect/trace_frame.ts";
import type { MessageCodec } from "../../../protocol/wire/api.ts";
import { toDataView } from "../../../protocol/wire/bytes.ts";
import type { Notice } from "../protocol.ts";
import type { DecodedFrame } from "./event_reader.ts";
import { SpanTree } from "./span_tree.ts";
import type { Topics } from "./topics.ts";

/** Bounds memory. A message of about 12 MB has this many spans. */
const MAX_SPANS = 300_000;

/** The fields at the start of every header version. */
const HEADER_FIELDS = {
  request: [["requestApiKey", 4, 2], ["requestApiVersion", 6, 2], ["correlationId", 8, 4]],
  response: [["correlationId", 4, 4]],
} as const;

/** Traces a frame, and returns its spans with any notices about the trace. */
export function buildSpanTree(
  frame: DecodedFrame,
  topics: Topics,
): { spanTree: SpanTree; notices: Notice[] } {
  const { event, bytes } = frame;
  const codec = event.apiKey === undefined
    ? undefined
    : registry.api(event.apiKey)?.[event.direction];
  const isTraceable = codec && event.masked !== "body";
  const trace = isTraceable ? traceWithCodec(codec, frame) : undefined;
  const spans = trace?.spans ?? traceUnknownFrame(event, bytes);
  const notices: Notice[] = [];
  if (trace?.omitted) {
    const text = `The tree is too large and omits ${formatCount(trace.omitted, "field")}.`;
    notices.push({ severity: "warning", text });
  }
  return { spanTree: new SpanTree(frame, spans, codec?.name, topics), notices };
}

function traceWithCodec(codec: MessageCodec, { event, bytes, limits }: DecodedFrame) {
  const { minVersion, maxVersion, flexibleFrom, decode, encode } = codec;
  const name = codec.name.replace(/(?:Request|Response)$/, "");
  const api = { name, key: codec.apiKey!, minVersion, maxVersion, flexibleFrom };
  const options = { maxSpans: MAX_SPANS, allowTrailingBytes: true, limits };
  if (event.direction === "response") {
    const version = event.requestedVersion ?? event.version ?? 0;
    const clientApi = { ...api, encodeRequest: encode, decodeResponse: decode };
    return traceResponseFrame(clientApi, bytes, version, options);
  }
  const serverApi = { ...api, decodeRequest: decode, encodeResponse: encode };
  return traceRequestFrame(serverApi, bytes, options);
}

/** Returns spans for a frame whose fields are unknown or masked: its length, header and opaque body. */
function traceUnknownFrame({ direction, bodyStart }: FrameEvent, bytes: Uint8Array): Span[] {
  const { length } = bytes;
  const spans: Span[] = [];
  const defaults = { start: 0, end: length, path: [], role: "field", parent: 0 } as const;
  const add = (part: Span["part"], type: Span["type"], rest: Partial<Span>) =>
    spans.push({ ...defaults, part, type, ...rest }) - 1;
  add("frame", "frame", { parent: -1 });
  if (length < 8) return spans;

  const view = toDataView(bytes);
  add("frame", "int32", { end: 4, role: "length", value: view.getInt32(0) });
  const headerEnd = Math.min(bodyStart, length);
  const header = add("header", "struct", { start: 4, end: headerEnd });
  for (const [name, start, size] of HEADER_FIELDS[direction]) {
    if (start + size > Math.min(length, bodyStart)) break;
    const value = size === 2 ? view.getInt16(start) : view.getInt32(start);
    const field = { start, end: start + size, path: [name], parent: header, value };
    add("header", size === 2 ? "int16" : "int32", field);
  }
  if (headerEnd < length) {
    const body = add("body", "bytes", { start: headerEnd });
    add("body", "bytes", { start: headerEnd, role: "data", parent: body });
  }
  return spans;
}
