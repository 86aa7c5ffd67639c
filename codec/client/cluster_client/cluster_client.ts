import {
  anArrayOf,
  type Check,
  nullable,
  required,
  validateOptions,
} from "../../protocol/options/validate.ts";
import { EncodeError } from "../../protocol/wire/mod.ts";
import { Cluster } from "../cluster/cluster.ts";
import type { CallFailedEvent, ClusterConnectionEvent, ClusterEvent } from "../cluster/effects.ts";
import type { ClusterInput, Route } from "../cluster/inputs.ts";
import type { ClusterOptions } from "../cluster/options.ts";
import type { ClusterView } from "../cluster/view.ts";
import { CLUSTER_SETTINGS } from "../cluster/settings.ts";
import { aRoute, aTopicName } from "../cluster/validate_input.ts";
import type { VersionTable } from "../connection/effects.ts";
import { aRedirector } from "../connection/settings.ts";
import { BootstrapFailures } from "./bootstrap_failures.ts";
import { BaseClient, type Client, CLOSED } from "./client.ts";
import { type Failure, rejectOperation, withLastFailure } from "../errors/advice.ts";
import { Call, type Operation } from "./operation.ts";
import {
  aSignal,
  CALL_OPTIONS,
  type CallOptions,
  type ClientConfig,
  type ClientOptions,
  configure,
  toRedirector,
} from "./options.ts";

/** The options of `connectCluster`. It requires `bootstrapServers` or `bootstrapControllers`. */
export interface ClusterClientOptions
  extends Omit<ClusterOptions, keyof ClientOptions | "transport">, ClientOptions {
  /** The topics to fetch metadata for, in addition to those in routes. `null` means all topics. */
  readonly topics?: readonly string[] | null;
}

/** An event of a cluster client. Events of its connections have a `connection` field. */
export type ClusterClientEvent = ClusterEvent | ClusterConnectionEvent;

/**
 * A client for a cluster. It keeps the metadata up to date, sends each call to the node that its
 * `route` selects, and opens connections as they are needed.
 *
 * A request that was not sent, or is marked `idempotent`, is retried until its call times out. Any
 * other request is not resent if a broker may have processed it. Each call is retried on its own, so
 * concurrent calls can reach a broker in another order than they were made in.
 */
export interface ClusterClient extends Client<ClusterClientEvent> {
  /** Returns a snapshot of the cached metadata. */
  view(): ClusterView;
  /**
   * Waits until a call with this route would be written at once: the node is connected, is not
   * throttling the client, has room for another request in flight, and has no earlier call queued.
   * It opens the connection if needed, but reserves nothing.
   *
   * @returns The selected node, or -1 for a bootstrap address, and the API versions it supports.
   * @throws {ClientError} For the same reasons as `call`, with `sent: "no"`.
   * @throws {OptionsError} If the route or an option is invalid.
   */
  ready(
    route: Route,
    options?: Pick<CallOptions, "signal" | "timeoutMs">,
  ): Promise<{ readonly nodeId: number; readonly versions: VersionTable }>;
  /**
   * Fetches metadata and returns the updated view. Concurrent refreshes share a request.
   *
   * @throws {ClientError} If no metadata arrives within `defaultApiTimeoutMs`.
   */
  refreshMetadata(options?: { readonly signal?: AbortSignal }): Promise<ClusterView>;
  /**
   * Replaces the `topics` option.
   *
   * @throws {OptionsError} If `topics` is neither a list of topic names nor `null`.
   */
  useTopics(topics: readonly string[] | null): void;
  /**
   * Replaces the `redirector` option. Connections whose target changes finish their in-flight
   * requests and are then replaced.
   *
   * @throws {OptionsError} If `redirector` is invalid, or the dialer cannot apply the rules.
   */
  setRedirector(redirector: ClientOptions["redirector"]): void;
}

/**
 * Connects to a cluster and fetches its metadata from one of the bootstrap servers. Connections to
 * the other brokers are opened when a call needs them.
 *
 * @throws {ClientError} If every bootstrap server fails, or after `defaultApiTimeoutMs`.
 * @throws {OptionsError} If an option is unknown or invalid, or the runtime needs a `dialer`.
 * @example
 * ```ts
 * import assert from "node:assert/strict";
 * import { connectCluster } from "kafka-wire";
 * import { FakeCluster, memoryDial } from "kafka-wire/testing";
 *
 * const { brokers, bootstrapServers } = new FakeCluster({ brokers: 3 });
 * const client = await connectCluster({ dialer: memoryDial(brokers), bootstrapServers });
 * assert.deepEqual(client.view().nodes.map(({ nodeId }) => nodeId), [1, 2, 3]);
 * await client.close();
 * ```
 */
