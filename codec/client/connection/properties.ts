import { type OptionIssue, OptionsError } from "../../protocol/options/options_error.ts";
import { throwOnErrors } from "../../protocol/options/validate.ts";
import {
  getProperty,
  parseProperties,
  type Properties,
  type Setting,
  validateProperties,
} from "../machine/settings.ts";
import { parseRedirector } from "../redirect/parse.ts";
import type { ConnectionOptions, SaslOptions } from "./options.ts";
import { CONNECTION_SETTINGS } from "./settings.ts";

/**
 * Converts Kafka properties, such as `connect.timeout.ms`, to the options of a connection.
 *
 * It reads every property of {@linkcode ConnectionSettings}, `client.id`, `broker.redirector` and
 * `sasl.mechanism`. PLAIN credentials come from `sasl.jaas.config`, or from librdkafka's
 * `sasl.username` and `sasl.password`. Other properties are ignored.
 *
 * @throws {OptionsError} If a value is invalid. The message never contains credentials.
 * @example
 * ```ts
 * import assert from "node:assert/strict";
 * import { parseConnectionProperties } from "kafka-wire";
 *
 * const options = parseConnectionProperties({ "connect.timeout.ms": "3000", "group.id": "g" });
 * assert.deepEqual(options, { connectTimeoutMs: 3000 });
 * ```
 */
export function parseConnectionProperties(
  properties: { readonly [name: string]: string },
): Partial<ConnectionOptions> {
  validateProperties(properties);
  return parseClientProperties(CONNECTION_SETTINGS, properties, []);
}

/**
 * Parses the properties in `table`, and the client ID, SASL and redirector properties.
 *
 * @param earlierIssues Issues that the caller has found, to be thrown in the same error.
 */
export function parseClientProperties(
  table: { readonly [option: string]: Setting },
  properties: Properties,
  earlierIssues: readonly OptionIssue[],
): Partial<ConnectionOptions> {
  const { options, issues } = parseProperties(table, properties);
  const clientId = getProperty(properties, "client.id");
  if (clientId !== undefined) options["clientId"] = clientId;
  const sasl = parseSasl(properties, String(options["securityProtocol"]).startsWith("SASL"));
  if (sasl) options["sasl"] = sasl;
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

function parseSasl(properties: Properties, usesSasl: boolean): SaslOptions | undefined {
  const mechanism = getProperty(properties, "sasl.mechanism") ??
    getProperty(properties, "sasl.mechanisms");
  // GSSAPI is the Java client's default, so it appears in configuration dumps that use no SASL.
  if (mechanism === undefined || mechanism === "GSSAPI" && !usesSasl) return undefined;
  const jaas = getProperty(properties, "sasl.jaas.config") ?? "";
  const username = findJaasOption(jaas, "username") ?? getProperty(properties, "sasl.username");
  const password = findJaasOption(jaas, "password") ?? getProperty(properties, "sasl.password");
  if (mechanism !== "PLAIN" || username === undefined || password === undefined) {
    return { mechanism };
  }
  return { mechanism, plain: { username, password } };
}

/** Reads an option from a JAAS entry such as `PlainLoginModule required username="alice";`. */
function findJaasOption(jaas: string, name: string): string | undefined {
  const quoted = new RegExp(`\\b${name}\\s*=\\s*"((?:[^"\\\\]|\\\\.)*)"`).exec(jaas)?.[1];
  return quoted?.replace(/\\(.)/g, "$1");
}
