import { describe, expect, it } from "vitest";
import { formatDiagnosis } from "../../../codec/analysis/mod.ts";
import { ErrorCode } from "../../../codec/protocol/catalog/mod.ts";
import { readItems, selectPackets } from "../../capture/files/read_items.ts";
import { cut, readPackets, toFile } from "./damage.ts";
import { diagnose, every, type Link, listProblems, Scenario } from "./scenario.ts";

async function diagnoseCut(name: string, snapLength: number) {
  return await diagnose(toFile(cut(await readPackets(`incidents/${name}.pcap.gz`), snapLength)));
}

function cutScenario(scenario: Scenario, snapLength: number): Uint8Array {
  return toFile(cut(selectPackets(readItems(scenario.toFile())), snapLength));
}

/** Commits to `count` partitions. With 100, the response is too long for a snap length of 500. */
function commit(link: Link, time: number, errorCode: number, count = 1): void {
  const indexes = every(1, count);
  const offsets = [{ partitionIndex: 0, committedOffset: 1n }];
  const partitions = indexes.map((partitionIndex) => ({ partitionIndex, errorCode }));
  const request = { groupId: "g", topics: [{ name: "orders", partitions: offsets }] };
  link.call(time, "OffsetCommit", 7, request, { topics: [{ name: "orders", partitions }] });
}

describe("Diagnosis of packets that the snap length has cut", () => {
  it("does not take a controlled shutdown for a crash, but keeps the refusals", async () => {
    const diagnosis = await diagnoseCut("stopped-between-runs", 128);
    expect(diagnosis.verdict).toBe("inconclusive");
    expect(diagnosis.read()[0]).toMatchObject({
      title: expect.stringContaining("was shut down or has crashed"),
      detail: expect.stringMatching(/refused.* cut the metadata/),
    });
  });

  it("does not take dropped connections for a missing login", async () => {
    expect(listProblems(await diagnoseCut("idle-reset-middlebox", 96)))
      .toMatchObject([{ kind: "dropped-connections" }]);
  });

  it("does not take a quota for a slow broker, and leaves that check open", async () => {
    const diagnosis = await diagnoseCut("producer-quota", 96);
    expect(diagnosis.verdict).toBe("inconclusive");
    expect(diagnosis.examined.unchecked).toContainEqual({
      name: "responsiveness",
      subjects: [],
      reason: expect.stringContaining("signs of a problem"),
      isRequired: true,
    });
  });

  it("reports a retriable error only if no cut response can have ended it", async () => {
    for (const [cutAt, kinds] of [[0.5, ["error-responses"]], [6, []]] as const) {
      const scenario = new Scenario().lastUntil(20);
      const link = scenario.bootstrap();
      if (cutAt < 1) commit(link, cutAt, ErrorCode.NONE, 100);
      for (const time of every(1, 5, 1)) commit(link, time, ErrorCode.REQUEST_TIMED_OUT);
      if (cutAt > 1) commit(link, cutAt, ErrorCode.NONE, 100);
      const diagnosis = await diagnose(cutScenario(scenario, 500));
      expect(listProblems(diagnosis).map(({ kind }) => kind)).toEqual(kinds);
      expect(diagnosis.verdict).not.toBe("healthy");
    }
  });

  it("assumes that a message whose header is cut can have ended a retriable error", async () => {
    const scenario = new Scenario().lastUntil(20);
    const link = scenario.bootstrap();
    for (const time of every(1, 5, 1)) commit(link, time, ErrorCode.REQUEST_TIMED_OUT);
    commit(link, 6, ErrorCode.NONE, 100);
    const headerBytes = 54; // Ethernet, IPv4 and TCP.
    const packets = selectPackets(readItems(scenario.toFile()))
      .flatMap((packet) => packet.data.length > 500 ? cut([packet], headerBytes) : packet);
    const diagnosis = await diagnose(toFile(packets));
    expect([diagnosis.verdict, listProblems(diagnosis)]).toEqual(["inconclusive", []]);
  });

  for (
    const [name, snapLength, kind] of [
      ["bootstrap-refused", 96, "broker-down"],
      ["group-denied", 256, "authorization-failure"],
      ["wrong-password", 256, "authentication-failure"],
      ["missing-sasl-java", 128, "protocol-mismatch"],
      ["quota", 256, "throttled"],
      ["leader-killed", 1_500, "broker-down"],
    ] as const
  ) {
    it(`keeps the ${kind} of ${name}, which no cut byte could disprove`, async () => {
      expect(listProblems(await diagnoseCut(name, snapLength))).toMatchObject([{ kind }]);
    });
  }

  it("states the flaw once for the capture, and not as a check", async () => {
    const { examined, verdict } = await diagnoseCut("healthy", 128);
    expect([verdict, examined.flaw]).toEqual(["inconclusive", "the snap length has cut packets"]);
    expect(examined.checked).toEqual([]);
    expect(examined.unchecked.map(({ name }) => name)).not.toContain("traffic");
  });

  it("formats stored JSON that has the flaw as a check", () => {
    const counts = { seconds: 30, requests: 9, responses: 9, connections: 1, brokers: 1 };
    const reason = "the snap length has cut packets";
    const unchecked = [{ name: "traffic", subjects: [], reason, isRequired: true as const }];
    expect(formatDiagnosis([], { ...counts, scope: [], checked: [], unchecked })[0])
      .toBe(`Inconclusive. The traffic could not be checked: ${reason}.`);
  });
});
