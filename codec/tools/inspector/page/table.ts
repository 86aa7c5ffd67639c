/// <reference lib="dom" />

import type { TextTable } from "../protocol.ts";
import { type Sort, sortPositions } from "../sort.ts";
import { createButton, createElement } from "./dom.ts";
import { SortButtons } from "./sort_buttons.ts";

const NUMBER = /^-?\d[\d,]*(?:\.\d+)?$/;
/** A longer cell may wrap at its spaces. */
const MAX_UNBROKEN_LENGTH = 44;

/** The order that the user chose for each table, by caption. Tables are recreated on each visit. */
const sorts = new Map<string, Sort | null>();

/** Creates a sortable table. If it has filters, the first cell of each row calls `onFilter`. */
export function createTable(
  { caption, columns, rows, filters }: TextTable,
  onFilter?: (filter: string) => unknown,
): HTMLElement {
  const headings = columns.map((title, i) => {
    const texts = rows.map((row) => row[i] ?? "").filter(Boolean);
    const isNumeric = texts.length > 0 && texts.every((text) => NUMBER.test(text));
    const cell = createElement("th", { scope: "col", class: isNumeric ? "number" : "" }, title);
    return { cell, column: `${i}`, isNumeric };
  });
  const rowElements = rows.map((row, i) => {
    const cells = row.map((text, column) => createCell(text, headings[column]!.isNumeric));
    if (filters && onFilter) {
      const attributes = { title: "Show these events" };
      cells[0]!.replaceChildren(createButton(row[0]!, () => onFilter(filters[i]!), attributes));
    }
    return createElement("tr", {}, ...cells);
  });

  const body = createElement("tbody");
  const showRows = (sort: Sort | null) => {
    sorts.set(caption, sort);
    const column = Number(sort?.column);
    const getKey = (i: number) => {
      const text = rows[i]![column];
      return text && headings[column]!.isNumeric ? Number(text.replaceAll(",", "")) : text;
    };
    const order = sortPositions(rows.length, getKey, sort?.isDescending ?? false);
    body.replaceChildren();
    for (const i of order) body.append(rowElements[i]!);
  };
  const sort = sorts.get(caption) ?? null;
  new SortButtons(headings, showRows).show(sort);
  showRows(sort);

  const table = createElement(
    "table",
    {},
    createElement("caption", {}, caption),
    createElement("thead", {}, createElement("tr", {}, ...headings.map(({ cell }) => cell))),
    body,
  );
  const attributes = { class: "table-box", tabindex: 0, role: "region", "aria-label": caption };
  return createElement("div", attributes, table);
}

function createCell(text: string, isNumeric: boolean): HTMLElement {
  if (text.length <= MAX_UNBROKEN_LENGTH) {
    return createElement("td", { class: isNumeric ? "number" : undefined }, text);
  }
  // Browsers also break lines after hyphens, which are common in names.
  const cell = createElement("td", { class: "prose" });
  for (const word of text.split(/( )/)) {
    cell.append(word === " " ? word : createElement("span", {}, word));
  }
  return cell;
}
