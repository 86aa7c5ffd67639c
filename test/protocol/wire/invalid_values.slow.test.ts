import { describe, expect, it } from "vitest";
import { EncodeError } from "kafka-wire";
import {
  allMessageVersions,
  type MessageVersion,
  type Plan,
  type PlannedField,
  syntheticMessageVersions,
} from "../../support/plan.ts";
import { Random } from "../../support/random.ts";
import type { Message } from "../../support/same.ts";
import { createFullMessage } from "../../support/values.ts";

/** Values of every JavaScript type, including near misses for each field type. */
const ODD: readonly unknown[] = [
  undefined,
  null,
  true,
  0,
  -0,
  -1,
  1.5,
  NaN,
  Infinity,
  -Infinity,
  127,
  128,
  -129,
  32_768,
  -32_769,
  65_536,
  2 ** 31,
  -(2 ** 31) - 1,
  2 ** 32,
  2 ** 53,
  -(2 ** 53),
  1e300,
  0n,
  -1n,
  2n ** 63n,
  -(2n ** 63n) - 1n,
  2n ** 64n,
  "",
  "x",
  "1",
  "AAAAAAAAAAAAAAAAAAAAAA",
  "\ud800",
  "\udc00\ud800",
  "a\udfffb",
  "x".repeat(60) + "\ud800",
  "x".repeat(32_767),
  "x".repeat(32_768),
  "é".repeat(16_384),
  "中".repeat(32_767),
  Symbol("x"),
  () => 1,
  new Date(0),
  new Number(1),
  new String("x"),
  Object(1n),
  { valueOf: () => 1, toString: () => "x" },
  { length: 1, 0: 1 },
  [],
  [null],
  [undefined],
  [[]],
  new Array(1),
  new Uint8Array(2),
  new Uint8ClampedArray(2),
  new Int8Array(2),
  new Uint16Array(2),
  new DataView(new ArrayBuffer(2)),
  new ArrayBuffer(2),
  Object.create(null),
  new Map(),
  new Proxy({}, {}),
];

/** Returns whether a field accepts a value, or `undefined` if that depends on its contents. */
function accepts(f: PlannedField, x: unknown): boolean | undefined {
  if (x === undefined) return undefined;
  if (x === null) return f.nullable;
  if (f.list) return Array.isArray(x) ? acceptsList(f, x) : false;
  return acceptsValue(f, x);
}

function acceptsList(f: PlannedField, list: readonly unknown[]): boolean | undefined {
  const each = Array.from(list, (x) => x === undefined || x === null ? false : acceptsValue(f, x));
  return each.includes(false) ? false : each.includes(undefined) ? undefined : true;
}

const RANGES: Readonly<Record<string, readonly [min: number, max: number]>> = {
  int8: [-128, 127],
  int16: [-32_768, 32_767],
  uint16: [0, 65_535],
  int32: [-2_147_483_648, 2_147_483_647],
  uint32: [0, 4_294_967_295],
};

function acceptsValue({ type }: PlannedField, x: unknown): boolean | undefined {
  switch (type) {
    case "struct":
      return typeof x === "object" ? undefined : false;
    case "bool":
      return typeof x === "boolean";
    case "int64":
      return typeof x === "bigint" && x >= -(2n ** 63n) && x < 2n ** 63n;
    case "float64":
      return typeof x === "number";
    case "uuid":
      return typeof x === "string" && /^[A-Za-z0-9_-]{21}[AQgw]$/.test(x);
    case "string":
      return typeof x === "string" && !/\p{Surrogate}/u.test(x) &&
        new TextEncoder().encode(x).length <= 32_767;
    case "bytes":
    case "records":
      return x instanceof Uint8Array;
    default:
      return Number.isInteger(x) && RANGES[type]![0] <= (x as number) &&
        (x as number) <= RANGES[type]![1];
  }
}

interface Case {
  readonly path: readonly (string | number)[];
  readonly message: Message;
  readonly ok: boolean | undefined;
}

/** Yields a full message for each combination of one field and one odd value. */
function* createOddMessages(plan: Plan): Iterable<Case> {
  const full = createFullMessage(plan);
  for (const f of plan.fields.filter(({ present }) => present)) {
    for (const x of ODD) {
      yield { path: [f.name], message: { ...full, [f.name]: x }, ok: accepts(f, x) };
      if (!f.list) continue;
      const ok = acceptsList(f, [x]);
      yield { path: [f.name, 0], message: { ...full, [f.name]: [x] }, ok };
    }
    for (const { path, message, ok } of f.struct ? createOddMessages(f.struct) : []) {
      const value = f.list ? [message] : message;
      const around = f.list ? [f.name, 0] : [f.name];
      yield { path: [...around, ...path], message: { ...full, [f.name]: value }, ok };
    }
  }
}

function problem({ codec, version }: MessageVersion, { path, message, ok }: Case): string {
  try {
    codec.encode(message, version);
    return ok === false ? "accepted" : "";
  } catch (error) {
    if (!(error instanceof EncodeError)) return `untyped: ${error}`;
    if (ok === true) return `rejected: ${error.message}`;
    const isPresent = path.every((key, i) => error.path[i] === key || error.path.length <= i);
    return isPresent && error.path.length > 0 ? "" : `at ${error.path}, not ${path}`;
  }
}

/** Encodes a seeded sample of the odd messages and returns the unexpected outcomes. */
function oddProblems(places: readonly MessageVersion[], percent: number): string[] {
  const random = new Random(25);
  const problems: string[] = [];
  for (const messageVersion of places) {
    for (const odd of createOddMessages(messageVersion.plan)) {
      const wrong = random.chance(percent) ? problem(messageVersion, odd) : "";
      if (wrong !== "") problems.push(`${messageVersion.name} ${odd.path.join(".")}: ${wrong}`);
    }
  }
  return problems.slice(0, 20);
}

describe("encoders", () => {
  const newest = allMessageVersions().filter(({ codec, version }) => version === codec.maxVersion);

  it("reject every invalid kind of value for every field type, and report its path", () => {
    expect(oddProblems(syntheticMessageVersions(), 100)).toEqual([]);
  });
  it("reject a sample of wrong values in the newest version of every message", () => {
    expect(oddProblems(newest, 12)).toEqual([]);
  });
});
