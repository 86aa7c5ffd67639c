// Polls the cluster for a client's configuration. `EffectiveConfig` decides which values apply.
//
// Polling uses DescribeConfigs, but a broker without KIP-649 logs an error for each such request,
// because it does not know the resource type. So the client first sends a probe:
// ListConfigResources for the same type, which such a broker rejects without logging anything.
// Polling starts only if the probe succeeds, or if the application has set `enabled: true`.

import { ErrorCode } from "../../protocol/catalog/constants.ts";
import { DescribeConfigs } from "../../protocol/messages/describe-configs.ts";
import { ListConfigResources } from "../../protocol/messages/list-config-resources.ts";
import { EncodeError } from "../../protocol/wire/mod.ts";
import { ClientError } from "../errors/client_error.ts";
import { exponentialBackoff } from "../machine/backoff.ts";
import { timerDelayMs } from "../machine/machine.ts";
import { Random } from "../machine/random.ts";
import type { BaseClient, Client } from "../cluster_client/client.ts";
import type { DynamicConfigEvent, EventOf } from "../cluster_client/config_event.ts";
import { createEmitter } from "../cluster_client/events.ts";
import { DeadlineTimer, sleep } from "../driver/clock.ts";
import { EffectiveConfig } from "./effective_config.ts";
import { toConfigEvent } from "./events.ts";
import { resolveOptions } from "../machine/options.ts";
import {
  FOLLOW_OPTIONS,
  type FollowConfigOptions,
  type FollowSettings,
  type StaticConfig,
} from "./options.ts";

/** The longest time that a consumer's first JoinGroup waits for its configuration. */
const GATE_TIMEOUT_MS = 3_000;

/**
 * Tracks a client's dynamic configuration. Returned by {@linkcode followConfig}.
 *
 * @experimental
 */
export interface ConfigFollower {
  /** The values in effect now. */
  readonly values: {
    readonly [Name in "acks" | "sessionTimeoutMs" | "heartbeatIntervalMs"]: NonNullable<
      StaticConfig[Name]
    >;
  };
  /**
   * Resolves when a consumer may send its first JoinGroup. That is at once, except for a classic
   * consumer with `enabled: true`, which waits up to three seconds for the first response.
   */
  readonly gate: Promise<void>;
  /**
   * Reports a JoinGroup error. `INVALID_SESSION_TIMEOUT` undoes the last session timeout change.
   */
  joinRejected(errorCode: number): void;
  /**
   * Aborts the pending request, stops polling and reverts to the static config.
   * Closing the client has the same effect.
   */
  stop(): void;
}

/**
 * Polls the cluster for a client's configuration (KIP-649) over the client's own connections.
 *
 * If the broker does not support KIP-649, the follower keeps the static config and sends nothing
 * more until the client rebootstraps.
 *
 * @param client A connected broker or cluster client. Stopping the follower does not close it.
 * @throws {TypeError} If `client` is not a client.
 * @throws {OptionsError} If an option is missing, unknown or invalid.
 * @throws {RangeError} If the static config is inconsistent, for example because the heartbeat
 *   interval is not less than the session timeout.
 * @experimental
 */
export function followConfig(
  client: Pick<Client, "call">,
  options: FollowConfigOptions,
): ConfigFollower {
  if (typeof client?.call !== "function" || typeof (client as BaseClient).observe !== "function") {
    throw new TypeError(
      "The first argument of followConfig() must be a client. Await connectBroker() or " +
        "connectCluster() to get one.",
    );
  }
  return new Follower(client as BaseClient, resolveOptions(options, FOLLOW_OPTIONS));
}

/**
 * The result of one request:
 *
 * - the error code of a response, after which polling continues;
 * - `"failed"` if the request should be tried again after the retry backoff;
 * - or the reason why polling must stop.
 */
type Outcome = { readonly errorCode: number | null } | "failed" | EventOf<"disabled">["reason"];

class Follower implements ConfigFollower {
  readonly gate: Promise<void>;
  readonly #client: BaseClient;
  readonly #stopObserving: () => void;
  readonly #options: FollowSettings;
  readonly #config: EffectiveConfig;
  readonly #random: Random;
  readonly #emit: (event: DynamicConfigEvent) => void;
  #openGate = () => {};
  /** Aborts the current run of `#follow`. It is `null` once the follower has stopped. */
  #run: AbortController | null = new AbortController();

