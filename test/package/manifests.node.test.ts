import { existsSync, readdirSync, readFileSync } from "node:fs";
import { describe, expect, it } from "vitest";

const npm = JSON.parse(readFileSync("package.json", "utf8"));
const deno = JSON.parse(readFileSync("deno.json", "utf8"));

describe("package.json and deno.json", () => {
  it("export the same files, once the wildcard is expanded", () => {
    const messages = readdirSync("codec/protocol/messages").map((file) => file.replace(".ts", ""));
    const expanded = Object.entries<string>(npm.exports)
      .filter(([subpath]) => subpath !== "./package.json")
      .flatMap(([subpath, built]) => {
        const source = built.replace("/dist/", "/").replace(/\.js$/, ".ts");
        if (!subpath.includes("*")) return [[subpath, source]];
        return messages.map((name) => [subpath.replace("*", name), source.replace("*", name)]);
      });
    expect(Object.fromEntries(expanded)).toEqual(deno.exports);
    expect(expanded.filter(([, source]) => !existsSync(source!))).toEqual([]);
  });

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
