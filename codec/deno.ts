/**
 * The Kafka clients for Deno. The clients need the `--allow-net` permission, and use `node:net` and `node:tls`
 * because `Deno.startTls` cannot present a client certificate.
 *
 * @module
 */
import type { Dialer } from "./client/dialers/dialer.ts";
import type { TlsOptions } from "./client/dialers/tls.ts";
import type { BrokerClient } from "./client/promises/broker_client.ts";
import type { ClusterClient } from "./client/promises/cluster_client.ts";
import {
  type BrokerOptions,
  type ClusterClientOptions,
  connectBrokerWith,
  connectClusterWith,
} from "./client/promises/platform.ts";
import { nodeDialer } from "./node.ts";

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
export { readClientProperties } from "./node.ts";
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
export function connectBroker(options: BrokerOptions): Promise<BrokerClient> {
  return connectBrokerWith(denoDialer, options);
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
export function connectCluster(options: ClusterClientOptions): Promise<ClusterClient> {
  return connectClusterWith(denoDialer, options);
}

/**
 * Returns the dialer that this module's clients use. You need it only to wrap it in a dialer of your
 * own for `kafka-wire/client`, whose clients then need `tls: true` to use TLS.
 *
 * It connects by host name, so that `--allow-net` can list host names. As a result `addressFamily`
 * has no effect, and an unknown host fails as `UNREACHABLE`.
 *
 * @throws {OptionsError} If a TLS option is unknown or invalid, or the key cannot be used.
 */
export function denoDialer(tls: TlsOptions = {}): Dialer {
  const { resolve: _, ...dialer } = nodeDialer(tls);
  return dialer;
}
