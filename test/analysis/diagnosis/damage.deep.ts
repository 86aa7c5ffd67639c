import { describe, expect, it } from "vitest";
import { HEALTHY } from "./captures.ts";
import { damageRepeatedly, generateTraffic, readPackets, VALUES } from "./damage.ts";

describe("A damaged capture of healthy traffic", () => {
  for (const name of HEALTHY) {
    it(`shows nothing that did not happen in ${name}`, async () => {
      expect((await damageRepeatedly(name, await readPackets(name), 10)).inventions).toEqual([]);
    });
  }

  for (const [name, createValue] of Object.entries(VALUES)) {
    it(`shows nothing that did not happen, if the values are ${name}`, async () => {
      const { inventions } = await damageRepeatedly(name, generateTraffic(createValue), 50);
      expect(inventions).toEqual([]);
    });
  }
});
