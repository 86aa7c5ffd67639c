// The fields and keywords of the filter language, and the functions that read them from an event.

import { isMalformed } from "../../capture/defects.ts";
import type { CaptureEvent, Direction, FrameFlag } from "../../capture/event.ts";
import { formatEndpoint } from "../../capture/format.ts";
import type { CaptureTime, TcpEndpoint } from "../../capture/packet.ts";
import { ApiKey, ErrorCode } from "../../protocol/catalog/constants.ts";
import { findErrorCode } from "../../protocol/catalog/error_codes.ts";
import { messages } from "../../protocol/catalog/registry.ts";
import { CONTROL_RECORD_TYPES } from "../../protocol/records/control_record.ts";
import type { KnownConnection } from "../connection_table.ts";
import {
  findErrorCodes,
  findGroups,
  findPartitions,
  findTopicIds,
  findTopics,
  getFrameBody,
  listRecordEvents,
} from "../event_fields.ts";
import { CONNECTION_STATES, GAP_CAUSES } from "../text/event_formatter.ts";
import { UNDECODABLE_REASONS } from "../text/frames.ts";
import { getMicrosecondsSince } from "../text/time.ts";

/** A field that a filter expression can compare, such as `api` or `latency`. */
export interface FilterField {
  /** The name used in expressions. */
  readonly name: string;
  /** A one-line description for help texts. */
  readonly description: string;
  /** What the field is compared with. A `code` is a number or Kafka's name for that number. */
  readonly type: "number" | "string" | "code";
  /** Every valid value, if the field is an enumeration. */
  readonly values?: readonly string[];
  /** Returns the values of the field, or an empty array if the event does not have it. */
  readonly read: (event: CaptureEvent, context: EventContext) => readonly unknown[];
  /** For a `code`, returns the names of the values. `~` searches these instead of the numbers. */
  readonly readNames?: (event: CaptureEvent) => readonly unknown[];
  /** For a `code`, the number that each name stands for. */
  readonly codes?: Readonly<Record<string, number>>;
  readonly ignoreCase?: true;
}

/** What is known about an event from the rest of the capture. */
export interface EventContext extends KnownConnection {
  /** The time that relative times count from. */
  readonly start: CaptureTime | undefined;
}

/** Lists the members of a union type. The compiler reports a missing member. */
function listMembers<Union extends string>(members: Record<Union, true>): readonly string[] {
  return Object.keys(members);
}

const KINDS = listMembers<CaptureEvent["kind"]>({
  message: true,
  undecodable: true,
  sasl: true,
  connection: true,
  gap: true,
  batch: true,
  record: true,
  warning: true,
});
const DIRECTIONS = listMembers<Direction>({ request: true, response: true });
const FLAGS = listMembers<FrameFlag>({
  truncated: true,
  fallback: true,
  inferred: true,
  "trailing-bytes": true,
  "late-pair": true,
  "out-of-order": true,
  "unrequested": true,
  "ambiguous": true,
  "deprecated-version": true,
  retransmitted: true,
});
const STATES = Object.keys(CONNECTION_STATES);
const REASONS = Object.keys({ ...UNDECODABLE_REASONS, ...GAP_CAUSES });

const RECORD_TYPES = [
  ...messages.filter(({ type }) => type === "metadata").map(({ name }) => name),
  ...messages.filter(({ type }) => type === "coordinator-key").map(({ name }) =>
    name.replace(/Key$/, "")
  ),
  ...CONTROL_RECORD_TYPES.map(([name]) => name),
];

/**
 * The keywords that a filter can use without an operator, such as `gap` or `truncated`. Each
 * matches the events with that `kind`, `direction`, flag, `state`, `reason` or `cause`.
 * `malformed` also matches a corrupt record batch, and a message that contains one.
 */
export const filterKeywords: readonly string[] = [KINDS, DIRECTIONS, FLAGS, STATES, REASONS].flat();

