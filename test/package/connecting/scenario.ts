import type { SaslOptions, TlsOptions } from "../../../mod.ts";
import type { Identity } from "../../support/certificates.ts";

/** What a runtime is, or has. */
export type Trait =
  | "Node"
  | "Deno"
  | "Bun"
  | "workerd"
  | "Chromium"
  | "Java"
  /** Node, Deno or Bun, in a release with which the library allows TLS. */
  | "node:tls"
  | "too old for TLS"
  /** Deno with a list of hosts in `--allow-net`. It plays fewer scenarios than "Deno". */
  | "list of hosts"
  | "oldest Deno"
  | "insecure page";

/** One attempt to connect. */
export interface Scenario {
  /** It is played on the runtimes that have any of these traits. */
  readonly on: readonly Trait[];
  readonly server?: Server;
  readonly client?: Client;
  /** The outcome on Node: "connected", or the reason and the message of the error. */
  readonly outcome: RegExp;
  readonly differences?: readonly Difference[];
}

export type Scenarios = Readonly<Record<string, Scenario>>;

/** What the client finds at its port. By default, that is a broker without TLS or SASL. */
export interface Server {
  /** The state of the port on 127.0.0.1. If it is "slow", a TCP handshake takes about a second. */
  readonly port?: "closed" | "silent" | "slow";
  /** Makes the same port silent on 127.0.0.2 and 127.0.0.3, where it is otherwise closed. */
  readonly hasSilentNeighbours?: boolean;
  /** Turns TLS on. The server's own certificate is the first. */
  readonly chain?: readonly Identity[];
  /** The server has only a copy of its certificate, and signs with another key. */
  readonly lacksKey?: boolean;
  readonly maxVersion?: "TLSv1.2";
  /** Requires a client certificate from this authority. */
  readonly clientAuthority?: Identity;
  readonly hasSasl?: boolean;
  /** Starts an OAuth token endpoint, with HTTPS if it has a certificate. The client logs in there. */
  readonly tokenEndpoint?: { readonly certificate?: Identity };
}

/** The options of the client, as JSON for application/connect.js. */
export interface Client {
  /** Default `localhost`. */
  readonly host?: string;
  readonly tls?: boolean | TlsOptions;
  readonly sasl?: SaslOptions | { readonly mechanism: "OAUTHBEARER"; readonly token: string };
  readonly redirector?: string;
  readonly connectTimeoutMs?: number;
  readonly addressFamily?: 4 | 6;
  /** Replaces the runtime's usual dialer. */
  readonly dialer?: "own streams" | "Deno.startTls" | "none";
  /** Replaces the client by another user of TLS. */
  readonly program?: "check" | "proxy" | "slow streams" | "node:tls";
}

/** An outcome that is not Node's. */
export interface Difference {
  readonly on: Trait;
  readonly outcome: RegExp;
  /** The bold sentence with which docs/reference/clients.md introduces the reason. */
  readonly reason: string;
}

export const CONNECTED = /^connected$/;

export const NO_CODES = "The sockets of Workers and browsers have no error codes.";
