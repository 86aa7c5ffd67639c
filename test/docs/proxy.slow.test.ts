// Tests the example proxy on real sockets: ordering, shutdown, errors and backpressure.

import { type ChildProcess, execFileSync, spawn } from "node:child_process";
import { createHash } from "node:crypto";
import { once } from "node:events";
import { createServer } from "node:net";
import { setImmediate, setTimeout as sleep } from "node:timers/promises";
import { build } from "esbuild";
import { describe, expect, it } from "vitest";
import { encodeRequestFrame, encodeResponseFrame } from "../../codec/protocol/frame/mod.ts";
import { Fetch, FetchServer } from "../../codec/protocol/messages/fetch.ts";
import { Metadata, MetadataServer } from "../../codec/protocol/messages/metadata.ts";
import { Produce } from "../../codec/protocol/messages/produce.ts";
import type { Endpoint } from "../../codec/client/redirect/mod.ts";
import { OptionsError } from "../../codec/protocol/options/options_error.ts";
import {
  type KafkaProxy,
  type ProxyEvent,
  type ProxyOptions,
  startProxy,
} from "../../docs/examples/proxy.ts";
import { alias } from "../support/alias.ts";
import { fromHex, toHex } from "../support/hex.ts";
import { findFreeEndpoint, Listener, Peer } from "./sockets.ts";

const ANY_PORT = { host: "127.0.0.1", port: 0 };

/** A proxy in front of a listener that plays the broker. */
class Harness {
  readonly events: ProxyEvent[] = [];
  readonly listener: Listener;
  readonly proxy: KafkaProxy;
  readonly clients: Peer[] = [];

  static async start(options: Partial<ProxyOptions> = {}): Promise<Harness> {
    const listener = await Listener.start();
    const events: ProxyEvent[] = [];
    const routes = [{ listen: ANY_PORT, broker: listener.endpoint }];
    const onEvent = (event: ProxyEvent) => void events.push(event);
    return new Harness(listener, await startProxy({ routes, onEvent, ...options }), events);
  }

  private constructor(listener: Listener, proxy: KafkaProxy, events: ProxyEvent[]) {
    this.listener = listener;
    this.proxy = proxy;
    this.events = events;
  }

  /** Connects through the proxy and returns both ends. */
  async connect(): Promise<[client: Peer, broker: Peer]> {
    const accepted = this.listener.accept();
    const client = await Peer.connect(this.endpoint);
    this.clients.push(client);
    return [client, await accepted];
  }

  async stop(): Promise<void> {
    for (const { socket } of this.clients) socket.destroy();
    await this.proxy.close();
    await this.listener.stop();
  }

  /** The proxy's address. */
  get endpoint(): Endpoint {
    return this.proxy.endpoints[0]!;
  }

  /** Waits until `count` connections have closed, and returns their error messages or `null`. */
  async waitForClosed(count = 1): Promise<(string | null)[]> {
    for (;;) {
      const closed = this.events.filter((event) => event.type === "closed");
      if (closed.length >= count) return closed.map(({ error }) => error && error.message);
      await sleep(5);
    }
  }
}

async function withProxy(
  options: Partial<ProxyOptions>,
  test: (harness: Harness) => Promise<void>,
): Promise<void> {
  const harness = await Harness.start(options);
  try {
    await test(harness);
  } finally {
    await harness.stop();
  }
}

function request(correlationId: number): Uint8Array {
  return encodeRequestFrame(Metadata, { correlationId }, { topics: null }, 12);
}

function response(correlationId: number, ...hosts: { host: string; port: number }[]): Uint8Array {
  const brokers = hosts.map((host, i) => ({ nodeId: i + 1, ...host }));
  const message = { brokers, topics: [] };
  return encodeResponseFrame(MetadataServer, { correlationId }, message, 12);
}

async function waitUntil(condition: () => boolean): Promise<void> {
  while (!condition()) await sleep(5);
}

async function expectFrame(peer: Peer, expected: Uint8Array): Promise<void> {
  const frame = await peer.readFrame();
  expect(frame && toHex(frame)).toBe(toHex(expected));
}

