import { describe, expect, it } from "vitest";
import { HEALTHY, INCIDENTS } from "./captures.ts";
import {
  damageRepeatedly,
  generateTraffic,
  listFalseAllClears,
  readPackets,
  VALUES,
} from "./damage.ts";
import { RECORDINGS, testSnapLengths } from "./snap_length.ts";

describe("A damaged capture of healthy traffic", () => {
  for (const name of HEALTHY) {
    it(`shows nothing that did not happen in ${name}`, async () => {
      const { inventions, framesKept } = await damageRepeatedly(name, await readPackets(name), 10);
      expect(inventions).toEqual([]);
      expect(framesKept).toBeGreaterThan(0.8);
    });
  }

  for (const [name, createValue] of Object.entries(VALUES)) {
    it(`shows nothing that did not happen, if the values are ${name}`, async () => {
      const { inventions } = await damageRepeatedly(name, generateTraffic(createValue), 50);
      expect(inventions).toEqual([]);
    });
  }
});

describe("A damaged capture of an incident", () => {
  for (const [name] of INCIDENTS) {
    it(`is not healthy while it has a trace of ${name}`, async () => {
      const packets = await readPackets(`incidents/${name}`);
      expect(await listFalseAllClears(name, packets, 10)).toEqual([]);
    });
  }
});

describe("A snap length", () => testSnapLengths(RECORDINGS));
