// Generated from schemas/clients/StreamsGroupTopologyDescriptionUpdate{Request,Response}.json. Do not edit.

/**
 * The StreamsGroupTopologyDescriptionUpdate API (key 93), versions 0.
 *
 * A member of a streams group sends this to the group coordinator when a heartbeat response sets
 * `topologyDescriptionRequired` (KIP-1331). The broker stores the application's processing graph
 * with the plugin in `group.streams.topology.description.plugin.class`, so that
 * StreamsGroupDescribe can return it. It requires `READ` on the group.
 *
 * @module
 */
import {
  allocateList,
  type AnyStruct,
  type Api,
  type Bytes,
  checkSpelling,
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
 * Decodes a StreamsGroupTopologyDescriptionUpdateRequest.
 *
 * The result has the fields of all versions. Those that `version` lacks have their default value.
 * `Uint8Array` fields are views of `body`, not copies.
 *
 * @param body The request body, without size prefix or header.
 * @param version The API version in the request header, which must be 0.
 * @throws {DecodeError} If `body` is not exactly one valid message, or `version` is out of range.
 * @throws {TypeError} If `body` is not a typed array, or its buffer is detached.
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
 * Encodes a StreamsGroupTopologyDescriptionUpdateRequest into a new array.
 *
 * @param version The API version in the request header, which must be 0.
 * @returns The request body, without size prefix or header.
 * @throws {EncodeError} If `message` is invalid for `version`, or `version` is out of range.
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

/** The codec of StreamsGroupTopologyDescriptionUpdateRequest, for registries and tracing. */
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
};

