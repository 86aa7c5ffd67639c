import { tryBuiltin } from "./builtins.ts";

/**
 * The two primitives that decrypting TLS needs. By default they come from `node:crypto`. They must
 * be synchronous, which rules out Web Crypto. See docs/guide/captures.md for an implementation
 * for browsers.
 */
export interface TlsCrypto {
  /** Returns the HMAC of `data` (RFC 2104). */
  hmac(hash: "sha256" | "sha384", key: Uint8Array, data: Uint8Array): Uint8Array;
  /**
   * Decrypts and authenticates one record (RFC 5116). It must not modify its arguments.
   *
   * @param nonce 12 bytes.
   * @param ciphertext The encrypted data, followed by the authentication tag of 16 bytes.
   * @returns The plaintext in a new array, or `undefined` if the tag does not match.
   * @throws If the cipher is not available. The connection is then reported as `no-crypto`.
   */
  decrypt(
    cipher: "aes-128-gcm" | "aes-256-gcm" | "chacha20-poly1305",
    key: Uint8Array,
    nonce: Uint8Array,
    additionalData: Uint8Array,
    ciphertext: Uint8Array,
  ): Uint8Array | undefined;
}

interface NodeCrypto {
  createHmac(hash: string, key: Uint8Array): { update(data: Uint8Array): { digest(): Uint8Array } };
  createDecipheriv(
    cipher: string,
    key: Uint8Array,
    nonce: Uint8Array,
    options: { authTagLength: number },
  ): {
    setAAD(data: Uint8Array): void;
    setAuthTag(tag: Uint8Array): void;
    update(data: Uint8Array): Uint8Array;
    final(): void;
  };
}

const TAG_BYTES = 16;

/** Returns the cryptography of `node:crypto`, or `undefined` if the runtime lacks that module. */
export function findTlsCrypto(): TlsCrypto | undefined {
  const crypto = tryBuiltin("node:crypto", (crypto: NodeCrypto) => {
    crypto.createHmac("sha256", new Uint8Array(32)); // A stub throws.
    return crypto;
  });
  return crypto && {
    hmac: (hash, key, data) => crypto.createHmac(hash, key).update(data).digest(),
    decrypt(cipher, key, nonce, additionalData, ciphertext) {
      const decipher = crypto.createDecipheriv(cipher, key, nonce, { authTagLength: TAG_BYTES });
      decipher.setAAD(additionalData);
      decipher.setAuthTag(ciphertext.subarray(-TAG_BYTES));
      try {
        // If the tag is wrong, `final` throws. In workerd, `update` may do so already.
        const plaintext = decipher.update(ciphertext.subarray(0, -TAG_BYTES));
        decipher.final();
        // Decoded messages contain views of this array, and a Buffer's slice() does not copy.
        return new Uint8Array(plaintext.buffer, plaintext.byteOffset, plaintext.length);
      } catch {
        return undefined;
      }
    },
  };
}
