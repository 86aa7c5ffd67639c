// A slow, independent validator of the wire format, used as an oracle by the fuzz and trace tests.
// It reports why and where input is invalid, and which non-canonical encodings valid input uses.

import { fixedSize, type Plan, type PlannedField } from "./plan.ts";

/** An encoding that decoders accept but encoders never produce. */
export type Form =
  | "over-long varint"
  | "bool byte"
  | "presence byte"
  | "tagged marker"
  | "explicit default"
  | "tags descending"
  | "unknown tag twice"
  | "unknown tag 2147483647"
  | "NaN payload";

/** The kinds of number that determine what follows them on the wire. */
export type SiteKind = "array" | "string" | "bytes" | "tag count" | "tag" | "size";

/** The position of a length, count, tag or size. */
export interface Site {
  readonly kind: SiteKind;
  /** Whether it is a varint. Otherwise it is an int16 for strings and an int32 for the rest. */
  readonly compact: boolean;
  readonly offset: number;
  /** The encoded size of the number itself. */
  readonly length: number;
  /** The minimum encoded size of an array element. */
  readonly min: number;
  /** The field names that lead here, without array indexes. */
  readonly path: string;
}

/** The result of scanning a valid body. */
export interface Scan {
  readonly forms: ReadonlySet<Form>;
  readonly sites: readonly Site[];
}

/** Thrown for an invalid body, with the reason and offset that the decoder should report. */
export class ScanError extends Error {
  readonly reason: string;
  readonly offset: number;

  constructor(reason: string, offset: number) {
    super(`${reason} at byte ${offset}`);
    this.reason = reason;
    this.offset = offset;
  }
}

/** Scans a body, or throws a {@linkcode ScanError} if it is invalid. */
export function scan(plan: Plan, bytes: Uint8Array, withSites = false): Scan {
  const scanner = new Scanner(bytes, withSites);
  scanner.struct(plan, "");
  if (scanner.position < bytes.length) throw new ScanError("trailing-bytes", scanner.position);
  return scanner;
}

const MAX_INT32 = 2_147_483_647;

export class Scanner implements Scan {
  readonly forms = new Set<Form>();
  readonly sites: Site[] = [];
  position = 0;
  readonly #bytes: Uint8Array;
  readonly #view: DataView;
  readonly #withSites: boolean;
  #end: number;
  #sizeAt = -1; // The offset of the enclosing tagged field's size.

  constructor(bytes: Uint8Array, withSites: boolean) {
    this.#bytes = bytes;
    this.#view = new DataView(bytes.buffer, bytes.byteOffset, bytes.byteLength);
    this.#end = bytes.length;
    this.#withSites = withSites;
  }

  /**
   * Scans a struct. Returns whether all its fields have their defaults and it has no unknown tags.
   */
  struct(plan: Plan, path: string): boolean {
    let isDefault = true;
    for (const f of plan.body) {
      if (!this.#field(f, this.#withSites ? `${path}.${f.name}` : path)) isDefault = false;
    }
    return plan.flexible ? this.#section(plan, path) && isDefault : isDefault;
  }

  #field(f: PlannedField, path: string): boolean {
    if (f.list) return this.#list(f, path);
    if (f.type === "struct") return this.#oneStruct(f, path);
    return this.#value(f, f.nullable, path);
  }

  #oneStruct(f: PlannedField, path: string): boolean {
    if (f.nullable && !this.#readPresence(f.tag >= 0)) return f.default === null;
    return this.struct(f.struct!, path) && f.default !== null;
  }

