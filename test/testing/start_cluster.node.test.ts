import { once } from "node:events";
import * as net from "node:net";
import process from "node:process";
import { describe, expect, it, onTestFinished } from "vitest";
import { connectBroker, encodeRequestFrame } from "kafka-wire";
import { DescribeQuorum, Fetch, Metadata, MetadataServer } from "kafka-wire/messages";
import { startCluster, type StartClusterOptions } from "kafka-wire/testing";
import { eventually } from "../support/eventually.ts";
import { readPem } from "../support/pem.ts";
import { slowUnless } from "../support/slow.ts";

type Address = { readonly host: string; readonly port: number };

const topics = [{ name: "orders" }];

async function start(options?: StartClusterOptions) {
  const kafka = await startCluster(options);
  onTestFinished(() => kafka.close());
  return kafka;
}

async function connect({ host, port }: Address) {
  const client = await connectBroker({ host, port });
  onTestFinished(() => client.close());
  return client;
}

/** Returns "open", or the code of the error with which a TCP connection fails. */
async function probe({ host, port }: Address): Promise<string> {
  const socket = net.connect({ host, port });
  const result = await once(socket, "connect").then(() => "open", ({ code }) => code);
  socket.destroy();
  return result;
}

function encodeFetch(fetchOffset: bigint, maxWaitMs: number): Uint8Array {
  const partitions = [{ partition: 0, fetchOffset, partitionMaxBytes: 1 }];
  const request = { maxWaitMs, minBytes: 1, topics: [{ topic: "orders", partitions }] };
  return encodeRequestFrame(Fetch, { correlationId: 1 }, request, 12);
}

describe("startCluster", () => {
  it("starts one broker that creates topics on first use", async () => {
    const kafka = await start();
    expect(kafka.bootstrapServers).toMatch(/^127\.0\.0\.1:\d+$/);
    const client = await connect(kafka.broker(1));
    await client.call(Metadata, { topics });
    const response = await client.call(Metadata, { topics });
    expect(response.topics).toMatchObject([{ name: "orders", errorCode: 0 }]);
  });

  it("advertises each broker's port with advertisedHost", async () => {
    const kafka = await start({ brokers: [{}, { pod: "blue" }], advertisedHost: "kafka" });
    const { brokers } = await (await connect(kafka.broker(1))).call(Metadata, { topics: [] });
    expect(brokers).toMatchObject([
      { host: "kafka", port: kafka.broker(1).port },
      { host: "kafka", port: kafka.broker(2).port, pod: "blue" },
    ]);
  });

  it("listens for the controller too", async () => {
    const client = await connect((await start()).controller);
    const partitions = [{ partitionIndex: 0 }];
    const request = { topics: [{ topicName: "__cluster_metadata", partitions }] };
    const response = await client.call(DescribeQuorum, request);
    expect(response.topics[0]?.partitions[0]?.leaderId).toBe(100);
  });

  it("rejects a busy port, and releases the ports that it has opened", async () => {
    const { port } = (await start()).broker(1);
    const countServers = () =>
      process.getActiveResourcesInfo().filter((name) => name === "TCPServerWrap").length;
    await eventually(() => expect(countServers()).toBe(2));
    await expect(startCluster({ brokers: [{}, { port }] })).rejects.toThrow(
      `Cannot listen on 127.0.0.1:${port}: the port is already in use.`,
    );
    await expect(startCluster({ topics: [...topics, ...topics] })).rejects.toThrow(
      "already exists",
    );
    await eventually(() => expect(countServers()).toBe(2));
  });

  it("rejects a port in advertisedHost, but accepts an IPv6 address", async () => {
    for (const advertisedHost of ["kafka:19092", "[::1]:19092"]) {
      await expect(start({ advertisedHost })).rejects.toThrow("ports under the same numbers");
    }
    await start({ advertisedHost: "2001:db8::1" });
  });

  it("rejects an unknown option", async () => {
    await expect(startCluster({ broker: 3 } as never)).rejects.toThrow('Did you mean "brokers"?');
    await expect(startCluster({ brokers: [{ port: -1 }] })).rejects.toThrow("expected an integer");
  });
});

