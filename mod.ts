/**
 * Kafka's wire protocol for any JavaScript: the front door.
 *
 * Errors, limits, frames, registries, and the connection machine with its redirect rules. Messages are imported by
 * API, each from an entry of its own, such as `kafka-wire/messages/metadata`; the JSON mapping is `kafka-wire/json`.
 *
 * @module
 */
export {
  type Api,
  type Bytes,
  Cursor,
  DecodeError,
  type DecodeLimits,
  type DecodeOptions,
  type DecodeReason,
  detach,
  EncodeError,
  formatPath,
  type InvalidText,
  type Key,
  type MessageCodec,
  type MessageModule,
  type MessageType,
  type Path,
  Reader,
  type Registry,
  registryOf,
  type ServerApi,
  type TaggedField,
  ZERO_UUID,
} from "./codec/protocol/wire/mod.ts";
export * from "./codec/protocol/frame/mod.ts";
export * from "./codec/client/machine/mod.ts";
export * from "./codec/client/redirect/mod.ts";
export * from "./codec/client/connection/mod.ts";
