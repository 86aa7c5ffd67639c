// Builds the details pane, the field tree and the byte annotations for the selected event.

import type { Finding } from "../../../analysis/diagnosis/types.ts";
import type { FrameEvent } from "../../../analysis/event_fields.ts";
import { describeMasking, isGuess } from "../../../analysis/text/frames.ts";
import { formatWallClock } from "../../../analysis/text/time.ts";
import { DAMAGE_CODES } from "../../../analysis/traffic/unread.ts";
import type { DecodeFailure, FrameFlag } from "../../../capture/event.ts";
import { formatCount } from "../../../capture/format.ts";
import { NO_HEADER } from "../../../capture/kafka/header.ts";
import { ApiKey } from "../../../protocol/catalog/constants.ts";
import { findApi } from "../../../protocol/frame/headers.ts";
import { formatPath } from "../../../protocol/wire/errors.ts";
import type { EventDetails, FieldMatch, FieldNode, Neighbour, Notice } from "../protocol.ts";
import { createBatchNode, createRecordNode, getBatchHeaderSize } from "./batch_tree.ts";
import { ABSENT } from "./columns.ts";
import type { EventIndex } from "./event_index.ts";
import type { DecodedBatch, DecodedFrame, EventReader } from "./event_reader.ts";
import { findWorstError } from "./format.ts";
import { buildSpanTree } from "./frame_trace.ts";
import { findNamedRecord, listRecords, type LocatedRecord } from "./records.ts";
import { formatLatency, formatRow } from "./rows.ts";
import { HOW_TO_UNMASK } from "./source.ts";
import type { ByteAnnotations, SpanTree } from "./span_tree.ts";
import { LazyTree, type NodeSpec } from "./tree.ts";

/** The selected event. The worker keeps it until another one is selected. */
export interface DecodedEvent {
  readonly details: EventDetails;
  /** Only a frame has it. */
  readonly event?: FrameEvent;
  readonly tree: LazyTree;
  readonly bytes: Uint8Array;
  readonly annotations: ByteAnnotations;
  readonly records: readonly LocatedRecord[];
}

/** If a body has at most this many fields and only one can be expanded, it starts expanded. */
const MAX_FIELDS_TO_AUTO_EXPAND = 8;

const APIS_WITH_PARTITIONS: readonly unknown[] = [ApiKey.Produce, ApiKey.Fetch, ApiKey.ShareFetch];
const TOPIC_LIST = /^(?:topics|topicData|responses)$/;
const MAX_TOPICS_TO_EXPAND = 10;

const FLAG_DESCRIPTIONS: Readonly<Record<FrameFlag, string>> = {
  "truncated": "The frame is incomplete.",
  "fallback": "The broker does not support the requested version and responded with version 0.",
  "inferred": "This is a guess from the bytes alone, because no request says what they are.",
  "trailing-bytes": "There are extra bytes after the last field.",
  "out-of-order": "The server has swapped responses, or left one out.",
  "unrequested": "No request awaits this correlation ID. It is wrong, or was answered before.",
  "late-pair": "The request was captured after the response.",
  "ambiguous": "The response may belong to another request, whose response would hold a secret.",
  "deprecated-version": "Kafka 4 removed this version (KIP-896).",
  "retransmitted": "Some bytes of the frame were retransmitted.",
};

/** Reads and decodes the event of a row. A frame opens at the `named` record, if it has it. */
export async function decodeEvent(
  index: EventIndex,
  reader: EventReader,
  row: number,
  named: Finding["record"],
): Promise<DecodedEvent> {
  if (index.storedEvents.has(row)) {
    const { title, notes, severity } = formatRow(index, row);
    return describeWithoutBytes(index, row, { severity, text: notes || title });
  }
  if (index.isFrame(row)) {
    const frame = await reader.readFrame(row);
    const advisesName = frame?.event.masked !== undefined && isGuess(frame.event) &&
      await reader.showsMoreIfNamed(frame.event);
    if (frame) return describeFrame(index, row, frame, named, advisesName);
  } else {
    const batchRow = index.isNested(row) ? index.columns.parentRow.get(row) : row;
    const batch = await reader.readBatch(batchRow);
    if (batch) return describeLogEvent(index, row, batchRow, batch);
  }
  const text = "The bytes of this event are not available.";
  return describeWithoutBytes(index, row, { severity: "warning", text });
}

