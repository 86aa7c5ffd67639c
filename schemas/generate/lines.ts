import { wrap } from "./wrap.ts";

/** Builds indented source code line by line. */
export class Lines {
  readonly #lines: string[] = [];
  #depth = 0;

  /** Adds lines at the current indentation, wrapping those that are too long. */
  add(...lines: readonly string[]): this {
    const indent = "  ".repeat(this.#depth);
    for (const line of lines.flatMap((line) => wrap(line, indent.length))) {
      this.#lines.push(line === "" ? "" : indent + line);
    }
    return this;
  }

  /** Adds the lines of another builder, which may be too many to pass as arguments. */
  append(other: Lines): this {
    for (const line of `${other}`.trimEnd().split("\n")) this.add(line);
    return this;
  }

  /** Adds `open`, the indented output of `body`, and `close`. */
  block(open: string, close: string, body: () => void): this {
    return this.add(open).indented(body).add(close);
  }

  /** Runs `body` with one more level of indentation. */
  indented(body: () => void): this {
    this.#depth++;
    body();
    this.#depth--;
    return this;
  }

  /** Adds a documentation comment. Text from a schema cannot end it. */
  doc(...text: readonly string[]): this {
    const lines = text.map((line) => line.replaceAll("*/", "*\\/"));
    if (lines.length === 1 && lines[0]!.length < 88) return this.add(`/** ${lines[0]} */`);
    return this.add("/**", ...lines.map((line) => line === "" ? " *" : ` * ${line}`), " */");
  }

  /** Returns the source code, with a final newline. */
  toString(): string {
    return this.#lines.join("\n") + "\n";
  }
}
