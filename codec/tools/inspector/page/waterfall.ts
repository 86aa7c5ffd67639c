/// <reference lib="dom" />

import { formatCount } from "../../../analysis/text/strings.ts";
import { formatNumber } from "../../../capture/format.ts";
import { formatSeconds } from "../../../capture/time.ts";
import type { WaterfallRow, WaterfallTotals } from "../protocol.ts";
import type { Actions } from "./actions.ts";
import { BlockCache } from "./block_cache.ts";
import { byId, createElement, hasModifier, setText } from "./dom.ts";
import { createGridHeader, createGridRow, type GridColumn, VirtualList } from "./virtual_list.ts";

const ROWS_PER_BLOCK = 128;
/** The width that a label of the time axis needs. */
const TICK_WIDTH_PX = 90;
const MIN_SPAN_MS = 0.01;

const COLUMNS: readonly GridColumn<WaterfallRow>[] = [
  { title: "Event", class: "number optional", format: (row) => `${row.id}` },
  { title: "Request", class: "title", format: (row) => row.title },
  {
    title: "Latency",
    class: "number latency",
    format: (row) => row.isUnanswered ? "no response" : row.latency,
  },
  { title: "Error", class: "error-name", format: (row) => row.error },
  { title: "Seconds since the first packet", class: "track", format: () => "" },
];

/**
 * The requests of a connection, each with a bar that ends at its response. The time axis spans the
 * rows on the screen, because on the axis of a long connection every bar would be a hairline.
 */
export class WaterfallView {
  readonly #actions: Actions;
  readonly #element = byId("waterfall");
  readonly #axis = createElement("span", { class: "axis", "aria-hidden": true });
  readonly #list: VirtualList;
  readonly #rows: BlockCache<WaterfallRow>;
  /** Identifies the source and connection being shown. */
  #key = "";
  #selectedIndex = -1;
  #hasTimes = false;
  #fromMs = 0;
  #spanMs = MIN_SPAN_MS;

  constructor(actions: Actions) {
    this.#actions = actions;
    const header = createGridHeader(COLUMNS);
    const track = header.querySelector(".track")!;
    const title = createElement("span", { class: "visually-hidden" }, track.textContent!);
    track.replaceChildren(title, this.#axis);
    this.#rows = new BlockCache(
      ROWS_PER_BLOCK,
      (position, count) => actions.call("getWaterfallRows", position, count),
      () => this.#list.render(),
    );
    this.#list = new VirtualList(
      this.#element,
      (index) => this.#renderRow(index),
      header,
      (first, end) => this.#fitAxis(first, end),
    );
    this.#element.addEventListener("keydown", (event) => this.#handleKey(event));
    this.#element.addEventListener("mousedown", (event) => {
      const index = this.#list.findIndex(event);
      if (event.button !== 0 || index === undefined) return;
      event.preventDefault(); // The focus moves to the event list.
      this.#select(index);
      this.#showFrame();
    });
  }

  /** Shows the requests of a connection. Showing the same one again keeps the selection. */
  async show(connection: number | undefined): Promise<void> {
    const key = `${this.#actions.state.sourceId}/${connection}`;
    const isNew = key !== this.#key;
    this.#key = key;
    if (isNew) this.#selectedIndex = -1;
    const totals = connection === undefined
      ? undefined
      : await this.#actions.call("getWaterfall", connection);
    if (key !== this.#key) return;
    this.#hasTimes = totals?.timing !== undefined;
    setText(
      byId("waterfall-title"),
      totals ? `Connection ${connection}: ${formatTotals(totals)}` : "There are no connections.",
    );
    this.#rows.clear();
    this.#rows.length = totals?.requests ?? 0;
    this.#element.setAttribute("aria-rowcount", `${this.#rows.length + 1}`);
    this.#list.setActive(this.#selectedIndex);
    this.#list.setCount(this.#rows.length);
    if (isNew) this.#list.scrollTo(0);
  }

  #fitAxis(first: number, end: number): void {
    const rows = Array.from({ length: end - first }, (_, i) => this.#rows.get(first + i))
      .filter((row) => row !== undefined);
    if (rows.length === 0 || !this.#hasTimes) return this.#axis.replaceChildren();
    this.#fromMs = Math.min(...rows.map(({ startMs }) => startMs));
    const toMs = Math.max(...rows.map(({ endMs }) => endMs));
    this.#spanMs = Math.max(toMs - this.#fromMs, MIN_SPAN_MS);

    const labelMs = this.#spanMs * Math.min(TICK_WIDTH_PX / this.#axis.clientWidth, 0.6);
    const power = 10 ** Math.floor(Math.log10(labelMs));
    const stepMs = [1, 2, 5, 10].map((factor) => factor * power).find((ms) => ms >= labelMs)!;
    const decimals = Math.max(0, -Math.floor(Math.log10(stepMs / 1_000)));
    const ticks: HTMLElement[] = [];
    const lastMs = this.#fromMs + this.#spanMs - labelMs * 0.6;
    for (let n = Math.ceil(this.#fromMs / stepMs); n * stepMs <= lastMs; n++) {
      const tick = createElement("span", {}, `${(n * stepMs / 1_000).toFixed(decimals)} s`);
      tick.style.left = this.#toPercent(n * stepMs - this.#fromMs);
      ticks.push(tick);
    }
    this.#axis.replaceChildren(...ticks);
  }

  #toPercent(ms: number): string {
    return `${100 * ms / this.#spanMs}%`;
  }

  #renderRow(index: number): HTMLElement {
    const row = this.#rows.get(index);
    const element = createGridRow(COLUMNS, row, index, index === this.#selectedIndex);
    if (!row) return element;
    element.classList.toggle("error", row.error !== "");
    element.classList.toggle("unanswered", row.isUnanswered);
    if (!this.#hasTimes) return element;
    const period = `${formatSeconds(row.startMs)} to ${formatSeconds(row.endMs)}`;
    const bar = createElement("span", { class: "bar", role: "img", title: period });
    bar.style.marginLeft = this.#toPercent(row.startMs - this.#fromMs);
    bar.style.width = this.#toPercent(row.endMs - row.startMs);
    element.querySelector(".track")!.append(bar);
    return element;
  }

  #handleKey(event: KeyboardEvent): void {
    const target = this.#list.navigate(event.key, this.#selectedIndex);
    if (hasModifier(event) || (target === undefined && event.key !== "Enter")) return;
    event.preventDefault();
    if (target === undefined) this.#showFrame();
    else this.#select(target);
  }

  #select(index: number): void {
    this.#selectedIndex = index;
    this.#list.setActive(index);
    this.#list.scrollTo(index);
  }

  /** Shows the selected request or, if it failed, the response with the error. */
  #showFrame(): void {
    const row = this.#rows.get(this.#selectedIndex);
    if (row) void this.#actions.showEvent(row.error ? row.responseId! : row.id);
  }
}

function formatTotals({ requests, errors, unanswered, timing }: WaterfallTotals): string {
  return [
    formatCount(requests, "request") + (timing ? ` in ${formatSeconds(timing.durationMs)}` : ""),
    timing && `up to ${formatNumber(timing.maxInFlight)} in flight`,
    errors > 0 && `${formatNumber(errors)} with an error`,
    unanswered > 0 && `${formatNumber(unanswered)} without a response`,
  ].filter(Boolean).join(", ");
}
