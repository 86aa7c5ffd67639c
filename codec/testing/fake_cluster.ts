import { formatAddress } from "../client/machine/address.ts";
import {
  aBoolean,
  anArrayOf,
  anInteger,
  anObject,
  aString,
  type Check,
  type Checks,
  either,
  required,
  validateOptions,
} from "../protocol/options/validate.ts";
import type { OpenBatchOptions } from "../protocol/records/options.ts";
import { BROKER_POD } from "./configs/definitions.ts";
import { ClusterState } from "./metadata/cluster_state.ts";
import { encodePartitionChange } from "./controller/records.ts";
import {
  BROKER_CHECKS,
  FakeBroker,
  type FakeBrokerOptions,
  populateCluster,
} from "./fake_broker.ts";
import {
  CONTROLLER_CHECKS,
  FakeController,
  type FakeControllerOptions,
  toCanaryConfigs,
} from "./fake_controller.ts";
import type { Fault } from "./faults/faults.ts";
import { toPartitionKey } from "./groups/assignors.ts";
import type { FakeDelivery } from "./groups/share_partition.ts";
import { type StableGroupOptions, waitForStableGroup } from "./groups/wait_for_stable_group.ts";
import { applyRetention, compactLog } from "./log/log_cleaner.ts";
import {
  type FakeNodeOptions,
  omitUndefined,
  pickOptions,
  validateNodeId,
} from "./node_options.ts";
import {
  appendRecords,
  type FakeRecord,
  type FakeRecordInit,
  readTopic,
} from "./log/topic_records.ts";
import { expandIsr, shrinkIsr } from "./metadata/replicas.ts";
import type { FakePartition, FakeTopic, FakeTopicInit } from "./metadata/topic.ts";
import type { FakeQuota } from "./session/quotas.ts";

/**
 * The options of a {@linkcode FakeCluster}. `sasl`, `versions`, `transactionVersion` and
 * `throttleTimeMs` are defaults for all nodes.
 */
export interface FakeClusterOptions
  extends
    Pick<FakeNodeOptions, "sasl" | "versions" | "transactionVersion" | "throttleTimeMs">,
    Pick<FakeBrokerOptions, "clusterId" | "nodes" | "defaultConfigs" | "maxLogBytes">,
    Pick<
      FakeControllerOptions,
      "clock" | "canaryInterval" | "canaryPod" | "carryState" | "seed" | "placer"
    > {
  /**
   * The number of brokers, or the options of each. Default 1. By default, IDs start at 1 and
   * broker 1 listens on `broker-1:9092`.
   */
  readonly brokers?: number | readonly FakeNodeOptions[] | undefined;
  /**
   * The number of controllers, or the options of each. Default 1.
   * By default, IDs start at 100 and controller 100 listens on `controller-100:9093`.
   */
  readonly controllers?: number | readonly FakeNodeOptions[] | undefined;
  /** The topics to create. Their replication factor defaults to the number of brokers, up to 3. */
  readonly topics?: readonly FakeTopicInit[] | undefined;
}

const NODE_DEFAULTS = ["sasl", "versions", "transactionVersion", "throttleTimeMs"] as const;
const QUORUM_OPTIONS = [
  "clusterId",
  "clock",
  "canaryInterval",
  "canaryPod",
  "carryState",
  "seed",
  "placer",
] as const;
const aNodeList = either(anInteger(0), anArrayOf(anObject()));
export const CLUSTER_CHECKS: Checks<FakeClusterOptions> = {
  ...pickOptions(BROKER_CHECKS, [
    ...NODE_DEFAULTS,
    "topics",
    "nodes",
    "defaultConfigs",
    "maxLogBytes",
  ]),
  ...pickOptions(CONTROLLER_CHECKS, QUORUM_OPTIONS),
  brokers: aNodeList,
  controllers: aNodeList,
};

const anOffset: Check = {
  expected: "a bigint of at least 0",
  test: (value) => typeof value === "bigint" && value >= 0n,
};

const FIRST_CONTROLLER_ID = 100;
const MAX_DEFAULT_REPLICATION_FACTOR = 3;

