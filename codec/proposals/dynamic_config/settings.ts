// The settings: their defaults, what is valid, and the names of their properties.

import {
  applyDefaults,
  aProtocolString,
  aSeed,
  parseProperties,
  setting,
  type SettingsTable,
  withDefault,
} from "../../client/machine/settings.ts";
import {
  aBoolean,
  anInteger,
  type Check,
  oneOf,
  required,
  throwOnErrors,
  validateOptions,
} from "../../protocol/options/validate.ts";
import type { DynamicConfigOptions } from "./options.ts";

/** Every option, with its value. */
export type Settings = Required<DynamicConfigOptions>;

/** Types of resources that released brokers answer for with something else, as success (connection D1). */
const TAKEN: unknown[] = [2, 4, 8, 16, 32];

const aResourceType: Check = {
  expected: `an integer from 1 to 127 other than 2, 4, 8, 16 and 32`,
  test: (value) => anInteger(1, 127).test(value) && !TAKEN.includes(value),
};

const SETTINGS: SettingsTable<DynamicConfigOptions> = /* @__PURE__ */ (() => ({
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

/**
 * All settings, those that are not given by their defaults.
 *
 * @throws {OptionsError} If the options cannot work.
 */
export function settingsOf(options: DynamicConfigOptions): Settings {
  validateOptions(options, SETTINGS);
  return applyDefaults(SETTINGS, options);
}

/**
 * Options from Kafka property names: `enable.dynamic.config`, `dynamic.config.resource.type`, `dynamic.config.gate.ms`,
 * `dynamic.acks.lock`, and those that Kafka has: `client.id`, `request.timeout.ms`, `metadata.max.age.ms`,
 * `retry.backoff.ms`, `retry.backoff.max.ms`.
 *
 * Properties of other names are left to whoever knows them. An empty `client.id` counts as none, as in Kafka.
 *
 * @throws {OptionsError} If values cannot work; it lists every finding.
 * @example
 * ```ts
 * import { parseDynamicConfigProperties } from "kafka-wire/dynamic-config";
 * const options = parseDynamicConfigProperties({ "enable.dynamic.config": "false", "group.id": "g" });
 * if (JSON.stringify(options) !== '{"enabled":false}') throw new Error("Cannot match the options");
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
