import { ApiKey, ErrorCode } from "../../protocol/catalog/constants.ts";
import { FrameReader } from "../../protocol/frame/frame_reader.ts";
import { peekRequestFrame, splitRequestFrame } from "../../protocol/frame/frames.ts";
import { findApi } from "../../protocol/frame/headers.ts";
import type { FetchRequest, FetchResponseInit } from "../../protocol/messages/fetch.ts";
import { DecodeError } from "../../protocol/wire/errors.ts";
import { checkBytes } from "../../protocol/wire/writer.ts";
import type { FakeConfigValues } from "../configs/config_store.ts";
import { Exchange, type Origin, type ReceivedRequest } from "./exchange.ts";
import type { FetchSessionCache, PendingFetch } from "./fetch_session_cache.ts";
import { applyFault, type FakeAction, type Fault, type FaultQueue } from "../faults/faults.ts";
import type { ApiHandler, RequestContext } from "../handlers/handler.ts";
import { addPartialError, hideTarget, isPartialError } from "../faults/injected_error.ts";
import type { FakeNodeOptions } from "../node_options.ts";
import { emptyFetchResponse, isFetch } from "./quotas.ts";
import { readRequest } from "./request_limits.ts";
import { FAILED_AUTHENTICATION_DELAY_MS, SaslAuthenticator } from "../security/sasl.ts";

/**
 * The broker's side of one connection. It does no I/O: it takes the client's bytes and returns
 * actions for the caller to perform. `serve()` and `memoryDial()` do that for you.
 *
 * @example
 * ```ts
 * import assert from "node:assert/strict";
 * import { decodeResponseFrame, encodeRequestFrame } from "kafka-wire";
 * import { Metadata } from "kafka-wire/messages/metadata";
 * import { FakeBroker } from "kafka-wire/testing";
 *
 * const session = new FakeBroker({ rack: "a" }).accept();
 * const request = encodeRequestFrame(Metadata, { correlationId: 7 }, { topics: [] }, 12);
 * const [action] = session.receive(request);
 *
 * assert.ok(action?.type === "send");
 * assert.equal(decodeResponseFrame(Metadata, action.bytes, 12).body.brokers[0]?.rack, "a");
 * ```
 */
export interface FakeSession {
  /** The outcome of the connection attempt: `open`, or the kind of an injected fault. */
  readonly opening: "open" | "refuse" | "blackHole" | "hangUp";
  /** Why the broker has closed this connection, other than for an injected fault. */
  readonly closeReason: string | undefined;
  /** Whether a request is waiting. The bytes that arrive meanwhile are buffered. */
  readonly isWaiting: boolean;
  /**
   * The approximate memory of the request that is waiting, in bytes, or 0.
   *
   * @internal
   */
  readonly waitingBytes: number;
  /** When to call `resume()` for a waiting request, in milliseconds, or `Infinity`. */
  readonly deadlineMs: number;
  /**
   * Processes a chunk of the client's bytes and returns the resulting actions. Chunks do not need
   * to end at frame boundaries, and you can reuse their buffer afterwards.
   *
   * @param nowMs The time in milliseconds, on one clock for the whole cluster. Default 0.
   * @throws {FakeBrokerError} If a handler fails or a request is too large for the fake. The
   * session ignores all later input.
   */
  receive(bytes: Uint8Array, nowMs?: number): readonly FakeAction[];
  /**
   * Retries the request that is waiting, such as a Fetch without records. If it completes, the
   * requests after it are processed too.
   *
   * @throws {FakeBrokerError} If a handler fails. The session ignores all later input.
   */
  resume(nowMs: number): readonly FakeAction[];
  /**
   * Sets the session's callbacks. The session counts towards `openConnections` from this call until
   * `end()`.
   *
   * @param perform Receives actions that no request caused, such as `FakeBroker.disconnect()`.
   * @param wake Called when the cluster changes while a request is waiting. Call `resume()` soon,
   * but not from within this callback, because the change may still be in progress.
   */
  drive(perform: (action: FakeAction) => void, wake?: () => void): void;
  /**
   * Notifies the broker that the connection has ended, which drops a waiting request. A Fetch
   * behind it is still handled, because it may close a fetch session.
   *
   * @param closeReason Why the transport closed the connection on the broker's behalf.
   */
  end(closeReason?: string): void;
}

