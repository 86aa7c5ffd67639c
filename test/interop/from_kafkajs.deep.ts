// Runs the migration guide's instructions beside kafkajs, on a real broker.

import { existsSync } from "node:fs";
import { connectAdmin, connectProducer, ErrorCode } from "kafka-wire";
import { expect, it } from "vitest";
import { describeComparisons } from "../docs/from_kafkajs/comparison.ts";
import { COMPARISONS } from "../docs/from_kafkajs/mod.ts";
import { Broker } from "./broker.ts";

const broker = await Broker.start();
const bootstrapServers = `127.0.0.1:${broker.port}`;

// kafkajs gives up while a new broker creates the topics of its coordinators.
const admin = await connectAdmin({ bootstrapServers });
await expect(admin.describeGroup("first")).rejects
  .toMatchObject({ errorCode: ErrorCode.GROUP_ID_NOT_FOUND });
await admin.close();
await (await connectProducer({ bootstrapServers, transactionalId: "first" })).close();

await describeComparisons(COMPARISONS, bootstrapServers);

it("the test broker shuts down and its directory is removed", async () => {
  await broker.stop();
  expect(existsSync(broker.directory)).toBe(false);
});
