import { describe, expect, it } from "vitest";
import {
  connectAdmin,
  connectConsumer,
  connectProducer,
  connectShareConsumer,
  type ConsumerOptions,
  type ProducerOptions,
} from "kafka-wire";
import { FakeCluster, VirtualClock } from "kafka-wire/testing";
import { FAILURE_MODES, Network } from "../../support/network.ts";
import { splitSweep } from "../../support/slow.ts";

const ROUND_TRIP_MS = 400;
/** An address that leads to broker 1, and that no broker advertises. */
const BALANCER = "balancer:9092";
const RECORD = { topic: "orders", partition: 0, value: "new" };
const GROUP = { groupId: "g" };

it("the second connection to a broker repeats no ApiVersions that it has rejected", async () => {
  const clock = new VirtualClock();
  const versions = { ApiVersions: { min: 0, max: 2 } };
  const cluster = new FakeCluster({ brokers: 1, topics: [{ name: "orders" }], clock, versions });
  const { bootstrapServers, brokers } = cluster;
  const { dial: dialer } = new Network(brokers, { clock });
  const admin = await clock.run(connectAdmin({ bootstrapServers, dialer, clock }));
  await clock.run(admin.resetOffsets("g", { topic: "orders", to: "end" }));
  await clock.run(admin.close());
  const sent = cluster.broker(1).requests.filter(({ apiName }) => apiName === "ApiVersions");
  expect(sent.map(({ apiVersion }) => apiVersion)).toEqual([3, 2, 2]);
});

/** A distant cluster. Each broker leads a partition of `orders`, and the last one partition 0. */
class Site {
  readonly clock = new VirtualClock();
  readonly cluster: FakeCluster;
  readonly network: Network;
  readonly options;

  constructor(brokers: number, bootstrapServers = "broker-1:9092", seed = 1) {
    const { clock } = this;
    const assignments = Array.from({ length: brokers }, (_, partition) => [brokers - partition]);
    const topics = [{ name: "orders", assignments }, { name: "first", assignments: [[1]] }];
    this.cluster = new FakeCluster({ brokers, topics, clock });
    this.cluster.appendRecords("orders", ["old"]);
    this.network = new Network(this.cluster.brokers, { clock, latencyMs: ROUND_TRIP_MS });
    this.network.listener(BALANCER).broker = this.cluster.broker(1);
    this.options = { bootstrapServers, dialer: this.network.dial, clock, seed, onEvent() {} };
  }

  /** Returns the round trips that connecting and `use` take, and then closes the client. */
  async count<Client extends { close(): Promise<void> }>(
    connecting: Promise<Client>,
    use: (client: Client) => Promise<unknown>,
  ): Promise<number> {
    const startMs = this.clock.nowMs();
    const client = await this.clock.run(connecting);
    await this.clock.run(use(client));
    const roundTrips = Math.floor((this.clock.nowMs() - startMs) / ROUND_TRIP_MS);
    await this.clock.run(client.close());
    return roundTrips;
  }

  produce(options: Partial<ProducerOptions> = {}): Promise<number> {
    return this.count(connectProducer({ ...this.options, ...options }), (it) => it.send(RECORD));
  }

  consume(options: Partial<ConsumerOptions> = {}): Promise<number> {
    const defaults = { topics: ["orders"], acknowledgementMode: "implicit" } as const;
    return this.count(connectConsumer({ ...this.options, ...defaults, ...options }), read);
  }
}

async function read(consumer: AsyncIterable<unknown>): Promise<void> {
  for await (const _ of consumer) return;
}

