/// <reference lib="dom" />

import { formatNumber } from "../../../capture/format.ts";
import type { ConnectionRow } from "../protocol.ts";
import type { Actions } from "./actions.ts";
import { byId, hasModifier, setText } from "./dom.ts";
import { needsRefresh, type PageState } from "./state.ts";
import { createTimeline } from "./timeline.ts";
import { createGridHeader, createGridRow, type GridColumn, VirtualList } from "./virtual_list.ts";

/** Columns with the class `optional` are hidden on narrow screens. */
const COLUMNS: readonly GridColumn<ConnectionRow>[] = [
  { title: "Connection", shortTitle: "Conn", class: "number", format: (row) => `${row.id}` },
  { title: "Client", format: (row) => row.client },
  { title: "Server", format: (row) => row.server },
  { title: "Client ID", class: "optional", format: (row) => row.clientId },
  { title: "State", class: "optional", format: (row) => row.state },
  { title: "Requests", class: "number", format: (row) => formatNumber(row.requests) },
  { title: "Responses", class: "number optional", format: (row) => formatNumber(row.responses) },
  { title: "Bytes", class: "number optional", format: (row) => formatNumber(row.bytes) },
  {
    title: "Problems",
    class: "number optional",
    format: (row) => row.problems > 0 ? formatNumber(row.problems) : "",
  },
];

/** The Connections tab: the list of connections, and the timeline of the selected one. */
export class ConnectionList {
  readonly #actions: Actions;
  readonly #element = byId("connections");
  readonly #list: VirtualList;
  #rows: readonly ConnectionRow[] = [];
  #selectedIndex = -1;

  constructor(actions: Actions) {
    this.#actions = actions;
    this.#list = new VirtualList(
      this.#element,
      (i) => createGridRow(COLUMNS, this.#rows[i], i, i === this.#selectedIndex),
      createGridHeader(COLUMNS),
    );
    this.#element.addEventListener("keydown", (event) => this.#handleKey(event));
    this.#element.addEventListener("mousedown", (event) => {
      const index = this.#list.findIndex(event);
      if (index !== undefined) void this.#select(index);
    });
    this.#element.addEventListener("dblclick", () => this.#showEvents());
    actions.store.subscribe((state, previous) => this.#render(state, previous));
  }

  async #render(state: PageState, previous: PageState): Promise<void> {
    if (!needsRefresh("connections", state, previous)) return;
    if (state.sourceId !== previous.sourceId || state.tab !== previous.tab) {
      this.#selectedIndex = -1;
    }
    this.#rows = await this.#actions.call("getConnections");
    this.#element.setAttribute("aria-rowcount", `${this.#rows.length + 1}`);
    this.#list.setCount(this.#rows.length);
    if (this.#selectedIndex < 0 && this.#rows.length > 0) await this.#select(0);
  }

  async #select(index: number): Promise<void> {
    const { id, state, advice } = this.#rows[index]!;
    this.#selectedIndex = index;
    this.#list.setActive(index);
    this.#list.scrollTo(index);
    const hint = "Press Enter or double-click to show its events.";
    const status = [`Connection ${id} (${state}).`, advice, hint].filter(Boolean).join(" ");
    setText(byId("connection-status"), status);

    const timeline = await this.#actions.call("getTimeline", id);
    if (this.#rows[this.#selectedIndex]?.id !== id) return;
    const onSelect = (eventId: number) => this.#actions.showEvent(eventId);
    const content = timeline.requests.length > 0 ? [createTimeline(timeline, onSelect)] : [];
    byId("timeline").replaceChildren(...content);
  }

  #handleKey(event: KeyboardEvent): void {
    const target = this.#list.navigate(event.key, this.#selectedIndex);
    if (hasModifier(event) || (target === undefined && event.key !== "Enter")) return;
    event.preventDefault();
    if (target === undefined) this.#showEvents();
    else void this.#select(target);
  }

  #showEvents(): void {
    const row = this.#rows[this.#selectedIndex];
    if (row) void this.#actions.showMatchingEvents(`connection==${row.id}`);
  }
}
