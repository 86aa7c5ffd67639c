// The state machine that polls the cluster for a client's configuration.
//
//   new       waiting for `start`
//   off       switched off by the application; the static config applies
//   probing   polling, with no successful response from this cluster yet
//   active    polling, after a successful response
//   disabled  the broker lacks support; left by `rebootstrapped` or by switching off
//   closed    after `stop`; final
//
// At most one request is in flight. If polling restarts or is switched off meanwhile, the request
// becomes obsolete: its outcome is discarded, and only then is the next request sent.
//
// `DynamicConfig` decides when to poll and when a consumer may join (the "gate").
// `EffectiveConfig` decides which values apply.

import { exponentialBackoff } from "../machine/backoff.ts";
import { Engine, OK } from "../machine/engine.ts";
import type { CommandResult, Machine } from "../machine/machine.ts";
import { ErrorCode } from "../../protocol/catalog/constants.ts";
import { EffectiveConfig, validateStaticConfig } from "./effective_config.ts";
import type { DynamicConfigEffect, EventOf } from "./effects.ts";
import {
  checkInput,
  type DescribedReport,
  type DynamicConfigInput,
  type StartCommand,
} from "./inputs.ts";
import { type DynamicConfigOptions, resolveOptions } from "./options.ts";

/** Timers that are due at the same time fire in this order. */
const TIMERS = ["gateTimeout", "nextRequest"] as const;

type State = "new" | "off" | "probing" | "active" | "disabled" | "closed";

/**
 * A state machine that polls the cluster for a client's configuration (KIP-649), validates it and
 * reports which values apply. {@linkcode followConfig} runs it over an existing client.
 *
 * It tracks `acks` for a producer, and `session.timeout.ms` with `heartbeat.interval.ms` for a
 * consumer. A value for the client ID overrides the default for all clients, which overrides the
 * static config. A failed request never changes a value. If the broker does not support the
 * proposal, the machine stops polling.
 *
 * @example
 * ```ts
 * import assert from "node:assert/strict";
 * import { DynamicConfig } from "kafka-wire/dynamic-config";
 *
 * const machine = new DynamicConfig({ seed: 1, clientId: "shop" });
 * machine.handle({ type: "start", role: "producer", config: { acks: 1 } }, 0);
 * machine.handle({ type: "nodeReady" }, 5);
 * assert.equal(machine.poll()?.type, "describe");
 *
 * const entries = [{ name: "acks", value: "all", isSensitive: false, source: 7 }];
 * const resource = { resourceType: 9, resourceName: "shop" };
 * machine.handle({ type: "described", errorCode: 0, ...resource, entries }, 9);
 * assert.equal(machine.poll()?.type, "applied");
 * ```
 */
export class DynamicConfig implements Machine<DynamicConfigInput, DynamicConfigEffect> {
  private readonly options: Required<DynamicConfigOptions>;
  private readonly engine: Engine<DynamicConfigEffect, typeof TIMERS[number]>;
  private readonly resourceName: string;

  private state: State = "new";
  /** Created by `start`. */
  private config: EffectiveConfig | null = null;
  private request: "none" | "inFlight" | "obsolete" = "none";
  private isNodeReady = false;
  private isGateClosed = false;
  private consecutiveFailures = 0;
  /** The error code of the last response. A repeated error causes no second warning. */
  private lastErrorCode: number = ErrorCode.NONE;
  private hasWarnedOfGeneratedId = false;

  /**
   * Creates a machine that waits for `start`.
   *
   * @throws {OptionsError} If an option is missing, unknown or invalid.
   */
  constructor(options: DynamicConfigOptions) {
    this.options = resolveOptions(options);
    this.engine = new Engine(TIMERS, options.seed);
    // An operator cannot have configured a generated client ID, so read only the default.
    this.resourceName = options.clientIdGenerated ? "" : options.clientId;
  }

  /**
   * Applies one input, then fires every timer that is due. See {@linkcode Machine.handle}.
   *
   * @throws {TypeError} If the input is malformed.
   * @throws {RangeError} If `nowMs` is invalid, or the static config of `start` is inconsistent.
   */
  handle(input: DynamicConfigInput, nowMs: number): CommandResult {
    const { engine } = this;
    checkInput(input);
    if (input.type === "start") validateStaticConfig(input, this.options.acksLock);
    engine.advance(nowMs, input.type);
    const result = this.dispatch(input);
    for (let timer; (timer = engine.timers.due(engine.nowMs)) !== undefined;) {
      if (timer === "gateTimeout") this.openGate("timeout");
      else this.sendRequest();
    }
    return result;
  }

  /** Removes and returns the oldest pending effect, or `undefined` if there is none. */
  poll(): DynamicConfigEffect | undefined {
    return this.engine.poll();
  }

  /** When the machine next needs a `tick`, or `undefined` if no timer is running. */
  get deadlineMs(): number | undefined {
    const { deadlineMs } = this.engine.timers;
    return deadlineMs === Infinity ? undefined : deadlineMs;
  }

  /** Performs the transition for one input. */
  private dispatch(input: DynamicConfigInput): CommandResult {
    const { state } = this;
    if (state === "closed") {
      const isCommand = input.type === "start" || input.type === "enable" || input.type === "stop";
      return isCommand ? { ok: false, reason: "CLOSED" } : OK;
    }
    switch (input.type) {
      case "start":
        if (state !== "new") return { ok: false, reason: "WRONG_STATE" };
        this.start(input);
        break;
      case "enable":
        if (state === "new") return { ok: false, reason: "WRONG_STATE" };
        if (input.enabled && state === "off") this.switchOn();
        if (!input.enabled && state !== "off") this.switchOff("off");
        break;
      case "stop":
        this.switchOff("stopped");
        this.state = "closed";
        break;
      case "nodeReady":
        if (this.isNodeReady) break;
        this.isNodeReady = true;
        this.sendRequest();
        break;
      case "described":
        if (this.completeRequest()) this.handleResponse(input);
        break;
      case "describeFailed":
        if (this.completeRequest()) this.handleFailure();
        break;
      case "rebootstrapped":
        if (state !== "new" && state !== "off") this.probe();
        break;
      case "joinRejected":
        if (input.errorCode === ErrorCode.INVALID_SESSION_TIMEOUT) {
          this.config?.rollBackSessionTimeout();
        }
    }
    return OK;
  }

