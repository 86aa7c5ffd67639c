/// <reference lib="dom" />

import { formatNumber } from "../../../capture/format.ts";
import type { CanarySettings, ClusterReport, PodsReport } from "../protocol.ts";
import type { Actions } from "./actions.ts";
import {
  announce,
  byId,
  copyToClipboard,
  createButton,
  createElement,
  download,
  onSubmit,
  setInputError,
} from "./dom.ts";
import { getCurrentSource, isTabVisible, type PageState } from "./state.ts";
import { createTable } from "./table.ts";

const MAX_INTERVAL = 2 ** 31 - 1;

/** The Pods tab: brokers by pod, a canary audit and a reassignment plan (KIP-1095). */
export class PodsTab {
  readonly #actions: Actions;
  readonly #element = byId("pods");
  /** Identifies the latest `getPods` call, so that the results of earlier ones are dropped. */
  #lastCall = 0;
  #renderedVersion = "";

  constructor(actions: Actions) {
    this.#actions = actions;
    onSubmit("canary-form", () => actions.store.update({ canary: readCanarySettings() }));
    actions.store.subscribe((state, previous) => this.#render(state, previous));
  }

  async #render(state: PageState, previous: PageState): Promise<void> {
    const version = getSourceVersion(state);
    const isUnchanged = isTabVisible(previous, "pods") && state.canary === previous.canary &&
      version === getSourceVersion(previous);
    if (!isTabVisible(state, "pods") || isUnchanged) return;
    const call = ++this.#lastCall;
    const isReading = getCurrentSource(state)?.progress.phase === "reading";
    if (isReading || version !== this.#renderedVersion) {
      this.#element.replaceChildren(createPlaceholder("Searching for brokers…"));
    }
    this.#renderedVersion = version;
    this.#element.setAttribute("aria-busy", "true");
    if (isReading) return;

    const { problem, clusters } = await this.#actions.call("getPods", state.canary)
      .catch((error: Error): PodsReport => ({ problem: error.message, clusters: [] }));
    if (call !== this.#lastCall) return;
    this.#element.setAttribute("aria-busy", "false");
    this.#element.replaceChildren(
      ...problem ? [createPlaceholder(problem)] : [],
      ...clusters.map(createClusterSection),
    );
    const headings = clusters.flatMap(({ audit }) => audit?.heading ?? []);
    if (headings.length > 0) announce(headings.join(". "));
  }
}

/** Returns a key that changes when another source is shown or the source is read again. */
function getSourceVersion(state: PageState): string {
  const progress = getCurrentSource(state)?.progress;
  return `${state.sourceId}/${progress?.phase === "reading" ? "reading" : progress?.generation}`;
}

/** Returns the settings in the form. If they are invalid, it shows why and returns `null`. */
function readCanarySettings(): CanarySettings | null {
  const intervalText = byId<HTMLInputElement>("canary-interval").value.trim();
  const pod = byId<HTMLInputElement>("canary-pod").value;
  const interval = /^\d+$/.test(intervalText) ? Number(intervalText) : 0;
  const intervalError = interval >= 1 && interval <= MAX_INTERVAL
    ? ""
    : `The interval must be an integer from 1 to ${formatNumber(MAX_INTERVAL)}.`;
  const podError = pod ? "" : "Enter the name of the canary pod.";
  setInputError("canary-interval", intervalError);
  setInputError("canary-pod", podError);
  if (!intervalError && !podError) return { interval, pod };
  announce(`${intervalError} ${podError}`);
  return null;
}

function createPlaceholder(text: string): HTMLElement {
  return createElement("p", { class: "placeholder" }, text);
}

function createClusterSection({ heading, pods, audit }: ClusterReport, i: number): HTMLElement {
  const section = createElement("section", { "aria-label": heading });
  section.append(createElement("h2", {}, heading));
  if (pods) section.append(createTable(pods));
  if (!audit) return section;
  const notes = audit.planNotes.map((note) => createElement("li", {}, note));
  section.append(
    createElement("h3", {}, audit.heading),
    ...audit.tables.map((table) => createTable(table)),
    ...audit.plan ? [createPlanBox(audit.plan, `plan-${i}`)] : [],
    createElement("ul", { class: "plan-notes" }, ...notes),
  );
  return section;
}

function createPlanBox(plan: string, id: string): HTMLElement {
  const label = "Plan for kafka-reassign-partitions.sh that fixes the LEAK and SPILL issues";
  const input = createElement("textarea", { id, rows: 5, readonly: "", spellcheck: false }, plan);
  const file = { name: "reassignment.json", mediaType: "application/json", data: plan };
  const status = createElement("span");
  const buttons = createElement(
    "div",
    { class: "row" },
    createButton("Copy", () => copyToClipboard(input, status)),
    createButton("Save", () => download(file)),
    status,
  );
  return createElement(
    "div",
    { class: "plan" },
    createElement("label", { for: id }, label),
    input,
    buttons,
  );
}
