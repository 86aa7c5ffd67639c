// The messages between the page and its worker. Every value must survive `postMessage`.

import type { Conclusion } from "../../analysis/diagnosis/format_diagnosis.ts";
import type { Finding } from "../../analysis/diagnosis/types.ts";
import type { CaptureLimits } from "../../capture/options.ts";

/** The options of `decodeCapture` that the user can change. */
export interface ReadOptions {
  /** Whether secrets and record data are masked. */
  readonly redact: boolean;
  /** Whether record keys, values and headers are shown although secrets are masked. */
  readonly showRecords: boolean;
  /** Broker ports, as a hint for protocol detection. */
  readonly ports: readonly number[];
  readonly decode: "all" | "headers";
  /** The topic of log segments. By default, it is detected. */
  readonly topic?: string;
  readonly limits?: CaptureLimits;
  /** The message that the bytes are, such as `MetadataResponse:12`. Each source has its own. */
  readonly as?: string | undefined;
  /** Skips the detection of the format. The worker sets it from the file's name or from `topic`. */
  readonly isLog?: boolean;
}

/** A part of a capture, in seconds from the first packet. */
export interface Period {
  readonly from: number;
  readonly to: number;
}

/** The timeline does not zoom in further than this. */
export const MIN_PERIOD_SECONDS = 0.001;

/** Which events are listed, and in which order. */
export interface Query {
  /** A filter expression, or words to search the rows for. */
  readonly filter: string;
  readonly period: Period | null;
  readonly isErrorsOnly: boolean;
  /** Sorts by latency. The list then stays empty until the source has been read and filtered. */
  readonly isSlowestFirst: boolean;
}

/** The query that matches all events. */
export const ALL_EVENTS: Query = {
  filter: "",
  period: null,
  isErrorsOnly: false,
  isSlowestFirst: false,
};

export const TABS = ["diagnosis", "events", "summary", "pods"] as const;
export type Tab = (typeof TABS)[number];

/**
 * The methods that the page can call on an open source.
 *
 * An `id` is an event number. A `position` is an index into the event list, after filtering
 * and sorting. Tree nodes, byte offsets and records refer to the event of the last
 * `selectEvent` call.
 */
export interface SessionApi {
  /** Stops reading or filtering. The events found so far stay available. */
  cancel(): void;
  /** Throws if a text is not a valid value for the option `as`. */
  checkMessageName(text: string): void;
  /** Starts filtering the event list. Throws if the filter is invalid. */
  setQuery(query: Query): void;
  getRows(position: number, count: number): readonly EventRow[];
  /** Returns the position of an event or of the nearest one before it, or -1. */
  findPosition(id: number): number;
  /** Decodes an event again. */
  selectEvent(id: number): Promise<EventDetails>;
  getChildren(nodeId: number): readonly FieldNode[];
  findField(offset: number): FieldMatch;
  getBytes(offset: number, count: number): readonly AnnotatedByte[];
  /** Returns the index of the record that contains a node, or else of the event's own or first. */
  findRecord(nodeId: number | null): number;
  getRecord(index: number): RecordContents;
  /** Turns on `showRecords` for the events that are selected from now on. */
  showRecords(): Promise<void>;
  /** Returns filter expressions for a field, or for the event if no field applies. */
  suggestFilters(id: number, nodeId?: number): readonly string[];
  exportEvent(id: number, format: ExportFormat): Promise<ExportedFile>;
  getFindings(): FindingsReport;
  /** Returns the charts of a period, or of the whole capture. */
  getTimeline(period: Period | null, grouping: Grouping): Timeline;
  /** Returns the lines that `kafka-wire decode --summary` prints. */
  getSummary(): readonly string[];
  /** Returns the lines that `kafka-wire pods` prints. */
  getPods(): Promise<readonly string[]>;
}

/** All methods of the worker. */
export interface WorkerApi extends SessionApi {
  /** Starts reading a file or pasted text, replacing any source with the same ID. */
  open(data: Blob | string, options: ReadOptions, keyLogs: readonly Blob[]): void;
  close(): void;
}