function describeFrame(
  index: EventIndex,
  row: number,
  frame: DecodedFrame,
  named: Finding["record"],
  advisesName: boolean,
): DecodedEvent {
  const { event, bytes } = frame;
  const { columns } = index;
  const { correlationId, clientId, headerVersion } = event.header;
  const { id, title, size, notes } = formatRow(index, row);
  const { spanTree, notices } = buildSpanTree(frame, index.topics);
  const { mistakes = [], headerFailure } = event.reading ?? {};
  for (const mistake of mistakes) {
    const offset = mistake === mistakes.at(-1) ? headerFailure : undefined;
    notices.push({ severity: "error", text: `Read in this way, ${mistake}.`, offset });
  }
  if (event.kind === "undecodable") {
    if (event.failedAt) notices.push(describeFailure(event.failedAt, event.bodyStart));
    else if (headerFailure === undefined) notices.push({ severity: "error", text: notes });
  } else if (event.reading && event.trailingBytes) {
    const offset = bytes.length - event.trailingBytes;
    notices.push({
      severity: "error",
      text: `Expected the end of the message at byte ${offset}.`,
      offset,
    });
  }
  const failure = createFailureNode(notices, bytes.length);
  const tree = new LazyTree([...spanTree.getRoots(), ...failure ? [failure] : []]);
  const records = listRecords(event, index.topics);
  const isDecrypted = index.decryptedConnections.has(columns.connection.get(row));
  const extents = isDecrypted ? [] : index.getExtents(row);
  const pairedLabel = event.direction === "request" ? "response" : "request";
  const partitions = openPartitions(event, tree);
  const wanted = named && findNamedRecord(records, named, index.topics);
  const details: EventDetails = {
    id,
    title: `${title} ${event.direction}`,
    properties: {
      ...describeOrigin(index, row),
      "correlation ID": headerVersion === NO_HEADER ? "" : `${correlationId ?? "?"}`,
      "client ID": clientId === undefined ? "" : `${clientId}`,
      "size": `${size} bytes`,
      "latency": formatLatency(index, row),
      "header": describeHeaderVersion(event),
      "TLS": isDecrypted ? "decrypted" : "",
    },
    notices: [...notices, ...listFrameNotices(index, row, event, advisesName)],
    paired: createReference(index, columns.pairedRow.get(row), pairedLabel),
    parent: createReference(index, columns.parentRow.get(row), "Envelope"),
    byteLength: bytes.length,
    fileOffset: extents.length === 1 ? extents[0]![0] : undefined,
    roots: tree.roots,
    expanded: [...new Set([...listInitiallyExpanded(tree), ...partitions.expanded])],
    initialField: failure
      ? findFailure(tree)
      : (wanted && tree.findRecord(wanted.record)) ?? findErrorCode(event, spanTree, tree) ??
        partitions.first,
    recordCount: records.length,
    isFrame: true,
  };
  return { details, event, tree, bytes, annotations: spanTree, records };
}

/** The field that cannot be decoded may have no bytes and so no span. This node stands for it. */
function createFailureNode(notices: readonly Notice[], length: number): NodeSpec | undefined {
  const { offset, text = "" } = notices.find(({ offset }) => offset !== undefined) ?? {};
  if (offset === undefined) return undefined;
  const range = { start: offset, end: Math.max(offset, Math.min(offset + 1, length)) };
  return { label: "✗", value: text, severity: "error", range };
}

/** Returns the failure node, which is the last root, and opens the fields that lead up to it. */
function findFailure(tree: LazyTree): FieldMatch {
  const { id, range, value } = tree.roots.at(-1)!;
  const bodyEnd = tree.roots.at(-2)?.range?.end ?? 0;
  const { ancestors } = tree.findField(Math.min(range!.start, bodyEnd - 1));
  return { nodeId: id, ancestors, range: range!, description: value };
}

/** Returns the field of a response that holds the most severe error code. */
function findErrorCode(event: FrameEvent, spans: SpanTree, tree: LazyTree): FieldMatch | undefined {
  const error = findWorstError(event);
  const offset = error && spans.findOffset(error.path);
  if (offset === undefined) return undefined;
  return { ...tree.findField(offset), description: spans.describeByte(offset) };
}

