// Generated from schemas/clients/StreamsGroupTopologyDescriptionUpdate{Request,Response}.json. Do not edit.

/**
 * StreamsGroupTopologyDescriptionUpdate (API, key 93), versions 0.
 *
 * @module
 */
import {
  allocateList,
  type Api,
  type Bytes,
  COMPACT,
  decodeCachedText,
  type DecodeOptions,
  type InvalidText,
  type Key,
  type MessageCodec,
  putInt16,
  putInt32,
  readCount,
  type Reader,
  readInt16,
  readInt32,
  readInt8,
  readList,
  readNullableString,
  readString,
  readTags,
  runDecode,
  runEncode,
  type ServerApi,
  type Shape,
  type StructShape,
  type TaggedField,
  writeCount,
  writeInt32,
  writeInt8,
  writeList,
  writeNullableString,
  type Writer,
  writeString,
  writeUnknownTags,
} from "../wire/mod.ts";

/**
 * Decodes the body of a StreamsGroupTopologyDescriptionUpdate request.
 *
 * Fields that `version` lacks hold their default; `Uint8Array` fields are views of `body`.
 *
 * @param body The bytes after the request header: no length prefix, no header.
 * @param version The api version of the request header, 0 to 0.
 * @returns Every field of every version.
 * @throws {DecodeError} If `body` is not exactly one such message, or `version` is not 0 to 0.
 * @throws {TypeError} If `body` is no view of memory, or is detached.
 */
export function decodeStreamsGroupTopologyDescriptionUpdateRequest(
  body: Uint8Array,
  version: number,
  options?: DecodeOptions,
): StreamsGroupTopologyDescriptionUpdateRequest {
  return runDecode(
    "StreamsGroupTopologyDescriptionUpdateRequest",
    0,
    0,
    readStreamsGroupTopologyDescriptionUpdateRequest,
    body,
    version,
    options,
  );
}

/**
 * Encodes the body of a StreamsGroupTopologyDescriptionUpdate request into an array of its own.
 *
 * @param version The api version of the request header, 0 to 0.
 * @throws {EncodeError} If `version` cannot say `message`.
 */
export function encodeStreamsGroupTopologyDescriptionUpdateRequest(
  message: StreamsGroupTopologyDescriptionUpdateRequestInit,
  version: number,
): Bytes {
  return runEncode(
    "StreamsGroupTopologyDescriptionUpdateRequest",
    0,
    0,
    writeStreamsGroupTopologyDescriptionUpdateRequest,
    message,
    version,
  );
}

/** Both directions of StreamsGroupTopologyDescriptionUpdateRequest, for registries. */
export const StreamsGroupTopologyDescriptionUpdateRequestCodec: MessageCodec<
  StreamsGroupTopologyDescriptionUpdateRequest,
  StreamsGroupTopologyDescriptionUpdateRequestInit
> = {
  name: "StreamsGroupTopologyDescriptionUpdateRequest",
  type: "request",
  module: "clients",
  apiKey: 93,
  minVersion: 0,
  maxVersion: 0,
  flexibleFrom: 0,
  decode: decodeStreamsGroupTopologyDescriptionUpdateRequest,
  encode: encodeStreamsGroupTopologyDescriptionUpdateRequest,
  write: writeStreamsGroupTopologyDescriptionUpdateRequest,
};

