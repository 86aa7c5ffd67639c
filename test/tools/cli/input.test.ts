import { describe, expect, it } from "vitest";
import { COMMANDS } from "../../../codec/tools/cli/command_list.ts";
import { utf8 } from "../../support/bytes.ts";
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
      "a hex dump or a log segment.";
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
