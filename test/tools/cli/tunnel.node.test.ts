import { once } from "node:events";
import { createServer, type Socket } from "node:net";
import { setImmediate as nextTurn } from "node:timers/promises";
import { describe, expect, it, onTestFinished } from "vitest";
import { WebSocket } from "ws";
import { connectBroker, Metadata } from "kafka-wire";
import { webSocketDialer } from "kafka-wire/client-parts";
import { FakeBroker, memoryDial, startCluster } from "kafka-wire/testing";
import { MAX_MESSAGE_BYTES } from "../../../codec/client/dialers/web_socket_dialer.ts";
import { startTunnel, type Tunnel } from "../../../codec/tools/cli/tunnel/server.ts";
import { eventually } from "../../interop/eventually.ts";
import { readPem } from "../../client/dialers/loopback.ts";
import { request, shortenTimers } from "../../proxy/scripted_proxy.ts";
import { runCli } from "./run_cli.ts";
import { listen } from "./socket_cluster.ts";

const ORIGIN = "https://app.example";
const CHUNK = new Uint8Array(MAX_MESSAGE_BYTES);
/** More than the buffers of two loopback connections can hold. */
const MAX_CHUNKS = 200;

/** A tunnel to a TCP server that the test controls, and to a port that is closed. */
class Fixture {
  readonly server = createServer();
  readonly lines: string[] = [];
  brokerConnections = 0;
  port = 0;
  tunnel!: Tunnel;

  static async run(test: (fixture: Fixture) => Promise<void>): Promise<void> {
    const fixture = new Fixture();
    const { server, lines } = fixture;
    server.on("connection", (socket) => {
      fixture.brokerConnections++;
      socket.on("error", () => {});
    });
    const port = fixture.port = await listen(server);
    fixture.tunnel = await startTunnel({
      listen: { host: "127.0.0.1", port: 0 },
      origins: [ORIGIN],
      brokers: [{ host: "127.0.0.1", port }, { host: "localhost", port: 1 }, {
        host: "::1",
        port: 1,
      }],
      log: (line) => lines.push(line),
    });
    await test(fixture).finally(() => fixture.tunnel.close()).finally(() => server.close());
  }

  async open(): Promise<[client: WebSocket, broker: Socket]> {
    const client = new WebSocket(`${this.tunnel.url}/127.0.0.1:${this.port}`, { origin: ORIGIN });
    const [[broker]] = await Promise.all([once(this.server, "connection"), once(client, "open")]);
    return [client, broker];
  }

  /** Returns the HTTP status with which the tunnel rejects a handshake. */
  async getRejection(target: string, headers: Record<string, string>): Promise<number> {
    const client = new WebSocket(`${this.tunnel.url}/${target}`, { headers });
    const { message } = await once(client, "open").then(() => new Error("opened"), (it) => it);
    return Number(/\d+$/.exec(message));
  }
}

/**
 * Writes until the receiver, which does not read, has blocked it, and returns the number of chunks.
 * All three parties share this event loop, so its turns measure a stall even on a loaded machine.
 */
async function writeUntilBlocked(write: (done: () => void) => void): Promise<number> {
  let count = 0;
  while (++count < MAX_CHUNKS) {
    let isWritten = false;
    write(() => isWritten = true);
    for (let turn = 0; turn < 5_000 && !isWritten; turn++) await nextTurn();
    if (!isWritten) break;
  }
  return count;
}

describe("the tunnel", () => {
  it("rejects other origins without connecting to the broker", () =>
    Fixture.run(async (fixture) => {
      const target = `127.0.0.1:${fixture.port}`;
      const rebound = `rebound.example:${new URL(fixture.tunnel.url).port}`;
      for (
        const headers of [
          { origin: "https://other.example" },
          { origin: `${ORIGIN}.other.example` },
          { origin: "http://app.example" },
          { origin: "null" },
          { origin: "none" },
          { origin: `http://${rebound}`, host: rebound },
          {},
        ] as Record<string, string>[]
      ) expect(await fixture.getRejection(target, headers)).toBe(403);
      expect(fixture.lines[0]).toBe(
        `Rejected a connection to "${target}": "https://other.example" is not in --allow-origin.`,
      );
      const response = await fetch(`${fixture.tunnel.url.replace("ws", "http")}/${target}`);
      expect([response.status, fixture.brokerConnections]).toEqual([426, 0]);
    }));

  it("rejects unlisted targets, but accepts other spellings of a listed one", () =>
    Fixture.run(async (fixture) => {
      const { port } = fixture;
      const getStatuses = (targets: string[]) =>
        Promise.all(targets.map((target) => fixture.getRejection(target, { origin: ORIGIN })));
      const unlisted = ["", "%", "127.0.0.1", "127.0.0.1:1", `localhost:${port}`, `127.1:${port}`];
      expect(await getStatuses(unlisted)).toEqual(unlisted.map(() => 403));
      // These pass the check, and then find the port closed.
      const listed = ["LocalHost.:1", "[0:0:0:0:0:0:0:1]:1", "%5B::1%5D:1"];
      expect(await getStatuses(listed)).toEqual([502, 502, 502]);
      expect(fixture.brokerConnections).toBe(0);
    }));

  it("stops reading from a client while the broker does not read, and loses nothing", () =>
    Fixture.run(async (fixture) => {
      const [client, broker] = await fixture.open();
      const count = await writeUntilBlocked((done) => client.send(CHUNK, done));
      expect(count).toBeLessThan(MAX_CHUNKS);
      client.close();
      let received = 0;
      await once(broker.on("data", ({ length }) => received += length), "end");
      expect(received).toBe(count * CHUNK.length);
    }));

  it("stops reading from a broker while the client does not read, and loses nothing", () =>
    Fixture.run(async (fixture) => {
      const [client, broker] = await fixture.open();
      client.pause();
      const count = await writeUntilBlocked((done) => broker.write(CHUNK, done));
      expect(count).toBeLessThan(MAX_CHUNKS);
      broker.end();
      let received = 0;
      client.on("message", (data: Buffer) => received += data.length).resume();
      const [code] = await once(client, "close");
      expect([code, received]).toEqual([1000, count * CHUNK.length]);
    }));

  for (
    const [what, message, expected] of [
      ["a text message", "text", 1003],
      ["a message above the size limit", new Uint8Array(MAX_MESSAGE_BYTES + 1), 1009],
    ] as const
  ) {
    it(`closes both sides after ${what}`, () =>
      Fixture.run(async (fixture) => {
        const [client, broker] = await fixture.open();
        client.send(message);
        const [[code]] = await Promise.all([once(client, "close"), once(broker.resume(), "end")]);
        expect([code, broker.bytesRead]).toEqual([expected, 0]);
      }));
  }

  it("closes a connection whose broker does not read for five minutes", () =>
    Fixture.run(async (fixture) => {
      const [client, broker] = await fixture.open();
      shortenTimers(300_000);
      const closed = once(client, "close");
      for (let i = 0; i < 40; i++) client.send(CHUNK);
      expect((await closed)[0]).toBe(4000);
      expect(fixture.lines).toEqual([expect.stringContaining("has not read a request")]);
      broker.destroy();
    }));

  it("closes its connections when it shuts down, even if a client does not respond", () =>
    Fixture.run(async (fixture) => {
      const [client, broker] = await fixture.open();
      const [frozen] = await fixture.open();
      frozen.pause();
      const closed = Promise.all([once(client, "close"), once(broker.resume(), "end")]);
      await fixture.tunnel.close();
      expect((await closed)[0][0]).toBe(1001);
      frozen.terminate();
    }));
});

