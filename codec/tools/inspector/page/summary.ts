/// <reference lib="dom" />

import type { Actions } from "./actions.ts";
import { byId, createElement } from "./dom.ts";
import { needsRefresh } from "./state.ts";
import { createTable } from "./table.ts";

const REPORTS = [
  { tab: "summary", method: "getSummary", placeholder: "There are no events to summarise." },
  { tab: "groups", method: "getGroups", placeholder: "This file shows no group membership." },
] as const;

/** Renders the Summary and Groups tabs whenever they are visible and out of date. */
export function setUpReportTabs(actions: Actions): void {
  for (const { tab, method, placeholder } of REPORTS) {
    actions.store.subscribe(async (state, previous) => {
      if (!needsRefresh(tab, state, previous)) return;
      const { totals, tables } = await actions.call(method);
      byId(`panel-${tab}`).replaceChildren(
        totals.length + tables.length === 0
          ? createElement("p", { class: "placeholder" }, placeholder)
          : createElement("ul", {}, ...totals.map((line) => createElement("li", {}, line))),
        ...tables.map((table) =>
          createTable(table, (filter) => actions.showMatchingEvents(filter))
        ),
      );
    });
  }
}
