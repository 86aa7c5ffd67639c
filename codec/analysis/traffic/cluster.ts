// What the responses in a capture reveal about the cluster: its brokers, leaders and replicas.

import { formatEndpoint, reformatIPv6 } from "../../capture/format.ts";
import type { TcpEndpoint } from "../../capture/packet.ts";
import { ApiKey, ErrorCode } from "../../protocol/catalog/constants.ts";
import type { FindCoordinatorResponse } from "../../protocol/messages/find-coordinator.ts";
import type {
  MetadataResponse,
  MetadataResponsePartition,
} from "../../protocol/messages/metadata.ts";
import { ZERO_UUID } from "../../protocol/wire/uuid.ts";
import { getTopic, type Struct } from "../event_fields.ts";
import type { MemoryBudget } from "../summary/counting.ts";
import { formatName, quoteName } from "../text/strings.ts";
import type { Response } from "./connections.ts";
import { Evidence, type Moment, type Server, Table } from "./evidence.ts";

const MAX_BROKERS = 1_000;
/** Also the limit on topics, because each topic of a large cluster may have only one partition. */
const MAX_PARTITIONS = 250_000;
const MAX_REPLICAS = 10;
const MAX_HISTORY = 10_000;
const IPV4_ADDRESS = /^(?:(?:25[0-5]|2[0-4]\d|1\d\d|[1-9]?\d)(?:\.(?!$)|$)){4}$/;

type Address = Pick<Server, "name"> & Partial<Pick<Server, "endpoint">>;
type Node = Pick<MetadataResponse["brokers"][number], "nodeId" | "host" | "port">;

/** A broker's address as Metadata or FindCoordinator reports it. */
export interface Listener {
  readonly nodeId: number;
  /** The escaped host and the port. */
  readonly name: string;
  readonly port: number;
  /** The IP addresses of the host. Empty for a name that needs a DNS lookup. */
  readonly addresses: readonly string[];
  /** The first response that advertised this address. */
  readonly advertised: Required<Moment>;
  /** Whether a response directed a client to this broker, as a leader or coordinator. */
  isNeeded?: boolean;
}

export interface Partition {
  /** The escaped topic name, and the name with the index, such as `orders-0`. */
  readonly topic: string;
  readonly name: string;
  /** The node ID of the leader, or -1. */
  leader: number;
  epoch: number;
  /** When a Metadata response last showed that the leader has changed. */
  electedAt?: number;
  replicas: readonly number[];
  /** The in-sync replicas. */
  isr: readonly number[];
  /** The offline replicas, and those among them whose whole broker is offline. */
  offlineReplicas: readonly number[];
  offlineBrokers: readonly number[];
  /** The time of the latest Metadata response that listed the partition. */
  listedAt: number;
  /** The Metadata responses since the partition last had a leader and all its replicas in sync. */
  degraded?: Evidence | undefined;
  /** The Metadata responses in which a replica had dropped out of its ISR, by node ID. */
  shrinks?: Map<number, Evidence>;
}

/** A Metadata response that no longer listed a broker, which means that it was fenced. */
interface Removal extends Moment {
  readonly nodeId: number;
  /** The time of the last response that listed the broker. */
  readonly lastListed: number;
}

/** A change of a partition's leader from node `from` to node `to`. -1 means no leader. */
export interface LeaderChange extends Moment {
  readonly partition: string;
  readonly from: number;
  readonly to: number;
}

export class ObservedCluster {
  readonly listeners: Table<string, Listener>;
  readonly leaderChanges: LeaderChange[] = [];
  readonly removals: Removal[] = [];
  readonly #budget: MemoryBudget;
  readonly #topics: Table<string, Map<number, Partition>>;
  /** The brokers in the latest Metadata response, by cluster ID. */
  readonly #members: Table<string, { nodeIds: readonly number[]; time: number }>;
  readonly #topicIds: Table<string, { id: string }>;
  /** The node IDs that servers revealed by acting as a leader or the only broker. */
  readonly #nodeIds: Table<string, { nodeId: number }>;
  readonly #byPort = new Map<number, Listener[]>();
  #partitionCount = 0;

  constructor(budget: MemoryBudget) {
    this.#budget = budget;
    this.listeners = new Table(budget, MAX_BROKERS);
    this.#topics = new Table(budget, MAX_PARTITIONS);
    this.#topicIds = new Table(budget, MAX_PARTITIONS);
    this.#members = new Table(budget, 100);
    this.#nodeIds = new Table(budget, 2 * MAX_BROKERS);
  }

  /** Returns the partitions of a topic, given its escaped name. */
  getPartitions(topic: string): ReadonlyMap<number, Partition> | undefined {
    return this.#topics.get(topic);
  }

