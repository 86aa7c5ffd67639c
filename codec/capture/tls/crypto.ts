// The cryptography that the caller supplies.

/**
 * The two primitives that decrypting TLS needs. `kafka-wire/node` exports an implementation as
 * `tlsCrypto`, and the TLS guide has one for browsers.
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
   * @throws If the cipher is not available. The connection is then reported as `unsupported`.
   */
  decrypt(
    cipher: "aes-128-gcm" | "aes-256-gcm" | "chacha20-poly1305",
    key: Uint8Array,
    nonce: Uint8Array,
    additionalData: Uint8Array,
    ciphertext: Uint8Array,
  ): Uint8Array | undefined;
}
