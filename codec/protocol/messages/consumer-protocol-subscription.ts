// Generated from schemas/clients/ConsumerProtocolSubscription.json. Do not edit.

/**
 * The ConsumerProtocolSubscription message, versions 0-3.
 *
 * What a member of a classic group with protocol type `consumer` subscribes to. The member
 * encodes it, after an int16 version, as the metadata of each protocol in JoinGroup, and the
 * coordinator passes it to the group leader, which computes the assignment. A reader decodes a
 * newer version as the latest one that it knows.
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
  type InvalidText,
  type MessageCodec,
  readCount,
  type Reader,
  readInt32,
  readInt32s,
  readList,
  readNullableBytes,
  readNullableString,
  readString,
  requireNoTags,
  runDecode,
  runEncode,
  type Shape,
  type StructShape,
  writeCount,
  writeInt32,
  writeInt32s,
  writeList,
  writeNullableBytes,
  writeNullableString,
  type Writer,
  writeString,
} from "../wire/mod.ts";

/**
 * Decodes a ConsumerProtocolSubscription.
 *
 * The result has the fields of all versions. Those that `version` lacks have their default value.
 * `Uint8Array` fields are views of `body`, not copies.
 *
 * @param body The message, without any version prefix.
 * @param version The message version, from 0 to 3.
 * @throws {DecodeError} If `body` is not exactly one valid message, or `version` is out of range.
 * @throws {TypeError} If `body` is not a typed array, or its buffer is detached.
 */
export function decodeConsumerProtocolSubscription(
  body: Uint8Array,
  version: number,
  options?: DecodeOptions,
): ConsumerProtocolSubscription {
  return runDecode(
    "ConsumerProtocolSubscription",
    0,
    3,
    readConsumerProtocolSubscription,
    body,
    version,
    options,
  );
}

/**
 * Encodes a ConsumerProtocolSubscription into a new array.
 *
 * @param version The message version, from 0 to 3.
 * @returns The message, without any version prefix.
 * @throws {EncodeError} If `message` is invalid for `version`, or `version` is out of range.
 */
export function encodeConsumerProtocolSubscription(
  message: ConsumerProtocolSubscriptionInit,
  version: number,
): Bytes {
  return runEncode(
    "ConsumerProtocolSubscription",
    0,
    3,
    writeConsumerProtocolSubscription,
    message,
    version,
  );
}

/** The codec of ConsumerProtocolSubscription, for registries and tracing. */
export const ConsumerProtocolSubscriptionCodec: MessageCodec<
  ConsumerProtocolSubscription,
  ConsumerProtocolSubscriptionInit
> = {
  name: "ConsumerProtocolSubscription",
  type: "data",
  module: "clients",
  apiKey: null,
  minVersion: 0,
  maxVersion: 3,
  flexibleFrom: null,
  decode: decodeConsumerProtocolSubscription,
  encode: encodeConsumerProtocolSubscription,
};

/** A struct in ConsumerProtocolSubscription, versions 1-3. */
export interface ConsumerProtocolSubscriptionTopicPartition {
  /**
   * The name of a topic of which the member still owns partitions. The member may no longer
   * subscribe to it.
   *
   * Type string, versions 1+, entity type topicName.
   *
   * @generated from ConsumerProtocolSubscription.json TopicPartition.Topic
   */
  topic: string;
  /**
   * The indexes of the partitions that the member owns in this topic. It must revoke one before the
   * leader may assign it to another member.
   *
   * Type []int32, versions 1+.
   *
   * @generated from ConsumerProtocolSubscription.json TopicPartition.Partitions
   */
  partitions: readonly number[];
}

/**
 * The input for encoding ConsumerProtocolSubscriptionTopicPartition. Omitted fields get their default value.
 */
export interface ConsumerProtocolSubscriptionTopicPartitionInit {
  /**
   * The name of a topic of which the member still owns partitions. The member may no longer
   * subscribe to it.
   *
   * Type string, versions 1+, entity type topicName.
   * See {@linkcode ConsumerProtocolSubscriptionTopicPartition.topic}.
   */
  topic: string;
  /**
   * The indexes of the partitions that the member owns in this topic. It must revoke one before the
   * leader may assign it to another member.
   *
   * Type []int32, versions 1+.
   * See {@linkcode ConsumerProtocolSubscriptionTopicPartition.partitions}.
   */
  partitions: readonly number[];
  /** Must be empty, because no version supports tagged fields. */
  unknownTaggedFields?: readonly never[] | undefined;
}

