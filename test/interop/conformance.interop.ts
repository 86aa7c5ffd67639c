// Sends the same requests to Kafka and to the fake cluster, and compares the responses.

import { readFile } from "node:fs/promises";
import { describe, expect, it } from "vitest";
import { CoordinatorType } from "../../codec/protocol/enums.ts";
import { apis } from "../../codec/protocol/frame/apis.ts";
import { FindCoordinator } from "../../codec/protocol/messages/find-coordinator.ts";
import { startCluster } from "../../codec/testing/mod.ts";
import { Broker, CLUSTER_ID } from "./broker.ts";
import { classicGroupScenarios } from "./conformance/classic_groups.ts";
import { clusterScenarios } from "./conformance/cluster.ts";
import { findDifferences, findUnexpectedErrors, record } from "./conformance/compare.ts";
import { consumerGroupScenarios } from "./conformance/consumer_groups.ts";
import { isKnown, KNOWN_DIFFERENCES } from "./conformance/known_differences.ts";
import { limitationScenarios } from "./conformance/limitations.ts";
import { recordScenarios } from "./conformance/records.ts";
import { saslScenarios } from "./conformance/sasl.ts";
import { listVersions, Side } from "./conformance/side.ts";
import { topicScenarios } from "./conformance/topics.ts";
import { transactionScenarios } from "./conformance/transactions.ts";
import { RawClient } from "./raw_client.ts";

const SCENARIOS = Object.entries({
  ...clusterScenarios,
  ...topicScenarios,
  ...recordScenarios,
  ...classicGroupScenarios,
  ...consumerGroupScenarios,
  ...transactionScenarios,
  ...saslScenarios,
  ...limitationScenarios,
});

const broker = await Broker.start({
  KAFKA_EXTRA: [
    "group.initial.rebalance.delay.ms=0",
    "group.consumer.assignment.interval.ms=0",
    "group.consumer.assignor.offload.enable=false",
    "transaction.abort.timed.out.transaction.cleanup.interval.ms=100",
    "sasl.enabled.mechanisms=PLAIN,SCRAM-SHA-256,SCRAM-SHA-512",
  ].join("\n"),
});
const options = {
  clusterId: CLUSTER_ID,
  brokers: [{ rack: "r1" }],
  defaultConfigs: { "auto.create.topics.enable": "false" },
};
const cluster = await startCluster(options);
const saslCluster = await startCluster({ ...options, sasl: { users: { alice: "alice-secret" } } });

const kafka = { isFake: false, port: broker.port, saslPort: broker.ports.saslPlaintext };
const fake = { isFake: true, port: cluster.broker(1).port, saslPort: saslCluster.broker(1).port };

const sentVersions = new Set<string>();
const seenFields = new Map(KNOWN_DIFFERENCES.map((known) => [known, new Set<string>()]));

// Kafka creates the topic of a coordinator when a client first looks for that coordinator.
for (const keyType of [CoordinatorType.GROUP, CoordinatorType.TRANSACTION]) {
  await new Side(kafka, "").probe(FindCoordinator, { keyType, coordinatorKeys: ["any"] });
}

// Scenarios run one at a time. Kafka verifies concurrent transactional writes in one batch, and
// then chooses the error codes of all of them by the API version of one.
describe("Like Kafka, the fake", () => {
  for (const [index, [name, scenario]] of SCENARIOS.entries()) {
    it(name, async () => {
      const prefix = `scenario-${index}-`;
      const kafkaSide = await record(scenario, kafka, prefix);
      expect(findUnexpectedErrors(kafkaSide)).toEqual([]);
      for (const { api, version } of kafkaSide.exchanges) sentVersions.add(`${api} v${version}`);

      const fakeSide = await record(scenario, fake, prefix);
      const unknown = findDifferences(kafkaSide, fakeSide).filter((difference) => {
        const known = KNOWN_DIFFERENCES.find((known) => isKnown(known, name, difference));
        if (known) seenFields.get(known)!.add(difference.field);
        return !known;
      });
      expect(unknown).toEqual([]);
    });
  }
});

it("the scenarios send every version of every API that the fake advertises", () => {
  const advertised = cluster.broker(1).supportedApis.flatMap(({ apiKey }) => {
    const api = apis.find(({ key }) => key === apiKey)!;
    return listVersions(api).map((version) => `${api.name} v${version}`);
  });
  expect(advertised).toContain("Produce v13");
  expect(advertised.filter((version) => !sentVersions.has(version))).toEqual([]);
});

it("every known difference still occurs", () => {
  const unseen = [...seenFields].filter(([{ fields }, seen]) => seen.size < fields.length);
  expect(unseen).toEqual([]);
});

it("the reference lists every known difference", async () => {
  const text = await readFile("docs/reference/fake_cluster.md", "utf8");
  const section = text.split("## Differences from Kafka")[1]!.replaceAll(/\s+/g, " ");
  expect(KNOWN_DIFFERENCES.filter(({ guide }) => !section.includes(guide))).toEqual([]);
});

it("the test broker shuts down and stops listening", async () => {
  await Promise.all([cluster.close(), saslCluster.close(), broker.stop()]);
  await expect(RawClient.connect(broker.port)).rejects.toThrow("ECONNREFUSED");
});
