import { spawnSync } from "node:child_process";
import { describe, expect, it } from "vitest";
import { TARBALL } from "./pack.ts";

describe("the smoke test for Windows and macOS", () => {
  it("passes on Linux too", () => {
    const { status, stdout, stderr } = spawnSync("npm", ["run", "test:smoke", TARBALL]);
    expect(status, `${stdout}${stderr}`).toBe(0);
    expect(String(stdout)).toMatch(/ pass [1-9]/);
  });
});
