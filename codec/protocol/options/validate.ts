// The library's one option validator. Callers may write plain JavaScript, so every public function
// that takes options declares a check for each of them and rejects names that it does not know.

import { escapeControls, quote } from "../wire/escape.ts";
import { type OptionIssue, OptionsError } from "./options_error.ts";
import { suggestNames } from "./suggest.ts";

/** Describes the valid values of one option. */
export interface Check {
  /** The valid values in words, to follow "expected": `an integer from 0 to 9`. */
  readonly expected: string;
  /** Returns whether a value is valid. It is never called with `undefined`. */
  readonly test: (value: unknown) => boolean;
  /** Rejects `undefined`. Options are optional by default. */
  readonly required?: boolean;
  /** Keeps an invalid value out of the error message. */
  readonly secret?: boolean;
  /** For an option that is an object, the checks of its fields. */
  readonly fields?: { readonly [name: string]: Check };
  /** For an option that is an object with arbitrary keys, the check of each value. */
  readonly values?: Check;
  /** For an option that is an array, the check of each element. */
  readonly element?: Check;
  /** Kafka's name for the option, such as `linger.ms`. */
  readonly property?: string;
}

/** A check for every property of `Options`. The compiler reports a missing one. */
export type Checks<Options> = { readonly [Name in keyof Required<Options>]: Check };

/** Like `Required`, but also removes the `undefined` that every optional option accepts. */
export type Defined<Options> = { [Name in keyof Options]-?: Exclude<Options[Name], undefined> };

export const MAX_INT32 = 2_147_483_647;

/**
 * Our options for those names of kafkajs for which spelling suggests nothing, or the wrong one. A
 * name that ends with a dot stands for all of Java's properties that start with it.
 */
const EQUIVALENTS: { readonly [name: string]: string } = {
  allowAutoTopicCreation: "allowAutoCreateTopics",
  autoCommit: "enableAutoCommit",
  brokers: "bootstrapServers",
  connectionTimeout: "connectTimeoutMs",
  createPartitioner: "partitioner",
  fromBeginning: "autoOffsetReset",
  idempotent: "enableIdempotence",
  maxBytes: "fetchMaxBytes",
  maxBytesPerPartition: "maxPartitionFetchBytes",
  maxWaitTimeInMs: "fetchMaxWaitMs",
  minBytes: "fetchMinBytes",
  partitionAssigners: "partitionAssignmentStrategy",
  readUncommitted: "isolationLevel",
  rebalanceTimeout: "maxPollIntervalMs",
  retry: "deliveryTimeoutMs",
  "sasl.": "sasl",
  "security.": "tls",
  ssl: "tls",
  "ssl.": "tls",
};

/**
 * Validates `options` against `checks`.
 *
 * @throws {OptionsError} If `options` is not an object, or an option is unknown, missing or invalid.
 */
export function validateOptions<Options>(options: Options, checks: Checks<Options>): void {
  throwOnErrors(findOptionIssues(options, checks as { [name: string]: Check }));
}

/**
 * Returns the issues of `options`, for callers that add issues of their own before they throw.
 *
 * @param path The name of `options` itself, if it is nested in other options.
 */
export function findOptionIssues(
  options: unknown,
  checks: { readonly [name: string]: Check },
  path?: string,
): OptionIssue[] {
  if (!isRecord(options)) {
    // A string in place of the options may be a URL with a password, or a private key.
    return [invalidOption(path ?? "options", "an object", options, typeof options === "string")];
  }
  const prefix = path === undefined ? "" : `${path}.`;
  const issues: OptionIssue[] = [];
  for (const name of Object.keys(options)) {
    if (!Object.hasOwn(checks, name)) issues.push(unknownOption(name, checks, prefix));
  }
  for (const name in checks) {
    const value = options[name];
    if (value === undefined && !checks[name]!.required) continue;
    issues.push(...findValueIssues(value, checks[name]!, prefix + name));
  }
  return issues;
}

/** Returns the issues of one value. Of an array or a record, it reports the first invalid entry. */
function findValueIssues(
  value: unknown,
  check: Check,
  setting: string,
  secret = check.secret,
): OptionIssue[] {
  const { expected, test, fields, values, element } = check;
  const entryCheck = Array.isArray(value) ? element : isRecord(value) && values;
  if (entryCheck) {
    const entries = Array.isArray(value) ? value.entries() : Object.entries(value as object);
    for (const [key, entry] of entries) {
      const path = setting + (typeof key === "number" ? `[${key}]` : `.${escapeControls(key)}`);
      const issues = findValueIssues(entry, entryCheck, path, secret || entryCheck.secret);
      if (issues.length > 0) return issues;
    }
  }
  if (value === undefined || !test(value)) return [invalidOption(setting, expected, value, secret)];
  return fields && isRecord(value) ? findOptionIssues(value, fields, setting) : [];
}

/** Throws an {@linkcode OptionsError} with all `issues` if at least one of them is an error. */
export function throwOnErrors(issues: readonly OptionIssue[]): void {
  if (issues.some(({ level }) => level === "error")) throw new OptionsError(issues);
}

