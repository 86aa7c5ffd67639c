// The cluster model that the pod functions share, and its validation.

import { settingError } from "../../client/machine/options.ts";
import { OptionsError } from "../../protocol/options/options_error.ts";
import { anInteger, type Check, invalidOption, required } from "../../protocol/options/validate.ts";

/**
 * A registered broker.
 *
 * @experimental
 */
export interface PodBroker {
  /** The node ID. */
  readonly id: number;
  /** The rack. Defaults to `null`. */
  readonly rack?: string | null | undefined;
  /** The pod, or `null` (the default) if it has none. The empty string is a valid pod name. */
  readonly pod?: string | null | undefined;
  /** Whether the controller has fenced the broker. Defaults to `false`. */
  readonly isFenced?: boolean | undefined;
  /** Whether all its log directories are cordoned (KIP-1066). Only a plan uses it. */
  readonly isCordoned?: boolean | undefined;
  /**
   * How reliable `pod` is: `seen` (the default) if the latest response contained it, `stale` if only
   * an earlier one did, and `none` if no pod is known. See {@linkcode observePods}.
   */
  readonly confidence?: "seen" | "stale" | "none" | undefined;
}

/**
 * A partition and its replicas.
 *
 * @experimental
 */
export interface PodPartition {
  /** The partition index. */
  readonly partition: number;
  /** The broker IDs of the replicas, starting with the preferred leader. */
  readonly replicas: readonly number[];
  /** Those of `replicas` that a running reassignment will remove. Only an audit uses it. */
  readonly removingReplicas?: readonly number[] | undefined;
  /** The current leader, or -1 if there is none. Defaults to the first replica. */
  readonly leader?: number | undefined;
  /** The in-sync replicas. Defaults to all replicas. */
  readonly isr?: readonly number[] | undefined;
  /** The log directory of each replica, in the order of `replicas`: a path or `"any"`. */
  readonly logDirs?: readonly string[] | undefined;
}

/**
 * A topic and its partitions.
 *
 * @experimental
 */
export interface PodTopic {
  /** The topic name. */
  readonly name: string;
  /** The partitions, in any order. */
  readonly partitions: readonly PodPartition[];
}

/**
 * The brokers and topics of a cluster.
 *
 * @experimental
 */
export interface PodCluster {
  /** The cluster ID, if known. It does not affect any result. */
  readonly clusterId?: string | null | undefined;
  /** All known brokers, including fenced ones. */
  readonly brokers: readonly PodBroker[];
  /** Some or all of the topics. */
  readonly topics: readonly PodTopic[];
}

export const MAX_INT32 = 2_147_483_647;

/** The most partitions that one call lists, places or assigns. */
export const MAX_PARTITIONS = 1_000_000;

export const anArray: Check = /* @__PURE__ */ required({
  expected: "an array",
  test: Array.isArray,
});

/**
 * Returns the brokers by ID.
 *
 * @throws {OptionsError} If an ID is invalid or appears twice.
 */
export function indexBrokers(brokers: readonly PodBroker[]): ReadonlyMap<number, PodBroker> {
  const { test, expected } = anInteger(0);
  const byId = new Map<number, PodBroker>();
  for (const broker of brokers) {
    const { id } = broker;
    if (!test(id)) throw new OptionsError([invalidOption("broker ID", expected, id)]);
    if (byId.has(id)) {
      throw new OptionsError([settingError("DUPLICATE", "brokers", `${id} is listed twice`)]);
    }
    byId.set(id, broker);
  }
  return byId;
}

/** Returns the current leader, else the preferred leader, else -1. */
export function getLeader({ leader, replicas }: PodPartition): number {
  return leader ?? replicas[0] ?? -1;
}

/** Returns the broker IDs in ascending order. */
export function listIds(brokers: readonly PodBroker[]): number[] {
  return brokers.map(({ id }) => id).sort((a, b) => a - b);
}

/** Returns the pod of each broker that has one, including repetitions. */
export function listPods(brokers: readonly PodBroker[]): string[] {
  return brokers.flatMap(({ pod }) => typeof pod === "string" ? [pod] : []);
}

/** Returns the distinct racks in sorted order, followed by `null` if a broker has no rack. */
export function listRacks(brokers: readonly PodBroker[]): (string | null)[] {
  const racks = new Set(brokers.map(({ rack }) => rack ?? null));
  const names = [...racks].filter((rack) => rack !== null).sort();
  return racks.has(null) ? [...names, null] : names;
}

/** A broker without a rack may be in any, so it adds none. */
export function countRacks(brokers: readonly (PodBroker | undefined)[]): number {
  return new Set(brokers.flatMap((broker) => broker?.rack ?? [])).size;
}

/** Returns the brokers that are not fenced. */
export function filterActive(brokers: readonly PodBroker[]): PodBroker[] {
  return brokers.filter(({ isFenced }) => !isFenced);
}
