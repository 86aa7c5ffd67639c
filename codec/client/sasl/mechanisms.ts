import type { SaslAuthenticator, SaslExchange } from "../connection/sasl_authenticator.ts";
import {
  isAuthenticator,
  type OAuthBearerOptions,
  type PasswordOptions,
} from "../connection/sasl_options.ts";
import { callTokenFunction, startOAuthBearer } from "./oauth_bearer.ts";
import { startScram } from "./scram.ts";

/**
 * The `sasl` option as the driver uses it. Unlike `SaslOptions`, it has no case for OAuth's client
 * credentials, because `shareToken` has already replaced those with a `TokenCache`, which is a
 * `SaslAuthenticator`.
 */
export type SaslLogin = PasswordOptions | OAuthBearerOptions | SaslAuthenticator;

/** Starts an exchange for any mechanism but PLAIN, which `Connection` implements itself. */
export function startExchange(sasl: SaslLogin, signal: AbortSignal): SaslExchange {
  if (isAuthenticator(sasl)) return sasl.start(signal);
  if (sasl.mechanism !== "OAUTHBEARER") return startScram(sasl, crypto.randomUUID());
  return startOAuthBearer(() => callTokenFunction(sasl, signal), sasl.extensions);
}
