import { readFileSync } from "node:fs";
import { createRequire } from "node:module";
import { describe, expect, it } from "vitest";

// semver has no type declarations.
const semver: { satisfies(version: string, range: string): boolean } = createRequire(
  import.meta.url,
)("semver");

type Manifest = { engines?: { node?: string }; optional?: boolean };

const own: Manifest = JSON.parse(readFileSync("package.json", "utf8"));
const { packages } = JSON.parse(readFileSync("package-lock.json", "utf8"));
// The optional packages include builds for other platforms, which npm does not install.
const tools = Object.values<Manifest>(packages).filter(({ optional }) => !optional);

/** Lists each version at which the support of all packages begins, as in "20.16, 22.3 or later". */
function describeVersions(manifests: readonly Manifest[]): string {
  const ranges = [...new Set(manifests.map(({ engines }) => engines?.node ?? "*"))];
  const starts: string[] = [];
  let wasSupported = false;
  for (let major = 18; major < 40; major++) {
    for (let minor = 0; minor < 40; minor++) {
      const isSupported = ranges.every((range) => semver.satisfies(`${major}.${minor}.0`, range));
      if (isSupported && !wasSupported) starts.push(minor === 0 ? `${major}` : `${major}.${minor}`);
      wasSupported = isSupported;
    }
  }
  return `${starts.join(", ")} or later`;
}

function readText(file: string): string {
  return readFileSync(file, "utf8").replace(/\s+/g, " ");
}

describe("the versions of Node", () => {
  it("that the package needs are in the README", () => {
    expect(/package needs Node (.+? or later)/.exec(readText("README.md"))?.[1])
      .toBe(describeVersions([own]));
  });

  for (const file of ["README.md", "docs/contributing.md"]) {
    it(`that the tools in the lockfile need are in ${file}`, () => {
      expect(/clone need Node (.+? or later)/.exec(readText(file))?.[1])
        .toBe(describeVersions(tools));
    });
  }
});
