import type { BrokerClient } from "../promises/broker_client.ts";
import { aClock, type Clock, DeadlineTimer, systemClock } from "../promises/clock.ts";
import type { ClusterClient, ClusterClientEvent } from "../promises/cluster_client.ts";
import { getGraceMs } from "../promises/driver.ts";
import { EventHub } from "../promises/event_hub.ts";
import { randomSeed } from "../promises/options.ts";
import { ErrorCode } from "../../protocol/catalog/constants.ts";
import { DescribeConfigs } from "../../protocol/messages/describe-configs.ts";
import { validateOptions } from "../../protocol/options/validate.ts";
import { escapeControls } from "../../protocol/wire/escape.ts";
import { EncodeError } from "../../protocol/wire/mod.ts";
import { DynamicConfig } from "./dynamic_config.ts";
import type { DynamicConfigEffect, DynamicConfigEvent } from "./effects.ts";
import type { DynamicConfigInput } from "./inputs.ts";
import { HEARTBEAT_INTERVAL, SESSION_TIMEOUT } from "./keys.ts";
import { createDescribeRequest, toDescribedReport } from "./messages.ts";
import {
  completeStaticConfig,
  type DynamicConfigOptions,
  SETTINGS,
  START_CHECKS,
  type StaticConfig,
} from "./options.ts";

/** The options of {@linkcode followConfig}. */
export interface FollowConfigOptions extends Omit<DynamicConfigOptions, "seed"> {
  /** Selects the keys to follow: `acks`, or the session timeout and heartbeat interval. */
  readonly role: "producer" | "consumer";
  /** The application's own configuration. */
  readonly config: StaticConfig;
  /** Seeds the jitter. Defaults to a random seed. */
  readonly seed?: number;
  /** The source of time and timers. Defaults to the system clock. */
  readonly clock?: Clock;
}

/** Tracks a client's dynamic configuration. Returned by {@linkcode followConfig}. */
export interface ConfigFollower {
  /** The values in effect now. */
  readonly values: Required<
    Pick<StaticConfig, "acks" | "sessionTimeoutMs" | "heartbeatIntervalMs">
  >;
  /**
   * Resolves when a consumer may send its first JoinGroup, or on `stop()`. For a producer, it
   * resolves immediately.
   */
  readonly gate: Promise<void>;
  /**
   * Returns the events. The first iterator starts with the events since the follower was created;
   * later ones start at the time of the call. Unread events are buffered up to a limit.
   */
  events(): AsyncIterableIterator<DynamicConfigEvent>;
  /** Resumes polling, or pauses it and reverts to the static config. */
  enable(enabled: boolean): void;
  /**
   * Polls again because the client may now be connected to a different cluster. With a
   * `ClusterClient`, this happens automatically.
   */
  rebootstrapped(): void;
  /** Reports a JoinGroup error. `INVALID_SESSION_TIMEOUT` undoes the last session timeout change. */
  joinRejected(errorCode: number): void;
  /** Stops polling, cancels the timer, reverts to the static config and ends the events. */
  stop(): void;
}

/** The client through which {@linkcode followConfig} sends DescribeConfigs. */
export type ConfigClient =
  | Pick<BrokerClient, "call">
  | Pick<ClusterClient, "call" | "events" | "view">;

/**
 * Polls the cluster for a client's configuration (KIP-649) over the client's own connections.
 *
 * A broker without KIP-649 rejects the first request. The follower then stops polling and keeps
 * the static config.
 *
 * @param client A connected broker or cluster client. Stopping the follower does not close it.
 * @throws {TypeError} If `client` is not a client.
 * @throws {OptionsError} If an option is missing, unknown or invalid.
 * @throws {RangeError} If the static config is inconsistent, for example because the heartbeat
 *   interval is not less than the session timeout.
 */
export function followConfig(client: ConfigClient, options: FollowConfigOptions): ConfigFollower {
  if (typeof client?.call !== "function") {
    throw new TypeError(
      "The first argument of followConfig() must be a client. Await connectBroker() or " +
        "connectCluster() to get one.",
    );
  }
  const seed = { ...SETTINGS.seed, required: false };
  validateOptions(options, { ...SETTINGS, ...START_CHECKS, seed, clock: aClock });
  return new Follower(client, options);
}

const FIELDS_BY_KEY: Readonly<Record<string, keyof ConfigFollower["values"]>> = {
  acks: "acks",
  [SESSION_TIMEOUT]: "sessionTimeoutMs",
  [HEARTBEAT_INTERVAL]: "heartbeatIntervalMs",
};

