/**
 * A SASL mechanism of your own, to pass as a client's `sasl` option. One authenticator can serve
 * any number of connections and clients.
 */
export interface SaslAuthenticator {
  /** The mechanism name that is sent in SaslHandshake, such as `GSSAPI`. */
  readonly mechanism: string;
  /**
   * Starts an exchange. Called for every new connection and every re-authentication (KIP-368).
   *
   * @param signal Aborts when the connection ends, for example because its setup has timed out.
   */
  start(signal: AbortSignal): SaslExchange;
}

/** The state of one SASL authentication. */
export interface SaslExchange {
  /**
   * Returns the next token to send.
   *
   * If the promise rejects, the connection fails with an error that quotes only a `ClientError`. Any
   * other rejection is in `cause.original`. In the first round, the reason is `TOKEN_UNAVAILABLE`,
   * and the client tries again. In later rounds it is `AUTH_FAILED`. To get `AUTH_FAILED` in the
   * first round too, reject with a `ClientError` that has this reason.
   *
   * Return `done: true` once the broker's last token has been verified. The `token` of that result
   * is not sent.
   *
   * @param challenge The broker's last token, or `null` in the first round.
   */
  respond(
    challenge: Uint8Array | null,
  ): PromiseLike<{ readonly token: Uint8Array; readonly done?: boolean | undefined }>;
}
