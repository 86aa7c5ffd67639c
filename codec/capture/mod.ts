/**
 * Decodes Kafka traffic from packet captures, raw byte streams, hex dumps and log segments into
 * events. Use `kafka-wire/analysis` to filter, summarise and format them.
 *
 * @module
 */

// Decode captures
export { type CaptureReading, decodeCapture, decodeStreams } from "./decode_capture.ts";
export type { CaptureLimits, CaptureOptions } from "./options.ts";
export { KafkaTracker } from "./kafka/kafka_tracker.ts";
export { openBatches } from "./kafka/record_sets.ts";
export { KeyLog } from "./tls/key_log.ts";
export type { TlsCrypto } from "../platform/tls_crypto.ts";

// Identify bytes
export { identifyBytes, type IdentifyOptions, type Reading } from "./identify/identify_bytes.ts";

// Work with the events of a capture
export type {
  ByteRange,
  CaptureEvent,
  CaptureStatistics,
  ConnectionEventBase,
  Direction,
  FrameEventBase,
  FrameHeader,
  GapEvent,
  LogBatchEvent,
  LogRecordEvent,
  Masked,
  MessageEvent,
  MessageEventBase,
  RecordBatch,
  RecordSet,
  SaslEvent,
  SkippedCounts,
  TcpConnectionEvent,
  TlsInfo,
  UndecodableEvent,
  WarningEvent,
} from "./event.ts";
export type { CaptureTime, TcpEndpoint } from "./packet.ts";