describe("A running cluster", () => {
  it("refuses connections to a stopped broker until it starts again", async () => {
    const kafka = await start({ brokers: 2 });
    kafka.stop(1);
    expect(await probe(kafka.broker(1))).toBe("ECONNREFUSED");
    expect(await probe(kafka.broker(2))).toBe("open");
    kafka.start(1);
    expect(await probe(kafka.broker(1))).toBe("open");
  });

  it("applies the last of several quick changes", async () => {
    const kafka = await start();
    for (let i = 0; i < 2; i++) {
      kafka.stop(1);
      kafka.start(1);
    }
    expect(await probe(kafka.broker(1))).toBe("open");
    kafka.stop(1);
    kafka.start(1);
    kafka.stop(1);
    await probe(kafka.broker(1));
    expect(await probe(kafka.broker(1))).toBe("ECONNREFUSED");
  });

  it("accepts connections to a frozen broker, but does not respond", async () => {
    const kafka = await start();
    kafka.stop(1);
    kafka.freeze(1);
    const { host, port } = kafka.broker(1);
    expect(await probe({ host, port })).toBe("open");
    await expect(connectBroker({ host, port, requestTimeoutMs: 50 })).rejects.toThrow(/time/i);
  });

  it("gives an added broker a free port", async () => {
    const kafka = await start();
    const added = kafka.addBroker();
    const { brokers } = await (await connect(kafka.broker(1))).call(Metadata, { topics: [] });
    expect(brokers[1]?.port).toBe(added.port);
    expect(await probe(added)).toBe("open");
  });

  it("keeps an added broker down if it is stopped before it has a port", async () => {
    const kafka = await start();
    const added = kafka.addBroker();
    kafka.stop(2);
    await eventually(() => expect(added.port).not.toBe(0));
    expect(kafka.isUp(2)).toBe(false);
    expect(await probe(added)).toBe("ECONNREFUSED");
  });

  it("reports that the port of a restarted broker has been taken", async () => {
    const errors: unknown[] = [];
    const kafka = await start({ onError: (error) => errors.push(error) });
    kafka.stop(1);
    await start({ port: kafka.broker(1).port });
    kafka.start(1);
    await eventually(() => expect(String(errors)).toMatch(/the port is already in use/));
  });

  for (const first of ["an immediate", "a waiting", "a delayed"]) {
    it(`stops reading from a client that does not read, after ${first} response${slowUnless(first === "an immediate")}`, async () => {
      const kafka = await start({ topics });
      kafka.appendRecords("orders", ["x".repeat(1_000_000)]);
      const broker = kafka.broker(1);
      if (first === "a delayed") broker.injectFault({ kind: "slow", delayMs: 20 });
      const socket = net.connect(broker.port, broker.host).pause();
      onTestFinished(() => void socket.destroy());
      socket.write(encodeFetch(first === "a waiting" ? 1n : 0n, 20));
      socket.write(Uint8Array.from(Array(99).fill([...encodeFetch(0n, 0)]).flat()));
      await eventually(() => expect(broker.requests.length).toBeGreaterThan(1));
      await probe(broker);
      expect(broker.requests.length).toBeLessThan(50);
      socket.resume();
      await eventually(() => expect(broker.requests).toHaveLength(100));
    });
  }

  for (const stall of ["read their responses", "finish their requests"]) {
    it(`closes connections beyond 256 MiB if clients do not ${stall}${slowUnless(stall === "read their responses")}`, async () => {
      const kafka = await start({ topics });
      const broker = kafka.broker(1);
      const size = 50 << 20;
      const unfinished = new Uint8Array(size);
      new DataView(unfinished.buffer).setInt32(0, size);
      broker.injectFault({ kind: "garbage", api: "Fetch", bytes: unfinished, times: 7 });
      for (let i = 0; i < 7; i++) {
        const socket = net.connect(broker.port, broker.host).pause().on("error", () => {});
        onTestFinished(() => void socket.destroy());
        socket.write(stall.startsWith("read") ? encodeFetch(0n, 0) : unfinished);
      }
      await eventually(() => expect(broker.closeReasons.length).toBeGreaterThanOrEqual(2));
      expect(broker.closeReasons[0]).toMatch(/exceed 256 MiB/);
      expect(broker.openConnections).toBeLessThanOrEqual(5);
      expect((await (await connect(broker)).call(Metadata, { topics })).topics).toHaveLength(1);
    });
  }

  it("prints the error of a handler, keeps serving, and rejects close() with it", async () => {
    const { error: print } = console;
    onTestFinished(() => void (console.error = print));
    const printed: unknown[] = [];
    console.error = (error) => printed.push(error);
    const kafka = await startCluster();
    const broker = kafka.broker(1).on(MetadataServer, () => {
      throw new Error(`Failure ${printed.length}`);
    });
    for (let i = 0; i < 2; i++) {
      await expect((await connect(broker)).call(Metadata, { topics })).rejects.toThrow(
        "PEER_RESET",
      );
    }
    await expect(kafka.close()).rejects.toThrow("Failure 0");
    expect(printed).toHaveLength(2);
    expect(await probe(broker)).toBe("ECONNREFUSED");
  });

  it("notices that a client has disconnected while its request is waiting", async () => {
    const broker = (await start({ topics })).broker(1);
    const socket = net.connect(broker.port, broker.host);
    socket.write(encodeFetch(0n, 60_000));
    await eventually(() => expect(broker.requests).toHaveLength(1));
    socket.destroy();
    await eventually(() => expect(broker.openConnections).toBe(0));
  });

  it("leaves no port, connection or timer behind when it is disposed of", async () => {
    const kafka = await startCluster({ brokers: 2, topics });
    const broker = kafka.broker(kafka.findLeader("orders", 0));
    const client = await connect(broker);
    const partitions = [{ partition: 0, fetchOffset: 0n, partitionMaxBytes: 1 }];
    const request = { maxWaitMs: 20_000, minBytes: 1, topics: [{ topic: "orders", partitions }] };
    const fetch = client.call(Fetch, request, { version: 12 }).catch((error) => error.reason);
    await eventually(() => expect(broker.requests.at(-1)?.apiName).toBe("Fetch"));

    await kafka[Symbol.asyncDispose]();
    expect(broker.openConnections).toBe(0);
    expect(await fetch).toBe("PEER_CLOSED");
    kafka.start(1);
    for (const node of [...kafka.brokers, kafka.controller]) {
      expect(await probe(node)).toBe("ECONNREFUSED");
    }
  });
});

