// The settings of a cluster: their defaults, what is valid, and what every connection of it needs.

import type { ConnectionSettings } from "../connection/options.ts";
import { CONNECTION_SETTINGS, findConflicts, SHARED_OPTIONS } from "../connection/settings.ts";
import type { OptionIssue } from "../../protocol/options/options_error.ts";
import {
  aBoolean,
  anInteger,
  findOptionIssues,
  oneOf,
  throwOnErrors,
} from "../../protocol/options/validate.ts";
import { applyDefaults, setting, settingError, type SettingsTable } from "../machine/settings.ts";
import type { Endpoint } from "../redirect/mod.ts";
import { type Bootstrap, bootstrapsOf } from "./bootstrap.ts";
import type { ClusterOptions, ClusterSettings } from "./options.ts";

type LaneSettings = Required<ConnectionSettings>;
type Values = { readonly [option: string]: unknown };

/** The settings that only a cluster has, beside its bootstrap lists. */
type OwnSettings = Omit<
  ClusterSettings,
  keyof LaneSettings | "bootstrapServers" | "bootstrapControllers"
>;
/** Each of them with its value. */
export type OwnValues = {
  readonly [K in keyof OwnSettings]-?: NonNullable<OwnSettings[K]>;
};

/** Every setting of a cluster and of its connections, with its value, and where it begins. */
export interface Settings
  extends Omit<LaneSettings, "expectClusterId" | "expectNodeId">, OwnValues {
  /** Where to begin, at least one: hosts as they are dialled, IPv6 addresses without brackets. */
  readonly bootstrap: readonly Endpoint[];
  /** What is there. */
  readonly bootstrapIs: "brokers" | "controllers";
}

/** The settings that only a cluster has (connection B.14). */
export const CLUSTER_SETTINGS: SettingsTable<OwnSettings> = /* @__PURE__ */ (() => ({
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
  clusterCheck: setting("cluster.check", oneOf("reject", "rebootstrap", "accept"), "reject"),
  retryBackoffMs: setting("retry.backoff.ms", anInteger(0), 100),
  retryBackoffMaxMs: setting(
    "retry.backoff.max.ms",
    anInteger(0),
    (_: Values, given: ClusterSettings) => Math.max(given.retryBackoffMs ?? 0, 1_000),
  ),
  defaultApiTimeoutMs: setting("default.api.timeout.ms", anInteger(1), 60_000),
  connectConcurrentMax: setting("connect.concurrent.max", anInteger(1), 2),
}))();

/**
 * The settings of a cluster and of its connections, those that are not given by their defaults.
 *
 * @throws {OptionsError} If the options cannot work; it lists every finding, those for connections too.
 */
export function clusterSettingsOf(options: ClusterOptions): Settings {
  const shared = applyDefaults<LaneSettings>(CONNECTION_SETTINGS, options);
  const own = applyDefaults<OwnValues>(CLUSTER_SETTINGS, options);
  const bootstraps = bootstrapsOf(options);
  throwOnErrors([
    ...bootstraps.flatMap(({ issues }) => issues),
    ...oneFindings(bootstraps.length),
    ...findOptionIssues(options, { ...CLUSTER_SETTINGS, ...SHARED_OPTIONS }).filter(({ code }) =>
      code !== "UNKNOWN"
    ),
    ...findConflicts(options),
  ]);
  const [{ entries, is }] = bootstraps as [Bootstrap];
  return { ...shared, ...own, bootstrap: entries, bootstrapIs: is };
}

/** Exactly one of the two lists must be there. */
function oneFindings(lists: number): OptionIssue[] {
  if (lists === 1) return [];
  const expected = "expected bootstrap.servers or bootstrap.controllers";
  return [
    settingError(
      "REQUIRED",
      "bootstrap.servers",
      `${expected}, found ${lists ? "both" : "neither"}`,
    ),
  ];
}
