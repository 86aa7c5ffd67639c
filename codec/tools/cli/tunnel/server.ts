// A WebSocket server that relays each socket to the broker named in its path.
//
// Browsers let any page open a WebSocket to any address, including loopback, so the Origin header
// is the only thing that keeps other sites out. It also defeats DNS rebinding: a page whose name has
// been rebound to this address still has its own origin. The server therefore ignores the Host
// header, which a reverse proxy may change, and serves nothing over plain HTTP.
//
// The server accepts a WebSocket before it connects to the broker, and reports a failure to connect
// with a close code. Browsers perform one handshake at a time with an address (RFC 6455, section
// 4.1), and delay further handshakes after one has failed. If the handshake depended on the broker,
// one broker that is down would hold up the connections to all others.

import { once } from "node:events";
import { createServer, type IncomingMessage } from "node:http";
import type { AddressInfo, Socket } from "node:net";
import { type WebSocket, WebSocketServer } from "ws";
import { formatEndpoint } from "../../../capture/format.ts";
import { ClientError } from "../../../client/errors/client_error.ts";
import type { Duplex } from "../../../client/dialers/dialer.ts";
import { pushDuplex } from "../../../client/dialers/push_duplex.ts";
import { MAX_MESSAGE_BYTES } from "../../../client/dialers/web_socket_dialer.ts";
import { formatAddress } from "../../../client/machine/address.ts";
import type { Endpoint } from "../../../client/redirect/decision.ts";
import { parseHost, splitHostPort } from "../../../client/redirect/host.ts";
import { quote } from "../../../protocol/wire/escape.ts";
import { requireListenPermission } from "../../../platform/tcp_listeners.ts";
import { BrokerLink, shareLinkSettings } from "../../../proxy/broker_link.ts";
import type { LinkSettings } from "../../../proxy/options.ts";
import { LINGER_MS, Relay, type RelayOptions } from "../../../proxy/relay.ts";
import { describeFailure } from "../client/errors.ts";

