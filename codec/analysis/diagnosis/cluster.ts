// What the responses in a capture reveal about the cluster: its brokers, leaders and replicas.

import { formatEndpoint } from "../../capture/format.ts";
import type { TcpEndpoint } from "../../capture/packet.ts";
import { ApiKey, ErrorCode } from "../../protocol/catalog/constants.ts";
import type { FetchResponse } from "../../protocol/messages/fetch.ts";
import type { FindCoordinatorResponse } from "../../protocol/messages/find-coordinator.ts";
import type {
  MetadataResponse,
  MetadataResponsePartition,
} from "../../protocol/messages/metadata.ts";
import type { ProduceResponse } from "../../protocol/messages/produce.ts";
import { ZERO_UUID } from "../../protocol/wire/uuid.ts";
import { getTopic, type Struct } from "../event_fields.ts";
import type { MemoryBudget } from "../summary/counting.ts";
import { formatName } from "../text/strings.ts";
import { Evidence, type Moment, Names, Table } from "./evidence.ts";
import type { Connection, Response, Server } from "./traffic.ts";

const MAX_BROKERS = 1_000;
const MAX_NAMES = 20_000;
const MAX_PARTITIONS = 200_000;
const MAX_REPLICAS = 10;
const MAX_HISTORY = 10_000;
const IPV4_ADDRESS = /^(?:(?:25[0-5]|2[0-4]\d|1\d\d|[1-9]?\d)(?:\.(?!$)|$)){4}$/;
const IPV6_ADDRESS = /^\[?([\da-f.]*:[\da-f.:]*)\]?$/i;

/** The APIs that only a controller receives. */
const CONTROLLER_APIS: ReadonlySet<number | undefined> = new Set([
  ApiKey.BrokerHeartbeat,
  ApiKey.BrokerRegistration,
  ApiKey.Vote,
  ApiKey.BeginQuorumEpoch,
]);

/** A broker's address as Metadata or FindCoordinator reports it. */
export interface Listener {
  readonly nodeId: number;
  /** The escaped host and the port. */
  readonly name: string;
  readonly port: number;
  /** The IP addresses of the host. Empty for a name that needs a DNS lookup. */
  readonly addresses: readonly string[];
  /** The first response that advertised it, and the server that sent that response. */
  readonly advertised: Moment;
  readonly source: Server;
}

export interface Partition {
  /** The escaped topic name, and the name with the index, such as `orders-0`. */
  readonly topic: string;
  readonly name: string;
  /** The node ID of the leader, or -1. */
  leader: number;
  epoch: number;
  replicas: readonly number[];
  /** The in-sync replicas. */
  isr: readonly number[];
  offlineReplicas: readonly number[];
  /** The Metadata responses since it last had a leader and all its replicas in sync. */
  degraded?: Evidence | undefined;
  /** Whether replicas were added while it was degraded, as they are during a reassignment. */
  isReassigning?: boolean;
}

/** A Metadata response that no longer listed a broker, which means that it was fenced. */
interface Removal extends Moment {
  readonly nodeId: number;
  /** The time of the last response that listed it. */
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
  /** The partitions whose leader was not the preferred replica `from` when they first appeared. */
  readonly earlierChanges: LeaderChange[] = [];
  readonly removals: Removal[] = [];
  /** The Metadata responses in which a replica had dropped out of a partition's ISR. */
  readonly isrShrinks: (Moment & { readonly partition: Partition; readonly nodeId: number })[] = [];
  /** By topic, when it was first reported as unknown or, which is certain, with a new ID. */
  readonly deletions: Table<string, { time: number; isCertain: boolean }>;
  readonly #budget: MemoryBudget;
  readonly #topics: Table<string, Map<number, Partition>>;
  /** The node ID of each group's coordinator. */
  readonly #coordinators: Table<string, { nodeId: number }>;
  /** The brokers in the latest Metadata response, by cluster ID. */
  readonly #members: Table<string, { nodeIds: readonly number[]; time: number }>;
  readonly #topicIds: Table<string, { id: string }>;
  /** The node IDs that servers revealed by acting as a leader, a coordinator or the only broker. */
  readonly #nodeIds: Table<string, { nodeId: number }>;
  readonly #controllers: Table<string, true>;
  readonly #byPort = new Map<number, Listener[]>();
  #partitionCount = 0;

