// Applies a topic's configs to a batch before it is appended, as Kafka's `LogValidator` does.

import { ErrorCode } from "../../protocol/catalog/constants.ts";
import type { Batch, CompressionCodec, LogRecord } from "../../protocol/records/batch.ts";
import { parseBatch } from "../../protocol/records/read_batches.ts";
import { rewriteBatch } from "../../protocol/records/rewrite_batch.ts";
import { readVarint } from "../../protocol/records/varint.ts";
import { DecodeError, type Reader, runDecode } from "../../protocol/wire/mod.ts";
import {
  BATCH_LIMITS_MESSAGE,
  type BatchDecoder,
  compressBatch,
  isCodecAvailable,
  NO_CODEC_MESSAGE,
} from "./batch_codec.ts";
import type { FakeConfigValues } from "../configs/config_store.ts";

const NO_TIMESTAMP = -1n;
/** Kafka lists every invalid record, which can make a response much larger than its request. */
const MAX_RECORD_ERRORS = 1000;

/** The fields of a Produce response for a rejected batch. */
export interface BatchError {
  readonly errorCode: number;
  readonly errorMessage?: string;
  readonly logStartOffset?: bigint;
  readonly recordErrors?: readonly { batchIndex: number; batchIndexErrorMessage: string }[];
}

/** Where and when a batch is appended. */
export interface AppendTarget {
  /** The topic and partition, such as `orders-0`. */
  readonly partitionName: string;
  readonly configs: FakeConfigValues;
  /** The time in epoch milliseconds. */
  readonly nowMs: bigint;
}

/** Returns the batch with the topic's compression and timestamp type, or why it is rejected. */
export function validateBatch(
  batch: Batch,
  target: AppendTarget,
  reader: BatchDecoder,
): Batch | BatchError {
  const { configs, nowMs } = target;
  const type = configs.getString("compression.type") as
    | CompressionCodec
    | "producer"
    | "uncompressed";
  const codec = type === "producer" ? batch.codec : type === "uncompressed" ? "none" : type;
  let { bytes, maxTimestamp } = batch;
  if (isCodecAvailable(batch.codec) && isCodecAvailable(codec)) {
    const content = readBatch(batch, reader, configs);
    if ("errorCode" in content) return content;
    const error = validateRecords(batch, content.records, target);
    if (error) return error;
    maxTimestamp = content.records
      .reduce((max, { timestamp }) => timestamp > max ? timestamp : max, NO_TIMESTAMP);
    if (codec !== batch.codec) bytes = compressBatch(bytes, content.payload, codec);
    const hasGrown = codec === "none" && bytes.length > batch.bytes.length;
    if (hasGrown && bytes.length > configs.getNumber("max.message.bytes")) {
      return { errorCode: ErrorCode.MESSAGE_TOO_LARGE, logStartOffset: -1n };
    }
  } else if (codec !== batch.codec || configs.getList("cleanup.policy").includes("compact")) {
    return { errorCode: ErrorCode.UNSUPPORTED_COMPRESSION_TYPE, errorMessage: NO_CODEC_MESSAGE };
  } else {
    // The records cannot be read, but the header has the first and the largest timestamp.
    const records = [batch.baseTimestamp, maxTimestamp]
      .map((timestamp) => ({ offset: 0n, timestamp, key: null, value: null }));
    const error = validateRecords(batch, records, target);
    if (error) return error;
  }

  const isAppendTime = configs.getString("message.timestamp.type") === "LogAppendTime";
  const keepsTimes = !isAppendTime && batch.timestampType === "create" &&
    maxTimestamp === batch.maxTimestamp;
  if (bytes === batch.bytes && keepsTimes) return batch;
  const rewritten = rewriteBatch(bytes === batch.bytes ? batch : parseBatch(bytes, 0, {}), {
    timestampType: isAppendTime ? "logAppend" : "create",
    maxTimestamp: isAppendTime ? nowMs : maxTimestamp,
  });
  return parseBatch(rewritten, 0, { crc: "skip" });
}

