// A small model checker: a breadth-first search through every reachable state of a machine.

/** The system to explore. A state `S` is the machine together with what an observer knows about it. */
export interface Subject<S> {
  readonly first: S;
  /** States with equal keys must behave identically from then on. */
  key(state: S): string;
  steps(state: S): readonly Step<S>[];
}

/** One possible transition. */
export interface Step<S> {
  /** Describes the step in the path to a violation. */
  readonly label: string;
  /** The step only lets time pass until the next deadline. */
  readonly silent?: boolean;
  /** The step is what a healthy driver and broker would do. */
  readonly friendly?: boolean;
  /** Returns the next states, more than one if jitter matters. Throws if an invariant is violated. */
  take(): readonly S[];
}

/** An invariant was violated. `path` is a shortest sequence of steps that leads there. */
export class InvariantError extends Error {
  readonly path: readonly string[];

  constructor(message: string, path: readonly string[]) {
    super(`${message}\n  ${path.join("\n  ")}`);
    this.path = path;
  }
}

export interface Size {
  readonly states: number;
  readonly transitions: number;
  /** The largest distance of any state from the first one. */
  readonly depth: number;
}

/** The state graph of the system under test. */
export class Space<S> {
  readonly #subject: Subject<S>;
  readonly #states: S[] = [];
  readonly #depths: number[] = [];
  readonly #from: number[] = [];
  readonly #by: string[] = [];
  readonly #indices: Map<string, number> = new Map();
  readonly #silent: (readonly number[])[] = [];
  readonly #friendly: (readonly number[])[] = [];
  readonly #next: (readonly number[])[] = [];
  readonly #compareEvery: number;
  #transitions = 0;

  /** @param compareEvery How often to check that states with equal keys have the same successors. */
  constructor(subject: Subject<S>, compareEvery: number) {
    this.#subject = subject;
    this.#compareEvery = compareEvery;
    this.#index(subject.first, -1, "");
  }

  /** Visits every reachable state. Throws at the first violation, or after `limit` states. */
  explore(limit: number): void {
    for (let i = 0; i < this.#states.length; i++) {
      if (i >= limit) throw new Error(`There are more than ${limit} states`);
      this.#expand(i);
    }
  }

  get size(): Size {
    return {
      states: this.#states.length,
      transitions: this.#transitions,
      depth: this.#depths.at(-1)!,
    };
  }

  /**
   * Returns the maximum number of silent steps needed to reach a goal. Throws if some state never
   * gets there.
   */
  longestSilentPath(isGoal: (state: S) => boolean): number {
    return this.#longest(
      this.#silent,
      isGoal,
      "The machine never reaches the goal if only time passes",
    );
  }

  /** Like {@linkcode Space.longestSilentPath}, for friendly steps. */
  longestFriendlyPath(isGoal: (state: S) => boolean): number {
    return this.#longest(
      this.#friendly,
      isGoal,
      "The machine never reaches the goal in a healthy environment",
    );
  }

  #expand(i: number): void {
    const next: number[] = [];
    const silent: number[] = [];
    const friendly: number[] = [];
    for (const step of this.#subject.steps(this.#states[i]!)) {
      for (const state of this.#take(i, step)) {
        const to = this.#index(state, i, step.label);
        next.push(to);
        if (step.silent) silent.push(to);
        if (step.friendly) friendly.push(to);
        if (++this.#transitions % this.#compareEvery === 0 && to < i) {
          this.#compare(state, to, i, step);
        }
      }
    }
    this.#next.push(next);
    this.#silent.push(silent);
    this.#friendly.push(friendly);
  }

  /** Checks that `state` has the same successors as the known state with the same key. */
  #compare(state: S, known: number, from: number, by: Step<S>): void {
    const path = [...this.#path(from), by.label];
    const next = [...this.#next[known]!];
    for (const step of this.#subject.steps(state)) {
      for (const after of step.take()) {
        if (this.#indices.get(this.#subject.key(after)) === next.shift()) continue;
        const other = this.#path(known).join(", ");
        throw new InvariantError(
          `Two states have the same key but different successors. The other is reached by: ${other}`,
          [...path, step.label],
        );
      }
    }
  }

  #take(i: number, step: Step<S>): readonly S[] {
    try {
      return step.take();
    } catch (error) {
      const message = error instanceof Error ? error.message : String(error);
      throw new InvariantError(message, [...this.#path(i), step.label]);
    }
  }

  #index(state: S, from: number, by: string): number {
    const key = this.#subject.key(state);
    const known = this.#indices.get(key);
    if (known !== undefined) return known;
    const index = this.#states.push(state) - 1;
    this.#indices.set(key, index);
    this.#depths.push(from < 0 ? 0 : this.#depths[from]! + 1);
    this.#from.push(from);
    this.#by.push(by);
    return index;
  }

  #path(i: number): readonly string[] {
    return i <= 0 ? [] : [...this.#path(this.#from[i]!), this.#by[i]!];
  }

  /** Works backwards from the goals. A state is solved once all of its successors are. */
  #longest(
    next: readonly (readonly number[])[],
    isGoal: (state: S) => boolean,
    message: string,
  ): number {
    const distances = this.#states.map((state) => isGoal(state) ? 0 : Infinity);
    for (let changed = true; changed;) {
      changed = false;
      for (let i = distances.length - 1; i >= 0; i--) {
        if (distances[i]! < Infinity || next[i]!.length === 0) continue;
        const distance = 1 + Math.max(...next[i]!.map((to) => distances[to]!));
        if (distance < Infinity) [distances[i], changed] = [distance, true];
      }
    }
    const stuck = distances.indexOf(Infinity);
    if (stuck >= 0) throw new InvariantError(message, this.#path(stuck));
    return Math.max(...distances);
  }
}
