import { describe, expect, it } from "vitest";
import { readText } from "../../../codec/capture/text/read_text.ts";
import { toHex } from "../../support/hex.ts";
import { LINK } from "../../support/capture_writer.ts";
import { describeText, getProblem, REQUEST, RESPONSE } from "./samples.ts";

// Real output of the program that each constant is named after.
const XXD = `00000000: 0000 002a 0012 0005 0000 000d 0001 3100  ...*..........1.
00000010: 1261 7061 6368 652d 6b61 666b 612d 6a61  .apache-kafka-ja
00000020: 7661 0634 2e34 2e30 00ff ffff ff00       va.4.4.0......`;
const XXD_E = `00000000: 2a000000 05001200 0d000000 00310100  ...*..........1.
00000010: 61706112 2d656863 6b66616b 616a2d61  .apache-kafka-ja
00000020: 34066176 302e342e ffffff00     00ff  va.4.4.0......`;
const XXD_B = `00000000: 00000000 00000000 00000000 00001010 00000000 00000000  ......
00000006: 00000000 00001101 00000000 00100011 00000000 00000000  ...#..
0000000c: 00000000 00000000                                      ..`;
const XXD_D = `00000000: 0000 002a 0012 0005 0000 000d 0001 3100  ...*..........1.
00000016: 1261 7061 6368 652d 6b61 666b 612d 6a61  .apache-kafka-ja
00000032: 7661 0634 2e34 2e30 00ff ffff ff00       va.4.4.0......`;
const XXD_C8 = `00000000: 0000 000A 0000 000D  ........
00000008: 0023 0000 0000       .#....`;
const HEXDUMP_C = `00000000  00 00 00 2a 00 12 00 05  00 00 00 0d 00 01 31 00  |...*..........1.|
00000010  12 61 70 61 63 68 65 2d  6b 61 66 6b 61 2d 6a 61  |.apache-kafka-ja|
00000020  76 61 06 34 2e 34 2e 30  00 ff ff ff ff 00        |va.4.4.0......|
0000002e`;
const HEXDUMP_WITH_STAR =
  `00000000  00 00 00 00 00 00 00 00  00 00 00 00 00 00 00 00  |................|
*
00000040  00 00 00 0a 00 00 00 0d  00 23 00 00 00 00        |.........#....|
0000004e`;
const HEXDUMP = `0000000 0000 2a00 1200 0500 0000 0d00 0100 0031
0000010 6112 6170 6863 2d65 616b 6b66 2d61 616a
0000020 6176 3406 342e 302e ff00 ffff 00ff     
000002e`;
const HEXDUMP_B = `0000000 000 000 000 012 000 000 000 015 000 043 000 000 000 000        
000000e`;
const OD_Z = `000000 00 00 00 2a 00 12 00 05 00 00 00 0d 00 01 31 00  >...*..........1.<
000010 12 61 70 61 63 68 65 2d 6b 61 66 6b 61 2d 6a 61  >.apache-kafka-ja<
000020 76 61 06 34 2e 34 2e 30 00 ff ff ff ff 00        >va.4.4.0......<
00002e`;
const OD_OCTAL = `0000000 00 00 00 00 00 00 00 00 00 00 00 00 00 00 00 00
*
0000100 00 00 00 0a 00 00 00 0d 00 23 00 00 00 00
0000116`;
const OD_DECIMAL = `0000000 00 00 00 2a 00 12 00 05 00 00 00 0d 00 01 31 00
0000016 12 61 70 61 63 68 65 2d 6b 61 66 6b 61 2d 6a 61
0000032 76 61 06 34 2e 34 2e 30 00 ff ff ff ff 00
0000046`;
const OD = `0000000 000000 005000 000000 006400 021400 000000 000000
0000016`;
const OD_X4 = `000000 2a000000 05001200 0d000000 00310100
000010 61706112 2d656863 6b66616b 616a2d61
000020 34066176 302e342e ffffff00 000000ff
00002e`;
const TSHARK_X = `0000  ff ff ff ff ff ff 02 00 00 00 00 01 08 06 00 01   ................
0010  08 00 06 04 00 01 02 00 00 00 00 01 0a 00 00 01   ................
0020  00 00 00 00 00 00 0a 00 00 02                     ..........

0000  02 00 00 00 00 02 02 00 00 00 00 01 08 00 45 00   ..............E.
0010  00 56 00 04 40 00 40 06 26 9c 0a 00 00 01 0a 00   .V..@.@.&.......
0020  00 02 9c 40 23 84 00 00 00 65 00 00 01 2d 50 18   ...@#....e...-P.
0030  20 00 c7 48 00 00 00 00 00 2a 00 12 00 05 00 00    ..H.....*......
0040  00 0d 00 01 31 00 12 61 70 61 63 68 65 2d 6b 61   ....1..apache-ka
0050  66 6b 61 2d 6a 61 76 61 06 34 2e 34 2e 30 00 ff   fka-java.4.4.0..
0060  ff ff ff 00                                       ....

0000  02 00 00 00 00 01 02 00 00 00 00 02 08 00 45 00   ..............E.
0010  00 36 00 05 40 00 40 06 26 bb 0a 00 00 02 0a 00   .6..@.@.&.......
0020  00 01 23 84 9c 40 00 00 01 2d 00 00 00 93 50 18   ..#..@...-....P.
0030  20 00 b9 fd 00 00 00 00 00 0a 00 00 00 0d 00 23    ..............#
0040  00 00 00 00                                       ....`;
const ZEROS = "00".repeat(64);

