import { type OptionIssue, OptionsError } from "../../protocol/options/options_error.ts";
import { throwOnErrors } from "../../protocol/options/validate.ts";
import {
  getProperty,
  parseProperties,
  type Properties,
  type Setting,
  settingError,
  validateProperties,
} from "../machine/settings.ts";
import { NEEDS_PLATFORM, parseSecurityProperties } from "../properties/security.ts";
import { parseRedirector } from "../redirect/parse.ts";
import type { SaslOptions } from "./sasl_options.ts";
import type { ConnectionOptions } from "./options.ts";
import { CONNECTION_SETTINGS } from "./settings.ts";

/**
 * Converts Kafka properties, such as `connect.timeout.ms`, to the options of a connection.
 *
 * It reads every property of {@linkcode ConnectionSettings}, `client.id`, `broker.redirector`,
 * `security.protocol`, and the credentials for PLAIN and SCRAM. Other properties are ignored, unless
 * they are security settings. For trust stores and key stores, use `readClientProperties`.
 *
 * @throws {OptionsError} If a value is invalid or a security setting cannot be applied. The message
 *   never contains credentials.
 * @example
 * ```ts
 * import assert from "node:assert/strict";
 * import { parseConnectionProperties } from "kafka-wire/client";
 *
 * const options = parseConnectionProperties({ "connect.timeout.ms": "3000", "group.id": "g" });
 * assert.deepEqual(options, { connectTimeoutMs: 3000 });
 * ```
 */
export function parseConnectionProperties(
  properties: { readonly [name: string]: string },
): Partial<ConnectionOptions> & { readonly sasl?: SaslOptions } {
  validateProperties(properties);
  const issues: OptionIssue[] = [];
  const security = parsePortableSecurity(properties, issues);
  return { ...parseClientProperties(CONNECTION_SETTINGS, properties, issues), ...security };
}

/** Parses the security properties that need neither files nor the TLS API of a runtime. */
export function parsePortableSecurity(
  properties: Properties,
  issues: OptionIssue[],
): { readonly tls?: boolean; readonly sasl?: SaslOptions } {
  const { tls, ...sasl } = parseSecurityProperties(properties, issues);
  if (typeof tls === "object") issues.push(settingError("UNSUPPORTED", "ssl.*", NEEDS_PLATFORM));
  return typeof tls === "boolean" ? { tls, ...sasl } : sasl;
}

/**
 * Parses the properties in `table`, and `client.id` and `broker.redirector`.
 *
 * @param earlierIssues Issues that the caller has found, to be thrown in the same error.
 */
export function parseClientProperties(
  table: { readonly [option: string]: Setting },
  properties: Properties,
  earlierIssues: readonly OptionIssue[],
): Omit<Partial<ConnectionOptions>, "sasl"> {
  const { options, issues } = parseProperties(table, properties);
  const clientId = getProperty(properties, "client.id");
  if (clientId !== undefined) options["clientId"] = clientId;
  const rules = getProperty(properties, "broker.redirector");
  try {
    if (rules) options["redirector"] = parseRedirector(rules);
  } catch (error) {
    if (!(error instanceof OptionsError)) throw error;
    issues.push(...error.issues);
  }
  throwOnErrors([...earlierIssues, ...issues]);
  return options;
}
