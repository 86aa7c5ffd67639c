/**
 * Reads and writes record batches, log segments and the KRaft metadata log.
 *
 * @module
 */
export type {
  Batch,
  BatchInit,
  Codec,
  Compress,
  Decompress,
  LogRecord,
  RecordHeader,
  RecordInit,
} from "./batch.ts";
export type { BrokerHistory } from "./broker_history.ts";
export type { ByteSource } from "./byte_source.ts";
export { type ControlRecord, decodeControlRecord } from "./control_record.ts";
export { type CoordinatorRecord, decodeCoordinatorRecord } from "./coordinator_record.ts";
export { encodeBatch, encodePlainBatch } from "./encode_batch.ts";
export {
  type FetchedPartition,
  type FetchedRecords,
  readFetchedRecords,
} from "./fetched_records.ts";
export {
  decodeMetadataRecord,
  encodeMetadataRecord,
  type MetadataRecord,
} from "./metadata_record.ts";
export { openBatch } from "./open_batch.ts";
export type { OpenBatchOptions } from "./options.ts";
export { readBatches } from "./read_batches.ts";
export { readRecords } from "./read_records.ts";
export { readSegment, type ReadSegmentOptions } from "./read_segment.ts";
export { readRegistrations } from "./registrations.ts";
export type {
  BatchEvent,
  FieldIssue,
  RecordEvent,
  SegmentEvent,
  SegmentWarningEvent,
} from "./segment_event.ts";
export { createZstdDecompressor, validateZstdBlock } from "./compression/zstd.ts";
