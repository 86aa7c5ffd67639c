import { readFileSync } from "node:fs";
import { describe, expect, it } from "vitest";

const npm = JSON.parse(readFileSync("package.json", "utf8"));
const deno = JSON.parse(readFileSync("deno.json", "utf8"));

describe("package.json and deno.json", () => {
  it("have the same version", () => {
    expect(npm.version).toBe(deno.version);
  });

  it("declare no runtime dependency, and pin every development dependency", () => {
    expect(npm.dependencies).toBeUndefined();
    for (const version of Object.values(npm.devDependencies)) {
      expect(version).toMatch(/^\d+\.\d+\.\d+(?:-[\w.]+)?$/);
    }
  });
});
