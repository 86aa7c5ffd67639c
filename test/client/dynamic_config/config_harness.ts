// Passes responses to an `EffectiveConfig`, and builds the events that tests expect.

import type { StaticConfig } from "kafka-wire/dynamic-config";
import {
  type ConfigEntry,
  EffectiveConfig,
} from "../../../codec/client/dynamic_config/effective_config.ts";

export type Role = "producer" | "consumer";
export type Values = Readonly<Record<string, string | number | null>>;

export const SESSION = "session.timeout.ms";
export const HEARTBEAT = "heartbeat.interval.ms";

export const STATIC: Required<StaticConfig> = {
  acks: 1,
  acksLocked: false,
  sessionTimeoutMs: 45_000,
  heartbeatIntervalMs: 3_000,
  groupProtocol: "classic",
};

/** An idempotent producer, which requires `acks=all`. */
export const LOCKED: Required<StaticConfig> = { ...STATIC, acks: -1, acksLocked: true };

/** A consumer whose timeouts the broker controls (KIP-848). */
export const MANAGED: Required<StaticConfig> = { ...STATIC, groupProtocol: "consumer" };

/** Returns response entries with the client ID's values, followed by the defaults. */
function toEntries(client: Values, defaults: Values = {}): ConfigEntry[] {
  const convert = (values: Values, configSource: number) =>
    Object.entries(values).map(([name, value]) => ({
      name,
      value: value === null ? null : `${value}`,
      isSensitive: false,
      configSource,
    }));
  return [...convert(client, 7), ...convert(defaults, 8)];
}

/** Returns a session timeout and a heartbeat interval by key, omitting undefined ones. */
export function times(session?: string | number, heartbeat?: string | number): Values {
  return {
    ...(session !== undefined && { [SESSION]: session }),
    ...(heartbeat !== undefined && { [HEARTBEAT]: heartbeat }),
  };
}

/** An `EffectiveConfig` whose methods return the resulting events. */
export class ConfigHarness {
  readonly config: EffectiveConfig;
  /** Every event so far. */
  readonly events: { readonly type: string }[] = [];
  readonly #role: Role;

  constructor(role: Role, config: StaticConfig = STATIC) {
    this.#role = role;
    this.config = new EffectiveConfig(role, config, (event) => this.events.push(event));
  }

  /** The values of this role, by key. */
  get effective(): Values {
    const { acks, sessionTimeoutMs, heartbeatIntervalMs } = this.config.values;
    return this.#role === "producer" ? { acks } : times(sessionTimeoutMs, heartbeatIntervalMs);
  }

  emitted(type: string): object[] {
    return this.events.filter((event) => event.type === type);
  }

  respond(client: Values, defaults: Values = {}): object[] {
    return this.respondEntries(toEntries(client, defaults));
  }

  respondEntries(entries: readonly ConfigEntry[]): object[] {
    return this.run((config) => config.update(entries));
  }

  run(action: (config: EffectiveConfig) => void): object[] {
    const start = this.events.length;
    action(this.config);
    return this.events.slice(start);
  }
}

/** Returns a harness that has received a first response with these values. */
export function startActive(
  role: Role,
  client: Values = {},
  config: StaticConfig = STATIC,
): ConfigHarness {
  const harness = new ConfigHarness(role, config);
  harness.respond(client);
  return harness;
}

export const REJOIN = { type: "rejoin" };
export const ACKS_0 = {
  type: "warning",
  code: "ACKS_0",
  detail: "With acks=0, the producer receives neither offsets nor errors",
};

export function applied(
  ...changes: readonly (readonly [key: string, from: number, to: number, source: string])[]
): object {
  return {
    type: "applied",
    changes: changes.map(([key, oldValue, newValue, source]) => ({
      key,
      oldValue,
      newValue,
      source,
    })),
  };
}

export function ignored(key: string, reason: string): object {
  return { type: "ignored", key, reason };
}

export function rejected(
  reason: string,
  session: number | string,
  heartbeat: number | string,
): object {
  return { type: "rejected", reason, candidate: times(session, heartbeat) };
}
