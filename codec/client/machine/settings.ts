// Adds Kafka property names and defaults to the option validator. A machine declares one table of
// settings, and uses it to validate options, to fill in defaults and to parse Kafka properties.

import type { OptionIssue } from "../../protocol/options/options_error.ts";
import {
  anObject,
  type Check,
  invalidOption,
  throwOnErrors,
} from "../../protocol/options/validate.ts";
import { escapeControls } from "../../protocol/wire/escape.ts";
import { isWellFormed } from "../../protocol/wire/writer.ts";

/** Kafka properties by name, such as `{ "request.timeout.ms": "5000" }`. */
export type Properties = { readonly [name: string]: string };

/** The check of one option, with its Kafka property name and its default if it has them. */
export interface Setting extends Check {
  readonly property?: string;
  /** A value, or a function of the settings resolved so far and of the options as passed. */
  readonly defaultValue?: unknown;
}

/** A setting for every option. The table can be passed to `validateOptions` as it is. */
export type SettingsTable<Options> = { readonly [Name in keyof Required<Options>]: Setting };

type AnyTable = { readonly [option: string]: Setting };
type Values = { [option: string]: unknown };

/** Declares an option that corresponds to a Kafka property. */
export function setting(property: string, check: Check, defaultValue?: unknown): Setting {
  return { ...check, property, defaultValue };
}

/** Declares an option that has a default but no Kafka property. */
export function withDefault(check: Check, defaultValue: unknown): Setting {
  return { ...check, defaultValue };
}

/** Returns the value or the default of every option in `table`. Other options are ignored. */
export function applyDefaults<Resolved>(table: AnyTable, options: object): Resolved {
  const resolved: Values = {};
  for (const [name, { defaultValue }] of Object.entries(table)) {
    const value = (options as Values)[name];
    if (value !== undefined) resolved[name] = value;
    else if (typeof defaultValue === "function") resolved[name] = defaultValue(resolved, options);
    else resolved[name] = defaultValue;
  }
  return resolved as Resolved;
}

/** Converts the properties that `table` declares to options. Other properties are ignored. */
export function parseProperties(
  table: AnyTable,
  properties: Properties,
): { readonly options: Values; readonly issues: OptionIssue[] } {
  const options: Values = {};
  const issues: OptionIssue[] = [];
  for (const [name, { property, test, expected }] of Object.entries(table)) {
    if (property === undefined) continue;
    const text = getProperty(properties, property);
    if (text === undefined) continue;
    const value = listInterpretations(text).find(test);
    if (value === undefined) issues.push(invalidOption(property, expected, text));
    else options[name] = value;
  }
  return { options, issues };
}

/** Lists the values that a property's text can stand for. As in Kafka, keywords ignore case. */
function listInterpretations(text: string): unknown[] {
  const lowerCase = text.toLowerCase();
  const values: unknown[] = [text, lowerCase, text.toUpperCase()];
  if (text === "null") values.unshift(null);
  if (lowerCase === "true" || lowerCase === "false") values.unshift(lowerCase === "true");
  if (/^-?\d+$/.test(text)) values.unshift(Number(text));
  // Some durations are a long in Java, and its maximum is a common way to say "never".
  if (/^[1-9]\d{10,}$/.test(text)) values.push(2_147_483_647);
  return values;
}

/** The start of a setting with credentials. */
const CREDENTIALS_SETTING =
  /(?:sasl|ssl)\.[a-z.]*(?:config|password|secret|key|pem)(?:\s*=|[:\s])/i;
const PROTOCOL_SETTING = /security\.protocol\s*[=:\s]\s*(?:SSL|SASL_)/i;
/** The start of any other secret, such as a schema registry's. `=>` belongs to a redirect rule. */
const OTHER_SECRET = /(?:password|secret|token|user\.info)\s*=(?!>)/i;
/** The properties whose values no error quotes. */
const SECRET_PROPERTY = /jaas\.config$|password$|secret$|user\.info$/;

/**
 * Throws an `OptionsError` unless `properties` is an object in which no value has swallowed a
 * security setting on the next line. The client would connect without that setting.
 */
export function validateProperties(properties: Properties): void {
  if (!anObject().test(properties)) {
    throwOnErrors([invalidOption("properties", "an object", properties, true)]);
  }
  for (const [name, value] of Object.entries(properties)) {
    const hasCredentials = !SECRET_PROPERTY.test(name) && CREDENTIALS_SETTING.test(String(value));
    if (hasCredentials || PROTOCOL_SETTING.test(String(value))) rejectJoinedLines(name);
  }
}

function rejectJoinedLines(name: string): void {
  const message =
    "its value contains another setting. Check that its line ends, and not with a backslash";
  throwOnErrors([settingError("SYNTAX", escapeControls(name), message)]);
}

/**
 * Returns the trimmed text of a property. Inherited properties are ignored.
 *
 * @throws {OptionsError} If the text contains another setting, whose password could then appear in
 *   an error or, as part of `client.id`, at the broker.
 */
export function getProperty(properties: Properties, name: string): string | undefined {
  const value = Object.hasOwn(properties, name) ? properties[name] : undefined;
  if (value === undefined) return undefined;
  const text = String(value).trim(); // JavaScript callers may pass numbers and booleans.
  if (!SECRET_PROPERTY.test(name) && OTHER_SECRET.test(text)) rejectJoinedLines(name);
  return text;
}

/** Returns an error-level issue, for problems that no single check can describe. */
export function settingError(code: string, setting: string, message: string): OptionIssue {
  return { level: "error", code, setting, message };
}

/** Accepts a string that fits a Kafka STRING field, so that encoding it later cannot fail. */
export const aProtocolString: Check = {
  expected: "a well-formed string of at most 32767 bytes",
  test: (value) =>
    typeof value === "string" && isWellFormed(value) &&
    new TextEncoder().encode(value).length <= 32_767,
};

/** Accepts the seed of a machine's random number generator. */
export const aSeed: Check = { expected: "an integer", test: Number.isSafeInteger, required: true };

/** Accepts a name such as a group ID. */
export const anId: Check = {
  expected: "a non-empty, well-formed string of at most 32767 bytes",
  test: (value) => value !== "" && aProtocolString.test(value),
};
