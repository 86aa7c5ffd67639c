// What `kafka-wire/node` and `kafka-wire/deno` add to the portable clients: TLS settings.

import { anObject } from "../../protocol/options/validate.ts";
import { CLUSTER_SETTINGS } from "../cluster/settings.ts";
import { SHARED_OPTIONS } from "../connection/settings.ts";
import type { Dialer } from "../dialers/dialer.ts";
import type { TlsOptions } from "../dialers/tls.ts";
import {
  type BrokerClient,
  type BrokerOptions as PortableBrokerOptions,
  connectBroker,
} from "./broker_client.ts";
import {
  type ClusterClient,
  type ClusterClientOptions as PortableClusterOptions,
  connectCluster,
} from "./cluster_client.ts";
import { copyOptions } from "./options.ts";

/**
 * The options of `connectBroker`. Only `host` and `port` are required. The cluster's settings in the
 * result of `readClientProperties`, such as `bootstrapServers`, are ignored.
 */
export interface BrokerOptions extends Omit<PortableBrokerOptions, "tls"> {
  /** Encrypts the connection: `true`, or TLS settings. Default `false`, but required with `sasl`. */
  readonly tls?: boolean | TlsOptions;
}

/** The options of `connectCluster`. It requires `bootstrapServers` or `bootstrapControllers`. */
export interface ClusterClientOptions extends Omit<PortableClusterOptions, "tls"> {
  /** Encrypts the connections: `true`, or TLS settings. Default `false`, but required with `sasl`. */
  readonly tls?: boolean | TlsOptions;
}

type CreateDialer = (tls?: TlsOptions) => Dialer;

export async function connectBrokerWith(
  createDialer: CreateDialer,
  options: BrokerOptions,
): Promise<BrokerClient> {
  return await connectBroker(...applyTls(createDialer, omitClusterSettings(options)));
}

export async function connectClusterWith(
  createDialer: CreateDialer,
  options: ClusterClientOptions,
): Promise<ClusterClient> {
  return await connectCluster(...applyTls(createDialer, copyOptions(options)));
}

/** Moves TLS settings from the options to a dialer. The client validates everything else. */
function applyTls<Options extends { readonly tls?: boolean | TlsOptions }>(
  createDialer: CreateDialer,
  options: Options,
): [Dialer, Options & { readonly tls?: boolean }] {
  const tls = options?.tls;
  if (tls === undefined || typeof tls === "boolean") {
    return [createDialer(), options as Options & { readonly tls?: boolean }];
  }
  return [createDialer(tls), { ...options, tls: true }];
}

/** Lets one properties file configure both kinds of client. */
function omitClusterSettings(options: BrokerOptions): BrokerOptions {
  if (!anObject().test(options)) return options;
  const entries = Object.entries(copyOptions(options)).filter(([name]) =>
    name in SHARED_OPTIONS || !(name in CLUSTER_SETTINGS) || name === "defaultApiTimeoutMs"
  );
  return Object.fromEntries(entries) as unknown as BrokerOptions;
}
