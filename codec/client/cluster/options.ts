import type { OptionIssue } from "../../protocol/options/options_error.ts";
import { aBoolean, anInteger, oneOf } from "../../protocol/options/validate.ts";
import {
  type ConnectionOptions,
  findConnectionConflicts,
  type NodeOptions,
  SHARED_OPTIONS,
  type SharedSettings,
} from "../connection/options.ts";
import {
  type OptionTable,
  property,
  type Resolved,
  resolveOptions,
  settingError,
} from "../machine/options.ts";
import type { Endpoint } from "../redirect/decision.ts";
import { aBootstrapList, parseBootstrapList } from "./bootstrap.ts";

/**
 * The options of a cluster. Those that come from `ConnectionOptions` apply to each connection.
 *
 * Names are Kafka's property names in camel case, and times are in milliseconds.
 */
export interface ClusterOptions extends Omit<ConnectionOptions, keyof NodeOptions> {
  /** The brokers to contact first, as `host:port` in an array or a comma-separated string. */
  readonly bootstrapServers: string | readonly string[];
  /** The age at which metadata is refreshed even if nothing has failed. Default 300000. */
  readonly metadataMaxAgeMs?: number | undefined;
  /** How long a topic stays in the metadata after its last call or record. Default 300000. */
  readonly metadataMaxIdleMs?: number | undefined;
  /** What to do when no known node is available (KIP-899). Default `"rebootstrap"`. */
  readonly metadataRecoveryStrategy?: "rebootstrap" | "none" | undefined;
  /** How long metadata refreshes may fail before a rebootstrap (KIP-1102). Default 300000. */
  readonly metadataRecoveryRebootstrapTriggerMs?: number | undefined;
  /**
   * Whether to check that the client is still talking to the same cluster. Brokers must confirm the
   * cluster ID and node ID (KIP-1242), and metadata with a different cluster ID is rejected.
   * Default `true`.
   *
   * With `false`, the client uses whichever cluster its addresses lead to. That is unsafe for a
   * producer or a consumer, unless the new cluster has the same offsets.
   */
  readonly metadataClusterCheckEnable?: boolean | undefined;
  /** The delay before the first retry of a call or a metadata refresh. Default 100. */
  readonly retryBackoffMs?: number | undefined;
  /**
   * The longest delay before a retry. The delay doubles with each attempt until it reaches this.
   * Default 1000, or `retryBackoffMs` if larger.
   */
  readonly retryBackoffMaxMs?: number | undefined;
  /**
   * The time limit of calls that do not set their own `timeoutMs`, including retries. Default
   * 60000, or `requestTimeoutMs` if that is larger.
   */
  readonly defaultApiTimeoutMs?: number | undefined;
}

/**
 * The options of a client that talks only to controllers (KIP-919), and has no `bootstrapServers`.
 */
export type WithBootstrapControllers<Options> = Omit<Options, "bootstrapServers"> & {
  /** The controllers to contact first, as `host:port` in an array or a comma-separated string. */
  readonly bootstrapControllers: string | readonly string[];
};

/** The two bootstrap options before validation, which checks that exactly one of them is set. */
export interface BootstrapLists {
  readonly bootstrapServers?: ClusterOptions["bootstrapServers"] | undefined;
  readonly bootstrapControllers?: ClusterOptions["bootstrapServers"] | undefined;
}

/**
 * The options that `resolveClusterOptions` accepts. For `connectBroker`, they have neither
 * `bootstrapServers` nor `bootstrapControllers`.
 */
export type AnyClusterOptions = Omit<ClusterOptions, "bootstrapServers"> & BootstrapLists;

export type ResolvedClusterOptions = Resolved<
  Omit<AnyClusterOptions, "redirector"> & Pick<SharedSettings, "redirector">,
  "bootstrapServers" | "bootstrapControllers" | "sasl" | "transport"
>;

export interface ClusterSettings extends ResolvedClusterOptions {
  /** The parsed bootstrap list. It has at least one address. */
  readonly bootstrapAddresses: readonly Endpoint[];
  /** Whether the nodes are controllers rather than brokers. */
  readonly usesControllers: boolean;
  /**
   * The broker of `connectBroker`. If it is set, every call goes to this node, in order, and the
   * cluster fetches no metadata.
   */
  readonly onlyNode: NodeOptions | undefined;
}

export const CLUSTER_OPTIONS: OptionTable<ResolvedClusterOptions> = /* @__PURE__ */ (() => ({
  bootstrapServers: property("bootstrap.servers", aBootstrapList),
  bootstrapControllers: property("bootstrap.controllers", aBootstrapList),
  ...SHARED_OPTIONS,
  metadataMaxAgeMs: property("metadata.max.age.ms", anInteger(0), 300_000),
  metadataMaxIdleMs: property("metadata.max.idle.ms", anInteger(0), 300_000),
  metadataRecoveryStrategy: property(
    "metadata.recovery.strategy",
    oneOf("rebootstrap", "none"),
    "rebootstrap",
  ),
  metadataRecoveryRebootstrapTriggerMs: property(
    "metadata.recovery.rebootstrap.trigger.ms",
    anInteger(0),
    300_000,
  ),
  metadataClusterCheckEnable: property("metadata.cluster.check.enable", aBoolean, true),
  retryBackoffMs: property("retry.backoff.ms", anInteger(0), 100),
  retryBackoffMaxMs: property(
    "retry.backoff.max.ms",
    anInteger(0),
    ({ retryBackoffMs }: ClusterSettings) => Math.max(retryBackoffMs, 1_000),
  ),
  defaultApiTimeoutMs: property(
    "default.api.timeout.ms",
    anInteger(1),
    // As in Kafka's admin client, the default is never shorter than the timeout of a single
    // request.
    ({ requestTimeoutMs }: ClusterSettings) => Math.max(requestTimeoutMs, 60_000),
  ),
}))();

/** @throws {OptionsError} If any option is unknown or invalid. The error lists all of them. */
export function resolveClusterOptions(
  options: AnyClusterOptions,
  onlyNode?: NodeOptions,
): ClusterSettings {
  const resolved = resolveOptions(options, CLUSTER_OPTIONS, (settings, given) => [
    ...onlyNode ? [] : findBootstrapConflicts(given),
    ...findConnectionConflicts(settings, given),
  ]);
  const list = resolved.bootstrapServers ?? resolved.bootstrapControllers!;
  return {
    ...resolved,
    bootstrapAddresses: onlyNode
      ? [onlyNode]
      : parseBootstrapList(list, "bootstrapServers").addresses,
    usesControllers: resolved.bootstrapControllers !== undefined,
    onlyNode,
  };
}

export function findBootstrapConflicts(
  { bootstrapServers, bootstrapControllers }: BootstrapLists,
): OptionIssue[] {
  if ((bootstrapServers === undefined) !== (bootstrapControllers === undefined)) return [];
  const [code, message] = bootstrapServers === undefined
    ? ["REQUIRED", "set either bootstrapServers or bootstrapControllers"]
    : ["CONFLICT", "bootstrap servers and bootstrap controllers cannot be combined; set only one"];
  return [settingError(code, "bootstrapServers", message)];
}
