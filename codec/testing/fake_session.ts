import { ApiKey, ErrorCode } from "../protocol/catalog/constants.ts";
import { FrameReader } from "../protocol/frame/frame_reader.ts";
import {
  decodeRequestFrame,
  encodeResponseFrame,
  peekRequestFrame,
  splitRequestFrame,
} from "../protocol/frame/frames.ts";
import { findApi } from "../protocol/frame/headers.ts";
import { DecodeError, EncodeError } from "../protocol/wire/errors.ts";
import { FakeBrokerError } from "./fake_broker_error.ts";
import { applyFault, type FakeAction, type FaultQueue } from "./faults.ts";
import type { ApiHandler, RequestContext } from "./handler.ts";
import type { FakeNodeOptions } from "./node_options.ts";
import { FAILED_AUTHENTICATION_DELAY_MS, SaslAuthenticator } from "./sasl.ts";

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
  /**
   * Processes a chunk of the client's bytes and returns the resulting actions. Chunks do not need
   * to end at frame boundaries. Do not modify them afterwards: logged requests refer to them.
   *
   * @throws {FakeBrokerError} If a handler fails. The session ignores all later input.
   */
  receive(bytes: Uint8Array): readonly FakeAction[];
  /**
   * Sets the callback for actions that no request caused, such as `FakeBroker.disconnect()`. The
   * session counts towards `openConnections` from this call until `end()`.
   */
  drive(perform: (action: FakeAction) => void): void;
  /** Notifies the broker that the connection has ended. */
  end(): void;
}

export interface ReceivedRequest {
  readonly apiName: string;
  readonly apiKey: number;
  readonly apiVersion: number;
  readonly correlationId: number;
  readonly clientId: string | null;
  readonly body: unknown;
}

type SupportedApi = RequestContext["supportedApis"][number];

/** The parts of a broker that its sessions use. */
export interface SessionHost {
  readonly broker:
    & Pick<RequestContext, "node" | "cluster" | "supportedApis">
    & { readonly throttleTimeMs: number };
  readonly faults: FaultQueue;
  readonly sasl: FakeNodeOptions["sasl"];
  readonly maxRequestBytes: number;
  /** The open connections, each with the callback that performs its actions. */
  readonly connections: Map<FakeSession, (action: FakeAction) => void>;
  findHandler(apiKey: number): { handler: ApiHandler; versions: SupportedApi } | undefined;
  logRequest(request: ReceivedRequest, frameLength: number): void;
  logClose(reason: string): void;
}

/** Kafka's `sasl.server.max.receive.size`, which applies until the client has authenticated. */
const SASL_MAX_RECEIVE_SIZE = 524_288;
const SIZE_PREFIX_BYTES = 4;

export class BrokerSession implements FakeSession {
  readonly opening: FakeSession["opening"];
  readonly #host: SessionHost;
  readonly #sasl: SaslAuthenticator;
  readonly #reader = new FrameReader();
  #isClosed: boolean;

  constructor(host: SessionHost) {
    this.#host = host;
    this.#sasl = new SaslAuthenticator(host.sasl);
    this.opening = host.faults.takeConnectFault() ?? "open";
    this.#isClosed = this.opening !== "open";
  }

  receive(bytes: Uint8Array): readonly FakeAction[] {
    if (this.#isClosed) return [];
    this.#reader.push(bytes);
    const actions: FakeAction[] = [];
    try {
      for (let frame; !this.#isClosed && (frame = this.#nextFrame());) {
        const result = this.#sasl.expectsRawToken
          ? this.#handleRawToken(frame)
          : this.#handleRequest(frame);
        if (result.some(({ type }) => type !== "send")) this.#isClosed = true;
        actions.push(...result);
      }
    } catch (error) {
      this.#isClosed = true;
      actions.push(...this.#close((error as Error).message));
      if (!(error instanceof DecodeError)) throw error;
    }
    return actions;
  }

  drive(perform: (action: FakeAction) => void): void {
    this.#host.connections.set(this, perform);
  }

  end(): void {
    this.#isClosed = true;
    this.#host.connections.delete(this);
  }

  #nextFrame(): Uint8Array | undefined {
    const saslLimit = this.#sasl.isAuthenticated ? Infinity : SASL_MAX_RECEIVE_SIZE;
    this.#reader.maxSize = Math.min(this.#host.maxRequestBytes, saslLimit);
    return this.#reader.next();
  }

  /** After SaslHandshake v0, tokens have no header, so there is no way to send an error. */
  #handleRawToken(frame: Uint8Array): FakeAction[] {
    const result = this.#sasl.evaluate(frame.subarray(SIZE_PREFIX_BYTES))!;
    const { token = new Uint8Array(0), error } = result;
    if (error !== undefined) return this.#close(error, FAILED_AUTHENTICATION_DELAY_MS);
    const bytes = new Uint8Array(SIZE_PREFIX_BYTES + token.length);
    new DataView(bytes.buffer).setInt32(0, token.length);
    bytes.set(token, SIZE_PREFIX_BYTES);
    return [{ type: "send", bytes, afterMs: 0 }];
  }

