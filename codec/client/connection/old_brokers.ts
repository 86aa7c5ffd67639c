// Keeps the client from sending requests that an old broker would misunderstand.
//
// A schema says which versions have a field, but not which versions understand each of its values.
// For example, every version of ListOffsets has a timestamp, but the special timestamp
// MAX_TIMESTAMP needs version 7. The encoder cannot know that, so this file lists such values. It
// also lists what to use instead when a broker lacks an API or a field, for error messages.

import { ApiKey } from "../../protocol/catalog/constants.ts";
import { CoordinatorType, IsolationLevel, OffsetSpec } from "../../protocol/enums.ts";
import type { Path } from "../../protocol/wire/errors.ts";
import { ZERO_UUID } from "../../protocol/wire/mod.ts";
import { type Struct, visitStructs } from "./topic_ids.ts";

/** A field whose value needs a minimum version. */
interface Rule {
  /** The nested lists that lead to the field. */
  readonly lists: readonly string[];
  readonly field: string;
  getMinVersion(value: unknown, struct: Struct): number | undefined;
}

const OFFSET_SPEC_VERSIONS = /* @__PURE__ */ (() =>
  new Map<unknown, number>([
    [OffsetSpec.MAX_TIMESTAMP, 7],
    [OffsetSpec.EARLIEST_LOCAL, 8],
    [OffsetSpec.LATEST_TIERED, 9],
    [OffsetSpec.EARLIEST_PENDING_UPLOAD, 11],
  ]))();

/**
 * The values that need a minimum version, by API key. At an earlier version, the encoder would
 * write the value or drop it without an error, and the broker would misunderstand the request.
 */
const RULES = /* @__PURE__ */ ((): Readonly<Record<number, readonly Rule[]>> => ({
  [ApiKey.Fetch]: [{
    lists: [],
    field: "isolationLevel",
    getMinVersion: (level) => level === IsolationLevel.READ_COMMITTED ? 4 : 0,
  }],
  // Special timestamps such as MAX_TIMESTAMP are negative numbers. A broker that does not know one
  // treats it as a real time, and returns the first offset.
  [ApiKey.ListOffsets]: [{
    lists: ["topics", "partitions"],
    field: "timestamp",
    getMinVersion: (timestamp) => OFFSET_SPEC_VERSIONS.get(timestamp),
  }],
  // Versions 10 and 11 have the field, but brokers do not implement it.
  [ApiKey.Metadata]: [{
    lists: ["topics"],
    field: "topicId",
    getMinVersion: (id = ZERO_UUID) => id === ZERO_UUID ? 0 : 12,
  }],
  [ApiKey.FindCoordinator]: [{
    lists: [],
    field: "keyType",
    getMinVersion: (type) => type === CoordinatorType.SHARE ? 6 : 0,
  }],
  // From version 4, -1 requests the broker's default (KIP-464). Earlier versions allow -1 only
  // together with explicit replica assignments.
  [ApiKey.CreateTopics]: ["numPartitions", "replicationFactor"].map((field) => ({
    lists: ["topics"],
    field,
    getMinVersion: (count = -1, { assignments }) =>
      count === -1 && !Object(assignments).length ? 4 : 0,
  })),
}))();

/** What to use instead with an old broker, by API or by API and field. */
const ALTERNATIVES: Readonly<Record<string, string>> = {
  "ConsumerGroupDescribe": "DescribeGroups",
  "ConsumerGroupHeartbeat": "JoinGroup, SyncGroup and Heartbeat",
  "CreateTopics.numPartitions": "an explicit number",
  "CreateTopics.replicationFactor": "an explicit number",
  "DeleteTopics.topics": "topic names",
  "DescribeCluster": "Metadata",
  "DescribeTopicPartitions": "Metadata",
  "FindCoordinator.coordinatorKeys": "key",
  "LeaveGroup.members": "memberId",
  "Metadata.topicId": "name",
  "OffsetFetch.groups": "groupId and topics",
};

/** Returns " Use … instead." for an API or a field that a broker lacks, or `""` if nothing fits. */
export function suggestAlternative(api: string, field?: string | number): string {
  const alternative = ALTERNATIVES[field === undefined ? api : `${api}.${field}`];
  return alternative ? ` Use ${alternative} instead.` : "";
}

/** Finds a value that needs a later version than `version`. It ignores malformed messages. */
export function findUnsupportedValue(
  apiKey: number,
  message: unknown,
  version: number,
): { path: Path; minVersion: number } | undefined {
  let found: ReturnType<typeof findUnsupportedValue>;
  for (const { lists, field, getMinVersion } of RULES[apiKey] ?? []) {
    visitStructs(message, lists, (struct, path) => {
      const minVersion = getMinVersion(struct[field], struct) ?? 0;
      if (minVersion > version) found ??= { path: [...path, field], minVersion };
    });
  }
  return found;
}
