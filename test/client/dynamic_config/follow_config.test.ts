import { describe, expect, it } from "vitest";
import { type BrokerClient, connectBroker } from "../../../codec/client/promises/mod.ts";
import {
  type ConfigFollower,
  followConfig,
  type FollowConfigOptions,
} from "../../../codec/client/dynamic_config/mod.ts";
import type {
  ClientConfigStore,
  DynamicConfigEvent,
} from "../../../codec/client/dynamic_config/mod.ts";
import { IncrementalAlterConfigs } from "../../../codec/protocol/messages/incremental-alter-configs.ts";
import {
  enableClientConfigs,
  FakeBroker,
  memoryDial,
  VirtualClock,
} from "../../../codec/testing/mod.ts";
import { STATIC } from "./harness.ts";

const MAX_AGE_MS = 300_000;

/** A fake broker, a client and a follower, with the types of the follower's events. */
class Fixture {
  readonly clock = new VirtualClock();
  readonly broker: FakeBroker;
  readonly store: ClientConfigStore | undefined;
  readonly eventTypes: string[] = [];
  client!: BrokerClient;
  follower!: ConfigFollower;

  constructor(broker = new FakeBroker(), supportsClientConfigs = true) {
    this.broker = broker;
    if (supportsClientConfigs) this.store = enableClientConfigs(broker);
  }

  async start(
    role: "producer" | "consumer",
    options: Partial<FollowConfigOptions> = {},
  ): Promise<this> {
    const { clock } = this;
    const dial = memoryDial(this.broker, { clock });
    this.client = await connectBroker({ dialer: dial, host: "localhost", port: 9092, clock });
    const config = { seed: 1, clientId: "shop", role, config: STATIC, clock, ...options };
    this.follower = followConfig(this.client, config);
    void this.#listen(this.follower.events());
    await clock.advance(0);
    return this;
  }

  async end(): Promise<void> {
    this.follower.stop();
    await this.clock.run(this.client.close());
    expect(this.clock.pending).toBe(0);
  }

  /** Advances the clock past the next poll. */
  async poll(): Promise<void> {
    await this.clock.advance(1.1 * MAX_AGE_MS + 1);
  }

  get describeCount(): number {
    return this.broker.requests.filter(({ apiName }) => apiName === "DescribeConfigs").length;
  }

  async #listen(events: AsyncIterable<DynamicConfigEvent>): Promise<void> {
    for await (const event of events) this.eventTypes.push(event.type);
  }
}

