// SASL sessions that end before Kafka allows their renewal, as with a token that is about to expire.

import { describe, expect } from "vitest";
import { SaslAuthenticateServer } from "kafka-wire/messages/sasl-authenticate";
import { type Deployment, ONE_BROKER, ONE_PARTITION, scenario } from "../../support/kit.ts";
import { range } from "../../support/lists.ts";

const LOGIN = {
  tls: false,
  sasl: { mechanism: "PLAIN", username: "alice", password: "secret" },
} as const;

const withSessionsOf = (lifetimeMs: number) => ({
  ...ONE_BROKER,
  ...ONE_PARTITION,
  sasl: { users: { alice: "secret" } },
  defaultConfigs: { "connections.max.reauth.ms": `${lifetimeMs}` },
});

/** Sends ten records with pauses between them, and returns how many have reached the log. */
async function trickle(t: Deployment, acks: 0 | "all"): Promise<number> {
  const producer = await t.connectProducer({ ...LOGIN, acks });
  const send = (i: number) =>
    t.sleep(i * 300).then(() => producer.send({ topic: "orders", value: "x" }));
  await Promise.all(range(1, 11).map(send));
  await t.sleep(1_000);
  return (await t.cluster.readRecords("orders")).length;
}

describe("a producer with short SASL sessions", () => {
  scenario("loses no record with acks: 0", async (t) => {
    expect(await trickle(t, 0)).toBe(10);
  }, withSessionsOf(500));

  scenario("delivers if a session lasts only a few round trips", async (t) => {
    t.link = { latencyMs: 20 };
    expect(await trickle(t, "all")).toBe(10);
  }, withSessionsOf(70));

  scenario(
    "delivers if the broker reports a session of 1 ms, and does not enforce it",
    async (t) => {
      t.link = { latencyMs: 20 };
      t.edit(SaslAuthenticateServer, { sessionLifetimeMs: 1n });
      expect(await trickle(t, "all")).toBe(10);
    },
    withSessionsOf(3_600_000),
  );
});
