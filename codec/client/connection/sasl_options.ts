import { OptionsError } from "../../protocol/options/options_error.ts";
import {
  aBoolean,
  aFunction,
  anObject,
  anyValue,
  aString,
  type Check,
  type Checks,
  findOptionIssues,
  invalidOption,
  oneOf,
  required,
  throwOnErrors,
} from "../../protocol/options/validate.ts";
import { anId } from "../machine/options.ts";
import type { SaslAuthenticator } from "./sasl_authenticator.ts";

/** How a client authenticates with SASL: a built-in mechanism and its credentials, or your own. */
export type SaslOptions =
  | PasswordOptions
  | OAuthClientCredentialsOptions
  | OAuthBearerOptions
  | SaslAuthenticator;

/**
 * Credentials for PLAIN (RFC 4616), which sends the password itself, or for SCRAM (RFC 5802, RFC
 * 7677). As in Kafka, they are encoded as UTF-8 without SASLprep.
 */
export interface PasswordOptions {
  /** The name of the mechanism. */
  readonly mechanism: "PLAIN" | "SCRAM-SHA-256" | "SCRAM-SHA-512";
  /** The user name, or the ID of a delegation token. */
  readonly username: string;
  /** The password, or the HMAC of a delegation token in base64. */
  readonly password: string;
  /** For SCRAM, whether the credentials are a delegation token (`tokenauth`, KIP-48). */
  readonly delegationToken?: boolean | undefined;
}

/**
 * OAUTHBEARER with tokens from OAuth's client credentials flow (RFC 6749, KIP-768). The client
 * requests a token with the global `fetch`, shares it among its connections and renews it before it
 * expires.
 *
 * If the endpoint cannot be reached or responds with status 408, 429 or 5xx, a login fails with
 * `TOKEN_UNAVAILABLE` and is retried. After an HTTP redirect or any other error status, it fails
 * with `AUTH_FAILED`. Neither happens while the previous token is still valid. The client then logs
 * in with that token, and only emits a `retrying` warning.
 */
export interface OAuthClientCredentialsOptions {
  /** The name of the mechanism. */
  readonly mechanism: "OAUTHBEARER";
  /**
   * The `https:` or `http:` URL that issues the tokens (`sasl.oauthbearer.token.endpoint.url`).
   * With `http:`, the secret is sent unencrypted. The `tls` option does not apply to it.
   */
  readonly tokenEndpointUrl: string;
  /** The application's ID at the identity provider. It is unrelated to Kafka's `client.id`. */
  readonly clientId: string;
  /** The application's secret, which is sent with HTTP Basic authentication. */
  readonly clientSecret: string;
  /** The scopes to request, separated by spaces (`sasl.oauthbearer.scope`). */
  readonly scope?: string | undefined;
  /**
   * Whether to URL-encode the client ID, the secret and the scope
   * (`sasl.oauthbearer.header.urlencode`). An endpoint that follows RFC 6749 needs this if any of
   * them contains `+` or `%`, or if the ID contains `:`. Default `false`, as in Java.
   */
  readonly headerUrlencode?: boolean | undefined;
  /** SASL extensions to send with the token (KIP-342), such as Confluent's `logicalCluster`. */
  readonly extensions?: { readonly [name: string]: string } | undefined;
}

/** OAUTHBEARER (RFC 7628, KIP-255) with tokens from a function of your own. */
export interface OAuthBearerOptions {
  /** The name of the mechanism. */
  readonly mechanism: "OAUTHBEARER";
  /**
   * Returns an access token. It is called for every new connection and every re-authentication, so
   * cache the token if it is expensive to get, and replace it well before it expires.
   *
   * If it throws, the connection fails with `TOKEN_UNAVAILABLE` and is retried with backoff. If it
   * is still pending at `socketConnectionSetupTimeoutMs`, the connection fails with `SETUP_TIMEOUT`
   * and `signal` aborts.
   */
  readonly token: (signal: AbortSignal) => string | PromiseLike<string>;
  /** SASL extensions to send with the token (KIP-342), such as Confluent's `logicalCluster`. */
  readonly extensions?: { readonly [name: string]: string } | undefined;
}

/**
 * Accepts a user name or a password. It must not contain NUL, which PLAIN uses as its separator and
 * SCRAM forbids.
 */
const aCredential: Check = {
  expected: "a non-empty string without NUL characters",
  test: (value) => typeof value === "string" && value !== "" && !value.includes("\0"),
  required: true,
  secret: true,
};

/**
 * Accepts SASL extensions in the grammar of RFC 7628, section 3.1. The name `auth` is reserved for
 * the token.
 */
