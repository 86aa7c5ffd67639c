/// <reference lib="dom" />

import type { EventColumn, EventRow } from "../protocol.ts";
import type { Actions } from "./actions.ts";
import { BlockCache } from "./block_cache.ts";
import { byId, hasModifier, setAttributes, setText } from "./dom.ts";
import { requestFilterMenu } from "./filter.ts";
import { getCurrentSource, isBusy, isTabVisible, type PageState } from "./state.ts";
import {
  addSortButtons,
  createGridHeader,
  createGridRow,
  type GridColumn,
  VirtualList,
} from "./virtual_list.ts";

const ROWS_PER_BLOCK = 64;
const ARROWS = { request: "→", response: "←" } as const;

const COLUMNS: readonly GridColumn<EventRow, EventColumn>[] = [
  { title: "Event", key: "id", class: "number", format: (row) => `${row.id}` },
  { title: "Time (s)", key: "time", class: "number time", format: (row) => row.time },
  {
    title: "Connection",
    key: "connection",
    shortTitle: "Conn",
    class: "number connection",
    format: (row) => row.connection,
  },
  {
    title: "Direction",
    key: "direction",
    shortTitle: "⇄",
    class: "direction",
    format: (row) => row.direction ? ARROWS[row.direction] : "",
  },
  { title: "Type", key: "title", class: "title", format: (row) => row.title },
  {
    title: "Correlation ID",
    key: "correlationId",
    shortTitle: "Corr ID",
    class: "number correlation",
    format: (row) => row.correlationId,
  },
  { title: "Bytes", key: "size", class: "number size", format: (row) => row.size },
  { title: "Client ID", key: "client", class: "client", format: (row) => row.client },
  { title: "Latency", key: "latency", class: "number latency", format: (row) => row.latency },
  { title: "Notes", class: "notes", format: (row) => row.notes },
];

/** The list of events. */
export class EventList {
  readonly #actions: Actions;
  readonly #element = byId("events");
  readonly #list: VirtualList;
  readonly #rows: BlockCache<EventRow>;

  constructor(actions: Actions) {
    this.#actions = actions;
    const header = createGridHeader(COLUMNS);
    const sortButtons = addSortButtons(header, COLUMNS, (sort) => actions.sortEvents(sort));
    actions.store.subscribe((state) => sortButtons.show(getCurrentSource(state)?.sort ?? null));
    this.#list = new VirtualList(this.#element, (position) => this.#renderRow(position), header);
    this.#rows = new BlockCache(
      ROWS_PER_BLOCK,
      (position, count) => actions.call("getRows", position, count),
      () => this.#renderRows(),
    );
    this.#element.addEventListener("keydown", (event) => this.#handleKey(event));
    this.#element.addEventListener("mousedown", (event) => this.#handleMouseDown(event));
    this.#element.addEventListener("contextmenu", (event) => this.#handleContextMenu(event));
    actions.store.subscribe((state, previous) => this.#render(state, previous));
  }

  #render(state: PageState, previous: PageState): void {
    const progress = getCurrentSource(state)?.progress;
    const oldProgress = getCurrentSource(previous)?.progress;
    const rowCount = progress?.rowCount ?? 0;
    const isStale = state.sourceId !== previous.sourceId ||
      progress?.generation !== oldProgress?.generation;
    this.#element.setAttribute("aria-busy", `${state.isFilterPending || isBusy(progress)}`);
    this.#list.setActive(state.position);
    if (isStale) this.#rows.clear();
    if (isStale || rowCount !== oldProgress?.rowCount || !isTabVisible(previous, "events")) {
      this.#rows.length = rowCount;
      this.#element.setAttribute("aria-rowcount", `${rowCount + 1}`);
      this.#list.setCount(rowCount);
    }
    if (isStale || state.position !== previous.position) {
      if (state.position >= 0) this.#list.scrollTo(state.position);
      this.#renderRows();
    }
  }

  #renderRows(): void {
    // A log segment has offsets instead of times, and no connection columns.
    const firstKind = this.#rows.get(0)?.kind;
    const isLog = firstKind === "batch" || firstKind === "record";
    this.#element.classList.toggle("is-log", isLog);
    setText(
      this.#element.querySelector(".grid-header .time .sort")!,
      isLog ? "Offset" : "Time (s)",
    );
    this.#list.render();
  }

  #renderRow(position: number): HTMLElement {
    const row = this.#rows.get(position);
    const isSelected = position === this.#actions.state.position;
    const element = createGridRow(COLUMNS, row, position, isSelected);
    if (!row) return element;
    element.dataset["kind"] = row.kind;
    element.classList.add(row.severity);
    if (row.isNested) element.classList.add("nested");
    if (row.isCollapsed) element.classList.add("collapsed");
    setAttributes(element.querySelector(".direction")!, { "aria-label": row.direction });
    return element;
  }

  #handleMouseDown(event: MouseEvent): void {
    const position = this.#list.findIndex(event);
    if (event.button !== 0 || position === undefined) return;
    const isDoubleClick = event.detail === 2;
    if (!isDoubleClick || !this.#expandRun(position)) void this.#actions.selectPosition(position);
  }

  async #handleContextMenu(event: MouseEvent): Promise<void> {
    const position = this.#list.findIndex(event);
    if (position === undefined) return;
    event.preventDefault();
    await this.#actions.selectPosition(position);
    requestFilterMenu({ x: event.clientX, y: event.clientY });
  }

  #handleKey(event: KeyboardEvent): void {
    const { position } = this.#actions.state;
    const target = this.#list.navigate(event.key, position);
    if (hasModifier(event) || (target === undefined && event.key !== "Enter")) return;
    event.preventDefault();
    if (target !== undefined) void this.#actions.selectPosition(target);
    else if (!this.#expandRun(position)) byId("tree").focus();
  }

  /** Expands a collapsed run. Returns `false` if the row is not one. */
  #expandRun(position: number): boolean {
    if (!this.#rows.get(position)?.isCollapsed) return false;
    void this.#actions.call("expandRun", position);
    return true;
  }
}
