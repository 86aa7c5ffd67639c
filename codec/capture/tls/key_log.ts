// The key log format, also known as SSLKEYLOGFILE or the NSS key log format (RFC 9850).

import { hexDigitAt } from "../text/parser.ts";

const LABELS = [
  "CLIENT_RANDOM",
  "RSA Session-ID",
  "CLIENT_HANDSHAKE_TRAFFIC_SECRET",
  "SERVER_HANDSHAKE_TRAFFIC_SECRET",
  "CLIENT_TRAFFIC_SECRET_0",
  "SERVER_TRAFFIC_SECRET_0",
] as const;

/**
 * The labels of the secrets that are used. The first two label a TLS 1.2 master secret. The second
 * is Wireshark's own, and is written by the Java agent extract-tls-secrets whatever the key exchange.
 */
export type SecretLabel = typeof LABELS[number];

// The pattern is not anchored to the start of a line, so it also finds a secret after a line that a
// crashed client left unfinished, after a logger's prefix, and inside a pcapng file. After an
// underscore, a label is only the end of another, such as Wireshark's PMS_CLIENT_RANDOM.
const SECRET_PATTERN = /* @__PURE__ */ new RegExp(
  `(?<!_)(${LABELS.join("|")})[: \\t]{1,8}([0-9a-fA-F]{64})[ \\t]{1,8}(?:Master-Key:)?` +
    "([0-9a-fA-F]{96}|[0-9a-fA-F]{64}(?![0-9a-fA-F]))",
  "g",
);
/** More than the longest text that the pattern matches. */
const MAX_LINE_LENGTH = 256;
const DECODE_BYTES = 1_048_576;
/** This many secrets take about 160 MB, and cover 250,000 TLS 1.3 connections. */
export const MAX_SECRETS = 1_000_000;

/**
 * The secrets of a TLS key log (RFC 9850) that is read in chunks or is still growing. Pass it as
 * the `keyLog` option. Secrets that are added during the decoding apply to the later packets.
 *
 * It may be UTF-8 or UTF-16. Anything that is not a secret is ignored. The last 1,000,000 secrets are kept.
 *
 * @example
 * ```ts
 * import assert from "node:assert/strict";
 * import { KeyLog } from "kafka-wire/capture";
 *
 * const keyLog = new KeyLog();
 * keyLog.push(`# A comment\nCLIENT_RANDOM ${"01".repeat(32)} `);
 * keyLog.push(`${"02".repeat(48)}\n`);
 * assert.equal(keyLog.size, 1);
 * ```
 */
export class KeyLog {
  /** Keys and values have one character per byte, which needs far less memory than arrays. */
  readonly #secrets = new Map<string, string>();
  /** Kept between evictions, because a new iterator would step over every deleted entry. */
  #oldest: Iterator<string> | undefined;
  #unfinishedLine = "";

  /** The number of secrets. A connection has one with TLS 1.2, and four with TLS 1.3. */
  get size(): number {
    return this.#secrets.size;
  }

  /** Adds the next part of the key log, which may start or end in the middle of a line. */
  push(chunk: string | Uint8Array): void {
    if (typeof chunk === "string") return this.#parse(chunk);
    const decoder = new TextDecoder();
    for (let at = 0; at < chunk.length; at += DECODE_BYTES) {
      // Browsers cannot decode a view of a SharedArrayBuffer, so decode a copy.
      this.#parse(decoder.decode(chunk.slice(at, at + DECODE_BYTES)));
    }
  }

  /**
   * Returns a secret by its connection's client random or, for `RSA Session-ID`, session ID.
   *
   * @internal
   */
  find(label: SecretLabel, id: Uint8Array): Uint8Array | undefined {
    const secret = this.#secrets.get(String.fromCharCode(LABELS.indexOf(label), ...id));
    return secret === undefined ? undefined : Uint8Array.from(secret, (c) => c.charCodeAt(0));
  }

  #parse(chunk: string): void {
    // The last line may lack its line break, so it is parsed now and again with the next chunk.
    // Without its zeros, ASCII text in UTF-16 is ASCII, wherever a chunk ends.
    const text = this.#unfinishedLine + chunk.replaceAll("\0", "");
    // The underscore keeps a label that the cut has shortened from matching.
    const end = text.length > MAX_LINE_LENGTH ? `_${text.slice(-MAX_LINE_LENGTH)}` : text;
    this.#unfinishedLine = end.slice(end.lastIndexOf("\n") + 1);
    for (const [, label, random, secret] of text.matchAll(SECRET_PATTERN)) {
      const key = String.fromCharCode(LABELS.indexOf(label as SecretLabel), ...parseHex(random!));
      const value = String.fromCharCode(...parseHex(secret!));
      // A secret of 48 bytes that was cut short can look like one of 32 bytes.
      if (value.length >= (this.#secrets.get(key)?.length ?? 0)) this.#secrets.set(key, value);
      if (this.#secrets.size > MAX_SECRETS) {
        this.#secrets.delete((this.#oldest ??= this.#secrets.keys()).next().value);
      }
    }
  }
}

/** Returns whether a text has a line like those of a key log, with any label. */
export function containsSecret(text: string): boolean {
  return /_(?:RANDOM|SECRET|SECRET_\d+)[ \t]+[\da-f]{64}[ \t]+[\da-f]|Master-Key: ?[\da-f]/i.test(
    text,
  );
}

function parseHex(hex: string): number[] {
  const bytes: number[] = [];
  for (let i = 0; i < hex.length; i += 2) {
    bytes.push(hexDigitAt(hex, i) << 4 | hexDigitAt(hex, i + 1));
  }
  return bytes;
}
