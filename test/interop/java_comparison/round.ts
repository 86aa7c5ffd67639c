// Declares the tests of the comparison, which the short and the full round share.

import { existsSync } from "node:fs";
import { describe, expect, it } from "vitest";
import { Broker } from "../broker.ts";
import { downloadKafka } from "../clients.ts";
import { compare } from "./compare.ts";
import { play } from "./interpreter.ts";
import { JavaDriver } from "./java_driver.ts";
import { OurDriver } from "./our_driver.ts";
import { countRows, listIgnoredProperties } from "./page.ts";
import { isIgnored } from "./properties.ts";
import { ADMIN_SCENARIOS } from "./scenarios/admin.ts";
import { ASSIGN_SCENARIOS } from "./scenarios/assign.ts";
import { COMMIT_SCENARIOS } from "./scenarios/commits.ts";
import { DEPLOYMENT_SCENARIOS } from "./scenarios/deployments.ts";
import { GROUP_SCENARIOS } from "./scenarios/groups.ts";
import { POSITION_SCENARIOS } from "./scenarios/positions.ts";
import { PRODUCER_SCENARIOS } from "./scenarios/producer.ts";
import { createRandomScenario } from "./scenarios/random.ts";
import { SHARE_SCENARIOS } from "./scenarios/share.ts";
import { SUBSCRIBE_SCENARIOS } from "./scenarios/subscribe.ts";
import { TRANSACTION_SCENARIOS } from "./scenarios/transactions.ts";
import { BROKER_PROPERTIES, Stage } from "./stage.ts";

const SCENARIOS = {
  "the producer": PRODUCER_SCENARIOS,
  "positions": POSITION_SCENARIOS,
  "commits": COMMIT_SCENARIOS,
  "groups": GROUP_SCENARIOS,
  "changes of the subscription": SUBSCRIBE_SCENARIOS,
  "assigned partitions with a group": ASSIGN_SCENARIOS,
  "deployments": DEPLOYMENT_SCENARIOS,
  "transactions": TRANSACTION_SCENARIOS,
  "the share consumer": SHARE_SCENARIOS,
  "the admin client": ADMIN_SCENARIOS,
};

export async function declareRound(options: { isDeep: boolean; seeds: number }): Promise<void> {
  await downloadKafka();
  // The JVM compiles its driver while the broker starts.
  const drivers = { java: new JavaDriver(), ours: new OurDriver() };
  const broker = await Broker.start({ KAFKA_EXTRA: BROKER_PROPERTIES });
  const stage = await Stage.connect({ plaintext: broker.port, sasl: broker.ports.saslPlaintext });
  const properties = await drivers.java.listProperties();

  const random = Array.from({ length: options.seeds }, (_, i) => createRandomScenario(i + 1));
  let runCount = 0;
  for (const [subject, scenarios] of Object.entries({ ...SCENARIOS, random })) {
    describe.concurrent(subject, () => {
      for (const scenario of scenarios.filter(({ isDeep }) => options.isDeep || !isDeep)) {
        it(scenario.name, async () => {
          const id = ++runCount;
          const [java, ours] = await Promise.all([
            play(scenario, { own: drivers.java, other: drivers.ours }, stage, `java-${id}-`),
            play(scenario, { own: drivers.ours, other: drivers.java }, stage, `ours-${id}-`),
          ]);
          const { problems, transcript } = compare(scenario, java, ours);
          expect(problems, `\n${transcript}\n`).toEqual([]);
        });
      }
    });
  }

  describe("the page of differences", () => {
    it("has one row for each pinned difference", () => {
      const rows = Object.values(SCENARIOS).flat()
        .flatMap(({ steps }) => steps.flatMap(({ differs }) => differs?.row ?? []));
      expect(rows.filter((row) => countRows(row) !== 1)).toEqual([]);
    });

    for (const kind of ["producer", "consumer", "share consumer"] as const) {
      it(`lists the properties of Java's ${kind} that are neither applied nor rejected`, () => {
        // Java's share consumer has the consumer's config class.
        const names = properties[kind === "producer" ? kind : "consumer"].sort();
        const listed = listIgnoredProperties(kind);
        const matches = (entry: string, name: string) =>
          entry.endsWith("*") ? name.startsWith(entry.slice(0, -1)) : name === entry;
        expect(names.filter((name) => listed.some((entry) => matches(entry, name))))
          .toEqual(names.filter((name) => isIgnored(kind, name)));
        expect(listed.filter((entry) => !names.some((name) => matches(entry, name)))).toEqual([]);
      });
    }
  });

  it("the test broker shuts down and its directory is removed", async () => {
    await Promise.all([drivers.java.stop(), stage.close()]).finally(() => broker.stop());
    expect(existsSync(broker.directory)).toBe(false);
  });
}
