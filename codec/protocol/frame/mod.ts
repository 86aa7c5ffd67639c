/**
 * Splitting a stream into frames, and encoding and decoding their headers. The root entry exports
 * the public part.
 *
 * @module
 */
export type { RequestHeader } from "../messages/request-header.ts";
export type { ResponseHeader } from "../messages/response-header.ts";
export type { ApiInfo } from "./api_info.ts";
export { apis } from "./apis.ts";
export { FrameReader } from "./frame_reader.ts";
export * from "./frames.ts";
export { findApi, isRemoved } from "./headers.ts";
