import { readFile } from "node:fs/promises";
import { describe, expect, it } from "vitest";
import { looksLikeText, readText } from "../../../codec/capture/text/read_text.ts";
import { utf8 } from "../../support/bytes.ts";
import { collectMessages, describeText, getProblem } from "./samples.ts";

const { raw } = String;

/** The bytes in `whole.txt`. */
const PRINTED = "0000002c00120003ff807f1b00163122275c0a0d0907080c0b237b2478c3a9c285615d3e" +
  "00062f2f203b2e042e2e2e00";

/** Returns the name and the text of each sample in a file. */
async function readSamples(name: string): Promise<[name: string, text: string][]> {
  const file = await readFile(`test/fixtures/printed/${name}`, "utf8");
  const samples = file.split(/^@@ /m).slice(1);
  expect(samples.length).toBeGreaterThan(0);
  return samples.map((sample) => [sample.split("\n")[0]!, sample.replace(/.*\n/, "")]);
}

function expectBytes(cases: readonly (readonly [text: string, hex: string])[]): void {
  for (const [text, hex] of cases) {
    expect([text, ...describeText(text).slice(1)]).toEqual([text, `0: ${hex}`]);
  }
}

function expectProblems(cases: readonly (readonly [text: string, problem: string])[]): void {
  for (const [text, problem] of cases) {
    expect([text, getProblem(text)]).toEqual([text, expect.stringContaining(problem)]);
  }
}

describe("readText with the output of real programs", () => {
  it("reads every sample, and finds that the lengths they state are right", async () => {
    for (const [name, text] of await readSamples("whole.txt")) {
      expect([name, looksLikeText(utf8(text)), ...describeText(text).slice(1)])
        .toEqual([name, true, `0: ${PRINTED}`]);
      expect(readText(text).notes.join()).not.toContain("another length");
    }
  });
  it("rejects output that is abbreviated", async () => {
    const samples = await readSamples("abbreviated.txt");
    expectProblems(samples.map(([, text]) => [text, "the program left out some bytes"]));
  });
  it("rejects a debugger's words and other bases", async () => {
    const samples = await readSamples("words.txt");
    expectProblems(samples.map(([, text]) => [text, "Print them with x/Nxb"]));
  });
});

