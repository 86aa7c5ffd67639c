import type { Actions } from "./actions.ts";
import { byId, createElement } from "./dom.ts";
import { getCurrentSource, getReadingKey } from "./state.ts";

const METHODS = { summary: "getSummary", pods: "getPods" } as const;

/** Shows the CLI's report in the Summary or Pods tab, whenever it is visible and out of date. */
export function setUpReportTabs(actions: Actions): void {
  actions.store.subscribe(async (state, previous) => {
    const { tab } = state;
    if (getReadingKey(state) !== getReadingKey(previous)) {
      for (const name of Object.keys(METHODS)) {
        byId(`panel-${name}`).replaceChildren(createElement("pre", {}, "Loading…"));
      }
    }
    const progress = getCurrentSource(state)?.progress;
    if (!progress || (tab !== "summary" && tab !== "pods")) return;
    if (tab === previous.tab && progress === getCurrentSource(previous)?.progress) return;
    const lines = await actions.call(METHODS[tab]).catch((error: Error) => [error.message]);
    // A section that is aligned with spaces, such as a table, scrolls. Any other wraps.
    const sections = lines.join("\n").split("\n\n")
      .map((text) => createElement("pre", text.includes("  ") ? {} : { class: "prose" }, text));
    byId(`panel-${tab}`).replaceChildren(...sections);
  });
}
