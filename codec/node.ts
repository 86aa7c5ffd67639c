/**
 * The Kafka clients for Node and Bun, connected through `node:net` and `node:tls`.
 *
 * @module
 */
import { createPrivateKey, type KeyObject, X509Certificate } from "node:crypto";
import { lookup } from "node:dns/promises";
import { closeSync, openSync, readSync } from "node:fs";
import { connect as connectTcp, type Socket } from "node:net";
import { parseClusterSettings } from "./client/cluster/settings.ts";
import { abortable } from "./client/dialers/abortable.ts";
import type { Dialer, Duplex } from "./client/dialers/dialer.ts";
import { pushDuplex } from "./client/dialers/push_duplex.ts";
import { TLS_CHECKS, type TlsOptions, toText, untrustedCertificate } from "./client/dialers/tls.ts";
import { settingError } from "./client/machine/settings.ts";
import type { BrokerClient } from "./client/promises/broker_client.ts";
import type { ClusterClient } from "./client/promises/cluster_client.ts";
import {
  type BrokerOptions,
  type ClusterClientOptions,
  connectBrokerWith,
  connectClusterWith,
} from "./client/promises/platform.ts";
import { parsePropertiesFile } from "./client/properties/file.ts";
import { parseSecurityProperties } from "./client/properties/security.ts";
import type { SaslOptions } from "./client/sasl/options.ts";
import { type OptionIssue, OptionsError } from "./protocol/options/options_error.ts";
import {
  anyValue,
  findOptionIssues,
  throwOnErrors,
  validateOptions,
} from "./protocol/options/validate.ts";

export { ClientError, type ClientErrorReason } from "./client/client_error.ts";
export type { Route } from "./client/cluster/mod.ts";
export type { TlsOptions } from "./client/dialers/tls.ts";
export type {
  BrokerClient,
  CallOptions,
  Client,
  ClusterClient,
  ClusterClientEvent,
} from "./client/promises/mod.ts";
export type { BrokerOptions, ClusterClientOptions } from "./client/promises/platform.ts";
export { parseRedirector } from "./client/redirect/mod.ts";
export type { SaslOptions } from "./client/sasl/options.ts";
export { OptionsError } from "./protocol/options/options_error.ts";
export { DecodeError, EncodeError } from "./protocol/wire/mod.ts";

/**
 * Connects to one broker, authenticates, and fetches the API versions that it supports.
 *
 * @throws {ClientError} If the connection fails. With `retry`, only if the failure is not retriable.
 * @throws {OptionsError} If an option is unknown or invalid.
 * @example
 * ```ts ignore
 * import { Metadata } from "kafka-wire/messages/metadata";
 * import { connectBroker } from "kafka-wire/node";
 *
 * const client = await connectBroker({ host: "localhost", port: 9092, connectTimeoutMs: 2_000 });
 * const { brokers } = await client.call(Metadata, { topics: [] });
 * await client.close();
 * ```
 */
export function connectBroker(options: BrokerOptions): Promise<BrokerClient> {
  return connectBrokerWith(nodeDialer, options);
}

/**
 * Connects to a cluster and fetches its metadata from one of the bootstrap servers. Connections to
 * the other brokers are opened when a call needs them.
 *
 * @throws {ClientError} If every bootstrap server fails, or after `defaultApiTimeoutMs`.
 * @throws {OptionsError} If an option is unknown or invalid.
 * @example
 * ```ts ignore
 * import { connectCluster } from "kafka-wire/node";
 *
 * const client = await connectCluster({ bootstrapServers: "broker-1:9092,broker-2:9092" });
 * console.log(client.view().nodes);
 * await client.close();
 * ```
 */
export function connectCluster(options: ClusterClientOptions): Promise<ClusterClient> {
  return connectClusterWith(nodeDialer, options);
}

