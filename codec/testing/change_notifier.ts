/** Notifies waiting requests that the state of a cluster may have changed. */
export class ChangeNotifier {
  readonly #listeners = new Set<() => void>();

  /** Calls `listener` once, at the next change. Returns a function that cancels the call. */
  once(listener: () => void): () => void {
    this.#listeners.add(listener);
    return () => void this.#listeners.delete(listener);
  }

  notify(): void {
    const listeners = [...this.#listeners];
    this.#listeners.clear();
    for (const listener of listeners) listener();
  }
}
