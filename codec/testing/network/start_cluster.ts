import { type AsyncDisposal, makeDisposable } from "../../client/cluster_client/client.ts";
import { systemClock } from "../../client/driver/clock.ts";
import { type AcceptedSocket, createTlsAcceptor } from "../../platform/tcp_server.ts";
import {
  aFunction,
  anAdvertisedHost,
  anInteger,
  anObject,
  aString,
  type Check,
  type Checks,
  required,
  validateOptions,
} from "../../protocol/options/validate.ts";
import type { FakeBroker } from "../fake_broker.ts";
import { FakeBrokerError } from "../fake_broker_error.ts";
import {
  CLUSTER_CHECKS,
  FakeCluster,
  type FakeClusterOptions,
  toNodeList,
} from "../fake_cluster.ts";
import type { FakeSession } from "../session/fake_session.ts";
import { type FakeNodeOptions, NODE_CHECKS, omitUndefined } from "../node_options.ts";
import { ReadScheduler } from "./read_scheduler.ts";
import { ConnectionMemory, serveSocket, type TrafficObserver } from "./serve_socket.ts";
import { type Address, TcpListeners } from "../../platform/tcp_listeners.ts";

/** The options of {@linkcode startCluster}. */
export interface StartClusterOptions extends FakeClusterOptions {
  /** The address that the nodes listen on. Default `127.0.0.1`. */
  readonly host?: string | undefined;
  /** The port of the first broker. The others use the following ports. Default 0: free ports. */
  readonly port?: number | undefined;
  /** The host that the nodes report to clients (`advertised.listeners`). Default: `host`. */
  readonly advertisedHost?: string | undefined;
  /**
   * Makes every node accept only TLS, with this certificate chain and private key in PEM format.
   * The certificate must be valid for `advertisedHost`. Client certificates are not requested.
   */
  readonly tls?: { readonly cert: string; readonly key: string } | undefined;
  /**
   * Receives the error of a failed handler, or of a restarted broker whose port has been taken. By
   * default the error is printed with `console.error`, and `close()` rejects with the first one.
   */
  readonly onError?: ((error: unknown) => void) | undefined;
}

/**
 * A `FakeCluster` whose nodes listen on TCP ports. A stopped node refuses connections, and a frozen
 * one accepts them but never responds. A broker from `addBroker()` gets its free port asynchronously,
 * so its `port` is 0 at first.
 */
export interface RunningCluster extends FakeCluster, AsyncDisposal {
  /**
   * Ends all connections and releases the ports. The cluster's records can still be read.
   *
   * @throws {FakeBrokerError} Afterwards, if a handler has failed and there is no `onError` option.
   */
  close(): Promise<void>;
}

const aPem: Check = {
  expected: "a string in PEM format",
  test: (value) => typeof value === "string" && value.includes("-----BEGIN "),
};

const START_CHECKS: Checks<StartClusterOptions> = {
  ...CLUSTER_CHECKS,
  host: aString,
  port: anInteger(0, 65_535),
  advertisedHost: anAdvertisedHost,
  tls: {
    ...anObject({ cert: required(aPem), key: { ...required(aPem), secret: true } }),
    secret: true,
  },
  onError: aFunction,
};

/**
 * Starts a fake cluster on free loopback ports. As in Kafka, a topic is created when a client first
 * uses it, unless `defaultConfigs` sets `auto.create.topics.enable` to `"false"`.
 *
 * @throws {OptionsError} If an option is unknown or invalid.
 * @throws {RangeError} If two brokers have the same ID or a topic cannot be created.
 * @throws {FakeBrokerError} If the certificate or key is invalid.
 * @throws {Error} If a port is in use, the host is not an address of this machine, or the runtime
 *   cannot listen on TCP ports, as in a browser.
 * @example
 * ```ts ignore
 * import { Kafka } from "kafkajs";
 * import { startCluster } from "kafka-wire/testing";
 *
 * await using kafka = await startCluster({ brokers: 3, topics: [{ name: "orders" }] });
 * const client = new Kafka({ brokers: kafka.bootstrapServers.split(",") });
 * ```
 */
export function startCluster(options: StartClusterOptions = {}): Promise<RunningCluster> {
  return startObservedCluster(options, () => undefined);
}

