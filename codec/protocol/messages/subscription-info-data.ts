// Generated from schemas/streams/SubscriptionInfoData.json. Do not edit.

/**
 * The SubscriptionInfoData message, versions 1-11.
 *
 * What a Kafka Streams client reports about itself and its local state in a rebalance of a
 * classic group. Each stream thread sends it as the `userData` of its
 * ConsumerProtocolSubscription, and the group leader uses it to assign tasks. Streams groups
 * (KIP-1071) do not use it.
 *
 * @module
 */
import {
  allocateList,
  type AnyStruct,
  type Bytes,
  checkSpelling,
  CLASSIC,
  decodeCachedText,
  type DecodeOptions,
  EMPTY,
  emptyBytes,
  type InvalidText,
  isEmptyBytes,
  isEmptyList,
  type MessageCodec,
  putInt32,
  putInt64,
  readBytes,
  readCount,
  type Reader,
  readInt32,
  readInt64,
  readInt8,
  readNullableString,
  readUuid,
  requireDefault,
  requireNoTags,
  runDecode,
  runEncode,
  type Shape,
  type StructShape,
  writeBytes,
  writeCount,
  writeInt32,
  writeInt8,
  writeNullableString,
  type Writer,
  writeUuid,
  ZERO_UUID,
} from "../wire/mod.ts";

/**
 * Decodes a SubscriptionInfoData.
 *
 * The result has the fields of all versions. Those that `version` lacks have their default value.
 * `Uint8Array` fields are views of `body`, not copies.
 *
 * @param body The message, without any version prefix.
 * @param version The message version, from 1 to 11.
 * @throws {DecodeError} If `body` is not exactly one valid message, or `version` is out of range.
 * @throws {TypeError} If `body` is not a typed array, or its buffer is detached.
 */
export function decodeSubscriptionInfoData(
  body: Uint8Array,
  version: number,
  options?: DecodeOptions,
): SubscriptionInfoData {
  return runDecode("SubscriptionInfoData", 1, 11, readSubscriptionInfoData, body, version, options);
}

/**
 * Encodes a SubscriptionInfoData into a new array.
 *
 * @param version The message version, from 1 to 11.
 * @returns The message, without any version prefix.
 * @throws {EncodeError} If `message` is invalid for `version`, or `version` is out of range.
 */
export function encodeSubscriptionInfoData(
  message: SubscriptionInfoDataInit,
  version: number,
): Bytes {
  return runEncode("SubscriptionInfoData", 1, 11, writeSubscriptionInfoData, message, version);
}

/** The codec of SubscriptionInfoData, for registries and tracing. */
export const SubscriptionInfoDataCodec: MessageCodec<
  SubscriptionInfoData,
  SubscriptionInfoDataInit
> = {
  name: "SubscriptionInfoData",
  type: "data",
  module: "streams",
  apiKey: null,
  minVersion: 1,
  maxVersion: 11,
  flexibleFrom: null,
  decode: decodeSubscriptionInfoData,
  encode: encodeSubscriptionInfoData,
};

/** A struct in SubscriptionInfoData, versions 1-6. */
export interface SubscriptionInfoDataTaskId {
  /**
   * The number of the task's subtopology, which is the 2 in the task ID `2_5`.
   *
   * Type int32, versions 1-6.
   *
   * @generated from SubscriptionInfoData.json TaskId.topicGroupId
   */
  topicGroupId: number;
  /**
   * The index of the input partitions that the task processes, which is the 5 in the task ID `2_5`.
   *
   * Type int32, versions 1-6.
   *
   * @generated from SubscriptionInfoData.json TaskId.partition
   */
  partition: number;
}

/**
 * The input for encoding SubscriptionInfoDataTaskId. Omitted fields get their default value.
 */
export interface SubscriptionInfoDataTaskIdInit {
  /**
   * The number of the task's subtopology, which is the 2 in the task ID `2_5`.
   *
   * Type int32, versions 1-6.
   * See {@linkcode SubscriptionInfoDataTaskId.topicGroupId}.
   */
  topicGroupId: number;
  /**
   * The index of the input partitions that the task processes, which is the 5 in the task ID `2_5`.
   *
   * Type int32, versions 1-6.
   * See {@linkcode SubscriptionInfoDataTaskId.partition}.
   */
  partition: number;
  /** Must be empty, because no version supports tagged fields. */
  unknownTaggedFields?: readonly never[] | undefined;
}

