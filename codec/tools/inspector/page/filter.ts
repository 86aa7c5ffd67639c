import { ALL_EVENTS } from "../protocol.ts";
import type { Actions } from "./actions.ts";
import { byId, createButton, onSubmit, setInputError } from "./dom.ts";
import { getCurrentSource, type PageState } from "./state.ts";

/** Where to open the filter menu, in viewport coordinates, and for which field. */
interface MenuRequest {
  readonly x: number;
  readonly y: number;
  readonly nodeId?: number | undefined;
}

/** Set by the build, because importing the filter would add every codec to the page. */
declare const FILTER_FIELDS: readonly (readonly [name: string, description: string])[];

const VIEWPORT_MARGIN_PX = 4;

/** The filter input, its switches, and the menu of suggested filters for the selection. */
export class FilterBar {
  readonly #actions: Actions;
  readonly #input = byId<HTMLInputElement>("filter");
  readonly #errorsOnly = byId<HTMLInputElement>("errors-only");
  readonly #slowestFirst = byId<HTMLInputElement>("slowest-first");
  readonly #menu = byId("menu");
  /** The element that had the focus before the menu opened. */
  #opener: HTMLElement | null = null;

  constructor(actions: Actions) {
    this.#actions = actions;
    const options = FILTER_FIELDS.map(([name, description]) => new Option(description, name));
    byId("filter-fields").append(...options);
    onSubmit("filter-form", () => actions.updateQuery({ filter: this.#input.value }));
    this.#input.addEventListener("input", () => this.#renderHint());
    this.#errorsOnly.addEventListener("change", () => {
      void actions.updateQuery({ isErrorsOnly: this.#errorsOnly.checked });
    });
    this.#slowestFirst.addEventListener("change", () => {
      const isSlowestFirst = this.#slowestFirst.checked;
      void actions.updateQuery({ isSlowestFirst }, isSlowestFirst ? null : undefined);
    });
    byId("filter-clear").addEventListener("click", () => this.#apply(""));
    addEventListener("pointerdown", ({ target }) => {
      if (!this.#menu.contains(target as Node)) this.#menu.hidden = true;
    });
    this.#menu.addEventListener("keydown", (event) => this.#handleMenuKey(event));
    actions.store.subscribe((state, previous) => this.#render(state, previous));
  }

  /** Opens the menu of suggested filters for the selected event. */
  async openMenu({ x, y, nodeId }: MenuRequest): Promise<void> {
    const { details } = this.#actions.state;
    if (!details) return;
    this.#opener = document.activeElement as HTMLElement | null;
    const filters = await this.#actions.call("suggestFilters", details.id, nodeId);
    const items = filters.map((filter) =>
      createButton(filter, () => {
        this.#closeMenu();
        this.#apply(filter);
      }, { role: "menuitem", tabindex: -1 })
    );
    const menu = this.#menu;
    menu.replaceChildren(...items);
    menu.hidden = false;
    const clamp = (position: number, max: number) =>
      Math.max(VIEWPORT_MARGIN_PX, Math.min(position, max - VIEWPORT_MARGIN_PX));
    menu.style.left = `${clamp(x, innerWidth - menu.offsetWidth)}px`;
    menu.style.top = `${clamp(y, innerHeight - menu.offsetHeight)}px`;
    items[0]?.focus();
  }

  /** Opens the menu next to an element. At the tree, it suggests filters for the selected field. */
  openMenuAt(element: Element): void {
    const { left, bottom } = element.getBoundingClientRect();
    const nodeId = element.id === "tree" ? this.#actions.state.tree.selected : null;
    const y = Math.min(bottom, innerHeight / 2);
    void this.openMenu({ x: left + 12, y, nodeId: nodeId ?? undefined });
  }

  #render(state: PageState, previous: PageState): void {
    const { filter, isErrorsOnly, isSlowestFirst } = getCurrentSource(state)?.query ?? ALL_EVENTS;
    const oldFilter = getCurrentSource(previous)?.query.filter ?? "";
    this.#errorsOnly.checked = isErrorsOnly;
    this.#slowestFirst.checked = isSlowestFirst;
    this.#slowestFirst.parentElement!.hidden = !getCurrentSource(state)?.progress.timing;
    setInputError("filter", state.filterError);
    byId("filter-clear").hidden = filter === "";
    if (state.sourceId !== previous.sourceId || filter !== oldFilter) this.#input.value = filter;
    // The suggestions quote the values of fields, which may be hidden by now.
    if (state.sourceId !== previous.sourceId) {
      this.#menu.replaceChildren();
      this.#menu.hidden = true;
    }
    this.#renderHint();
  }

  /** A filter is not applied while it is typed, because it may have to read the whole file again. */
  #renderHint(): void {
    const { filter } = getCurrentSource(this.#actions.state)?.query ?? ALL_EVENTS;
    byId("filter-hint").hidden = this.#input.value === filter;
  }

  #apply(filter: string): void {
    this.#input.value = filter;
    void this.#actions.updateQuery({ filter });
  }

  #closeMenu(): void {
    this.#menu.hidden = true;
    this.#opener?.focus();
  }

  #handleMenuKey(event: KeyboardEvent): void {
    const items = [...this.#menu.children] as HTMLElement[];
    const index = items.indexOf(document.activeElement as HTMLElement);
    const target = { ArrowDown: index + 1, ArrowUp: index - 1, Home: 0, End: -1 }[event.key];
    if (event.key === "Escape" || event.key === "Tab") this.#closeMenu();
    else if (target === undefined) return;
    else items.at(target % items.length)!.focus();
    event.preventDefault();
    event.stopPropagation();
  }
}
