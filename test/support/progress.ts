const INTERVAL_MS = 10_000;

/** Prints the progress of a long loop every ten seconds, to distinguish a slow test from a hang. */
export class Progress {
  readonly #label: string;
  readonly #start = Date.now();
  #next = this.#start + INTERVAL_MS;

  /** @param label The prefix of every line. */
  constructor(label: string) {
    this.#label = label;
  }

  /** Prints the number of completed cases, if a progress line is due. */
  at(done: number): void {
    if (Date.now() < this.#next) return;
    this.#next = Date.now() + INTERVAL_MS;
    console.log(`${this.#label}: ${done} after ${this.seconds()}`);
  }

  /** Prints a summary and the total time. */
  end(report: string): void {
    console.log(`${this.#label}: ${report} in ${this.seconds()}`);
  }

  /** Returns the elapsed time, such as "1.5 s". */
  seconds(): string {
    return `${((Date.now() - this.#start) / 1000).toFixed(1)} s`;
  }
}
