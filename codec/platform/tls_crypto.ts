// Part of `kafka-wire/node`. It has its own file so that the CLI can decrypt captures without loading
// the clients.

import { createDecipheriv, createHmac } from "node:crypto";
import type { TlsCrypto } from "../capture/tls/crypto.ts";

const TAG_BYTES = 16;

/**
 * Implements the `tlsCrypto` option of `kafka-wire/capture` with `node:crypto`. It also works on
 * Deno.
 */
export const tlsCrypto: TlsCrypto = {
  hmac: (hash, key, data) => createHmac(hash, key).update(data).digest(),
  decrypt(cipher, key, nonce, additionalData, ciphertext) {
    // The three ciphers have the same methods, but each has its own overload.
    const decipher = createDecipheriv(cipher as "aes-128-gcm", key, nonce, {
      authTagLength: TAG_BYTES,
    });
    decipher.setAAD(additionalData);
    decipher.setAuthTag(ciphertext.subarray(-TAG_BYTES));
    const plaintext = decipher.update(ciphertext.subarray(0, -TAG_BYTES));
    try {
      decipher.final();
    } catch {
      return undefined;
    }
    // Decoded messages contain views of this array, and a Buffer's slice() does not copy.
    return new Uint8Array(plaintext.buffer, plaintext.byteOffset, plaintext.length);
  },
};
