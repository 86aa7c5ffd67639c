import { describe, expect, it } from "vitest";
import { type ConsumerOptions, EncodeError, OptionsError } from "kafka-wire";
import { ApiKey, InitProducerId, ListOffsets, Metadata, OffsetSpec } from "kafka-wire/messages";
import type { Deployment } from "../../support/kit.ts";
import { catchClientError } from "../../support/promises.ts";
import { BOTH_CLIENTS, createSite } from "./fixtures.ts";

function listVersions({ cluster }: Deployment, api: string): number[] {
  const requests = cluster.broker(1).requests.filter(({ apiName }) => apiName === api);
  return [...new Set(requests.map(({ apiVersion }) => apiVersion))];
}

describe("maxApiVersions", () => {
  const CLIENTS = ["connectCluster", "connectProducer", "connectConsumer"] as const;
  for (const connect of [...CLIENTS, "connectShareConsumer", "connectAdmin"] as const) {
    it(`applies to the requests that ${connect} makes by itself`, async () => {
      const site = createSite();
      const client = await site[connect]({ maxApiVersions: { Metadata: 11, ApiVersions: 2 } });
      await site.clock.run(client.close());
      expect(listVersions(site, "Metadata")).toEqual([11]);
      expect(listVersions(site, "ApiVersions")).toEqual([2]);
    });
  }

  it("shows in a broker client's versions, and cannot raise one", async () => {
    const site = createSite({ versions: { Metadata: { min: 0, max: 9 } } });
    const client = await site.connectBroker({ maxApiVersions: { Metadata: 12, ListOffsets: 3 } });
    expect(client.versions[ApiKey.Metadata]).toEqual({ min: 0, max: 9 });
    expect(client.versions[ApiKey.ListOffsets]).toMatchObject({ max: 3, uncappedMax: 11 });
    await site.clock.run(client.close());
  });

  it("rejects a misspelt API and an invalid version", async () => {
    const maxApiVersions = { joinGroup: 5, Fetch: -1, Produce: "7" } as object;
    const error = await createSite().connectConsumer({ maxApiVersions }).catch((it) => it);
    expect(error).toBeInstanceOf(OptionsError);
    expect(error.message).toContain('Did you mean "maxApiVersions.JoinGroup"?');
    expect(error.message).toContain("maxApiVersions.Fetch");
    expect(error.message).toContain("maxApiVersions.Produce");
  });

  for (const connect of BOTH_CLIENTS) {
    it(`is blamed when a call of ${connect} needs a later version`, async () => {
      const site = createSite({ versions: { ListOffsets: { min: 1, max: 7 } } });
      const client = await site[connect]({ maxApiVersions: { ListOffsets: 6, Metadata: 9 } });
      const getProblem = async (call: Promise<unknown>) => {
        const error = await site.clock.run(call).catch((it) => it);
        expect(error).toBeInstanceOf(EncodeError);
        return (error as EncodeError).message;
      };
      const list = (timestamp: bigint) =>
        client.call(ListOffsets, {
          topics: [{ name: "orders", partitions: [{ partitionIndex: 0, timestamp }] }],
        });
      expect(await getProblem(list(OffsetSpec.MAX_TIMESTAMP)))
        .toContain("needs version 7 or later, but the client caps ListOffsets at 6");
      expect(await getProblem(client.call(Metadata, { topics: [] }, { version: 12 })))
        .toContain("but the client caps it at 9");
      // Removing the cap would not help here.
      expect(await getProblem(list(OffsetSpec.EARLIEST_LOCAL)))
        .toContain("the broker is too old and supports only versions 1 to 7");
      await site.clock.run(client.close());
    });
  }

  it("is blamed when it is below the broker's versions of Metadata", async () => {
    const site = createSite({ versions: { Metadata: { min: 9, max: 12 } } });
    const error = await catchClientError(site.connectCluster({ maxApiVersions: { Metadata: 8 } }));
    expect(error.problem).toContain("Metadata versions 9 to 12, but the client caps it at 8");
  });
});

