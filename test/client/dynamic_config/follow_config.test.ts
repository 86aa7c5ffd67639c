import { describe, expect, it } from "vitest";
import { type BrokerClient, connectBroker, ErrorCode, OptionsError } from "kafka-wire";
import {
  type ConfigFollower,
  type DynamicConfigEvent,
  followConfig,
  type FollowConfigOptions,
} from "kafka-wire/dynamic-config";
import { DescribeConfigsServer } from "kafka-wire/messages/describe-configs";
import { IncrementalAlterConfigs } from "kafka-wire/messages/incremental-alter-configs";
import {
  ClientConfigStore,
  enableClientConfigs,
  FakeBroker,
  memoryDial,
  VirtualClock,
} from "kafka-wire/testing";
import { ClusterWorld } from "../cluster_client/worlds.ts";
import { LOCKED, MANAGED, type Role, SESSION, STATIC } from "./config_harness.ts";

const MAX_AGE_MS = 300_000;
const PROBE = "ListConfigResources";
const DESCRIBE = "DescribeConfigs";

/** A fake broker, a client and a follower. The default broker supports KIP-649. */
class Fixture {
  readonly clock = new VirtualClock();
  readonly store = new ClientConfigStore();
  readonly broker: FakeBroker;
  readonly events: DynamicConfigEvent[] = [];
  isGateOpen = false;
  client!: BrokerClient;
  follower!: ConfigFollower;

  constructor(broker?: FakeBroker) {
    this.broker = broker ?? new FakeBroker();
    if (!broker) enableClientConfigs(this.broker, { store: this.store });
  }

  async start(role: Role, options: Partial<FollowConfigOptions> = {}): Promise<this> {
    const { clock } = this;
    const dialer = memoryDial(this.broker, { clock });
    this.client = await connectBroker({ dialer, host: "localhost", port: 9092, clock });
    const defaults = { seed: 1, clientId: "shop", role, config: STATIC, clock };
    this.follower = followConfig(this.client, {
      ...defaults,
      onEvent: (event) => event.type === "dynamicConfig" && this.events.push(event.detail),
      ...options,
    });
    void this.follower.gate.then(() => this.isGateOpen = true);
    await clock.advance(0);
    return this;
  }

  /** Closes only the client, which must stop the follower too. */
  async end(): Promise<void> {
    await this.clock.run(this.client.close());
    await this.clock.advance(0);
    expect(this.clock.pending).toBe(0);
  }

  /** Advances the clock past the next poll. */
  async poll(): Promise<void> {
    await this.clock.advance(1.1 * MAX_AGE_MS + 1);
  }

  get requests(): string[] {
    return this.broker.requests.map(({ apiName }) => apiName).filter(isConfigApi);
  }

  get eventTypes(): string[] {
    return this.events.map(({ type }) => type);
  }
}

function isConfigApi(name: string): boolean {
  return name === PROBE || name === DESCRIBE;
}

