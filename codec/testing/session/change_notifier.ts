/** Notifies waiting requests that the state of a cluster may have changed. */
export class ChangeNotifier {
  readonly #listeners = new Map<() => void, ReadonlySet<object> | undefined>();

  /**
   * Calls `listener` once, at the next change. Returns a function that cancels the call.
   *
   * @param sources Ignores the changes that have another source. If every Fetch woke every other,
   * the cost of idle consumers would grow with the square of their number.
   */
  once(listener: () => void, sources?: ReadonlySet<object>): () => void {
    this.#listeners.set(listener, sources);
    return () => void this.#listeners.delete(listener);
  }

  /** Reports a change. Without a `source`, as for the metadata, it concerns every listener. */
  notify(source?: object): void {
    const due: (() => void)[] = [];
    this.#listeners.forEach((sources, listener) => {
      if (!source || !sources || sources.has(source)) due.push(listener);
    });
    for (const listener of due) this.#listeners.delete(listener);
    for (const listener of due) listener();
  }
}