/** A struct in SubscriptionInfoData, versions 7-9. */
export interface SubscriptionInfoDataPartitionToOffsetSum {
  /**
   * The index of the input partitions that the task processes. With the enclosing `topicGroupId`,
   * it forms the task ID.
   *
   * Type int32, versions 7-9.
   *
   * @generated from SubscriptionInfoData.json PartitionToOffsetSum.partition
   */
  partition: number;
  /**
   * The sum of the changelog offsets that the task's local stores have reached. -2 marks a running
   * active task, which counts as caught up, and -3 an unknown sum.
   *
   * Type int64, versions 7-9.
   *
   * @generated from SubscriptionInfoData.json PartitionToOffsetSum.offsetSum
   */
  offsetSum: bigint;
}

/**
 * The input for encoding SubscriptionInfoDataPartitionToOffsetSum. Omitted fields get their default value.
 */
export interface SubscriptionInfoDataPartitionToOffsetSumInit {
  /**
   * The index of the input partitions that the task processes. With the enclosing `topicGroupId`,
   * it forms the task ID.
   *
   * Type int32, versions 7-9.
   * See {@linkcode SubscriptionInfoDataPartitionToOffsetSum.partition}.
   */
  partition: number;
  /**
   * The sum of the changelog offsets that the task's local stores have reached. -2 marks a running
   * active task, which counts as caught up, and -3 an unknown sum.
   *
   * Type int64, versions 7-9.
   * See {@linkcode SubscriptionInfoDataPartitionToOffsetSum.offsetSum}.
   */
  offsetSum: bigint;
  /** Must be empty, because no version supports tagged fields. */
  unknownTaggedFields?: readonly never[] | undefined;
}

/** A struct in SubscriptionInfoData, versions 7-11. */
export interface SubscriptionInfoDataTaskOffsetSum {
  /**
   * The number of the task's subtopology, which is the 2 in the task ID `2_5`.
   *
   * Type int32, versions 7+.
   *
   * @generated from SubscriptionInfoData.json TaskOffsetSum.topicGroupId
   */
  topicGroupId: number;
  /**
   * The index of the input partitions that the task processes, which is the 5 in the task ID `2_5`.
   *
   * Type int32, versions 10+.
   *
   * @generated from SubscriptionInfoData.json TaskOffsetSum.partition
   */
  partition: number;
  /**
   * The sum of the changelog offsets that the task's local stores have reached. -2 marks a running
   * active task, which counts as caught up, and -3 an unknown sum.
   *
   * Type int64, versions 10+.
   *
   * @generated from SubscriptionInfoData.json TaskOffsetSum.offsetSum
   */
  offsetSum: bigint;
  /**
   * The name of the task's topology if the application uses the experimental named topologies, and
   * otherwise null.
   *
   * Type string, versions 10+, nullable in 10+.
   *
   * @generated from SubscriptionInfoData.json TaskOffsetSum.namedTopology
   */
  namedTopology: string | null;
  /**
   * One entry for each task of this subtopology that the client runs or has state for. From version
   * 10, `partition` and `offsetSum` replace it.
   *
   * Type []PartitionToOffsetSum, versions 7-9.
   *
   * @generated from SubscriptionInfoData.json TaskOffsetSum.partitionToOffsetSum
   */
  partitionToOffsetSum: readonly SubscriptionInfoDataPartitionToOffsetSum[];
}

/**
 * The input for encoding SubscriptionInfoDataTaskOffsetSum. Omitted fields get their default value.
 */
