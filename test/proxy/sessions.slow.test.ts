// The outcome of these tests depends on real time.

import { describe, expect, it } from "vitest";
import { connectBroker } from "../../mod.ts";
import { Fetch } from "../../codec/protocol/catalog/mod.ts";
import type { RunningCluster } from "../../codec/testing/mod.ts";
import { alice, SERVER_TLS, start, tls } from "./proxied_cluster.ts";
import { toEndpoint } from "./scripted_proxy.ts";

describe("through the proxy", () => {
  it("connections outlast their sessions, whether the proxy or the client logs in", async () => {
    const countLogins = (kafka: RunningCluster) =>
      kafka.broker(1).requests.filter(({ apiName }) => apiName === "SaslHandshake").length;
    const partitions = [{ partition: 0, fetchOffset: 0n, partitionMaxBytes: 1 }];
    const fetch = { maxWaitMs: 20, minBytes: 1, topics: [{ topic: "orders", partitions }] };
    const runs = ["proxy", "client"].flatMap((who) =>
      (["PLAIN", "SCRAM-SHA-256"] as const).map(async (mechanism) => {
        const sasl = { mechanism, ...alice };
        const connections = new Set<number>();
        const { kafka, proxy, errors } = await start(
          {
            tls: SERVER_TLS,
            sasl: { users: { alice: "secret" } },
            defaultConfigs: { "connections.max.reauth.ms": "4000" },
          },
          {
            tls,
            ...who === "proxy" && { sasl },
            intercept: (it) => void connections.add(it.connection),
          },
        );
        const client = await connectBroker({
          ...toEndpoint(proxy),
          ...who === "client" && { sasl, tls: false },
        });
        // Each loop keeps a request in flight, which a renewal has to wait for.
        await Promise.all([0, 1].map(async () => {
          while (countLogins(kafka) < 3) await client.call(Fetch, fetch, { version: 12 });
        }));
        await client.close();
        expect([connections.size, errors, kafka.broker(1).closeReasons]).toEqual([1, [], []]);
      })
    );
    await Promise.all(runs);
  });
});