  /** Adopts the static config, closes a consumer's gate and begins polling if enabled. */
  private start(command: StartCommand): void {
    const { engine, options } = this;
    this.state = "off";
    this.config = new EffectiveConfig(command, options.acksLock, engine);
    if (command.role === "consumer") {
      this.isGateClosed = true;
      const timeoutMs = Math.min(options.gateMs, options.requestTimeoutMs);
      engine.timers.set("gateTimeout", engine.nowMs + timeoutMs);
    }
    if (options.enabled) this.switchOn();
    else this.openGate("off");
    if (command.config.groupProtocol === "consumer") this.openGate("broker-managed");
  }

  /** Leaves `off` and begins polling. */
  private switchOn(): void {
    if (this.options.clientIdGenerated && !this.hasWarnedOfGeneratedId) {
      this.hasWarnedOfGeneratedId = true;
      this.warn("GENERATED_CLIENT_ID", "The client ID is generated, so only default configs apply");
    }
    this.probe();
  }

  /** Stops polling and reverts to the static config. */
  private switchOff(reason: "off" | "stopped"): void {
    this.state = "off";
    this.resetPolling();
    this.config?.revert();
    this.openGate(reason);
  }

  /** Restarts polling as if the cluster were unknown. The current values stay in effect. */
  private probe(): void {
    this.state = "probing";
    this.resetPolling();
    this.sendRequest();
  }

  /** Discards the polling history, the scheduled request and the outcome of one in flight. */
  private resetPolling(): void {
    this.config?.forgetLastResponse();
    this.lastErrorCode = ErrorCode.NONE;
    this.consecutiveFailures = 0;
    if (this.request === "inFlight") this.request = "obsolete";
    this.engine.timers.clear("nextRequest");
  }

  /** Emits `describe` if the machine is polling, a node is ready and nothing is in flight. */
  private sendRequest(): void {
    const isPolling = this.state === "probing" || this.state === "active";
    if (!isPolling || !this.isNodeReady || this.request !== "none") return;
    this.request = "inFlight";
    const { options: { resourceType }, resourceName } = this;
    this.engine.emit({ type: "describe", resourceType, resourceName, keys: null });
  }

  /** Ends the outstanding request and returns whether its outcome should be handled. */
  private completeRequest(): boolean {
    const { request } = this;
    this.request = "none";
    if (request === "obsolete") this.sendRequest();
    return request === "inFlight";
  }

  /** Applies a response and schedules the next poll, or stops polling if it is unsupported. */
  private handleResponse(response: DescribedReport): void {
    const { errorCode, resourceType, resourceName } = response;
    this.consecutiveFailures = 0;
    if (errorCode === ErrorCode.UNSUPPORTED_VERSION) return this.disable("unsupported-version");
    if (errorCode === ErrorCode.INVALID_REQUEST) return this.disable("invalid-request");
    if (errorCode === ErrorCode.NONE) {
      if (resourceType !== this.options.resourceType || resourceName !== this.resourceName) {
        return this.disable("other-resource");
      }
      this.state = "active";
      this.config!.update(response.entries);
    } else if (errorCode !== this.lastErrorCode) {
      this.warn("DESCRIBE_ERROR", `DescribeConfigs failed with error code ${errorCode}`);
    }
    this.lastErrorCode = errorCode;
    // Jitter keeps clients that started together from polling together.
    const jitter = 0.9 + 0.2 * this.engine.random.draw();
    this.scheduleRequest(Math.trunc(jitter * this.options.metadataMaxAgeMs));
    this.openGate("described");
  }

  /** Schedules a retry with exponential backoff. */
  private handleFailure(): void {
    const { retryBackoffMs, retryBackoffMaxMs } = this.options;
    const failures = this.consecutiveFailures++;
    this.scheduleRequest(
      exponentialBackoff(failures, retryBackoffMs, retryBackoffMaxMs, this.engine.random),
    );
    this.openGate("failed");
  }

  /** Waits at least 1 ms, so that a delay of 0 cannot cause a busy loop. */
  private scheduleRequest(delayMs: number): void {
    this.engine.timers.set("nextRequest", this.engine.nowMs + Math.max(delayMs, 1));
  }

  /** Keeps the current values, so that a rolling upgrade does not make them flip back and forth. */
  private disable(reason: EventOf<"disabled">["reason"]): void {
    if (this.state === "probing" && this.options.enabled === true) {
      this.warn("UNSUPPORTED", "The broker does not support dynamic client configuration");
    }
    this.state = "disabled";
    this.engine.emit({ type: "disabled", reason });
    this.openGate("disabled");
  }

  /** Lets a waiting consumer send its first JoinGroup. */
  private openGate(reason: EventOf<"gateOpened">["reason"]): void {
    if (!this.isGateClosed) return;
    this.isGateClosed = false;
    this.engine.timers.clear("gateTimeout");
    this.engine.emit({ type: "gateOpened", reason });
  }

  /** Emits a `warning` event. */
  private warn(code: EventOf<"warning">["code"], detail: string): void {
    this.engine.emit({ type: "warning", code, detail });
  }
}
