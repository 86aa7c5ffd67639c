import { readdirSync, readFileSync } from "node:fs";
import { describe, expect, it } from "vitest";
import { ADVICE } from "../../../codec/client/errors/advice.ts";
import { describeError, PHRASES } from "../../../codec/tools/cli/client/errors.ts";

describe("The CLI's wording of the library's errors", () => {
  for (const [reason, advice] of Object.entries(ADVICE)) {
    it(`names no option or method in the advice for ${reason}`, () => {
      expect(describeError(new Error(`Cannot connect. ${advice}`)))
        .not.toMatch(
          /\b[a-z]+[A-Z]|\boptions?\b|\(\)|\btls\.|idempotent|a redirect|the timeout| $/,
        );
    });
  }

  it("replaces only phrases that the library has", () => {
    const source = readdirSync("codec/client", { recursive: true, encoding: "utf8" })
      .filter((file) => file.endsWith(".ts"))
      .map((file) => readFileSync(`codec/client/${file}`, "utf8")).join("\n")
      .replace(/^\s*(?:\/\/|\/?\*).*/gm, "") // Comments.
      .replace(/["`] \+\s+["`]/g, "") // Strings that continue on the next line.
      .replaceAll("${codec}", "zstd");
    expect(Object.keys(PHRASES).filter((phrase) => !source.includes(phrase))).toEqual([]);
  });

  it("leaves a quoted name unchanged", () => {
    expect(describeError(new Error('Cannot read "groupId" or "tls.key". Set groupId.')))
      .toBe('Cannot read "groupId" or "tls.key". Set --group.');
  });
});
