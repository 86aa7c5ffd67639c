// The events of `readSegment`.

import type { DecodeError, Path } from "../wire/mod.ts";
import type { Batch, LogRecord } from "./batch.ts";
import type { ControlRecord } from "./control_record.ts";
import type { CoordinatorRecord } from "./coordinator_record.ts";
import type { MetadataRecord } from "./metadata_record.ts";

/** An event of `readSegment`. Events are in file order. */
export type SegmentEvent = BatchEvent | RecordEvent | SegmentWarningEvent;

/** An error in one field of a batch or record. The other fields are still valid. */
export interface FieldIssue {
  /** The path of the field, such as `["crc"]` or `["value", "brokerId"]`. */
  readonly path: Path;
  /** The byte position in the batch, the decompressed data, the key or the value. */
  readonly offset: number;
  /** The error message. It contains no record data. */
  readonly what: string;
  /** The underlying error. */
  readonly error: DecodeError;
}

/** A record batch. If it could be read, the events of its records follow. */
export interface BatchEvent extends Omit<Batch, "offset"> {
  /** Identifies the event type. */
  readonly kind: "batch";
  /** The event number, starting at 1. */
  readonly id: number;
  /** The byte position of the batch in the file. */
  readonly fileOffset: number;
  /** Whether the checksum is correct. If it is not, the records are not read. */
  readonly crcValid: boolean;
  /** Why the records could not be read. Empty if they could. */
  readonly issues: readonly FieldIssue[];
}

/** A record, with its decoded content if it is one of Kafka's internal records. */
export interface RecordEvent extends Omit<LogRecord, "timestamp"> {
  /** Identifies the event type. */
  readonly kind: "record";
  /** The event number, starting at 1. */
  readonly id: number;
  /** The `id` of the record's batch event. */
  readonly batch: number;
  /** The timestamp in epoch milliseconds, or -1. */
  readonly time: bigint;
  /** For the metadata log, the decoded record or, if decoding failed, its undecoded body. */
  readonly metadata?: MetadataRecord | {
    readonly type: number;
    readonly version: number;
    readonly body: Uint8Array;
  };
  /** For a control batch, the decoded control record. */
  readonly control?: ControlRecord;
  /** For a coordinator's topic, the decoded key and value. */
  readonly coordinator?: CoordinatorRecord;
  /** Why the content could not be decoded. Empty if it could. */
  readonly issues: readonly FieldIssue[];
}

/** A region of the file that was not read as a batch. */
export interface SegmentWarningEvent {
  /** Identifies the event type. */
  readonly kind: "warning";
  /** The event number, starting at 1. */
  readonly id: number;
  /**
   * - `partial`: the file ends in the middle of a batch, as after an unclean shutdown.
   * - `preallocated`: the file ends with zeros (`log.preallocate`).
   * - `corrupt`: invalid data, up to the next batch with a valid checksum.
   * - `scan-limit`: the search for that batch was too expensive, so the rest was skipped.
   * - `too-large`: a batch is larger than `limits.batchBytes`, and was skipped.
   */
  readonly code: "partial" | "preallocated" | "corrupt" | "scan-limit" | "too-large";
  /** A description for display. */
  readonly text: string;
  /** The byte position of the region in the file. */
  readonly fileOffset: number;
  /** The size of the region in bytes. */
  readonly bytes: number;
  /** Usually 1. After ten warnings of one code, the rest are combined into one at the end. */
  readonly count: number;
  /** The cause of a `corrupt` or `too-large` warning. */
  readonly error?: DecodeError;
}
