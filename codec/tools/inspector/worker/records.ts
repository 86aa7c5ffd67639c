// The records of the selected event, for the record viewer.

import type { Finding } from "../../../analysis/diagnosis/types.ts";
import type { FrameEvent } from "../../../analysis/event_fields.ts";
import { formatTimestamp } from "../../../analysis/text/records.ts";
import { formatName, formatString } from "../../../analysis/text/strings.ts";
import type { RecordContents, RecordPart } from "../protocol.ts";
import type { AnyRecord } from "./batch_tree.ts";
import { getRecordTypeName } from "./format.ts";
import type { Topics } from "./topics.ts";

/** The viewer creates elements for each header. The field tree lists all of them. */
const MAX_HEADERS = 100;

/** A record and, if known, its partition, such as `orders-0`. */
export interface LocatedRecord {
  readonly record: AnyRecord;
  readonly partition?: string | undefined;
  /** Whether the record is in a request, so that the broker has yet to assign its offset. */
  readonly isInRequest?: boolean;
}

/** Returns the records in all batches of a frame. */
export function listRecords(event: FrameEvent, topics: Topics): LocatedRecord[] {
  const sets = event.kind === "message" ? event.records ?? [] : [];
  const isInRequest = event.direction === "request";
  return sets.flatMap(({ topicId, topic = topicId, partition, batches }) => {
    const name = topic && `${formatName(topics.getLabel(topic))}-${partition ?? "?"}`;
    return batches.flatMap(({ records = [] }) =>
      records.map((record) => ({ record, partition: name, isInRequest }))
    );
  });
}

/** Returns the record that a finding names. The frame may have only the ID of its topic. */
export function findNamedRecord(
  records: readonly LocatedRecord[],
  { topic, partition, offset }: NonNullable<Finding["record"]>,
  topics: Topics,
): LocatedRecord | undefined {
  const matches = records.filter((it) =>
    Number(it.record.offset) === offset && it.partition?.endsWith(`-${partition}`)
  );
  if (matches.length === 1) return matches[0];
  return matches.find((it) =>
    it.partition === `${formatName(topics.getLabel(topic))}-${partition}`
  );
}

/** Returns the key, value and headers of a record, as far as redaction has left them. */
export function describeRecord(
  { record, partition, isInRequest }: LocatedRecord,
  showsRecords: boolean,
): RecordContents {
  const { key, value, headers, offset, time } = record;
  // Posting a view would copy the whole buffer, with the other records and any secrets in it.
  const createPart = (label: string, data: RecordPart["data"]): RecordPart => ({
    label,
    data: data instanceof Uint8Array ? new Uint8Array(data) : data,
  });
  const parts = [
    createPart("Key", key),
    createPart("Value", value),
    ...headers.slice(0, MAX_HEADERS)
      .map((header) => createPart(`Header ${formatString(header.key)}`, header.value)),
  ];
  const isMasked = parts.some(({ data }) => typeof data === "string");
  const position = isInRequest ? `offset ${offset} in its batch` : `offset ${offset}`;
  return {
    description: [partition, position, time >= 0n && formatTimestamp(time)]
      .filter(Boolean).join(" · "),
    parts,
    omittedHeaders: Math.max(0, headers.length - MAX_HEADERS),
    isInternal: getRecordTypeName(record) !== undefined,
    maskedAs: !isMasked ? undefined : showsRecords ? "secret" : "contents",
  };
}
