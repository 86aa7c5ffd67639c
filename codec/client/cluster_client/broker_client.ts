import { Metadata, type MetadataResponse } from "../../protocol/messages/metadata.ts";
import { ClientError } from "../errors/client_error.ts";
import { describeTopicError, getThrottleMs, isFatalLookupError } from "../cluster/error_codes.ts";
import { createSendCommand } from "../connection/calls.ts";
import { Connection, PHASES } from "../connection/connection.ts";
import type {
  ConnectionEvent,
  ConnectionPhase,
  ConnectionState,
  VersionTable,
} from "../connection/effects.ts";
import type { ConnectionInput, SendCommand } from "../connection/inputs.ts";
import type { ConnectionOptions } from "../connection/options.ts";
import { RejectedLogins } from "../connection/rejected_logins.ts";
import { CONNECTION_OPTIONS, CONNECTION_SETTINGS } from "../connection/settings.ts";
import { addTopicIds, addTopicNames, listRequiredLookups } from "../connection/topic_ids.ts";
import { formatAddress } from "../machine/address.ts";
import { applyDefaults } from "../machine/settings.ts";
import type { Endpoint } from "../redirect/decision.ts";
import { CallQueue } from "./call_queue.ts";
import { BaseClient, type Client, CLOSED } from "./client.ts";
import { type Failure, rejectOperation, withLastFailure } from "../errors/advice.ts";
import { Call, type Operation } from "./operation.ts";
import { type ClientConfig, type ClientOptions, configure } from "./options.ts";

/**
 * The options of `connectBroker`. Only `host` and `port` are required. The cluster's settings in the
 * result of `readClientProperties`, such as `bootstrapServers`, are ignored.
 */
export interface BrokerOptions
  extends Omit<ConnectionOptions, keyof ClientOptions | "transport">, ClientOptions {}

/**
 * A client for one broker. It keeps one connection, and reconnects when a call needs it.
 *
 * Requests are sent in the order of the calls. While the connection is down, throttled or at its
 * in-flight limit, calls are queued. A request is never sent twice: if the
 * connection is lost, the calls in flight fail and the queued ones use the next connection.
 */
export interface BrokerClient extends Client<ConnectionEvent> {
  /** The API versions that the broker reported on the most recent connection, by API key. */
  readonly versions: VersionTable;
}

/**
 * Connects to one broker, authenticates, and fetches the API versions that it supports.
 *
 * @throws {ClientError} If the connection fails. With `retryConnect`, only if the failure is not retriable.
 * @throws {OptionsError} If an option is unknown or invalid, or the runtime needs a `dialer`.
 * @example
 * ```ts
 * import assert from "node:assert/strict";
 * import { connectBroker } from "kafka-wire";
 * import { Metadata } from "kafka-wire/messages/metadata";
 * import { FakeBroker, memoryDial } from "kafka-wire/testing";
 *
 * const dialer = memoryDial(new FakeBroker({ clusterId: "c1" }));
 * const client = await connectBroker({ dialer, host: "localhost", port: 9092 });
 * const { clusterId } = await client.call(Metadata, { topics: [] });
 * await client.close();
 * assert.equal(clusterId, "c1");
 * ```
 */
export async function connectBroker(
  options: BrokerOptions,
): Promise<BrokerClient> {
  const [machine, config] = configure(options, {
    machineClass: Connection,
    machineOptions: Object.keys(CONNECTION_OPTIONS),
  });
  return await new BrokerClientImpl(machine, config, options).connect(options.signal);
}

type EventOf<Type> = Extract<ConnectionEvent, { readonly type: Type }>;

const MAX_TOPIC_NAMES = 10_000;
/** The key of this client's only node in `RejectedLogins`. */
const NODE = 0;

class BrokerClientImpl extends BaseClient<ConnectionInput, ConnectionEvent> {
  readonly #machine: Connection;
  readonly #advertised: Endpoint;
  readonly #requestTimeoutMs: number;
  readonly #queue = new CallQueue();
  /** Includes calls that have timed out or were aborted, until the machine has finished them. */
  readonly #inFlight = new Map<number, Call>();
  /** Deferred until the `disconnected` event that follows them, which has the details. */
  readonly #failedRequests: EventOf<"requestFailed">[] = [];
  /** The requests of the calls whose topic IDs have been looked up, with those IDs. */
  readonly #messagesWithIds = new WeakMap<Call, unknown>();
  /** Names by topic ID, because responses in a fetch session list topics that requests omit. */
  readonly #topicNames = new Map<string, string>();
  readonly #rejectedLogins = new RejectedLogins();
  #isLookingUpTopics = false;
  #connecting: Operation | undefined;
  #state: ConnectionState = "idle";
  #lastPhase: ConnectionPhase | undefined;
  #dialled: Endpoint | undefined;
  /** Cleared when a connection becomes ready. */
  #lastDisconnect: EventOf<"disconnected"> | undefined;
  #lastAttemptMs = -Infinity;
  #versions: VersionTable = {};

