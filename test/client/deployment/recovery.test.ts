import { describe, expect, it } from "vitest";
import {
  type Dialer,
  type Duplex,
  ErrorCode,
  type MetadataResponseInit,
  MetadataServer,
  throwOnError,
} from "kafka-wire";
import { Fetch } from "kafka-wire/messages/fetch";
import { ListGroups } from "kafka-wire/messages/list-groups";
import { ListOffsets } from "kafka-wire/messages/list-offsets";
import { OffsetFetch } from "kafka-wire/messages/offset-fetch";
import { Produce } from "kafka-wire/messages/produce";
import { encodePlainBatch } from "kafka-wire/records";
import { memoryDial } from "kafka-wire/testing";
import type { Deployment } from "../../support/kit.ts";
import { catchClientError, hang } from "../../support/promises.ts";
import { BOTH_CLIENTS, createSite, LIST_OFFSETS, TO_LEADER } from "./fixtures.ts";

const topics = [{ name: "orders", assignments: [[1, 2]] }];

function createProduce(acks: number) {
  const records = encodePlainBatch({ records: [{ timestamp: 0n, value: new Uint8Array(1) }] });
  return {
    acks,
    timeoutMs: 1_000,
    topicData: [{ name: "orders", partitionData: [{ index: 0, records }] }],
  };
}

/** Returns a client that is connected to broker 1 only. */
async function connectToFirst(site: Deployment) {
  const { host, port } = site.cluster.broker(1);
  const client = await site.connectCluster({
    bootstrapServers: `${host}:${port}`,
    topics: ["orders"],
  });
  await site.clock.run(client.call(ListOffsets, LIST_OFFSETS, TO_LEADER));
  return client;
}

describe("a cluster client", () => {
  it("finds the new leader when the old one disconnects after Produce with acks=0", async () => {
    const site = createSite({ brokers: 2, topics });
    const client = await connectToFirst(site);
    await site.clock.advance(1_000);
    site.cluster.setLeader("orders", 0, 2);
    // As on a real network, the write has finished before the broker disconnects.
    site.cluster.broker(1).injectFault({
      kind: "slow",
      api: "Produce",
      delayMs: 5,
      times: Infinity,
    });
    for (let i = 0; i < 10; i++) {
      await site.clock.run(client.send(Produce, createProduce(0), { route: TO_LEADER.route }));
      await site.clock.advance(1_000);
    }
    expect(await site.cluster.readRecords("orders")).toHaveLength(9);
  });

  it("asks another broker if the metadata of its only one never changes", async () => {
    const site = createSite({ brokers: 2, topics });
    let frozen: MetadataResponseInit | null;
    site.cluster.broker(1).on(
      MetadataServer,
      (request, context) => frozen ??= context.next(request),
    );
    const client = await connectToFirst(site);
    site.cluster.setLeader("orders", 0, 2);
    const call = client.call(ListOffsets, LIST_OFFSETS, TO_LEADER);
    expect(throwOnError(await site.clock.run(call, 15_000)).topics).toHaveLength(1);
  });

  it("returns to a broker whose metadata was unusable once, if no other is reachable", async () => {
    const site = createSite({ brokers: 4, topics });
    const client = await connectToFirst(site);
    for (const broker of site.cluster.brokers.slice(1)) {
      broker.injectFault({ kind: "blackHole", times: Infinity });
    }
    let count = 0;
    site.cluster.broker(1).on(
      MetadataServer,
      (request, context) => ({ ...context.next(request)!, ...(count++ === 0 && { brokers: [] }) }),
    );
    expect((await site.clock.run(client.refreshMetadata(), 10_000)).nodes).toHaveLength(4);
  });

  it("stops looking for a coordinator when no call needs it", async () => {
    const site = createSite();
    const client = await site.connectCluster();
    const errorCode = ErrorCode.COORDINATOR_NOT_AVAILABLE;
    site.cluster.injectFault({ kind: "error", api: "FindCoordinator", errorCode, times: Infinity });
    const controller = new AbortController();
    const options = {
      route: { coordinator: "group", key: "g" },
      signal: controller.signal,
    } as const;
    const failure = catchClientError(
      client.call(OffsetFetch, { groupId: "g", topics: null }, options),
    );
    await site.clock.advance(1_000);
    controller.abort();
    await failure;
    const lookups = site.count("FindCoordinator");
    await site.clock.advance(60_000);
    expect(site.count("FindCoordinator")).toBe(lookups);
  });

  it("waits for the ID of a topic that is being created", async () => {
    const site = createSite();
    const client = await site.connectCluster();
    const errorCode = ErrorCode.LEADER_NOT_AVAILABLE;
    site.cluster.injectFault({ kind: "error", api: "Metadata", errorCode, times: 3 });
    const partitions = [{ partition: 0, fetchOffset: 0n, partitionMaxBytes: 1 }];
    const request = { maxWaitMs: 0, minBytes: 0, topics: [{ topic: "orders", partitions }] };
    const response = await site.clock.run(client.call(Fetch, request, { version: 17 }));
    expect(throwOnError(response).responses).toHaveLength(1);
  });
});

