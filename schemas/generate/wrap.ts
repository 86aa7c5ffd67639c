// A small line wrapper, which keeps generated code readable without running a formatter.

/** The maximum line width. */
export const WIDTH = 100;

/**
 * Splits a line that does not fit in `WIDTH` at the given indentation. It tries to break at an
 * `if`, a conditional expression, an operator, type arguments and the longest bracketed list, in
 * that order.
 */
export function wrap(line: string, indent: number): string[] {
  const lead = /^ */.exec(line)![0];
  if (lead !== "") return wrap(line.slice(lead.length), indent + lead.length).map((l) => lead + l);
  if (indent + line.length <= WIDTH || /^\s*(\/\/|\/?\*)/.test(line)) return [line];
  return wrapIf(line, indent) ?? wrapConditional(line, indent) ?? wrapOperators(line, indent) ??
    wrapGenerics(line) ??
    wrapGroup(line, indent) ?? [line];
}

/** Adds braces to `if (…) statement` and `else statement`. */
function wrapIf(line: string, indent: number): string[] | null {
  const found = /^((?:else )?if \((?:[^()]|\([^()]*\))*\)|else) (.*;)$/.exec(line);
  if (found === null) return null;
  const [, test, statement] = found;
  return [`${test} {`, ...wrapIndented(statement!, indent), "}"];
}

function wrapConditional(line: string, indent: number): string[] | null {
  const cases = splitAt(line, " : ");
  if (cases.length === 1 || !cases[0]!.includes(" ? ")) return null;
  return cases.flatMap((text, i) =>
    i === 0 ? wrapCase(text, indent) : wrapIndented(`: ${text}`, indent)
  );
}

/** Keeps a compound condition on one line. */
function wrapCase(text: string, indent: number): string[] {
  const [test, ...value] = splitAt(text, " ? ");
  if (indent + text.length <= WIDTH || !test!.includes(" && ")) return wrap(text, indent);
  return [test!, ...wrapIndented(`? ${value.join(" ? ")}`, indent)];
}

/** Wraps text with one more level of indentation. */
function wrapIndented(text: string, indent: number): string[] {
  return wrap(text, indent + 2).map((part) => `  ${part}`);
}

function wrapOperators(line: string, indent: number): string[] | null {
  for (const operator of [" && ", " + "]) {
    const terms = splitAt(line, operator);
    if (terms.length === 1 || /^if|\bif \(/.test(line)) continue;
    return terms.flatMap((term, i) => {
      const text = i === terms.length - 1 ? term : `${term}${operator.trimEnd()}`;
      return i === 0 ? wrap(text, indent) : wrapIndented(text, indent);
    });
  }
  return null;
}

function wrapGenerics(line: string): string[] | null {
  const found = /^(.*?: \w+<)([^<>()]*)(> = \{)$/.exec(line);
  if (found === null) return null;
  const [, open, types, close] = found;
  const items = types!.split(", ");
  return [
    open!,
    ...items.map((type, i) => `  ${type}${i === items.length - 1 ? "" : ","}`),
    close!,
  ];
}

function wrapGroup(line: string, indent: number): string[] | null {
  const group = longestGroup(line);
  if (group === null) return null;
  const items = splitAt(line.slice(group.start + 1, group.end), ", ")
    .map((item) => item.trim().replace(/,$/, ""));
  return [
    line.slice(0, group.start + 1).trimEnd(),
    ...items.flatMap((item) => wrapIndented(`${item},`, indent)),
    line.slice(group.end).trimStart(),
  ];
}

interface Group {
  readonly start: number;
  readonly end: number;
}

function longestGroup(line: string): Group | null {
  let longest: Group | null = null;
  let start = -1;
  walk(line, (i, depth, c) => {
    if ("([{".includes(c) && depth === 0) start = isList(line, i) ? i : -1;
    if (!")]}".includes(c) || depth !== 1 || start < 0) return;
    const longer = longest === null || i - start > longest.end - longest.start;
    if (longer && i > start + 1) longest = { start, end: i };
  });
  return longest;
}

/**
 * Returns whether a bracket opens a list. A parenthesized expression cannot take a trailing comma.
 */
function isList(line: string, i: number): boolean {
  return line[i] !== "(" || /\w/.test(line[i - 1] ?? "");
}

/** Splits a line at the separators that are outside all brackets. */
function splitAt(line: string, separator: string): string[] {
  const parts: string[] = [];
  let from = 0;
  walk(line, (i, depth) => {
    if (depth !== 0 || !line.startsWith(separator, i)) return;
    parts.push(line.slice(from, i));
    from = i + separator.length;
  });
  return [...parts, line.slice(from)];
}

/** Visits each character outside string literals, with the number of brackets open before it. */
function walk(line: string, visit: (i: number, depth: number, c: string) => void): void {
  let depth = 0;
  let inString = false;
  for (let i = 0; i < line.length; i++) {
    const c = line[i]!;
    if (c === '"' && line[i - 1] !== "\\") inString = !inString;
    if (inString) continue;
    visit(i, depth, c);
    if ("([{".includes(c)) depth++;
    if (")]}".includes(c)) depth--;
  }
}
