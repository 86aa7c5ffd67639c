// Runs clients through the proxy, in front of a fake cluster.

import { describe, expect, it, onTestFinished } from "vitest";
import { connectBroker, connectConsumer, connectProducer } from "../../mod.ts";
import { ErrorCode } from "../../codec/protocol/catalog/constants.ts";
import { Fetch, Metadata } from "../../codec/protocol/catalog/mod.ts";
import { startProxy, type StartProxyOptions } from "../../codec/proxy/mod.ts";
import {
  type RunningCluster,
  startCluster,
  type StartClusterOptions,
} from "../../codec/testing/mod.ts";
import { readPem } from "../client/dialers/loopback.ts";
import { eventually } from "../interop/eventually.ts";
import { toEndpoint } from "./scripted_proxy.ts";

const SERVER_TLS = { cert: readPem("cert"), key: readPem("key") };
const tls = { ca: readPem("ca") };
const alice = { username: "alice", password: "secret" };

async function start(cluster: StartClusterOptions, options: StartProxyOptions) {
  const kafka = await startCluster({ topics: [{ name: "orders", partitions: 3 }], ...cluster });
  const errors: string[] = [];
  const proxy = await startProxy({
    bootstrapServers: kafka.brokers.map(({ port }) => `localhost:${port}`),
    onError: (error) => errors.push((error as Error).message),
    ...options,
  });
  onTestFinished(() => proxy.close().then(() => kafka.close()));
  return { kafka, proxy, errors };
}

describe("through the proxy", () => {
  it("clients reach brokers that advertise an unknown name, also after a leader has moved", async () => {
    const { kafka, proxy: { bootstrapServers } } = await start(
      { brokers: 3, advertisedHost: "kafka.invalid" },
      { redirector: "kafka.invalid => 127.0.0.1" },
    );
    const producer = await connectProducer({ bootstrapServers });
    await producer.send({ topic: "orders", partition: 0, value: "first" });
    kafka.setLeader("orders", 0, kafka.findLeader("orders", 0) % 3 + 1);
    await producer.send({ topic: "orders", partition: 0, value: "moved" });
    kafka.stop(kafka.findLeader("orders", 0));
    await producer.send({ topic: "orders", partition: 0, value: "stopped" });
    await producer.close();

    const consumer = await connectConsumer({ bootstrapServers, groupId: "g", topics: ["orders"] });
    const values: (string | null)[] = [];
    for await (const record of consumer) if (values.push(record.text()) === 3) break;
    await consumer.close();
    expect(values).toEqual(["first", "moved", "stopped"]);
  });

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

  it("a client's own wrong password is rejected as it would be by the broker", async () => {
    const { proxy, errors } = await start({ sasl: { users: { alice: "other" } } }, {});
    await expect(
      connectBroker({ ...toEndpoint(proxy), tls: false, sasl: { mechanism: "PLAIN", ...alice } }),
    )
      .rejects.toMatchObject({
        reason: "AUTH_FAILED",
        errorCode: ErrorCode.SASL_AUTHENTICATION_FAILED,
      });
    expect(errors).toEqual([]);
  });

  it("a client cannot log in after the proxy has", async () => {
    const sasl = { mechanism: "PLAIN", ...alice } as const;
    const { proxy, errors } = await start({ sasl: { users: { alice: "secret" } } }, {
      sasl,
      tls: false,
    });
    await expect(connectBroker({ ...toEndpoint(proxy), tls: false, sasl }))
      .rejects.toMatchObject({ errorCode: ErrorCode.ILLEGAL_SASL_STATE });
    await eventually(() => expect(errors).toEqual([expect.stringContaining("Remove the SASL")]));
  });

  const FAILURES: [
    what: string,
    cluster: StartClusterOptions,
    options: StartProxyOptions,
    why: RegExp,
  ][] = [
    ["its password is wrong", { sasl: { users: { alice: "other" } } }, {
      tls: false,
      sasl: { mechanism: "PLAIN", ...alice },
    }, /AUTH_FAILED/],
    ["the certificate is not trusted", { tls: SERVER_TLS }, { tls: true }, /TLS_IDENTITY/],
    ["the listener has no TLS", {}, { tls }, /listener uses TLS/],
    ["a rule rejects the address", {}, { redirector: '* => reject "no route"' }, /no route/],
  ];
  for (const [what, cluster, options, why] of FAILURES) {
    it(`no request reaches a broker, and the proxy reports why, if ${what}`, async () => {
      const { kafka, proxy, errors } = await start(cluster, options);
      await expect(
        connectBroker({ ...toEndpoint(proxy), clientId: "app" }).then((it) =>
          it.call(Metadata, { topics: [] })
        ),
      ).rejects.toThrow(/PEER_/);
      expect(errors).toEqual([expect.stringMatching(why)]);
      expect(errors.join()).not.toContain(alice.password);
      expect(kafka.broker(1).requests.filter(({ clientId }) => clientId === "app")).toEqual([]);
    });
  }
});
