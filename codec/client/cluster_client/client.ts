import { trackRequest } from "../../platform/workers.ts";
import { ApiKey } from "../../protocol/catalog/constants.ts";
import { aNumber, validateOptions } from "../../protocol/options/validate.ts";
import type { Api } from "../../protocol/wire/mod.ts";
import type { Route } from "../cluster/inputs.ts";
import type { ConnectionAction } from "../connection/effects.ts";
import { type Machine, MAX_TIMEOUT_MS, type Tick } from "../machine/machine.ts";
import { Driver, type MachineEvent } from "../driver/driver.ts";
import type { Failure } from "../errors/advice.ts";
import { EventHub } from "../driver/event_hub.ts";
import { AbortListeners, Call, Deadlines, estimateSize, Operation } from "./operation.ts";
import { CALL_OPTIONS, type CallOptions, type ClientConfig } from "./options.ts";

/** Supports `await using`, if the compiler's libraries declare `Symbol.asyncDispose`. */
export type AsyncDisposal = SymbolConstructor extends
  { readonly asyncDispose: infer S extends symbol } ? { readonly [K in S]: () => Promise<void> }
  : object;

/** Lets `await using` close a client or a server. */
export function makeDisposable<T extends { close(): Promise<void> }>(target: T): T & AsyncDisposal {
  // Where the runtime lacks the symbol, compiled `await using` looks for the registered one.
  const { asyncDispose = Symbol.for("Symbol.asyncDispose") } = Symbol as { asyncDispose?: symbol };
  const disposal: object = { [asyncDispose]: () => target.close() };
  return Object.assign(target, disposal as AsyncDisposal);
}

/** What a broker client and a cluster client have in common. */
export interface Client<Event = unknown> extends AsyncDisposal {
  /**
   * Sends a request and returns the response. Do not modify `message` until the call has settled.
   *
   * Topics need only their names, also in versions that identify them by ID (KIP-516). The client
   * adds the IDs to a copy of `message`, or uses a version that has names.
   *
   * Kafka's error codes are not thrown. Check the `errorCode` fields of the response.
   *
   * Up to 10,000 calls and about 64 MiB of requests can be pending.
   *
   * @throws {ClientError} If no response arrives. `sent` is whether a broker may have the request.
   * @throws {EncodeError} If `message` is invalid, or the broker supports no suitable API version.
   * @throws {DecodeError} If the response cannot be decoded.
   * @throws {OptionsError} If an option is unknown or invalid.
   * @throws {TypeError} For Produce with `acks: 0`, which has no response. Use `send`.
   */
  call<Req, Res>(api: Api<Req, Res>, message: Req, options?: CallOptions): Promise<Res>;
  /**
   * Sends a Produce request with `acks: 0`, which has no response. Resolves when the socket has
   * accepted the bytes, and otherwise fails like `call`.
   *
   * @throws {TypeError} For any other request.
   */
  send<Req, Res>(api: Api<Req, Res>, message: Req, options?: CallOptions): Promise<void>;
  /**
   * Returns the client's events from now until it is closed. A reader that falls behind by more than
   * 1,000 events or 64 MiB of responses loses the oldest ones, which shows as a gap in `seq`.
   */
  events(): AsyncIterableIterator<Event>;
  /**
   * Closes all connections and fails the pending calls. It can be called more than once. A socket
   * that does not close within a second is destroyed.
   *
   * @param options `drainTimeoutMs` is how long to wait for outstanding responses first. Default 0.
   * @throws {OptionsError} If an option is unknown or invalid. The client then stays open.
   */
  close(options?: { readonly drainTimeoutMs?: number }): Promise<void>;
}

/** The inputs that both state machines accept. */
type CommonInput = Tick | { readonly type: "close" } | {
  readonly type: "drain";
  readonly timeoutMs?: number;
};

/** The limits above which new calls fail with `QUEUE_FULL`. */
const MAX_PENDING_CALLS = 10_000;
const MAX_PENDING_BYTES = 64 << 20;
/** Smaller requests are limited only by their number, so that large ones cannot block heartbeats. */
const MIN_LIMITED_BYTES = 4096;

export const CLOSED: Failure = { reason: "CLOSED", why: "the client is closed" };

const OTHER_REQUEST: Failure = {
  reason: "OTHER_REQUEST",
  why: "the client was connected while the Worker handled another request",
};

/** What the Java consumer adds to the rebalance timeout when it waits for a JoinGroup response. */
const JOIN_GROUP_MARGIN_MS = 5_000;