const anExtensionMap: Check = {
  expected: 'an object whose names are letters other than "auth" and whose values are ASCII text',
  test: (value) =>
    anObject().test(value) &&
    Object.entries(value as object).every(([name, text]) =>
      /^[A-Za-z]+$/.test(name) && name !== "auth" &&
      typeof text === "string" && /^[ -~\t\r\n]+$/.test(text)
    ),
  secret: true,
};

/** A URL with credentials is rejected here, because `fetch` would quote them in its own error. */
const anEndpointUrl: Check = {
  expected: "an https: or http: URL without a user name or password",
  test(value) {
    try {
      const { protocol, username, password } = new URL(value as string);
      return typeof value === "string" && /^https?:$/.test(protocol) && !username && !password;
    } catch {
      return false;
    }
  },
  required: true,
  secret: true,
};

export const CLIENT_CREDENTIALS: Checks<OAuthClientCredentialsOptions> = {
  mechanism: aString,
  tokenEndpointUrl: anEndpointUrl,
  clientId: aCredential,
  clientSecret: aCredential,
  scope: aString,
  headerUrlencode: aBoolean,
  extensions: anExtensionMap,
};

const MECHANISMS = /* @__PURE__ */ (() => {
  const mechanism = aString;
  const plain = { mechanism, username: aCredential, password: aCredential };
  const scram: Checks<PasswordOptions> = { ...plain, delegationToken: aBoolean };
  const token = { ...required(aFunction), secret: true };
  const oauth: Checks<OAuthBearerOptions> = { mechanism, token, extensions: anExtensionMap };
  return new Map<string, { readonly [name: string]: Check }>([
    ["PLAIN", plain],
    ["SCRAM-SHA-256", scram],
    ["SCRAM-SHA-512", scram],
    ["OAUTHBEARER", oauth],
  ]);
})();

/**
 * Returns whether `sasl` is the application's own mechanism, and not the options of a built-in one.
 */
export function isAuthenticator(sasl: object): sasl is SaslAuthenticator {
  return aFunction.test((sasl as SaslAuthenticator).start);
}

/** Returns whether `sasl` has OAuth client credentials, with which the client requests tokens. */
export function hasClientCredentials(sasl: SaslOptions): sasl is OAuthClientCredentialsOptions {
  return sasl.mechanism === "OAUTHBEARER" && (sasl as OAuthBearerOptions).token === undefined &&
    !isAuthenticator(sasl);
}

/**
 * Throws an `OptionsError` unless `sasl` has what its mechanism needs, and otherwise returns it.
 */
export function validateSasl(sasl: SaslOptions): SaslOptions {
  if (isAuthenticator(sasl)) return validateMechanismName(sasl);
  const checks = hasClientCredentials(sasl) ? CLIENT_CREDENTIALS : MECHANISMS.get(sasl.mechanism);
  const expected = `${
    oneOf(...MECHANISMS.keys()).expected
  } (another mechanism needs a start() method)`;
  if (!checks) throw new OptionsError([invalidOption("sasl.mechanism", expected, sasl.mechanism)]);
  // An option of another mechanism, such as `token`, counts as left out if it is `undefined`.
  const unset = Object.entries(sasl).filter(([, value]) => value === undefined);
  const ignored = Object.fromEntries(unset.map(([name]) => [name, anyValue]));
  throwOnErrors(findOptionIssues(sasl, { ...ignored, ...checks }, "sasl"));
  return sasl;
}

/**
 * Checks only the name of the mechanism. That is all a connection needs if the application or its
 * driver implements the mechanism.
 */
export function validateMechanismName(sasl: SaslOptions): SaslOptions {
  if (anId.test(sasl.mechanism)) return sasl;
  throw new OptionsError([
    invalidOption("sasl.mechanism", "the name of a mechanism", sasl.mechanism),
  ]);
}

/** What a connection keeps of the `sasl` option. */
export interface HiddenSasl {
  readonly mechanism: string;
  /**
   * Returns the PLAIN token. It is `undefined` unless the connection performs PLAIN itself. It is a
   * function so that logging the connection does not print the password.
   */
  readonly getPlainToken: (() => string) | undefined;
}

/** Returns what a connection needs of the `sasl` option, in a form that is safe to log. */
export function hideCredentials(sasl: { readonly mechanism: string }): HiddenSasl {
  const { mechanism, username, password } = sasl as PasswordOptions;
  const isPlain = mechanism === "PLAIN" && password !== undefined && !isAuthenticator(sasl);
  const getPlainToken = isPlain ? () => formatPlainToken(username, password) : undefined;
  return Object.freeze({ mechanism, getPlainToken });
}

/** Returns the token of PLAIN (RFC 4616), with an empty authorization identity. */
export function formatPlainToken(username: string, password: string): string {
  return `\0${username}\0${password}`;
}
