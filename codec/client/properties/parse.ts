// Converts Kafka properties to options. The table of a client's options, such as
// `PRODUCER_OPTIONS`, says which property sets each option.

import type { OptionIssue } from "../../protocol/options/options_error.ts";
import { invalidOption } from "../../protocol/options/validate.ts";
import { type AnyTable, catchIssues, settingError, type Values } from "../machine/options.ts";
import { listNames } from "./aliases.ts";
import { getProperty, hasPlaceholder, NO_CONFIG_PROVIDERS, type Properties } from "./properties.ts";

/**
 * Why a property cannot be applied. If `option` is present, the application can avoid the problem
 * by setting that option in code.
 */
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
  for (const [option, { property: javaName, test, expected, convert }] of Object.entries(table)) {
    if (javaName === undefined) continue;
    const [property, alias] = listNames(javaName)
      .filter((name) => getProperty(properties, name) !== undefined);
    if (property === undefined) continue;
    const text = getProperty(properties, property)!;
    if (alias !== undefined && getProperty(properties, alias) !== text) {
      const message =
        `it is another name for ${property}, and has another value. Remove one of them`;
      problems.push({ option, issue: settingError("CONFLICT", alias, message) });
      continue;
    }
    if (hasPlaceholder(properties, text)) {
      problems.push({ option, issue: settingError("UNSUPPORTED", property, NO_CONFIG_PROVIDERS) });
      continue;
    }
    const value = listInterpretations(text).find(test);
    const issues = value === undefined
      ? [invalidOption(property, expected, text)]
      : catchIssues(() => options[option] = convert ? convert(value as never, property) : value);
    problems.push(...issues.map((issue) => ({ option, issue })));
  }
  return { options, problems };
}

/**
 * Lists the values that a property's text can stand for, such as the number 1 and the string "1".
 * The caller takes the first that the option accepts. As in Kafka, keywords ignore case.
 */
function listInterpretations(text: string): unknown[] {
  const lowerCase = text.toLowerCase();
  const values: unknown[] = [text, lowerCase, text.toUpperCase()];
  if (text === "null") values.push(null);
  if (lowerCase === "true" || lowerCase === "false") values.unshift(lowerCase === "true");
  if (/^-?\d+$/.test(text)) values.unshift(Number(text));
  // Some durations are a long in Java, where Long.MAX_VALUE is a common way to say "never". If an
  // option does not accept such a large number, use the largest int32 instead.
  if (/^[1-9]\d{10,}$/.test(text)) values.push(2_147_483_647);
  return values;
}