/**
 * What a member of a classic group with protocol type `consumer` subscribes to. The member
 * encodes it, after an int16 version, as the metadata of each protocol in JoinGroup, and the
 * coordinator passes it to the group leader, which computes the assignment. A reader decodes a
 * newer version as the latest one that it knows.
 *
 * A message without an API key. Versions: 0-3. Flexible versions: none.
 */
export interface ConsumerProtocolSubscription {
  /**
   * The names of the subscribed topics. A consumer that subscribes to a pattern matches it itself
   * and lists the result.
   *
   * Type []string, versions 0+.
   *
   * @generated from ConsumerProtocolSubscription.json Topics
   */
  topics: readonly string[];
  /**
   * Opaque data for the leader's assignor, or null. The sticky assignor puts the member's previous
   * assignment here, and Kafka Streams a SubscriptionInfoData.
   *
   * Type bytes, versions 0+, nullable in 0+, default null.
   *
   * @generated from ConsumerProtocolSubscription.json UserData
   */
  userData: Uint8Array | null;
  /**
   * The partitions that the member keeps consuming during a cooperative rebalance (KIP-429). It is
   * empty with eager rebalancing, where a member revokes everything before it joins.
   *
   * Type []TopicPartition, versions 1+, ignorable.
   *
   * @generated from ConsumerProtocolSubscription.json OwnedPartitions
   */
  ownedPartitions: readonly ConsumerProtocolSubscriptionTopicPartition[];
  /**
   * The last generation that the member took part in, or -1 if there is none (KIP-792). If two
   * members claim a partition, sticky assignors trust the higher generation.
   *
   * Type int32, versions 2+, default -1, ignorable.
   *
   * @generated from ConsumerProtocolSubscription.json GenerationId
   */
  generationId: number;
  /**
   * The consumer's `client.rack` config, or null if it is not set. Assignors use it to prefer
   * partitions that have a replica in the same rack (KIP-881).
   *
   * Type string, versions 3+, nullable in 3+, default null, ignorable.
   *
   * @generated from ConsumerProtocolSubscription.json RackId
   */
  rackId: string | null;
  /** The strings that `replaceInvalidUtf8` replaced, if any. Encoders ignore this property. */
  invalidText?: readonly InvalidText[];
}

/**
 * What a member of a classic group with protocol type `consumer` subscribes to. The member
 * encodes it, after an int16 version, as the metadata of each protocol in JoinGroup, and the
 * coordinator passes it to the group leader, which computes the assignment. A reader decodes a
 * newer version as the latest one that it knows.
 *
 * The input for encoding ConsumerProtocolSubscription. Omitted fields get their default value.
 */
export interface ConsumerProtocolSubscriptionInit {
  /**
   * The names of the subscribed topics. A consumer that subscribes to a pattern matches it itself
   * and lists the result.
   *
   * Type []string, versions 0+.
   * See {@linkcode ConsumerProtocolSubscription.topics}.
   */
  topics: readonly string[];
  /**
   * Opaque data for the leader's assignor, or null. The sticky assignor puts the member's previous
   * assignment here, and Kafka Streams a SubscriptionInfoData.
   *
   * Type bytes, versions 0+, nullable in 0+, default null.
   * See {@linkcode ConsumerProtocolSubscription.userData}.
   */
  userData?: Uint8Array | null | undefined;
  /**
   * The partitions that the member keeps consuming during a cooperative rebalance (KIP-429). It is
   * empty with eager rebalancing, where a member revokes everything before it joins.
   *
   * Type []TopicPartition, versions 1+, ignorable.
   * See {@linkcode ConsumerProtocolSubscription.ownedPartitions}.
   */
  ownedPartitions?: readonly ConsumerProtocolSubscriptionTopicPartitionInit[] | undefined;
  /**
   * The last generation that the member took part in, or -1 if there is none (KIP-792). If two
   * members claim a partition, sticky assignors trust the higher generation.
   *
   * Type int32, versions 2+, default -1, ignorable.
   * See {@linkcode ConsumerProtocolSubscription.generationId}.
   */
  generationId?: number | undefined;
  /**
   * The consumer's `client.rack` config, or null if it is not set. Assignors use it to prefer
   * partitions that have a replica in the same rack (KIP-881).
   *
   * Type string, versions 3+, nullable in 3+, default null, ignorable.
   * See {@linkcode ConsumerProtocolSubscription.rackId}.
   */
  rackId?: string | null | undefined;
  /** Must be empty, because no version supports tagged fields. */
  unknownTaggedFields?: readonly never[] | undefined;
}