/** Returns whether an event matches one of the {@linkcode filterKeywords}. */
export function hasKeyword(event: CaptureEvent, keyword: string): boolean {
  return event.kind === keyword ||
    (keyword === "malformed" && isMalformed(event)) ||
    ("flags" in event && event.flags.includes(keyword as FrameFlag)) ||
    ("direction" in event && event.direction === keyword) ||
    ("state" in event && event.state === keyword) ||
    ("reason" in event && event.reason === keyword) ||
    ("cause" in event && event.cause === keyword);
}

/** Returns the batches that must be opened for a filter, as the `records` option of a capture. */
export function chooseFilterDepth(expression: string): "records" | "internal" {
  // A batch with the right checksum can still fail to decompress or decode.
  return /\bmalformed\b/i.test(expression) ? "records" : "internal";
}

/** The fields that a filter can compare, in the order in which help texts list them. */
export const filterFields: readonly FilterField[] = [
  {
    name: "api",
    description: "API name or key",
    type: "code",
    codes: ApiKey,
    read: readApiKey,
    readNames: (event) => "apiName" in event ? toList(event.apiName) : [],
  },
  { name: "key", description: "API key", type: "number", read: readApiKey },
  {
    name: "version",
    description: "version of the message or metadata record",
    type: "number",
    read: (event) => {
      if ("header" in event) return toList(event.version ?? event.header.apiVersion);
      return event.kind === "record" ? toList(event.metadata?.version) : [];
    },
  },
  {
    name: "kind",
    description: "kind of event, such as message, connection or gap",
    type: "string",
    values: KINDS,
    read: ({ kind }) => [kind],
  },
  {
    name: "direction",
    description: "request (client to broker) or response (broker to client)",
    type: "string",
    values: DIRECTIONS,
    read: (event) => "direction" in event ? toList(event.direction) : [],
  },
  {
    name: "connection",
    description: "connection number",
    type: "number",
    read: (event) => "connection" in event ? toList(event.connection) : [],
  },
  {
    name: "correlation",
    description: "correlation ID",
    type: "number",
    read: (event) => "header" in event ? toList(event.header.correlationId) : [],
  },
  {
    name: "client",
    description: "client ID, or the client's address or address:port",
    type: "string",
    read: (event, { clientId, client }) => {
      const fromHeader = "header" in event ? event.header.clientId : undefined;
      return [...toList(fromHeader === undefined ? clientId : fromHeader), ...readEndpoint(client)];
    },
  },
  {
    name: "server",
    description: "the broker's address or address:port",
    type: "string",
    read: (_event, { server }) => readEndpoint(server),
  },
  {
    name: "port",
    description: "TCP port of the client or the broker",
    type: "number",
    read: (_event, { client, server }) => [...toList(client?.port), ...toList(server?.port)],
  },
  {
    name: "topic",
    description: "name or ID of any topic in the message, or else in its request",
    type: "string",
    read: (event) => [...readWithRecords(event, findTopics), ...findTopicIds(event)],
  },
  {
    name: "group",
    description: "ID of any group in the message, or else in its request",
    type: "string",
    read: (event) => readWithRecords(event, findGroups),
  },
  {
    name: "partition",
    description: "index of any partition in the message",
    type: "number",
    read: (event) => [...findPartitions(event)],
  },
  {
    name: "error",
    description: "name or number of any error code in the message; 0 if it reports no errors",
    type: "code",
    codes: ErrorCode,
    read: readErrorCodes,
    readNames: (event) => readErrorCodes(event).map((code) => findErrorCode(code)?.name ?? code),
  },
  {
    name: "latency",
    description: "time from request to response, in milliseconds",
    type: "number",
    read: (event) => "latencyMs" in event ? toList(event.latencyMs) : [],
  },
  {
    name: "throttled",
    description: "time for which a quota throttled the client, in milliseconds",
    type: "number",
    read: (event) => "header" in event ? toList(getFrameBody(event)?.["throttleTimeMs"]) : [],
  },
  {
    name: "time",
    description: "seconds into the capture, or a time such as 2026-01-31T12:00:00Z",
    type: "number",
    read: (event, { start }) => {
      const time = "time" in event ? event.time : undefined;
      return typeof time === "object" && start ? [getMicrosecondsSince(start, time) / 1e6] : [];
    },
  },
  {
    name: "size",
    description: "size of the frame (with its length prefix) or gap, in bytes",
    type: "number",
    read: (event) => {
      if (event.kind === "warning" && "bytes" in event) return toList(event.bytes);
      return "range" in event ? toList(event.range?.length) : [];
    },
  },
  {
    name: "flag",
    description: "any flag of the frame, such as truncated",
    type: "string",
    values: FLAGS,
    read: (event) => "flags" in event ? event.flags : [],
  },
  {
    name: "packet",
    description: "number of any packet that carried the frame",
    type: "number",
    read: (event) => "packets" in event ? event.packets : [],
  },
  { name: "id", description: "event number", type: "number", read: ({ id }) => [id] },
  {
    name: "reason",
    description: "why a frame is undecodable, the cause of a gap, or the code of a warning",
    type: "string",
    ignoreCase: true,
    read: (event) => {
      if (event.kind === "undecodable") return [event.reason, ...toList(event.failedAt?.reason)];
      if (event.kind === "gap") return [event.cause];
      return event.kind === "warning" ? [event.code] : [];
    },
  },
  {
    name: "state",
    description: "connection state, such as open or reset",
    type: "string",
    values: STATES,
    read: (event) => event.kind === "connection" ? [event.state] : [],
  },
  {
    name: "detail",
    description: 'detail of the connection state, such as http or "fin by client"',
    type: "string",
    read: (event) => event.kind === "connection" ? toList(event.detail) : [],
  },
  {
    name: "mechanism",
    description: "SASL mechanism",
    type: "string",
    ignoreCase: true,
    read: (event) => {
      if (event.kind === "sasl") return toList(event.mechanism);
      return "header" in event ? toList(getFrameBody(event)?.["mechanism"]) : [];
    },
  },
  {
    name: "record",
    description: "type name of a metadata, control or coordinator record",
    type: "string",
    values: RECORD_TYPES,
    read: (event) => {
      if (event.kind !== "record") return [];
      const { metadata, control, coordinator } = event;
      if (metadata && "name" in metadata) return [metadata.name];
      return toList(control?.name ?? coordinator?.name);
    },
  },
  {
    name: "offset",
    description: "record offset",
    type: "number",
    read: (event) => event.kind === "record" ? [event.offset] : [],
  },
];

