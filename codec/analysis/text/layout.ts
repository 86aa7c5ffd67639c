// Fits field trees into lines of a given width. A single word is never split.

import { formatCount } from "../../capture/format.ts";
import { shapes } from "../../protocol/catalog/shapes.ts";
import type { StructShape } from "../../protocol/json/shape.ts";
import { type Branch, type FieldTree, formatList, type Leaf } from "./field_tree.ts";
import { formatMore } from "./strings.ts";

/** The formatter's options with their defaults applied. */
export interface TextSettings {
  readonly width: number;
  readonly details: "none" | "errors" | "all";
  readonly findShape: (messageName: string) => StructShape | undefined;
}

export const DEFAULT_WIDTH = 160;

let shapesByName: ReadonlyMap<string, StructShape> | undefined;

/** Returns the shape of a built-in message. It runs for every frame, so it does not search a list. */
export function findShape(messageName: string): StructShape | undefined {
  shapesByName ??= new Map(shapes.map((shape) => [shape.name, shape]));
  return shapesByName.get(messageName);
}

/** The indentation of the details below an event's line. It is wider than the event number. */
export const DETAIL_INDENT = "      ";

/** The maximum number of lines for the elements of one array, including the "… more" line. */
const MAX_ELEMENT_LINES = 6;
const ELLIPSIS = " …";

/** Returns all fields on one line, however long it is. */
export function formatInline(tree: FieldTree): string {
  return tree.map(formatField).join(" ");
}

/**
 * Returns all fields as lines. If they do not fit on one, the primitive fields come first and each
 * struct follows on its own lines.
 *
 * @param label Starts the first line. The structs are then indented below it.
 */
export function layOutFields(tree: FieldTree, indent: string, width: number, label = ""): string[] {
  const line = indent + label + formatInline(tree);
  if (line.length <= width) return line.trim() === "" ? [] : [line.trimEnd()];
  const childIndent = label === "" ? indent : `${indent}  `;
  return [
    ...wrapWords(indent + label, tree.filter(isLeaf).map(formatField), width),
    ...tree.flatMap((field) => isLeaf(field) ? [] : layOutBranch(field, childIndent, width)),
  ];
}

function layOutBranch({ name, items, total }: Branch, indent: string, width: number): string[] {
  if (total === undefined) return layOutFields(items[0]!, indent, width, `${name}  `);

  // Elements with the same primitive fields share a line: `brokers (nodeId host): 1 a, 2 b`.
  const listNames = (item: FieldTree) => item.map((field) => field.name).join(" ");
  const names = listNames(items[0]!);
  if (total > 1 && items.every((item) => item.every(isLeaf) && listNames(item) === names)) {
    const rows = items.map((item) => item.filter(isLeaf).map(({ text }) => text).join(" "));
    const minRows = total > MAX_ELEMENT_LINES ? 2 : total;
    for (let count = rows.length; count >= minRows; count--) {
      const values = rows.slice(0, count).join(", ") + formatMore(total - count);
      const line = `${indent}${name} (${names}): ${values}`;
      if (line.length <= width) return [line];
    }
  }

  if (total <= MAX_ELEMENT_LINES) {
    return items.flatMap((item, i) => layOutFields(item, indent, width, `${name}[${i}]  `));
  }
  const shown = items.slice(0, MAX_ELEMENT_LINES - 1);
  return [
    ...shown.map((item, i) => fitOnLine(`${indent}${name}[${i}]  `, item, width)),
    indent + name + formatMore(total - shown.length),
  ];
}

/** Returns `prefix` followed by as many fields as fit. Long fields are abbreviated or skipped. */
export function fitOnLine(prefix: string, tree: FieldTree, width: number): string {
  const complete = prefix + formatInline(tree);
  if (complete.length <= width) return complete;
  let line = prefix;
  let hasSkipped = false;
  for (const field of tree) {
    const extended = listAbbreviations(field).map((text) => appendWord(line, text))
      .find((candidate) => candidate.length + ELLIPSIS.length <= width);
    if (extended !== undefined) {
      line = extended;
      continue;
    }
    // A leading string is truncated if a few letters fit. A truncated number would be misleading.
    const isLeadingString = line === prefix && isLeaf(field) && !/^[-\d]/.test(field.text);
    if (isLeadingString && prefix.length + field.name.length + 5 < width) {
      return `${(prefix + formatField(field)).slice(0, width - 1)}…`;
    }
    hasSkipped = true;
  }
  return hasSkipped ? line.trimEnd() + ELLIPSIS : line;
}

/** Returns `prefix` followed by `words`. Continuation lines are indented by two more spaces. */
export function wrapWords(prefix: string, words: readonly string[], width: number): string[] {
  const continuation = " ".repeat(prefix.length - prefix.trimStart().length + 2);
  const lines: string[] = [];
  let line = prefix;
  for (const word of words) {
    const isFull = line.trim() !== "" && appendWord(line, word).length > width;
    if (isFull) lines.push(line);
    line = isFull ? continuation + word : appendWord(line, word);
  }
  return line.trim() === "" ? lines : [...lines, line.trimEnd()];
}

/** Returns the ways to print a field, from the longest to the shortest. */
function listAbbreviations(field: Leaf | Branch): string[] {
  if (isLeaf(field)) return [formatField(field)];
  return [formatField(field), formatBranch(field, formatCollapsed), formatCollapsed(field)];
}

function formatField(field: Leaf | Branch): string {
  return isLeaf(field) ? `${field.name}=${field.text}` : formatBranch(field, formatField);
}

function formatBranch({ name, items, total }: Branch, formatChild: typeof formatField): string {
  const structs = items.map((item) => `{${item.map(formatChild).join(" ")}}`);
  return `${name}=${total === undefined ? structs[0] : formatList(structs, total, " ")}`;
}

/** Formats a field with a placeholder instead of its structs. */
function formatCollapsed(field: Leaf | Branch): string {
  if (isLeaf(field)) return formatField(field);
  return `${field.name}=${
    field.total === undefined ? "{…}" : `[${formatCount(field.total, "item")}]`
  }`;
}

function appendWord(line: string, word: string): string {
  return line === "" || line.endsWith(" ") ? line + word : `${line} ${word}`;
}

/** Returns whether a field has no structs. */
export function isLeaf(field: Leaf | Branch): field is Leaf {
  return "text" in field;
}
