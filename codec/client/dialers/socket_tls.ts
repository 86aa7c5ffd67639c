// Starts TLS with `node:tls`, which Deno and Bun imitate with rules of their own.

import {
  type Certificate,
  findDeno,
  findVersion,
  getSocketModule,
  type PeerCertificate,
  type PrivateKey,
  type TlsSocket,
} from "../../platform/sockets.ts";
import { OptionsError } from "../../protocol/options/options_error.ts";
import { findOptionIssues, throwOnErrors } from "../../protocol/options/validate.ts";
import { REISSUE } from "../errors/advice.ts";
import { ClientError } from "../errors/client_error.ts";
import { settingError } from "../machine/options.ts";
import { checkChain, checkHost, hideUnreadableChain, isSignedBy } from "./deno_certificates.ts";
import type { Dialer } from "./dialer.ts";
import { release } from "./release.ts";
import { findSocket, linkBackpressure, toSocket, waitUntilOpen } from "./socket_streams.ts";
import { findPemBlocks, TLS_CHECKS, type TlsOptions, untrustedCertificate } from "./tls.ts";

/**
 * The oldest releases whose `node:tls` passes our tests. Most earlier ones trust other authorities
 * besides `ca`, or ignore `minVersion`. Even without any settings, some accept a certificate for
 * another host if the broker's address is an IP address. So they get no TLS at all.
 */
const OLDEST_WITH_TLS = [["Deno", "2.8.0"], ["Bun", "1.4.5"]] as const;

/**
 * Returns the `secure` method of a dialer with these settings.
 *
 * @throws {OptionsError} If a setting is unknown or invalid, or the key cannot be used.
 */
export function createTlsStarter(tls: TlsOptions): Required<Dialer>["secure"] {
  throwOnErrors(findOptionIssues(tls, TLS_CHECKS, "tls"));
  const { servername, verifyHostname = true, minVersion = "TLSv1.2", maxVersion = "TLSv1.3" } = tls;
  if (minVersion > maxVersion) throw tlsError("minVersion", "it is newer than tls.maxVersion");
  const outdated = findOutdatedRuntime();
  if (outdated) return () => Promise.reject(outdated);
  const ca = tls.ca ? [tls.ca].flat().flatMap((it) => findPemBlocks(it, "CERTIFICATE")) : undefined;
  const trusted = ca && parseTrustStore(ca);
  const trustedOnDeno = findDeno() && trusted;
  const settings = {
    ...(trusted && { ca, allowPartialTrustChain: hasPartialChain(trusted) }),
    ...loadClientCertificate(tls),
    minVersion,
    maxVersion,
    rejectUnauthorized: true, // Otherwise NODE_TLS_REJECT_UNAUTHORIZED could turn it off.
  };
  return async (duplex, { serverName, verifyName }, signal) => {
    const { checkServerIdentity, connect } = getSocketModule("node:tls");
    const tcpSocket = findSocket(duplex) ?? toSocket(duplex);
    if (tcpSocket.destroyed) {
      // ECONNRESET is also what Node reports if the socket closes during the handshake.
      const error = new Error("The connection closed before the TLS handshake.");
      throw Object.assign(error, { code: "ECONNRESET" });
    }
    const socket = connect({
      ...settings,
      socket: tcpSocket,
      servername: servername ?? serverName ?? undefined,
      checkServerIdentity(_: string, peer: PeerCertificate) {
        const error = trustedOnDeno && checkChain(peer, trustedOnDeno);
        if (error || !verifyHostname) return error;
        return (findDeno() ? checkHost : checkServerIdentity)(servername ?? verifyName, peer);
      },
    });
    if (findDeno()) hideUnreadableChain(socket);
    else omitIssuers(socket);
    const secured = await waitUntilOpen(socket, "secureConnect", signal).catch((error) => {
      throw isCertificateError(error?.code) ? untrustedCertificate(findCode(error), error) : error;
    });
    if (findSocket(duplex)) return secured;
    linkBackpressure(socket, tcpSocket);
    // The streams below TLS can be those of a WebSocket, whose `close` must be waited for.
    return { ...secured, close: () => Promise.all([secured.close!(), release(duplex)]) };
  };
}

/**
 * After it has verified the chain, Node lists the issuers for `checkServerIdentity`, which does not
 * need them. It would loop for ever if two authorities in the trust store have signed each other.
 */
function omitIssuers(socket: TlsSocket): void {
  socket.getPeerCertificate = socket.getPeerCertificate.bind(socket, false);
}

