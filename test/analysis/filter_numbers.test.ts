// Compares every numeric field and type of the filter language at its boundaries. Each list of
// values is in ascending order, so the expected matches follow from positions, not from arithmetic.

import { describe, expect, it } from "vitest";
import { parseFilter } from "kafka-wire/analysis";
import type { CaptureEvent } from "kafka-wire/capture";
import { filterFields } from "../../codec/analysis/filter/fields.ts";
import { byteRange, connectionEvent, record, request, response, timeAt } from "./events.ts";

type Case = [texts: string[], createEvent: (text: string) => CaptureEvent];

const INT16 = ["-32768", "-1", "0", "1", "32767"];
const INT32 = ["-2147483648", "-1", "0", "1", "2147483647"];
const COUNTS = ["0", "1", "4294967295", "4294967296", "9007199254740991"];
const PORTS = ["0", "1", "65535"];
const INT64 = [-(2n ** 63n), 1n - 2n ** 63n, -1n, 0n, 1n, 2n ** 53n, 2n ** 53n + 1n, 2n ** 63n - 1n]
  .map(String);
const LARGEST = `${BigInt(Number.MAX_VALUE)}`;
const SMALLEST = `0.${"0".repeat(323)}5`;
const FRACTIONS = ["0", SMALLEST, "0.3", "0.30000000000000004", "1", "9007199254740992", LARGEST];
const DOUBLES = [`-${LARGEST}`, "-1.5", `-${SMALLEST}`, ...FRACTIONS];

const createQuota = (value: number) => request({ entries: [{ ops: [{ value }] }] });
const QUOTA = "message.entries.ops.value";

const FIELDS: Record<string, Case> = {
  api: [INT16, (it) => request({}, { apiKey: Number(it) })],
  key: [INT16, (it) => request({}, { apiKey: Number(it) })],
  version: [INT16, (it) => request({}, { version: Number(it) })],
  connection: [COUNTS, (it) => connectionEvent({ connection: Number(it) })],
  correlation: [INT32, (it) => {
    const event = request({});
    return { ...event, header: { ...event.header, correlationId: Number(it) } };
  }],
  port: [PORTS, (it) => {
    const endpoint = { address: "10.0.0.1", port: Number(it) };
    return connectionEvent({ client: endpoint, server: endpoint });
  }],
  partition: [
    ["0", "1", "2147483647"],
    (it) => response({ topics: [{ name: "t", partitions: [{ partitionIndex: Number(it) }] }] }),
  ],
  error: [INT16, (it) => response({ errorCode: Number(it) })],
  latency: [["-0.001", ...FRACTIONS], (it) => response({}, { latencyMs: Number(it) })],
  throttled: [INT32, (it) => response({ throttleTimeMs: Number(it) })],
  time: [["-1", "0", "0.000001", "0.3", "0.999999", "1", "4294967295"], (it) => {
    const [seconds, fraction = ""] = it.split(".");
    return request({}, { time: timeAt(1 + Number(seconds), Number(fraction.padEnd(6, "0"))) });
  }],
  size: [COUNTS, (it) => request({}, { range: byteRange(Number(it)) })],
  packet: [COUNTS, (it) => request({}, { packets: [Number(it)] })],
  id: [COUNTS, (it) => request({}, { id: Number(it) })],
  offset: [INT64, (it) => record({ offset: BigInt(it) })],
};

const PATHS: Record<string, Case> = {
  "message.isolationLevel": [
    ["-128", "-1", "0", "1", "127"],
    (it) => request({ isolationLevel: Number(it) }),
  ],
  "message.acks": [INT16, (it) => request({ acks: Number(it) })],
  "message.listeners.port": [PORTS, (it) => request({ listeners: [{ port: Number(it) }] })],
  "message.timeoutMs": [INT32, (it) => request({ timeoutMs: Number(it) })],
  "message.unknownTaggedFields.tag": [
    ["0", "1", "4294967295"],
    (it) => request({ unknownTaggedFields: [{ tag: Number(it) }] }),
  ],
  "message.producerId": [INT64, (it) => request({ producerId: BigInt(it) })],
  [QUOTA]: [DOUBLES, (it) => createQuota(Number(it))],
};

