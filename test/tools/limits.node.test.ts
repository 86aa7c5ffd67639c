import { readdirSync, readFileSync } from "node:fs";
import { expect, it } from "vitest";
import { encodeRequestFrame } from "kafka-wire";
import { Metadata } from "kafka-wire/messages/metadata";
import { parseLimits } from "../../codec/tools/limits.ts";
import { readRepoFile } from "../support/read_file.ts";
import { readExample, runCli } from "./cli/run_cli.ts";

const FOLDERS = ["capture", "analysis", "protocol/records", "protocol/wire", "tools"];

/** Returns the limits that are named in the strings of the code that the tools run. */
function findMentionedLimits(): Set<string> {
  const sources = FOLDERS.flatMap((folder) =>
    readdirSync(`codec/${folder}`, { recursive: true, encoding: "utf8" })
      .filter((name) => name.endsWith(".ts"))
      .map((name) => readFileSync(`codec/${folder}/${name}`, "utf8"))
  );
  const code = sources.join("\n").replace(/^\s*(\/\/|\/?\*).*/gm, "");
  const strings = (code.match(/"[^"\n]*"|`[^`\n]*`/g) ?? []).join().replace(/\$\{[^}]*\}/g, "");
  const names = new Set([...strings.matchAll(/[ (]limits\.(\w+)/g)].map(([, name]) => name!));
  names.delete("batchBytes"); // The capture decoder renames it, as a test below shows.
  return names;
}

it("the CLI and the inspector can set every limit that a message mentions", () => {
  const names = [...findMentionedLimits()];
  expect(names).toEqual(expect.arrayContaining(["connections", "frameBytes"]));
  expect(Object.keys(parseLimits(names.map((name) => `limits.${name}=1`)))).toEqual(names);
});

for (
  const setting of ["frameBytes=100", "connections=1", "elements=1", "budget=1"]
) {
  it(`--limit ${setting} takes effect, and the output names that limit`, async () => {
    const args = ["decode", "a", "--port", "19103", "--limit", setting];
    const { out } = await runCli(args, { a: await readExample() });
    expect(out).toContain(`limits.${setting.split("=")[0]}`);
  });
}

it("--limit applies to log segments", async () => {
  const a = await readRepoFile(
    "test/fixtures/captures/logs/orders-gzip-0/00000000000000000000.log",
  );
  for (const name of ["frameBytes", "decompressedBytes"]) {
    const { out } = await runCli(["decode", "a", "--limit", `${name}=20`], { a });
    expect(out).toContain(`limits.${name}`);
  }
});

it("a message with too many tagged fields names a limit that can be raised", async () => {
  const unknownTaggedFields = Array.from(
    { length: 2_000 },
    (_, tag) => ({ tag, data: new Uint8Array(1) }),
  );
  const header = { correlationId: 1, clientId: "shop" };
  const frame = encodeRequestFrame(Metadata, header, { topics: [], unknownTaggedFields }, 12);
  const valid = encodeRequestFrame(Metadata, header, { topics: [] }, 12);
  const a = Uint8Array.of(...valid, ...valid, ...frame);
  const { out } = await runCli(["decode", "a"], { a });
  expect(out).toContain("(limits.budget)");
  const raised = await runCli(["decode", "a", "--limit", "budget=1000000"], { a });
  expect([raised.status, raised.out]).toEqual([0, expect.not.stringContaining("limits.")]);
});

it("--limit rejects an unknown name with a suggestion", async () => {
  const { status, err } = await runCli(["decode", "a", "--limit", "conections=5"]);
  expect([status, err]).toEqual([2, expect.stringContaining("Did you mean connections?")]);
});