/** Part of StreamsGroupTopologyDescriptionUpdateRequest, versions 0. */
export interface StreamsGroupTopologyDescriptionUpdateRequestTopologyDescriptionNode {
  /**
   * string, versions 0+.
   *
   * @generated from StreamsGroupTopologyDescriptionUpdateRequest.json TopologyDescriptionNode.Name
   */
  name: string;
  /**
   * int8, versions 0+.
   *
   * @generated from StreamsGroupTopologyDescriptionUpdateRequest.json TopologyDescriptionNode.NodeType
   */
  nodeType: number;
  /**
   * []string, versions 0+, topicName.
   *
   * @generated from StreamsGroupTopologyDescriptionUpdateRequest.json TopologyDescriptionNode.SourceTopics
   */
  sourceTopics: readonly string[];
  /**
   * string, versions 0+, nullable 0+, default null, topicName.
   *
   * @generated from StreamsGroupTopologyDescriptionUpdateRequest.json TopologyDescriptionNode.SinkTopic
   */
  sinkTopic: string | null;
  /**
   * []string, versions 0+.
   *
   * @generated from StreamsGroupTopologyDescriptionUpdateRequest.json TopologyDescriptionNode.Stores
   */
  stores: readonly string[];
  /**
   * []string, versions 0+.
   *
   * @generated from StreamsGroupTopologyDescriptionUpdateRequest.json TopologyDescriptionNode.Successors
   */
  successors: readonly string[];
  /**
   * Tagged fields this schema does not know, as views of the input; absent if there is none.
   */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * What encoders take for StreamsGroupTopologyDescriptionUpdateRequestTopologyDescriptionNode; fields with a default may be left out.
 */
export interface StreamsGroupTopologyDescriptionUpdateRequestTopologyDescriptionNodeInit {
  /**
   * See {@linkcode StreamsGroupTopologyDescriptionUpdateRequestTopologyDescriptionNode.name}.
   */
  name: string;
  /**
   * See {@linkcode StreamsGroupTopologyDescriptionUpdateRequestTopologyDescriptionNode.nodeType}.
   */
  nodeType: number;
  /**
   * See {@linkcode StreamsGroupTopologyDescriptionUpdateRequestTopologyDescriptionNode.sourceTopics}.
   */
  sourceTopics: readonly string[];
  /**
   * See {@linkcode StreamsGroupTopologyDescriptionUpdateRequestTopologyDescriptionNode.sinkTopic}.
   */
  sinkTopic?: string | null | undefined;
  /**
   * See {@linkcode StreamsGroupTopologyDescriptionUpdateRequestTopologyDescriptionNode.stores}.
   */
  stores: readonly string[];
  /**
   * See {@linkcode StreamsGroupTopologyDescriptionUpdateRequestTopologyDescriptionNode.successors}.
   */
  successors: readonly string[];
  /** Further tagged fields, in any order; none of them known to the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/** Part of StreamsGroupTopologyDescriptionUpdateRequest, versions 0. */
export interface StreamsGroupTopologyDescriptionUpdateRequestTopologyDescriptionSubtopology {
  /**
   * string, versions 0+.
   *
   * @generated from StreamsGroupTopologyDescriptionUpdateRequest.json TopologyDescriptionSubtopology.SubtopologyId
   */
  subtopologyId: string;
  /**
   * []TopologyDescriptionNode, versions 0+.
   *
   * @generated from StreamsGroupTopologyDescriptionUpdateRequest.json TopologyDescriptionSubtopology.Nodes
   */
  nodes: readonly StreamsGroupTopologyDescriptionUpdateRequestTopologyDescriptionNode[];
  /**
   * Tagged fields this schema does not know, as views of the input; absent if there is none.
   */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * What encoders take for StreamsGroupTopologyDescriptionUpdateRequestTopologyDescriptionSubtopology; fields with a default may be left out.
 */
export interface StreamsGroupTopologyDescriptionUpdateRequestTopologyDescriptionSubtopologyInit {
  /**
   * See {@linkcode StreamsGroupTopologyDescriptionUpdateRequestTopologyDescriptionSubtopology.subtopologyId}.
   */
  subtopologyId: string;
  /**
   * See {@linkcode StreamsGroupTopologyDescriptionUpdateRequestTopologyDescriptionSubtopology.nodes}.
   */
  nodes: readonly StreamsGroupTopologyDescriptionUpdateRequestTopologyDescriptionNodeInit[];
  /** Further tagged fields, in any order; none of them known to the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/** Part of StreamsGroupTopologyDescriptionUpdateRequest, versions 0. */
export interface StreamsGroupTopologyDescriptionUpdateRequestTopologyDescriptionGlobalStore {
  /**
   * TopologyDescriptionNode, versions 0+.
   *
   * @generated from StreamsGroupTopologyDescriptionUpdateRequest.json TopologyDescriptionGlobalStore.Source
   */
  source: StreamsGroupTopologyDescriptionUpdateRequestTopologyDescriptionNode;
  /**
   * TopologyDescriptionNode, versions 0+.
   *
   * @generated from StreamsGroupTopologyDescriptionUpdateRequest.json TopologyDescriptionGlobalStore.Processor
   */
  processor: StreamsGroupTopologyDescriptionUpdateRequestTopologyDescriptionNode;
  /**
   * Tagged fields this schema does not know, as views of the input; absent if there is none.
   */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * What encoders take for StreamsGroupTopologyDescriptionUpdateRequestTopologyDescriptionGlobalStore; fields with a default may be left out.
 */
export interface StreamsGroupTopologyDescriptionUpdateRequestTopologyDescriptionGlobalStoreInit {
  /**
   * See {@linkcode StreamsGroupTopologyDescriptionUpdateRequestTopologyDescriptionGlobalStore.source}.
   */
  source: StreamsGroupTopologyDescriptionUpdateRequestTopologyDescriptionNodeInit;
  /**
   * See {@linkcode StreamsGroupTopologyDescriptionUpdateRequestTopologyDescriptionGlobalStore.processor}.
   */
  processor: StreamsGroupTopologyDescriptionUpdateRequestTopologyDescriptionNodeInit;
  /** Further tagged fields, in any order; none of them known to the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/** Part of StreamsGroupTopologyDescriptionUpdateRequest, versions 0. */
export interface StreamsGroupTopologyDescriptionUpdateRequestTopologyDescription {
  /**
   * []TopologyDescriptionSubtopology, versions 0+.
   *
   * @generated from StreamsGroupTopologyDescriptionUpdateRequest.json TopologyDescription.Subtopologies
   */
  subtopologies: readonly StreamsGroupTopologyDescriptionUpdateRequestTopologyDescriptionSubtopology[];
  /**
   * []TopologyDescriptionGlobalStore, versions 0+.
   *
   * @generated from StreamsGroupTopologyDescriptionUpdateRequest.json TopologyDescription.GlobalStores
   */
  globalStores: readonly StreamsGroupTopologyDescriptionUpdateRequestTopologyDescriptionGlobalStore[];
  /**
   * Tagged fields this schema does not know, as views of the input; absent if there is none.
   */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * What encoders take for StreamsGroupTopologyDescriptionUpdateRequestTopologyDescription; fields with a default may be left out.
 */
export interface StreamsGroupTopologyDescriptionUpdateRequestTopologyDescriptionInit {
  /**
   * See {@linkcode StreamsGroupTopologyDescriptionUpdateRequestTopologyDescription.subtopologies}.
   */
  subtopologies: readonly StreamsGroupTopologyDescriptionUpdateRequestTopologyDescriptionSubtopologyInit[];
  /**
   * See {@linkcode StreamsGroupTopologyDescriptionUpdateRequestTopologyDescription.globalStores}.
   */
  globalStores: readonly StreamsGroupTopologyDescriptionUpdateRequestTopologyDescriptionGlobalStoreInit[];
  /** Further tagged fields, in any order; none of them known to the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/**
 * StreamsGroupTopologyDescriptionUpdateRequest: a request, key 93, versions 0, flexible versions 0+.
 */
export interface StreamsGroupTopologyDescriptionUpdateRequest {
  /**
   * string, versions 0+, groupId.
   *
   * @generated from StreamsGroupTopologyDescriptionUpdateRequest.json GroupId
   */
  groupId: string;
  /**
   * string, versions 0+.
   *
   * @generated from StreamsGroupTopologyDescriptionUpdateRequest.json MemberId
   */
  memberId: string;
  /**
   * int32, versions 0+.
   *
   * @generated from StreamsGroupTopologyDescriptionUpdateRequest.json TopologyEpoch
   */
  topologyEpoch: number;
  /**
   * TopologyDescription, versions 0+.
   *
   * @generated from StreamsGroupTopologyDescriptionUpdateRequest.json TopologyDescription
   */
  topologyDescription: StreamsGroupTopologyDescriptionUpdateRequestTopologyDescription;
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
 * What encoders take for StreamsGroupTopologyDescriptionUpdateRequest; fields with a default may be left out.
 */
export interface StreamsGroupTopologyDescriptionUpdateRequestInit {
  /** See {@linkcode StreamsGroupTopologyDescriptionUpdateRequest.groupId}. */
  groupId: string;
  /** See {@linkcode StreamsGroupTopologyDescriptionUpdateRequest.memberId}. */
  memberId: string;
  /** See {@linkcode StreamsGroupTopologyDescriptionUpdateRequest.topologyEpoch}. */
  topologyEpoch: number;
  /** See {@linkcode StreamsGroupTopologyDescriptionUpdateRequest.topologyDescription}. */
  topologyDescription: StreamsGroupTopologyDescriptionUpdateRequestTopologyDescriptionInit;
  /** Further tagged fields, in any order; none of them known to the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

function readStreamsGroupTopologyDescriptionUpdateRequestTopologyDescriptionNode(
  r: Reader,
  key: Key,
): StreamsGroupTopologyDescriptionUpdateRequestTopologyDescriptionNode {
  r.down(key);
  const m: StreamsGroupTopologyDescriptionUpdateRequestTopologyDescriptionNode = {
    name: readString(r, "name", COMPACT, decodeCachedText),
    nodeType: readInt8(r, "nodeType"),
    sourceTopics: readList(
      r,
      readCount(r, "sourceTopics", COMPACT, 1),
      (r, i) => readString(r, i, COMPACT, decodeCachedText),
    ),
    sinkTopic: readNullableString(r, "sinkTopic", COMPACT, decodeCachedText),
    stores: readList(
      r,
      readCount(r, "stores", COMPACT, 1),
      (r, i) => readString(r, i, COMPACT, decodeCachedText),
    ),
    successors: readList(
      r,
      readCount(r, "successors", COMPACT, 1),
      (r, i) => readString(r, i, COMPACT, decodeCachedText),
    ),
  };
  readTags(r, m);
  r.up();
  return m;
}

function readStreamsGroupTopologyDescriptionUpdateRequestTopologyDescriptionNodeList(
  r: Reader,
  n: number,
): readonly StreamsGroupTopologyDescriptionUpdateRequestTopologyDescriptionNode[] {
  const list = allocateList<StreamsGroupTopologyDescriptionUpdateRequestTopologyDescriptionNode>(r, n, 80);
  for (let i = 0; i < n; i++) {
    r.down(i);
    const m: StreamsGroupTopologyDescriptionUpdateRequestTopologyDescriptionNode = {
      name: readString(r, "name", COMPACT, decodeCachedText),
      nodeType: readInt8(r, "nodeType"),
      sourceTopics: readList(
        r,
        readCount(r, "sourceTopics", COMPACT, 1),
        (r, i) => readString(r, i, COMPACT, decodeCachedText),
      ),
      sinkTopic: readNullableString(r, "sinkTopic", COMPACT, decodeCachedText),
      stores: readList(
        r,
        readCount(r, "stores", COMPACT, 1),
        (r, i) => readString(r, i, COMPACT, decodeCachedText),
      ),
      successors: readList(
        r,
        readCount(r, "successors", COMPACT, 1),
        (r, i) => readString(r, i, COMPACT, decodeCachedText),
      ),
    };
    readTags(r, m);
    r.up();
    list[i] = m;
  }
  return list;
}

function readStreamsGroupTopologyDescriptionUpdateRequestTopologyDescriptionSubtopologyList(
  r: Reader,
  n: number,
): readonly StreamsGroupTopologyDescriptionUpdateRequestTopologyDescriptionSubtopology[] {
  const list = allocateList<StreamsGroupTopologyDescriptionUpdateRequestTopologyDescriptionSubtopology>(r, n, 48);
  for (let i = 0; i < n; i++) {
    r.down(i);
    const m: StreamsGroupTopologyDescriptionUpdateRequestTopologyDescriptionSubtopology = {
      subtopologyId: readString(r, "subtopologyId", COMPACT, decodeCachedText),
      nodes: readStreamsGroupTopologyDescriptionUpdateRequestTopologyDescriptionNodeList(
        r,
        readCount(r, "nodes", COMPACT, 7),
      ),
    };
    readTags(r, m);
    r.up();
    list[i] = m;
  }
  return list;
}

function readStreamsGroupTopologyDescriptionUpdateRequestTopologyDescriptionGlobalStoreList(
  r: Reader,
  n: number,
): readonly StreamsGroupTopologyDescriptionUpdateRequestTopologyDescriptionGlobalStore[] {
  const list = allocateList<StreamsGroupTopologyDescriptionUpdateRequestTopologyDescriptionGlobalStore>(r, n, 192);
  for (let i = 0; i < n; i++) {
    r.down(i);
    const m: StreamsGroupTopologyDescriptionUpdateRequestTopologyDescriptionGlobalStore = {
      source: readStreamsGroupTopologyDescriptionUpdateRequestTopologyDescriptionNode(r, "source"),
      processor: readStreamsGroupTopologyDescriptionUpdateRequestTopologyDescriptionNode(
        r,
        "processor",
      ),
    };
    readTags(r, m);
    r.up();
    list[i] = m;
  }
  return list;
}

function readStreamsGroupTopologyDescriptionUpdateRequestTopologyDescription(
  r: Reader,
  key: Key,
): StreamsGroupTopologyDescriptionUpdateRequestTopologyDescription {
  r.down(key);
  const m: StreamsGroupTopologyDescriptionUpdateRequestTopologyDescription = {
    subtopologies: readStreamsGroupTopologyDescriptionUpdateRequestTopologyDescriptionSubtopologyList(
      r,
      readCount(r, "subtopologies", COMPACT, 3),
    ),
    globalStores: readStreamsGroupTopologyDescriptionUpdateRequestTopologyDescriptionGlobalStoreList(
      r,
      readCount(r, "globalStores", COMPACT, 15),
    ),
  };
  readTags(r, m);
  r.up();
  return m;
}

function readStreamsGroupTopologyDescriptionUpdateRequest(
  r: Reader,
): StreamsGroupTopologyDescriptionUpdateRequest {
  const m: StreamsGroupTopologyDescriptionUpdateRequest = {
    groupId: readString(r, "groupId", COMPACT, decodeCachedText),
    memberId: readString(r, "memberId", COMPACT),
    topologyEpoch: readInt32(r, "topologyEpoch"),
    topologyDescription: readStreamsGroupTopologyDescriptionUpdateRequestTopologyDescription(
      r,
      "topologyDescription",
    ),
  };
  readTags(r, m);
  return m;
}

function writeStreamsGroupTopologyDescriptionUpdateRequestTopologyDescriptionNode(
  w: Writer,
  key: Key,
  m: StreamsGroupTopologyDescriptionUpdateRequestTopologyDescriptionNodeInit,
): void {
  w.into(key, m);
  const {
    name,
    nodeType,
    sourceTopics,
    sinkTopic = null,
    stores,
    successors,
    unknownTaggedFields,
  } = m;
  writeString(w, "name", name, COMPACT);
  writeInt8(w, "nodeType", nodeType);
  writeList(
    w,
    sourceTopics,
    writeCount(w, "sourceTopics", sourceTopics, COMPACT),
    (w, i, x) => writeString(w, i, x, COMPACT),
  );
  writeNullableString(w, "sinkTopic", sinkTopic, COMPACT);
  writeList(
    w,
    stores,
    writeCount(w, "stores", stores, COMPACT),
    (w, i, x) => writeString(w, i, x, COMPACT),
  );
  writeList(
    w,
    successors,
    writeCount(w, "successors", successors, COMPACT),
    (w, i, x) => writeString(w, i, x, COMPACT),
  );
  writeUnknownTags(w, unknownTaggedFields);
  w.up();
}

function writeStreamsGroupTopologyDescriptionUpdateRequestTopologyDescriptionNodeList(
  w: Writer,
  list: readonly StreamsGroupTopologyDescriptionUpdateRequestTopologyDescriptionNodeInit[] | null,
  n: number,
): void {
  for (let i = 0; i < n; i++) {
    const m = list![i]!;
    w.intoElement(i, m);
    const {
      name,
      nodeType,
      sourceTopics,
      sinkTopic = null,
      stores,
      successors,
      unknownTaggedFields,
    } = m;
    writeString(w, "name", name, COMPACT);
    writeInt8(w, "nodeType", nodeType);
    writeList(
      w,
      sourceTopics,
      writeCount(w, "sourceTopics", sourceTopics, COMPACT),
      (w, i, x) => writeString(w, i, x, COMPACT),
    );
    writeNullableString(w, "sinkTopic", sinkTopic, COMPACT);
    writeList(
      w,
      stores,
      writeCount(w, "stores", stores, COMPACT),
      (w, i, x) => writeString(w, i, x, COMPACT),
    );
    writeList(
      w,
      successors,
      writeCount(w, "successors", successors, COMPACT),
      (w, i, x) => writeString(w, i, x, COMPACT),
    );
    writeUnknownTags(w, unknownTaggedFields);
    w.up();
  }
}

function writeStreamsGroupTopologyDescriptionUpdateRequestTopologyDescriptionSubtopologyList(
  w: Writer,
  list: readonly StreamsGroupTopologyDescriptionUpdateRequestTopologyDescriptionSubtopologyInit[] | null,
  n: number,
): void {
  for (let i = 0; i < n; i++) {
    const m = list![i]!;
    w.intoElement(i, m);
    const { subtopologyId, nodes, unknownTaggedFields } = m;
    writeString(w, "subtopologyId", subtopologyId, COMPACT);
    writeStreamsGroupTopologyDescriptionUpdateRequestTopologyDescriptionNodeList(
      w,
      nodes,
      writeCount(w, "nodes", nodes, COMPACT),
    );
    writeUnknownTags(w, unknownTaggedFields);
    w.up();
  }
}

function writeStreamsGroupTopologyDescriptionUpdateRequestTopologyDescriptionGlobalStoreList(
  w: Writer,
  list: readonly StreamsGroupTopologyDescriptionUpdateRequestTopologyDescriptionGlobalStoreInit[] | null,
  n: number,
): void {
  for (let i = 0; i < n; i++) {
    const m = list![i]!;
    w.intoElement(i, m);
    const { source, processor, unknownTaggedFields } = m;
    writeStreamsGroupTopologyDescriptionUpdateRequestTopologyDescriptionNode(w, "source", source);
    writeStreamsGroupTopologyDescriptionUpdateRequestTopologyDescriptionNode(
      w,
      "processor",
      processor,
    );
    writeUnknownTags(w, unknownTaggedFields);
    w.up();
  }
}

function writeStreamsGroupTopologyDescriptionUpdateRequestTopologyDescription(
  w: Writer,
  key: Key,
  m: StreamsGroupTopologyDescriptionUpdateRequestTopologyDescriptionInit,
): void {
  w.into(key, m);
  const { subtopologies, globalStores, unknownTaggedFields } = m;
  writeStreamsGroupTopologyDescriptionUpdateRequestTopologyDescriptionSubtopologyList(
    w,
    subtopologies,
    writeCount(w, "subtopologies", subtopologies, COMPACT),
  );
  writeStreamsGroupTopologyDescriptionUpdateRequestTopologyDescriptionGlobalStoreList(
    w,
    globalStores,
    writeCount(w, "globalStores", globalStores, COMPACT),
  );
  writeUnknownTags(w, unknownTaggedFields);
  w.up();
}

function writeStreamsGroupTopologyDescriptionUpdateRequest(
  w: Writer,
  m: StreamsGroupTopologyDescriptionUpdateRequestInit,
): void {
  const { groupId, memberId, topologyEpoch, topologyDescription, unknownTaggedFields } = m;
  writeString(w, "groupId", groupId, COMPACT);
  writeString(w, "memberId", memberId, COMPACT);
  writeInt32(w, "topologyEpoch", topologyEpoch);
  writeStreamsGroupTopologyDescriptionUpdateRequestTopologyDescription(
    w,
    "topologyDescription",
    topologyDescription,
  );
  writeUnknownTags(w, unknownTaggedFields);
}

/**
 * Decodes the body of a StreamsGroupTopologyDescriptionUpdate response.
 *
 * Fields that `version` lacks hold their default; `Uint8Array` fields are views of `body`.
 *
 * @param body The bytes after the response header: no length prefix, no header.
 * @param version The api version of the request it answers, 0 to 0.
 * @returns Every field of every version.
 * @throws {DecodeError} If `body` is not exactly one such message, or `version` is not 0 to 0.
 * @throws {TypeError} If `body` is no view of memory, or is detached.
 */
export function decodeStreamsGroupTopologyDescriptionUpdateResponse(
  body: Uint8Array,
  version: number,
  options?: DecodeOptions,
): StreamsGroupTopologyDescriptionUpdateResponse {
  return runDecode(
    "StreamsGroupTopologyDescriptionUpdateResponse",
    0,
    0,
    readStreamsGroupTopologyDescriptionUpdateResponse,
    body,
    version,
    options,
  );
}

/**
 * Encodes the body of a StreamsGroupTopologyDescriptionUpdate response into an array of its own.
 *
 * @param version The api version of the request it answers, 0 to 0.
 * @throws {EncodeError} If `version` cannot say `message`.
 */
export function encodeStreamsGroupTopologyDescriptionUpdateResponse(
  message: StreamsGroupTopologyDescriptionUpdateResponseInit,
  version: number,
): Bytes {
  return runEncode(
    "StreamsGroupTopologyDescriptionUpdateResponse",
    0,
    0,
    writeStreamsGroupTopologyDescriptionUpdateResponse,
    message,
    version,
  );
}

/** Both directions of StreamsGroupTopologyDescriptionUpdateResponse, for registries. */
export const StreamsGroupTopologyDescriptionUpdateResponseCodec: MessageCodec<
  StreamsGroupTopologyDescriptionUpdateResponse,
  StreamsGroupTopologyDescriptionUpdateResponseInit
> = {
  name: "StreamsGroupTopologyDescriptionUpdateResponse",
  type: "response",
  module: "clients",
  apiKey: 93,
  minVersion: 0,
  maxVersion: 0,
  flexibleFrom: 0,
  decode: decodeStreamsGroupTopologyDescriptionUpdateResponse,
  encode: encodeStreamsGroupTopologyDescriptionUpdateResponse,
  write: writeStreamsGroupTopologyDescriptionUpdateResponse,
};

/**
 * StreamsGroupTopologyDescriptionUpdateResponse: a response, key 93, versions 0, flexible versions 0+.
 */
export interface StreamsGroupTopologyDescriptionUpdateResponse {
  /**
   * int32, versions 0+.
   *
   * @generated from StreamsGroupTopologyDescriptionUpdateResponse.json ThrottleTimeMs
   */
  throttleTimeMs: number;
  /**
   * int16, versions 0+.
   *
   * @generated from StreamsGroupTopologyDescriptionUpdateResponse.json ErrorCode
   */
  errorCode: number;
  /**
   * string, versions 0+, nullable 0+, default null.
   *
   * @generated from StreamsGroupTopologyDescriptionUpdateResponse.json ErrorMessage
   */
  errorMessage: string | null;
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
 * What encoders take for StreamsGroupTopologyDescriptionUpdateResponse; fields with a default may be left out.
 */
export interface StreamsGroupTopologyDescriptionUpdateResponseInit {
  /** See {@linkcode StreamsGroupTopologyDescriptionUpdateResponse.throttleTimeMs}. */
  throttleTimeMs: number;
  /** See {@linkcode StreamsGroupTopologyDescriptionUpdateResponse.errorCode}. */
  errorCode: number;
  /** See {@linkcode StreamsGroupTopologyDescriptionUpdateResponse.errorMessage}. */
  errorMessage?: string | null | undefined;
  /** Further tagged fields, in any order; none of them known to the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

function readStreamsGroupTopologyDescriptionUpdateResponse(
  r: Reader,
): StreamsGroupTopologyDescriptionUpdateResponse {
  const m: StreamsGroupTopologyDescriptionUpdateResponse = {
    throttleTimeMs: readInt32(r, "throttleTimeMs"),
    errorCode: readInt16(r, "errorCode"),
    errorMessage: readNullableString(r, "errorMessage", COMPACT),
  };
  readTags(r, m);
  return m;
}

function writeStreamsGroupTopologyDescriptionUpdateResponse(
  w: Writer,
  m: StreamsGroupTopologyDescriptionUpdateResponseInit,
): void {
  const { throttleTimeMs, errorCode, errorMessage = null, unknownTaggedFields } = m;
  const atThrottleTimeMs = w.reserve(6);
  putInt32(w, atThrottleTimeMs, "throttleTimeMs", throttleTimeMs);
  putInt16(w, atThrottleTimeMs + 4, "errorCode", errorCode);
  writeNullableString(w, "errorMessage", errorMessage, COMPACT);
  writeUnknownTags(w, unknownTaggedFields);
}

/** The client's half of StreamsGroupTopologyDescriptionUpdate. */
export const StreamsGroupTopologyDescriptionUpdate: Api<
  StreamsGroupTopologyDescriptionUpdateRequestInit,
  StreamsGroupTopologyDescriptionUpdateResponse
> = {
  name: "StreamsGroupTopologyDescriptionUpdate",
  key: 93,
  minVersion: 0,
  maxVersion: 0,
  flexibleFrom: 0,
  throttlesFrom: 0,
  encodeRequest: encodeStreamsGroupTopologyDescriptionUpdateRequest,
  decodeResponse: decodeStreamsGroupTopologyDescriptionUpdateResponse,
};

/** The broker's half of StreamsGroupTopologyDescriptionUpdate. */
export const StreamsGroupTopologyDescriptionUpdateServer: ServerApi<
  StreamsGroupTopologyDescriptionUpdateRequest,
  StreamsGroupTopologyDescriptionUpdateResponseInit
> = {
  name: "StreamsGroupTopologyDescriptionUpdate",
  key: 93,
  minVersion: 0,
  maxVersion: 0,
  flexibleFrom: 0,
  decodeRequest: decodeStreamsGroupTopologyDescriptionUpdateRequest,
  encodeResponse: encodeStreamsGroupTopologyDescriptionUpdateResponse,
};

const streamsGroupTopologyDescriptionUpdateRequestTopologyDescriptionNodeShape: StructShape = {
  fields: [
    { name: "name", type: "string", versions: [0, 32767] },
    { name: "nodeType", type: "int8", versions: [0, 32767] },
    { name: "sourceTopics", type: "string", array: true, versions: [0, 32767] },
    {
      name: "sinkTopic",
      type: "string",
      versions: [0, 32767],
      nullable: [0, 32767],
      default: null,
    },
    { name: "stores", type: "string", array: true, versions: [0, 32767] },
    { name: "successors", type: "string", array: true, versions: [0, 32767] },
  ],
};

const streamsGroupTopologyDescriptionUpdateRequestTopologyDescriptionSubtopologyShape: StructShape = {
  fields: [
    { name: "subtopologyId", type: "string", versions: [0, 32767] },
    {
      name: "nodes",
      type: "struct",
      array: true,
      versions: [0, 32767],
      struct: streamsGroupTopologyDescriptionUpdateRequestTopologyDescriptionNodeShape,
    },
  ],
};

const streamsGroupTopologyDescriptionUpdateRequestTopologyDescriptionGlobalStoreShape: StructShape = {
  fields: [
    {
      name: "source",
      type: "struct",
      versions: [0, 32767],
      struct: streamsGroupTopologyDescriptionUpdateRequestTopologyDescriptionNodeShape,
    },
    {
      name: "processor",
      type: "struct",
      versions: [0, 32767],
      struct: streamsGroupTopologyDescriptionUpdateRequestTopologyDescriptionNodeShape,
    },
  ],
};

const streamsGroupTopologyDescriptionUpdateRequestTopologyDescriptionShape: StructShape = {
  fields: [
    {
      name: "subtopologies",
      type: "struct",
      array: true,
      versions: [0, 32767],
      struct: streamsGroupTopologyDescriptionUpdateRequestTopologyDescriptionSubtopologyShape,
    },
    {
      name: "globalStores",
      type: "struct",
      array: true,
      versions: [0, 32767],
      struct: streamsGroupTopologyDescriptionUpdateRequestTopologyDescriptionGlobalStoreShape,
    },
  ],
};

/** The shape of StreamsGroupTopologyDescriptionUpdateRequest. */
export const streamsGroupTopologyDescriptionUpdateRequestShape: Shape = {
  name: "StreamsGroupTopologyDescriptionUpdateRequest",
  minVersion: 0,
  maxVersion: 0,
  fields: [
    { name: "groupId", type: "string", versions: [0, 32767] },
    { name: "memberId", type: "string", versions: [0, 32767] },
    { name: "topologyEpoch", type: "int32", versions: [0, 32767] },
    {
      name: "topologyDescription",
      type: "struct",
      versions: [0, 32767],
      struct: streamsGroupTopologyDescriptionUpdateRequestTopologyDescriptionShape,
    },
  ],
};

/** The shape of StreamsGroupTopologyDescriptionUpdateResponse. */
export const streamsGroupTopologyDescriptionUpdateResponseShape: Shape = {
  name: "StreamsGroupTopologyDescriptionUpdateResponse",
  minVersion: 0,
  maxVersion: 0,
  fields: [
    { name: "throttleTimeMs", type: "int32", versions: [0, 32767] },
    { name: "errorCode", type: "int16", versions: [0, 32767] },
    {
      name: "errorMessage",
      type: "string",
      versions: [0, 32767],
      nullable: [0, 32767],
      default: null,
    },
  ],
};
