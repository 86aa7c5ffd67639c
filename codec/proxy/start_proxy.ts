import { ClientError } from "../client/errors/client_error.ts";
import type { Dialer, Duplex } from "../client/dialers/dialer.ts";
import { toDuplex } from "../client/dialers/socket_streams.ts";
import { formatAddress } from "../client/machine/address.ts";
import { type AsyncDisposal, makeDisposable } from "../client/cluster_client/client.ts";
import { copyOptions, pickOptions, resolveOptions } from "../client/machine/options.ts";
import type { AcceptedSocket } from "../platform/tcp_server.ts";
import { invalidOption, throwOnErrors } from "../protocol/options/validate.ts";
import {
  BrokerLink,
  type LinkTarget,
  shareLinkSettings,
  validateLinkSettings,
} from "./broker_link.ts";
import {
  LINK_OPTIONS,
  type LinkSettings,
  PROXY_OPTIONS,
  type ProxySettings,
  type StartProxyOptions,
} from "./options.ts";
import { Relay } from "./relay.ts";
import { skipRepeats } from "./repeats.ts";
import { Routes } from "./routes.ts";
import { watchBrokers } from "./watch_brokers.ts";

/**
 * A proxy that is listening.
 *
 * @experimental
 */
export interface RunningProxy extends AsyncDisposal {
  /** The proxy's address, to pass to clients in place of the cluster's. */
  readonly bootstrapServers: string;
  /**
   * Ends all connections and releases the ports.
   *
   * @throws The first error of `onError`, or without that option, of the `intercept` hook.
   */
  close(): Promise<void>;
}

/** The limit on connections. With the limits of each connection, it bounds the memory use. */
const MAX_CONNECTIONS = 1_000;

/**
 * Starts a proxy in front of a Kafka cluster, for tests and debugging. It opens a loopback port for
 * each broker and rewrites the addresses in all responses, so that any client stays behind it.
 *
 * ApiVersions is limited to the versions that the proxy can read. Apart from that and the addresses,
 * the messages that `intercept` does not change are forwarded byte for byte.
 *
 * @throws {OptionsError} If an option is unknown or invalid.
 * @throws {Error} If the port is in use, the host is not an address of this machine, or the
 *   runtime cannot listen on TCP ports, as in a browser.
 * @example
 * ```ts ignore
 * import { startProxy } from "kafka-wire/proxy";
 *
 * // The broker writes the first batch, but the producer never learns of it.
 * let produced = 0;
 * await using proxy = await startProxy({
 *   bootstrapServers: "localhost:9092",
 *   intercept({ api, direction }) {
 *     if (api === "Produce" && direction === "response" && ++produced === 1) return "close";
 *   },
 * });
 * await publishOrder(proxy.bootstrapServers);
 * ```
 *
 * @experimental
 */
export function startProxy(options: StartProxyOptions): Promise<RunningProxy> {
  return startProxyWithDialer(options, undefined);
}

/**
 * Like {@linkcode startProxy}, but `relayDialer` opens the connections that carry the traffic of
 * clients. The CLI records those, and not the proxy's own requests for the list of brokers.
 */
export async function startProxyWithDialer(
  options: StartProxyOptions,
  relayDialer: Dialer | undefined,
): Promise<RunningProxy> {
  const settings = resolveOptions(options, PROXY_OPTIONS);
  const { advertisedHost } = settings;
  if (["", "0.0.0.0", "::"].includes(advertisedHost)) {
    const expected = "a name or address of this machine that clients can connect to";
    throwOnErrors([invalidOption("advertisedHost", expected, advertisedHost)]);
  }
  const linkSettings = shareLinkSettings(pickOptions(copyOptions(options), LINK_OPTIONS));
  const proxy = new Proxy(settings, { ...linkSettings, ...relayDialer && { dialer: relayDialer } });
  const port = await proxy.routes.listen(settings.port);
  // Without a fixed port, no client can know the proxy from an earlier run.
  if (settings.port !== 0) proxy.watchBrokers(linkSettings);
  return makeDisposable({
    bootstrapServers: formatAddress({ host: advertisedHost, port }),
    close: () => proxy.close(),
  });
}