it("a tunnel that logs in releases a silent broker 30 seconds after its client has left", async () => {
  const broker = new FakeBroker({ sasl: { users: { alice: "secret" } } });
  const sasl = { mechanism: "PLAIN", username: "alice", password: "secret" } as const;
  let isReleased = false;
  const close = () => void (isReleased = true);
  const dial = memoryDial(broker);
  const tunnel = await startTunnel({
    listen: { host: "127.0.0.1", port: 0 },
    origins: [undefined],
    brokers: [{ host: "localhost", port: 9092 }],
    settings: {
      sasl,
      tls: false,
      dialer: async (...target) => ({ ...await dial(...target), close }),
    },
    log() {},
  });
  onTestFinished(() => tunnel.close());
  const client = new WebSocket(`${tunnel.url}/localhost:9092`);
  await once(client, "open");
  broker.disconnect("silence");
  shortenTimers(30_000);
  // The tunnel stops reading after about 1,000 requests.
  client.send(Buffer.concat(Array.from({ length: 1_100 }, (_, id) => request(id))));
  expect(isReleased).toBe(false);
  client.close();
  await eventually(() => expect(isReleased).toBe(true));
});

describe("the tunnel, with TLS settings,", () => {
  const sasl = { mechanism: "SCRAM-SHA-256", username: "alice", password: "secret" } as const;
  for (const who of ["tunnel", "client"]) {
    it(`encrypts the connection to the broker, on which the ${who} logs in`, async () => {
      const kafka = await startCluster({
        tls: { cert: readPem("cert"), key: readPem("key") },
        sasl: { users: { alice: "secret" } },
      });
      const { host, port } = kafka.broker(1);
      const lines: string[] = [];
      const tunnel = await startTunnel({
        listen: { host, port: 0 },
        origins: [undefined],
        brokers: [{ host, port }],
        settings: { tls: { ca: readPem("ca") }, ...who === "tunnel" && { sasl } },
        log: (line) => lines.push(line),
      });
      onTestFinished(() => tunnel.close().then(() => kafka.close()));
      const dialer = webSocketDialer(WebSocket, () => `${tunnel.url}/${host}:${port}`);
      const client = await connectBroker({
        host,
        port,
        dialer,
        ...who === "client" && { sasl, tls: false },
      });
      const { brokers } = await client.call(Metadata, { topics: [] });
      await client.close();
      expect([brokers, lines]).toMatchObject([[{ host, port }], []]);
    });
  }
});

describe("kafka-wire tunnel", () => {
  for (
    const [line, problem] of [
      ["--allow-broker b:1", "Missing --allow-origin."],
      ["--allow-origin none", "Missing --allow-broker."],
      ["--allow-origin none --allow-broker b", "is not of the form host:port"],
      ["--allow-origin none --allow-broker b:1 --redirect b", "redirect"],
      ["--allow-origin none --allow-broker b:1 --listen 65536", "Invalid --listen"],
      ...["*", "null", "file:///", "https://*.example", "https://a.example/path", "a.example"].map((
        origin,
      ) => [`--allow-origin ${origin} --allow-broker b:1`, "Invalid --allow-origin"] as const),
    ] as const
  ) {
    it(`exits with status 2 for ${line}`, async () => {
      const { status, err } = await runCli(["tunnel", ...line.split(" ")]);
      expect([status, err]).toEqual([2, expect.stringContaining(problem)]);
    });
  }

  it("exits with status 1 if its port is in use", async () => {
    const server = createServer();
    const line = `tunnel --allow-origin none --allow-broker b:1 --listen ${await listen(server)}`;
    const { status, err } = await runCli(line.split(" "));
    server.close();
    expect([status, err]).toEqual([1, expect.stringContaining("EADDRINUSE")]);
  });
});
