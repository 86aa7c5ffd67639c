// Encodes requests and decodes responses.

import assert from "node:assert/strict";
import { Buffer } from "node:buffer";
import { ApiKey } from "kafka-wire";
import {
  decodeDescribeConfigsResponse,
  encodeDescribeConfigsResponse,
} from "kafka-wire/messages/describe-configs";
import {
  decodeFetchResponse,
  encodeFetchRequest,
  encodeFetchResponse,
} from "kafka-wire/messages/fetch";
import {
  decodeMetadataResponse,
  encodeMetadataRequest,
  encodeMetadataResponse,
} from "kafka-wire/messages/metadata";
import { encodeOffsetCommitRequest } from "kafka-wire/messages/offset-commit";
import { CLUSTERS, type ClusterSize, createMetadata, getTopicName, list } from "./data.ts";
import type { Peer } from "./measure.ts";
import { kafkajs, kafkaTs, platformatic } from "./peers/mod.ts";
import type { Case, Setup, Suite } from "./suite.ts";

const TOPICS = list(10, getTopicName);
const PARTITIONS = list(10, (partition) => ({ partition, offset: BigInt(5e9 + partition) }));
const MAX_BYTES = 1 << 20;

export const messages: Suite = {
  title: "Messages",
  description: `CPU time per message body. The versions are the newest that kafkajs implements, and
    Metadata v12 represents the flexible versions. The small cluster has ${
    describeCluster("small")
  },
    and the medium one has ${describeCluster("medium")}. Each encoder receives its own form of the
    request and returns one buffer. The decoders of @platformatic/kafka and kafka-ts also look for
    error codes, which is a separate step in kafka-wire and kafkajs.`,
  cases: [
    encodeMetadata(),
    encodeFetch(),
    encodeOffsetCommit(),
    decodeMetadata("small", 6),
    decodeMetadata("medium", 6),
    decodeMetadata("small", 12),
    decodeMetadata("medium", 12),
    decodeFetch(),
    decodeDescribeConfigs(),
  ],
};

function describeCluster(size: ClusterSize): string {
  const { brokers, topics, partitions } = CLUSTERS[size];
  return `${brokers} brokers and ${(topics * partitions).toLocaleString("en")} partitions`;
}

function encodeMetadata(): Case {
  const request = { topics: TOPICS.map((name) => ({ name })), allowAutoTopicCreation: false };
  return createEncodeCase(
    "encode Metadata v6, 10 topics",
    () => encodeMetadataRequest(request, 6),
    {
      "@platformatic/kafka": () => platformatic.metadataV6.createRequest(TOPICS, false).buffer,
      "kafkajs": encodeWithKafkajs("metadata/v6", { ...request, topics: TOPICS }),
      "kafka-ts": encodeWithKafkaTs("metadata", 6, {
        topics: request.topics,
        allowTopicAutoCreation: false,
      }),
    },
  );
}

function encodeFetch(): Case {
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
  return createEncodeCase(
    "encode Fetch v11, 100 partitions",
    () => encodeFetchRequest(request, 11),
    {
      "@platformatic/kafka": () =>
        platformatic.fetchV11.createRequest(500, 1, MAX_BYTES, 0, 0, -1, topics, [], "").buffer,
      "kafkajs": encodeWithKafkajs("fetch/v11", {
        ...request,
        replicaId: -1,
        maxWaitTime: request.maxWaitMs,
        topics: TOPICS.map((topic) => ({
          topic,
          partitions: partitions.map(({ partition, currentLeaderEpoch, fetchOffset }) => (
            { partition, currentLeaderEpoch, fetchOffset: `${fetchOffset}`, maxBytes: MAX_BYTES }
          )),
        })),
      }),
      "kafka-ts": encodeWithKafkaTs("fetch", 11, {
        ...request,
        topics: TOPICS.map((topicName) => ({ topicName, partitions })),
      }),
    },
  );
}

function encodeOffsetCommit(): Case {
  const [groupId, memberId] = ["billing", "consumer-billing-1-6f1c2a9e"];
  const partitions = PARTITIONS.map(({ partition, offset }) => ({
    partitionIndex: partition,
    committedOffset: offset,
    committedLeaderEpoch: -1,
    committedMetadata: null,
  }));
  const topics = TOPICS.map((name) => ({ name, partitions }));
  const request = { groupId, generationIdOrMemberEpoch: 3, memberId, topics };
  const encode = () => encodeOffsetCommitRequest(request, 5);
  return createEncodeCase("encode OffsetCommit v5, 100 partitions", encode, {
    "@platformatic/kafka": () =>
      platformatic.offsetCommitV5.createRequest(groupId, 3, memberId, null, topics).buffer,
    "kafkajs": encodeWithKafkajs("offsetCommit/v5", {
      groupId,
      groupGenerationId: 3,
      memberId,
      topics: TOPICS.map((topic) => ({
        topic,
        partitions: PARTITIONS.map(({ partition, offset }) => ({ partition, offset: `${offset}` })),
      })),
    }),
    "kafka-ts": encodeWithKafkaTs("offset-commit", 5, request),
  });
}

