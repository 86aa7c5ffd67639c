// Generated from schemas/group/StreamsGroupMemberMetadataValue.json. Do not edit.

/**
 * The StreamsGroupMemberMetadataValue message, versions 0.
 *
 * The settings of one member of a streams group (KIP-1071). The group coordinator writes it to
 * `__consumer_offsets` when the member joins or changes them. A tombstone means that the member
 * left or was fenced.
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
  type InvalidText,
  type Key,
  type MessageCodec,
  putInt32,
  readCount,
  type Reader,
  readInt32,
  readNullableString,
  readPresence,
  readString,
  readTags,
  readUint16,
  runDecode,
  runEncode,
  type Shape,
  type StructShape,
  type TaggedField,
  writeCount,
  writeNullableString,
  writePresence,
  type Writer,
  writeString,
  writeUint16,
  writeUnknownTags,
} from "../wire/mod.ts";

/**
 * Decodes a StreamsGroupMemberMetadataValue.
 *
 * The result has the fields of all versions. Those that `version` lacks have their default value.
 * `Uint8Array` fields are views of `body`, not copies.
 *
 * @param body The record value after its int16 version.
 * @param version The message version, which must be 0.
 * @throws {DecodeError} If `body` is not exactly one valid message, or `version` is out of range.
 * @throws {TypeError} If `body` is not a typed array, or its buffer is detached.
 */
export function decodeStreamsGroupMemberMetadataValue(
  body: Uint8Array,
  version: number,
  options?: DecodeOptions,
): StreamsGroupMemberMetadataValue {
  return runDecode(
    "StreamsGroupMemberMetadataValue",
    0,
    0,
    readStreamsGroupMemberMetadataValue,
    body,
    version,
    options,
  );
}

/**
 * Encodes a StreamsGroupMemberMetadataValue into a new array.
 *
 * @param version The message version, which must be 0.
 * @returns The record value after its int16 version.
 * @throws {EncodeError} If `message` is invalid for `version`, or `version` is out of range.
 */
export function encodeStreamsGroupMemberMetadataValue(
  message: StreamsGroupMemberMetadataValueInit,
  version: number,
): Bytes {
  return runEncode(
    "StreamsGroupMemberMetadataValue",
    0,
    0,
    writeStreamsGroupMemberMetadataValue,
    message,
    version,
  );
}

/** The codec of StreamsGroupMemberMetadataValue, for registries and tracing. */
export const StreamsGroupMemberMetadataValueCodec: MessageCodec<
  StreamsGroupMemberMetadataValue,
  StreamsGroupMemberMetadataValueInit
> = {
  name: "StreamsGroupMemberMetadataValue",
  type: "coordinator-value",
  module: "group",
  apiKey: 19,
  minVersion: 0,
  maxVersion: 0,
  flexibleFrom: 0,
  decode: decodeStreamsGroupMemberMetadataValue,
  encode: encodeStreamsGroupMemberMetadataValue,
};

