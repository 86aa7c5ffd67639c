// Joins a KRaft cluster as a broker does: it registers with a pod, reads its RegisterBrokerRecord
// from the metadata log, and sends heartbeats until it is unfenced. Then it leaves again. It serves
// no clients, so use a test cluster. See docs/guide/gateways.md.
//
//   deno run --allow-net broker.ts localhost:9093 50 canary

import { setTimeout as sleep } from "node:timers/promises";
import process from "node:process";
import { BrokerRegistration, connectCluster, DescribeCluster, throwOnError } from "kafka-wire";
import * as messages from "kafka-wire/messages";
import { decodeMetadataRecord, readFetchedRecords } from "kafka-wire/records";

const { ApiVersions, BrokerHeartbeat, DescribeQuorum, Fetch, UnregisterBroker } = messages;
/** The metadata log is partition 0 of a topic with this fixed name and ID. */
const METADATA_TOPIC = { topic: "__cluster_metadata", topicId: "AAAAAAAAAAAAAAAAAAAAAQ" };
const ACTIVE = { route: "controller", idempotent: true } as const;

const [bootstrapControllers = "", id = "", pod = null] = process.argv.slice(2);
if (!/^\d+$/.test(id)) {
  throw new Error("Usage: broker.ts CONTROLLER_HOST:PORT UNUSED_NODE_ID [POD]");
}
const brokerId = Number(id);
const createUuid = () => messages.toKafkaUuid(crypto.randomUUID());

await using client = await connectCluster({ bootstrapControllers });
const endpointType = messages.EndpointType.CONTROLLER;
const { clusterId } = throwOnError(await client.call(DescribeCluster, { endpointType }, ACTIVE));

// A broker must support the level of each feature that the cluster uses, such as metadata.version.
const software = { clientSoftwareName: "example-broker", clientSoftwareVersion: "1" };
const { finalizedFeatures } = throwOnError(await client.call(ApiVersions, software, ACTIVE));
const features = finalizedFeatures.map(({ name, maxVersionLevel: level }) => (
  { name, minSupportedVersion: level, maxSupportedVersion: level }
));

const { brokerEpoch } = throwOnError(
  await client.call(BrokerRegistration, {
    brokerId,
    clusterId,
    incarnationId: createUuid(), // A new one for each start of the process
    listeners: [{ name: "PLAINTEXT", host: "localhost", port: 9192, securityProtocol: 0 }],
    features,
    rack: null,
    logDirs: [createUuid()],
    pod,
  }, ACTIVE),
);
console.log(`Registered broker ${brokerId}`);

try {
  // A broker's epoch is the offset of its record. The controller unfences it once it has read that.
  const record = await readMetadataRecord(brokerEpoch);
  if (record.name !== "RegisterBrokerRecord") throw new Error(`Unexpected ${record.name}`);
  console.log(`The log has broker ${record.data.brokerId}, with the pod ${record.data.pod}`);

  const heartbeat = { brokerId, brokerEpoch, currentMetadataOffset: brokerEpoch };
  const request = { ...heartbeat, wantFence: false, wantShutDown: false };
  while (throwOnError(await client.call(BrokerHeartbeat, request, ACTIVE)).isFenced) {
    await sleep(2_000); // broker.heartbeat.interval.ms
  }
  console.log("Unfenced");
} finally {
  // The controller would place new replicas on a broker that stays registered.
  throwOnError(await client.call(UnregisterBroker, { brokerId }, { route: "controller" }));
  console.log("Unregistered");
}

/** Fetches one record that the active controller has written since it was elected. */
async function readMetadataRecord(fetchOffset: bigint) {
  const topics = [{ topicName: METADATA_TOPIC.topic, partitions: [{ partitionIndex: 0 }] }];
  const quorum = throwOnError(await client.call(DescribeQuorum, { topics }, ACTIVE));
  const epoch = quorum.topics[0]!.partitions[0]!.leaderEpoch;
  const partitions = [{
    partition: 0,
    currentLeaderEpoch: epoch,
    lastFetchedEpoch: epoch,
    fetchOffset,
    partitionMaxBytes: 1 << 20,
  }];
  const request = { maxWaitMs: 500, minBytes: 1, topics: [{ ...METADATA_TOPIC, partitions }] };
  const { responses } = throwOnError(await client.call(Fetch, request, ACTIVE));
  for await (const { value } of readFetchedRecords(responses[0]!.partitions[0]!, fetchOffset)) {
    return decodeMetadataRecord(value!, messages.registry);
  }
  throw new Error(`The metadata log has no record at offset ${fetchOffset}`);
}