/** Real output for 160 bytes, of which the last 87 and an earlier 70 are zeros. */
const DUMPS_WITH_STARS = {
  "od -A x -t x1": `000000 01 02 00 00 00 00 00 00 00 00 00 00 00 00 00 00
000010 00 00 00 00 00 00 00 00 00 00 00 00 00 00 00 00
*
000040 00 00 00 00 00 00 00 00 03 00 00 00 00 00 00 00
000050 00 00 00 00 00 00 00 00 00 00 00 00 00 00 00 00
*
0000a0`,
  "od -t x1": `0000000 01 02 00 00 00 00 00 00 00 00 00 00 00 00 00 00
0000020 00 00 00 00 00 00 00 00 00 00 00 00 00 00 00 00
*
0000100 00 00 00 00 00 00 00 00 03 00 00 00 00 00 00 00
0000120 00 00 00 00 00 00 00 00 00 00 00 00 00 00 00 00
*
0000240`,
  "hexdump -C": `00000000  01 02 00 00 00 00 00 00  00 00 00 00 00 00 00 00  |................|
00000010  00 00 00 00 00 00 00 00  00 00 00 00 00 00 00 00  |................|
*
00000040  00 00 00 00 00 00 00 00  03 00 00 00 00 00 00 00  |................|
00000050  00 00 00 00 00 00 00 00  00 00 00 00 00 00 00 00  |................|
*
000000a0`,
  "xxd -a": `00000000: 0102 0000 0000 0000 0000 0000 0000 0000  ................
00000010: 0000 0000 0000 0000 0000 0000 0000 0000  ................
*
00000040: 0000 0000 0000 0000 0300 0000 0000 0000  ................
00000050: 0000 0000 0000 0000 0000 0000 0000 0000  ................
*
00000090: 0000 0000 0000 0000 0000 0000 0000 0000  ................`,
};