export interface SubscriptionInfoDataTaskOffsetSumInit {
  /**
   * The number of the task's subtopology, which is the 2 in the task ID `2_5`.
   *
   * Type int32, versions 7+.
   * See {@linkcode SubscriptionInfoDataTaskOffsetSum.topicGroupId}.
   */
  topicGroupId: number;
  /**
   * The index of the input partitions that the task processes, which is the 5 in the task ID `2_5`.
   *
   * Type int32, versions 10+.
   * See {@linkcode SubscriptionInfoDataTaskOffsetSum.partition}.
   */
  partition?: number | undefined;
  /**
   * The sum of the changelog offsets that the task's local stores have reached. -2 marks a running
   * active task, which counts as caught up, and -3 an unknown sum.
   *
   * Type int64, versions 10+.
   * See {@linkcode SubscriptionInfoDataTaskOffsetSum.offsetSum}.
   */
  offsetSum?: bigint | undefined;
  /**
   * The name of the task's topology if the application uses the experimental named topologies, and
   * otherwise null.
   *
   * Type string, versions 10+, nullable in 10+.
   * See {@linkcode SubscriptionInfoDataTaskOffsetSum.namedTopology}.
   */
  namedTopology?: string | null | undefined;
  /**
   * One entry for each task of this subtopology that the client runs or has state for. From version
   * 10, `partition` and `offsetSum` replace it.
   *
   * Type []PartitionToOffsetSum, versions 7-9.
   * See {@linkcode SubscriptionInfoDataTaskOffsetSum.partitionToOffsetSum}.
   */
  partitionToOffsetSum?: readonly SubscriptionInfoDataPartitionToOffsetSumInit[] | undefined;
  /** Must be empty, because no version supports tagged fields. */
  unknownTaggedFields?: readonly never[] | undefined;
}

/** A struct in SubscriptionInfoData, versions 11. */
export interface SubscriptionInfoDataClientTag {
  /**
   * The tag's name in UTF-8, without the `client.tag.` prefix. It affects assignment if it is
   * listed in `rack.aware.assignment.tags`.
   *
   * Type bytes, versions 11+.
   *
   * @generated from SubscriptionInfoData.json ClientTag.key
   */
  key: Uint8Array;
  /**
   * The instance's value for this tag in UTF-8, such as `eu-central-1a` for a zone.
   *
   * Type bytes, versions 11+.
   *
   * @generated from SubscriptionInfoData.json ClientTag.value
   */
  value: Uint8Array;
}

/**
 * The input for encoding SubscriptionInfoDataClientTag. Omitted fields get their default value.
 */
export interface SubscriptionInfoDataClientTagInit {
  /**
   * The tag's name in UTF-8, without the `client.tag.` prefix. It affects assignment if it is
   * listed in `rack.aware.assignment.tags`.
   *
   * Type bytes, versions 11+.
   * See {@linkcode SubscriptionInfoDataClientTag.key}.
   */
  key: Uint8Array;
  /**
   * The instance's value for this tag in UTF-8, such as `eu-central-1a` for a zone.
   *
   * Type bytes, versions 11+.
   * See {@linkcode SubscriptionInfoDataClientTag.value}.
   */
  value: Uint8Array;
  /** Must be empty, because no version supports tagged fields. */
  unknownTaggedFields?: readonly never[] | undefined;
}

/**
 * What a Kafka Streams client reports about itself and its local state in a rebalance of a
 * classic group. Each stream thread sends it as the `userData` of its
 * ConsumerProtocolSubscription, and the group leader uses it to assign tasks. Streams groups
 * (KIP-1071) do not use it.
 *
 * A message without an API key. Versions: 1-11. Flexible versions: none.
 */