/** Returns the issue for an option whose value is not what was `expected`. */
export function invalidOption(
  setting: string,
  expected: string,
  value: unknown,
  secret = false,
): OptionIssue {
  let found = describeValue(value, secret);
  // "Expected a string in PEM format, found a string" would contradict itself.
  const isSameKind = `or ${expected}`.replace("non-empty ", "").includes(`or ${found}`);
  if (isSameKind) found = found.replace(/^an? /, "another ");
  const message = `expected ${expected}, found ${found}`;
  return { level: "error", code: "RANGE", setting, message };
}

function unknownOption(name: string, checks: Record<string, Check>, prefix: string): OptionIssue {
  const known = Object.keys(checks);
  const equivalent = EQUIVALENTS[name.replace(/\..*/, ".")];
  const nearest = known.find((it) => checks[it]!.property === name || it === equivalent) ??
    suggestNames(name, known)[0];
  const hint = nearest === undefined ? "" : ` Did you mean "${prefix}${nearest}"?`;
  const message = `Unknown option ${describeValue(prefix + name)}.${hint}`;
  return { level: "error", code: "UNKNOWN", setting: prefix + name, message };
}

/** Shows primitives only, because objects and functions can contain credentials. */
export function describeValue(value: unknown, secret = false): string {
  if (value === null || value === undefined) return String(value);
  if (Array.isArray(value)) return value.length > 0 ? "an array" : "an empty array";
  if (isPromise(value)) return "a promise";
  if (ArrayBuffer.isView(value)) return "bytes";
  if (typeof value === "object") {
    return Symbol.iterator in value ? "a Map or another collection" : "an object";
  }
  if (secret && value === "") return "an empty string";
  if (secret || typeof value === "function") return `a ${typeof value}`;
  if (typeof value === "string") return quote(value);
  return typeof value === "bigint" ? `${value}n` : String(value);
}

/** Returns whether a value is a promise, which usually means that the caller forgot to await it. */
export function isPromise(value: unknown): value is Promise<unknown> {
  return value instanceof Promise;
}

/** A promise or a Map has no properties, so it would pass for an object that sets no option. */
export function isRecord(value: unknown): value is { readonly [name: string]: unknown } {
  return typeof value === "object" && value !== null && !(Symbol.iterator in value) &&
    !isPromise(value) && typeof (value as Date).getTime !== "function";
}

/** Accepts any value, for an option that is validated elsewhere. */
export const anyValue: Check = { expected: "any value", test: () => true };

/** Accepts `true` and `false`. */
export const aBoolean: Check = {
  expected: "true or false",
  test: (value) => typeof value === "boolean",
};

/** Accepts any string. */
export const aString: Check = { expected: "a string", test: (value) => typeof value === "string" };

/**
 * Accepts the host that the proxy or a fake cluster reports to clients. It may be an IPv6 address.
 */
export const anAdvertisedHost: Check = {
  expected: "a host without a port (each broker is advertised with the port that it has here, " +
    "so publish or forward the ports under the same numbers)",
  test: (value) => typeof value === "string" && !/^[^:]*:[^:]*$|\]:/.test(value),
};

/** Accepts any function. */
export const aFunction: Check = {
  expected: "a function",
  test: (value) => typeof value === "function",
};

/** Accepts an integer from `min` to `max`, inclusive. */
export function anInteger(min: number, max: number = MAX_INT32): Check {
  return {
    expected: `an integer from ${min} to ${max}`,
    test: (value) => Number.isInteger(value) && min <= Number(value) && Number(value) <= max,
  };
}

/** Accepts a number of at least `min`, including fractions and `Infinity`. */
export function aNumber(min: number): Check {
  return {
    expected: `a number of at least ${min}`,
    test: (value) => typeof value === "number" && value >= min,
  };
}

/** Accepts exactly these values. */
export function oneOf(...values: readonly (string | number | boolean | null)[]): Check {
  return {
    expected: `one of ${values.map((value) => JSON.stringify(value)).join(", ")}`,
    test: (value) => values.includes(value as string),
  };
}

/** Accepts an array whose elements all pass `element`. */
export function anArrayOf(element: Check): Check {
  return {
    expected: `an array in which each element is ${element.expected}`,
    test: (value) =>
      Array.isArray(value) && [...value].every((item) => item !== undefined && element.test(item)),
    element,
  };
}

/** Accepts an object. With `fields`, its properties are validated as nested options. */
export function anObject(fields?: { readonly [name: string]: Check }): Check {
  return { expected: "an object", test: isRecord, ...(fields && { fields }) };
}

/** Accepts an object with any keys, whose values all pass `values`. */
export function aRecordOf(values: Check): Check {
  return { ...anObject(), values };
}

/** Accepts what either check accepts. */
export function either(first: Check, second: Check): Check {
  return {
    ...first,
    ...second,
    expected: `${first.expected}, or ${second.expected}`,
    test: (value) => first.test(value) || second.test(value),
  };
}

/** Also accepts `null`. */
export function nullable(check: Check): Check {
  return either(check, { expected: "null", test: (value) => value === null });
}

/** Makes an option mandatory. */
export function required(check: Check): Check & { readonly required: true } {
  return { ...check, required: true };
}
