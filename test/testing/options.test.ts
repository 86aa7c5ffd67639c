import { describe, expect, it } from "vitest";
import { OptionsError } from "../../codec/protocol/options/options_error.ts";
import {
  enableClientConfigs,
  FakeBroker,
  FakeCluster,
  FakeController,
  memoryDial,
  VirtualClock,
} from "../../codec/testing/mod.ts";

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
});