export interface SubscriptionInfoData {
  /**
   * The version in which the remaining fields are encoded. There is no separate version prefix, so
   * a reader decodes this field first.
   *
   * Type int32, versions 1+.
   *
   * @generated from SubscriptionInfoData.json version
   */
  version: number;
  /**
   * The highest version that the client can use. During a rolling upgrade, it lets the group agree
   * on a version that all members support (KIP-268).
   *
   * Type int32, versions 3+, default -1.
   *
   * @generated from SubscriptionInfoData.json latestSupportedVersion
   */
  latestSupportedVersion: number;
  /**
   * Identifies the Kafka Streams instance, so all its stream threads send the same ID. It survives
   * a restart only if the topology has persistent stores and the state directory is kept.
   *
   * Type uuid, versions 1+.
   *
   * @generated from SubscriptionInfoData.json processId
   */
  processId: string;
  /**
   * The tasks that the client ran as active before this rebalance, which the assignor prefers to
   * leave with it. `taskOffsetSums` replaces it from version 7.
   *
   * Type []TaskId, versions 1-6.
   *
   * @generated from SubscriptionInfoData.json prevTasks
   */
  prevTasks: readonly SubscriptionInfoDataTaskId[];
  /**
   * The other tasks for which the client has local state, which makes it a good candidate to run
   * them. `taskOffsetSums` replaces it from version 7.
   *
   * Type []TaskId, versions 1-6.
   *
   * @generated from SubscriptionInfoData.json standbyTasks
   */
  standbyTasks: readonly SubscriptionInfoDataTaskId[];
  /**
   * The `application.server` config as `host:port` in UTF-8, or empty if it is not set. Other
   * instances use it to route interactive queries.
   *
   * Type bytes, versions 2+.
   *
   * @generated from SubscriptionInfoData.json userEndPoint
   */
  userEndPoint: Uint8Array;
  /**
   * How current the client's local state is for each task, from which the assignor computes its lag
   * (KIP-441). There is one entry for each subtopology in versions 7 to 9, and for each task from
   * version 10.
   *
   * Type []TaskOffsetSum, versions 7+.
   *
   * @generated from SubscriptionInfoData.json taskOffsetSums
   */
  taskOffsetSums: readonly SubscriptionInfoDataTaskOffsetSum[];
  /**
   * A counter that changes with each subscription, and wraps around. It makes the bytes differ, so
   * that the coordinator starts a rebalance when the member rejoins.
   *
   * Type int8, versions 8+.
   *
   * @generated from SubscriptionInfoData.json uniqueField
   */
  uniqueField: number;
  /**
   * 0 normally, or 4 to request that all instances of the application shut down (KIP-671). These
   * are codes of the Streams assignor, and not values of `ErrorCode`.
   *
   * Type int32, versions 9+.
   *
   * @generated from SubscriptionInfoData.json errorCode
   */
  errorCode: number;
  /**
   * The instance's `client.tag.` configs. The assignor uses them to place standby tasks in other
   * racks or zones than the active task (KIP-708).
   *
   * Type []ClientTag, versions 11+.
   *
   * @generated from SubscriptionInfoData.json clientTags
   */
  clientTags: readonly SubscriptionInfoDataClientTag[];
  /** The strings that `replaceInvalidUtf8` replaced, if any. Encoders ignore this property. */
  invalidText?: readonly InvalidText[];
}

/**
 * What a Kafka Streams client reports about itself and its local state in a rebalance of a
 * classic group. Each stream thread sends it as the `userData` of its
 * ConsumerProtocolSubscription, and the group leader uses it to assign tasks. Streams groups
 * (KIP-1071) do not use it.
 *
 * The input for encoding SubscriptionInfoData. Omitted fields get their default value.
 */
