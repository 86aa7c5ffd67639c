import { describe, expect, it } from "vitest";
import { readText } from "../../../codec/capture/text/read_text.ts";
import { toHex } from "../../support/hex.ts";
import { readRepoFile } from "../../support/read_file.ts";
import { describeText, getProblem } from "./samples.ts";

const RULE = "===================================================================";
const HEADER = `${RULE}
Follow: tcp,raw
Filter: tcp.stream eq 0
Node 0: 10.0.0.1:40000
Node 1: 10.0.0.2:9092`;

// Real output of tshark 4.0.17.
const RAW = `
${HEADER}
0000002a001200050000000d00013100126170616368652d6b61666b612d6a61766106342e342e3000ffffffff00
\t0000000a0000000d002300000000
${RULE}
`;
const HEX_LINES = `00000000  00 00 00 2a 00 12 00 05  00 00 00 0d 00 01 31 00  ...*.... ......1.
00000010  12 61 70 61 63 68 65 2d  6b 61 66 6b 61 2d 6a 61  .apache- kafka-ja
00000020  76 61 06 34 2e 34 2e 30  00 ff ff ff ff 00        va.4.4.0 ......
\t00000000  00 00 00 0a 00 00 00 0d  00 23 00 00 00 00        ........ .#....
`;
const HEX = `
${HEADER.replace("raw", "hex")}
${HEX_LINES}${RULE}
`;
const BOTH = ["0: request", "1: response"];

describe("readText with a followed stream", () => {
  it("reads tshark -z follow,tcp,raw", () => {
    expect(describeText(RAW)).toEqual(["a followed stream (raw)", ...BOTH]);
    expect(readText(RAW).notes).toEqual([]);
  });
  it("reads tshark -z follow,tls,raw with data from only one side", () => {
    const text = RAW.replace("tcp,", "tls,").replace(/^0000002a.*\n/m, "");
    expect(describeText(text)).toEqual(["a followed stream (raw)", "1: response"]);
  });
  it("skips other terminal output, and adds a note", () => {
    const warning = 'Running as user "root" and group "root". This could be dangerous.';
    const text = `${warning}\n${RAW.trimEnd()}${warning}\n`;
    expect(describeText(text).slice(1)).toEqual(BOTH);
    expect(readText(text).notes).toEqual(["Line 1: skipped text before the stream"]);
  });
  it("reads Wireshark's raw format, which has no header", () => {
    const text = RAW.split("\n").filter((line) => /^\t?00/.test(line)).join("\r\n");
    expect(describeText(text)).toEqual(["a followed stream (raw)", ...BOTH]);
  });
  it("treats lines of only one side as plain hexadecimal", () => {
    expect(describeText("\t0000000a0000000d\n\t002300000000")[0]).toBe("hexadecimal");
  });
  it("reads tshark -z follow,tcp,hex", () => {
    expect(describeText(HEX)).toEqual(["a followed stream (hex)", ...BOTH]);
  });
  it("reads Wireshark's hex dump format, in which each side has its own offsets", () => {
    const again = HEX_LINES.replace(/^0/gm, "1").replace(
      /1(00000[012]0)/g,
      (_, rest) => `000000${(Number.parseInt(rest, 16) + 46).toString(16)}`,
    ).replaceAll("\t", "    ");
    expect(describeText(HEX_LINES + again.replace("    00000000", "    0000000e"))).toEqual([
      "a followed stream (hex)",
      ...BOTH,
      ...BOTH,
    ]);
  });
});

describe("readText rejects a followed stream", () => {
  it("that is empty", () => {
    const text = RAW.replace(/^\t?00.*\n/gm, "").replace("eq 0", "eq 9");
    expect(getProblem(text)).toContain("the followed stream is empty");
  });
  it("in ASCII mode", () => {
    const text = RAW.replace("tcp,raw", "tcp,ascii").replace(/^0000002a.*/m, "46\n...*");
    expect(getProblem(text)).toContain(
      "line 7, column 1: this output mode does not preserve the bytes",
    );
  });
  it("with an invalid digit or half a byte", () => {
    expect(getProblem(RAW.replace("0023", "00Z3"))).toBe(
      "line 8, column 20: expected two hexadecimal digits per byte",
    );
    expect(getProblem(RAW.replace(/ffff00\n/, "ffff0\n"))).toBe(
      "line 7, column 92: expected two hexadecimal digits per byte",
    );
  });
  it("that is followed by a second stream", () => {
    expect(getProblem(RAW + RAW)).toContain(
      "line 12, column 1: a second followed stream starts here",
    );
  });
  it("with a missing line", () => {
    expect(getProblem(HEX.replace(/^00000010.*\n/m, ""))).toContain(
      "line 8, column 1: the offset does not continue",
    );
  });
});

describe("readText with recorded tshark output", () => {
  for (const file of ["describe-stream-10.txt", "startup-stream-37.txt"]) {
    it(`returns the bytes of both sides of ${file}`, async () => {
      const text = new TextDecoder().decode(await readRepoFile(`test/fixtures/captures/${file}`));
      const { chunks } = readText(text);
      for (const side of [0, 1] as const) {
        const found = chunks.filter((chunk) => chunk.side === side).map(({ bytes }) =>
          toHex(bytes)
        );
        const lines = side === 0 ? /^[0-9a-f]+$/gm : /^\t[0-9a-f]+$/gm;
        expect(found.join("")).toBe(text.match(lines)!.join("").replaceAll("\t", ""));
      }
    });
  }
});
