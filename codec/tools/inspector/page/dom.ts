// DOM helpers.

/// <reference lib="dom" />
/// <reference lib="dom.iterable" />

import type { ExportedFile, TextTable } from "../protocol.ts";

/** HTML attributes. Undefined values are skipped. */
export type Attributes = Readonly<Record<string, string | number | boolean | undefined>>;

/** Returns an element of `index.html`. */
export function byId<T extends HTMLElement = HTMLElement>(id: string): T {
  const element = document.getElementById(id);
  if (!element) throw new Error(`index.html has no element with the ID "${id}".`);
  return element as T;
}

/** Creates an element. Strings become text nodes, so untrusted data is never parsed as HTML. */
export function createElement<Tag extends keyof HTMLElementTagNameMap>(
  tag: Tag,
  attributes: Attributes = {},
  ...children: readonly (Node | string)[]
): HTMLElementTagNameMap[Tag] {
  const element = document.createElement(tag);
  setAttributes(element, attributes);
  element.append(...children);
  return element;
}

export function setAttributes(element: Element, attributes: Attributes): void {
  for (const [name, value] of Object.entries(attributes)) {
    if (value !== undefined) element.setAttribute(name, `${value}`);
  }
}

export function createButton(
  label: string,
  onClick: () => unknown,
  attributes: Attributes = {},
): HTMLButtonElement {
  const button = createElement("button", { type: "button", ...attributes }, label);
  button.addEventListener("click", onClick);
  return button;
}

/** Creates a scrollable table. If it has filters, the first cell of each row calls `onFilter`. */
export function createTable(
  { caption, columns, rows, filters }: TextTable,
  onFilter?: (filter: string) => unknown,
): HTMLElement {
  const headings = columns.map((text) => createElement("th", { scope: "col" }, text));
  const body = rows.map((row, i) => {
    const cells: (Node | string)[] = [...row];
    if (filters && onFilter) {
      cells[0] = createButton(row[0]!, () => onFilter(filters[i]!), { title: "Show these events" });
    }
    return createElement("tr", {}, ...cells.map((cell) => createElement("td", {}, cell)));
  });
  const table = createElement(
    "table",
    {},
    createElement("caption", {}, caption),
    createElement("thead", {}, createElement("tr", {}, ...headings)),
    createElement("tbody", {}, ...body),
  );
  const attributes = { class: "table-box", tabindex: 0, role: "region", "aria-label": caption };
  return createElement("div", attributes, table);
}

/** Calls `handler` instead of submitting a form. */
export function onSubmit(formId: string, handler: () => unknown): void {
  byId(formId).addEventListener("submit", (event) => {
    event.preventDefault();
    handler();
  });
}

/** Returns whether a key press belongs to a shortcut of the browser. */
export function hasModifier(event: KeyboardEvent): boolean {
  return event.ctrlKey || event.metaKey || event.altKey;
}

/** Sets the text only if it differs, so that screen readers do not repeat it. */
export function setText(element: HTMLElement, text: string): void {
  if (element.textContent !== text) element.textContent = text;
}

/** Shows a validation error next to an input. An empty message clears it. */
export function setInputError(inputId: string, message: string): void {
  setText(byId(`${inputId}-error`), message);
  if (message) byId(inputId).setAttribute("aria-invalid", "true");
  else byId(inputId).removeAttribute("aria-invalid");
}

/** Sends a message to screen readers. */
export function announce(text: string): void {
  setText(byId("live"), text);
}

/** Copies the value of an input to the clipboard, and shows the outcome in `status`. */
export async function copyToClipboard(
  input: HTMLInputElement | HTMLTextAreaElement,
  status: HTMLElement,
): Promise<void> {
  input.select();
  try {
    await navigator.clipboard.writeText(input.value);
    announce("Copied");
    setText(status, "Copied.");
  } catch {
    setText(status, "The browser blocked clipboard access. Press Ctrl+C to copy the selection.");
  }
}

/** Saves a file through the browser's download mechanism. */
export function download({ name, mediaType, data }: ExportedFile): void {
  const url = URL.createObjectURL(new Blob([data as BlobPart], { type: mediaType }));
  createElement("a", { href: url, download: name }).click();
  setTimeout(() => URL.revokeObjectURL(url), 60_000);
  announce(`Saved ${name}`);
}
