import { describe, expect, it } from "vitest";
import { FetchServer } from "kafka-wire/messages/fetch";
import { ShareFetchServer } from "kafka-wire/messages/share-fetch";
import type { Deployment } from "../../support/kit.ts";
import { catchClientError } from "../../support/promises.ts";
import { createSite } from "./fixtures.ts";

const CRC_OFFSET = 17;

/** Returns a cluster with one record, whose broker returns it with a checksum of zero. */
async function setUp(): Promise<Deployment> {
  const site = createSite();
  const [producer, admin] = [await site.connectProducer(), await site.connectAdmin()];
  await site.clock.run(producer.send({ topic: "orders", value: "v" }));
  await site.clock.run(
    admin.alterConfigs({ group: "g" }, { "share.auto.offset.reset": "earliest" }),
  );
  await site.clock.run(Promise.all([producer.close(), admin.close()]));
  for (const api of [FetchServer, ShareFetchServer] as (typeof FetchServer)[]) {
    site.cluster.broker(1).on(api, (request, context) => {
      const response = context.next(request)!;
      for (const partition of response.responses!.flatMap(({ partitions }) => partitions)) {
        const records = partition.records?.slice().fill(0, CRC_OFFSET, CRC_OFFSET + 4);
        Object.assign(partition, { records });
      }
      return response;
    });
  }
  return site;
}

for (const connect of ["connectConsumer", "connectShareConsumer"] as const) {
  describe(`a wrong checksum with ${connect}`, () => {
    async function readFirst(options: { checkCrcs?: boolean }): Promise<string | undefined> {
      const site = await setUp();
      const consumer = await site[connect]({ ...options, acknowledgementMode: "implicit" });
      const read = async () => {
        for await (const record of consumer) return record.text();
      };
      return await site.clock.run(read().finally(() => consumer.close().catch(() => {})));
    }

    it("stops the consumer, and the error does not advise to ignore it", async () => {
      const error = await catchClientError(readFirst({}));
      expect(error.reason).toBe("CORRUPT_BATCH");
      expect(error.message).not.toMatch(/check\.?crcs/i);
    });

    it("is ignored with checkCrcs: false", async () => {
      expect(await readFirst({ checkCrcs: false })).toBe("v");
    });
  });
}
