// The index of a source. It has one row per event, with enough data to list and filter the events
// and to find their bytes in the file again. The worker keeps no decoded messages, so that it can
// handle large files.

import {
  expectsResponse,
  findErrors,
  findTopics,
  type FrameEvent,
  getThrottleTimeMs,
} from "../../../analysis/event_fields.ts";
import { describeFrame } from "../../../analysis/text/frames.ts";
import { findShape } from "../../../analysis/text/layout.ts";
import { escapeControls } from "../../../analysis/text/strings.ts";
import { isMalformed } from "../../../capture/defects.ts";
import type {
  ByteRange,
  CaptureEvent,
  Direction,
  FrameFlag,
  LogBatchEvent,
  LogRecordEvent,
  MessageEvent,
  MessageEventBase,
  TcpConnectionEvent,
  UndecodableEvent,
} from "../../../capture/event.ts";
import { formatEndpoint } from "../../../capture/format.ts";
import { getUnmaskedFrame } from "../../../capture/kafka/redaction.ts";
import { limitName } from "../../../capture/kafka/resources.ts";
import type { CaptureTime } from "../../../capture/packet.ts";
import { ApiKey } from "../../../protocol/catalog/constants.ts";
import type { JoinGroupRequest } from "../../../protocol/messages/join-group.ts";
import { ABSENT, DictionaryColumn, Float64Column, Int32Column } from "./columns.ts";
import { findWorstError, getRecordTypeName } from "./format.ts";
import { TextColumn } from "./text_column.ts";
import { Topics } from "./topics.ts";

/** The width in characters that the notes of a frame are fitted into. */
const NOTES_WIDTH = 80;
/** Bounds the memory for topics. Frames with further combinations are indexed without topics. */
const MAX_TOPIC_LIST_CHARACTERS = 4_000_000;
const MAX_MEMBERS = 10_000;
/** The requests that keep a member in its group. */
const MEMBER_APIS = new Set<number>([
  ApiKey.JoinGroup,
  ApiKey.SyncGroup,
  ApiKey.Heartbeat,
  ApiKey.OffsetCommit,
  ApiKey.ConsumerGroupHeartbeat,
  ApiKey.ShareGroupHeartbeat,
  ApiKey.StreamsGroupHeartbeat,
]);

/** The events that are rare and small enough to be stored as objects. */
export type StoredEvent = Extract<
  CaptureEvent,
  { kind: "connection" | "gap" | "warning" | "sasl" }
>;

/** The columns of the index. */
class Columns {
  readonly id = new Int32Column();
  readonly kind = new DictionaryColumn<CaptureEvent["kind"]>("message");
  readonly direction = new DictionaryColumn<Direction | undefined>(undefined);
  readonly flags = new DictionaryColumn<readonly FrameFlag[]>([]);
  readonly hasIssues = new DictionaryColumn(false);
  readonly isMalformed = new DictionaryColumn(false);
  readonly hasTopicNames = new DictionaryColumn(false);
  readonly isThrottled = new DictionaryColumn(false);
  readonly isControlBatch = new DictionaryColumn(false);
  /** Why a frame is undecodable. */
  readonly reason = new DictionaryColumn<UndecodableEvent["reason"] | undefined>(undefined);
  readonly connection = new Int32Column(ABSENT);
  readonly seconds = new Float64Column();
  readonly nanoseconds = new Int32Column(ABSENT);
  readonly apiKey = new Int32Column(ABSENT);
  readonly version = new Int32Column(ABSENT);
  readonly requestedVersion = new Int32Column(ABSENT);
  readonly correlationId = new Int32Column();
  /** The client ID of a frame, the codec of a batch, or the type name of a record. */
  readonly name = new DictionaryColumn<string | null | undefined>(undefined);
  readonly size = new Float64Column();
  readonly missingBytes = new Float64Column();
  /** The byte position of a frame in its TCP stream, or of a batch in its log segment. */
  readonly position = new Float64Column();
  /** The offset of a record, or the base offset of a batch. */
  readonly logOffset = new Float64Column();
  /** A frame can span several packets, so its bytes are a list of file ranges (extents). */
  readonly firstExtent = new Int32Column();
  readonly extentCount = new Int32Column();
  readonly latencyMs = new Float64Column(ABSENT);
  /** The row of the matching request or response. */
  readonly pairedRow = new Int32Column(ABSENT);
  /** The row of the enclosing Envelope or batch. */
  readonly parentRow = new Int32Column(ABSENT);
  /** For a request that expects a response, the row that ended the wait, or else its own row. */
  readonly waitEndRow = new Int32Column(ABSENT);
  /** The session timeout of a JoinGroup request. */
  readonly sessionTimeoutMs = new Int32Column();
  /** The most severe error code of a response. */
  readonly errorCode = new Int32Column();
  /** The topics of a frame or, if it has errors for topics, those topics. */
  readonly topics = new DictionaryColumn<readonly string[]>([], MAX_TOPIC_LIST_CHARACTERS);
  /** The errors and contents of a frame, as the CLI prints them, or a line for each issue of a batch. */
  readonly notes = new TextColumn();
  /** The number of records in a batch. */
  readonly recordCount = new Int32Column();
}

