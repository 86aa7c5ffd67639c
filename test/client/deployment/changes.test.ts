// What a running client does when its login is rejected, or its cluster is replaced.

import { describe, expect, it } from "vitest";
import { type Consumer, type Dialer, type Duplex, ErrorCode } from "kafka-wire";
import { ListGroups } from "kafka-wire/messages/list-groups";
import { SaslAuthenticateServer } from "kafka-wire/messages/sasl-authenticate";
import { FakeCluster, type FakeClusterOptions, memoryDial } from "kafka-wire/testing";
import type { Deployment } from "../../support/kit.ts";
import { catchClientError } from "../../support/promises.ts";
import { slowUnless } from "../../support/slow.ts";
import { BOTH_CLIENTS, createSite } from "./fixtures.ts";

const SASL = { sasl: { users: { app: "secret" } } };
const LOGIN = {
  tls: false,
  sasl: { mechanism: "PLAIN", username: "app", password: "secret" },
} as const;
const RECORD = { topic: "orders", value: "x" };
const GROUPS = [{}, { groupId: "g" }];
const REFUSE = { kind: "refuse", times: Infinity } as const;

/** Drops all connections and rejects logins, until the returned function is called. */
function rejectLogins({ cluster }: Deployment, times = Infinity): () => void {
  const errorCode = ErrorCode.SASL_AUTHENTICATION_FAILED;
  const accept = cluster.injectFault({ kind: "error", api: "SaslAuthenticate", errorCode, times });
  for (const broker of cluster.brokers) broker.disconnect();
  return accept;
}

/** Reads in the background. */
function read(consumer: Consumer): { values: unknown[]; error?: unknown } {
  const loop: ReturnType<typeof read> = { values: [] };
  consumer.forEach((record) => loop.values.push(record.text())).catch((e) => loop.error = e);
  return loop;
}

