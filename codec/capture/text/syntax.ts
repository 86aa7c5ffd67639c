// Removes the comments and type names from source code or a log, and finds its strings.

import { blank, type JoinedLines, type Span } from "./parser.ts";
import { BYTE_ESCAPE, CHARACTER } from "./strings.ts";

/** After nothing but numbers, `#`, `;`, `//` and `--` start a comment. Erlang's `16#0e` has none. */
const ANNOTATED_LINE =
  /(?<![^\n])[\da-fA-FxX \t,:-]*?(?<annotation>(?:(?!(?<=\b16)#\w)[#;]|[ \t,](?:\/\/|--)).*)/;

/** Elsewhere, a comment must not be confused with a URL, `Sender#send`, `#12` or `#PID<0.4.0>`. */
const COMMENT = /\/\*[^]*?(?:\*\/|$)|(?<![:\w])\/\/.*|(?<!\S)#(?!\d|\w+<\d).*/;

/** What source code and printers put next to a number, without changing its value. */
const DECORATIONS: readonly RegExp[] = [
  /\((?:byte|char|unsigned char|uint8_t)\)/, // A cast.
  /(?<=[\da-fA-F])_?[ui]8\b/, // Rust's `0xff_u8`.
  /"\d+":/, // An index in the JSON of a Uint8Array.
  /'(?=0x\w\w?')|(?<='0x\w\w?)'/, // The quotes of Python's `['0x0', '0xe']`.
];

const TOKEN = new RegExp(
  [
    ANNOTATED_LINE.source,
    `(?<comment>${COMMENT.source})`,
    `(?<decoration>${DECORATIONS.map(({ source }) => source).join("|")})`,
    // A character in a list is not a string.
    `${CHARACTER.source}(?=\\s*[,}\\]])`,
    // An opening quote, but not the apostrophe of "can't" or of Rust's `&'static`.
    /(?<![\w\\&])[bB]?(?<quote>["'`])/.source,
    // A line of escapes without quotes, as Kafka's `Bytes.toString` prints it.
    /(?<unquoted>(?<![^\n])\\[x0].*)/.source,
  ].join("|"),
  "g",
);

/**
 * Returns the text with its comments and decorations blanked, and the contents of its strings. It
 * takes one pass for both, because a string may contain `//`, and a comment may contain a quote.
 */
export function scanSyntax(source: JoinedLines): { text: string; strings: Span[] } {
  const input = source.text;
  const strings: Span[] = [];
  const tokens = new RegExp(TOKEN);
  let text = "";
  for (let token; (token = tokens.exec(input));) {
    const { annotation, comment, decoration, quote, unquoted } = token.groups!;
    const { index } = token;
    const skipped = annotation ?? comment ?? decoration;
    if (skipped) {
      if (!decoration) source.note("skipped a comment", index);
      text += input.slice(text.length, tokens.lastIndex - skipped.length);
      text += skipped.replace(/.+/g, blank);
    } else if (unquoted) strings.push({ start: index, end: tokens.lastIndex });
    else if (quote) {
      const start = tokens.lastIndex;
      const end = findStringEnd(input, start, quote);
      if (input[end] === quote) strings.push({ start, end });
      else if (BYTE_ESCAPE.test(input.slice(start, end))) {
        throw source.mismatch("the string does not end", index);
      }
      tokens.lastIndex = end + 1;
    }
  }
  return { text: text + input.slice(text.length), strings };
}

/** Returns the index of the first quote or line break that is not escaped, or the end of the text. */
function findStringEnd(text: string, start: number, quote: string): number {
  let at = start;
  while (at < text.length && text[at] !== quote && text[at] !== "\n") {
    at += text[at] === "\\" ? 2 : 1;
  }
  return at;
}