describe("A cluster with TLS", () => {
  const [ca, cert, key] = [readPem("ca"), readPem("cert"), readPem("key")];

  it("serves clients that trust its certificate, and can reset their connections", async () => {
    const kafka = await start({ topics, tls: { cert, key } });
    const { host, port } = kafka.broker(1);
    const client = await connectBroker({ host, port, tls: { ca } });
    onTestFinished(() => client.close());
    kafka.injectFault({ kind: "reset", api: "Metadata" });
    await expect(client.call(Metadata, { topics })).rejects.toThrow("PEER_RESET");
    expect((await client.call(Metadata, { topics })).topics).toMatchObject(topics);
    await expect(connectBroker({ host, port, tls: true })).rejects.toThrow("TLS_IDENTITY");
    await eventually(() => expect(kafka.broker(1).openConnections).toBe(1));
    await kafka.close();
    expect(kafka.broker(1).openConnections).toBe(0);
  });

  it("closes the connection of a client without TLS, and records why", async () => {
    const broker = (await start({ tls: { cert, key } })).broker(1);
    await expect(connect(broker)).rejects.toThrow("PEER_CLOSED");
    expect(broker.closeReasons).toEqual([expect.stringMatching(/^TLS failed: ERR_SSL_/)]);
  });

  it("does not complete a handshake while it is frozen", async () => {
    const kafka = await start({ tls: { cert, key } });
    kafka.freeze(1);
    const { host, port } = kafka.broker(1);
    const timeouts = { connectTimeoutMs: null, socketConnectionSetupTimeoutMs: 1_000 };
    await expect(connectBroker({ host, port, tls: { ca }, ...timeouts })).rejects
      .toMatchObject({ phase: "tls" });
  });

  it("rejects a file name, and a key of another certificate", async () => {
    await expect(start({ tls: { cert: "cert.pem", key } })).rejects.toThrow("PEM format");
    await expect(start({ tls: { cert: ca, key } })).rejects.toThrow("Cannot use the TLS");
  });
});
