import { describe, expect, it } from "vitest";
import { ErrorCode, ListConfigResources } from "kafka-wire/messages";
import { enableClientConfigs, FakeBroker } from "kafka-wire/testing";
import { call } from "./requests.ts";

const KAFKA_RESOURCES = ["32 billing", "16 metrics", "8 1", "4 1", "2 orders"];

function createBroker(): FakeBroker {
  const broker = new FakeBroker({ topics: [{ name: "orders" }] });
  broker.cluster.configs.set(32, "billing", { "consumer.session.timeout.ms": "50000" });
  broker.cluster.configs.set(16, "metrics", { "interval.ms": "1000" });
  broker.cluster.configs.alter(32, "empty", "consumer.session.timeout.ms", null);
  return broker;
}

/** Returns the listed resources, or the error code. */
function list(broker: FakeBroker, resourceTypes: number[], version = 1): string[] | number {
  const response = call(broker, ListConfigResources, { resourceTypes }, version);
  return response.errorCode ||
    response.configResources.map((it) => `${it.resourceType} ${it.resourceName}`);
}

describe("FakeBroker ListConfigResources", () => {
  it("lists the requested types, or all types in Kafka's order", () => {
    expect(list(createBroker(), [])).toEqual(KAFKA_RESOURCES);
    expect(list(createBroker(), [2, 4, 2])).toEqual(["4 1", "2 orders"]);
    expect(list(createBroker(), [], 0)).toEqual(["16 metrics"]);
  });
  it("rejects a request with an unknown type", () => {
    expect(list(createBroker(), [2, 9])).toBe(ErrorCode.UNSUPPORTED_VERSION);
  });
  it("also lists client IDs after enableClientConfigs", () => {
    const broker = createBroker();
    const store = enableClientConfigs(broker);
    expect(list(broker, [9])).toEqual([]);
    store.put("shop", "acks", "1");
    expect(list(broker, [9, 2])).toEqual(["2 orders", "9 shop"]);
    expect(list(broker, [])).toEqual([...KAFKA_RESOURCES, "9 shop"]);
    expect(list(broker, [], 0)).toEqual(["16 metrics"]);
    expect(list(broker, [9, 10])).toBe(ErrorCode.UNSUPPORTED_VERSION);
  });
});
