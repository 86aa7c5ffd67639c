/**
 * Filters, summarises and formats the events of a decoded capture.
 *
 * @module
 */
export { countErrorCodes } from "./event_fields.ts";
export {
  type ConnectionChunk,
  type ConnectionOptions,
  exportConnection,
  exportFrame,
  type FrameForm,
} from "./export/frame.ts";
export {
  type Filter,
  FilterError,
  filterFields,
  filterKeywords,
  type FilterOptions,
  type FilterWord,
  parseFilter,
} from "./filter/filter.ts";
export { formatEventAsJson } from "./ndjson.ts";
export { formatSummary } from "./summary/format_summary.ts";
export * from "./summary/summary.ts";
export { EventFormatter, type TextField, type TextOptions, type TextShape } from "./text/event_formatter.ts";
export { supported, type SupportedApi, type SupportedTable } from "./summary/supported.ts";
