// Each machine and client declares its options in one table. A row has the option's check, and its
// Java property name and default if it has them. `resolveOptions` turns the options that a user has
// passed into settings, which are valid and complete.

import { type OptionIssue, OptionsError } from "../../protocol/options/options_error.ts";
import {
  anObject,
  type Check,
  type Defined,
  findOptionIssues,
  throwOnErrors,
} from "../../protocol/options/validate.ts";
import { isWellFormed } from "../../protocol/wire/writer.ts";

/** A row of a table of options. */
export interface Option extends Check {
  readonly property?: string;
  /** A value, or a function of the settings in the rows above and of the options as passed. */
  readonly defaultValue?: unknown;
  /** Returns the setting for a value that has passed the check. It may throw an `OptionsError`. */
  readonly convert?: ((value: never, name: string) => unknown) | undefined;
}

/** The options with their defaults filled in. Those named in `Unset` have no default. */
export type Resolved<Options, Unset extends keyof Options = never> =
  & Defined<Omit<Options, Unset>>
  & Pick<Options, Unset>;

/**
 * A table with a row for each setting. The compiler reports a missing row, and a default that is
 * missing or has the wrong type.
 */
export type OptionTable<Settings> = {
  readonly [Name in keyof Required<Settings>]:
    & Option
    & (undefined extends Settings[Name] ? { readonly defaultValue?: undefined }
      : { readonly required: true } | { readonly defaultValue: Default<Settings[Name]> });
};

type Default<Value> = Value | ((settings: never, options: never) => Value);
export type AnyTable = { readonly [name: string]: Option };
export type Values = { [name: string]: unknown };

/** Declares an option that a Java property sets too. */
export function property<const Value = undefined>(
  name: string,
  check: Check & Pick<Option, "convert">,
  defaultValue?: Value,
): Option & { readonly defaultValue: NoInfer<Value> } {
  return { ...check, property: name, defaultValue: defaultValue as Value };
}

/** Declares an option that has a default but no Java property. */
export function withDefault<const Value>(
  check: Check & Pick<Option, "convert">,
  defaultValue: Value,
): Option & { readonly defaultValue: NoInfer<Value> } {
  return { ...check, defaultValue };
}

/** Returns the issues of options that contradict each other. */
export type FindConflicts<Settings, Options> = (
  settings: Settings,
  options: Options,
) => OptionIssue[];

/**
 * One properties file can configure every kind of client, but a client rejects the options that it
 * does not know. So a file's options carry this function, under a symbol that a spread copies too.
 * It deletes those that `table` lacks, adds those that only this client takes from a file, and
 * returns the file's issues that concern this client.
 */
export type FileFilter = (options: Values, table: AnyTable) => OptionIssue[];

/**
 * The description of a `FileFilter`'s symbol. Each file has its own symbol, so that files can be
 * combined.
 */
export const FILE_FILTER = "kafka-wire properties file";

/**
 * Validates options, and returns a value for each row of `table`. An invalid option is replaced with
 * its default until the end, so that one error can list the problems of all the others too.
 *
 * @throws {OptionsError} If an option is unknown, missing or invalid, or conflicts with another.
 */
export function resolveOptions<Settings, Options>(
  given: Options,
  table: OptionTable<Settings>,
  findConflicts?: FindConflicts<NoInfer<Settings>, Options>,
): Settings {
  const rows = table as AnyTable;
  if (!anObject().test(given)) throwOnErrors(findOptionIssues(given, rows));
  const options = copyOptions(given as Values);
  const issues = Object.getOwnPropertySymbols(options)
    .filter(({ description }) => description === FILE_FILTER)
    .flatMap((symbol) => (Object(options)[symbol] as FileFilter)(options, rows));
  issues.push(...findOptionIssues(options, rows));

  const isInvalid = (name: string) =>
    issues.some(({ setting }) => setting.split(/[.[]/)[0] === name);
  const report = (found: readonly OptionIssue[]) =>
    issues.push(...found.filter(({ setting }) => !isInvalid(setting)));
  const settings: Values = {};
  for (const [name, { convert, defaultValue }] of Object.entries(rows)) {
    const value = options[name];
    report(catchIssues(() => {
      if (value !== undefined && !isInvalid(name)) {
        settings[name] = convert ? convert(value as never, name) : value;
      } else if (typeof defaultValue === "function") {
        settings[name] = defaultValue(settings, options);
      } else settings[name] = defaultValue;
    }));
  }
  report(findConflicts?.(settings as Settings, options as Options) ?? []);
  throwOnErrors(issues);
  return settings as Settings;
}

/**
 * Returns the options as a plain object, including inherited ones and the getters of a class. A
 * spread would drop those, and a client that loses `tls` connects without encryption.
 */
export function copyOptions<Options extends object>(options: Options): Options {
  const entries: [PropertyKey, unknown][] = [];
  for (let it = options; it && it !== Object.prototype; it = Object.getPrototypeOf(it)) {
    for (const name of Reflect.ownKeys(it)) {
      const { enumerable, get } = Object.getOwnPropertyDescriptor(it, name)!;
      // The Object.prototype of another realm has a getter for __proto__.
      if (enumerable || get && name !== "__proto__") entries.push([name, Object(options)[name]]);
    }
  }
  return Object.fromEntries(entries) as Options;
}

/** Returns the values that `table` has a row for. */
export function pickOptions<Picked>(values: object, table: object): Picked {
  return Object.fromEntries(Object.entries(values).filter(([name]) => name in table)) as Picked;
}

/** Runs `action`, and returns the issues of the `OptionsError` that it throws, if any. */
export function catchIssues(action: () => void): readonly OptionIssue[] {
  try {
    action();
    return [];
  } catch (error) {
    if (error instanceof OptionsError) return error.issues;
    throw error;
  }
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

/** Accepts a name such as a group ID. */
export const anId: Check = {
  expected: "a non-empty, well-formed string of at most 32767 bytes",
  test: (value) => value !== "" && aProtocolString.test(value),
};