describe("followConfig", () => {
  it("applies the default, then the client ID's value, then the static value again", async () => {
    const fixture = new Fixture();
    fixture.store.put("", "acks", "0");
    const { follower, store } = await fixture.start("producer");
    expect(follower.values)
      .toEqual({ acks: 0, sessionTimeoutMs: 45_000, heartbeatIntervalMs: 3_000 });
    const configs = [{ name: "acks", configOperation: 0, value: "all" }];
    const resources = [{ resourceType: 9, resourceName: "shop", configs }];
    await fixture.client.call(IncrementalAlterConfigs, { resources, validateOnly: false });
    await fixture.clock.advance(0.9 * MAX_AGE_MS - 1);
    expect(follower.values.acks).toBe(0);
    await fixture.clock.advance(0.2 * MAX_AGE_MS + 2);
    expect(follower.values.acks).toBe(-1);
    store.put("shop", "acks", null);
    store.put("", "acks", null);
    await fixture.poll();
    expect(follower.values.acks).toBe(1);
    expect(fixture.requests).toEqual([PROBE, DESCRIBE, DESCRIBE, DESCRIBE]);
    await fixture.end();
  });
  it("reads only the default for a generated client ID", async () => {
    const fixture = new Fixture();
    fixture.store.put("", "acks", "all");
    fixture.store.put("shop", "acks", "0");
    await fixture.start("producer", { clientIdGenerated: true });
    expect(fixture.follower.values.acks).toBe(-1);
    await fixture.end();
  });
  it("uses the configured resource type", async () => {
    const fixture = new Fixture(new FakeBroker());
    enableClientConfigs(fixture.broker, { resourceType: 77 }).put("shop", "acks", "all");
    await fixture.start("producer", { resourceType: 77 });
    expect(fixture.follower.values.acks).toBe(-1);
    await fixture.end();
  });
  it("rolls back a session timeout only after INVALID_SESSION_TIMEOUT", async () => {
    const fixture = new Fixture();
    fixture.store.put("shop", SESSION, "10000");
    const { follower } = await fixture.start("consumer");
    follower.joinRejected(ErrorCode.REBALANCE_IN_PROGRESS);
    expect(follower.values.sessionTimeoutMs).toBe(10_000);
    follower.joinRejected(ErrorCode.INVALID_SESSION_TIMEOUT);
    await fixture.poll();
    expect(follower.values.sessionTimeoutMs).toBe(45_000);
    await fixture.end();
  });
  it("keeps its values and warns once while DescribeConfigs returns an error", async () => {
    const fixture = new Fixture();
    fixture.store.put("shop", "acks", "all");
    await fixture.start("producer");
    fixture.broker.injectFault({ kind: "error", api: DESCRIBE, errorCode: 31, times: 2 });
    fixture.store.put("shop", "acks", null);
    await fixture.poll();
    await fixture.poll();
    expect(fixture.follower.values.acks).toBe(-1);
    await fixture.poll();
    expect(fixture.eventTypes).toEqual(["applied", "warning", "applied"]);
    await fixture.end();
  });
  it("keeps its values if the broker stops supporting the proposal", async () => {
    const fixture = new Fixture();
    fixture.store.put("shop", "acks", "all");
    await fixture.start("producer");
    fixture.broker.injectFault({ kind: "error", api: DESCRIBE, errorCode: 42 });
    await fixture.poll();
    await fixture.poll();
    expect(fixture.requests).toEqual([PROBE, DESCRIBE, DESCRIBE]);
    expect([fixture.follower.values.acks, fixture.eventTypes.at(-1)]).toEqual([-1, "disabled"]);
    await fixture.end();
  });
  for (
    const [fields, event] of [
      [{ resourceName: "other" }, { type: "disabled", reason: "other-resource" }],
      [{ resourceType: 16 }, { type: "disabled", reason: "other-resource" }],
      [null, { type: "warning", code: "DESCRIBE_ERROR" }],
    ] as const
  ) {
    it(`applies nothing from a response with the result ${JSON.stringify(fields)}`, async () => {
      const fixture = new Fixture();
      fixture.store.put("shop", "acks", "0");
      fixture.broker.on(DescribeConfigsServer, (request, context) => {
        const response = context.next(request)!;
        return { ...response, results: fields ? [{ ...response.results[0]!, ...fields }] : [] };
      });
      await fixture.start("producer");
      expect(fixture.events).toMatchObject([event]);
      await fixture.end();
    });
  }
  it("backs off while DescribeConfigs receives no response", async () => {
    const fixture = new Fixture();
    fixture.store.put("shop", "acks", "all");
    const repair = fixture.broker.injectFault({ kind: "close", api: DESCRIBE, times: Infinity });
    await fixture.start("producer");
    await fixture.clock.advance(10_000);
    expect(fixture.requests.length).toBeLessThan(20);
    repair();
    await fixture.clock.advance(3_000);
    expect(fixture.follower.values.acks).toBe(-1);
    await fixture.end();
  });
  it("returns to its shortest backoff once an outage has ended", async () => {
    const fixture = new Fixture();
    const { broker, clock, store } = fixture;
    const fault = { kind: "silence", api: DESCRIBE, times: Infinity } as const;
    const repairFirst = broker.injectFault(fault);
    await fixture.start("producer", { retryBackoffMs: 10_000, retryBackoffMaxMs: 200_000 });
    await clock.advance(600_000);
    repairFirst();
    await fixture.poll();

    store.put("shop", "acks", "all");
    const repairSecond = broker.injectFault(fault);
    const { length } = fixture.requests;
    for (let i = 0; i < 330 && fixture.requests.length === length; i++) await clock.advance(1_000);
    await clock.advance(61_000); // The poll that has just started times out.
    repairSecond();
    await clock.advance(20_000);
    expect(fixture.follower.values.acks).toBe(-1);
    await fixture.end();
  });
  it("tries again after its retry backoff if a call has timed out", async () => {
    const fixture = new Fixture();
    fixture.store.put("shop", "acks", "all");
    const repair = fixture.broker.injectFault({ kind: "silence", api: DESCRIBE, times: Infinity });
    await fixture.start("producer", { retryBackoffMs: 50_000, retryBackoffMaxMs: 50_000 });
    await fixture.clock.advance(59_000);
    repair();
    await fixture.clock.advance(41_000);
    expect(fixture.events).toEqual([]);
    await fixture.clock.advance(20_000);
    expect(fixture.follower.values.acks).toBe(-1);
    await fixture.end();
  });
  it("says in its events what has changed, what is ignored and what has failed", async () => {
    const lines: string[] = [];
    for (const [config, acks] of [[STATIC, "all"], [LOCKED, "1"]] as const) {
      const fixture = new Fixture();
      fixture.store.put("shop", "acks", acks);
      if (config === LOCKED) {
        fixture.broker.injectFault({ kind: "error", api: DESCRIBE, errorCode: 31 });
      }
      await fixture.start("producer", {
        config,
        onEvent: ({ level, message }) => level !== "debug" && lines.push(`${level}: ${message}`),
      });
      await fixture.poll();
      await fixture.end();
    }
    expect(lines).toEqual([
      "info: Dynamic configuration: acks has changed from 1 to all.",
      "warn: Dynamic configuration: DescribeConfigs failed with error code 31.",
      "info: Dynamic configuration: acks is ignored, because enable.idempotence is true.",
    ]);
  });
  it("polls at most once a millisecond", async () => {
    const fixture = await new Fixture().start("producer", { enabled: true, metadataMaxAgeMs: 0 });
    await fixture.clock.advance(5);
    expect(fixture.requests).toHaveLength(6);
    await fixture.end();
  });
  it("sends nothing with enabled: false", async () => {
    const fixture = await new Fixture().start("consumer", { enabled: false });
    expect(fixture.isGateOpen).toBe(true);
    await fixture.poll();
    expect(fixture.requests).toEqual([]);
    await fixture.end();
  });
});

