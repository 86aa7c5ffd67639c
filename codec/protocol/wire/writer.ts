import { Cursor, type Key } from "./cursor.ts";
import { EncodeError } from "./errors.ts";

// Scratch space in front of the message for one string of any legal length: 3 bytes a UTF-16 unit.
const HEAD = 98_304;
// V8 never specialises stores that end at the very end of a buffer; they cost seven times as much.
const MARGIN = 8;

/** Thrown where the buffer ends; the encode starts again in a larger one. */
export class Full {
  /** How many bytes were wanted at least. */
  readonly wanted: number;

  /** A request for a buffer that holds `wanted` bytes. */
  constructor(wanted: number) {
    this.wanted = wanted;
  }
}

/**
 * A private buffer that one message is written into in one pass, by the functions of `write.ts`. Nothing
 * reaches the caller's buffer before the whole message has been checked.
 *
 * `at`, `down` and `up` say where in the message the writer is.
 */
export class Writer extends Cursor {
  /** The whole buffer, scratch space first. */
  readonly bytes: Uint8Array;
  /** The buffer, for numbers. */
  readonly view: DataView;
  /** Where the next value goes. */
  position: number = HEAD;
  /** Scratch space for one string. */
  readonly head: Uint8Array;
  /** Where the buffer ends, margin aside. */
  readonly capacity: number;

  /**
   * A writer for messages of at most `space` bytes, or one that starts again in the buffer of another writer. With a
   * name its errors know where they are.
   */
  constructor(space: number | Writer, what?: string) {
    super(what);
    this.bytes = typeof space === "number" ? new Uint8Array(HEAD + space + MARGIN) : space.bytes;
    this.view = new DataView(this.bytes.buffer);
    this.capacity = this.bytes.length - MARGIN;
    this.head = this.bytes.subarray(0, HEAD);
  }

  /** How long a message may be. */
  get size(): number {
    return this.capacity - HEAD;
  }

  /** What has been written: a view that the next message overwrites. */
  written(): Uint8Array {
    return this.bytes.subarray(HEAD, this.position);
  }

  /** Forgets what has been written. */
  reset(): void {
    this.position = HEAD;
  }

  /** Comes to this field or element and enters `owner`, the struct that should be in it. */
  into(key: Key, owner: unknown): void {
    if (!isStruct(owner)) throw this.badAt(key, "struct", owner);
    this.down(key);
  }

  /**
   * The same for the element of a list whose struct has a field that must be given. An array or a promise fails at that
   * field, so only the second pass spends time on asking what kind of object it is.
   */
  intoElement(i: number, owner: unknown): void {
    if (typeof owner !== "object" || owner === null || this.what !== undefined) this.into(i, owner);
  }

  /** Moves past `n` bytes and gives the offset of the first. */
  reserve(n: number): number {
    const p = this.position;
    if (p + n > this.capacity) throw full(this, n);
    this.position = p + n;
    return p;
  }

  /** The error for a value of the field or element `key` that is not of the type `expected`. */
  badAt(key: Key, expected: string, x: unknown): EncodeError {
    this.at(key);
    return this.bad(expected, x);
  }

  /** The error for a value that is not of the type `expected`. */
  bad(expected: string, x: unknown): EncodeError {
    return this.error(expected, describeKind(x, expected));
  }

  /** An error at this place. */
  error(expected: string, found: string): EncodeError {
    return new EncodeError(this.what ?? "message", [...this.path], expected, found);
  }
}

/** Whether `x` may be a struct. Collections and promises would pass for one with nothing but defaults. */
export function isStruct(x: unknown): x is object {
  return typeof x === "object" && x !== null && !(Symbol.iterator in x) && !("then" in x);
}

/** Puts bytes at the end. */
export function append(w: Writer, x: Uint8Array): void {
  const n = byteCount(x);
  if (n > 0) w.bytes.set(x, w.reserve(n));
}

function full(w: Writer, n: number): Full {
  return new Full(w.position + n - HEAD);
}

/** Whether `x` is a `Uint8Array`, of this realm or another, that still has its memory. */
export function isBytes(x: unknown): x is Uint8Array {
  // Not by its length: once it has seen resizable memory, optimised code of Node 20 gives the one before the transfer.
  return isUint8Array(x) && (x[0] !== undefined || !isDetached(x));
}

function isUint8Array(x: unknown): x is Uint8Array {
  return ArrayBuffer.isView(x) && (x as Uint8Array)[Symbol.toStringTag] === "Uint8Array";
}

/** Bytes whose memory has been transferred, or has shrunk away, look like none; only their methods tell. */
function isDetached(x: Uint8Array): boolean {
  try {
    x.at(0);
    return false;
  } catch {
    return true;
  }
}

let lengthOf: ((this: Uint8Array) => number) | undefined;

/** How many bytes there are, whatever a property of the array says. */
export function byteCount(x: Uint8Array): number {
  const typedArray = Object.getPrototypeOf(Uint8Array.prototype);
  lengthOf ??= Object.getOwnPropertyDescriptor(typedArray, "length")!.get!;
  return lengthOf.call(x);
}

/** What a value is that is wrong where `expected` is wanted, without saying the value. */
export function describeKind(x: unknown, expected = ""): string {
  if (x === null) return "null";
  if (Array.isArray(x)) return "array";
  if (isUint8Array(x) && isDetached(x)) return "detached Uint8Array";
  if (typeof x === "object") return String(Reflect.get(x, Symbol.toStringTag) ?? "object"); // "Promise", "Map"
  if (typeof x === "string") return isWellFormed(x) ? "string" : "string with a lone surrogate";
  if (typeof x === "number" && /^(u?int(8|16|32)$|integer)/.test(expected)) return numberKind(x);
  return typeof x === "bigint" && /^int64/.test(expected) ? "bigint out of range" : typeof x;
}

/** What is wrong with a number where another one is expected. */
function numberKind(x: number): string {
  if (Number.isInteger(x)) return "integer out of range";
  return Number.isFinite(x) ? "fraction" : String(x);
}

/** No lone surrogate: engines of 2022 lack `String.prototype.isWellFormed`. */
export function isWellFormed(s: string): boolean {
  return !/\p{Surrogate}/u.test(s);
}