/** A struct in StreamsGroupTopologyDescriptionUpdateRequest, versions 0. */
export interface StreamsGroupTopologyDescriptionUpdateRequestTopologyDescriptionNode {
  /**
   * Identifies the node within the topology, such as `KSTREAM-SOURCE-0000000000`. Other nodes refer
   * to it by this name in `successors`.
   *
   * Type string, versions 0+.
   *
   * @generated from StreamsGroupTopologyDescriptionUpdateRequest.json TopologyDescriptionNode.Name
   */
  name: string;
  /**
   * 1 for a source, which reads from topics, 2 for a processor, and 3 for a sink, which writes to a
   * topic. It determines whether `sourceTopics`, `stores` or `sinkTopic` applies.
   *
   * Type int8, versions 0+.
   *
   * @generated from StreamsGroupTopologyDescriptionUpdateRequest.json TopologyDescriptionNode.NodeType
   */
  nodeType: number;
  /**
   * The names of the topics that a source node reads. It is empty for processors and sinks, and can
   * be empty for a source whose topics are not known in advance.
   *
   * Type []string, versions 0+, entity type topicName.
   *
   * @generated from StreamsGroupTopologyDescriptionUpdateRequest.json TopologyDescriptionNode.SourceTopics
   */
  sourceTopics: readonly string[];
  /**
   * The topic that a sink node writes to. It is null for sources and processors, and for a sink
   * that chooses the topic for each record.
   *
   * Type string, versions 0+, nullable in 0+, default null, entity type topicName.
   *
   * @generated from StreamsGroupTopologyDescriptionUpdateRequest.json TopologyDescriptionNode.SinkTopic
   */
  sinkTopic: string | null;
  /**
   * The names of the state stores that are connected to a processor node. It is empty for sources,
   * sinks and stateless processors.
   *
   * Type []string, versions 0+.
   *
   * @generated from StreamsGroupTopologyDescriptionUpdateRequest.json TopologyDescriptionNode.Stores
   */
  stores: readonly string[];
  /**
   * The names of the nodes to which this node forwards records. Predecessors are not sent, and can
   * be derived from these lists.
   *
   * Type []string, versions 0+.
   *
   * @generated from StreamsGroupTopologyDescriptionUpdateRequest.json TopologyDescriptionNode.Successors
   */
  successors: readonly string[];
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * The input for encoding StreamsGroupTopologyDescriptionUpdateRequestTopologyDescriptionNode. Omitted fields get their default value.
 */
export interface StreamsGroupTopologyDescriptionUpdateRequestTopologyDescriptionNodeInit {
  /**
   * Identifies the node within the topology, such as `KSTREAM-SOURCE-0000000000`. Other nodes refer
   * to it by this name in `successors`.
   *
   * Type string, versions 0+.
   * See {@linkcode StreamsGroupTopologyDescriptionUpdateRequestTopologyDescriptionNode.name}.
   */
  name: string;
  /**
   * 1 for a source, which reads from topics, 2 for a processor, and 3 for a sink, which writes to a
   * topic. It determines whether `sourceTopics`, `stores` or `sinkTopic` applies.
   *
   * Type int8, versions 0+.
   * See {@linkcode StreamsGroupTopologyDescriptionUpdateRequestTopologyDescriptionNode.nodeType}.
   */
  nodeType: number;
  /**
   * The names of the topics that a source node reads. It is empty for processors and sinks, and can
   * be empty for a source whose topics are not known in advance.
   *
   * Type []string, versions 0+, entity type topicName.
   * See {@linkcode StreamsGroupTopologyDescriptionUpdateRequestTopologyDescriptionNode.sourceTopics}.
   */
  sourceTopics: readonly string[];
  /**
   * The topic that a sink node writes to. It is null for sources and processors, and for a sink
   * that chooses the topic for each record.
   *
   * Type string, versions 0+, nullable in 0+, default null, entity type topicName.
   * See {@linkcode StreamsGroupTopologyDescriptionUpdateRequestTopologyDescriptionNode.sinkTopic}.
   */
  sinkTopic?: string | null | undefined;
  /**
   * The names of the state stores that are connected to a processor node. It is empty for sources,
   * sinks and stateless processors.
   *
   * Type []string, versions 0+.
   * See {@linkcode StreamsGroupTopologyDescriptionUpdateRequestTopologyDescriptionNode.stores}.
   */
  stores: readonly string[];
  /**
   * The names of the nodes to which this node forwards records. Predecessors are not sent, and can
   * be derived from these lists.
   *
   * Type []string, versions 0+.
   * See {@linkcode StreamsGroupTopologyDescriptionUpdateRequestTopologyDescriptionNode.successors}.
   */
  successors: readonly string[];
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/** A struct in StreamsGroupTopologyDescriptionUpdateRequest, versions 0. */
export interface StreamsGroupTopologyDescriptionUpdateRequestTopologyDescriptionSubtopology {
  /**
   * Identifies the subtopology within the topology. Kafka Streams uses its number as a string, such
   * as `0`, which is also the first part of a task ID.
   *
   * Type string, versions 0+.
   *
   * @generated from StreamsGroupTopologyDescriptionUpdateRequest.json TopologyDescriptionSubtopology.SubtopologyId
   */
  subtopologyId: string;
  /**
   * The source, processor and sink nodes of the subtopology. Their `successors` define the edges
   * between them.
   *
   * Type []TopologyDescriptionNode, versions 0+.
   *
   * @generated from StreamsGroupTopologyDescriptionUpdateRequest.json TopologyDescriptionSubtopology.Nodes
   */
  nodes: readonly StreamsGroupTopologyDescriptionUpdateRequestTopologyDescriptionNode[];
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * The input for encoding StreamsGroupTopologyDescriptionUpdateRequestTopologyDescriptionSubtopology. Omitted fields get their default value.
 */
export interface StreamsGroupTopologyDescriptionUpdateRequestTopologyDescriptionSubtopologyInit {
  /**
   * Identifies the subtopology within the topology. Kafka Streams uses its number as a string, such
   * as `0`, which is also the first part of a task ID.
   *
   * Type string, versions 0+.
   * See {@linkcode StreamsGroupTopologyDescriptionUpdateRequestTopologyDescriptionSubtopology.subtopologyId}.
   */
  subtopologyId: string;
  /**
   * The source, processor and sink nodes of the subtopology. Their `successors` define the edges
   * between them.
   *
   * Type []TopologyDescriptionNode, versions 0+.
   * See {@linkcode StreamsGroupTopologyDescriptionUpdateRequestTopologyDescriptionSubtopology.nodes}.
   */
  nodes: readonly StreamsGroupTopologyDescriptionUpdateRequestTopologyDescriptionNodeInit[];
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/** A struct in StreamsGroupTopologyDescriptionUpdateRequest, versions 0. */
export interface StreamsGroupTopologyDescriptionUpdateRequestTopologyDescriptionGlobalStore {
  /**
   * The node that reads the topic from which the global store is filled. Its `nodeType` must be 1
   * (source).
   *
   * Type TopologyDescriptionNode, versions 0+.
   *
   * @generated from StreamsGroupTopologyDescriptionUpdateRequest.json TopologyDescriptionGlobalStore.Source
   */
  source: StreamsGroupTopologyDescriptionUpdateRequestTopologyDescriptionNode;
  /**
   * The node that applies the source's records to the global store. Its `nodeType` must be 2
   * (processor).
   *
   * Type TopologyDescriptionNode, versions 0+.
   *
   * @generated from StreamsGroupTopologyDescriptionUpdateRequest.json TopologyDescriptionGlobalStore.Processor
   */
  processor: StreamsGroupTopologyDescriptionUpdateRequestTopologyDescriptionNode;
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * The input for encoding StreamsGroupTopologyDescriptionUpdateRequestTopologyDescriptionGlobalStore. Omitted fields get their default value.
 */
export interface StreamsGroupTopologyDescriptionUpdateRequestTopologyDescriptionGlobalStoreInit {
  /**
   * The node that reads the topic from which the global store is filled. Its `nodeType` must be 1
   * (source).
   *
   * Type TopologyDescriptionNode, versions 0+.
   * See {@linkcode StreamsGroupTopologyDescriptionUpdateRequestTopologyDescriptionGlobalStore.source}.
   */
  source: StreamsGroupTopologyDescriptionUpdateRequestTopologyDescriptionNodeInit;
  /**
   * The node that applies the source's records to the global store. Its `nodeType` must be 2
   * (processor).
   *
   * Type TopologyDescriptionNode, versions 0+.
   * See {@linkcode StreamsGroupTopologyDescriptionUpdateRequestTopologyDescriptionGlobalStore.processor}.
   */
  processor: StreamsGroupTopologyDescriptionUpdateRequestTopologyDescriptionNodeInit;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/** A struct in StreamsGroupTopologyDescriptionUpdateRequest, versions 0. */
export interface StreamsGroupTopologyDescriptionUpdateRequestTopologyDescription {
  /**
   * The independent parts of the processing graph, which are connected to each other only through
   * topics.
   *
   * Type []TopologyDescriptionSubtopology, versions 0+.
   *
   * @generated from StreamsGroupTopologyDescriptionUpdateRequest.json TopologyDescription.Subtopologies
   */
  subtopologies: readonly StreamsGroupTopologyDescriptionUpdateRequestTopologyDescriptionSubtopology[];
  /**
   * The state stores of which every application instance keeps a full copy, as for a
   * `GlobalKTable`. It is empty if the application has none.
   *
   * Type []TopologyDescriptionGlobalStore, versions 0+.
   *
   * @generated from StreamsGroupTopologyDescriptionUpdateRequest.json TopologyDescription.GlobalStores
   */
  globalStores: readonly StreamsGroupTopologyDescriptionUpdateRequestTopologyDescriptionGlobalStore[];
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * The input for encoding StreamsGroupTopologyDescriptionUpdateRequestTopologyDescription. Omitted fields get their default value.
 */
export interface StreamsGroupTopologyDescriptionUpdateRequestTopologyDescriptionInit {
  /**
   * The independent parts of the processing graph, which are connected to each other only through
   * topics.
   *
   * Type []TopologyDescriptionSubtopology, versions 0+.
   * See {@linkcode StreamsGroupTopologyDescriptionUpdateRequestTopologyDescription.subtopologies}.
   */
  subtopologies: readonly StreamsGroupTopologyDescriptionUpdateRequestTopologyDescriptionSubtopologyInit[];
  /**
   * The state stores of which every application instance keeps a full copy, as for a
   * `GlobalKTable`. It is empty if the application has none.
   *
   * Type []TopologyDescriptionGlobalStore, versions 0+.
   * See {@linkcode StreamsGroupTopologyDescriptionUpdateRequestTopologyDescription.globalStores}.
   */
  globalStores: readonly StreamsGroupTopologyDescriptionUpdateRequestTopologyDescriptionGlobalStoreInit[];
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/**
 * A member of a streams group sends this to the group coordinator when a heartbeat response sets
 * `topologyDescriptionRequired` (KIP-1331). The broker stores the application's processing graph
 * with the plugin in `group.streams.topology.description.plugin.class`, so that
 * StreamsGroupDescribe can return it. It requires `READ` on the group.
 *
 * A request with API key 93. Versions: 0. Flexible versions: 0+.
 */
export interface StreamsGroupTopologyDescriptionUpdateRequest {
  /**
   * The name of the streams group, which is the application's `application.id` config.
   *
   * Type string, versions 0+, entity type groupId.
   *
   * @generated from StreamsGroupTopologyDescriptionUpdateRequest.json GroupId
   */
  groupId: string;
  /**
   * The ID that the sender uses in StreamsGroupHeartbeat. If it is not a current member, the
   * request fails with UNKNOWN_MEMBER_ID (25).
   *
   * Type string, versions 0+.
   *
   * @generated from StreamsGroupTopologyDescriptionUpdateRequest.json MemberId
   */
  memberId: string;
  /**
   * The version of the topology that is described. If it is not the group's current topology epoch,
   * the request fails with INVALID_REQUEST (42).
   *
   * Type int32, versions 0+.
   *
   * @generated from StreamsGroupTopologyDescriptionUpdateRequest.json TopologyEpoch
   */
  topologyEpoch: number;
  /**
   * The application's nodes, edges and state stores, as `Topology.describe()` reports them. It
   * serves tools and operators, and does not affect task assignment.
   *
   * Type TopologyDescription, versions 0+.
   *
   * @generated from StreamsGroupTopologyDescriptionUpdateRequest.json TopologyDescription
   */
  topologyDescription: StreamsGroupTopologyDescriptionUpdateRequestTopologyDescription;
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
  /** The strings that `replaceInvalidUtf8` replaced, if any. Encoders ignore this property. */
  invalidText?: readonly InvalidText[];
}

/**
 * A member of a streams group sends this to the group coordinator when a heartbeat response sets
 * `topologyDescriptionRequired` (KIP-1331). The broker stores the application's processing graph
 * with the plugin in `group.streams.topology.description.plugin.class`, so that
 * StreamsGroupDescribe can return it. It requires `READ` on the group.
 *
 * The input for encoding StreamsGroupTopologyDescriptionUpdateRequest. Omitted fields get their default value.
 */
export interface StreamsGroupTopologyDescriptionUpdateRequestInit {
  /**
   * The name of the streams group, which is the application's `application.id` config.
   *
   * Type string, versions 0+, entity type groupId.
   * See {@linkcode StreamsGroupTopologyDescriptionUpdateRequest.groupId}.
   */
  groupId: string;
  /**
   * The ID that the sender uses in StreamsGroupHeartbeat. If it is not a current member, the
   * request fails with UNKNOWN_MEMBER_ID (25).
   *
   * Type string, versions 0+.
   * See {@linkcode StreamsGroupTopologyDescriptionUpdateRequest.memberId}.
   */
  memberId: string;
  /**
   * The version of the topology that is described. If it is not the group's current topology epoch,
   * the request fails with INVALID_REQUEST (42).
   *
   * Type int32, versions 0+.
   * See {@linkcode StreamsGroupTopologyDescriptionUpdateRequest.topologyEpoch}.
   */
  topologyEpoch: number;
  /**
   * The application's nodes, edges and state stores, as `Topology.describe()` reports them. It
   * serves tools and operators, and does not affect task assignment.
   *
   * Type TopologyDescription, versions 0+.
   * See {@linkcode StreamsGroupTopologyDescriptionUpdateRequest.topologyDescription}.
   */
  topologyDescription: StreamsGroupTopologyDescriptionUpdateRequestTopologyDescriptionInit;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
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
  w.enterStruct(key, m);
  const {
    name,
    nodeType,
    sourceTopics,
    sinkTopic = null,
    stores,
    successors,
    unknownTaggedFields,
  } = m;
  const raw: AnyStruct = m;
  if (raw.SinkTopic !== undefined || raw.sink_topic !== undefined) checkSpelling(w, m, "sinkTopic");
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
    w.enterElement(i, m);
    const {
      name,
      nodeType,
      sourceTopics,
      sinkTopic = null,
      stores,
      successors,
      unknownTaggedFields,
    } = m;
    const raw: AnyStruct = m;
    if (raw.SinkTopic !== undefined || raw.sink_topic !== undefined) {
      checkSpelling(w, m, "sinkTopic");
    }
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
    w.enterElement(i, m);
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
    w.enterElement(i, m);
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
  w.enterStruct(key, m);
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
 * Decodes a StreamsGroupTopologyDescriptionUpdateResponse.
 *
 * The result has the fields of all versions. Those that `version` lacks have their default value.
 * `Uint8Array` fields are views of `body`, not copies.
 *
 * @param body The response body, without size prefix or header.
 * @param version The API version of the request, which must be 0.
 * @throws {DecodeError} If `body` is not exactly one valid message, or `version` is out of range.
 * @throws {TypeError} If `body` is not a typed array, or its buffer is detached.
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
 * Encodes a StreamsGroupTopologyDescriptionUpdateResponse into a new array.
 *
 * @param version The API version of the request, which must be 0.
 * @returns The response body, without size prefix or header.
 * @throws {EncodeError} If `message` is invalid for `version`, or `version` is out of range.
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

/** The codec of StreamsGroupTopologyDescriptionUpdateResponse, for registries and tracing. */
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
};

/**
 * Reports whether the broker's plugin stored the description. After a transient failure of the
 * plugin, the coordinator requests it again in a later heartbeat response. After NOT_COORDINATOR
 * (16) or COORDINATOR_NOT_AVAILABLE (15), find the coordinator again, and after
 * COORDINATOR_LOAD_IN_PROGRESS (14), retry.
 *
 * A response with API key 93. Versions: 0. Flexible versions: 0+.
 */
export interface StreamsGroupTopologyDescriptionUpdateResponse {
  /**
   * How long the client is throttled because it exceeded a quota, in milliseconds, or 0. The broker
   * responds at once and reads no more requests from the connection for this long, so the client
   * should wait (KIP-219). Brokers before Kafka 2.0 delayed the response instead.
   *
   * Type int32, versions 0+.
   *
   * @generated from StreamsGroupTopologyDescriptionUpdateResponse.json ThrottleTimeMs
   */
  throttleTimeMs: number;
  /**
   * 0 if the description was stored. Errors include UNKNOWN_MEMBER_ID (25), GROUP_ID_NOT_FOUND
   * (69), UNSUPPORTED_VERSION (35) if the broker has no plugin, and
   * STREAMS_TOPOLOGY_DESCRIPTION_UPDATE_FAILED (135) if the plugin failed.
   *
   * Type int16, versions 0+.
   *
   * @generated from StreamsGroupTopologyDescriptionUpdateResponse.json ErrorCode
   */
  errorCode: number;
  /**
   * Details of the error, for people to read. It can be null or empty even if there is an error,
   * and its wording is not stable, so branch on the error code.
   *
   * Type string, versions 0+, nullable in 0+, default null.
   *
   * @generated from StreamsGroupTopologyDescriptionUpdateResponse.json ErrorMessage
   */
  errorMessage: string | null;
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
  /** The strings that `replaceInvalidUtf8` replaced, if any. Encoders ignore this property. */
  invalidText?: readonly InvalidText[];
}

/**
 * Reports whether the broker's plugin stored the description. After a transient failure of the
 * plugin, the coordinator requests it again in a later heartbeat response. After NOT_COORDINATOR
 * (16) or COORDINATOR_NOT_AVAILABLE (15), find the coordinator again, and after
 * COORDINATOR_LOAD_IN_PROGRESS (14), retry.
 *
 * The input for encoding StreamsGroupTopologyDescriptionUpdateResponse. Omitted fields get their default value.
 */
export interface StreamsGroupTopologyDescriptionUpdateResponseInit {
  /**
   * How long the client is throttled because it exceeded a quota, in milliseconds, or 0. The broker
   * responds at once and reads no more requests from the connection for this long, so the client
   * should wait (KIP-219). Brokers before Kafka 2.0 delayed the response instead.
   *
   * Type int32, versions 0+.
   * See {@linkcode StreamsGroupTopologyDescriptionUpdateResponse.throttleTimeMs}.
   */
  throttleTimeMs?: number | undefined;
  /**
   * 0 if the description was stored. Errors include UNKNOWN_MEMBER_ID (25), GROUP_ID_NOT_FOUND
   * (69), UNSUPPORTED_VERSION (35) if the broker has no plugin, and
   * STREAMS_TOPOLOGY_DESCRIPTION_UPDATE_FAILED (135) if the plugin failed.
   *
   * Type int16, versions 0+.
   * See {@linkcode StreamsGroupTopologyDescriptionUpdateResponse.errorCode}.
   */
  errorCode?: number | undefined;
  /**
   * Details of the error, for people to read. It can be null or empty even if there is an error,
   * and its wording is not stable, so branch on the error code.
   *
   * Type string, versions 0+, nullable in 0+, default null.
   * See {@linkcode StreamsGroupTopologyDescriptionUpdateResponse.errorMessage}.
   */
  errorMessage?: string | null | undefined;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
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
  const { throttleTimeMs = 0, errorCode = 0, errorMessage = null, unknownTaggedFields } = m;
  const raw: AnyStruct = m;
  if (raw.ThrottleTimeMs !== undefined || raw.throttle_time_ms !== undefined) {
    checkSpelling(w, m, "throttleTimeMs");
  }
  if (raw.ErrorCode !== undefined || raw.error_code !== undefined) checkSpelling(w, m, "errorCode");
  if (raw.ErrorMessage !== undefined || raw.error_message !== undefined) {
    checkSpelling(w, m, "errorMessage");
  }
  let p = w.reserve(6);
  p = putInt32(w, p, "throttleTimeMs", throttleTimeMs);
  putInt16(w, p, "errorCode", errorCode);
  writeNullableString(w, "errorMessage", errorMessage, COMPACT);
  writeUnknownTags(w, unknownTaggedFields);
}

/**
 * The StreamsGroupTopologyDescriptionUpdate API for clients: encodes requests and decodes responses.
 *
 * A member of a streams group sends this to the group coordinator when a heartbeat response sets
 * `topologyDescriptionRequired` (KIP-1331). The broker stores the application's processing graph
 * with the plugin in `group.streams.topology.description.plugin.class`, so that
 * StreamsGroupDescribe can return it. It requires `READ` on the group.
 *
 * Reports whether the broker's plugin stored the description. After a transient failure of the
 * plugin, the coordinator requests it again in a later heartbeat response. After NOT_COORDINATOR
 * (16) or COORDINATOR_NOT_AVAILABLE (15), find the coordinator again, and after
 * COORDINATOR_LOAD_IN_PROGRESS (14), retry.
 *
 * See {@linkcode StreamsGroupTopologyDescriptionUpdateRequest} and {@linkcode StreamsGroupTopologyDescriptionUpdateResponse} for the fields.
 */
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
  requestFields: {
    groupId: true,
    memberId: true,
    topologyEpoch: true,
    topologyDescription: {
      subtopologies: [{
        subtopologyId: true,
        nodes: [{
          name: true,
          nodeType: true,
          sourceTopics: true,
          sinkTopic: true,
          stores: true,
          successors: true,
        }],
      }],
      globalStores: [{
        source: {
          name: true,
          nodeType: true,
          sourceTopics: true,
          sinkTopic: true,
          stores: true,
          successors: true,
        },
        processor: {
          name: true,
          nodeType: true,
          sourceTopics: true,
          sinkTopic: true,
          stores: true,
          successors: true,
        },
      }],
    },
  },
  encodeRequest: encodeStreamsGroupTopologyDescriptionUpdateRequest,
  decodeResponse: decodeStreamsGroupTopologyDescriptionUpdateResponse,
  requestWriter: [
    encodeStreamsGroupTopologyDescriptionUpdateRequest,
    0,
    0,
    writeStreamsGroupTopologyDescriptionUpdateRequest,
  ],
  responseReader: [
    decodeStreamsGroupTopologyDescriptionUpdateResponse,
    0,
    0,
    readStreamsGroupTopologyDescriptionUpdateResponse,
  ],
};

/**
 * The StreamsGroupTopologyDescriptionUpdate API for servers: decodes requests and encodes responses.
 */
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
  responseWriter: [
    encodeStreamsGroupTopologyDescriptionUpdateResponse,
    0,
    0,
    writeStreamsGroupTopologyDescriptionUpdateResponse,
  ],
  requestReader: [
    decodeStreamsGroupTopologyDescriptionUpdateRequest,
    0,
    0,
    readStreamsGroupTopologyDescriptionUpdateRequest,
  ],
};

const streamsGroupTopologyDescriptionUpdateRequestTopologyDescriptionNodeShape: StructShape = {
  fields: [
    { name: "name", type: "string", versions: [0, 32767], required: true },
    { name: "nodeType", type: "int8", versions: [0, 32767], required: true },
    {
      name: "sourceTopics",
      type: "string",
      array: true,
      versions: [0, 32767],
      entityType: "topicName",
      required: true,
    },
    {
      name: "sinkTopic",
      type: "string",
      versions: [0, 32767],
      nullable: [0, 32767],
      default: null,
      entityType: "topicName",
    },
    { name: "stores", type: "string", array: true, versions: [0, 32767], required: true },
    { name: "successors", type: "string", array: true, versions: [0, 32767], required: true },
  ],
};

const streamsGroupTopologyDescriptionUpdateRequestTopologyDescriptionSubtopologyShape: StructShape = {
  fields: [
    { name: "subtopologyId", type: "string", versions: [0, 32767], required: true },
    {
      name: "nodes",
      type: "struct",
      array: true,
      versions: [0, 32767],
      struct: streamsGroupTopologyDescriptionUpdateRequestTopologyDescriptionNodeShape,
      required: true,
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
      required: true,
    },
    {
      name: "processor",
      type: "struct",
      versions: [0, 32767],
      struct: streamsGroupTopologyDescriptionUpdateRequestTopologyDescriptionNodeShape,
      required: true,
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
      required: true,
    },
    {
      name: "globalStores",
      type: "struct",
      array: true,
      versions: [0, 32767],
      struct: streamsGroupTopologyDescriptionUpdateRequestTopologyDescriptionGlobalStoreShape,
      required: true,
    },
  ],
};

/**
 * Describes StreamsGroupTopologyDescriptionUpdateRequest for `formatJson` and `parseJson`.
 */
export const streamsGroupTopologyDescriptionUpdateRequestShape: Shape<
  StreamsGroupTopologyDescriptionUpdateRequest
> = {
  name: "StreamsGroupTopologyDescriptionUpdateRequest",
  minVersion: 0,
  maxVersion: 0,
  fields: [
    {
      name: "groupId",
      type: "string",
      versions: [0, 32767],
      entityType: "groupId",
      required: true,
    },
    { name: "memberId", type: "string", versions: [0, 32767], required: true },
    { name: "topologyEpoch", type: "int32", versions: [0, 32767], required: true },
    {
      name: "topologyDescription",
      type: "struct",
      versions: [0, 32767],
      struct: streamsGroupTopologyDescriptionUpdateRequestTopologyDescriptionShape,
      required: true,
    },
  ],
};

/**
 * Describes StreamsGroupTopologyDescriptionUpdateResponse for `formatJson` and `parseJson`.
 */
export const streamsGroupTopologyDescriptionUpdateResponseShape: Shape<
  StreamsGroupTopologyDescriptionUpdateResponse
> = {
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
