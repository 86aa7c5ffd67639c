/** The name of a field of a struct, or the index of an element of the list in the current field. */
export type Key = string | number;

/**
 * What a reader and a writer have in common: they can say where in the message they are.
 *
 * Only a named cursor remembers it. The first pass over a message has no name, so that a good message pays
 * next to nothing; after a failure a second, named one says where it was. The methods are that short because
 * V8 then inlines them into every read.
 */
export class Cursor {
  /** What is read or written: the name of a message, or undefined if nobody wants to know the path. */
  declare readonly what: string | undefined;
  /** The fields and elements that lead to the current place. It changes as the cursor moves: copy it to keep it. */
  readonly path: Key[] = [];
  readonly #levels = [0]; // how much of the path leads to each struct that is open, the innermost first

  /** A cursor at the top of the message called `what`. */
  constructor(what?: string) {
    this.what = what;
  }

  /**
   * Comes to this field of the struct, or to this element of the list in the current field.
   *
   * @param _kind What a length or count comes first of: "string", "bytes", "records", "array" or "struct". Only who
   *   watches a reader needs it: where it is null or empty, nothing else says what it is of.
   */
  at(key: Key, _kind?: string): void {
    if (this.what !== undefined) this.#come(key);
  }

  /** Comes to this field or element and enters the struct in it. */
  down(key: Key): void {
    if (this.what !== undefined) this.#levels.unshift(this.#come(key));
  }

  /** Leaves the struct. */
  up(): void {
    if (this.what !== undefined) this.path.length = this.#levels.shift()!;
  }

  /** Gives the new length of the path. An index stands behind the field of its list. */
  #come(key: Key): number {
    this.path.length = this.#levels[0]! + (typeof key === "number" ? 1 : 0);
    return this.path.push(key);
  }
}
