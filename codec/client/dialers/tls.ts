// TLS options and errors that several dialers share.

import {
  anArrayOf,
  anObject,
  aString,
  type Checks,
  either,
  findOptionIssues,
  invalidOption,
  throwOnErrors,
} from "../../protocol/options/validate.ts";
import { ClientError } from "../client_error.ts";
import type { TlsNames } from "../connection/effects.ts";

/** TLS settings for Node and Deno. They require `securityProtocol` to be `SSL` or `SASL_SSL`. */
export interface TlsOptions {
  /**
   * The certificate authorities to trust, as PEM text. Node trusts them instead of its default
   * authorities; Deno trusts them in addition.
   */
  readonly ca?: string | readonly string[];
}

/**
 * Separates the `tls` option of a platform entry from the options of the portable client.
 *
 * @throws {OptionsError} If `tls` is invalid, or the connection would not be encrypted.
 */
export function splitTlsOption<Options extends { readonly securityProtocol?: string }>(
  options: Options & { readonly tls?: TlsOptions },
): [TlsOptions | undefined, Options] {
  // The client reports these options as invalid.
  if (!anObject().test(options)) return [undefined, options];
  const { tls, ...clientOptions } = options;
  if (tls !== undefined) {
    const issues = findOptionIssues(tls, TLS_CHECKS, "tls");
    const { securityProtocol = "PLAINTEXT" } = options;
    if (securityProtocol !== "SSL" && securityProtocol !== "SASL_SSL") {
      const expected = '"SSL" or "SASL_SSL" because the tls option is set';
      issues.push(invalidOption("securityProtocol", expected, securityProtocol));
    }
    throwOnErrors(issues);
  }
  return [tls, clientOptions as unknown as Options];
}

/** The valid values of {@linkcode TlsOptions}. */
export const TLS_CHECKS: Checks<TlsOptions> = { ca: either(aString, anArrayOf(aString)) };

/** Throws if the SNI name differs from the name to verify, which only Node supports. */
export function requireOneTlsName({ serverName, verifyName }: TlsNames): void {
  if (serverName === null || serverName === verifyName) return;
  throw new ClientError(
    `Cannot send "${serverName}" as the TLS server name and verify "${verifyName}": ` +
      "this runtime uses one name for both.",
    { reason: "TLS_HANDSHAKE", code: "TLS_NAMES_DIFFER" },
  );
}

/** Returns the error for a certificate that is expired, untrusted or issued for another name. */
export function untrustedCertificate(code: string, cause: unknown): ClientError {
  const message = `The broker's certificate is not trusted (${code}).`;
  return new ClientError(message, { reason: "TLS_IDENTITY", code, cause });
}