describe("readText with a hex dump", () => {
  it("expands the * lines in the middle and at the end of each tool's output", () => {
    const expected = `0: 0102${"00".repeat(70)}03${"00".repeat(87)}`;
    for (const [command, text] of Object.entries(DUMPS_WITH_STARS)) {
      expect([command, ...describeText(text).slice(1)]).toEqual([command, expected]);
    }
  });
  it("reads xxd with any group size and line width, and with decimal offsets", () => {
    expect(describeText(XXD)).toEqual(["a hex dump", "0: request"]);
    expect(describeText(XXD_D)).toEqual(["a hex dump", "0: request"]);
    expect(describeText(XXD_C8)).toEqual(["a hex dump", "0: response"]);
    expect(describeText("00000000: 0000000a0000000d002300000000      .........#...."))
      .toEqual(["a hex dump", "0: response"]);
    expect(
      describeText("00000000: 00 00 00 0a 00 00 00 0d 00 23 00 00 00 00        .........#...."),
    )
      .toEqual(["a hex dump", "0: response"]);
  });
  it("reads hexdump -C and expands its * lines", () => {
    expect(describeText(HEXDUMP_C)).toEqual(["a hex dump", "0: request"]);
    expect(describeText(HEXDUMP_WITH_STAR))
      .toEqual(["a hex dump", `0: ${ZEROS}${toHex(RESPONSE)}`]);
    expect(readText(HEXDUMP_WITH_STAR).notes)
      .toEqual(['Line 2: expanded "*" to copies of the previous line']);
  });
  it("reads od -t x1 with hexadecimal, octal and decimal offsets", () => {
    expect(describeText(OD_Z)).toEqual(["a hex dump", "0: request"]);
    expect(describeText(OD_OCTAL)).toEqual(["a hex dump", `0: ${ZEROS}${toHex(RESPONSE)}`]);
    expect(describeText(OD_DECIMAL)).toEqual(["a hex dump", "0: request"]);
  });
  it("warns if the length of a * depends on a base that the offsets do not reveal", () => {
    const text = `0000000${" 00".repeat(16)}\n*\n0000160`;
    expect(readText(text).notes).toContainEqual(expect.stringContaining("offsets are decimal"));
    expect(readText(OD_OCTAL).notes).toHaveLength(1);
  });
  it("reads a hex dump copied from Wireshark", () => {
    const text = `0000   00 00 00 0a 00 00 00 0d 00 23 00 00 00 00         .........#....`;
    expect(describeText(text)).toEqual(["a hex dump", "0: response"]);
  });
  it("recognises the output of tshark -x as packets", () => {
    const { format, linkType, chunks, notes } = readText(TSHARK_X);
    expect([format, linkType]).toEqual(["a hex dump", LINK.ethernet]);
    expect(chunks.map(({ bytes }) => toHex(bytes.subarray(54))))
      .toEqual([toHex(REQUEST), toHex(RESPONSE)]);
    expect(notes).toEqual(["Skipped 1 non-IP packet"]);
  });
  it("skips the headings that tshark -x prints", () => {
    const [arp, frame] = TSHARK_X.split("\n\n");
    const text = `Frame (100 bytes):\n${frame}\nReassembled TCP (42 bytes):\n${arp}`;
    expect(readText(text)).toMatchObject({
      linkType: LINK.ethernet,
      chunks: [{ side: 0 }],
    });
  });
  it("reads consecutive dumps as separate chunks", () => {
    expect(describeText(`${HEXDUMP_C}\n${OD_Z.replace(/^000/gm, "00000")}`))
      .toEqual(["a hex dump", "0: request", "0: request"]);
  });
  it("accepts a missing ASCII column or last line, non-breaking spaces and CRLF", () => {
    const bare = HEXDUMP_C.replace(/ +\|.*/g, "").replace(/\n0000002e$/, "");
    expect(describeText(bare)).toEqual(["a hex dump", "0: request"]);
    const pasted = `\ufeff${HEXDUMP_C.replaceAll(" ", "\u00a0").replaceAll("\n", "\r\n")}\r\n`;
    expect(describeText(pasted)).toEqual(["a hex dump", "0: request"]);
  });
  it("skips shell commands and comments, and adds a note", () => {
    const text = `$ xxd request.bin\n${XXD}\n# the end\nroot@host:/# `;
    expect(describeText(text)).toEqual(["a hex dump", "0: request"]);
    expect(readText(text).notes)
      .toEqual(["Lines 1 to 6: skipped a comment or shell command (3 times)"]);
  });
  it("does not read an ASCII column that looks like hexadecimal as bytes", () => {
    const text = "00000000: 6162 2063 6420 6566                      ab cd ef";
    expect(describeText(text)).toEqual(["a hex dump", "0: 6162206364206566"]);
    const half = "00000000  61 62 20 63 64 20 65 66                           |ab cd ef|";
    expect(describeText(half)).toEqual(["a hex dump", "0: 6162206364206566"]);
  });
  it("does not read the ASCII column of a full line as more bytes", () => {
    const text = "61 62 20 63 64 20 65 66  20 61 62 20 63 64 20 65  ab cd ef  ab cd e";
    expect(describeText(`00000000  ${text}`)[1]).toBe("0: 61622063642065662061622063642065");
  });
  it("does not mistake a line whose ASCII column ends in spaces for xxd -b", () => {
    const text = `00000000: 61626364 20202020 20202020 20202020  abcd${" ".repeat(12)}`;
    expect(describeText(text)[1]).toBe(`0: 61626364${"20".repeat(12)}`);
  });
  it("treats bytes as a packet only if the IP length matches", () => {
    const header = "45 00 00 14 00 00 00 00 40 06 00 00 7f 00 00 01";
    const rest = `00000010: 7f 00 00 01 ${"00 ".repeat(64)}`;
    expect(readText(`00000000: ${header}\n${rest}`).linkType).toBe(LINK.raw);
    expect(readText(`00000000: ${header}\n${rest} 00`.replace("  ", " ")).linkType).toBeUndefined();
  });
  it("adds a note if the ASCII column does not match the bytes", () => {
    const text = XXD.replace(".apache", ".apacha");
    expect(describeText(text)).toEqual(["a hex dump", "0: request"]);
    expect(readText(text).notes)
      .toEqual(["Line 2: the ASCII column does not match the bytes"]);
  });
});

