import type { DescribeConfigsResponseResourceResult } from "../../protocol/messages/describe-configs.ts";
import type { Defined } from "../../protocol/options/validate.ts";
import { escapeControls } from "../../protocol/wire/escape.ts";
import type { DynamicConfigEvent, EventOf } from "../cluster_client/config_event.ts";
import {
  type ConfigKey,
  HEARTBEAT_INTERVAL,
  isConfigKey,
  parseInt32,
  SESSION_TIMEOUT,
  SOURCE_CLIENT,
  SOURCE_CLIENT_DEFAULT,
} from "./keys.ts";
import { resolveOptions } from "../machine/options.ts";
import { type FollowConfigOptions, STATIC_CONFIG, type StaticConfig } from "./options.ts";

type ConfigOrigin = EventOf<"applied">["changes"][number]["source"];
type IgnoreReason = EventOf<"ignored">["reason"];
type RejectReason = EventOf<"rejected">["reason"];
type Role = FollowConfigOptions["role"];
type NamedValues = Defined<
  Pick<StaticConfig, "acks" | "sessionTimeoutMs" | "heartbeatIntervalMs">
>;
export type ConfigEntry = Pick<
  DescribeConfigsResponseResourceResult,
  "name" | "value" | "isSensitive" | "configSource"
>;

/**
 * The value of each config key, and where it comes from. Values are numbers, except that a value in
 * a response that could not be parsed is kept as a string.
 */
type Values<Value = number | string> = {
  [Key in ConfigKey]?: { readonly value: Value; readonly source: ConfigOrigin };
};

/** These limits bound the memory and the events that a hostile response can cause. */
const MAX_IGNORED_KEYS = 100;
const MAX_TEXT_LENGTH = 99;

/**
 * The values in effect for one producer or consumer. It validates the values in each response,
 * applies the valid ones and emits the resulting events.
 *
 * If a broker turns out not to support KIP-649, the current values stay in effect. Otherwise `acks`
 * would flip back and forth during a rolling upgrade. The session timeout and the heartbeat
 * interval are accepted or rejected as a pair, because the interval must be below the timeout.
 */
export class EffectiveConfig {
  private readonly emit: (event: DynamicConfigEvent) => void;
  private readonly config: Defined<StaticConfig>;
  /**
   * The keys that this client follows: `acks` for a producer, or the session timeout and then the
   * heartbeat interval for a consumer.
   */
  private readonly keys: readonly ConfigKey[];
  private readonly staticValues: Values<number>;

  private current: Values<number>;
  /** The values before the last change of the session timeout, in case the group rejects it. */
  private fallback: Values<number> | null = null;
  /**
   * The values in the last response, whether or not they were applied. A response with the same
   * values is skipped, so that each poll does not emit the same events again.
   */
  private lastResponse: Values | null = null;
  private lastIgnored: ReadonlyMap<string, IgnoreReason> = new Map();

  /**
   * Throws a `RangeError` if the application's own config is inconsistent, for example if its
   * heartbeat interval is not below its session timeout.
   */
  constructor(
    role: Role,
    staticConfig: StaticConfig,
    emit: (event: DynamicConfigEvent) => void,
  ) {
    const config = resolveOptions(staticConfig, STATIC_CONFIG);
    validateStaticConfig(role, config);
    const source = "static";
    this.emit = emit;
    this.config = config;
    this.staticValues = this.current = role === "producer"
      ? { acks: { value: config.acks, source } }
      : {
        [SESSION_TIMEOUT]: { value: config.sessionTimeoutMs, source },
        [HEARTBEAT_INTERVAL]: { value: config.heartbeatIntervalMs, source },
      };
    this.keys = Object.keys(this.staticValues) as ConfigKey[];
  }

  get values(): NamedValues {
    const { current, config } = this;
    return {
      acks: (current.acks?.value ?? config.acks) as NamedValues["acks"],
      sessionTimeoutMs: current[SESSION_TIMEOUT]?.value ?? config.sessionTimeoutMs,
      heartbeatIntervalMs: current[HEARTBEAT_INTERVAL]?.value ?? config.heartbeatIntervalMs,
    };
  }

  /** Handles the entries of a successful response. Missing keys return to their static values. */
  update(entries: readonly ConfigEntry[]): void {
    const response = this.selectValues(entries);
    if (this.lastResponse && this.diff(response, this.lastResponse).length === 0) return;
    this.lastResponse = response;
    const candidate = { ...this.staticValues, ...response };

    if (candidate.acks) {
      const { value } = candidate.acks;
      if (typeof value === "string") return this.ignore("acks", "parse");
      if (this.config.acksLocked && value !== -1) return this.ignore("acks", "locked");
    } else if (this.config.groupProtocol === "consumer") {
      for (const key of this.keys) if (response[key]) this.ignore(key, "broker-managed");
      return;
    } else {
      const reason = checkTimes(
        candidate[SESSION_TIMEOUT]!.value,
        candidate[HEARTBEAT_INTERVAL]!.value,
      );
      if (reason) return this.reject(candidate, reason);
    }
    this.apply(candidate as Values<number>);
  }

