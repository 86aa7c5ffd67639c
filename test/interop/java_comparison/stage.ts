// What the interpreter does and reads at the broker. It uses single requests, and neither side's
// producer or consumer, so that a bug in one of those cannot hide itself.

import assert from "node:assert/strict";
import { Buffer } from "node:buffer";
import {
  AclOperation,
  AclPatternType,
  AclPermissionType,
  AclResourceType,
  CreateAcls,
  DeleteRecords,
  DescribeAcls,
  Fetch,
  LeaveGroup,
  ListOffsets,
  ListTransactions,
  OffsetFetch,
  OffsetSpec,
  Produce,
} from "../../../codec/protocol/catalog/mod.ts";
import { readControlType } from "../../../codec/protocol/records/control_record.ts";
import {
  type Batch,
  encodeBatch,
  openBatch,
  readBatches,
} from "../../../codec/protocol/records/mod.ts";
import {
  type Admin,
  type Api,
  type BrokerClient,
  connectAdmin,
  connectBroker,
  throwOnError,
  type TopicPartition,
} from "../../../mod.ts";
import { range } from "../../support/lists.ts";
import { eventually } from "../../support/eventually.ts";
import { formatContents } from "./format.ts";
import { START_TIME } from "./steps.ts";

/** Kafka's defaults would make each rebalance, and each timeout, take many seconds. */
export const BROKER_PROPERTIES: string = [
  "auto.create.topics.enable=true",
  "group.consumer.min.heartbeat.interval.ms=200",
  "group.consumer.heartbeat.interval.ms=200",
  "group.consumer.assignment.interval.ms=0",
  "group.share.min.heartbeat.interval.ms=200",
  "group.share.heartbeat.interval.ms=200",
  "group.share.assignment.interval.ms=0",
  "group.share.min.record.lock.duration.ms=1000",
  "transaction.abort.timed.out.transaction.cleanup.interval.ms=1000",
].join("\n");

export interface Ports {
  readonly plaintext: number;
  readonly sasl: number;
}

export class Stage {
  readonly ports: Ports;
  readonly admin: Admin;
  readonly #client: BrokerClient;

  static async connect(ports: Ports): Promise<Stage> {
    const admin = await connectAdmin({ bootstrapServers: `127.0.0.1:${ports.plaintext}` });
    const client = await connectBroker({ host: "127.0.0.1", port: ports.plaintext });
    return new Stage(ports, admin, client);
  }

  private constructor(ports: Ports, admin: Admin, client: BrokerClient) {
    this.ports = ports;
    this.admin = admin;
    this.#client = client;
  }