describe("followConfig with enabled: auto", () => {
  for (
    const [problem, versions, requests, reason] of [
      ["does not know the resource type", {}, [PROBE], "unsupported"],
      ["denies the probe", {}, [PROBE], "denied"],
      ["lacks the API", { [PROBE]: null }, [], "unsupported"],
      ["has only version 0", { [PROBE]: { min: 0, max: 0 } }, [], "unsupported"],
    ] as const
  ) {
    it(`stops quietly if the broker ${problem}`, async () => {
      const broker = new FakeBroker({ versions });
      if (reason === "denied") broker.injectFault({ kind: "error", api: PROBE, errorCode: 31 });
      const fixture = await new Fixture(broker).start("consumer", { clientIdGenerated: true });
      await fixture.poll();
      expect(fixture.requests).toEqual(requests);
      expect(fixture.events).toEqual([{ type: "disabled", reason }]);
      await fixture.end();
    });
  }
  for (const fault of [{ kind: "close" }, { kind: "error", errorCode: -1 }] as const) {
    it(`repeats a probe that failed with ${JSON.stringify(fault)} only at the next poll`, async () => {
      const fixture = new Fixture();
      fixture.broker.injectFault({ ...fault, api: PROBE });
      await fixture.start("producer");
      await fixture.clock.advance(0.8 * MAX_AGE_MS);
      expect(fixture.requests).toEqual([PROBE]);
      await fixture.clock.advance(0.4 * MAX_AGE_MS);
      expect([fixture.requests, fixture.events]).toEqual([[PROBE, PROBE, DESCRIBE], []]);
      await fixture.end();
    });
  }
  it("opens the gate at once, and requests a rejoin when a session timeout arrives", async () => {
    const fixture = new Fixture();
    fixture.store.put("shop", SESSION, "10000");
    fixture.broker.injectFault({ kind: "slow", api: PROBE, delayMs: 500 });
    await fixture.start("consumer");
    expect([fixture.isGateOpen, fixture.events]).toEqual([true, []]);
    await fixture.clock.advance(500);
    expect(fixture.eventTypes).toEqual(["applied", "rejoin"]);
    await fixture.end();
  });
});

