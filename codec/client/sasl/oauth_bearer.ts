import { describeValue } from "../../protocol/options/validate.ts";
import type { SaslExchange } from "../connection/sasl_authenticator.ts";
import type { OAuthBearerOptions } from "../connection/sasl_options.ts";
import { ClientError } from "../errors/client_error.ts";
import { describeCallbackError } from "../machine/callback_errors.ts";

/**
 * Starts an OAUTHBEARER exchange, which sends the token in a single message (RFC 7628, section
 * 3.1). If the broker rejects the token, `SaslSession` handles its reply, so any challenge that
 * arrives here means success.
 */
export function startOAuthBearer(
  getToken: () => Promise<string>,
  extensions: OAuthBearerOptions["extensions"],
): SaslExchange {
  return {
    async respond(challenge) {
      if (challenge !== null) return { token: new Uint8Array(0), done: true };
      const pairs = { auth: `Bearer ${await getToken()}`, ...extensions };
      const fields = Object.entries(pairs).map(([name, value]) => `${name}=${value}\x01`);
      return { token: new TextEncoder().encode(`n,,\x01${fields.join("")}\x01`) };
    },
  };
}

/**
 * Returns whether a token is printable ASCII without spaces. RFC 6750 is stricter, but we leave the
 * rest of the validation to the broker.
 */
export function isBearerToken(token: unknown): token is string {
  return typeof token === "string" && /^[!-~]+$/.test(token);
}

/** Returns the result of the application's `token` function. */
export async function callTokenFunction(
  options: OAuthBearerOptions,
  signal: AbortSignal,
): Promise<string> {
  let token: unknown;
  try {
    token = await options.token(signal);
  } catch (cause) {
    const problem = `sasl.token() failed: ${describeCallbackError(cause)}`;
    throw new ClientError(problem, { reason: "TOKEN_UNAVAILABLE", cause });
  }
  if (isBearerToken(token)) return token;
  // The value may be a valid token with a line break, so it must not be shown.
  const found = token && typeof token === "string" ? "another string" : describeValue(token, true);
  throw new ClientError(
    `the function sasl.token() must return a non-empty ASCII string without spaces, line breaks ` +
      `or "Bearer", but returned ${found}`,
    { reason: "AUTH_FAILED" },
  );
}
