/**
 * The client side of a SASL mechanism. Use `scram()` for SCRAM, or implement this interface for
 * another mechanism. One authenticator can serve any number of connections and clients.
 */
export interface SaslAuthenticator {
  /** The mechanism name that is sent in SaslHandshake, such as `SCRAM-SHA-512`. */
  readonly mechanism: string;
  /** Starts an exchange. Called for every new connection and every re-authentication (KIP-368). */
  start(): SaslExchange;
}

/** The state of one SASL authentication. */
export interface SaslExchange {
  /**
   * Returns the next token to send. A rejection fails the connection with `AUTH_FAILED`.
   *
   * Return `done: true` once the broker's last token has been verified. The `token` of that result
   * is not sent.
   *
   * @param challenge The broker's last token, or `null` in the first round.
   */
  respond(
    challenge: Uint8Array | null,
  ): Promise<{ readonly token: Uint8Array; readonly done?: boolean }>;
}
