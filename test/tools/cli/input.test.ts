import { readFile } from "node:fs/promises";
import { describe, expect, it } from "vitest";
import { encodePlainBatch } from "kafka-wire/records";
import { COMMANDS } from "../../../codec/tools/cli/command_list.ts";
import { BROKER, CLIENT_HELLO, Scenario } from "../../analysis/diagnosis/scenario.ts";
import { concat, utf8 } from "../../support/bytes.ts";
import { fromHex } from "../../support/hex.ts";
import { type Files, readExample, runCli, splitLines, systemError } from "./run_cli.ts";

/** Runs a command that must exit with status 1 and print nothing, and returns its error line. */
async function expectFailure(args: readonly string[], files: Files = {}): Promise<string> {
  const { status, out, err } = await runCli(args, files);
  expect([status, out, splitLines(err).length]).toEqual([1, "", 1]);
  return splitLines(err)[0]!;
}

describe("CLI with an unreadable file", () => {
  const cases: readonly [file: Files[string], problem: string][] = [
    [systemError("ENOENT"), "no such file"],
    [systemError("EISDIR"), "it is a directory"],
    [systemError("EACCES"), "permission denied"],
    [systemError("EIO", "i/o error, read"), "EIO: i/o error, read"],
    [new Uint8Array(), "it is empty"],
  ];
  for (const [file, problem] of cases) {
    it(`reports "${problem}" from every command`, async () => {
      for (const { name, load } of COMMANDS) {
        if (!(await load()).readsFiles) continue;
        const isGenerate = name === "generate";
        if (isGenerate && problem === "it is empty") continue; // It reports invalid JSON.
        const args = isGenerate ? [name, "a", "--out", "b"] : [name, "a"];
        expect(await expectFailure(args, { a: file })).toBe(`Cannot read a: ${problem}`);
      }
    });
  }

  it("lists the supported formats if the format is unrecognized", async () => {
    const problem =
      "unrecognized format. Expected a pcap or pcapng file, a raw Kafka byte stream, " +
      "a hex dump or a log segment. If it is one message, name it with decode --as.";
    const elf = Uint8Array.of(0x7f, 0x45, 0x4c, 0x46, 2, 1, 1, 0, 0, 0, 0, 0, 0, 0, 0, 0, 9, 9);
    expect(await expectFailure(["decode", "a"], { a: elf })).toBe(`Cannot read a: ${problem}`);
    expect(await expectFailure(["pods", "-"], { "-": elf })).toBe(
      `Cannot read standard input: ${problem}`,
    );
  });

  it("names the tool that converts a recognized but unsupported format", async () => {
    const zstd = Uint8Array.of(0x28, 0xb5, 0x2f, 0xfd, 0, 0, 0, 0, 0, 0);
    expect(await expectFailure(["decode", "a"], { a: zstd })).toMatch(
      /^Cannot read a: .*zstd file.* unzstd /,
    );
  });

  it("reports the line and column of invalid hex", async () => {
    expect(await expectFailure(["decode", "a"], { a: utf8("0000\nzz\n") }))
      .toMatch(/^Cannot read a: .*line 2, column 1/);
  });

  it("rejects two empty byte streams", async () => {
    const files = { a: new Uint8Array(), b: new Uint8Array() };
    expect(await expectFailure(["decode", "a", "b"], files)).toBe(
      "Cannot read a and b: they are empty",
    );
  });

  it("rejects a capture that is passed as one of two byte streams", async () => {
    const files = { a: utf8("not a capture"), b: await readExample() };
    expect(await expectFailure(["decode", "a", "b"], files))
      .toMatch(/^Cannot read a: it is not a pcap or pcapng file\. Several files must/);
  });

  it("rejects a capture where a metadata log is required", async () => {
    expect(await expectFailure(["registrations", "a"], { a: await readExample() }))
      .toBe("Cannot read a: it is not a metadata log segment or snapshot");
  });

  it("prints what it decoded before a read error, then exits with status 1", async () => {
    async function* source(): AsyncGenerator<Uint8Array> {
      yield (await readExample()).subarray(0, 20_000);
      throw systemError("EIO", "i/o error, read");
    }
    const { status, out, err } = await runCli(["decode", "a"], {
      a: { source: source(), size: 99 },
    });
    expect([status, err]).toEqual([1, "Cannot read a: EIO: i/o error, read\n"]);
    expect(splitLines(out).length).toBeGreaterThan(20);
  });

  it("reports an unexpected exception as a bug, without a stack trace", async () => {
    const open = () => {
      throw new TypeError("x is not a function");
    };
    expect(await runCli(["decode", "a"], {}, { open })).toMatchObject({
      status: 1,
      err: "Internal error (this is a bug in kafka-wire): x is not a function\n",
    });
  });
});

