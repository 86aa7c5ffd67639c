// What the model and the rules keep of the traffic: servers, connections and requests, and the
// bounded collections that cite them. Each of these refers to the others.

import type { TcpConnectionEvent, TlsInfo } from "../../capture/event.ts";
import { formatCount } from "../../capture/format.ts";
import type { TcpEndpoint } from "../../capture/packet.ts";
import { ApiKey } from "../../protocol/catalog/constants.ts";
import type { MemoryBudget } from "../summary/counting.ts";

const MAX_EVENTS = 20;
const MAX_NAMES = 5;
const MAX_HOSTS = 20;

/** The versions of one API that a broker supports. */
export type VersionRange = readonly [min: number, max: number];

/** An address that clients connected to, or tried to. It may differ from the advertised address. */
export interface Server {
  /** The address and port as text. */
  readonly name: string;
  readonly endpoint: TcpEndpoint | undefined;
  /** For each client address, whether it sent more than the requests for bootstrapping. */
  readonly hosts: Map<string, boolean>;
  /** Whether the server had a readable Kafka message, and whether it has used TLS. */
  hasKafka?: boolean;
  hasTls?: boolean;
  /** Whether a connection that has ended could not be decrypted. */
  wasEncrypted?: boolean;
  /** Whether the server has served a client that did not log in. */
  servesWithoutSasl?: boolean;
  /** The versions in its latest ApiVersions response, by API key. */
  versions?: ReadonlyMap<number, VersionRange>;
  /** The latest response. For connections that are not decrypted, the TLS handshake counts. */
  lastResponse?: Moment;
  /** The seconds from its first response to the latest. */
  respondedFor: number;
  /** Whether clients got past the handshake, although none of its responses was captured. */
  isOneWay?: boolean;
  /** The time since its latest response, and the longest earlier silences of at least a second. */
  silence: Silence;
  readonly silences: Silence[];
  /** All failed attempts to connect to it. */
  readonly failures: FailedAttempts;
}

/** A period in which a server sent no response on any connection. */
export interface Silence {
  /**
   * The last response before the silence. Absent for the time before the server's first response.
   */
  readonly after?: Moment;
  /** The response that ended the silence, and when that response's connection was opened. */
  until?: Moment;
  reconnectedAt?: number;
  /** The attempts to connect that failed, and the connections that the server closed. */
  failures?: FailedAttempts;
  closures?: Evidence;
  /** Whether a closed connection had a long overdue response, as when a frozen broker is killed. */
  wasOverdue?: boolean;
}

/** A connection that has Kafka traffic, or may have because it is encrypted or still empty. */
export interface Connection {
  readonly id: number;
  readonly server: Server;
  /** The client's IP address, or `""` if the input has no addresses. */
  readonly host: string;
  /** Whether the connection was opened before the capture started. */
  readonly isMidstream: boolean;
  readonly openedAt: number;
  /** The clock of its timestamps, if captures from several hosts are merged. */
  clock?: number | undefined;
  /**
   * The latest client ID. `client` is that ID quoted for display, or else the client's address.
   */
  clientId: string;
  client: string;
  /** Identifies the client by its host and ID. It is kept because most messages look it up. */
  clientKey: string;
  /** The client's library and its version (KIP-511), escaped. */
  software?: { readonly name: string; readonly version: string };
  /** The escaped SASL mechanism, once the client has sent SaslHandshake. */
  mechanism?: string;
  /** When its SASL session ends, unless the client logs in again before that (KIP-368). */
  sessionExpiresAt?: number;
  /** What the handshake showed, if it uses TLS. */
  tls?: TlsInfo;
  /** Its latest Produce request with `acks=0`, to which no response reports errors or quotas. */
  unacknowledged?: Moment;
  /** When the broker could start on its next request, as far as responses and quotas show. */
  readyAt: number;
  /** Whether its latest response could be read, and so has shown any throttling. */
  isReadyAtKnown?: boolean;
  /** Whether it is a broker's connection for replication. */
  isFollower?: boolean;
  /** Whether its consumer names its rack, so that it may be sent to a follower (KIP-392). */
  hasRack?: boolean;
  /** The timeouts with which its client joined a group. */
  timeouts?: Readonly<Record<"sessionTimeoutMs" | "rebalanceTimeoutMs", number | undefined>>;
  /** The side that has closed it. */
  closedBy?: "client" | "server" | undefined;
  /** The time of the latest request or response. */
  lastActive: number;
  requests: number;
  responses: number;
  /** The number of its responses whose fields could not be read or trusted. */
  unreadable: number;
  /** The requests that wait for a response, oldest first. A broker responds in this order. */
  readonly pending: Request[];
}

