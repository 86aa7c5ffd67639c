// Writes captures of Metadata and DescribeConfigs, which need no broker.

import { writeFileSync } from "node:fs";
import {
  DescribeConfigs,
  DescribeConfigsServer,
  encodeRequestFrame,
  encodeResponseFrame,
  Metadata,
  MetadataServer,
} from "kafka-wire";
import { ConfigResourceType, ConfigSource } from "kafka-wire/messages";
import { concat } from "../support/bytes.ts";
import { conversation, pcapFile, timeAt } from "../support/capture_writer.ts";
import { type ClusterSize, createMetadata, getTopicName, list } from "./data.ts";

/** Returns the frames of a request and its response. */
type Exchange = (correlationId: number) => [request: Uint8Array, response: Uint8Array];

/** The exchanges that each connection repeats. */
export const GENERATED: Record<string, readonly Exchange[]> = {
  "print a capture of large messages": [metadata("medium"), configs(1), configs(10)],
  "print a capture of small messages": [...list(8, () => metadata("small")), configs(1)],
};
const CONNECTIONS = 8;
const PCAP_HEADER_BYTES = 24;

/** Writes a capture of about `size` bytes, and returns the number of its messages. */
export function writeCapture(path: string, exchanges: readonly Exchange[], size: number): number {
  const createConnection = (index: number, turns: number) => {
    const frames = list(turns * exchanges.length, (id) => exchanges[id % exchanges.length]!(id));
    return pcapFile(conversation({
      client: { address: "10.0.0.1", port: 40_000 + index },
      start: timeAt(index * 10e6),
      requests: frames.map(([request]) => request),
      responses: frames.map(([, response]) => response),
    }));
  };
  const turns = Math.ceil(size / CONNECTIONS / (createConnection(0, 10).length / 10));
  const files = list(CONNECTIONS, (index) => createConnection(index, turns));
  writeFileSync(path, concat(...files.map((it, i) => it.subarray(i > 0 ? PCAP_HEADER_BYTES : 0))));
  return 2 * CONNECTIONS * turns * exchanges.length;
}

/** Version 9 is the newest that tshark 4.0 decodes. */
function metadata(size: ClusterSize): Exchange {
  const response = createMetadata(size);
  return (correlationId) => [
    encodeRequestFrame(Metadata, { correlationId, clientId: "bench" }, { topics: null }, 9),
    encodeResponseFrame(MetadataServer, { correlationId }, response, 9),
  ];
}

/** Describes 60 configs of each topic. Version 2 is the newest that tshark 4.0 decodes. */
function configs(topics: number): Exchange {
  const resources = list(topics, (index) => ({
    resourceType: ConfigResourceType.TOPIC,
    resourceName: getTopicName(index),
    configurationKeys: null,
  }));
  const source = ConfigSource.DEFAULT_CONFIG;
  const entries = list(60, (index) => {
    const [name, value] = [`segment.setting.${index}.ms`, `${index * 86_400}`];
    const synonyms = index % 2 ? [{ name: `log.${name}`, value, source }] : [];
    return { name, value, readOnly: false, configSource: source, isSensitive: false, synonyms };
  });
  const results = resources.map((it) => ({ ...it, errorCode: 0, configs: entries }));
  const request = { resources, includeSynonyms: true };
  return (correlationId) => [
    encodeRequestFrame(DescribeConfigs, { correlationId, clientId: "bench" }, request, 2),
    encodeResponseFrame(DescribeConfigsServer, { correlationId }, { results }, 2),
  ];
}