export async function connectCluster(
  options: ClusterClientOptions,
): Promise<ClusterClient> {
  const [machine, config] = configure(options, {
    machineClass: Cluster,
    machineOptions: Object.keys(CLUSTER_SETTINGS),
    extraChecks: { topics: aTopicList },
  });
  return await new ClusterClientImpl(machine, config, options.topics).connect(options.signal);
}

const aTopicList: Check = /* @__PURE__ */ (() => nullable(anArrayOf(aTopicName)))();

class ClusterClientImpl extends BaseClient<ClusterInput, ClusterClientEvent> {
  readonly #machine: Cluster;
  readonly #initialTopics: ClusterClientOptions["topics"];
  /** The calls that the machine is working on, including those of `ready`, by ID. */
  readonly #calls = new Map<number, Operation>();
  /** The operations that wait for metadata. */
  readonly #refreshes = new Set<Operation>();
  #bootstrapFailures: BootstrapFailures | undefined;
  /** Whether the call that the machine aborted last may have been sent. */
  #abortedCallSent: "no" | "maybe" = "no";

  constructor(machine: Cluster, config: ClientConfig, topics: ClusterClientOptions["topics"]) {
    super(machine, config);
    this.#machine = machine;
    this.#initialTopics = topics;
  }

  view(): ClusterView {
    return this.#machine.view();
  }

