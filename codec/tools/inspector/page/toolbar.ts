// The bar at the top of the workspace: the file selector, the progress indicator and the tabs.

import { type Progress, type Tab, TABS } from "../protocol.ts";
import { type Actions, formatProgress } from "./actions.ts";
import { byId, createElement, setAttributes, setParagraphs, setText } from "./dom.ts";
import { getCurrentSource, isBusy, type PageState } from "./state.ts";

export function setUpToolbar(actions: Actions): void {
  const { store } = actions;
  const select = byId<HTMLSelectElement>("source");
  select.addEventListener("change", () => actions.showSource(Number(select.value)));
  byId("close-source").addEventListener("click", () => actions.closeSource(store.state.sourceId));
  byId("cancel").addEventListener("click", () => actions.call("cancel"));
  for (const tab of TABS) byId(`tab-${tab}`).addEventListener("click", () => store.update({ tab }));
  byId("tabs").addEventListener("keydown", (event) => {
    const step = { ArrowRight: 1, ArrowLeft: -1 }[event.key];
    if (step === undefined) return;
    event.preventDefault();
    const tabs = TABS.filter((tab) => !byId(`tab-${tab}`).hidden);
    store.update({ tab: tabs.at((tabs.indexOf(store.state.tab) + step) % tabs.length)! });
  });

  store.subscribe((state, previous) => {
    // Replacing the options would close the drop-down, so progress updates leave them alone.
    const listIds = ({ sources }: PageState) => sources.map(({ id }) => id).join();
    const hasNewList = listIds(state) !== listIds(previous);
    if (hasNewList) {
      select.replaceChildren(
        ...state.sources.map(({ id, name }) => createElement("option", { value: id }, name)),
      );
    }
    if (hasNewList || state.sourceId !== previous.sourceId) select.value = `${state.sourceId}`;
    const source = getCurrentSource(state);
    if (source) renderProgress(source.progress);
    renderTabs(state.tab, source?.progress.tabs ?? []);
  });
}

function renderProgress(progress: Progress): void {
  const bar = byId<HTMLProgressElement>("progress");
  bar.hidden = byId("cancel").hidden = !isBusy(progress);
  bar.value = progress.totalBytes === 0 ? 0 : progress.bytesRead / progress.totalBytes * 100;
  setParagraphs(byId("empty-notice"), progress.emptyNotice ?? []);
  setText(byId("progress-text"), formatProgress(progress));
}

function renderTabs(selected: Tab, available: readonly Tab[]): void {
  const hasFocus = byId("tabs").contains(document.activeElement);
  const panelId = byId(`tab-${selected}`).getAttribute("aria-controls")!;
  for (const panel of document.querySelectorAll<HTMLElement>(".panel")) {
    panel.hidden = panel.id !== panelId;
  }
  setAttributes(byId(panelId), { "aria-labelledby": `tab-${selected}`, "data-tab": selected });
  for (const tab of TABS) {
    const isSelected = tab === selected;
    byId(`tab-${tab}`).hidden = !isSelected && !available.includes(tab);
    setAttributes(byId(`tab-${tab}`), {
      "aria-selected": isSelected,
      tabindex: isSelected ? 0 : -1,
    });
  }
  if (hasFocus) byId(`tab-${selected}`).focus({ preventScroll: true });
}
