import { describe, expect, it } from "vitest";
import { Deployment } from "../../support/deployment.ts";

describe("A consumer that has moved back to before the first record that it fetched", () => {
  it("detects a second truncation", () =>
    new Deployment().run(async (deployment) => {
      const { cluster } = deployment;
      for (const value of "abcd") cluster.appendRecords("orders", [value]);
      const consumer = await deployment.connectConsumer({ from: 3n });
      const values: string[] = [];
      void consumer.forEach((record) => values.push(record.text()));
      await deployment.sleep(3_000);
      cluster.truncate("orders", 0, 2n);
      await deployment.sleep(3_000);
      cluster.truncate("orders", 0, 1n);
      cluster.appendRecords("orders", ["x", "y"]);
      await deployment.sleep(3_000);
      expect(values).toEqual(["d", "x", "y"]);
    }));
});
