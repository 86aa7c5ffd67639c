// Growable arrays for the event index. A 200 MB capture has up to 800,000 events, which
// take about 90 MB in typed arrays and several times as much as objects.
//
// A column is a list of fixed-size chunks, so growing never copies. A chunk is allocated only when
// one of its rows gets a value other than the default.
//
// The two numeric classes are identical on purpose. With a single class, V8 sees several array
// types at each access, which is much slower.

const CHUNK_BITS = 15;
const CHUNK_SIZE = 1 << CHUNK_BITS;
const CHUNK_MASK = CHUNK_SIZE - 1;

/** The default of columns in which zero is a valid value. */
export const ABSENT = -1;

/** A column of 32-bit integers. */
export class Int32Column {
  readonly #chunks: Int32Array[] = [];
  readonly #default: number;

  constructor(defaultValue = 0) {
    this.#default = defaultValue;
  }

  get(row: number): number {
    return this.#chunks[row >>> CHUNK_BITS]?.[row & CHUNK_MASK] ?? this.#default;
  }

  set(row: number, value = this.#default): void {
    const i = row >>> CHUNK_BITS;
    if (value === this.#default && !this.#chunks[i]) return;
    (this.#chunks[i] ??= new Int32Array(CHUNK_SIZE).fill(this.#default))[row & CHUNK_MASK] = value;
  }
}

/** A column of 64-bit floating-point numbers. */
export class Float64Column {
  readonly #chunks: Float64Array[] = [];
  readonly #default: number;

  constructor(defaultValue = 0) {
    this.#default = defaultValue;
  }

  get(row: number): number {
    return this.#chunks[row >>> CHUNK_BITS]?.[row & CHUNK_MASK] ?? this.#default;
  }

  set(row: number, value = this.#default): void {
    const i = row >>> CHUNK_BITS;
    if (value === this.#default && !this.#chunks[i]) return;
    (this.#chunks[i] ??= new Float64Array(CHUNK_SIZE).fill(this.#default))[row & CHUNK_MASK] =
      value;
  }
}

/** A column with few distinct values, or lists of them. Each is stored once, and rows refer to it. */
export class DictionaryColumn<Value> {
  readonly #codes = new Int32Column();
  /** By code. The first is the default. */
  readonly #values: Value[] = [];
  readonly #codesByKey = new Map<unknown, number>();
  #freeCharacters: number;

  /** @param maxCharacters Bounds the memory. After that, rows with new values have the default. */
  constructor(defaultValue: Value, maxCharacters = Infinity) {
    this.#freeCharacters = maxCharacters;
    this.set(0, defaultValue);
  }

  get(row: number): Value {
    return this.#values[this.#codes.get(row)]!;
  }

  set(row: number, value: Value): void {
    const key = Array.isArray(value) ? JSON.stringify(value) : value;
    let code = this.#codesByKey.get(key);
    if (code === undefined && this.#freeCharacters > 0) {
      this.#freeCharacters -= `${key}`.length;
      code = this.#values.push(value) - 1;
      this.#codesByKey.set(key, code);
    }
    this.#codes.set(row, code);
  }
}