describe("followConfig", () => {
  it("applies the default, then the client ID's value, then the static value again", async () => {
    const fixture = new Fixture();
    fixture.store!.put("", "acks", "0");
    await fixture.start("producer");
    await fixture.follower.gate;
    expect(fixture.follower.values).toEqual({
      acks: 0,
      sessionTimeoutMs: 45_000,
      heartbeatIntervalMs: 3_000,
    });
    fixture.store!.put("shop", "acks", "all");
    await fixture.poll();
    expect(fixture.follower.values.acks).toBe(-1);
    fixture.store!.put("shop", "acks", null);
    fixture.store!.put("", "acks", null);
    await fixture.poll();
    expect(fixture.follower.values.acks).toBe(1);
    expect(fixture.eventTypes.filter((type) => type === "applied").length).toBe(3);
    await fixture.end();
  });
  it("opens a consumer's gate after the first response and rolls back a rejected session timeout", async () => {
    const fixture = new Fixture();
    fixture.store!.put("shop", "session.timeout.ms", "10000");
    await fixture.start("consumer");
    await fixture.clock.run(fixture.follower.gate);
    expect(fixture.clock.nowMs()).toBe(0);
    expect(fixture.follower.values.sessionTimeoutMs).toBe(10_000);
    expect(fixture.eventTypes).toEqual(["applied", "rejoin", "gateOpened"]);
    fixture.follower.joinRejected(26);
    expect(fixture.follower.values.sessionTimeoutMs).toBe(45_000);
    await fixture.end();
  });
  it("opens the gate after gateMs if the broker does not respond, and retries", async () => {
    const fixture = new Fixture();
    fixture.broker.injectFault({ kind: "silence", api: "DescribeConfigs" });
    await fixture.start("consumer", { gateMs: 2_000 });
    await fixture.clock.run(fixture.follower.gate);
    expect(fixture.clock.nowMs()).toBe(2_000);
    fixture.store!.put("", "heartbeat.interval.ms", "5000");
    await fixture.clock.advance(60_000);
    expect(fixture.follower.values.heartbeatIntervalMs).toBe(5_000);
    await fixture.end();
  });
  it("stops polling without a warning when a broker responds as Kafka 4.4 does", async () => {
    const fixture = await new Fixture(new FakeBroker(), false).start("consumer");
    await fixture.clock.run(fixture.follower.gate);
    expect(fixture.eventTypes).toEqual(["disabled", "gateOpened"]);
    await fixture.poll();
    expect(fixture.describeCount).toBe(1);
    fixture.follower.rebootstrapped();
    await fixture.clock.advance(0);
    expect(fixture.describeCount).toBe(2);
    await fixture.end();
  });
  it("stops polling if the broker does not support DescribeConfigs", async () => {
    const fixture = new Fixture(new FakeBroker({ versions: { DescribeConfigs: null } }), false);
    await fixture.start("producer", { enabled: true });
    expect(fixture.eventTypes).toEqual(["warning", "disabled"]);
    await fixture.end();
  });
  it("reverts to the static config when switched off", async () => {
    const fixture = new Fixture();
    fixture.store!.put("", "acks", "all");
    await fixture.start("producer");
    expect(fixture.follower.values.acks).toBe(-1);
    fixture.follower.enable(false);
    expect(fixture.follower.values.acks).toBe(1);
    await fixture.end();
  });
  it("applies a value set with IncrementalAlterConfigs", async () => {
    const fixture = await new Fixture().start("producer");
    const alter = (value: string) =>
      fixture.client.call(IncrementalAlterConfigs, {
        resources: [{
          resourceType: 9,
          resourceName: "shop",
          configs: [{ name: "acks", configOperation: 0, value }],
        }],
        validateOnly: false,
      });
    expect((await alter("2")).responses).toMatchObject([{ errorCode: 42, resourceType: 9 }]);
    expect((await alter("all")).responses).toMatchObject([{ errorCode: 0, resourceName: "shop" }]);
    await fixture.poll();
    expect(fixture.follower.values.acks).toBe(-1);
    await fixture.end();
  });
  it("keeps its values if the client is closed first", async () => {
    const fixture = await new Fixture().start("consumer");
    await fixture.clock.run(fixture.client.close());
    await fixture.poll();
    expect(fixture.follower.values.acks).toBe(1);
    await fixture.end();
  });
  it("delivers the events from startup to the first subscriber", async () => {
    const client = { call: () => new Promise<never>(() => {}) };
    const clock = new VirtualClock();
    const follower = followConfig(client, {
      clientIdGenerated: true,
      clientId: "producer-1",
      role: "producer",
      config: STATIC,
      clock,
    });
    const first = await follower.events().next();
    expect(first.value).toMatchObject({ type: "warning", seq: 0 });
    follower.stop();
    expect(clock.pending).toBe(0);
  });

  it("needs only the settings of its role", async () => {
    const producer = await new Fixture().start("producer", { config: { acks: 1 } });
    expect(producer.follower.values.acks).toBe(1);
    producer.store!.put("shop", "acks", "0");
    await producer.poll();
    expect(producer.follower.values.acks).toBe(0);
    await producer.end();

    const config = { sessionTimeoutMs: 10_000 };
    const consumer = await new Fixture().start("consumer", { config });
    expect(consumer.follower.values).toMatchObject({ ...config, heartbeatIntervalMs: 3_000 });
    await consumer.end();
  });

  it("rejects an invalid client and unknown or invalid options", () => {
    const call = () => Promise.reject(new Error("Unexpected call"));
    const options = { clientId: "shop", role: "producer", config: STATIC } as const;
    for (
      const [client, given, expected] of [
        [Promise.resolve({ call }), options, "must be a client"],
        [undefined, options, "must be a client"],
        [
          { call },
          { ...options, clientID: "shop" },
          'Unknown option "clientID"',
        ],
        [{ call }, { ...options, config: { ...STATIC, acks: 2 } }, "Invalid config.acks"],
        [{ call }, null, "expected an object, found null"],
      ] as const
    ) {
      expect(() => followConfig(client as never, given as never))
        .toThrow(expected);
    }
  });

  it("rejects an inconsistent static config and a reserved resource type", () => {
    const client = { call: () => Promise.reject(new Error("Unexpected call")) };
    const config = { ...STATIC, heartbeatIntervalMs: 45_000 };
    expect(() => followConfig(client, { clientId: "shop", role: "consumer", config }))
      .toThrow(RangeError);
    expect(() =>
      followConfig(client, {
        clientId: "shop",
        role: "consumer",
        config: STATIC,
        resourceType: 2,
      })
    ).toThrow("Invalid resourceType");
  });
});