/** A method call from the page. The page assigns both IDs. */
export interface WorkerRequest {
  readonly callId: number;
  readonly sourceId: number;
  readonly method: keyof WorkerApi;
  readonly args: readonly unknown[];
}

/** A message from the worker. */
export type WorkerMessage =
  | { readonly type: "result"; readonly callId: number; readonly result: unknown }
  | { readonly type: "error"; readonly callId: number; readonly message: string }
  | { readonly type: "progress"; readonly sourceId: number; readonly progress: Progress };

/** The state of reading a source. */
export interface Progress {
  /** `"filtering"` means that the file is being read again to evaluate a filter. */
  readonly phase: "reading" | "filtering" | "done" | "stopped" | "failed";
  readonly bytesRead: number;
  readonly totalBytes: number;
  readonly eventCount: number;
  /** Absent without packet times, as in log segments and pasted frames. */
  readonly timing?: Timing | undefined;
  /** Whether the source is a log segment or snapshot. */
  readonly isLog?: boolean;
  /** The tabs that have something to show. */
  readonly tabs: readonly Tab[];
  /** Whether the source may be a single message, which the user can then name. */
  readonly canBeNamed?: boolean;
  /** The length of the event list, after filtering. */
  readonly rowCount: number;
  /** The event to select at first, if it is not the first row: the best reading of pasted bytes. */
  readonly initialEvent?: number | undefined;
  /** Changes whenever rows that the page has cached may be out of date. */
  readonly generation: number;
  readonly error?: string | undefined;
  /** Explains why there are no Kafka messages, or why some or all are not listed. */
  readonly emptyNotice?: readonly string[];
}

/** When a capture was made. */
export interface Timing {
  /** The time of the first packet, in milliseconds since 1970. */
  readonly startMs: number;
  /** The seconds from the first packet to the last one so far. */
  readonly seconds: number;
}

/**
 * How a row, field or notice is highlighted. A `routine` error code occurs in normal operation, a
 * client can recover from a `retriable` failure, and a `warning` is not a failure.
 */
export type Severity = "normal" | "routine" | "warning" | "retriable" | "error";

/** A range of bytes in the selected frame or batch. `end` is exclusive. */
export interface OffsetRange {
  readonly start: number;
  readonly end: number;
}

/** A row of the event list, formatted for display. */
export interface EventRow {
  /** The event number. */
  readonly id: number;
  readonly kind: string;
  /** Seconds since the first packet or, in a log segment, the offset. */
  readonly time: string;
  readonly connection: string;
  readonly broker: string;
  readonly direction: "request" | "response" | undefined;
  readonly title: string;
  readonly correlationId: string;
  readonly size: string;
  readonly client: string;
  readonly latency: string;
  readonly notes: string;
  readonly severity: Severity;
  /** Whether this is a record in a batch or a frame in an Envelope. */
  readonly isNested?: boolean;
}

/** A remark or problem that is shown above the fields of an event. */
export interface Notice {
  readonly severity: Severity;
  readonly text: string;
  /** The byte that the notice refers to. */
  readonly offset?: number | undefined;
}

/** The contents of the details pane. */
export interface EventDetails {
  readonly id: number;
  readonly title: string;
  /** Labelled values, such as the client ID. Empty values are not shown. */
  readonly properties: Readonly<Record<string, string>>;
  readonly notices: readonly Notice[];
  /** The response of a request, or the request of a response. */
  readonly paired?: EventReference | undefined;
  /** The Envelope or batch that contains the event. */
  readonly parent?: EventReference | undefined;
  readonly byteLength: number;
  /** The position of the bytes in the file, if they are contiguous there. */
  readonly fileOffset?: number | undefined;
  readonly roots: readonly FieldNode[];
  /** The IDs of the nodes that are expanded initially. */
  readonly expanded: readonly number[];
  /** The field to select initially: a finding's record, a failure, an error code or a partition. */
  readonly initialField?: FieldMatch | undefined;
  /** The number of decoded records in the frame or batch. */
  readonly recordCount: number;
  /** In a log segment, what is on either side of the batch. */
  readonly previous?: Neighbour;
  readonly next?: Neighbour;
  /** Whether the event is a frame, which can be exported. */
  readonly isFrame: boolean;
}