/** The events of one source, in order. */
export class EventIndex {
  readonly columns = new Columns();
  /** By row. */
  readonly storedEvents = new Map<number, StoredEvent>();
  /** The unmasked bytes of each frame by row, if the source is text and so has no file offsets. */
  readonly storedFrames = new Map<number, Uint8Array>();
  /** The readings of identified bytes by row. They are few, and could not be decoded again alone. */
  readonly readings = new Map<number, FrameEvent>();
  /** For each row with an incomplete frame, the number of bytes before the first missing one. */
  readonly prefixLengths = new Map<number, number>();
  readonly topics: Topics;
  /** The connections whose extents refer to decrypted data after the end of the file. */
  readonly decryptedConnections = new Set<number>();
  /** The node ID of each broker address, if the capture shows it. */
  readonly nodeIds = new Map<string, number>();
  /** The rows of the requests that keep a member in its group, by member ID. */
  readonly requestsByMember = new Map<string, number[]>();
  length = 0;
  /** Whether the source is a segment or snapshot. */
  isLog = false;
  /** Whether the source is a segment or snapshot of the metadata log. */
  isMetadataLog = false;
  /** The time of the first packet, or without packets, of the first event. */
  startTime: CaptureTime | undefined;
  readonly #storesFrames: boolean;
  readonly #extentOffsets = new Float64Column();
  readonly #extentLengths = new Float64Column();
  /** The broker's address, by connection. */
  readonly #servers = new Map<number, string>();
  /** The rows of the requests that wait for a response, by connection. */
  readonly #waiting = new Map<number, number[]>();
  #extentCount = 0;

  constructor(storesFrames: boolean, topics = new Topics()) {
    this.#storesFrames = storesFrames;
    this.topics = topics;
  }

  /** Appends a row for an event. */
  add(event: CaptureEvent): void {
    const row = this.length++;
    const { columns } = this;
    columns.id.set(row, event.id);
    columns.kind.set(row, event.kind);
    if (event.kind === "batch") return this.#addBatch(row, event);
    if (event.kind === "record") return this.#addRecord(row, event);

    if ("connection" in event) columns.connection.set(row, event.connection);
    if (event.kind === "connection") this.#addConnection(row, event);
    if ("direction" in event) columns.direction.set(row, event.direction);
    if ("time" in event && event.time) {
      this.startTime ??= event.time;
      columns.seconds.set(row, event.time.seconds);
      columns.nanoseconds.set(row, event.time.nanoseconds);
    }
    if ("range" in event && event.range) this.#addRange(row, event.range);
    if (event.kind === "message" || event.kind === "undecodable") this.#addFrame(row, event);
    else this.storedEvents.set(row, event);
  }

