/**
 * Filters, summarises, formats and exports the events that `kafka-wire/capture` decodes. The
 * `kafka-wire` CLI is built on these functions.
 *
 * @experimental
 * @module
 */

// Diagnose and summarise traffic
export { Diagnosis } from "./diagnosis/diagnosis.ts";
export { formatDiagnosis } from "./diagnosis/format_diagnosis.ts";
export type {
  DiagnosisCheck,
  DiagnosisVerdict,
  ExaminedTraffic,
  Finding,
} from "./diagnosis/types.ts";
export { Summary } from "./summary/summary.ts";
export type {
  CaptureSummary,
  ClientSummary,
  RecordTraffic,
  TrafficSummary,
} from "./summary/types.ts";
export type { GroupSummary, MemberIdentity } from "./groups/types.ts";
export type { ConsumerLag } from "./offsets/types.ts";

// Filter and print events
export { parseFilter } from "./filter/filter.ts";
export { EventFormatter, type EventFormatterOptions } from "./text/event_formatter.ts";
export { formatEventAsJson } from "./ndjson.ts";