interface TunnelOptions {
  readonly listen: Endpoint;
  /** The allowed values of the Origin header. `undefined` allows requests without one. */
  readonly origins: readonly (string | undefined)[];
  readonly brokers: readonly Endpoint[];
  readonly settings?: LinkSettings;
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
const CloseCode = {
  NORMAL: 1000,
  GOING_AWAY: 1001,
  NOT_BINARY: 1003,
  BROKER_FAILED: 4000,
  // These two are named after the HTTP statuses 502 and 504.
  BAD_GATEWAY: 4502,
  GATEWAY_TIMEOUT: 4504,
};
const HttpStatus = { FORBIDDEN: 403, UPGRADE_REQUIRED: 426, UNAVAILABLE: 503 };

/** Together with `MAX_MESSAGE_BYTES`, this bounds the memory use. */
const MAX_CONNECTIONS = 1_000;
const SHUTDOWN_TIMEOUT_MS = 1_000;

/** Starts a tunnel. It rejects if it cannot listen on the address. */
export async function startTunnel(options: TunnelOptions): Promise<Tunnel> {
  const { listen, origins, log } = options;
  const settings = shareLinkSettings(options.settings ?? {});
  const brokers = new Map(options.brokers.map((it) => [toBrokerKey(it.host, `${it.port}`), it]));
  const clientSockets = new Set<Socket>();
  const links = new Set<BrokerLink>();

  /** Checks the origin, the target and the number of connections. */
  function verify(request: IncomingMessage, done: (isAccepted: boolean, status?: number) => void) {
    const { headers: { origin }, url: path = "" } = request;
    const reject = (status: number, reason: string) => {
      log(`Rejected a connection to ${quote(path.slice(1))}: ${reason}.`);
      done(false, status);
    };
    if (!origins.includes(origin)) {
      const subject = origin === undefined ? 'it has no origin, and "none"' : quote(origin);
      return reject(HttpStatus.FORBIDDEN, `${subject} is not in --allow-origin`);
    }
    if (!brokers.has(parsePath(path))) {
      return reject(HttpStatus.FORBIDDEN, "it is not in --allow-broker");
    }
    if (links.size >= MAX_CONNECTIONS) {
      return reject(HttpStatus.UNAVAILABLE, `${MAX_CONNECTIONS} connections are open`);
    }
    done(true);
  }

  function accept(webSocket: WebSocket, { url: path = "" }: IncomingMessage) {
    // The socket uses the operator's spelling of the address, never the client's.
    const target = brokers.get(parsePath(path))!;
    const link = new BrokerLink({ ...settings, ...target });
    links.add(link);
    const relay = {
      brokerName: formatAddress(target),
      maxFrameBytes: settings.receiveMaxFrameBytes,
    };
    serve(webSocket, link, relay, log).finally(() => {
      link.close();
      links.delete(link);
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
  server.on("connection", (socket) => {
    clientSockets.add(socket.once("close", () => clientSockets.delete(socket)));
  });
  server.on("upgrade", (request, socket, head) => {
    webSockets.handleUpgrade(request, socket, head, accept);
  });
  await requireListenPermission(listen);
  await once(server.listen(listen.port, listen.host), "listening");
  server.on("error", ({ message }) => log(`Cannot accept a connection: ${message}`));

  const { address, port } = server.address() as AddressInfo;
  return {
    url: `ws://${formatEndpoint({ address, port })}`,
    async close() {
      server.close();
      webSockets.close();
      for (const webSocket of webSockets.clients) webSocket.close(CloseCode.GOING_AWAY);
      const sockets = [...clientSockets];
      const timer = setTimeout(() => sockets.forEach((it) => it.destroy()), SHUTDOWN_TIMEOUT_MS);
      await Promise.all(sockets.map((it) => new Promise((resolve) => it.once("close", resolve))));
      clearTimeout(timer);
      for (const link of links) link.close();
    },
  };
}

/** Connects to the broker, forwards the traffic of one WebSocket, and closes it at the end. */
async function serve(
  webSocket: WebSocket,
  link: BrokerLink,
  options: RelayOptions,
  log: (line: string) => void,
): Promise<void> {
  webSocket.on(
    "error",
    ({ message }) => log(`A WebSocket to ${options.brokerName} failed: ${message}`),
  );
  const client = toDuplex(webSocket);
  // The timer starts here, because the client is not read while a request waits for the broker.
  let timer: ReturnType<typeof setTimeout> | undefined;
  const linger = () => timer = setTimeout(() => link.close(), LINGER_MS).unref();
  webSocket.once("close", linger);
  const code = await forward(client, link, options, log);
  clearTimeout(timer);
  webSocket.off("close", linger).removeAllListeners("message").resume(); // The client's close frame must be read.
  webSocket.close(code);
}

/** Opens the link and forwards traffic until the connection is over. Returns the close code. */
async function forward(
  client: Duplex,
  link: BrokerLink,
  options: RelayOptions,
  log: (line: string) => void,
): Promise<number> {
  try {
    await link.open();
  } catch (error) {
    const failure = error as ClientError;
    if (failure.reason !== "CLOSED") log(describeFailure(failure));
    return failure.reason === "CONNECT_TIMEOUT" ? CloseCode.GATEWAY_TIMEOUT : CloseCode.BAD_GATEWAY;
  }
  try {
    // A login must be renewed between two requests, so the tunnel then has to read them.
    await (link.hasLogin ? new Relay(client, link, options).run() : copyBytes(client, link));
    return CloseCode.NORMAL;
  } catch (error) {
    const reason = Object(error).code;
    log(
      error instanceof ClientError
        ? describeFailure(error)
        : `The connection to ${options.brokerName} failed: ${reason}`,
    );
    return CloseCode.BROKER_FAILED;
  }
}

function toDuplex(webSocket: WebSocket): Duplex {
  return pushDuplex(({ receive, end }) => {
    webSocket.on("close", end).on("message", (data, isBinary) => {
      if (!isBinary) webSocket.close(CloseCode.NOT_BINARY, "Send binary messages");
      else if (webSocket.readyState === webSocket.OPEN && !receive(data as Uint8Array)) {
        webSocket.pause();
      }
    });
    // A client that sends pings but never reads must not fill the send buffer with pongs.
    webSocket.on("ping", (data) => {
      if (webSocket.bufferedAmount < MAX_MESSAGE_BYTES) webSocket.pong(data);
    });
    return {
      resume: () => webSocket.resume(),
      write: (bytes, done) => webSocket.send(bytes, done),
      end: (done) => done(),
      destroy: () => webSocket.terminate(),
    };
  });
}

/** Copies bytes in both directions, as a `Relay` does with frames, until the broker closes. */
function copyBytes(client: Duplex, link: BrokerLink): Promise<void> {
  const toBroker = new WritableStream({ write: async (bytes) => void await link.write(bytes) });
  const requests = client.readable.pipeTo(toBroker).then(() => link.end());
  const responses = (async () => {
    const toClient = client.writable.getWriter();
    for (let next; !(next = await link.read()).done;) {
      await toClient.write(next.value).catch(() => {});
    }
  })();
  return Promise.race([responses, requests.then(() => responses)]);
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