  /** Returns the row of an event, or -1. IDs ascend, but suppressed events leave gaps. */
  findRow(id: number): number {
    let low = 0;
    let high = Math.min(id, this.length) - 1;
    while (low <= high) {
      const middle = (low + high) >>> 1;
      const middleId = this.columns.id.get(middle);
      if (middleId === id) return middle;
      if (middleId < id) low = middle + 1;
      else high = middle - 1;
    }
    return ABSENT;
  }

  /** Returns whether a row is a request or response, decodable or not. */
  isFrame(row: number): boolean {
    const kind = this.columns.kind.get(row);
    return kind === "message" || kind === "undecodable";
  }

  /** Returns whether a row is a record in a batch or a frame in an Envelope. */
  isNested(row: number): boolean {
    return this.columns.parentRow.get(row) !== ABSENT;
  }

  getTime(row: number): CaptureTime | undefined {
    const nanoseconds = this.columns.nanoseconds.get(row);
    if (nanoseconds === ABSENT) return undefined;
    return { seconds: this.columns.seconds.get(row), nanoseconds };
  }

  /** Returns the address of the broker that the connection of a row goes to. */
  getServer(row: number): string | undefined {
    return this.#servers.get(this.columns.connection.get(row));
  }

  /** Returns a name such as `broker 2`, or the address if its node ID is unknown. */
  getBrokerName(address = ""): string {
    const nodeId = this.nodeIds.get(address);
    return nodeId === undefined ? address : `broker ${nodeId}`;
  }

  /** Returns the topics of a row, each by its name if that is known by now, or else by its ID. */
  getTopics(row: number): string[] {
    return this.columns.topics.get(row).map((topic) => this.topics.resolve(topic));
  }

  /** Returns the ranges of the file that hold the bytes of a row. */
  getExtents(row: number): [offset: number, length: number][] {
    const first = this.columns.firstExtent.get(row);
    return Array.from(
      { length: this.columns.extentCount.get(row) },
      (_, i) => [this.#extentOffsets.get(first + i), this.#extentLengths.get(first + i)],
    );
  }

  #addConnection(row: number, { connection, server, state, tls }: TcpConnectionEvent): void {
    if (tls?.decrypted) this.decryptedConnections.add(connection);
    if (server) this.#servers.set(connection, formatEndpoint(server));
    if (state === "closed" || state === "reset") this.#endWaits(connection, row, row);
  }

