import { describe, expect, it } from "vitest";
import { readText } from "../../../codec/capture/text/read_text.ts";
import { toHex } from "../../support/hex.ts";
import { describeText, getProblem, REQUEST } from "./samples.ts";

// Real output of xxd -p, od -An, Go, Java 17, Perl 5 and Python 3.
const XXD_P = `0000002a001200050000000d00013100126170616368652d6b61666b612d
6a61766106342e342e3000ffffffff00`;
const OD = ` 00 00 00 2a 00 12 00 05 00 00 00 0d 00 01 31 00
 12 61 70 61 63 68 65 2d 6b 61 66 6b 61 2d 6a 61
 76 61 06 34 2e 34 2e 30 00 ff ff ff ff 00`;
const GO_UPPER =
  `0000002A001200050000000D00013100126170616368652D6B61666B612D6A61766106342E342E3000FFFFFFFF00`;
const GO_PREFIXED =
  `0x00 0x00 0x00 0x2a 0x00 0x12 0x00 0x05 0x00 0x00 0x00 0x0d 0x00 0x01 0x31 0x00 0x12 0x61 0x70 0x61 0x63 0x68 0x65 0x2d 0x6b 0x61 0x66 0x6b 0x61 0x2d 0x6a 0x61 0x76 0x61 0x06 0x34 0x2e 0x34 0x2e 0x30 0x00 0xff 0xff 0xff 0xff 0x00`;
const JAVA_COMMAS =
  `0x00, 0x00, 0x00, 0x2a, 0x00, 0x12, 0x00, 0x05, 0x00, 0x00, 0x00, 0x0d, 0x00, 0x01, 0x31, 0x00, 0x12, 0x61, 0x70, 0x61, 0x63, 0x68, 0x65, 0x2d, 0x6b, 0x61, 0x66, 0x6b, 0x61, 0x2d, 0x6a, 0x61, 0x76, 0x61, 0x06, 0x34, 0x2e, 0x34, 0x2e, 0x30, 0x00, 0xff, 0xff, 0xff, 0xff, 0x00`;
const JAVA_BASE64 = `AAAAKgASAAUAAAANAAExABJhcGFjaGUta2Fma2EtamF2YQY0LjQuMAD/////AA==`;
const JAVA_BASE64URL = `AAAAKgASAAUAAAANAAExABJhcGFjaGUta2Fma2EtamF2YQY0LjQuMAD_____AA`;
const PERL_COLONS =
  `00:00:00:2a:00:12:00:05:00:00:00:0d:00:01:31:00:12:61:70:61:63:68:65:2d:6b:61:66:6b:61:2d:6a:61:76:61:06:34:2e:34:2e:30:00:ff:ff:ff:ff:00:`;
const PYTHON_HEX =
  `b'0000002a001200050000000d00013100126170616368652d6b61666b612d6a61766106342e342e3000ffffffff00'`;
const PYTHON_BASE64 = `b'AAAAKgASAAUAAAANAAExABJhcGFjaGUta2Fma2EtamF2YQY0LjQuMAD/////AA=='`;

describe("readText with hexadecimal", () => {
  it("reads the output of common programs", () => {
    for (const text of [XXD_P, OD, GO_UPPER, PYTHON_HEX, `"${XXD_P}"`, `“${XXD_P}”`]) {
      expect(describeText(text)).toEqual(["hexadecimal", "0: request"]);
    }
    for (const text of [GO_PREFIXED, JAVA_COMMAS]) {
      expect(describeText(text)).toEqual(["hexadecimal", "0: request"]);
    }
    const dashes = PERL_COLONS.slice(0, -1).toUpperCase().replaceAll(":", "-");
    for (const text of [PERL_COLONS, dashes]) {
      expect(describeText(text)).toEqual(["hexadecimal", "0: request"]);
    }
  });
  it("reads even groups of digits in either case, with or without 0x", () => {
    const texts = [
      "00000014",
      "0000 0014",
      "0x00000014",
      "0x0000 0014",
      "0X0,0X0,0X0,0X14",
      "00 00\n00\t14\n",
      "\n\n  0000\r\n\u00a00014",
      "00,00,00,14",
      "$ xxd -p a\n00000014",
    ];
    expect(texts.map((text) => describeText(text)[1])).toEqual(texts.map(() => "0: 00000014"));
  });
  it("reads a line that starts like a prompt if there is no other", () => {
    const texts = [
      "frame$ = of([0, 0, 0, 20]);",
      "$socket->send([0, 0, 0, 20]);",
      "$ printf '\\x00\\x00\\x00\\x14'",
    ];
    expect(texts.map((text) => describeText(text)[1])).toEqual(texts.map(() => "0: 00000014"));
  });
  it("skips comments and adds notes about them", () => {
    const text = `# a request
00 00 00 02  # length: 23 bytes
0012  // api key
03 ; "--" more
04 -- end
05 /* face */
00:00:  # colons`;
    expect(describeText(text)[1]).toBe("0: 0000000200120304050000");
    expect(readText(text).notes).toEqual([
      "Line 1: skipped a comment or shell command",
      "Lines 2 to 7: skipped a comment (6 times)",
    ]);
  });
  it("accepts every comment marker after any numbers", () => {
    const texts = ["0014;", "0014 #1 size", "0x0014 ; size", "0x00 0x14 -- size", "00:14: ; size"];
    expect(texts.map((text) => describeText(text)[1])).toEqual(texts.map(() => "0: 0014"));
    expect(describeText(`${toHex(REQUEST)} ; a request`)[1]).toBe("0: request");
  });
  it("treats # directly after digits as a comment", () => {
    expect(describeText("0014# length")[1]).toBe("0: 0014");
  });
  it("reports the line and column of invalid input", () => {
    const pairs = "expected two hexadecimal digits per byte";
    const cases = [
      ["", "line 1, column 1: the text contains no bytes"],
      ["00 00\n00 0g", `line 2, column 5: ${pairs}`],
      ['"00 0g"', `line 1, column 6: ${pairs}`],
      ["\ufeff\u00a000\r\n00 0g", `line 2, column 5: ${pairs}`],
      ["\ufeff00 0g", `line 1, column 5: ${pairs}`],
      ["00000014 0003 000", `line 1, column 18: ${pairs}`],
      ["0x1234 0x", `line 1, column 10: ${pairs}`],
      ["00 0 00 18", `line 1, column 5: ${pairs}`],
      ["0000:0012", `line 1, column 5: ${pairs}`],
      ["00:0012", `line 1, column 3: ${pairs}`],
      ["00-00-14-0", `line 1, column 9: ${pairs}`],
      ["0000|0012", `line 1, column 5: ${pairs}`],
    ] as const;
    for (const [text, problem] of cases) expect(getProblem(text)).toContain(problem);
  });
  it("says that a path is not read, instead of reporting invalid digits", () => {
    const paths = [
      "kafka.pcap",
      "C:\\my files\\a.pcapng",
      "/tmp/a.pcap.gz",
      "00000000000000000000.log",
    ];
    for (const path of paths) expect(getProblem(path)).toContain("this looks like a path");
  });
  it("reports the offset of an error in the original text", () => {
    expect(() => readText("00 00\r\n00 0g")).toThrow("at character 11: line 2, column 5");
  });
});