describe("the example proxy", () => {
  it("replaces the broker's address with its own and emits events", () =>
    withProxy({}, async (harness) => {
      const [client, broker] = await harness.connect();
      const { endpoint } = harness.listener;
      client.send(request(1));
      await expectFrame(broker, request(1));
      const other = { host: "b9.internal", port: 9092 };
      broker.send(response(1, endpoint, other));
      await expectFrame(client, response(1, harness.endpoint, other));
      const formatLocalAddress = ({ localPort }: Peer["socket"]) => `127.0.0.1:${localPort}`;
      const opened = {
        type: "opened",
        connection: 1,
        client: formatLocalAddress(client.socket),
        local: `127.0.0.1:${broker.socket.remotePort}`,
        broker: formatLocalAddress(broker.socket),
      };
      client.socket.end();
      await broker.waitForEnd();
      broker.socket.end();
      await client.waitForEnd();
      await waitUntil(() => harness.events.length === 4);

      expect(harness.events.map((event) => event.type === "frame" ? event.frame.direction : event))
        .toEqual([
          opened,
          "request",
          "response",
          { type: "closed", connection: 1, error: null },
        ]);
      expect([...harness.proxy.counts]).toEqual([
        ["Metadata", { requests: 1, responses: 1, addresses: 1, opaque: 0, different: 0 }],
      ]);
    }));

  it("forwards frames that arrive byte by byte or several at a time", () =>
    withProxy({}, async (harness) => {
      const [client, broker] = await harness.connect();
      for (const byte of request(1)) {
        client.send(Uint8Array.of(byte));
        await setImmediate();
      }
      client.send(request(2), request(3), request(4));
      for (const id of [1, 2, 3, 4]) await expectFrame(broker, request(id));
      broker.send(response(1), response(2), response(3), response(4));
      for (const id of [1, 2, 3, 4]) await expectFrame(client, response(id));
    }));

  it("keeps working after Produce with acks=0 and after raw SASL tokens", () =>
    withProxy({}, async (harness) => {
      const [client, broker] = await harness.connect();
      const withoutAcks = encodeRequestFrame(Produce, { correlationId: 9 }, {
        acks: 0,
        timeoutMs: 1,
        topicData: [],
      }, 9);
      const token = fromHex("0000000d 00616c69636500736563726574"); // A SASL/PLAIN token.
      client.send(withoutAcks, token, request(1));
      for (const frame of [withoutAcks, token, request(1)]) {
        await expectFrame(broker, frame);
      }
      const empty = new Uint8Array(4);
      broker.send(empty, response(1));
      for (const frame of [empty, response(1)]) {
        await expectFrame(client, frame);
      }
    }));

  it("delivers earlier responses when the broker closes on an invalid request", () =>
    withProxy({}, async (harness) => {
      const [client, broker] = await harness.connect();
      const unknown = fromHex("00000008 00c10000 00000002");
      client.send(request(1), unknown, request(3));
      await expectFrame(broker, request(1));
      broker.socket.end(response(1));
      await expectFrame(client, response(1));
      expect(await client.readFrame()).toBeUndefined();
      expect(client.ended).toBe(true);
    }));
});

describe("when one side disconnects, the example proxy", () => {
  it("forwards a client's half-close and still delivers the response", () =>
    withProxy({}, async (harness) => {
      const [client, broker] = await harness.connect();
      client.socket.end(request(1));
      await expectFrame(broker, request(1));
      await waitUntil(() => broker.ended);
      await sleep(50);
      broker.socket.end(response(1));
      await expectFrame(client, response(1));
      await Promise.all([client.waitForEnd(), broker.waitForEnd()]);
      expect(await harness.waitForClosed()).toEqual([null]);
    }));

  it("forwards a broker's close and disconnects a client that lingers", () =>
    withProxy({}, async (harness) => {
      const [client, broker] = await harness.connect();
      broker.socket.end();
      await waitUntil(() => client.ended);
      expect(await harness.waitForClosed()).toEqual(["Premature close"]);
      client.send(request(1));
      await client.waitForEnd();
    }));

  it("closes the other side after a reset", () =>
    withProxy({}, async (harness) => {
      const [first, firstBroker] = await harness.connect();
      first.socket.resetAndDestroy();
      await firstBroker.waitForEnd();
      const [second, secondBroker] = await harness.connect();
      second.send(request(1));
      await secondBroker.readFrame();
      secondBroker.socket.resetAndDestroy();
      await second.waitForEnd();
      expect(await harness.waitForClosed(2)).toEqual(["read ECONNRESET", "read ECONNRESET"]);
    }));

  it("closes the client if the broker refuses the connection", () =>
    withProxy({}, async (harness) => {
      await harness.listener.stop();
      const client = await Peer.connect(harness.endpoint);
      await client.waitForEnd();
      const { port } = harness.listener.endpoint;
      expect(await harness.waitForClosed()).toEqual([`connect ECONNREFUSED 127.0.0.1:${port}`]);
    }));
});

