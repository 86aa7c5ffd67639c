import { describe, expect, it } from "vitest";
import { findPemBlocks } from "../../../codec/client/dialers/tls.ts";
import { issue } from "../../support/certificates.ts";

const [A, B] = [issue(null).pem, issue(null).pem];
const joinLines = (pem: string) => pem.replaceAll("\n", " ");

const CASES: Record<string, [text: string, blocks: string[]]> = {
  "counts after a byte order mark": [`\ufeff${A}\ufeff${B}`, [A, B]],
  "counts if it is indented": [(A + B).replace(/^/gm, " \t"), [A, B]],
  "counts after a comment, with any line breaks": [`# ours\n${A}`.replaceAll("\n", "\r"), [A]],
  "counts after another on its line": [A.trimEnd() + B, [A, B]],
  "counts in a file of one line": [joinLines(A + B), [A, B]],
  "counts after a sentence about its marker": [`See -----BEGIN CERTIFICATE----- below.\n${A}`, [A]],
  "counts on the line after one that is disabled": [`\ufeff#${A}${B}`, [B]],
  "does not count after text between two blocks": [joinLines(`${A}#${B}`), [A]],
  "does not count on the line of one that is disabled": [joinLines(`# ${A}${B}`), []],
  ...Object.fromEntries(["#", "!", "REM ", "; ", "//", "DISABLED ", "<!--"].map((mark) => [
    `does not count after ${mark}`,
    [A + mark + B, [A]],
  ])),
};

describe("A block of PEM", () => {
  for (const [name, [text, blocks]] of Object.entries(CASES)) {
    it(name, () => expect(findPemBlocks(text, "CERTIFICATE")).toEqual(blocks));
  }
});
