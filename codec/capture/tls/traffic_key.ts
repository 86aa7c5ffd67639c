// Derives the keys that protect records from the secrets in a key log, and decrypts records.

import { concatBytes } from "../../protocol/records/concat_bytes.ts";
import type { CipherSuite } from "./cipher_suites.ts";
import type { TlsCrypto } from "../../platform/tls_crypto.ts";
import { ContentType, RECORD_HEADER_BYTES, type RecordContent } from "./record.ts";

const TAG_BYTES = 16;
const NONCE_BYTES = 12;
const SEQUENCE_BYTES = 8;
/** With AES-GCM in TLS 1.2, each record starts with the last 8 bytes of its nonce (RFC 5288). */
const EXPLICIT_NONCE_BYTES = 8;
/** The size of an encrypted record without content. */
export const MIN_ENCRYPTED_RECORD_BYTES: number = RECORD_HEADER_BYTES + TAG_BYTES;

/** The key of one direction. */
export interface TrafficKey {
  /** Decrypts a whole record. Returns `undefined` if the key or the sequence number is wrong. */
  decrypt(record: Uint8Array, sequence: number): RecordContent | undefined;
  /** Returns the key that applies after a TLS 1.3 KeyUpdate. */
  update?(): TrafficKey;
}

/** Returns the key for a TLS 1.3 traffic secret (RFC 8446, sections 5.2, 5.3 and 7). */
export function deriveTls13Key(
  crypto: TlsCrypto,
  suite: CipherSuite,
  secret: Uint8Array,
): TrafficKey {
  // HKDF-Expand-Label with an empty context. No output is longer than one block of the hash.
  const expand = (name: string, length: number) => {
    const label = new TextEncoder().encode(`tls13 ${name}`);
    const info = Uint8Array.of(0, length, label.length, ...label, 0, 1);
    return crypto.hmac(suite.hash, secret, info).subarray(0, length);
  };
  const key = expand("key", getKeyLength(suite));
  const iv = expand("iv", NONCE_BYTES);
  return {
    decrypt(record, sequence) {
      if (record.length < MIN_ENCRYPTED_RECORD_BYTES) return undefined;
      const header = record.subarray(0, RECORD_HEADER_BYTES);
      const body = record.subarray(RECORD_HEADER_BYTES);
      const padded = crypto.decrypt(suite.cipher, key, createNonce(iv, sequence), header, body);
      if (!padded) return undefined;
      // The content is followed by its type and any number of zeros.
      let end = padded.length - 1;
      while (end > 0 && padded[end] === 0) end--;
      return { type: padded[end] ?? ContentType.APPLICATION_DATA, bytes: padded.subarray(0, end) };
    },
    update: () => deriveTls13Key(crypto, suite, expand("traffic upd", secret.length)),
  };
}

/** Returns one side's key for a TLS 1.2 master secret (RFC 5246, sections 5, 6.2.3.3 and 6.3). */
export function deriveTls12Key(
  crypto: TlsCrypto,
  suite: CipherSuite,
  masterSecret: Uint8Array,
  randoms: { readonly client: Uint8Array; readonly server: Uint8Array },
  sender: "client" | "server",
): TrafficKey {
  const keyLength = getKeyLength(suite);
  const explicitLength = suite.cipher === "chacha20-poly1305" ? 0 : EXPLICIT_NONCE_BYTES;
  const ivLength = NONCE_BYTES - explicitLength;

  const hmac = (data: Uint8Array) => crypto.hmac(suite.hash, masterSecret, data);
  const label = new TextEncoder().encode("key expansion");
  const seed = concatBytes([label, randoms.server, randoms.client]);
  let block: Uint8Array = new Uint8Array(0);
  for (let a = hmac(seed); block.length < 2 * (keyLength + ivLength); a = hmac(a)) {
    block = concatBytes([block, hmac(concatBytes([a, seed]))]);
  }
  // The block has the client's key, the server's key, the client's IV and the server's IV.
  const index = sender === "client" ? 0 : 1;
  const key = block.subarray(index * keyLength).subarray(0, keyLength);
  const iv = block.subarray(2 * keyLength + index * ivLength).subarray(0, ivLength);
  return {
    decrypt(record, sequence) {
      const length = record.length - MIN_ENCRYPTED_RECORD_BYTES - explicitLength;
      if (length < 0) return undefined;
      const start = RECORD_HEADER_BYTES + explicitLength;
      const nonce = explicitLength === 0
        ? createNonce(iv, sequence)
        : concatBytes([iv, record.subarray(RECORD_HEADER_BYTES, start)]);
      const type = record[0]!;
      const additionalData = new Uint8Array(SEQUENCE_BYTES + RECORD_HEADER_BYTES);
      xorSequence(additionalData, SEQUENCE_BYTES, sequence);
      additionalData.set([type, record[1]!, record[2]!, length >> 8, length], SEQUENCE_BYTES);
      const bytes = crypto.decrypt(
        suite.cipher,
        key,
        nonce,
        additionalData,
        record.subarray(start),
      );
      return bytes && { type, bytes };
    },
  };
}

function getKeyLength({ cipher }: CipherSuite): number {
  return cipher === "aes-128-gcm" ? 16 : 32;
}

function createNonce(iv: Uint8Array, sequence: number): Uint8Array {
  const nonce = new Uint8Array(iv);
  xorSequence(nonce, NONCE_BYTES, sequence);
  return nonce;
}

/** Combines `target` with a big-endian sequence number that ends at `end`. */
function xorSequence(target: Uint8Array, end: number, sequence: number): void {
  for (let rest = sequence; rest > 0; rest = Math.floor(rest / 256)) target[--end]! ^= rest % 256;
}
