// The options that the producer and the consumer share, and their validation.

import type { OptionIssue } from "../../protocol/options/options_error.ts";
import {
  anInteger,
  anyValue,
  findOptionIssues,
  oneOf,
  required,
  throwOnErrors,
  validateOptions,
} from "../../protocol/options/validate.ts";
import { CLUSTER_SETTINGS, type ClusterSettings } from "../cluster/settings.ts";
import { applyDefaults, type Setting, setting, type SettingsTable } from "../machine/settings.ts";
import type { ClusterClientOptions } from "../cluster_client/cluster_client.ts";
import { CLIENT_OPTIONS, selectOptions } from "../cluster_client/options.ts";
import { getFileNote } from "../properties/file_note.ts";

/** The options of both `connectProducer` and `connectConsumer`. Those of `connectCluster` apply. */
export interface CommonOptions
  extends Omit<ClusterClientOptions, "bootstrapControllers" | "topics" | "signal"> {
  /** Aborts connecting, or calls `close()` if the client is connected. */
  readonly signal?: AbortSignal;
  /**
   * Whether the cluster may change some options while the client runs (`enable.dynamic.config`,
   * KIP-649). The default, `"auto"`, first checks that the brokers support it.
   */
  readonly enableDynamicConfig?: "auto" | boolean;
}

/** The options of `close()`. */
export interface CloseOptions {
  /** The time limit in milliseconds. Connections that are still busy then are closed. */
  readonly timeoutMs?: number;
}

/** The settings that both clients read, with their defaults. */
export interface CommonSettings extends
  Pick<
    ClusterSettings,
    | "clientId"
    | "requestTimeoutMs"
    | "receiveMaxFrameBytes"
    | "defaultApiTimeoutMs"
    | "retryBackoffMs"
    | "retryBackoffMaxMs"
    | "metadataMaxAgeMs"
    | "metadataMaxIdleMs"
  >,
  Required<Pick<CommonOptions, "enableDynamicConfig">> {
  /** The options for `connectCluster`. */
  readonly cluster: ClusterClientOptions;
}

/** A table of the options that a producer or a consumer adds to `CommonOptions`. */
export type OwnSettings<Options> = SettingsTable<Omit<Options, keyof CommonOptions>>;

export const COMMON_SETTINGS: { readonly enableDynamicConfig: Setting } = /* @__PURE__ */ (() => ({
  enableDynamicConfig: setting("enable.dynamic.config", oneOf("auto", true, false), "auto"),
}))();

/**
 * Validates the options that `table` declares, and fills in their defaults. `connectCluster`
 * validates the others.
 *
 * @param findConflicts Returns the issues of options that are valid one by one.
 * @throws {OptionsError} If an option is unknown or invalid.
 */
export function resolveOptions<Options extends CommonOptions, Settings extends CommonSettings>(
  givenOptions: Options,
  table: OwnSettings<Options>,
  findConflicts: (settings: Settings, options: Options) => OptionIssue[],
): Settings {
  const own = { ...COMMON_SETTINGS, ...table };
  const { bootstrapControllers: _, transport: __, ...clusterSettings } = CLUSTER_SETTINGS;
  const inherited = Object.keys({ ...clusterSettings, ...CLIENT_OPTIONS });
  const checks = {
    ...Object.fromEntries(inherited.map((name) => [name, anyValue])),
    bootstrapServers: required(clusterSettings.bootstrapServers),
    ...own,
  };
  const options = selectOptions(givenOptions, checks);
  const problems = getFileNote(givenOptions).problems.filter(({ option }) =>
    option === undefined || option in own && Object(options)[option] === undefined
  );
  throwOnErrors([...problems.map(({ issue }) => issue), ...findOptionIssues(options, checks)]);
  const cluster = Object.entries(options).filter(([name]) => inherited.includes(name));
  const settings = {
    ...applyDefaults<Settings>({ ...clusterSettings, ...own }, options),
    cluster: Object.fromEntries(cluster),
  };
  throwOnErrors(findConflicts(settings, options));
  return settings;
}

/** @throws {OptionsError} If an option is unknown or invalid. */
export function validateCloseOptions(options: CloseOptions): void {
  validateOptions(options, { timeoutMs: anInteger(0) });
}
