import type { Caller } from "../client/admin/operation.ts";
import type { ConfigEntry } from "../client/admin/types.ts";
import { COORDINATOR_LOOKUP, type LookupResponse } from "../client/cluster/coordinator_lookup.ts";
import type { Route } from "../client/cluster/inputs.ts";
import {
  type BrokerClient,
  type BrokerClientOptions,
  connectBroker,
} from "../client/cluster_client/broker_client.ts";
import { CLIENT_OPTIONS } from "../client/cluster_client/options.ts";
import { FIRST_VERSION_WITH_IDS } from "../client/connection/version_negotiator.ts";
import type { Dialer } from "../client/dialers/dialer.ts";
import { sleep } from "../client/driver/clock.ts";
import { shareToken } from "../client/driver/token_cache.ts";
import { toClientError } from "../client/errors/causes.ts";
import {
  ClientError,
  type ClientErrorReason,
  hasErrorCode,
} from "../client/errors/client_error.ts";
import { requireEntry } from "../client/errors/response_errors.ts";
import { pickOptions } from "../client/machine/options.ts";
import { ApiKey, ErrorCode } from "../protocol/catalog/constants.ts";
import { CoordinatorType } from "../protocol/enums.ts";
import { formatErrorCode } from "../protocol/format_error_code.ts";
import { escapeControls } from "../protocol/wire/escape.ts";
import { type Api, EncodeError } from "../protocol/wire/mod.ts";
import type { CheckSettings } from "./options.ts";
import type { CheckFinding, CheckStep } from "./types.ts";

export type Problem = Omit<CheckFinding, "when" | "start" | "end" | "events">;

type Configs = { readonly [name: string]: ConfigEntry };

const DEFAULT_TIMEOUT_MS = 15_000;

const TIMEOUTS: readonly (ClientErrorReason | undefined)[] = [
  "CALL_TIMEOUT",
  "CONNECT_TIMEOUT",
  "SETUP_TIMEOUT",
  "REQUEST_TIMEOUT",
];

/** How often a value is read while the check waits for it to change. */
const POLL_INTERVAL_MS = 500;

/** How long lag and transactions are watched. It covers two automatic commits, 5 s apart. */
export const WATCH_MS = 11_000;

/**
 * The connections, the deadline and the results of one check.
 *
 * A cluster client would hide the failures that the check is looking for, by retrying and by
 * choosing other brokers. So the session has a broker client for each node, and never retries.
 * A broker that fails is reported once and not asked again, so it delays only one request.
 */
