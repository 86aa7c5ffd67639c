// A proxy with a fixed port, whose clients may know the brokers' ports from its previous run.

import { describe, expect, it, onTestFinished } from "vitest";
import { type ClientError, connectBroker } from "../../mod.ts";
import { Metadata } from "../../codec/protocol/catalog/mod.ts";
import { startProxy, type StartProxyOptions } from "../../codec/proxy/mod.ts";
import { POLL_INTERVAL_MS } from "../../codec/proxy/watch_brokers.ts";
import { startCluster, type StartClusterOptions } from "../../codec/testing/mod.ts";
import { eventually } from "../support/eventually.ts";
import { readPem } from "../support/pem.ts";
import { Listener } from "../support/sockets.ts";
import { findFixedPort, shortenTimers } from "./scripted_proxy.ts";

const SASL = { users: { alice: "secret" } };
const alice = { mechanism: "PLAIN", username: "alice", password: "secret" } as const;

async function startKafka(options: StartClusterOptions = {}) {
  shortenTimers(POLL_INTERVAL_MS);
  const kafka = await startCluster({ brokers: 3, ...options });
  onTestFinished(() => kafka.close());
  const bootstrapServers = kafka.brokers.map(({ port }) => `localhost:${port}`);
  const port = await findFixedPort();
  const errors: ClientError[] = [];
  return {
    kafka,
    port,
    errors,
    async start(options: Partial<StartProxyOptions> = {}) {
      const onError = (error: unknown) => void errors.push(error as ClientError);
      const proxy = await startProxy({ bootstrapServers, port, onError, ...options });
      onTestFinished(() => proxy.close());
      return proxy;
    },
    /** Waits until a port is open, and returns the ID of the broker that it leads to. */
    async findNodeId(port: number) {
      const clientId = crypto.randomUUID();
      await eventually(async () => {
        await (await connectBroker({ host: "127.0.0.1", port, clientId })).close();
      });
      return [1, 2, 3].find((nodeId) =>
        kafka.broker(nodeId).requests.some((request) => request.clientId === clientId)
      );
    },
  };
}

describe("A proxy with a fixed port", () => {
  it("reopens each broker's port without a client, also of a broker that starts later", async () => {
    const { kafka, port, errors, start, findNodeId } = await startKafka();
    const first = await start();
    const client = await connectBroker({ host: "127.0.0.1", port });
    const { brokers } = await client.call(Metadata, { topics: [] });
    const ports = new Map(brokers.map(({ nodeId, port }) => [nodeId, port]));
    await Promise.all([client.close(), first.close()]);

    kafka.stop(1);
    await start();
    expect([await findNodeId(ports.get(2)!), await findNodeId(ports.get(3)!)]).toEqual([2, 3]);
    kafka.start(1);
    expect(await findNodeId(ports.get(1)!)).toBe(1);
    expect(errors).toEqual([]);
  });

  it("moves only the broker whose port is taken", async () => {
    const { port, start, findNodeId } = await startKafka();
    const other = await Listener.start(port + 2);
    onTestFinished(() => other.stop());
    await start();
    expect([await findNodeId(port + 1_002), await findNodeId(port + 3)]).toEqual([1, 2]);
  });

  it("reports once that the cluster is down, and opens the ports when it is back", async () => {
    const { kafka, port, errors, start, findNodeId } = await startKafka();
    for (const nodeId of [1, 2, 3]) kafka.stop(nodeId);
    await start();
    await eventually(() => expect(errors).toHaveLength(1));
    kafka.start(2);
    expect(await findNodeId(port + 3)).toBe(2);
    expect(errors).toMatchObject([{ message: expect.stringContaining("keeps trying") }]);
  });

  it("starts and closes without waiting for a frozen cluster", async () => {
    const { errors, start } = await startKafka();
    const frozen = await Listener.start();
    onTestFinished(() => frozen.stop());
    const proxy = await start({ bootstrapServers: `127.0.0.1:${frozen.endpoint.port}` });
    const broker = await frozen.accept();
    await broker.readFrame();
    await proxy.close();
    expect([await broker.readFrame(), errors]).toEqual([undefined, []]);
  });

  it("lists the brokers with its own TLS and login, and not through the hook", async () => {
    const tls = { cert: readPem("cert"), key: readPem("key") };
    const { port, errors, start, findNodeId } = await startKafka({ tls, sasl: SASL });
    const apis = new Set<string>();
    const intercept = ({ api }: { api: string }) => void apis.add(api);
    await start({ tls: { ca: readPem("ca") }, sasl: alice, intercept });
    expect([await findNodeId(port + 4), [...apis], errors]).toEqual([3, ["ApiVersions"], []]);
  });

  const REJECTIONS: [what: string, options: Partial<StartProxyOptions>, why: RegExp][] = [
    ["no credentials", {}, /no credentials.*may need a restart/],
    ["a wrong password", { tls: false, sasl: { ...alice, password: "x" } }, /AUTH_FAILED.*restart/],
  ];
  for (const [what, options, why] of REJECTIONS) {
    it(`tries only once with ${what}, and says what follows`, async () => {
      const { kafka, errors, start } = await startKafka({ brokers: 1, sasl: SASL });
      await start(options);
      await eventually(() => expect(errors).toHaveLength(1));
      const { length } = kafka.broker(1).requests;
      await new Promise((resolve) => setTimeout(resolve, 250));
      expect(kafka.broker(1).requests).toHaveLength(length);
      expect(errors).toMatchObject([{ message: expect.stringMatching(why) }]);
    });
  }
});