/**
 * Returns the nodes to expand so that the partitions of a Produce or Fetch are visible, and the
 * first partition that has records, or else the first one.
 */
function openPartitions(
  { apiKey }: FrameEvent,
  tree: LazyTree,
): { expanded: number[]; first?: FieldMatch } {
  if (!APIS_WITH_PARTITIONS.includes(apiKey)) return { expanded: [] };
  const getChildren = (nodes: readonly FieldNode[]) =>
    nodes.flatMap(({ id }) => tree.getChildren(id));
  const lists = getChildren(tree.roots).filter(({ path }) => TOPIC_LIST.test(path));
  const topics = getChildren(lists).slice(0, MAX_TOPICS_TO_EXPAND);
  const partitionLists = getChildren(topics).filter(({ label }) => label.startsWith("partition"));
  const partitions = getChildren(partitionLists);
  const hasRecords = ({ id }: FieldNode) =>
    tree.getChildren(id).some(({ label, hasChildren }) => label === "records" && hasChildren);
  const first = partitions.find(hasRecords) ?? partitions[0];
  if (!first?.range) return { expanded: [] };
  return {
    expanded: [...lists, ...topics, ...partitionLists, first].map(({ id }) => id),
    first: { nodeId: first.id, ancestors: new Map(), range: first.range, description: first.path },
  };
}

/** Returns when and where an event occurred. */
function describeOrigin(index: EventIndex, row: number): Record<string, string> {
  const { connection, time } = formatRow(index, row);
  const packetTime = index.getTime(row);
  return {
    time: packetTime ? `${formatWallClock(packetTime, "utc")} (${time} s)` : "",
    broker: index.getServer(row) ?? "",
    connection,
  };
}

function createReference(index: EventIndex, row: number, label: string) {
  return row === ABSENT ? undefined : { id: index.columns.id.get(row), label };
}

/** Returns the header version and the rule that determines it. */
function describeHeaderVersion({ header, direction, apiKey }: FrameEvent): string {
  if (header.headerVersion === undefined || header.headerVersion === NO_HEADER) return "";
  const version = `v${header.headerVersion}`;
  if (header.guessed) return `${version} (guessed, because the API version is unknown)`;
  const api = apiKey === undefined ? undefined : findApi(apiKey);
  if (!api) return version;
  if (apiKey === ApiKey.ApiVersions && direction === "response") {
    return `${version} (always v0 for ApiVersions responses)`;
  }
  if (api.flexibleFrom === null) return `${version} (the API has no flexible versions)`;
  return `${version} (flexible from v${api.flexibleFrom})`;
}

function describeFailure(failedAt: DecodeFailure, bodyStart: number): Notice {
  const { path, expected, found, problem = `expected ${expected}, found ${found}` } = failedAt;
  const offset = bodyStart + failedAt.offset;
  const text = `Cannot decode ${formatPath(path) || "the body"} at byte ${offset}: ${problem}`;
  return { severity: "error", text, offset };
}

/** The flags come from the index, because a frame that is decoded alone loses its context. */
function listFrameNotices(
  index: EventIndex,
  row: number,
  event: FrameEvent,
  advisesName: boolean,
): Notice[] {
  const warnings = index.columns.flags.get(row).map((flag) => FLAG_DESCRIPTIONS[flag]);
  const missing = index.columns.missingBytes.get(row);
  if (missing > 0) warnings.push(`The capture is missing ${formatCount(missing, "byte")} of it.`);
  if (event.masked) {
    const advice = advisesName
      ? `If you know that the guess is right, type ${event.reading!.name}:${event.version} ` +
        'into "Read as".'
      : `To see it, ${HOW_TO_UNMASK}`;
    warnings.push(`${describeMasking(event.masked)} ${advice}`);
  }
  const notices = warnings.map((text): Notice => ({ severity: "warning", text }));
  if (event.kind !== "message") return notices;
  const batches = (event.records ?? []).flatMap(({ batches }) => batches);
  return [...notices, ...listIssues([event, ...batches])];
}

function listIssues(items: readonly { issues: readonly { what: string }[] }[]): Notice[] {
  return items.flatMap(({ issues }) =>
    issues.map(({ what }) => ({ severity: "error", text: what }))
  );
}