function readConsumerProtocolSubscriptionTopicPartitionList(
  r: Reader,
  n: number,
): readonly ConsumerProtocolSubscriptionTopicPartition[] {
  const list = allocateList<ConsumerProtocolSubscriptionTopicPartition>(r, n, 48);
  for (let i = 0; i < n; i++) {
    r.down(i);
    const m: ConsumerProtocolSubscriptionTopicPartition = {
      topic: readString(r, "topic", CLASSIC, decodeCachedText),
      partitions: readInt32s(r, "partitions", CLASSIC),
    };
    r.up();
    list[i] = m;
  }
  return list;
}

function readConsumerProtocolSubscription(
  r: Reader,
  version: number,
): ConsumerProtocolSubscription {
  const m: ConsumerProtocolSubscription = {
    topics: readList(
      r,
      readCount(r, "topics", CLASSIC, 2),
      (r, i) => readString(r, i, CLASSIC, decodeCachedText),
    ),
    userData: readNullableBytes(r, "userData", CLASSIC),
    ownedPartitions: version >= 1 ? readConsumerProtocolSubscriptionTopicPartitionList(
      r,
      readCount(r, "ownedPartitions", CLASSIC, 6),
    )
      : EMPTY,
    generationId: version >= 2 ? readInt32(r, "generationId") : -1,
    rackId: version >= 3 ? readNullableString(r, "rackId", CLASSIC, decodeCachedText) : null,
  };
  return m;
}

function writeConsumerProtocolSubscriptionTopicPartitionList(
  w: Writer,
  list: readonly ConsumerProtocolSubscriptionTopicPartitionInit[] | null,
  n: number,
): void {
  for (let i = 0; i < n; i++) {
    const m = list![i]!;
    w.enterElement(i, m);
    const { topic, partitions, unknownTaggedFields } = m;
    writeString(w, "topic", topic, CLASSIC);
    writeInt32s(w, "partitions", partitions, CLASSIC);
    requireNoTags(w, unknownTaggedFields);
    w.up();
  }
}

function writeConsumerProtocolSubscription(
  w: Writer,
  m: ConsumerProtocolSubscriptionInit,
  version: number,
): void {
  const {
    topics,
    userData = null,
    ownedPartitions = EMPTY,
    generationId = -1,
    rackId = null,
    unknownTaggedFields,
  } = m;
  const raw: AnyStruct = m;
  if (raw.UserData !== undefined || raw.user_data !== undefined) checkSpelling(w, m, "userData");
  if (raw.OwnedPartitions !== undefined || raw.owned_partitions !== undefined) {
    checkSpelling(w, m, "ownedPartitions");
  }
  if (raw.GenerationId !== undefined || raw.generation_id !== undefined) {
    checkSpelling(w, m, "generationId");
  }
  if (raw.RackId !== undefined || raw.rack_id !== undefined) checkSpelling(w, m, "rackId");
  writeList(
    w,
    topics,
    writeCount(w, "topics", topics, CLASSIC),
    (w, i, x) => writeString(w, i, x, CLASSIC),
  );
  writeNullableBytes(w, "userData", userData, CLASSIC);
  if (version >= 1) {
    writeConsumerProtocolSubscriptionTopicPartitionList(
      w,
      ownedPartitions,
      writeCount(w, "ownedPartitions", ownedPartitions, CLASSIC),
    );
  }
  if (version >= 2) writeInt32(w, "generationId", generationId);
  if (version >= 3) writeNullableString(w, "rackId", rackId, CLASSIC);
  requireNoTags(w, unknownTaggedFields);
}

const consumerProtocolSubscriptionTopicPartitionShape: StructShape = {
  fields: [
    { name: "topic", type: "string", versions: [1, 32767], entityType: "topicName" },
    { name: "partitions", type: "int32", array: true, versions: [1, 32767] },
  ],
};

/** Describes ConsumerProtocolSubscription for `formatJson` and `parseJson`. */
export const consumerProtocolSubscriptionShape: Shape<ConsumerProtocolSubscription> = {
  name: "ConsumerProtocolSubscription",
  minVersion: 0,
  maxVersion: 3,
  fields: [
    { name: "topics", type: "string", array: true, versions: [0, 32767] },
    { name: "userData", type: "bytes", versions: [0, 32767], nullable: [0, 32767], default: null },
    {
      name: "ownedPartitions",
      type: "struct",
      array: true,
      versions: [1, 32767],
      ignorable: true,
      struct: consumerProtocolSubscriptionTopicPartitionShape,
    },
    { name: "generationId", type: "int32", versions: [2, 32767], default: -1, ignorable: true },
    {
      name: "rackId",
      type: "string",
      versions: [3, 32767],
      nullable: [3, 32767],
      default: null,
      ignorable: true,
    },
  ],
};