const BROKER_APIS: readonly (number | undefined)[] = [
  ApiKey.LeaderAndIsr,
  ApiKey.StopReplica,
  ApiKey.UpdateMetadata,
  ApiKey.ControlledShutdown,
  ApiKey.AlterPartition,
  ApiKey.BrokerRegistration,
  ApiKey.BrokerHeartbeat,
  ApiKey.WriteTxnMarkers,
];

/** Returns whether a broker sent a request. Only brokers send AddPartitionsToTxn v4+ (KIP-890). */
export function isFromBroker({ connection, apiKey, version }: Request): boolean {
  return connection.isFollower || BROKER_APIS.includes(apiKey) ||
    apiKey === ApiKey.AddPartitionsToTxn && version >= 4;
}

/** What is kept of a request until its response arrives. */
export interface Request extends Required<Moment> {
  /** The quoted group ID, if it has one. */
  readonly group: string | undefined;
  readonly apiKey: number | undefined;
  readonly apiName: string;
  readonly version: number;
  /** Whether Kafka 4 removed this version. */
  readonly isRemoved: boolean;
  /** Whether it has a defect outside its batches, for which a broker closes the connection. */
  readonly isMalformed: boolean;
  readonly bytes: number;
  /**
   * How many entries the pending request counts as in the memory limit, with the trackers' data.
   */
  readonly entries: number;
  /** The seconds for which the connection had been idle before the request. */
  readonly idle: number;
  /** Whether the request must go to this particular broker. Metadata, for example, need not. */
  readonly isWork: boolean;
  /** The seconds for which the request allows the broker to wait, if it has such a field. */
  readonly timeout: number | undefined;
  /** For Produce, the `acks` and what was sent to each partition. */
  readonly acks: number | undefined;
  readonly batches: readonly ProducedBatch[];
}

/** The records that one Produce request has for one partition. */
export interface ProducedBatch {
  /** The topic name or ID, which is not escaped. */
  readonly topic: string;
  readonly partition: number;
  readonly producerId: bigint | undefined;
  readonly records: number;
  /** The latest timestamp in milliseconds since the epoch, or -1. */
  readonly timestamp: number;
  readonly bytes: number;
}

/** An event, with its time in seconds from the first packet. */
export interface Moment {
  readonly id: number;
  readonly time: number;
  readonly connection?: Connection;
}

/** Counts the occurrences of something, and keeps their time range, first events and origins. */
export class Evidence {
  count = 0;
  start: number = Infinity;
  end: number = -Infinity;
  /** The first connections with an occurrence, and the clients of all occurrences. */
  readonly connections: Set<Connection> = new Set();
  readonly clients: Names = new Names();
  readonly #events: number[] = [];

  constructor(occurrences: Iterable<Moment> = []) {
    for (const moment of occurrences) this.add(moment);
  }

  /** The seconds from the first occurrence to the last. */
  get duration(): number {
    return this.end - this.start;
  }

  /** The addresses of the brokers on its connections. */
  get servers(): Names {
    return new Names([...this.connections].map(({ server }) => server.name));
  }

  /** The addresses of the clients on its connections. */
  get hosts(): Names {
    return new Names([...this.connections].flatMap(({ host }) => host || []));
  }

  /** Counts an occurrence. */
  add({ id, time, connection }: Moment): this {
    if (connection) this.clients.add(connection.client);
    if (connection && this.connections.size < MAX_EVENTS) this.connections.add(connection);
    this.count++;
    this.start = Math.min(this.start, time);
    this.end = Math.max(this.end, time);
    return this.cite(id);
  }

