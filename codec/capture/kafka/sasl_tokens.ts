// Recognises raw SASL tokens: frames that have a size prefix but no Kafka header. They follow
// SaslHandshake v0 (KIP-43), and old GSSAPI clients send them without any handshake.

import { SIZE_BYTES } from "./header.ts";

/** The first byte of a GSS-API initial context token (RFC 2743, section 3.1). */
export const GSSAPI_TOKEN_TAG = 0x60;

/** The number of tokens that the client sends. Other mechanisms continue until the next request. */
const CLIENT_TOKEN_COUNTS = new Map([["PLAIN", 1], ["SCRAM-SHA-256", 2], ["SCRAM-SHA-512", 2]]);

/** The state of the raw token exchange on one connection. */
export class SaslTokenExchange {
  #isActive = false;
  #clientTokens = 0;
  #serverTokens = 0;
  /** For each client token without a reply, the number of requests that preceded it. */
  readonly #requestsBefore: number[] = [];
  #mechanism: string | undefined;

  get mechanism(): string | undefined {
    return this.#mechanism;
  }

  /** Starts the exchange after a SaslHandshake v0 request. */
  start(mechanism: string): void {
    this.#mechanism = mechanism;
    this.#isActive = true;
    this.#clientTokens = 0;
  }

  /** Returns whether the client's next frame is a token. `isRequest` tests it for a valid header. */
  isClientToken(frame: Uint8Array, isRequest: (frame: Uint8Array) => boolean): boolean {
    if (this.#isActive) {
      const expected = CLIENT_TOKEN_COUNTS.get(this.#mechanism ?? "");
      if (expected === undefined ? !isRequest(frame) : this.#clientTokens < expected) return true;
      this.#isActive = false;
    }
    // In a request, this byte would make the API key at least 24,576.
    if (frame[SIZE_BYTES] !== GSSAPI_TOKEN_TAG) return false;
    this.#mechanism ??= "GSSAPI";
    return true;
  }

  /** Records a client token that follows `requestCount` requests, and returns its step number. */
  addClientToken(requestCount: number): number {
    this.#requestsBefore.push(requestCount);
    return ++this.#clientTokens;
  }

  /** Returns whether a server token is due, because all earlier requests have had their response. */
  isServerTokenDue(responseCount: number): boolean {
    return this.#requestsBefore.length > 0 && responseCount >= this.#requestsBefore[0]!;
  }

  /** Records a server token, and returns its step number. */
  addServerToken(): number {
    this.#requestsBefore.shift();
    return ++this.#serverTokens;
  }
}