describe("after a protocol error, the example proxy", () => {
  const INVALID_INPUTS: [what: string, bytes: Uint8Array, error: string][] = [
    [
      "TLS",
      fromHex("16030100c8010000c4"),
      "Cannot decode frame at byte 0: expected size of a Kafka frame, found a TLS record",
    ],
    [
      "HTTP",
      new TextEncoder().encode("GET / HTTP/1.1\r\n\r\n"),
      "Cannot decode frame at byte 0: expected size of a Kafka frame, found an HTTP request",
    ],
    [
      "a negative frame size",
      fromHex("ffffffff"),
      "Cannot decode frame at byte 0: expected frame size of at least 0, found -1",
    ],
    [
      "a frame that exceeds maxFrameSize",
      fromHex("00100001"),
      "Cannot decode frame at byte 0: expected frame of at most 1048576 bytes, found 1048577",
    ],
  ];
  for (const [what, bytes, error] of INVALID_INPUTS) {
    it(`closes only the connection that sent ${what}`, () =>
      withProxy({ maxFrameSize: 1_048_576 }, async (harness) => {
        const [good, goodBroker] = await harness.connect();
        const [bad, badBroker] = await harness.connect();
        bad.send(bytes);
        await Promise.all([bad.waitForEnd(), badBroker.waitForEnd()]);
        expect(await harness.waitForClosed()).toEqual([error]);
        good.send(request(1));
        await expectFrame(goodBroker, request(1));
        goodBroker.send(response(1));
        await expectFrame(good, response(1));
      }));
  }
  it("closes a connection that ends in the middle of a frame", () =>
    withProxy({}, async (harness) => {
      const [client, broker] = await harness.connect();
      client.socket.end(request(1).subarray(0, 9));
      await Promise.all([client.waitForEnd(), broker.waitForEnd()]);
      expect(await harness.waitForClosed()).toEqual([
        "Cannot decode frame at byte 0: expected 15 bytes after the frame size, found 5 bytes",
      ]);
    }));

  it("closes a connection whose response matches no request", () =>
    withProxy({}, async (harness) => {
      const [client, broker] = await harness.connect();
      broker.send(response(1));
      await Promise.all([client.waitForEnd(), broker.waitForEnd()]);
      expect(await harness.waitForClosed()).toEqual([
        "Cannot pass on a response: its correlation id is unknown",
      ]);
    }));

  it("closes the client instead of forwarding an address that a rule rejects", () =>
    withProxy({ rules: '* => reject "no route"' }, async (harness) => {
      const [client, broker] = await harness.connect();
      client.send(request(1));
      await broker.readFrame();
      broker.send(response(1, { host: "b1.internal", port: 9092 }));
      expect(await client.readFrame()).toBeUndefined();
      await client.waitForEnd();
      expect(await harness.waitForClosed()).toEqual([
        "Cannot pass on the address b1.internal:9092: no route",
      ]);
    }));
});

const MIB = 2 ** 20;

function fetchRequest(correlationId: number): Uint8Array {
  return encodeRequestFrame(
    Fetch,
    { correlationId },
    { maxWaitMs: 0, minBytes: 0, topics: [] },
    11,
  );
}

function fetchResponse(correlationId: number, size = MIB): Uint8Array {
  const partition = {
    partitionIndex: 0,
    errorCode: 0,
    highWatermark: 0n,
    abortedTransactions: null,
  };
  const records = new Uint8Array(size).fill(correlationId);
  const message = { responses: [{ topic: "t", partitions: [{ ...partition, records }] }] };
  return encodeResponseFrame(FetchServer, { correlationId }, message, 11);
}

function produceRequest(correlationId: number): Uint8Array {
  const records = new Uint8Array(MIB).fill(correlationId);
  const topicData = [{ name: "t", partitionData: [{ index: 0, records }] }];
  return encodeRequestFrame(Produce, { correlationId }, { acks: 0, timeoutMs: 1, topicData }, 8);
}

/** Waits until forwarding stalls, and returns the number of frames forwarded. */
async function countForwarded(
  harness: Harness,
  direction: "request" | "response",
): Promise<number> {
  const count = () =>
    harness.events.filter((event) => event.type === "frame" && event.frame.direction === direction)
      .length;
  for (let before = -1; before !== count();) {
    before = count();
    await sleep(200);
  }
  return count();
}