export class Session implements Caller {
  readonly settings: CheckSettings;
  readonly steps: CheckStep[] = [];
  /** The client of the bootstrap server that has responded first. */
  bootstrap!: BrokerClient;
  /** The clients of the advertised brokers that can be reached, by node ID. */
  readonly nodes: Map<number, BrokerClient> = new Map();
  /** The node ID of the group's coordinator. */
  #coordinatorId = -1;
  /** The configs of one of the brokers, or why they cannot be read. */
  #brokerConfigs: Configs | ClientError = new ClientError("no broker can be reached", {
    reason: "NODE_GONE",
  });
  readonly #clients: BrokerClient[] = [];
  readonly #timeoutMs: number;
  #deadlineMs: number;

  constructor(settings: CheckSettings) {
    const { sasl, clock, socketConnectionSetupTimeoutMs: setupMs } = settings;
    this.settings = { ...settings, ...sasl && { sasl: shareToken(sasl, clock, setupMs) } };
    this.#timeoutMs = settings.timeoutMs ?? DEFAULT_TIMEOUT_MS;
    this.#deadlineMs = settings.clock.nowMs() + this.#timeoutMs;
  }

  /**
   * The time for the next step: at most a third of the timeout, so one silent broker leaves enough.
   */
  get remainingMs(): number {
    const leftMs = this.#deadlineMs - this.settings.clock.nowMs();
    return Math.max(Math.ceil(Math.min(leftMs, this.#timeoutMs / 3)), 1);
  }

  get hasError(): boolean {
    return this.steps.some(({ finding }) => finding?.severity === "error");
  }

  /** Returns whether work of this duration would end well before the deadline. */
  hasTimeFor(durationMs: number): boolean {
    return this.settings.clock.nowMs() + durationMs + 2 * POLL_INTERVAL_MS < this.#deadlineMs;
  }

  /** Postpones the deadline, unless the user has set it. */
  extendDeadline(extraMs: number): void {
    if (this.settings.timeoutMs === undefined) this.#deadlineMs += extraMs;
  }

  /** Keeps the result of reading a broker's configs, unless another broker's are known. */
  addBrokerConfigs(result: Configs | ClientError): void {
    if (this.#brokerConfigs instanceof ClientError) this.#brokerConfigs = result;
  }

  getBrokerConfig(name: string): string | undefined {
    if (this.#brokerConfigs instanceof ClientError) return undefined;
    return this.#brokerConfigs[name]?.value ?? undefined;
  }

  /** Like `getBrokerConfig`, but throws the reason why the config is not known. */
  requireBrokerConfig(name: string): string {
    if (this.#brokerConfigs instanceof ClientError) throw this.#brokerConfigs;
    const value = this.getBrokerConfig(name);
    if (value !== undefined) return value;
    throw new ClientError(`the broker does not report ${name}`, { reason: "UNSUPPORTED_VERSION" });
  }

  /** Looks up a coordinator. A group's coordinator receives the group's requests from then on. */
  async findCoordinator(keyType: number, key: string): Promise<LookupResponse["coordinators"][0]> {
    const { coordinators } = await this.call(COORDINATOR_LOOKUP, { keyType, key });
    const found = requireEntry(coordinators[0], "the coordinator");
    if (keyType === CoordinatorType.GROUP && !found.errorCode) this.#coordinatorId = found.nodeId;
    return found;
  }

  /**
   * Connects with the client's settings, unless `options` overrides them.
   *
   * @param onTlsError Receives the dialer's own error, of which a client keeps only the code.
   */
  async connect(
    options: Omit<BrokerClientOptions, "sasl"> & { readonly sasl?: undefined },
    onTlsError: (error: unknown) => void = () => {},
    limitMs: number = this.remainingMs,
  ): Promise<BrokerClient> {
    const { settings } = this;
    // Each limit is shorter than the one around it, so that the error names the phase that is slow.
    const setupTimeoutMs = Math.ceil(0.75 * limitMs);
    const connectTimeoutMs = Math.ceil(0.75 * setupTimeoutMs);
    // As a client does, send no newer ApiVersions than the cluster has listed. Some servers would
    // disconnect.
    const listed = this.bootstrap?.versions[ApiKey.ApiVersions]?.max;
    const cap = listed !== undefined && listed < FIRST_VERSION_WITH_IDS &&
      { ApiVersions: Math.max(listed, 0) };
    const limit = new AbortController();
    void sleep(settings.clock, limitMs, limit.signal).then(() => limit.abort());
    try {
      const client = await connectBroker({
        ...pickOptions<BrokerClientOptions>(settings, CLIENT_OPTIONS),
        tls: settings.tls !== false,
        maxApiVersions: { ...settings.maxApiVersions, ...cap },
        dialer: observeTlsErrors(settings.dialer, onTlsError),
        connectTimeoutMs,
        connectTimeoutMaxMs: setupTimeoutMs,
        socketConnectionSetupTimeoutMs: setupTimeoutMs,
        requestTimeoutMs: setupTimeoutMs,
        onEvent: settings.onEvent ?? (() => {}),
        retryConnect: false,
        signal: limit.signal,
        ...options,
      } as BrokerClientOptions);
      this.#clients.push(client);
      return client;
    } finally {
      limit.abort();
    }
  }

  /** Sends a request to the broker of its route, or else to the first one that responds. */
  async call<Req, Res>(api: Api<Req, Res>, request: Req, route: Route = "any"): Promise<Res> {
    if (typeof route !== "string") {
      return await this.#callNode("node" in route ? route.node : this.#coordinatorId, api, request);
    }
    for (const nodeId of this.nodes.keys()) {
      try {
        return await this.#callNode(nodeId, api, request);
      } catch (error) {
        if (this.nodes.has(nodeId) || this.nodes.size === 0) throw error;
      }
    }
    return await this.at(this.bootstrap).call(api, request);
  }

  async #callNode<Req, Res>(nodeId: number, api: Api<Req, Res>, request: Req): Promise<Res> {
    const client = this.nodes.get(nodeId);
    const unreachable = `broker ${nodeId} cannot be reached`;
    if (!client) throw new ClientError(unreachable, { reason: "NODE_GONE" });
    try {
      return await this.at(client).call(api, request);
    } catch (error) {
      // A broker that sends a malformed header has not stopped responding.
      if (!(error instanceof ClientError) || error.code === "DECODE") throw error;
      // Do not blame the broker at the deadline, when the request may have had too little time.
      if (this.remainingMs === 1) {
        throw new ClientError("the check has run out of time", { reason: "CALL_TIMEOUT" });
      }
      if (this.nodes.delete(nodeId)) {
        this.report({
          kind: "unresponsive-broker",
          severity: "error",
          title: `Broker ${nodeId} has stopped responding`,
          detail: `The attempt to ${error.action} has failed: ${error.problem}.`,
          advice: "Check that it is running, and its load, its disks and its log.",
        });
      }
      throw new ClientError(unreachable, { reason: "NODE_GONE" });
    }
  }

  /** Returns a caller that sends every request to one broker. */
  at(client: BrokerClient): Caller {
    const { remainingMs } = this;
    const options = { timeoutMs: remainingMs, retries: 0 };
    return { remainingMs, call: (api, request) => client.call(api, request, options) };
  }

  /**
   * Calls `isDone` again and again, until it returns `true`, `timeoutMs` have passed, or the check
   * has almost no time left. Returns the milliseconds that it has waited.
   */
  async watch(timeoutMs: number, isDone: () => Promise<boolean>): Promise<number> {
    const { clock } = this.settings;
    const startMs = clock.nowMs();
    while (true) {
      const calledMs = clock.nowMs();
      const isOver = await isDone() || clock.nowMs() >= startMs + timeoutMs;
      // Stop unless there is time for a call as slow as the last, which a distant broker makes
      // long.
      if (isOver || !this.hasTimeFor(clock.nowMs() - calledMs)) return clock.nowMs() - startMs;
      await sleep(clock, POLL_INTERVAL_MS);
    }
  }

  /** Runs a step. If one of its requests fails, it records `subject` as not checked. */
  async attempt<Result>(
    subject: string,
    step: () => Result | Promise<Result>,
  ): Promise<Result | undefined> {
    try {
      return await step();
    } catch (error) {
      this.skipFailed(subject, toClientError(error));
      return undefined;
    }
  }

  pass(title: string): void {
    this.#add({ result: "passed", title: escapeControls(title) });
  }

  skip(subject: string, reason: NonNullable<CheckStep["reason"]>, explanation: string): void {
    const title = escapeControls(`${subject}: ${explanation}`);
    this.#add({ result: "not checked", reason, title });
  }

  /** Records `subject` as not checked, for the reason that a request has failed with. */
  skipFailed(subject: string, error: ClientError): void {
    const { reason, errorCode, problem, cause } = error;
    // Our requests are valid, so a broker that calls one invalid does not implement it in full.
    const { UNSUPPORTED_VERSION, INVALID_REQUEST } = ErrorCode;
    const isRejected = errorCode === UNSUPPORTED_VERSION || errorCode === INVALID_REQUEST;
    if (reason === "UNSUPPORTED_VERSION" || isRejected) {
      this.skip(subject, "unsupported", cause instanceof EncodeError ? cause.problem : problem);
    } else if (isDenied(error)) {
      this.skip(
        subject,
        "denied",
        `this user lacks the permission (${formatErrorCode(errorCode!)})`,
      );
    } else this.skip(subject, "failed", problem);
  }

  report({ kind, severity, title, detail, advice, command }: Problem): void {
    const finding = {
      kind,
      severity,
      title: escapeControls(title),
      detail: escapeControls(detail),
      advice: escapeControls(advice),
      ...command && { command },
      when: "",
      start: 0,
      end: 0,
      events: [],
    };
    this.#add({ result: "finding", title: finding.title, finding });
  }

  async close(): Promise<void> {
    await Promise.all(this.#clients.map((client) => client.close()));
  }

  #add(step: CheckStep): void {
    this.steps.push(step);
    this.settings.onStep?.(step);
  }
}

/** Returns `undefined` in place of the error of a request whose result is only a hint. */
export function ignoreFailure(error: unknown): undefined {
  toClientError(error);
}

export function isTimeout({ reason, lastFailure }: ClientError): boolean {
  return TIMEOUTS.includes(reason) || TIMEOUTS.includes(lastFailure);
}

export function isDenied(error: ClientError): boolean {
  return hasErrorCode(
    error,
    ErrorCode.TOPIC_AUTHORIZATION_FAILED,
    ErrorCode.GROUP_AUTHORIZATION_FAILED,
    ErrorCode.CLUSTER_AUTHORIZATION_FAILED,
    ErrorCode.TRANSACTIONAL_ID_AUTHORIZATION_FAILED,
  );
}

function observeTlsErrors(dialer: Dialer, onError: (error: unknown) => void): Dialer {
  const secure: Dialer["secure"] = (...args) =>
    dialer.secure!(...args).catch((error) => {
      onError(error);
      throw error;
    });
  return {
    ...dialer.capabilities && { capabilities: dialer.capabilities },
    open: dialer.open.bind(dialer),
    ...dialer.resolve && { resolve: dialer.resolve.bind(dialer) },
    ...dialer.secure && { secure },
  };
}
