// Runs a scenario on both sides, removes IDs and times from the responses, and compares them.

import { inspect } from "node:util";
import { readBatches, readRecords } from "../../../codec/protocol/records/mod.ts";
import { ZERO_UUID } from "../../../codec/protocol/wire/mod.ts";
import { toHex } from "../../support/hex.ts";
import { FIRST_TIMESTAMP } from "./helpers/topic.ts";
import { type Exchange, findErrors, type Scenarios, Side, type Target } from "./side.ts";

export interface Difference {
  /** The API and the path in its response, without indexes, such as `Metadata.topics.name`. */
  readonly field: string;
  readonly kafka: unknown;
  readonly fake: unknown;
  readonly request: string;
}

/** The lists that Kafka builds from hash tables, and the field that identifies their entries. */
const UNORDERED: Readonly<Record<string, string>> = {
  "AddPartitionsToTxn.resultsByTopicV3AndBelow": "name",
  "AddPartitionsToTxn.resultsByTopicV3AndBelow.resultsByPartition": "partitionIndex",
  "AddPartitionsToTxn.resultsByTransaction.topicResults": "name",
  "AddPartitionsToTxn.resultsByTransaction.topicResults.resultsByPartition": "partitionIndex",
  "ApiVersions.apiKeys": "apiKey",
  "ApiVersions.finalizedFeatures": "name",
  "ApiVersions.supportedFeatures": "name",
  "ConsumerGroupDescribe.groups.members": "memberId",
  "CreateTopics.topics.configs": "name",
  "DeleteRecords.topics.partitions": "partitionIndex",
  "DeleteAcls.filterResults.matchingAcls": "resourceName",
  "DescribeAcls.resources": "resourceName",
  "DescribeConfigs.results.configs": "name",
  "DescribeGroups.groups.members": "memberId",
  "DescribeLogDirs.results.topics.partitions": "partitionIndex",
  "JoinGroup.members": "memberId",
  "ListGroups.groups": "groupId",
  "ListTransactions.transactionStates": "transactionalId",
  "ListPartitionReassignments.topics": "name",
  "Metadata.topics": "name",
  "Metadata.topics.partitions": "partitionIndex",
  "Produce.responses.partitionResponses": "index",
  "ShareAcknowledge.responses": "topicId",
  "ShareAcknowledge.responses.partitions": "partitionIndex",
  "ShareFetch.responses": "topicId",
  "ShareFetch.responses.partitions": "partitionIndex",
  "ShareGroupDescribe.groups.members": "memberId",
};

/** The fields that depend on the machine or on the time. */
const VARYING_FIELDS = /\.(logDir|totalBytes|usableBytes|transactionStartTimeMs)$/;
const MEMBER_UUID = /[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}/g;
/** The ID of a classic member that has joined a KIP-848 group. */
const BASE64_UUID = /^[\w-]{22}$/;

/** Runs a scenario against one side. */
export async function record(
  scenario: Scenarios[string],
  target: Target,
  prefix: string,
): Promise<Side> {
  const side = new Side(target, prefix);
  await scenario(side).finally(() => side.close());
  return side;
}

/** Returns the responses whose errors are not those that the scenario declared. */
export function findUnexpectedErrors({ exchanges }: Side): object[] {
  return exchanges.flatMap((exchange, index) => {
    const { expectedErrors: expected, response } = exchange;
    const found = findErrors(response);
    if (found.join() === expected.join()) return [];
    return { request: formatRequest(exchange, index), expected, found };
  });
}

/** Returns every field in which the responses of the two sides differ. */
export function findDifferences(kafka: Side, fake: Side): Difference[] {
  const [kafkaResponses, fakeResponses] = [normalize(kafka), normalize(fake)];
  const longer = kafka.exchanges.length < fake.exchanges.length ? fake : kafka;
  return longer.exchanges.flatMap((exchange, index) =>
    compare(exchange.api, kafkaResponses[index], fakeResponses[index])
      .map((difference) => ({ ...difference, request: formatRequest(exchange, index) }))
  );
}

function compare(field: string, kafka: unknown, fake: unknown): Omit<Difference, "request">[] {
  if (kafka instanceof Map && fake instanceof Map) {
    return [...new Set([...kafka.keys(), ...fake.keys()])]
      .flatMap((key) => compare(field, kafka.get(key), fake.get(key)));
  }
  if (!isObject(kafka) || !isObject(fake)) return kafka === fake ? [] : [{ field, kafka, fake }];
  return Object.keys({ ...kafka, ...fake })
    .flatMap((key) => compare(`${field}.${key}`, kafka[key], fake[key]));
}

/**
 * Returns the responses with each generated ID replaced by its order of appearance, and each list
 * by a map from the position or the identity of its entries.
 */
