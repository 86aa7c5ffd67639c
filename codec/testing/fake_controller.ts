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
import type { FakeConfigs } from "./configs/config_store.ts";
import { CANARY_INTERVAL, CANARY_POD } from "./configs/definitions.ts";
import { processHeartbeat, registerBroker } from "./controller/broker_lifecycle.ts";
import { ControllerState } from "./controller/controller_state.ts";
import { createControllerHandlers } from "./controller/handlers.ts";
import { createFenceRecords } from "./controller/partition_changes.ts";
import { encodeBootstrapRecords } from "./controller/records.ts";
import { createTopicPlacer } from "./controller/topic_placer.ts";
import { FakeBroker } from "./fake_broker.ts";
import { ClusterState } from "./metadata/cluster_state.ts";
import { BROKER_HANDLERS } from "./handlers/mod.ts";
import { type FakeNodeOptions, NODE_CHECKS, pickOptions, validateNodeId } from "./node_options.ts";
import type { PartitionLog } from "./log/partition_log.ts";

/** The options of a {@linkcode FakeController}. */
export interface FakeControllerOptions extends Omit<FakeNodeOptions, "rack" | "pod" | "configs"> {
  /** The `node.id`. Default 100. */
  readonly nodeId?: number | undefined;
  /** The port that the controller listens on. Default 9093. */
  readonly port?: number | undefined;
  /** The ID of the metadata log directory. Default `ZmFrZS1jb250cm9sbGVyLQ`. */
  readonly directoryId?: string | undefined;
  /**
   * Joins the quorum of this controller as a standby. The two then share one cluster and one log,
   * and the options from `clusterId` to `placer` are ignored.
   */
  readonly peer?: FakeController | undefined;
  /**
   * The empty cluster that the first controller takes over, in place of a new one.
   *
   * @internal
   */
  readonly cluster?: ClusterState;
  /** The cluster ID. Default: a random one, or one that follows from `seed`. */
  readonly clusterId?: string | undefined;
  /** Provides record timestamps, in milliseconds since the Unix epoch. Default: always 0. */
  readonly clock?: {
    /** Returns the current time. */
    nowMs(): number;
  } | undefined;
  /** The leader epoch of a new log. Default 1. */
  readonly leaderEpoch?: number | undefined;
  /**
   * An existing metadata log, starting at offset 0. The controller continues in the log's last
   * epoch and treats its brokers as alive.
   */
  readonly log?: Uint8Array | undefined;
  /**
   * Makes every nth partition a canary (`canary.partition.interval`, KIP-1095). Default 0: none.
   *
   * @experimental
   */
  readonly canaryInterval?: number | undefined;
  /**
   * The pod that hosts canary partitions (`canary.pod.name`). Default `canary-broker`.
   *
   * @experimental
   */
  readonly canaryPod?: string | undefined;
  /**
   * The `carryState` option of replica placement in `kafka-wire/pods`. Default `false`.
   *
   * @experimental
   */
  readonly carryState?: boolean | undefined;
  /**
   * Decides the cluster ID, the topic IDs and the placement of replicas. Without it, the IDs are
   * random, and replicas are placed as with 1.
   */
  readonly seed?: number | undefined;
  /**
   * Replaces Kafka's striped replica placement.
   *
   * @experimental
   */
  readonly placer?: ReplicaPlacer | undefined;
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
  canaryInterval: { ...anInteger(0), property: CANARY_INTERVAL },
  canaryPod: { ...aPodName, property: CANARY_POD },
  carryState: aBoolean,
  seed: anInteger(Number.MIN_SAFE_INTEGER, Number.MAX_SAFE_INTEGER),
  placer: aFunction,
};

/** Returns the configs that the canary options stand for. */
export function toCanaryConfigs({ canaryInterval, canaryPod }: FakeControllerOptions): FakeConfigs {
  return {
    ...canaryInterval !== undefined && { [CANARY_INTERVAL]: `${canaryInterval}` },
    ...canaryPod !== undefined && { [CANARY_POD]: canaryPod },
  };
}

const NODE_OPTION_NAMES = Object.keys(NODE_CHECKS) as (keyof FakeNodeOptions)[];

/** The APIs that a controller serves with a broker's handlers alone. */
const INHERITED_APIS = ["DescribeConfigs", "SaslAuthenticate", "SaslHandshake"];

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
  readonly #state: ControllerState;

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
    const cluster = peer?.cluster ?? options.cluster ?? new ClusterState(options);
    if (!peer) cluster.configs.load("", toCanaryConfigs(options));
    const state = peer ? peer.#state : new ControllerState(
      cluster,
      createTopicPlacer(cluster.configs, options),
      () => BigInt(Math.floor(clock?.nowMs() ?? 0)),
    );
    const handlers = createControllerHandlers(state);
    const served = [...INHERITED_APIS, ...handlers.map(({ api }) => api.name)];
    const others = BROKER_HANDLERS.map(({ api }) => api.name).filter((it) => !served.includes(it));
    const versions = { ...Object.fromEntries(others.map((it) => [it, null])), ...options.versions };
    const nodeOptions = pickOptions(options as FakeNodeOptions, NODE_OPTION_NAMES);
    super({ ...nodeOptions, cluster, nodeId, port, versions });
    for (const { api, handle } of handlers) this.on(api, handle);
    this.#state = state;
    state.removeBrokerNode(nodeId);

    const { directoryId = "ZmFrZS1jb250cm9sbGVyLQ" } = options;
    state.quorum.voters.push({ node: this.node, directoryId });
    if (peer) state.quorum.writeVoters();
    else if (log?.length) state.load(log);
    else {
      state.quorum.bootstrap(leaderEpoch);
      state.write(encodeBootstrapRecords());
    }
  }

  /** Whether this is the active controller of its quorum. */
  get isActive(): boolean {
    return this.#state.quorum.isLeader(this.node);
  }

  /**
   * The metadata log.
   *
   * @experimental
   */
  get log(): PartitionLog {
    return this.#state.quorum.log;
  }

  /** The quorum's leader epoch, which a Fetch request for the metadata log must specify. */
  get leaderEpoch(): number {
    return this.#state.quorum.leaderEpoch;
  }

  /** Makes this the active controller and starts a new epoch, unless it is active already. */
  becomeActive(): void {
    if (!this.isActive) this.#state.quorum.elect(this.node);
  }

  /**
   * Registers and unfences brokers, as if each had sent a registration and a heartbeat.
   *
   * @throws {RangeError} If a broker belongs to another cluster or its registration is rejected.
   */
  register(...brokers: readonly FakeBroker[]): void {
    const state = this.#state;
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
    const state = this.#state;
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
    this.#state.write(values);
  }
}