describe("under load, the example proxy", () => {
  const IDS = Array.from({ length: 60 }, (_, i) => i);

  it("applies backpressure to the broker while the client is not reading", () =>
    withProxy({}, async (harness) => {
      const [client, broker] = await harness.connect();
      client.send(...IDS.map(fetchRequest));
      for (const id of IDS) await expectFrame(broker, fetchRequest(id));
      client.socket.pause();
      for (const id of IDS) broker.send(fetchResponse(id));
      expect(await countForwarded(harness, "response")).toBeLessThan(IDS.length / 2);
      client.socket.resume();
      for (const id of IDS) {
        expect(digest(await client.readFrame())).toBe(digest(fetchResponse(id)));
      }
    }));

  it("applies backpressure to the client while the broker is not reading", () =>
    withProxy({}, async (harness) => {
      const [client, broker] = await harness.connect();
      broker.socket.pause();
      for (const id of IDS) client.send(produceRequest(id));
      expect(await countForwarded(harness, "request")).toBeLessThan(IDS.length / 2);
      broker.socket.resume();
      for (const id of IDS) {
        expect(digest(await broker.readFrame())).toBe(digest(produceRequest(id)));
      }
    }));

  it("limits the requests in flight until the broker responds", () =>
    withProxy({}, async (harness) => {
      const [client, broker] = await harness.connect();
      const ids = Array.from({ length: 20_000 }, (_, i) => i);
      client.send(...ids.map(request));
      const first = await countForwarded(harness, "request");
      expect(first).toBeGreaterThanOrEqual(1_000);
      expect(first).toBeLessThan(10_000);
      for (const id of ids) {
        await expectFrame(broker, request(id));
        broker.send(response(id));
      }
      for (const id of ids) await expectFrame(client, response(id));
    }));

  it("forwards a 64 MiB frame", () =>
    withProxy({}, async (harness) => {
      const [client, broker] = await harness.connect();
      client.send(fetchRequest(1));
      await broker.readFrame();
      const large = fetchResponse(1, 64 * MIB);
      broker.send(large);
      expect(digest(await client.readFrame())).toBe(digest(large));
    }));
});

function digest(frame: Uint8Array | undefined): string {
  return frame ? createHash("sha1").update(frame).digest("hex") : "nothing";
}

describe("the example's startProxy", () => {
  it("returns a proxy whose close() ends all connections and frees its ports", () =>
    withProxy({}, async (harness) => {
      const [first, second] = [await harness.connect(), await harness.connect()];
      first[0].send(request(1));
      await first[1].readFrame();
      await harness.proxy.close();
      await Promise.all([...first, ...second].map((peer) => peer.waitForEnd()));
      expect((await harness.waitForClosed(2)).length).toBe(2);
      await expectPortFree(harness.endpoint);
      await harness.proxy.close();
    }));

  it("throws if a port is in use, and frees its other ports", async () => {
    const taken = await Listener.start();
    const free = await findFreeEndpoint();
    const broker = { host: "127.0.0.1", port: 9092 };
    const routes = [{ listen: free, broker }, { listen: taken.endpoint, broker }];
    await expect(startProxy({ routes })).rejects.toMatchObject({ code: "EADDRINUSE" });
    await expectPortFree(free);
    await taken.stop();
  });

  it("throws if the rules are invalid, and frees its ports", async () => {
    const listen = await findFreeEndpoint();
    const routes = [{ listen, broker: { host: "127.0.0.1", port: 9092 } }];
    await expect(startProxy({ routes, rules: "a => " })).rejects.toThrow(OptionsError);
    await expectPortFree(listen);
  });

  it("creates a default rule for an IPv6 broker", async () => {
    const broker = { host: "::1", port: 9092 };
    const proxy = await startProxy({ routes: [{ listen: ANY_PORT, broker }] });
    const { rules } = await proxy.started;
    const { host, port } = proxy.endpoints[0]!;
    expect(rules).toEqual([{ match: { exact: "[::1]:9092" }, to: `${host}:${port}` }]);
    await proxy.close();
  });
});

