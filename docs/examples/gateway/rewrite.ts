// What a tenant may send, and how its names and the brokers' addresses are rewritten.

import type { TaggedField } from "kafka-wire";
import type { FieldShape, StructShape } from "kafka-wire/json";
import { findMessage, findShape } from "kafka-wire/messages";

type Struct = { [field: string]: unknown };
type Ids = { nodeId?: number; brokerId?: number };
type Broker = Ids & { host: string; port: number; unknownTaggedFields?: readonly TaggedField[] };

/** The allowed APIs. None of these versions selects a topic by ID or by a regular expression. */
// deno-fmt-ignore
export const MAX_VERSIONS: { readonly [api: string]: number } = {
  ApiVersions: 5, Metadata: 11, DescribeCluster: 2, FindCoordinator: 6,
  Produce: 12, Fetch: 12, ListOffsets: 11, OffsetForLeaderEpoch: 4,
  JoinGroup: 9, SyncGroup: 5, Heartbeat: 4, LeaveGroup: 5, ConsumerGroupHeartbeat: 0,
  OffsetCommit: 9, OffsetFetch: 9, OffsetDelete: 0,
  ListGroups: 5, DescribeGroups: 6, ConsumerGroupDescribe: 1, DeleteGroups: 3,
  InitProducerId: 5, AddPartitionsToTxn: 3, AddOffsetsToTxn: 4, TxnOffsetCommit: 5, EndTxn: 5,
  CreateTopics: 7, CreatePartitions: 3, DeleteTopics: 5, DeleteRecords: 2,
  DescribeConfigs: 4, IncrementalAlterConfigs: 1,
};
const ENTITY_TYPES = ["topicName", "groupId", "transactionalId"];
/** The unmarked strings that are names: coordinator keys, config resources and subscriptions. */
const UNMARKED_NAMES = ["key", "coordinatorKeys", "resourceName", "topics"];
/** The bytes fields that hold an int16 version, followed by a message with topic names. */
const EMBEDDED: { readonly [field: string]: string } = {
  metadata: "ConsumerProtocolSubscription",
  memberMetadata: "ConsumerProtocolSubscription",
  assignment: "ConsumerProtocolAssignment",
  memberAssignment: "ConsumerProtocolAssignment",
};

export interface Rewriter {
  /** Returns the new name, or `undefined` to leave out the array element that has this name. */
  rename(name: string): string | undefined;
  /** Returns the fields that replace those of a broker. */
  advertise?(broker: Broker): Struct;
}

/** Returns a copy of a message, such as a `"MetadataResponse"`, with other names and addresses. */
export function rewrite(
  name: string,
  message: object,
  version: number,
  rewriter: Rewriter,
): object {
  function rewriteStruct({ fields }: StructShape, original: object): Struct | undefined {
    const struct: Struct = { ...original }; // This keeps `unknownTaggedFields`.
    for (const field of fields) {
      const { name, versions: [lowest, highest] } = field;
      if (version < lowest || version > highest) continue;
      const value = struct[name];
      struct[name] = Array.isArray(value)
        ? value.map((it) => rewriteValue(field, it)).filter((it) => it !== undefined)
        : rewriteValue(field, value);
      if (struct[name] === undefined) return undefined;
    }
    // Only brokers have a host. It is empty in an error.
    return struct["host"] ? { ...struct, ...rewriter.advertise?.(struct as Broker) } : struct;
  }

  function rewriteValue({ name, struct, entityType = "" }: FieldShape, value: unknown): unknown {
    if (struct && value) return rewriteStruct(struct, value);
    const isName = ENTITY_TYPES.includes(entityType) || UNMARKED_NAMES.includes(name);
    if (isName && typeof value === "string") return rewriter.rename(value);
    const codec = value instanceof Uint8Array && value.length > 0 &&
      findMessage(EMBEDDED[name] ?? "");
    if (!codec) return value;
    // Like Kafka, read a newer version as the newest one that is known.
    const version = Math.min(value[0]! << 8 | value[1]!, codec.maxVersion);
    const embedded = codec.decode(value.subarray(2), version, { allowTrailingBytes: true });
    const bytes = codec.encode(rewrite(codec.name, embedded, version, rewriter), version);
    return Uint8Array.from([0, version, ...bytes]);
  }

  return rewriteStruct(findShape(name)!, message)!;
}