  /** Ends the wait of the requests up to `lastRequestRow`, because brokers respond in order. */
  #endWaits(connection: number, lastRequestRow: number, endRow: number): void {
    const waiting = this.#waiting.get(connection) ?? [];
    const count = waiting.findIndex((row) => row > lastRequestRow);
    for (const row of waiting.splice(0, count < 0 ? waiting.length : count)) {
      this.columns.waitEndRow.set(row, endRow);
    }
    if (waiting.length === 0) this.#waiting.delete(connection);
  }

  #addRange(row: number, { stream, length, missing, file }: ByteRange): void {
    const { columns } = this;
    columns.size.set(row, length);
    columns.position.set(row, stream);
    columns.missingBytes.set(row, missing);
    columns.firstExtent.set(row, this.#extentCount);
    columns.extentCount.set(row, file.length);
    for (const [offset, length] of file) {
      this.#extentOffsets.set(this.#extentCount, offset);
      this.#extentLengths.set(this.#extentCount++, length);
    }
  }

  #addFrame(row: number, event: FrameEvent): void {
    const { columns } = this;
    const { header, pairedWith, enclosedBy, rawBytes } = event;
    columns.apiKey.set(row, event.apiKey ?? header.apiKey);
    columns.version.set(row, event.version ?? header.apiVersion);
    columns.requestedVersion.set(row, event.requestedVersion);
    columns.correlationId.set(row, header.correlationId);
    columns.latencyMs.set(row, event.latencyMs);
    columns.name.set(row, header.clientId);
    if (enclosedBy !== undefined) columns.parentRow.set(row, this.findRow(enclosedBy));
    const pairedRow = pairedWith === undefined ? ABSENT : this.findRow(pairedWith);
    if (pairedRow !== ABSENT) {
      columns.pairedRow.set(row, pairedRow);
      columns.pairedRow.set(pairedRow, row);
    }

    columns.flags.set(row, [...event.flags]);
    columns.isThrottled.set(row, getThrottleTimeMs(event) > 0);
    if (event.kind === "undecodable") columns.reason.set(row, event.reason);
    else this.#addMessage(row, event);

    const { connection, direction } = event;
    if (event.kind === "message" && MEMBER_APIS.has(event.apiKey)) {
      this.#addMemberRequest(direction === "request" ? row : pairedRow, event);
    }
    if (enclosedBy === undefined && direction === "response") {
      this.#endWaits(connection, pairedRow, row);
    } else if (
      enclosedBy === undefined && !event.reading && expectsResponse(event)
    ) {
      columns.waitEndRow.set(row, row);
      const waiting = this.#waiting.get(connection);
      if (waiting) waiting.push(row);
      else this.#waiting.set(connection, [row]);
    }

    const error = findWorstError(event);
    columns.errorCode.set(row, error?.code);
    columns.topics.set(
      row,
      error?.topic === undefined ? [...findTopics(event)] : listFailedTopics(event),
    );
    columns.notes.set(row, escapeControls(describeFrame(event, findShape, NOTES_WIDTH)));
    if (event.reading) this.readings.set(row, event);
    if (rawBytes && event.range.missing > 0) this.prefixLengths.set(row, rawBytes.length);
    if (rawBytes && this.#storesFrames) {
      this.storedFrames.set(row, getUnmaskedFrame(rawBytes).slice());
    }
  }

  #addMessage(row: number, event: MessageEvent): void {
    this.topics.add(event);
    this.columns.hasTopicNames.set(row, event.topicNames !== undefined);
    this.columns.hasIssues.set(row, event.issues.length > 0);
    this.columns.isMalformed.set(row, isMalformed(event));
  }

  /** Adds a request to its member's list. A new member may learn its ID only from the response. */
  #addMemberRequest(requestRow: number, { message = {} }: MessageEventBase): void {
    const { memberId, sessionTimeoutMs } = message as Partial<JoinGroupRequest>;
    if (sessionTimeoutMs) this.columns.sessionTimeoutMs.set(requestRow, sessionTimeoutMs);
    if (!memberId) return;
    const key = limitName(memberId);
    const rows = this.requestsByMember.get(key) ?? [];
    if (requestRow > (rows.at(-1) ?? ABSENT)) rows.push(requestRow);
    if (this.requestsByMember.size < MAX_MEMBERS) this.requestsByMember.set(key, rows);
  }

  #addBatch(row: number, event: LogBatchEvent): void {
    const { columns } = this;
    this.isLog = true;
    columns.position.set(row, event.fileOffset);
    columns.logOffset.set(row, Number(event.baseOffset));
    columns.recordCount.set(row, event.count ?? 0);
    columns.name.set(row, event.codec);
    columns.hasIssues.set(row, event.issues.length > 0);
    columns.notes.set(row, event.issues.map(({ what }) => what).join("\n"));
    columns.isControlBatch.set(row, event.isControl);
  }

  #addRecord(row: number, event: LogRecordEvent): void {
    const { columns } = this;
    const { value } = event;
    if (event.metadata) this.isMetadataLog = true;
    columns.name.set(row, getRecordTypeName(event));
    columns.parentRow.set(row, this.findRow(event.batch));
    columns.version.set(row, event.metadata?.version);
    columns.logOffset.set(row, Number(event.offset));
    // A redacted value is a placeholder such as "«12 bytes»".
    columns.size.set(row, typeof value === "string" ? Number(/\d+/.exec(value)) : value?.length);
    columns.hasIssues.set(row, event.issues.length > 0);
  }
}

function listFailedTopics(event: FrameEvent): string[] {
  return [...new Set(findErrors(event).flatMap(({ topic }) => topic ?? []))];
}
