// Servers that report no error, but with which a consumer gets nowhere.

import { describe, expect } from "vitest";
import { FetchServer } from "kafka-wire/messages/fetch";
import { type Deployment, scenario } from "../../support/kit.ts";
import { range } from "../../support/lists.ts";
import { connect } from "../share_consumer/fixtures.ts";
import { hideTopicIds, KIP_848 } from "./fixtures.ts";

/** Takes the records out of every Fetch response. Returns a function that ends this. */
function withholdRecords(t: Deployment): () => void {
  let isWithholding = true;
  t.on(FetchServer, (request, next) => {
    const response = next(request);
    const partitions = response?.responses?.flatMap((it) => it.partitions ?? []) ?? [];
    if (isWithholding) { for (const it of partitions) Object.assign(it, { records: null }); }
    return response;
  });
  return () => isWithholding = false;
}

describe("a server that reports a later end, but responds at once without records", () => {
  for (const behind of [1, 3]) {
    scenario(
      `is a stall, and is asked slowly, with ${behind} of 4 partitions behind`,
      async (t) => {
        for (const partition of range(behind)) t.append(5, partition);
        const heal = withholdRecords(t);
        const { consumer, records, events } = await t.start();
        await t.sleep(30_000);
        expect(t.count("Fetch")).toBeLessThan(200);
        expect(consumer.status().error?.message).toMatch(/no record from offset 0.* ends at 5/);
        expect(events("recovered")).toEqual([]);
        heal();
        await t.untilEqual(() => records.length, 5 * behind);
        await t.untilEqual(() => consumer.status().state, "running");
      },
      { brokers: 1, topics: [{ name: "orders", partitions: 4 }] },
    );
  }
});

describe("an assigned topic ID that the metadata never names", () => {
  for (const kind of ["consumer", "share consumer"]) {
    scenario(`is a stall of a ${kind}, until the metadata has it`, async (t) => {
      t.append(1);
      const heal = hideTopicIds(t);
      const { consumer, records, read } = kind === "consumer"
        ? await t.connect(KIP_848)
        : await connect(t);
      read();
      await t.sleep(8_000);
      expect(consumer.status().state).toBe("running");
      await t.sleep(8_000);
      expect(consumer.status().error?.message)
        .toContain(`has the assigned ID ${t.cluster.topic("orders")!.topicId}`);
      heal();
      await t.untilEqual(() => records.length, 1);
      await t.untilEqual(() => consumer.status().state, "running");
    });
  }
});
