/**
 * Listens to the abort signals of pending calls. It adds only one listener to each signal, however
 * many calls share that signal, because Node prints a warning about a leak above ten listeners.
 */
export class AbortListeners {
  readonly #entries = new Map<AbortSignal, { ids: Set<number>; listener(): void }>();
  readonly #onAbort: (ids: number[], signal: AbortSignal) => void;

  constructor(onAbort: (ids: number[], signal: AbortSignal) => void) {
    this.#onAbort = onAbort;
  }

  add(signal: AbortSignal, id: number): void {
    const entry = this.#entries.get(signal);
    if (entry) {
      entry.ids.add(id);
      return;
    }
    const ids = new Set([id]);
    const listener = () => this.#onAbort([...ids], signal);
    signal.addEventListener("abort", listener);
    this.#entries.set(signal, { ids, listener });
  }

  remove(signal: AbortSignal, id: number): void {
    const { ids, listener } = this.#entries.get(signal)!;
    ids.delete(id);
    if (ids.size > 0) return;
    signal.removeEventListener("abort", listener);
    this.#entries.delete(signal);
  }
}