class Proxy {
  readonly routes: Routes;
  readonly #settings: ProxySettings;
  readonly #linkSettings: LinkSettings;
  readonly #print = skipRepeats((error) => console.error("kafka-wire proxy:", error));
  readonly #links = new Set<BrokerLink>();
  readonly #relays = new Set<Relay>();
  readonly #closing = new AbortController();
  /** The first error of the hook or of `onError`, until `close` has thrown it. */
  #hookError: { readonly error: unknown } | undefined;
  #connectionCount = 0;
  #watching: Promise<void> | undefined;

  constructor(settings: ProxySettings, linkSettings: LinkSettings) {
    validateLinkSettings(linkSettings);
    this.#settings = settings;
    this.#linkSettings = linkSettings;
    this.routes = new Routes(settings, (socket, targets) => this.#serve(socket, targets));
  }

  get #isClosed(): boolean {
    return this.#closing.signal.aborted;
  }

  watchBrokers(settings: LinkSettings): void {
    const report = (error: unknown) => this.#report(error);
    this.#watching = watchBrokers(this.routes, settings, this.#closing.signal, report).catch(
      report,
    );
  }

  async close(): Promise<void> {
    this.#closing.abort();
    for (const relay of this.#relays) relay.stop();
    for (const link of this.#links) link.close();
    await Promise.all([this.routes.close(), this.#watching]);
    const hookError = this.#hookError;
    this.#hookError = undefined;
    if (hookError) throw hookError.error;
  }

  #report(error: unknown): void {
    if (this.#isClosed) return;
    const { onError } = this.#settings;
    if (!onError) return this.#print(error instanceof ClientError ? error.message : error);
    try {
      onError(error);
    } catch (error) {
      this.#hookError ??= { error };
    }
  }

  async #serve(socket: AcceptedSocket, targets: readonly LinkTarget[]): Promise<void> {
    const connection = ++this.#connectionCount;
    socket.allowHalfOpen = true; // A client may stop sending, and still wait for its responses.
    const client = toDuplex(socket);
    let relay: Relay | undefined;
    // A relay does not read while the hook holds a request, so it would not notice a disconnect.
    const disconnected = new Promise((resolve) => socket.on("end", resolve).on("close", resolve));
    try {
      for (const target of targets) {
        const link = this.#createLink(target);
        try {
          const isOpen = await link.open().then(() => true, (error) => this.#report(error));
          if (!isOpen || this.#isClosed) continue;
          relay = this.#createRelay(client, link, target, connection);
          this.#relays.add(relay);
          disconnected.then(() => relay!.linger());
          return await relay.run();
        } finally {
          link.close();
          this.#links.delete(link);
        }
      }
    } catch (error) {
      this.#report(error);
    } finally {
      if (relay) this.#relays.delete(relay);
      socket.destroy();
    }
  }

  #createLink(target: LinkTarget): BrokerLink {
    if (this.#isClosed || this.#links.size >= MAX_CONNECTIONS) {
      const message = `Rejected a connection, because ${MAX_CONNECTIONS} are open.`;
      throw new ClientError(message, { reason: "QUEUE_FULL" });
    }
    const link = new BrokerLink(
      { ...this.#linkSettings, ...target },
      (address) => this.routes.checkAddress(address),
    );
    this.#links.add(link);
    return link;
  }

  #createRelay(client: Duplex, link: BrokerLink, target: LinkTarget, connection: number): Relay {
    const { nodeId = null } = target;
    const { intercept } = this.#settings;
    const onError = (error: unknown) => {
      if (!this.#settings.onError) this.#hookError ??= { error };
      this.#report(error);
    };
    const address = formatAddress(target);
    return new Relay(client, link, {
      brokerName: nodeId === null ? address : `node ${nodeId} (${address})`,
      maxFrameBytes: this.#linkSettings.receiveMaxFrameBytes,
      interception: intercept && { intercept, onError, connection, nodeId },
      rewriteAddresses: (response) => this.routes.rewriteAddresses(response),
    });
  }
}