describe("a login that has worked before", () => {
  for (const connect of BOTH_CLIENTS) {
    it(`fails no call of ${connect} if it is rejected for 20 seconds, each time`, async () => {
      const site = createSite(SASL);
      const client = await site[connect](LOGIN);
      for (let i = 0; i < 2; i++) {
        site.clock.schedule(20_000, rejectLogins(site));
        await site.clock.advance(10);
        expect((await site.clock.run(client.call(ListGroups, {}))).errorCode).toBe(0);
      }
    });

    it(`fails a call of ${connect} after a few rejections, without blaming the options`, async () => {
      const site = createSite(SASL);
      const client = await site[connect](LOGIN);
      rejectLogins(site);
      await site.clock.advance(10);
      const logins = site.count("SaslAuthenticate");
      const error = await catchClientError(site.clock.run(client.call(ListGroups, {})));
      expect(error).toMatchObject({ reason: "AUTH_FAILED", errorCode: 58, sent: "no" });
      expect(error.message).toContain("has logged in before");
      await site.clock.advance(120_000);
      expect(site.count("SaslAuthenticate") - logins).toBeLessThan(10);
    });

    it(`fails no call of ${connect} while the broker's certificate is being replaced`, async () => {
      const site = createSite();
      let isExpired = false;
      const dialer: Dialer = {
        open: memoryDial(site.cluster.brokers, { clock: site.clock }),
        secure: (duplex) =>
          isExpired
            ? Promise.reject({ reason: "TLS_IDENTITY", code: "CERT_HAS_EXPIRED" })
            : Promise.resolve(duplex),
      };
      const client = await site[connect]({ dialer, tls: true, connectionsMaxIdleMs: 100 });
      await site.clock.run(client.call(ListGroups, {}));
      await site.clock.advance(200);
      isExpired = true;
      site.clock.schedule(5_000, () => isExpired = false);
      expect((await site.clock.run(client.call(ListGroups, {}))).errorCode).toBe(0);
    });
  }

  it("fails a refresh with the real cause if the certificate stays invalid", async () => {
    const site = createSite();
    const dialer = {
      open: memoryDial(site.cluster.brokers, { clock: site.clock }),
      secure: (duplex: Duplex) => Promise.resolve(duplex),
    };
    const client = await site.connectCluster({ dialer, tls: true });
    await site.clock.run(client.call(ListGroups, {}));
    dialer.secure = () => Promise.reject({ reason: "TLS_IDENTITY", code: "CERT_HAS_EXPIRED" });
    site.cluster.broker(1).disconnect();
    expect((await catchClientError(site.clock.run(client.refreshMetadata()))).reason).toBe(
      "TLS_IDENTITY",
    );
  });

  it("fails no record if it is rejected for 3 seconds", async () => {
    const site = createSite(SASL);
    const producer = await site.connectProducer(LOGIN);
    await site.clock.run(producer.send(RECORD));
    site.clock.schedule(3_000, rejectLogins(site));
    await site.clock.advance(10);
    await site.clock.run(Promise.all([1, 2, 3].map(() => producer.send(RECORD))));
    expect(await site.cluster.readRecords("orders")).toHaveLength(4);
  });

  it("does not fail a commit if it is rejected three times", async () => {
    const site = createSite(SASL);
    const producer = await site.connectProducer({ ...LOGIN, transactionalId: "shop" });
    await site.clock.run(producer.transaction(async (transaction) => {
      await transaction.send(RECORD);
      rejectLogins(site, 3);
    }));
    expect(await site.cluster.readRecords("orders")).toHaveLength(1);
  });

  it("fails a record with the real cause if it stays rejected", async () => {
    const site = createSite({ ...SASL, brokers: 3 });
    const producer = await site.connectProducer(LOGIN);
    await site.clock.run(producer.send(RECORD));
    rejectLogins(site);
    expect((await catchClientError(site.clock.run(producer.send(RECORD)))).reason).toBe(
      "AUTH_FAILED",
    );
  });

  it("fails a record whose partition has no leader, because none can be found", async () => {
    const site = createSite({
      ...SASL,
      brokers: 2,
      topics: [{ name: "orders", assignments: [[2]] }],
    });
    const producer = await site.connectProducer(LOGIN);
    await site.clock.run(producer.send(RECORD));
    site.cluster.stop(2);
    const failing = catchClientError(producer.send(RECORD));
    await site.clock.advance(5_000);
    rejectLogins(site);
    expect((await site.clock.run(failing)).reason).toBe("AUTH_FAILED");
  });

  for (const group of GROUPS) {
    it(`ends a loop with ${JSON.stringify(group)} only if it stays rejected`, async () => {
      const site = createSite({ ...SASL, brokers: 3 });
      const loop = read(await site.connectConsumer({ ...LOGIN, ...group }));
      await site.clock.advance(5_000);
      site.clock.schedule(5_000, rejectLogins(site));
      site.cluster.appendRecords("orders", ["a"]);
      await site.clock.advance(15_000);
      expect(loop).toEqual({ values: ["a"] });
      rejectLogins(site);
      await site.clock.advance(60_000);
      expect(loop.error).toMatchObject({ reason: "AUTH_FAILED", errorCode: 58 });
    });
  }
});

it("a broker's limit on new connections is not blamed on the credentials", async () => {
  const site = createSite(SASL);
  site.cluster.broker(1).on(SaslAuthenticateServer, () => ({
    errorCode: ErrorCode.SASL_AUTHENTICATION_FAILED,
    errorMessage: "[7d0ab893]: Too many connects",
    authBytes: new Uint8Array(),
  }));
  const { message } = await catchClientError(site.connectCluster(LOGIN));
  expect(message).toContain("limits how often clients log in");
  expect(message).not.toContain("credentials");
});

const BROKER_AGES: Record<string, FakeClusterOptions> = {
  "that check their identity (KIP-1242)": {},
  "that do not": { versions: { ApiVersions: { max: 4 }, Produce: { max: 11 } } },
};

