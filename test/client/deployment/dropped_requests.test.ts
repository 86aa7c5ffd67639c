import { describe, expect, it } from "vitest";
import { type ClientEvent, type ConsumerOptions, ErrorCode } from "kafka-wire";
import { ApiKey, DescribeGroups, ListGroups, Metadata, Produce } from "kafka-wire/messages";
import { FetchServer } from "kafka-wire/messages/fetch";
import { FindCoordinatorServer } from "kafka-wire/messages/find-coordinator";
import { JoinGroupServer } from "kafka-wire/messages/join-group";
import { MetadataServer } from "kafka-wire/messages/metadata";
import type { FakeClusterOptions } from "kafka-wire/testing";
import { createSite } from "./fixtures.ts";
import { range } from "../../support/lists.ts";
import { slowUnless } from "../../support/slow.ts";

const { NOT_COORDINATOR } = ErrorCode;
const ALWAYS = { times: Infinity };

function setUp(options: FakeClusterOptions = {}) {
  const site = createSite({ brokers: 3, topics: [{ name: "orders", partitions: 3 }], ...options });
  const warnings: ClientEvent[] = [];
  const onEvent = (event: ClientEvent) => event.type === "requestsDropped" && warnings.push(event);
  return {
    site,
    warnings,
    onEvent,
    /** Runs a member of a group for some time. */
    async consume(during: () => Promise<unknown>, options: Partial<ConsumerOptions> = {}) {
      const consumer = await site.connectConsumer({ groupId: "g", onEvent, ...options });
      consumer.forEach(() => {}).catch(() => {});
      await during();
      await site.clock.run(consumer.close({ timeoutMs: 0 }).catch(() => {}));
    },
  };
}

describe("a broker that keeps dropping one kind of request", () => {
  for (const kind of ["close", "reset"] as const) {
    for (const api of ["FindCoordinator", "JoinGroup", "Heartbeat", "Fetch"] as const) {
      it(`is reported once with the cap to try, after each ${api} ends in a ${kind}${slowUnless(kind === "close")}`, async () => {
        const { site, warnings, consume } = setUp();
        site.cluster.injectFault({ kind, api, ...ALWAYS });
        await consume(() => site.clock.advance(25_000));
        const { apiVersion: version } = site.cluster.brokers.flatMap(({ requests }) => requests)
          .find(({ apiName }) => apiName === api)!;
        expect(warnings).toMatchObject([{ level: "warn", api, version }]);
        expect(warnings[0]!.message).toContain(`closing the connection when it receives ${api}`);
        expect(warnings[0]!.message).toContain(`maxApiVersions: { ${api}: ${version - 1} }`);
      });
    }
  }

  it("is reported if it drops the client's own Metadata requests", async () => {
    const { site, warnings, onEvent } = setUp();
    const client = await site.connectCluster({ onEvent, metadataMaxAgeMs: 1_000 });
    site.cluster.injectFault({ kind: "close", api: "Metadata", ...ALWAYS });
    while (site.clock.nowMs() < 25_000) {
      await site.clock.run(client.call(ListGroups, {}, { idempotent: true }));
      await site.clock.advance(500);
    }
    expect(warnings).toMatchObject([{ api: "Metadata" }]);
  });

  it("is reported by a producer, and again after a minute", async () => {
    const { site, warnings, onEvent } = setUp();
    const producer = await site.connectProducer({ onEvent });
    site.cluster.injectFault({ kind: "close", api: "Produce", ...ALWAYS });
    await site.clock.run(producer.send({ topic: "orders", value: "v" }).catch(() => {}));
    expect(warnings).toMatchObject([{ api: "Produce" }, { api: "Produce" }]);
    await site.clock.run(producer.close());
  });

  it("is reported by the admin client", async () => {
    const { site, warnings, onEvent } = setUp();
    const admin = await site.connectAdmin({ onEvent });
    site.cluster.injectFault({ kind: "close", api: "ListGroups", ...ALWAYS });
    await site.clock.run(admin.listGroups().catch(() => {}));
    expect(warnings).toMatchObject([{ api: "ListGroups" }]);
    await site.clock.run(admin.close());
  });

  it("gets no cap that the broker would reject", async () => {
    const { site, warnings, consume } = setUp({ versions: { JoinGroup: { min: 5, max: 5 } } });
    site.cluster.injectFault({ kind: "close", api: "JoinGroup", ...ALWAYS });
    await consume(() => site.clock.advance(20_000));
    expect(warnings[0]!.message).toContain("no lower version");
    expect(warnings[0]!.message).not.toContain("maxApiVersions");
  });
});