describe("readText with base64", () => {
  it("reads both alphabets, with or without padding, line breaks and quotes", () => {
    const lines = JAVA_BASE64.replace(/.{16}/g, "$&\r\n");
    for (const text of [JAVA_BASE64, PYTHON_BASE64, lines, JAVA_BASE64.replace("==", "")]) {
      expect(describeText(text)).toEqual(["base64", "0: request"]);
    }
    expect(describeText(JAVA_BASE64URL)).toEqual(["base64url", "0: request"]);
  });
  it("prefers hexadecimal when the text is valid in both formats", () => {
    expect(describeText("AAAAAAAAAAAA")).toEqual(["hexadecimal", "0: aaaaaaaaaaaa"]);
  });
  it("rejects invalid base64, short words and hexadecimal with a typo", () => {
    const texts = [
      "AAAAKgASAAU", // too short
      "AAAAKgASAAUAAAANA", // one character too many
      "AAAAKgASAAUAAAANAB==", // unused bits are not zero
      "AAAAKgASAAUAAAA=AA==", // padding in the middle
      "AAAAKgASAAUAAA===",
      "AAAAKgASAAUAAAAN=",
      "AAAA+gASAAUAA_AN",
      "AAAAKgAS AAUAAAAN",
      "AAAAKgAS\nAAUA\nAAAA",
      "00000014000300000000000g",
      "00-00-00-14-00-03-00-0",
    ];
    expect(texts.filter((text) => !getProblem(text).includes("Supported formats are"))).toEqual([]);
    expect(describeText("AAAAKgASAAUA")[1]).toBe(`0: ${toHex(REQUEST.subarray(0, 9))}`);
  });
});

describe("readText with prose", () => {
  it("says that it is no capture or bytes", () => {
    const texts = [
      "Hello, this is my note to you.",
      "Dear team, a meeting is at 10",
      "Well... that went wrong.",
      "name,age\nbob,3",
      '{\n  "name": "kafka-wire",\n  "type": "module"\n}',
      "2026-10-01 12:00:01,123 INFO Kafka version: 4.1.0\n2026-10-01 12:00:01,223 WARN Node 1 left",
      "[2026-10-01 12:00:01,123] INFO [Consumer clientId=c, groupId=g] Discovered coordinator " +
      "b:9092 (id: 2147483646 rack: null) (org.apache.kafka.clients.AbstractCoordinatorOfGroups)",
      "%3|1700000000.123|FAIL|rdkafka#producer-1| [thrd:b:9092/bootstrap]: Connection refused",
    ];
    for (const text of texts) {
      expect(getProblem(text)).toContain("The text is no capture, log segment or bytes. Supported");
    }
  });
  it("still points at a mistake in bytes that a log has", () => {
    expect(getProblem("12:00:01 DEBUG Sending [0, 0, 0, 14, 300]")).toMatch(/from -128 to 255/);
  });
  it("still points at a mistake in bytes that follow many words", () => {
    expect(getProblem("The broker has received this request from the client: 00 00 00 0g"))
      .toMatch(/^line 1, column 65: expected two hexadecimal digits/);
  });
});