/**
 * Reads a Kafka `client.properties` file, and returns options to spread into `connectCluster` or
 * `connectBroker`.
 *
 * It reads the properties that `parseClusterProperties` reads, and PEM trust stores and key stores,
 * inline or by location (KIP-651). As in Kafka, the file is ISO 8859-1, and locations are relative
 * to the working directory.
 *
 * It is synchronous on purpose: spreading a promise by mistake would drop every security setting.
 *
 * @param options `sasl` replaces the file's `sasl.*` properties, for a mechanism that needs code.
 * @throws {OptionsError} If a file cannot be read, a value is invalid, or a security setting cannot
 *   be applied. For a JKS or PKCS12 store, the message has the commands that convert it.
 * @example
 * ```ts ignore
 * import { connectCluster, readClientProperties } from "kafka-wire/node";
 *
 * const client = await connectCluster({
 *   bootstrapServers: "broker-1:9093",
 *   ...readClientProperties("client.properties"),
 * });
 * ```
 */
export function readClientProperties(
  path: string | URL,
  options: { readonly sasl?: SaslOptions } = {},
): ClusterClientOptions {
  validateOptions(options, { sasl: anyValue });
  let text: string;
  try {
    text = readFile(path);
  } catch (error) {
    throw new OptionsError([settingError("FILE", "properties file", (error as Error).message)]);
  }
  const properties = parsePropertiesFile(text);
  const issues: OptionIssue[] = [];
  const security = parseSecurityProperties(properties, issues, { readFile, sasl: options.sasl });
  return { ...parseClusterSettings(properties, issues), ...security };
}

const MAX_FILE_BYTES = 4 << 20;

/** Reads a small file or a pipe as ISO 8859-1. */
function readFile(path: string | URL): string {
  const bytes = new Uint8Array(MAX_FILE_BYTES + 1);
  let length = 0;
  let file: number | undefined;
  try {
    file = openSync(path, "r");
    for (let count; (count = readSync(file, bytes, length, bytes.length - length, null)) > 0;) {
      if ((length += count) > MAX_FILE_BYTES) throw new Error("it is larger than 4 MiB");
    }
  } catch (error) {
    const { code, message } = Object(error);
    // A path of several lines is probably a key or the contents of the file.
    const name = /\n|-----/.test(String(path)) ? "the file" : JSON.stringify(String(path));
    throw new Error(`cannot read ${name}: ${code ?? message}`);
  } finally {
    if (file !== undefined) closeSync(file);
  }
  // TextDecoder's "latin1" is Windows-1252.
  return Array.from(bytes.subarray(0, length), (byte) => String.fromCharCode(byte)).join("");
}

/**
 * Returns the dialer that this module's clients use. You need it only to wrap it in a dialer of your
 * own for `kafka-wire/client`, whose clients then need `tls: true` to use TLS.
 *
 * It resolves host names with the system resolver and keeps the resolver's order.
 *
 * @throws {OptionsError} If a TLS option is unknown or invalid, or the key cannot be used.
 */
export function nodeDialer(tls: TlsOptions = {}): Dialer {
  throwOnErrors(findOptionIssues(tls, TLS_CHECKS, "tls"));
  const { ca, verifyHostname = true, minVersion = "TLSv1.2", maxVersion = "TLSv1.3" } = tls;
  if (minVersion > maxVersion) throw tlsError("minVersion", "it is newer than tls.maxVersion");
  const settings = {
    ...(ca && { ca: [ca].flat().map(toText) }),
    ...loadClientCertificate(tls),
    minVersion,
    maxVersion,
    rejectUnauthorized: true, // Otherwise NODE_TLS_REJECT_UNAUTHORIZED could turn it off.
  };
  return {
    requiresTls: Object.keys(tls).length > 0,
    async resolve(host) {
      const results = await lookup(host, { all: true, verbatim: true });
      return results.map(({ address }) => address);
    },
    async open({ host, address, port }, signal) {
      const socket = connectTcp({
        host: address ?? host,
        port,
        noDelay: true,
        allowHalfOpen: true,
        autoSelectFamily: address === null, // Otherwise the connection tries each address itself.
      });
      return await waitUntilOpen(socket, "connect", signal);
    },
    async secure(duplex, { serverName, verifyName, alpn }, signal) {
      // Loaded on first use, because on Node 24 it takes as long to import as the whole client.
      const { checkServerIdentity, connect: connectTls } = await import("node:tls");
      const { socket: tcpSocket } = duplex as SocketDuplex;
      if (tcpSocket.destroyed) {
        // Node uses the same code for a disconnect during the handshake.
        const error = new Error("The connection closed before the TLS handshake.");
        throw Object.assign(error, { code: "ECONNRESET" });
      }
      const socket = connectTls({
        ...settings,
        socket: tcpSocket,
        servername: serverName ?? undefined,
        ALPNProtocols: [...alpn],
        checkServerIdentity: (_, certificate) =>
          verifyHostname ? checkServerIdentity(verifyName, certificate) : undefined,
      });
      return await waitUntilOpen(socket, "secureConnect", signal).catch((error) => {
        throw isCertificateError(error?.code) ? untrustedCertificate(error.code, error) : error;
      });
    },
  };
}

