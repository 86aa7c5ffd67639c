// The secrets that all TLS connections of a capture share.

import { findTlsCrypto, type TlsCrypto } from "../../platform/tls_crypto.ts";
import type { CaptureOptions } from "../options.ts";
import type { CipherSuite } from "./cipher_suites.ts";
import type { KeySource } from "./decryptor.ts";
import type { Hello } from "./handshake.ts";
import { KeyLog, MAX_SECRETS, type SecretLabel } from "./key_log.ts";
import { deriveTls12Key, deriveTls13Key } from "./traffic_key.ts";

const SECRET_BYTES = { sha256: 32, sha384: 48 } as const;
const MASTER_SECRET_BYTES = 48;
const TLS_13_LABELS = {
  client: ["CLIENT_HANDSHAKE_TRAFFIC_SECRET", "CLIENT_TRAFFIC_SECRET_0"],
  server: ["SERVER_HANDSHAKE_TRAFFIC_SECRET", "SERVER_TRAFFIC_SECRET_0"],
} as const;
/** The number of recent connections without keys that are checked when more keys arrive. */
const MAX_MISSING = 1_000;

/** What identifies the keys of a TLS 1.2 connection. */
interface Tls12Handshake {
  readonly client: Hello;
  readonly server: Hello;
  /** For a resumed session, the client random of its full handshake, if that was captured. */
  readonly original: Uint8Array | undefined;
}

export class KeyStore {
  #crypto: TlsCrypto | undefined;
  readonly #supplied: KeyLog | undefined;
  /** The secrets from the Decryption Secrets Blocks of a pcapng file. */
  #embedded: KeyLog | undefined;
  /** The client random of the full handshake, by TLS 1.2 session ID or ticket ID. */
  readonly #sessions = new Map<string, Uint8Array>();
  readonly #maxSessions: number;
  /** The client randoms of recent connections for which there were no keys. */
  #missing: Uint8Array[] = [];

  constructor({ keyLog, tlsCrypto }: CaptureOptions, maxSessions: number) {
    this.#crypto = tlsCrypto;
    this.#maxSessions = maxSessions;
    if (keyLog === undefined || keyLog instanceof KeyLog) this.#supplied = keyLog;
    else {
      this.#supplied = new KeyLog();
      this.#supplied.push(keyLog);
    }
  }

  /** The caller's cryptography, or else the runtime's, which is loaded only if a key is used. */
  get crypto(): TlsCrypto | undefined {
    return this.#crypto ??= findTlsCrypto();
  }

  get hasKeyLog(): boolean {
    return this.#supplied !== undefined || this.#embedded !== undefined;
  }

  /** Whether a key log has reached its limit, and so may have dropped secrets. */
  get isFull(): boolean {
    return this.#supplied?.size === MAX_SECRETS || this.#embedded?.size === MAX_SECRETS;
  }

  /** Adds a key log from the capture. Returns the number of earlier connections that needed it. */
  addEmbedded(keyLog: Uint8Array): number {
    const embedded = this.#embedded ??= new KeyLog();
    const sizeBefore = embedded.size;
    embedded.push(keyLog);
    embedded.push("\n");
    if (embedded.size === sizeBefore) return 0;
    const { length } = this.#missing;
    this.#missing = this.#missing.filter((random) =>
      !embedded.find("CLIENT_RANDOM", random) && !embedded.find("CLIENT_TRAFFIC_SECRET_0", random)
    );
    return length - this.#missing.length;
  }

  /** Notes a connection that was reported as having no keys. */
  addMissing(clientRandom: Uint8Array): void {
    if (this.#missing.push(clientRandom) > MAX_MISSING) this.#missing.shift();
  }

  /** Remembers a TLS 1.2 session, because a connection that resumes it may not be in the key log. */
  addSession(id: Uint8Array, clientRandom: Uint8Array): void {
    if (id.length === 0) return;
    this.#sessions.set(String.fromCharCode(...id), clientRandom);
    if (this.#sessions.size <= this.#maxSessions) return;
    // Dropping the older half at once keeps the cost per session constant.
    for (const old of this.#sessions.keys()) {
      if (this.#sessions.size <= this.#maxSessions / 2) break;
      this.#sessions.delete(old);
    }
  }

  /** Returns the client random of the full handshake that created a TLS 1.2 session. */
  findSession(id: Uint8Array | undefined): Uint8Array | undefined {
    return id && this.#sessions.get(String.fromCharCode(...id));
  }

  getTls13Keys(suite: CipherSuite, random: Uint8Array, sender: "client" | "server"): KeySource {
    return (epoch, previous) => {
      const label = TLS_13_LABELS[sender][epoch];
      if (!label) return previous?.update?.();
      const secret = this.#findSecret(label, random, SECRET_BYTES[suite.hash]);
      return secret && this.crypto && deriveTls13Key(this.crypto, suite, secret);
    };
  }

  getTls12Keys(
    suite: CipherSuite,
    handshake: Tls12Handshake,
    sender: "client" | "server",
  ): KeySource {
    const { client, server, original } = handshake;
    const randoms = { client: client.random, server: server.random };
    const find = (label: SecretLabel, id: Uint8Array | undefined) =>
      id && this.#findSecret(label, id, MASTER_SECRET_BYTES);
    return (epoch) => {
      if (epoch > 0) return undefined;
      const secret = find("CLIENT_RANDOM", client.random) ??
        find("RSA Session-ID", server.sessionId) ?? find("CLIENT_RANDOM", original);
      return secret && this.crypto && deriveTls12Key(this.crypto, suite, secret, randoms, sender);
    };
  }

  #findSecret(label: SecretLabel, id: Uint8Array, length: number): Uint8Array | undefined {
    for (const keyLog of [this.#supplied, this.#embedded]) {
      const secret = keyLog?.find(label, id);
      if (secret?.length === length) return secret;
    }
    return undefined;
  }
}
