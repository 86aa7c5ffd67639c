/**
 * Dynamic client configuration (KIP-649): clients read `acks`, `session.timeout.ms` and
 * `heartbeat.interval.ms` from the cluster. Start with {@linkcode followConfig}.
 *
 * **Unstable.** KIP-649 is a proposal that no Kafka release implements. This API follows its first
 * revision and may change with it.
 *
 * @module
 */
export { clientConfigPath, ClientConfigStore } from "./client_config_store.ts";
export { DynamicConfig } from "./dynamic_config.ts";
export type { DynamicConfigEffect, DynamicConfigEvent } from "./effects.ts";
export {
  type ConfigClient,
  type ConfigFollower,
  followConfig,
  type FollowConfigOptions,
} from "./follow_config.ts";
export type { DescribedReport, DynamicConfigInput } from "./inputs.ts";
export { createDescribeRequest, toDescribedReport } from "./messages.ts";
export {
  type DynamicConfigOptions,
  parseDynamicConfigProperties,
  type StaticConfig,
} from "./options.ts";
