import { readFileSync } from "node:fs";
import { expect, it } from "vitest";

for (
  const file of [
    "docs/guide/client.md",
    "docs/guide/records.md",
    "codec/client/errors/response_errors.ts",
  ]
) {
  it(`${file} warns that retries reorder calls`, () => {
    const text = readFileSync(file, "utf8").replace(/[\s*]+/g, " ");
    expect(text).toContain("Retries reorder concurrent calls");
  });
}
