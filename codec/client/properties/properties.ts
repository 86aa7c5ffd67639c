// Reads single properties, and keeps a security setting from getting lost in another property's value.

import { anObject, invalidOption, throwOnErrors } from "../../protocol/options/validate.ts";
import { escapeControls } from "../../protocol/wire/escape.ts";
import { settingError } from "../machine/options.ts";

/** Kafka properties by name, such as `{ "request.timeout.ms": "5000" }`. */
export type Properties = { readonly [name: string]: string };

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

export const NO_CONFIG_PROVIDERS =
  "config providers are not supported. Replace ${...} with its value";

/** Returns whether Java would replace a part of this text, such as `${env:GROUP}` (KIP-421). */
export function hasPlaceholder(properties: Properties, text: string): boolean {
  return Boolean(getProperty(properties, "config.providers")) && /\$\{[^:}]*:/.test(text);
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