/**
 * An in-memory Kafka cluster whose nodes a test can stop, freeze, move and restart.
 *
 * The active controller places replicas and elects a new leader when a broker stops. In a cluster
 * without controllers, the metadata changes only when the test edits `nodes` or `topics`.
 *
 * Methods that take a node ID or a partition throw a `RangeError` if it does not exist.
 *
 * @example
 * ```ts
 * import assert from "node:assert/strict";
 * import { FakeCluster } from "kafka-wire/testing";
 *
 * const cluster = new FakeCluster({ brokers: 3, topics: [{ name: "orders", partitions: 6 }] });
 * const leader = cluster.findLeader("orders", 0);
 *
 * cluster.stop(leader);
 * assert.notEqual(cluster.findLeader("orders", 0), leader);
 * assert.equal(cluster.isUp(leader), false);
 * ```
 */
export class FakeCluster extends ClusterState {
  readonly #nodeDefaults: FakeNodeOptions;
  readonly #brokers: FakeBroker[] = [];
  readonly #controllers: FakeController[] = [];
  /** The stopped and frozen nodes, each with the function that removes its connect fault. */
  readonly #downNodes = new Map<FakeBroker, () => void>();

  /**
   * Creates the controllers, brokers and topics.
   *
   * @throws {OptionsError} If an option is unknown or invalid.
   * @throws {RangeError} If two brokers have the same ID or a topic cannot be created.
   */
  constructor(options: FakeClusterOptions = {}) {
    validateOptions(options, CLUSTER_CHECKS);
    super(options);
    const { brokers = 1, controllers = 1, topics = [] } = options;
    this.#nodeDefaults = pickOptions(options, NODE_DEFAULTS);
    const shared = { ...this.#nodeDefaults, ...pickOptions(options, QUORUM_OPTIONS) };
    for (const [i, node] of toNodeList(controllers).entries()) {
      const { nodeId = FIRST_CONTROLLER_ID + i, host = `controller-${nodeId}` } = node;
      const [peer] = this.#controllers;
      this.#controllers.push(
        new FakeController({
          ...shared,
          ...omitUndefined(node),
          nodeId,
          host,
          ...peer ? { peer } : { cluster: this },
        }),
      );
    }
    this.configs.load("", toCanaryConfigs(options));
    this.configs.load("", options.defaultConfigs);
    for (const node of toNodeList(brokers)) this.#addBroker(node);
    const replicationFactor = Math.min(MAX_DEFAULT_REPLICATION_FACTOR, this.#brokers.length) || 1;
    populateCluster(this, {
      ...options,
      topics: topics.map((topic) => ({ replicationFactor, ...omitUndefined(topic) })),
    });
  }

  /**
   * The brokers from the `brokers` option and `addBroker()`, sorted by ID, including stopped ones.
   * The array is live, so `memoryDial(cluster.brokers)` also reaches brokers that are added later.
   */
  get brokers(): readonly FakeBroker[] {
    return this.#brokers;
  }

  /** The controllers, in order of creation. */
  get controllers(): readonly FakeController[] {
    return this.#controllers;
  }

  /**
   * The active controller.
   *
   * @throws {RangeError} If the cluster has no controllers.
   */
  get controller(): FakeController {
    const controller = this.#findActiveController();
    if (controller) return controller;
    throw new RangeError("The cluster has no controller. Set the `controllers` option.");
  }

  /** The brokers' addresses, formatted for `bootstrap.servers`. */
  get bootstrapServers(): string {
    return formatAddresses(this.#brokers);
  }

  /** The controllers' addresses, formatted for `bootstrap.controllers` (KIP-919). */
  get bootstrapControllers(): string {
    return formatAddresses(this.#controllers);
  }

  /** Returns the broker with this ID. */
  broker(nodeId: number): FakeBroker {
    return getNode(this.#brokers, nodeId, "broker");
  }

  /**
   * Starts another broker. Existing partitions are not reassigned to it.
   *
   * @throws {OptionsError} If an option is unknown or invalid.
   * @throws {RangeError} If the ID is already in use.
   */
  addBroker(options: FakeNodeOptions = {}): FakeBroker {
    return this.#addBroker(options);
  }

  /**
   * Stops a broker or controller. Its connections are closed or reset, and new ones are refused.
   * A broker is fenced immediately, and an active controller fails over to a running standby.
   */
  stop(nodeId: number, how: "close" | "reset" = "close"): void {
    const node = this.#takeDown(nodeId, "refuse");
    node.disconnect(how);
    if (node instanceof FakeController) {
      const standby = this.#controllers.find((other) => !this.#downNodes.has(other));
      if (node.isActive) standby?.becomeActive();
      return;
    }
    this.#findActiveController()?.fence(nodeId);
    if (this.controllerId === nodeId) this.controllerId = this.liveNodes[0]?.nodeId ?? -1;
  }

  /**
   * Makes a node unresponsive, as in a power failure: open connections go silent and new ones hang.
   * A frozen broker keeps its leaderships until you call `cluster.controller.fence(nodeId)`.
   */
  freeze(nodeId: number): void {
    this.#takeDown(nodeId, "blackHole").disconnect("silence");
  }

  /**
   * Starts a stopped or frozen node, or restarts a running one. Its old connections are reset,
   * and its fetch sessions, share sessions and record locks are lost.
   *
   * @param changes Options to change, as in an upgrade. A new `host` or `port` is also advertised,
   * unless `advertised` is set.
   */
  start(
    nodeId: number,
    changes: Pick<FakeNodeOptions, "host" | "port" | "advertised" | "rack" | "pod" | "versions"> =
      {},
  ): void {
    const server = this.#getNode(nodeId);
    this.shareSessions.clear(nodeId);
    server.disconnect("reset");
    server.evictFetchSessions();
    this.#downNodes.get(server)?.();
    this.#downNodes.delete(server);
    const { host = server.host, port = server.port } = changes;
    if (host !== server.host || port !== server.port) Object.assign(server.node, { host, port });
    Object.assign(server.node, changes.advertised, pickOptions(changes, ["rack", "pod"]));
    this.configs.setStatic(`${nodeId}`, BROKER_POD, server.node.pod);
    Object.assign(server, pickOptions(changes, ["host", "port", "versions"]));
    if (!(server instanceof FakeController)) this.#findActiveController()?.register(server);
  }

  /** Restarts a node at another address. */
  move(nodeId: number, to: Pick<FakeNodeOptions, "host" | "port" | "advertised">): void {
    this.start(nodeId, to);
  }

  /** Returns whether a node is running, that is, neither stopped nor frozen. */
  isUp(nodeId: number): boolean {
    return !this.#downNodes.has(this.#getNode(nodeId));
  }

  /**
   * Makes upcoming connections or responses fail on whichever node receives them. `times` counts
   * across all nodes.
   *
   * @returns A function that removes the fault.
   * @throws {OptionsError} If the fault is invalid.
   */
  injectFault(fault: Fault): () => void {
    return this.faults.add(fault);
  }

  /**
   * Replaces the byte-rate quotas of a client ID. Pass `{}` to remove them.
   *
   * As in Kafka, each broker allows that rate on average over about ten seconds. Beyond it, a
   * Produce request is written and then throttled, and a Fetch or ShareFetch response is throttled
   * and loses its records.
   *
   * @throws {OptionsError} If a rate is unknown or invalid.
   * @example
   * ```ts
   * import { FakeCluster } from "kafka-wire/testing";
   *
   * const cluster = new FakeCluster();
   * cluster.setQuota("billing", { consumerByteRate: 50_000 });
   * ```
   */
  setQuota(clientId: string, quota: FakeQuota): void {
    validateOptions({ clientId }, { clientId: required(aString) });
    validateOptions(quota, { producerByteRate: anInteger(1), consumerByteRate: anInteger(1) });
    this.quotas.set(clientId, quota);
  }

  /**
   * Appends records to a topic, as a producer would. A string is short for `{ value }`.
   *
   * @throws {RangeError} If the topic or a partition does not exist, or the topic's configs
   * reject a record. Nothing is appended.
   * @throws {OptionsError} If a record is invalid. Nothing is appended.
   * @example
   * ```ts
   * import assert from "node:assert/strict";
   * import { FakeCluster } from "kafka-wire/testing";
   *
   * const cluster = new FakeCluster({ brokers: 1, topics: [{ name: "orders" }] });
   * cluster.appendRecords("orders", ["created", { key: "42", value: "paid" }]);
   *
   * const records = await cluster.readRecords("orders");
   * assert.deepEqual(records.map(({ value }) => value), ["created", "paid"]);
   * ```
   */
  appendRecords(topic: string, records: readonly (string | FakeRecordInit)[]): void {
    appendRecords(this.#getTopic(topic), this.configs.topic(topic), records);
  }

  /**
   * Returns the records of a topic, ordered by partition and offset. Like a `read_committed`
   * consumer, it omits those of open and aborted transactions.
   *
   * @param options The options of `openBatch()`, such as `decompressors`.
   * @throws {RangeError} If the topic does not exist.
   * @throws {DecodeError} If a batch cannot be decompressed or decoded.
   */
  async readRecords(topic: string, options?: OpenBatchOptions): Promise<FakeRecord[]> {
    return await readTopic(this.#getTopic(topic), options);
  }

  /**
   * Returns the state and the delivery count of the offsets that a share group has reached in a
   * topic, ordered by partition and offset. It includes at least the last 50,000 finished ones of
   * each partition. An expired lock shows after the group's next request.
   *
   * @throws {RangeError} If the topic does not exist.
   */
  listDeliveries(groupId: string, topic: string): FakeDelivery[] {
    const { topicId, partitions } = this.#getTopic(topic);
    const states = this.groups.getSharePartitions(groupId);
    return partitions
      .flatMap(({ index }) => states.get(toPartitionKey(topicId, index))?.deliveries ?? []);
  }

  /**
   * Compacts a topic now: only the last record of each key remains, at its original offset. It
   * honours `min.compaction.lag.ms` and stops at an open transaction. As in Kafka, a tombstone
   * survives its first compaction, and is removed by one that is `delete.retention.ms` later.
   *
   * @param nowMs The time of the compaction, in epoch milliseconds.
   * @throws {RangeError} If the topic does not exist, or its `cleanup.policy` lacks `compact`.
   * @example
   * ```ts
   * import assert from "node:assert/strict";
   * import { FakeCluster } from "kafka-wire/testing";
   *
   * const topics = [{ name: "prices", configs: { "cleanup.policy": "compact" } }];
   * const cluster = new FakeCluster({ brokers: 1, topics });
   * cluster.appendRecords("prices", [{ key: "tea", value: "3" }, { key: "tea", value: "4" }]);
   * cluster.compact("prices");
   * assert.deepEqual((await cluster.readRecords("prices")).map(({ value }) => value), ["4"]);
   * ```
   */
  compact(topic: string, nowMs: number = Date.now()): void {
    this.#clean(topic, "compact", nowMs);
  }

  /**
   * Deletes the batches of a topic that are beyond its `retention.ms` or `retention.bytes`.
   *
   * @param nowMs The time in epoch milliseconds. Pass a future time to make new records expire.
   * @throws {RangeError} If the topic does not exist, or its `cleanup.policy` lacks `delete`.
   */
  applyRetention(topic: string, nowMs: number = Date.now()): void {
    this.#clean(topic, "delete", nowMs);
  }

  /** Returns the node ID of a partition's leader, or -1 if it has no leader. */
  findLeader(topic: string, partition: number): number {
    return this.#getPartition(topic, partition).leaderId;
  }

  /**
   * Makes a broker the leader of a partition and increments the leader epoch.
   *
   * @throws {RangeError} If the broker is not in the ISR, or the cluster has no controller.
   */
  setLeader(topic: string, partition: number, nodeId: number): void {
    validateNodeId(nodeId);
    const { isr } = this.#getPartition(topic, partition);
    if (!isr.includes(nodeId)) {
      throw new RangeError(
        `Cannot make broker ${nodeId} the leader of ${topic}-${partition}: ` +
          `it is not in the ISR (${isr.join(", ")}).`,
      );
    }
    const { topicId } = this.topic(topic)!;
    this.controller.write([encodePartitionChange(topicId, partition, { leader: nodeId })]);
  }

  /**
   * Makes a follower lag (KIP-392): it leaves the ISR, and serves consumers only the records that
   * it has now. The lag also ends if the follower is stopped and started, or becomes the leader.
   *
   * Meanwhile, the leader serves consumers itself. A Fetch beyond the follower's high watermark
   * fails with `OFFSET_OUT_OF_RANGE`, or with `lastFetchedEpoch` it can get a `divergingEpoch`.
   *
   * @param options With `inSync: true`, the follower stays in the ISR and keeps copying records.
   * Only its high watermark stops, so the leader still refers consumers to it. A Fetch beyond that
   * returns at once, without records or an error.
   * @returns A function that lets the follower catch up and rejoin the ISR.
   * @throws {RangeError} If the broker is not an in-sync follower of the partition.
   * @throws {OptionsError} If an option is unknown or invalid.
   */
  holdFollower(
    topic: string,
    partition: number,
    nodeId: number,
    options: { readonly inSync?: boolean | undefined } = {},
  ): () => void {
    validateOptions(options, { inSync: aBoolean });
    const [owner, state] = [this.#getTopic(topic), this.#getPartition(topic, partition)];
    if (nodeId === state.leaderId || !state.isr.includes(nodeId)) {
      throw new RangeError(`Broker ${nodeId} is not an in-sync follower of ${topic}-${partition}.`);
    }
    const { highWatermark, lastStableOffset } = state.log;
    const held = { highWatermark, lastStableOffset };
    state.heldFollowers.set(nodeId, held);
    if (!options.inSync) this.changePartition(owner, state, shrinkIsr(this, topic, state, nodeId));
    return () => {
      if (state.heldFollowers.get(nodeId) !== held || this.topic(topic) !== owner) return;
      state.heldFollowers.delete(nodeId);
      const rejoins = state.leaderId >= 0 && state.replicas.includes(nodeId) &&
        !state.isr.includes(nodeId) && !this.nodes.get(nodeId)?.isFenced;
      if (rejoins) this.changePartition(owner, state, expandIsr(this, topic, state, [nodeId]));
      this.changes.notify();
    };
  }

  /**
   * Simulates an unclean leader election, which loses the batch that contains `offset` and all later
   * ones. The leader epoch is incremented, and another running replica leads if there is one.
   *
   * As in Kafka, a transaction whose marker is lost is open again, and stops `read_committed`
   * consumers until its producer ends another transaction in this partition.
   *
   * @returns The new end offset of the log.
   * @throws {OptionsError} If `offset` is not a `bigint`, or is negative.
   */
  truncate(topic: string, partition: number, offset: bigint): bigint {
    validateOptions({ offset }, { offset: required(anOffset) });
    const state = this.#getPartition(topic, partition);
    const downIds = [...this.#downNodes.keys()].map(({ node }) => node.nodeId);
    const leader = state.isr.find((id) => id !== state.leaderId && !downIds.includes(id)) ??
      state.leaderId;
    state.log.truncate(offset);
    this.changePartition(this.#getTopic(topic), state, { leader });
    return state.log.endOffset;
  }

  /**
   * Makes a partition forget the epochs and sequence numbers of its producers, as it does after
   * `producer.id.expiration.ms`. A producer with an open transaction is kept.
   */
  expireProducers(topic: string, partition: number): void {
    this.#getPartition(topic, partition).log.producers.expire();
  }

  /**
   * Makes a broker the coordinator of a group ID or transactional ID whenever it is not fenced.
   * Waiting JoinGroup and SyncGroup requests fail with `NOT_COORDINATOR`, sessions restart, and a
   * classic group returns to the state after its last complete rebalance.
   */
  setCoordinator(key: string, nodeId: number): void {
    this.coordinatorIds.set(key, this.broker(nodeId).node.nodeId);
    this.changes.notify();
  }

  /**
   * Waits until a group has finished rebalancing and every member has been sent its assignment.
   * The members may not have looked up their offsets yet.
   *
   * @throws {FakeBrokerError} After `timeoutMs`, with the state and the members of the group.
   * @throws {OptionsError} If an option is unknown or invalid.
   */
  waitForStableGroup(groupId: string, options: StableGroupOptions = {}): Promise<void> {
    return waitForStableGroup(this, groupId, options);
  }

  /**
   * Makes a controller the active one. With a broker's ID, sets the controller ID that brokers
   * report instead: KRaft brokers name an arbitrary live broker as the controller.
   */
  electController(nodeId: number): void {
    const node = this.#getNode(nodeId);
    if (node instanceof FakeController) node.becomeActive();
    else this.controllerId = nodeId;
  }

  #addBroker(options: FakeNodeOptions): FakeBroker {
    const ids = this.#brokers.map(({ node }) => node.nodeId);
    const { nodeId = Math.max(0, ...ids) + 1, host = `broker-${nodeId}` } = options;
    if (ids.includes(nodeId)) {
      throw new RangeError(`Cannot add broker ${nodeId}: the ID is already in use.`);
    }
    const broker = new FakeBroker({
      ...this.#nodeDefaults,
      ...omitUndefined(options),
      cluster: this,
      nodeId,
      host,
    });
    this.#findActiveController()?.register(broker);
    this.#brokers.push(broker);
    this.#brokers.sort((a, b) => a.node.nodeId - b.node.nodeId);
    return broker;
  }

  #clean(topic: string, policy: "compact" | "delete", nowMs: number): void {
    validateOptions({ nowMs }, { nowMs: anInteger(0, Number.MAX_SAFE_INTEGER) });
    for (const { log, leaderId } of this.#getTopic(topic).partitions) {
      const configs = this.configs.topic(topic, leaderId);
      if (!configs.getList("cleanup.policy").includes(policy)) {
        throw new RangeError(`The cleanup.policy of topic "${topic}" does not include ${policy}.`);
      }
      (policy === "compact" ? compactLog : applyRetention)(log, configs, nowMs);
    }
    this.changes.notify();
  }

  #findActiveController(): FakeController | undefined {
    return this.#controllers.find(({ isActive }) => isActive);
  }

  #getNode(nodeId: number): FakeBroker {
    return getNode([...this.#brokers, ...this.#controllers], nodeId, "node");
  }

  #getTopic(name: string): FakeTopic {
    const topic = this.topic(name);
    if (topic) return topic;
    throw new RangeError(
      `Topic "${name}" does not exist. List it in the \`topics\` option, or call createTopic().`,
    );
  }

  #getPartition(topic: string, index: number): FakePartition {
    const partition = this.topic(topic)?.partitions[index];
    if (!partition) throw new RangeError(`Partition ${topic}-${index} does not exist.`);
    return partition;
  }

  #takeDown(nodeId: number, kind: "refuse" | "blackHole"): FakeBroker {
    const node = this.#getNode(nodeId);
    this.shareSessions.clear(nodeId);
    this.#downNodes.get(node)?.();
    this.#downNodes.set(node, node.injectFault({ kind, times: Infinity }));
    return node;
  }
}

export function toNodeList(nodes: number | readonly FakeNodeOptions[]): readonly FakeNodeOptions[] {
  return typeof nodes === "number" ? Array.from({ length: nodes }, () => ({})) : nodes;
}

function getNode(nodes: readonly FakeBroker[], nodeId: number, kind: string): FakeBroker {
  validateNodeId(nodeId);
  const found = nodes.find(({ node }) => node.nodeId === nodeId);
  if (found) return found;
  const ids = nodes.map(({ node }) => node.nodeId).join(", ");
  throw new RangeError(`Unknown ${kind} ID ${nodeId}. The ${kind} IDs are [${ids}].`);
}

function formatAddresses(nodes: readonly FakeBroker[]): string {
  return nodes.map(formatAddress).join(",");
}