describe("followConfig with enabled: true", () => {
  async function startSlowly(delayMs: number, options = {}, role: Role = "consumer") {
    const fixture = new Fixture();
    fixture.store.put("shop", SESSION, "10000");
    fixture.broker.injectFault({ kind: "slow", api: DESCRIBE, delayMs });
    return await fixture.start(role, { enabled: true, ...options });
  }

  it("skips the probe, and warns if the broker lacks support", async () => {
    const fixture = await new Fixture(new FakeBroker()).start("consumer", { enabled: true });
    expect(fixture.isGateOpen).toBe(true);
    await fixture.poll();
    expect([fixture.requests, fixture.eventTypes]).toEqual([[DESCRIBE], ["warning", "disabled"]]);
    await fixture.end();
  });
  it("stops if the broker lacks DescribeConfigs", async () => {
    const broker = new FakeBroker({ versions: { [DESCRIBE]: null } });
    const fixture = await new Fixture(broker).start("producer", { enabled: true });
    expect(fixture.eventTypes).toEqual(["warning", "disabled"]);
    await fixture.end();
  });
  it("opens the gate when the first response has been applied", async () => {
    const fixture = await startSlowly(500);
    await fixture.clock.run(fixture.follower.gate);
    expect([fixture.clock.nowMs(), fixture.follower.values.sessionTimeoutMs])
      .toEqual([500, 10_000]);
    await fixture.end();
  });
  for (const [requestTimeoutMs, gateMs] of [[30_000, 3_000], [2_000, 2_000]] as const) {
    it(`with a request timeout of ${requestTimeoutMs} ms opens the gate after ${gateMs} ms, and applies a late response`, async () => {
      const fixture = await startSlowly(5_000, { requestTimeoutMs });
      await fixture.clock.run(fixture.follower.gate);
      expect(fixture.clock.nowMs()).toBe(gateMs);
      await fixture.clock.advance(5_000);
      expect(fixture.eventTypes).toEqual(["applied", "rejoin"]);
      await fixture.end();
    });
  }
  it("delays neither a producer nor a consumer whose timeouts the broker controls", async () => {
    const producer = await startSlowly(500, {}, "producer");
    const consumer = await startSlowly(500, { config: MANAGED });
    for (const fixture of [producer, consumer]) {
      expect(fixture.isGateOpen).toBe(true);
      await fixture.clock.advance(500);
      await fixture.end();
    }
  });
});

describe("Stopping a config follower", () => {
  it("reverts the values, ends the events and stops polling", async () => {
    const fixture = new Fixture();
    fixture.store.put("", "acks", "all");
    const { follower } = await fixture.start("producer");
    follower.stop();
    follower.stop();
    await fixture.poll();
    expect(follower.values.acks).toBe(1);
    expect(fixture.eventTypes).toEqual(["applied", "reverted"]);
    expect(fixture.requests).toEqual([PROBE, DESCRIBE]);
    await fixture.end();
  });
  for (const enabled of ["auto", true] as const) {
    it(`aborts its call with enabled: ${enabled}`, async () => {
      const { client, clock, brokers } = await new ClusterWorld().begin();
      for (const broker of brokers) broker.injectFault({ kind: "silence" });
      const calls: Promise<unknown>[] = [];
      const call = client.call.bind(client);
      client.call = (api, message, options) => {
        const calling = call(api, message, options);
        calls.push(calling.catch((error) => error));
        return calling;
      };
      const follower = followConfig(client, {
        clientId: "shop",
        role: "consumer",
        config: {},
        enabled,
        clock,
      });
      follower.stop();
      await follower.gate;
      expect(await clock.run(Promise.all(calls))).toMatchObject([{ reason: "ABORTED" }]);
      await clock.run(client.close());
      expect(clock.pending).toBe(0);
    });
  }
});

