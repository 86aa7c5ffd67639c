/// <reference lib="dom" />

import type { Finding } from "../../../analysis/diagnosis/types.ts";
import { formatCount } from "../../../capture/format.ts";
import { ALL_EVENTS, type FindingsReport } from "../protocol.ts";
import type { Actions } from "./actions.ts";
import { byId, createButton, createElement, setParagraphs, setText } from "./dom.ts";
import { getCurrentSource, getReadingKey, type PageState } from "./state.ts";

const MAX_FINDINGS = 100;
/** A finding's period is widened on each side, to show what led to it and what followed. */
const MARGIN_FRACTION = 0.05;
const MIN_MARGIN_SECONDS = 0.5;

/** The findings of the diagnosis. Choosing one shows its period in the timeline and the list. */
export class FindingList {
  readonly #actions: Actions;
  readonly #elements = new Map<Finding, HTMLElement>();

  constructor(actions: Actions) {
    this.#actions = actions;
    actions.store.subscribe((state, previous) => this.#render(state, previous));
  }

  async #render(state: PageState, previous: PageState): Promise<void> {
    const key = getReadingKey(state);
    if (key !== getReadingKey(previous)) {
      // The call fails if the source was closed meanwhile, and another update then follows.
      const report = await this.#actions.call("getFindings").catch(() => undefined);
      if (report && key === getReadingKey(this.#actions.state)) this.#show(report);
    }
    const { finding: chosen } = this.#actions.state;
    const { progress, query } = getCurrentSource(this.#actions.state) ?? {};
    const hasProblems = [...this.#elements.keys()].some(({ severity }) => severity !== "info");
    byId("incident-pane").classList.toggle("has-no-overview", !progress?.timing && !hasProblems);
    for (const [finding, element] of this.#elements) {
      const heading = element.firstElementChild!;
      heading.setAttribute("aria-expanded", `${finding === chosen}`);
      heading.setAttribute("aria-current", `${finding === chosen && !!query?.period}`);
      element.lastElementChild!.toggleAttribute("hidden", finding !== chosen);
    }
  }

  #show({ verdict: [verdict = "", ...examined], findings }: FindingsReport): void {
    const omitted = findings.length - MAX_FINDINGS;
    const more = omitted > 0 ? [`Not shown: ${formatCount(omitted, "more finding")}.`] : [];
    setText(byId("verdict"), verdict);
    setParagraphs(byId("examined"), [...more, ...examined]);
    this.#elements.clear();
    for (const finding of findings.slice(0, MAX_FINDINGS)) {
      this.#elements.set(finding, this.#createFinding(finding));
    }
    byId("findings").replaceChildren(...this.#elements.values());
    // The text of the first finding would push the titles of other problems out of sight.
    const hasMoreProblems = findings.slice(1).some(({ severity }) => severity !== "info");
    this.#actions.store.update({ finding: hasMoreProblems ? null : findings[0] ?? null });
  }

  #createFinding(finding: Finding): HTMLElement {
    const { severity, title, detail, advice, start, end, events } = finding;
    const actions = this.#actions;
    const hasPeriod = events.length > 0 && !!getCurrentSource(actions.state)?.progress.timing;
    const times = hasPeriod ? new Set([start, end].map((time) => `${time.toFixed(2)} s`)) : [];
    const margin = Math.max((end - start) * MARGIN_FRACTION, MIN_MARGIN_SECONDS);
    const period = hasPeriod
      ? { from: Math.max(0, start - margin), to: end + margin }
      : { from: 0, to: Infinity };
    const heading = createButton("", () => {
      actions.store.update({ finding });
      void actions.showPeriod(period, { filter: "" }, events[0]);
    });
    heading.append(
      createElement("span", { class: "severity" }, severity),
      createElement("span", { class: "finding-title" }, title),
      createElement("span", { class: "period" }, [...times].join(" to ")),
    );
    const text = createElement(
      "div",
      { class: "finding-text" },
      createElement("p", {}, detail),
      createElement("p", {}, createElement("strong", {}, "Advice: "), advice),
    );
    if (events.length > 0) {
      const filter = events.map((id) => `id==${id}`).join(" || ");
      const showEvents = () => actions.updateQuery({ ...ALL_EVENTS, filter }, events[0]);
      const button = createButton(`Show ${formatCount(events.length, "event")}`, showEvents);
      text.append(createElement("div", { class: "row" }, button));
    }
    return createElement("div", { class: `finding finding-${severity}` }, heading, text);
  }
}
