// Decodes Kafka's internal records: the metadata log, control records and the coordinators' topics.

import { DecodeError, type Path, type Registry } from "../wire/mod.ts";
import type { LogRecord } from "./batch.ts";
import { decodeControlRecord } from "./control_record.ts";
import { decodeCoordinatorRecord } from "./coordinator_record.ts";
import { decodeMetadataRecord, readMetadataFrame } from "./metadata_record.ts";
import type { FieldIssue, RecordEvent } from "./segment_event.ts";

/** The format of a topic's keys and values. `plain` is application data, which is not decoded. */
export type RecordContent = "metadata" | "group" | "transaction" | "share" | "plain";

/** The decoded content of an internal record. At most one property is present. */
export type DecodedContent = Pick<RecordEvent, "metadata" | "control" | "coordinator">;

/** Returns the format of the records of a topic. */
export function getRecordContent(topic: string): RecordContent {
  switch (topic) {
    case "__cluster_metadata":
      return "metadata";
    case "__consumer_offsets":
      return "group";
    case "__transaction_state":
      return "transaction";
    case "__share_group_state":
      return "share";
    default:
      return "plain";
  }
}

/**
 * Decodes an internal record. Returns an empty object for application data.
 *
 * @param issues Receives the error if the record cannot be decoded.
 */
export function readRecordContent(
  record: LogRecord,
  isControl: boolean,
  content: RecordContent,
  registry: Registry,
  issues: FieldIssue[],
): DecodedContent {
  try {
    if (isControl) return { control: decodeControlRecord(record, registry) };
    if (content === "plain") return {};
    if (content === "metadata") {
      return { metadata: decodeMetadataRecord(record.value ?? NO_VALUE, registry) };
    }
    return { coordinator: decodeCoordinatorRecord(content, record, registry) };
  } catch (error) {
    const isMetadata = content === "metadata" && !isControl;
    issues.push(toFieldIssue(isMetadata ? ["value"] : [], error));
    return isMetadata ? tryReadFrame(record) : {};
  }
}

const NO_VALUE = /* @__PURE__ */ new Uint8Array(0);

/** Returns the type and version of a metadata record that could not be decoded, if readable. */
function tryReadFrame({ value }: LogRecord): Pick<DecodedContent, "metadata"> {
  try {
    return { metadata: readMetadataFrame(value ?? NO_VALUE) };
  } catch {
    return {}; // The caller has already reported the error.
  }
}

/** Converts a `DecodeError` to an issue below the path `parent`. Rethrows any other error. */
export function toFieldIssue(parent: Path, error: unknown): FieldIssue {
  if (!(error instanceof DecodeError)) throw error;
  return { path: [...parent, ...error.path], offset: error.offset, what: error.message, error };
}