function decodeMetadata(size: ClusterSize, version: 6 | 12): Case {
  const { parseResponse } = platformatic[`metadataV${version}`];
  const message = createMetadata(size);
  const encode = () => encodeMetadataResponse(message, version);
  const decode = (bytes: Uint8Array) => decodeMetadataResponse(bytes, version);
  return createDecodeCase(`decode Metadata v${version}, ${size}`, message, encode, decode, {
    "@platformatic/kafka": decodeWithPlatformatic(parseResponse, ApiKey.Metadata, version),
    "kafkajs": version === 6
      ? decodeWithKafkajs("metadata/v6")
      : "implements Metadata only up to v6",
    "kafka-ts": decodeWithKafkaTs("metadata", version),
  });
}

function decodeFetch(): Case {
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
  const encode = () => encodeFetchResponse(message, 11);
  const decode = (bytes: Uint8Array) => decodeFetchResponse(bytes, 11);
  const { parseResponse } = platformatic.fetchV11;
  return createDecodeCase("decode Fetch v11, 100 empty partitions", message, encode, decode, {
    "@platformatic/kafka": decodeWithPlatformatic(parseResponse, ApiKey.Fetch, 11),
    "kafkajs": decodeWithKafkajs("fetch/v11"),
    "kafka-ts": decodeWithKafkaTs("fetch", 11),
  });
}

function decodeDescribeConfigs(): Case {
  const configs = list(60, (i) => ({
    name: `remote.log.setting.${i}.bytes`,
    value: `${i * 1_048_583}`,
    readOnly: false,
    configSource: 5,
    isSensitive: false,
    synonyms: [],
  }));
  const results = TOPICS.map((resourceName) => (
    { errorCode: 0, errorMessage: null, resourceType: 2, resourceName, configs }
  ));
  const message = { throttleTimeMs: 0, results };
  const encode = () => encodeDescribeConfigsResponse(message, 2);
  const decode = (bytes: Uint8Array) => decodeDescribeConfigsResponse(bytes, 2);
  const { parseResponse } = platformatic.describeConfigsV2;
  return createDecodeCase("decode DescribeConfigs v2, 600 configs", message, encode, decode, {
    "@platformatic/kafka": decodeWithPlatformatic(parseResponse, ApiKey.DescribeConfigs, 2),
    "kafkajs": decodeWithKafkajs("describeConfigs/v2"),
    "kafka-ts": decodeWithKafkaTs("describe-configs", 2),
  });
}

type Encode = () => Uint8Array | Promise<Uint8Array>;
type Decode = (bytes: Buffer) => unknown;

/** Verifies that kafka-wire and each peer produce the same bytes. */
function createEncodeCase(name: string, own: Encode, peers: Record<Peer, Encode>): Case {
  const verify = (run: Encode, other: Encode): Setup => async () => {
    assert.deepEqual(Buffer.from(await run()), Buffer.from(await other()));
    return { run };
  };
  return {
    name,
    own: { "": verify(own, peers.kafkajs) },
    peers: mapPeers(peers, (run) => verify(run, own)),
  };
}

/** Verifies that each result has all values of the message, because the field names differ. */
function createDecodeCase(
  name: string,
  message: object,
  encode: Encode,
  own: Decode,
  peers: Record<Peer, Decode | string>,
): Case {
  const verify = (decode: Decode): Setup => async () => {
    const bytes = Buffer.from(await encode());
    const found = countValues(await decode(bytes));
    for (const [value, count] of countValues(message)) {
      assert((found.get(value) ?? 0) >= count, `The decoded message lacks the value ${value}`);
    }
    return { run: () => decode(bytes) };
  };
  return {
    name,
    own: { "": verify(own) },
    peers: mapPeers(peers, (decode) => typeof decode === "string" ? decode : verify(decode)),
  };
}

function countValues(value: unknown, counts = new Map<string, number>()): Map<string, number> {
  if (typeof value !== "object") return counts.set(`${value}`, (counts.get(`${value}`) ?? 0) + 1);
  for (const child of Object.values(value ?? {})) countValues(child, counts);
  return counts;
}

function mapPeers<T, U>(peers: Record<Peer, T>, map: (value: T) => U): Record<Peer, U> {
  const entries = Object.entries(peers).map(([peer, value]) => [peer, map(value)]);
  return Object.fromEntries(entries);
}

function encodeWithKafkajs(path: string, request: object): Encode {
  const createRequest = kafkajs(`protocol/requests/${path}/request`);
  return async () => (await createRequest(request).encode()).buffer;
}

function decodeWithKafkajs(path: string): Decode {
  return kafkajs(`protocol/requests/${path}/response`).decode;
}

function encodeWithKafkaTs(api: string, version: number, request: object): Encode {
  const { Encoder } = kafkaTs("utils/encoder");
  const codec = findKafkaTsApi(api, version);
  return () => codec.request(new Encoder(), request).value();
}

function decodeWithKafkaTs(api: string, version: number): Decode {
  const { Decoder } = kafkaTs("utils/decoder");
  const codec = findKafkaTsApi(api, version);
  return (bytes) => codec.response(new Decoder(bytes));
}

function findKafkaTsApi(api: string, version: number): ReturnType<typeof kafkaTs> {
  return kafkaTs(`api/${api}/v${version}`)[`${api.toUpperCase().replace("-", "_")}_V${version}`];
}

function decodeWithPlatformatic(
  parse: (id: number, apiKey: number, version: number, reader: platformatic.Reader) => unknown,
  apiKey: number,
  version: number,
): Decode {
  return (bytes) => parse(0, apiKey, version, platformatic.Reader.from(bytes));
}
