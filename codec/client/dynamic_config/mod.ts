/**
 * Dynamic client configuration (KIP-649): clients read `acks`, `session.timeout.ms` and
 * `heartbeat.interval.ms` from the cluster. {@linkcode followConfig} does this for a client.
 *
 * KIP-649 is a proposal that no Kafka release implements. This API follows its first revision
 * and may change with it.
 *
 * @experimental
 * @module
 */

// Follow a client's dynamic configuration
export { type ConfigFollower, followConfig } from "./follow_config.ts";
export type { FollowConfigOptions, StaticConfig } from "./options.ts";
export type { DynamicConfigEvent } from "../cluster_client/config_event.ts";
export { CLIENT_RESOURCE_TYPE } from "../../protocol/client_resource_type.ts";