describe("a call with a version of Produce that Kafka 4 only advertises", () => {
  const REQUEST = { acks: 1, timeoutMs: 1_000, topicData: [] };
  const route = { node: 1 };

  for (
    const [reason, options] of Object.entries({
      OUTCOME_UNKNOWN: {},
      RETRIES_EXHAUSTED: { idempotent: true, retries: 1 },
      CALL_TIMEOUT: { idempotent: true, timeoutMs: 3_000 },
    })
  ) {
    it(`names the version in ${reason}, and does not advise a retry`, async () => {
      const { site } = setUp();
      const client = await site.connectCluster();
      const call = client.call(Produce, REQUEST, { route, version: 2, ...options });
      expect(await site.clock.run(call.catch((error) => error))).toMatchObject({
        reason,
        problem: expect.stringContaining("Kafka 4 advertises Produce version 2 but"),
        advice: expect.stringMatching(/^Use version 3 or later/),
      });
    });
  }

  it("names the version if a cap has chosen it", async () => {
    const { site } = setUp();
    const client = await site.connectBroker({ maxApiVersions: { Produce: 2 } });
    const { message } = await site.clock.run(client.call(Produce, REQUEST).catch((error) => error));
    expect(message).toMatch(/Produce version 2 but.*Use version 3/);
  });

  it("does not blame the version on an older broker", async () => {
    const { site } = setUp({ versions: { Produce: { min: 0, max: 11 } } });
    site.cluster.injectFault({ kind: "close", api: "Produce" });
    const client = await site.connectCluster();
    const call = client.call(Produce, REQUEST, { route, version: 2 });
    expect((await site.clock.run(call.catch((error) => error))).message).not.toContain("Kafka 4");
  });

  it("is never advised as a cap", async () => {
    const { site, warnings, onEvent } = setUp();
    const producer = await site.connectProducer({ onEvent, maxApiVersions: { Produce: 3 } });
    site.cluster.injectFault({ kind: "close", api: "Produce", ...ALWAYS });
    await site.clock.run(producer.send({ topic: "orders", value: "v" }).catch(() => {}));
    expect(warnings[0]!.message).toContain("no lower version");
    await site.clock.run(producer.close());
  });
});

describe("a broker whose responses cannot be decoded", () => {
  for (const server of [FindCoordinatorServer, JoinGroupServer, FetchServer, MetadataServer]) {
    const api = server.name;
    it(`is reported with the cap to try for ${api}`, async () => {
      const { site, warnings, consume } = setUp();
      await consume(async () => {
        const broken = { ...server as typeof FetchServer, encodeResponse: () => Uint8Array.of(0) };
        for (const broker of site.cluster.brokers) {
          broker.on(broken, (request, context) => context.next(request));
        }
        // Make the member find its coordinator and join again.
        for (const errorCode of [NOT_COORDINATOR, ErrorCode.REBALANCE_IN_PROGRESS]) {
          site.cluster.injectFault({ kind: "error", api: "Heartbeat", errorCode });
        }
        await site.clock.advance(20_000);
      }, { metadataMaxAgeMs: 1_000 });
      expect(warnings).toMatchObject([{ api }]);
      expect(warnings[0]!.message).toMatch(/cannot be decoded.*Try maxApiVersions/);
    });
  }
});