export interface SubscriptionInfoDataInit {
  /**
   * The version in which the remaining fields are encoded. There is no separate version prefix, so
   * a reader decodes this field first.
   *
   * Type int32, versions 1+.
   * See {@linkcode SubscriptionInfoData.version}.
   */
  version?: number | undefined;
  /**
   * The highest version that the client can use. During a rolling upgrade, it lets the group agree
   * on a version that all members support (KIP-268).
   *
   * Type int32, versions 3+, default -1.
   * See {@linkcode SubscriptionInfoData.latestSupportedVersion}.
   */
  latestSupportedVersion?: number | undefined;
  /**
   * Identifies the Kafka Streams instance, so all its stream threads send the same ID. It survives
   * a restart only if the topology has persistent stores and the state directory is kept.
   *
   * Type uuid, versions 1+.
   * See {@linkcode SubscriptionInfoData.processId}.
   */
  processId?: string | undefined;
  /**
   * The tasks that the client ran as active before this rebalance, which the assignor prefers to
   * leave with it. `taskOffsetSums` replaces it from version 7.
   *
   * Type []TaskId, versions 1-6.
   * See {@linkcode SubscriptionInfoData.prevTasks}.
   */
  prevTasks?: readonly SubscriptionInfoDataTaskIdInit[] | undefined;
  /**
   * The other tasks for which the client has local state, which makes it a good candidate to run
   * them. `taskOffsetSums` replaces it from version 7.
   *
   * Type []TaskId, versions 1-6.
   * See {@linkcode SubscriptionInfoData.standbyTasks}.
   */
  standbyTasks?: readonly SubscriptionInfoDataTaskIdInit[] | undefined;
  /**
   * The `application.server` config as `host:port` in UTF-8, or empty if it is not set. Other
   * instances use it to route interactive queries.
   *
   * Type bytes, versions 2+.
   * See {@linkcode SubscriptionInfoData.userEndPoint}.
   */
  userEndPoint?: Uint8Array | undefined;
  /**
   * How current the client's local state is for each task, from which the assignor computes its lag
   * (KIP-441). There is one entry for each subtopology in versions 7 to 9, and for each task from
   * version 10.
   *
   * Type []TaskOffsetSum, versions 7+.
   * See {@linkcode SubscriptionInfoData.taskOffsetSums}.
   */
  taskOffsetSums?: readonly SubscriptionInfoDataTaskOffsetSumInit[] | undefined;
  /**
   * A counter that changes with each subscription, and wraps around. It makes the bytes differ, so
   * that the coordinator starts a rebalance when the member rejoins.
   *
   * Type int8, versions 8+.
   * See {@linkcode SubscriptionInfoData.uniqueField}.
   */
  uniqueField?: number | undefined;
  /**
   * 0 normally, or 4 to request that all instances of the application shut down (KIP-671). These
   * are codes of the Streams assignor, and not values of `ErrorCode`.
   *
   * Type int32, versions 9+.
   * See {@linkcode SubscriptionInfoData.errorCode}.
   */
  errorCode?: number | undefined;
  /**
   * The instance's `client.tag.` configs. The assignor uses them to place standby tasks in other
   * racks or zones than the active task (KIP-708).
   *
   * Type []ClientTag, versions 11+.
   * See {@linkcode SubscriptionInfoData.clientTags}.
   */
  clientTags?: readonly SubscriptionInfoDataClientTagInit[] | undefined;
  /** Must be empty, because no version supports tagged fields. */
  unknownTaggedFields?: readonly never[] | undefined;
}

function readSubscriptionInfoDataTaskIdList(
  r: Reader,
  n: number,
): readonly SubscriptionInfoDataTaskId[] {
  const list = allocateList<SubscriptionInfoDataTaskId>(r, n, 48);
  for (let i = 0; i < n; i++) {
    r.down(i);
    const m: SubscriptionInfoDataTaskId = {
      topicGroupId: readInt32(r, "topicGroupId"),
      partition: readInt32(r, "partition"),
    };
    r.up();
    list[i] = m;
  }
  return list;
}

function readSubscriptionInfoDataPartitionToOffsetSumList(
  r: Reader,
  n: number,
): readonly SubscriptionInfoDataPartitionToOffsetSum[] {
  const list = allocateList<SubscriptionInfoDataPartitionToOffsetSum>(r, n, 48);
  for (let i = 0; i < n; i++) {
    r.down(i);
    const m: SubscriptionInfoDataPartitionToOffsetSum = {
      partition: readInt32(r, "partition"),
      offsetSum: readInt64(r, "offsetSum"),
    };
    r.up();
    list[i] = m;
  }
  return list;
}

function readSubscriptionInfoDataTaskOffsetSumList(
  r: Reader,
  n: number,
  version: number,
): readonly SubscriptionInfoDataTaskOffsetSum[] {
  const list = allocateList<SubscriptionInfoDataTaskOffsetSum>(r, n, 72);
  for (let i = 0; i < n; i++) {
    r.down(i);
    const m: SubscriptionInfoDataTaskOffsetSum = {
      topicGroupId: readInt32(r, "topicGroupId"),
      partition: version >= 10 ? readInt32(r, "partition") : 0,
      offsetSum: version >= 10 ? readInt64(r, "offsetSum") : 0n,
      namedTopology: version >= 10 ? readNullableString(
        r,
        "namedTopology",
        CLASSIC,
        decodeCachedText,
      )
        : "",
      partitionToOffsetSum: version >= 10 ? EMPTY
        : readSubscriptionInfoDataPartitionToOffsetSumList(
          r,
          readCount(r, "partitionToOffsetSum", CLASSIC, 12),
        ),
    };
    r.up();
    list[i] = m;
  }
  return list;
}

