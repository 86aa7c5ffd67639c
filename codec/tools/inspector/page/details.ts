// The title, buttons, properties and notices above the field tree, and the status bar.

import { formatNumber } from "../../../capture/format.ts";
import type { EventDetails, ExportFormat } from "../protocol.ts";
import type { Actions } from "./actions.ts";
import { byId, createButton, createElement, setText } from "./dom.ts";
import type { Menu } from "./menu.ts";

const EXPORT_LABELS: Readonly<Record<ExportFormat, string>> = {
  hex: "Frame as hex",
  c: "Frame as a C array",
  typescript: "Frame as TypeScript",
  pcapng: "Connection as pcapng",
};

export function setUpDetailsPane(actions: Actions, menu: Menu): void {
  byId("close-details").addEventListener("click", () => {
    actions.store.update({ isDetailsOpen: false });
    byId("events").focus();
  });
  actions.store.subscribe(({ details, status, isDetailsOpen }, previous) => {
    byId("panes").classList.toggle("has-details", isDetailsOpen);
    if (details !== previous.details) render(actions, menu, details);
    const location = status && details?.fileOffset !== undefined
      ? ` · ${details.isFrame ? "frame" : "batch"} at file offset ${
        formatNumber(details.fileOffset)
      }`
      : "";
    setText(byId("status"), status + location);
  });
}

function render(actions: Actions, menu: Menu, details: EventDetails | null): void {
  const title = byId("details-title");
  title.dataset["event"] = `${details?.id ?? ""}`;
  setText(title, details?.title ?? "No event selected");
  byId("panes").classList.toggle("has-no-bytes", !details?.byteLength && !details?.roots.length);
  const properties = Object.entries(details?.properties ?? {}).filter(([, value]) => value !== "");
  byId("properties").replaceChildren(
    ...properties.map(([name, value]) =>
      createElement("div", {}, createElement("dt", {}, name), createElement("dd", {}, value))
    ),
  );
  byId("details-actions").replaceChildren(...details ? createControls(actions, menu, details) : []);
  byId("notices").replaceChildren(...details ? createNotices(actions, details) : []);
}

function createControls(actions: Actions, menu: Menu, details: EventDetails): HTMLElement[] {
  const { id, paired, parent, isFrame, recordCount } = details;
  const controls: HTMLElement[] = [];
  if (recordCount > 0) {
    controls.push(createButton("View records…", () => actions.viewRecord()));
  }
  for (const target of [paired, parent]) {
    if (!target) continue;
    controls.push(createButton(`Go to ${target.label}`, () => actions.selectEvent(target.id)));
  }
  if (isFrame) controls.push(createExportButton(actions, menu, id));
  return controls;
}

function createExportButton(actions: Actions, menu: Menu, id: number): HTMLElement {
  const items = Object.entries(EXPORT_LABELS).map(([format, label]) =>
    [label, () => actions.exportEvent(id, format as ExportFormat)] as const
  );
  const button = createButton("Export…", () => {
    const { left, bottom } = button.getBoundingClientRect();
    menu.open("Export", { x: left, y: bottom }, items);
  }, { id: "export", "aria-haspopup": "menu" });
  return button;
}

function createNotices(actions: Actions, { notices }: EventDetails): HTMLElement[] {
  return notices.map(({ severity, text, offset }) => {
    const item = createElement("li", { class: severity }, text);
    if (offset !== undefined) {
      item.append(createButton(`Go to byte ${offset}`, () => actions.selectByte(offset)));
    }
    return item;
  });
}