  #readPresence(tagged: boolean): boolean {
    const start = this.position;
    if (tagged) {
      const marker = this.#uvarint();
      if (marker > MAX_INT32) throw new ScanError("varint-range", start);
      if (marker > 1) this.forms.add("tagged marker");
      return marker > 0;
    }
    const byte = this.#bytes[this.#take(1)]!;
    if (byte !== 1 && byte !== 255) this.forms.add("presence byte");
    return byte < 128;
  }

  #list(f: PlannedField, path: string): boolean {
    const start = this.position;
    const count = f.compact ? this.#uvarint() - 1 : this.#view.getInt32(this.#take(4));
    this.#site("array", f.compact, start, f.min, path);
    if (count === -1) {
      if (f.nullable) return f.default === null;
      throw new ScanError("null-not-allowed", start);
    }
    if (count < 0 || count * f.min > this.#end - this.position) throw this.#badLength(start);
    for (let i = 0; i < count; i++) {
      if (f.type === "struct") this.struct(f.struct!, path);
      else this.#value(f, false, path);
    }
    return count === 0 && f.default !== null;
  }

  #value(f: PlannedField, nullable: boolean, path: string): boolean {
    switch (f.type) {
      case "string":
        return this.#string(f, nullable, path);
      case "bytes":
      case "records":
        return this.#blob(f, nullable, path);
      case "bool": {
        const byte = this.#bytes[this.#take(1)]!;
        if (byte > 1) this.forms.add("bool byte");
        return byte > 0 === f.default;
      }
      case "float64": {
        const bits = this.#view.getBigUint64(this.#take(8));
        const exponent = bits >> 52n & 0x7ffn;
        const isNaN = exponent === 0x7ffn && (bits & 0xfffffffffffffn) !== 0n;
        if (isNaN && bits !== 0x7ff8000000000000n) this.forms.add("NaN payload");
        return f.default === 0 && (bits & 0x7fffffffffffffffn) === 0n;
      }
      case "uuid": {
        const p = this.#take(16);
        return this.#bytes.subarray(p, p + 16).every((byte) => byte === 0);
      }
      default:
        return this.#integer(f) === f.default;
    }
  }

  #integer({ type }: PlannedField): number | bigint {
    const p = this.#take(fixedSize(type));
    const v = this.#view;
    switch (type) {
      case "int8":
        return v.getInt8(p);
      case "int16":
        return v.getInt16(p);
      case "uint16":
        return v.getUint16(p);
      case "int32":
        return v.getInt32(p);
      case "uint32":
        return v.getUint32(p);
      default:
        return v.getBigInt64(p);
    }
  }

  #string(f: PlannedField, nullable: boolean, path: string): boolean {
    const start = this.position;
    const length = f.compact ? this.#uvarint() - 1 : this.#view.getInt16(this.#take(2));
    this.#site("string", f.compact, start, 1, path);
    if (this.#isNull(length, nullable, start)) return f.default === null;
    if (length > 32_767) throw this.#badLength(start);
    const p = this.#span(length, start);
    if (!isUtf8(this.#bytes, p, p + length)) throw new ScanError("invalid-utf8", p);
    return length === 0 && f.default === "";
  }

  #blob(f: PlannedField, nullable: boolean, path: string): boolean {
    const start = this.position;
    const length = f.compact ? this.#uvarint() - 1 : this.#view.getInt32(this.#take(4));
    this.#site("bytes", f.compact, start, 1, path);
    if (this.#isNull(length, nullable, start)) return f.default === null;
    this.#span(length, start);
    return length === 0 && f.default !== null;
  }

  #isNull(length: number, nullable: boolean, start: number): boolean {
    if (length !== -1) return false;
    if (nullable) return true;
    throw new ScanError("null-not-allowed", start);
  }

  /** Scans a tagged section. Returns whether it has only known fields at their defaults. */
  #section(plan: Plan, path: string): boolean {
    const start = this.position;
    const count = this.#uvarint();
    this.#site("tag count", true, start, 2, path);
    if (count > MAX_INT32) throw new ScanError("varint-range", start);
    if (count * 2 > this.#end - this.position) throw this.#badLength(start);
    const seen: number[] = [];
    const taken: number[] = [];
    let isDefault = true;
    for (let i = 0; i < count; i++) if (!this.#tag(plan, seen, taken, path)) isDefault = false;
    for (let i = 1; i < count; i++) if (seen[i]! < seen[i - 1]!) this.forms.add("tags descending");
    return isDefault;
  }

  /** @param taken The tags among `seen` that were read as known fields. */
  #tag(plan: Plan, seen: number[], taken: number[], path: string): boolean {
    const start = this.position;
    const tag = this.#uvarint();
    this.#site("tag", true, start, 1, path);
    if (tag > MAX_INT32) throw new ScanError("varint-range", start);
    const sizeAt = this.position;
    const size = this.#uvarint();
    this.#site("size", true, sizeAt, 1, path);
    if (size > this.#end - this.position) throw this.#badLength(sizeAt);
    if (taken.includes(tag)) throw new ScanError("tag-duplicate", start);
    if (seen.includes(tag)) this.forms.add("unknown tag twice");
    seen.push(tag);
    const known = plan.tagged.find((f) => f.tag === tag);
    if (known && (!known.proposed || this.#isCanonicalString(known, size))) {
      taken.push(tag);
      return this.#known(known, size, sizeAt, path);
    }
    if (tag === MAX_INT32) this.forms.add("unknown tag 2147483647");
    this.position += size;
    return false;
  }

  /** Returns whether the next `size` bytes are what an encoder writes for some non-null string. */
  #isCanonicalString(f: PlannedField, size: number): boolean {
    const trial = new Scanner(this.#bytes.subarray(this.position, this.position + size), false);
    try {
      trial.#string(f, false, "");
    } catch (error) {
      if (error instanceof ScanError) return false;
      throw error;
    }
    return trial.position === size && trial.forms.size === 0;
  }

  #known(f: PlannedField, size: number, sizeAt: number, path: string): boolean {
    const [end, outer] = [this.#end, this.#sizeAt];
    this.#end = this.position + size;
    this.#sizeAt = sizeAt;
    const isDefault = this.#field(f, this.#withSites ? `${path}.${f.name}` : path);
    if (this.position !== this.#end) throw new ScanError("tag-size", sizeAt);
    if (isDefault) this.forms.add("explicit default");
    this.#end = end;
    this.#sizeAt = outer;
    return isDefault;
  }

  #uvarint(): number {
    const start = this.position;
    let value = 0;
    for (let i = 0; i < 5; i++) {
      if (this.position >= this.#end) throw this.#short(start);
      const byte = this.#bytes[this.position++]!;
      if (i === 4 && byte > 15) break;
      value += (byte & 127) * 2 ** (7 * i);
      if (byte < 128) {
        if (byte === 0 && i > 0) this.forms.add("over-long varint");
        return value;
      }
    }
    throw new ScanError("varint-range", start);
  }

  #take(n: number): number {
    const start = this.position;
    if (n > this.#end - start) throw this.#short(start);
    this.position += n;
    return start;
  }

  #span(length: number, start: number): number {
    if (length < 0 || length > this.#end - this.position) throw this.#badLength(start);
    const p = this.position;
    this.position += length;
    return p;
  }

  #short(offset: number): ScanError {
    return this.#sizeAt < 0
      ? new ScanError("truncated", offset)
      : new ScanError("tag-size", this.#sizeAt);
  }

  #badLength(offset: number): ScanError {
    return this.#sizeAt < 0
      ? new ScanError("length-out-of-range", offset)
      : new ScanError("tag-size", this.#sizeAt);
  }

  #site(kind: SiteKind, compact: boolean, offset: number, min: number, path: string): void {
    if (!this.#withSites) return;
    this.sites.push({ kind, compact, offset, length: this.position - offset, min, path });
  }
}

/** Returns whether bytes are valid UTF-8 (Unicode Standard, section 3.9, definition D92). */
export function isUtf8(bytes: Uint8Array, start: number, end: number): boolean {
  for (let i = start; i < end;) {
    const lead = bytes[i]!;
    const more = countContinuationBytes(lead);
    if (more < 0 || more >= end - i) return false;
    for (let k = 1; k <= more; k++) {
      const [min, max] = k > 1 ? [0x80, 0xbf] : getSecondByteRange(lead);
      const byte = bytes[i + k]!;
      if (byte < min || byte > max) return false;
    }
    i += more + 1;
  }
  return true;
}

/** Returns the number of bytes that follow a lead byte, or -1 if it is not a valid lead byte. */
function countContinuationBytes(lead: number): number {
  if (lead < 0x80) return 0;
  if (lead < 0xc2 || lead > 0xf4) return -1;
  return lead < 0xe0 ? 1 : lead < 0xf0 ? 2 : 3;
}

/** The second byte's range excludes overlong forms, surrogates and code points above U+10FFFF. */
function getSecondByteRange(lead: number): readonly [min: number, max: number] {
  if (lead === 0xe0) return [0xa0, 0xbf];
  if (lead === 0xed) return [0x80, 0x9f];
  if (lead === 0xf0) return [0x90, 0xbf];
  return [0x80, lead === 0xf4 ? 0x8f : 0xbf];
}