  async close(): Promise<void> {
    await Promise.all([this.admin.close(), this.#client.close()]);
  }

  async createTopic(topic: string, partitions: number, configs = {}): Promise<void> {
    // Retention would delete the records with old timestamps.
    const topics = [{ name: topic, partitions, configs: { "retention.ms": "-1", ...configs } }];
    await this.admin.createTopics(topics);
    for (const partition of range(partitions)) await this.findEnd({ topic, partition });
  }

  async addPartition(topic: string): Promise<void> {
    const partition = await this.countPartitions(topic);
    await this.admin.createPartitions([{ name: topic, partitions: partition + 1 }]);
    await this.findEnd({ topic, partition });
  }

  async countPartitions(topic: string): Promise<number> {
    return (await this.admin.describeTopics([topic]))[0]!.partitions.length;
  }

  /** Returns the end of what a consumer can read. It waits until the broker serves the partition. */
  async findEnd({ topic, partition }: TopicPartition, isReadCommitted = false): Promise<number> {
    const partitions = [{ partitionIndex: partition, timestamp: OffsetSpec.LATEST }];
    const request = {
      replicaId: -1,
      isolationLevel: Number(isReadCommitted),
      topics: [{ name: topic, partitions }],
    };
    const { topics } = await eventually(() => this.#call(ListOffsets, request, 7));
    return Number(topics[0]!.partitions[0]!.offset);
  }

  async write({ topic, partition }: TopicPartition, count: number): Promise<void> {
    if (count === 0) return;
    const start = await this.findEnd({ topic, partition });
    const records = await encodeBatch({
      records: range(start, start + count).map((offset) => ({
        timestamp: BigInt(START_TIME + 1_000 * offset),
        value: new TextEncoder().encode(`v${offset}`),
      })),
    });
    const topicData = [{ name: topic, partitionData: [{ index: partition, records }] }];
    await this.#call(Produce, { acks: -1, timeoutMs: 30_000, topicData }, 12);
  }

  async deleteRecords({ topic, partition }: TopicPartition, before: number): Promise<void> {
    const partitions = [{ partitionIndex: partition, offset: BigInt(before) }];
    await this.#call(DeleteRecords, { topics: [{ name: topic, partitions }], timeoutMs: 30_000 });
  }

  async configureGroup(group: string, configs: { readonly [name: string]: string }): Promise<void> {
    await this.admin.alterConfigs({ group }, configs);
    await eventually(async () => {
      const applied = await this.admin.describeConfigs({ group });
      for (const name in configs) assert.equal(applied[name]?.value, configs[name]);
    });
  }

  async deny(resource: "TOPIC" | "GROUP", resourceName: string): Promise<void> {
    const resourceType = AclResourceType[resource];
    const rule = { operation: AclOperation.ALL, permissionType: AclPermissionType.DENY };
    const creation = { ...rule, resourceType, resourceName, principal: "User:alice", host: "*" };
    await this.#call(CreateAcls, { creations: [creation] });
    const filter = {
      ...rule,
      resourceTypeFilter: resourceType,
      resourceNameFilter: resourceName,
      patternTypeFilter: AclPatternType.LITERAL,
      principalFilter: null,
      hostFilter: null,
    };
    await eventually(async () => assert((await this.#call(DescribeAcls, filter)).resources[0]));
  }

  async removeMember(groupId: string, clientId: string): Promise<void> {
    const { members } = await this.admin.describeGroup(groupId);
    const { memberId } = members.find((it) => it.clientId === clientId)!;
    await this.#call(LeaveGroup, { groupId, members: [{ memberId }] });
  }

  /** Waits for the markers of ended transactions, which the coordinator writes after its response. */
  async awaitMarkers(prefix: string): Promise<void> {
    const stateFilters = ["PrepareCommit", "PrepareAbort", "PrepareEpochFence"];
    await eventually(async () => {
      const { transactionStates } = await this.#call(ListTransactions, { stateFilters });
      assert(!transactionStates.some(({ transactionalId }) => transactionalId.startsWith(prefix)));
    });
  }

  async formatGroupOffsets(groupId: string, withEpochs = false): Promise<string> {
    const { topics } = await eventually(() =>
      this.#call(OffsetFetch, { groupId, topics: null }, 7)
    );
    const offsets = topics.flatMap(({ name, partitions }) =>
      partitions.map(({ partitionIndex, committedOffset, committedLeaderEpoch, metadata }) =>
        `${name}-${partitionIndex} at ${committedOffset}${metadata ? ` (${metadata})` : ""}` +
        (withEpochs ? ` in epoch ${committedLeaderEpoch}` : "")
      )
    );
    return offsets.sort().join(", ") || "none";
  }

  async formatLog(partition: TopicPartition): Promise<string> {
    const entries: string[] = [];
    const toText = (bytes: Uint8Array | null) => bytes && Buffer.from(bytes).toString();
    for (const batch of await this.#fetchAll(partition)) {
      const flags = [
        batch.codec !== "none" && batch.codec,
        batch.producerId < 0n && "not idempotent",
        batch.isTransactional && "transactional",
      ].filter(Boolean);
      for (const record of await openBatch(batch)) {
        const contents = batch.isControl
          ? ["ABORT", "COMMIT"][readControlType(record)]
          : formatContents({
            key: toText(record.key),
            value: toText(record.value),
            timestamp: Number(record.timestamp),
            headers: record.headers.map(({ key, value }) => [key, toText(value)]),
          }) + flags.map((flag) => ` ${flag}`).join("");
        entries.push(`${record.offset} ${contents}`);
      }
    }
    return entries.join(", ") || "empty";
  }

  async #fetchAll({ topic, partition }: TopicPartition): Promise<Batch[]> {
    const end = await this.findEnd({ topic, partition });
    const batches: Batch[] = [];
    // A response has the batches of only one segment.
    for (let fetchOffset = 0n; fetchOffset < end; fetchOffset = batches.at(-1)!.lastOffset + 1n) {
      const partitions = [{ partition, fetchOffset, partitionMaxBytes: 50_000_000 }];
      const request = { maxWaitMs: 0, minBytes: 0, topics: [{ topic, partitions }] };
      const { responses } = await this.#call(Fetch, request, 12);
      batches.push(...readBatches(responses[0]!.partitions[0]!.records));
    }
    return batches;
  }

  async #call<Req, Res extends object>(api: Api<Req, Res>, request: Req, version?: number) {
    return throwOnError(await this.#client.call(api, request, version ? { version } : {}));
  }
}
