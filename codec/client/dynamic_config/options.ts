import {
  applyDefaults,
  aProtocolString,
  aSeed,
  parseProperties,
  setting,
  type SettingsTable,
  withDefault,
} from "../machine/settings.ts";
import { ConfigResourceType } from "../../protocol/enums.ts";
import {
  aBoolean,
  anInteger,
  anObject,
  type Check,
  type Checks,
  oneOf,
  required,
  throwOnErrors,
  validateOptions,
} from "../../protocol/options/validate.ts";

/** The options of {@linkcode DynamicConfig}. Times are in milliseconds. */
export interface DynamicConfigOptions {
  /** Seeds the jitter. Only the low 32 bits are used. */
  readonly seed: number;
  /** `client.id`. If it is empty, only the default for all clients is read. */
  readonly clientId: string;
  /** Set this if `clientId` was generated. Only the default is read then. Defaults to `false`. */
  readonly clientIdGenerated?: boolean;
  /** `dynamic.config.resource.type`: the config resource type of clients. Defaults to 9. */
  readonly resourceType?: number;
  /**
   * `enable.dynamic.config`: whether to poll from the start. If the broker lacks support, `true`
   * emits a warning and `auto` does not. Defaults to `auto`.
   */
  readonly enabled?: "auto" | boolean;
  /**
   * `dynamic.config.gate.ms`: how long a consumer's first JoinGroup waits for the first response.
   * Defaults to 3,000.
   */
  readonly gateMs?: number;
  /** `dynamic.acks.lock`: the flag of `acksLocked` that applies. Defaults to `effective`. */
  readonly acksLock?: "effective" | "explicit";
  /** `request.timeout.ms`, which caps `gateMs`. Defaults to 30,000. */
  readonly requestTimeoutMs?: number;
  /** `metadata.max.age.ms`: the polling interval, with ±10 % jitter. Defaults to 300,000. */
  readonly metadataMaxAgeMs?: number;
  /** `retry.backoff.ms`: the initial delay after a failed request. Defaults to 100. */
  readonly retryBackoffMs?: number;
  /** `retry.backoff.max.ms`: the longest delay after a failed request. Defaults to 1,000. */
  readonly retryBackoffMaxMs?: number;
}

/**
 * The application's own configuration. It applies wherever the cluster sets no value. A producer
 * needs only `acks` and `acksLocked`, and a consumer only the other settings.
 */
export interface StaticConfig {
  /** `acks`, where -1 means `all`. Defaults to -1. */
  readonly acks?: -1 | 0 | 1;
  /**
   * Whether idempotence or transactions require `acks=all`. `effective` is whether they are in use,
   * even by default; `explicit` is whether the application enabled them itself. Both default
   * to `false`.
   */
  readonly acksLocked?: { readonly effective: boolean; readonly explicit: boolean };
  /** `session.timeout.ms`. Defaults to 45,000. */
  readonly sessionTimeoutMs?: number;
  /** `heartbeat.interval.ms`, which must be below the session timeout. Defaults to 3,000. */
  readonly heartbeatIntervalMs?: number;
  /**
   * `group.protocol`. With `consumer` (KIP-848), the broker controls both times. Defaults to
   * `classic`.
   */
  readonly groupProtocol?: "classic" | "consumer";
}

/** Fills in the defaults of a static config. */
export function completeStaticConfig({
  acks = -1,
  acksLocked = { effective: false, explicit: false },
  sessionTimeoutMs = 45_000,
  heartbeatIntervalMs = 3_000,
  groupProtocol = "classic",
}: StaticConfig): Required<StaticConfig> {
  return { acks, acksLocked, sessionTimeoutMs, heartbeatIntervalMs, groupProtocol };
}

/** A released broker would report success for these types and describe some other resource. */
const RESERVED_RESOURCE_TYPES: unknown[] = Object.values(ConfigResourceType);

const aResourceType: Check = {
  expected: "an integer from 1 to 127 other than 2, 4, 8, 16 and 32",
  test: (value) => anInteger(1, 127).test(value) && !RESERVED_RESOURCE_TYPES.includes(value),
};

export const SETTINGS: SettingsTable<DynamicConfigOptions> = /* @__PURE__ */ (() => ({
  seed: aSeed,
  clientIdGenerated: withDefault(aBoolean, false),
  clientId: setting("client.id", required(aProtocolString)),
  enabled: setting("enable.dynamic.config", oneOf("auto", true, false), "auto"),
  resourceType: setting("dynamic.config.resource.type", aResourceType, 9),
  gateMs: setting("dynamic.config.gate.ms", anInteger(0), 3_000),
  acksLock: setting("dynamic.acks.lock", oneOf("effective", "explicit"), "effective"),
  requestTimeoutMs: setting("request.timeout.ms", anInteger(1), 30_000),
  metadataMaxAgeMs: setting("metadata.max.age.ms", anInteger(0), 300_000),
  retryBackoffMs: setting("retry.backoff.ms", anInteger(0), 100),
  retryBackoffMaxMs: setting("retry.backoff.max.ms", anInteger(0), 1_000),
}))();

/** The checks of `role` and `config`, for the `start` command and for `followConfig`. */
export const START_CHECKS: { readonly role: Check; readonly config: Check } =
  /* @__PURE__ */ (() => {
    const aTime = { expected: "an integer", test: Number.isInteger };
    const config: Checks<StaticConfig> = {
      acks: oneOf(-1, 0, 1),
      acksLocked: anObject({ effective: required(aBoolean), explicit: required(aBoolean) }),
      sessionTimeoutMs: aTime,
      heartbeatIntervalMs: aTime,
      groupProtocol: oneOf("classic", "consumer"),
    };
    return { role: required(oneOf("producer", "consumer")), config: required(anObject(config)) };
  })();

/** Validates the options and fills in their defaults. */
export function resolveOptions(options: DynamicConfigOptions): Required<DynamicConfigOptions> {
  validateOptions(options, SETTINGS);
  return applyDefaults(SETTINGS, options);
}

/**
 * Converts Kafka properties to options. It reads the properties named in
 * {@linkcode DynamicConfigOptions} and ignores all others. As in Kafka, an empty `client.id` counts
 * as unset.
 *
 * @throws {OptionsError} If a value is invalid.
 * @example
 * ```ts
 * import assert from "node:assert/strict";
 * import { parseDynamicConfigProperties } from "kafka-wire/dynamic-config";
 *
 * const properties = { "enable.dynamic.config": "false", "group.id": "billing" };
 * assert.deepEqual(parseDynamicConfigProperties(properties), { enabled: false });
 * ```
 */
export function parseDynamicConfigProperties(
  properties: { readonly [name: string]: string },
): Partial<DynamicConfigOptions> {
  const { options, issues } = parseProperties(SETTINGS, properties);
  throwOnErrors(issues);
  if (options["clientId"] === "") delete options["clientId"];
  return options;
}
