// Reads the entries of a JKS file, which is Kafka's default kind of store. Its integers are
// big-endian, and its passwords are UTF-16.

import { Buffer } from "node:buffer";
import { createHash, createPrivateKey, type KeyObject, X509Certificate } from "node:crypto";
import { type Password, passwordError, type Store } from "./pkcs12.ts";

const PRIVATE_KEY_TAG = 1;
const SHA1_LENGTH = 20;
/** What Java hashes between the password and the contents. */
const INTEGRITY_SALT = "Mighty Aphrodite";

/** Reads the entries of a JKS file. A damaged file can cause errors other than `StoreError`. */
export function readJks(contents: string, password: Password): Store {
  const file = Buffer.from(contents, "latin1");
  let position = 8; // After the magic number and the version
  const take = (length: number) => {
    position += length;
    return file.subarray(position - length, position);
  };
  const takeSized = (width: number) => take(take(width).readUIntBE(0, width));
  const store: Store = { certificates: [], keys: [] };
  for (let entries = take(4).readUInt32BE(); entries > 0; entries--) {
    const isKey = take(4).readUInt32BE() === PRIVATE_KEY_TAG;
    const alias = takeSized(2).toString();
    take(8); // The time of creation
    if (isKey) {
      const encrypted = takeSized(4);
      store.keys.push({ alias, decrypt: (text = "") => decryptKey(encrypted, text) });
    }
    for (let i = 0, count = isKey ? take(4).readUInt32BE() : 1; i < count; i++) {
      takeSized(2); // "X.509"
      const certificate = new X509Certificate(takeSized(4));
      store.certificates.push({ certificate, hasKey: isKey && i === 0, isTrusted: !isKey });
    }
  }
  // As in Java, the integrity of a store is checked only if there is a password.
  if (password.text === undefined) return store;
  const digest = hash(password.text, Buffer.from(INTEGRITY_SALT), file.subarray(0, position));
  if (digest.equals(take(SHA1_LENGTH))) return store;
  throw passwordError(password);
}

/**
 * Decrypts a private key. The last element of the DER has a salt, the key XORed with a chain of
 * hashes, and a checksum.
 */
function decryptKey(der: Buffer, password: string): KeyObject | undefined {
  const skipHeader = (at: number) => at + 2 + (der[at + 1]! > 0x7f ? der[at + 1]! & 0x7f : 0);
  const algorithm = skipHeader(0);
  const data = der.subarray(skipHeader(algorithm + 2 + der[algorithm + 1]!));
  let block = data.subarray(0, SHA1_LENGTH);
  const key = Buffer.from(
    data.subarray(SHA1_LENGTH, -SHA1_LENGTH).map((byte, i) => {
      if (i % SHA1_LENGTH === 0) block = hash(password, block);
      return byte ^ block[i % SHA1_LENGTH]!;
    }),
  );
  if (!hash(password, key).equals(data.subarray(-SHA1_LENGTH))) return undefined;
  return createPrivateKey({ key, format: "der", type: "pkcs8" });
}

function hash(password: string, ...parts: readonly Buffer[]): Buffer {
  const bytes = Buffer.concat([Buffer.from(password, "utf16le").swap16(), ...parts]);
  return createHash("sha1").update(bytes).digest();
}