  constructor(machine: Connection, config: ClientConfig, options: BrokerOptions) {
    super(machine, config);
    const settings = applyDefaults<{ requestTimeoutMs: number }>(CONNECTION_SETTINGS, options);
    this.#machine = machine;
    this.#advertised = { host: options.host, port: options.port };
    this.#requestTimeoutMs = settings.requestTimeoutMs;
  }

  get versions(): VersionTable {
    return this.#versions;
  }

  protected override startConnecting(operation: Operation): void {
    this.#connecting = operation;
    operation.onSettled(() => this.#connecting = undefined);
  }

  protected override startCall(call: Call, timeoutMs: number): void {
    this.deadlines.add(call, this.config.clock.nowMs(), timeoutMs);
    if (this.#queue.first || !this.#trySend(call)) this.#queue.push(call);
  }

  protected override advance(): number {
    for (let event; (event = this.#failedRequests.shift());) this.#failRequest(event);
    if (this.isClosing) this.#failQueued(CLOSED);
    for (let call; (call = this.#queue.first) && this.#trySend(call);) this.#queue.remove(call);
    if (!this.#needsConnection) return Infinity;
    const nowMs = this.config.clock.nowMs();
    const retryAtMs = this.#rejectedLogins.getRetryAtMs(NODE);
    if (nowMs < retryAtMs) return retryAtMs;
    // At most one attempt per millisecond. With a backoff of 0 and a dialer that fails
    // immediately, the attempts would otherwise starve the event loop.
    if (Math.abs(nowMs - this.#lastAttemptMs) >= 1) {
      this.#lastAttemptMs = nowMs;
      this.driver.handle({ type: "connect" });
    }
    return this.#needsConnection ? this.#lastAttemptMs + 1 : Infinity;
  }

  get #needsConnection(): boolean {
    return this.#state === "idle" && (this.#connecting ?? this.#queue.first) !== undefined;
  }

  #createCommand(call: Call, message: unknown): SendCommand {
    const { id, api } = call;
    // A request timeout closes the connection, so a call can extend it but not shorten it.
    const timeoutMs = (call.options.timeoutMs ?? 0) > this.#requestTimeoutMs
      ? Math.max(Math.ceil(this.#getRemainingMs(call)), this.#requestTimeoutMs)
      : this.#requestTimeoutMs;
    return createSendCommand(api, { id, message, versions: this.#versions, timeoutMs });
  }

  #getRemainingMs(call: Call): number {
    const remainingMs = this.deadlines.get(call) - this.config.clock.nowMs();
    return Math.min(remainingMs, call.options.timeoutMs!); // The clock may have gone backwards.
  }

  /** Returns `false` if the call has to wait, and `true` if it was sent or has failed. */
  #trySend(call: Call): boolean {
    if (this.#state !== "ready") return false;
    const nowMs = this.config.clock.nowMs();
    const { probe } = this.#machine.load(nowMs);
    if (probe === "due") this.driver.handle({ type: "probe" });
    // After a pause, an overdue call waits for its timeout. Sending it would make its outcome unknown.
    if (probe !== "none" || this.deadlines.get(call) < nowMs) return false;
    try {
      const withIds = this.#messagesWithIds.get(call);
      const names = withIds ? [] : listRequiredLookups(call.api, call.message, this.#versions);
      if (names.length > 0) {
        this.#lookUpTopics(call, names);
        return false;
      }
      const command = this.#createCommand(call, withIds ?? call.message);
      this.#inFlight.set(call.id, call); // The write can abort the call before `handle` returns.
      const result = this.driver.handle(command);
      if (result.ok) return true;
      this.#inFlight.delete(call.id);
      if (result.reason !== "FRAME_TOO_LARGE") return false;
      this.fail(call, { reason: result.reason, why: "the request exceeds the maximum frame size" });
    } catch (error) {
      this.#inFlight.delete(call.id);
      call.reject(error);
    }
    return true;
  }

  /**
   * Fetches the topic IDs for the first call in the queue. They are not reused for later calls,
   * because this client could not retry a request whose topic has been recreated since.
   */
  #lookUpTopics(call: Call, names: readonly string[]): void {
    if (this.#isLookingUpTopics) return;
    const message = { topics: names.map((name) => ({ name })), allowAutoTopicCreation: false };
    const lookup = new Call(-1 - call.id, Metadata, message, {}, true);
    if (!this.#trySend(lookup)) return;
    this.#isLookingUpTopics = true;
    lookup.promise.then((response) => {
      const ids = new Map<string | null, string>();
      if (this.#topicNames.size > MAX_TOPIC_NAMES) this.#topicNames.clear();
      for (const { name, topicId, errorCode } of (response as MetadataResponse).topics) {
        if (isFatalLookupError(errorCode)) {
          const why = describeTopicError(name ?? "", errorCode);
          return this.fail(call, { reason: "ERROR_RESPONSE", errorCode, why });
        }
        ids.set(name, topicId);
        this.#topicNames.set(topicId, name ?? "");
      }
      this.#messagesWithIds.set(call, addTopicIds(call.api, call.message, (name) => ids.get(name)));
    }).catch((error) => {
      // After a connection failure, the call stays queued and the next connection tries again.
      if (error instanceof ClientError && error.reason !== "FRAME_TOO_LARGE") return;
      this.#queue.remove(call);
      call.reject(error);
    }).finally(() => {
      this.#isLookingUpTopics = false;
      this.update();
    });
  }

  protected override handleEvent(event: ConnectionEvent): void {
    switch (event.type) {
      case "stateChanged":
        this.#state = event.to;
        this.#lastPhase = PHASES[event.to] ?? this.#lastPhase;
        break;
      case "redirectDecided":
        this.#dialled = event.target ?? undefined;
        break;
      case "ready": {
        const { remote, versions } = event;
        const colon = remote.lastIndexOf(":");
        this.#dialled = { host: remote.slice(0, colon), port: Number(remote.slice(colon + 1)) };
        this.#versions = versions;
        this.#lastDisconnect = undefined;
        this.#rejectedLogins.recordReady(NODE);
        this.#connecting?.resolve();
        break;
      }
      case "response":
        this.#handleResponse(event);
        break;
      case "completed":
        this.#takeInFlight(event.id)?.resolve();
        break;
      case "requestFailed":
        this.#failedRequests.push(event);
        break;
      case "disconnected": {
        this.#lastDisconnect = event;
        const failure = { reason: event.reason, why: event.detail.message };
        const isFatal = this.#rejectedLogins.recordFailure(NODE, event, this.config.clock.nowMs());
        if (isFatal) this.#failQueued(failure);
        if (this.#connecting && (isFatal || !this.config.retryConnect)) {
          this.fail(this.#connecting, failure);
        }
      }
    }
  }

  /** Also decodes responses that the caller no longer awaits, because they can throttle. */
  #handleResponse({ id, apiVersion, body }: EventOf<"response">): void {
    const call = this.#takeInFlight(id)!;
    try {
      const response = call.api.decodeResponse(body, apiVersion);
      addTopicNames(call.api, call.message, response, (id) => this.#topicNames.get(id));
      call.resolve(response);
      const throttleMs = getThrottleMs(call.api, apiVersion, response);
      if (throttleMs > 0) this.driver.handle({ type: "throttle", throttleMs });
    } catch (error) {
      call.reject(error); // The framing is intact, so the connection stays usable.
    }
  }

  #takeInFlight(id: number): Call | undefined {
    const call = this.#inFlight.get(id);
    this.#inFlight.delete(id);
    return call;
  }

  #failRequest({ id, reason, sent }: EventOf<"requestFailed">): void {
    const why = this.#lastDisconnect?.detail.message ??
      "the client was closed before the response arrived";
    this.fail(this.#takeInFlight(id)!, { reason, sent, why });
  }

  #failQueued(failure: Failure): void {
    for (let call; (call = this.#queue.first);) this.fail(call, failure);
  }

  protected override fail(operation: Operation, failure: Failure): void {
    if (operation instanceof Call) this.#queue.remove(operation);
    const isClosed = failure.reason === "CLOSED";
    const { reason, detail } = (isClosed ? undefined : this.#lastDisconnect) ?? {};
    const { host, port } = this.#advertised;
    rejectOperation(operation, {
      sent: this.#inFlight.has(operation.id) ? "maybe" : "no",
      phase: isClosed ? undefined : this.#lastPhase,
      code: detail?.code,
      errorCode: detail?.errorCode,
      advertised: { host, port },
      dialled: detail ? detail.dialled : this.#dialled,
      lastFailure: reason === failure.reason ? undefined : reason,
      ...failure,
      why: detail
        ? withLastFailure(failure.why, detail.message)
        : `broker ${formatAddress(this.#advertised)}: ${failure.why}`,
    });
  }
}