function readSubscriptionInfoDataClientTagList(
  r: Reader,
  n: number,
): readonly SubscriptionInfoDataClientTag[] {
  const list = allocateList<SubscriptionInfoDataClientTag>(r, n, 48);
  for (let i = 0; i < n; i++) {
    r.down(i);
    const m: SubscriptionInfoDataClientTag = {
      key: readBytes(r, "key", CLASSIC),
      value: readBytes(r, "value", CLASSIC),
    };
    r.up();
    list[i] = m;
  }
  return list;
}

function readSubscriptionInfoData(r: Reader, version: number): SubscriptionInfoData {
  const m: SubscriptionInfoData = {
    version: readInt32(r, "version"),
    latestSupportedVersion: version >= 3 ? readInt32(r, "latestSupportedVersion") : -1,
    processId: readUuid(r, "processId"),
    prevTasks: version >= 7 ? EMPTY
      : readSubscriptionInfoDataTaskIdList(r, readCount(r, "prevTasks", CLASSIC, 8)),
    standbyTasks: version >= 7 ? EMPTY
      : readSubscriptionInfoDataTaskIdList(r, readCount(r, "standbyTasks", CLASSIC, 8)),
    userEndPoint: version >= 2 ? readBytes(r, "userEndPoint", CLASSIC) : emptyBytes(r),
    taskOffsetSums: version >= 7 ? readSubscriptionInfoDataTaskOffsetSumList(
      r,
      readCount(r, "taskOffsetSums", CLASSIC, version >= 10 ? 18 : 8),
      version,
    )
      : EMPTY,
    uniqueField: version >= 8 ? readInt8(r, "uniqueField") : 0,
    errorCode: version >= 9 ? readInt32(r, "errorCode") : 0,
    clientTags: version >= 11 ? readSubscriptionInfoDataClientTagList(
      r,
      readCount(r, "clientTags", CLASSIC, 8),
    )
      : EMPTY,
  };
  return m;
}

function writeSubscriptionInfoDataTaskIdList(
  w: Writer,
  list: readonly SubscriptionInfoDataTaskIdInit[] | null,
  n: number,
): void {
  for (let i = 0; i < n; i++) {
    const m = list![i]!;
    w.enterElement(i, m);
    const { topicGroupId, partition, unknownTaggedFields } = m;
    let p = w.reserve(8);
    p = putInt32(w, p, "topicGroupId", topicGroupId);
    putInt32(w, p, "partition", partition);
    requireNoTags(w, unknownTaggedFields);
    w.up();
  }
}

function writeSubscriptionInfoDataPartitionToOffsetSumList(
  w: Writer,
  list: readonly SubscriptionInfoDataPartitionToOffsetSumInit[] | null,
  n: number,
): void {
  for (let i = 0; i < n; i++) {
    const m = list![i]!;
    w.enterElement(i, m);
    const { partition, offsetSum, unknownTaggedFields } = m;
    let p = w.reserve(12);
    p = putInt32(w, p, "partition", partition);
    putInt64(w, p, "offsetSum", offsetSum);
    requireNoTags(w, unknownTaggedFields);
    w.up();
  }
}

