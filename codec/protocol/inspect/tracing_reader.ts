import {
  DecodeError,
  type DecodeOptions,
  type DecodeReason,
  defaultBudget,
  formatByteCount,
  formatUuid,
  type Key,
  type Path,
  Reader,
} from "../wire/mod.ts";
import { createUtf8Decoder, decodeText } from "../wire/text.ts";
import type { Span } from "./span.ts";
import type { SpanEntry, SpanList } from "./span_list.ts";

/** A field whose span is still open. */
interface OpenField extends SpanEntry {
  readonly contents: "fields" | "elements" | "tags" | "data";
  /** Set for a nullable struct whose presence marker has been read, until `down` enters it. */
  awaitsEntry: boolean;
  /** The number of unknown tagged fields in this section so far. */
  unknownCount: number;
}

/** A length, count or presence marker that `at` has announced. The next call records its span. */
interface PendingLength {
  readonly kind: string;
  readonly start: number;
  readonly path: Path;
  /** The integer type, unless it is a varint. */
  fixed?: "int8" | "int16" | "int32";
}

/** A decoded number and the offset after it. */
interface DecodedNumber {
  readonly n: number;
  readonly end: number;
}

/** The tag and size of a tagged field, which are read before the field is announced. */
interface PendingTag {
  readonly start: number;
  readonly tag: DecodedNumber;
  readonly size: DecodedNumber | undefined;
}

const TAGGED_FIELDS = "taggedFields";

/**
 * A reader that records spans by observing the calls that a generated decoder makes.
 *
 * Decoders read one-byte varints without calling the reader. So each overridden method first checks
 * how far the position has moved, and records the length or tag that was read since the last call.
 */
export class TracingReader extends Reader {
  /** The spans recorded so far. */
  readonly list: SpanList;
  /** The error of this reader. The decoder throws that of its second pass instead. */
  failure: DecodeError | undefined;
  declare end: number;
  readonly #base: number;
  readonly #available: number;
  /** Present if invalid UTF-8 is replaced. */
  readonly #lenientUtf8: TextDecoder | undefined;
  readonly #openFields: OpenField[] = [];
  #tracedEnd = 0; // Every byte before this offset belongs to a leaf span.
  #pendingLength: PendingLength | undefined;
  #pendingTag: PendingTag | undefined;

  /**
   * Creates a reader for the message named `what`.
   *
   * @param base The offset of `bytes` in the traced input.
   * @param missing The number of bytes missing from the end. Counts may include them, but reading
   *   them fails.
   */
  constructor(
    bytes: Uint8Array,
    options: DecodeOptions,
    what: string,
    list: SpanList,
    base: number,
    missing: number,
  ) {
    super(bytes, options, what); // A reader calls `take` for numbers only if it has a name.
    this.list = list;
    this.#base = base;
    this.#available = this.end;
    this.end += missing;
    if (this.limits.budget === undefined) this.budget = defaultBudget(this.end);
    if (options.replaceInvalidUtf8 === true) this.#lenientUtf8 = createUtf8Decoder(false);
    this.#openField([], "struct", 0, "fields");
  }

  override at(key: Key, kind?: string): void {
    this.#beforeKey(key);
    super.at(key);
    if (kind !== undefined) {
      this.#pendingLength = { kind, start: this.position, path: this.#copyPath() };
    } else if (key === TAGGED_FIELDS && this.#current.contents !== "tags") {
      this.#pendingLength = { kind: "tagged fields", start: this.position, path: this.#copyPath() };
    }
  }

