import { formatCount, formatNumber } from "../../../capture/format.ts";
import type { RecordPart } from "../protocol.ts";
import type { Actions } from "./actions.ts";
import { byId, copyToClipboard, createButton, createElement, download, setText } from "./dom.ts";
import { createPayloadView } from "./payload.ts";

const MAX_TEXT_ROWS = 18;
/** About as many characters as fit in a line of the dialog. */
const LINE_LENGTH = 100;

/** The dialog that shows the whole key, value and headers of the selected event's records. */
export class RecordViewer {
  readonly #actions: Actions;
  readonly #dialog = byId<HTMLDialogElement>("record-dialog");
  readonly #number = byId<HTMLInputElement>("record-number");
  readonly #indentsJson = byId<HTMLInputElement>("record-indent");

  constructor(actions: Actions) {
    this.#actions = actions;
    const { store } = actions;
    byId("record-previous").addEventListener("click", () => this.#move(-1));
    byId("record-next").addEventListener("click", () => this.#move(1));
    this.#number.addEventListener("change", () => this.#goTo(this.#number.valueAsNumber - 1));
    this.#indentsJson.addEventListener("change", () => this.#render());
    byId("record-reveal").addEventListener("click", async () => {
      await actions.showRecordContents();
      byId("record-close").focus();
    });
    byId("record-close").addEventListener("click", () => this.#dialog.close());
    this.#dialog.addEventListener("close", () => {
      store.update({ viewedRecord: null });
      // Showing record contents replaces the button that the browser would return the focus to.
      const focused = document.activeElement;
      if (focused === document.body || this.#dialog.contains(focused)) byId("tree").focus();
    });
    store.subscribe(({ viewedRecord, details }, previous) => {
      if (viewedRecord !== previous.viewedRecord || details !== previous.details) this.#render();
    });
  }

  /** In a log segment, this continues with the neighbouring batch. */
  #move(step: 1 | -1): void {
    const { viewedRecord, details } = this.#actions.state;
    if (viewedRecord === null || !details) return;
    const position = viewedRecord + step;
    const beside = (step > 0 ? details.next : details.previous)?.record;
    if (beside === undefined || position >= 0 && position < details.recordCount) {
      this.#goTo(position);
    } else void this.#actions.selectEvent(beside, step > 0 ? 0 : Infinity);
  }

  #goTo(position: number): void {
    const last = (this.#actions.state.details?.recordCount ?? 0) - 1;
    const viewedRecord = Math.max(0, Math.min(Math.trunc(position) || 0, last));
    this.#number.valueAsNumber = viewedRecord + 1;
    this.#actions.store.update({ viewedRecord });
  }

  #render(): void {
    const { viewedRecord, details } = this.#actions.state;
    if (viewedRecord === null || !details) {
      byId("record-parts").replaceChildren();
      return this.#dialog.close();
    }
    void this.#actions.reportErrors(async () => {
      const { description, parts, omittedHeaders, maskedAs, isInternal } = await this.#actions
        .call("getRecord", viewedRecord);
      if (this.#actions.state.viewedRecord !== viewedRecord) return;
      this.#number.max = `${details.recordCount}`;
      this.#number.valueAsNumber = viewedRecord + 1;
      const scope = details.isFrame ? "message" : "batch";
      setText(byId("record-count"), `of ${formatNumber(details.recordCount)} in this ${scope}`);
      const { previous, next } = details;
      const [isFirst, isLast] = [viewedRecord === 0, viewedRecord === details.recordCount - 1];
      byId("record-previous").ariaDisabled = `${isFirst && !previous?.record}`;
      byId("record-next").ariaDisabled = `${isLast && !next?.record}`;
      const damage = [isFirst && previous?.damage, isLast && next?.damage].filter(Boolean);
      setText(byId("record-damage"), damage.join(" "));
      byId("record-damage").hidden = damage.length === 0;
      setText(byId("record-description"), description);
      byId("record-hidden").hidden = maskedAs !== "contents";
      byId("record-secret").hidden = maskedAs !== "secret";
      const omitted = `The field tree lists ${formatCount(omittedHeaders, "more header")}.`;
      byId("record-parts").replaceChildren(
        ...parts.map((part) => createPart(part, this.#indentsJson.checked, isInternal)),
        ...omittedHeaders > 0 ? [createElement("p", {}, omitted)] : [],
      );
      if (!this.#dialog.open) this.#dialog.showModal();
    });
  }
}

function createPart(
  { label, data }: RecordPart,
  indentsJson: boolean,
  isInternal: boolean,
): HTMLElement {
  const heading = createElement("div", { class: "row" }, createElement("h3", {}, label));
  const part = createElement("div", { class: "record-part" }, heading);
  const describe = (text: string) => heading.append(createElement("span", {}, text));
  if (!(data instanceof Uint8Array)) {
    describe(`${data}`);
    return part;
  }
  const view = createPayloadView(data, indentsJson, isInternal);
  describe(view.description);
  if (data.length === 0) return part;

  const rows = view.shown.split("\n", MAX_TEXT_ROWS)
    .reduce((sum, line) => sum + Math.max(1, Math.ceil(line.length / LINE_LENGTH)), 0);
  const text = createElement("textarea", {
    "aria-label": label,
    readonly: "",
    spellcheck: false,
    rows: Math.min(rows, MAX_TEXT_ROWS),
    wrap: view.isHexDump ? "off" : "soft",
  }, view.shown);
  const status = createElement("span", { class: "copy-status" });
  const name = `record-${label.toLowerCase().match(/\w+/g)!.join("-").slice(0, 60)}.bin`;
  const file = { name, mediaType: "application/octet-stream", data };
  heading.append(
    status,
    createButton("Copy", () => copyToClipboard(text, status, view.getClipboardText()), {
      "aria-label": `Copy ${label}`,
    }),
    createButton("Save", () => download(file), { "aria-label": `Save ${label}` }),
  );
  part.append(text);
  if (view.isTruncated) {
    part.append(createElement("p", {}, "Only the start is shown. Copy and Save include the rest."));
  }
  return part;
}
