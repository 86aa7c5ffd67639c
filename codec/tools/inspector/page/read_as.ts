// The field "Read as", in which the user says which message some bytes are.

import type { Actions } from "./actions.ts";
import { byId, onSubmit, setInputError } from "./dom.ts";
import { getCurrentSource } from "./state.ts";

export function setUpReadAs(actions: Actions): void {
  const input = byId<HTMLInputElement>("read-as");
  onSubmit("read-as-form", async () => {
    try {
      await actions.readAs(input.value.trim());
      setInputError("read-as", "");
    } catch (error) {
      setInputError("read-as", (error as Error).message);
    }
  });
  actions.store.subscribe((state, previous) => {
    const { readAs, progress } = getCurrentSource(state) ?? {};
    byId("read-as-form").hidden = readAs === undefined;
    // If the bytes were refused, there is nothing to do but to name them.
    const wasReading = getCurrentSource(previous)?.progress.phase === "reading";
    if (wasReading && progress?.phase === "failed") input.focus();
    if (state.sourceId === previous.sourceId) return;
    input.value = readAs ?? "";
    setInputError("read-as", "");
  });
}
