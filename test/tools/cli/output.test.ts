import { describe, expect, it } from "vitest";
import { Output } from "../../../codec/tools/cli/output.ts";
import { pcapFile } from "../../support/capture_writer.ts";
import { nextTurn } from "../../support/promises.ts";
import { readExample, runCli, systemError } from "./run_cli.ts";

const NDJSON = ["decode", "--ndjson", "a"];
const ERASE = "\r\x1b[K";

describe("CLI standard output", () => {
  it("is written in whole lines, at least 64 KiB at a time", async () => {
    const { writes } = await runCli(NDJSON, { a: await readExample() });
    expect(writes.length).toBeGreaterThan(1);
    expect(writes.slice(0, -1).filter((text) => new Blob([text]).size < 65_536)).toEqual([]);
    expect(writes.filter((text) => !text.endsWith("\n"))).toEqual([]);
  });

  it("waits for each write before it starts the next", async () => {
    const steps: string[] = [];
    const writeOutput = async () => {
      steps.push("start");
      await nextTurn();
      steps.push("end");
    };
    await runCli(NDJSON, { a: await readExample() }, { writeOutput });
    expect(steps.join(" ")).toMatch(/^start end( start end)+$/);
  });

  it("keeps lines of any length and script intact, also after they were written", async () => {
    const writes: Uint8Array[] = [];
    const output = new Output({
      open: () => Promise.reject(systemError("ENOENT")),
      writeOutput: (bytes) => Promise.resolve(void writes.push(bytes)),
      writeError() {},
      isTerminal: { output: false, error: false },
      nowMs: () => 0,
    });
    const lines = ["", "größe", "→".repeat(200_000), "😀", "a".repeat(70_000), "last"];
    await output.print(lines);
    const text = writes.map((bytes) => new TextDecoder().decode(bytes)).join("");
    expect(text).toBe(`${lines.join("\n")}\n`);
  });

  it("writes a long line in pieces of about 64 KiB while it is generated", async () => {
    const writes: string[] = [];
    const output = new Output({
      open: () => Promise.reject(systemError("ENOENT")),
      writeOutput: (bytes) => Promise.resolve(void writes.push(new TextDecoder().decode(bytes))),
      writeError() {},
      isTerminal: { output: false, error: false },
      nowMs: () => 0,
    });
    const earlierLine = "a".repeat(60_000);
    const part = "b".repeat(1_000);
    const generateLine = function* () {
      for (let i = 0; i < 300; i++) yield part;
      expect(writes.length).toBeGreaterThan(1);
    };
    await output.print([earlierLine, generateLine()]);
    expect(writes.join("")).toBe(`${earlierLine}\n${part.repeat(300)}\n`);
    // The first write has the earlier line too.
    const longest = Math.max(...writes.slice(1).map(({ length }) => length));
    expect(longest).toBeLessThanOrEqual(65_536 + part.length);
  });

  it("is flushed before the next read from a pipe, but not from a file", async () => {
    const bytes = await readExample();
    for (const size of [undefined, bytes.length]) {
      const steps: string[] = [];
      const source = async function* () {
        yield bytes.subarray(0, 20_000);
        steps.push("read");
        yield bytes.subarray(20_000);
      };
      const writeOutput = () => Promise.resolve(void steps.push("write"));
      await runCli(["decode", "a"], { a: { source: source(), size } }, { writeOutput });
      expect(steps[0]).toBe(size === undefined ? "write" : "read");
    }
  });

  it("exits quietly and closes the input when the reader closes the pipe", async () => {
    const bytes = await readExample();
    for (let acceptedWrites of [0, 1]) {
      let isOpen = true;
      const source = async function* () {
        try {
          for (let i = 0; i < 1_000; i++) yield bytes;
        } finally {
          isOpen = false;
        }
      };
      const writeOutput = () =>
        acceptedWrites-- > 0 ? Promise.resolve() : Promise.reject(systemError("EPIPE"));
      const { status, err } = await runCli(NDJSON, { a: { source: source() } }, { writeOutput });
      expect([status, err, isOpen]).toEqual([0, "", false]);
      expect(await runCli(["--help"], {}, { writeOutput })).toMatchObject({ status: 0, err: "" });
    }
  });

  it("exits with status 1 when a write fails for another reason", async () => {
    const writeOutput = () => Promise.reject(systemError("ENOSPC", "no space left on device"));
    for (const args of [NDJSON, ["--help"], ["--version"], ["decode", "--help"]]) {
      expect(await runCli(args, { a: await readExample() }, { writeOutput })).toMatchObject({
        status: 1,
        err: "Cannot write to standard output: ENOSPC: no space left on device\n",
      });
    }
  });
});

describe("CLI progress line", () => {
  /** Reads one megabyte of a capture at each of `times`, and returns the progress lines. */
  async function readProgress(
    isTerminal: boolean,
    times: number[],
    size?: number,
  ): Promise<string> {
    let nowMs = 0;
    const megabyte = pcapFile(Array(20).fill({ data: new Uint8Array(49_984) })).subarray(24);
    const source = async function* () {
      yield pcapFile([]);
      for (nowMs of times) yield megabyte;
    };
    const io = { isTerminal: { output: false, error: isTerminal }, nowMs: () => nowMs };
    const { err } = await runCli(NDJSON, { a: { source: source(), size } }, io);
    return err.replace(/Found no Kafka.*/s, "");
  }

  it("appears after one second, updates four times a second, and is erased at the end", async () => {
    expect(await readProgress(true, [999, 1_000, 1_249, 1_250], 8_000_000))
      .toBe(`${ERASE}2.0 of 8.0 MB, 0 events${ERASE}4.0 of 8.0 MB, 0 events${ERASE}`);
  });

  it("omits the total size for a pipe", async () => {
    expect(await readProgress(true, [1_000])).toBe(`${ERASE}1.0 MB, 0 events${ERASE}`);
  });

  it("does not appear when standard error is not a terminal", async () => {
    expect(await readProgress(false, [5_000])).toBe("");
  });

  it("is erased before other text is written to the same terminal", async () => {
    const screen: string[] = [];
    let ms = 0;
    await runCli(
      NDJSON,
      { a: (await readExample()).subarray(0, 40_000) },
      {
        isTerminal: { output: true, error: true },
        nowMs: () => ms += 2_000,
        writeError: (text) => void screen.push(text),
        writeOutput: (bytes) => Promise.resolve(void screen.push(new TextDecoder().decode(bytes))),
      },
    );
    const successors = screen.flatMap((text, i) => text.includes(" MB, ") ? [screen[i + 1]] : []);
    expect(successors.length).toBeGreaterThan(0);
    expect(successors.filter((text) => !text?.startsWith(ERASE))).toEqual([]);
  });
});
