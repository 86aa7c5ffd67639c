import { encodeResponseFrame } from "../../protocol/frame/frames.ts";
import { EncodeError } from "../../protocol/wire/errors.ts";
import { FakeBrokerError } from "../fake_broker_error.ts";
import type { FakeAction } from "../faults/faults.ts";
import type { ApiHandler, RequestContext } from "../handlers/handler.ts";
import { createErrorResponse } from "../faults/injected_error.ts";
import type { ClusterState } from "../metadata/cluster_state.ts";
import { Access } from "../security/access.ts";

export interface ReceivedRequest {
  readonly apiName: string;
  readonly apiKey: number;
  readonly apiVersion: number;
  readonly correlationId: number;
  readonly clientId: string | null;
  readonly body: unknown;
}

/** The connection on which a request has arrived. */
export interface Origin extends Pick<RequestContext, "clientHost" | "sasl" | "connection"> {
  readonly broker: Pick<
    RequestContext,
    "node" | "cluster" | "supportedApis" | "transactionVersion"
  >;
  logClose(reason: string): void;
}

/** A handler's call of `wait()`. */
interface Wait {
  readonly handler: ApiHandler;
  readonly retry: () => unknown;
  readonly deadlineMs: number;
  readonly logs: ReadonlySet<object> | undefined;
}

/** Thrown by `next()` to interrupt a handler when the one that it replaced waits. */
const INTERRUPTION = new Error("The previous handler is waiting. Do not catch this error.");

/** Runs the handlers for one request and turns their response into actions. */
export class Exchange implements RequestContext<unknown, unknown> {
  readonly apiVersion: number;
  readonly correlationId: number;
  readonly clientId: string | null;
  readonly clientHost: string;
  readonly node: RequestContext["node"];
  readonly cluster: ClusterState;
  readonly sasl: RequestContext["sasl"];
  readonly connection: RequestContext["connection"];
  readonly request: ReceivedRequest;
  nowMs = 0;
  /** Set if the last attempt ended with `wait()`. */
  waiting: Wait | undefined;
  readonly #origin: Origin;
  /** The responses of the handlers that have finished waiting, until `next()` returns them. */
  readonly #responses = new Map<ApiHandler, unknown>();
  #current: ApiHandler;
  #access: Access | undefined;
  #closeAfterMs: number | undefined;

  /** @param cluster What the handlers see of the broker's cluster. */
  constructor(
    origin: Origin,
    cluster: ClusterState,
    handler: ApiHandler,
    request: ReceivedRequest,
  ) {
    this.#origin = origin;
    this.request = request;
    this.#current = handler;
    this.apiVersion = request.apiVersion;
    this.correlationId = request.correlationId;
    this.clientId = request.clientId;
    this.clientHost = origin.clientHost;
    this.node = origin.broker.node;
    this.cluster = cluster;
    this.sasl = origin.sasl;
    this.connection = origin.connection;
  }

  get access(): Access {
    const { cluster, node, sasl, clientHost } = this;
    return this.#access ??= new Access(cluster, node.nodeId, sasl.principal, clientHost);
  }

  get configs(): RequestContext["configs"] {
    return this.cluster.configs.broker(this.node.nodeId);
  }

  get supportedApis(): RequestContext["supportedApis"] {
    return this.#origin.broker.supportedApis;
  }

  get transactionVersion(): number {
    return this.#origin.broker.transactionVersion;
  }

  // A handler may destructure its context, so these three do not depend on `this`.
  readonly next = (request: unknown): unknown => {
    const { previous } = this.#current;
    if (!previous) throw this.#error("called next(), but there is no previous handler");
    const response = this.#call(previous, request);
    if (this.waiting) throw INTERRUPTION;
    return response;
  };

  readonly wait: RequestContext["wait"] = (retry, deadlineMs = Infinity, logs) => {
    this.waiting = { handler: this.#current, retry, deadlineMs, logs };
    return null;
  };

  readonly close = (reason: string, delayMs = 0): void => {
    this.#closeAfterMs = delayMs;
    this.#origin.logClose(reason);
  };

  /** Runs the handler once. Afterwards, `waiting` shows whether it must be retried. */
  attempt(nowMs: number): { readonly throttleTimeMs?: number } | null {
    const retried = this.waiting;
    this.waiting = undefined;
    this.nowMs = nowMs;
    this.cluster.transactions.expire(nowMs);
    let response: unknown;
    try {
      if (retried) {
        // The handlers that wrap this one may have side effects, so they run only once it is done.
        const result = this.#runAs(retried.handler, retried.retry);
        if (this.waiting) return null;
        this.#responses.set(retried.handler, result);
      }
      response = this.#call(this.#current, this.request.body);
    } catch (error) {
      if (error === INTERRUPTION) return null;
      throw error instanceof FakeBrokerError ? error : this.#error(`threw ${error}`, error);
    }
    if (typeof response === "object" && !(response instanceof Promise)) return response;
    // An async handler that throws would otherwise end the process with an unhandled rejection.
    if (response instanceof Promise) response.catch(() => {});
    const found = response instanceof Promise ? "a promise" : typeof response;
    throw this.#error(`returned ${found}. Return a response object, or null to send no response.`);
  }

  /** Returns a response that rejects the request with `errorCode`, without applying it. */
  reject(errorCode: number, nowMs: number): ReturnType<Exchange["attempt"]> {
    return createErrorResponse(this.request, this.cluster, errorCode, (request, cluster) => {
      const origin = { ...this.#origin, connection: {} };
      const exchange = new Exchange(origin, cluster, this.#current, request);
      const response = exchange.attempt(nowMs);
      this.#closeAfterMs ??= exchange.#closeAfterMs;
      return response;
    });
  }

  /** Returns the actions that send `response`, and close the connection if that was requested. */
  send(response: object | null, version: number = this.apiVersion): FakeAction[] {
    const shouldClose = this.#closeAfterMs !== undefined;
    const afterMs = this.#closeAfterMs ?? 0;
    if (response === null) return shouldClose ? [{ type: "close", afterMs }] : [];
    const send = { type: "send", bytes: this.encode(response, version), afterMs } as const;
    return shouldClose ? [send, { type: "close", afterMs: 0 }] : [send];
  }

  /** Returns the frame of a response. */
  encode(response: object, version: number = this.apiVersion): Uint8Array {
    try {
      const header = { correlationId: this.correlationId };
      return encodeResponseFrame(this.#current.api, header, response, version);
    } catch (error) {
      if (!(error instanceof EncodeError)) throw error;
      throw this.#error(`returned an invalid response. ${error.message}`, error);
    }
  }

  #call(handler: ApiHandler, request: unknown): unknown {
    const response = this.#responses.get(handler);
    if (this.#responses.delete(handler)) return response;
    return this.#runAs(handler, () => handler.handle(request, this));
  }

  #runAs(handler: ApiHandler, run: () => unknown): unknown {
    const caller = this.#current;
    this.#current = handler;
    try {
      return run();
    } finally {
      this.#current = caller;
    }
  }

  #error(problem: string, cause?: unknown): FakeBrokerError {
    const request = `${this.#current.api.name} v${this.apiVersion}`;
    return new FakeBrokerError(`The handler for ${request} ${problem}`, { cause });
  }
}
