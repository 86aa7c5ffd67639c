// Generated from schemas/group/StreamsGroupMetadataValue.json. Do not edit.

/**
 * The StreamsGroupMetadataValue message, versions 0.
 *
 * The epoch of a streams group, with the values that the coordinator compares to detect that a
 * new assignment is needed (KIP-1071). The group coordinator writes it to `__consumer_offsets`. A
 * tombstone means that the group was deleted.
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
  type InvalidText,
  isEmptyList,
  type MessageCodec,
  putInt32,
  putInt64,
  type Reader,
  readInt32,
  readInt64,
  readNullableCount,
  readString,
  readTags,
  runDecode,
  runEncode,
  type Shape,
  startTag,
  type StructShape,
  type TaggedField,
  writeInt32,
  writeNullableCount,
  type Writer,
  writeString,
  writeTagCount,
  writeTagsBefore,
  writeUnknownTags,
} from "../wire/mod.ts";

/**
 * Decodes a StreamsGroupMetadataValue.
 *
 * The result has the fields of all versions. Those that `version` lacks have their default value.
 * `Uint8Array` fields are views of `body`, not copies.
 *
 * @param body The record value after its int16 version.
 * @param version The message version, which must be 0.
 * @throws {DecodeError} If `body` is not exactly one valid message, or `version` is out of range.
 * @throws {TypeError} If `body` is not a typed array, or its buffer is detached.
 */
export function decodeStreamsGroupMetadataValue(
  body: Uint8Array,
  version: number,
  options?: DecodeOptions,
): StreamsGroupMetadataValue {
  return runDecode(
    "StreamsGroupMetadataValue",
    0,
    0,
    readStreamsGroupMetadataValue,
    body,
    version,
    options,
  );
}

/**
 * Encodes a StreamsGroupMetadataValue into a new array.
 *
 * @param version The message version, which must be 0.
 * @returns The record value after its int16 version.
 * @throws {EncodeError} If `message` is invalid for `version`, or `version` is out of range.
 */
export function encodeStreamsGroupMetadataValue(
  message: StreamsGroupMetadataValueInit,
  version: number,
): Bytes {
  return runEncode(
    "StreamsGroupMetadataValue",
    0,
    0,
    writeStreamsGroupMetadataValue,
    message,
    version,
  );
}

/** The codec of StreamsGroupMetadataValue, for registries and tracing. */
export const StreamsGroupMetadataValueCodec: MessageCodec<
  StreamsGroupMetadataValue,
  StreamsGroupMetadataValueInit
> = {
  name: "StreamsGroupMetadataValue",
  type: "coordinator-value",
  module: "group",
  apiKey: 17,
  minVersion: 0,
  maxVersion: 0,
  flexibleFrom: 0,
  decode: decodeStreamsGroupMetadataValue,
  encode: encodeStreamsGroupMetadataValue,
};

