// Drives a `DynamicConfig` by hand, and builds the events that tests expect.

import type { CommandResult } from "../../../codec/client/machine/machine.ts";
import {
  type DescribedReport,
  DynamicConfig,
  type DynamicConfigEffect,
  type DynamicConfigInput,
  type DynamicConfigOptions,
  type StaticConfig,
} from "../../../codec/client/dynamic_config/mod.ts";

export type Role = "producer" | "consumer";
export type Entry = DescribedReport["entries"][number];
export type Values = Readonly<Record<string, string | number | null>>;

export const SESSION = "session.timeout.ms";
export const HEARTBEAT = "heartbeat.interval.ms";
export const OPTIONS: DynamicConfigOptions = { seed: 1, clientId: "shop" };

export const STATIC: Required<StaticConfig> = {
  acks: 1,
  acksLocked: { effective: false, explicit: false },
  sessionTimeoutMs: 45_000,
  heartbeatIntervalMs: 3_000,
  groupProtocol: "classic",
};

/** An idempotent producer, which requires `acks=all`. */
export const LOCKED: Required<StaticConfig> = {
  ...STATIC,
  acks: -1,
  acksLocked: { effective: true, explicit: false },
};

/** A consumer whose timeouts the broker controls (KIP-848). */
export const MANAGED: Required<StaticConfig> = { ...STATIC, groupProtocol: "consumer" };

/** Returns response entries with the client ID's values, followed by the defaults. */
export function toEntries(client: Values, defaults: Values = {}): Entry[] {
  const convert = (values: Values, source: number) =>
    Object.entries(values).map(([name, value]) => ({
      name,
      value: value === null ? null : `${value}`,
      isSensitive: false,
      source,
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

/** Returns the values that a machine has in effect, or no values before `start`. */
export function readValues(machine: DynamicConfig): Record<string, number> {
  const entries = Object.entries(machine["config"]?.["current"] ?? {});
  return Object.fromEntries(entries.map(([key, { value }]) => [key, value]));
}

/** A machine with a manual clock. Most methods return the resulting effects without `seq`. */
export class Harness {
  readonly machine: DynamicConfig;
  /** Every effect polled so far. */
  readonly effects: DynamicConfigEffect[] = [];
  now = 0;

  constructor(options: Partial<DynamicConfigOptions> = {}) {
    this.machine = new DynamicConfig({ ...OPTIONS, ...options });
  }

  get effective(): Record<string, number> {
    return readValues(this.machine);
  }

  get state(): string {
    return this.machine["state"];
  }

  /** Passes an input and leaves its effects pending. */
  handle(input: DynamicConfigInput, nowMs: number = this.now): CommandResult {
    this.now = Math.max(this.now, nowMs);
    return this.machine.handle(input, nowMs);
  }

  drain(): object[] {
    const drained: object[] = [];
    for (let effect; (effect = this.machine.poll()) !== undefined;) {
      this.effects.push(effect);
      const { seq: _, ...rest } = effect;
      drained.push(rest);
    }
    return drained;
  }

  send(input: DynamicConfigInput, nowMs: number = this.now): object[] {
    this.handle(input, nowMs);
    return this.drain();
  }

  tickAt(nowMs: number): object[] {
    return this.send({ type: "tick" }, nowMs);
  }

  tickAtDeadline(): object[] {
    if (this.machine.deadlineMs === undefined) throw new Error("No timer is running");
    return this.tickAt(this.machine.deadlineMs);
  }

  /** Returns the effects of one type polled so far. */
  emitted<Type extends DynamicConfigEffect["type"]>(
    type: Type,
  ): Extract<DynamicConfigEffect, { type: Type }>[] {
    return this.effects.filter((effect) => effect.type === type) as never;
  }

  start(role: Role, config: StaticConfig = STATIC): object[] {
    return this.send({ type: "start", role, config });
  }

  /** Returns a successful, empty response for the machine's resource, with overrides. */
  createReport(overrides: Partial<DescribedReport> = {}): DescribedReport {
    const { resourceType } = this.machine["options"];
    const resource = { resourceType, resourceName: this.machine["resourceName"] };
    return { type: "described", errorCode: 0, ...resource, entries: [], ...overrides };
  }

  respond(client: Values, defaults: Values = {}): object[] {
    return this.respondEntries(toEntries(client, defaults));
  }

  respondEntries(entries: readonly Entry[]): object[] {
    return this.send(this.createReport({ entries }));
  }

  respondError(errorCode: number): object[] {
    return this.send(this.createReport({ errorCode }));
  }

  failRequest(): object[] {
    return this.send({ type: "describeFailed", reason: "PEER_CLOSED" });
  }

  /** Waits for the next request and responds to it. The `describe` action is not returned. */
  respondNext(client: Values, defaults: Values = {}): object[] {
    return [...this.tickAtDeadline().slice(1), ...this.respond(client, defaults)];
  }
}

/** Returns a harness whose first request is in flight. */
export function startProbing(
  role: Role,
  config: StaticConfig = STATIC,
  options: Partial<DynamicConfigOptions> = {},
): Harness {
  const harness = new Harness(options);
  harness.start(role, config);
  harness.send({ type: "nodeReady" });
  return harness;
}

/** Returns a harness that has received a first response with these values. */
export function startActive(
  role: Role,
  client: Values = {},
  config: StaticConfig = STATIC,
  options: Partial<DynamicConfigOptions> = {},
): Harness {
  const harness = startProbing(role, config, options);
  harness.respond(client);
  return harness;
}

export const GATE_OPENED = { type: "gateOpened", reason: "described" };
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
