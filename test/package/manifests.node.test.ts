import { readFileSync } from "node:fs";
import { describe, expect, it } from "vitest";
import { VERSION } from "../../codec/platform/version.ts";

const npm = JSON.parse(readFileSync("package.json", "utf8"));
const deno = JSON.parse(readFileSync("deno.json", "utf8"));

describe("package.json and deno.json", () => {
  it("have the version that the library reports, and the changelog has its notes", () => {
    expect({ npm: npm.version, deno: deno.version }).toEqual({ npm: VERSION, deno: VERSION });
    expect(readFileSync("docs/changelog.md", "utf8").split("\n")).toContain(`## ${VERSION}`);
  });

  it("declare no runtime dependency, and pin every development dependency", () => {
    expect(npm.dependencies).toBeUndefined();
    for (const version of Object.values(npm.devDependencies)) {
      expect(version).toMatch(/^\d+\.\d+\.\d+(?:-[\w.]+)?$/);
    }
  });
});