describe("readText with a literal", () => {
  it("reads arrays in source code", () => {
    expectBytes([
      ["byte[] b = {(byte) 0x80, -1, // [1, 2, 3, 4]\n 'a', /* it's */ 0x7f};", "80ff617f"],
      [raw`req := [...]byte{0x00, 00, ']', '\'', '\x00', '#', 12,}`, "00005d2700230c"],
      ["let a: [u8; 5] = [0u8, 0x1f_u8, 0xffu8, b'a', 3];", "001fff6103"],
      ["new byte[] { 0x00, /* 2 bytes:\n 1 # */ 0x0E }", "000e"],
    ]);
  });
  it("reads strings in source code", () => {
    expectBytes([
      ['const A: &\'static [u8] = b"\\x00\\\n    \\x0e";', "000e"],
      ['char a[] = "\\x00\\3" /* length */\n  "abc";', "0003616263"],
      ['"\\x00\\x00" \\\n"\\x00\\x0e"', "0000000e"],
      ['String hex = "0000000e" +\n  "0012";', "0000000e0012"],
      ['Buffer.from("0000000e", "hex")', "0000000e"],
      [raw`"\0\\x\0001"`, "005c780031"],
      [raw`b'\x00$ a'`, "00242061"],
      ['"\\x00\u00a0"', "00c2a0"],
    ]);
  });
  it("does not take the numbers in a log line's prefix for bytes", () => {
    const lines = [
      "[2024-01-01 12:00:00,123] DEBUG [id=1] can't send [0, 0, 0, 14] (Sender:12)",
      "2024-01-01 12:00:00.1  INFO 12 --- [main] Sender : 00 00 00 0e",
      "12:00:01.123 [main] DEBUG a.Face -- [0, 0, 0, 14]",
      "12:30:45 00 00 00 0e",
      "request #12 to tcp://a replicas=[1, 2, 3] data=[0 0 0 14]",
      "replicas=[ 1, 2, 3 ] data: 00 00 00 0e",
      raw`recvfrom(3, "\0\0\0\16", 4, 0, NULL, NULL) = 4`,
      '{"ts":1700000000,"data":"[0 0 0 14]"}',
      "2027/01/01 17:05:01 00000000  00 00 00 0e  |....|",
      "request hexdump (4 bytes):\n00000000: 00 00 00 0e                  ....",
    ];
    expectBytes(lines.map((line) => [line, "0000000e"]));
    const unclear = ["sent 12 00 00 00 0e", "len=12 00 00 00 0e", "size: 12 00 00 00 0e"];
    expectProblems(unclear.map((line) => [line, "line 1, column 1"]));
    expectProblems([["00 00 00 0e\ncode: 35", "line 2"]]);
  });
  it("says in which base it read the numbers", () => {
    const texts = ["[0, 14]", "0 14", "[00, 14]", "[a, 14]", "<Buffer 10 14>", "0x10, 14"];
    expect(texts.map((text) => describeText(text).join(", "))).toEqual([
      "decimal numbers, 0: 000e",
      "decimal numbers, 0: 000e",
      "hexadecimal, 0: 0014",
      "hexadecimal, 0: 0a14",
      "hexadecimal, 0: 1014",
      "decimal and hexadecimal numbers, 0: 100e",
    ]);
  });
  it("adds a note wherever the text could mean other bytes", () => {
    const cases = [
      [raw`b"\0\01\x12"`, "00003112", "as text, as Rust does"],
      [raw`b"\000\016"`, "000e", "as octal"],
      [raw`"\x00a"`, "0061", "where C would read more"],
      [raw`"\u0000\u00e9"`, "00c3a9", "as UTF-8"],
      [raw`b'\x00...\x01'`, "002e2e2e01", "may stand for more bytes"],
      [raw`$1 = "\000\016"`, "000e", "gdb omits"],
      ['write(3, "\\0", 1)\nwrite(3, "\\1", 1)', "0001", "joined several strings"],
      ["00 0e ffffff80", "000effffff80", "may be one negative byte"],
      ["0000 00 00 00 0e", "00000000000e", "may be the offset of a hex dump"],
      ["00000010 6f 70", "000000106f70", "may be the offset of a hex dump"],
      [raw`"\0\14"`, "000c", "Lua's would be decimal"],
      [raw`"\0\18"`, "000138", "Lua's would be decimal"],
      ["[0, 0, 0, 12]", "0000000c", "may also be hexadecimal"],
      ["0000 2c00", "00002c00", "big-endian"],
      ["Uint8Array(5) [ 0, 0, 0, 14 ]", "0000000e", "has 4 bytes, but states another length"],
      ["x hexdump (5 bytes):\n00000000: 00 0e  ..", "000e", "states another length"],
    ] as const;
    expectBytes(cases.map(([text, hex]) => [text, hex]));
    for (const [text, , note] of cases) expect(readText(text).notes.join()).toContain(note);
  });
  it("adds no note if the text can mean only one thing", () => {
    const texts = [
      "0000002a 00 12",
      "00000010 0012 00 07",
      raw`b"\0\14"`,
      raw`"\0\7"`,
      raw`"\14\377"`,
      "[0, 0, 9]",
      "[0, 12, 115]",
      "<<0, 12>>",
    ];
    expect(texts.flatMap((text) => readText(text).notes)).toEqual([]);
  });
  it("rejects what it could misread, with the line and the column", () => {
    expectProblems([
      ["[0, 0, 0,\n\n 256]", "line 3, column 2: expected a byte from -128 to 255"],
      ["[0, 0, 0, -129]", "column 11: expected a byte"],
      ["[0, 0, 0, 014]", "column 11: expected a byte"],
      ["[0, 0, 0, 1.5]", "column 11: expected a byte"],
      ["[0, 0, 0, 1\n4]", "line 2, column 1: expected a comma"],
      ["[0, 0, 0, 14", "column 1: the list does not end"],
      ["{0x0000002c, 0x00120003}", "column 2: expected a byte, found a wider number"],
      ['"0000000e" + "123"', "column 18: expected two hexadecimal digits"],
      [raw`b'\x00\x00`, "column 1: the string does not end"],
      [raw`"\x00\q"`, "column 6: unknown escape"],
      ['"\\x00\ufffd"', "column 6: a byte was lost"],
      [raw`"\000a", '\000' <repeats 12 times>`, "column 17: the program left out"],
      ["00 00 00 …", "column 10: the program left out"],
      [raw`b'\x00\x04' + topic`, "column 12: some bytes are computed"],
      ["a=[1, 2, 3, 4] b=[0, 0, 0, 14]", "column 18: there is more than one sequence"],
      ["a=[1, 2, 3, 4] b=0000000e00120003", "column 18: there is more than one sequence"],
      ["0x7ffe10:\t0x00\t0x01\n0x7ffe18:\t0x00", "line 2, column 1: the offset does not continue"],
    ]);
  });
  it("rejects a text of which it would read only some of the bytes", () => {
    expectProblems([
      [raw`[b"\x00\x04", b"shop"]`, "more than one sequence"],
      [raw`writev(3, [{iov_base="\0\4", iov_len=2}, {iov_base="shop"}], 2)`, "more than one"],
      ['write(3, "\\0\\4", 2)\nwrite(3, "shop", 4)', "line 2, column 6: there is more than one"],
      ["bytes([0, 0, 0, 4])+topic", "some bytes are computed"],
      [raw`$frame = "\x00\x01" . "a";`, "some bytes are computed"],
      ["0012 0003 client id: 73686f70", "expected two hexadecimal digits"],
    ]);
  });
  it("reads the binaries of Erlang and Elixir", () => {
    expectBytes([
      ["<<0,0,0,14>>", "0000000e"],
      ["<<10, 12>>", "0a0c"],
      ["<<0x00, 0x0E>>", "000e"],
      ["<0.465.0> {function_clause,[{kpro,parse,[3,<<0,5,\n    116,255>>,[]]}]}", "000574ff"],
      ["** (MatchError) no match of right hand side value: <<0, 14>>\n  lib/a.ex:60", "000e"],
      ["{:tcp, #Port<0.12>, <<0, 14>>} # from #PID<0.4.0>", "000e"],
      ["flags=1<<2, 3 data=[0, 0, 0, 14]", "0000000e"],
      ["received << data=[0, 0, 0, 14]", "0000000e"],
    ]);
  });
  it("rejects a binary that is not all plain bytes", () => {
    const segments = [
      "14:32, 0",
      "0, 14::16",
      " 14 :: 32, 0 :: 16 ",
      '0, 4, "shop"',
      "Size:32, 0",
      "0, 0, a",
      "0,\n16#0e\n",
    ];
    expectProblems(segments.map((text) => [`<<${text}>>`, "so that each segment is a byte"]));
    expectProblems([
      ["<<0,0,0,14,...>>", "left out some bytes"],
      ["<<0,0,0,1\n4>>", "expected a comma"],
      ["> <<0,0,0,14,\n> 0,18>>", "line 2, column 1: expected a byte"],
      ["<<0,0,0,14", "the list does not end"],
      ["[<<0,0,0,14>>,<<18>>]", "more than one sequence"],
      ['[<<0,4>>,<<"shop">>]', "more than one sequence"],
      ['["shop", <<0,4>>]', "more than one sequence"],
      ["<<0, 4>> <> topic", "some bytes are computed"],
    ]);
  });
  it("rejects the lists of Kotlin and PHP", () => {
    const texts = [
      "byteArrayOf(0, 0, 0, 0xff.toByte())",
      "(\n[1] => 0\n[2] => 14\n)",
    ];
    expectProblems(texts.map((text) => [text, "expected"]));
  });
  it("never quotes the text in an error or a note", async () => {
    for (const [, sample] of await readSamples("whole.txt")) {
      for (const at of [0, sample.length >> 1, sample.length]) {
        const text = `${sample.slice(0, at)} hunter2 ${sample.slice(at)}`;
        expect(collectMessages(text)).not.toContain("hunter");
      }
    }
  });
});
