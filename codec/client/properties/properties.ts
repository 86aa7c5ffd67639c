// Reads single properties, and detects lines of a file that were joined by mistake.
//
// If a line ends in a backslash or lacks its line break, the next setting becomes part of its
// value:
//
//   client.id=orders\
//   security.protocol=SASL_SSL
//
// The client would then connect without TLS. If the second line had a password, the client would
// send it to the broker as part of its ID.

import { anObject, invalidOption, throwOnErrors } from "../../protocol/options/validate.ts";
import { escapeControls } from "../../protocol/wire/escape.ts";
import { settingError } from "../machine/options.ts";

/** Kafka properties by name, such as `{ "request.timeout.ms": "5000" }`. */
export type Properties = { readonly [name: string]: string };

/** Matches the start of a SASL or SSL setting with credentials, such as `ssl.key.password=`. */
const CREDENTIALS_SETTING =
  /(?:sasl|ssl)\.[a-z.]*(?:config|password|secret|key|pem)(?:\s*=|[:\s])/i;
const PROTOCOL_SETTING = /security\.protocol\s*[=:\s]\s*(?:SSL|SASL_)/i;
/**
 * Matches the start of a setting with any other secret, such as a schema registry's password,
 * inside the value of a property. It ignores `=>`, which is the arrow of a redirect rule.
 */
const OTHER_SECRET = /(?:password|secret|token|user\.info)\s*=(?!>)/i;
/**
 * Matches the names of the properties whose values are secrets. Such a value may rightly contain
 * text like `password=`, so that is not taken as a sign of joined lines. No error quotes these
 * values.
 */
const SECRET_PROPERTY = /jaas\.config$|password$|secret$|user\.info$/;

/**
 * Throws an `OptionsError` if `properties` is not an object, or if a value contains a security
 * setting because two lines were joined. The client would otherwise connect without that setting.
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

/**
 * Returns whether the text has a placeholder such as `${env:GROUP}`, which Java would replace with
 * a value from a config provider (KIP-421).
 */
export function hasPlaceholder(properties: Properties, text: string): boolean {
  return Boolean(getProperty(properties, "config.providers")) && /\$\{[^:}]*:/.test(text);
}

function rejectJoinedLines(name: string): void {
  const message =
    "its value contains another setting. Check that its line ends, and not with a backslash";
  throwOnErrors([settingError("SYNTAX", escapeControls(name), message)]);
}

/**
 * Returns a name in lower case and without invisible characters, such as the no-break space that
 * comes with text from a web page. In ISO 8859-1, that space is not UTF-8 and is read as U+FFFD.
 */
export function normalizeName(name: string): string {
  return name.toLowerCase().replace(/[\s\p{Cf}\uFFFD]/gu, "");
}

/**
 * Returns what all spellings of a name share, such as `group.id`, `group_id` and `groupId`. It keeps
 * a comment mark at the start, because people disable a line with `//` or `;` too.
 */
function removePunctuation(name: string): string {
  return normalizeName(name).replace(/(?!^[#!/;])\p{P}/gu, "");
}

/**
 * Returns the trimmed text of a property. It ignores the object's prototype.
 *
 * @throws {OptionsError} If the text contains something like `password=`, a sign that the next line
 *   of the file was joined to it by accident. The password could otherwise be quoted in an error,
 *   or be sent to the broker as part of `client.id`. Also if the text was not UTF-8, or if another
 *   name only looks like this one, and would be ignored as unknown.
 */
export function getProperty(properties: Properties, name: string): string | undefined {
  const letters = removePunctuation(name);
  const similar = Object.keys(properties)
    .find((it) => it !== name && removePunctuation(it) === letters);
  if (similar !== undefined) {
    let cause = "its name has the wrong punctuation";
    if (similar.toLowerCase() === name) cause = "names are case-sensitive";
    else if (normalizeName(similar) === name) {
      cause = "its name has an invisible character, such as a no-break space";
    }
    throwOnErrors([settingError("SYNTAX", escapeControls(similar), `${cause}. Write ${name}`)]);
  }
  const value = Object.hasOwn(properties, name) ? properties[name] : undefined;
  if (value === undefined) return undefined;
  const text = String(value).trim(); // JavaScript callers may pass numbers and booleans.
  if (!SECRET_PROPERTY.test(name) && OTHER_SECRET.test(text)) rejectJoinedLines(name);
  if (text.includes("\uFFFD")) {
    const message = "its value is not UTF-8. Save the file as UTF-8, or write characters outside " +
      "ASCII as \\uXXXX, which Java reads too";
    throwOnErrors([settingError("SYNTAX", escapeControls(name), message)]);
  }
  return text;
}
