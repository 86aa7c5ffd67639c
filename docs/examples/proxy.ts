// A Kafka proxy that decodes and re-encodes every frame, and replaces the advertised addresses of
// the brokers with its own. This file sets it up; proxy/conversation.ts handles the frames. Give
// each broker's address exactly as it is advertised, or clients will bypass the proxy.
//
//   deno run --allow-net docs/examples/proxy.ts 127.0.0.1:19092=127.0.0.1:9092

import { once } from "node:events";
import { type AddressInfo, connect, createServer, type Server, type Socket } from "node:net";
import process from "node:process";
import { fileURLToPath } from "node:url";
import { parseArgs } from "node:util";
import { type Endpoint, parseRedirector, type RedirectRule, type RedirectRules } from "kafka-wire";
import { Conversation, type Counts, type PassedFrame } from "./proxy/conversation.ts";
import { relay } from "./proxy/relay.ts";

const USAGE = `Usage: proxy.ts LISTEN=BROKER... [--rules RULES]

Listens on each LISTEN address, forwards the traffic to its BROKER, and rewrites the addresses that
the brokers advertise. Both are host:port. TLS is not supported.

  --rules RULES   redirect rules for the advertised addresses (see docs/guide/redirect.md);
                  by default each BROKER is replaced with its LISTEN address
  --help          print this help

Example: proxy.ts 127.0.0.1:19092=b1.internal:9092 127.0.0.1:29092=b2.internal:9092`;

/** A listening address and the broker that it forwards to. */
export interface Route {
  /** Port 0 selects a free port. */
  readonly listen: Endpoint;

  readonly broker: Endpoint;
}

/** The options of `startProxy`. */
export interface ProxyOptions {
  /** One route per broker. */
  readonly routes: readonly Route[];
  /** Rewrites advertised addresses. By default, each broker maps to the listener of its route. */
  readonly rules?: string | readonly RedirectRule[];
  /** The maximum frame size in bytes. Default 104,857,600, as on a broker. */
  readonly maxFrameSize?: number;
  /** Receives every event. It must not throw. */
  readonly onEvent?: (event: ProxyEvent) => void;
}

/** Connections are numbered from 1. `local` is the source address that the broker sees. */
export type ProxyEvent =
  | { type: "opened"; connection: number; client: string; local: string; broker: string }
  | { type: "frame"; connection: number; frame: PassedFrame }
  | { type: "closed"; connection: number; error: Error | null };

/** Starts a proxy. If it cannot listen or the rules are invalid, it closes again and throws. */
export async function startProxy(options: ProxyOptions): Promise<KafkaProxy> {
  const proxy = new KafkaProxy(options);
  try {
    await proxy.started;
  } catch (error) {
    await proxy.close();
    throw error;
  }
  return proxy;
}

const TCP = { allowHalfOpen: true, noDelay: true, keepAlive: true, keepAliveInitialDelay: 60_000 };
const MAX_FRAME_SIZE = 104_857_600;
const MAX_CONNECTIONS = 1_000; // Per route.

/** A running proxy. An error on one connection closes only that connection. */
export class KafkaProxy {
  /** Traffic statistics by API name. */
  readonly counts: Map<string, Counts> = new Map();
  /** The listening address of each route, once started. */
  endpoints: readonly Endpoint[] = [];
  /** Resolves with the rules when every route is listening. */
  readonly started: Promise<RedirectRules>;
  readonly #options: ProxyOptions;
  readonly #servers: readonly Server[];
  readonly #sockets = new Set<Socket>();
  readonly #open = new Set<Promise<void>>();
  #connections = 0;