  /** Returns every known partition. */
  listPartitions(): Partition[] {
    return [...this.#topics.values()].flatMap((partitions) => [...partitions.values()]);
  }

  /** Whether the responses come from several clusters, whose topics may have the same names. */
  get isAmbiguous(): boolean {
    return [...this.#members.keys()].filter((id) => id !== formatName("")).length > 1;
  }

  /** Returns the node IDs in the latest Metadata response. */
  listOnline(): number[] {
    return [...this.#members.values()].flatMap(({ nodeIds }) => nodeIds);
  }

  /** Returns the listeners that advertise `port`. */
  findByPort(port: number): readonly Listener[] {
    return this.#byPort.get(port) ?? [];
  }

  /** Returns the listeners that advertise `endpoint`, as far as is known without DNS. */
  findListeners(endpoint: TcpEndpoint): Listener[] {
    return this.findByPort(endpoint.port).filter((listener) => isAt(listener, endpoint));
  }

  /** Returns the node ID of the broker at an address, if the capture reveals it. */
  findNodeId({ name, endpoint }: Address): number | undefined {
    const learned = this.#nodeIds.get(name)?.nodeId;
    if (endpoint === undefined) return learned;
    const exact = this.findListeners(endpoint);
    if (exact.length === 1) return exact[0]!.nodeId;
    const [only, other] = this.findByPort(endpoint.port);
    return learned ?? (only?.addresses.length === 0 && !other ? only.nodeId : undefined);
  }

  /** Returns text such as `broker 2`, or `broker 10.0.0.2:9092` if the node ID is not known. */
  name(server: Address): string {
    return `broker ${this.findNodeId(server) ?? server.name}`;
  }

  /** Returns text such as `broker 2 at 10.0.0.2:9092`. */
  describe(server: Address): string {
    const nodeId = this.findNodeId(server);
    return `broker ${nodeId === undefined ? "" : `${nodeId} at `}${server.name}`;
  }

  /** Adds a response, and returns the topics that it shows to have been deleted. */
  addResponse(response: Response): string[] {
    const { connection: { server }, event, body, errors } = response;
    if (body === undefined) return [];
    if (event.apiKey === ApiKey.Metadata) return this.#addMetadata(server, response);
    for (const coordinator of listCoordinators(response)) {
      this.#addListener(coordinator, response).isNeeded = true;
    }
    const nodeId = errors.length > 0 || this.#nodeIds.has(server.name)
      ? undefined
      : this.#findResponder(response);
    if (nodeId !== undefined) this.#nodeIds.getOrAdd(server.name, () => ({ nodeId }));
    return [];
  }

  #addMetadata(server: Server, response: Response): string[] {
    const { id, time, body } = response;
    const { brokers = [], topics = [], clusterId } = body as unknown as MetadataResponse;
    if (brokers.length === 0) return [];
    const listeners = brokers.slice(0, MAX_BROKERS).map((node) =>
      this.#addListener(node, response)
    );
    const leaders = new Set(topics.flatMap((t) => t.partitions.map(({ leaderId }) => leaderId)));
    for (const listener of listeners) listener.isNeeded ||= leaders.has(listener.nodeId);
    const nodeIds = listeners.map(({ nodeId }) => nodeId);
    const members = this.#members.getOrAdd(
      formatName(clusterId ?? ""),
      () => ({ nodeIds: [], time }),
    );
    for (const nodeId of members.nodeIds) {
      if (nodeIds.includes(nodeId)) continue;
      this.#remember(this.removals, { id, time, nodeId, lastListed: members.time });
    }
    members.time = time;
    members.nodeIds = nodeIds;
    if (brokers.length === 1) {
      this.#nodeIds.getOrAdd(server.name, () => ({ nodeId: brokers[0]!.nodeId }));
    }

    const deleted = topics.flatMap((topic) => this.#addTopic(topic, { id, time }, nodeIds) ?? []);
    if (this.#partitionCount > MAX_PARTITIONS) this.#budget.noteOmission();
    return deleted;
  }

  /** Returns the topic's name if it does not exist, or has another ID than before. */
  #addTopic(
    entry: MetadataResponse["topics"][number],
    moment: Moment,
    online: number[],
  ): string | undefined {
    const { name, topicId, errorCode, partitions } = entry;
    if (!name) return undefined;
    const topic = quoteName(name);
    const known = topicId === ZERO_UUID
      ? undefined
      : this.#topicIds.getOrAdd(topic, () => ({ id: topicId }));
    const isDeleted = errorCode === ErrorCode.UNKNOWN_TOPIC_OR_PARTITION ||
      known !== undefined && known.id !== topicId && this.#topics.has(topic);
    if (known) known.id = topicId;
    if (isDeleted) {
      this.#partitionCount -= this.#topics.get(topic)?.size ?? 0;
      this.#topics.delete(topic);
    }
    for (const partition of partitions) this.#addPartition(name, partition, moment, online);
    return isDeleted ? name : undefined;
  }

  #addPartition(
    topicName: string,
    entry: MetadataResponsePartition,
    moment: Moment,
    online: number[],
  ): void {
    const topic = quoteName(topicName);
    const { partitionIndex: index, leaderId: leader, leaderEpoch: epoch } = entry;
    const replicas = entry.replicaNodes.slice(0, MAX_REPLICAS);
    const isr = entry.isrNodes.slice(0, MAX_REPLICAS);
    const known = this.#topics.getOrAdd(topic, () => new Map());
    const offlineReplicas = entry.offlineReplicas.slice(0, MAX_REPLICAS);
    const offlineBrokers = replicas.filter((nodeId) => !online.includes(nodeId));
    const state = {
      leader,
      epoch,
      replicas,
      isr,
      offlineReplicas,
      offlineBrokers,
      listedAt: moment.time,
    };
    if (!known.has(index) && this.#partitionCount++ < MAX_PARTITIONS) {
      known.set(index, { topic, name: `${formatName(topicName)}-${index}`, ...state });
    }
    const partition = known.get(index);
    // Ignore an older leader epoch, which comes from a broker with stale metadata.
    if (partition === undefined || (epoch >= 0 && epoch < partition.epoch)) return;
    if (partition.leader !== leader) {
      const change = { ...moment, partition: partition.name, from: partition.leader, to: leader };
      this.#remember(this.leaderChanges, change);
      partition.electedAt = moment.time;
    }
    for (const nodeId of partition.isr) {
      if (isr.includes(nodeId) || !replicas.includes(nodeId)) continue;
      this.#budget.getOrAdd(partition.shrinks ??= new Map(), nodeId, () => new Evidence())
        ?.add(moment);
    }
    const isDegraded = leader < 0 || isr.length < replicas.length;
    partition.degraded = isDegraded
      ? (partition.degraded ?? new Evidence()).add(moment)
      : undefined;
    Object.assign(partition, state);
  }

  /** Returns the only broker that could have sent this successful response. */
  #findResponder({ event, body }: Response): number | undefined {
    // A consumer sends its first Fetch to the leader, even if it then reads from a follower (KIP-392).
    if (event.apiKey !== ApiKey.Produce && event.apiKey !== ApiKey.Fetch) return undefined;
    const [topic = {}] = (body!["responses"] ?? []) as Struct[];
    const [entry = {}] = (topic["partitions"] ?? topic["partitionResponses"] ?? []) as Struct[];
    const leader = this.#topics.get(quoteName(getTopic(event, topic, "topics") ?? ""))
      ?.get(Number(entry["partitionIndex"] ?? entry["index"]))?.leader;
    return leader === -1 ? undefined : leader;
  }

