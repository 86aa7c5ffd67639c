// The Overview tab: the findings of the diagnosis, above a timeline of the whole capture.

/// <reference lib="dom" />

import type { Finding } from "../../../analysis/diagnosis/types.ts";
import { formatCount } from "../../../analysis/text/strings.ts";
import type { Overview } from "../protocol.ts";
import type { Actions } from "./actions.ts";
import { ActivityCharts, createTimeFilter } from "./activity.ts";
import { byId, createButton, createElement, setText } from "./dom.ts";
import { getCurrentSource, isBusy, needsRefresh, type PageState } from "./state.ts";

/** While a file is being read, updates slow the worker down, so they are spaced out. */
const MIN_REFRESH_INTERVAL_MS = 1_000;
/** An update takes longer as the index grows. The pause after it is this many times as long. */
const PAUSE_FACTOR = 10;
const MAX_FINDINGS = 100;

export class OverviewTab {
  readonly #actions: Actions;
  readonly #charts: ActivityCharts;
  #sourceId = 0;
  /** The findings that are shown, as JSON. Rendering them again would close the open ones. */
  #shownFindings = "";
  #nextRefreshTime = 0;

  constructor(actions: Actions) {
    this.#actions = actions;
    this.#charts = new ActivityCharts((filter) => actions.showMatchingEvents(filter));
    actions.store.subscribe((state, previous) => {
      if (needsRefresh("overview", state, previous)) return this.#update(state);
    });
  }

  async #update(state: PageState): Promise<void> {
    const source = getCurrentSource(state);
    if (source === undefined) return;
    const isDue = performance.now() >= this.#nextRefreshTime;
    if (isBusy(source.progress) && !isDue && source.id === this.#sourceId) return;
    this.#sourceId = source.id;
    this.#nextRefreshTime = Infinity;
    const start = performance.now();
    // The call fails if the source was closed meanwhile, and another update then follows.
    const overview = await this.#actions.call("getOverview").catch(() => undefined);
    const end = performance.now();
    this.#nextRefreshTime = end + Math.max(MIN_REFRESH_INTERVAL_MS, PAUSE_FACTOR * (end - start));
    if (overview === undefined || source.id !== this.#sourceId) return;
    this.#render(overview);
    this.#charts.showFilter(source.filter);
  }

  #render({ verdict, findings, activity }: Overview): void {
    const omitted = findings.length - MAX_FINDINGS;
    const more = omitted > 0 ? [`Not shown: ${formatCount(omitted, "more finding")}.`] : [];
    setText(byId("verdict"), [...verdict, ...more].join(" "));
    this.#charts.show(activity, findings);
    const json = JSON.stringify(findings);
    if (json === this.#shownFindings) return;
    this.#shownFindings = json;
    byId("findings").replaceChildren(
      ...findings.slice(0, MAX_FINDINGS)
        .map((finding, i) => this.#createFinding(finding, i === 0, activity !== undefined)),
    );
  }

  #createFinding(finding: Finding, isOpen: boolean, hasTimes: boolean): HTMLElement {
    const { severity, title, detail, advice, start, end, events } = finding;
    const [from, to] = [start.toFixed(2), end.toFixed(2)];
    const period = !hasTimes || events.length === 0
      ? ""
      : from === to
      ? `${from} s`
      : `${from} s to ${to} s`;
    const show = (filter: string) => () => this.#actions.showMatchingEvents(filter);
    const links = createElement("div", { class: "row" });
    if (events.length > 0) {
      const filter = events.map((id) => `id==${id}`).join(" || ");
      links.append(createButton(`Show ${formatCount(events.length, "event")}`, show(filter)));
    }
    if (period !== "" && end > start) {
      links.append(createButton("Show this period", show(createTimeFilter(start, end))));
    }
    const heading = createElement(
      "summary",
      {},
      createElement("span", { class: "severity" }, severity),
      createElement("span", { class: "finding-title" }, title),
      createElement("span", { class: "period" }, period),
    );
    return createElement(
      "details",
      { class: `finding finding-${severity}`, open: isOpen ? "" : undefined },
      heading,
      createElement("p", {}, detail),
      createElement("p", {}, createElement("strong", {}, "Advice: "), advice),
      links,
    );
  }
}
