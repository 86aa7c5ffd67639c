import { describe, expect, it } from "vitest";
import { ClientConfigStore } from "kafka-wire/testing";

const SESSION = "session.timeout.ms";
const HEARTBEAT = "heartbeat.interval.ms";
const SET = 0;
const DELETE = 1;
const APPEND = 2;
const SUBTRACT = 3;

type Change = readonly [name: string, value: string | null, operation?: number];

/** Applies changes and returns the error code and message. */
function alter(
  store: ClientConfigStore,
  resourceName: string,
  changes: readonly Change[],
  args: { readonly validateOnly?: boolean } = {},
): readonly [number, string | null] {
  const configs = changes.map(([name, value, configOperation = SET]) => ({
    name,
    configOperation,
    value,
  }));
  const { errorCode, errorMessage, ...resource } = store.alter(
    { resourceType: 9, resourceName, configs },
    { validateOnly: false, ...args },
  );
  expect(resource).toEqual({ resourceType: 9, resourceName });
  return [errorCode!, errorMessage as string | null];
}

const OK = [0, null];

function describeAll(
  store: ClientConfigStore,
  resourceName: string,
  keys: readonly string[] | null = null,
  includeSynonyms = false,
) {
  return store.describe(
    { resourceType: 9, resourceName, configurationKeys: keys },
    { includeSynonyms },
  );
}

/** Returns the name, value and source of each described config. */
function listConfigs(...args: Parameters<typeof describeAll>): unknown[] {
  const { errorCode, errorMessage, configs } = describeAll(...args);
  expect([errorCode, errorMessage]).toEqual([0, ""]);
  return configs.map(({ name, value, configSource }) => [name, value, configSource]);
}

/** Returns a store with defaults and with overrides for the client "shop". */
function createStore(): ClientConfigStore {
  const store = new ClientConfigStore();
  alter(store, "", [["acks", "0"], [SESSION, "10000"]]);
  alter(store, "shop", [["acks", "all"], [HEARTBEAT, "1000"]]);
  return store;
}

describe("ClientConfigStore.describe", () => {
  it("returns the client's own values and the defaults for other keys", () => {
    expect(listConfigs(createStore(), "shop")).toEqual([
      ["acks", "all", 7],
      [SESSION, "10000", 8],
      [HEARTBEAT, "1000", 7],
    ]);
  });
  it("returns the defaults for an unknown client ID", () => {
    expect(listConfigs(createStore(), "other")).toEqual([["acks", "0", 8], [SESSION, "10000", 8]]);
    expect(listConfigs(new ClientConfigStore(), "other")).toEqual([]);
    expect(listConfigs(createStore(), "__proto__")).toHaveLength(2);
  });
  it("returns only the defaults for the empty name", () => {
    expect(listConfigs(createStore(), "")).toEqual([["acks", "0", 8], [SESSION, "10000", 8]]);
  });
  it("filters by configurationKeys", () => {
    expect(listConfigs(createStore(), "shop", ["acks", "linger.ms"])).toEqual([["acks", "all", 7]]);
    expect(listConfigs(createStore(), "shop", ["linger.ms"])).toEqual([]);
    expect(listConfigs(createStore(), "shop", [])).toHaveLength(3);
  });
  it("lists the client's value and then the default as synonyms, if requested", () => {
    const { configs } = describeAll(createStore(), "shop", null, true);
    expect(configs.map(({ synonyms }) => synonyms)).toEqual([
      [{ name: "acks", value: "all", source: 7 }, { name: "acks", value: "0", source: 8 }],
      [{ name: SESSION, value: "10000", source: 8 }],
      [{ name: HEARTBEAT, value: "1000", source: 7 }],
    ]);
    expect(
      describeAll(createStore(), "shop").configs.every(({ synonyms }) => synonyms!.length === 0),
    )
      .toBe(true);
  });
  it("returns the config type and marks no entry as sensitive", () => {
    expect(describeAll(createStore(), "shop").configs.map(({ configType }) => configType))
      .toEqual([2, 3, 3]);
    const [acks] = describeAll(createStore(), "shop").configs;
    expect(acks).toEqual({
      name: "acks",
      value: "all",
      readOnly: false,
      configSource: 7,
      isSensitive: false,
      synonyms: [],
      configType: 2,
      documentation: null,
    });
  });
});

