/// <reference lib="dom" />

import type { Actions } from "./actions.ts";
import { byId, createElement, createTable } from "./dom.ts";
import { needsRefresh } from "./state.ts";

/** Renders the Summary tab whenever it is visible and out of date. */
export function setUpSummaryTab(actions: Actions): void {
  actions.store.subscribe(async (state, previous) => {
    if (!needsRefresh("summary", state, previous)) return;
    const { totals, tables } = await actions.call("getSummary");
    byId("panel-summary").replaceChildren(
      totals.length + tables.length === 0
        ? createElement("p", { class: "placeholder" }, "There are no events to summarise.")
        : createElement("ul", {}, ...totals.map((line) => createElement("li", {}, line))),
      ...tables.map((table) => createTable(table, (filter) => actions.showMatchingEvents(filter))),
    );
  });
}
