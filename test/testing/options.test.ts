import { describe, expect, it } from "vitest";
import { OptionsError } from "kafka-wire";
import {
  enableClientConfigs,
  FakeBroker,
  FakeCluster,
  FakeController,
  type Fault,
  memoryDial,
  VirtualClock,
} from "kafka-wire/testing";

const misspelled: object = { sals: {} };

describe("Option validation of the fakes", () => {
  const factories = {
    "FakeBroker": () => new FakeBroker(misspelled),
    "FakeController": () => new FakeController(misspelled),
    "FakeCluster": () => new FakeCluster(misspelled),
    "a broker of a FakeCluster": () => new FakeCluster({ brokers: [misspelled] }),
    "a controller of a FakeCluster": () => new FakeCluster({ controllers: [misspelled] }),
    "VirtualClock": () => new VirtualClock(misspelled),
    "memoryDial()": () => memoryDial([], misspelled),
    "enableClientConfigs()": () => enableClientConfigs(new FakeBroker(), misspelled),
  };
  for (const [name, create] of Object.entries(factories)) {
    it(`rejects an unknown option of ${name}`, () => {
      expect(create).toThrow(OptionsError);
      expect(create).toThrow('Unknown option "sals"');
    });
  }

  const invalidOptions: [object, string][] = [
    [{ topics: ["orders"] }, 'Invalid topics[0]: expected an object such as { name: "orders" }'],
    [{ topics: [{ name: "a", numPartitions: 3 }] }, 'Did you mean "topics[0].partitions"?'],
    [{ topics: [{ name: "a" }, {}] }, "Invalid topics[1].name: expected a string"],
    [
      { defaultConfigs: { "num.partitions": 3 } },
      "num.partitions: expected a string, found a number",
    ],
    [{ sasl: { users: { alice: 1234 } } }, "sasl.users.alice: expected a string, found a number"],
  ];
  for (const [options, message] of invalidOptions) {
    it(`rejects the cluster options ${JSON.stringify(options)}`, () => {
      expect(() => new FakeCluster({ brokers: 1, ...options })).toThrow(message);
    });
  }

  const invalidFaults: [object, string | RegExp][] = [
    [{ kind: "timeout" }, /expected one of "refuse", .*, found "timeout"/],
    [{ kind: "close", api: "Metdata" }, 'expected an API name such as "Metadata", found "Metdata"'],
    [{ kind: "close", times: 0 }, "expected a number of at least 1, found 0"],
    [{ kind: "error", errorCode: 1 }, "expected an API name"],
    [{ kind: "error", api: "Produce" }, "errorCode"],
    [{ kind: "slow" }, "Invalid delayMs"],
    [{ kind: "throttle" }, "Invalid throttleTimeMs"],
    [{ kind: "garbage", bytes: 3 }, "Invalid bytes: expected a Uint8Array"],
    [{ kind: "refuse", api: "Produce" }, 'Unknown option "api"'],
    [{ kind: "error", api: "Produce", errorCode: "NONE" }, "such as ErrorCode."],
    [{ api: "Produce", errorCode: 19 }, /^Invalid kind: .*$/],
  ];
  for (const [fault, message] of invalidFaults) {
    it(`rejects the fault ${JSON.stringify(fault)}`, () => {
      expect(() => new FakeBroker().injectFault(fault as Fault)).toThrow(message);
    });
  }

  it("rejects a node ID that is a string", () => {
    const cluster = new FakeCluster({ brokers: 1, topics: [{ name: "orders" }] });
    const nodeId = "1" as unknown as number;
    const message = 'Invalid nodeId: expected an integer, found "1"';
    expect(() => cluster.stop(nodeId)).toThrow(message);
    expect(() => cluster.setLeader("orders", 0, nodeId)).toThrow(message);
    expect(() => cluster.controller.fence(nodeId)).toThrow(message);
  });
});