function writeSubscriptionInfoDataTaskOffsetSumList(
  w: Writer,
  list: readonly SubscriptionInfoDataTaskOffsetSumInit[] | null,
  n: number,
  version: number,
): void {
  for (let i = 0; i < n; i++) {
    const m = list![i]!;
    w.enterElement(i, m);
    const {
      topicGroupId,
      partition = 0,
      offsetSum = 0n,
      namedTopology = "",
      partitionToOffsetSum = EMPTY,
      unknownTaggedFields,
    } = m;
    const raw: AnyStruct = m;
    if (raw.Partition !== undefined) checkSpelling(w, m, "partition");
    if (raw.OffsetSum !== undefined || raw.offset_sum !== undefined) {
      checkSpelling(w, m, "offsetSum");
    }
    if (raw.NamedTopology !== undefined || raw.named_topology !== undefined) {
      checkSpelling(w, m, "namedTopology");
    }
    if (raw.PartitionToOffsetSum !== undefined || raw.partition_to_offset_sum !== undefined) {
      checkSpelling(w, m, "partitionToOffsetSum");
    }
    let p = w.reserve(16);
    p = putInt32(w, p, "topicGroupId", topicGroupId);
    if (version >= 10) p = putInt32(w, p, "partition", partition);
    else requireDefault(w, "partition", partition === 0, "10+");
    if (version >= 10) p = putInt64(w, p, "offsetSum", offsetSum);
    else requireDefault(w, "offsetSum", offsetSum === 0n, "10+");
    w.position = p;
    if (version >= 10) writeNullableString(w, "namedTopology", namedTopology, CLASSIC);
    else requireDefault(w, "namedTopology", namedTopology === "", "10+");
    if (version >= 10) {
      requireDefault(w, "partitionToOffsetSum", isEmptyList(partitionToOffsetSum), "7-9");
    }
    else {
      writeSubscriptionInfoDataPartitionToOffsetSumList(
        w,
        partitionToOffsetSum,
        writeCount(w, "partitionToOffsetSum", partitionToOffsetSum, CLASSIC),
      );
    }
    requireNoTags(w, unknownTaggedFields);
    w.up();
  }
}

function writeSubscriptionInfoDataClientTagList(
  w: Writer,
  list: readonly SubscriptionInfoDataClientTagInit[] | null,
  n: number,
): void {
  for (let i = 0; i < n; i++) {
    const m = list![i]!;
    w.enterElement(i, m);
    const { key: key_, value, unknownTaggedFields } = m;
    writeBytes(w, "key", key_, CLASSIC);
    writeBytes(w, "value", value, CLASSIC);
    requireNoTags(w, unknownTaggedFields);
    w.up();
  }
}

function writeSubscriptionInfoData(w: Writer, m: SubscriptionInfoDataInit, version: number): void {
  const {
    version: version_ = 0,
    latestSupportedVersion = -1,
    processId = ZERO_UUID,
    prevTasks = EMPTY,
    standbyTasks = EMPTY,
    userEndPoint = new Uint8Array(0),
    taskOffsetSums = EMPTY,
    uniqueField = 0,
    errorCode = 0,
    clientTags = EMPTY,
    unknownTaggedFields,
  } = m;
  const raw: AnyStruct = m;
  if (raw.Version !== undefined) checkSpelling(w, m, "version");
  if (raw.LatestSupportedVersion !== undefined || raw.latest_supported_version !== undefined) {
    checkSpelling(w, m, "latestSupportedVersion");
  }
  if (raw.ProcessId !== undefined || raw.process_id !== undefined) checkSpelling(w, m, "processId");
  if (raw.PrevTasks !== undefined || raw.prev_tasks !== undefined) checkSpelling(w, m, "prevTasks");
  if (raw.StandbyTasks !== undefined || raw.standby_tasks !== undefined) {
    checkSpelling(w, m, "standbyTasks");
  }
  if (raw.UserEndPoint !== undefined || raw.user_end_point !== undefined) {
    checkSpelling(w, m, "userEndPoint");
  }
  if (raw.TaskOffsetSums !== undefined || raw.task_offset_sums !== undefined) {
    checkSpelling(w, m, "taskOffsetSums");
  }
  if (raw.UniqueField !== undefined || raw.unique_field !== undefined) {
    checkSpelling(w, m, "uniqueField");
  }
  if (raw.ErrorCode !== undefined || raw.error_code !== undefined) checkSpelling(w, m, "errorCode");
  if (raw.ClientTags !== undefined || raw.client_tags !== undefined) {
    checkSpelling(w, m, "clientTags");
  }
  writeInt32(w, "version", version_);
  if (version >= 3) writeInt32(w, "latestSupportedVersion", latestSupportedVersion);
  else requireDefault(w, "latestSupportedVersion", latestSupportedVersion === -1, "3+");
  writeUuid(w, "processId", processId);
  if (version >= 7) requireDefault(w, "prevTasks", isEmptyList(prevTasks), "1-6");
  else {
    writeSubscriptionInfoDataTaskIdList(
      w,
      prevTasks,
      writeCount(w, "prevTasks", prevTasks, CLASSIC),
    );
  }
  if (version >= 7) requireDefault(w, "standbyTasks", isEmptyList(standbyTasks), "1-6");
  else {
    writeSubscriptionInfoDataTaskIdList(
      w,
      standbyTasks,
      writeCount(w, "standbyTasks", standbyTasks, CLASSIC),
    );
  }
  if (version >= 2) writeBytes(w, "userEndPoint", userEndPoint, CLASSIC);
  else requireDefault(w, "userEndPoint", isEmptyBytes(userEndPoint), "2+");
  if (version >= 7) {
    writeSubscriptionInfoDataTaskOffsetSumList(
      w,
      taskOffsetSums,
      writeCount(w, "taskOffsetSums", taskOffsetSums, CLASSIC),
      version,
    );
  }
  else requireDefault(w, "taskOffsetSums", isEmptyList(taskOffsetSums), "7+");
  if (version >= 8) writeInt8(w, "uniqueField", uniqueField);
  else requireDefault(w, "uniqueField", uniqueField === 0, "8+");
  if (version >= 9) writeInt32(w, "errorCode", errorCode);
  else requireDefault(w, "errorCode", errorCode === 0, "9+");
  if (version >= 11) {
    writeSubscriptionInfoDataClientTagList(
      w,
      clientTags,
      writeCount(w, "clientTags", clientTags, CLASSIC),
    );
  }
  else requireDefault(w, "clientTags", isEmptyList(clientTags), "11+");
  requireNoTags(w, unknownTaggedFields);
}

