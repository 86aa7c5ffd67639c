import { describe, expect, it } from "vitest";
import { Deployment } from "../../support/deployment.ts";

describe("An idle consumer", () => {
  it("commits again after a late request has moved the group's offset back", () =>
    new Deployment().run(async (deployment) => {
      const { cluster } = deployment;
      const getCommitted = () => cluster.offsets.get("billing", "orders", 0)!;
      cluster.appendRecords("orders", ["a", "b"]);
      const consumer = await deployment.connectConsumer({ groupId: "billing" });
      void consumer.forEach(() => {});
      await deployment.sleep(6_000);
      cluster.offsets.commit("billing", { ...getCommitted(), offset: 1n });
      await deployment.sleep(6_000);
      expect(getCommitted().offset).toBe(2n);
    }));
});
