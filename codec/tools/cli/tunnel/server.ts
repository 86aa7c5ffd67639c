// A WebSocket server that relays each socket to the broker named in its path.
//
// Browsers let any page open a WebSocket to any address, including loopback, so the Origin header
// is the only thing that keeps other sites out. It also defeats DNS rebinding: a page whose name has
// been rebound to this address still has its own origin. The server therefore ignores the Host
// header, which a reverse proxy may change, and serves nothing over plain HTTP.

import { once } from "node:events";
import { createServer, type IncomingMessage } from "node:http";
import { type AddressInfo, connect, type Socket } from "node:net";
import { type WebSocket, WebSocketServer } from "ws";
import { MAX_MESSAGE_BYTES } from "../../../client/dialers/web_socket_dialer.ts";
import type { Endpoint } from "../../../client/redirect/decision.ts";
import { parseHost, splitHostPort } from "../../../client/redirect/host.ts";

interface TunnelOptions {
  readonly listen: Endpoint;
  /** The allowed values of the Origin header. `undefined` allows requests without one. */
  readonly origins: readonly (string | undefined)[];
  readonly brokers: readonly Endpoint[];
  /** Receives a line for each rejected or failed connection. It contains text from the peer. */
  log(line: string): void;
}

export interface Tunnel {
  /** The address that the tunnel listens on, such as `ws://127.0.0.1:8080`. */
  readonly url: string;
  /** Stops listening, and resolves when all connections have closed. */
  close(): Promise<void>;
}

/** The close codes of RFC 6455, section 7.4. Applications may define those from 4000. */
const CloseCode = { NORMAL: 1000, GOING_AWAY: 1001, NOT_BINARY: 1003, BROKER_FAILED: 4000 };
const HttpStatus = { FORBIDDEN: 403, UPGRADE_REQUIRED: 426, BAD_GATEWAY: 502, UNAVAILABLE: 503 };

/** Together with `MAX_MESSAGE_BYTES`, this bounds the memory use. */
const MAX_CONNECTIONS = 1_000;
const CONNECT_TIMEOUT_MS = 10_000;
/** How long a broker has to accept the remaining bytes after the WebSocket has closed. */
const FLUSH_TIMEOUT_MS = 30_000;
const SHUTDOWN_TIMEOUT_MS = 1_000;
const MAX_LOGGED_LENGTH = 200;