/** Returns the error for a runtime that is too old for TLS. */
function findOutdatedRuntime(): ClientError | undefined {
  const toNumber = (version: string) =>
    (/(\d+)\.(\d+)\.(\d+)/.exec(version) ?? []).slice(1)
      .reduce((sum, part) => 1_000 * sum + Number(part), 0);
  for (const [runtime, oldest] of OLDEST_WITH_TLS) {
    const version = findVersion(runtime);
    if (version === undefined || toNumber(version) >= toNumber(oldest)) continue;
    const message = `${runtime} ${version} does not verify TLS connections reliably. ` +
      `Upgrade to ${runtime} ${oldest} or later.`;
    return new ClientError(message, { reason: "DIALER_UNSUPPORTED", code: "RUNTIME_TOO_OLD" });
  }
  return undefined;
}

function parseTrustStore(blocks: readonly string[]): Certificate[] {
  const { X509Certificate } = getSocketModule("node:crypto");
  try {
    return blocks.map((pem) => new X509Certificate(pem));
  } catch {
    throw tlsError("ca", "one of its certificates is damaged");
  }
}

/**
 * Returns whether a certificate in the store does not lead to a root there. Java trusts it anyway,
 * but OpenSSL needs `allowPartialTrustChain`. No other store gets that option, because OpenSSL then
 * takes the first trusted certificate for a root, and skips the constraints of those above it.
 */
function hasPartialChain(store: readonly Certificate[]): boolean {
  // Start with the roots. The loop also visits what it adds.
  const reached = new Set(store.filter((it) => isSignedBy(it, it)));
  for (const issuer of reached) {
    for (const it of store) if (!reached.has(it) && isSignedBy(it, issuer)) reached.add(it);
  }
  return reached.size < store.length;
}

/**
 * Returns the client's certificate and its decrypted key. It checks both before connecting, because
 * a TLS handshake with a bad key would fail without naming the cause.
 */
function loadClientCertificate(
  { cert, key, passphrase }: TlsOptions,
): { cert?: string; key?: string } {
  if (cert === undefined && key === undefined && passphrase === undefined) return {};
  if (key === undefined) throw tlsError("key", "it is required with a certificate or a passphrase");
  if (cert === undefined) throw tlsError("cert", "it is required with a private key");
  const [keyPem = ""] = findPemBlocks(key, "PRIVATE KEY");
  const chain = findPemBlocks(cert, "CERTIFICATE");
  const isEncrypted = /-----BEGIN ENCRYPTED|,ENCRYPTED/.test(keyPem);
  if (isEncrypted && passphrase === undefined) {
    throw tlsError("passphrase", "it is required because the key is encrypted (ssl.key.password)");
  }
  const { createPrivateKey, X509Certificate } = getSocketModule("node:crypto");
  let privateKey: PrivateKey;
  try {
    privateKey = createPrivateKey({ key: keyPem, ...(isEncrypted && { passphrase }) });
  } catch {
    if (!isEncrypted) throw tlsError("key", "the private key is damaged or of an unknown type");
    throw tlsError(
      "passphrase",
      "it does not decrypt the key. If it is correct, this runtime lacks the key's cipher: " +
        "run `openssl pkcs8 -topk8 -v2 aes-256-cbc -in FILE -out NEW_FILE`",
    );
  }
  let certificate: Certificate;
  try {
    certificate = new X509Certificate(chain[0]!);
  } catch {
    throw tlsError("cert", "the certificate is damaged");
  }
  if (!certificate.checkPrivateKey(privateKey)) {
    throw tlsError("key", "it does not belong to the first certificate of the chain");
  }
  const pair = { cert: chain.join(""), key: privateKey.export({ type: "pkcs8", format: "pem" }) };
  try {
    getSocketModule("node:tls").createSecureContext(pair);
  } catch (error) {
    const { code, message } = Object(error);
    // Any other problem shows when the client connects, and is reported then.
    if (/_TOO_(SMALL|WEAK)$/.test(code)) {
      throw tlsError("cert", `it is too weak (${message}). ${REISSUE}`);
    }
  }
  return pair;
}

/** Node has no code for a weak certificate, so OpenSSL's reason becomes the code. */
function findCode({ code, message }: Error & { code: string }): string {
  return message.endsWith(" too weak") ? message.toUpperCase().replaceAll(" ", "_") : code;
}

function tlsError(option: keyof TlsOptions, message: string): OptionsError {
  return new OptionsError([settingError("RANGE", `tls.${option}`, message)]);
}

/**
 * Matches Node's `ERR_TLS_CERT_*` codes and OpenSSL's verification codes, such as
 * `CERT_HAS_EXPIRED`, but not `ECONNRESET` or `ERR_SSL_WRONG_VERSION_NUMBER`.
 */
function isCertificateError(code: unknown): boolean {
  if (typeof code !== "string") return false;
  if (code === "UNSPECIFIED") return true; // Node has no code for some of OpenSSL's reasons.
  return code.startsWith("ERR_") ? code.startsWith("ERR_TLS_CERT") : /^[A-Z]+_/.test(code);
}
