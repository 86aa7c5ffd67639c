// Builds the field tree of record batches. Header fields have byte ranges. Records do not, because
// they may be compressed.

import { expandCoordinatorRecord, isStruct } from "../../../analysis/event_fields.ts";
import { formatPayload } from "../../../analysis/text/bytes.ts";
import { formatTimestamp } from "../../../analysis/text/records.ts";
import type {
  LogBatchEvent,
  LogRecordEvent,
  RecordBatch,
  RecordSet,
} from "../../../capture/event.ts";
import { formatCount } from "../../../capture/format.ts";
import {
  getLegacyKeyOffset,
  LOG_OVERHEAD,
  V2_HEADER_SIZE,
} from "../../../protocol/records/layout.ts";
import type { Path } from "../../../protocol/wire/errors.ts";
import type { OffsetRange } from "../protocol.ts";
import { findFieldDoc, formatScalar, getRecordTypeName, previewBytes } from "./format.ts";
import type { LazyChildren, NodeSpec } from "./tree.ts";

type AnyBatch = RecordBatch | LogBatchEvent;
/** A record of a message or of a log segment. */
export type AnyRecord = Omit<LogRecordEvent, "kind" | "id" | "batch">;

const TYPE_SIZES = { int8: 1, int16: 2, int32: 4, uint32: 4, int64: 8 };

/** Returns the number of bytes before the records or, for magic 0 and 1, before the key. */
export function getBatchHeaderSize({ magic }: AnyBatch): number {
  return magic === 2 ? V2_HEADER_SIZE : getLegacyKeyOffset(magic);
}

/** Returns the batches of a `records` field whose data is at `range`. */
export function createBatchList({ batches }: RecordSet, range: OffsetRange): LazyChildren {
  const get = (i: number) => {
    const batch = batches[i]!;
    const next = batches[i + 1];
    const end = next ? range.start + next.fileOffset : range.end;
    const start = range.start + batch.fileOffset;
    return createBatchNode(`[${i}]`, batch, batch.records, { start, end });
  };
  return { count: batches.length, get };
}

/** Returns the node for a batch. `records` is undefined if they could not be decoded. */
export function createBatchNode(
  label: string,
  batch: AnyBatch,
  records: readonly AnyRecord[] | undefined,
  range: OffsetRange,
): NodeSpec {
  let offset = range.start;
  const children = listHeaderFields(batch).map(([label, type, value = ""]): NodeSpec => {
    const start = offset;
    offset += TYPE_SIZES[type];
    return { label, type, value: `${value}`, range: { start, end: offset } };
  });
  const codec = batch.codec === "none" ? "" : `, ${batch.codec}`;
  const issues = batch.issues.map(({ what }) => what).join("; ");
  const severity = issues ? "error" : "normal";
  children.push({
    label: "records",
    range: { start: range.start + getBatchHeaderSize(batch), end: range.end },
    ...records
      ? {
        type: `records${codec}`,
        value: formatCount(records.length, "record"),
        children: { count: records.length, get: (i) => createRecordNode(`[${i}]`, records[i]!) },
      }
      : { value: issues || "not decoded", severity },
  });
  const count = records?.length ?? batch.count;
  const contents = typeof count === "number" ? formatCount(count, "record") : "? records";
  return {
    label,
    type: `batch, magic ${batch.magic}`,
    value: `offsets ${batch.baseOffset} to ${batch.lastOffset}, ${contents}${codec}`,
    range,
    severity,
    children: { count: children.length, get: (i) => children[i]! },
  };
}