type SupportedApi = RequestContext["supportedApis"][number];

/** @internal The parts of a broker that its sessions use. */
export interface SessionHost {
  readonly faults: FaultQueue;
  readonly broker: Origin["broker"] & {
    throttleTimeMs: number;
    fetchSessions: FetchSessionCache | undefined;
  };
  readonly sasl: FakeNodeOptions["sasl"];
  readonly maxRequestBytes: number;
  /** The open connections, each with the callback that performs its actions. */
  readonly connections: Map<FakeSession, (action: FakeAction) => void>;
  findHandler(apiKey: number): { handler: ApiHandler; versions: SupportedApi } | undefined;
  logRequest(request: ReceivedRequest, sizeBytes: number): void;
  logClose(reason: string): void;
}

const SIZE_PREFIX_BYTES = 4;

/** A request that cannot be completed yet. As in Kafka, it holds up the requests after it. */
interface WaitingRequest {
  readonly deadlineMs: number;
  readonly retry: (nowMs: number) => FakeAction[];
  readonly cancelWake: () => void;
}

/** @internal The implementation of a session. */
export class BrokerSession implements FakeSession {
  readonly opening: FakeSession["opening"];
  readonly #host: SessionHost;
  readonly #origin: Origin;
  readonly #configs: FakeConfigValues;
  readonly #sasl: SaslAuthenticator;
  readonly #reader = new FrameReader();
  #isClosed: boolean;
  #waiting: WaitingRequest | undefined;
  #wake: (() => void) | undefined;
  /** The memory of the latest request. */
  #requestBytes = 0;
  /** The size of the latest request on the wire. */
  #frameBytes = 0;
  /** Until this time, a quota keeps the broker from reading the next request. */
  #mutedUntilMs = -Infinity;
  #closeReason: string | undefined;

  constructor(host: SessionHost, clientHost: string) {
    this.#host = host;
    const { changes, configs } = host.broker.cluster;
    this.#configs = configs.broker(host.broker.node.nodeId);
    this.#sasl = new SaslAuthenticator(host.sasl, this.#configs, () => changes.notify());
    const logClose = (reason: string) => {
      this.#closeReason = reason;
      host.logClose(reason);
    };
    this.#origin = { broker: host.broker, clientHost, sasl: this.#sasl, connection: {}, logClose };
    this.opening = host.faults.takeConnectFault() ?? "open";
    this.#isClosed = this.opening !== "open";
  }

  get closeReason(): string | undefined {
    return this.#closeReason;
  }

  get isWaiting(): boolean {
    return this.#waiting !== undefined;
  }

  get waitingBytes(): number {
    return this.#waiting ? this.#requestBytes : 0;
  }

  get deadlineMs(): number {
    return this.#waiting?.deadlineMs ?? Infinity;
  }

