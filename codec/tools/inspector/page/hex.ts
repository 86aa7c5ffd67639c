import { ROW_BYTES, toAscii, toHexPairs } from "../../../analysis/text/bytes.ts";
import type { AnnotatedByte, OffsetRange } from "../protocol.ts";
import type { Actions } from "./actions.ts";
import { BlockCache } from "./block_cache.ts";
import { byId, createElement, hasModifier, onSubmit, setInputError } from "./dom.ts";
import type { PageState } from "./state.ts";
import { VirtualList } from "./virtual_list.ts";

const BYTES_PER_BLOCK = 2_048;

/** The hex dump of the selected event, and its "Go to byte" form. */
export class HexView {
  readonly #actions: Actions;
  readonly #element = byId("hex");
  readonly #list = new VirtualList(this.#element, (index) => this.#renderRow(index));
  readonly #bytes: BlockCache<AnnotatedByte>;

  constructor(actions: Actions) {
    this.#actions = actions;
    this.#bytes = new BlockCache(
      BYTES_PER_BLOCK,
      (offset, count) => actions.call("getBytes", offset, count),
      () => this.#list.render(),
    );
    this.#element.addEventListener("mousedown", (event) => {
      const offset = findOffset(event);
      if (event.button === 0 && offset !== undefined) void actions.selectByte(offset);
    });
    this.#element.addEventListener("pointermove", (event) => this.#handleHover(event));
    this.#element.addEventListener("keydown", (event) => this.#handleKey(event));
    onSubmit("goto-form", () => this.#goToByte(byId<HTMLInputElement>("goto").value.trim()));
    actions.store.subscribe((state, previous) => this.#render(state, previous));
  }

  #render(state: PageState, previous: PageState): void {
    const { details, selectedBytes, hoveredBytes, cursor, isDetailsOpen } = state;
    this.#list.setActive(toRowIndex(cursor));
    if (details !== previous.details) {
      setInputError("goto", "");
      this.#bytes.clear();
      this.#bytes.length = details?.byteLength ?? 0;
      const rowCount = Math.ceil(this.#bytes.length / ROW_BYTES);
      this.#element.setAttribute("aria-rowcount", `${rowCount}`);
      this.#element.scrollTop = 0;
      this.#list.setCount(rowCount);
    }
    const hasMoved = selectedBytes !== previous.selectedBytes || cursor !== previous.cursor ||
      isDetailsOpen !== previous.isDetailsOpen;
    if (hasMoved && selectedBytes) this.#scrollTo(selectedBytes, cursor);
    else if (hasMoved || hoveredBytes !== previous.hoveredBytes) this.#list.render();
  }

  /** Shows the whole range if it fits. Otherwise it shows the cursor or the start of the range. */
  #scrollTo(range: OffsetRange, cursor: number): void {
    const first = toRowIndex(range.start);
    const last = toRowIndex(Math.max(range.start, range.end - 1));
    if (last - first < this.#list.pageSize) this.#list.scrollTo(last);
    this.#list.scrollTo(contains(range, cursor) ? toRowIndex(cursor) : first);
  }

  #renderRow(index: number): HTMLElement {
    const { selectedBytes, hoveredBytes, cursor } = this.#actions.state;
    const start = index * ROW_BYTES;
    const hex = createElement("span", { class: "pairs", role: "gridcell" });
    const ascii = createElement("span", { class: "ascii", role: "gridcell" });
    for (let offset = start; offset < Math.min(start + ROW_BYTES, this.#bytes.length); offset++) {
      const byte = this.#bytes.get(offset);
      const classes = [
        "byte",
        byte?.role,
        byte?.isRedacted && "redacted",
        contains(selectedBytes, offset) && "selected",
        contains(hoveredBytes, offset) && "hovered",
        selectedBytes && offset === cursor && "cursor",
      ];
      const attributes = { class: classes.filter(Boolean).join(" "), "data-offset": offset };
      const [hexText, asciiText] = formatByte(byte);
      hex.append(createElement("span", attributes, hexText));
      ascii.append(createElement("span", attributes, asciiText));
    }
    const address = start.toString(16).padStart(6, "0");
    const heading = createElement("span", { class: "offset", role: "rowheader" }, address);
    const isCurrent = toRowIndex(cursor) === index;
    const aria = {
      role: "row",
      "aria-rowindex": index + 1,
      "aria-current": isCurrent || undefined,
    };
    return createElement("div", { class: "line", ...aria }, heading, hex, ascii);
  }

  #handleHover(event: PointerEvent): void {
    const offset = findOffset(event);
    if (offset === undefined) return;
    const byte = this.#bytes.get(offset);
    const { hoveredBytes } = this.#actions.state;
    if (!byte || (hoveredBytes?.start === offset && hoveredBytes.end === offset + 1)) return;
    const value = byte.isRedacted ? "redacted" : `${byte.value}`;
    const parts = [`byte ${offset} (0x${offset.toString(16)})`, value, byte.role];
    this.#actions.store.update({
      hoveredBytes: { start: offset, end: offset + 1 },
      status: parts.filter(Boolean).join(" · "),
    });
  }

  #handleKey(event: KeyboardEvent): void {
    const { cursor } = this.#actions.state;
    const lastOffset = this.#bytes.length - 1;
    const pageBytes = ROW_BYTES * this.#list.pageSize;
    const target = {
      ArrowLeft: cursor - 1,
      ArrowRight: cursor + 1,
      ArrowUp: cursor - ROW_BYTES,
      ArrowDown: cursor + ROW_BYTES,
      PageUp: cursor - pageBytes,
      PageDown: cursor + pageBytes,
      Home: 0,
      End: lastOffset,
      Enter: cursor,
    }[event.key];
    if (hasModifier(event) || target === undefined || lastOffset < 0) return;
    event.preventDefault();
    void this.#actions.selectByte(Math.max(0, Math.min(lastOffset, target)));
  }

  #goToByte(text: string): void {
    const { length } = this.#bytes;
    if (length === 0) return setInputError("goto", "This event has no bytes.");
    if (!/^(?:\d+|0x[\da-f]+)$/i.test(text) || Number(text) >= length) {
      return setInputError("goto", `Enter an offset from 0 to ${length - 1}.`);
    }
    setInputError("goto", "");
    void this.#actions.selectByte(Number(text));
    this.#element.focus();
  }
}

function toRowIndex(offset: number): number {
  return Math.floor(offset / ROW_BYTES);
}

function contains(range: OffsetRange | null, offset: number): boolean {
  return range !== null && range.start <= offset && offset < range.end;
}

/** Returns the offset of the byte under a pointer event. */
function findOffset({ target }: Event): number | undefined {
  const { offset } = (target as HTMLElement).dataset;
  return offset === undefined ? undefined : Number(offset);
}

/** A byte that is still loading is blank. */
function formatByte(byte: AnnotatedByte | undefined): [hex: string, ascii: string] {
  if (!byte) return ["  ", " "];
  if (byte.isRedacted) return ["**", "*"];
  const bytes = Uint8Array.of(byte.value);
  return [toHexPairs(bytes)[0]!, toAscii(bytes)];
}