describe("readText finds the columns of a hex dump", () => {
  const ROW = "00 00 00 0e 00 12 00 00 00 00 00 0a 00 04 73 68";
  const ASCII = "..............sh";
  const RULER = "00 01 02 03 04 05 06 07 08 09 0A 0B 0C 0D 0E 0F";
  const collapse = (text: string) => text.replace(/ +/g, " ");
  const read = (text: string) => [describeText(text).slice(1).join(), ...readText(text).notes];
  const toChunk = (pairs: string) => `0: ${pairs.replaceAll(" ", "")}`;

  it("whatever separates them", () => {
    const texts = [
      `0000 | ${ROW} | ${ASCII}\n0010 | ${"6f 70".padEnd(47)} | op`,
      `+------+--------+\n| 0000 | ${ROW} | ${ASCII} |\n| 0010 | 6f 70 | op |\n+------+--------+`,
      `0000 - ${
        ROW.replace("00 00 00 0a", "-$&").replace(" -", "-")
      }   ${ASCII}\n0010 - 6f 70   op`,
      `0000:\t${ROW.replace(/.{12}/g, "$& ")}\n0010:\t6f 70`,
    ];
    for (const text of texts) expect(read(text)).toEqual([toChunk(`${ROW} 6f 70`)]);
  });
  it("after the prefix of a log", () => {
    const lines = [
      "Idx  | Hex | ASCII",
      "-----+-----+-----",
      `0000 | ${ROW} | ${ASCII}`,
      "0010 | 6f | o",
    ];
    expect(read(lines.map((line) => `[tester] ${line}`).join("\n"))[0]).toBe(toChunk(`${ROW} 6f`));
  });
  it("if a web page has collapsed the spaces", () => {
    for (const text of [XXD, HEXDUMP_C, OD_Z]) expect(read(collapse(text))).toEqual(["0: request"]);
    expect(readText(collapse(TSHARK_X))).toEqual(readText(TSHARK_X));
  });
  it("if the ASCII column of a short line looks like hexadecimal", () => {
    for (const ascii of ["cafe", "12 34", "12", "|", "| 12", "ab -", " 20", "..."]) {
      const pairs = toHex(new TextEncoder().encode(ascii)).replace(/..\B/g, "$& ");
      for (
        const [colon, open, close] of [
          [":", "", ""],
          ["", "", ""],
          ["", "|", "|"],
          [" |", "| ", ""],
        ]
      ) {
        const text = `0000${colon} ${ROW} ${open}${ASCII}${close}\n` +
          `0010${colon} ${pairs} ${open}${ascii}${close}`;
        expect([text, ...read(text)]).toEqual([text, toChunk(ROW + pairs)]);
      }
    }
  });
  it("and adds a note if a line could end with either ASCII or bytes", () => {
    const note = expect.stringContaining("may be either ASCII or more bytes");
    expect(read("0000: 31 32 12")).toEqual(["0: 3132", note]);
    expect(read("0000: 00 00 00 ...")).toEqual(["0: 000000", note]);
    expect(read(`0000 ${ROW}\n0010 31 32 12`)).toEqual([toChunk(`${ROW} 31 32 12`), note]);
  });
  it("and adds a note if they could hide other bytes", () => {
    expect(read(`0000 | ${ROW} | …sh`)[1]).toContain("the ASCII column does not match");
    expect(read(`0000 ${ROW} ${ASCII}\n0010 31 33 12`)[1]).toContain("does not match");
    expect(read("00000000: 0e000000 00001200 ........")[1]).toContain("big-endian");
  });
  it("but does not take a length before a string for an offset", () => {
    expect(read("0003 61 62 63 # abc")[0]).toBe("0: 0003616263");
    for (const text of ["0003 61 62 63 abc", "0000 | 00 12 | 00 03"]) {
      expect(getProblem(text)).toContain("expected two hexadecimal digits");
    }
  });
  it("and reports an ellipsis, but not the dots of a damaged ASCII column", () => {
    const abbreviated = [
      `0000 | ${ROW} | ${ASCII}\n...`,
      `0000 | ${ROW} | ${ASCII}\n0010 | 6f 70 …`,
      `0000  ${ROW}\n0010  00 00 00 ...`,
      "0012 00 03 ... ff ff",
      `0000: ${ROW}  ... 12 more bytes`,
    ];
    for (const text of abbreviated) expect(getProblem(text)).toContain("left out some bytes");
    expect(getProblem(`0000 ${ROW} ....sh`)).toContain(
      "column 54: the ASCII column does not match",
    );
  });
  it("and does not call the ASCII column of an unknown form an ellipsis", () => {
    const texts = [`${ROW} | ${ASCII}`, `00: ${ROW}  ${ASCII}`, `Sent\n> 0000  ${ROW}  ${ASCII}`];
    for (const text of texts) expect(getProblem(text)).toContain("look like the ASCII column");
    expect(getProblem("00 00 00 0e ... 73 68")).toContain("left out some bytes");
  });
  it("if three spaces divide a row, and its column has a dot for a printable byte", () => {
    const text = "  0000: 00 00 00 0E 00 12 00 00   00 00 00 7B 00 04 73 68  ..............sh";
    expect(read(text)[0]).toBe(toChunk(ROW.replace("0a", "7b")));
  });
  it("if two spaces follow any byte, or the column has other dots", () => {
    expect(read("0000  00 23  00  0e")).toEqual(["0: 0023000e"]);
    expect(read("0000 00 61 00 ·a·")).toEqual(["0: 006100"]);
  });
  it("but does not take plain hexadecimal for a prefix or a ruler", () => {
    for (const text of ["00 12 00000000  00 04", "ff ff 00 01 02 03 04 05 06 07\n0000 00 01"]) {
      expect(read(text)).toEqual([toChunk(text.replace("\n", ""))]);
    }
  });
  it("under a ruler, which is not data", () => {
    const texts = [
      `          ${RULER}\n00000000  ${ROW}`,
      `Offset(h) ${RULER}\n\n00000020 ${ROW}`,
      `${RULER}\n${"0".repeat(20)}   ${ROW}  ${ASCII}`,
    ];
    for (const text of texts) {
      expect(read(text)).toEqual([toChunk(ROW), "Line 1: skipped the numbers of the columns"]);
    }
    expect(getProblem(`${RULER}\n00: ${ROW}`)).toContain("line 2, column 1: expected an offset");
    expect(getProblem(`${RULER}\n0000 0000 000e`)).toContain("line 2, column 6");
  });
  it("and does not take bytes that count up for a ruler", () => {
    const expected = [toChunk(`${RULER.toLowerCase()} 10`)];
    for (const text of [`0000  ${RULER}\n0010  10`, `${RULER}\n10`]) {
      expect(read(text)).toEqual(expected);
    }
  });
});