  override down(key: Key): void {
    this.#beforeKey(key);
    super.down(key);
    if (this.#current.awaitsEntry) this.#current.awaitsEntry = false;
    else this.#openField(this.#copyPath(), "struct", this.position, "fields");
  }

  override up(): void {
    this.#flushPending(false);
    while (this.#current.contents !== "fields") this.#closeField(); // Closes an array, a tagged section or both.
    if (this.position > this.#tracedEnd) this.#recordEmptyTags();
    this.#closeField();
    super.up();
  }

  override next(key: Key, n: number, kind: string): number {
    const pending = this.#pendingLength;
    if (pending?.start === this.position) { // This number is the announced length.
      pending.fixed = kind as NonNullable<PendingLength["fixed"]>;
      return this.#takeAvailable(n, kind);
    }
    this.#beforeKey(key);
    super.at(key);
    const p = this.#takeAvailable(n, kind);
    this.#recordFixedValue(p, n, kind as Span["type"]);
    return p;
  }

  override take(n: number, kind: string): number {
    if (kind === "uvarint") return this.#takeAvailable(n, kind);
    this.#flushPending(false);
    const p = this.#takeAvailable(n, kind);
    switch (kind) {
      case "string":
        this.#recordData(p, n, this.#decodeText(p, n));
        break;
      case "bytes":
      case "records":
        this.#recordData(p, n);
        break;
      case "unknown":
        this.#recordUnknownTag(p, n);
        break;
      case "[]int32":
        this.#recordInt32s(p, n);
        break;
      default:
        this.#recordFixedValue(p, n, kind as Span["type"]);
    }
    return p;
  }

  override error(
    reason: DecodeReason,
    offset: number,
    expected: string,
    found: string,
    problem?: string,
  ): DecodeError {
    const error = super.error(reason, offset, expected, found, problem);
    this.failure = new DecodeError({ ...error, subject: this.what!, offset: this.#base + offset });
    return error;
  }

  override charge(cost: number, n: number): void {
    this.#flushPending(false); // If a limit is exceeded here, the pending length was still valid.
    super.charge(cost, n);
  }

  /** Closes all open spans after a failure. */
  closeOpenSpans(): void {
    if (this.#openFields.length === 0) return; // Already closed, or the error is trailing bytes.
    this.#flushPending(true);
    if (this.#pendingTag) this.#recordTag(this.#pendingTag);
    while (this.#openFields.length > 0) this.#closeField();
  }

  get #current(): OpenField {
    return this.#openFields[this.#openFields.length - 1]!;
  }

  #takeAvailable(n: number, kind: string): number {
    const { position } = this;
    const available = this.#available - position;
    if (n <= available) return super.take(n, kind);
    if (kind === "[]int32") this.#recordInt32s(position, available - available % 4);
    throw this.error(
      "truncated",
      position,
      `${kind} (${formatByteCount(n)})`,
      formatByteCount(available),
    );
  }

  #copyPath(): Path {
    return this.list.isFull ? [] : this.path.slice();
  }

  /** Prepares for the next field or element. A field name ends the array before it. */
  #beforeKey(key: Key): void {
    this.#flushPending(false);
    if (typeof key === "string" && this.#current.contents === "elements") this.#closeField();
  }

  /** Records the length and tag that were read since the last call. */
  #flushPending(failed: boolean): void {
    const pending = this.#pendingLength;
    if (pending) this.#recordLength(pending, failed);
    this.#pendingLength = undefined;
    const hasUntracedBytes = this.#pendingTag === undefined && this.position > this.#tracedEnd;
    if (hasUntracedBytes && this.#current.contents === "tags") {
      this.#pendingTag = this.#peekTag(this.#tracedEnd);
    }
  }

  #recordLength(pending: PendingLength, failed: boolean): void {
    const length = this.#peekLength(pending);
    if (!length) return;
    const { contents, role } = PREFIXED_KINDS[pending.kind]!;
    const field = this.#openField(pending.path, getSpanType(pending), pending.start, contents);
    const value = interpretLength(pending, length);
    this.#addLeaf(pending.start, length.end, pending.fixed ?? "uvarint", role, value);
    field.awaitsEntry = pending.kind === "struct";
    if (failed) return;
    if (value === null || value === false) field.span.value = null;
    else if (value !== 0 || field.contents !== "elements") return;
    this.#closeField();
  }

  #peekLength({ start, fixed }: PendingLength): DecodedNumber | undefined {
    if (fixed === undefined) return this.#peekUvarint(start);
    const end = start + WIDTHS[fixed];
    return end <= this.position
      ? { n: Number(FIXED_READERS[fixed]!(this, start)), end }
      : undefined;
  }

  /** Returns the varint at `start`, if the reader has moved past it. */
  #peekUvarint(start: number): DecodedNumber | undefined {
    let n = 0;
    for (let i = 0; i < 5 && start + i < this.position; i++) {
      const byte = this.bytes[start + i]!;
      n += (byte & 127) * 2 ** (7 * i);
      if (byte < 128) return { n, end: start + i + 1 };
    }
    return undefined;
  }

  #peekTag(start: number): PendingTag | undefined {
    const tag = this.#peekUvarint(start);
    return tag && { start, tag, size: this.#peekUvarint(tag.end) };
  }

  #recordTag({ start, tag, size }: PendingTag): void {
    this.#pendingTag = undefined;
    this.#addLeaf(start, tag.end, "uvarint", "tag", tag.n);
    if (size) this.#addLeaf(tag.end, size.end, "uvarint", "size", size.n);
  }