describe("a cap that would remove a guarantee", () => {
  const STATIC = { groupId: "g", groupInstanceId: "i" };
  const KIP_848 = { groupId: "g", groupProtocol: "consumer" };
  const ZSTD = { compressionType: "zstd", compressors: { zstd: (it: Uint8Array) => it } };
  const CASES = [
    ["connectCluster", {}, "Metadata", 3, "without creating topics"],
    ["connectAdmin", {}, "OffsetCommit", 0, "manage offsets"],
    ["connectProducer", {}, "Produce", 2, "idempotence"],
    ["connectProducer", ZSTD, "Produce", 6, "zstd"],
    ["connectProducer", { transactionalId: "x" }, "InitProducerId", 2, "late requests"],
    ["connectConsumer", {}, "Fetch", 3, "read_committed"],
    ["connectConsumer", {}, "ListOffsets", 1, "read_committed"],
    ["connectConsumer", { isolationLevel: "read_uncommitted" }, "Fetch", 3, "headers"],
    ["connectConsumer", { groupId: "g" }, "OffsetCommit", 0, "fence"],
    ["connectConsumer", { groupId: "g" }, "JoinGroup", 0, "rebalance"],
    ["connectConsumer", STATIC, "JoinGroup", 4, "static member"],
    ["connectConsumer", STATIC, "SyncGroup", 2, "static member"],
    ["connectConsumer", STATIC, "Heartbeat", 2, "static member"],
    ["connectConsumer", STATIC, "OffsetCommit", 6, "static member"],
    ["connectConsumer", KIP_848, "OffsetCommit", 8, "group protocol"],
    ["connectConsumer", KIP_848, "Metadata", 9, "group protocol"],
    ["connectShareConsumer", {}, "ShareFetch", 1, "share group"],
    ["connectShareConsumer", {}, "ShareAcknowledge", 1, "share group"],
    ["connectShareConsumer", {}, "Metadata", 9, "share group"],
  ] as const;
  for (const [connect, options, api, cap, feature] of CASES) {
    it(`fails ${connect}(${JSON.stringify(options)}) at ${api} ${cap}, and no higher`, async () => {
      const site = createSite();
      const start = (version: number) =>
        site[connect]({ ...options as object, maxApiVersions: { [api]: version } });
      const error = await catchClientError(start(cap));
      expect(error).toMatchObject({ reason: "UNSUPPORTED_VERSION", sent: "no" });
      expect(error.action).toContain(feature);
      expect(error.problem).toContain(
        `${api} version ${cap + 1}, but the client caps it at ${cap}`,
      );
      expect(error.advice).toContain("maxApiVersions");
      await site.clock.run((await start(cap + 1)).close());
    });
  }

  // A client works with these limits on a broker that is really so old.
  const TOLERATED = [
    "connectCluster Metadata",
    "connectProducer InitProducerId",
    "connectAdmin OffsetCommit",
  ];
  it("fails only the admin client's offsets if the broker has just version 0 for them", async () => {
    const site = createSite({ versions: { OffsetCommit: { min: 0, max: 0 } } });
    const admin = await site.connectAdmin();
    expect(await site.clock.run(admin.listTopics())).toContain("orders");
    const resetting = admin.resetOffsets("g", { topic: "orders", to: "end" });
    expect((await catchClientError(resetting)).problem).toContain("OffsetCommit version 1");
  });

  for (const [connect, options, api, max, feature] of CASES) {
    if (TOLERATED.includes(`${connect} ${api}`)) continue;
    it(`fails ${connect}(${JSON.stringify(options)}) if the broker stops at ${api} ${max}`, async () => {
      const site = createSite({ versions: { [api]: { min: 0, max } } });
      const error = await catchClientError(site[connect](options as object));
      expect(error).toMatchObject({ reason: "UNSUPPORTED_VERSION", sent: "no" });
      expect(error.action).toContain(feature);
      expect(error.problem).toContain(
        `${api} version ${max + 1}, but the broker supports it only up to version ${max}`,
      );
      expect(error.message).not.toContain("maxApiVersions");
    });
  }

  /** Copies one record in a transaction. */
  async function copy(site: Deployment, { maxApiVersions = {} }: Partial<ConsumerOptions>) {
    const { clock } = site;
    const producer = await site.connectProducer({ transactionalId: "x", maxApiVersions });
    const consumer = await site.connectConsumer({
      groupId: "g",
      enableAutoCommit: false,
      acknowledgementMode: "implicit",
      maxApiVersions,
    });
    const record = { topic: "orders", value: "v" };
    const run = async () => {
      await producer.transaction((it) => it.send(record));
      for await (const input of consumer.batches()) {
        return await producer.transaction((it) => it.send(record), { input });
      }
    };
    try {
      return await clock.run(run());
    } finally {
      await clock.run(Promise.all([consumer.close(), producer.close()]));
    }
  }

  for (const [api, cap] of [["TxnOffsetCommit", 2], ["OffsetFetch", 6]] as const) {
    it(`fails a transaction with input at ${api} ${cap}`, async () => {
      const site = createSite();
      const error = await catchClientError(copy(site, { maxApiVersions: { [api]: cap } }));
      expect(error.reason).toBe("UNSUPPORTED_VERSION");
      expect(error.problem).toContain(
        `${api} version ${cap + 1}, but the client caps it at ${cap}`,
      );
      expect(site.count("TxnOffsetCommit")).toBe(0);
    });
  }

  it("fails a transaction with input if the broker stops at OffsetFetch 6", async () => {
    const site = createSite({ versions: { OffsetFetch: { max: 6 } } });
    expect((await catchClientError(copy(site, {}))).problem).toContain("OffsetFetch version 7");
    expect(site.count("TxnOffsetCommit")).toBe(0);
  });

  for (const [api, cap] of [["Produce", 11], ["EndTxn", 4], ["TxnOffsetCommit", 4]] as const) {
    it(`is not ${api} ${cap}, which selects the first transaction protocol throughout`, async () => {
      const site = createSite();
      await copy(site, { maxApiVersions: { [api]: cap } });
      expect(["Produce", "EndTxn", "TxnOffsetCommit"].map((it) => listVersions(site, it)))
        .toEqual([[11], [4], [4]]);
    });
  }
});

