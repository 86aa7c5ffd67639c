import { describe, expect, it } from "vitest";
import { formatRecordsCommand } from "../../../codec/analysis/diagnosis/advice.ts";
import { ErrorCode } from "../../../codec/protocol/catalog/mod.ts";
import { BROKER, every, Scenario } from "./scenario.ts";

/** Names that some shell runs, expands or splits, or that could not be shown as they are. */
const UNSAFE_NAMES = [
  "a\\'; echo RUN; #",
  "a\u2019; echo RUN; #",
  "a\u201d; echo RUN; #",
  'a" | echo RUN',
  "a&calc",
  "$(id)",
  "`id`",
  "%PATH%",
  "a!b",
  "a^b",
  "a b",
  "a,b",
  "a=b",
  "a*",
  "[ab]:1",
  "[::1]:1$(id)",
  "$(id)[::1]:1",
  "[::$(id)]:1",
  "-a",
  "@a",
  "~a",
  "a\n",
  "a".repeat(2_000),
];

async function findThrottling(client: string, server: string = BROKER) {
  const scenario = new Scenario();
  scenario.connect(0, server, { client }).ping(1, 0.002, 4_000);
  return (await scenario.findProblems())[0]!;
}

async function findMissingCoordinator(key: string) {
  const scenario = new Scenario();
  const link = scenario.bootstrap();
  const response = {
    errorCode: ErrorCode.COORDINATOR_NOT_AVAILABLE,
    nodeId: -1,
    host: "",
    port: -1,
  };
  for (const time of every(1, 30, 1)) link.call(time, "FindCoordinator", 2, { key }, response);
  return (await scenario.findProblems())[0]!;
}

describe("The command of a finding", () => {
  it("has an ordinary client ID, in the quotes that every shell has", async () => {
    for (const id of ["billing-1", "_app.v2", "worker@host:1/a+b"]) {
      expect((await findThrottling(id)).command)
        .toBe(`kafka-wire check --bootstrap-server ${BROKER} --command-property "client.id=${id}"`);
    }
  });

  it("quotes an IPv6 address, which zsh would take for a pattern", async () => {
    expect((await findThrottling("app", "[fd00::1]:9092")).command).toContain(' "[fd00::1]:9092" ');
  });

  it("is left out if a client ID is not safe in every shell", async () => {
    for (const id of UNSAFE_NAMES) {
      const { kind, command } = await findThrottling(id);
      expect([kind, command], id).toEqual(["throttled", undefined]);
    }
  });

  it("is not mentioned in the advice if a group ID keeps it out", async () => {
    expect(await findMissingCoordinator("billing")).toMatchObject({
      advice: expect.stringContaining("This command"),
      command: `kafka-wire check --bootstrap-server ${BROKER} --group billing`,
    });
    for (const group of UNSAFE_NAMES) {
      const { advice, command } = await findMissingCoordinator(group);
      expect(command, group).toBeUndefined();
      expect(advice).not.toContain("This command");
    }
  });

  it("has the path of the capture, or FILE if that is not safe", () => {
    const format = (...input: string[]) =>
      formatRecordsCommand(input, 7)!.split("--show-records ")[1];
    expect(format("--limit", "frameBytes=9", "./a.pcap")).toBe('--limit "frameBytes=9" ./a.pcap');
    expect(format("C:\\My captures\\a.pcap")).toBe('"C:\\My captures\\a.pcap"');
    for (const path of ["", "a\\", "a\\\\b", "-a", "$(id).pcap", "%TEMP%\\a", "a'; id; #"]) {
      expect(format(path), path).toBe("FILE");
    }
  });
});
