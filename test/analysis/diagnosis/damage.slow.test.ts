import { gunzipSync } from "node:zlib";
import { describe, expect, it } from "vitest";
import { readItems, selectPackets } from "../../capture/files/read_items.ts";
import { type Captured, pcapFile } from "../../support/capture_writer.ts";
import { HEALTHY, readCapture } from "./captures.ts";
import { diagnose, listProblems } from "./scenario.ts";

/** The recordings are of IPv4 over Ethernet, where the TCP ports start at this offset. */
const PORTS_OFFSET = 34;
const HEADER_BYTES = 66;

async function readPackets(name: string): Promise<Captured[]> {
  const file = await readCapture(name);
  return selectPackets(readItems(name.endsWith(".gz") ? gunzipSync(file) : file));
}

/** The brokers' ports are lower than the clients'. */
function isFromClient({ data }: Captured): boolean {
  return data[PORTS_OFFSET]! > data[PORTS_OFFSET + 2]!;
}

const FLAWS: Record<string, (packets: Captured[]) => Captured[]> = {
  "only requests": (packets) => packets.filter(isFromClient),
  "only responses": (packets) => packets.filter((packet) => !isFromClient(packet)),
  "a late start": (packets) => packets.slice(packets.length / 3),
  "an early end": (packets) => packets.slice(0, packets.length / 2),
  "a missing middle": (packets) =>
    packets.filter((_, i) => Math.abs(i / packets.length - 0.5) > 0.25),
  "lost packets": (packets) => packets.filter((_, i) => i % 7 !== 3),
  "a short snap length": (packets) =>
    packets.map((packet) => ({
      ...packet,
      data: packet.data.subarray(0, 128),
      origLen: packet.data.length,
    })),
};

describe("Diagnosis of flawed captures", () => {
  const sample = /healthy\.|franz|client-kafkajs|group-|transactions|idle\.|replication|short-jobs/;
  for (const name of HEALTHY.filter((name) => sample.test(name))) {
    it(`blames no client or broker for the flaws in a capture of ${name}`, async () => {
      const packets = await readPackets(name);
      for (const [flaw, apply] of Object.entries(FLAWS)) {
        const problems = listProblems(await diagnose(pcapFile(apply(packets))));
        expect(problems, flaw).toEqual([]);
      }
    });
  }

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