function normalize({ exchanges, prefix, target }: Side): unknown[] {
  const aliases = new Map<string, string>();
  function alias(kind: string, id: unknown): string {
    const key = `${kind} ${id}`;
    if (!aliases.has(key)) aliases.set(key, `<${kind} ${aliases.size}>`);
    return aliases.get(key)!;
  }

  function visit(field: string, value: unknown): unknown {
    if (field.endsWith(".topicId") && value !== ZERO_UUID) return alias("topic", value);
    if (field.endsWith(".producerId") && value !== -1n) return alias("producer", value);
    if (field === "Fetch.sessionId" && value !== 0) return alias("session", value);
    if (field.endsWith(".throttleTimeMs") && value !== 0) return "<throttled>";
    if (VARYING_FIELDS.test(field) && value !== -1n && value !== 0n) return "<varies>";
    if (field.endsWith(".port") && value === target.saslPort) return "<SASL port>";
    if (field.endsWith(".lastTimestamp") && value as bigint > FIRST_TIMESTAMP) {
      return "<marker time>";
    }
    if (field.endsWith(".port") && target.ports.includes(value as number)) {
      return `<port of broker ${target.ports.indexOf(value as number) + 1}>`;
    }
    if (field.endsWith(".logAppendTimeMs") && isRecent(value as bigint)) return "<now>";
    if (field.endsWith(".batchIndexErrorMessage")) return `${value}`.replace(/\[.*\]$/, "<range>");
    if (field.endsWith(".memberId") && BASE64_UUID.test(`${value}`)) return alias("member", value);
    if (typeof value === "string") return value.replace(MEMBER_UUID, (id) => alias("member", id));
    if (value instanceof Uint8Array) {
      if (field.endsWith("Fetch.responses.partitions.records")) {
        return visit(field, decodeBatches(value));
      }
      return field === "SaslAuthenticate.authBytes" ? maskScramMessage(value) : toHex(value);
    }
    if (!isObject(value)) return value;
    if (!Array.isArray(value)) {
      const entries = Object.entries(value);
      return Object.fromEntries(entries.map(([key, it]) => [key, visit(`${field}.${key}`, it)]));
    }
    const items = value
      .filter((item) => !isFromOtherScenario(field, item))
      .map((item) => visit(field, item));
    return field in UNORDERED ? indexBy(UNORDERED[field]!, items) : new Map(items.entries());
  }

  function isFromOtherScenario(field: string, item: Record<string, unknown>): boolean {
    if (field === "ListTransactions.transactionStates") {
      return !`${item["transactionalId"]}`.startsWith(prefix);
    }
    if (field === "ListGroups.groups") return !`${item["groupId"]}`.startsWith(prefix);
    return field === "Metadata.topics" && !item["errorCode"] &&
      !`${item["name"]}`.startsWith(prefix);
  }

  return exchanges.map(({ api, response }) => visit(api, response));
}

/** Leaves out the checksums, which cover the producer ID, and the timestamps of markers. */
function decodeBatches(bytes: Uint8Array): object {
  const batches = [...readBatches(bytes)].map((batch) => {
    const { bytes: _bytes, block, crc: _crc, ...header } = batch;
    if (batch.codec !== "none") return { ...header, block };
    const records = readRecords(batch);
    if (!batch.isControl) return { ...header, records };
    const markers = records.map((marker) => ({ ...marker, timestamp: null }));
    return { ...header, baseTimestamp: null, maxTimestamp: null, markers };
  });
  return { length: bytes.length, batches };
}

function isRecent(timestamp: bigint): boolean {
  return Math.abs(Number(timestamp) - Date.now()) < 600_000;
}

/** Removes the nonce, the salt and the signature. */
function maskScramMessage(bytes: Uint8Array): string {
  return new TextDecoder().decode(bytes).replace(/(^|,)([rsv])=[^,]+/g, "$1$2=");
}

/** A repeated entry gets a key of its own. */
function indexBy(idField: string, items: readonly unknown[]): Map<string, unknown> {
  const indexed = new Map<string, unknown>();
  for (const item of items as Record<string, unknown>[]) {
    let key = `${item[idField]}`;
    while (indexed.has(key)) key += " again";
    indexed.set(key, item);
  }
  return indexed;
}

function formatRequest({ api, version, request }: Exchange, index: number): string {
  const options = { depth: 6, breakLength: Infinity, compact: true, maxArrayLength: 4 };
  return `#${index} ${api} v${version} ${inspect(request, { ...options, maxStringLength: 40 })}`;
}

function isObject(value: unknown): value is Record<string, unknown> {
  return typeof value === "object" && value !== null;
}
