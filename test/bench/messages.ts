// Encodes requests and decodes responses.

import assert from "node:assert/strict";
import { Buffer } from "node:buffer";
import {
  decodeDescribeClusterResponse,
  decodeDescribeConfigsResponse,
  decodeResponseFrame,
  encodeDescribeClusterResponse,
  encodeDescribeConfigsResponse,
  encodeRequestFrame,
  encodeResponseFrame,
} from "kafka-wire";
import {
  decodeFetchResponse,
  encodeFetchRequest,
  encodeFetchResponse,
} from "kafka-wire/messages/fetch";
import { Heartbeat, HeartbeatServer } from "kafka-wire/messages/heartbeat";
import { decodeMetadataResponse, encodeMetadataResponse } from "kafka-wire/messages/metadata";
import { type ClusterSize, type CodecCase, createMetadata, getTopicName, list } from "./data.ts";
import { kafkajs, kafkaTs, kafkatsClient, platformatic, platformaticApis } from "./peers/mod.ts";

const TOPICS = list(10, getTopicName);
const PARTITIONS = list(10, (partition) => ({ partition, offset: BigInt(5e9 + partition) }));
const MAX_BYTES = 1 << 20;

/** The versions are the newest that kafkajs implements, and v12 represents the flexible ones. */
export const MESSAGE_CASES: CodecCase[] = [
  encodeHeartbeatFrame(),
  decodeHeartbeatFrame(),
  encodeFetch(),
  decodeFetch(),
  decodeMetadata("small", 6),
  decodeMetadata("medium", 6),
  decodeMetadata("small", 12),
  decodeMetadata("medium", 12),
  decodeDescribeCluster(),
  decodeDescribeConfigs(),
];

/** Most peers frame a request inside their connection, so this does it with their encoders. */
function encodeHeartbeatFrame(): CodecCase {
  const [apiKey, apiVersion, correlationId, clientId] = [Heartbeat.key, 3, 7, "billing-1"] as const;
  const [groupId, generationId] = ["billing", 5];
  const memberId = "billing-1-6921b4d1-3c3d-455a-a1bd-6b0027501a48";
  const request = { groupId, generationId, memberId, groupInstanceId: null };
  const encode = () =>
    encodeRequestFrame(Heartbeat, { correlationId, clientId }, request, apiVersion);
  const size = encode().length;
  const verify = createEncoderVerifier(Buffer.from(encode()));
  const frameWithKafkajs = kafkajs("protocol/request");
  const kafkajsRequest = kafkajs("protocol/requests/heartbeat/v3/request")(
    { ...request, groupGenerationId: generationId },
  );
  const { Encoder } = kafkaTs("utils/encoder");
  const { HEARTBEAT_V3 } = kafkaTs("api/heartbeat/v3");
  const setups = {
    "kafka-wire": verify(encode),
    "@platformatic/kafka": verify(() =>
      platformatic.Writer.create().appendInt32(size - 4).appendInt16(apiKey).appendInt16(apiVersion)
        .appendInt32(correlationId).appendString(clientId, false)
        .appendFrom(
          platformaticApis.heartbeatV3.createRequest(groupId, generationId, memberId, null),
        )
        .buffer
    ),
    "kafkajs": verify(async () =>
      (await frameWithKafkajs({ correlationId, clientId, request: kafkajsRequest })).buffer
    ),
    "kafka-ts": verify(() => {
      const encoder = new Encoder(size).writeInt32(size - 4).writeInt16(apiKey)
        .writeInt16(apiVersion).writeInt32(correlationId).writeString(clientId);
      return HEARTBEAT_V3.request(encoder, request).value();
    }),
    "@kafkats/client": verify(() => {
      const encoder = new kafkatsClient.Encoder(size);
      encoder.writeInt32(size - 4);
      kafkatsClient.encodeRequestHeader(encoder, { apiKey, apiVersion, correlationId, clientId });
      kafkatsClient.requests.encodeHeartbeatRequest(encoder, apiVersion, request);
      return encoder.toBuffer();
    }),
  };
  return { name: "encode a Heartbeat v3 frame", setups };
}

