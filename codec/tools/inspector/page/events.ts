import type { EventRow } from "../protocol.ts";
import type { Actions } from "./actions.ts";
import { BlockCache } from "./block_cache.ts";
import { formatClock, formatTimeZone } from "./clock.ts";
import { byId, createElement, hasModifier, setAttributes, setText } from "./dom.ts";
import type { FilterBar } from "./filter.ts";
import { getCurrentSource, isBusy, isListVisible, type PageState } from "./state.ts";
import { VirtualList } from "./virtual_list.ts";

const ROWS_PER_BLOCK = 64;
/** The columns that are as wide as their longest text so far, to leave room for the notes. */
const FITTED_COLUMNS = ["client", "broker", "title"] as const;
const MAX_FITTED_LENGTH = 24;
const CHARACTER_WIDTH_EM = 0.6;
const ARROWS = { request: "→", response: "←" } as const;

interface Column {
  readonly title: string;
  /** A shorter heading for a narrow column. Screen readers still read the title. */
  readonly shortTitle?: string;
  readonly class: string;
  /** `clock` is the row's time of day in the browser's time zone. */
  readonly format: (row: EventRow, clock: string) => string;
}

const COLUMNS: readonly Column[] = [
  { title: "Event", class: "number id", format: (row) => `${row.id}` },
  { title: "Clock", class: "clock", format: (_, clock) => clock },
  { title: "Time (s)", class: "number time", format: (row) => row.time },
  { title: "Client ID", class: "client", format: (row) => row.client },
  {
    title: "Direction",
    shortTitle: "⇄",
    class: "direction",
    format: (row) => row.direction ? ARROWS[row.direction] : "",
  },
  { title: "Broker", class: "broker", format: (row) => row.broker },
  { title: "Type", class: "title", format: (row) => row.title },
  {
    title: "Connection",
    shortTitle: "Conn",
    class: "number connection",
    format: (row) => row.connection,
  },
  {
    title: "Correlation ID",
    shortTitle: "Corr ID",
    class: "number correlation",
    format: (row) => row.correlationId,
  },
  { title: "Bytes", class: "number size", format: (row) => row.size },
  { title: "Latency", class: "number latency", format: (row) => row.latency },
  { title: "Notes", class: "notes", format: (row) => row.notes },
];

/** The list of events. */
export class EventList {
  readonly #actions: Actions;
  readonly #element = byId("events");
  readonly #list: VirtualList;
  readonly #rows: BlockCache<EventRow>;
  readonly #lengths = new Map<string, number>();

  constructor(actions: Actions, filterBar: FilterBar) {
    this.#actions = actions;
    this.#list = new VirtualList(
      this.#element,
      (position) => this.#renderRow(position),
      createHeader(),
    );
    this.#rows = new BlockCache(
      ROWS_PER_BLOCK,
      async (position, count) => {
        const rows = await actions.call("getRows", position, count);
        this.#fitColumns(rows);
        return rows;
      },
      () => this.#renderRows(),
    );
    this.#element.addEventListener("keydown", (event) => this.#handleKey(event));
    this.#element.addEventListener("mousedown", (event) => this.#handleMouseDown(event));
    this.#element.addEventListener("contextmenu", (event) => this.#openMenu(event, filterBar));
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
    if (isStale) {
      this.#rows.clear();
      this.#lengths.clear();
    }
    if (isStale || rowCount !== oldProgress?.rowCount || !isListVisible(previous)) {
      this.#rows.length = rowCount;
      this.#element.setAttribute("aria-rowcount", `${rowCount + 1}`);
      this.#list.setCount(rowCount);
    }
    if (isStale || state.position !== previous.position) {
      if (state.position >= 0 && previous.position < 0) this.#list.scrollNearTop(state.position);
      else if (state.position >= 0) this.#list.scrollTo(state.position);
      this.#renderRows();
    } else if (
      state.finding !== previous.finding || progress?.timing !== oldProgress?.timing ||
      progress?.isLog !== oldProgress?.isLog
    ) {
      this.#renderRows();
    }
  }

  #fitColumns(rows: readonly EventRow[]): void {
    for (const column of FITTED_COLUMNS) {
      const lengths = rows.map((row) => Math.min(row[column].length, MAX_FITTED_LENGTH));
      const length = Math.max(this.#lengths.get(column) ?? 0, ...lengths);
      this.#lengths.set(column, length);
      this.#element.style.setProperty(`--${column}-width`, `${length * CHARACTER_WIDTH_EM}em`);
    }
  }

  #renderRows(): void {
    // A log segment has offsets instead of times, and no connection columns.
    const { isLog = false, timing } = getCurrentSource(this.#actions.state)?.progress ?? {};
    this.#element.classList.toggle("is-log", isLog);
    setText(
      this.#element.querySelector(".grid-header .time")!,
      isLog ? "Offset" : "Time (s)",
    );
    this.#element.classList.toggle("has-no-times", !timing);
    if (timing) setText(this.#element.querySelector(".clock")!, formatTimeZone(timing));
    this.#list.render();
  }

  #renderRow(position: number): HTMLElement {
    const row = this.#rows.get(position);
    const { state } = this.#actions;
    const timing = getCurrentSource(state)?.progress.timing;
    const clock = timing && row?.time ? formatClock(timing, Number(row.time), 3) : "";
    // The cells are empty while the row is loading.
    const cells = COLUMNS.map(({ class: name, format }) =>
      createElement("span", { class: name, role: "gridcell" }, row ? format(row, clock) : "")
    );
    // ARIA counts from 1, and the header is the first row.
    const aria = { "aria-rowindex": position + 2, "aria-selected": position === state.position };
    const element = createElement("div", { class: "line", role: "row", ...aria }, ...cells);
    if (!row) return element;
    element.dataset["kind"] = row.kind;
    element.classList.add(row.severity);
    if (row.isNested) element.classList.add("nested");
    if (state.finding?.events.includes(row.id)) element.classList.add("evidence");
    setAttributes(element.querySelector(".direction")!, { "aria-label": row.direction });
    setAttributes(element.querySelector(".broker")!, { title: row.broker });
    setAttributes(element.querySelector(".client")!, { title: row.client });
    setAttributes(element.querySelector(".notes")!, { title: row.notes });
    return element;
  }

  #handleMouseDown(event: MouseEvent): void {
    const position = this.#list.findIndex(event);
    if (event.button !== 0 || position === undefined) return;
    this.#actions.store.update({ isDetailsOpen: true });
    void this.#actions.selectPosition(position);
  }

  async #openMenu(event: MouseEvent, filterBar: FilterBar): Promise<void> {
    const position = this.#list.findIndex(event);
    if (position === undefined) return;
    event.preventDefault();
    await this.#actions.selectPosition(position);
    await filterBar.openMenu({ x: event.clientX, y: event.clientY });
  }

  #handleKey(event: KeyboardEvent): void {
    const { position } = this.#actions.state;
    const target = this.#list.navigate(event.key, position);
    if (hasModifier(event) || (target === undefined && event.key !== "Enter")) return;
    event.preventDefault();
    if (target !== undefined) void this.#actions.selectPosition(target);
    else this.#actions.openDetails("tree");
  }
}

function createHeader(): HTMLElement {
  const cells = COLUMNS.map(({ title, shortTitle, class: name }) => {
    const attributes = { class: name, role: "columnheader", "aria-label": shortTitle && title };
    return createElement("span", attributes, shortTitle ?? title);
  });
  const row = createElement("div", { class: "line", role: "row", "aria-rowindex": 1 }, ...cells);
  return createElement("div", { class: "grid-header", role: "rowgroup" }, row);
}