  receive(bytes: Uint8Array, nowMs = 0): readonly FakeAction[] {
    if (this.#isClosed) return [];
    checkBytes("read frames", bytes);
    // Push a copy, because while a request waits, the bytes after it stay unread in the reader.
    this.#reader.push(new Uint8Array(bytes));
    if (!this.#waiting) return this.resume(nowMs);
    // Kafka stops reading from the socket instead, which a session cannot do.
    const { buffered, maxSize } = this.#reader;
    if (buffered <= SIZE_PREFIX_BYTES + maxSize) return [];
    return this.#close(`More than ${maxSize} bytes are queued behind a waiting request`);
  }

  resume(nowMs: number): readonly FakeAction[] {
    const actions: FakeAction[] = [];
    this.#sasl.nowMs = nowMs;
    const { changes } = this.#host.broker.cluster;
    try {
      while (!this.#isClosed) {
        const waiting = this.#takeWaiting();
        const result = waiting ? waiting.retry(nowMs) : this.#handleNextFrame(nowMs);
        if (!result) break;
        if (result.some(({ type }) => type !== "send")) this.#stop();
        actions.push(...result);
        // If every retry counted as a change, two waiting requests would wake each other forever.
        if (!waiting || !this.#waiting || nowMs >= waiting.deadlineMs) changes.notify(this);
        if (this.#waiting) break;
      }
    } catch (error) {
      actions.push(...this.#close((error as Error).message));
      if (!(error instanceof DecodeError)) throw error;
    }
    return actions;
  }

  drive(perform: (action: FakeAction) => void, wake?: () => void): void {
    this.#wake = wake;
    this.#host.connections.set(this, (action) => {
      this.#stop();
      perform(action);
    });
  }

  end(closeReason?: string): void {
    if (closeReason !== undefined) this.#origin.logClose(closeReason);
    else if (this.#takeWaiting()) this.#handleLastFetch();
    this.#stop();
    this.#host.connections.delete(this);
    this.#origin.connection.onEnd?.();
    delete this.#origin.connection.onEnd;
  }

  /**
   * Kafka reads the request behind a long poll although its client has gone. That is how a consumer
   * closes its fetch session without waiting.
   */
  #handleLastFetch(): void {
    try {
      const frame = this.#reader.next();
      if (frame && peekRequestFrame(frame).apiKey === ApiKey.Fetch) {
        this.#handleRequest(frame, this.#sasl.nowMs);
      }
    } catch {
      // No client is left to receive the error.
    }
  }

  #stop(): void {
    this.#isClosed = true;
    this.#takeWaiting();
  }

  #wait(retry: WaitingRequest["retry"], deadlineMs: number, sources?: ReadonlySet<object>) {
    const cancelWake = this.#host.broker.cluster.changes.once(() => this.#wake?.(), sources);
    this.#waiting = { retry, deadlineMs, cancelWake };
    return [];
  }

  #takeWaiting(): WaitingRequest | undefined {
    const waiting = this.#waiting;
    this.#waiting = undefined;
    waiting?.cancelWake();
    return waiting;
  }