/** The peers read the size and the header inside their connection, so this uses their decoders. */
function decodeHeartbeatFrame(): CodecCase {
  const [apiKey, version, correlationId] = [Heartbeat.key, 3, 7] as const;
  const message = { throttleTimeMs: 25, errorCode: 0 };
  const frame = encodeResponseFrame(HeartbeatServer, { correlationId }, message, version);
  const verify = createVerifier({ correlationId, message }, frame);
  const KafkajsDecoder = kafkajs("protocol/decoder");
  const { decode } = kafkajs("protocol/requests/heartbeat/v3/response");
  const { Decoder } = kafkaTs("utils/decoder");
  const { HEARTBEAT_V3 } = kafkaTs("api/heartbeat/v3");
  const setups = {
    "kafka-wire": verify((bytes) => decodeResponseFrame(Heartbeat, bytes, version)),
    "@platformatic/kafka": verify((bytes) => {
      const reader = platformatic.Reader.from(bytes);
      const [size, id] = [reader.readInt32(), reader.readInt32()];
      return {
        size,
        id,
        body: platformaticApis.heartbeatV3.parseResponse(id, apiKey, version, reader),
      };
    }),
    "kafkajs": verify(async (bytes) => {
      const decoder = new KafkajsDecoder(bytes);
      const [size, id] = [decoder.readInt32(), decoder.readInt32()];
      return { size, id, body: await decode(decoder.readAll()) };
    }),
    "kafka-ts": verify((bytes) => {
      const decoder = new Decoder(bytes);
      const [size, id] = [decoder.readInt32(), decoder.readInt32()];
      return { size, id, body: HEARTBEAT_V3.response(decoder) };
    }),
    "@kafkats/client": verify((bytes) => {
      const decoder = new kafkatsClient.Decoder(bytes);
      const size = decoder.readInt32();
      const header = kafkatsClient.decodeResponseHeader(decoder, apiKey, version);
      const body = kafkatsClient.responses.decodeHeartbeatResponse(decoder, version);
      return { size, header, body };
    }),
  };
  return { name: "decode a Heartbeat v3 frame", setups };
}

function encodeFetch(): CodecCase {
  const partitions = PARTITIONS.map(({ partition, offset }) => ({
    partition,
    currentLeaderEpoch: 7,
    fetchOffset: offset,
    lastFetchedEpoch: -1,
    logStartOffset: -1n,
    partitionMaxBytes: MAX_BYTES,
  }));
  const request = {
    maxWaitMs: 500,
    minBytes: 1,
    maxBytes: MAX_BYTES,
    isolationLevel: 0,
    sessionId: 0,
    sessionEpoch: -1,
    topics: TOPICS.map((topic) => ({ topic, partitions })),
    forgottenTopicsData: [],
    rackId: "",
  };
  const topics = TOPICS.map((topicId) => ({ topicId, partitions }));
  const kafkajsRequest = {
    ...request,
    replicaId: -1,
    maxWaitTime: request.maxWaitMs,
    topics: TOPICS.map((topic) => ({
      topic,
      partitions: partitions.map(({ partition, currentLeaderEpoch, fetchOffset }) => (
        { partition, currentLeaderEpoch, fetchOffset: `${fetchOffset}`, maxBytes: MAX_BYTES }
      )),
    })),
  };
  const kafkaTsRequest = {
    ...request,
    topics: TOPICS.map((topicName) => ({ topicName, partitions })),
  };
  const kafkatsClientRequest = {
    ...request,
    topics: TOPICS.map((topic) => ({
      topic,
      partitions: partitions.map(({ partition, currentLeaderEpoch, fetchOffset }) => (
        { partitionIndex: partition, currentLeaderEpoch, fetchOffset, partitionMaxBytes: MAX_BYTES }
      )),
    })),
  };
  const expected = Buffer.from(encodeFetchRequest(request, 11));
  // An encoder that accepts a size gets the final one, so that its buffer never has to grow.
  const size = expected.length;
  const createKafkajsRequest = kafkajs("protocol/requests/fetch/v11/request");
  const { Encoder } = kafkaTs("utils/encoder");
  const { FETCH_V11 } = kafkaTs("api/fetch/v11");
  const verify = createEncoderVerifier(expected);
  const setups = {
    "kafka-wire": verify(() => encodeFetchRequest(request, 11)),
    "@platformatic/kafka": verify(() =>
      platformaticApis.fetchV11.createRequest(500, 1, MAX_BYTES, 0, 0, -1, topics, [], "").buffer
    ),
    "kafkajs": verify(async () => (await createKafkajsRequest(kafkajsRequest).encode()).buffer),
    "kafka-ts": verify(() => FETCH_V11.request(new Encoder(size), kafkaTsRequest).value()),
    "@kafkats/client": verify(() => {
      const encoder = new kafkatsClient.Encoder(size);
      kafkatsClient.requests.encodeFetchRequest(encoder, 11, kafkatsClientRequest);
      return encoder.toBuffer();
    }),
  };
  return { name: "encode Fetch v11, 100 partitions", setups };
}

function decodeMetadata(size: ClusterSize, version: 6 | 12): CodecCase {
  const message = createMetadata(size);
  const verify = createVerifier(message, encodeMetadataResponse(message, version));
  const { parseResponse } = platformaticApis[`metadataV${version}`];
  const setups = {
    "kafka-wire": verify((bytes) => decodeMetadataResponse(bytes, version)),
    "@platformatic/kafka": verify((bytes) =>
      parseResponse(0, 3, version, platformatic.Reader.from(bytes))
    ),
    ...version === 6 &&
      { kafkajs: verify(kafkajs("protocol/requests/metadata/v6/response").decode) },
    "kafka-ts": verify(decodeWithKafkaTs("metadata", version)),
    "@kafkats/client": verify((bytes) =>
      kafkatsClient.responses.decodeMetadataResponse(new kafkatsClient.Decoder(bytes), version)
    ),
  };
  return { name: `decode Metadata v${version}, ${size}`, setups };
}

