import type { Actions } from "./actions.ts";
import { byId, hasModifier } from "./dom.ts";
import type { FilterBar } from "./filter.ts";
import { getCurrentSource, isBusy } from "./state.ts";

/** Sets up the global keyboard shortcuts and the panel that lists them. */
export function setUpShortcuts(actions: Actions, filterBar: FilterBar): void {
  const shortcuts: Readonly<Record<string, () => void>> = {
    "/": () => {
      actions.focus("filter");
      byId<HTMLInputElement>("filter").select();
    },
    "g": () => {
      actions.openDetails("goto");
      byId<HTMLInputElement>("goto").select();
    },
    "j": () => {
      const { paired, parent } = actions.state.details ?? {};
      const target = paired ?? parent;
      if (target) void actions.selectEvent(target.id);
    },
    "f": () => {
      const focused = document.activeElement;
      filterBar.openMenuAt(focused && focused !== document.body ? focused : byId("events"));
    },
  };

  addEventListener("keydown", (event) => {
    if (event.defaultPrevented || hasModifier(event)) return;
    if (document.querySelector("dialog[open]")) return;
    const isTyping = document.activeElement?.matches("input, textarea, select");
    const { isStartScreenVisible } = actions.state;
    const shortcut = shortcuts[event.key];
    if (event.key === "Escape") {
      if (isTyping && !isStartScreenVisible) byId("events").focus();
      else if (isBusy(getCurrentSource(actions.state)?.progress)) void actions.call("cancel");
      else if (byId("close-details").offsetParent) byId("close-details").click();
    } else if (shortcut && !isTyping && !isStartScreenVisible) {
      event.preventDefault();
      shortcut();
    }
  });

  byId("show-help").addEventListener("click", () => {
    const isHidden = byId("help").toggleAttribute("hidden");
    byId("show-help").setAttribute("aria-expanded", `${!isHidden}`);
  });
}
