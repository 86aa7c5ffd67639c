// Generated from schemas/group/ConsumerGroupMemberMetadataValue.json. Do not edit.

/**
 * The ConsumerGroupMemberMetadataValue message, versions 0.
 *
 * The subscription and settings of one member of a consumer group (KIP-848). The group
 * coordinator writes it to `__consumer_offsets` when the member joins or changes them. A
 * tombstone means that the member left, was fenced or was replaced.
 *
 * @module
 */
import {
  allocateList,
  type AnyStruct,
  type Bytes,
  checkSpelling,
  COMPACT,
  decodeCachedText,
  type DecodeOptions,
  EMPTY,
  endTag,
  hasNoTags,
  type InvalidText,
  isEmptyList,
  isStruct,
  type Key,
  type MessageCodec,
  readBytes,
  readCount,
  type Reader,
  readInt32,
  readList,
  readNullableString,
  readString,
  readTaggedPresence,
  readTags,
  runDecode,
  runEncode,
  type Shape,
  startTag,
  type StructShape,
  type TaggedField,
  writeBytes,
  writeCount,
  writeInt32,
  writeList,
  writeNullableString,
  type Writer,
  writeString,
  writeTagCount,
  writeTaggedPresence,
  writeTagsBefore,
  writeUnknownTags,
} from "../wire/mod.ts";

/**
 * Decodes a ConsumerGroupMemberMetadataValue.
 *
 * The result has the fields of all versions. Those that `version` lacks have their default value.
 * `Uint8Array` fields are views of `body`, not copies.
 *
 * @param body The record value after its int16 version.
 * @param version The message version, which must be 0.
 * @throws {DecodeError} If `body` is not exactly one valid message, or `version` is out of range.
 * @throws {TypeError} If `body` is not a typed array, or its buffer is detached.
 */
export function decodeConsumerGroupMemberMetadataValue(
  body: Uint8Array,
  version: number,
  options?: DecodeOptions,
): ConsumerGroupMemberMetadataValue {
  return runDecode(
    "ConsumerGroupMemberMetadataValue",
    0,
    0,
    readConsumerGroupMemberMetadataValue,
    body,
    version,
    options,
  );
}

/**
 * Encodes a ConsumerGroupMemberMetadataValue into a new array.
 *
 * @param version The message version, which must be 0.
 * @returns The record value after its int16 version.
 * @throws {EncodeError} If `message` is invalid for `version`, or `version` is out of range.
 */
export function encodeConsumerGroupMemberMetadataValue(
  message: ConsumerGroupMemberMetadataValueInit,
  version: number,
): Bytes {
  return runEncode(
    "ConsumerGroupMemberMetadataValue",
    0,
    0,
    writeConsumerGroupMemberMetadataValue,
    message,
    version,
  );
}

/** The codec of ConsumerGroupMemberMetadataValue, for registries and tracing. */
export const ConsumerGroupMemberMetadataValueCodec: MessageCodec<
  ConsumerGroupMemberMetadataValue,
  ConsumerGroupMemberMetadataValueInit
> = {
  name: "ConsumerGroupMemberMetadataValue",
  type: "coordinator-value",
  module: "group",
  apiKey: 5,
  minVersion: 0,
  maxVersion: 0,
  flexibleFrom: 0,
  decode: decodeConsumerGroupMemberMetadataValue,
  encode: encodeConsumerGroupMemberMetadataValue,
};

