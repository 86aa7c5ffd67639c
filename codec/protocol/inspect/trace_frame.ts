import { PREFIX } from "../frame/frame_size.ts";
import { decodeRequestFrame, decodeResponseFrame } from "../frame/frames.ts";
import type { RequestHeader } from "../messages/request-header.ts";
import type { ResponseHeader } from "../messages/response-header.ts";
import type { Api, ServerApi } from "../wire/api.ts";
import type { DecodeError } from "../wire/errors.ts";
import { readInt16, readInt32 } from "../wire/read.ts";
import type { DecodeOptions } from "../wire/reader.ts";
import type { RegistryApi } from "../wire/registry.ts";
import { checkBytes } from "../wire/writer.ts";
import type { Span } from "./span.ts";
import type { DraftSpan } from "./span_list.ts";
import { type Trace, type TraceOptions, Tracer, tryDecode } from "./tracer.ts";

/** The decoders for one direction of an API. */
interface FrameDecoder<Body, Header> {
  readonly apiName: string;
  readonly direction: "Request" | "Response";
  /** Decodes only the header, so that it is available even if the body is invalid. */
  decodeHeader(frame: Uint8Array, options: DecodeOptions): Header;
  decodeFrame(frame: Uint8Array, options: DecodeOptions): { body: Body; version?: number };
}

/**
 * Decodes a response frame and records which bytes became which field.
 *
 * It accepts the same input as `decodeResponseFrame`, but returns errors instead of throwing them. A
 * truncated frame is decoded as far as possible. If only the size prefix is wrong, the result may
 * have both an `error` and a complete `message`.
 *
 * @param frame One frame including its size prefix. Spans and errors are relative to it.
 * @param version The version of the request.
 * @throws {TypeError} If `frame` is not a `Uint8Array`.
 * @example
 * ```ts
 * import assert from "node:assert/strict";
 * import { traceResponseFrame } from "kafka-wire/inspect";
 * import { ApiVersions } from "kafka-wire/messages/api-versions";
 *
 * const frame = Uint8Array.of(0, 0, 0, 10, 0, 0, 0, 1, 0, 35, 0, 0, 0, 0);
 * const { spans, header } = traceResponseFrame(ApiVersions, frame, 0);
 * assert.equal(header?.correlationId, 1);
 * assert.deepEqual(spans.filter(({ start }) => start === 8).at(-1)?.path, ["errorCode"]);
 * ```
 *
 * @experimental
 */
export function traceResponseFrame<Res extends object>(
  api: Api<never, Res>,
  frame: Uint8Array,
  version: number,
  options?: TraceOptions,
): Trace<Res, ResponseHeader> & { readonly version: number };
/**
 * Traces a response frame with an API from a registry.
 *
 * @experimental
 */
export function traceResponseFrame(
  api: RegistryApi,
  frame: Uint8Array,
  version: number,
  options?: TraceOptions,
): Trace<object, ResponseHeader> & { readonly version: number };
export function traceResponseFrame<Res extends object>(
  api: Api<never, Res>,
  frame: Uint8Array,
  version: number,
  options: TraceOptions = {},
): Trace<Res, ResponseHeader> & { readonly version: number } {
  const headerOnly = { ...api, decodeResponse: (body: Uint8Array) => body };
  const trace = traceFrame(frame, options, {
    apiName: api.name,
    direction: "Response",
    decodeHeader: (bytes, options) =>
      decodeResponseFrame(headerOnly, bytes, version, options).header,
    decodeFrame: (bytes, options) => decodeResponseFrame(api, bytes, version, options),
  });
  return { ...trace, version: trace.version ?? version };
}

/**
 * Decodes a request frame and records which bytes became which field.
 *
 * Unlike `decodeRequestFrame`, it returns errors instead of throwing them, and reports trailing bytes
 * by default. A truncated frame is decoded as far as possible. If only the size prefix is wrong, the
 * result may have both an `error` and a complete `message`. For an unsupported version, only the
 * header is traced, and for another API only its key, version and correlation ID.
 *
 * @param frame One frame including its size prefix. Spans and errors are relative to it.
 * @throws {TypeError} If `frame` is not a `Uint8Array`.
 * @example
 * ```ts
 * import assert from "node:assert/strict";
 * import { encodeRequestFrame, Metadata, MetadataServer } from "kafka-wire";
 * import { traceRequestFrame } from "kafka-wire/inspect";
 *
 * const frame = encodeRequestFrame(Metadata, { correlationId: 7 }, { topics: null }, 1);
 * const { spans, version } = traceRequestFrame(MetadataServer, frame);
 * assert.equal(version, 1);
 * assert.deepEqual(spans.filter(({ start }) => start === 14).at(-1)?.path, ["topics"]);
 * ```
 *
 * @experimental
 */
export function traceRequestFrame<Req extends object>(
  api: ServerApi<Req, never>,
  frame: Uint8Array,
  options?: TraceOptions,
): Trace<Req, RequestHeader>;
/**
 * Traces a request frame with an API from a registry.
 *
 * @experimental
 */
