// An option that is `undefined` means the same as one that is left out.

import { describe, expect, it } from "vitest";
import { connectCluster, connectProducer } from "kafka-wire";
import { FakeCluster, memoryDial } from "kafka-wire/testing";
import { validateSasl } from "../../codec/client/connection/sasl_options.ts";
import { type AnyTable, resolveOptions } from "../../codec/client/machine/options.ts";
import { CONSUMER_OPTIONS } from "../../codec/client/consumer/options.ts";
import { PRODUCER_OPTIONS } from "../../codec/client/producer/options.ts";

describe("a client", () => {
  for (const [name, table] of Object.entries({ PRODUCER_OPTIONS, CONSUMER_OPTIONS })) {
    it(`uses the default for each undefined option of ${name}`, () => {
      const given = { bootstrapServers: "a:1", seed: 1, clock: { nowMs() {}, schedule() {} } };
      const unset = Object.fromEntries(Object.keys(table).map((option) => [option, undefined]));
      const resolve = (options: object) =>
        resolveOptions<object, object>({ ...options, ...given, dialer }, table as AnyTable);
      const dialer = { open() {} };
      expect(resolve(unset)).toEqual(resolve({}));
    });
  }

  it("connects and sends with undefined in nested options and in a record", async () => {
    const kafka = new FakeCluster({ topics: [{ name: "t" }], sasl: { users: { ann: "secret" } } });
    const producer = await connectProducer({
      dialer: memoryDial(kafka.brokers, { clock: undefined }),
      bootstrapServers: kafka.bootstrapServers,
      tls: false,
      clientId: undefined,
      transactionalId: undefined,
      maxApiVersions: { ApiVersions: undefined, Produce: undefined },
      sasl: { mechanism: "PLAIN", username: "ann", password: "secret", delegationToken: undefined },
    });
    const record = { topic: "t", value: "x", key: undefined, partition: undefined };
    expect((await producer.send(record)).offset).toBe(0n);
    await producer.close({ timeoutMs: undefined });
  });

  it("accepts client credentials with an undefined token, and the reverse", () => {
    const mechanism = "OAUTHBEARER";
    const credentials = { tokenEndpointUrl: "https://idp/token", clientId: "a", clientSecret: "b" };
    const withoutToken = { mechanism, token: undefined, ...credentials } as const;
    const withToken = { mechanism, token: () => "t", tokenEndpointUrl: undefined } as const;
    expect(validateSasl(withoutToken)).toBe(withoutToken);
    expect(validateSasl(withToken)).toBe(withToken);
  });

  it("still rejects a password that is undefined", async () => {
    const sasl = { mechanism: "PLAIN", username: "ann", password: undefined! } as const;
    await expect(connectCluster({ bootstrapServers: "a:1", sasl })).rejects
      .toThrow("sasl.password");
  });
});

describe("FakeCluster", () => {
  it("gives a topic the default replication factor", () => {
    const topics = [{ name: "t", replicationFactor: undefined }];
    const kafka = new FakeCluster({ brokers: 3, topics });
    expect(kafka.topic("t")!.partitions[0]!.replicas).toHaveLength(3);
  });

  it("gives a node the options of the cluster", () => {
    const nodes = [{ throttleTimeMs: undefined }];
    const kafka = new FakeCluster({ throttleTimeMs: 7, brokers: nodes, controllers: nodes });
    kafka.addBroker(nodes[0]);
    const servers = [...kafka.brokers, ...kafka.controllers];
    expect(servers.map(({ throttleTimeMs }) => throttleTimeMs)).toEqual([7, 7, 7]);
  });
});