/** Decrypts and checks the key now, because a handshake would fail without naming the cause. */
function loadClientCertificate(
  { cert, key, passphrase }: TlsOptions,
): { cert?: string; key?: string } {
  if (cert === undefined && key === undefined && passphrase === undefined) return {};
  if (key === undefined) throw tlsError("key", "it is required with tls.cert and tls.passphrase");
  if (cert === undefined) throw tlsError("cert", "it is required with tls.key");
  const isEncrypted = /-----BEGIN ENCRYPTED|,ENCRYPTED/.test(toText(key));
  if (isEncrypted && passphrase === undefined) {
    throw tlsError("passphrase", "it is required because the key is encrypted (ssl.key.password)");
  }
  let privateKey: KeyObject;
  try {
    privateKey = createPrivateKey({ key: toText(key), ...(isEncrypted && { passphrase }) });
  } catch {
    if (!isEncrypted) throw tlsError("key", "the private key is damaged or of an unknown type");
    throw tlsError(
      "passphrase",
      "it does not decrypt the key. If it is correct, this runtime lacks the key's cipher: " +
        "run `openssl pkcs8 -topk8 -v2 aes-256-cbc -in key.pem -out new-key.pem`",
    );
  }
  let certificate: X509Certificate;
  try {
    certificate = new X509Certificate(toText(cert));
  } catch {
    throw tlsError("cert", "the certificate is damaged");
  }
  if (!certificate.checkPrivateKey(privateKey)) {
    throw tlsError("key", "it does not belong to the first certificate in tls.cert");
  }
  return { cert: toText(cert), key: `${privateKey.export({ type: "pkcs8", format: "pem" })}` };
}

function tlsError(option: keyof TlsOptions, message: string): OptionsError {
  return new OptionsError([settingError("RANGE", `tls.${option}`, message)]);
}

/** Keeps the socket next to its streams, because `secure` needs it. */
interface SocketDuplex extends Duplex {
  readonly socket: Socket;
}

async function waitUntilOpen(
  socket: Socket,
  event: "connect" | "secureConnect",
  signal: AbortSignal,
): Promise<SocketDuplex> {
  const duplex = pushDuplex(({ receive, end, fail }) => {
    socket.on("error", fail).on("end", end).on("close", end);
    return socket.pause().on("data", ({ buffer, byteOffset, length }: Uint8Array) => {
      // Decoded byte fields are views of this chunk. They should be plain arrays on every runtime.
      if (!receive(new Uint8Array(buffer, byteOffset, length))) socket.pause();
    });
  });
  const opened = new Promise((resolve, reject) => socket.on(event, resolve).on("error", reject));
  await abortable(signal, opened, () => socket.destroy());
  return { ...duplex, socket };
}

/**
 * Matches Node's `ERR_TLS_CERT_*` codes and OpenSSL's verification codes, such as
 * `CERT_HAS_EXPIRED`, but not `ECONNRESET` or `ERR_SSL_WRONG_VERSION_NUMBER`.
 */
function isCertificateError(code: unknown): boolean {
  if (typeof code !== "string") return false;
  return code.startsWith("ERR_") ? code.startsWith("ERR_TLS_CERT") : /^[A-Z]+_/.test(code);
}
