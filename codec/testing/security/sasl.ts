import { ApiKey } from "../../protocol/catalog/constants.ts";
import type { FakeConfigValues } from "../configs/config_store.ts";
import type { RequestContext, SaslResult, SaslServer } from "../handlers/handler.ts";
import type { FakeNodeOptions } from "../node_options.ts";
import { startScramServer } from "./scram_server.ts";

type SaslState = RequestContext["sasl"];

/** How long a Kafka 4.4 broker was observed to wait before it reports a failed authentication. */
export const FAILED_AUTHENTICATION_DELAY_MS = 300;

const MIN_REAUTHENTICATION_INTERVAL_MS = 1000;

/** The SASL state of one connection, modelled on Kafka's `SaslServerAuthenticator`. */
export class SaslAuthenticator implements SaslState {
  readonly mechanisms: readonly string[];
  readonly sessionLifetimeMs: number;
  principal: string | null = null;
  /** The time of the current request, which the session sets. */
  nowMs = 0;
  readonly #factories: ReadonlyMap<string, () => SaslServer>;
  readonly #onRoundEnd: () => void;
  #stage: "handshake" | "authenticate" | "complete";
  #server: SaslServer | undefined;
  /** The outcome of an asynchronous round, until `evaluate()` has returned it. */
  #round: SaslResult | "pending" | undefined;
  readonly #usedMechanisms = new Set<string>();
  #expiryMs = Infinity;
  #lastReauthenticationMs = -Infinity;
  #rawTokens = false;
  #hasSentApiVersions = false;

  constructor(options: FakeNodeOptions["sasl"], configs: FakeConfigValues, onRoundEnd: () => void) {
    this.#onRoundEnd = onRoundEnd;
    const { users, mechanisms } = options ?? {};
    const builtIn = users && {
      "PLAIN": () => (token: Uint8Array) => evaluatePlain(token, users),
      "SCRAM-SHA-512": () => startScramServer("SCRAM-SHA-512", users),
      "SCRAM-SHA-256": () => startScramServer("SCRAM-SHA-256", users),
    };
    this.#factories = new Map(Object.entries({ ...builtIn, ...mechanisms }));
    this.mechanisms = [...this.#factories.keys()];
    this.sessionLifetimeMs = Math.max(0, configs.getNumber("connections.max.reauth.ms"));
    this.#stage = options ? "handshake" : "complete";
  }

  get isAuthenticated(): boolean {
    return this.#stage === "complete" || this.principal !== null;
  }

  get canAuthenticate(): boolean {
    if (this.principal === null) return this.#stage !== "complete";
    // Re-authentication is allowed only if sessions have a limited lifetime (KIP-368).
    return this.sessionLifetimeMs > 0 &&
      this.nowMs - this.#lastReauthenticationMs >= MIN_REAUTHENTICATION_INTERVAL_MS;
  }

  /** Whether the next frame is a SASL token without a request header. */
  get expectsRawToken(): boolean {
    return this.#rawTokens && this.#server !== undefined;
  }

  start(mechanism: string, rawTokens: boolean): boolean {
    const createServer = this.#factories.get(mechanism);
    if (!createServer) return false;
    if (this.principal !== null) this.#lastReauthenticationMs = this.nowMs;
    this.#usedMechanisms.add(mechanism);
    this.#server = createServer();
    this.#rawTokens = rawTokens;
    this.#stage = "authenticate";
    return true;
  }

  evaluate(token: Uint8Array): SaslResult | "pending" | undefined {
    const result = this.#round ?? this.#startRound(token);
    if (result === "pending") {
      this.#round = result;
      return result;
    }
    this.#round = undefined;
    if (result?.principal === undefined) return result;
    this.#server = undefined;
    if (this.principal !== null && this.principal !== result.principal) {
      const users = `User.${this.principal}: User.${result.principal}`;
      return { error: `Cannot change principals during re-authentication from ${users}` };
    }
    this.principal = result.principal;
    this.#expiryMs = this.nowMs + (this.sessionLifetimeMs || Infinity);
    this.#stage = "complete";
    return result;
  }

  /** Records an ApiVersions response. Kafka allows only one before authentication. */
  markApiVersionsSent(): void {
    this.#hasSentApiVersions = true;
  }

  /**
   * Returns why a request is not allowed in the current state, or `undefined` if it is. The broker
   * closes the connection, after an ILLEGAL_SASL_STATE response if `sendsError` is set.
   */
  checkRequest(apiKey: number, name: string): { reason: string; sendsError: boolean } | undefined {
    const isHandshake = apiKey === ApiKey.SaslHandshake;
    if (this.#stage === "complete") {
      if (this.nowMs <= this.#expiryMs || isHandshake && this.canAuthenticate) return undefined;
      return { reason: `The SASL session expired before a ${name} request`, sendsError: false };
    }
    if (this.#usedMechanisms.size > 1) {
      return { reason: "Cannot change the mechanism during re-authentication", sendsError: false };
    }
    const isApiVersions = apiKey === ApiKey.ApiVersions;
    if (this.#stage === "handshake") {
      if (isHandshake || isApiVersions && !this.#hasSentApiVersions) return undefined;
      const request = isApiVersions ? "second ApiVersions" : name;
      return { reason: `Unexpected ${request} request before authentication`, sendsError: false };
    }
    if (apiKey === ApiKey.SaslAuthenticate) return undefined;
    return {
      reason: `Unexpected ${name} request between SaslHandshake and SaslAuthenticate`,
      sendsError: (isHandshake || isApiVersions) && this.principal === null,
    };
  }

  #startRound(token: Uint8Array): SaslResult | "pending" | undefined {
    const result = this.#server?.(token);
    if (!(result instanceof Promise)) return result;
    result.catch((error) => ({ error: `The SASL mechanism threw ${error}` })).then((outcome) => {
      this.#round = outcome;
      this.#onRoundEnd();
    });
    return "pending";
  }
}

/** Evaluates a PLAIN token (RFC 4616), with the error messages of Kafka's `PlainSaslServer`. */
function evaluatePlain(token: Uint8Array, users: Readonly<Record<string, string>>): SaslResult {
  const parts = new TextDecoder().decode(token).split("\0");
  if (parts.length !== 3) {
    return { error: `Invalid SASL/PLAIN response: expected 3 tokens, got ${parts.length}` };
  }
  const [authorizationId, username, password] = parts as [string, string, string];
  if (!Object.hasOwn(users, username) || users[username] !== password) {
    return { error: "Authentication failed: Invalid username or password" };
  }
  if (authorizationId !== "" && authorizationId !== username) {
    return {
      error:
        "Authentication failed: Client requested an authorization id that is different from username",
    };
  }
  return { principal: username };
}
