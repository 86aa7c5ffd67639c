// Decodes the `records` fields of messages in two steps: the batch headers while the frame is
// decoded, and the records later, because decompression is asynchronous.

import { recordFields } from "../../protocol/catalog/field_locations.ts";
import {
  type Batch,
  type FieldIssue,
  type LogRecord,
  openBatch,
  readBatches,
  type SegmentEvent,
} from "../../protocol/records/mod.ts";
import {
  getRecordContent,
  readRecordContent,
  toFieldIssue,
} from "../../protocol/records/record_content.ts";
import { DecodeError, type Registry } from "../../protocol/wire/mod.ts";
import type { CaptureEvent, MessageEvent, RecordBatch, RecordSet } from "../event.ts";
import type { CaptureOptions } from "../options.ts";
import { findFields } from "./fields.ts";
import { redactRecordContent, redactRecordData } from "./redaction.ts";
import type { TopicNames } from "./topic_names.ts";

const RECORDS_PATHS: ReadonlyMap<string, readonly string[]> = /* @__PURE__ */ new Map(
  recordFields.map(({ message, path }) => [message, path]),
);

/** The original of each batch in an event. A redacted event must not expose its bytes. */
const originals = /* @__PURE__ */ new WeakMap<RecordBatch, Batch>();

/** Reads the batch headers of all `records` fields in a message, adding any errors to `issues`. */
export function readRecordSets(
  messageName: string,
  message: object,
  topics: TopicNames,
  redact: boolean,
  issues: FieldIssue[],
): readonly RecordSet[] | undefined {
  const fieldNames = RECORDS_PATHS.get(messageName);
  if (fieldNames === undefined) return undefined;
  const sets: RecordSet[] = [];
  for (const { value, path, parents } of findFields(message, fieldNames)) {
    if (!(value instanceof Uint8Array) || value.length === 0) continue;
    const parent = parents.at(-1)!;
    const topic = topics.findTopic(parents);
    const partition = parent["partitionIndex"] ?? parent["index"] ?? parent["partition"];
    const isMetadataLog = getRecordContent(topic ?? "") === "metadata";
    const batches: RecordBatch[] = [];
    // In FetchSnapshot, only the part at position 0 is known to start at a batch boundary.
    if ((parent["position"] ?? 0n) === 0n) {
      try {
        for (const batch of readBatches(value, { crc: "report" })) {
          if (isMetadataLog) topics.addMetadataBatch(batch);
          batches.push(describeBatch(batch, redact));
        }
      } catch (error) {
        if (!(error instanceof DecodeError)) throw error;
        issues.push(toFieldIssue([...path, batches.length], error));
      }
    }
    sets.push({
      path,
      ...(topic !== undefined && { topic }),
      ...(typeof partition === "number" && { partition }),
      batches,
    });
  }
  return sets.length === 0 ? undefined : sets;
}

function describeBatch(batch: Batch, redact: boolean): RecordBatch {
  const { offset, crcValid, isControl, bytes, block, ...header } = batch;
  const issues: FieldIssue[] = [];
  if (!crcValid) {
    const path = ["crc"];
    const problem = "the checksum does not match the contents of the batch";
    const error = new DecodeError({ reason: "corrupt", subject: "batch", path, offset, problem });
    issues.push({ path, offset, what: error.message, error });
  }
  const described: RecordBatch = {
    ...header,
    size: bytes.length,
    fileOffset: offset,
    crcOk: crcValid === true,
    control: isControl,
    issues,
    ...(!redact && { bytes, block }),
  };
  originals.set(described, batch);
  return described;
}

/**
 * Returns a copy of a {@linkcode KafkaTracker} event in which each batch has its `records`.
 * {@linkcode decodeCapture} and {@linkcode decodeStreams} already do this for their events.
 *
 * A batch that cannot be decompressed or decoded keeps its header and gets an entry in `issues`.
 *
 * @param event The event object that the tracker returned. A clone cannot be opened.
 * @param options The options that were passed to the tracker.
 */
export async function openBatches(
  event: MessageEvent,
  registry: Registry,
  options: Pick<CaptureOptions, "records" | "decompressors" | "redact" | "showRecords"> = {},
): Promise<MessageEvent> {
  const { records: depth = "records", decompressors } = options;
  const redact = options.redact !== false; // An invalid value must not reveal the records.
  if (event.records === undefined || depth === "batches") return event;
  const sets: RecordSet[] = [];
  for (const set of event.records) {
    const content = getRecordContent(set.topic ?? "");
    const isSelected = depth === "records" || content === "metadata";
    const describeRecord = (record: LogRecord, isControl: boolean) => {
      const issues: FieldIssue[] = [];
      const { timestamp: time, key, value, headers, ...position } = record;
      const decoded = readRecordContent(record, isControl, content, registry, issues);
      return {
        ...position,
        ...(redact && (options.showRecords !== true || content === "metadata")
          ? redactRecordData(record)
          : { key, value, headers }),
        time,
        ...(redact ? redactRecordContent(decoded, registry) : decoded),
        issues,
      };
    };
    const batches = [...set.batches];
    for (const [i, batch] of batches.entries()) {
      const original = originals.get(batch);
      if (!isSelected || !original?.crcValid) continue;
      try {
        const records = (await openBatch(original, { decompressors }))
          .map((record) => describeRecord(record, original.isControl));
        batches[i] = { ...batch, records };
      } catch (error) {
        batches[i] = { ...batch, issues: [...batch.issues, toFieldIssue([], error)] };
      }
    }
    sets.push({ ...set, batches });
  }
  return { ...event, records: sets };
}

/** Converts an event of `readSegment` to a capture event, redacting it if requested. */
export function fromSegmentEvent(
  event: SegmentEvent,
  registry: Registry,
  { redact = true, showRecords = false }: CaptureOptions,
): CaptureEvent {
  if (event.kind === "batch") {
    const { bytes, block, ...header } = event;
    return { ...header, size: bytes.length, ...(!redact && { bytes, block }) };
  }
  if (event.kind === "warning" || !redact) return event;
  const isShown = showRecords && event.metadata === undefined && event.issues.length === 0;
  const data = isShown ? undefined : redactRecordData(event);
  return { ...event, ...redactRecordContent(event, registry), ...data };
}