function toList(value: unknown): readonly unknown[] {
  return value === undefined ? [] : [value];
}

function readApiKey(event: CaptureEvent): readonly unknown[] {
  return "header" in event ? toList(event.apiKey ?? event.header.apiKey) : [];
}

function readEndpoint(endpoint: TcpEndpoint | undefined): readonly string[] {
  return endpoint ? [endpoint.address, formatEndpoint(endpoint)] : [];
}

/**
 * Includes `NONE` only if there is no other code, so that `error==0` matches successful responses.
 */
function readErrorCodes(event: CaptureEvent): readonly number[] {
  const codes = findErrorCodes(event);
  if (codes.size > 1) codes.delete(ErrorCode.NONE);
  return [...codes];
}

/** Returns the time of a packet or the timestamp of a record, in microseconds since 1970. */
export function readUnixMicroseconds(
  { time }: { id: number; time?: CaptureTime | bigint },
): readonly bigint[] {
  if (time === undefined || time === -1n) return [];
  if (typeof time === "bigint") return [time * 1_000n];
  return [BigInt(time.seconds) * 1_000_000n + BigInt(Math.floor(time.nanoseconds / 1_000))];
}

/** Returns the values in an event and in the coordinator records that it carries. */
function readWithRecords(
  event: CaptureEvent,
  find: (event: CaptureEvent) => Iterable<string>,
): readonly string[] {
  return [event, ...listRecordEvents(event)].flatMap((event) => [...find(event)]);
}
