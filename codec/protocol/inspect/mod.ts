/**
 * Traces which bytes of a message or frame became which field, for hex views and debugging.
 *
 * @experimental
 * @module
 */

// Trace bytes to fields
export { traceMessage } from "./trace_message.ts";
export { traceRequestFrame, traceResponseFrame } from "./trace_frame.ts";
export type { Trace, TraceOptions } from "./tracer.ts";
export type { Span } from "./span.ts";
export { formatPath } from "../wire/errors.ts";
