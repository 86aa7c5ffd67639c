import type { ApiName, MessageTypes } from "../protocol/catalog/message_types.ts";
import { findApi } from "../protocol/frame/headers.ts";
import type { BrokerRegistrationRequest } from "../protocol/messages/broker-registration.ts";
import {
  aBoolean,
  anArrayOf,
  anInteger,
  anObject,
  aNumber,
  aString,
  type Checks,
  required,
  validateOptions,
} from "../protocol/options/validate.ts";
import type { ServerApi } from "../protocol/wire/api.ts";
import { ClusterState, createUuid, type FakeNode } from "./metadata/cluster_state.ts";
import { type FakeConfigs, rejectConflict } from "./configs/config_store.ts";
import { BROKER_POD } from "./configs/definitions.ts";
import type { ReceivedRequest } from "./session/exchange.ts";
import { BrokerSession, type FakeSession, type SessionHost } from "./session/fake_session.ts";
import { FetchSessionCache } from "./session/fetch_session_cache.ts";
import { type Fault, FaultQueue } from "./faults/faults.ts";
import { FEATURES } from "./metadata/features.ts";
import { CLIENT_CONFIG_HANDLERS } from "./handlers/client_configs.ts";
import type { ApiHandler, RequestContext } from "./handlers/handler.ts";
import { BROKER_HANDLERS } from "./handlers/mod.ts";
import type { FakeTopicInit } from "./metadata/topic.ts";
import { aConfigRecord, type FakeNodeOptions, NODE_CHECKS } from "./node_options.ts";

/** The options of a {@linkcode FakeBroker}: those of the node, and the cluster it belongs to. */
export interface FakeBrokerOptions extends FakeNodeOptions {
  /**
   * A cluster to join, such as a `FakeCluster` or another broker's `cluster`. Without it, the
   * broker creates its own cluster from the options below.
   *
   * @experimental
   */
  readonly cluster?: ClusterState | undefined;
  /** The cluster ID. Default: a random one. */
  readonly clusterId?: string | undefined;
  /** The topics to create. */
  readonly topics?: readonly FakeTopicInit[] | undefined;
  /**
   * Other brokers to list in the metadata. They do not accept connections.
   *
   * @experimental
   */
  readonly nodes?: readonly Parameters<ClusterState["addNode"]>[0][] | undefined;
  /** The static configs of all brokers, such as `num.partitions`. */
  readonly defaultConfigs?: FakeConfigs | undefined;
  /**
   * The limit on the memory for the records of all topics, in bytes. When it is reached, each
   * topic's retention is applied, and if that is not enough, Produce fails. Default 256 MiB.
   */
  readonly maxLogBytes?: number | undefined;
}

/**
 * A request that a fake broker has received. Test `apiName`, such as `"Metadata"`, to narrow the
 * type of `body`, which is the decoded message.
 */
export type FakeRequest =
  & {
    /** The API key. */
    readonly apiKey: number;
    /** The version of the request. */
    readonly apiVersion: number;
    /** The number with which the client matches the response to the request. */
    readonly correlationId: number;
    /** The `client.id` in the request's header. */
    readonly clientId: string | null;
  }
  & {
    [Name in ApiName]: {
      readonly apiName: Name;
      readonly body: MessageTypes[`${Name}Request`] | (Name extends "ApiVersions" ? null : never);
    };
  }[ApiName];

const TOPIC_CHECKS: Checks<FakeTopicInit> = {
  name: required(aString),
  partitions: anInteger(0),
  replicationFactor: anInteger(0),
  assignments: anArrayOf(anArrayOf(anInteger(0))),
  topicId: aString,
  isInternal: aBoolean,
  configs: aConfigRecord,
};

export const BROKER_CHECKS: Checks<FakeBrokerOptions> = {
  ...NODE_CHECKS,
  cluster: anObject(),
  clusterId: aString,
  topics: anArrayOf({
    ...anObject(TOPIC_CHECKS),
    expected: 'an object such as { name: "orders" }',
  }),
  nodes: anArrayOf(anObject()),
  defaultConfigs: aConfigRecord,
  maxLogBytes: aNumber(0),
};

const DEFAULT_SOCKET_REQUEST_MAX_BYTES = 104_857_600;
const MAX_LOGGED_REQUESTS = 1000;
const MAX_LOGGED_BYTES = 16 << 20;
const MAX_CLOSE_REASONS = 100;
const SECURITY_PROTOCOL_PLAINTEXT = 0;
/** The APIs whose latest version is still unstable, so that Kafka 4.4 does not accept it. */
const LATEST_STABLE_VERSIONS: Readonly<Record<string, number>> = { InitProducerId: 5 };
/** The API versions that transaction version 2 requires (KIP-890). */
const TRANSACTION_V2_VERSIONS = { Produce: 12, TxnOffsetCommit: 5, EndTxn: 5 };

