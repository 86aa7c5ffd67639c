// The config keys of KIP-649, which both the clients and the fake broker use.

export const SESSION_TIMEOUT = "session.timeout.ms";
export const HEARTBEAT_INTERVAL = "heartbeat.interval.ms";

export type ConfigKey = "acks" | typeof SESSION_TIMEOUT | typeof HEARTBEAT_INTERVAL;
export const CONFIG_KEYS: readonly ConfigKey[] = ["acks", SESSION_TIMEOUT, HEARTBEAT_INTERVAL];

/** The `ConfigSource` in a DescribeConfigs response for a value set for one client ID. */
export const SOURCE_CLIENT = 7;
/** The `ConfigSource` for the default that applies to all clients. */
export const SOURCE_CLIENT_DEFAULT = 8;

export function isConfigKey(name: string): name is ConfigKey {
  return CONFIG_KEYS.includes(name as ConfigKey);
}

/** Returns the value of a decimal int32, or `undefined` for any other text. */
export function parseInt32(text: string): number | undefined {
  const value = /^[+-]?\d+$/.test(text) ? Number(text) : NaN;
  const int32 = value | 0; // Also turns -0 into 0.
  return value === int32 ? int32 : undefined;
}
