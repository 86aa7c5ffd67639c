// The promises that a client has returned, with their timeouts and abort signals.

import { type Api, isBytes } from "../../protocol/wire/mod.ts";
import type { Route } from "../cluster/inputs.ts";
import { hasResponse, LENIENT_DECODING } from "../connection/calls.ts";
import type { CallOptions } from "./options.ts";

/** A pending connect, metadata refresh or call. It settles once and then runs its cleanups. */
export class Operation {
  /** Unique within a client. It identifies the operation to the state machine. */
  readonly id: number;
  /** Describes the operation in error messages, after "Cannot": `refresh metadata`. */
  readonly action: string;
  /** The route of a call, or of a wait for a route. Other operations have none. */
  readonly route: Route | undefined;
  readonly promise: Promise<unknown>;
  readonly #cleanups: (() => void)[] = [];
  #resolve!: (value: unknown) => void;
  #reject!: (error: unknown) => void;
  #isSettled = false;

  constructor(id: number, action: string, route?: Route) {
    this.id = id;
    this.route = route;
    this.action = action;
    this.promise = new Promise((resolve, reject) => {
      this.#resolve = resolve;
      this.#reject = reject;
    });
  }

  get isSettled(): boolean {
    return this.#isSettled;
  }

  resolve(value?: unknown): void {
    this.#resolve(value);
    this.#cleanUp();
  }

  reject(error: unknown): void {
    this.#reject(error);
    this.#cleanUp();
  }

  onSettled(cleanup: () => void): void {
    this.#cleanups.push(cleanup);
  }

  #cleanUp(): void {
    this.#isSettled = true;
    for (const cleanup of this.#cleanups.splice(0)) cleanup();
  }
}

/**
 * One request and its eventual response. The encoder copies the caller's bytes, so they can be reused
 * after an abort, while the write may still be pending.
 */
export class Call extends Operation {
  /** The caller's API, limited to the requested version and reusing its latest encoding. */
  readonly api: Api<unknown, unknown>;
  readonly message: unknown;
  readonly options: CallOptions;
  #encoded: { message: unknown; version: number; body: Uint8Array } | undefined;

  /** @throws {TypeError} If `api` is not an API, or `expectResponse` is wrong for the request. */
  constructor(
    id: number,
    api: Api<unknown, unknown>,
    message: unknown,
    options: CallOptions,
    expectResponse: boolean,
  ) {
    checkRequest(api, message, expectResponse);
    super(id, `call ${api.name}`, options.route ?? "any");
    this.message = message;
    this.options = options;
    this.api = {
      name: api.name,
      key: api.key,
      minVersion: options.version ?? api.minVersion,
      maxVersion: options.version ?? api.maxVersion,
      flexibleFrom: api.flexibleFrom,
      ...(api.throttlesFrom !== undefined && { throttlesFrom: api.throttlesFrom }),
      ...(api.topicIds && { topicIds: api.topicIds }),
      // A cluster wraps a message that is not an object, but the encoder must see the caller's value.
      encodeRequest: (sent, version) =>
        this.#encode(api, Object(message) === message ? sent : message, version),
      decodeResponse: (body, version) => api.decodeResponse(body, version, LENIENT_DECODING),
    };
  }

  /** A request that was never encoded cannot have been sent. */
  get wasEncoded(): boolean {
    return this.#encoded !== undefined;
  }

  #encode(api: Api<unknown, unknown>, message: unknown, version: number): Uint8Array {
    if (this.#encoded?.version !== version || this.#encoded.message !== message) {
      const body = api.encodeRequest(message, version);
      if (!isBytes(body)) {
        throw new TypeError(`Cannot ${this.action}: encodeRequest() must return a Uint8Array.`);
      }
      this.#encoded = { message, version, body };
    }
    // An encoder is application code and may have aborted the call. Throwing prevents the send.
    if (this.isSettled) throw new Error(`Cannot ${this.action}: the call has already ended.`);
    return this.#encoded.body;
  }
}