/** Like {@linkcode startCluster}, but calls `observe` for each new connection. */
export async function startObservedCluster(
  options: StartClusterOptions,
  observe: (
    socket: AcceptedSocket,
    session: FakeSession,
    nodeId: number,
  ) => TrafficObserver | undefined,
): Promise<RunningCluster> {
  validateOptions(options, START_CHECKS);
  const { host = "127.0.0.1", port = 0, advertisedHost, tls, onError, ...rest } = options;
  const startTls = tls && loadCertificate(tls);
  const shared = { memory: new ConnectionMemory(), scheduler: new ReadScheduler(systemClock) };
  let cluster: TcpCluster | undefined;
  const listeners = new TcpListeners((socket, { host, port }) => {
    const server = cluster?.servers.find((it) => it.host === host && it.port === port);
    // The ports open before the cluster exists.
    if (!server) {
      socket.destroy();
      return;
    }
    // On a dual-stack port, Java reports an IPv4 client without the prefix, and ACLs rely on that.
    const session = server.accept(socket.remoteAddress?.replace(/^::ffff:(?=\d+\.)/, ""));
    // A frozen node does not complete the TLS handshake either.
    if (startTls && session.opening === "open") socket = startTls(socket);
    const observer = observe(socket, session, server.node.nodeId);
    serveSocket(session, socket, shared, (error) => cluster!.report(error), observer);
  });
  const listen = async (nodes: FakeClusterOptions["brokers"] = 1, firstPort = 0) => {
    const listening: FakeNodeOptions[] = [];
    for (const [i, node] of toNodeList(nodes).entries()) {
      validateOptions(node, NODE_CHECKS);
      const address = await listeners.open({
        host: node.host ?? host,
        port: node.port ?? (firstPort === 0 ? 0 : firstPort + i),
      });
      listening.push({ ...advertise(address, advertisedHost), ...omitUndefined(node), ...address });
    }
    return listening;
  };
  try {
    cluster = new TcpCluster(
      {
        ...rest,
        // Nodes register with their addresses, so the ports must be known first.
        brokers: await listen(options.brokers, port),
        controllers: await listen(options.controllers),
        defaultConfigs: { "auto.create.topics.enable": "true", ...options.defaultConfigs },
      },
      { listeners, host, advertisedHost, onError },
    );
    return makeDisposable(cluster);
  } catch (error) {
    await listeners.close();
    throw error;
  }
}

interface Network {
  readonly listeners: TcpListeners;
  readonly host: string;
  readonly advertisedHost: string | undefined;
  readonly onError: ((error: unknown) => void) | undefined;
}

/** Opens and closes ports as its nodes start, stop and move. */
class TcpCluster extends FakeCluster {
  readonly #network: Network;
  readonly #stoppedIds = new Set<number>();
  readonly #openings = new Map<FakeBroker, Promise<void>>();
  #isClosed = false;
  #firstError: unknown;

  constructor(options: FakeClusterOptions, network: Network) {
    super(options);
    this.#network = network;
  }

  get servers(): readonly FakeBroker[] {
    return [...this.brokers, ...this.controllers];
  }

  override addBroker(options: FakeNodeOptions = {}): FakeBroker {
    const broker = super.addBroker({
      host: this.#network.host,
      port: 0,
      ...omitUndefined(options),
    });
    this.#updateListeners();
    return broker;
  }

  override stop(nodeId: number, how?: "close" | "reset"): void {
    super.stop(nodeId, how);
    this.#stoppedIds.add(nodeId);
    this.#updateListeners();
  }

  override freeze(nodeId: number): void {
    super.freeze(nodeId);
    this.#stoppedIds.delete(nodeId);
    this.#updateListeners();
  }

  override start(nodeId: number, changes?: Parameters<FakeCluster["start"]>[1]): void {
    super.start(nodeId, changes);
    this.#stoppedIds.delete(nodeId);
    this.#updateListeners();
  }

  async close(): Promise<void> {
    this.#isClosed = true;
    await Promise.allSettled(this.#openings.values());
    await this.#network.listeners.close();
    if (this.#firstError !== undefined) throw this.#firstError;
  }

  report(error: unknown): void {
    if (this.#network.onError) return this.#network.onError(error);
    console.error(error);
    this.#firstError ??= error;
  }

  #updateListeners(): void {
    if (this.#isClosed) return;
    const { listeners } = this.#network;
    const running = this.servers.filter(({ node }) => !this.#stoppedIds.has(node.nodeId));
    listeners.keepOnly(running);
    for (const server of running) {
      if (listeners.isOpen(server) || this.#openings.has(server)) continue;
      this.#openings.set(server, this.#listen(server).catch((error) => this.report(error)));
    }
  }

  async #listen(server: FakeBroker): Promise<void> {
    const { listeners, advertisedHost } = this.#network;
    const address = await listeners.open(server).finally(() => this.#openings.delete(server));
    if (server.port === 0) {
      // Register the node again with its assigned port, but keep it stopped or frozen if it was.
      const { nodeId } = server.node;
      const wasUp = this.isUp(nodeId);
      super.start(nodeId, advertise(address, advertisedHost));
      if (this.#stoppedIds.has(nodeId)) super.stop(nodeId);
      else if (!wasUp) super.freeze(nodeId);
    }
    this.#updateListeners(); // The node may have stopped or moved in the meantime.
  }
}

function advertise({ host, port }: Address, advertisedHost = host) {
  return { host, port, advertised: { host: advertisedHost, port } };
}

function loadCertificate(tls: NonNullable<StartClusterOptions["tls"]>) {
  try {
    return createTlsAcceptor(tls);
  } catch (cause) {
    const problem = Object(cause).message;
    throw new FakeBrokerError(`Cannot use the TLS certificate and key: ${problem}.`, { cause });
  }
}
