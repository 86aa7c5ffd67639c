/**
 * Filters, summarises and formats the events of a decoded capture.
 *
 * @module
 */
export {
  type CaptureDiff,
  type CountDifference,
  diffCaptures,
  type Difference,
  diffMessages,
  type FieldDifference,
  formatDiff,
  type MessageDifferences,
} from "./diff.ts";
export { errorCodesOf } from "./event_fields.ts";
export {
  type ConnectionChunk,
  type ConnectionOptions,
  exportConnection,
  exportFrame,
  type FrameFacts,
  type FrameForm,
  PcapngWriter,
} from "./export.ts";
export {
  type Filter,
  FilterError,
  filterFacts,
  type FilterOptions,
  type FilterWord,
  filterWords,
  parseFilter,
} from "./filter.ts";
export { formatEvent } from "./ndjson.ts";
export { formatSummary } from "./summary/format_summary.ts";
export * from "./summary/summary.ts";
export { EventText, type TextField, type TextOptions, type TextShape } from "./text.ts";
export { supported, type SupportedApi, type SupportedTable } from "./summary/supported.ts";
