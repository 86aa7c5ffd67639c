/** A fixed set of named timers. Those with equal deadlines fire in the order of their names. */
export class Timers<Name extends string> {
  private readonly names: readonly Name[];
  /** The deadline of each timer, or `Infinity` if it is not set. */
  private readonly deadlines: number[];
  private held: readonly Name[] = [];
  private heldUntilMs = -Infinity;

  constructor(names: readonly Name[]) {
    this.names = names;
    this.deadlines = names.map(() => Infinity);
  }

  /** Sets a timer, replacing its previous deadline. A deadline of `Infinity` clears it. */
  set(name: Name, deadlineMs: number): void {
    this.deadlines[this.names.indexOf(name)] = deadlineMs;
  }

  clear(...names: readonly Name[]): void {
    for (const name of names) this.set(name, Infinity);
  }

  /** Returns the deadline that a timer was set to, or `Infinity` if it is not set. */
  at(name: Name): number {
    return this.deadlines[this.names.indexOf(name)]!;
  }

  /** Keeps these timers from firing before `untilMs`. */
  hold(names: readonly Name[], untilMs: number): void {
    this.held = names;
    this.heldUntilMs = untilMs;
  }

  /** When the next timer fires, or `Infinity` if none is set. */
  get deadlineMs(): number {
    const next = this.findNext();
    return next < 0 ? Infinity : this.firesAt(next);
  }

  /** Clears and returns the next timer, if it is due at `nowMs`. */
  due(nowMs: number): Name | undefined {
    const next = this.findNext();
    if (next < 0 || this.firesAt(next) > nowMs) return undefined;
    this.deadlines[next] = Infinity;
    return this.names[next];
  }

  /** Returns the index of the next timer, or -1. Held timers keep the order of their deadlines. */
  private findNext(): number {
    let next = -1;
    let nextMs = Infinity;
    for (let i = 0; i < this.deadlines.length; i++) {
      const atMs = this.firesAt(i);
      if (atMs > nextMs || atMs === Infinity) continue;
      if (atMs === nextMs && this.deadlines[i]! >= this.deadlines[next]!) continue;
      next = i;
      nextMs = atMs;
    }
    return next;
  }

  private firesAt(index: number): number {
    const deadlineMs = this.deadlines[index]!;
    const isHeld = deadlineMs < this.heldUntilMs && this.held.includes(this.names[index]!);
    return isHeld ? this.heldUntilMs : deadlineMs;
  }
}
