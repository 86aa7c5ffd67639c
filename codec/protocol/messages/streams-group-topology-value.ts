// Generated from schemas/group/StreamsGroupTopologyValue.json. Do not edit.

/**
 * The StreamsGroupTopologyValue message, versions 0.
 *
 * The topics that each part of a Kafka Streams application reads and writes, as a joining member
 * sent them in StreamsGroupHeartbeat (KIP-1071). The group coordinator writes it to
 * `__consumer_offsets`, and derives the tasks and internal topics from it. A tombstone is written
 * when the group is deleted.
 *
 * @module
 */
import {
  allocateList,
  type Bytes,
  COMPACT,
  decodeCachedText,
  type DecodeOptions,
  type InvalidText,
  type MessageCodec,
  putInt16,
  putInt32,
  readCount,
  type Reader,
  readInt16,
  readInt32,
  readList,
  readString,
  readTags,
  runDecode,
  runEncode,
  type Shape,
  type StructShape,
  type TaggedField,
  writeCount,
  writeInt16,
  writeInt32,
  writeList,
  type Writer,
  writeString,
  writeUnknownTags,
} from "../wire/mod.ts";

/**
 * Decodes a StreamsGroupTopologyValue.
 *
 * The result has the fields of all versions. Those that `version` lacks have their default value.
 * `Uint8Array` fields are views of `body`, not copies.
 *
 * @param body The record value after its int16 version.
 * @param version The message version, which must be 0.
 * @throws {DecodeError} If `body` is not exactly one valid message, or `version` is out of range.
 * @throws {TypeError} If `body` is not a typed array, or its buffer is detached.
 */
export function decodeStreamsGroupTopologyValue(
  body: Uint8Array,
  version: number,
  options?: DecodeOptions,
): StreamsGroupTopologyValue {
  return runDecode(
    "StreamsGroupTopologyValue",
    0,
    0,
    readStreamsGroupTopologyValue,
    body,
    version,
    options,
  );
}

/**
 * Encodes a StreamsGroupTopologyValue into a new array.
 *
 * @param version The message version, which must be 0.
 * @returns The record value after its int16 version.
 * @throws {EncodeError} If `message` is invalid for `version`, or `version` is out of range.
 */
export function encodeStreamsGroupTopologyValue(
  message: StreamsGroupTopologyValueInit,
  version: number,
): Bytes {
  return runEncode(
    "StreamsGroupTopologyValue",
    0,
    0,
    writeStreamsGroupTopologyValue,
    message,
    version,
  );
}

/** The codec of StreamsGroupTopologyValue, for registries and tracing. */
export const StreamsGroupTopologyValueCodec: MessageCodec<
  StreamsGroupTopologyValue,
  StreamsGroupTopologyValueInit
> = {
  name: "StreamsGroupTopologyValue",
  type: "coordinator-value",
  module: "group",
  apiKey: 23,
  minVersion: 0,
  maxVersion: 0,
  flexibleFrom: 0,
  decode: decodeStreamsGroupTopologyValue,
  encode: encodeStreamsGroupTopologyValue,
};