describe("ClientConfigStore.alter", () => {
  it("stores a valid SET", () => {
    const store = new ClientConfigStore();
    expect(alter(store, "shop", [["acks", "-1"]])).toEqual(OK);
    expect(listConfigs(store, "shop")).toEqual([["acks", "-1", 7]]);
    expect(alter(store, "shop", [["acks", "1"]])).toEqual(OK);
    expect(listConfigs(store, "shop")).toEqual([["acks", "1", 7]]);
  });
  const VALUES:
    readonly (readonly [key: string, valid: readonly string[], invalid: readonly string[]])[] = [
      ["acks", ["all", "-1", "0", "1"], ["2", "ALL", " all", "", "+1"]],
      [SESSION, ["6000", "1800000", "+6000"], ["5999", "1800001", "0", "-1", "6000.0", "", "x"]],
      [HEARTBEAT, ["3000", "0", "-1", "2147483647"], ["2147483648", "1e3", "", "0x10"]],
    ];
  for (const [key, valid, invalid] of VALUES) {
    it(`validates the value of ${key}`, () => {
      for (const value of valid) {
        expect(alter(new ClientConfigStore(), "", [[key, value]])).toEqual(OK);
      }
      const expected: Record<string, string> = {
        acks: "one of all, -1, 0, 1",
        [SESSION]: "an integer from 6000 to 1800000",
        [HEARTBEAT]: "a 32-bit integer",
      };
      for (const value of invalid) {
        const store = new ClientConfigStore();
        expect(alter(store, "", [[key, value]]))
          .toEqual([42, `${key} must be ${expected[key]}, but is '${value}'`]);
        expect(listConfigs(store, "")).toEqual([]);
      }
    });
  }
  it("applies custom session timeout limits", () => {
    const store = new ClientConfigStore({ minSessionTimeoutMs: 10, maxSessionTimeoutMs: 20 });
    expect(alter(store, "", [[SESSION, "10"]])).toEqual(OK);
    expect(alter(store, "", [[SESSION, "20"]])).toEqual(OK);
    expect(alter(store, "", [[SESSION, "9"]])[0]).toBe(42);
    expect(alter(store, "", [[SESSION, "21"]])[0]).toBe(42);
  });
  const INVALID_CHANGES:
    readonly (readonly [what: string, changes: readonly Change[], message: string])[] = [
      [
        "an unknown key",
        [["linger.ms", "5"]],
        "Unknown client config linger.ms",
      ],
      [
        "a quota",
        [["producer_byte_rate", "5"]],
        "Unknown client config producer_byte_rate",
      ],
      [
        "DELETE of an unknown key",
        [["x", null, DELETE]],
        "Unknown client config x",
      ],
      ["null with SET", [["acks", null]], "Cannot set acks to null. Use DELETE to remove it."],
      [
        "the same key twice",
        [["acks", "0"], ["acks", "0"]],
        "The request contains duplicate config keys",
      ],
      [
        "SET and DELETE of one key",
        [["acks", "0"], ["acks", null, DELETE]],
        "The request contains duplicate config keys",
      ],
      ["APPEND", [["acks", "0", APPEND]], "Unsupported operation 2 for acks. Use SET or DELETE."],
      [
        "SUBTRACT",
        [["acks", "0", SUBTRACT]],
        "Unsupported operation 3 for acks. Use SET or DELETE.",
      ],
      [
        "an unknown operation",
        [["acks", "0", 9]],
        "Unsupported operation 9 for acks. Use SET or DELETE.",
      ],
    ];
  for (const [what, changes, message] of INVALID_CHANGES) {
    it(`rejects ${what} with INVALID_REQUEST and stores nothing`, () => {
      const store = createStore();
      const before = listConfigs(store, "shop");
      expect(alter(store, "shop", [[HEARTBEAT, "2000"], ...changes])).toEqual([42, message]);
      expect(listConfigs(store, "shop")).toEqual(before);
    });
  }
  it("removes a value on DELETE and accepts DELETE of an absent value", () => {
    const store = createStore();
    expect(alter(store, "shop", [["acks", null, DELETE]])).toEqual(OK);
    expect(listConfigs(store, "shop", ["acks"])).toEqual([["acks", "0", 8]]);
    expect(alter(store, "shop", [["acks", null, DELETE]])).toEqual(OK);
    expect(alter(store, "unknown", [["acks", "x", DELETE]])).toEqual(OK);
    expect(listConfigs(store, "unknown")).toHaveLength(2);
  });
  it("stores nothing with validateOnly", () => {
    const store = createStore();
    const before = listConfigs(store, "shop");
    expect(alter(store, "shop", [["acks", "1"]], { validateOnly: true })).toEqual(OK);
    expect(alter(store, "shop", [["acks", "2"]], { validateOnly: true })[0]).toBe(42);
    expect(listConfigs(store, "shop")).toEqual(before);
  });
  it("does not compare the heartbeat interval with the session timeout", () => {
    const store = new ClientConfigStore();
    expect(alter(store, "", [[SESSION, "6000"]])).toEqual(OK);
    expect(alter(store, "", [[HEARTBEAT, "9000"]])).toEqual(OK);
    expect(listConfigs(store, "")).toEqual([[SESSION, "6000", 8], [HEARTBEAT, "9000", 8]]);
  });
});
