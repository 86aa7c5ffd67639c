/**
 * A proxy between any Kafka client and a real cluster. {@linkcode startProxy} rewrites the brokers'
 * addresses so that clients stay behind it, and its hook can change, delay or drop any message.
 *
 * @example
 * ```ts ignore
 * import { startProxy } from "kafka-wire/proxy";
 *
 * await using proxy = await startProxy({ bootstrapServers: "localhost:9092" });
 * console.log(`Connect your client to ${proxy.bootstrapServers}.`);
 * ```
 *
 * @experimental
 * @module
 */

// Observe and change live traffic
export { type RunningProxy, startProxy } from "./start_proxy.ts";
export type { StartProxyOptions } from "./options.ts";
export type { ProxyAction, ProxyExchange } from "./exchange.ts";