describe("CLI with a damaged file", () => {
  const RECORDINGS = "test/fixtures/captures/broker-4.4";
  const DAMAGED = "Cannot read a: it is damaged, and nothing of it could be read.";
  const toCrlf = (bytes: Uint8Array) =>
    Uint8Array.from([...bytes].flatMap((byte) => byte === 0x0a ? [0x0d, 0x0a] : [byte]));
  const expectDamaged = async (commands: readonly string[], file: Uint8Array) => {
    for (const command of commands) {
      const { status, err } = await runCli([command, "a"], { a: file });
      expect([command, status, err]).toEqual([command, 1, expect.stringContaining(DAMAGED)]);
    }
  };

  it("fails if nothing of a capture can be read", async () => {
    const pcap = await readExample();
    const pcapng = await readFile(`${RECORDINGS}/group-consumer.pcapng`);
    const files = [
      toCrlf(pcapng.subarray(0, 2_000)),
      toCrlf(pcap),
      toCrlf((await readFile(`${RECORDINGS}/tools.pcap`)).subarray(0, 20_000)),
      pcap.subarray(0, 10),
      pcap.subarray(0, 50),
      Uint8Array.from(pcap).fill(0xff, 24, 40),
      fromHex("1f8b0800000000000003ffffffff"),
    ];
    for (const file of files) await expectDamaged(["decode", "diagnose", "versions", "pods"], file);
  });

  it("fails if a log has no whole batch", async () => {
    const batch = encodePlainBatch({ records: [{ timestamp: 1n, value: utf8("a") }] });
    await expectDamaged(["decode", "diagnose", "pods", "registrations"], batch.subarray(0, -1));
  });

  it("succeeds with a warning if a part can be read", async () => {
    const pcap = await readExample();
    const a = concat(pcap.subarray(0, 10_000), toCrlf(pcap.subarray(10_000)));
    const { status, err } = await runCli(["decode", "a"], { a });
    expect([status, err]).toEqual([0, expect.stringContaining("Warning: The file is damaged.")]);
  });

  it("calls a log damaged if it skips a part of it", async () => {
    const batch = encodePlainBatch({ records: [{ timestamp: 1n, value: utf8("a") }] });
    const { status, err } = await runCli(["decode", "a"], { a: concat(batch, utf8("\r"), batch) });
    expect([status, err]).toEqual([0, expect.stringContaining("Warning: The file is damaged.")]);
  });

  it("succeeds for a truncated capture that shows only encrypted traffic", async () => {
    const a = (await readFile(`${RECORDINGS}/tls.pcap`)).subarray(0, -1);
    expect(await runCli(["diagnose", "a"], { a })).toMatchObject({ status: 0 });
  });

  it("succeeds for a corrupt capture in which one of two connections shows TLS", async () => {
    const scenario = new Scenario();
    for (const bytes of [CLIENT_HELLO, new Uint8Array(99).fill(0xee)]) {
      scenario.connect(0, BROKER, { handshake: false }).write(1, "client", bytes).close(
        2,
        "client",
      );
    }
    const a = concat(scenario.toFile(), new Uint8Array(99).fill(0xff));
    const { status, err } = await runCli(["diagnose", "a"], { a });
    expect([status, err]).toEqual([0, expect.stringContaining("undecrypted TLS")]);
  });

  it("does not call a capture without packets damaged", async () => {
    const { status, err } = await runCli(["decode", "a"], {
      a: (await readExample()).subarray(0, 24),
    });
    expect([status, err]).toEqual([0, expect.not.stringContaining("damaged")]);
  });

  it("trusts the name of a segment whose start is destroyed", async () => {
    const name = "00000000000000000000.log";
    expect(await expectFailure(["decode", name], { [name]: new Uint8Array(99).fill(0xff) }))
      .toContain("It is damaged");
  });
});

it("CLI escapes control characters in file names", async () => {
  const name = "\x1b[2Ja";
  const results = [
    await runCli(["decode", name]),
    await runCli(["registrations", name]),
    await runCli(["versions", name], { [name]: await readExample() }),
  ];
  for (const { out, err } of results) {
    expect(out + err).toContain("\\u001b[2Ja");
    expect(out + err).not.toContain("\x1b");
  }
});
