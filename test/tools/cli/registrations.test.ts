import { describe, expect, it } from "vitest";
import { readRepoFile } from "../../support/read_file.ts";
import { runCli, splitLines } from "./run_cli.ts";

const SNAPSHOT = "__cluster_metadata-0/00000000000000000441-0000000001.checkpoint";
const SINGLE = "single/__cluster_metadata-0/00000000000000000000.log";

function readLog(name: string): Promise<Uint8Array> {
  return readRepoFile(`test/fixtures/captures/logs/${name}`);
}

describe("kafka-wire registrations", () => {
  it("prints each registration with its changes and final state", async () => {
    const { status, out, err } = await runCli(["registrations", SINGLE], {
      [SINGLE]: await readLog(SINGLE),
    });
    const lines = splitLines(out);
    expect([status, err, lines[0]]).toEqual([0, "", `${SINGLE}: 4 brokers`]);
    const expected = [
      "Broker 1, epoch 16, registered at offset 16 (2026-11-29T23:33:33.615Z)",
      "  pod=none rack=r1 incarnationId=X2VaVNvOS4KBcEiEStf6FA",
      "    SASL_SSL://127.0.0.1:19096 (SASL_SSL)",
      "    metadata.version 7-33",
      "  offset 18 (2026-11-29T23:33:33.704Z): BrokerRegistrationChangeRecord v3  cordonedLogDirs=[]",
      "  offset 19 (2026-11-29T23:33:33.760Z): BrokerRegistrationChangeRecord v0  unfenced",
      "  offset 3383 (2026-11-30T00:01:14.970Z): BrokerRegistrationChangeRecord v1  inControlledShutdown=1",
      "  offset 3399 (2026-11-30T00:01:15.050Z): BrokerRegistrationChangeRecord v0  fenced",
      "  state: fenced, in controlled shutdown",
      "  offset 1661 (2026-11-29T23:46:54.654Z): unregistered",
      "  final state: fenced",
    ];
    expect(expected.filter((line) => !lines.includes(line))).toEqual([]);
  });
  it("prints one JSON object for each broker with --ndjson", async () => {
    const { out } = await runCli(["registrations", "--ndjson", "a"], {
      a: await readLog(SNAPSHOT),
    });
    const brokers = splitLines(out).map((line) => JSON.parse(line));
    expect(brokers.map(({ file, brokerId }) => [file, brokerId])).toEqual([
      ["a", 1],
      ["a", 2],
      ["a", 3],
    ]);
    expect(brokers[2].registrations[0]).toMatchObject({
      brokerEpoch: 25,
      registered: { offset: 11, time: "1795996328.504000000" },
      record: { rack: "r3", brokerId: 3, pod: null },
      end: null,
    });
  });
  it("reports the remaining logs after a missing or corrupt one, and exits with status 1", async () => {
    const corrupt = (await readLog(SNAPSHOT)).slice();
    corrupt[400]! ^= 1;
    const files = { a: corrupt, b: await readLog(SNAPSHOT) };
    const { status, out, err } = await runCli(["registrations", "missing", "a", "b"], files);
    expect(status).toBe(1);
    expect(splitLines(out)[0]).toBe("b: 3 brokers");
    expect(splitLines(err)).toEqual([
      "Cannot read missing: no such file",
      expect.stringMatching(
        /^Cannot read a: it is damaged\. Cannot decode Batch\.crc at byte 269: .*offsets 3 to 69/,
      ),
    ]);
  });
});
