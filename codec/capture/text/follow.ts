// Parses both directions of a connection from `tshark -z follow` or Wireshark's "Follow Stream".
// The lines of side 1 are indented.

import { readDumpLines } from "./dump.ts";
import { OFFSET_PREFIX } from "./dump_line.ts";
import {
  ByteList,
  EXPECTED_HEX_PAIRS,
  FormatMismatch,
  type Line,
  Notes,
  type ParsedText,
  skipHexDigits,
  skipSpaces,
  type TextChunk,
} from "./parser.ts";

// If stdout and stderr went to the same file, other output may follow the rule on its line.
const RULE = /^={10,}/;
const MODE = /^Follow: [a-z0-9]{1,20},([a-z0-9-]{1,20})$/;
const OTHER_HEADER = /^(?:Filter: |Node [01]: [\x21-\x7e]{1,100}$)/;

/** Parses a stream that was followed in "raw" or "hex" mode, with or without tshark's header. */
export function readFollowedStream(lines: readonly Line[]): ParsedText {
  const notes = new Notes();
  const ruleIndex = lines.findIndex(({ text }) => RULE.test(text));
  if (ruleIndex < 0) return readWithoutHeader(lines, notes);

  for (const { number } of lines.slice(0, ruleIndex)) {
    notes.add("skipped text before the stream", number);
  }
  let mode: string | undefined;
  const body = lines.slice(ruleIndex).filter(({ text, number }) => {
    const match = MODE.exec(text);
    if (!match) return !RULE.test(text) && !OTHER_HEADER.test(text);
    if (mode !== undefined) {
      const problem = "a second followed stream starts here. Decode one stream at a time";
      throw new FormatMismatch(problem, number, 1, true);
    }
    mode = match[1];
    return false;
  });
  mode ??= "raw";
  if (mode !== "raw" && mode !== "hex") {
    const problem =
      'this output mode does not preserve the bytes. Follow the stream as "raw" or "hex"';
    throw new FormatMismatch(problem, body[0]?.number ?? 1, 1, true);
  }
  if (body.length === 0) {
    const problem = "the followed stream is empty. Check that the capture has that stream number";
    throw new FormatMismatch(problem, 1, 1, true);
  }
  const chunks = mode === "hex"
    ? readDumpLines(body, { hasSides: true }, notes)
    : readRaw(body, true);
  return { format: `a followed stream (${mode})`, chunks, notes: notes.toArray() };
}

/** Wireshark writes no header, so the text is recognised by having lines of both sides. */
function readWithoutHeader(lines: readonly Line[], notes: Notes): ParsedText {
  const hasDumpFromZero = (indented: boolean) => {
    const first = lines.find((line) =>
      isIndented(line) === indented && OFFSET_PREFIX.test(line.text)
    );
    return first !== undefined && /^\s*0+\s/.test(first.text);
  };
  if (hasDumpFromZero(false) && hasDumpFromZero(true)) {
    const chunks = readDumpLines(lines, { hasSides: true }, notes);
    return { format: "a followed stream (hex)", chunks, notes: notes.toArray() };
  }
  if (lines.every(isIndented) || !lines.some(({ text }) => text.startsWith("\t"))) {
    throw new FormatMismatch("expected lines of both directions", 1);
  }
  return { format: "a followed stream (raw)", chunks: readRaw(lines, false), notes: [] };
}

/** Parses one line of hexadecimal digits per segment. */
function readRaw(lines: readonly Line[], isDefinite: boolean): TextChunk[] {
  const list = new ByteList();
  const ends = lines.map(({ text, number }) => {
    const start = skipSpaces(text, 0);
    const end = skipHexDigits(text, start);
    if (skipSpaces(text, end) < text.length || (end - start) % 2 !== 0) {
      throw new FormatMismatch(EXPECTED_HEX_PAIRS, number, end + 1, isDefinite);
    }
    list.pushHex(text, start, end);
    return list.length;
  });
  const { bytes } = list;
  return lines.map((line, i) => ({
    side: isIndented(line) ? 1 : 0,
    bytes: bytes.subarray(ends[i - 1] ?? 0, ends[i]),
  }));
}

function isIndented({ text }: Line): boolean {
  return skipSpaces(text, 0) > 0;
}