/** Starts a tunnel. It rejects if it cannot listen on the address. */
export async function startTunnel(options: TunnelOptions): Promise<Tunnel> {
  const { listen, origins, log } = options;
  const brokers = new Map(options.brokers.map((it) => [toBrokerKey(it.host, `${it.port}`), it]));
  const clientSockets = new Set<Socket>();
  const brokerSockets = new Set<Socket>();
  const accepted = new WeakMap<IncomingMessage, Socket>();

  /**
   * Checks the origin and the target, and connects to the broker before accepting the WebSocket.
   * A broker that is down then causes a failure to connect rather than a disconnect.
   */
  function verify(request: IncomingMessage, done: (isAccepted: boolean, status?: number) => void) {
    const { headers: { origin }, url: path = "", socket: client } = request;
    const reject = (status: number, reason: string) => {
      log(`Rejected a connection to ${quote(path.slice(1))}: ${reason}.`);
      done(false, status);
    };
    if (!origins.includes(origin)) {
      const subject = origin === undefined ? 'it has no origin, and "none"' : quote(origin);
      return reject(HttpStatus.FORBIDDEN, `${subject} is not in --allow-origin`);
    }
    // The socket uses the operator's spelling of the address, never the client's.
    const target = brokers.get(parsePath(path));
    if (!target) return reject(HttpStatus.FORBIDDEN, "it is not in --allow-broker");
    if (brokerSockets.size >= MAX_CONNECTIONS) {
      return reject(HttpStatus.UNAVAILABLE, `${MAX_CONNECTIONS} connections are open`);
    }

    const broker = connect({ host: target.host, port: target.port, noDelay: true });
    track(broker, brokerSockets);
    const timer = setTimeout(() => broker.destroy(new Error("timed out")), CONNECT_TIMEOUT_MS);
    const abandon = () => broker.destroy();
    const fail = ({ code, message }: NodeJS.ErrnoException) =>
      reject(HttpStatus.BAD_GATEWAY, `cannot connect to the broker (${code ?? message})`);
    client.once("close", abandon);
    broker.once("error", fail).once("close", () => clearTimeout(timer)).once("connect", () => {
      clearTimeout(timer);
      client.off("close", abandon);
      broker.off("error", fail);
      accepted.set(request, broker);
      done(true);
      if (accepted.has(request)) broker.destroy(); // The handshake did not complete.
    });
  }

  const webSockets = new WebSocketServer({
    noServer: true,
    maxPayload: MAX_MESSAGE_BYTES,
    perMessageDeflate: false,
    autoPong: false,
    verifyClient: ({ req }, done) => verify(req, done),
  });
  const server = createServer((_, response) => {
    response.writeHead(HttpStatus.UPGRADE_REQUIRED, { connection: "close" });
    response.end("This is a kafka-wire tunnel. Open a WebSocket to /HOST:PORT.\n");
  });
  server.on("connection", (socket) => track(socket, clientSockets));
  server.on("upgrade", (request, socket, head) => {
    webSockets.handleUpgrade(request, socket, head, (webSocket) => {
      const broker = accepted.get(request)!;
      accepted.delete(request);
      relay(webSocket, broker, ({ message }) => {
        log(`The connection to ${quote(request.url!.slice(1))} failed: ${message}`);
      });
    });
  });
  await once(server.listen(listen.port, listen.host), "listening");
  server.on("error", ({ message }) => log(`Cannot accept a connection: ${message}`));

  const { address, port } = server.address() as AddressInfo;
  return {
    url: `ws://${address.includes(":") ? `[${address}]` : address}:${port}`,
    async close() {
      server.close();
      webSockets.close();
      for (const webSocket of webSockets.clients) webSocket.close(CloseCode.GOING_AWAY);
      const sockets = [...clientSockets, ...brokerSockets];
      const timer = setTimeout(() => sockets.forEach((it) => it.destroy()), SHUTDOWN_TIMEOUT_MS);
      await Promise.all(sockets.map((it) => new Promise((resolve) => it.once("close", resolve))));
      clearTimeout(timer);
    },
  };
}

/** Copies bytes in both directions. Each side is paused while the other cannot keep up. */
function relay(webSocket: WebSocket, broker: Socket, onError: (error: Error) => void): void {
  const isOpen = () => webSocket.readyState === webSocket.OPEN;
  webSocket.on("message", (data, isBinary) => {
    if (!isBinary) webSocket.close(CloseCode.NOT_BINARY, "Send binary messages");
    else if (isOpen() && broker.writable && !broker.write(data as Uint8Array)) webSocket.pause();
  });
  broker.on("drain", () => webSocket.resume());
  broker.on("data", (chunk) => {
    if (!isOpen()) return;
    broker.pause();
    webSocket.send(chunk, () => broker.resume());
  });
  // A client that sends pings but never reads must not fill the send buffer with pongs.
  webSocket.on("ping", (data) => {
    if (webSocket.bufferedAmount < MAX_MESSAGE_BYTES) webSocket.pong(data);
  });

  webSocket.on("error", onError).on("close", () => {
    if (broker.destroyed) return;
    const timer = setTimeout(() => broker.destroy(), FLUSH_TIMEOUT_MS);
    broker.once("close", () => clearTimeout(timer)).resume().end();
  });
  broker.on("error", onError).on("close", (hasFailed) => {
    webSocket.resume(); // Otherwise the client's close frame would never be read.
    webSocket.close(hasFailed ? CloseCode.BROKER_FAILED : CloseCode.NORMAL);
  });
}

function track(socket: Socket, sockets: Set<Socket>): void {
  sockets.add(socket);
  socket.once("close", () => sockets.delete(socket));
}

/** Returns the key of the broker in `/HOST:PORT`, or a text that matches no key. */
function parsePath(path: string): string {
  try {
    const [host, port = ""] = splitHostPort(decodeURIComponent(path.slice(1)));
    return toBrokerKey(host, port);
  } catch {
    return "";
  }
}

/** Ignores differences in spelling, such as case, a trailing dot or the zeros of an IPv6 address. */
function toBrokerKey(host: string, port: string): string {
  const parsed = parseHost(host);
  return typeof parsed === "string" ? "" : `${parsed.canonical} ${port}`;
}

function quote(text: string): string {
  return JSON.stringify(text.slice(0, MAX_LOGGED_LENGTH));
}