  constructor(options: ProxyOptions) {
    this.#options = options;
    this.#servers = options.routes.map(({ listen, broker }) => {
      const server = createServer(TCP, (client) => this.#accept(client, broker));
      server.on("error", () => {}); // A failed accept must not stop the proxy.
      server.maxConnections = MAX_CONNECTIONS;
      return server.listen(listen.port, listen.host);
    });
    this.started = this.#start(options);
  }

  async #start({ routes, rules }: ProxyOptions): Promise<RedirectRules> {
    await Promise.all(this.#servers.map((server) => once(server, "listening")));
    this.endpoints = routes.map(({ listen: { host } }, i) => {
      const { port } = this.#servers[i]!.address() as AddressInfo;
      return { host, port };
    });
    const ownRules = routes.map(({ broker }, i) => ({
      match: { exact: formatEndpoint(broker) },
      to: formatEndpoint(this.endpoints[i]!),
    }));
    return parseRedirector(rules ?? ownRules);
  }

  /** Stops listening and closes all connections. */
  async close(): Promise<void> {
    const closed = this.#servers.map((server) => new Promise((done) => server.close(done)));
    for (const socket of this.#sockets) socket.destroy();
    await Promise.all([...closed, ...this.#open]);
  }

  #accept(client: Socket, address: Endpoint): void {
    const broker = connect({ ...TCP, ...address });
    for (const socket of [client, broker]) {
      this.#sockets.add(socket);
      socket.once("close", () => this.#sockets.delete(socket));
      socket.on("error", () => {}); // relay() rejects with it
    }
    const served = this.#serve(client, broker).finally(() => this.#open.delete(served));
    this.#open.add(served);
  }

  async #serve(client: Socket, broker: Socket): Promise<void> {
    const connection = ++this.#connections;
    const { maxFrameSize, onEvent = () => {} } = this.#options;
    broker.once("connect", () => {
      onEvent({
        type: "opened",
        connection,
        client: formatRemote(client),
        local: formatLocal(broker),
        broker: formatRemote(broker),
      });
    });
    let error: Error | null = null;
    try {
      const conversation = new Conversation(await this.started, this.counts);
      await relay(client, broker, conversation, maxFrameSize ?? MAX_FRAME_SIZE, (frame) => {
        onEvent({ type: "frame", connection, frame });
        return frame.after;
      });
    } catch (cause) {
      error = cause as Error;
    }
    client.destroy();
    broker.destroy();
    onEvent({ type: "closed", connection, error });
  }
}

function formatRemote({ remoteAddress: host = "gone", remotePort: port = 0 }: Socket): string {
  return formatEndpoint({ host, port });
}

function formatLocal({ localAddress: host = "gone", localPort: port = 0 }: Socket): string {
  return formatEndpoint({ host, port });
}

function formatEndpoint({ host, port }: Endpoint): string {
  return host.includes(":") ? `[${host}]:${port}` : `${host}:${port}`;
}

function parseEndpoint(text: string): Endpoint {
  const colon = text.lastIndexOf(":");
  const host = text.slice(0, colon).replace(/^\[(.*)\]$/, "$1");
  const port = Number(text.slice(colon + 1));
  if (host && port > 0 && port <= 65_535 && Number.isInteger(port)) return { host, port };
  throw new Error(`Cannot read the address ${JSON.stringify(text)}: expected host:port`);
}

function parseRoute(text: string): Route {
  const [listen = "", broker = ""] = text.split("=");
  return { listen: parseEndpoint(listen), broker: parseEndpoint(broker) };
}

/** Runs the proxy until it is interrupted, and then prints the statistics. */
async function main(args: string[]): Promise<void> {
  const options = { rules: { type: "string" }, help: { type: "boolean" } } as const;
  const { values: { rules, help }, positionals } = parseArgs({
    args,
    options,
    allowPositionals: true,
  });
  if (help) return console.log(USAGE);
  if (positionals.length === 0) throw new Error(USAGE);
  const routes = positionals.map(parseRoute);
  const proxy = await startProxy({ routes, ...(rules !== undefined && { rules }), onEvent: log });
  proxy.endpoints.forEach((endpoint, i) => {
    console.log(`Forwarding ${formatEndpoint(endpoint)} to ${formatEndpoint(routes[i]!.broker)}`);
  });
  process.once("SIGINT", async () => {
    await proxy.close();
    console.table(Object.fromEntries(proxy.counts));
  });
}

function log(event: ProxyEvent): void {
  if (event.type === "opened") {
    console.log(`${event.connection}: ${event.client} to ${event.broker}`);
  }
  if (event.type === "closed") {
    console.log(`${event.connection}: closed${event.error ? `. ${event.error.message}` : ""}`);
  }
}

if (process.argv[1] === fileURLToPath(import.meta.url)) {
  main(process.argv.slice(2)).catch((error: Error) => {
    console.error(error.message);
    process.exitCode = 2;
  });
}
