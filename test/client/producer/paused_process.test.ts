import { describe, expect, it } from "vitest";
import { Deployment } from "../../support/deployment.ts";

describe("A producer whose process is paused", () => {
  it("fails a record that became overdue before it was sent, without a busy loop", () =>
    new Deployment().run(async (deployment) => {
      const producer = await deployment.connectProducer({
        lingerMs: 500,
        deliveryTimeoutMs: 1_000,
      });
      await producer.send({ topic: "orders", value: "first" });
      const sending = producer.send({ topic: "orders", value: "second" });
      deployment.networks.get(producer)!.pause(5_000);
      await expect(sending).rejects.toMatchObject({ reason: "DELIVERY_TIMEOUT", sent: "no" });
    }));
});
