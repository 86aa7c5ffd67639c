// Without `await`, a test ends before fast-check has tried its property, and passes.

import { globSync, readFileSync } from "node:fs";
import { expect, it } from "vitest";

it("every property of fast-check is awaited", () => {
  const files = globSync("test/**/*.ts", { exclude: ["**/node_modules"] })
    .map((file) => ({ file, text: readFileSync(file, "utf8") }))
    .filter(({ text }) => /^import .* from "fast-check";$/m.test(text));
  // Under another name, a call would not be found.
  const careless = files.filter(({ text }) =>
    !text.includes('import * as fc from "fast-check"') ||
    /(?<!await )fc\.(assert|check)\(/.test(text)
  );
  expect(files.length).toBeGreaterThan(0);
  expect(careless.map(({ file }) => file)).toEqual([]);
});
