import { ClientError } from "../errors/client_error.ts";
import { getMessage } from "../machine/failure.ts";
import type { SaslExchange } from "../connection/sasl_authenticator.ts";
import {
  isAuthenticator,
  type OAuthBearerOptions,
  type SaslOptions,
} from "../connection/sasl_options.ts";
import { startScram } from "./scram.ts";

/** Starts an exchange for any mechanism but PLAIN, which `Connection` implements itself. */
export function startExchange(
  sasl: SaslOptions,
  signal: AbortSignal,
): SaslExchange {
  if (isAuthenticator(sasl)) return sasl.start(signal);
  if (sasl.mechanism === "OAUTHBEARER") return startOAuthBearer(sasl, signal);
  return startScram(sasl, crypto.randomUUID());
}

/** Sends the token as in RFC 7628, section 3.1. `SaslSession` handles an error challenge. */
function startOAuthBearer(options: OAuthBearerOptions, signal: AbortSignal): SaslExchange {
  return {
    async respond(challenge) {
      if (challenge !== null) return { token: new Uint8Array(0), done: true };
      const pairs = { auth: `Bearer ${await getToken(options, signal)}`, ...options.extensions };
      const fields = Object.entries(pairs).map(([name, value]) => `${name}=${value}\x01`);
      return { token: new TextEncoder().encode(`n,,\x01${fields.join("")}\x01`) };
    },
  };
}

async function getToken(options: OAuthBearerOptions, signal: AbortSignal): Promise<string> {
  let token: unknown;
  try {
    token = await options.token(signal);
  } catch (error) {
    throw new Error(`sasl.token() failed: ${getMessage(error)}`);
  }
  // RFC 6750 allows fewer characters, but validating the token is left to the broker.
  if (typeof token === "string" && /^[!-~]+$/.test(token)) return token;
  // The value may be a valid token with a line break, so it must not be shown.
  const found = typeof token !== "string" ? `a value of type ${typeof token}` : "another string";
  throw new ClientError(
    `the function sasl.token() must return a non-empty ASCII string without spaces, line breaks ` +
      `or "Bearer", but returned ${found}`,
    { reason: "AUTH_FAILED" },
  );
}
