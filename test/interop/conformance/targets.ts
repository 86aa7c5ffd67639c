// Starts Kafka and a fake cluster with the same brokers and configs.

import { setTimeout as sleep } from "node:timers/promises";
import { CoordinatorType } from "../../../codec/protocol/enums.ts";
import { AlterClientQuotas } from "../../../codec/protocol/messages/alter-client-quotas.ts";
import { type RunningCluster, startCluster } from "../../../codec/testing/mod.ts";
import { Broker, Cluster, CLUSTER_ID } from "../broker.ts";
import { eventually } from "../../support/eventually.ts";
import { RawClient } from "../raw_client.ts";
import { Side, type Target } from "./side.ts";

export interface Targets {
  readonly kafka: Target;
  readonly fake: Target;
  readonly close: () => Promise<void>;
}

/** The configs that both sides have. */
const CONFIGS = {
  "auto.leader.rebalance.enable": "false",
  "connections.max.reauth.ms": "3600000",
  "group.share.min.record.lock.duration.ms": "1000",
  "log.cleaner.backoff.ms": "200",
  "log.retention.check.interval.ms": "500",
  "replica.selector.class": "org.apache.kafka.common.replica.RackAwareReplicaSelector",
};

const KAFKA_EXTRA = [
  ...Object.entries(CONFIGS).map(([name, value]) => `${name}=${value}`),
  "log.initial.task.delay.ms=0",
  "group.initial.rebalance.delay.ms=0",
  "group.consumer.assignment.interval.ms=0",
  "group.consumer.assignor.offload.enable=false",
  "group.share.assignment.interval.ms=0",
  "transaction.abort.timed.out.transaction.cleanup.interval.ms=100",
  "sasl.enabled.mechanisms=PLAIN,SCRAM-SHA-256,SCRAM-SHA-512",
].join("\n");

const FAKE_OPTIONS = {
  clusterId: CLUSTER_ID,
  brokers: [{ rack: "r1" }],
  defaultConfigs: {
    ...CONFIGS,
    "auto.create.topics.enable": "false",
    "authorizer.class.name": "org.apache.kafka.metadata.authorizer.StandardAuthorizer",
    "super.users": "User:ANONYMOUS;User:admin",
    "allow.everyone.if.no.acl.found": "true",
  },
};

export async function startOneBroker(): Promise<Targets> {
  const broker = await Broker.start({ KAFKA_EXTRA });
  const cluster = await startCluster(FAKE_OPTIONS);
  const sasl = { users: { admin: "admin-secret", alice: "alice-secret" } };
  const saslCluster = await startCluster({ ...FAKE_OPTIONS, sasl });
  return {
    kafka: { ...await toKafkaTarget(broker, [broker.port]), saslPort: broker.ports.saslPlaintext },
    fake: { ...toFakeTarget(cluster), saslPort: saslCluster.broker(1).port },
    close: async () =>
      void await Promise.all([broker.stop(), cluster.close(), saslCluster.close()]),
  };
}

export async function startThreeBrokers(): Promise<Targets> {
  const nodes = await Cluster.start({ KAFKA_EXTRA: `${KAFKA_EXTRA}\ndelete.topic.enable=false` });
  const brokers = [{ rack: "r1" }, { rack: "r2" }, { rack: "r3" }];
  const defaultConfigs = { ...FAKE_OPTIONS.defaultConfigs, "delete.topic.enable": "false" };
  const cluster = await startCluster({ ...FAKE_OPTIONS, brokers, defaultConfigs });
  return {
    kafka: await toKafkaTarget(nodes, nodes.ports),
    fake: toFakeTarget(cluster),
    close: async () => void await Promise.all([nodes.stop(), cluster.close()]),
  };
}

async function toKafkaTarget(nodes: Broker | Cluster, ports: readonly number[]): Promise<Target> {
  const target: Target = {
    isFake: false,
    ports,
    stop: (nodeId) => nodes.shutDown(nodeId),
    start: (nodeId) => nodes.restart(nodeId),
    async setQuota(entityName, value) {
      const entity = [{ entityType: "client-id", entityName }];
      const ops = ["producer_byte_rate", "consumer_byte_rate"]
        .map((key) => ({ key, value, remove: false }));
      await new Side(target, "").probe(AlterClientQuotas, { entries: [{ entity, ops }] });
      // No request shows when a broker has begun to enforce it.
      await sleep(1_000);
    },
  };
  // Kafka creates the topic of a coordinator when a client first looks for that coordinator.
  for (const keyType of [CoordinatorType.GROUP, CoordinatorType.TRANSACTION]) {
    await new Side(target, "").coordinator("any", keyType);
  }
  return target;
}

function toFakeTarget(cluster: RunningCluster): Target {
  return {
    isFake: true,
    cleaner: cluster,
    ports: cluster.brokers.map(({ port }) => port),
    stop: (nodeId) => Promise.resolve(cluster.stop(nodeId)),
    setQuota: (clientId, rate) =>
      Promise.resolve(
        cluster.setQuota(clientId, { producerByteRate: rate, consumerByteRate: rate }),
      ),
    async start(nodeId) {
      cluster.start(nodeId);
      await eventually(async () => (await RawClient.connect(cluster.broker(nodeId).port)).close());
    },
  };
}
