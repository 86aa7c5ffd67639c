/**
 * A client's configuration that is kept in the cluster (KIP-649, revision 1): a machine that follows it, the translation
 * to and from DescribeConfigs, and what a broker would do, for emulators. An experiment: no released broker has it.
 *
 * @module
 */
export {
  type AlterClientConfigsOptions,
  clientConfigPath,
  ClientConfigStore,
  type DescribeClientConfigsOptions,
  type SessionLimits,
} from "./broker_side.ts";
export { DynamicConfig } from "./dynamic_config.ts";
export type {
  ConfigChange,
  ConfigSource,
  DescribeAction,
  DynamicConfigEffect,
  DynamicConfigEvent,
} from "./effects.ts";
export type {
  DescribedEntry,
  DescribedReport,
  DynamicConfigCommand,
  DynamicConfigInput,
  DynamicConfigReport,
} from "./inputs.ts";
export type { DynamicConfigOptions, StaticConfig } from "./options.ts";
export { parseDynamicConfigProperties } from "./settings.ts";
export { createDescribeRequest, toDescribedReport } from "./translate.ts";
export type { Json } from "./effects.ts";
export type {
  CommandResult,
  Machine,
  RejectionReason,
  Tick,
} from "../../client/machine/machine.ts";
export { type OptionIssue, OptionsError } from "../../protocol/options/options_error.ts";
export {
  type ConfigFollower,
  type ConfigSource as ConfigClient,
  followConfig,
  type FollowedValues,
  type FollowOptions,
} from "./follow_config.ts";
