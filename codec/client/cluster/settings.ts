// Validates the options of a cluster, fills in their defaults and parses them from Kafka properties.

import type { OptionIssue } from "../../protocol/options/options_error.ts";
import {
  aBoolean,
  anArrayOf,
  anInteger,
  aString,
  type Check,
  either,
  findOptionIssues,
  oneOf,
  throwOnErrors,
} from "../../protocol/options/validate.ts";
import { parseClientProperties, parsePortableSecurity } from "../connection/properties.ts";
import { findConflicts, SHARED_OPTIONS } from "../connection/settings.ts";
import {
  applyDefaults,
  getProperty,
  type Properties,
  setting,
  settingError,
  type SettingsTable,
  validateProperties,
} from "../machine/settings.ts";
import type { Endpoint } from "../redirect/decision.ts";
import type { SaslOptions } from "../connection/sasl_options.ts";
import { parseBootstrapList } from "./bootstrap.ts";
import type { ClusterOptions, NodeOptions } from "./options.ts";

/** The options that keep `undefined` as their default. */
type Optional =
  | "bootstrapServers"
  | "bootstrapControllers"
  | "sasl"
  | "transport";

/** The options of a cluster with their defaults filled in. */
export interface ClusterSettings
  extends Required<Omit<ClusterOptions, Optional>>, Pick<ClusterOptions, Optional> {
  /** The parsed bootstrap list. It has at least one address. */
  readonly bootstrapAddresses: readonly Endpoint[];
  /** Whether the nodes are controllers rather than brokers. */
  readonly usesControllers: boolean;
  /** If set, every call goes to this node, in order, and the cluster fetches no metadata. */
  readonly onlyNode: NodeOptions | undefined;
}

const BOOTSTRAP_PROPERTIES = [
  ["bootstrapServers", "bootstrap.servers"],
  ["bootstrapControllers", "bootstrap.controllers"],
] as const;

/** Every option of a cluster, with its check, its Kafka property name and its default. */
export const CLUSTER_SETTINGS: SettingsTable<ClusterOptions> = /* @__PURE__ */ (() => {
  // A bootstrap list can contain pasted credentials.
  const aBootstrapList: Check = { ...either(aString, anArrayOf(aString)), secret: true };
  return {
    bootstrapServers: aBootstrapList,
    bootstrapControllers: aBootstrapList,
    metadataMaxAgeMs: setting("metadata.max.age.ms", anInteger(0), 300_000),
    metadataMaxIdleMs: setting("metadata.max.idle.ms", anInteger(0), 300_000),
    metadataRecoveryStrategy: setting(
      "metadata.recovery.strategy",
      oneOf("rebootstrap", "none"),
      "rebootstrap",
    ),
    metadataRecoveryRebootstrapTriggerMs: setting(
      "metadata.recovery.rebootstrap.trigger.ms",
      anInteger(0),
      300_000,
    ),
    metadataClusterCheckEnable: setting("metadata.cluster.check.enable", aBoolean, true),
    retryBackoffMs: setting("retry.backoff.ms", anInteger(0), 100),
    retryBackoffMaxMs: setting(
      "retry.backoff.max.ms",
      anInteger(0),
      ({ retryBackoffMs }: ClusterSettings) => Math.max(retryBackoffMs, 1_000),
    ),
    defaultApiTimeoutMs: setting("default.api.timeout.ms", anInteger(1), 60_000),
    ...SHARED_OPTIONS,
  };
})();

/**
 * Validates `options` and fills in the defaults.
 *
 * @throws {OptionsError} If any option is unknown or invalid. The error lists all of them.
 */
export function resolveClusterOptions(
  options: ClusterOptions,
  onlyNode?: NodeOptions,
): ClusterSettings {
  throwOnErrors([
    ...findOptionIssues(options, CLUSTER_SETTINGS),
    ...(onlyNode ? findConflicts : findClusterConflicts)(options),
  ]);
  const list = options.bootstrapServers ?? options.bootstrapControllers!;
  return {
    ...applyDefaults<ClusterSettings>(CLUSTER_SETTINGS, options),
    bootstrapAddresses: onlyNode
      ? [onlyNode]
      : parseBootstrapList(list, "bootstrapServers").addresses,
    onlyNode,
    usesControllers: options.bootstrapControllers !== undefined,
  };
}

/** Returns the issues that the checks in `CLUSTER_SETTINGS` cannot find on their own. */
function findClusterConflicts(options: Partial<ClusterOptions>): OptionIssue[] {
  if (typeof options !== "object" || options === null) return [];
  const issues: OptionIssue[] = [];
  let lists = 0;
  for (const [name] of BOOTSTRAP_PROPERTIES) {
    const list = options[name];
    if (list === undefined) continue;
    lists++;
    if (CLUSTER_SETTINGS[name].test(list)) issues.push(...parseBootstrapList(list, name).issues);
  }
  if (lists !== 1) {
    const message = lists === 0
      ? "set either bootstrapServers or bootstrapControllers"
      : "bootstrapServers and bootstrapControllers cannot be combined; set only one";
    issues.push(settingError("REQUIRED", "bootstrapServers", message));
  }
  return [...issues, ...findConflicts(options)];
}

/**
 * Converts Kafka properties, such as `bootstrap.servers`, to the options of a cluster.
 *
 * It also reads the properties that `parseConnectionProperties` reads. Other properties are
 * ignored, unless they are security settings.
 *
 * @throws {OptionsError} If a value is invalid or a security setting cannot be applied. The message
 *   never contains credentials.
 * @example
 * ```ts
 * import assert from "node:assert/strict";
 * import { parseClusterProperties } from "kafka-wire/client";
 *
 * const options = parseClusterProperties({
 *   "bootstrap.servers": "b1:9092,b2:9092",
 *   "retry.backoff.ms": "50",
 *   "acks": "1",
 * });
 * assert.deepEqual(options, { bootstrapServers: "b1:9092,b2:9092", retryBackoffMs: 50 });
 * ```
 */
export function parseClusterProperties(
  properties: { readonly [name: string]: string },
): Partial<ClusterOptions> & { readonly sasl?: SaslOptions } {
  validateProperties(properties);
  const issues: OptionIssue[] = [];
  const security = parsePortableSecurity(properties, issues);
  return { ...parseClusterSettings(properties, issues), ...security };
}

/** Parses all properties but the security settings, and throws their issues after `issues`. */
export function parseClusterSettings(
  properties: Properties,
  issues: OptionIssue[],
): Omit<Partial<ClusterOptions>, "sasl"> {
  const lists: { bootstrapServers?: string; bootstrapControllers?: string } = {};
  for (const [name, property] of BOOTSTRAP_PROPERTIES) {
    const list = getProperty(properties, property);
    if (list === undefined) continue;
    lists[name] = list;
    issues.push(...parseBootstrapList(list, property).issues);
  }
  return { ...parseClientProperties(CLUSTER_SETTINGS, properties, issues), ...lists };
}