function listInitiallyExpanded(tree: LazyTree): number[] {
  return tree.roots.filter(({ hasChildren, label }) => hasChildren && label !== "header")
    .flatMap(({ id }) => {
      const fields = tree.getChildren(id);
      const expandable = fields.filter(({ hasChildren }) => hasChildren);
      const isSimple = fields.length <= MAX_FIELDS_TO_AUTO_EXPAND && expandable.length === 1;
      return isSimple ? [id, expandable[0]!.id] : [id];
    });
}

/** Describes a batch, or a record together with its batch. */
function describeLogEvent(
  index: EventIndex,
  row: number,
  batchRow: number,
  { batch, records, bytes, isMasked }: DecodedBatch,
): DecodedEvent {
  const { id, title } = formatRow(index, row);
  const logOffset = index.columns.logOffset.get(row);
  const isRecord = row !== batchRow;
  const record = isRecord && records.find(({ offset }) => Number(offset) === logOffset);
  const isUnread = records.length === 0 && batch.issues.length > 0;
  const tree = new LazyTree([
    ...record ? [createRecordNode("record", record)] : [],
    createBatchNode("batch", batch, isUnread ? undefined : records, {
      start: 0,
      end: bytes.length,
    }),
  ]);
  const headerSize = getBatchHeaderSize(batch);
  const annotations: ByteAnnotations = {
    classifyByte: (offset) => ({ role: "value", isRedacted: isMasked && offset >= headerSize }),
    describeByte: (offset) => offset < headerSize ? "batch header" : "records",
  };
  const details: EventDetails = {
    id,
    title,
    properties: { offset: `${logOffset}`, compression: batch.codec },
    notices: listIssues([batch, ...records]),
    parent: isRecord ? createReference(index, batchRow, "batch") : undefined,
    byteLength: bytes.length,
    fileOffset: index.columns.position.get(batchRow),
    roots: tree.roots,
    expanded: [tree.roots[0]!.id],
    recordCount: records.length,
    previous: findNeighbour(index, batchRow, records, -1),
    next: findNeighbour(index, batchRow, records, 1),
    isFrame: false,
  };
  return { details, tree, bytes, annotations, records: records.map((record) => ({ record })) };
}

/** Returns the nearest record before or after a batch, and says if damage lies in between. */
function findNeighbour(
  index: EventIndex,
  batchRow: number,
  records: DecodedBatch["records"],
  step: 1 | -1,
): Neighbour {
  const { id, parentRow, logOffset, hasIssues } = index.columns;
  let isDamaged = false;
  let row = batchRow + step;
  for (; row >= 0 && row < index.length; row += step) {
    if (index.isNested(row) && parentRow.get(row) !== batchRow) break;
    const event = index.storedEvents.get(row);
    isDamaged ||= event?.kind === "warning"
      ? DAMAGE_CODES.includes(event.code)
      : hasIssues.get(row) && !index.isNested(row) && !index.isNested(row + 1);
  }
  const record = row >= 0 && row < index.length ? id.get(row) : undefined;
  const own = records.at(step > 0 ? -1 : 0)?.offset;
  if (!isDamaged || own === undefined) return { record };
  // In a compacted log, not all offsets in between have records.
  const ends = [Number(own), logOffset.get(row)];
  const offsets = record === undefined
    ? `The records ${step > 0 ? "after" : "before"} offset ${own}`
    : `The records between offsets ${Math.min(...ends)} and ${Math.max(...ends)}`;
  return { record, damage: `${offsets} cannot be read.` };
}

function describeWithoutBytes(index: EventIndex, row: number, notice: Notice): DecodedEvent {
  const { id, title, size } = formatRow(index, row);
  return {
    details: {
      id,
      title,
      properties: { ...describeOrigin(index, row), size: size && `${size} bytes` },
      notices: [notice],
      byteLength: 0,
      roots: [],
      expanded: [],
      recordCount: 0,
      isFrame: false,
    },
    tree: new LazyTree([]),
    bytes: new Uint8Array(0),
    records: [],
    annotations: {
      classifyByte: () => ({ role: undefined, isRedacted: false }),
      describeByte: () => "",
    },
  };
}