  constructor(budget: MemoryBudget) {
    this.#budget = budget;
    this.listeners = new Table(budget, MAX_BROKERS);
    this.#topics = new Table(budget, MAX_NAMES);
    this.#topicIds = new Table(budget, MAX_NAMES);
    this.deletions = new Table(budget);
    this.#coordinators = new Table(budget, MAX_NAMES);
    this.#members = new Table(budget, 100);
    this.#nodeIds = new Table(budget, 2 * MAX_BROKERS);
    this.#controllers = new Table(budget, MAX_BROKERS);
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

  /** Returns a sentence about the leader and the replicas of a partition. */
  describePartition({ name, leader, isr, replicas }: Partition): string {
    const online = this.listOnline();
    const offline = new Names(replicas.filter((id) => !online.includes(id)).map(String));
    return `Partition ${name} has ${leader < 0 ? "no leader" : `leader ${leader}`} and ISR ` +
      `[${[...isr].sort((a, b) => a - b)}] of [${[...replicas].sort((a, b) => a - b)}]` +
      (offline.isEmpty ? "." : `, with ${offline.after("broker")} offline.`);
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
  findNodeId({ name, endpoint }: Pick<Server, "name" | "endpoint">): number | undefined {
    const learned = this.#nodeIds.get(name)?.nodeId;
    if (endpoint === undefined) return learned;
    const exact = this.findListeners(endpoint);
    if (exact.length === 1) return exact[0]!.nodeId;
    const [only, other] = this.findByPort(endpoint.port);
    return learned ?? (only?.addresses.length === 0 && !other ? only.nodeId : undefined);
  }

  /** Returns text such as `broker 2 at 10.0.0.2:9092`, with the advertised address if it differs. */
  describe(server: Pick<Server, "name" | "endpoint">): string {
    if (this.#controllers.has(server.name)) return `controller ${server.name}`;
    const nodeId = this.findNodeId(server);
    if (nodeId === undefined) return `broker ${server.name}`;
    const names = [...this.listeners.values()].filter((listener) => listener.nodeId === nodeId)
      .map(({ name }) => name);
    const alias = names.length === 1 && names[0] !== server.name
      ? ` (advertised as ${names[0]})`
      : "";
    return `broker ${nodeId} at ${server.name}${alias}`;
  }

  /** Returns the listeners of the leaders or coordinators that a response directs its client to. */
  addResponse({ server }: Connection, response: Response): Listener[] {
    const { event, body, errors, request } = response;
    if (body === undefined) return [];
    if (CONTROLLER_APIS.has(event.apiKey)) this.#controllers.getOrAdd(server.name, () => true);
    for (const { code, topic } of errors) {
      if (code !== ErrorCode.UNKNOWN_TOPIC_OR_PARTITION || topic === undefined) continue;
      this.deletions.getOrAdd(formatName(topic), () => ({ time: response.time, isCertain: false }));
    }
    if (event.apiKey === ApiKey.Metadata) return this.#addMetadata(server, response);
    if (event.apiKey === ApiKey.FindCoordinator) return this.#addCoordinators(server, response);
    if (errors.length > 0) {
      if (event.apiKey === ApiKey.Produce || event.apiKey === ApiKey.Fetch) {
        this.#addLeaderHints(response);
      }
    } else if (!this.#nodeIds.has(server.name)) {
      const nodeId = request?.batches[0]
        ? this.#findLeader(request.batches[0].topic, request.batches[0].partition)
        : this.#findResponder(response);
      if (nodeId !== undefined) this.#nodeIds.getOrAdd(server.name, () => ({ nodeId }));
    }
    return [];
  }

  #addMetadata(server: Server, response: Response): Listener[] {
    const { id, time, body } = response;
    const { brokers, topics, clusterId } = body as unknown as MetadataResponse;
    const listeners = new Map(
      brokers.slice(0, MAX_BROKERS).map((broker) =>
        [broker.nodeId, this.#addListener(broker, server, response)] as const
      ),
    );
    if (listeners.size === 0) return [];
    const members = this.#members.getOrAdd(
      formatName(clusterId ?? ""),
      () => ({ nodeIds: [], time }),
    );
    for (const nodeId of members.nodeIds) {
      if (listeners.has(nodeId)) continue;
      this.#remember(this.removals, { id, time, nodeId, lastListed: members.time });
    }
    members.time = time;
    members.nodeIds = [...listeners.keys()];
    if (brokers.length === 1) {
      this.#nodeIds.getOrAdd(server.name, () => ({ nodeId: brokers[0]!.nodeId }));
    }

    const leaders = new Set<number>();
    for (const { name, topicId, errorCode, partitions } of topics) {
      if (!name) continue;
      const topic = formatName(name);
      if (errorCode === ErrorCode.UNKNOWN_TOPIC_OR_PARTITION) this.#removeTopic(topic);
      if (partitions.length > 0 && topicId !== ZERO_UUID) {
        this.#setTopicId(topic, topicId, response);
      }
      for (const partition of partitions) {
        leaders.add(partition.leaderId);
        this.#addPartition(topic, partition, { id, time });
      }
    }
    if (this.#partitionCount > MAX_PARTITIONS) this.#budget.noteOmission();
    return [...leaders].flatMap((nodeId) => listeners.get(nodeId) ?? []);
  }

  #setTopicId(topic: string, topicId: string, { time }: Moment): void {
    const known = this.#topicIds.getOrAdd(topic, () => ({ id: topicId }));
    if (known.id === topicId) return;
    known.id = topicId;
    this.#removeTopic(topic);
    Object.assign(this.deletions.getOrAdd(topic, () => ({ time, isCertain: true })), {
      time,
      isCertain: true,
    });
  }

  #removeTopic(topic: string): void {
    this.#partitionCount -= this.#topics.get(topic)?.size ?? 0;
    this.#topics.delete(topic);
  }

  #addPartition(topic: string, entry: MetadataResponsePartition, moment: Moment): void {
    const { partitionIndex: index, leaderId: leader, leaderEpoch: epoch } = entry;
    const replicas = entry.replicaNodes.slice(0, MAX_REPLICAS);
    const isr = entry.isrNodes.slice(0, MAX_REPLICAS);
    const known = this.#topics.getOrAdd(topic, () => new Map());
    if (!known.has(index) && this.#partitionCount++ < MAX_PARTITIONS) {
      const name = `${topic}-${index}`;
      known.set(index, { topic, name, leader, epoch, replicas, isr, offlineReplicas: [] });
      const [from = leader] = replicas;
      if (from !== leader && this.earlierChanges.length < MAX_HISTORY) {
        this.earlierChanges.push({ ...moment, partition: name, from, to: leader });
      }
    }
    const partition = this.#setLeader(topic, index, leader, epoch, moment);
    if (partition === undefined) return;
    for (const nodeId of partition.isr) {
      if (isr.includes(nodeId) || !replicas.includes(nodeId)) continue;
      this.#remember(this.isrShrinks, { ...moment, partition, nodeId });
    }
    const isDegraded = leader < 0 || isr.length < replicas.length;
    partition.isReassigning = isDegraded &&
      (partition.isReassigning || replicas.length > partition.replicas.length);
    partition.degraded = isDegraded
      ? (partition.degraded ?? new Evidence()).add(moment)
      : undefined;
    partition.replicas = replicas;
    partition.isr = isr;
    partition.offlineReplicas = entry.offlineReplicas.slice(0, MAX_REPLICAS);
  }

