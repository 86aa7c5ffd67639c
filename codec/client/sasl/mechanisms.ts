import type { OptionIssue } from "../../protocol/options/options_error.ts";
import type { SaslAuthenticator, SaslExchange } from "../connection/sasl_authenticator.ts";
import {
  formatPlainToken,
  isAuthenticator,
  type OAuthBearerOptions,
  type PasswordOptions,
  type SaslOptions,
} from "../connection/sasl_options.ts";
import { settingError } from "../machine/options.ts";
import { callTokenFunction, startOAuthBearer } from "./oauth_bearer.ts";
import { startScram } from "./scram.ts";

/**
 * The `sasl` option as the driver uses it. Unlike `SaslOptions`, it has no case for OAuth's client
 * credentials, because `shareToken` has already replaced those with a `TokenCache`, which is a
 * `SaslAuthenticator`.
 */
export type SaslLogin = PasswordOptions | OAuthBearerOptions | SaslAuthenticator;

/** Returns an issue if the built-in SCRAM is selected, but cannot run in this environment. */
export function findScramConflicts(sasl: SaslOptions | undefined): OptionIssue[] {
  const isScram = sasl && !isAuthenticator(sasl) && sasl.mechanism.startsWith("SCRAM-");
  if (!isScram || globalThis.crypto?.subtle) return [];
  const message = "SCRAM needs Web Crypto (crypto.subtle), which this environment lacks. " +
    "In a browser, serve the page over HTTPS or from localhost, or let the tunnel log in";
  return [settingError("UNSUPPORTED", "sasl.mechanism", message)];
}

/** Starts an exchange for any mechanism. */
export function startExchange(sasl: SaslLogin, signal: AbortSignal): SaslExchange {
  if (isAuthenticator(sasl)) return sasl.start(signal);
  if (sasl.mechanism === "PLAIN") return startPlain(sasl);
  if (sasl.mechanism !== "OAUTHBEARER") return startScram(sasl, crypto.randomUUID());
  return startOAuthBearer(() => callTokenFunction(sasl, signal), sasl.extensions);
}

/** Starts PLAIN for a connection that lacks the password, and so cannot log in by itself. */
function startPlain({ username, password }: PasswordOptions): SaslExchange {
  const token = new TextEncoder().encode(formatPlainToken(username, password));
  return {
    respond: (challenge) =>
      Promise.resolve(challenge === null ? { token } : { token: new Uint8Array(0), done: true }),
  };
}
