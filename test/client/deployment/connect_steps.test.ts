// An error describes the step that a connection has reached, whichever limit has ended it.

import { describe, expect } from "vitest";
import type { ClientError, Dial } from "kafka-wire";
import { describeError } from "../../../codec/tools/cli/client/errors.ts";
import { check } from "../../check/run_check.ts";
import { type Deployment, ONE_BROKER, scenario } from "../../support/kit.ts";
import { Network } from "../../support/network.ts";
import { catchClientError } from "../../support/promises.ts";

const LATER_STEPS = /tls|sasl|security\.protocol|respond|accepts|Check the broker\b/;

/** Returns the options for a network in which broker 1 is a listener in this mode. */
function dialInto(site: Deployment, mode: "blackHole" | "silent") {
  const network = new Network(site.cluster.brokers, { clock: site.clock });
  network.listener("broker-1:9092").mode = mode;
  return { dialer: network.dialer };
}

function abortAfter(site: Deployment, ms: number): AbortSignal {
  const controller = new AbortController();
  site.sleep(ms).then(() => controller.abort());
  return controller.signal;
}

function expectNoSocket(error: ClientError): void {
  expect(error.phase).toBe("tcp");
  expect(error.message).not.toMatch(LATER_STEPS);
  expect(describeError(error)).not.toMatch(LATER_STEPS);
}

describe("a port that drops every SYN", () => {
  for (
    const [connect, limit] of [
      ["connectBroker", { socketConnectionSetupTimeoutMs: 1_000 }],
      ["connectBroker", { connectTimeoutMs: null }],
      ["connectProducer", { socketConnectionSetupTimeoutMs: 1_000 }],
      ["connectAdmin", { defaultApiTimeoutMs: 1_000 }],
    ] as const
  ) {
    scenario(`gets advice on the network from ${connect}(${JSON.stringify(limit)})`, async (t) => {
      const error = await catchClientError(t[connect]({ ...dialInto(t, "blackHole"), ...limit }));
      expectNoSocket(error);
      expect(error.advice).toContain("Check the address and the network");
    }, ONE_BROKER);
  }

  scenario("is named by a signal's error", async (t) => {
    const options = { ...dialInto(t, "blackHole"), signal: abortAfter(t, 1_000) };
    const error = await catchClientError(t.connectConsumer(options));
    expectNoSocket(error);
    expect(error.problem).toContain("still connecting to broker-1:9092");
  }, ONE_BROKER);

  for (const limit of [{ requestTimeoutMs: 1_000 }, { defaultApiTimeoutMs: 1_000 }]) {
    scenario(`behind a tunnel is not a slow broker with ${JSON.stringify(limit)}`, async (t) => {
      const { open } = dialInto(t, "silent").dialer;
      const capabilities = { confirmsConnect: false };
      const dialer = { open, capabilities };
      expectNoSocket(await catchClientError(t.connectCluster({ dialer, ...limit })));
    }, ONE_BROKER);
  }

  scenario("does not pass for open when the check's own limit ends the attempt", async (t) => {
    const { dialer } = dialInto(t, "blackHole");
    const nowMs = () => t.clock.nowMs();
    const clock = {
      nowMs,
      // The connection's timers are late, as in a process that has been blocked.
      schedule: (ms: number, fire: () => void) => t.clock.schedule(ms < 1_000 ? 2_000 : ms, fire),
    };
    const { text } = await check(t, { dialer, clock, timeoutMs: 3_000 });
    expect(text).toContain("error broker-1:9092 cannot be reached");
    expect(text).not.toMatch(LATER_STEPS);
  }, ONE_BROKER);

  scenario("proves no DNS entry to the check if the dialer connects by name", async (t) => {
    const { text } = await check(t, { dialer: dialInto(t, "blackHole").dialer.open });
    expect(text).not.toContain("passed");
  }, ONE_BROKER);
});

scenario("a silent listener still gets advice on the security settings", async (t) => {
  const sasl = { mechanism: "PLAIN", username: "u", password: "p" } as const;
  const connecting = t.connectBroker({ ...dialInto(t, "silent"), sasl, tls: false });
  expect((await catchClientError(connecting)).advice).toContain("Check the tls and sasl options");
}, ONE_BROKER);

scenario("the check does not take a slow lookup for a missing DNS entry", async (t) => {
  const dialer = { ...dialInto(t, "silent").dialer, resolve: () => new Promise<never>(() => {}) };
  expect((await check(t, { dialer })).text).toContain("broker-1:9092 cannot be resolved in time");
}, ONE_BROKER);

describe("a server that hangs up after rejecting a version of ApiVersions", () => {
  const OLD = { brokers: 1, versions: { ApiVersions: { max: 2 } } };

  function dialStrictServer(site: Deployment): Dial {
    const network = new Network(site.cluster.brokers, { clock: site.clock, latencyMs: 1 });
    network.onRequest = ({ apiName, apiVersion, socket }) => {
      if (apiName === "ApiVersions" && apiVersion > 2) queueMicrotask(() => socket.close());
    };
    return network.dial;
  }

  scenario("is explained with the cap to set", async (t) => {
    const dialer = dialStrictServer(t);
    const { message } = await catchClientError(t.connectProducer({ dialer }));
    expect(message).toMatch(
      /rejected ApiVersions version 3, so the client tried version 2.*maxApiVersions/,
    );
    expect((await check(t, { dialer })).text).toMatch(/tried version 2.*max\.api\.versions/);
  }, OLD);

  scenario("is reached by the next attempt", async (t) => {
    const admin = await t.connectAdmin({ dialer: dialStrictServer(t), retryConnect: true });
    expect(await admin.listTopics()).toEqual(["orders"]);
  }, OLD);
});
