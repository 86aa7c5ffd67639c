// Kafka matches subscriptions with RE2, which takes linear time. JavaScript's RegExp backtracks, so
// a pattern such as `(a*)*b` would block the process. This module builds a nondeterministic
// automaton instead (Thompson's construction), and uses RegExp only to test single characters.

import { ENTRY_BYTES } from "./group.ts";
import type { WorkBudget } from "./work_budget.ts";

/** RE2's limit on the count of a repetition such as `a{1000}`. */
const MAX_REPEAT_COUNT = 1000;
const MAX_PATTERN_LENGTH = 2000;
const MAX_STATES = 10_000;
const TOKEN = /\[(?:\\.|[^\]\\])+\]|\\.|\((?:\?:|\?P?<\w+>)?|(?:[*+?]|\{\d+(?:,\d*)?\})\??|./gs;
const QUANTIFIER = /^(?:[*+?]|\{(\d+)(,?)(\d*)\})/;
/** Escapes and classes that RE2 rejects, or reads differently from RegExp. */
const UNSUPPORTED = /^\\(?![dDsSwW])[^\W_]|\\[pP]|\[:|^\[\^\]/;

interface State {
  /** The character that this state consumes, or the anchor that must match at this position. */
  readonly condition?: RegExp | "^" | "$";
  readonly next: State[];
}

/** Creates the states of a subexpression, given the state that follows it, and returns the first. */
type Fragment = (next: State) => State;

/** The regular expression of a subscription. */
export class TopicRegex {
  readonly pattern: string;
  readonly #start: State;
  readonly #end: State = { next: [] };
  readonly #stateCount: number;
  /** The results are cached, because every heartbeat tests every topic. */
  readonly #results = new Map<string, boolean>();

  /** @throws {SyntaxError} If the pattern is invalid, too large, or uses unsupported RE2 syntax. */
  constructor(pattern: string) {
    if (pattern.length > MAX_PATTERN_LENGTH) throw new SyntaxError("expression too large");
    const parser = new RegexParser(pattern);
    this.pattern = pattern;
    this.#start = parser.parse()(this.#end);
    this.#stateCount = parser.stateCount;
  }

  get sizeBytes(): number {
    return ENTRY_BYTES * (this.#stateCount + this.#results.size);
  }

  /** Returns whether the pattern matches a whole topic name. */
  matches(topic: string, budget: WorkBudget): boolean {
    const result = this.#results.get(topic) ??
      findFinalStates(this.#start, topic, budget).has(this.#end);
    this.#results.set(topic, result);
    return result;
  }
}

/** Returns the states in which the automaton can be after it has consumed `text`. */
function findFinalStates(start: State, text: string, budget: WorkBudget): Set<State> {
  let states = new Set([start]);
  for (let i = 0;; i++) {
    const following = new Set<State>();
    // The loop also visits the states that it adds.
    for (const { condition, next } of states) {
      const isConsumed = condition instanceof RegExp && condition.test(text.charAt(i));
      const isSkipped = !condition || condition === "^" && i === 0 ||
        condition === "$" && i === text.length;
      if (!isConsumed && !isSkipped) continue;
      for (const state of next) (isConsumed ? following : states).add(state);
    }
    budget.spend(3 * states.size);
    if (i === text.length || states.size === 0) return states;
    states = following;
  }
}

class RegexParser {
  /** The remaining tokens, last first. */
  readonly #tokens: string[];
  readonly #flags: string;
  stateCount = 0;

  constructor(pattern: string) {
    this.#flags = pattern.startsWith("(?i)") ? "i" : "";
    this.#tokens = [...pattern.replace(/^\(\?i\)/, "").match(TOKEN) ?? []].reverse();
  }

  parse(): Fragment {
    const fragment = this.#parseAlternatives();
    if (this.#tokens.length > 0) throw new SyntaxError("unexpected )");
    return fragment;
  }

  #parseAlternatives(): Fragment {
    const branches: Fragment[][] = [[]];
    while (this.#tokens.length > 0 && this.#tokens.at(-1) !== ")") {
      const token = this.#tokens.pop()!;
      if (token === "|") branches.push([]);
      else branches.at(-1)!.push(this.#parseQuantifier(this.#parseAtom(token)));
    }
    return (next) =>
      this.#createState(branches.map((parts) => parts.reduceRight((to, part) => part(to), next)));
  }

  #parseAtom(token: string): Fragment {
    if (token.startsWith("(")) {
      const fragment = this.#parseAlternatives();
      if (!this.#tokens.pop()) throw new SyntaxError("missing closing )");
      return fragment;
    }
    if (QUANTIFIER.test(token)) throw new SyntaxError("missing argument to repetition operator");
    if (token === "[") throw new SyntaxError("missing closing ]");
    if (UNSUPPORTED.test(token)) throw new SyntaxError("invalid escape sequence");
    const condition = token === "^" || token === "$" ? token : new RegExp(token, this.#flags);
    return (next) => this.#createState([next], condition);
  }

  #parseQuantifier(atom: Fragment): Fragment {
    const match = QUANTIFIER.exec(this.#tokens.at(-1) ?? "");
    if (!match) return atom;
    this.#tokens.pop();
    const [operator, from, comma, to] = match;
    const min = Number(from ?? (operator === "+" ? 1 : 0));
    const max = operator === "?" ? 1 : from && !comma ? min : Number(to || Infinity);
    if (min > max || Math.max(min, Number(to ?? 0)) > MAX_REPEAT_COUNT) {
      throw new SyntaxError("invalid repeat count");
    }
    return (next) => {
      let first = this.#createState([next]);
      if (max === Infinity) first.next.push(atom(first));
      else for (let i = min; i < max; i++) first = this.#createState([atom(first), next]);
      for (let i = 0; i < min; i++) first = atom(first);
      return first;
    };
  }

  #createState(next: State[], condition?: State["condition"]): State {
    if (++this.stateCount > MAX_STATES) throw new SyntaxError("expression too large");
    return condition ? { condition, next } : { next };
  }
}
