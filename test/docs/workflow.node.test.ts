import { readFileSync } from "node:fs";
import { expect, it } from "vitest";

function listScripts(file: string): string[] {
  const scripts = readFileSync(file, "utf8")
    .matchAll(/(?<=npm (?:run )?|- )(?:start|test|check)(?::[a-z]+)?(?![\w/])/g);
  return [...new Set([...scripts].map(([script]) => script))].sort();
}

it("the GitHub workflow runs the same scripts as .ci/run", () => {
  expect(listScripts(".ci/run")).toContain("test:interop");
  // .ci/run has the smoke test as a part of test:package.
  const expected = [...listScripts(".ci/run"), "test:smoke"].sort();
  expect(listScripts(".github/workflows/ci.yml")).toEqual(expected);
});
