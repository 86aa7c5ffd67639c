import { ErrorCode } from "../protocol/catalog/constants.ts";
import { aPodName } from "../proposals/pods/canary.ts";
import type { ReplicaPlacer } from "../proposals/pods/placement.ts";
import {
  aBoolean,
  aFunction,
  anInteger,
  anObject,
  aString,
  type Checks,
  validateOptions,
} from "../protocol/options/validate.ts";
import { processHeartbeat } from "./controller/handlers/broker_heartbeat.ts";
import { registerBroker } from "./controller/handlers/broker_registration.ts";
import { CONTROLLER_HANDLERS } from "./controller/handlers/mod.ts";
import { ControllerState } from "./controller/controller_state.ts";
import { createFenceRecords } from "./controller/partition_changes.ts";
import { Quorum } from "./controller/quorum.ts";
import { TopicPlacer } from "./controller/topic_placer.ts";
import { FakeBroker } from "./fake_broker.ts";
import { ClusterState } from "./metadata/cluster_state.ts";
import { BROKER_HANDLERS } from "./handlers/mod.ts";
import { type FakeNodeOptions, NODE_CHECKS, pickOptions, validateNodeId } from "./node_options.ts";
import type { PartitionLog } from "./log/partition_log.ts";

/** The options of a {@linkcode FakeController}. */
export interface FakeControllerOptions extends Omit<FakeNodeOptions, "rack" | "pod" | "configs"> {
  /** The `node.id`. Default 100. */
  readonly nodeId?: number;
  /** The port that the controller listens on. Default 9093. */
  readonly port?: number;
  /** The ID of the metadata log directory. Default `ZmFrZS1jb250cm9sbGVyLQ`. */
  readonly directoryId?: string;
  /**
   * Joins the quorum of this controller as a standby. The two then share one cluster and one log,
   * and the options from `clusterId` to `placer` are ignored.
   */
  readonly peer?: FakeController;
  /**
   * The empty cluster that the first controller takes over, in place of a new one.
   *
   * @internal
   */
  readonly cluster?: ClusterState;
  /** The cluster ID. Default: a random one, or one that follows from `seed`. */
  readonly clusterId?: string;
  /** Provides record timestamps, in milliseconds since the Unix epoch. Default: always 0. */
  readonly clock?: {
    /** Returns the current time. */
    nowMs(): number;
  };
  /** The leader epoch of a new log. Default 1. */
  readonly leaderEpoch?: number;
  /**
   * An existing metadata log, starting at offset 0. The controller continues in the log's last
   * epoch and treats its brokers as alive.
   */
  readonly log?: Uint8Array;
  /** Makes every nth partition a canary (`canary.partition.interval`, KIP-1095). Default 0: none. */
  readonly canaryInterval?: number;
  /** The pod that hosts canary partitions (`canary.pod.name`). Default `canary-broker`. */
  readonly canaryPod?: string;
  /** The `carryState` option of replica placement in `kafka-wire/pods`. Default `false`. */
  readonly carryState?: boolean;
  /**
   * Decides the cluster ID, the topic IDs and the placement of replicas. Without it, the IDs are
   * random, and replicas are placed as with 1.
   */
  readonly seed?: number;
  /** Replaces Kafka's striped replica placement. */
  readonly placer?: ReplicaPlacer;
}

export const CONTROLLER_CHECKS: Checks<FakeControllerOptions> = {
  ...NODE_CHECKS,
  directoryId: aString,
  peer: anObject(),
  cluster: anObject(),
  clusterId: aString,
  clock: {
    expected: "a clock with a nowMs() method",
    test: (value) => typeof Object(value).nowMs === "function",
  },
  leaderEpoch: anInteger(1),
  log: { expected: "a Uint8Array", test: (value) => value instanceof Uint8Array },
  canaryInterval: anInteger(0),
  canaryPod: aPodName,
  carryState: aBoolean,
  seed: anInteger(Number.MIN_SAFE_INTEGER, Number.MAX_SAFE_INTEGER),
  placer: aFunction,
};

const NODE_OPTION_NAMES = Object.keys(NODE_CHECKS) as (keyof FakeNodeOptions)[];

/** The APIs of a broker that a controller serves too. It has its own handlers for some of them. */
const SHARED_APIS = [
  "ApiVersions",
  "CreateTopics",
  "DeleteTopics",
  "DescribeCluster",
  "DescribeConfigs",
  "Fetch",
  "SaslAuthenticate",
  "SaslHandshake",
];
/** Disables the others. */
const BROKER_ONLY_APIS = Object.fromEntries(
  BROKER_HANDLERS.flatMap(({ api: { name } }) => SHARED_APIS.includes(name) ? [] : [[name, null]]),
);