it("followConfig probes again after a cluster client rebootstraps, and stops when it closes", async () => {
  const world = await new ClusterWorld().begin({ metadataRecoveryRebootstrapTriggerMs: 10_000 });
  const { client, clock, brokers } = world;
  const listRequests = () => [1, 2, 3].flatMap((id) => world.requests(id)).filter(isConfigApi);
  const follower = followConfig(client, { clientId: "shop", role: "producer", config: {}, clock });
  await clock.advance(1_000);
  expect(listRequests()).toEqual([PROBE]);

  for (const broker of brokers) enableClientConfigs(broker).put("shop", "acks", "0");
  const repairs = brokers.map((broker) => broker.injectFault({ kind: "refuse", times: Infinity }));
  for (const broker of brokers) broker.disconnect();
  client.refreshMetadata().catch(() => {});
  await clock.advance(15_000);
  for (const repair of repairs) repair();
  await clock.advance(60_000);
  expect(listRequests().sort()).toEqual([DESCRIBE, PROBE, PROBE]);
  expect(follower.values.acks).toBe(0);
  await world.end();
  expect([follower.values.acks, clock.pending]).toEqual([-1, 0]);
});

it("followConfig polls no more often after a rebootstrap, and tries a rejected value again", async () => {
  const world = await new ClusterWorld().begin({ metadataRecoveryRebootstrapTriggerMs: 10_000 });
  const { client, clock, brokers } = world;
  const countPolls = () =>
    [1, 2, 3].flatMap((id) => world.requests(id)).filter((it) => it === DESCRIBE).length;
  for (const broker of brokers) enableClientConfigs(broker).put("shop", SESSION, "10000");
  const follower = followConfig(client, {
    clientId: "shop",
    role: "consumer",
    config: {},
    clock,
    onEvent() {},
  });
  await clock.advance(1_000);
  follower.joinRejected(ErrorCode.INVALID_SESSION_TIMEOUT);

  const repairs = brokers.map((broker) => broker.injectFault({ kind: "refuse", times: Infinity }));
  for (const broker of brokers) broker.disconnect();
  client.refreshMetadata().catch(() => {});
  await clock.advance(15_000);
  for (const repair of repairs) repair();
  await clock.advance(60_000);
  expect([follower.values.sessionTimeoutMs, countPolls()]).toEqual([10_000, 2]);
  await clock.advance(MAX_AGE_MS);
  expect(countPolls()).toBe(3);
  await world.end();
});

describe("followConfig with invalid arguments", () => {
  const fail = () => {
    throw new Error("The client was used");
  };
  const options = { clientId: "shop", role: "consumer", config: STATIC } as const;
  const follow = (fields: object) => () =>
    followConfig({ call: fail, observe: fail } as never, { ...options, ...fields });

  it("rejects anything other than a client", () => {
    for (const client of [undefined, Promise.resolve(), { call: fail }]) {
      expect(() => followConfig(client as never, options)).toThrow("must be a client");
    }
  });
  for (
    const fields of [
      { clientID: "shop" },
      { clientId: null },
      { role: "admin" },
      { enabled: "yes" },
      ...[0, 2, 4, 8, 16, 32, 128].map((resourceType) => ({ resourceType })),
      { metadataMaxAgeMs: -1 },
      { config: { acks: 2 } },
      { config: { acksLocked: {} } },
    ] as const
  ) {
    it(`rejects ${JSON.stringify(fields)}`, () => {
      expect(follow(fields)).toThrow(OptionsError);
    });
  }
  it("rejects an inconsistent static config", () => {
    expect(follow({ config: { heartbeatIntervalMs: 45_000 } })).toThrow(RangeError);
  });
});
