import type { Tick } from "../machine/machine.ts";
import {
  aBoolean,
  anArrayOf,
  aString,
  type Check,
  invalidOption,
  nullable,
} from "../../protocol/options/validate.ts";
import { START_CHECKS, type StaticConfig } from "./options.ts";

/**
 * An input of {@linkcode DynamicConfig}. `start`, `enable` and `stop` are commands and can be
 * rejected. The others are reports and are always accepted.
 */
export type DynamicConfigInput =
  /** Starts the machine. Only the first `start` is accepted. */
  | {
    readonly type: "start";
    readonly role: "producer" | "consumer";
    readonly config: StaticConfig;
  }
  /** Resumes polling, or pauses it and reverts to the static config. */
  | { readonly type: "enable"; readonly enabled: boolean }
  /** Reverts to the static config and closes the machine. */
  | { readonly type: "stop" }
  /** A broker is available for requests. */
  | { readonly type: "nodeReady" }
  | DescribedReport
  /** The request for a `describe` action received no response. */
  | { readonly type: "describeFailed"; readonly reason: string }
  /** The client has returned to its bootstrap servers, so the cluster may be a different one. */
  | { readonly type: "rebootstrapped" }
  /** JoinGroup failed with this error code. */
  | { readonly type: "joinRejected"; readonly errorCode: number }
  | Tick;

/** The response to a `describe` action. Create it with {@linkcode toDescribedReport}. */
export interface DescribedReport {
  /** Identifies the input. */
  readonly type: "described";
  /** The Kafka error code, or 0 on success. */
  readonly errorCode: number;
  /** The resource type in the response. */
  readonly resourceType: number;
  /** The resource name in the response. */
  readonly resourceName: string;
  /** The configs. `source` is 7 for the client ID's own value and 8 for the default. */
  readonly entries: readonly {
    readonly name: string;
    readonly value: string | null;
    readonly isSensitive: boolean;
    readonly source: number;
  }[];
}

export type ConfigEntry = DescribedReport["entries"][number];
export type StartCommand = Extract<DynamicConfigInput, { readonly type: "start" }>;

/** The checks for the fields of an object. Only nested ones can be optional. Extra ones are ignored. */
type Fields = { readonly [name: string]: Check };

const INPUT_FIELDS: ReadonlyMap<string, Fields> = /* @__PURE__ */ (() => {
  const integer: Check = { expected: "an integer", test: Number.isInteger };
  const entry = { name: aString, value: nullable(aString), isSensitive: aBoolean, source: integer };
  const anEntry: Check = {
    expected: "an object with name, value, isSensitive and source",
    test: (value) => findInvalidField(value, entry) === undefined,
  };
  const fields: Record<DynamicConfigInput["type"], Fields> = {
    start: START_CHECKS,
    enable: { enabled: aBoolean },
    stop: {},
    nodeReady: {},
    described: {
      errorCode: integer,
      resourceType: integer,
      resourceName: aString,
      entries: anArrayOf(anEntry),
    },
    describeFailed: { reason: aString },
    rebootstrapped: {},
    joinRejected: { errorCode: integer },
    tick: {},
  };
  return new Map(Object.entries(fields));
})();

/** Throws a `TypeError` if the type of an input is unknown, or a field is missing or invalid. */
export function checkInput(input: DynamicConfigInput): void {
  const fields = INPUT_FIELDS.get(input?.type);
  if (fields === undefined) throw new TypeError(`Unknown input type "${String(input?.type)}"`);
  const issue = findInvalidField(input, fields);
  if (issue === undefined) return;
  throw new TypeError(`Invalid ${issue.setting} in the "${input.type}" input: ${issue.message}`);
}

function findInvalidField(
  object: unknown,
  fields: Fields,
  prefix = "",
): ReturnType<typeof invalidOption> | undefined {
  for (const name in fields) {
    const check = fields[name]!;
    const value = (object as Record<string, unknown> | null)?.[name];
    if (value === undefined && prefix !== "" && !check.required) continue;
    if (!check.test(value)) return invalidOption(prefix + name, check.expected, value);
    const nested = check.fields && findInvalidField(value, check.fields, `${prefix}${name}.`);
    if (nested) return nested;
  }
  return undefined;
}