  /** Opens a field's span, which includes a preceding tag and size. */
  #openField(
    path: Path,
    type: Span["type"],
    start: number,
    contents: OpenField["contents"],
  ): OpenField {
    const tag = this.#pendingTag;
    const from = this.#base + (tag?.start ?? start);
    const { span, index } = this.list.add(from, from, path, type, "field", this.#current);
    const open = { span, index, contents, awaitsEntry: false, unknownCount: 0 };
    this.#openFields.push(open);
    if (tag) this.#recordTag(tag);
    return open;
  }

  #closeField(): void {
    this.#openFields.pop()!.span.end = this.#base + this.#tracedEnd;
  }

  /** Adds a span to the current field: a part such as its length or, with a `path`, a whole value. */
  #addLeaf(
    start: number,
    end: number,
    type: Span["type"],
    role: Span["role"],
    value?: Span["value"],
    path: Path = this.#current.span.path,
  ): void {
    this.list.add(this.#base + start, this.#base + end, path, type, role, this.#current, value);
    this.#tracedEnd = end;
  }

  /** Records a number, boolean or UUID. */
  #recordFixedValue(p: number, n: number, type: Span["type"]): void {
    const value = FIXED_READERS[type]!(this, p);
    if (!this.#pendingTag) return this.#addLeaf(p, p + n, type, "field", value, this.#copyPath());
    this.#openField(this.#copyPath(), type, p, "data");
    this.#recordData(p, n, value);
  }

  /** Records the data of the current field and closes it. */
  #recordData(p: number, n: number, value?: Span["value"]): void {
    const { span } = this.#current;
    this.#addLeaf(p, p + n, span.type, "data");
    if (value !== undefined) span.value = value;
    this.#closeField();
  }

  /** Returns `undefined` for invalid UTF-8, which the decoder is about to reject. */
  #decodeText(p: number, n: number): string | undefined {
    // The bytes are copied in case of shared memory.
    return this.#lenientUtf8?.decode(this.bytes.slice(p, p + n)) ?? decodeText(this, p, n);
  }

  #recordInt32s(p: number, n: number): void {
    const { path } = this.#current.span;
    for (let i = 0; i * 4 < n; i++) {
      const start = p + i * 4;
      const value = this.view.getInt32(start);
      const elementPath = this.list.isFull ? [] : extendPath(path, i);
      this.#addLeaf(start, start + 4, "int32", "field", value, elementPath);
    }
  }

  #recordUnknownTag(p: number, n: number): void {
    const section = this.#current;
    const path = [...section.span.path.slice(0, -1), "unknownTaggedFields", section.unknownCount++];
    this.#openField(path, "unknown tagged field", p, "data");
    this.#recordData(p, n);
  }

  /** Records an empty tagged section, a single byte that the decoder skips without a call. */
  #recordEmptyTags(): void {
    const path = this.list.isFull ? [] : extendPath(this.#current.span.path, TAGGED_FIELDS);
    this.#openField(path, "tagged fields", this.#tracedEnd, "tags");
    this.#addLeaf(this.#tracedEnd, this.position, "uvarint", "count", 0);
    this.#closeField();
  }
}

/** For each kind of field that starts with a number, what follows the number and what it means. */
const PREFIXED_KINDS: Readonly<
  Record<string, { contents: OpenField["contents"]; role: Span["role"] }>
> = {
  string: { contents: "data", role: "length" },
  bytes: { contents: "data", role: "length" },
  records: { contents: "data", role: "length" },
  array: { contents: "elements", role: "count" },
  struct: { contents: "fields", role: "presence" },
  "tagged fields": { contents: "tags", role: "count" },
};

const WIDTHS = { int8: 1, int16: 2, int32: 4 };

const FIXED_READERS: Readonly<
  Partial<Record<Span["type"], (r: Reader, p: number) => Span["value"]>>
> = {
  bool: ({ view }, p) => view.getUint8(p) !== 0,
  int8: ({ view }, p) => view.getInt8(p),
  int16: ({ view }, p) => view.getInt16(p),
  uint16: ({ view }, p) => view.getUint16(p),
  int32: ({ view }, p) => view.getInt32(p),
  uint32: ({ view }, p) => view.getUint32(p),
  int64: ({ view }, p) => view.getBigInt64(p),
  float64: ({ view }, p) => view.getFloat64(p),
  uuid: ({ bytes }, p) => formatUuid(bytes, p),
};

/** Returns `[...path, key]`, for which V8 would reserve room for 16 more keys in each span. */
function extendPath(path: Path, key: Key): Path {
  const extended = new Array<Key>(path.length + 1);
  for (let i = 0; i < path.length; i++) extended[i] = path[i]!;
  extended[path.length] = key;
  return extended;
}

function getSpanType({ kind, fixed }: PendingLength): Span["type"] {
  const compact = fixed === undefined && kind !== "struct" && kind !== "tagged fields";
  return (compact ? `compact ${kind}` : kind) as Span["type"];
}

/** Interprets the number as a length or count (`null` for a null field), or as a presence flag. */
function interpretLength({ kind, fixed }: PendingLength, { n }: DecodedNumber): Span["value"] {
  if (kind === "tagged fields") return n;
  const length = fixed === undefined ? n - 1 : n;
  if (kind === "struct") return length >= 0;
  return length === -1 ? null : length;
}