describe("no cap is advised", () => {
  it("for a fault that passes within seconds, however often it returns", async () => {
    const { site, warnings, consume } = setUp();
    await consume(async () => {
      for (let i = 0; i < 3; i++) {
        const remove = site.cluster.injectFault({ kind: "close", api: "Fetch", ...ALWAYS });
        await site.clock.advance(8_000);
        remove();
        await site.clock.advance(3_000);
      }
    });
    expect(warnings).toEqual([]);
  });

  it("for one bad broker, while the others handle the same version", async () => {
    const { site, warnings, consume } = setUp();
    site.cluster.broker(2).injectFault({ kind: "close", api: "Fetch", ...ALWAYS });
    await consume(() => site.clock.advance(30_000));
    expect(warnings).toEqual([]);
  });

  it("for a gateway that responds only to ApiVersions", async () => {
    const { site, warnings, consume } = setUp();
    await consume(async () => {
      await site.clock.advance(5_000);
      for (const api of Object.keys(ApiKey).filter((it) => it !== "ApiVersions")) {
        site.cluster.injectFault({ kind: "close", api, ...ALWAYS });
      }
      await site.clock.advance(20_000);
    });
    expect(warnings).toEqual([]);
  });

  it("for a broker that keeps restarting while a request is in flight", async () => {
    const { site, warnings, onEvent } = setUp();
    const client = await site.connectBroker({ onEvent });
    for (let i = 0; i < 10; i++) {
      await site.clock.run(client.call(Metadata, { topics: [] }));
      site.cluster.injectFault({ kind: "reset", api: "ListGroups" });
      site.cluster.injectFault({ kind: "refuse", times: 6 });
      await expect(site.clock.run(client.call(ListGroups, {}))).rejects.toThrow();
    }
    expect(site.clock.nowMs()).toBeGreaterThan(15_000);
    expect(warnings).toEqual([]);
    await site.clock.run(client.close());
  });

  for (const [idleMs, count] of [[4_000, 0], [0, 1]] as const) {
    it(`for a load balancer's idle timeout: ${count} warnings after ${idleMs} ms idle`, async () => {
      const { site, warnings, onEvent } = setUp();
      const client = await site.connectBroker({ onEvent });
      site.cluster.injectFault({ kind: "reset", api: "ListGroups", ...ALWAYS });
      for (let i = 0; i < 8; i++) {
        await site.clock.run(client.call(Metadata, { topics: [] }));
        await site.clock.advance(idleMs);
        await expect(site.clock.run(client.call(ListGroups, {}))).rejects.toThrow();
        await site.clock.advance(4_000 - idleMs);
      }
      expect(warnings).toHaveLength(count);
      await site.clock.run(client.close());
    });
  }

  it("for a connection that is cut while a long poll waits", async () => {
    const { site, warnings, consume } = setUp();
    // Unlike "close", this fault waits until the response is due.
    site.cluster.injectFault({ kind: "truncate", bytes: 0, api: "Fetch", ...ALWAYS });
    await consume(() => site.clock.advance(50_000), { fetchMaxWaitMs: 4_000 });
    expect(site.count("Fetch")).toBeGreaterThan(10);
    expect(warnings).toEqual([]);
  });

  it("for requests that may exceed the broker's size limit", async () => {
    const { site, warnings, onEvent } = setUp();
    const client = await site.connectBroker({ onEvent });
    site.cluster.injectFault({ kind: "close", api: "Produce", ...ALWAYS });
    const partitionData = [{ index: 0, records: new Uint8Array(600_000) }];
    const request = { acks: -1, timeoutMs: 1_000, topicData: [{ name: "orders", partitionData }] };
    for (let i = 0; i < 6; i++) {
      await site.clock.run(client.call(Metadata, { topics: [] }));
      await expect(site.clock.run(client.call(Produce, request))).rejects.toThrow();
      await site.clock.advance(3_000);
    }
    expect(warnings).toEqual([]);
    await site.clock.run(client.close());
  });
});