/**
 * An in-memory broker that responds as Kafka 4.4 does. It does no I/O. Connect to it with
 * `memoryDial()`, or put it on a socket with `serve()`.
 *
 * It serves the APIs that producers and consumers need, including groups, transactions and SASL,
 * and those that manage topics and configs. {@linkcode FakeBroker.supportedApis} lists them, and
 * docs/reference/fake_cluster.md lists the differences from Kafka.
 *
 * Add or override APIs with {@linkcode FakeBroker.on}. Like Kafka, the broker closes the connection
 * if a request is unsupported or malformed. {@linkcode FakeBroker.closeReasons} explains why.
 */
export class FakeBroker {
  /**
   * The cluster's nodes, topics and configs.
   *
   * @experimental
   */
  readonly cluster: ClusterState;
  /**
   * This broker's entry in the cluster's metadata, including its advertised address.
   *
   * @experimental
   */
  readonly node: FakeNode;
  /** The host that the broker listens on. Changing it does not change `node.host`. */
  host: string;
  /** The port that the broker listens on. Changing it does not change `node.port`. */
  port: number;
  /** The minimum `throttleTimeMs` of every response. */
  throttleTimeMs: number;
  /** The overridden version ranges. Clients see a change when they next connect. */
  versions: NonNullable<FakeNodeOptions["versions"]>;
  /** @internal */
  readonly fetchSessions: FetchSessionCache | undefined = new FetchSessionCache();
  readonly #transactionVersion: number | undefined;
  readonly #host: SessionHost;
  readonly #handlers = new Map<number, ApiHandler>();
  readonly #closeReasons: string[] = [];
  readonly #requests: ReceivedRequest[] = [];
  readonly #requestSizes: number[] = [];
  #loggedBytes = 0;

  /**
   * Creates a broker and adds it to its cluster.
   *
   * @throws {OptionsError} If an option is unknown or invalid.
   * @throws {RangeError} If a topic cannot be created.
   */
  constructor(options: FakeBrokerOptions = {}) {
    validateOptions(options, BROKER_CHECKS);
    const { nodeId = 1, host = "localhost", port = 9092, rack = null, configs = {} } = options;
    rejectConflict(BROKER_POD, configs, options.pod);
    this.host = host;
    this.port = port;
    this.throttleTimeMs = options.throttleTimeMs ?? 0;
    this.versions = options.versions ?? {};
    this.#transactionVersion = options.transactionVersion;
    this.cluster = options.cluster ?? new ClusterState(options);
    const store = this.cluster.configs;
    if (!options.cluster) store.load("", options.defaultConfigs);
    store.load(`${nodeId}`, configs);
    if (!options.cluster) populateCluster(this.cluster, { ...options, topics: [] });
    const { pod = configs[BROKER_POD]?.trim() ?? store.broker().getString(BROKER_POD) } = options;
    store.setStatic(`${nodeId}`, BROKER_POD, pod);
    this.node = this.cluster.addNode({ nodeId, host, port, ...options.advertised, rack, pod });
    // Topics come last, because this broker can host their replicas.
    if (!options.cluster) options.topics?.forEach((topic) => this.cluster.createTopic(topic));
    for (const { api, handle } of BROKER_HANDLERS) this.on(api, handle);
    for (const { api, handle } of CLIENT_CONFIG_HANDLERS) this.on(api, handle);
    this.#host = {
      broker: this,
      faults: new FaultQueue(this.cluster.faults),
      sasl: options.sasl,
      maxRequestBytes: options.socketRequestMaxBytes ?? DEFAULT_SOCKET_REQUEST_MAX_BYTES,
      connections: new Map(),
      findHandler: (apiKey) => this.#findHandler(apiKey),
      logRequest: (request, sizeBytes) => this.#logRequest(request, sizeBytes),
      logClose: (reason) => {
        if (this.#closeReasons.push(reason) > MAX_CLOSE_REASONS) this.#closeReasons.shift();
      },
    };
  }

  /**
   * The most recent requests, oldest first, up to 1,000 requests or 16 MiB. `body` is the decoded
   * message, including any credentials, or `null` for an unsupported version of ApiVersions.
   */
  get requests(): readonly FakeRequest[] {
    return this.#requests as readonly FakeRequest[];
  }

  /** Why the broker closed connections, other than for an injected fault. Keeps the last 100. */
  get closeReasons(): readonly string[] {
    return this.#closeReasons;
  }

