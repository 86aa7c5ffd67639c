// Keeps the access token that the connections of a client share.
//
// A token is needed only for a login, so logins drive its renewal and there is no background timer.
// A broker ends a session when its token expires (KIP-368), and a connection logs in again after 85
// to 95 % of its session. That login finds the token due for renewal, and requests the next one.
//
// If the request fails or is slow, the login uses the old token. Its session is then short, so the
// connection soon tries again. Only when the old token has expired does the failure reach the
// connection, which retries it like any other.

import type { SaslAuthenticator, SaslExchange } from "../connection/sasl_authenticator.ts";
import {
  hasClientCredentials,
  type OAuthClientCredentialsOptions,
  type SaslOptions,
} from "../connection/sasl_options.ts";
import { createFailureError } from "../errors/causes.ts";
import type { ClientError } from "../errors/client_error.ts";
import type { SaslLogin } from "../sasl/mechanisms.ts";
import { startOAuthBearer } from "../sasl/oauth_bearer.ts";
import { endpointError, type IssuedToken, requestToken } from "../sasl/token_endpoint.ts";
import { type Clock, sleep } from "./clock.ts";

/**
 * A token is due for renewal after this fraction of its lifetime. Tokens are renewed only during a
 * login, so a token must be due by the time a connection re-authenticates, which is after 85 % of
 * its session at the earliest. The Java client's 0.8 leaves too little margin: a broker whose clock
 * is a little ahead grants a shorter session, and the next login would then reuse the old token.
 */
const RENEWAL_FACTOR = 0.5;
/**
 * A token is no longer used this close to its expiry, because the session that it would start would
 * be too short. `SaslSession` assumes that a session lasts at least 2 seconds, and the token's
 * `exp` claim, which is in whole seconds, may end it up to a second early.
 */
const EXPIRY_MARGIN_MS = 3_000;
/** The lifetime that is assumed for a token if neither the endpoint nor the token states one. */
const DEFAULT_LIFETIME_MS = 60_000;
/**
 * How long a login waits for a new token before it falls back to the old token, if that is still
 * valid. It is short because the connection sends no requests during a login.
 */
const RENEWAL_WAIT_MS = 1_000;
/**
 * A request to the token endpoint gets this fraction of the setup timeout. All logins share one
 * request, so a request that hangs blocks them for that long. With 0.8 or more, jitter could make
 * a connection's setup timeout come first, and its error does not name the endpoint.
 */
const REQUEST_TIMEOUT_FACTOR = 0.7;
/**
 * The least time that a request gets. With 5 seconds or less, it would time out while the resolver
 * waits to repeat a lost DNS query. A request that has more time causes a warning at this point,
 * because the stall warning that follows at 10 seconds does not name the endpoint.
 */
const SLOW_REQUEST_MS = 7_000;
/**
 * The pause after a failed request to the endpoint, which doubles up to `MAX_BACKOFF_MS`. All
 * connections share it. Otherwise each of their retries would send another request.
 */
const BACKOFF_MS = 100;
const MAX_BACKOFF_MS = 5_000;

/**
 * Replaces OAuth's client credentials by a `TokenCache`, and returns other options as they are. The
 * result is a valid `sasl` option, with which several clients share one token.
 *
 * @param setupTimeoutMs The setup timeout of the connections that log in.
 * @param onWarning Called for problems that fail no login, and would otherwise go unnoticed: a slow
 *   request, or a renewal that fails while the old token is still valid.
 */
export function shareToken(
  sasl: SaslOptions,
  clock: Clock,
  setupTimeoutMs: number,
  onWarning: (error: ClientError) => void = () => {},
): SaslLogin {
  return hasClientCredentials(sasl) ? new TokenCache(sasl, clock, setupTimeoutMs, onWarning) : sasl;
}

interface CachedToken {
  readonly text: string;
  readonly lifetimeMs: number;
  /** Returns the time since the token was requested. */
  readonly getAgeMs: () => number;
}

/** Logs in with OAUTHBEARER, and gets the tokens with the client credentials flow. */
export class TokenCache implements SaslAuthenticator {
  readonly mechanism = "OAUTHBEARER";
  readonly #options: OAuthClientCredentialsOptions;
  readonly #clock: Clock;
  readonly #timeoutMs: number;
  readonly #onWarning: (error: ClientError) => void;
  #token: CachedToken | undefined;
  #request: TokenRequest | undefined;
  /**
   * The failure of the last request. Until `retryAtMs`, no new request is sent, and a login that
   * has no usable token fails with this error.
   */
  #failure: { error: ClientError; backoffMs: number; retryAtMs: number } | undefined;