  #addCoordinators(server: Server, response: Response): Listener[] {
    const body = response.body as unknown as FindCoordinatorResponse;
    const groups = response.event.request?.groups ?? [];
    const coordinators = body.coordinators.length > 0
      ? body.coordinators
      : [{ ...body, key: groups[0] ?? "" }];
    return coordinators.filter(({ errorCode, host }) => errorCode === ErrorCode.NONE && host)
      .map((coordinator) => {
        const { key, nodeId } = coordinator;
        if (groups.includes(key)) {
          this.#coordinators.getOrAdd(formatName(key), () => ({ nodeId })).nodeId = nodeId;
        }
        return this.#addListener(coordinator, server, response);
      });
  }

  /** A broker that is no longer the leader names the new one (KIP-951). */
  #addLeaderHints(response: Response): void {
    for (const entry of (response.body as unknown as ProduceResponse | FetchResponse).responses) {
      const topic = formatName(getTopic(response.event, { ...entry }, "responses") ?? "");
      for (const result of "partitions" in entry ? entry.partitions : entry.partitionResponses) {
        const { leaderId, leaderEpoch } = result.currentLeader;
        const index = "index" in result ? result.index : result.partitionIndex;
        if (leaderId >= 0) this.#setLeader(topic, index, leaderId, leaderEpoch, response);
      }
    }
  }

  /** Returns the partition, unless it is unknown or the information is out of date. */
  #setLeader(topic: string, index: number, to: number, epoch: number, { id, time }: Moment) {
    const partition = this.#topics.get(topic)?.get(index);
    if (partition === undefined || (epoch >= 0 && epoch < partition.epoch)) return undefined;
    const from = partition.leader;
    if (from !== to) {
      this.#remember(this.leaderChanges, { id, time, partition: partition.name, from, to });
    }
    partition.leader = to;
    partition.epoch = epoch;
    return partition;
  }

  #findLeader(topic: string, partition: number): number | undefined {
    const leader = this.#topics.get(topic)?.get(partition)?.leader;
    return leader === -1 ? undefined : leader;
  }

  /** Returns the only broker that could have sent this successful response. */
  #findResponder({ event, body }: Response): number | undefined {
    switch (event.apiKey) {
      case ApiKey.Heartbeat:
      case ApiKey.JoinGroup:
      case ApiKey.ConsumerGroupHeartbeat:
        return this.#coordinators.get(formatName(event.request?.groups[0] ?? ""))?.nodeId;
      // Consumers send ListOffsets to the leader, and so their first Fetch too (KIP-392).
      case ApiKey.ListOffsets:
      case ApiKey.Fetch: {
        const [topic] = (body!["topics"] ?? body!["responses"]) as Struct[];
        const [partition] = (topic?.["partitions"] ?? []) as Struct[];
        const name = topic && getTopic(event, topic, "topics");
        return name && partition
          ? this.#findLeader(formatName(name), partition["partitionIndex"] as number)
          : undefined;
      }
      default:
        return undefined;
    }
  }

  #addListener(
    { nodeId, host, port }: { nodeId: number; host: string; port: number },
    source: Server,
    { id, time }: Moment,
  ): Listener {
    return this.listeners.getOrAdd(`${nodeId} ${formatName(host)} ${port}`, () => {
      const addresses = resolveHost(host);
      const name = addresses.length === 1
        ? formatEndpoint({ address: addresses[0]!, port })
        : `${formatName(host)}:${port}`;
      const listener = { nodeId, name, port, addresses, advertised: { id, time }, source };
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

/** Returns the IP addresses of a host in the form that events use, if that needs no DNS. */
function resolveHost(host: string): string[] {
  if (IPV4_ADDRESS.test(host)) return [host];
  if (host.toLowerCase() === "localhost") return ["127.0.0.1", "::1"];
  const url = `http://[${IPV6_ADDRESS.exec(host)?.[1]}]`;
  return URL.canParse(url) ? [new URL(url).hostname.slice(1, -1)] : [];
}
