// A cap can combine versions as no release of Kafka does, so this tries every one.

import { describe, expect, it } from "vitest";
import type { ConsumerOptions, ConsumerRecord } from "kafka-wire";
import { ApiKey } from "kafka-wire/messages";
import type { Deployment } from "../../support/kit.ts";
import { createSite } from "./fixtures.ts";

type Caps = NonNullable<ConsumerOptions["maxApiVersions"]>;
type Group = "classic" | "consumer" | "share";

/** Writes an aborted and two committed records, and reads one with each of two members in turn. */
async function run(site: Deployment, group: Group, maxApiVersions: Caps): Promise<string[]> {
  const { clock } = site;
  const admin = await site.connectAdmin();
  await clock.run(
    admin.alterConfigs(
      { group: "g" },
      { "share.auto.offset.reset": "earliest", "share.isolation.level": "read_committed" },
    ),
  );
  await clock.run(admin.close());
  const producer = await site.connectProducer({ transactionalId: "x", maxApiVersions });
  const write = (value: string) =>
    clock.run(producer.transaction(async (transaction) => {
      await transaction.send({ topic: "orders", value });
      if (value === "aborted") throw value;
    }));
  await write("aborted").catch((error) => error === "aborted" || Promise.reject(error));
  const values: string[] = [];
  for (const value of ["a", "b"]) {
    await write(value);
    const consumer = group === "share"
      ? await site.connectShareConsumer({ maxApiVersions })
      : await site.connectConsumer({ groupId: "g", groupProtocol: group, maxApiVersions });
    const reading = consumer.forEach((record: ConsumerRecord) => values.push(record.text()));
    await clock.run(
      Promise.race([reading, new Promise<void>((end) => clock.schedule(8_000, end))]),
    );
    await clock.run(consumer.close());
  }
  await clock.run(producer.close());
  return values;
}

describe("any one cap", () => {
  for (const group of ["classic", "consumer", "share"] as const) {
    it(`lets transactions and a ${group} group work, or is named in an error`, async () => {
      const uncapped = createSite();
      await run(uncapped, group, {});
      const used = new Map<string, number>();
      for (const { apiKey, apiVersion } of uncapped.cluster.broker(1).requests) {
        const [api] = Object.entries(ApiKey).find(([, key]) => key === apiKey)!;
        used.set(api, Math.max(used.get(api) ?? 0, apiVersion));
      }
      expect(used.size).toBeGreaterThan(8);
      for (const [api, highest] of used) {
        for (let cap = 0; cap < highest; cap++) {
          const outcome = await run(createSite(), group, { [api]: cap }).catch((it) => it);
          if (outcome instanceof Error) {
            expect(outcome.message).toMatch(new RegExp(`the client caps (it|${api}) at ${cap}`));
          } else expect([api, cap, outcome]).toEqual([api, cap, ["a", "b"]]);
        }
      }
    });
  }
});