/** A struct in ConsumerGroupMemberMetadataValue, versions 0. */
export interface ConsumerGroupMemberMetadataValueClassicProtocol {
  /**
   * The name of a client-side assignor, such as `range` or `cooperative-sticky`.
   *
   * Type string, versions 0+.
   *
   * @generated from ConsumerGroupMemberMetadataValue.json ClassicProtocol.Name
   */
  name: string;
  /**
   * The bytes that the member sent for this assignor: an int16 version and a
   * ConsumerProtocolSubscription.
   *
   * Type bytes, versions 0+.
   *
   * @generated from ConsumerGroupMemberMetadataValue.json ClassicProtocol.Metadata
   */
  metadata: Uint8Array;
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * The input for encoding ConsumerGroupMemberMetadataValueClassicProtocol. Omitted fields get their default value.
 */
export interface ConsumerGroupMemberMetadataValueClassicProtocolInit {
  /**
   * The name of a client-side assignor, such as `range` or `cooperative-sticky`.
   *
   * Type string, versions 0+.
   * See {@linkcode ConsumerGroupMemberMetadataValueClassicProtocol.name}.
   */
  name: string;
  /**
   * The bytes that the member sent for this assignor: an int16 version and a
   * ConsumerProtocolSubscription.
   *
   * Type bytes, versions 0+.
   * See {@linkcode ConsumerGroupMemberMetadataValueClassicProtocol.metadata}.
   */
  metadata: Uint8Array;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/** A struct in ConsumerGroupMemberMetadataValue, versions 0. */
export interface ConsumerGroupMemberMetadataValueClassicMemberMetadata {
  /**
   * How long the classic member may go without a heartbeat before it is removed, in milliseconds.
   * It comes from its `session.timeout.ms` config.
   *
   * Type int32, versions 0+.
   *
   * @generated from ConsumerGroupMemberMetadataValue.json ClassicMemberMetadata.SessionTimeoutMs
   */
  sessionTimeoutMs: number;
  /**
   * The protocols from the member's JoinGroup request, in order of preference. The coordinator
   * needs them to convert the group back to a classic group.
   *
   * Type []ClassicProtocol, versions 0+.
   *
   * @generated from ConsumerGroupMemberMetadataValue.json ClassicMemberMetadata.SupportedProtocols
   */
  supportedProtocols: readonly ConsumerGroupMemberMetadataValueClassicProtocol[];
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * The input for encoding ConsumerGroupMemberMetadataValueClassicMemberMetadata. Omitted fields get their default value.
 */
export interface ConsumerGroupMemberMetadataValueClassicMemberMetadataInit {
  /**
   * How long the classic member may go without a heartbeat before it is removed, in milliseconds.
   * It comes from its `session.timeout.ms` config.
   *
   * Type int32, versions 0+.
   * See {@linkcode ConsumerGroupMemberMetadataValueClassicMemberMetadata.sessionTimeoutMs}.
   */
  sessionTimeoutMs: number;
  /**
   * The protocols from the member's JoinGroup request, in order of preference. The coordinator
   * needs them to convert the group back to a classic group.
   *
   * Type []ClassicProtocol, versions 0+.
   * See {@linkcode ConsumerGroupMemberMetadataValueClassicMemberMetadata.supportedProtocols}.
   */
  supportedProtocols: readonly ConsumerGroupMemberMetadataValueClassicProtocolInit[];
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/**
 * The subscription and settings of one member of a consumer group (KIP-848). The group
 * coordinator writes it to `__consumer_offsets` when the member joins or changes them. A
 * tombstone means that the member left, was fenced or was replaced.
 *
 * The value of a coordinator record of type 5. Versions: 0. Flexible versions: 0+.
 */
export interface ConsumerGroupMemberMetadataValue {
  /**
   * The `group.instance.id` config of a static member, which keeps its assignment across restarts
   * (KIP-345). It is null for a dynamic member.
   *
   * Type string, versions 0+, nullable in 0+.
   *
   * @generated from ConsumerGroupMemberMetadataValue.json InstanceId
   */
  instanceId: string | null;
  /**
   * The consumer's `client.rack` config, which is available to the assignor, or null if it is not
   * set.
   *
   * Type string, versions 0+, nullable in 0+.
   *
   * @generated from ConsumerGroupMemberMetadataValue.json RackId
   */
  rackId: string | null;
  /**
   * The `client.id` from the header of the member's request. It is reported when the group is
   * described, and need not be unique.
   *
   * Type string, versions 0+.
   *
   * @generated from ConsumerGroupMemberMetadataValue.json ClientId
   */
  clientId: string;
  /**
   * The IP address from which the member connected, in Java's format, such as `/10.0.0.7`.
   *
   * Type string, versions 0+.
   *
   * @generated from ConsumerGroupMemberMetadataValue.json ClientHost
   */
  clientHost: string;
  /**
   * The topics that the member subscribes to by name, sorted. They need not exist, and matches of
   * `subscribedTopicRegex` are not included.
   *
   * Type []string, versions 0+.
   *
   * @generated from ConsumerGroupMemberMetadataValue.json SubscribedTopicNames
   */
  subscribedTopicNames: readonly string[];
  /**
   * The RE2/J pattern that the member subscribes to, or empty or null if there is none. Its matches
   * are stored in a ConsumerGroupRegularExpressionValue.
   *
   * Type string, versions 0+, nullable in 0+.
   *
   * @generated from ConsumerGroupMemberMetadataValue.json SubscribedTopicRegex
   */
  subscribedTopicRegex: string | null;
  /**
   * How long the member may take to revoke partitions before the coordinator removes it, in
   * milliseconds. It comes from the consumer's `max.poll.interval.ms` config.
   *
   * Type int32, versions 0+, default -1.
   *
   * @generated from ConsumerGroupMemberMetadataValue.json RebalanceTimeoutMs
   */
  rebalanceTimeoutMs: number;
  /**
   * The consumer's `group.remote.assignor` config, such as `uniform` or `range`, or null for no
   * preference. The group uses the assignor that most members name.
   *
   * Type string, versions 0+, nullable in 0+.
   *
   * @generated from ConsumerGroupMemberMetadataValue.json ServerAssignor
   */
  serverAssignor: string | null;
  /**
   * Set for a member that still uses JoinGroup and SyncGroup, as during an online migration between
   * the protocols. It is null for a member that uses ConsumerGroupHeartbeat.
   *
   * Type ClassicMemberMetadata, versions 0+, nullable in 0+, tag 0 in 0+.
   *
   * @generated from ConsumerGroupMemberMetadataValue.json ClassicMemberMetadata
   */
  classicMemberMetadata: ConsumerGroupMemberMetadataValueClassicMemberMetadata | null;
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
  /** The strings that `replaceInvalidUtf8` replaced, if any. Encoders ignore this property. */
  invalidText?: readonly InvalidText[];
}

/**
 * The subscription and settings of one member of a consumer group (KIP-848). The group
 * coordinator writes it to `__consumer_offsets` when the member joins or changes them. A
 * tombstone means that the member left, was fenced or was replaced.
 *
 * The input for encoding ConsumerGroupMemberMetadataValue. Omitted fields get their default value.
 */
export interface ConsumerGroupMemberMetadataValueInit {
  /**
   * The `group.instance.id` config of a static member, which keeps its assignment across restarts
   * (KIP-345). It is null for a dynamic member.
   *
   * Type string, versions 0+, nullable in 0+.
   * See {@linkcode ConsumerGroupMemberMetadataValue.instanceId}.
   */
  instanceId: string | null;
  /**
   * The consumer's `client.rack` config, which is available to the assignor, or null if it is not
   * set.
   *
   * Type string, versions 0+, nullable in 0+.
   * See {@linkcode ConsumerGroupMemberMetadataValue.rackId}.
   */
  rackId: string | null;
  /**
   * The `client.id` from the header of the member's request. It is reported when the group is
   * described, and need not be unique.
   *
   * Type string, versions 0+.
   * See {@linkcode ConsumerGroupMemberMetadataValue.clientId}.
   */
  clientId: string;
  /**
   * The IP address from which the member connected, in Java's format, such as `/10.0.0.7`.
   *
   * Type string, versions 0+.
   * See {@linkcode ConsumerGroupMemberMetadataValue.clientHost}.
   */
  clientHost: string;
  /**
   * The topics that the member subscribes to by name, sorted. They need not exist, and matches of
   * `subscribedTopicRegex` are not included.
   *
   * Type []string, versions 0+.
   * See {@linkcode ConsumerGroupMemberMetadataValue.subscribedTopicNames}.
   */
  subscribedTopicNames: readonly string[];
  /**
   * The RE2/J pattern that the member subscribes to, or empty or null if there is none. Its matches
   * are stored in a ConsumerGroupRegularExpressionValue.
   *
   * Type string, versions 0+, nullable in 0+.
   * See {@linkcode ConsumerGroupMemberMetadataValue.subscribedTopicRegex}.
   */
  subscribedTopicRegex: string | null;
  /**
   * How long the member may take to revoke partitions before the coordinator removes it, in
   * milliseconds. It comes from the consumer's `max.poll.interval.ms` config.
   *
   * Type int32, versions 0+, default -1.
   * See {@linkcode ConsumerGroupMemberMetadataValue.rebalanceTimeoutMs}.
   */
  rebalanceTimeoutMs?: number | undefined;
  /**
   * The consumer's `group.remote.assignor` config, such as `uniform` or `range`, or null for no
   * preference. The group uses the assignor that most members name.
   *
   * Type string, versions 0+, nullable in 0+.
   * See {@linkcode ConsumerGroupMemberMetadataValue.serverAssignor}.
   */
  serverAssignor: string | null;
  /**
   * Set for a member that still uses JoinGroup and SyncGroup, as during an online migration between
   * the protocols. It is null for a member that uses ConsumerGroupHeartbeat.
   *
   * Type ClassicMemberMetadata, versions 0+, nullable in 0+, tag 0 in 0+.
   * See {@linkcode ConsumerGroupMemberMetadataValue.classicMemberMetadata}.
   */
  classicMemberMetadata?: ConsumerGroupMemberMetadataValueClassicMemberMetadataInit | null | undefined;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

function readConsumerGroupMemberMetadataValueClassicProtocolList(
  r: Reader,
  n: number,
): readonly ConsumerGroupMemberMetadataValueClassicProtocol[] {
  const list = allocateList<ConsumerGroupMemberMetadataValueClassicProtocol>(r, n, 48);
  for (let i = 0; i < n; i++) {
    r.down(i);
    const m: ConsumerGroupMemberMetadataValueClassicProtocol = {
      name: readString(r, "name", COMPACT, decodeCachedText),
      metadata: readBytes(r, "metadata", COMPACT),
    };
    readTags(r, m);
    r.up();
    list[i] = m;
  }
  return list;
}

function readConsumerGroupMemberMetadataValueClassicMemberMetadata(
  r: Reader,
  key: Key,
): ConsumerGroupMemberMetadataValueClassicMemberMetadata {
  r.down(key);
  const m: ConsumerGroupMemberMetadataValueClassicMemberMetadata = {
    sessionTimeoutMs: readInt32(r, "sessionTimeoutMs"),
    supportedProtocols: readConsumerGroupMemberMetadataValueClassicProtocolList(
      r,
      readCount(r, "supportedProtocols", COMPACT, 3),
    ),
  };
  readTags(r, m);
  r.up();
  return m;
}

function readConsumerGroupMemberMetadataValueTag(
  r: Reader,
  m: ConsumerGroupMemberMetadataValue,
  tag: number,
): boolean {
  switch (tag) {
    case 0:
      m.classicMemberMetadata = readTaggedPresence(
        r,
        "classicMemberMetadata",
      ) ? readConsumerGroupMemberMetadataValueClassicMemberMetadata(r, "classicMemberMetadata")
        : null;
      return true;
  }
  return false;
}

function readConsumerGroupMemberMetadataValue(r: Reader): ConsumerGroupMemberMetadataValue {
  const m: ConsumerGroupMemberMetadataValue = {
    instanceId: readNullableString(r, "instanceId", COMPACT),
    rackId: readNullableString(r, "rackId", COMPACT, decodeCachedText),
    clientId: readString(r, "clientId", COMPACT),
    clientHost: readString(r, "clientHost", COMPACT, decodeCachedText),
    subscribedTopicNames: readList(
      r,
      readCount(r, "subscribedTopicNames", COMPACT, 1),
      (r, i) => readString(r, i, COMPACT, decodeCachedText),
    ),
    subscribedTopicRegex: readNullableString(r, "subscribedTopicRegex", COMPACT),
    rebalanceTimeoutMs: readInt32(r, "rebalanceTimeoutMs"),
    serverAssignor: readNullableString(r, "serverAssignor", COMPACT, decodeCachedText),
    classicMemberMetadata: newConsumerGroupMemberMetadataValueClassicMemberMetadata(),
  };
  readTags(r, m, readConsumerGroupMemberMetadataValueTag);
  return m;
}

function writeConsumerGroupMemberMetadataValueClassicProtocolList(
  w: Writer,
  list: readonly ConsumerGroupMemberMetadataValueClassicProtocolInit[] | null,
  n: number,
): void {
  for (let i = 0; i < n; i++) {
    const m = list![i]!;
    w.enterElement(i, m);
    const { name, metadata, unknownTaggedFields } = m;
    writeString(w, "name", name, COMPACT);
    writeBytes(w, "metadata", metadata, COMPACT);
    writeUnknownTags(w, unknownTaggedFields);
    w.up();
  }
}

function isDefaultConsumerGroupMemberMetadataValueClassicMemberMetadata(
  m: ConsumerGroupMemberMetadataValueClassicMemberMetadataInit | null,
): boolean {
  if (!isStruct(m)) return false;
  const { sessionTimeoutMs, supportedProtocols, unknownTaggedFields } = m;
  return sessionTimeoutMs === 0 &&
    isEmptyList(supportedProtocols) &&
    hasNoTags(unknownTaggedFields);
}

function writeConsumerGroupMemberMetadataValueClassicMemberMetadata(
  w: Writer,
  key: Key,
  m: ConsumerGroupMemberMetadataValueClassicMemberMetadataInit,
): void {
  w.enterStruct(key, m);
  const { sessionTimeoutMs, supportedProtocols, unknownTaggedFields } = m;
  writeInt32(w, "sessionTimeoutMs", sessionTimeoutMs);
  writeConsumerGroupMemberMetadataValueClassicProtocolList(
    w,
    supportedProtocols,
    writeCount(w, "supportedProtocols", supportedProtocols, COMPACT),
  );
  writeUnknownTags(w, unknownTaggedFields);
  w.up();
}

function writeConsumerGroupMemberMetadataValue(
  w: Writer,
  m: ConsumerGroupMemberMetadataValueInit,
): void {
  const {
    instanceId,
    rackId,
    clientId,
    clientHost,
    subscribedTopicNames,
    subscribedTopicRegex,
    rebalanceTimeoutMs = -1,
    serverAssignor,
    classicMemberMetadata = newConsumerGroupMemberMetadataValueClassicMemberMetadata(),
    unknownTaggedFields,
  } = m;
  const raw: AnyStruct = m;
  if (raw.RebalanceTimeoutMs !== undefined || raw.rebalance_timeout_ms !== undefined) {
    checkSpelling(w, m, "rebalanceTimeoutMs");
  }
  if (raw.ClassicMemberMetadata !== undefined || raw.classic_member_metadata !== undefined) {
    checkSpelling(w, m, "classicMemberMetadata");
  }
  writeNullableString(w, "instanceId", instanceId, COMPACT);
  writeNullableString(w, "rackId", rackId, COMPACT);
  writeString(w, "clientId", clientId, COMPACT);
  writeString(w, "clientHost", clientHost, COMPACT);
  writeList(
    w,
    subscribedTopicNames,
    writeCount(w, "subscribedTopicNames", subscribedTopicNames, COMPACT),
    (w, i, x) => writeString(w, i, x, COMPACT),
  );
  writeNullableString(w, "subscribedTopicRegex", subscribedTopicRegex, COMPACT);
  writeInt32(w, "rebalanceTimeoutMs", rebalanceTimeoutMs);
  writeNullableString(w, "serverAssignor", serverAssignor, COMPACT);
  const hasClassicMemberMetadata = !isDefaultConsumerGroupMemberMetadataValueClassicMemberMetadata(
    classicMemberMetadata,
  );
  let unknown = writeTagCount(w, unknownTaggedFields, hasClassicMemberMetadata ? 1 : 0);
  unknown = writeTagsBefore(w, unknown, 0);
  if (hasClassicMemberMetadata) {
    const p = startTag(w, 0);
    if (writeTaggedPresence(w, classicMemberMetadata)) {
      writeConsumerGroupMemberMetadataValueClassicMemberMetadata(
        w,
        "classicMemberMetadata",
        classicMemberMetadata,
      );
    }
    endTag(w, p);
  }
  writeTagsBefore(w, unknown);
}

function newConsumerGroupMemberMetadataValueClassicMemberMetadata(): ConsumerGroupMemberMetadataValueClassicMemberMetadata {
  return {
    sessionTimeoutMs: 0,
    supportedProtocols: EMPTY,
  };
}

const consumerGroupMemberMetadataValueClassicProtocolShape: StructShape = {
  fields: [
    { name: "name", type: "string", versions: [0, 32767] },
    { name: "metadata", type: "bytes", versions: [0, 32767] },
  ],
};

const consumerGroupMemberMetadataValueClassicMemberMetadataShape: StructShape = {
  fields: [
    { name: "sessionTimeoutMs", type: "int32", versions: [0, 32767] },
    {
      name: "supportedProtocols",
      type: "struct",
      array: true,
      versions: [0, 32767],
      struct: consumerGroupMemberMetadataValueClassicProtocolShape,
    },
  ],
};

/** Describes ConsumerGroupMemberMetadataValue for `formatJson` and `parseJson`. */
export const consumerGroupMemberMetadataValueShape: Shape<ConsumerGroupMemberMetadataValue> = {
  name: "ConsumerGroupMemberMetadataValue",
  minVersion: 0,
  maxVersion: 0,
  fields: [
    { name: "instanceId", type: "string", versions: [0, 32767], nullable: [0, 32767] },
    { name: "rackId", type: "string", versions: [0, 32767], nullable: [0, 32767] },
    { name: "clientId", type: "string", versions: [0, 32767] },
    { name: "clientHost", type: "string", versions: [0, 32767] },
    { name: "subscribedTopicNames", type: "string", array: true, versions: [0, 32767] },
    { name: "subscribedTopicRegex", type: "string", versions: [0, 32767], nullable: [0, 32767] },
    { name: "rebalanceTimeoutMs", type: "int32", versions: [0, 32767], default: -1 },
    { name: "serverAssignor", type: "string", versions: [0, 32767], nullable: [0, 32767] },
    {
      name: "classicMemberMetadata",
      type: "struct",
      versions: [0, 32767],
      nullable: [0, 32767],
      tagged: [0, 32767],
      struct: consumerGroupMemberMetadataValueClassicMemberMetadataShape,
    },
  ],
};
