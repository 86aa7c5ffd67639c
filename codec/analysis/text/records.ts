// Formats record batches and records, both in log segments and inside Produce and Fetch messages.

import type { BatchLocation } from "../../capture/defects.ts";
import type { LogRecordEvent, MessageEvent, RecordBatch, RecordSet } from "../../capture/event.ts";
import { formatCount } from "../../capture/format.ts";
import { formatPath } from "../../protocol/wire/mod.ts";
import { expandCoordinatorRecord, type Struct } from "../event_fields.ts";
import { formatBytes, formatPayload } from "./bytes.ts";
import { buildFieldTree } from "./field_tree.ts";
import {
  DETAIL_INDENT,
  fitOnLine,
  formatInline,
  isLeaf,
  layOutFields,
  type TextSettings,
} from "./layout.ts";
import { formatOutline } from "./outline.ts";
import { formatBatchOffsets, formatName, formatString } from "./strings.ts";

type RecordData = Omit<LogRecordEvent, "kind" | "id" | "batch">;

const MAX_RECORDS_PER_BATCH = 6;
const MAX_ISSUES = 6;
const MAX_DATE_MS = 8_640_000_000_000_000n;

/** Returns the lines for the batches of one partition in a message, with their first records. */
export function formatRecordSet(recordSet: RecordSet, settings: TextSettings): string[] {
  const { path, batches, partialBytes, unreadBytes } = recordSet;
  const title = namePartition(recordSet) ?? formatPath(path);
  const lines = [DETAIL_INDENT + title];
  if (batches.length === 0 && !partialBytes && !unreadBytes) lines[0] += ": no records";
  const indent = `${DETAIL_INDENT}    `;
  for (const batch of batches) {
    lines.push(`${DETAIL_INDENT}  ${formatBatchHeader(batch)}`);
    lines.push(...formatIssues(batch.issues, indent));
    const { records = [] } = batch;
    for (const record of records.slice(0, MAX_RECORDS_PER_BATCH)) {
      lines.push(...formatRecord(indent, record, `${indent}  `, settings));
    }
    const omitted = records.length - MAX_RECORDS_PER_BATCH;
    if (omitted > 0) lines.push(`${indent}… ${formatCount(omitted, "more record")}`);
  }
  if (partialBytes) {
    lines.push(`${DETAIL_INDENT}  partial batch of ${formatCount(partialBytes, "byte")}`);
  }
  if (unreadBytes) lines.push(`${DETAIL_INDENT}  ${formatCount(unreadBytes, "byte")} not read`);
  return lines;
}

/** Returns a one-line description of a batch, such as `offsets 4-9  6 records, 412 bytes, gzip`. */
export function formatBatchHeader(batch: RecordBatch): string {
  const { codec, size, producerId, partitionLeaderEpoch } = batch;
  const count = batch.count ?? batch.records?.length;
  const properties = [
    count === undefined ? "legacy message set" : formatCount(count, "record"),
    formatCount(size, "byte"),
    batch.magic !== 2 && `magic ${batch.magic}`,
    codec !== "none" && codec,
    batch.isControl && "control",
    batch.isTransactional && "transactional",
    producerId >= 0n && `producer ${producerId} epoch ${batch.producerEpoch}`,
    partitionLeaderEpoch >= 0 && `leader epoch ${partitionLeaderEpoch}`,
    formatTimestamp(batch.maxTimestamp),
    !batch.crcValid && "✗ CRC mismatch",
  ];
  return `${formatBatchOffsets([batch])}  ${properties.filter(Boolean).join(", ")}`;
}

/** Returns a record timestamp in ISO 8601, or as a number if it is not a valid date. */
export function formatTimestamp(ms: bigint): string {
  if (ms === -1n) return "no timestamp";
  return ms >= 0n && ms <= MAX_DATE_MS ? new Date(Number(ms)).toISOString() : `${ms} ms`;
}

/**
 * Returns a record's line, which starts with `prefix`, and its details, which start with `indent`.
 */
export function formatRecord(
  prefix: string,
  record: RecordData,
  indent: string,
  { width, details, findShape }: TextSettings,
): string[] {
  const { metadata, control, coordinator } = record;
  let title: string;
  let body: { data: object; name: string; version: number } | undefined;
  if (control) {
    title = control.name;
    body = { data: control.data, name: control.message, version: 0 };
  } else if (coordinator) {
    const { name, version, value } = expandCoordinatorRecord(coordinator);
    const key = formatInline(buildFieldTree(coordinator.key, { shape: findShape(`${name}Key`) }));
    const isTombstone = value === null || version === null;
    title = isTombstone ? `${name}  ${key} deleted` : `${name} v${version}  ${key} →`;
    if (!isTombstone) body = { data: value, name: `${name}Value`, version };
  } else if (metadata && "name" in metadata) {
    title = `${metadata.name} v${metadata.version}`;
    body = metadata;
  } else if (metadata) {
    title = `type ${metadata.type} v${metadata.version}  ${formatBytes(metadata.body)}`;
  } else {
    const headers = record.headers.map(({ key, value }) =>
      `${formatString(key)}=${formatPayload(value)}`
    );
    title = `key=${formatPayload(record.key)} value=${formatPayload(record.value)}`;
    if (headers.length > 0) title += ` headers: ${headers.join(" ")}`;
  }

  const heading = `${prefix}#${record.offset}  ${title}`;
  const issues = details === "none" ? [] : formatIssues(record.issues, indent);
  if (body === undefined) return [heading, ...issues];
  const context = { shape: findShape(body.name), version: body.version };
  const fields = buildFieldTree(body.data, context);
  const line = `${heading}  ${formatInline(fields)}`.trimEnd();
  if (line.length <= width) return [line, ...issues];
  if (details === "all") return [heading, ...layOutFields(fields, indent, width), ...issues];
  if (fields.every(isLeaf)) return [fitOnLine(`${heading}  `, fields, width), ...issues];
  const outline = formatOutline(body.data as Struct, context, width - heading.length - 2);
  return [`${heading}  ${outline}`, ...issues];
}

/** Returns one line for each of the first problems found in a message, batch or record. */
export function formatIssues(issues: MessageEvent["issues"], indent: string): string[] {
  const lines = issues.slice(0, MAX_ISSUES).map(({ path, what }) =>
    `${indent}! ${path.length === 0 ? "" : `${formatPath(path)}: `}${what}`
  );
  const omitted = issues.length - MAX_ISSUES;
  return omitted > 0 ? [...lines, `${indent}… ${formatCount(omitted, "more issue")}`] : lines;
}

function namePartition({ topic, topicId, partition }: BatchLocation): string | undefined {
  if (topic) return `${formatName(topic)}-${partition ?? "?"}`;
  return topicId && `partition ${partition ?? "?"} of topic ID ${topicId}`;
}

/** Returns text such as `corrupt batch in orders-0 at offset 5`. */
export function nameCorruptBatch(batch: BatchLocation): string {
  const { partition, offset } = batch;
  const place = namePartition(batch) ?? `partition ${partition}`;
  return `corrupt batch in ${place}${offset === undefined ? "" : ` at offset ${offset}`}`;
}