describe("a broker that closes the connection at large requests", () => {
  const LIMITED = { brokers: [{ socketRequestMaxBytes: 100_000 }], topics: [{ name: "orders" }] };
  const SIZE = /requests of \d{6} bytes or more.*lower maxRequestSize/;
  const RECORD = { topic: "orders", value: "x".repeat(10_000) };

  /** Sends a backlog over a distant link, and returns the messages of its errors and warnings. */
  async function sendBacklog(maxRequestSize?: number) {
    const { site } = setUp(LIMITED);
    site.link = { latencyMs: 50 };
    const warnings: string[] = [];
    const producer = await site.connectProducer({
      deliveryTimeoutMs: 15_000,
      requestTimeoutMs: 10_000,
      maxRequestSize,
      onEvent: ({ level, message }) => level === "warn" && warnings.push(message),
    });
    await site.clock.run(producer.send(RECORD));
    const results = await site.clock.run(
      Promise.allSettled(range(40).map(() => producer.send(RECORD))),
    );
    await site.clock.run(producer.close());
    const errors = results.flatMap((it) => it.status === "rejected" ? it.reason.message : []);
    return { errors, warnings };
  }

  it("makes a producer name the size and the option, and not the version", async () => {
    const { errors, warnings } = await sendBacklog();
    expect(warnings).toEqual([expect.stringMatching(SIZE)]);
    expect(errors.length).toBeGreaterThan(0);
    expect(errors.filter((message) => !SIZE.test(message))).toEqual([]);
  });

  it("accepts the records of a producer that follows that advice", async () => {
    expect(await sendBacklog(90_000)).toEqual({ errors: [], warnings: [] });
  });

  /** Connects a client, and returns a function that sends about this many kB and gets an error. */
  async function connectCaller(site: ReturnType<typeof createSite>) {
    const client = await site.connectBroker();
    return (kb: number) =>
      site.clock.run(
        client.call(DescribeGroups, { groups: range(kb).map(() => "g".repeat(1_000)) }),
      )
        .then(() => "", (error) => error.message);
  }

  it("is named by any call, once it has happened again", async () => {
    const call = await connectCaller(setUp(LIMITED).site);
    expect(await call(150)).toMatch(/closed the connection\./);
    expect(await call(1)).toBe("");
    expect(await call(120)).toMatch(/requests of 120\d{3} bytes or more/);
  });

  for (
    const [between, kb, times] of [
      ["a small one fails", 1, 3],
      ["a large one works", 60, 1],
    ] as const
  ) {
    it(`is not suspected if ${between} in between`, async () => {
      const { site } = setUp(LIMITED);
      const call = await connectCaller(site);
      site.cluster.injectFault({ kind: "close", api: "DescribeGroups", times });
      await call(50);
      await call(kb);
      site.cluster.injectFault({ kind: "close", api: "DescribeGroups" });
      expect(await call(50)).toMatch(/closed the connection\./);
    });
  }
});

describe("connecting to a broker whose first Metadata response cannot be decoded", () => {
  for (const [part, rest] of [["header", []], ["body", [0]]] as const) {
    it(`names the version and the option if its ${part} is cut short`, async () => {
      const { site } = setUp({ brokers: 1 });
      const bytes = Uint8Array.of(0, 0, 0, 4 + rest.length, 0, 0, 0, 1, ...rest);
      site.cluster.injectFault({ kind: "garbage", api: "Metadata", bytes });
      await expect(site.connectCluster({ retryConnect: false })).rejects
        .toThrow(/Metadata\w* v(ersion )?\d+.* maxApiVersions\.$/);
    });
  }

  it("does not blame the listener for a wrong correlation ID", async () => {
    const { site } = setUp({ brokers: 1 });
    site.cluster.injectFault({ kind: "wrongCorrelationId", api: "Metadata" });
    await expect(site.connectCluster({ retryConnect: false })).rejects
      .toThrow("Check the broker, and any proxy in between.");
  });

  it("names the frame limit if the response exceeds it", async () => {
    const { site } = setUp({ brokers: 1 });
    const bytes = Uint8Array.of(0x7f, 0, 0, 0, 0, 0, 0, 1);
    site.cluster.injectFault({ kind: "garbage", api: "Metadata", bytes });
    await expect(site.connectCluster({ retryConnect: false })).rejects
      .toThrow("increase receiveMaxFrameBytes");
  });
});
