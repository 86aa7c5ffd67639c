import {
  aFunction,
  anInteger,
  anObject,
  required,
  throwOnErrors,
  validateOptions,
} from "../../protocol/options/validate.ts";
import { isBytes } from "../../protocol/wire/mod.ts";
import type { ClusterEffect } from "../cluster/effects.ts";
import type { ConnectionEffect } from "../connection/effects.ts";
import type { ConnectionReport } from "../connection/inputs.ts";
import { DEFAULT_SETUP_TIMEOUT_MS } from "../connection/options.ts";
import type { SaslExchange } from "../connection/sasl_authenticator.ts";
import { type SaslOptions, validateSasl } from "../connection/sasl_options.ts";
import { ClientError } from "../errors/client_error.ts";
import { concealError, describeCallbackError } from "../machine/callback_errors.ts";
import { findScramConflicts, type SaslLogin, startExchange } from "../sasl/mechanisms.ts";
import { aClock, type Clock, systemClock } from "./clock.ts";
import { shareToken, TokenCache } from "./token_cache.ts";
import { type ActionOf, type Report, STATES_WITHOUT_TRANSPORT } from "./transport.ts";

/** The options of {@linkcode createSaslHandler}. */
export interface SaslHandlerOptions {
  /** The mechanism and its credentials. Pass the same value as to the machine. */
  readonly sasl: SaslOptions;
  /**
   * Receives each `saslToken` or `saslFailed` report, and must pass it to the machine. It is called
   * asynchronously, possibly after the attempt has ended, and the machine then ignores the report.
   * `connection` is set only for a `Cluster`. Do not log a report, because it contains credentials.
   */
  readonly onReport: (report: ConnectionReport & { readonly connection: string }) => void;
  /**
   * For OAuth's client credentials, called if the token endpoint is slow, or fails while the old
   * token is still valid. Neither fails a login.
   */
  readonly onTokenWarning?: ((error: ClientError) => void) | undefined;
  /**
   * For OAuth's client credentials, the machine's setup timeout in milliseconds. A request to the
   * token endpoint may take 70 % of it, but at least 7 seconds. Default 10000.
   */
  readonly socketConnectionSetupTimeoutMs?: number | undefined;
  /** For OAuth's client credentials, the source of time and timers. Default: the runtime's. */
  readonly clock?: Clock | undefined;
}

/** The login of one connection attempt. Each reauthentication starts a new exchange. */
interface Login {
  /** Aborts when the attempt has ended. */
  readonly controller: AbortController;
  exchange?: SaslExchange;
}

/**
 * Returns a function that performs the SASL logins of one `Connection` or `Cluster` that you drive
 * yourself. The ready-made clients use it too, so it supports every value of their `sasl` option:
 * PLAIN, SCRAM, OAUTHBEARER and your own mechanisms.
 *
 * Call the function with every effect of the machine. It responds to each `evaluateChallenge`
 * action with a report. It also reads the events, to cancel a request for an OAuth token that is no
 * longer needed, and to discard a token that a broker has rejected.
 *
 * @throws {OptionsError} If an option is unknown or invalid. A failed login does not throw, but
 *   ends in the machine's `disconnected` event.
 * @example
 * ```ts
 * import { Connection, type ConnectionInput, createSaslHandler } from "kafka-wire/client-parts";
 *
 * const sasl = { mechanism: "SCRAM-SHA-512", username: "alice", password: "secret" } as const;
 * const connection = new Connection({ host: "10.0.0.1", port: 9093, seed: 1, tls: true, sasl });
 * const handleSasl = createSaslHandler({ sasl, onReport: handle });
 *
 * function handle(input: ConnectionInput): void {
 *   connection.handle(input, performance.now());
 *   for (let effect; (effect = connection.poll());) {
 *     handleSasl(effect);
 *     // Perform the actions on the socket here.
 *   }
 * }
 * ```
 */
export function createSaslHandler(
  options: SaslHandlerOptions,
): (effect: ConnectionEffect | ClusterEffect) => void {
  validateOptions(options, {
    sasl: { ...required(anObject()), secret: true },
    onReport: required(aFunction),
    onTokenWarning: aFunction,
    socketConnectionSetupTimeoutMs: anInteger(1),
    clock: aClock,
  });
  validateSasl(options.sasl);
  throwOnErrors(findScramConflicts(options.sasl));
  const { onReport, onTokenWarning, clock = systemClock } = options;
  const setupTimeoutMs = options.socketConnectionSetupTimeoutMs ?? DEFAULT_SETUP_TIMEOUT_MS;
  const sasl = shareToken(options.sasl, clock, setupTimeoutMs, onTokenWarning);
  const logins = new Map<string, Login>();

  return (effect) => {
    // The effects of a single `Connection` lack this field, so their login has the key `undefined`.
    const { connection } = effect as { readonly connection: string };
    if (effect.type === "evaluateChallenge") {
      const login = logins.get(connection) ?? { controller: new AbortController() };
      logins.set(connection, login);
      void evaluateChallenge(sasl, login, effect)
        .then((report) => onReport({ ...report, attempt: effect.attempt, connection }));
    } else if (effect.type === "stateChanged" && STATES_WITHOUT_TRANSPORT.includes(effect.to)) {
      const login = logins.get(connection);
      logins.delete(connection);
      login?.controller.abort(new Error("The connection attempt has ended."));
    } else if (effect.type === "disconnected" && effect.reason === "AUTH_FAILED") {
      if (sasl instanceof TokenCache) sasl.handleRejectedLogin();
    }
  };
}

/** Returns the report for one round of a login. Never rejects. */
async function evaluateChallenge(
  sasl: SaslLogin,
  login: Login,
  { mechanism, round, challenge }: ActionOf<"evaluateChallenge">,
): Promise<Report> {
  // Without this check, a connection that was configured for SCRAM could send a PLAIN password.
  if (mechanism !== sasl.mechanism) {
    const message = `the connection uses ${mechanism}, but its SASL handler uses ${sasl.mechanism}`;
    return { type: "saslFailed", round, message };
  }
  try {
    if (round === 0) login.exchange = startExchange(sasl, login.controller.signal);
    const { token, done } = await login.exchange!.respond(challenge);
    if (!isBytes(token)) {
      throw new ClientError("The SASL token must be a Uint8Array.", { reason: "AUTH_FAILED" });
    }
    return { type: "saslToken", round, token, ...(done && { done: true }) };
  } catch (error) {
    // A failure in round 0 is worth retrying, unless the mechanism says that it is final. No
    // credentials have been sent yet, so the broker has rejected nothing, and a retry cannot lock
    // an account.
    const isFinal = error instanceof ClientError && error.reason === "AUTH_FAILED";
    const retriable = round === 0 && !isFinal;
    const subject = error instanceof ClientError ? "" : `the mechanism ${mechanism} failed: `;
    const message = subject + describeCallbackError(error);
    const original = error instanceof ClientError ? error.cause : error;
    const details = original !== undefined && { cause: concealError(original) };
    return { type: "saslFailed", round, message, retriable, ...details };
  }
}