  constructor(client: BaseClient, options: FollowSettings) {
    const { role, config, enabled } = options;
    this.#client = client;
    this.#options = options;
    const emit = createEmitter(options);
    this.#emit = (detail) => emit(toConfigEvent(detail));
    this.#config = new EffectiveConfig(role, config, this.#emit);
    this.#random = new Random(options.seed);
    const hasGate = enabled === true && role === "consumer" && config.groupProtocol !== "consumer";
    this.gate = hasGate ? this.#closeGate() : Promise.resolve();
    this.#stopObserving = client.observe(({ type, connection }) => {
      if (type === "rebootstrapped") this.#restart();
      else if (type === "closed" && connection === undefined) this.stop();
    });
    this.#restart();
  }

  get values(): ConfigFollower["values"] {
    return this.#config.values;
  }

  joinRejected(errorCode: number): void {
    if (errorCode === ErrorCode.INVALID_SESSION_TIMEOUT) this.#config.rollBackSessionTimeout();
  }

  stop(): void {
    this.#run?.abort();
    this.#run = null;
    this.#config.revert();
    this.#openGate();
    this.#stopObserving();
  }

  #closeGate(): Promise<void> {
    const { clock, requestTimeoutMs } = this.#options;
    return new Promise((resolve) => {
      const timer = new DeadlineTimer(clock, () => {
        // If the timer is late, the process was paused, and the response may be waiting in its
        // socket. Allow a moment to read it.
        if (timer.startGraceIfLate(clock.nowMs())) timer.set(timer.graceEndMs);
        else resolve();
      });
      timer.set(clock.nowMs() + Math.min(GATE_TIMEOUT_MS, requestTimeoutMs));
      this.#openGate = () => {
        timer.set(Infinity);
        resolve();
      };
    });
  }

  /**
   * Checks whether the cluster supports KIP-649, and then starts polling. This runs again after
   * each rebootstrap, because the brokers may be different ones. The current values stay in effect.
   */
  #restart(): void {
    if (this.#run === null || this.#options.enabled === false) return;
    this.#run.abort();
    this.#run = new AbortController();
    this.#config.forgetLastResponse();
    void this.#follow(this.#run.signal);
  }

  /** Sends one request at a time, until the broker lacks support or `signal` aborts. */
  async #follow(signal: AbortSignal): Promise<void> {
    const { enabled, metadataMaxAgeMs, retryBackoffMs, retryBackoffMaxMs } = this.#options;
    let isProbing = enabled === "auto";
    let failures = 0;
    let lastErrorCode: number | null | undefined;
    while (!signal.aborted) {
      const outcome = await (isProbing ? this.#probe(signal) : this.#describe(signal));
      if (signal.aborted) return;
      this.#openGate();
      if (outcome === "failed") {
        const random = this.#random;
        const delayMs = exponentialBackoff(failures++, retryBackoffMs, retryBackoffMaxMs, random);
        await this.#sleep(delayMs, signal);
        continue;
      }
      if (typeof outcome === "string") {
        // Stop polling, but keep the current values. During a rolling upgrade only some brokers
        // support KIP-649, and the values would otherwise flip back and forth.
        if (enabled === true) {
          this.#warn("UNSUPPORTED", "The broker does not support dynamic client configuration");
        }
        return this.#emit({ type: "disabled", reason: outcome });
      }
      const { errorCode } = outcome;
      failures = 0;
      if (isProbing && errorCode === ErrorCode.NONE) {
        isProbing = false;
        continue;
      }
      if (!isProbing && errorCode !== ErrorCode.NONE && errorCode !== lastErrorCode) {
        // The code is `null` if the response has no result.
        const problem = errorCode === null
          ? "does not mention the client"
          : `failed with error code ${errorCode}`;
        this.#warn("DESCRIBE_ERROR", `DescribeConfigs ${problem}`);
      }
      if (!isProbing) lastErrorCode = errorCode;
      // Jitter keeps clients that started together from polling together.
      await this.#sleep((0.9 + 0.2 * this.#random.draw()) * metadataMaxAgeMs, signal);
    }
  }

  /** Finds out whether the broker supports KIP-649, by listing its resources of the client type. */
  async #probe(signal: AbortSignal): Promise<Outcome> {
    const request = { resourceTypes: [this.#options.resourceType] };
    try {
      const { errorCode } = await this.#client.call(ListConfigResources, request, { signal });
      if (errorCode === ErrorCode.CLUSTER_AUTHORIZATION_FAILED) return "denied";
      return isUnsupported(errorCode) ? "unsupported" : { errorCode };
    } catch (error) {
      // The API is missing, or has only version 0, which cannot specify a resource type.
      if (error instanceof EncodeError) return "unsupported";
      if (error instanceof ClientError && error.sent === "no") return "failed";
      // The request was sent, but got no response. A proxy that does not know this API may have
      // closed the connection, which also fails the application's requests on it. Returning
      // `"failed"` would repeat that after a short backoff. An error code makes the next probe wait
      // for the whole polling interval.
      return { errorCode: ErrorCode.NETWORK_EXCEPTION };
    }
  }

  /** Requests the configuration and applies it. */
  async #describe(signal: AbortSignal): Promise<Outcome> {
    const { resourceType, clientId, clientIdGenerated } = this.#options;
    // An operator cannot have configured a generated client ID, so read only the default.
    const resourceName = clientIdGenerated ? "" : clientId;
    const request = { resources: [{ resourceType, resourceName, configurationKeys: null }] };
    let response;
    try {
      response = await this.#client.call(DescribeConfigs, request, { idempotent: true, signal });
    } catch (error) {
      return error instanceof EncodeError ? "unsupported" : "failed";
    }
    const result = response.results[0];
    if (!result) return { errorCode: null };
    const { errorCode } = result;
    if (isUnsupported(errorCode)) return "unsupported";
    if (errorCode === ErrorCode.NONE && !signal.aborted) {
      const isSame = result.resourceType === resourceType && result.resourceName === resourceName;
      if (!isSame) return "other-resource";
      this.#config.update(result.configs);
    }
    return { errorCode };
  }

  /**
   * Waits for `delayMs`, or until `signal` aborts. The delay is at least 1 ms, so that a setting of
   * 0 cannot cause a busy loop.
   */
  #sleep(delayMs: number, signal: AbortSignal): Promise<void> {
    return sleep(this.#options.clock, timerDelayMs(Math.trunc(delayMs), 0), signal);
  }

  #warn(code: EventOf<"warning">["code"], detail: string): void {
    this.#emit({ type: "warning", code, detail });
  }
}

function isUnsupported(errorCode: number): boolean {
  return errorCode === ErrorCode.UNSUPPORTED_VERSION || errorCode === ErrorCode.INVALID_REQUEST;
}
