import { describe, expect, it } from "vitest";
import { connectAdmin, connectConsumer, connectProducer, connectShareConsumer } from "kafka-wire";
import { FakeCluster } from "kafka-wire/testing";
import { CONSUMER_OPTIONS } from "../../codec/client/consumer/options.ts";
import { CONTEXT_OPTIONS } from "../../codec/client/context/options.ts";
import type { AnyTable } from "../../codec/client/machine/options.ts";
import { PRODUCER_OPTIONS } from "../../codec/client/producer/options.ts";
import { SHARE_CONSUMER_OPTIONS } from "../../codec/client/share_consumer/options.ts";
import { catchRejection } from "../support/promises.ts";

const toHint = (name: string, option: string) => `"${name}". Did you mean "${option}"?`;

describe("a Java property in place of an option", () => {
  const clients = [
    [connectProducer, PRODUCER_OPTIONS],
    [connectConsumer, CONSUMER_OPTIONS],
    [connectShareConsumer, SHARE_CONSUMER_OPTIONS],
    [connectAdmin, CONTEXT_OPTIONS],
  ] as const;
  for (const [connect, table] of clients) {
    it(`is rejected by ${connect.name} with the name of the option`, async () => {
      const options: Record<string, string> = {
        "broker.redirector": "redirector",
        "sasl.jaas.config": "sasl",
        "security.protocol": "tls",
        "ssl.truststore.location": "tls",
      };
      for (const [option, { property }] of Object.entries(table as AnyTable)) {
        if (property?.includes(".")) options[property] = option;
      }
      const message = `${await catchRejection(connect(options as never))}`;
      const hints = Object.entries(options).map(([name, option]) => toHint(name, option));
      expect(hints.filter((hint) => !message.includes(hint))).toEqual([]);
    });
  }

  it("is rejected by a fake cluster with the name of the option", () => {
    for (const [name, option] of [["broker.pod", "pod"], ["broker.rack", "rack"]] as const) {
      expect(() => new FakeCluster({ brokers: [{ [name]: "a" }] })).toThrow(toHint(name, option));
    }
    expect(() => new FakeCluster({ "canary.partition.interval": 5 } as never))
      .toThrow('Did you mean "canaryInterval"?');
    expect(() => new FakeCluster({ "canary.pod.name": "a" } as never))
      .toThrow('Did you mean "canaryPod"?');
  });
});
