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

for (const file of ["README.md", "docs/contributing.md"]) {
  describe(file, () => {
    const text = readFileSync(file, "utf8").replaceAll("\n", " ");

    it("names the versions of Node that the package needs", () => {
      expect(/package needs Node (.+? or later)/.exec(text)?.[1]).toBe(describeVersions([own]));
    });

    it("names the versions of Node that the tools in the lockfile need", () => {
      expect(/clone need Node (.+? or later)/.exec(text)?.[1]).toBe(describeVersions(tools));
    });
  });
}
