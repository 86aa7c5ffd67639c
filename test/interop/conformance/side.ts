import { setTimeout as sleep } from "node:timers/promises";
import { ErrorCode } from "../../../codec/protocol/catalog/constants.ts";
import { CoordinatorType } from "../../../codec/protocol/enums.ts";
import { FindCoordinator } from "../../../codec/protocol/messages/find-coordinator.ts";
import { SaslAuthenticate } from "../../../codec/protocol/messages/sasl-authenticate.ts";
import { SaslHandshake } from "../../../codec/protocol/messages/sasl-handshake.ts";
import type { Api } from "../../../codec/protocol/wire/mod.ts";
import { FakeBroker, type FakeCluster } from "../../../codec/testing/mod.ts";
import { ConnectionClosedError, RawClient } from "../raw_client.ts";

export type ErrorName = keyof typeof ErrorCode;

/** Scenarios, keyed by test name. Each runs once against Kafka and once against the fake. */
export type Scenarios = Readonly<Record<string, (side: Side) => Promise<void>>>;

/** Where Kafka or the fake listens. */
export interface Target {
  readonly isFake: boolean;
  /** The ports of brokers 1, 2 and so on. */
  readonly ports: readonly number[];
  /** Only a single broker has a SASL listener. */
  readonly saslPort?: number;
  /** Performs a controlled shutdown. The scenario must start the broker again. */
  stop(nodeId: number): Promise<void>;
  start(nodeId: number): Promise<void>;
  /** Sets the `producer_byte_rate` and the `consumer_byte_rate` of a client ID. */
  setQuota(clientId: string, bytesPerSecond: number): Promise<void>;
  /** Only the fake has this. Kafka compacts topics and applies retention in the background. */
  readonly cleaner?: Pick<FakeCluster, "applyRetention" | "compact">;
}

/** A recorded request and its response. */
export interface Exchange {
  readonly api: string;
  readonly version: number;
  readonly request: unknown;
  response?: unknown;
  expectedErrors: readonly ErrorName[];
}

const { supportedApis } = new FakeBroker();

const ERROR_NAMES = new Map<unknown, ErrorName>(
  Object.entries(ErrorCode).map(([name, code]) => [code, name as ErrorName]),
);

/** Kafka returns these while it loads a coordinator or writes transaction markers. */
const TRANSIENT_ERRORS: readonly ErrorName[] = [
  "CONCURRENT_TRANSACTIONS",
  "COORDINATOR_LOAD_IN_PROGRESS",
  "COORDINATOR_NOT_AVAILABLE",
  "NOT_COORDINATOR",
];
const RETRY_BACKOFF_MS = 20;
const RETRY_TIMEOUT_MS = 60_000;

/** Sends the requests of one scenario to Kafka or to the fake, and records the responses. */
export class Side {
  readonly target: Target;
  /** The start of every topic name, group ID and transactional ID of the scenario. */
  readonly prefix: string;
  /** In the order in which the requests were sent. */
  exchanges: Exchange[] = [];
  #clients: RawClient[] = [];
  /** The broker that receives the requests. */
  readonly nodeId: number;
  #user: string | undefined;

  constructor(target: Target, prefix: string, nodeId = 1) {
    this.target = target;
    this.prefix = prefix;
    this.nodeId = nodeId;
  }

  /** Returns a side that sends to another broker, and records into the same list. */
  broker(nodeId: number): Side {
    const side = new Side(this.target, this.prefix, nodeId);
    side.exchanges = this.exchanges;
    side.#clients = this.#clients;
    side.#user = this.#user;
    return side;
  }

  /** Returns a side that logs in as `admin` or `alice`. On the fake, they have their own cluster. */
  user(name: string): Side {
    const side = this.broker(this.nodeId);
    side.#user = name;
    return side;
  }

  /** Returns a side that sends to the coordinator of a key, which can differ on Kafka and the fake. */
  async coordinator(key: string, keyType: number = CoordinatorType.GROUP): Promise<Side> {
    const { coordinators } = await this.probe(FindCoordinator, { keyType, coordinatorKeys: [key] });
    return this.broker(coordinators[0]!.nodeId);
  }

  /** Returns a name that no other scenario uses. */
  name(suffix: string): string {
    return this.prefix + suffix;
  }

  /**
   * Sends a request and records its response, which must have no error unless it is passed to
   * `fails()`. As in the Java client, a closed connection counts as NETWORK_EXCEPTION.
   *
   * @param client Defaults to a new connection, so that a waiting request blocks no other.
   */
  async call<Req, Res>(
    api: Api<Req, Res>,
    request: NoInfer<Req>,
    version = api.maxVersion,
    client?: RawClient,
  ): Promise<Res> {
    const exchange: Exchange = { api: api.name, version, request, expectedErrors: [] };
    this.exchanges.push(exchange);
    const pending = client?.call(api, request, version) ?? this.probe(api, request, version);
    const response = await pending.catch((error) => {
      if (!(error instanceof ConnectionClosedError)) throw error;
      return { errorCode: ErrorCode.NETWORK_EXCEPTION } as Res;
    });
    exchange.response = response;
    return response;
  }

  /** Declares the errors that Kafka's response to a `call()` must contain, and no others. */
  async fails<Res>(errors: ErrorName | readonly ErrorName[], pending: Promise<Res>): Promise<Res> {
    const response = await pending;
    const exchange = this.exchanges.find((exchange) => exchange.response === response)!;
    exchange.expectedErrors = [errors].flat().sort();
    return response;
  }

  /** Sends a request without recording it, and retries after transient errors. */
  async probe<Req, Res>(
    api: Api<Req, Res>,
    request: NoInfer<Req>,
    version = api.maxVersion,
  ): Promise<Res> {
    const client = await this.connect();
    const deadlineMs = performance.now() + RETRY_TIMEOUT_MS;
    try {
      for (;;) {
        const response = await client.call(api, request, version);
        const isTransient = findErrors(response).some((name) => TRANSIENT_ERRORS.includes(name));
        if (!isTransient || performance.now() > deadlineMs) return response;
        await sleep(RETRY_BACKOFF_MS);
      }
    } finally {
      client.close();
    }
  }

  /** Opens a connection that lasts until the end of the scenario. */
  async connect(port = this.target.ports[this.nodeId - 1]!): Promise<RawClient> {
    const client = await RawClient.connect(this.#user ? this.target.saslPort! : port);
    this.#clients.push(client);
    if (!this.#user) return client;
    const authBytes = new TextEncoder().encode(`\0${this.#user}\0${this.#user}-secret`);
    await client.call(SaslHandshake, { mechanism: "PLAIN" }, SaslHandshake.maxVersion);
    await client.call(SaslAuthenticate, { authBytes }, SaslAuthenticate.maxVersion);
    return client;
  }

  close(): void {
    for (const client of this.#clients) client.close();
  }
}

/** Returns the sorted names of the distinct error codes anywhere in a response. */
export function findErrors(value: unknown): ErrorName[] {
  if (typeof value !== "object" || value === null || value instanceof Uint8Array) return [];
  const names = Object.entries(value).flatMap(([key, child]) =>
    /errorCode$/i.test(key) && child !== ErrorCode.NONE
      ? ERROR_NAMES.get(child)!
      : findErrors(child)
  );
  return [...new Set(names)].sort();
}

/** Returns every version of an API that the fake accepts. */
export function listVersions({ key }: { readonly key: number }): number[] {
  const { minVersion, maxVersion } = supportedApis.find(({ apiKey }) => apiKey === key)!;
  return Array.from({ length: maxVersion - minVersion + 1 }, (_, i) => minVersion + i);
}