/** The most round trips if a broker advertises the bootstrap address, and if none does. */
const CLIENTS: Record<string, [number, number, (site: Site) => Promise<number>]> = {
  "a producer": [6, 7, (site) => site.produce()],
  "a producer without idempotence": [6, 7, (site) => site.produce({ enableIdempotence: false })],
  "a transactional producer, with its commit": [10, 10, (site) => {
    const connecting = connectProducer({ ...site.options, transactionalId: "t" });
    return site.count(connecting, (producer) => producer.transaction((it) => it.send(RECORD)));
  }],
  "a consumer without a group": [7, 7, (site) => site.consume()],
  "a member of a classic group": [11, 11, (site) => site.consume(GROUP)],
  "a member with the consumer protocol": [9, 9, (site) => {
    return site.consume({ ...GROUP, groupProtocol: "consumer" });
  }],
  "a share consumer": [9, 11, async (site) => {
    const config = { "share.auto.offset.reset": "earliest" };
    await site.count(connectAdmin(site.options), (it) => it.alterConfigs({ group: "g" }, config));
    const connecting = connectShareConsumer({
      ...site.options,
      ...GROUP,
      topics: ["orders"],
      acknowledgementMode: "implicit",
    });
    return site.count(connecting, read);
  }],
  "a share consumer that sets its group's config": [14, 16, (site) => {
    const options = { ...site.options, ...GROUP, topics: ["orders"] };
    return site.count(connectShareConsumer({ ...options, acknowledgementMode: "implicit" }), read);
  }],
  "an admin client": [4, 6, (site) => {
    return site.count(connectAdmin(site.options), (admin) => admin.listTopics());
  }],
};

for (const [size, brokers] of [["one broker", 1], ["three brokers", 3]] as const) {
  describe(`With ${size}, the first result`, () => {
    for (const [name, [direct, balanced, run]] of Object.entries(CLIENTS)) {
      for (const [mark, seeds] of splitSweep([1, 2, 3], 3)) {
        it(`of ${name} takes ${direct} round trips, and ${balanced} through a load balancer${mark}`, async () => {
          for (const seed of seeds) {
            expect(await run(new Site(brokers, undefined, seed))).toBeLessThanOrEqual(direct);
            expect(await run(new Site(brokers, BALANCER, seed))).toBeLessThanOrEqual(balanced);
          }
        });
      }
    }
  });
}

describe("If the bootstrap server is the leader", () => {
  it("a producer needs one connection and five round trips", async () => {
    const site = new Site(1);
    expect([await site.produce(), site.network.sockets.length]).toEqual([5, 1]);
  });

  it("a consumer's metadata does not wait behind its Fetch", async () => {
    const { clock, options } = new Site(3);
    const consumer = await clock.run(
      connectConsumer({ ...options, topics: ["first"], fetchMaxWaitMs: 20_000 }),
    );
    const reading = consumer.forEach(() => {});
    await clock.advance(5_000);
    const startMs = clock.nowMs();
    await clock.run(consumer.subscribe(["first", "orders"]));
    expect(clock.nowMs() - startMs).toBeLessThan(5_000);
    await clock.run(Promise.all([consumer.close(), reading]));
  });
});

describe("In a large cluster", () => {
  it("the requests that go with the first metadata open no second bootstrap connection", async () => {
    const site = new Site(12, "broker-1:9092,broker-2:9092,broker-3:9092");
    let socketsAtLookup = Infinity;
    site.network.onRequest = ({ apiName }) => {
      if (apiName === "FindCoordinator") socketsAtLookup = site.network.sockets.length;
    };
    await site.consume(GROUP);
    expect(socketsAtLookup).toBe(1);
  });

  it("a producer connects only to the leader and to the bootstrap server", async () => {
    const site = new Site(12);
    expect(await site.produce()).toBeLessThanOrEqual(7);
    expect(site.network.sockets.length).toBe(2);
  });

  it("a member connects to the leaders only once it has their partitions", async () => {
    const site = new Site(12);
    let socketsAtSync = Infinity;
    site.network.onRequest = ({ apiName }) => {
      if (apiName === "SyncGroup") socketsAtSync = site.network.sockets.length;
    };
    expect(await site.consume(GROUP)).toBeLessThanOrEqual(12);
    expect(socketsAtSync).toBe(2);
  });
});

