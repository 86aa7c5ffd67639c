// Generated from schemas/group/ConsumerGroupMemberMetadataValue.json. Do not edit.

/**
 * ConsumerGroupMemberMetadataValue (coordinator-value, key 5), versions 0.
 *
 * @module
 */
import {
  allocateList,
  type Bytes,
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
 * Decodes the body of a ConsumerGroupMemberMetadataValue.
 *
 * Fields that `version` lacks hold their default; `Uint8Array` fields are views of `body`.
 *
 * @param body The bytes after the version, an int16.
 * @param version The version of the message, 0 to 0.
 * @returns Every field of every version.
 * @throws {DecodeError} If `body` is not exactly one such message, or `version` is not 0 to 0.
 * @throws {TypeError} If `body` is no view of memory, or is detached.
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
 * Encodes the body of a ConsumerGroupMemberMetadataValue into an array of its own.
 *
 * @param version The version of the message, 0 to 0.
 * @throws {EncodeError} If `version` cannot say `message`.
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

/** Both directions of ConsumerGroupMemberMetadataValue, for registries. */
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
  write: writeConsumerGroupMemberMetadataValue,
};

/** Part of ConsumerGroupMemberMetadataValue, versions 0. */
export interface ConsumerGroupMemberMetadataValueClassicProtocol {
  /**
   * string, versions 0+.
   *
   * @generated from ConsumerGroupMemberMetadataValue.json ClassicProtocol.Name
   */
  name: string;
  /**
   * bytes, versions 0+.
   *
   * @generated from ConsumerGroupMemberMetadataValue.json ClassicProtocol.Metadata
   */
  metadata: Uint8Array;
  /**
   * Tagged fields this schema does not know, as views of the input; absent if there is none.
   */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * What encoders take for ConsumerGroupMemberMetadataValueClassicProtocol; fields with a default may be left out.
 */
export interface ConsumerGroupMemberMetadataValueClassicProtocolInit {
  /** See {@linkcode ConsumerGroupMemberMetadataValueClassicProtocol.name}. */
  name: string;
  /** See {@linkcode ConsumerGroupMemberMetadataValueClassicProtocol.metadata}. */
  metadata: Uint8Array;
  /** Further tagged fields, in any order; none of them known to the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/** Part of ConsumerGroupMemberMetadataValue, versions 0. */
export interface ConsumerGroupMemberMetadataValueClassicMemberMetadata {
  /**
   * int32, versions 0+.
   *
   * @generated from ConsumerGroupMemberMetadataValue.json ClassicMemberMetadata.SessionTimeoutMs
   */
  sessionTimeoutMs: number;
  /**
   * []ClassicProtocol, versions 0+.
   *
   * @generated from ConsumerGroupMemberMetadataValue.json ClassicMemberMetadata.SupportedProtocols
   */
  supportedProtocols: readonly ConsumerGroupMemberMetadataValueClassicProtocol[];
  /**
   * Tagged fields this schema does not know, as views of the input; absent if there is none.
   */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * What encoders take for ConsumerGroupMemberMetadataValueClassicMemberMetadata; fields with a default may be left out.
 */
export interface ConsumerGroupMemberMetadataValueClassicMemberMetadataInit {
  /** See {@linkcode ConsumerGroupMemberMetadataValueClassicMemberMetadata.sessionTimeoutMs}. */
  sessionTimeoutMs: number;
  /**
   * See {@linkcode ConsumerGroupMemberMetadataValueClassicMemberMetadata.supportedProtocols}.
   */
  supportedProtocols: readonly ConsumerGroupMemberMetadataValueClassicProtocolInit[];
  /** Further tagged fields, in any order; none of them known to the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/**
 * ConsumerGroupMemberMetadataValue: the value of a coordinator's record, key 5, versions 0, flexible versions 0+.
 */
export interface ConsumerGroupMemberMetadataValue {
  /**
   * string, versions 0+, nullable 0+.
   *
   * @generated from ConsumerGroupMemberMetadataValue.json InstanceId
   */
  instanceId: string | null;
  /**
   * string, versions 0+, nullable 0+.
   *
   * @generated from ConsumerGroupMemberMetadataValue.json RackId
   */
  rackId: string | null;
  /**
   * string, versions 0+.
   *
   * @generated from ConsumerGroupMemberMetadataValue.json ClientId
   */
  clientId: string;
  /**
   * string, versions 0+.
   *
   * @generated from ConsumerGroupMemberMetadataValue.json ClientHost
   */
  clientHost: string;
  /**
   * []string, versions 0+.
   *
   * @generated from ConsumerGroupMemberMetadataValue.json SubscribedTopicNames
   */
  subscribedTopicNames: readonly string[];
  /**
   * string, versions 0+, nullable 0+.
   *
   * @generated from ConsumerGroupMemberMetadataValue.json SubscribedTopicRegex
   */
  subscribedTopicRegex: string | null;
  /**
   * int32, versions 0+, default -1.
   *
   * @generated from ConsumerGroupMemberMetadataValue.json RebalanceTimeoutMs
   */
  rebalanceTimeoutMs: number;
  /**
   * string, versions 0+, nullable 0+.
   *
   * @generated from ConsumerGroupMemberMetadataValue.json ServerAssignor
   */
  serverAssignor: string | null;
  /**
   * ClassicMemberMetadata, versions 0+, nullable 0+, tag 0 in 0+.
   *
   * @generated from ConsumerGroupMemberMetadataValue.json ClassicMemberMetadata
   */
  classicMemberMetadata: ConsumerGroupMemberMetadataValueClassicMemberMetadata | null;
  /**
   * Tagged fields this schema does not know, as views of the input; absent if there is none.
   */
  unknownTaggedFields?: readonly TaggedField[];
  /**
   * Strings that were not UTF-8, where `replaceInvalidUtf8` let them pass; encoders ignore it.
   */
  invalidText?: readonly InvalidText[];
}

/**
 * What encoders take for ConsumerGroupMemberMetadataValue; fields with a default may be left out.
 */
export interface ConsumerGroupMemberMetadataValueInit {
  /** See {@linkcode ConsumerGroupMemberMetadataValue.instanceId}. */
  instanceId: string | null;
  /** See {@linkcode ConsumerGroupMemberMetadataValue.rackId}. */
  rackId: string | null;
  /** See {@linkcode ConsumerGroupMemberMetadataValue.clientId}. */
  clientId: string;
  /** See {@linkcode ConsumerGroupMemberMetadataValue.clientHost}. */
  clientHost: string;
  /** See {@linkcode ConsumerGroupMemberMetadataValue.subscribedTopicNames}. */
  subscribedTopicNames: readonly string[];
  /** See {@linkcode ConsumerGroupMemberMetadataValue.subscribedTopicRegex}. */
  subscribedTopicRegex: string | null;
  /** See {@linkcode ConsumerGroupMemberMetadataValue.rebalanceTimeoutMs}. */
  rebalanceTimeoutMs?: number | undefined;
  /** See {@linkcode ConsumerGroupMemberMetadataValue.serverAssignor}. */
  serverAssignor: string | null;
  /** See {@linkcode ConsumerGroupMemberMetadataValue.classicMemberMetadata}. */
  classicMemberMetadata?: ConsumerGroupMemberMetadataValueClassicMemberMetadataInit | null | undefined;
  /** Further tagged fields, in any order; none of them known to the version. */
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
    w.intoElement(i, m);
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
  w.into(key, m);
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
  const sendsClassicMemberMetadata = !isDefaultConsumerGroupMemberMetadataValueClassicMemberMetadata(
    classicMemberMetadata,
  );
  let unknown = writeTagCount(w, unknownTaggedFields, sendsClassicMemberMetadata ? 1 : 0);
  unknown = writeTagsBefore(w, unknown, 0);
  if (sendsClassicMemberMetadata) {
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

/** The shape of ConsumerGroupMemberMetadataValue. */
export const consumerGroupMemberMetadataValueShape: Shape = {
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
