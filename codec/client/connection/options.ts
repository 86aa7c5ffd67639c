import type { RedirectInput, Redirector } from "../redirect/decision.ts";
import type { SaslOptions } from "./sasl_options.ts";
import type { AddressFamily } from "./effects.ts";

/**
 * The settings of a connection. Each is named after its Kafka property in camelCase, so that
 * `connect.timeout.ms` is `connectTimeoutMs`. All times are in milliseconds.
 */
export interface ConnectionSettings {
  /** The time allowed for opening the socket, or `null` for no separate limit. Default 5000. */
  readonly connectTimeoutMs?: number | null;
  /** Lets the connect timeout double after each failure, up to this value. By default it is fixed. */
  readonly connectTimeoutMaxMs?: number;
  /** The time allowed for redirection, DNS, TCP, TLS and SASL together (KIP-601). Default 10000. */
  readonly socketConnectionSetupTimeoutMs?: number;
  /** The setup timeout doubles after each failure, up to this value. Default 30000. */
  readonly socketConnectionSetupTimeoutMaxMs?: number;
  /** The time to wait for a response before the connection is closed. Default 30000. */
  readonly requestTimeoutMs?: number;
  /** Closes the connection after this long without traffic; -1 disables it. Default 540000. */
  readonly connectionsMaxIdleMs?: number;
  /** The time to wait before reconnecting after the first failure. Default 50. */
  readonly reconnectBackoffMs?: number;
  /**
   * The backoff doubles after each failure, up to this value (KIP-144). Default 1000, or
   * `reconnectBackoffMs` if only that is set.
   */
  readonly reconnectBackoffMaxMs?: number;
  /** The maximum number of requests awaiting a response. Default 5. */
  readonly maxInFlightRequestsPerConnection?: number;
  /** The maximum size of a frame in bytes, without its length prefix. Default 104857600. */
  readonly receiveMaxFrameBytes?: number;
  /** Which of the resolved addresses to try. Default `"any"`. */
  readonly addressFamily?: AddressFamily;
}

/** The options of a {@linkcode Connection}. */
export interface ConnectionOptions extends ConnectionSettings {
  /** The broker's advertised host, before redirection. */
  readonly host: string;
  /** The broker's advertised port, before redirection. */
  readonly port: number;
  /** Seeds the jitter of timeouts and backoffs. Pass a random integer, or a fixed one in tests. */
  readonly seed: number;
  /**
   * The `client.id` sent in every request header. Default `"kafka-wire"`. Avoid `null`, with which
   * SyncGroup fails on Kafka 2.8.
   */
  readonly clientId?: string | null;
  /** The broker's node ID, or `null` (the default) if it is unknown, as for bootstrap servers. */
  readonly nodeId?: number | null;
  /** The cluster ID that the broker must confirm, together with `nodeId` (KIP-1242). */
  readonly clusterId?: string | null;
  /** What the connection is used for, for redirect rules. Default `"broker"`. */
  readonly purpose?: RedirectInput["purpose"];
  /** The broker's rack, for redirect rules. */
  readonly rack?: string | null;
  /** The broker's pod (KIP-1095), for redirect rules. */
  readonly pod?: string | null;
  /** Rewrites the advertised address before each attempt (`broker.redirector`). */
  readonly redirector?: Redirector | null;
  /**
   * Whether to encrypt the connection. Default `false`, but it is required together with `sasl`, so
   * that credentials are never sent unencrypted by accident.
   */
  readonly tls?: boolean;
  /**
   * How to authenticate. The connection implements PLAIN itself. For any other mechanism it needs
   * only the name, and emits an `evaluateChallenge` action for each token.
   */
  readonly sasl?: SaslOptions | { readonly mechanism: string };
  /** What the driver's transport can do. */
  readonly transport?: TransportCapabilities;
}

/** What a transport can do. This determines which actions a connection emits. */
export interface TransportCapabilities {
  /** Set to `false` if the transport connects by host name and needs no `resolve` action. */
  readonly resolve?: boolean;
  /** Whether TLS starts on an open socket (`"upgrade"`, the default) or as part of opening it. */
  readonly tls?: "upgrade" | "with-open";
  /** Set to `false` if the transport cannot override the TLS server name or the name to verify. */
  readonly tlsNames?: boolean;
}
