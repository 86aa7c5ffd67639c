import { describe, expect, it } from "vitest";
import { type Dial, Metadata } from "kafka-wire";
import { webSocketDialer } from "kafka-wire/client-parts";
import { ListGroups } from "kafka-wire/messages/list-groups";
import { Produce, ProduceServer } from "kafka-wire/messages/produce";
import { encodePlainBatch } from "kafka-wire/records";
import { memoryDial } from "kafka-wire/testing";
import { catchClientError } from "../../support/promises.ts";
import { BOTH_CLIENTS, createSite } from "./fixtures.ts";

function createProduce(acks: number, bytes: number) {
  const records = encodePlainBatch({ records: [{ timestamp: 0n, value: new Uint8Array(bytes) }] });
  return {
    acks,
    timeoutMs: 1_000,
    topicData: [{ name: "orders", partitionData: [{ index: 0, records }] }],
  };
}

for (const connect of BOTH_CLIENTS) {
  describe(connect, () => {
    it("drops responses to Produce with acks=0 and keeps the connection", async () => {
      const site = createSite();
      site.cluster.broker(1).on(
        ProduceServer,
        (request, context) => context.next({ ...request, acks: 1 }),
      );
      const client = await site[connect]();
      await site.clock.run(client.call(ListGroups, {}));
      const handshakes = site.count("ApiVersions");
      const request = createProduce(0, 1);
      for (let i = 0; i < 25; i++) {
        const calls = [
          client.send(Produce, request),
          client.send(Produce, request),
          client.call(ListGroups, {}),
        ];
        await site.clock.run(Promise.all(calls));
      }
      expect(await site.cluster.readRecords("orders")).toHaveLength(50);
      expect(site.count("ApiVersions")).toBe(handshakes);
    });

    it("sends no ApiVersions above version 3 to an older server, which might disconnect", async () => {
      const site = createSite({ versions: { ApiVersions: { max: 3 } } });
      const broker = site.cluster.broker(1);
      await site.clock.run((await site[connect]()).call(ListGroups, {}));
      const requests = broker.requests.filter(({ apiName }) => apiName === "ApiVersions");
      expect(new Set(requests.map(({ apiVersion }) => apiVersion))).toEqual(new Set([3]));
    });

    for (const how of ["silence", "reset"] as const) {
      it(`sends a call exactly once after an idle connection was dropped with ${how}`, async () => {
        const site = createSite();
        const client = await site[connect]();
        await site.clock.run(client.call(ListGroups, {}));
        await site.clock.advance(270_000);
        // The client cannot notice either until it writes.
        if (how === "silence") site.cluster.broker(1).disconnect("silence");
        else site.cluster.injectFault({ kind: "reset" });
        await site.clock.run(client.call(Produce, createProduce(-1, 1)), 6_000);
        expect(await site.cluster.readRecords("orders")).toHaveLength(1);
      });
    }

    it("limits the bytes of pending calls, but still accepts small ones", async () => {
      const site = createSite();
      const client = await site[connect]();
      site.cluster.freeze(1);
      const request = createProduce(-1, 1 << 20);
      const calls = Array.from(
        { length: 100 },
        () => catchClientError(client.call(Produce, request)),
      );
      calls.push(catchClientError(client.call(Metadata, { topics: [] })));
      const errors = await site.clock.run(Promise.all(calls));
      const rejected = errors.filter(({ reason, sent }) =>
        reason === "QUEUE_FULL" && sent === "no"
      );
      expect(rejected).toEqual(errors.slice(63, 100));
      const later = await site.clock.run(catchClientError(client.call(Produce, request)));
      expect(later.reason).not.toBe("QUEUE_FULL");
    });

    it("names the URL as the problem if tls is set and a tunnel is not encrypted", async () => {
      const dialer = webSocketDialer(class {} as never, () => "ws://tunnel.example");
      const error = await catchClientError(
        createSite()[connect]({ dialer, tls: true, retryConnect: true }),
      );
      expect(error).toMatchObject({ reason: "DIALER_UNSUPPORTED", code: "NOT_ENCRYPTED" });
      expect(error.message).toMatch(/Use a wss: URL\.$/);
    });

    it("blames the dialer and not the network for a TypeError", async () => {
      const error = await catchClientError(
        createSite()[connect]({ dialer: () => (undefined as never)["open"] }),
      );
      expect(error.message).toMatch(/TypeError\. The dialer threw this error/);
    });

    it("blames a dialer that has ignored the tls option", async () => {
      const site = createSite();
      site.cluster.injectFault({ kind: "garbage", bytes: Uint8Array.of(21, 3, 3, 0, 2, 2, 80) });
      const dial = memoryDial(site.cluster.brokers);
      const dialer: Dial = ({ tls: _, ...target }, signal) => dial(target, signal);
      expect((await catchClientError(site[connect]({ dialer, tls: true }))).message).toContain(
        "the dialer has not started TLS",
      );
    });

    it("reports only the dialer if it is null", async () => {
      await expect(createSite()[connect]({ dialer: null as never }))
        .rejects.toMatchObject({ issues: [{ setting: "dialer" }] });
    });

    it("blames a redirector that does not return in time", async () => {
      const redirector = () => new Promise<null>(() => {});
      const { message } = await catchClientError(createSite()[connect]({ redirector }));
      expect(message).toMatch(/after \d+ ms .*waiting for the redirector function/);
    });

    it("sends nothing through a dialer that has never looked at the tls option", async () => {
      const site = createSite();
      const dial = memoryDial(site.cluster.brokers);
      const dialer: Dial = ({ host, address, port }, signal) =>
        dial({ host, address, port }, signal);
      const error = await catchClientError(site[connect]({ dialer, tls: true }));
      expect(error).toMatchObject({ reason: "DIALER_UNSUPPORTED", code: "NOT_ENCRYPTED" });
      expect(site.cluster.broker(1)).toMatchObject({ requests: [], openConnections: 0 });
    });

    it("retries an asynchronous redirector whose lookup fails", async () => {
      const failures = [new Error("HTTP 503")];
      const redirector = () =>
        failures.length > 0 ? Promise.reject(failures.pop()) : Promise.resolve(null);
      const site = createSite();
      await site[connect]({ redirector, retryConnect: true });
      expect(failures).toEqual([]);
    });
  });
}

it("a cluster client replaces all of its dropped connections within two probes", async () => {
  const site = createSite({ brokers: 6 });
  const client = await site.connectCluster();
  for (const { nodeId } of client.view().nodes) {
    await site.clock.run(client.call(ListGroups, {}, { route: { node: nodeId } }));
  }
  await site.clock.advance(270_000);
  for (const broker of site.cluster.brokers) broker.disconnect("silence");
  expect((await site.clock.run(client.call(ListGroups, {}), 11_000)).errorCode).toBe(0);
});