  /** Undoes the last change of the session timeout, at most once. */
  rollBackSessionTimeout(): void {
    if (!this.fallback) return;
    this.reject(this.current, "join-rejected");
    this.apply(this.fallback);
    this.fallback = null;
  }

  /** Returns to the static values. */
  revert(): void {
    const keys = this.diff(this.current, this.staticValues);
    this.current = this.staticValues;
    this.fallback = null;
    if (keys.length > 0) this.emit({ type: "reverted", keys });
    if (keys.includes(SESSION_TIMEOUT)) this.emit({ type: "rejoin" });
  }

  /** Ensures that the next response is evaluated and reported even if it repeats the last one. */
  forgetLastResponse(): void {
    this.lastResponse = null;
    this.lastIgnored = new Map();
  }

  /**
   * Returns the values of the keys that this client follows. Emits `ignored` for each unusable
   * entry, unless it was unusable for the same reason in the last response.
   */
  private selectValues(entries: readonly ConfigEntry[]): Values {
    const values: Values = {};
    const ignored = new Map<string, IgnoreReason>();
    for (const entry of entries) {
      const reason = checkEntry(entry);
      if (reason) {
        if (ignored.size < MAX_IGNORED_KEYS) ignored.set(truncate(entry.name), reason);
        continue;
      }
      const key = entry.name as ConfigKey;
      const source = entry.configSource === SOURCE_CLIENT ? "client" : "default";
      // The client ID's value overrides the default. Otherwise the first entry wins.
      const takesPrecedence = !values[key] ||
        values[key].source === "default" && source === "client";
      if (!this.keys.includes(key) || !takesPrecedence) continue;
      const value = key === "acks" ? parseAcks(entry.value!) : parseInt32(entry.value!);
      values[key] = { value: value ?? truncate(entry.value!), source };
    }
    for (const [key, reason] of ignored) {
      if (this.lastIgnored.get(key) !== reason) this.ignore(key, reason);
    }
    this.lastIgnored = ignored;
    return values;
  }

  private apply(next: Values<number>): void {
    const previous = this.current;
    const keys = this.diff(previous, next);
    this.current = next;
    if (keys.length === 0) return;
    const changes = keys.map((key) => {
      const { value, source } = next[key]!;
      return { key, oldValue: previous[key]!.value, newValue: value, source };
    });
    this.emit({ type: "applied", changes });
    if (next.acks?.value === 0) {
      const detail = "With acks=0, the producer receives neither offsets nor errors";
      this.emit({ type: "warning", code: "ACKS_0", detail });
    }
    if (keys.includes(SESSION_TIMEOUT)) {
      this.emit({ type: "rejoin" });
      this.fallback = previous;
    }
  }

  /** Returns the keys whose values differ. */
  private diff(a: Values, b: Values): ConfigKey[] {
    return this.keys.filter((key) => a[key]?.value !== b[key]?.value);
  }

  private ignore(key: string, reason: IgnoreReason): void {
    this.emit({ type: "ignored", key, reason });
  }

  private reject(values: Values, reason: RejectReason): void {
    const candidate = Object.fromEntries(this.keys.map((key) => [key, values[key]!.value]));
    this.emit({ type: "rejected", reason, candidate });
  }
}

function validateStaticConfig(role: Role, config: Defined<StaticConfig>): void {
  const { acks, acksLocked, sessionTimeoutMs, heartbeatIntervalMs } = config;
  if (role === "producer" && acksLocked && acks !== -1) {
    throw new RangeError(`Invalid acks ${acks}: it must be -1 (all) when acksLocked is set`);
  }
  if (role === "consumer" && checkTimes(sessionTimeoutMs, heartbeatIntervalMs)) {
    throw new RangeError(
      `Invalid heartbeatIntervalMs ${heartbeatIntervalMs}: it must be positive and less than ` +
        `sessionTimeoutMs (${sessionTimeoutMs})`,
    );
  }
}

function checkEntry(
  { name, value, isSensitive, configSource: source }: ConfigEntry,
): IgnoreReason | undefined {
  if (!isConfigKey(name)) return "unknown";
  if (isSensitive) return "sensitive";
  if (value === null) return "null";
  return source === SOURCE_CLIENT || source === SOURCE_CLIENT_DEFAULT ? undefined : "source";
}

function checkTimes(
  sessionTimeout: number | string,
  heartbeatInterval: number | string,
): RejectReason | undefined {
  if (typeof sessionTimeout === "string" || typeof heartbeatInterval === "string") return "parse";
  if (heartbeatInterval <= 0) return "heartbeat-not-positive";
  return heartbeatInterval >= sessionTimeout ? "heartbeat-not-below-session" : undefined;
}

function parseAcks(text: string): number | undefined {
  const normalized = text.trim().toLowerCase();
  if (normalized === "all") return -1;
  return ["-1", "0", "1"].includes(normalized) ? Number(normalized) : undefined;
}

/**
 * Shortens and escapes a name or value from a broker, for use in an event. A text that is too long
 * is cut to only 12 characters, because in V8 a longer slice keeps the whole original string in
 * memory.
 */
function truncate(text: string): string {
  return escapeControls(text.length > MAX_TEXT_LENGTH ? `${text.slice(0, 12)}…` : text);
}
