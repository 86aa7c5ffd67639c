import type { ConnectionOptions } from "../connection/options.ts";

/** The options of a connection that describe its node. */
export type NodeOptions = Pick<
  ConnectionOptions,
  "host" | "port" | "nodeId" | "purpose" | "rack" | "pod" | "clusterId"
>;

/**
 * The options of a cluster. The inherited options apply to each of its connections.
 *
 * Names are Kafka's property names in camel case, and times are in milliseconds. Exactly one of
 * `bootstrapServers` and `bootstrapControllers` is required.
 */
export interface ClusterOptions extends
  Omit<
    ConnectionOptions,
    "host" | "port" | "nodeId" | "purpose" | "rack" | "pod" | "clusterId"
  > {
  /** The brokers to contact first, as `host:port` in an array or a comma-separated string. */
  readonly bootstrapServers?: string | readonly string[];
  /** The controllers to contact first, for a client that talks only to controllers (KIP-919). */
  readonly bootstrapControllers?: string | readonly string[];
  /** The age at which metadata is refreshed even if nothing has failed. Default: 300000. */
  readonly metadataMaxAgeMs?: number;
  /** How long a topic stays in the metadata after the last call routed to it. Default: 300000. */
  readonly metadataMaxIdleMs?: number;
  /** What to do when no known node is available (KIP-899). Default: `"rebootstrap"`. */
  readonly metadataRecoveryStrategy?: "rebootstrap" | "none";
  /** How long metadata refreshes may fail before a rebootstrap (KIP-1102). Default: 300000. */
  readonly metadataRecoveryRebootstrapTriggerMs?: number;
  /**
   * Whether brokers must confirm the cluster ID and node ID (KIP-1242), and metadata with another
   * cluster ID than before is rejected. Default: `true`. With `false`, a client follows its
   * addresses to another cluster, which is unsafe for a producer or a consumer unless that cluster
   * has the same offsets.
   */
  readonly metadataClusterCheckEnable?: boolean;
  /** The delay before the first retry of a call or a metadata refresh. Default: 100. */
  readonly retryBackoffMs?: number;
  /** The maximum of that delay, which doubles. Default: 1000, or `retryBackoffMs` if larger. */
  readonly retryBackoffMaxMs?: number;
  /** The timeout of calls that do not set their own, including retries. Default: 60000. */
  readonly defaultApiTimeoutMs?: number;
}
