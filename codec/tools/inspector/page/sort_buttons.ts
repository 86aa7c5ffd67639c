/// <reference lib="dom" />

import type { Sort } from "../sort.ts";
import { createButton, hasModifier } from "./dom.ts";

/** The heading of a column that can be sorted. */
interface SortableHeading<Column extends string> {
  readonly cell: HTMLElement;
  readonly column: Column;
  readonly isNumeric: boolean;
}

/**
 * Turns column headings into buttons. The first click sorts numbers from the largest and text from
 * A to Z, the second reverses the order, and the third restores the original order.
 */
export class SortButtons<Column extends string> {
  readonly #headings: readonly SortableHeading<Column>[];
  #sort: Sort<Column> | null = null;

  constructor(
    headings: readonly SortableHeading<Column>[],
    onSort: (sort: Sort<Column> | null) => unknown,
  ) {
    this.#headings = headings;
    const buttons = headings.map((heading, i) => {
      const onClick = () => {
        this.show(this.#getNextSort(heading));
        onSort(this.#sort);
      };
      // The headings share one tab stop, and the arrow keys move between them.
      const attributes = { class: "sort", tabindex: i === 0 ? 0 : -1 };
      const button = createButton(heading.cell.textContent!, onClick, attributes);
      button.addEventListener("keydown", (event) => {
        const step = { ArrowRight: 1, ArrowLeft: -1 }[event.key];
        if (step === undefined || hasModifier(event)) return;
        event.preventDefault();
        const visible = buttons.filter(({ offsetWidth }) => offsetWidth > 0);
        visible[visible.indexOf(button) + step]?.focus();
      });
      heading.cell.replaceChildren(button);
      return button;
    });
  }

  /** Marks the column that the rows are sorted by. */
  show(sort: Sort<Column> | null): void {
    this.#sort = sort;
    for (const { cell, column } of this.#headings) {
      if (column !== sort?.column) cell.removeAttribute("aria-sort");
      else cell.setAttribute("aria-sort", sort.isDescending ? "descending" : "ascending");
    }
  }

  #getNextSort({ column, isNumeric }: SortableHeading<Column>): Sort<Column> | null {
    if (this.#sort?.column !== column) return { column, isDescending: isNumeric };
    return this.#sort.isDescending === isNumeric ? { column, isDescending: !isNumeric } : null;
  }
}