describe("readText rejects a hex dump", () => {
  const offset = "the offset does not continue from the previous line of the hex dump";

  it("that shows words in the machine's byte order", () => {
    const oddLength = HEXDUMP.split("\n")[0] + " 00ff\n0000011";
    for (const text of [HEXDUMP, HEXDUMP_B, OD, OD_X4, oddLength]) {
      expect(getProblem(text)).toContain("line 1, column 1: the dump shows words");
    }
  });
  it("from xxd -e or xxd -b", () => {
    expect(getProblem(XXD_E)).toContain("found little-endian words. Run xxd without -e");
    expect(getProblem(XXD_B)).toContain("found binary digits. Run xxd without -b");
  });
  it("with a missing, repeated or corrupt line, instead of reading offsets as bytes", () => {
    const bare = HEXDUMP_C.replace(/ +\|.*/g, "");
    const noOffset = "column 1: expected an offset followed by bytes";
    expect(getProblem(bare.replace(/00000010.*\n/, ""))).toBe(`line 2, column 1: ${offset}`);
    expect(getProblem(bare.replace(/(00000010.*\n)/, "$1$1"))).toBe(`line 3, column 1: ${offset}`);
    expect(getProblem(XXD.replace("6368", "63g8")))
      .toBe("line 2, column 21: expected two hexadecimal digits per byte");
    expect(getProblem(XXD.replace("00000010:", "000000l0:"))).toBe(`line 2, ${noOffset}`);
    expect(getProblem(XXD.replace("00000010:", "0x000010"))).toContain("expected a colon");
    expect(getProblem(`${HEXDUMP_C}\nhello`)).toBe(`line 5, ${noOffset}`);
  });
  it("whose * is last, covers part of a line or expands to more than 16 MiB", () => {
    expect(getProblem(HEXDUMP_WITH_STAR.replace(/\n0[^]*$/, "")))
      .toBe('line 2, column 1: expected a line after "*"');
    expect(getProblem(HEXDUMP_WITH_STAR.replaceAll("00000040", "00000048")))
      .toBe(`line 3, column 1: ${offset}`);
    const line = HEXDUMP_WITH_STAR.split("\n")[0];
    expect(readText(`${line}\n*\n01000010\n`).chunks[0]!.bytes.length).toBe(16_777_232);
    expect(getProblem(`${line}\n*\n01000020\n`)).toContain("more than 16 MiB");
    expect(getProblem(`${line}\n*\nfffffffffff0\n`)).toContain("more than 16 MiB");
    // The limit applies to the whole text, not to each dump in it.
    expect(getProblem(`${line}\n*\n00900000\n`.repeat(2))).toContain("more than 16 MiB");
  });
});
