// Decrypts TLS in the browser.

import { gcm } from "@noble/ciphers/aes.js";
import { chacha20poly1305 } from "@noble/ciphers/chacha.js";
import { hmac } from "@noble/hashes/hmac.js";
import { sha256, sha384 } from "@noble/hashes/sha2.js";
import type { TlsCrypto } from "../../../capture/mod.ts";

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
