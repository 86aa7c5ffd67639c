// Control records: transaction markers (KIP-98) and KRaft's own records (KIP-595).

import type { EndTxnMarker } from "../messages/end-txn-marker.ts";
import type { KRaftVersionRecord } from "../messages/kraft-version-record.ts";
import type { LeaderChangeMessage } from "../messages/leader-change-message.ts";
import type { SnapshotFooterRecord } from "../messages/snapshot-footer-record.ts";
import type { SnapshotHeaderRecord } from "../messages/snapshot-header-record.ts";
import type { VotersRecord } from "../messages/voters-record.ts";
import { toDataView } from "../wire/bytes.ts";
import { DecodeError, type Registry } from "../wire/mod.ts";
import type { LogRecord } from "./batch.ts";
import { decodeAfterPrefix, readInt16Prefix, unknownTypeError } from "./prefixed.ts";

/** A decoded record of a control batch. Test `name` to narrow the type of `data`. */
export type ControlRecord =
  & {
    /** The ID of Kafka's `ControlRecordType`, such as 0 for abort and 1 for commit. */
    readonly type: number;
    /** The name of the value's schema, such as `LeaderChangeMessage`. */
    readonly message: string;
    /** The version stored in the value. */
    readonly version: number;
  }
  & (
    | { readonly name: "ABORT" | "COMMIT"; readonly data: EndTxnMarker }
    | { readonly name: "LEADER_CHANGE"; readonly data: LeaderChangeMessage }
    | { readonly name: "SNAPSHOT_HEADER"; readonly data: SnapshotHeaderRecord }
    | { readonly name: "SNAPSHOT_FOOTER"; readonly data: SnapshotFooterRecord }
    | { readonly name: "KRAFT_VERSION"; readonly data: KRaftVersionRecord }
    | { readonly name: "KRAFT_VOTERS"; readonly data: VotersRecord }
  );

/** The name and value schema of each control record type, indexed by ID. */
export const CONTROL_RECORD_TYPES: readonly (readonly [name: string, message: string])[] = [
  ["ABORT", "EndTxnMarker"],
  ["COMMIT", "EndTxnMarker"],
  ["LEADER_CHANGE", "LeaderChangeMessage"],
  ["SNAPSHOT_HEADER", "SnapshotHeaderRecord"],
  ["SNAPSHOT_FOOTER", "SnapshotFooterRecord"],
  ["KRAFT_VERSION", "KRaftVersionRecord"],
  ["KRAFT_VOTERS", "VotersRecord"],
];

/** The type ID of the marker that ends an aborted transaction. */
export const ABORT_TYPE = 0;
/** The lowest type ID that occurs only in KRaft logs. */
export const FIRST_KRAFT_TYPE = 2;
const SUBJECT = "ControlRecord";

/**
 * Decodes a record of a control batch. Like Kafka, it decodes the KRaft types at version 0,
 * whatever version they contain.
 *
 * @throws {DecodeError} If the key or value is malformed, or `unsupported-version` if the type is
 *   unknown or missing from the registry. `offset` is relative to the key or value.
 */
export function decodeControlRecord(
  record: Pick<LogRecord, "key" | "value">,
  registry: Registry,
): ControlRecord {
  const type = readControlType(record);
  const [name, message] = CONTROL_RECORD_TYPES[type] ?? ["", ""];
  const codec = registry.data(message);
  if (codec === undefined) throw unknownTypeError(SUBJECT, "type", 2, type);
  const version = readInt16Prefix(
    SUBJECT,
    record.value === null ? "value" : "version",
    record.value,
  );
  const data = type >= FIRST_KRAFT_TYPE
    ? decodeAfterPrefix(0, codec, record.value!, 0)
    : decodeAfterPrefix(2, codec, record.value!.subarray(2), version);
  return { type, name, message, version, data } as ControlRecord;
}

/**
 * Returns the type ID in the key of a control record, whether or not the type is known.
 *
 * @throws {DecodeError} `corrupt` if the key is malformed.
 */
export function readControlType({ key }: Pick<LogRecord, "key">): number {
  const malformed = (expected: string, found: string) =>
    new DecodeError({
      reason: "corrupt",
      subject: SUBJECT,
      path: ["key"],
      offset: 0,
      expected,
      found,
    });
  if (key === null || key.length < 4) {
    throw malformed("at least 4 bytes", key === null ? "null" : `${key.length} bytes`);
  }
  const view = toDataView(key);
  if (view.getInt16(0) < 0) throw malformed("version 0 or above", "a negative version");
  return view.getInt16(2);
}
