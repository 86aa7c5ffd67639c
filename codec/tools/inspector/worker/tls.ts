// Decrypts TLS in the browser, and keeps the plaintext so that frames can be read again.

import { gcm } from "@noble/ciphers/aes.js";
import { chacha20poly1305 } from "@noble/ciphers/chacha.js";
import { hmac } from "@noble/hashes/hmac.js";
import { sha256, sha384 } from "@noble/hashes/sha2.js";
import type { TlsCrypto } from "../../../capture/mod.ts";
import { concatBytes } from "../../../protocol/records/concat_bytes.ts";

/** Web Crypto is asynchronous and has no ChaCha20, so the inspector bundles these libraries. */
export const nobleCrypto: TlsCrypto = {
  hmac: (hash, key, data) => hmac(hash === "sha256" ? sha256 : sha384, key, data),
  decrypt(cipher, key, nonce, additionalData, ciphertext) {
    const create = cipher === "chacha20-poly1305" ? chacha20poly1305 : gcm;
    try {
      return create(key, nonce, additionalData).decrypt(ciphertext);
    } catch {
      return undefined;
    }
  },
};

const BLOB_PART_BYTES = 4 * 1024 * 1024;

/**
 * Appends decrypted data to a file, so that a decrypted frame has file offsets like any other. The
 * data is kept in blobs, because the browser can move those to disk.
 */
export class ExtendedFile {
  readonly #parts: Blob[];
  #pending: Uint8Array<ArrayBuffer>[] = [];
  #pendingBytes = 0;
  #size: number;
  #blob: Blob | undefined;

  constructor(file: Blob) {
    this.#parts = [file];
    this.#blob = file;
    this.#size = file.size;
  }

  /** Appends a copy of the bytes, and returns their offset. */
  append(bytes: Uint8Array): number {
    this.#pending.push(new Uint8Array(bytes));
    this.#pendingBytes += bytes.length;
    this.#size += bytes.length;
    this.#blob = undefined;
    if (this.#pendingBytes >= BLOB_PART_BYTES) this.#flush();
    return this.#size - bytes.length;
  }

  /** Returns the file and everything that has been appended so far. */
  toBlob(): Blob {
    this.#flush();
    return this.#blob ??= new Blob(this.#parts);
  }

  #flush(): void {
    if (this.#pendingBytes === 0) return;
    // Creating a blob from one array is much faster than from thousands.
    this.#parts.push(new Blob([concatBytes(this.#pending) as Uint8Array<ArrayBuffer>]));
    this.#pending = [];
    this.#pendingBytes = 0;
  }
}