/** A struct in StreamsGroupMetadataValue, versions 0. */
export interface StreamsGroupMetadataValueLastAssignmentConfig {
  /**
   * The name under which the assignor receives the setting, such as `num.standby.replicas`.
   *
   * Type string, versions 0+.
   *
   * @generated from StreamsGroupMetadataValue.json LastAssignmentConfig.Key
   */
  key: string;
  /**
   * The effective value as text, from the group's config or else from the broker's default.
   *
   * Type string, versions 0+.
   *
   * @generated from StreamsGroupMetadataValue.json LastAssignmentConfig.Value
   */
  value: string;
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * The input for encoding StreamsGroupMetadataValueLastAssignmentConfig. Omitted fields get their default value.
 */
export interface StreamsGroupMetadataValueLastAssignmentConfigInit {
  /**
   * The name under which the assignor receives the setting, such as `num.standby.replicas`.
   *
   * Type string, versions 0+.
   * See {@linkcode StreamsGroupMetadataValueLastAssignmentConfig.key}.
   */
  key: string;
  /**
   * The effective value as text, from the group's config or else from the broker's default.
   *
   * Type string, versions 0+.
   * See {@linkcode StreamsGroupMetadataValueLastAssignmentConfig.value}.
   */
  value: string;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/**
 * The epoch of a streams group, with the values that the coordinator compares to detect that a
 * new assignment is needed (KIP-1071). The group coordinator writes it to `__consumer_offsets`. A
 * tombstone means that the group was deleted.
 *
 * The value of a coordinator record of type 17. Versions: 0. Flexible versions: 0+.
 */
export interface StreamsGroupMetadataValue {
  /**
   * The group epoch, which increases when the members, the topology's topics or the assignment
   * configs change. Each increase calls for a new target assignment.
   *
   * Type int32, versions 0+.
   *
   * @generated from StreamsGroupMetadataValue.json Epoch
   */
  epoch: number;
  /**
   * A hash of the IDs, names, partition counts and replica racks of the topics that the topology
   * needs (KIP-1101). When it changes, the coordinator increases the group epoch.
   *
   * Type int64, versions 0+.
   *
   * @generated from StreamsGroupMetadataValue.json MetadataHash
   */
  metadataHash: bigint;
  /**
   * The epoch of the topology that was found ready to run, with all its topics present and
   * correctly partitioned, or -1 if it is not ready.
   *
   * Type int32, versions 0+, tag 0 in 0+, default -1.
   *
   * @generated from StreamsGroupMetadataValue.json ValidatedTopologyEpoch
   */
  validatedTopologyEpoch: number;
  /**
   * The group configs that affect assignment, as of this epoch. If the current values differ, the
   * coordinator increases the group epoch. Older records lack them.
   *
   * Type []LastAssignmentConfig, versions 0+, nullable in 0+, tag 1 in 0+.
   *
   * @generated from StreamsGroupMetadataValue.json LastAssignmentConfigs
   */
  lastAssignmentConfigs: readonly StreamsGroupMetadataValueLastAssignmentConfig[] | null;
  /**
   * The topology epoch whose description the broker's topology description plugin has stored
   * (KIP-1331). It is -1 if there is none, and -2 if it is uncertain whether the plugin has one.
   *
   * Type int32, versions 0+, tag 2 in 0+, default -1.
   *
   * @generated from StreamsGroupMetadataValue.json StoredDescriptionTopologyEpoch
   */
  storedDescriptionTopologyEpoch: number;
  /**
   * The topology epoch whose description the plugin rejected permanently, or -1 if there is none
   * (KIP-1331). The coordinator does not request a description for that epoch again.
   *
   * Type int32, versions 0+, tag 3 in 0+, default -1.
   *
   * @generated from StreamsGroupMetadataValue.json FailedDescriptionTopologyEpoch
   */
  failedDescriptionTopologyEpoch: number;
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
  /** The strings that `replaceInvalidUtf8` replaced, if any. Encoders ignore this property. */
  invalidText?: readonly InvalidText[];
}

/**
 * The epoch of a streams group, with the values that the coordinator compares to detect that a
 * new assignment is needed (KIP-1071). The group coordinator writes it to `__consumer_offsets`. A
 * tombstone means that the group was deleted.
 *
 * The input for encoding StreamsGroupMetadataValue. Omitted fields get their default value.
 */
export interface StreamsGroupMetadataValueInit {
  /**
   * The group epoch, which increases when the members, the topology's topics or the assignment
   * configs change. Each increase calls for a new target assignment.
   *
   * Type int32, versions 0+.
   * See {@linkcode StreamsGroupMetadataValue.epoch}.
   */
  epoch: number;
  /**
   * A hash of the IDs, names, partition counts and replica racks of the topics that the topology
   * needs (KIP-1101). When it changes, the coordinator increases the group epoch.
   *
   * Type int64, versions 0+.
   * See {@linkcode StreamsGroupMetadataValue.metadataHash}.
   */
  metadataHash: bigint;
  /**
   * The epoch of the topology that was found ready to run, with all its topics present and
   * correctly partitioned, or -1 if it is not ready.
   *
   * Type int32, versions 0+, tag 0 in 0+, default -1.
   * See {@linkcode StreamsGroupMetadataValue.validatedTopologyEpoch}.
   */
  validatedTopologyEpoch?: number | undefined;
  /**
   * The group configs that affect assignment, as of this epoch. If the current values differ, the
   * coordinator increases the group epoch. Older records lack them.
   *
   * Type []LastAssignmentConfig, versions 0+, nullable in 0+, tag 1 in 0+.
   * See {@linkcode StreamsGroupMetadataValue.lastAssignmentConfigs}.
   */
  lastAssignmentConfigs?: readonly StreamsGroupMetadataValueLastAssignmentConfigInit[] | null | undefined;
  /**
   * The topology epoch whose description the broker's topology description plugin has stored
   * (KIP-1331). It is -1 if there is none, and -2 if it is uncertain whether the plugin has one.
   *
   * Type int32, versions 0+, tag 2 in 0+, default -1.
   * See {@linkcode StreamsGroupMetadataValue.storedDescriptionTopologyEpoch}.
   */
  storedDescriptionTopologyEpoch?: number | undefined;
  /**
   * The topology epoch whose description the plugin rejected permanently, or -1 if there is none
   * (KIP-1331). The coordinator does not request a description for that epoch again.
   *
   * Type int32, versions 0+, tag 3 in 0+, default -1.
   * See {@linkcode StreamsGroupMetadataValue.failedDescriptionTopologyEpoch}.
   */
  failedDescriptionTopologyEpoch?: number | undefined;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

function readStreamsGroupMetadataValueLastAssignmentConfigList(
  r: Reader,
  n: number,
): readonly StreamsGroupMetadataValueLastAssignmentConfig[] {
  const list = allocateList<StreamsGroupMetadataValueLastAssignmentConfig>(r, n, 48);
  for (let i = 0; i < n; i++) {
    r.down(i);
    const m: StreamsGroupMetadataValueLastAssignmentConfig = {
      key: readString(r, "key", COMPACT, decodeCachedText),
      value: readString(r, "value", COMPACT),
    };
    readTags(r, m);
    r.up();
    list[i] = m;
  }
  return list;
}

function readStreamsGroupMetadataValueTag(
  r: Reader,
  m: StreamsGroupMetadataValue,
  tag: number,
): boolean {
  switch (tag) {
    case 0:
      m.validatedTopologyEpoch = readInt32(r, "validatedTopologyEpoch");
      return true;
    case 1:
      m.lastAssignmentConfigs = readStreamsGroupMetadataValueLastAssignmentConfigList(
        r,
        readNullableCount(r, "lastAssignmentConfigs", COMPACT, 3),
      );
      return true;
    case 2:
      m.storedDescriptionTopologyEpoch = readInt32(r, "storedDescriptionTopologyEpoch");
      return true;
    case 3:
      m.failedDescriptionTopologyEpoch = readInt32(r, "failedDescriptionTopologyEpoch");
      return true;
  }
  return false;
}

function readStreamsGroupMetadataValue(r: Reader): StreamsGroupMetadataValue {
  const m: StreamsGroupMetadataValue = {
    epoch: readInt32(r, "epoch"),
    metadataHash: readInt64(r, "metadataHash"),
    validatedTopologyEpoch: -1,
    lastAssignmentConfigs: EMPTY,
    storedDescriptionTopologyEpoch: -1,
    failedDescriptionTopologyEpoch: -1,
  };
  readTags(r, m, readStreamsGroupMetadataValueTag);
  return m;
}

function writeStreamsGroupMetadataValueLastAssignmentConfigList(
  w: Writer,
  list: readonly StreamsGroupMetadataValueLastAssignmentConfigInit[] | null,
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

function writeStreamsGroupMetadataValue(w: Writer, m: StreamsGroupMetadataValueInit): void {
  const {
    epoch,
    metadataHash,
    validatedTopologyEpoch = -1,
    lastAssignmentConfigs = EMPTY,
    storedDescriptionTopologyEpoch = -1,
    failedDescriptionTopologyEpoch = -1,
    unknownTaggedFields,
  } = m;
  const raw: AnyStruct = m;
  if (raw.ValidatedTopologyEpoch !== undefined || raw.validated_topology_epoch !== undefined) {
    checkSpelling(w, m, "validatedTopologyEpoch");
  }
  if (raw.LastAssignmentConfigs !== undefined || raw.last_assignment_configs !== undefined) {
    checkSpelling(w, m, "lastAssignmentConfigs");
  }
  if (raw.StoredDescriptionTopologyEpoch !== undefined || raw.stored_description_topology_epoch !== undefined) {
    checkSpelling(w, m, "storedDescriptionTopologyEpoch");
  }
  if (raw.FailedDescriptionTopologyEpoch !== undefined || raw.failed_description_topology_epoch !== undefined) {
    checkSpelling(w, m, "failedDescriptionTopologyEpoch");
  }
  let p = w.reserve(12);
  p = putInt32(w, p, "epoch", epoch);
  putInt64(w, p, "metadataHash", metadataHash);
  const hasValidatedTopologyEpoch = validatedTopologyEpoch !== -1;
  const hasLastAssignmentConfigs = !isEmptyList(lastAssignmentConfigs);
  const hasStoredDescriptionTopologyEpoch = storedDescriptionTopologyEpoch !== -1;
  const hasFailedDescriptionTopologyEpoch = failedDescriptionTopologyEpoch !== -1;
  let unknown = writeTagCount(
    w,
    unknownTaggedFields,
    (hasValidatedTopologyEpoch ? 1 : 0) +
      (hasLastAssignmentConfigs ? 1 : 0) +
      (hasStoredDescriptionTopologyEpoch ? 1 : 0) +
      (hasFailedDescriptionTopologyEpoch ? 1 : 0),
  );
  unknown = writeTagsBefore(w, unknown, 0);
  if (hasValidatedTopologyEpoch) {
    const p = startTag(w, 0);
    writeInt32(w, "validatedTopologyEpoch", validatedTopologyEpoch);
    endTag(w, p);
  }
  unknown = writeTagsBefore(w, unknown, 1);
  if (hasLastAssignmentConfigs) {
    const p = startTag(w, 1);
    writeStreamsGroupMetadataValueLastAssignmentConfigList(
      w,
      lastAssignmentConfigs,
      writeNullableCount(w, "lastAssignmentConfigs", lastAssignmentConfigs, COMPACT),
    );
    endTag(w, p);
  }
  unknown = writeTagsBefore(w, unknown, 2);
  if (hasStoredDescriptionTopologyEpoch) {
    const p = startTag(w, 2);
    writeInt32(w, "storedDescriptionTopologyEpoch", storedDescriptionTopologyEpoch);
    endTag(w, p);
  }
  unknown = writeTagsBefore(w, unknown, 3);
  if (hasFailedDescriptionTopologyEpoch) {
    const p = startTag(w, 3);
    writeInt32(w, "failedDescriptionTopologyEpoch", failedDescriptionTopologyEpoch);
    endTag(w, p);
  }
  writeTagsBefore(w, unknown);
}

const streamsGroupMetadataValueLastAssignmentConfigShape: StructShape = {
  fields: [
    { name: "key", type: "string", versions: [0, 32767] },
    { name: "value", type: "string", versions: [0, 32767] },
  ],
};

/** Describes StreamsGroupMetadataValue for `formatJson` and `parseJson`. */
export const streamsGroupMetadataValueShape: Shape<StreamsGroupMetadataValue> = {
  name: "StreamsGroupMetadataValue",
  minVersion: 0,
  maxVersion: 0,
  fields: [
    { name: "epoch", type: "int32", versions: [0, 32767] },
    { name: "metadataHash", type: "int64", versions: [0, 32767] },
    {
      name: "validatedTopologyEpoch",
      type: "int32",
      versions: [0, 32767],
      tagged: [0, 32767],
      default: -1,
    },
    {
      name: "lastAssignmentConfigs",
      type: "struct",
      array: true,
      versions: [0, 32767],
      nullable: [0, 32767],
      tagged: [0, 32767],
      struct: streamsGroupMetadataValueLastAssignmentConfigShape,
    },
    {
      name: "storedDescriptionTopologyEpoch",
      type: "int32",
      versions: [0, 32767],
      tagged: [0, 32767],
      default: -1,
    },
    {
      name: "failedDescriptionTopologyEpoch",
      type: "int32",
      versions: [0, 32767],
      tagged: [0, 32767],
      default: -1,
    },
  ],
};