describe("a version that Kafka marks as unstable", () => {
  const OFFERED = { versions: { InitProducerId: { min: 0, max: 6 } } };
  const REQUEST = { transactionalId: null, transactionTimeoutMs: 1_000 };

  it("is not used by a producer, although the broker offers it", async () => {
    const site = createSite(OFFERED);
    const producer = await site.connectProducer();
    await site.clock.run(producer.send({ topic: "orders", value: "v" }));
    await site.clock.run(producer.close());
    expect(listVersions(site, "InitProducerId")).toEqual([5]);
  });

  for (const connect of BOTH_CLIENTS) {
    it(`is used by ${connect} only for a call that asks for it`, async () => {
      const site = createSite(OFFERED);
      const client = await site[connect]();
      await site.clock.run(client.call(InitProducerId, REQUEST));
      await expect(site.clock.run(client.call(InitProducerId, { ...REQUEST, enable2Pc: true })))
        .rejects.toThrow(/needs version 6 or later, but Kafka marks that version as unstable/);
      await site.clock.run(client.call(InitProducerId, REQUEST, { version: 6 }));
      await site.clock.run(client.close());
      expect(listVersions(site, "InitProducerId")).toEqual([5, 6]);
    });
  }

  it("is used if the API has no other", async () => {
    const site = createSite(OFFERED);
    const client = await site.connectBroker();
    await site.clock.run(client.call({ ...InitProducerId, minVersion: 6 }, REQUEST));
    await site.clock.run(client.close());
    expect(listVersions(site, "InitProducerId")).toEqual([6]);
  });
});
