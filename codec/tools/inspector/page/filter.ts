import { ALL_EVENTS } from "../protocol.ts";
import type { Actions } from "./actions.ts";
import { byId, onSubmit, setInputError } from "./dom.ts";
import type { Menu, Point } from "./menu.ts";
import { getCurrentSource, type PageState } from "./state.ts";

/** Where to open the filter menu, and for which field. */
interface MenuRequest extends Point {
  readonly nodeId?: number | undefined;
}

/** Set by the build, because importing the filter would add every codec to the page. */
declare const FILTER_FIELDS: readonly (readonly [name: string, description: string])[];

/** The filter input, its switches, and the menu of suggested filters for the selection. */
export class FilterBar {
  readonly #actions: Actions;
  readonly #input = byId<HTMLInputElement>("filter");
  readonly #errorsOnly = byId<HTMLInputElement>("errors-only");
  readonly #slowestFirst = byId<HTMLInputElement>("slowest-first");
  readonly #menu: Menu;

  constructor(actions: Actions, menu: Menu) {
    this.#actions = actions;
    this.#menu = menu;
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
    actions.store.subscribe((state, previous) => this.#render(state, previous));
  }

  /** Opens the menu of suggested filters for the selected event. */
  async openMenu({ x, y, nodeId }: MenuRequest): Promise<void> {
    const { details } = this.#actions.state;
    if (!details) return;
    const filters = await this.#actions.call("suggestFilters", details.id, nodeId);
    const items = filters.map((filter) => [filter, () => this.#apply(filter)] as const);
    this.#menu.open("Suggested filters", { x, y }, items);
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
}
