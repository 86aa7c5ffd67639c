import { describe, expect, it } from "vitest";
import { pcapFile } from "../../support/capture_writer.ts";
import { hashSeed, Random } from "../../support/random.ts";
import { HEALTHY, INCIDENTS } from "./captures.ts";
import {
  damageRepeatedly,
  drop,
  generateTraffic,
  listFalseAllClears,
  readPackets,
  sample,
  toFile,
  VALUES,
} from "./damage.ts";
import { diagnose, listProblems } from "./scenario.ts";

const HEADER_BYTES = 66;

// `damage.deep.ts` checks the same with every recording and more seeds.
describe("A damaged capture of healthy traffic", () => {
  for (const name of sample(HEALTHY)) {
    it(`shows nothing that did not happen in ${name}`, async () => {
      const { inventions, framesKept } = await damageRepeatedly(name, await readPackets(name), 1);
      expect(inventions).toEqual([]);
      expect(framesKept).toBeGreaterThan(0.8);
    });
  }

  for (const [name, createValue] of Object.entries(VALUES)) {
    it(`shows nothing that did not happen, if the values are ${name}`, async () => {
      const packets = generateTraffic(createValue);
      expect((await diagnose(toFile(packets))).verdict).toBe("healthy");
      const { inventions, framesKept } = await damageRepeatedly(name, packets, 3);
      expect(inventions).toEqual([]);
      expect(framesKept).toBeGreaterThan(0.9);
    });
  }
});

describe("A damaged capture of an incident", () => {
  for (const [name] of sample(INCIDENTS)) {
    it(`is not healthy while it has a trace of ${name}`, async () => {
      const packets = await readPackets(`incidents/${name}`);
      expect(await listFalseAllClears(name, packets, 1)).toEqual([]);
    });
  }
});

describe("Diagnosis of flawed captures", () => {
  it("keeps the main finding of nine in ten incidents that lack 1 % of their packets", async () => {
    const incidents = INCIDENTS.filter(([, { severity }]) => severity);
    const missed = [];
    for (const [name, { kind }] of incidents) {
      const packets = drop(await readPackets(`incidents/${name}`), new Random(hashSeed(name)), 1);
      const [first] = (await diagnose(toFile(packets))).read();
      if (first?.kind !== kind) missed.push(name);
    }
    expect(missed.length, missed.join()).toBeLessThanOrEqual(incidents.length / 10);
  });

  it("considers a crash if the capture starts after it and ends before the fencing", async () => {
    const packets = await readPackets("incidents/killed-with-controller.pcap.gz");
    const excerpt = pcapFile(packets.slice(packets.length / 4, packets.length / 2));
    expect(listProblems(await diagnose(excerpt))).toMatchObject([
      { advice: expect.stringContaining("Check that the broker is running") },
    ]);
  });

  for (const name of ["auth-failure.pcap", "leader-killed.pcap.gz", "rebalance-storm.pcap.gz"]) {
    it(`returns well-formed findings for a corrupted ${name}`, async () => {
      const packets = await readPackets(`incidents/${name}`);
      for (let round = 1; round <= 4; round++) {
        const corrupted = packets.map((packet, i) => {
          const data = Uint8Array.from(packet.data);
          const position = HEADER_BYTES + (i * 31 + round * 17) % (data.length - HEADER_BYTES + 1);
          if (i % round === 0) data[position] = i * round;
          return { ...packet, data };
        });
        for (const finding of (await diagnose(pcapFile(corrupted))).read()) {
          const { title, detail, advice, start, end } = finding;
          expect(`${title} ${detail} ${advice}`).not.toMatch(/\p{Cc}|undefined|NaN|Infinity/u);
          expect(end).toBeGreaterThanOrEqual(start);
        }
      }
    });
  }
});