const subscriptionInfoDataTaskIdShape: StructShape = {
  fields: [
    { name: "topicGroupId", type: "int32", versions: [1, 6] },
    { name: "partition", type: "int32", versions: [1, 6] },
  ],
};

const subscriptionInfoDataPartitionToOffsetSumShape: StructShape = {
  fields: [
    { name: "partition", type: "int32", versions: [7, 9] },
    { name: "offsetSum", type: "int64", versions: [7, 9] },
  ],
};

const subscriptionInfoDataTaskOffsetSumShape: StructShape = {
  fields: [
    { name: "topicGroupId", type: "int32", versions: [7, 32767] },
    { name: "partition", type: "int32", versions: [10, 32767] },
    { name: "offsetSum", type: "int64", versions: [10, 32767] },
    { name: "namedTopology", type: "string", versions: [10, 32767], nullable: [10, 32767] },
    {
      name: "partitionToOffsetSum",
      type: "struct",
      array: true,
      versions: [7, 9],
      struct: subscriptionInfoDataPartitionToOffsetSumShape,
    },
  ],
};

const subscriptionInfoDataClientTagShape: StructShape = {
  fields: [
    { name: "key", type: "bytes", versions: [11, 32767] },
    { name: "value", type: "bytes", versions: [11, 32767] },
  ],
};

/** Describes SubscriptionInfoData for `formatJson` and `parseJson`. */
export const subscriptionInfoDataShape: Shape<SubscriptionInfoData> = {
  name: "SubscriptionInfoData",
  minVersion: 1,
  maxVersion: 11,
  fields: [
    { name: "version", type: "int32", versions: [1, 32767] },
    { name: "latestSupportedVersion", type: "int32", versions: [3, 32767], default: -1 },
    { name: "processId", type: "uuid", versions: [1, 32767] },
    {
      name: "prevTasks",
      type: "struct",
      array: true,
      versions: [1, 6],
      struct: subscriptionInfoDataTaskIdShape,
    },
    {
      name: "standbyTasks",
      type: "struct",
      array: true,
      versions: [1, 6],
      struct: subscriptionInfoDataTaskIdShape,
    },
    { name: "userEndPoint", type: "bytes", versions: [2, 32767] },
    {
      name: "taskOffsetSums",
      type: "struct",
      array: true,
      versions: [7, 32767],
      struct: subscriptionInfoDataTaskOffsetSumShape,
    },
    { name: "uniqueField", type: "int8", versions: [8, 32767] },
    { name: "errorCode", type: "int32", versions: [9, 32767] },
    {
      name: "clientTags",
      type: "struct",
      array: true,
      versions: [11, 32767],
      struct: subscriptionInfoDataClientTagShape,
    },
  ],
};
