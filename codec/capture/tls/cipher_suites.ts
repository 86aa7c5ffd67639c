// The cipher suites that can be decrypted, and the names of other common ones (IANA's registry).

import type { TlsCrypto } from "../../platform/tls_crypto.ts";

export interface CipherSuite {
  readonly cipher: Parameters<TlsCrypto["decrypt"]>[0];
  readonly hash: Parameters<TlsCrypto["hmac"]>[0];
}

const NAMES: Readonly<Record<number, string>> = {
  0x002f: "RSA_WITH_AES_128_CBC_SHA",
  0x0035: "RSA_WITH_AES_256_CBC_SHA",
  0x003c: "RSA_WITH_AES_128_CBC_SHA256",
  0x003d: "RSA_WITH_AES_256_CBC_SHA256",
  0x009c: "RSA_WITH_AES_128_GCM_SHA256",
  0x009d: "RSA_WITH_AES_256_GCM_SHA384",
  0x009e: "DHE_RSA_WITH_AES_128_GCM_SHA256",
  0x009f: "DHE_RSA_WITH_AES_256_GCM_SHA384",
  0x00a2: "DHE_DSS_WITH_AES_128_GCM_SHA256",
  0x00a3: "DHE_DSS_WITH_AES_256_GCM_SHA384",
  0x1301: "AES_128_GCM_SHA256",
  0x1302: "AES_256_GCM_SHA384",
  0x1303: "CHACHA20_POLY1305_SHA256",
  0x1304: "AES_128_CCM_SHA256",
  0xc009: "ECDHE_ECDSA_WITH_AES_128_CBC_SHA",
  0xc00a: "ECDHE_ECDSA_WITH_AES_256_CBC_SHA",
  0xc013: "ECDHE_RSA_WITH_AES_128_CBC_SHA",
  0xc014: "ECDHE_RSA_WITH_AES_256_CBC_SHA",
  0xc023: "ECDHE_ECDSA_WITH_AES_128_CBC_SHA256",
  0xc024: "ECDHE_ECDSA_WITH_AES_256_CBC_SHA384",
  0xc027: "ECDHE_RSA_WITH_AES_128_CBC_SHA256",
  0xc028: "ECDHE_RSA_WITH_AES_256_CBC_SHA384",
  0xc02b: "ECDHE_ECDSA_WITH_AES_128_GCM_SHA256",
  0xc02c: "ECDHE_ECDSA_WITH_AES_256_GCM_SHA384",
  0xc02f: "ECDHE_RSA_WITH_AES_128_GCM_SHA256",
  0xc030: "ECDHE_RSA_WITH_AES_256_GCM_SHA384",
  0xcca8: "ECDHE_RSA_WITH_CHACHA20_POLY1305_SHA256",
  0xcca9: "ECDHE_ECDSA_WITH_CHACHA20_POLY1305_SHA256",
  0xccaa: "DHE_RSA_WITH_CHACHA20_POLY1305_SHA256",
};

/** Returns the name of a suite, such as `TLS_AES_128_GCM_SHA256`, or its number in hex. */
export function formatCipherSuite(id: number): string {
  return id in NAMES ? `TLS_${NAMES[id]}` : `0x${id.toString(16).padStart(4, "0")}`;
}

/** Returns the algorithms of a suite, or `undefined` if it cannot be decrypted. */
export function findCipherSuite(id: number): CipherSuite | undefined {
  const name = NAMES[id] ?? "";
  if (name.endsWith("AES_128_GCM_SHA256")) return { cipher: "aes-128-gcm", hash: "sha256" };
  if (name.endsWith("AES_256_GCM_SHA384")) return { cipher: "aes-256-gcm", hash: "sha384" };
  if (name.endsWith("POLY1305_SHA256")) return { cipher: "chacha20-poly1305", hash: "sha256" };
  return undefined;
}