/** Another event that the details pane has a button for. */
interface EventReference {
  readonly id: number;
  readonly label: string;
}

/** A node of the field tree. */
export interface FieldNode {
  readonly id: number;
  readonly label: string;
  readonly type: string;
  readonly value: string;
  readonly hasChildren: boolean;
  /** `null` for values that were decoded from a record, whose bytes may be compressed. */
  readonly range: OffsetRange | null;
  /** The field path, such as `brokers[0].port`. Empty outside the message body. */
  readonly path: string;
  /** The versions, tag and description from the schema. */
  readonly doc: string;
  readonly severity: Severity;
  /** Whether this is an empty set of tagged fields, which is dimmed. */
  readonly isEmpty: boolean;
  /** Whether this is a record or one of its fields. */
  readonly isInRecord: boolean;
}

/** The contents of the record viewer. */
export interface RecordContents {
  /** The partition, offset and timestamp. */
  readonly description: string;
  readonly parts: readonly RecordPart[];
  readonly omittedHeaders: number;
  /** Whether this is one of Kafka's own records, which have no schema registry header. */
  readonly isInternal: boolean;
  /** Why the parts are masked: record contents are hidden, or they may contain a secret. */
  readonly maskedAs: "contents" | "secret" | undefined;
}

/** What precedes or follows a batch in its log segment. */
export interface Neighbour {
  /** The event number of the nearest record that can be read. */
  readonly record: number | undefined;
  /** Says which offsets in between cannot be read. */
  readonly damage?: string;
}

/** The key, the value or a header of a record. */
export interface RecordPart {
  readonly label: string;
  /** The decompressed bytes. A string is a redaction placeholder. */
  readonly data: Uint8Array | string | null;
}

/** The innermost field that contains a byte. */
export interface FieldMatch {
  /** `null` if the byte is not part of any field. */
  readonly nodeId: number | null;
  /** The children of each ancestor of the field, by the ancestor's ID. */
  readonly ancestors: ReadonlyMap<number, readonly FieldNode[]>;
  readonly range: OffsetRange;
  /** Text for the status bar. */
  readonly description: string;
}

/** A byte and its purpose in the encoding. */
export interface AnnotatedByte {
  readonly value: number;
  readonly role: "tag" | "length" | "value" | undefined;
  readonly isRedacted: boolean;
}

/** `"pcapng"` exports the frame's whole connection. The other formats export the frame. */
export type ExportFormat = "pcapng" | "hex" | "c" | "typescript";

/** A file to download. */
export interface ExportedFile {
  readonly name: string;
  readonly mediaType: string;
  readonly data: Uint8Array | string;
  readonly warning?: string | undefined;
}

/** The result of the diagnosis. */
export interface FindingsReport extends Conclusion {
  readonly findings: readonly ShownFinding[];
}

/** A finding with the rows of its events. */
export interface ShownFinding extends Finding {
  readonly evidence: readonly EventRow[];
}

/** What the series of the timeline stand for. */
export type Grouping = "broker" | "client" | "api" | "topic";

/** The charts of a period. A metric of which the capture has no values has no chart. */
export interface Timeline {
  /** The start of each interval and the end of the last one, in seconds from the first packet. */
  readonly boundaries: readonly number[];
  readonly charts: readonly Chart[];
  /** The members of groups, starting with those that were silent or removed. */
  readonly members: readonly MemberLine[];
  readonly omittedMembers: number;
}

/** One metric over time. */
export interface Chart {
  /** Requests per second, the highest latency other than of long polls, or a count. */
  readonly metric: "requests" | "latency" | "errors" | "lag";
  /** A series without a filter for its events combines everything that has no series. */
  readonly series: readonly { readonly name: string; readonly filter?: string }[];
  /** For each series, a value for each interval. */
  readonly values: readonly (readonly (number | null)[])[];
}

/** One member of a group over time. It continues with the member IDs that succeed the first. */
export interface MemberLine {
  readonly name: string;
  readonly marks: readonly MemberMark[];
}

/** A period or moment in a line. A `silence` lasts longer than the member's session timeout. */
export interface MemberMark extends Period {
  readonly type: "member" | "joining" | "heartbeat" | "silence" | "left" | "removed";
}
