// Builds metadata logs and captures of clusters with pods.

import { registry } from "../../../codec/protocol/catalog/mod.ts";
import {
  encodeMetadataRecord,
  encodePlainBatch,
  readSegment,
} from "../../../codec/protocol/records/mod.ts";
import { concat } from "../../support/bytes.ts";
import { conversation, pcapFile, timeAt } from "../../support/capture_writer.ts";
import { readRepoFile } from "../../support/read_file.ts";
import { request, response } from "./frames.ts";

/** The type, version and fields of a metadata record. */
export type LogRecord = readonly [type: number, version: number, data: object];

const ZERO = "AAAAAAAAAAAAAAAAAAAAAA";

/** Returns a log segment with one batch. */
export function metadataLog(...records: readonly LogRecord[]): Uint8Array {
  return encodePlainBatch({
    records: records.map(([type, version, data]) => ({
      timestamp: 1_700_000_000_000n,
      value: encodeMetadataRecord(registry.record(type)!, data as never, version),
    })),
  });
}

/** Returns a RegisterBrokerRecord. */
export function registerBroker(
  brokerId: number,
  pod: string | null,
  rack: string | null = null,
  fenced = false,
): LogRecord {
  const fields = { brokerId, pod, rack, fenced, brokerEpoch: BigInt(brokerId) };
  return [0, 1, { ...fields, incarnationId: ZERO, endPoints: [], features: [] }];
}

/** Returns a topic ID that repeats one letter. */
export function topicId(letter: string): string {
  return `${letter.repeat(21)}A`;
}

/** Returns a TopicRecord. */
export function topic(letter: string, name: string): LogRecord {
  return [2, 0, { name, topicId: topicId(letter) }];
}

/** Returns a PartitionRecord whose first replica is the leader. */
export function partition(letter: string, partitionId: number, ...replicas: number[]): LogRecord {
  const [leader] = replicas;
  const fields = { partitionId, topicId: topicId(letter), replicas, isr: replicas, leader };
  return [3, 0, {
    ...fields,
    removingReplicas: [],
    addingReplicas: [],
    leaderEpoch: 0,
    partitionEpoch: 0,
  }];
}

/** Returns a PartitionChangeRecord. */
export function partitionChange(letter: string, partitionId: number, fields: object): LogRecord {
  return [5, 0, { partitionId, topicId: topicId(letter), ...fields }];
}

/** Returns a recorded metadata log with pods added, since Kafka 4.4 does not write them. */
export async function readLogWithPods(
  name: string,
  pods: Readonly<Record<number, string>>,
): Promise<Uint8Array> {
  const log = await readRepoFile(`test/fixtures/captures/logs/${name}`);
  const records: LogRecord[] = [];
  const options = { registry, topic: "__cluster_metadata" };
  for await (const event of readSegment(new Blob([log]), options)) {
    if (event.kind !== "record" || !event.metadata || !("data" in event.metadata)) continue;
    const { type, version, data } = event.metadata;
    const { brokerId } = data as { brokerId: number };
    records.push([type, version, type === 0 ? { ...data, pod: pods[brokerId] ?? null } : data]);
  }
  return metadataLog(...records);
}

/** A Metadata or DescribeCluster response. */
export interface BrokerResponse {
  /** The last octet of the broker's IP address. */
  readonly server: number;
  readonly apiKey: 3 | 60;
  readonly version: number;
  readonly message: object;
}

/** Returns a pcap file with one connection for each response. */
export function captureResponses(...responses: readonly BrokerResponse[]): Uint8Array {
  const packets = responses.flatMap(({ server, apiKey, version, message }, i) =>
    conversation({
      client: { address: "10.0.0.1", port: 40_000 + i },
      server: { address: `10.0.1.${server}`, port: 9092 },
      start: timeAt(i * 1_000_000),
      requests: [request(apiKey, version, i, apiKey === 3 ? { topics: null } : {})],
      responses: [response(apiKey, version, i, message)],
    })
  );
  return pcapFile(packets);
}

/** Returns a pcap file with all responses on one connection. */
export function captureOnOneConnection(...responses: readonly BrokerResponse[]): Uint8Array {
  return pcapFile(conversation({
    requests: responses.map(({ apiKey, version }, i) =>
      request(apiKey, version, i, apiKey === 3 ? { topics: [] } : {})
    ),
    responses: responses.map(({ apiKey, version, message }, i) =>
      response(apiKey, version, i, message)
    ),
  }));
}

/** Returns the responses as a raw byte stream, without their requests. */
export function responseStream(...responses: readonly BrokerResponse[]): Uint8Array {
  return concat(
    ...responses.map(({ apiKey, version, message }, i) => response(apiKey, version, i, message)),
  );
}

/** Returns a broker for a Metadata response. */
export function node(nodeId: number, pod: string | null, rack: string | null = null): object {
  return { nodeId, host: `b${nodeId}`, port: 9092, rack, pod };
}

/** Returns a topic for a Metadata response. The first replica of each partition is its leader. */
export function metadataTopic(name: string, ...replicas: readonly number[][]): object {
  return {
    name,
    topicId: topicId("t"),
    partitions: replicas.map((replicaNodes, partitionIndex) => ({
      partitionIndex,
      leaderId: replicaNodes[0],
      replicaNodes,
      isrNodes: replicaNodes,
    })),
  };
}