/** A struct in StreamsGroupTopologyValue, versions 0. */
export interface StreamsGroupTopologyValueTopicConfig {
  /**
   * The name of a topic config, such as `cleanup.policy` or `retention.ms`.
   *
   * Type string, versions 0+.
   *
   * @generated from StreamsGroupTopologyValue.json TopicConfig.key
   */
  key: string;
  /**
   * The config's value as text, as it is passed to CreateTopics.
   *
   * Type string, versions 0+.
   *
   * @generated from StreamsGroupTopologyValue.json TopicConfig.value
   */
  value: string;
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * The input for encoding StreamsGroupTopologyValueTopicConfig. Omitted fields get their default value.
 */
export interface StreamsGroupTopologyValueTopicConfigInit {
  /**
   * The name of a topic config, such as `cleanup.policy` or `retention.ms`.
   *
   * Type string, versions 0+.
   * See {@linkcode StreamsGroupTopologyValueTopicConfig.key}.
   */
  key: string;
  /**
   * The config's value as text, as it is passed to CreateTopics.
   *
   * Type string, versions 0+.
   * See {@linkcode StreamsGroupTopologyValueTopicConfig.value}.
   */
  value: string;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/** A struct in StreamsGroupTopologyValue, versions 0. */
export interface StreamsGroupTopologyValueTopicInfo {
  /**
   * The internal topic's full name, which usually starts with the `application.id` and ends with
   * `-changelog` or `-repartition`.
   *
   * Type string, versions 0+.
   *
   * @generated from StreamsGroupTopologyValue.json TopicInfo.Name
   */
  name: string;
  /**
   * The partition count that the application requires, or 0 to let the coordinator derive it from
   * the input topics. It must be 0 for a changelog topic.
   *
   * Type int32, versions 0+.
   *
   * @generated from StreamsGroupTopologyValue.json TopicInfo.Partitions
   */
  partitions: number;
  /**
   * How many replicas to create the topic with, or 0 for the cluster's default.
   *
   * Type int16, versions 0+.
   *
   * @generated from StreamsGroupTopologyValue.json TopicInfo.ReplicationFactor
   */
  replicationFactor: number;
  /**
   * The configs to create the topic with. They are not applied to a topic that already exists.
   *
   * Type []TopicConfig, versions 0+.
   *
   * @generated from StreamsGroupTopologyValue.json TopicInfo.TopicConfigs
   */
  topicConfigs: readonly StreamsGroupTopologyValueTopicConfig[];
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * The input for encoding StreamsGroupTopologyValueTopicInfo. Omitted fields get their default value.
 */
export interface StreamsGroupTopologyValueTopicInfoInit {
  /**
   * The internal topic's full name, which usually starts with the `application.id` and ends with
   * `-changelog` or `-repartition`.
   *
   * Type string, versions 0+.
   * See {@linkcode StreamsGroupTopologyValueTopicInfo.name}.
   */
  name: string;
  /**
   * The partition count that the application requires, or 0 to let the coordinator derive it from
   * the input topics. It must be 0 for a changelog topic.
   *
   * Type int32, versions 0+.
   * See {@linkcode StreamsGroupTopologyValueTopicInfo.partitions}.
   */
  partitions: number;
  /**
   * How many replicas to create the topic with, or 0 for the cluster's default.
   *
   * Type int16, versions 0+.
   * See {@linkcode StreamsGroupTopologyValueTopicInfo.replicationFactor}.
   */
  replicationFactor: number;
  /**
   * The configs to create the topic with. They are not applied to a topic that already exists.
   *
   * Type []TopicConfig, versions 0+.
   * See {@linkcode StreamsGroupTopologyValueTopicInfo.topicConfigs}.
   */
  topicConfigs: readonly StreamsGroupTopologyValueTopicConfigInit[];
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/** A struct in StreamsGroupTopologyValue, versions 0. */
export interface StreamsGroupTopologyValueCopartitionGroup {
  /**
   * The input topics in this set, as positions in the subtopology's `sourceTopics`, counted from 0.
   *
   * Type []int16, versions 0+.
   *
   * @generated from StreamsGroupTopologyValue.json CopartitionGroup.SourceTopics
   */
  sourceTopics: readonly number[];
  /**
   * The patterns in this set, as positions in the subtopology's `sourceTopicRegex`, counted from 0.
   *
   * Type []int16, versions 0+.
   *
   * @generated from StreamsGroupTopologyValue.json CopartitionGroup.SourceTopicRegex
   */
  sourceTopicRegex: readonly number[];
  /**
   * The repartition topics in this set, as positions in the subtopology's
   * `repartitionSourceTopics`, counted from 0.
   *
   * Type []int16, versions 0+.
   *
   * @generated from StreamsGroupTopologyValue.json CopartitionGroup.RepartitionSourceTopics
   */
  repartitionSourceTopics: readonly number[];
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * The input for encoding StreamsGroupTopologyValueCopartitionGroup. Omitted fields get their default value.
 */
export interface StreamsGroupTopologyValueCopartitionGroupInit {
  /**
   * The input topics in this set, as positions in the subtopology's `sourceTopics`, counted from 0.
   *
   * Type []int16, versions 0+.
   * See {@linkcode StreamsGroupTopologyValueCopartitionGroup.sourceTopics}.
   */
  sourceTopics: readonly number[];
  /**
   * The patterns in this set, as positions in the subtopology's `sourceTopicRegex`, counted from 0.
   *
   * Type []int16, versions 0+.
   * See {@linkcode StreamsGroupTopologyValueCopartitionGroup.sourceTopicRegex}.
   */
  sourceTopicRegex: readonly number[];
  /**
   * The repartition topics in this set, as positions in the subtopology's
   * `repartitionSourceTopics`, counted from 0.
   *
   * Type []int16, versions 0+.
   * See {@linkcode StreamsGroupTopologyValueCopartitionGroup.repartitionSourceTopics}.
   */
  repartitionSourceTopics: readonly number[];
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/** A struct in StreamsGroupTopologyValue, versions 0. */
export interface StreamsGroupTopologyValueSubtopology {
  /**
   * Identifies the subtopology within the topology. Task assignments refer to it by this ID.
   *
   * Type string, versions 0+.
   *
   * @generated from StreamsGroupTopologyValue.json Subtopology.SubtopologyId
   */
  subtopologyId: string;
  /**
   * The names of the application's input topics that this subtopology reads. The coordinator does
   * not create them, and assigns no tasks while one is missing.
   *
   * Type []string, versions 0+.
   *
   * @generated from StreamsGroupTopologyValue.json Subtopology.SourceTopics
   */
  sourceTopics: readonly string[];
  /**
   * Patterns that select further input topics by name. Kafka 4.3 rejects topologies that have any.
   *
   * Type []string, versions 0+.
   *
   * @generated from StreamsGroupTopologyValue.json Subtopology.SourceTopicRegex
   */
  sourceTopicRegex: readonly string[];
  /**
   * The internal topics that back up this subtopology's state stores. The coordinator has missing
   * ones created, with one partition for each task.
   *
   * Type []TopicInfo, versions 0+.
   *
   * @generated from StreamsGroupTopologyValue.json Subtopology.StateChangelogTopics
   */
  stateChangelogTopics: readonly StreamsGroupTopologyValueTopicInfo[];
  /**
   * The names of the repartition topics that this subtopology writes to, and that other
   * subtopologies read.
   *
   * Type []string, versions 0+.
   *
   * @generated from StreamsGroupTopologyValue.json Subtopology.RepartitionSinkTopics
   */
  repartitionSinkTopics: readonly string[];
  /**
   * The internal repartition topics that this subtopology reads. The coordinator has missing ones
   * created.
   *
   * Type []TopicInfo, versions 0+.
   *
   * @generated from StreamsGroupTopologyValue.json Subtopology.RepartitionSourceTopics
   */
  repartitionSourceTopics: readonly StreamsGroupTopologyValueTopicInfo[];
  /**
   * The sets of input topics that must have equal partition counts, for example because they are
   * joined by key.
   *
   * Type []CopartitionGroup, versions 0+.
   *
   * @generated from StreamsGroupTopologyValue.json Subtopology.CopartitionGroups
   */
  copartitionGroups: readonly StreamsGroupTopologyValueCopartitionGroup[];
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * The input for encoding StreamsGroupTopologyValueSubtopology. Omitted fields get their default value.
 */
export interface StreamsGroupTopologyValueSubtopologyInit {
  /**
   * Identifies the subtopology within the topology. Task assignments refer to it by this ID.
   *
   * Type string, versions 0+.
   * See {@linkcode StreamsGroupTopologyValueSubtopology.subtopologyId}.
   */
  subtopologyId: string;
  /**
   * The names of the application's input topics that this subtopology reads. The coordinator does
   * not create them, and assigns no tasks while one is missing.
   *
   * Type []string, versions 0+.
   * See {@linkcode StreamsGroupTopologyValueSubtopology.sourceTopics}.
   */
  sourceTopics: readonly string[];
  /**
   * Patterns that select further input topics by name. Kafka 4.3 rejects topologies that have any.
   *
   * Type []string, versions 0+.
   * See {@linkcode StreamsGroupTopologyValueSubtopology.sourceTopicRegex}.
   */
  sourceTopicRegex: readonly string[];
  /**
   * The internal topics that back up this subtopology's state stores. The coordinator has missing
   * ones created, with one partition for each task.
   *
   * Type []TopicInfo, versions 0+.
   * See {@linkcode StreamsGroupTopologyValueSubtopology.stateChangelogTopics}.
   */
  stateChangelogTopics: readonly StreamsGroupTopologyValueTopicInfoInit[];
  /**
   * The names of the repartition topics that this subtopology writes to, and that other
   * subtopologies read.
   *
   * Type []string, versions 0+.
   * See {@linkcode StreamsGroupTopologyValueSubtopology.repartitionSinkTopics}.
   */
  repartitionSinkTopics: readonly string[];
  /**
   * The internal repartition topics that this subtopology reads. The coordinator has missing ones
   * created.
   *
   * Type []TopicInfo, versions 0+.
   * See {@linkcode StreamsGroupTopologyValueSubtopology.repartitionSourceTopics}.
   */
  repartitionSourceTopics: readonly StreamsGroupTopologyValueTopicInfoInit[];
  /**
   * The sets of input topics that must have equal partition counts, for example because they are
   * joined by key.
   *
   * Type []CopartitionGroup, versions 0+.
   * See {@linkcode StreamsGroupTopologyValueSubtopology.copartitionGroups}.
   */
  copartitionGroups: readonly StreamsGroupTopologyValueCopartitionGroupInit[];
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/**
 * The topics that each part of a Kafka Streams application reads and writes, as a joining member
 * sent them in StreamsGroupHeartbeat (KIP-1071). The group coordinator writes it to
 * `__consumer_offsets`, and derives the tasks and internal topics from it. A tombstone is written
 * when the group is deleted.
 *
 * The value of a coordinator record of type 23. Versions: 0. Flexible versions: 0+.
 */
export interface StreamsGroupTopologyValue {
  /**
   * The version of the topology, as the application reported it. The coordinator compares it with
   * each member's `topologyEpoch` to find stale members.
   *
   * Type int32, versions 0+.
   *
   * @generated from StreamsGroupTopologyValue.json Epoch
   */
  epoch: number;
  /**
   * The parts of the topology that run independently and are connected only by topics. Each has one
   * task for each index of its input partitions.
   *
   * Type []Subtopology, versions 0+.
   *
   * @generated from StreamsGroupTopologyValue.json Subtopologies
   */
  subtopologies: readonly StreamsGroupTopologyValueSubtopology[];
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
  /** The strings that `replaceInvalidUtf8` replaced, if any. Encoders ignore this property. */
  invalidText?: readonly InvalidText[];
}

/**
 * The topics that each part of a Kafka Streams application reads and writes, as a joining member
 * sent them in StreamsGroupHeartbeat (KIP-1071). The group coordinator writes it to
 * `__consumer_offsets`, and derives the tasks and internal topics from it. A tombstone is written
 * when the group is deleted.
 *
 * The input for encoding StreamsGroupTopologyValue. Omitted fields get their default value.
 */
export interface StreamsGroupTopologyValueInit {
  /**
   * The version of the topology, as the application reported it. The coordinator compares it with
   * each member's `topologyEpoch` to find stale members.
   *
   * Type int32, versions 0+.
   * See {@linkcode StreamsGroupTopologyValue.epoch}.
   */
  epoch: number;
  /**
   * The parts of the topology that run independently and are connected only by topics. Each has one
   * task for each index of its input partitions.
   *
   * Type []Subtopology, versions 0+.
   * See {@linkcode StreamsGroupTopologyValue.subtopologies}.
   */
  subtopologies: readonly StreamsGroupTopologyValueSubtopologyInit[];
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

function readStreamsGroupTopologyValueTopicConfigList(
  r: Reader,
  n: number,
): readonly StreamsGroupTopologyValueTopicConfig[] {
  const list = allocateList<StreamsGroupTopologyValueTopicConfig>(r, n, 48);
  for (let i = 0; i < n; i++) {
    r.down(i);
    const m: StreamsGroupTopologyValueTopicConfig = {
      key: readString(r, "key", COMPACT, decodeCachedText),
      value: readString(r, "value", COMPACT),
    };
    readTags(r, m);
    r.up();
    list[i] = m;
  }
  return list;
}

function readStreamsGroupTopologyValueTopicInfoList(
  r: Reader,
  n: number,
): readonly StreamsGroupTopologyValueTopicInfo[] {
  const list = allocateList<StreamsGroupTopologyValueTopicInfo>(r, n, 64);
  for (let i = 0; i < n; i++) {
    r.down(i);
    const m: StreamsGroupTopologyValueTopicInfo = {
      name: readString(r, "name", COMPACT, decodeCachedText),
      partitions: readInt32(r, "partitions"),
      replicationFactor: readInt16(r, "replicationFactor"),
      topicConfigs: readStreamsGroupTopologyValueTopicConfigList(
        r,
        readCount(r, "topicConfigs", COMPACT, 3),
      ),
    };
    readTags(r, m);
    r.up();
    list[i] = m;
  }
  return list;
}

function readStreamsGroupTopologyValueCopartitionGroupList(
  r: Reader,
  n: number,
): readonly StreamsGroupTopologyValueCopartitionGroup[] {
  const list = allocateList<StreamsGroupTopologyValueCopartitionGroup>(r, n, 56);
  for (let i = 0; i < n; i++) {
    r.down(i);
    const m: StreamsGroupTopologyValueCopartitionGroup = {
      sourceTopics: readList(r, readCount(r, "sourceTopics", COMPACT, 2), readInt16),
      sourceTopicRegex: readList(r, readCount(r, "sourceTopicRegex", COMPACT, 2), readInt16),
      repartitionSourceTopics: readList(
        r,
        readCount(r, "repartitionSourceTopics", COMPACT, 2),
        readInt16,
      ),
    };
    readTags(r, m);
    r.up();
    list[i] = m;
  }
  return list;
}

function readStreamsGroupTopologyValueSubtopologyList(
  r: Reader,
  n: number,
): readonly StreamsGroupTopologyValueSubtopology[] {
  const list = allocateList<StreamsGroupTopologyValueSubtopology>(r, n, 88);
  for (let i = 0; i < n; i++) {
    r.down(i);
    const m: StreamsGroupTopologyValueSubtopology = {
      subtopologyId: readString(r, "subtopologyId", COMPACT, decodeCachedText),
      sourceTopics: readList(
        r,
        readCount(r, "sourceTopics", COMPACT, 1),
        (r, i) => readString(r, i, COMPACT, decodeCachedText),
      ),
      sourceTopicRegex: readList(
        r,
        readCount(r, "sourceTopicRegex", COMPACT, 1),
        (r, i) => readString(r, i, COMPACT),
      ),
      stateChangelogTopics: readStreamsGroupTopologyValueTopicInfoList(
        r,
        readCount(r, "stateChangelogTopics", COMPACT, 9),
      ),
      repartitionSinkTopics: readList(
        r,
        readCount(r, "repartitionSinkTopics", COMPACT, 1),
        (r, i) => readString(r, i, COMPACT, decodeCachedText),
      ),
      repartitionSourceTopics: readStreamsGroupTopologyValueTopicInfoList(
        r,
        readCount(r, "repartitionSourceTopics", COMPACT, 9),
      ),
      copartitionGroups: readStreamsGroupTopologyValueCopartitionGroupList(
        r,
        readCount(r, "copartitionGroups", COMPACT, 4),
      ),
    };
    readTags(r, m);
    r.up();
    list[i] = m;
  }
  return list;
}

function readStreamsGroupTopologyValue(r: Reader): StreamsGroupTopologyValue {
  const m: StreamsGroupTopologyValue = {
    epoch: readInt32(r, "epoch"),
    subtopologies: readStreamsGroupTopologyValueSubtopologyList(
      r,
      readCount(r, "subtopologies", COMPACT, 8),
    ),
  };
  readTags(r, m);
  return m;
}

function writeStreamsGroupTopologyValueTopicConfigList(
  w: Writer,
  list: readonly StreamsGroupTopologyValueTopicConfigInit[] | null,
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

function writeStreamsGroupTopologyValueTopicInfoList(
  w: Writer,
  list: readonly StreamsGroupTopologyValueTopicInfoInit[] | null,
  n: number,
): void {
  for (let i = 0; i < n; i++) {
    const m = list![i]!;
    w.enterElement(i, m);
    const { name, partitions, replicationFactor, topicConfigs, unknownTaggedFields } = m;
    writeString(w, "name", name, COMPACT);
    let p = w.reserve(6);
    p = putInt32(w, p, "partitions", partitions);
    putInt16(w, p, "replicationFactor", replicationFactor);
    writeStreamsGroupTopologyValueTopicConfigList(
      w,
      topicConfigs,
      writeCount(w, "topicConfigs", topicConfigs, COMPACT),
    );
    writeUnknownTags(w, unknownTaggedFields);
    w.up();
  }
}

function writeStreamsGroupTopologyValueCopartitionGroupList(
  w: Writer,
  list: readonly StreamsGroupTopologyValueCopartitionGroupInit[] | null,
  n: number,
): void {
  for (let i = 0; i < n; i++) {
    const m = list![i]!;
    w.enterElement(i, m);
    const { sourceTopics, sourceTopicRegex, repartitionSourceTopics, unknownTaggedFields } = m;
    writeList(w, sourceTopics, writeCount(w, "sourceTopics", sourceTopics, COMPACT), writeInt16);
    writeList(
      w,
      sourceTopicRegex,
      writeCount(w, "sourceTopicRegex", sourceTopicRegex, COMPACT),
      writeInt16,
    );
    writeList(
      w,
      repartitionSourceTopics,
      writeCount(w, "repartitionSourceTopics", repartitionSourceTopics, COMPACT),
      writeInt16,
    );
    writeUnknownTags(w, unknownTaggedFields);
    w.up();
  }
}

function writeStreamsGroupTopologyValueSubtopologyList(
  w: Writer,
  list: readonly StreamsGroupTopologyValueSubtopologyInit[] | null,
  n: number,
): void {
  for (let i = 0; i < n; i++) {
    const m = list![i]!;
    w.enterElement(i, m);
    const {
      subtopologyId,
      sourceTopics,
      sourceTopicRegex,
      stateChangelogTopics,
      repartitionSinkTopics,
      repartitionSourceTopics,
      copartitionGroups,
      unknownTaggedFields,
    } = m;
    writeString(w, "subtopologyId", subtopologyId, COMPACT);
    writeList(
      w,
      sourceTopics,
      writeCount(w, "sourceTopics", sourceTopics, COMPACT),
      (w, i, x) => writeString(w, i, x, COMPACT),
    );
    writeList(
      w,
      sourceTopicRegex,
      writeCount(w, "sourceTopicRegex", sourceTopicRegex, COMPACT),
      (w, i, x) => writeString(w, i, x, COMPACT),
    );
    writeStreamsGroupTopologyValueTopicInfoList(
      w,
      stateChangelogTopics,
      writeCount(w, "stateChangelogTopics", stateChangelogTopics, COMPACT),
    );
    writeList(
      w,
      repartitionSinkTopics,
      writeCount(w, "repartitionSinkTopics", repartitionSinkTopics, COMPACT),
      (w, i, x) => writeString(w, i, x, COMPACT),
    );
    writeStreamsGroupTopologyValueTopicInfoList(
      w,
      repartitionSourceTopics,
      writeCount(w, "repartitionSourceTopics", repartitionSourceTopics, COMPACT),
    );
    writeStreamsGroupTopologyValueCopartitionGroupList(
      w,
      copartitionGroups,
      writeCount(w, "copartitionGroups", copartitionGroups, COMPACT),
    );
    writeUnknownTags(w, unknownTaggedFields);
    w.up();
  }
}

function writeStreamsGroupTopologyValue(w: Writer, m: StreamsGroupTopologyValueInit): void {
  const { epoch, subtopologies, unknownTaggedFields } = m;
  writeInt32(w, "epoch", epoch);
  writeStreamsGroupTopologyValueSubtopologyList(
    w,
    subtopologies,
    writeCount(w, "subtopologies", subtopologies, COMPACT),
  );
  writeUnknownTags(w, unknownTaggedFields);
}

const streamsGroupTopologyValueTopicConfigShape: StructShape = {
  fields: [
    { name: "key", type: "string", versions: [0, 32767] },
    { name: "value", type: "string", versions: [0, 32767] },
  ],
};

const streamsGroupTopologyValueTopicInfoShape: StructShape = {
  fields: [
    { name: "name", type: "string", versions: [0, 32767] },
    { name: "partitions", type: "int32", versions: [0, 32767] },
    { name: "replicationFactor", type: "int16", versions: [0, 32767] },
    {
      name: "topicConfigs",
      type: "struct",
      array: true,
      versions: [0, 32767],
      struct: streamsGroupTopologyValueTopicConfigShape,
    },
  ],
};

const streamsGroupTopologyValueCopartitionGroupShape: StructShape = {
  fields: [
    { name: "sourceTopics", type: "int16", array: true, versions: [0, 32767] },
    { name: "sourceTopicRegex", type: "int16", array: true, versions: [0, 32767] },
    { name: "repartitionSourceTopics", type: "int16", array: true, versions: [0, 32767] },
  ],
};

const streamsGroupTopologyValueSubtopologyShape: StructShape = {
  fields: [
    { name: "subtopologyId", type: "string", versions: [0, 32767] },
    { name: "sourceTopics", type: "string", array: true, versions: [0, 32767] },
    { name: "sourceTopicRegex", type: "string", array: true, versions: [0, 32767] },
    {
      name: "stateChangelogTopics",
      type: "struct",
      array: true,
      versions: [0, 32767],
      struct: streamsGroupTopologyValueTopicInfoShape,
    },
    { name: "repartitionSinkTopics", type: "string", array: true, versions: [0, 32767] },
    {
      name: "repartitionSourceTopics",
      type: "struct",
      array: true,
      versions: [0, 32767],
      struct: streamsGroupTopologyValueTopicInfoShape,
    },
    {
      name: "copartitionGroups",
      type: "struct",
      array: true,
      versions: [0, 32767],
      struct: streamsGroupTopologyValueCopartitionGroupShape,
    },
  ],
};

/** Describes StreamsGroupTopologyValue for `formatJson` and `parseJson`. */
export const streamsGroupTopologyValueShape: Shape<StreamsGroupTopologyValue> = {
  name: "StreamsGroupTopologyValue",
  minVersion: 0,
  maxVersion: 0,
  fields: [
    { name: "epoch", type: "int32", versions: [0, 32767] },
    {
      name: "subtopologies",
      type: "struct",
      array: true,
      versions: [0, 32767],
      struct: streamsGroupTopologyValueSubtopologyShape,
    },
  ],
};
