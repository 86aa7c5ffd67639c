// Runs the scripts behind `npm run generate` and `npm run update-kafka` on a copy of the schemas.

import { spawnSync } from "node:child_process";
import { cpSync, mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join, resolve } from "node:path";
import process from "node:process";
import { describe, expect, it } from "vitest";
import { DENO } from "../support/program.ts";
import { dataText, FILE } from "./schema_texts.ts";

const INVALID_SCHEMA = dataText('{ "name": "F", "versions": "0+", "type": "int7" }');
const INVALID_JSON = '{\n  "a": 1,\n}';

/** Adds files to the copy, runs a script that must fail, and returns its standard error. */
function runToFailure(script: "generate" | "update", files: Record<string, string>): string {
  const root = mkdtempSync(join(tmpdir(), "schema-scripts-"));
  try {
    for (const it of ["schemas", "deno.json"]) cpSync(it, join(root, it), { recursive: true });
    mkdirSync(join(root, "test/fixtures/golden"), { recursive: true });
    for (const [file, text] of Object.entries(files)) {
      mkdirSync(dirname(join(root, file)), { recursive: true });
      writeFileSync(join(root, file), text);
    }
    const options = ["--allow-all", "--config", resolve("deno.json")];
    const args = script === "update" ? ["release"] : [];
    const { status, stderr } = spawnSync(
      DENO,
      ["run", ...options, resolve(`schemas/${script}/main.ts`), ...args],
      { cwd: root, env: { ...process.env, INIT_CWD: root, NO_COLOR: "1" }, encoding: "utf8" },
    );
    expect(status).toBe(1);
    return stderr;
  } finally {
    rmSync(root, { recursive: true });
  }
}

describe("npm run generate", () => {
  it("prints only the error for an invalid schema", () => {
    expect(runToFailure("generate", { [FILE]: INVALID_SCHEMA }))
      .toMatch(/^schemas\/clients\/M.json:2: Invalid field .*\n$/);
  });

  for (const file of ["codes.json", "error_codes.json", "descriptions.json"]) {
    it(`prints only the error for invalid JSON in ${file}`, () => {
      expect(runToFailure("generate", { [`schemas/${file}`]: INVALID_JSON }))
        .toMatch(new RegExp(`^schemas/${file}:3: Invalid JSON: .*\n$`));
    });
  }

  it("keeps the stack trace of an unexpected error", () => {
    // The generator assumes that deno.json has exports.
    expect(runToFailure("generate", { "deno.json": "{}" })).toMatch(/^ +at .*generate\.ts:\d+/m);
  });
});

describe("npm run update-kafka", () => {
  it("prints only the error for an invalid schema of the release", () => {
    expect(runToFailure("update", { "release/clients/M.json": INVALID_SCHEMA }))
      .toMatch(/^clients\/M.json:2: Invalid field .*\nNothing was written.\n$/);
  });

  it("prints only the error for a file of the release that cannot be read", () => {
    expect(runToFailure("update", { "release/folder.json/file": "" }))
      .toMatch(/^Cannot read .*folder.json: .*\n$/);
  });

  // The update reads the first of these files, and the generator that follows reads the second.
  for (const file of ["codes.json", "error_codes.json"]) {
    it(`prints only the error for invalid JSON in ${file}`, () => {
      const files = { "release/clients/M.json": dataText(), [`schemas/${file}`]: INVALID_JSON };
      expect(runToFailure("update", files))
        .toMatch(new RegExp(`^schemas/${file}:3: Invalid JSON: .*\n(Nothing was written.\n)?$`));
    });
  }
});