/** For each operator, the items of an ascending list that match the item at `index`. */
function listExpected(texts: string[], index: number): Record<string, string[]> {
  const [below, equal, above] = [texts.slice(0, index), texts[index]!, texts.slice(index + 1)];
  return {
    "==": [equal],
    "!=": [...below, ...above],
    "<": below,
    "<=": [...below, equal],
    ">": above,
    ">=": [equal, ...above],
  };
}

const OPERATORS = ["==", "!=", "<", "<=", ">", ">="];
const compile = (text: string) => parseFilter(text, { statistics: { start: timeAt(1) } });
const listMatchingOperators = (operand: string, text: string, event: CaptureEvent) =>
  OPERATORS.filter((operator) => compile(operand + operator + text)(event));

function expectOrder(operand: string, [texts, createEvent]: Case): void {
  for (const [index, text] of texts.entries()) {
    for (const [operator, expected] of Object.entries(listExpected(texts, index))) {
      const expression = operand + operator + text;
      const matches = compile(expression);
      expect([expression, texts.filter((it) => matches(createEvent(it)))])
        .toEqual([expression, expected]);
    }
  }
}

describe("a filter on a number", () => {
  it("has boundary values here for every numeric field", () => {
    const numeric = filterFields.filter(({ type }) => type !== "string").map(({ name }) => name);
    expect(Object.keys(FIELDS)).toEqual(numeric);
  });

  for (const [operand, values] of Object.entries({ ...FIELDS, ...PATHS })) {
    it(`orders zero and the limits of ${operand} with each operator`, () => {
      expectOrder(operand, values);
    });

    it(`treats 0, -0 and 0.0 alike for ${operand}`, () => {
      for (const text of ["-0", "0.0", "-0.0"]) {
        expect(listMatchingOperators(operand, text, values[1]("0"))).toEqual(["==", "<=", ">="]);
      }
    });

    it(`matches a zero in ${operand} without an operator only if zero is a value`, () => {
      const meansNone = operand in PATHS || operand === "error" || operand === "throttled";
      expect(["0", "1"].map(values[1]).map(compile(operand))).toEqual([!meansNone, true]);
    });

    // `~` searches the names of a code.
    if (operand === "api" || operand === "error") continue;
    it(`finds a zero in ${operand} with ~`, () => {
      expect(["0", "1"].map(values[1]).map(compile(`${operand}~0`))).toEqual([true, false]);
    });
  }

  it("orders the times around the start of 1970 to the microsecond", () => {
    const times = {
      "1969-12-31T23:59:59Z": timeAt(-1),
      "1970-01-01T00:00:00Z": timeAt(0),
      "1970-01-01T00:00:00.000001Z": timeAt(0, 1),
      "9999-12-31T23:59:59.999998Z": timeAt(253_402_300_799, 999_998),
      "9999-12-31T23:59:59.999999Z": timeAt(253_402_300_799, 999_999),
    };
    const createEvent = (it: string) => request({}, { time: times[it as keyof typeof times] });
    expectOrder("time", [Object.keys(times), createEvent]);
  });

  it("takes a record's timestamp of 0 for a time, and -1 for none", () => {
    const match = (time: bigint) =>
      listMatchingOperators("time", "1970-01-01T00:00:00Z", record({ time }));
    expect([match(0n), match(-1n)]).toEqual([["==", "<=", ">="], []]);
  });

  it("puts the infinities beyond every double, and NaN in no order", () => {
    const match = (text: string, value: number) =>
      listMatchingOperators(QUOTA, text, createQuota(value));
    expect(match(LARGEST, Infinity)).toEqual(["!=", ">", ">="]);
    expect(match(`-${LARGEST}`, -Infinity)).toEqual(["!=", "<", "<="]);
    expect(match("0", -0)).toEqual(["==", "<=", ">="]);
    for (const text of ["0", "0.5"]) expect(match(text, NaN)).toEqual(["!="]);
  });

  it("does not take null, false, an empty text or a missing field for zero", () => {
    const match = (message: object) =>
      listMatchingOperators("message.value", "0", request(message));
    for (const value of [null, false, ""]) expect(match({ value })).toEqual(["!="]);
    expect(match({})).toEqual([]);
  });
});