  /** Lists an event without counting it as an occurrence. */
  cite(id: number): this {
    if (this.#events.length < MAX_EVENTS && !this.#events.includes(id)) this.#events.push(id);
    return this;
  }

  /** Adds the occurrences of `other`. */
  merge(other: Evidence | undefined): this {
    if (other === undefined) return this;
    this.count += other.count;
    this.start = Math.min(this.start, other.start);
    this.end = Math.max(this.end, other.end);
    this.clients.merge(other.clients);
    for (const connection of other.connections) {
      if (this.connections.size < MAX_EVENTS) this.connections.add(connection);
    }
    for (const id of other.#events) this.cite(id);
    return this;
  }

  /** Returns the fields of a finding. Times are rounded to milliseconds. */
  read(): { start: number; end: number; events: number[] } {
    const round = (time: number) => Number.isFinite(time) ? Math.round(time * 1_000) / 1_000 : 0;
    const events = this.#events.toSorted((a, b) => a - b);
    return { start: round(this.start), end: round(this.end), events };
  }
}

/** Returns the sum of the evidence of several entries. */
export function mergeEvidence(entries: readonly { readonly evidence: Evidence }[]): Evidence {
  return entries.reduce((all, { evidence }) => all.merge(evidence), new Evidence());
}

/** Returns the middle value. The list must not be empty. */
export function findMedian(values: readonly number[]): number {
  return values.toSorted((a, b) => a - b)[values.length >> 1]!;
}

/** The first few distinct names of something, for use in a sentence. */
export class Names {
  readonly #names: string[] = [];
  #hasMore = false;

  constructor(names: Iterable<string> = []) {
    for (const name of names) this.add(name);
  }

  get isEmpty(): boolean {
    return this.#names.length === 0;
  }

  /** Adds a name that is already escaped. */
  add(name: string): void {
    if (this.#names.includes(name)) return;
    if (this.#names.length < MAX_NAMES) this.#names.push(name);
    else this.#hasMore = true;
  }

  merge(other: Names): void {
    for (const name of other.#names) this.add(name);
    this.#hasMore ||= other.#hasMore;
  }

  /** Returns the names after a noun, such as `broker 1` or `brokers 1 and 2`. */
  after(noun: string): string {
    return `${noun}${this.#names.length > 1 ? "s" : ""} ${this}`;
  }

  /** Returns text such as `a, b and c`. */
  toString(): string {
    const names = this.#hasMore ? [...this.#names, "others"] : this.#names;
    return names.length < 2 ? names.join() : `${names.slice(0, -1).join(", ")} and ${names.at(-1)}`;
  }
}

/** A map with a maximum size. Its keys must be short, which `formatName` ensures for strings. */
export class Table<Key, Value> extends Map<Key, Value> {
  readonly #budget: MemoryBudget;
  readonly #maxSize: number;

  /** Creates a table that notes in `budget` when it has to omit an entry. */
  constructor(budget: MemoryBudget, maxSize = 1_000) {
    super();
    this.#budget = budget;
    this.#maxSize = maxSize;
  }

  /** Returns the value of `key`, adding it if necessary. A full table does not keep a new value. */
  getOrAdd(key: Key, create: () => Value): Value {
    let value = this.get(key);
    if (value !== undefined) return value;
    value = create();
    if (this.size < this.#maxSize) this.set(key, value);
    else this.#budget.noteOmission();
    return value;
  }
}

/** The failed attempts to reach one address, during one of its silences or while it was serving. */
export class FailedAttempts {
  readonly evidence: Evidence = new Evidence();
  /** The addresses that the first attempts came from. */
  readonly hosts: Set<string> = new Set();
  refused = 0;
  /** The least time for which the unanswered attempts have lasted, in all. */
  seconds = 0;
  /** False for a single SYN, which may be all that was captured of a good connection. */
  isCertain = false;

  add({ state, client, triedMs }: TcpConnectionEvent, moment: Moment): void {
    this.isCertain ||= state === "refused" || triedMs !== undefined || this.evidence.count > 0;
    this.seconds += (triedMs ?? 0) / 1_000;
    this.evidence.add(moment);
    if (state === "refused") this.refused++;
    if (client && this.hosts.size < MAX_HOSTS) this.hosts.add(client.address);
  }

  /** Returns text such as `5 connection attempts from 10.0.0.1 were refused`. */
  toString(): string {
    const { count } = this.evidence;
    const outcome = this.refused === count
      ? "refused"
      : this.refused > 0
      ? "refused or not answered"
      : "not answered";
    return `${formatCount(count, "connection attempt")} from ${new Names(this.hosts)} ` +
      `${count === 1 ? "was" : "were"} ${outcome}`;
  }
}
