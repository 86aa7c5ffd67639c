import { setTimeout } from "node:timers/promises";
import { setFlagsFromString } from "node:v8";
import { runInNewContext } from "node:vm";
import { expect, it } from "vitest";
import { Deployment, ONE_BROKER } from "../../../support/kit.ts";
import { range } from "../../../support/lists.ts";

it("a consumer frees finished records while the rest of their batch is buffered", async () => {
  const t = new Deployment(ONE_BROKER);
  t.cluster.appendRecords("orders", range(0, 10).map(String));
  const consumer = await t.connectConsumer();
  const references: WeakRef<object>[] = [];
  async function readHalf(): Promise<void> {
    for await (const record of consumer) if (references.push(new WeakRef(record)) === 5) break;
  }
  await t.clock.run(readHalf());
  await setTimeout(0); // A `WeakRef` keeps its target until the current task ends.
  setFlagsFromString("--expose-gc");
  runInNewContext("gc")();
  expect(references[1]!.deref()).toBeUndefined();
  await t.clock.run(consumer.close());
});