function readBatch(
  batch: Batch,
  reader: BatchDecoder,
  configs: FakeConfigValues,
): ReturnType<BatchDecoder["read"]> | BatchError {
  try {
    const content = reader.read(batch);
    const maxSize = configs.getNumber("max.decompressed.message.bytes");
    if (batch.codec === "none" || content.payload.length <= maxSize) return content;
    const { largest } = runDecode("Batch", 0, 0, measureRecords, content.payload, 0, {});
    return largest > maxSize ? { errorCode: ErrorCode.INVALID_RECORD } : content;
  } catch (error) {
    if (!(error instanceof DecodeError)) throw error;
    if (error.reason === "limit" || error.reason === "limit-memory") {
      return { errorCode: ErrorCode.MESSAGE_TOO_LARGE, errorMessage: BATCH_LIMITS_MESSAGE };
    }
    // Kafka has no error code for data that cannot be decompressed.
    const isInRecord = batch.codec === "none" || error.path.length > 0;
    return { errorCode: isInRecord ? ErrorCode.INVALID_RECORD : ErrorCode.UNKNOWN_SERVER_ERROR };
  }
}

function measureRecords(r: Reader): { largest: number } {
  let largest = 0;
  while (r.position < r.end) {
    const size = readVarint(r);
    r.take(size, "record");
    largest = Math.max(largest, size);
  }
  return { largest };
}

function validateRecords(
  batch: Batch,
  records: readonly Pick<LogRecord, "offset" | "timestamp" | "key" | "value">[],
  { partitionName, configs, nowMs }: AppendTarget,
): BatchError | undefined {
  const isCompacted = configs.getList("cleanup.policy").includes("compact");
  const isCreateTime = configs.getString("message.timestamp.type") === "CreateTime";
  const min = nowMs - BigInt(configs.getString("message.timestamp.before.max.ms")!);
  const max = nowMs + BigInt(configs.getString("message.timestamp.after.max.ms")!);
  const recordErrors: { batchIndex: number; batchIndexErrorMessage: string }[] = [];
  let hasInvalidTimestamp = false;
  for (const [batchIndex, { offset, timestamp, key, value }] of records.entries()) {
    if (recordErrors.length === MAX_RECORD_ERRORS) break;
    let message: string;
    if (isCompacted && key === null) {
      message =
        `Compacted topic cannot accept message without key in topic partition ${partitionName}`;
    } else if (isCreateTime && timestamp !== NO_TIMESTAMP && (timestamp < min || timestamp > max)) {
      hasInvalidTimestamp = true;
      message = `Timestamp ${timestamp} of message with offset ${offset} is out of range. ` +
        `The timestamp should be within [${min}, ${BigInt.asIntN(64, max)}]`;
    } else if (!isCreateTime && batch.timestampType === "logAppend") {
      hasInvalidTimestamp = true;
      message = `Invalid timestamp type in message DefaultRecord(offset=${offset}, ` +
        `timestamp=${timestamp}, key=${key?.length ?? 0} bytes, value=${value?.length ?? 0} ` +
        "bytes). Producer should not set timestamp type to LogAppendTime.";
    } else {
      continue;
    }
    recordErrors.push({ batchIndex, batchIndexErrorMessage: message });
  }
  if (recordErrors.length === 0) return undefined;
  const prefix = "One or more records have been rejected due to";
  if (hasInvalidTimestamp) {
    const errorMessage = `${prefix} invalid timestamp`;
    return { errorCode: ErrorCode.INVALID_TIMESTAMP, errorMessage, recordErrors };
  }
  const shown = recordErrors.slice(0, 3).map(({ batchIndex, batchIndexErrorMessage }) =>
    `RecordError(batchIndex=${batchIndex}, message='${batchIndexErrorMessage}')`
  );
  const errorMessage = `${prefix} ${recordErrors.length} record errors in total, and only ` +
    `showing the first three errors at most: [${shown.join(", ")}]`;
  return { errorCode: ErrorCode.INVALID_RECORD, errorMessage, recordErrors };
}
