/**
 * The Kafka clients for Node and Bun, connected through `node:net` and `node:tls`, and the
 * cryptography for decrypting captures.
 *
 * @module
 */
import { createDecipheriv, createHmac } from "node:crypto";
import { lookup } from "node:dns/promises";
import { connect as connectTcp, type Socket } from "node:net";
import { checkServerIdentity, connect as connectTls } from "node:tls";
import type { TlsCrypto } from "./capture/tls/crypto.ts";
import { abortable } from "./client/dialers/abortable.ts";
import type { Dialer, Duplex } from "./client/dialers/dialer.ts";
import { pushDuplex } from "./client/dialers/push_duplex.ts";
import {
  splitTlsOption,
  TLS_CHECKS,
  type TlsOptions,
  untrustedCertificate,
} from "./client/dialers/tls.ts";
import {
  type BrokerClient,
  type BrokerOptions,
  connectBroker as connectBrokerWith,
} from "./client/promises/broker_client.ts";
import {
  type ClusterClient,
  type ClusterClientOptions,
  connectCluster as connectClusterWith,
} from "./client/promises/cluster_client.ts";
import { validateOptions } from "./protocol/options/validate.ts";

export { ClientError, type ClientErrorReason } from "./client/client_error.ts";
export type { Route } from "./client/cluster/mod.ts";
export type { TlsOptions } from "./client/dialers/tls.ts";
export type {
  BrokerClient,
  BrokerOptions,
  CallOptions,
  Client,
  ClusterClient,
  ClusterClientEvent,
  ClusterClientOptions,
} from "./client/promises/mod.ts";
export { parseRedirector } from "./client/redirect/mod.ts";
export { scram } from "./client/sasl/scram.ts";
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
export async function connectBroker(
  options: BrokerOptions & { readonly tls?: TlsOptions },
): Promise<BrokerClient> {
  const [tls, clientOptions] = splitTlsOption<BrokerOptions>(options);
  return await connectBrokerWith(nodeDialer(tls), clientOptions);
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
export async function connectCluster(
  options: ClusterClientOptions & { readonly tls?: TlsOptions },
): Promise<ClusterClient> {
  const [tls, clientOptions] = splitTlsOption<ClusterClientOptions>(options);
  return await connectClusterWith(nodeDialer(tls), clientOptions);
}

/**
 * Returns the dialer that this module's clients use. You need it only to wrap it in a dialer of your
 * own for `kafka-wire/client`.
 *
 * It resolves host names with the system resolver and keeps the resolver's order.
 *
 * @throws {OptionsError} If a TLS option is unknown or invalid.
 */
export function nodeDialer(tls: TlsOptions = {}): Dialer {
  validateOptions(tls, TLS_CHECKS);
  const { ca } = tls;
  return {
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
        autoSelectFamily: false, // The connection tries the addresses itself.
      });
      return await waitUntilOpen(socket, "connect", signal);
    },
    async secure(duplex, { serverName, verifyName, alpn }, signal) {
      const socket = connectTls({
        socket: (duplex as SocketDuplex).socket,
        ca: ca === undefined ? undefined : [ca].flat(),
        servername: serverName ?? undefined,
        ALPNProtocols: [...alpn],
        checkServerIdentity: (_, certificate) => checkServerIdentity(verifyName, certificate),
      });
      return await waitUntilOpen(socket, "secureConnect", signal).catch((error) => {
        throw isCertificateError(error?.code) ? untrustedCertificate(error.code, error) : error;
      });
    },
  };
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

const TAG_BYTES = 16;

/**
 * Implements the `tlsCrypto` option of `kafka-wire/capture` with `node:crypto`. It also works on
 * Deno.
 */
export const tlsCrypto: TlsCrypto = {
  hmac: (hash, key, data) => createHmac(hash, key).update(data).digest(),
  decrypt(cipher, key, nonce, additionalData, ciphertext) {
    // The three ciphers have the same methods, but each has its own overload.
    const decipher = createDecipheriv(cipher as "aes-128-gcm", key, nonce, {
      authTagLength: TAG_BYTES,
    });
    decipher.setAAD(additionalData);
    decipher.setAuthTag(ciphertext.subarray(-TAG_BYTES));
    const plaintext = decipher.update(ciphertext.subarray(0, -TAG_BYTES));
    try {
      decipher.final();
    } catch {
      return undefined;
    }
    // Decoded messages contain views of this array, and a Buffer's slice() does not copy.
    return new Uint8Array(plaintext.buffer, plaintext.byteOffset, plaintext.length);
  },
};
