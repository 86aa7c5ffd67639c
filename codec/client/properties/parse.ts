// Converts Kafka properties to options, by the property names in the tables of options.

import type { OptionIssue } from "../../protocol/options/options_error.ts";
import { invalidOption, throwOnErrors } from "../../protocol/options/validate.ts";
import { CLUSTER_OPTIONS, type ClusterOptions } from "../cluster/options.ts";
import { REDIRECTOR_OPTION } from "../cluster_client/options.ts";
import type { SaslOptions } from "../connection/sasl_options.ts";
import { type AnyTable, catchIssues, settingError, type Values } from "../machine/options.ts";
import { getProperty, type Properties, validateProperties } from "./properties.ts";
import { NEEDS_PLATFORM, parseSecurityProperties } from "./security.ts";

/**
 * Converts Kafka properties, such as `bootstrap.servers`, to the options of a cluster.
 *
 * It reads the timeouts and limits of {@linkcode ClusterOptions}, `client.id`, `broker.redirector`,
 * `security.protocol`, and the credentials for PLAIN and SCRAM. Other properties are ignored, unless
 * they are security settings. For trust stores and key stores, use `readClientProperties`.
 *
 * @throws {OptionsError} If a value is invalid or a security setting cannot be applied. The message
 *   never contains credentials.
 * @example
 * ```ts
 * import assert from "node:assert/strict";
 * import { parseClusterProperties } from "kafka-wire/client";
 *
 * const options = parseClusterProperties({
 *   "bootstrap.servers": "b1:9092,b2:9092",
 *   "retry.backoff.ms": "50",
 *   "acks": "1",
 * });
 * assert.deepEqual(options, { bootstrapServers: "b1:9092,b2:9092", retryBackoffMs: 50 });
 * ```
 */
export function parseClusterProperties(
  properties: { readonly [name: string]: string },
): Partial<ClusterOptions> & { readonly sasl?: SaslOptions } {
  validateProperties(properties);
  const issues: OptionIssue[] = [];
  const security = parseSecurityProperties(properties, issues);
  if (typeof security.tls === "object") {
    issues.push(settingError("UNSUPPORTED", "ssl.*", NEEDS_PLATFORM));
  }
  const { options, problems } = parseProperties(
    { ...CLUSTER_OPTIONS, redirector: REDIRECTOR_OPTION },
    properties,
  );
  throwOnErrors([...issues, ...problems.map(({ issue }) => issue)]);
  return { ...options, ...security } as Values; // An object in `tls` has been rejected.
}

/** Why a property cannot be applied, and the option that can replace it, if there is one. */
export interface Problem {
  readonly option?: string;
  readonly issue: OptionIssue;
}

/** Converts the properties that `table` declares to options. Other properties are ignored. */
export function parseProperties(
  table: AnyTable,
  properties: Properties,
): { readonly options: Values; readonly problems: Problem[] } {
  const options: Values = {};
  const problems: Problem[] = [];
  for (const [option, { property, test, expected, convert }] of Object.entries(table)) {
    const text = property && getProperty(properties, property);
    if (property === undefined || text === undefined) continue;
    const value = listInterpretations(text).find(test);
    const issues = value === undefined
      ? [invalidOption(property, expected, text)]
      : catchIssues(() => options[option] = convert ? convert(value as never, property) : value);
    problems.push(...issues.map((issue) => ({ option, issue })));
  }
  return { options, problems };
}

/** Lists the values that a property's text can stand for. As in Kafka, keywords ignore case. */
function listInterpretations(text: string): unknown[] {
  const lowerCase = text.toLowerCase();
  const values: unknown[] = [text, lowerCase, text.toUpperCase()];
  if (text === "null") values.push(null);
  if (lowerCase === "true" || lowerCase === "false") values.unshift(lowerCase === "true");
  if (/^-?\d+$/.test(text)) values.unshift(Number(text));
  // Some durations are a long in Java, and its maximum is a common way to say "never".
  if (/^[1-9]\d{10,}$/.test(text)) values.push(2_147_483_647);
  return values;
}