  #addListener(node: Node, { id, time, connection }: Response): Listener {
    const { nodeId, host, port } = node;
    return this.listeners.getOrAdd(getListenerKey(node), () => {
      const addresses = resolveHost(host);
      const name = addresses.length === 1
        ? formatEndpoint({ address: addresses[0]!, port })
        : `${formatName(host)}:${port}`;
      const listener = { nodeId, name, port, addresses, advertised: { id, time, connection } };
      if (this.listeners.size < MAX_BROKERS) {
        this.#byPort.set(port, [...this.findByPort(port), listener]);
      }
      return listener;
    });
  }

  #remember<Entry>(history: Entry[], entry: Entry): void {
    if (history.length < MAX_HISTORY) history.push(entry);
    else this.#budget.noteOmission();
  }
}

/** Returns whether a client that dials `listener` connects to `endpoint`, without asking DNS. */
export function isAt({ addresses, port }: Listener, endpoint: TcpEndpoint): boolean {
  if (port !== endpoint.port) return false;
  // Operating systems treat the wildcard address as the local host.
  const local = endpoint.address === "::1" ? "::" : endpoint.address === "127.0.0.1" && "0.0.0.0";
  return addresses.some((address) => address === endpoint.address || address === local);
}

function getListenerKey({ nodeId, host, port }: Node): string {
  return `${nodeId} ${formatName(host)} ${port}`;
}

function listCoordinators({ event, body }: Response): Node[] {
  if (event.apiKey !== ApiKey.FindCoordinator || body === undefined) return [];
  const response = body as unknown as FindCoordinatorResponse;
  return (response.coordinators.length > 0 ? response.coordinators : [response])
    .filter(({ errorCode, host }) => errorCode === ErrorCode.NONE && host);
}

/** Returns the IP addresses of a host in the form that events use, if that needs no DNS. */
function resolveHost(host: string): string[] {
  if (IPV4_ADDRESS.test(host)) return [host];
  if (host.toLowerCase() === "localhost") return ["127.0.0.1", "::1"];
  const address = reformatIPv6(host.replace(/^\[|\]$/g, ""));
  return address ? [address] : [];
}
