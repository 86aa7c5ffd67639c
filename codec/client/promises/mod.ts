/**
 * The promise-based clients for one broker and for a cluster, with SASL and the portable dialers.
 *
 * @module
 */
export { ClientError, type ClientErrorReason } from "../client_error.ts";
export type { Dial, Dialer, DialTarget, Duplex } from "../dialers/dialer.ts";
export type { TlsOptions } from "../dialers/tls.ts";
export { webSocketDialer, type WebSocketLike } from "../dialers/web_socket_dialer.ts";
export { workersDialer, type WorkersSocket } from "../dialers/workers_dialer.ts";
export { type ClientProperties, readClientProperties } from "../properties/read.ts";
export { type BrokerClient, type BrokerOptions, connectBroker } from "./broker_client.ts";
export type { AsyncDisposal, Client } from "./client.ts";
export type { Clock } from "./clock.ts";
export {
  type ClusterClient,
  type ClusterClientEvent,
  type ClusterClientOptions,
  connectCluster,
} from "./cluster_client.ts";
export type { CallOptions, ClientOptions } from "./options.ts";