/** kafkajs and @kafkats/client lack this API. */
function decodeDescribeCluster(): CodecCase {
  const brokers = list(30, (i) => ({
    brokerId: 10 + i,
    host: `orders-kafka-${10 + i}.orders-kafka-brokers.streaming-prod.svc.cluster.local.`,
    port: 9092,
    rack: `eu-west-1${"abc"[i % 3]}`,
  }));
  const message = { clusterId: "x7Fq3mQzT0a2bC9dE1gH4w", controllerId: 10, brokers };
  const verify = createVerifier(message, encodeDescribeClusterResponse(message, 1));
  const { parseResponse } = platformaticApis.describeClusterV1;
  const setups = {
    "kafka-wire": verify((bytes) => decodeDescribeClusterResponse(bytes, 1)),
    "@platformatic/kafka": verify((bytes) =>
      parseResponse(0, 60, 1, platformatic.Reader.from(bytes))
    ),
    "kafka-ts": verify(decodeWithKafkaTs("describe-cluster", 1)),
  };
  return { name: "decode DescribeCluster v1, 30 long hosts", setups };
}

/** kafkajs lacks the versions that have documentation, and @kafkats/client the API. */
function decodeDescribeConfigs(): CodecCase {
  const configs = list(300, (i) => ({
    name: `log.cleaner.setting.${i}.ms`,
    value: `${1_000 * i}`,
    readOnly: false,
    configSource: 5,
    isSensitive: false,
    synonyms: [],
    configType: 5,
    documentation: `Setting ${i}. `.padEnd(50 + i * 37 % 500, "The time that the cleaner waits. "),
  }));
  const message = { results: [{ errorCode: 0, resourceType: 4, resourceName: "1", configs }] };
  const verify = createVerifier(message, encodeDescribeConfigsResponse(message, 4));
  const { parseResponse } = platformaticApis.describeConfigsV4;
  const setups = {
    "kafka-wire": verify((bytes) => decodeDescribeConfigsResponse(bytes, 4)),
    "@platformatic/kafka": verify((bytes) =>
      parseResponse(0, 32, 4, platformatic.Reader.from(bytes))
    ),
    "kafka-ts": verify(decodeWithKafkaTs("describe-configs", 4)),
  };
  return { name: "decode DescribeConfigs v4, 300 with documentation", setups };
}

function decodeFetch(): CodecCase {
  const partitions = PARTITIONS.map(({ partition, offset }) => ({
    partitionIndex: partition,
    errorCode: 0,
    highWatermark: offset,
    lastStableOffset: offset,
    logStartOffset: 0n,
    abortedTransactions: [],
    records: new Uint8Array(0),
  }));
  const message = { responses: TOPICS.map((topic) => ({ topic, partitions })) };
  const verify = createVerifier(message, encodeFetchResponse(message, 11));
  const { parseResponse } = platformaticApis.fetchV11;
  const setups = {
    "kafka-wire": verify((bytes) => decodeFetchResponse(bytes, 11)),
    "@platformatic/kafka": verify((bytes) =>
      parseResponse(0, 1, 11, platformatic.Reader.from(bytes))
    ),
    "kafkajs": verify(kafkajs("protocol/requests/fetch/v11/response").decode),
    "kafka-ts": verify(decodeWithKafkaTs("fetch", 11)),
    "@kafkats/client": verify((bytes) =>
      kafkatsClient.responses.decodeFetchResponse(new kafkatsClient.Decoder(bytes), 11)
    ),
  };
  return { name: "decode Fetch v11, 100 empty partitions", setups };
}

function createEncoderVerifier(expected: Buffer) {
  return (encode: () => Uint8Array | Promise<Uint8Array>) => async () => {
    assert.deepEqual(Buffer.from(await encode()), expected);
    return encode;
  };
}

type Decode = (bytes: Buffer) => unknown;

/** Verifies that a result has all values of the message, because the field names differ. */
function createVerifier(message: object, body: Uint8Array) {
  const bytes = Buffer.from(body);
  return (decode: Decode) => async () => {
    const found = countValues(await decode(bytes));
    for (const [value, count] of countValues(message)) {
      assert((found.get(value) ?? 0) >= count, `The decoded message lacks the value ${value}`);
    }
    return () => decode(bytes);
  };
}

function countValues(value: unknown, counts = new Map<string, number>()): Map<string, number> {
  if (typeof value !== "object") return counts.set(`${value}`, (counts.get(`${value}`) ?? 0) + 1);
  for (const child of Object.values(value ?? {})) countValues(child, counts);
  return counts;
}

function decodeWithKafkaTs(api: string, version: number): Decode {
  const { Decoder } = kafkaTs("utils/decoder");
  const name = `${api.toUpperCase().replaceAll("-", "_")}_V${version}`;
  const codec = kafkaTs(`api/${api}/v${version}`)[name];
  return (bytes) => codec.response(new Decoder(bytes));
}
