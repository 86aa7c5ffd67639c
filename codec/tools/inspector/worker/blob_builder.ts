import { concatBytes } from "../../../protocol/records/concat_bytes.ts";

const BLOB_PART_BYTES = 4 * 1024 * 1024;

/** Appends bytes to a blob, because the browser can move a blob to disk. */
export class BlobBuilder {
  #blob: Blob;
  readonly #pending: Uint8Array[] = [];
  #pendingBytes = 0;

  constructor(start = new Blob()) {
    this.#blob = start;
  }

  /** Appends a copy of the bytes, and returns their offset. */
  append(bytes: Uint8Array): number {
    if (this.#pendingBytes >= BLOB_PART_BYTES) this.toBlob();
    const offset = this.#blob.size + this.#pendingBytes;
    this.#pending.push(new Uint8Array(bytes));
    this.#pendingBytes += bytes.length;
    return offset;
  }

  /** Returns the start and everything that has been appended so far. */
  toBlob(): Blob {
    if (this.#pendingBytes === 0) return this.#blob;
    // Creating a blob from one array is much faster than from thousands.
    const part = concatBytes(this.#pending.splice(0)) as Uint8Array<ArrayBuffer>;
    this.#pendingBytes = 0;
    this.#blob = new Blob([this.#blob, part]);
    return this.#blob;
  }
}
