import { CLIENT_RESOURCE_TYPE } from "../../protocol/client_resource_type.ts";
import { ConfigResourceType } from "../../protocol/enums.ts";
import {
  aBoolean,
  aFunction,
  anInteger,
  anObject,
  type Check,
  type Defined,
  oneOf,
  required,
} from "../../protocol/options/validate.ts";
import type { ClientEvent } from "../cluster_client/events.ts";
import { SEED_OPTION } from "../cluster_client/options.ts";
import { aClock, type Clock, createClientClock } from "../driver/clock.ts";
import {
  aProtocolString,
  type OptionTable,
  property,
  type Resolved,
  withDefault,
} from "../machine/options.ts";

/**
 * The options of {@linkcode followConfig}. Times are in milliseconds.
 *
 * @experimental
 */
export interface FollowConfigOptions {
  /** Selects the keys to follow: `acks`, or the session timeout and heartbeat interval. */
  readonly role: "producer" | "consumer";
  /** The application's own configuration. */
  readonly config: StaticConfig;
  /** `client.id`. If it is empty, only the default for all clients is read. */
  readonly clientId: string;
  /**
   * Set this if `clientId` was generated, so that no operator can have configured it. Only the
   * default for all clients is read then. Defaults to `false`.
   */
  readonly clientIdGenerated?: boolean | undefined;
  /**
   * `enable.dynamic.config`. With `"auto"`, the follower polls only after ListConfigResources has
   * shown that the broker supports KIP-649. `true` skips that probe, delays a consumer's first
   * JoinGroup, and warns if the broker lacks support. `false` sends nothing. Defaults to `"auto"`.
   */
  readonly enabled?: "auto" | boolean | undefined;
  /** The config resource type of clients. Defaults to 9. */
  readonly resourceType?: number | undefined;
  /** `request.timeout.ms`. `ConfigFollower.gate` waits no longer than this. Defaults to 30,000. */
  readonly requestTimeoutMs?: number | undefined;
  /** `metadata.max.age.ms`: the polling interval, with ±10 % jitter. Defaults to 300,000. */
  readonly metadataMaxAgeMs?: number | undefined;
  /** `retry.backoff.ms`: the initial delay after a failed request. Defaults to 100. */
  readonly retryBackoffMs?: number | undefined;
  /** `retry.backoff.max.ms`: the longest delay after a failed request. Defaults to 1,000. */
  readonly retryBackoffMaxMs?: number | undefined;
  /** Receives the `dynamicConfig` events. Without it, warnings go to `console.warn`. */
  readonly onEvent?: ((event: ClientEvent) => unknown) | undefined;
  /** Seeds the jitter. Defaults to a random seed. */
  readonly seed?: number | undefined;
  /** The source of time and timers. Defaults to the system clock. */
  readonly clock?: Clock | undefined;
}

/**
 * The application's own configuration. It applies wherever the cluster sets no value. A producer
 * needs only `acks` and `acksLocked`, and a consumer only the other settings.
 *
 * @experimental
 */
export interface StaticConfig {
  /** `acks`, where -1 means `all`. Defaults to -1. */
  readonly acks?: -1 | 0 | 1 | undefined;
  /** Whether idempotence or transactions require `acks=all`. Defaults to `false`. */
  readonly acksLocked?: boolean | undefined;
  /** `session.timeout.ms`. Defaults to 45,000. */
  readonly sessionTimeoutMs?: number | undefined;
  /** `heartbeat.interval.ms`, which must be below the session timeout. Defaults to 3,000. */
  readonly heartbeatIntervalMs?: number | undefined;
  /**
   * `group.protocol`. With `"consumer"` (KIP-848), the broker controls both times. Defaults to
   * `"classic"`.
   */
  readonly groupProtocol?: "classic" | "consumer" | undefined;
}

/**
 * The config resource types that Kafka already uses, which are not allowed as `resourceType`. A
 * broker without KIP-649 would accept them, and return the config of a topic or other resource.
 */
const RESERVED_RESOURCE_TYPES: unknown[] = /* @__PURE__ */ Object.values(ConfigResourceType);

const aResourceType: Check = {
  expected: "an integer from 1 to 127 other than 2, 4, 8, 16 and 32",
  test: (value) => anInteger(1, 127).test(value) && !RESERVED_RESOURCE_TYPES.includes(value),
};

// `test` wraps `Number.isInteger` in a function on purpose. A bundler treats reading that property
// at the top level as a possible side effect, and would keep this constant in every bundle.
const aTime: Check = { expected: "an integer", test: (value) => Number.isInteger(value) };

export const STATIC_CONFIG: OptionTable<Defined<StaticConfig>> = /* @__PURE__ */ (() => ({
  acks: withDefault(oneOf(-1, 0, 1), -1),
  acksLocked: withDefault(aBoolean, false),
  sessionTimeoutMs: withDefault(aTime, 45_000),
  heartbeatIntervalMs: withDefault(aTime, 3_000),
  groupProtocol: withDefault(oneOf("classic", "consumer"), "classic"),
}))();

export type FollowSettings = Resolved<FollowConfigOptions, "onEvent">;

export const FOLLOW_OPTIONS: OptionTable<FollowSettings> = /* @__PURE__ */ (() => ({
  role: required(oneOf("producer", "consumer")),
  config: required(anObject(STATIC_CONFIG)),
  clientId: required(aProtocolString),
  clientIdGenerated: withDefault(aBoolean, false),
  enabled: property("enable.dynamic.config", oneOf("auto", true, false), "auto"),
  resourceType: withDefault(aResourceType, CLIENT_RESOURCE_TYPE),
  requestTimeoutMs: withDefault(anInteger(1), 30_000),
  metadataMaxAgeMs: withDefault(anInteger(0), 300_000),
  retryBackoffMs: withDefault(anInteger(0), 100),
  retryBackoffMaxMs: withDefault(anInteger(0), 1_000),
  onEvent: aFunction,
  seed: SEED_OPTION,
  clock: withDefault(aClock, createClientClock),
}))();
