/**
 * Filters, summarises, formats and exports the events that `kafka-wire/capture` decodes. The
 * `kafka-wire` CLI is built on these functions.
 *
 * @module
 */
export { Diagnosis } from "./diagnosis/diagnosis.ts";
export { formatDiagnosis } from "./diagnosis/format_diagnosis.ts";
export type { ExaminedTraffic, Finding, FindingKind } from "./diagnosis/types.ts";
export { exportFrame } from "./export/frame.ts";
export {
  type ConnectionChunk,
  exportConnection,
  type ExportConnectionOptions,
} from "./export/pcapng.ts";
export { type FilterField, filterFields, filterKeywords } from "./filter/fields.ts";
export { type FilterOptions, parseFilter } from "./filter/filter.ts";
export type {
  GroupGeneration,
  GroupSummary,
  MemberIdentity,
  MembershipChange,
} from "./groups/types.ts";
export { formatEventAsJson, NdjsonFormatter } from "./ndjson.ts";
export { type Payload, recognizePayload } from "./payload.ts";
export { formatRequestLog } from "./request_log.ts";
export { formatSummary } from "./summary/format_summary.ts";
export { Summary } from "./summary/summary.ts";
export type {
  ApiSummary,
  BrokerSummary,
  CaptureSummary,
  ClientApiUsage,
  ClientSummary,
  RecordTraffic,
  TopicSummary,
  TrafficSummary,
  UnansweredRequest,
} from "./summary/types.ts";
export { EventFormatter, type EventFormatterOptions } from "./text/event_formatter.ts";