/** Returns the header fields in wire order. */
function listHeaderFields(
  batch: AnyBatch,
): [name: string, type: keyof typeof TYPE_SIZES, value?: unknown][] {
  const crc = `0x${batch.crc.toString(16).padStart(8, "0")} (${
    batch.crcValid ? "valid" : "invalid"
  })`;
  const attributeNames = [
    batch.codec === "none" ? "uncompressed" : batch.codec,
    batch.timestampType !== "none" && `${batch.timestampType} time`,
    batch.isTransactional && "transactional",
    batch.isControl && "control",
  ];
  const attributes = `${batch.attributes}: ${attributeNames.filter(Boolean).join(", ")}`;
  if (batch.magic !== 2) {
    return [
      ["offset", "int64", batch.baseOffset],
      ["messageSize", "int32", batch.size - LOG_OVERHEAD],
      ["crc", "uint32", crc],
      ["magic", "int8", batch.magic],
      ["attributes", "int8", attributes],
    ];
  }
  return [
    ["baseOffset", "int64", batch.baseOffset],
    ["batchLength", "int32", batch.size - LOG_OVERHEAD],
    ["partitionLeaderEpoch", "int32", batch.partitionLeaderEpoch],
    ["magic", "int8", batch.magic],
    ["crc", "uint32", crc],
    ["attributes", "int16", attributes],
    ["lastOffsetDelta", "int32", batch.lastOffset - batch.baseOffset],
    ["baseTimestamp", "int64", formatTimestamp(batch.baseTimestamp)],
    ["maxTimestamp", "int64", formatTimestamp(batch.maxTimestamp)],
    ["producerId", "int64", batch.producerId],
    ["producerEpoch", "int16", batch.producerEpoch],
    ["baseSequence", "int32", batch.baseSequence],
    ["recordCount", "int32", batch.count],
  ];
}

/** Returns the node for a record, including its decoded contents if it is one of Kafka's own. */
export function createRecordNode(label: string, record: AnyRecord): NodeSpec {
  const { metadata, control, coordinator, offset, sequence, headers, issues } = record;
  const fields = {
    offset,
    time: formatTimestamp(record.time),
    sequence: sequence >= 0 ? sequence : undefined,
    key: record.key,
    value: record.value,
    headers: headers.length > 0 ? headers : undefined,
    metadata,
    control,
    coordinator: coordinator && expandCoordinatorRecord(coordinator),
    issues: issues.length > 0 ? issues.map(({ what }) => what) : undefined,
  };
  const typeName = getRecordTypeName(record);
  const schemaNames: Readonly<Record<string, string | undefined>> = {
    "metadata.data": typeName,
    "control.data": control?.message,
    "coordinator.key": `${typeName}Key`,
    "coordinator.value": `${typeName}Value`,
  };
  const findDoc = (path: Path) =>
    findFieldDoc(schemaNames[path.slice(0, 2).join(".")], path.slice(2));
  return {
    ...createValueNode(fields, [], findDoc, typeName === undefined ? formatPayload : previewBytes),
    label,
    record,
    type: "record",
    value: typeName === undefined ? `offset ${offset}` : `offset ${offset}, ${typeName}`,
    severity: issues.length > 0 ? "error" : "normal",
  };
}

/** Returns the node for any decoded value. */
export function createValueNode(
  value: unknown,
  path: Path,
  findDoc: (path: Path) => string,
  formatBytes: (bytes: Uint8Array) => string = previewBytes,
): NodeSpec {
  const name = path.at(-1) ?? "";
  const node = { label: typeof name === "number" ? `[${name}]` : name, doc: findDoc(path) };
  if (value instanceof Uint8Array) return { ...node, type: "bytes", value: formatBytes(value) };
  if (Array.isArray(value)) {
    const count = value.length;
    const get = (i: number) => createValueNode(value[i], [...path, i], findDoc, formatBytes);
    return {
      ...node,
      type: "array",
      value: formatCount(count, "element"),
      children: { count, get },
    };
  }
  if (isStruct(value)) {
    const keys = Object.keys(value).filter((key) =>
      key === "unknownTaggedFields"
        ? Array.isArray(value[key]) && value[key].length > 0
        : value[key] !== undefined
    );
    const get = (i: number) =>
      createValueNode(value[keys[i]!], [...path, keys[i]!], findDoc, formatBytes);
    return { ...node, type: "struct", children: { count: keys.length, get } };
  }
  const needsQuotes = typeof value === "string" && !/^«\d+ bytes»$/.test(value);
  return { ...node, value: needsQuotes ? JSON.stringify(value) : formatScalar(node.label, value) };
}