  async ready(
    route: Route,
    options: Pick<CallOptions, "signal" | "timeoutMs"> = {},
  ): ReturnType<ClusterClient["ready"]> {
    validateOptions({ route }, { route: required(aRoute) });
    validateOptions(options, { signal: aSignal, timeoutMs: CALL_OPTIONS.timeoutMs });
    const { signal, timeoutMs } = options;
    const start = (operation: Operation) =>
      this.#submit(
        operation,
        { type: "awaitRoute", id: operation.id, route, timeoutMs } as ClusterInput,
      );
    return await (this.run("wait for a node", signal, start, route) as ReturnType<
      ClusterClient["ready"]
    >);
  }

  async refreshMetadata(options: { readonly signal?: AbortSignal } = {}): Promise<ClusterView> {
    validateOptions(options, { signal: aSignal });
    const start = (operation: Operation) => this.#startRefresh(operation);
    return await this.run("refresh metadata", options.signal, start) as ClusterView;
  }

  useTopics(topics: readonly string[] | null): void {
    validateOptions({ topics }, { topics: required(aTopicList) });
    this.driver.handle({ type: "useTopics", topics });
  }

  setRedirector(option: ClientOptions["redirector"] = null): void {
    const redirector = toRedirector(option);
    validateOptions({ redirector }, { redirector: aRedirector });
    this.driver.handle({ type: "setRedirector", redirector });
  }

  protected override startConnecting(operation: Operation): void {
    this.#bootstrapFailures = new BootstrapFailures();
    operation.onSettled(() => this.#bootstrapFailures = undefined);
    if (this.#initialTopics !== undefined) this.useTopics(this.#initialTopics);
    if (!operation.isSettled) this.#startRefresh(operation);
  }

  #startRefresh(operation: Operation): void {
    this.#refreshes.add(operation);
    operation.onSettled(() => this.#refreshes.delete(operation));
    this.deadlines.add(operation, this.config.clock.nowMs(), this.config.defaultApiTimeoutMs);
    this.driver.handle({ type: "refreshMetadata", id: operation.id });
  }

  /** The machine enforces the call's timeout, because it knows what the call was waiting for. */
  protected override startCall(call: Call): void {
    const { id, api, route, options: { idempotent, retries, timeoutMs } } = call;
    // The machine accepts only objects. `call.api` encodes the original, whatever its type.
    const message = Object(call.message);
    const command = { type: "call", id, api, message, route, idempotent, retries, timeoutMs };
    this.#submit(call, command as ClusterInput);
  }

  #submit(call: Operation, command: ClusterInput): void {
    this.#calls.set(call.id, call);
    try {
      this.driver.handle(command);
    } catch (error) {
      this.#calls.delete(call.id);
      throw error;
    }
  }

  protected override advance(): number {
    let failure: Failure | undefined;
    if (this.isClosing) failure = CLOSED;
    else if (this.#bootstrapFailures?.shouldGiveUp(this.config.retryConnect)) {
      failure = { reason: "ALL_NODES_DOWN", why: "no bootstrap server is usable" };
    } else if (this.#refreshes.size > 0 && this.#machine.rejection) {
      const { reason, detail: { message, ...details } } = this.#machine.rejection;
      failure = { reason, why: message, ...details };
    }
    if (failure) { for (const operation of this.#refreshes) this.fail(operation, failure); }
    return Infinity;
  }

  protected override handleEvent(event: ClusterClientEvent): void {
    this.#bootstrapFailures?.handleEvent(event);
    switch (event.type) {
      case "metadataRefreshed":
        for (const operation of this.#refreshes) {
          if (operation.id <= event.id) operation.resolve(this.view());
        }
        break;
      case "clusterReplaced":
        for (const operation of this.#refreshes) {
          this.fail(operation, { reason: "CLUSTER_MISMATCH", why: event.detail });
        }
        break;
      case "callCompleted":
        this.#takeCall(event.id).resolve(event.response);
        break;
      case "routeReady":
        this.#takeCall(event.id).resolve({ nodeId: event.nodeId, versions: event.versions });
        break;
      case "callFailed":
        this.#handleCallFailed(this.#takeCall(event.id), event);
    }
  }

  #takeCall(id: number): Operation {
    const call = this.#calls.get(id)!;
    this.#calls.delete(id);
    return call;
  }

  #handleCallFailed(call: Operation, event: CallFailedEvent): void {
    const { reason, sent, detail, nodeId, errorCode, lastFailure, connectionFailure } = event;
    if (reason === "ABORTED") this.#abortedCallSent = sent;
    else if (reason === "ENCODE" || reason === "DECODE") call.reject(event.error);
    else if (reason === "UNSUPPORTED_VERSION") {
      call.reject(new EncodeError(`${(call as Call).api.name}Request`, [], detail));
    } else {
      const { code, advertised, dialled, message } = connectionFailure ?? {};
      const why = withLastFailure(detail, message);
      this.fail(call, {
        reason,
        sent,
        why,
        lastFailure,
        nodeId,
        errorCode,
        code,
        advertised,
        dialled,
      });
    }
  }

  protected override fail(operation: Operation, failure: Failure): void {
    if (failure.reason === "CALL_TIMEOUT") failure = this.#addRefreshFailure(failure);
    if (operation.route === undefined) {
      return rejectOperation(operation, this.#bootstrapFailures?.addTo(failure) ?? failure);
    }
    const sent = this.#calls.has(operation.id) ? this.#abortCall(operation) : "no";
    rejectOperation(operation, { sent, route: operation.route, ...failure });
  }

  /** Explains a timeout that has no cause of its own with the failure to fetch metadata, if any. */
  #addRefreshFailure(failure: Failure): Failure {
    const { refreshFailure } = this.#machine;
    const hasCause = failure.sent === "maybe" || failure.lastFailure || failure.errorCode;
    // While the client connects, its errors list the connection failures anyway.
    if (!refreshFailure || hasCause || refreshFailure.lastFailure && this.#bootstrapFailures) {
      return failure;
    }
    const { message, ...details } = refreshFailure;
    const why = `${failure.why}; the last attempt to fetch metadata ${message}`;
    return { ...failure, ...details, why };
  }

  /** Removes a call from the machine, and returns whether its request may have been sent. */
  #abortCall(call: Operation): "no" | "maybe" {
    const abort = () => this.driver.handle({ type: "abortCall", id: call.id });
    if (this.driver.isBusy) {
      // An encoder, decoder or redirector aborted the signal, and the machine is not reentrant.
      void Promise.resolve().then(abort);
    } else {
      abort();
      if (!this.#calls.has(call.id)) return this.#abortedCallSent;
    }
    return call instanceof Call && call.wasEncoded ? "maybe" : "no";
  }
}