for (const [age, options] of Object.entries(BROKER_AGES)) {
  describe(`another cluster at the addresses of brokers ${age}`, () => {
    /** Returns two brokers, and a function that gives their addresses to another cluster. */
    function createSites() {
      const site = createSite({ ...options, brokers: 2 });
      const other = new FakeCluster({
        ...options,
        brokers: 2,
        clusterId: "b3RoZXItY2x1c3Rlci0wMQ",
        topics: [{ name: "orders", topicId: "CCCCCCCCCCCCCCCCCCCCCQ" }],
      });
      other.appendRecords("orders", ["foreign 0", "foreign 1"]);
      const brokers = [...site.cluster.brokers];
      const dialer: Dialer["open"] = (target, signal) =>
        memoryDial(brokers, { clock: site.clock })(target, signal);
      const takeOver = (...nodeIds: number[]) => {
        for (const nodeId of nodeIds) {
          brokers[nodeId - 1] = other.broker(nodeId);
          site.cluster.broker(nodeId).disconnect();
        }
      };
      return { site, other, dialer, takeOver };
    }

    for (const group of GROUPS) {
      it(`ends a loop with ${JSON.stringify(group)}, which reads and commits nothing`, async () => {
        const { site, other, dialer, takeOver } = createSites();
        site.cluster.appendRecords("orders", ["own"]);
        const loop = read(await site.connectConsumer({ dialer, ...group }));
        await site.clock.advance(4_000);
        takeOver(1, 2);
        await site.clock.advance(30_000);
        expect(loop).toMatchObject({ values: ["own"], error: { reason: "CLUSTER_MISMATCH" } });
        expect(other.offsets.get("g", "orders", 0)).toBeUndefined();
      });
    }

    it("ends a loop whose connections are redirected", async () => {
      const { site, dialer, takeOver } = createSites();
      const redirector = (
        { host }: { host: string },
      ) => ({ type: "to", host: `tunnel.${host}` } as const);
      const tunnel: Dialer["open"] = (target, signal) =>
        dialer({ ...target, host: target.host.replace("tunnel.", "") }, signal);
      const loop = read(
        await site.connectConsumer({ dialer: tunnel, redirector }),
      );
      await site.clock.advance(1_000);
      takeOver(1, 2);
      await site.clock.advance(30_000);
      expect(loop).toMatchObject({ values: [], error: { reason: "CLUSTER_MISMATCH" } });
    });

    it("ends an idle producer", async () => {
      const { site, dialer, takeOver } = createSites();
      const producer = await site.connectProducer({ dialer });
      await site.clock.run(producer.send(RECORD));
      takeOver(1, 2);
      await site.clock.advance(1_000);
      const startMs = site.clock.nowMs();
      for (let i = 0; i < 2; i++) {
        const error = await catchClientError(site.clock.run(producer.send(RECORD)));
        expect(error.reason).toBe("CLUSTER_MISMATCH");
      }
      expect(site.clock.nowMs() - startMs).toBeLessThan(20_000);
    });

    it("ends a sendAll that waits for its source", async () => {
      const { site, dialer, takeOver } = createSites();
      const producer = await site.connectProducer({ dialer });
      async function* yieldAndHang() {
        yield RECORD;
        await new Promise(() => {});
      }
      let error: unknown;
      producer.sendAll(yieldAndHang()).catch((it) => error = it);
      await site.clock.advance(1_000);
      takeOver(1, 2);
      await site.clock.advance(1_000);
      await catchClientError(site.clock.run(producer.send(RECORD)));
      await site.clock.advance(1_000);
      expect(error).toMatchObject({ reason: "CLUSTER_MISMATCH", takenCount: 1, failures: [] });
    });

    it("fails calls and refreshes before their timeout, and is sent none of the calls", async () => {
      const { site, other, dialer, takeOver } = createSites();
      const client = await site.connectCluster({ dialer });
      takeOver(1, 2);
      for (const start of [() => client.refreshMetadata(), () => client.call(ListGroups, {})]) {
        const error = await catchClientError(site.clock.run<unknown>(start()));
        expect(error).toMatchObject({ reason: "CLUSTER_MISMATCH", sent: "no" });
        expect(error.message).toContain("b3RoZXItY2x1c3Rlci0wMQ");
      }
      const received = other.brokers.flatMap(({ requests }) => requests.map((it) => it.apiName));
      expect(received).not.toContain("ListGroups");
    });

    it("does not end a loop if it has one address, while the other broker restarts", async () => {
      const { site, dialer, takeOver } = createSites();
      const loop = read(await site.connectConsumer({ dialer }));
      await site.clock.advance(1_000);
      const leader = site.cluster.findLeader("orders", 0)!;
      takeOver(3 - leader);
      site.clock.schedule(60_000, site.cluster.broker(leader).injectFault(REFUSE));
      site.cluster.broker(leader).disconnect();
      site.cluster.appendRecords("orders", ["own"]);
      await site.clock.advance(70_000);
      expect(loop).toEqual({ values: ["own"] });
    });

    it(`ends a loop if it has one address, and the other broker never returns${slowUnless(age.includes("KIP-1242"))}`, async () => {
      const { site, dialer, takeOver } = createSites();
      const loop = read(await site.connectConsumer({ dialer }));
      takeOver(1);
      site.cluster.stop(2);
      await site.clock.advance(330_000);
      expect(loop).toMatchObject({ values: [], error: { reason: "CLUSTER_MISMATCH" } });
    });
  });
}
