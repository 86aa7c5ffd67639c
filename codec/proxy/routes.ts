import { parseBootstrapList } from "../client/cluster/bootstrap.ts";
import { ClientError } from "../client/errors/client_error.ts";
import type { DialTarget } from "../client/dialers/dialer.ts";
import type { Endpoint } from "../client/redirect/decision.ts";
import { MAX_PORT } from "../client/redirect/host.ts";
import type { AcceptedSocket } from "../platform/tcp_server.ts";
import { TcpListeners } from "../platform/tcp_listeners.ts";
import {
  type AddressFields,
  type AdvertisedBroker,
  findAddressFields,
  removeUnknownAddresses,
} from "./addresses.ts";
import type { LinkTarget } from "./broker_link.ts";
import type { Message } from "./messages.ts";
import type { ProxySettings } from "./options.ts";

const MAX_BROKERS = 1_000;
/** The number of ports after the bootstrap port that node IDs are mapped to. */
const PORT_RANGE = 1_000;

/** A port of the proxy, and the broker behind it. */
interface Route {
  readonly port: Promise<number>;
  broker: AdvertisedBroker;
}

/** The ports of a proxy: one for bootstrapping, and one for each broker that it has seen. */
export class Routes {
  readonly bootstrapServers: readonly Endpoint[];
  readonly #listeners: TcpListeners;
  readonly #options: ProxySettings;
  /** The routes, in the order in which they were last advertised. */
  readonly #routes = new Map<string, Route>();
  readonly #byPort = new Map<number, Route>();
  readonly #ownAddresses = new Set<string>();
  #opening: Promise<unknown> = Promise.resolve();
  #isClosed = false;

  /** @param accept Receives each connection, with the brokers that it can go to, in order. */
  constructor(
    options: ProxySettings,
    accept: (socket: AcceptedSocket, targets: readonly LinkTarget[]) => void,
  ) {
    this.#options = options;
    const { addresses } = parseBootstrapList(options.bootstrapServers, "bootstrapServers");
    this.bootstrapServers = addresses;
    const servers = addresses.map((it) => ({ ...it, purpose: "bootstrap" } as const));
    this.#listeners = new TcpListeners((socket, { port }) => {
      this.#ownAddresses.add(toKey(socket.localAddress ?? "", port));
      const route = this.#byPort.get(port);
      accept(socket, route ? [route.broker] : [...servers]);
      // Rotate the bootstrap servers, so that a client that reconnects does not retry a frozen one.
      if (!route) servers.push(servers.shift()!);
    });
  }

  /** Replaces the addresses in a response with the proxy's, and returns whether it has changed. */
  async rewriteAddresses({ header, body }: Message): Promise<boolean> {
    const fields = findAddressFields({ header, body });
    await this.#replaceAddresses(fields);
    return removeUnknownAddresses(fields, this.#listBrokers()) || fields.known.length > 0;
  }

  /** Opens a port for each broker in a response that has none yet. */
  openPorts(response: object): Promise<void> {
    return this.#replaceAddresses(findAddressFields(response));
  }

  async #replaceAddresses(fields: AddressFields): Promise<void> {
    // Brokers that compete for a port get it in the same order after a restart of the proxy.
    const known = fields.known.sort((a, b) => (a.broker.nodeId ?? 0) - (b.broker.nodeId ?? 0));
    const keys = new Set(known.map(({ broker }) => toRouteKey(broker)));
    if (keys.size > MAX_BROKERS) throw new Error(`It has more than ${MAX_BROKERS} addresses.`);
    for (const key of keys) {
      const route = this.#routes.get(key);
      if (route && this.#routes.delete(key)) this.#routes.set(key, route);
    }
    const ports = await Promise.all(known.map(({ broker }) => this.#findPort(broker)));
    known.forEach(({ struct }, i) => {
      Object.assign(struct, { host: this.#options.advertisedHost, port: ports[i] });
    });
  }

  /** Throws if a connection to the target would arrive at the proxy again. */
  checkAddress({ host, address, port }: DialTarget): void {
    if (!this.#ownAddresses.has(toKey(address ?? host, port))) return;
    throw new ClientError(
      "that is an address of the proxy itself. Let the proxy listen on another port, or add a " +
        "redirect rule",
      { reason: "DIALER_UNSUPPORTED" },
    );
  }

  /** Releases all ports, and ends all connections of clients. */
  async close(): Promise<void> {
    this.#isClosed = true;
    await this.#opening;
    await this.#listeners.close();
  }

  #listBrokers(): readonly Endpoint[] {
    return [...this.bootstrapServers, ...[...this.#routes.values()].map(({ broker }) => broker)];
  }

  #findPort(broker: AdvertisedBroker): Promise<number> {
    const key = toRouteKey(broker);
    const existing = this.#routes.get(key);
    if (existing) {
      existing.broker = { ...existing.broker, ...broker };
      return existing.port;
    }
    // At the limit, reuse the oldest route's port. Brokers that keep moving would use up the ports.
    const [oldest] = this.#routes.size >= MAX_BROKERS ? this.#routes : [];
    if (oldest) this.#routes.delete(oldest[0]);
    const port = this.#opening.then(() => oldest?.[1].port ?? this.#openBrokerPort(broker));
    const route = { broker, port };
    this.#opening = route.port.then(
      (port) => this.#byPort.set(port, route),
      () => this.#routes.delete(key),
    );
    this.#routes.set(key, route);
    return route.port;
  }

  /**
   * Opens a broker's port. A fixed one follows from the node ID, whichever other brokers are up.
   */
  async #openBrokerPort({ nodeId }: AdvertisedBroker): Promise<number> {
    if (this.#isClosed) throw new Error("The proxy is closed.");
    if (this.#options.port === 0) return await this.listen(0);
    const first = this.#options.port + 1 + Math.max(nodeId ?? 0, 0) % PORT_RANGE;
    for (let next = first; next <= MAX_PORT; next += PORT_RANGE) {
      // Skip the port of a broker. If it is on this machine and down, it will need the port again.
      if (this.#listBrokers().some(({ port }) => port === next)) continue;
      try {
        return await this.listen(next);
      } catch (error) {
        if (Object(Object(error).cause).code !== "EADDRINUSE") throw error;
      }
    }
    return await this.listen(0);
  }

  /** Opens a port, or any free one for 0, and returns it. */
  async listen(port: number): Promise<number> {
    const address = await this.#listeners.open({ host: this.#options.host, port });
    this.#ownAddresses.add(toKey(address.host, address.port));
    return address.port;
  }
}

/** The key has the node ID, because redirect rules can separate brokers with the same address. */
function toRouteKey({ nodeId, host, port }: AdvertisedBroker): string {
  return `${nodeId} ${host} ${port}`;
}

/**
 * Returns the key of an address. A wildcard host counts as loopback, since it also listens there.
 */
function toKey(host: string, port: number): string {
  const isLoopback = ["localhost", "0.0.0.0", "::"].includes(host);
  return `${isLoopback ? "127.0.0.1" : host.replace(/^::ffff:/, "")} ${port}`;
}
