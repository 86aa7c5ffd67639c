import { putVarint } from "./varint.ts";
import { getMaxHeaderSize, type Header, putHeader, tryPutAscii } from "./write_record.ts";

/** Below this length, creating a view takes longer than copying its bytes, so views are reused. */
const MAX_REUSED_VIEW = 1_024;
/** The most that the number of headers can take. */
const MAX_COUNT_SIZE = 5;

const utf8 = /* @__PURE__ */ new TextEncoder();

/**
 * Encodes a key, a value or the headers of one record at a time, without allocating. Each result
 * overwrites the previous one, and its `buffer` has the remains of earlier records. So a result must
 * be copied before the application can see it.
 */
export class FieldEncoder {
  readonly #bytes: Uint8Array;
  /** The views of the start of `#bytes`, by their length. */
  readonly #views = new Array<Uint8Array | undefined>(MAX_REUSED_VIEW);

  /** @param capacity The size of the buffer. A field that may not fit gets a buffer of its own. */
  constructor(capacity: number) {
    this.#bytes = new Uint8Array(capacity);
  }

  /** Encodes a string as UTF-8. */
  encodeText(text: string): Uint8Array {
    const bytes = this.#bytes;
    // A UTF-16 code unit takes at most three bytes.
    if (3 * text.length >= bytes.length) return utf8.encode(text);
    const isAscii = tryPutAscii(bytes, 0, text);
    return this.#getView(isAscii ? text.length : utf8.encodeInto(text, bytes).written);
  }

  /** Encodes the number of headers, and then each of them. Returns `null` if there are none. */
  encodeHeaders(headers: readonly Header[]): Uint8Array | null {
    if (headers.length === 0) return null;
    let maxSize = MAX_COUNT_SIZE;
    for (const { key, value } of headers) maxSize += getMaxHeaderSize(key, value);
    const bytes = maxSize < this.#bytes.length ? this.#bytes : new Uint8Array(maxSize);
    let at = putVarint(bytes, 0, headers.length);
    for (const { key, value } of headers) at = putHeader(bytes, at, key, value);
    return bytes === this.#bytes ? this.#getView(at) : bytes.subarray(0, at);
  }

  #getView(length: number): Uint8Array {
    if (length >= MAX_REUSED_VIEW) return this.#bytes.subarray(0, length);
    return this.#views[length] ??= this.#bytes.subarray(0, length);
  }
}