describe("a timeout of a cluster client", () => {
  const toCoordinator = { route: { coordinator: "group", key: "g" } } as const;

  it("names the connection failure that keeps metadata from arriving", async () => {
    const site = createSite();
    const client = await site.connectCluster();
    site.cluster.broker(1).disconnect();
    site.cluster.injectFault({ kind: "refuse", times: Infinity });
    await site.clock.advance(100);
    const errors = await site.clock.run(Promise.all([
      catchClientError(client.refreshMetadata()),
      catchClientError(client.call(ListGroups, {})),
      catchClientError(client.call(ListOffsets, LIST_OFFSETS, TO_LEADER)),
      catchClientError(client.call(OffsetFetch, { groupId: "g", topics: null }, toCoordinator)),
    ]));
    for (const { lastFailure, message } of errors) {
      expect(lastFailure).toBe("CONNECT_REFUSED");
      expect(message).toMatch(/ECONNREFUSED.* Check that the broker is running/);
    }
  });

  it("gives the advice for the failure of its node's connection", async () => {
    const site = createSite({ brokers: 2, topics });
    const client = await connectToFirst(site);
    site.cluster.broker(2).injectFault({ kind: "refuse", times: Infinity });
    const error = await catchClientError(
      site.clock.run(client.call(ListGroups, {}, { route: { node: 2 } })),
    );
    expect(error.lastFailure).toBe("CONNECT_REFUSED");
    expect(error.message).not.toContain("increase the timeout");
  });

  for (
    const [change, text] of [
      [{ errorCode: -1 }, "metadata returned UNKNOWN_SERVER_ERROR"],
      [{ brokers: [] }, "metadata returned no usable broker"],
    ] as const
  ) {
    it(`says that ${text}`, async () => {
      const site = createSite();
      const client = await site.connectCluster();
      site.cluster.broker(1).on(
        MetadataServer,
        (request, context) => ({ ...context.next(request)!, ...change }),
      );
      const call = client.call(ListOffsets, LIST_OFFSETS, TO_LEADER);
      expect((await catchClientError(site.clock.run(call))).message).toContain(text);
      expect((await catchClientError(site.connectCluster())).message).toContain(text);
    });
  }
});

it("a broker client resolves the host again after its address had a wrong certificate", async () => {
  const site = createSite();
  const dial = memoryDial(site.cluster.brokers, { clock: site.clock });
  let address = "10.0.0.1";
  const dialer: Dialer = {
    resolve: () => Promise.resolve([address]),
    open: (target, signal) =>
      target.address === "10.0.0.2"
        ? dial(target, signal).then((duplex) => ({ ...duplex, isImpostor: true }))
        : dial(target, signal),
    secure: (duplex) =>
      "isImpostor" in duplex
        ? Promise.reject({ reason: "TLS_IDENTITY", code: "ERR_TLS_CERT_ALTNAME_INVALID" })
        : Promise.resolve(duplex),
  };
  const client = await site.connectBroker({ dialer, tls: true, connectionsMaxIdleMs: 100 });
  await site.clock.advance(200);
  address = "10.0.0.2";
  expect(await catchClientError(site.clock.run(client.call(ListGroups, {}))))
    .toMatchObject({ reason: "TLS_IDENTITY", tlsProblem: "wrongHost" });
  address = "10.0.0.3";
  expect((await site.clock.run(client.call(ListGroups, {}))).errorCode).toBe(0);
});

for (const connect of BOTH_CLIENTS) {
  describe(connect, () => {
    it("does not blame the credentials for a TLS alert on a working connection", async () => {
      const site = createSite();
      const dial = memoryDial(site.cluster.brokers, { clock: site.clock });
      let isBroken = false;
      const dialer: Dialer["open"] = async (target, signal): Promise<Duplex> => {
        const duplex = await dial(target, signal);
        const readable = duplex.readable.pipeThrough(
          new TransformStream({
            transform(bytes, controller) {
              if (isBroken) controller.error({ code: "ERR_SSL_TLSV1_ALERT_RECORD_OVERFLOW" });
              else controller.enqueue(bytes);
              isBroken = false;
            },
          }),
        );
        return { ...duplex, readable };
      };
      const client = await site[connect]({ dialer, maxInFlightRequestsPerConnection: 1 });
      await site.clock.run(client.call(ListGroups, {}));
      isBroken = true;
      const [error, queued] = await site.clock.run(
        Promise.all([catchClientError(client.call(ListGroups, {})), client.call(ListGroups, {})]),
      );
      expect(error.message).not.toContain("credentials");
      expect(queued.errorCode).toBe(0);
    });

    for (
      const [advice, options] of [
        ["Check the host name", { dialer: { open: hang, resolve: hang } }],
        ["Check what the redirector", { redirector: hang }],
        ["Check the service", { tls: false, sasl: { mechanism: "OAUTHBEARER", token: hang } }],
      ] as const
    ) {
      it(`advises "${advice}" if that is what the setup has waited for`, async () => {
        const mechanisms = { OAUTHBEARER: () => () => ({ principal: "alice" }) };
        const error = await catchClientError(
          createSite({ sasl: { mechanisms } })[connect](options),
        );
        expect(error.lastFailure ?? error.reason).toBe("SETUP_TIMEOUT");
        expect(error.message).toContain(advice);
      });
    }
  });
}
