import type { Actions } from "./actions.ts";
import { byId, createButton, setAttributes } from "./dom.ts";

/** A point in viewport coordinates. */
export interface Point {
  readonly x: number;
  readonly y: number;
}

type MenuItem = readonly [label: string, onChoose: () => unknown];

const VIEWPORT_MARGIN_PX = 4;

/** The pop-up menu. Unlike a `select`, it does nothing while the arrow keys move through it. */
export class Menu {
  readonly #element = byId("menu");
  /** The element that had the focus before the menu opened. */
  #opener: HTMLElement | null = null;

  constructor({ store }: Actions) {
    addEventListener("pointerdown", ({ target }) => {
      if (!this.#element.contains(target as Node)) this.#element.hidden = true;
    });
    this.#element.addEventListener("keydown", (event) => this.#handleKey(event));
    store.subscribe(({ sourceId }, previous) => {
      if (sourceId === previous.sourceId) return;
      // Suggested filters quote the values of fields, which may be hidden by now.
      this.#element.replaceChildren();
      this.#element.hidden = true;
    });
  }

  open(name: string, { x, y }: Point, items: readonly MenuItem[]): void {
    const menu = this.#element;
    this.#opener = document.activeElement as HTMLElement | null;
    const buttons = items.map(([label, onChoose]) =>
      createButton(label, () => {
        this.#close();
        onChoose();
      }, { role: "menuitem", tabindex: -1 })
    );
    setAttributes(menu, { "aria-label": name });
    menu.replaceChildren(...buttons);
    menu.hidden = false;
    menu.style.left = "0"; // Near the right edge, its text would wrap before it is measured.
    const clamp = (position: number, max: number) =>
      Math.max(VIEWPORT_MARGIN_PX, Math.min(position, max - VIEWPORT_MARGIN_PX));
    menu.style.left = `${clamp(x, innerWidth - menu.offsetWidth)}px`;
    menu.style.top = `${clamp(y, innerHeight - menu.offsetHeight)}px`;
    buttons[0]?.focus();
  }

  #close(): void {
    this.#element.hidden = true;
    this.#opener?.focus();
  }

  #handleKey(event: KeyboardEvent): void {
    event.stopPropagation(); // A shortcut could select another event than the one that the menu is for.
    // Holding the key that has opened the menu must not choose its first item.
    if (event.repeat && event.key === "Enter") return event.preventDefault();
    const items = [...this.#element.children] as HTMLElement[];
    const index = items.indexOf(document.activeElement as HTMLElement);
    const target = { ArrowDown: index + 1, ArrowUp: index - 1, Home: 0, End: -1 }[event.key];
    if (event.key === "Escape" || event.key === "Tab") this.#close();
    else if (target === undefined) return;
    else items.at(target % items.length)!.focus();
    event.preventDefault();
  }
}
