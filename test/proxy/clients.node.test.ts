// Runs clients through the proxy, in front of a fake cluster.

import { once } from "node:events";
import type { AddressInfo } from "node:net";
import { createServer } from "node:tls";
import { describe, expect, it, onTestFinished } from "vitest";
import { connectBroker, connectConsumer, connectProducer } from "../../mod.ts";
import { ErrorCode } from "../../codec/protocol/catalog/constants.ts";
import { Metadata } from "../../codec/protocol/catalog/mod.ts";
import type { StartProxyOptions } from "../../codec/proxy/mod.ts";
import type { StartClusterOptions } from "../../codec/testing/mod.ts";
import { eventually } from "../support/eventually.ts";
import { alice, SERVER_TLS, start, tls } from "./proxied_cluster.ts";
import { toEndpoint } from "./scripted_proxy.ts";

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

    const consumer = await connectConsumer({
      bootstrapServers,
      groupId: "g",
      topics: ["orders"],
      acknowledgementMode: "implicit",
    });
    const values: (string | null)[] = [];
    for await (const record of consumer) if (values.push(record.text()) === 3) break;
    await consumer.close();
    expect(values).toEqual(["first", "moved", "stopped"]);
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
    const { proxy, errors } = await start(
      { sasl: { users: { alice: "secret" } } },
      { sasl, tls: false },
    );
    await expect(connectBroker({ ...toEndpoint(proxy), tls: false, sasl }))
      .rejects.toMatchObject({ errorCode: ErrorCode.ILLEGAL_SASL_STATE });
    await eventually(() => expect(errors).toEqual([expect.stringContaining("Remove the SASL")]));
  });

  const FAILURES: [
    what: string,
    cluster: StartClusterOptions,
    options: Partial<StartProxyOptions>,
    why: RegExp,
  ][] = [
    [
      "its password is wrong",
      { sasl: { users: { alice: "other" } } },
      { tls: false, sasl: { mechanism: "PLAIN", ...alice } },
      /AUTH_FAILED/,
    ],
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

  it("the proxy reports a broker that rejects its certificate after the TLS handshake", async () => {
    const server = createServer({ ...SERVER_TLS, requestCert: true, minVersion: "TLSv1.3" });
    await once(server.listen(0, "127.0.0.1"), "listening");
    onTestFinished(() => void server.close());
    const bootstrapServers = `localhost:${(server.address() as AddressInfo).port}`;
    const { proxy, errors } = await start({}, { bootstrapServers, tls });
    await expect(connectBroker(toEndpoint(proxy))).rejects.toThrow(/PEER_/);
    expect(errors).toEqual([expect.stringMatching(/TLS alert certificate_required.*tls\.cert/)]);
  });
});
