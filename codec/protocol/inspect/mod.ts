/**
 * Traces which bytes of a message or frame became which field, for hex views and debugging.
 *
 * @module
 */
export { findFieldSpans, findSpanAt } from "./find_spans.ts";
export type { Span } from "./span.ts";
export { traceRequestFrame, traceResponseFrame } from "./trace_frame.ts";
export { traceMessage } from "./trace_message.ts";
export type { Trace, TraceOptions } from "./tracer.ts";
