import { readdirSync } from "node:fs";
import { expect, it } from "vitest";
import type { Finding } from "../../../codec/analysis/mod.ts";
import { cut, readPackets, toFile } from "./damage.ts";
import { diagnose, listProblems } from "./scenario.ts";

const SNAP_LENGTHS = [96, 128, 256, 1_500];
const FOLDER = new URL("../../fixtures/captures/", import.meta.url);
export const RECORDINGS = readdirSync(FOLDER, { recursive: true, encoding: "utf8" })
  .filter((name) => /\.pcap(?:ng)?(?:\.gz)?$/.test(name));

/** Such a finding is a symptom in the whole capture, and stands alone if its cause cannot be read. */
function isRead({ kind, title }: Finding): boolean {
  return kind === "error-responses" || kind === "packet-loss" && /not acknowledged/.test(title);
}

export function testSnapLengths(recordings: readonly string[]): void {
  for (const name of recordings) {
    it(`adds no kind of problem to ${name}, and gives it no all-clear`, async () => {
      const packets = await readPackets(name);
      const whole = await diagnose(toFile(packets));
      const kinds = listProblems(whole).map(({ kind }) => kind);
      for (const length of SNAP_LENGTHS) {
        if (packets.every(({ data }) => data.length <= length)) continue;
        const diagnosis = await diagnose(toFile(cut(packets, length)));
        const added = listProblems(diagnosis)
          .filter((one) => !kinds.includes(one.kind) && !(kinds.length > 0 && isRead(one)));
        expect(added.map(({ title }) => title), `-s ${length}`).toEqual([]);
        if (kinds.length > 0) expect(diagnosis.verdict, `-s ${length}`).not.toBe("healthy");
      }
    });
  }
}
