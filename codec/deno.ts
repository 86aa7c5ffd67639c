/**
 * The Kafka clients for Deno, connected through `Deno.connect` and `Deno.startTls`. They need the
 * `--allow-net` permission.
 *
 * @module
 */
import { ClientError } from "./client/client_error.ts";
import { abortable } from "./client/dialers/abortable.ts";
import type { Dialer } from "./client/dialers/dialer.ts";
import {
  requireOneTlsName,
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
 * import { connectBroker } from "kafka-wire/deno";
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
  return await connectBrokerWith(denoDialer(tls), clientOptions);
}

/**
 * Connects to a cluster and fetches its metadata from one of the bootstrap servers. Connections to
 * the other brokers are opened when a call needs them.
 *
 * @throws {ClientError} If every bootstrap server fails, or after `defaultApiTimeoutMs`.
 * @throws {OptionsError} If an option is unknown or invalid.
 * @example
 * ```ts ignore
 * import { connectCluster } from "kafka-wire/deno";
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
  return await connectClusterWith(denoDialer(tls), clientOptions);
}

/**
 * Returns the dialer that this module's clients use. You need it only to wrap it in a dialer of your
 * own for `kafka-wire/client`.
 *
 * Deno resolves host names itself, so `addressFamily` has no effect and an unknown host fails as
 * `UNREACHABLE`. It cannot send one TLS server name and verify another (`TLS_NAMES_DIFFER`). After
 * an aborted TLS handshake, Deno keeps the socket until the peer sends data or disconnects.
 *
 * @throws {OptionsError} If a TLS option is unknown or invalid.
 */
export function denoDialer(tls: TlsOptions = {}): Dialer {
  validateOptions(tls, TLS_CHECKS);
  const { ca = [] } = tls;
  return {
    async open({ host, address, port }, signal) {
      try {
        const connection = await Deno.connect({ hostname: address ?? host, port, signal });
        connection.setNoDelay(true);
        return connection;
      } catch (error) {
        throw addErrorCode(error, "UNREACHABLE");
      }
    },
    async secure(duplex, names, signal) {
      requireOneTlsName(names);
      try {
        const connection = await Deno.startTls(duplex as Deno.TcpConn, {
          hostname: names.verifyName,
          caCerts: [ca].flat(),
          alpnProtocols: [...names.alpn],
        });
        await abortable(signal, connection.handshake(), () => connection.close());
        return connection;
      } catch (error) {
        throw addErrorCode(error, "TLS_HANDSHAKE");
      }
    },
  };
}

/**
 * Deno's DNS and TLS errors have no code, so this derives one from the message. For example,
 * "invalid peer certificate: UnknownIssuer" becomes `UnknownIssuer`. Other errors are unchanged.
 */
function addErrorCode(cause: unknown, reason: "UNREACHABLE" | "TLS_HANDSHAKE"): unknown {
  const { message } = Object(cause);
  const match = /(information|certificate|alert|type):? (\w[\w ]*)/.exec(message);
  if (!match) return cause;
  const code = match[2]!.replace(/ (\w?)/g, (_, letter) => letter.toUpperCase());
  if (match[1] === "certificate") return untrustedCertificate(code, cause);
  return new ClientError(message, { reason, code, cause });
}
