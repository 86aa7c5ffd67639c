// The records of `__consumer_offsets`, `__transaction_state` and `__share_group_state`.

import type { Registry } from "../wire/mod.ts";
import type { LogRecord } from "./batch.ts";
import { decodeAfterPrefix, readInt16Prefix, unknownTypeError } from "./prefixed.ts";

/** A decoded record of the group, transaction or share coordinator. */
export interface CoordinatorRecord {
  /** The record type ID. Each coordinator has its own numbering. */
  readonly type: number;
  /** The name of the key schema without the `Key` suffix, such as `OffsetCommit`. */
  readonly name: string;
  /** The decoded key. */
  readonly key: object;
  /** The version of the value, or `null` for a tombstone. */
  readonly version: number | null;
  /** The decoded value, or `null` for a tombstone. */
  readonly value: object | null;
}

/**
 * Decodes a record of `__consumer_offsets` (`"group"`), `__transaction_state` (`"transaction"`) or
 * `__share_group_state` (`"share"`).
 *
 * @throws {DecodeError} If the key or value is malformed, or `unsupported-version` if the registry
 *   does not have the record type. `offset` is relative to the key or value.
 */
export function decodeCoordinatorRecord(
  coordinator: "group" | "transaction" | "share",
  { key, value }: Pick<LogRecord, "key" | "value">,
  registry: Registry,
): CoordinatorRecord {
  const type = readInt16Prefix("CoordinatorRecord", "key", key);
  const codecs = registry.coordinator(coordinator, type);
  if (codecs === undefined) throw unknownTypeError("CoordinatorRecord", "key", 0, type);
  const name = codecs.key.name.replace(/Key$/, "");
  const decodedKey = decodeAfterPrefix(2, codecs.key, key!.subarray(2), 0);
  if (value === null) return { type, name, key: decodedKey, version: null, value: null };
  const version = readInt16Prefix("CoordinatorRecord", "value", value);
  const decoded = decodeAfterPrefix(2, codecs.value, value.subarray(2), version);
  return { type, name, key: decodedKey, version, value: decoded };
}
