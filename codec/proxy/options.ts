import type { BrokerClientOptions } from "../client/cluster_client/broker_client.ts";
import { MAX_PORT } from "../client/redirect/host.ts";
import { CLUSTER_OPTIONS } from "../client/cluster/options.ts";
import { CLIENT_OPTIONS, type ClientSettings } from "../client/cluster_client/options.ts";
import { type OptionTable, type Resolved, withDefault } from "../client/machine/options.ts";
import {
  aFunction,
  anAdvertisedHost,
  anInteger,
  aString,
  required,
} from "../protocol/options/validate.ts";
import type { ProxyAction, ProxyExchange } from "./exchange.ts";

/**
 * The options of {@linkcode startProxy}. Those that it shares with `connectBroker` apply to the
 * connections to the brokers, and the result of `readClientProperties` can be spread into them.
 * Without `sasl`, a client's own login is passed through.
 *
 * @experimental
 */
export interface StartProxyOptions extends
  Pick<
    BrokerClientOptions,
    | "redirector"
    | "tls"
    | "sasl"
    | "dialer"
    | "clientId"
    | "connectTimeoutMs"
    | "socketConnectionSetupTimeoutMs"
    | "addressFamily"
    | "receiveMaxFrameBytes"
  > {
  /** The brokers that the proxy's bootstrap address leads to (`bootstrap.servers`). */
  readonly bootstrapServers: string | readonly string[];
  /**
   * Receives each request and response, and can replace it, drop it or close its connection. To delay
   * a message, return a promise. The later messages in that direction of its connection wait too. If
   * the hook throws, the proxy closes that connection.
   */
  readonly intercept?:
    | ((exchange: ProxyExchange) => ProxyAction | Promise<ProxyAction>)
    | undefined;
  /**
   * The address to listen on. Default `127.0.0.1`. The proxy does not authenticate clients, so anyone
   * who can reach it can use the brokers with its credentials.
   */
  readonly host?: string | undefined;
  /**
   * The bootstrap port. Default 0: any free ports. With another, node N gets `port + 1 + N % 1000`,
   * and the proxy opens those ports by itself, so that running clients survive its restart.
   */
  readonly port?: number | undefined;
  /** The host that replaces those of the brokers in responses. Default: `host`. */
  readonly advertisedHost?: string | undefined;
  /**
   * Receives the reason whenever the proxy closes a connection by itself: a `ClientError` if it cannot
   * reach a broker or forward a message, or the error of the hook. With a fixed `port`, it also
   * receives a `ClientError` if the proxy cannot list the brokers. By default, errors are printed
   * with `console.error`, and `close()` rejects with the first error of the hook, which fails the test.
   */
  readonly onError?: ((error: unknown) => void) | undefined;
}

/** How to reach any broker of a cluster. */
export type LinkSettings = Omit<
  StartProxyOptions,
  "bootstrapServers" | "intercept" | "host" | "port" | "advertisedHost" | "onError"
>;

export const LINK_OPTIONS: OptionTable<Pick<ClientSettings, keyof LinkSettings>> =
  /* @__PURE__ */ (() => ({
    redirector: CLIENT_OPTIONS.redirector,
    tls: CLIENT_OPTIONS.tls,
    sasl: CLIENT_OPTIONS.sasl,
    dialer: CLIENT_OPTIONS.dialer,
    clientId: CLIENT_OPTIONS.clientId,
    connectTimeoutMs: CLIENT_OPTIONS.connectTimeoutMs,
    socketConnectionSetupTimeoutMs: CLIENT_OPTIONS.socketConnectionSetupTimeoutMs,
    addressFamily: CLIENT_OPTIONS.addressFamily,
    receiveMaxFrameBytes: CLIENT_OPTIONS.receiveMaxFrameBytes,
  }))();

export type ProxySettings =
  & Pick<ClientSettings, keyof LinkSettings>
  & Resolved<Omit<StartProxyOptions, keyof LinkSettings>, "intercept" | "onError">;

export const PROXY_OPTIONS: OptionTable<ProxySettings> = /* @__PURE__ */ (() => ({
  ...LINK_OPTIONS,
  bootstrapServers: required(CLUSTER_OPTIONS.bootstrapServers),
  intercept: aFunction,
  host: withDefault(aString, "127.0.0.1"),
  port: withDefault(anInteger(0, MAX_PORT), 0),
  advertisedHost: withDefault(anAdvertisedHost, ({ host }: ProxySettings) => host),
  onError: aFunction,
}))();