  /** Returns `undefined` if no complete frame has arrived. */
  #handleNextFrame(nowMs: number): FakeAction[] | undefined {
    const saslLimit = this.#sasl.isAuthenticated
      ? Infinity
      : this.#configs.getNumber("sasl.server.max.receive.size");
    this.#reader.maxSize = Math.min(this.#host.maxRequestBytes, saslLimit);
    const frame = this.#reader.next();
    if (!frame) return undefined;
    return this.#sasl.expectsRawToken
      ? this.#handleRawToken(frame)
      : this.#handleRequest(frame, nowMs);
  }

  /** After SaslHandshake v0, tokens have no header, so there is no way to send an error. */
  #handleRawToken(frame: Uint8Array): FakeAction[] {
    const result = this.#sasl.evaluate(frame.subarray(SIZE_PREFIX_BYTES))!;
    if (result === "pending") return this.#wait(() => this.#handleRawToken(frame), Infinity);
    const { token = new Uint8Array(0), error } = result;
    if (error !== undefined) return this.#close(error, FAILED_AUTHENTICATION_DELAY_MS);
    const bytes = new Uint8Array(SIZE_PREFIX_BYTES + token.length);
    new DataView(bytes.buffer).setInt32(0, token.length);
    bytes.set(token, SIZE_PREFIX_BYTES);
    return [{ type: "send", bytes, afterMs: 0 }];
  }

  #handleRequest(frame: Uint8Array, nowMs: number): FakeAction[] {
    if (nowMs < this.#mutedUntilMs) {
      const retry = (nowMs: number) => this.#handleRequest(frame, nowMs);
      return this.#wait(retry, this.#mutedUntilMs, new Set());
    }
    const { apiKey, apiVersion } = peekRequestFrame(frame);
    const supported = this.#host.findHandler(apiKey);
    if (!supported) {
      const name = findApi(apiKey)?.name;
      return this.#close(`Unsupported API key ${apiKey}${name ? ` (${name})` : ""}`);
    }
    const { handler, versions } = supported;
    const apiName = handler.api.name;
    const violation = this.#sasl.checkRequest(apiKey, apiName);
    if (violation && !violation.sendsError) return this.#close(violation.reason);
    const isSupported = apiVersion >= versions.minVersion && apiVersion <= versions.maxVersion;
    if (!isSupported && apiKey !== ApiKey.ApiVersions) {
      const range = `versions ${versions.minVersion} to ${versions.maxVersion}`;
      return this.#close(`Unsupported ${apiName} v${apiVersion}: the broker supports ${range}`);
    }

    // Kafka reads only the header of an unknown ApiVersions version.
    const { header: { correlationId, clientId }, body, sizeBytes } = isSupported
      ? readRequest(handler.api, frame)
      : { header: splitRequestFrame(frame).header, body: null, sizeBytes: frame.length };
    const received = { apiName, apiKey, apiVersion, correlationId, clientId, body };
    this.#host.logRequest(received, sizeBytes);
    this.#requestBytes = sizeBytes;
    this.#frameBytes = frame.length;
    const { cluster, node, fetchSessions } = this.#host.broker;
    const fetch = apiKey === ApiKey.Fetch
      ? fetchSessions?.begin(body as FetchRequest, { apiVersion, cluster, node, nowMs })
      : undefined;
    const request = { ...received, body: fetch?.request ?? body };
    const fault = this.#host.faults.takeResponseFault(request, cluster);
    if (fault?.kind === "silence") this.#isClosed = true;

    const hidesTarget = fault?.kind === "error" && !fault.applied && isPartialError(fault, body);
    const view = hidesTarget ? hideTarget(cluster, apiName, fault) : cluster;
    const exchange = new Exchange(this.#origin, view, handler, request);
    if (violation) {
      exchange.close(violation.reason, FAILED_AUTHENTICATION_DELAY_MS);
      // These fields make a valid response for both SaslHandshake and ApiVersions.
      const errorCode = ErrorCode.ILLEGAL_SASL_STATE;
      return exchange.send({ errorCode, mechanisms: [], apiKeys: [] });
    }
    if (!isSupported || fault?.kind === "unsupportedVersion") {
      // This response always uses v0, which every client can decode (KIP-511).
      const response = { errorCode: ErrorCode.UNSUPPORTED_VERSION, apiKeys: [versions] };
      return applyFault(fault, exchange.send(response, 0));
    }
    if (apiKey === ApiKey.ApiVersions) this.#sasl.markApiVersionsSent();
    return this.#attempt(exchange, fault, nowMs, fetch);
  }

  #attempt(
    exchange: Exchange,
    fault: Fault | undefined,
    nowMs: number,
    fetch?: PendingFetch,
  ): FakeAction[] {
    const { apiName, body } = exchange.request;
    const isApplied = fault?.kind !== "error" || fault.applied || isPartialError(fault, body);
    let response = isApplied ? exchange.attempt(nowMs) : null;
    const dropsResponse = ["silence", "close", "reset"].includes(fault?.kind ?? "");
    if (exchange.waiting && !dropsResponse) {
      const { deadlineMs, logs } = exchange.waiting;
      return this.#wait((nowMs) => this.#attempt(exchange, fault, nowMs, fetch), deadlineMs, logs);
    }
    if (fault?.kind === "error") {
      response = isPartialError(fault, body)
        ? addPartialError(response, exchange.cluster, apiName, fault)
        : exchange.reject(fault.errorCode, nowMs);
    }
    const quotaMs = this.#chargeQuota(exchange, response);
    if (quotaMs > 0) this.#mutedUntilMs = nowMs + quotaMs;
    const faultMs = fault?.kind === "throttle" ? fault.throttleTimeMs : undefined;
    if (response && (quotaMs || faultMs) && isFetch(exchange.request)) {
      response = emptyFetchResponse(exchange.request, response);
    }
    const throttleTimeMs = Math.max(quotaMs, faultMs ?? this.#host.broker.throttleTimeMs);
    if (response && throttleTimeMs > (response.throttleTimeMs ?? 0)) {
      response = { ...response, throttleTimeMs };
    }
    const sent = response && fetch ? fetch.finish(response as FetchResponseInit) : response;
    return applyFault(fault, exchange.send(sent));
  }

  /** Returns how long the client has to wait because it has exceeded a quota, or 0. */
  #chargeQuota(exchange: Exchange, response: object | null): number {
    const { quotas } = this.#host.broker.cluster;
    if (exchange.request.apiKey === ApiKey.Produce) {
      return quotas.charge(exchange, "producerByteRate", () => this.#frameBytes);
    }
    if (!response || !isFetch(exchange.request)) return 0;
    return quotas.charge(exchange, "consumerByteRate", () => exchange.encode(response).length);
  }

  #close(reason: string, afterMs = 0): FakeAction[] {
    this.#stop();
    this.#origin.logClose(reason);
    return [{ type: "close", afterMs }];
  }
}
