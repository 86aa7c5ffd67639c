// Sends the same requests to Kafka and to the fake cluster, and compares the responses.

import { readFile } from "node:fs/promises";
import { describe, expect, it } from "vitest";
import { apis } from "../../codec/protocol/frame/apis.ts";
import { FakeBroker } from "../../codec/testing/mod.ts";
import { aclScenarios } from "./conformance/acls.ts";
import { adminScenarios } from "./conformance/admin.ts";
import { classicGroupScenarios } from "./conformance/classic_groups.ts";
import { clusterScenarios } from "./conformance/cluster.ts";
import { findDifferences, findUnexpectedErrors, record } from "./conformance/compare.ts";
import { configScenarios } from "./conformance/configs.ts";
import { consumerGroupScenarios } from "./conformance/consumer_groups.ts";
import { coordinatorScenarios } from "./conformance/coordinators.ts";
import { fetchSessionScenarios } from "./conformance/fetch_sessions.ts";
import { groupMigrationScenarios } from "./conformance/group_migration.ts";
import { isKnown, KNOWN_DIFFERENCES } from "./conformance/known_differences.ts";
import { limitationScenarios } from "./conformance/limitations.ts";
import { offsetScenarios } from "./conformance/offsets.ts";
import { quotaScenarios } from "./conformance/quotas.ts";
import { recordScenarios } from "./conformance/records.ts";
import { replicaScenarios } from "./conformance/replicas.ts";
import { saslScenarios } from "./conformance/sasl.ts";
import { shareGroupScenarios, shareLeaderScenarios } from "./conformance/share_groups.ts";
import { listVersions, type Scenarios } from "./conformance/side.ts";
import { startOneBroker, startThreeBrokers, type Targets } from "./conformance/targets.ts";
import { followerScenarios, topicConfigScenarios } from "./conformance/topic_configs.ts";
import { topicScenarios } from "./conformance/topics.ts";
import { transactionScenarios } from "./conformance/transactions.ts";
import { RawClient } from "./raw_client.ts";

const SCENARIOS = Object.entries({
  ...clusterScenarios,
  ...topicScenarios,
  ...configScenarios,
  ...recordScenarios,
  ...fetchSessionScenarios,
  ...topicConfigScenarios,
  ...classicGroupScenarios,
  ...consumerGroupScenarios,
  ...groupMigrationScenarios,
  ...offsetScenarios,
  ...transactionScenarios,
  ...saslScenarios,
  ...limitationScenarios,
  ...adminScenarios,
  ...aclScenarios,
  ...shareGroupScenarios,
  ...quotaScenarios,
});

const THREE_BROKER_SCENARIOS = Object.entries({
  ...coordinatorScenarios,
  ...followerScenarios,
  ...replicaScenarios,
  ...shareLeaderScenarios,
});

const sentVersions = new Set<string>();
const seenFields = new Map(KNOWN_DIFFERENCES.map((known) => [known, new Set<string>()]));

describe("Like Kafka, the fake", () => compareScenarios(SCENARIOS, startOneBroker));

describe("Like three Kafka brokers, the fake", () => {
  compareScenarios(THREE_BROKER_SCENARIOS, startThreeBrokers);
});

// Scenarios run one at a time. Kafka verifies concurrent transactional writes in one batch, and
// then chooses the error codes of all of them by the API version of one.
function compareScenarios(
  scenarios: readonly [string, Scenarios[string]][],
  start: () => Promise<Targets>,
): void {
  let started: Promise<Targets> | undefined;

  for (const [index, [name, scenario]] of scenarios.entries()) {
    it(name, async () => {
      const targets = await (started ??= start());
      const prefix = `scenario-${index}-`;
      const kafkaSide = await record(scenario, targets.kafka, prefix);
      expect(findUnexpectedErrors(kafkaSide)).toEqual([]);
      for (const { api, version } of kafkaSide.exchanges) sentVersions.add(`${api} v${version}`);

      const fakeSide = await record(scenario, targets.fake, prefix);
      const unknown = findDifferences(kafkaSide, fakeSide).filter((difference) => {
        const known = KNOWN_DIFFERENCES.find((known) => isKnown(known, name, difference));
        if (known) seenFields.get(known)!.add(difference.field);
        return !known;
      });
      expect(unknown).toEqual([]);
    });
  }

  it("shuts down and stops listening", async () => {
    const targets = await started;
    await targets?.close();
    for (const port of targets ? [...targets.kafka.ports, ...targets.fake.ports] : []) {
      await expect(RawClient.connect(port)).rejects.toThrow("ECONNREFUSED");
    }
  });
}

it("the scenarios send every version of every API that the fake advertises", () => {
  const advertised = new FakeBroker().supportedApis.flatMap(({ apiKey }) => {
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
  const page = text.replaceAll(/\s+/g, " ");
  expect(KNOWN_DIFFERENCES.filter(({ guide }) => !page.includes(guide))).toEqual([]);
});