/** Drives a {@linkcode DynamicConfig} with a client and a clock. */
class Follower implements ConfigFollower {
  readonly gate: Promise<void>;
  readonly #client: Pick<ClusterClient, "call">;
  readonly #machine: DynamicConfig;
  readonly #clock: Clock;
  readonly #timer: DeadlineTimer;
  readonly #events = new EventHub<DynamicConfigEvent>();
  readonly #staticValues: ConfigFollower["values"];
  readonly #clusterEvents: AsyncIterableIterator<ClusterClientEvent> | undefined;
  #firstSubscription: AsyncIterableIterator<DynamicConfigEvent> | undefined;
  #values: ConfigFollower["values"];
  #openGate: () => void = () => {};
  #graceEndMs = -Infinity;

  constructor(client: ConfigClient, options: FollowConfigOptions) {
    const { clock = systemClock, role, config, seed = randomSeed(), ...machineOptions } = options;
    const { acks, sessionTimeoutMs, heartbeatIntervalMs } = completeStaticConfig(config);
    this.#client = client;
    this.#clock = clock;
    this.#staticValues = this.#values = { acks, sessionTimeoutMs, heartbeatIntervalMs };
    this.#firstSubscription = this.#events.subscribe();
    this.gate = new Promise((resolve) => this.#openGate = resolve);
    this.#machine = new DynamicConfig({ ...machineOptions, seed });
    this.#timer = new DeadlineTimer(clock, () => this.#handleTimer());

    this.#handle({ type: "start", role, config });
    if (role === "producer") this.#openGate();
    this.#handle({ type: "nodeReady" });
    if ("view" in client) {
      this.#clusterEvents = client.events();
      void this.#watchCluster(this.#clusterEvents);
    }
  }

  get values(): ConfigFollower["values"] {
    return { ...this.#values };
  }

  events(): AsyncIterableIterator<DynamicConfigEvent> {
    const subscription = this.#firstSubscription ?? this.#events.subscribe();
    this.#firstSubscription = undefined;
    return subscription;
  }

  enable(enabled: boolean): void {
    this.#handle({ type: "enable", enabled });
  }

  rebootstrapped(): void {
    this.#handle({ type: "rebootstrapped" });
  }

  joinRejected(errorCode: number): void {
    this.#handle({ type: "joinRejected", errorCode });
  }

  stop(): void {
    this.#handle({ type: "stop" });
    void this.#clusterEvents?.return?.();
    this.#events.end();
  }

  async #watchCluster(events: AsyncIterable<ClusterClientEvent>): Promise<void> {
    for await (const { type } of events) if (type === "rebootstrapped") this.rebootstrapped();
  }

  /** After a pause, timers fire before sockets are read. A missed deadline waits for that once. */
  #handleTimer(): void {
    const nowMs = this.#clock.nowMs();
    const { deadlineMs = Infinity } = this.#machine;
    if (nowMs <= deadlineMs || deadlineMs <= this.#graceEndMs) {
      return this.#handle({ type: "tick" });
    }
    this.#graceEndMs = nowMs + getGraceMs(nowMs - deadlineMs);
    this.#timer.set(this.#graceEndMs);
  }

  #handle(input: DynamicConfigInput): void {
    this.#machine.handle(input, this.#clock.nowMs());
    for (let effect; (effect = this.#machine.poll()) !== undefined;) {
      if (effect.type === "describe") void this.#describe(effect).then((it) => this.#handle(it));
      else this.#handleEvent(effect);
    }
    this.#timer.set(this.#machine.deadlineMs ?? Infinity);
  }

  /** Performs a `describe` action and returns the report of its outcome. */
  async #describe(
    action: Extract<DynamicConfigEffect, { readonly type: "describe" }>,
  ): Promise<DynamicConfigInput> {
    try {
      const request = createDescribeRequest(action);
      const response = await this.#client.call(DescribeConfigs, request, { idempotent: true });
      return toDescribedReport(response);
    } catch (error) {
      if (!(error instanceof EncodeError)) {
        return { type: "describeFailed", reason: escapeControls(`${error}`) };
      }
      // Encoding fails only if the broker supports no version of DescribeConfigs.
      const { resourceType, resourceName } = action;
      const errorCode = ErrorCode.UNSUPPORTED_VERSION;
      return { type: "described", errorCode, resourceType, resourceName, entries: [] };
    }
  }

  #handleEvent(event: DynamicConfigEvent): void {
    if (event.type === "applied") {
      for (const { key, newValue } of event.changes) {
        this.#values = { ...this.#values, [FIELDS_BY_KEY[key]!]: newValue };
      }
    } else if (event.type === "reverted") {
      this.#values = this.#staticValues;
    } else if (event.type === "gateOpened") {
      this.#openGate();
    }
    this.#events.emit(event);
  }
}
