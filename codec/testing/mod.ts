/**
 * Fakes for testing Kafka clients without a Kafka cluster.
 *
 * {@linkcode FakeBroker} responds to requests as Kafka 4.4 does and can inject faults.
 * {@linkcode FakeCluster} combines brokers with a {@linkcode FakeController}, so that a test can
 * stop a broker and see leadership move. Connect a client with {@linkcode memoryDial}, and use a
 * {@linkcode VirtualClock} to test timeouts without waiting for them.
 * {@linkcode startCluster} puts a cluster on TCP ports, where any Kafka client can connect to it.
 *
 * @example
 * ```ts
 * import assert from "node:assert/strict";
 * import { connectBroker } from "kafka-wire";
 * import { Metadata } from "kafka-wire/messages/metadata";
 * import { FakeBroker, memoryDial } from "kafka-wire/testing";
 *
 * const broker = new FakeBroker({ topics: [{ name: "orders", partitions: 3 }] });
 * const client = await connectBroker({ dialer: memoryDial(broker), host: "localhost", port: 9092 });
 * const { topics } = await client.call(Metadata, { topics: null });
 * await client.close();
 *
 * assert.equal(topics[0]?.partitions.length, 3);
 * ```
 *
 * @module
 */

// Run a fake cluster
export {
  type RunningCluster,
  startCluster,
  type StartClusterOptions,
} from "./network/start_cluster.ts";
export { FakeCluster, type FakeClusterOptions } from "./fake_cluster.ts";
export { FakeBroker, type FakeBrokerOptions, type FakeRequest } from "./fake_broker.ts";
export { FakeController, type FakeControllerOptions } from "./fake_controller.ts";
export type { FakeNodeOptions } from "./node_options.ts";
export { memoryDial } from "./network/memory.ts";
export { serve } from "./network/serve.ts";
export type { FakeSession } from "./session/fake_session.ts";
export { VirtualClock } from "./virtual_clock.ts";
export { FakeBrokerError } from "./fake_broker_error.ts";

// Prepare and inspect the state of a fake
export type { FakeRecord, FakeRecordInit } from "./log/topic_records.ts";
export type { FakeTopicInit } from "./metadata/topic.ts";
export type { FakeDelivery } from "./groups/share_partition.ts";
export type { CommittedOffset } from "./groups/offset_store.ts";
export type { StableGroupOptions } from "./groups/wait_for_stable_group.ts";
export type { FakeConfigs } from "./configs/config_store.ts";
export { enableClientConfigs } from "./configs/client_configs.ts";
export { ClientConfigStore } from "./configs/client_config_store.ts";

// Change how a fake responds
export type { FakeAction, Fault } from "./faults/faults.ts";
export type { FakeQuota } from "./session/quotas.ts";
export type { FaultTarget } from "./faults/fault_target.ts";
export type { RequestContext } from "./handlers/handler.ts";

// Reach into the stores of a fake
export type { ClusterState, FakeNode } from "./metadata/cluster_state.ts";
export type { FakeTopic } from "./metadata/topic.ts";
export type { PartitionLog } from "./log/partition_log.ts";
export type { OffsetStore } from "./groups/offset_store.ts";
export type { ConfigStore, FakeConfigValues } from "./configs/config_store.ts";