  constructor(
    options: OAuthClientCredentialsOptions,
    clock: Clock,
    setupTimeoutMs: number,
    onWarning: (error: ClientError) => void,
  ) {
    this.#options = options;
    this.#clock = clock;
    this.#timeoutMs = Math.max(
      Math.round(REQUEST_TIMEOUT_FACTOR * setupTimeoutMs),
      SLOW_REQUEST_MS,
    );
    this.#onWarning = onWarning;
  }

  start(signal: AbortSignal): SaslExchange {
    return startOAuthBearer(() => this.#getToken(signal), this.#options.extensions);
  }

  /**
   * Drops the cached token after a broker has rejected a login, so that the next login gets a new
   * token. Even a token that has not expired can be invalid, if the issuer has replaced its signing
   * key.
   */
  handleRejectedLogin(): void {
    this.#token = undefined;
  }

  async #getToken(signal: AbortSignal): Promise<string> {
    const token = this.#token;
    if (token && token.getAgeMs() < RENEWAL_FACTOR * token.lifetimeMs) return token.text;
    if (this.#failure && this.#clock.nowMs() < this.#failure.retryAtMs) {
      if (this.#hasUsableToken) return token!.text;
      throw this.#failure.error;
    }
    const request = this.#request ??= this.#startRequest();
    request.addConnection(signal);
    // Wait briefly for the new token. If it has not arrived by then, use the old token while that
    // is valid, and otherwise go on waiting.
    await request.overdue;
    if (this.#hasUsableToken) return this.#token!.text;
    const outcome = await request.outcome;
    if (outcome === "abandoned") throw signal.reason;
    if (outcome instanceof Error) throw outcome;
    // Use the new token even if it is about to expire, because there is no better one.
    return outcome.text;
  }

  get #hasUsableToken(): boolean {
    if (!this.#token) return false;
    const { lifetimeMs, getAgeMs } = this.#token;
    return getAgeMs() < lifetimeMs - Math.min(EXPIRY_MARGIN_MS, lifetimeMs / 4);
  }

  #startRequest(): TokenRequest {
    const getAgeMs = startStopwatch(this.#clock);
    const cancelWarning = this.#clock.schedule(SLOW_REQUEST_MS, () => {
      if (this.#timeoutMs === SLOW_REQUEST_MS) return; // The request fails now instead.
      const { reason, problem } = createTimeoutError(this.#options, SLOW_REQUEST_MS);
      const outcome = "The client is still waiting for it.";
      this.#onWarning(createFailureError("get a token", { reason, problem, outcome }));
    });
    return new TokenRequest(this.#options, this.#clock, this.#timeoutMs, (outcome) => {
      cancelWarning();
      this.#request = undefined;
      if (outcome === "abandoned") return;
      if (outcome instanceof Error) return this.#recordFailure(outcome);
      const { text, lifetimeMs = DEFAULT_LIFETIME_MS } = outcome;
      this.#token = { text, lifetimeMs, getAgeMs };
      this.#failure = undefined;
    });
  }

  #recordFailure(error: ClientError): void {
    const last = this.#failure;
    const backoffMs = last ? Math.min(2 * last.backoffMs, MAX_BACKOFF_MS) : BACKOFF_MS;
    this.#failure = { error, backoffMs, retryAtMs: this.#clock.nowMs() + backoffMs };
    if (!this.#hasUsableToken) return;
    const { reason, problem } = error;
    const outcome = "The current token is used until it expires.";
    this.#onWarning(createFailureError("renew the token", { reason, problem, outcome }));
  }
}

type Outcome = IssuedToken | ClientError | "abandoned";

/**
 * A request to the token endpoint. It is abandoned when all connections that need it have
 * ended, so closing a client stops it.
 */
class TokenRequest {
  /** Resolves after `RENEWAL_WAIT_MS`, or when the request has ended. */
  readonly overdue: Promise<void>;
  readonly outcome: Promise<Outcome>;
  readonly #controller = new AbortController();
  readonly #connections = new Set<AbortSignal>();
  readonly #onEnd: (outcome: Outcome) => void;
  readonly #cancelTimeout: () => void;
  #resolve!: (outcome: Outcome) => void;

  /**
   * @param onEnd Called before `outcome` resolves. The cache forgets the request there, so that no
   *   later login waits for a request that has already ended.
   */
  constructor(
    options: OAuthClientCredentialsOptions,
    clock: Clock,
    timeoutMs: number,
    onEnd: (outcome: Outcome) => void,
  ) {
    const { signal } = this.#controller;
    this.#onEnd = onEnd;
    this.overdue = sleep(clock, RENEWAL_WAIT_MS, signal);
    this.outcome = new Promise((resolve) => this.#resolve = resolve);
    this.#cancelTimeout = clock.schedule(timeoutMs, () => {
      this.#end(createTimeoutError(options, timeoutMs));
    });
    requestToken(options, signal).then(this.#end, this.#end);
  }

  /** @param signal Aborts when the connection has ended. */
  addConnection(signal: AbortSignal): void {
    this.#connections.add(signal);
    signal.addEventListener("abort", this.#handleDisconnect);
  }

  readonly #handleDisconnect = (): void => {
    if ([...this.#connections].every(({ aborted }) => aborted)) this.#end("abandoned");
  };

  readonly #end = (outcome: Outcome): void => {
    if (this.#controller.signal.aborted) return;
    this.#controller.abort();
    this.#cancelTimeout();
    for (const it of this.#connections) it.removeEventListener("abort", this.#handleDisconnect);
    this.#onEnd(outcome);
    this.#resolve(outcome);
  };
}

function createTimeoutError(options: OAuthClientCredentialsOptions, waitedMs: number): ClientError {
  return endpointError(options, `has not responded within ${waitedMs} ms`);
}

/**
 * Returns a function that measures the time since this call. A monotonic clock may stand still
 * while its host is suspended, but a token keeps ageing. So it also measures with `Date.now()`, and
 * returns the longer time.
 */
function startStopwatch(clock: Clock): () => number {
  const startMs = clock.nowMs();
  const startDateMs = Date.now();
  return () => Math.max(clock.nowMs() - startMs, Date.now() - startDateMs);
}