/** A struct in StreamsGroupMemberMetadataValue, versions 0. */
export interface StreamsGroupMemberMetadataValueEndpoint {
  /**
   * The host in `application.server`, at which the application serves interactive queries. It is
   * not a broker's address.
   *
   * Type string, versions 0+.
   *
   * @generated from StreamsGroupMemberMetadataValue.json Endpoint.Host
   */
  host: string;
  /**
   * The port in `application.server`. The application listens on it, and Kafka itself never
   * connects to it.
   *
   * Type uint16, versions 0+.
   *
   * @generated from StreamsGroupMemberMetadataValue.json Endpoint.Port
   */
  port: number;
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * The input for encoding StreamsGroupMemberMetadataValueEndpoint. Omitted fields get their default value.
 */
export interface StreamsGroupMemberMetadataValueEndpointInit {
  /**
   * The host in `application.server`, at which the application serves interactive queries. It is
   * not a broker's address.
   *
   * Type string, versions 0+.
   * See {@linkcode StreamsGroupMemberMetadataValueEndpoint.host}.
   */
  host: string;
  /**
   * The port in `application.server`. The application listens on it, and Kafka itself never
   * connects to it.
   *
   * Type uint16, versions 0+.
   * See {@linkcode StreamsGroupMemberMetadataValueEndpoint.port}.
   */
  port: number;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/** A struct in StreamsGroupMemberMetadataValue, versions 0. */
export interface StreamsGroupMemberMetadataValueKeyValue {
  /**
   * The tag's name without the `client.tag.` prefix, such as `zone`.
   *
   * Type string, versions 0+.
   *
   * @generated from StreamsGroupMemberMetadataValue.json KeyValue.Key
   */
  key: string;
  /**
   * The instance's value for this tag, such as `eu-central-1a` for a zone.
   *
   * Type string, versions 0+.
   *
   * @generated from StreamsGroupMemberMetadataValue.json KeyValue.Value
   */
  value: string;
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * The input for encoding StreamsGroupMemberMetadataValueKeyValue. Omitted fields get their default value.
 */
export interface StreamsGroupMemberMetadataValueKeyValueInit {
  /**
   * The tag's name without the `client.tag.` prefix, such as `zone`.
   *
   * Type string, versions 0+.
   * See {@linkcode StreamsGroupMemberMetadataValueKeyValue.key}.
   */
  key: string;
  /**
   * The instance's value for this tag, such as `eu-central-1a` for a zone.
   *
   * Type string, versions 0+.
   * See {@linkcode StreamsGroupMemberMetadataValueKeyValue.value}.
   */
  value: string;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/**
 * The settings of one member of a streams group (KIP-1071). The group coordinator writes it to
 * `__consumer_offsets` when the member joins or changes them. A tombstone means that the member
 * left or was fenced.
 *
 * The value of a coordinator record of type 19. Versions: 0. Flexible versions: 0+.
 */
export interface StreamsGroupMemberMetadataValue {
  /**
   * The `group.instance.id` of a static member, which keeps its identity across restarts. It is
   * null for a dynamic member.
   *
   * Type string, versions 0+, nullable in 0+.
   *
   * @generated from StreamsGroupMemberMetadataValue.json InstanceId
   */
  instanceId: string | null;
  /**
   * The rack that the member reported in its heartbeat, or null if it reported none.
   *
   * Type string, versions 0+, nullable in 0+.
   *
   * @generated from StreamsGroupMemberMetadataValue.json RackId
   */
  rackId: string | null;
  /**
   * The `client.id` from the header of the member's request. It is reported when the group is
   * described, and need not be unique.
   *
   * Type string, versions 0+.
   *
   * @generated from StreamsGroupMemberMetadataValue.json ClientId
   */
  clientId: string;
  /**
   * The IP address from which the member connected, in Java's format, such as `/10.0.0.7`.
   *
   * Type string, versions 0+.
   *
   * @generated from StreamsGroupMemberMetadataValue.json ClientHost
   */
  clientHost: string;
  /**
   * How long the member may take to revoke tasks before the coordinator removes it, in
   * milliseconds. It comes from the `max.poll.interval.ms` config.
   *
   * Type int32, versions 0+, default -1.
   *
   * @generated from StreamsGroupMemberMetadataValue.json RebalanceTimeoutMs
   */
  rebalanceTimeoutMs: number;
  /**
   * The epoch of the topology that the member runs. If it is lower than the epoch of the group's
   * topology, the member is stale.
   *
   * Type int32, versions 0+.
   *
   * @generated from StreamsGroupMemberMetadataValue.json TopologyEpoch
   */
  topologyEpoch: number;
  /**
   * Identifies the Kafka Streams instance. Its stream threads are separate members with the same
   * process ID, so that the assignor can keep copies of a task on different instances.
   *
   * Type string, versions 0+.
   *
   * @generated from StreamsGroupMemberMetadataValue.json ProcessId
   */
  processId: string;
  /**
   * The instance's `application.server` config, or null if it is not set. The coordinator passes it
   * to the other members, so that they can route interactive queries.
   *
   * Type Endpoint, versions 0+, nullable in 0+, default null.
   *
   * @generated from StreamsGroupMemberMetadataValue.json UserEndpoint
   */
  userEndpoint: StreamsGroupMemberMetadataValueEndpoint | null;
  /**
   * The instance's `client.tag.` configs, such as its zone, sorted by key. They are available to
   * the assignor, but Kafka's `sticky` assignor ignores them.
   *
   * Type []KeyValue, versions 0+.
   *
   * @generated from StreamsGroupMemberMetadataValue.json ClientTags
   */
  clientTags: readonly StreamsGroupMemberMetadataValueKeyValue[];
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
  /** The strings that `replaceInvalidUtf8` replaced, if any. Encoders ignore this property. */
  invalidText?: readonly InvalidText[];
}

/**
 * The settings of one member of a streams group (KIP-1071). The group coordinator writes it to
 * `__consumer_offsets` when the member joins or changes them. A tombstone means that the member
 * left or was fenced.
 *
 * The input for encoding StreamsGroupMemberMetadataValue. Omitted fields get their default value.
 */
export interface StreamsGroupMemberMetadataValueInit {
  /**
   * The `group.instance.id` of a static member, which keeps its identity across restarts. It is
   * null for a dynamic member.
   *
   * Type string, versions 0+, nullable in 0+.
   * See {@linkcode StreamsGroupMemberMetadataValue.instanceId}.
   */
  instanceId: string | null;
  /**
   * The rack that the member reported in its heartbeat, or null if it reported none.
   *
   * Type string, versions 0+, nullable in 0+.
   * See {@linkcode StreamsGroupMemberMetadataValue.rackId}.
   */
  rackId: string | null;
  /**
   * The `client.id` from the header of the member's request. It is reported when the group is
   * described, and need not be unique.
   *
   * Type string, versions 0+.
   * See {@linkcode StreamsGroupMemberMetadataValue.clientId}.
   */
  clientId: string;
  /**
   * The IP address from which the member connected, in Java's format, such as `/10.0.0.7`.
   *
   * Type string, versions 0+.
   * See {@linkcode StreamsGroupMemberMetadataValue.clientHost}.
   */
  clientHost: string;
  /**
   * How long the member may take to revoke tasks before the coordinator removes it, in
   * milliseconds. It comes from the `max.poll.interval.ms` config.
   *
   * Type int32, versions 0+, default -1.
   * See {@linkcode StreamsGroupMemberMetadataValue.rebalanceTimeoutMs}.
   */
  rebalanceTimeoutMs?: number | undefined;
  /**
   * The epoch of the topology that the member runs. If it is lower than the epoch of the group's
   * topology, the member is stale.
   *
   * Type int32, versions 0+.
   * See {@linkcode StreamsGroupMemberMetadataValue.topologyEpoch}.
   */
  topologyEpoch: number;
  /**
   * Identifies the Kafka Streams instance. Its stream threads are separate members with the same
   * process ID, so that the assignor can keep copies of a task on different instances.
   *
   * Type string, versions 0+.
   * See {@linkcode StreamsGroupMemberMetadataValue.processId}.
   */
  processId: string;
  /**
   * The instance's `application.server` config, or null if it is not set. The coordinator passes it
   * to the other members, so that they can route interactive queries.
   *
   * Type Endpoint, versions 0+, nullable in 0+, default null.
   * See {@linkcode StreamsGroupMemberMetadataValue.userEndpoint}.
   */
  userEndpoint?: StreamsGroupMemberMetadataValueEndpointInit | null | undefined;
  /**
   * The instance's `client.tag.` configs, such as its zone, sorted by key. They are available to
   * the assignor, but Kafka's `sticky` assignor ignores them.
   *
   * Type []KeyValue, versions 0+.
   * See {@linkcode StreamsGroupMemberMetadataValue.clientTags}.
   */
  clientTags: readonly StreamsGroupMemberMetadataValueKeyValueInit[];
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

function readStreamsGroupMemberMetadataValueEndpoint(
  r: Reader,
  key: Key,
): StreamsGroupMemberMetadataValueEndpoint {
  r.down(key);
  const m: StreamsGroupMemberMetadataValueEndpoint = {
    host: readString(r, "host", COMPACT, decodeCachedText),
    port: readUint16(r, "port"),
  };
  readTags(r, m);
  r.up();
  return m;
}

function readStreamsGroupMemberMetadataValueKeyValueList(
  r: Reader,
  n: number,
): readonly StreamsGroupMemberMetadataValueKeyValue[] {
  const list = allocateList<StreamsGroupMemberMetadataValueKeyValue>(r, n, 48);
  for (let i = 0; i < n; i++) {
    r.down(i);
    const m: StreamsGroupMemberMetadataValueKeyValue = {
      key: readString(r, "key", COMPACT, decodeCachedText),
      value: readString(r, "value", COMPACT),
    };
    readTags(r, m);
    r.up();
    list[i] = m;
  }
  return list;
}

function readStreamsGroupMemberMetadataValue(r: Reader): StreamsGroupMemberMetadataValue {
  const m: StreamsGroupMemberMetadataValue = {
    instanceId: readNullableString(r, "instanceId", COMPACT),
    rackId: readNullableString(r, "rackId", COMPACT, decodeCachedText),
    clientId: readString(r, "clientId", COMPACT),
    clientHost: readString(r, "clientHost", COMPACT, decodeCachedText),
    rebalanceTimeoutMs: readInt32(r, "rebalanceTimeoutMs"),
    topologyEpoch: readInt32(r, "topologyEpoch"),
    processId: readString(r, "processId", COMPACT),
    userEndpoint: readPresence(
      r,
      "userEndpoint",
    ) ? readStreamsGroupMemberMetadataValueEndpoint(r, "userEndpoint")
      : null,
    clientTags: readStreamsGroupMemberMetadataValueKeyValueList(
      r,
      readCount(r, "clientTags", COMPACT, 3),
    ),
  };
  readTags(r, m);
  return m;
}

function writeStreamsGroupMemberMetadataValueEndpoint(
  w: Writer,
  key: Key,
  m: StreamsGroupMemberMetadataValueEndpointInit,
): void {
  w.enterStruct(key, m);
  const { host, port, unknownTaggedFields } = m;
  writeString(w, "host", host, COMPACT);
  writeUint16(w, "port", port);
  writeUnknownTags(w, unknownTaggedFields);
  w.up();
}

function writeStreamsGroupMemberMetadataValueKeyValueList(
  w: Writer,
  list: readonly StreamsGroupMemberMetadataValueKeyValueInit[] | null,
  n: number,
): void {
  for (let i = 0; i < n; i++) {
    const m = list![i]!;
    w.enterElement(i, m);
    const { key: key_, value, unknownTaggedFields } = m;
    writeString(w, "key", key_, COMPACT);
    writeString(w, "value", value, COMPACT);
    writeUnknownTags(w, unknownTaggedFields);
    w.up();
  }
}

function writeStreamsGroupMemberMetadataValue(
  w: Writer,
  m: StreamsGroupMemberMetadataValueInit,
): void {
  const {
    instanceId,
    rackId,
    clientId,
    clientHost,
    rebalanceTimeoutMs = -1,
    topologyEpoch,
    processId,
    userEndpoint = null,
    clientTags,
    unknownTaggedFields,
  } = m;
  const raw: AnyStruct = m;
  if (raw.RebalanceTimeoutMs !== undefined || raw.rebalance_timeout_ms !== undefined) {
    checkSpelling(w, m, "rebalanceTimeoutMs");
  }
  if (raw.UserEndpoint !== undefined || raw.user_endpoint !== undefined) {
    checkSpelling(w, m, "userEndpoint");
  }
  writeNullableString(w, "instanceId", instanceId, COMPACT);
  writeNullableString(w, "rackId", rackId, COMPACT);
  writeString(w, "clientId", clientId, COMPACT);
  writeString(w, "clientHost", clientHost, COMPACT);
  let p = w.reserve(8);
  p = putInt32(w, p, "rebalanceTimeoutMs", rebalanceTimeoutMs);
  putInt32(w, p, "topologyEpoch", topologyEpoch);
  writeString(w, "processId", processId, COMPACT);
  if (writePresence(w, userEndpoint)) {
    writeStreamsGroupMemberMetadataValueEndpoint(w, "userEndpoint", userEndpoint);
  }
  writeStreamsGroupMemberMetadataValueKeyValueList(
    w,
    clientTags,
    writeCount(w, "clientTags", clientTags, COMPACT),
  );
  writeUnknownTags(w, unknownTaggedFields);
}

const streamsGroupMemberMetadataValueEndpointShape: StructShape = {
  fields: [
    { name: "host", type: "string", versions: [0, 32767] },
    { name: "port", type: "uint16", versions: [0, 32767] },
  ],
};

const streamsGroupMemberMetadataValueKeyValueShape: StructShape = {
  fields: [
    { name: "key", type: "string", versions: [0, 32767] },
    { name: "value", type: "string", versions: [0, 32767] },
  ],
};

/** Describes StreamsGroupMemberMetadataValue for `formatJson` and `parseJson`. */
export const streamsGroupMemberMetadataValueShape: Shape<StreamsGroupMemberMetadataValue> = {
  name: "StreamsGroupMemberMetadataValue",
  minVersion: 0,
  maxVersion: 0,
  fields: [
    { name: "instanceId", type: "string", versions: [0, 32767], nullable: [0, 32767] },
    { name: "rackId", type: "string", versions: [0, 32767], nullable: [0, 32767] },
    { name: "clientId", type: "string", versions: [0, 32767] },
    { name: "clientHost", type: "string", versions: [0, 32767] },
    { name: "rebalanceTimeoutMs", type: "int32", versions: [0, 32767], default: -1 },
    { name: "topologyEpoch", type: "int32", versions: [0, 32767] },
    { name: "processId", type: "string", versions: [0, 32767] },
    {
      name: "userEndpoint",
      type: "struct",
      versions: [0, 32767],
      nullable: [0, 32767],
      default: null,
      struct: streamsGroupMemberMetadataValueEndpointShape,
    },
    {
      name: "clientTags",
      type: "struct",
      array: true,
      versions: [0, 32767],
      struct: streamsGroupMemberMetadataValueKeyValueShape,
    },
  ],
};