/**
 * An in-memory KRaft controller. It writes the same metadata log as Kafka 4.4, plus the pods of
 * KIP-1095, and derives the state of its cluster from that log. `FakeCluster` creates one for you.
 *
 * It serves BrokerRegistration, BrokerHeartbeat, UnregisterBroker, CreateTopics, DeleteTopics,
 * DescribeQuorum, DescribeCluster, DescribeConfigs, ApiVersions, the SASL APIs, and Fetch for the
 * metadata log. Handlers, faults and connections work as they do for a {@linkcode FakeBroker}.
 *
 * @example
 * ```ts
 * import assert from "node:assert/strict";
 * import { FakeBroker, FakeController } from "kafka-wire/testing";
 *
 * const controller = new FakeController();
 * const { cluster } = controller;
 * controller.register(...[1, 2].map((nodeId) => new FakeBroker({ cluster, nodeId })));
 * const topic = cluster.createTopic({ name: "orders", assignments: [[1, 2]] });
 *
 * controller.fence(1);
 * assert.equal(topic.partitions[0]?.leaderId, 2);
 * ```
 */
export class FakeController extends FakeBroker {
  /** @internal */
  override readonly fetchSessions = undefined;
  readonly #quorum: Quorum;

  /**
   * Creates a controller and, unless `log` or `peer` is set, bootstraps a new metadata log.
   *
   * @throws {OptionsError} If an option is unknown or invalid.
   * @throws {EncodeError} If `directoryId` is not a UUID.
   * @throws {DecodeError} If `log` is corrupt.
   * @throws {RangeError} If `log` does not start at offset 0 or has a gap.
   */
  constructor(options: FakeControllerOptions = {}) {
    validateOptions(options, CONTROLLER_CHECKS);
    const { nodeId = 100, port = 9093, peer, clock, log, leaderEpoch = 1 } = options;
    const state = peer ? peer.#quorum.state : new ControllerState(
      options.cluster ?? new ClusterState(options),
      new TopicPlacer(options),
      () => BigInt(Math.floor(clock?.nowMs() ?? 0)),
    );
    const versions = { ...BROKER_ONLY_APIS, ...options.versions };
    const nodeOptions = pickOptions<FakeNodeOptions, keyof FakeNodeOptions>(
      options,
      NODE_OPTION_NAMES,
    );
    super({ ...nodeOptions, cluster: state.cluster, nodeId, port, versions });
    state.removeBrokerNode(nodeId);

    const voter = { node: this.node, directoryId: options.directoryId ?? "ZmFrZS1jb250cm9sbGVyLQ" };
    this.#quorum = peer ? peer.#quorum : new Quorum(state, voter);
    if (peer) this.#quorum.addVoter(voter);
    else if (log?.length) state.load(log);
    else this.#quorum.bootstrap(leaderEpoch);

    for (const createHandler of CONTROLLER_HANDLERS) {
      const { api, handle } = createHandler(this.#quorum);
      this.on(api, handle);
    }
  }

  /** Whether this is the active controller of its quorum. */
  get isActive(): boolean {
    return this.#quorum.isLeader(this.node);
  }

  /** The metadata log. */
  get log(): PartitionLog {
    return this.#quorum.state.metadata.log;
  }

  /** The quorum's leader epoch, which a Fetch request for the metadata log must specify. */
  get leaderEpoch(): number {
    return this.#quorum.state.metadata.leaderEpoch;
  }

  /** Makes this the active controller and starts a new epoch, unless it is active already. */
  becomeActive(): void {
    if (!this.isActive) this.#quorum.elect(this.node);
  }

  /**
   * Registers and unfences brokers, as if each had sent a registration and a heartbeat.
   *
   * @throws {RangeError} If a broker belongs to another cluster or its registration is rejected.
   */
  register(...brokers: readonly FakeBroker[]): void {
    const { state } = this.#quorum;
    for (const broker of brokers) {
      const brokerId = broker.node.nodeId;
      if (broker.cluster !== this.cluster) {
        throw new RangeError(
          `Cannot register broker ${brokerId}: it belongs to another cluster. ` +
            "Create it with the option `cluster: controller.cluster`.",
        );
      }
      const { errorCode, brokerEpoch } = registerBroker(state, broker.createRegistrationRequest());
      if (errorCode !== ErrorCode.NONE) {
        throw new RangeError(`Cannot register broker ${brokerId}: error code ${errorCode}.`);
      }
      processHeartbeat(state, {
        brokerId,
        brokerEpoch,
        currentMetadataOffset: this.log.endOffset,
        wantFence: false,
        wantShutDown: false,
        offlineLogDirs: [],
        cordonedLogDirs: null,
      });
    }
  }

  /**
   * Fences a broker as if its session had expired. Its partitions get new leaders, and another
   * broker can register with its ID.
   *
   * @throws {RangeError} If the broker is not registered.
   */
  fence(nodeId: number): void {
    validateNodeId(nodeId);
    const { state } = this.#quorum;
    const registration = state.registrations.get(nodeId);
    if (!registration) throw new RangeError(`Cannot fence broker ${nodeId}: it is not registered.`);
    state.sessions.delete(nodeId);
    if (!registration.node.isFenced) state.write(createFenceRecords(state, registration));
  }

  /**
   * Appends metadata records to the log as one batch, and applies them to the cluster.
   *
   * @param values Record values from `encodeMetadataRecord()`.
   * @throws {DecodeError} If a value is not a metadata record. Nothing is written.
   * @throws {RangeError} If a record refers to an unknown broker, topic or partition. The batch is
   * still written.
   */
  write(values: readonly Uint8Array[]): void {
    this.#quorum.state.write(values);
  }
}
