/**
 * The timers of a state machine. They are only named deadlines: the machine calls `due` after each
 * input to find out which have passed. Timers with equal deadlines fire in the order in which their
 * names were passed to the constructor.
 */
export class Timers<Name extends string> {
  /** When the next timer fires, or `Infinity` if none is set. Only this class changes it. */
  deadlineMs: number = Infinity;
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
    const index = this.names.indexOf(name);
    const previousMs = this.deadlines[index]!;
    if (deadlineMs === previousMs) return;
    this.deadlines[index] = deadlineMs;
    if (previousMs <= this.deadlineMs || deadlineMs < this.deadlineMs) this.update();
  }

  clear(name: Name): void {
    this.set(name, Infinity);
  }

  /** Returns the deadline that a timer was set to, or `Infinity` if it is not set. */
  at(name: Name): number {
    return this.deadlines[this.names.indexOf(name)]!;
  }

  /**
   * Keeps the named timers from firing before `untilMs`, without changing their deadlines. It
   * replaces any earlier hold. The `postponeTimeouts` command uses it after the process was paused.
   */
  hold(names: readonly Name[], untilMs: number): void {
    this.held = names;
    this.heldUntilMs = untilMs;
    this.update();
  }

  /** Clears and returns the next timer, if it is due at `nowMs`. */
  due(nowMs: number): Name | undefined {
    if (this.deadlineMs > nowMs) return undefined;
    // Timers that `hold` has delayed all become due at the same time. Fire them in the order of
    // their original deadlines.
    let next = -1;
    for (let i = 0; i < this.deadlines.length; i++) {
      if (this.firesAt(i) !== this.deadlineMs) continue;
      if (next < 0 || this.deadlines[i]! < this.deadlines[next]!) next = i;
    }
    this.clear(this.names[next]!);
    return this.names[next];
  }

  private update(): void {
    this.deadlineMs = Math.min(...this.deadlines);
    if (this.deadlineMs >= this.heldUntilMs) return;
    this.deadlineMs = Math.min(...this.names.map((_, index) => this.firesAt(index)));
  }

  private firesAt(index: number): number {
    const deadlineMs = this.deadlines[index]!;
    const isHeld = deadlineMs < this.heldUntilMs && this.held.includes(this.names[index]!);
    return isHeld ? this.heldUntilMs : deadlineMs;
  }
}