/** Bundles the proxy for Node and returns the path of the bundle. */
async function bundleProxy(): Promise<string> {
  const outfile = "build/examples/proxy.mjs";
  await build({
    entryPoints: ["docs/examples/proxy.ts"],
    outfile,
    bundle: true,
    format: "esm",
    platform: "node",
    target: "node20",
    plugins: [{
      name: "package-sources",
      setup(b) {
        b.onResolve({ filter: /^kafka-wire/ }, ({ path }) => ({
          path: alias.find(({ find }) => find.test(path))!.replacement,
        }));
      },
    }],
  });
  return outfile;
}

/** A child process and its combined standard output and standard error. */
class Command {
  readonly #process: ChildProcess;
  readonly #closed: Promise<unknown[]>;
  output = "";

  constructor([program, ...args]: readonly string[]) {
    this.#process = spawn(program!, args, { stdio: ["ignore", "pipe", "pipe"] });
    this.#closed = once(this.#process, "close");
    for (const stream of [this.#process.stdout!, this.#process.stderr!]) {
      stream.on("data", (text) => this.output += text);
    }
  }

  async waitForOutput(pattern: RegExp): Promise<void> {
    await waitUntil(() => pattern.test(this.output) || this.#process.exitCode !== null);
    expect(this.output).toMatch(pattern);
  }

  /** Sends `signal`, if there is one, and returns the exit status. */
  async waitForExit(signal?: NodeJS.Signals): Promise<unknown> {
    if (signal) this.#process.kill(signal);
    const [status] = await this.#closed;
    return status;
  }
}

/** The Deno binary itself, because npm's wrapper script does not forward signals. */
const deno = execFileSync("node_modules/.bin/deno", ["eval", "console.log(Deno.execPath())"], {
  encoding: "utf8",
}).trim();

const COMMANDS: [runtime: string, command: string[]][] = [
  ["Node", [process.execPath, await bundleProxy()]],
  ["Deno", [deno, "run", "--no-check", "--allow-net", "docs/examples/proxy.ts"]],
];

/** Exchanges one Metadata request, checks that both addresses are rewritten, and disconnects. */
async function exchange(listen: Endpoint, listener: Listener): Promise<void> {
  const client = await Peer.connect(listen);
  const broker = await listener.accept();
  client.send(request(1));
  await expectFrame(broker, request(1));
  broker.send(response(1, listener.endpoint, { host: "b9", port: 9092 }));
  const { port } = listener.endpoint;
  const expected = response(1, { host: "gw", port }, { host: "::1", port: 1 });
  await expectFrame(client, expected);
  client.socket.end();
  await broker.waitForEnd();
  broker.socket.end();
}

for (const [runtime, command] of COMMANDS) {
  describe(`proxy.ts as a command on ${runtime}`, () => {
    it("prints its usage and reports invalid arguments", async () => {
      const help = new Command([...command, "--help"]);
      expect(await help.waitForExit()).toBe(0);
      expect(help.output).toMatch(/^Usage: proxy\.ts LISTEN=BROKER\.\.\. \[--rules RULES\]\n/);
      const noArguments = new Command(command);
      expect(await noArguments.waitForExit()).toBe(2);
      expect(noArguments.output).toBe(help.output);
      const wrong = new Command([...command, "127.0.0.1=b1:9092"]);
      expect([await wrong.waitForExit(), wrong.output]).toEqual([
        2,
        'Cannot read the address "127.0.0.1": expected host:port\n',
      ]);
    });
    it("forwards traffic, and prints statistics and exits on SIGINT", async () => {
      const listener = await Listener.start();
      const listen = await findFreeEndpoint();
      const [from, to] = [listen, listener.endpoint].map(({ host, port }) => `${host}:${port}`);
      const rules = ["--rules", `${to} => gw:{port}; b9 => [::1]:1`];
      const running = new Command([...command, `${from}=${to}`, ...rules]);
      try {
        await running.waitForOutput(/^Forwarding .* to .*\n/);
        await exchange(listen, listener);
        await running.waitForOutput(/1: closed\n/);
        const open = await Peer.connect(listen);
        await listener.accept();
        expect(await running.waitForExit("SIGINT")).toBe(0);
        await open.waitForEnd();
        expect(running.output).toMatch(/│ *Metadata *│ *1 *│ *1 *│ *2 *│ *0 *│ *0 *│/);
      } finally {
        await running.waitForExit("SIGKILL");
        await listener.stop();
      }
    });
  });
}

async function expectPortFree({ host, port }: Endpoint): Promise<void> {
  const server = createServer().listen(port, host);
  await once(server, "listening");
  await new Promise((done) => server.close(done));
}