  /** The supported APIs and their version ranges, sorted by key. */
  get supportedApis(): RequestContext["supportedApis"] {
    return [...this.#handlers.keys()]
      .sort((a, b) => a - b)
      .flatMap((apiKey) => this.#findHandler(apiKey)?.versions ?? []);
  }

  /** @internal */
  get transactionVersion(): number {
    const supportsV2 = Object.entries(TRANSACTION_V2_VERSIONS).every(([name, version]) =>
      this.versions[name] !== null && (this.versions[name]?.max ?? version) >= version
    );
    return this.#transactionVersion ?? (supportsV2 ? 2 : 0);
  }

  /** The number of open connections. Use it to check that a client does not leak any. */
  get openConnections(): number {
    return this.#host.connections.size;
  }

  /**
   * Sets the handler for an API and advertises that API in ApiVersions.
   *
   * @param api The server side of an API, such as `MetadataServer`.
   * @param handle Synchronously returns the response, or `null` to send none. It can call
   * `context.next(request)` to get the response of the handler that it replaces.
   * @example
   * ```ts
   * import assert from "node:assert/strict";
   * import { UpdateFeaturesServer } from "kafka-wire/messages/update-features";
   * import { FakeBroker } from "kafka-wire/testing";
   *
   * const broker = new FakeBroker();
   * broker.on(UpdateFeaturesServer, () => ({ throttleTimeMs: 0, errorCode: 0, errorMessage: null }));
   * assert.ok(broker.supportedApis.some(({ apiKey }) => apiKey === UpdateFeaturesServer.key));
   * ```
   */
  on<Req, Res>(
    api: ServerApi<Req, Res>,
    handle: (request: Req, context: RequestContext<Req, Res>) => Res | null,
  ): this {
    const previous = this.#handlers.get(api.key);
    this.#handlers.set(api.key, { api, handle, previous } as ApiHandler);
    return this;
  }

  /**
   * Makes upcoming connections or responses fail. If several faults match, the oldest one applies.
   *
   * @returns A function that removes the fault.
   * @throws {OptionsError} If the fault is invalid.
   */
  injectFault(fault: Fault): () => void {
    return this.#host.faults.add(fault);
  }

  /**
   * Forgets all fetch sessions (KIP-227). A Fetch that is waiting still completes, and the next
   * incremental one fails with `FETCH_SESSION_ID_NOT_FOUND`.
   */
  evictFetchSessions(): void {
    this.fetchSessions?.clear();
  }

  /** Accepts a connection from a client with this IP address, and returns its session. */
  accept(clientHost = "127.0.0.1"): FakeSession {
    return new BrokerSession(this.#host, clientHost);
  }

  /**
   * Disconnects all clients. `close` imitates a shutdown, `reset` a crash, and `silence` a power
   * failure, in which the connections stay open but no more data arrives.
   */
  disconnect(how: "close" | "reset" | "silence" = "close"): void {
    for (const perform of [...this.#host.connections.values()]) perform({ type: how, afterMs: 0 });
  }

  /**
   * Returns the BrokerRegistration request that this broker would send to a controller. The
   * incarnation ID and the log directory ID are derived from the node ID.
   */
  createRegistrationRequest(): BrokerRegistrationRequest {
    const { nodeId, host, port, rack, pod } = this.node;
    return {
      brokerId: nodeId,
      clusterId: this.cluster.clusterId,
      incarnationId: createUuid("fake-run", nodeId),
      listeners: [{ name: "PLAINTEXT", host, port, securityProtocol: SECURITY_PROTOCOL_PLAINTEXT }],
      features: FEATURES.map(({ name, min, max }) => ({
        name,
        minSupportedVersion: min,
        maxSupportedVersion: max,
      })),
      rack,
      isMigratingZkBroker: false,
      logDirs: [createUuid("fake-dir", nodeId)],
      previousBrokerEpoch: -1n,
      pod,
    };
  }

  #findHandler(apiKey: number): ReturnType<SessionHost["findHandler"]> {
    const handler = this.#handlers.get(apiKey);
    if (!handler) return undefined;
    const { name, minVersion, maxVersion } = handler.api;
    const range = this.versions[name];
    if (range === null) return undefined;
    // By default, exclude the old versions that Kafka 4.0 removed (KIP-896).
    const {
      min = findApi(apiKey)?.keptFrom ?? minVersion,
      max = LATEST_STABLE_VERSIONS[name] ?? maxVersion,
    } = range ?? {};
    const versions = {
      apiKey,
      minVersion: Math.max(min, minVersion),
      maxVersion: Math.min(max, maxVersion),
    };
    return { handler, versions };
  }

  #logRequest(request: ReceivedRequest, sizeBytes: number): void {
    this.#requests.push(request);
    this.#requestSizes.push(sizeBytes);
    this.#loggedBytes += sizeBytes;
    while (this.#requests.length > MAX_LOGGED_REQUESTS || this.#loggedBytes > MAX_LOGGED_BYTES) {
      this.#requests.shift();
      this.#loggedBytes -= this.#requestSizes.shift()!;
    }
  }
}

/** Adds the initial nodes and topics to a new cluster. */
export function populateCluster(cluster: ClusterState, options: FakeBrokerOptions): void {
  const { nodes = [], topics = [] } = options;
  cluster.maxLogBytes = options.maxLogBytes ?? cluster.maxLogBytes;
  for (const node of nodes) cluster.addNode(node);
  for (const topic of topics) cluster.createTopic(topic);
}