describe("A connection that a producer has opened ahead", () => {
  it("closes when it stays idle, and is not opened again", async () => {
    const { clock, network, options } = new Site(3);
    const producer = await clock.run(connectProducer({ ...options, connectionsMaxIdleMs: 20_000 }));
    await clock.advance(60_000);
    expect([network.sockets.length, network.listOpenSockets()]).toEqual([3, []]);
    await clock.run(producer.close());
  });

  it("holds up no record if its broker cannot be reached", async () => {
    for (const mode of FAILURE_MODES) {
      const site = new Site(3);
      site.network.listener("broker-2:9092").mode = mode;
      expect(await site.produce()).toBeLessThanOrEqual(6);
    }
  });
});

describe("If a load balancer has the address that broker 1 advertises, and first chooses broker 2", () => {
  function createSite(): Site {
    const site = new Site(2);
    site.cluster.appendRecords("first", ["old"]);
    site.cluster.setCoordinator("g", 1);
    const listener = site.network.listener("broker-1:9092");
    listener.broker = site.cluster.broker(2);
    site.network.onRequest = () => listener.broker = undefined;
    return site;
  }

  const listApis = ({ cluster }: Site, nodeId: number) =>
    cluster.broker(nodeId).requests.map(({ apiName }) => apiName);

  it("a producer's record goes straight to broker 1", async () => {
    const site = createSite();
    const connecting = connectProducer(site.options);
    expect(await site.count(connecting, (it) => it.send({ ...RECORD, topic: "first" }))).toBe(7);
    expect(listApis(site, 2)).toContain("InitProducerId");
    expect(listApis(site, 2)).not.toContain("Produce");
  });

  it("a consumer joins and fetches only at broker 1", async () => {
    const site = createSite();
    expect(await site.consume({ ...GROUP, topics: ["first"] })).toBe(11);
    expect(listApis(site, 2)).toContain("FindCoordinator");
    expect(listApis(site, 2).filter((api) => /Group|Fetch|Offset/.test(api))).toEqual([]);
  });
});

describe("If only the bootstrap server can be reached, connecting fails for", () => {
  const limits = { maxBlockMs: 10_000, defaultApiTimeoutMs: 10_000 };
  const { defaultApiTimeoutMs } = limits;
  const connectors = {
    "a producer": (options: ProducerOptions) => connectProducer({ ...options, ...limits }),
    "a consumer": (options: ConsumerOptions) =>
      connectConsumer({ ...options, ...GROUP, defaultApiTimeoutMs, topics: ["orders"] }),
  };
  const failure = { reason: "CALL_TIMEOUT", lastFailure: "CONNECT_REFUSED" };

  for (const [name, connect] of Object.entries(connectors)) {
    it(`${name} at another address`, async () => {
      const { clock, network, options } = new Site(1, BALANCER);
      network.listener("broker-1:9092").mode = "down";
      await expect(clock.run<unknown>(connect(options))).rejects.toMatchObject(failure);
    });

    it(`${name} whose redirect rules apply only to brokers`, async () => {
      const { clock, options } = new Site(1);
      const connecting = connect({
        ...options,
        redirector: "purpose:bootstrap => keep; * => gone",
      });
      await expect(clock.run<unknown>(connecting)).rejects.toMatchObject(failure);
    });
  }
});

describe("A producer that takes longer than maxBlockMs to reach the bootstrap server", () => {
  it("still has that time to get its producer ID", async () => {
    const { clock, network, options } = new Site(1, BALANCER);
    network.setLink({ latencyMs: 10 });
    network.listener(BALANCER).latencyMs = 200;
    const producer = await clock.run(connectProducer({ ...options, maxBlockMs: 100 }));
    expect(producer.status().state).toBe("running");
    await clock.run(producer.close());
  });
});