export function traceRequestFrame(
  api: RegistryApi,
  frame: Uint8Array,
  options?: TraceOptions,
): Trace<object, RequestHeader>;
export function traceRequestFrame<Req extends object>(
  api: ServerApi<Req, never>,
  frame: Uint8Array,
  options: TraceOptions = {},
): Trace<Req, RequestHeader> {
  const anyVersion = { minVersion: -32_768, maxVersion: 32_767 };
  const headerOnly = { ...api, ...anyVersion, decodeRequest: (body: Uint8Array) => body };
  const allowTrailingBytes = options?.allowTrailingBytes ?? false;
  const trace = traceFrame(
    frame,
    { ...options, allowTrailingBytes },
    {
      apiName: api.name,
      direction: "Request",
      decodeHeader: (bytes, options) => decodeRequestFrame(headerOnly, bytes, options).header,
      decodeFrame: (bytes, options) => decodeRequestFrame(api, bytes, options),
    },
  );
  const isVersion = ({ part, path }: Span) => part === "header" && path[0] === "requestApiVersion";
  const version = trace.header?.requestApiVersion ?? trace.spans.find(isVersion)?.value ?? null;
  return { ...trace, version: version as number | null };
}

/** The result's `version` is `null` unless `decodeFrame` returns one. */
function traceFrame<Body, Header>(
  frame: Uint8Array,
  options: TraceOptions,
  decoder: FrameDecoder<Body, Header>,
): Trace<Body, Header> {
  checkBytes("trace frame", frame);
  const { buffer, byteOffset, length } = frame;
  const size = length < PREFIX ? undefined : new DataView(buffer, byteOffset).getInt32(0);
  const missing = (size ?? NaN) - (length - PREFIX); // Negative if there are trailing bytes.
  const sizeError = missing === 0
    ? undefined
    : tryDecode(() => decoder.decodeFrame(frame, {})).error;
  const repaired = sizeError ? repairSize(frame, size, sizeError) : frame;

  const root = { start: 0, path: [], part: "frame" } as const;
  const end = (repaired ?? frame).length;
  const spans: DraftSpan[] = [{ ...root, end, type: "frame", role: "field", parent: -1 }];
  if (size !== undefined) {
    spans.push({ ...root, end: PREFIX, type: "int32", role: "length", parent: 0, value: size });
  }
  const trace = repaired
    ? traceHeaderAndBody(repaired, spans, { ...options, missing }, decoder)
    : { spans, omitted: 0, version: null };
  // An error inside the header or body is more specific, so it replaces the size error.
  return sizeError ? { error: sizeError, ...trace } : trace;
}

/** Returns a frame whose prefix matches its length, or `undefined` if the input is not a frame. */
function repairSize(frame: Uint8Array, size = 0, { reason }: DecodeError): Uint8Array | undefined {
  if (reason === "trailing-bytes") return frame.subarray(0, PREFIX + size);
  if (reason !== "truncated" || frame.length < PREFIX) return undefined;
  const copy = new Uint8Array(frame);
  new DataView(copy.buffer).setInt32(0, frame.length - PREFIX);
  return copy;
}

function traceHeaderAndBody<Body, Header>(
  frame: Uint8Array,
  spans: DraftSpan[],
  options: TraceOptions,
  { apiName, direction, decodeHeader, decodeFrame }: FrameDecoder<Body, Header>,
): Trace<Body, Header> {
  const headerTracer = new Tracer("header", `${direction}Header`, frame, options);
  const headerReader = headerTracer.createReader;
  const headerResult = tryDecode(() => decodeHeader(frame, { ...options, headerReader }));
  if (!headerTracer.hasStarted) {
    // The request was rejected before its header was read. Trace the fields common to all headers.
    const reader = headerReader(frame.subarray(PREFIX), options);
    tryDecode(() => {
      readInt16(reader, "requestApiKey");
      readInt16(reader, "requestApiVersion");
      readInt32(reader, "correlationId");
    });
  }
  const header = headerTracer.finish(headerResult);
  appendSpans(spans, header.spans);
  if (headerResult.error) {
    return { spans, omitted: header.omitted, version: null, error: header.error! };
  }

  const bodyTracer = new Tracer("body", `${apiName}${direction}`, frame, options);
  const { value, error } = tryDecode(() => decodeFrame(frame, bodyTracer.decodeOptions));
  const body = bodyTracer.finish(error ? { error } : { value: value.body });
  appendSpans(spans, body.spans);
  const omitted = header.omitted + body.omitted;
  return { ...body, spans, omitted, header: headerResult.value, version: value?.version ?? null };
}

/** Appends the spans of a header or body as children of the frame's span. */
function appendSpans(spans: DraftSpan[], added: readonly DraftSpan[]): void {
  const firstIndex = spans.length;
  for (const span of added) {
    span.parent = span.parent < 0 ? 0 : span.parent + firstIndex;
    spans.push(span);
  }
}