/** A missing response, or an unexpected one, would end the connection for all other calls. */
function checkRequest(api: Api<unknown, unknown>, message: unknown, expectResponse: boolean): void {
  if (typeof api?.encodeRequest !== "function") {
    throw new TypeError(
      'Cannot call: the first argument must be an API, such as Metadata from "kafka-wire/messages/metadata".',
    );
  }
  if (hasResponse(api, message) === expectResponse) return;
  throw new TypeError(
    !expectResponse
      ? `Cannot send ${api.name}: send() is only for Produce with acks=0. Use call() instead.`
      : "Cannot call Produce with acks=0: the broker sends no response. Use send() instead.",
  );
}

/** Tracks when operations time out. */
export class Deadlines {
  readonly #entries = new Map<Operation, { deadlineMs: number; timeoutMs: number }>();
  #nextCheckMs = Infinity;

  /** When `takeExpired` should be called next. Nothing may have expired by then. */
  get nextCheckMs(): number {
    return this.#nextCheckMs;
  }

  add(operation: Operation, nowMs: number, timeoutMs: number): void {
    const deadlineMs = nowMs + timeoutMs;
    this.#entries.set(operation, { deadlineMs, timeoutMs });
    this.#nextCheckMs = Math.min(this.#nextCheckMs, deadlineMs);
    operation.onSettled(() => {
      this.#entries.delete(operation);
      if (this.#entries.size === 0) this.#nextCheckMs = Infinity;
    });
  }

  /** Returns the deadline of an operation, or `Infinity` if it has none. */
  get(operation: Operation): number {
    return this.#entries.get(operation)?.deadlineMs ?? Infinity;
  }

  /** Returns the expired operations with their timeouts, oldest first. The caller must fail them. */
  takeExpired(nowMs: number): [Operation, timeoutMs: number][] {
    const expired: [Operation, number][] = [];
    this.#nextCheckMs = Infinity;
    for (const [operation, { deadlineMs, timeoutMs }] of this.#entries) {
      if (deadlineMs <= nowMs) expired.push([operation, timeoutMs]);
      else this.#nextCheckMs = Math.min(this.#nextCheckMs, deadlineMs);
    }
    return expired;
  }
}

/** Adds one listener per signal, however many operations share it. Node warns above ten. */
export class AbortListeners {
  readonly #entries = new Map<AbortSignal, { operations: Set<Operation>; listener(): void }>();
  readonly #onAbort: (operations: Iterable<Operation>, signal: AbortSignal) => void;

  constructor(onAbort: (operations: Iterable<Operation>, signal: AbortSignal) => void) {
    this.#onAbort = onAbort;
  }

  /** Listens to `signal` until `operation` has settled. */
  add(signal: AbortSignal, operation: Operation): void {
    if (!this.#entries.has(signal)) {
      const operations = new Set<Operation>();
      const listener = () => this.#onAbort(operations, signal);
      signal.addEventListener("abort", listener);
      this.#entries.set(signal, { operations, listener });
    }
    const { operations, listener } = this.#entries.get(signal)!;
    operations.add(operation);
    operation.onSettled(() => {
      operations.delete(operation);
      if (operations.size > 0) return;
      signal.removeEventListener("abort", listener);
      this.#entries.delete(signal);
    });
  }
}

/** Deeper than any Kafka message. It ends the walk through a message that contains itself. */
const MAX_DEPTH = 16;

/** Estimates the size of a message in bytes without encoding it. It stops counting at `maxBytes`. */
export function estimateSize(value: unknown, maxBytes: number, depth: number = 0): number {
  if (typeof value === "string") return value.length + 2;
  if (typeof value !== "object" || value === null || depth > MAX_DEPTH) return 4;
  if (ArrayBuffer.isView(value)) return value.byteLength + 4;
  let size = 4;
  for (const member of Array.isArray(value) ? value : Object.values(value)) {
    size += estimateSize(member, maxBytes - size, depth + 1);
    if (size >= maxBytes) break;
  }
  return size;
}