  #handleRequest(frame: Uint8Array): FakeAction[] {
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

    // Kafka ignores trailing bytes, and reads only the header of an unknown ApiVersions version.
    const { header: { correlationId, clientId }, body } = isSupported
      ? decodeRequestFrame(handler.api, frame, { allowTrailingBytes: true })
      : { header: splitRequestFrame(frame).header, body: null };
    const request = { apiName, apiKey, apiVersion, correlationId, clientId, body };
    this.#host.logRequest(request, frame.length);
    const fault = this.#host.faults.takeResponseFault(apiName);
    if (fault?.kind === "silence") this.#isClosed = true;

    const exchange = new Exchange(this.#host, this.#sasl, handler, request);
    if (violation) {
      exchange.delay(FAILED_AUTHENTICATION_DELAY_MS);
      exchange.close(violation.reason);
      // These fields make a valid response for both SaslHandshake and ApiVersions.
      return exchange.send({
        errorCode: ErrorCode.ILLEGAL_SASL_STATE,
        mechanisms: [],
        apiKeys: [],
      });
    }
    if (!isSupported || fault?.kind === "unsupportedVersion") {
      // This response always uses v0, which every client can decode (KIP-511).
      const response = { errorCode: ErrorCode.UNSUPPORTED_VERSION, apiKeys: [versions] };
      return applyFault(fault, exchange.send(response, 0));
    }
    if (apiKey === ApiKey.ApiVersions) this.#sasl.markApiVersionsSent();
    const response = exchange.runHandler();
    const { throttleTimeMs } = fault?.kind === "throttle" ? fault : this.#host.broker;
    const isThrottled = response !== null && throttleTimeMs > (response.throttleTimeMs ?? 0);
    return applyFault(
      fault,
      exchange.send(isThrottled ? { ...response, throttleTimeMs } : response),
    );
  }

  #close(reason: string, afterMs = 0): FakeAction[] {
    this.#host.logClose(reason);
    return [{ type: "close", afterMs }];
  }
}

/** Runs the handlers for one request and turns their response into actions. */
class Exchange implements RequestContext<unknown, unknown> {
  readonly apiVersion: number;
  readonly correlationId: number;
  readonly clientId: string | null;
  readonly node: RequestContext["node"];
  readonly cluster: RequestContext["cluster"];
  readonly sasl: SaslAuthenticator;
  readonly #host: SessionHost;
  readonly #body: unknown;
  #current: ApiHandler;
  #delayMs = 0;
  #shouldClose = false;

  constructor(
    host: SessionHost,
    sasl: SaslAuthenticator,
    handler: ApiHandler,
    request: ReceivedRequest,
  ) {
    this.apiVersion = request.apiVersion;
    this.correlationId = request.correlationId;
    this.clientId = request.clientId;
    this.node = host.broker.node;
    this.cluster = host.broker.cluster;
    this.sasl = sasl;
    this.#host = host;
    this.#body = request.body;
    this.#current = handler;
  }

  get supportedApis(): readonly SupportedApi[] {
    return this.#host.broker.supportedApis;
  }

  next(request: unknown): unknown {
    const caller = this.#current;
    if (!caller.previous) throw this.#error("called next(), but there is no previous handler");
    this.#current = caller.previous;
    try {
      return caller.previous.handle(request, this);
    } finally {
      this.#current = caller;
    }
  }

  delay(delayMs: number): void {
    this.#delayMs += delayMs;
  }

  close(reason: string): void {
    this.#shouldClose = true;
    this.#host.logClose(reason);
  }

  runHandler(): { readonly throttleTimeMs?: number } | null {
    let response: unknown;
    try {
      response = this.#current.handle(this.#body, this);
    } catch (error) {
      throw error instanceof FakeBrokerError ? error : this.#error(`threw ${error}`, error);
    }
    if (typeof response === "object" && !(response instanceof Promise)) return response;
    const found = response instanceof Promise ? "a promise" : typeof response;
    throw this.#error(`returned ${found}. Return a response object, or null to send no response.`);
  }

  /** Returns the actions that send `response`, and close the connection if that was requested. */
  send(response: object | null, version = this.apiVersion): FakeAction[] {
    const afterMs = this.#delayMs;
    if (response === null) return this.#shouldClose ? [{ type: "close", afterMs }] : [];
    try {
      const header = { correlationId: this.correlationId };
      const bytes = encodeResponseFrame(this.#current.api, header, response, version);
      const send = { type: "send", bytes, afterMs } as const;
      return this.#shouldClose ? [send, { type: "close", afterMs: 0 }] : [send];
    } catch (error) {
      if (!(error instanceof EncodeError)) throw error;
      throw this.#error(`returned an invalid response. ${error.message}`, error);
    }
  }

  #error(problem: string, cause?: unknown): FakeBrokerError {
    const request = `${this.#current.api.name} v${this.apiVersion}`;
    return new FakeBrokerError(`The handler for ${request} ${problem}`, { cause });
  }
}
