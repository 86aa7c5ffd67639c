import { execFileSync } from "node:child_process";
import { readFileSync } from "node:fs";
import process from "node:process";
import { expect, it } from "vitest";

it("docs/guide/messages.md shows the real output of its examples", () => {
  const guide = readFileSync("docs/guide/messages.md", "utf8");
  const examples = [...guide.matchAll(/```ts\n((?:(?!```)[^])*)```\n\n```text\n([^]*?)```/g)];
  expect(examples.length).toBe(4);
  for (const [, code, shown] of examples) {
    const env = { ...process.env, NO_COLOR: "1" };
    const options = { input: code, encoding: "utf8", env } as const;
    expect(execFileSync("deno", ["run", "--ext=ts", "-"], options)).toBe(shown);
  }
});
