/**
 * Fakes for testing Kafka clients without a Kafka cluster.
 *
 * {@linkcode FakeBroker} responds to requests as Kafka 4.4 does and can inject faults.
 * {@linkcode FakeCluster} combines brokers with a {@linkcode FakeController}, so that a test can
 * stop a broker and see leadership move. Connect a client with {@linkcode memoryDial}, and use a
 * {@linkcode VirtualClock} to test timeouts without waiting for them.
 * {@linkcode startCluster} puts a cluster on TCP ports, where any Kafka client can connect to it.
 * {@linkcode startProxy} injects faults between any client and a real cluster.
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
export { ClientConfigStore } from "./client_config_store.ts";
export { enableClientConfigs } from "./client_configs.ts";
export type { ClusterState, FakeNode, FakeTopic, FakeTopicInit } from "./cluster_state.ts";
export type { ConfigStore, FakeConfigs, FakeConfigValues } from "./configs/config_store.ts";
export { FakeBroker, type FakeBrokerOptions } from "./fake_broker.ts";
export { FakeBrokerError } from "./fake_broker_error.ts";
export { FakeCluster, type FakeClusterOptions } from "./fake_cluster.ts";
export { FakeController, type FakeControllerOptions } from "./fake_controller.ts";
export type { FakeSession } from "./fake_session.ts";
export type { FaultTarget } from "./fault_target.ts";
export type { FakeAction, Fault } from "./faults.ts";
export type { CommittedOffset, OffsetStore } from "./groups/offset_store.ts";
export type { StableGroupOptions } from "./groups/wait_for_stable_group.ts";
export type { RequestContext } from "./handler.ts";
export { memoryDial } from "./memory.ts";
export type { FakeNodeOptions } from "./node_options.ts";
export type { PartitionLog } from "./partition_log.ts";
export type { ProxyAction, ProxyExchange } from "./proxy/exchange.ts";
export type { StartProxyOptions } from "./proxy/options.ts";
export { type RunningProxy, startProxy } from "./proxy/start_proxy.ts";
export { serve } from "./serve.ts";
export {
  type RunningCluster,
  startCluster,
  type StartClusterOptions,
} from "./tcp/start_cluster.ts";
export type { FakeRecord, FakeRecordInit } from "./topic_records.ts";
export { VirtualClock } from "./virtual_clock.ts";