/** The coordinator delays its JoinGroup response until the rebalance ends. */
function getJoinTimeoutMs(message: unknown, defaultMs: number): number {
  const { rebalanceTimeoutMs, sessionTimeoutMs } = Object(message);
  const delayMs = [rebalanceTimeoutMs, sessionTimeoutMs].find(aNumber(0).test) ?? 0;
  return Math.min(Math.max(delayMs + JOIN_GROUP_MARGIN_MS, defaultMs), MAX_TIMEOUT_MS);
}

/**
 * Turns a state machine into promises. This class validates calls and handles their timeouts, abort
 * signals and the shutdown. Subclasses decide how a call reaches a broker.
 */
export abstract class BaseClient<Input, Event extends MachineEvent> {
  protected readonly driver: Driver<Input | CommonInput, Event>;
  protected readonly deadlines: Deadlines = new Deadlines();
  /** Only the driver gets the credentials, because `protected` hides nothing at run time. */
  protected readonly config: Pick<ClientConfig, "clock" | "defaultApiTimeoutMs" | "retryConnect">;
  readonly #isOtherRequest = trackRequest();
  readonly #events = new EventHub<Event>();
  readonly #abortListeners = new AbortListeners((operations, signal) => {
    for (const operation of operations) this.#abort(operation, signal);
    this.update();
  });
  #closing: Promise<void> | undefined;
  #onMachineClosed = () => {};
  #nextId = 0;
  #pendingCount = 0;
  #pendingBytes = 0;
  #isUpdating = false;
  #needsUpdate = false;

  constructor(
    machine: Machine<Input | CommonInput, Event | ConnectionAction>,
    config: ClientConfig,
  ) {
    const { clock, defaultApiTimeoutMs, retryConnect } = config;
    this.config = { clock, defaultApiTimeoutMs, retryConnect };
    this.driver = new Driver<Input | CommonInput, Event>(
      machine,
      config,
      (event) => this.#emit(event),
      () => this.update(),
    );
  }

  /** Starts connecting, and resolves `operation` once calls can be made. */
  protected abstract startConnecting(operation: Operation): void;
  /** Sends or queues a call. */
  protected abstract startCall(call: Call, timeoutMs: number): void;
  /** Withdraws an operation and rejects it, adding what is known about the connection. */
  protected abstract fail(operation: Operation, failure: Failure): void;
  /** Handles an event of the machine. More events from the same input may follow. */
  protected abstract handleEvent(event: Event): void;
  /** Advances the pending operations, and returns the latest time at which to call it again. */
  protected abstract advance(): number;

  protected get isClosing(): boolean {
    return this.#closing !== undefined;
  }

  /** Resolves when the client is usable. Closes the client if it cannot connect. */
  async connect(signal: AbortSignal | undefined): Promise<this & AsyncDisposal> {
    try {
      await this.run("connect", signal, (operation) => this.startConnecting(operation));
      return makeDisposable(this);
    } catch (error) {
      await this.close();
      throw error;
    }
  }

  call<Req, Res>(api: Api<Req, Res>, message: Req, options?: CallOptions): Promise<Res> {
    return this.#request(api, message, options, true) as Promise<Res>;
  }

  send<Req, Res>(api: Api<Req, Res>, message: Req, options?: CallOptions): Promise<void> {
    return this.#request(api, message, options, false) as Promise<void>;
  }

  events(): AsyncIterableIterator<Event> {
    return this.#events.subscribe();
  }

  close(options: { readonly drainTimeoutMs?: number } = {}): Promise<void> {
    try {
      validateOptions(options, { drainTimeoutMs: aNumber(0) });
      this.driver.checkNotBusy();
    } catch (error) {
      return Promise.reject(error);
    }
    this.#closing ??= new Promise<void>((resolve) => this.#onMachineClosed = resolve)
      .then(() => this.driver.waitForTransports());
    const timeoutMs = Math.min(options.drainTimeoutMs ?? 0, MAX_TIMEOUT_MS);
    this.driver.handle(timeoutMs > 0 ? { type: "drain", timeoutMs } : { type: "close" });
    this.update();
    return this.#closing;
  }

  #request(
    api: Api<unknown, unknown>,
    message: unknown,
    options: CallOptions | undefined,
    expectResponse: boolean,
  ): Promise<unknown> {
    try {
      if (options !== undefined) validateOptions(options, CALL_OPTIONS);
      const completed = { ...options };
      if (completed.timeoutMs === undefined && api?.key === ApiKey.JoinGroup) {
        completed.timeoutMs = getJoinTimeoutMs(message, this.config.defaultApiTimeoutMs);
      }
      const call = new Call(this.#nextId++, api, message, completed, expectResponse);
      const { signal, timeoutMs = this.config.defaultApiTimeoutMs } = call.options;
      return this.#start(call, signal, () => this.startCall(call, timeoutMs));
    } catch (error) {
      return Promise.reject(error);
    }
  }

  /** Runs an operation other than a call. */
  protected run(
    action: string,
    signal: AbortSignal | undefined,
    start: (operation: Operation) => void,
    route?: Route,
  ): Promise<unknown> {
    const operation = new Operation(this.#nextId++, action, route);
    return this.#start(operation, signal, () => start(operation));
  }

  #start(
    operation: Operation,
    signal: AbortSignal | undefined,
    start: () => void,
  ): Promise<unknown> {
    try {
      if (this.isClosing) this.fail(operation, CLOSED);
      else if (this.#isOtherRequest()) {
        this.fail(operation, OTHER_REQUEST);
        return operation.promise; // An update would touch the sockets of the other request.
      } else if (this.#admit(operation)) {
        // The signal is checked last, because reading the message can run code that aborts it.
        if (signal?.aborted) this.#abort(operation, signal);
        else {
          if (signal) this.#abortListeners.add(signal, operation);
          start();
        }
      }
    } catch (error) {
      operation.reject(error);
    }
    this.update();
    return operation.promise;
  }

  /** Counts an operation as pending until it settles, or fails it if too much is pending. */
  #admit(operation: Operation): boolean {
    const bytes = operation instanceof Call
      ? estimateSize(operation.message, MAX_PENDING_BYTES)
      : 0;
    // A request of any size is accepted while little else is pending.
    const isTooLarge = Math.min(bytes, this.#pendingBytes) >= MIN_LIMITED_BYTES &&
      this.#pendingBytes + bytes > MAX_PENDING_BYTES;
    if (isTooLarge || this.#pendingCount >= MAX_PENDING_CALLS) {
      const limit = isTooLarge ? "64 MiB" : `${MAX_PENDING_CALLS} calls`;
      this.fail(operation, {
        reason: "QUEUE_FULL",
        why: `the pending calls are limited to ${limit}`,
      });
      return false;
    }
    this.#pendingCount++;
    this.#pendingBytes += bytes;
    operation.onSettled(() => {
      this.#pendingCount--;
      this.#pendingBytes -= bytes;
    });
    return true;
  }

  /** Rejects with a `ClientError` and not the signal's reason, so that `sent` is always available. */
  #abort(operation: Operation, { reason: cause }: AbortSignal): void {
    const why = `the signal was aborted${cause instanceof Error ? ` (${cause.message})` : ""}`;
    this.fail(operation, { reason: "ABORTED", why, cause });
  }

  #emit(event: Event): void {
    this.#events.emit(event);
    this.handleEvent(event);
    if (event.type === "closed" && event.connection === undefined) {
      this.#events.end();
      this.#onMachineClosed();
    }
  }

  /**
   * Runs after every input. Dialers and encoders can call back into the client from here, so a
   * nested update only makes the outer one repeat.
   */
  protected update(): void {
    this.#needsUpdate = true;
    if (this.#isUpdating) return;
    this.#isUpdating = true;
    let wakeMs = Infinity;
    try {
      while (this.#needsUpdate) {
        this.#needsUpdate = false;
        this.#expire();
        wakeMs = this.advance();
      }
    } finally {
      this.#isUpdating = false;
    }
    this.driver.wakeBy(Math.min(wakeMs, this.#nextExpiryMs));
  }

  get #nextExpiryMs(): number {
    return Math.max(this.deadlines.nextCheckMs, this.driver.graceEndMs);
  }

  #expire(): void {
    if (this.deadlines.nextCheckMs === Infinity || this.driver.isBusy) return;
    const nowMs = this.config.clock.nowMs();
    if (nowMs < this.#nextExpiryMs) return;
    this.driver.handle({ type: "tick" }); // If the deadline was missed, this postpones it.
    if (nowMs < this.#nextExpiryMs) return;
    for (const [operation, timeoutMs] of this.deadlines.takeExpired(nowMs)) {
      this.fail(operation, { reason: "CALL_TIMEOUT", why: `no response within ${timeoutMs} ms` });
    }
  }
}
