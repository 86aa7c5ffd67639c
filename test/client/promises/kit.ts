// Helpers for client tests: a clock that can jump, a scripted in-memory broker, and a text API.

import { expect } from "vitest";
import { ClientError } from "../../../codec/client/client_error.ts";
import {
  type BrokerClient,
  type BrokerOptions,
  connectBroker,
} from "../../../codec/client/promises/broker_client.ts";
import type { Clock } from "../../../codec/client/promises/clock.ts";
import type { Dial, Dialer, DialTarget, Duplex } from "../../../codec/client/dialers/dialer.ts";
import { memoryDuplex, type MemoryEnd } from "../../../codec/testing/memory.ts";
import type { ConnectionEvent, VersionTable } from "../../../codec/client/connection/mod.ts";
import {
  encodeResponseFrame,
  FrameReader,
  peekRequestFrame,
} from "../../../codec/protocol/frame/mod.ts";
import { ApiVersionsServer } from "../../../codec/protocol/messages/api-versions.ts";
import { type Api, EncodeError, type ServerApi } from "../../../codec/protocol/wire/mod.ts";

interface Timer {
  readonly atMs: number;
  wake(): void;
}

/** A manual clock that, unlike `VirtualClock`, can also jump and fire its timers early. */
export class TestClock implements Clock {
  /** The delay of every timer that was scheduled. */
  readonly delays: number[] = [];
  /** The largest number of timers that were pending at once. */
  maxTimers = 0;
  /** The number of timers that have fired. */
  wakes = 0;
  #nowMs = 1000;
  readonly #timers: Set<Timer> = new Set();

  nowMs(): number {
    return this.#nowMs;
  }

  schedule(delayMs: number, wake: () => void): () => void {
    const timer = { atMs: this.#nowMs + delayMs, wake };
    this.delays.push(delayMs);
    this.#timers.add(timer);
    this.maxTimers = Math.max(this.maxTimers, this.#timers.size);
    return () => void this.#timers.delete(timer);
  }

  /** The number of pending timers. */
  get timers(): number {
    return this.#timers.size;
  }

  /** Advances the time, firing each timer and waiting for its effects. */
  async advance(ms: number): Promise<void> {
    await flush();
    const untilMs = this.#nowMs + ms;
    for (let timer; (timer = this.#next()) && timer.atMs <= untilMs;) {
      this.#nowMs = Math.max(this.#nowMs, timer.atMs);
      this.#fire(timer);
      await flush();
    }
    this.#nowMs = untilMs;
    await flush();
  }

  /** Moves the time forwards or backwards without firing timers. */
  jump(ms: number): void {
    this.#nowMs += ms;
  }

  /** Fires all timers, whether they are due or not. */
  async fireAll(): Promise<void> {
    for (const timer of [...this.#timers]) this.#fire(timer);
    await flush();
  }

  #fire(timer: Timer): void {
    this.#timers.delete(timer);
    this.wakes++;
    timer.wake();
  }

  #next(): Timer | undefined {
    return [...this.#timers].sort((a, b) => a.atMs - b.atMs)[0];
  }
}

/** Waits until all pending promise callbacks have run. */
export function flush(): Promise<void> {
  return new Promise((resolve) => setTimeout(resolve, 0));
}

/** Polls a condition that depends on real I/O or Web Crypto. */
export async function until(holds: () => boolean): Promise<void> {
  for (let i = 0; i < 10_000 && !holds(); i++) await flush();
  if (!holds()) throw new Error("The condition did not become true.");
}

/** An API whose request and response are plain text. It borrows the API key of Metadata. */
export const Echo: Api<string, string> = {
  name: "Echo",
  key: 3,
  minVersion: 0,
  maxVersion: 5,
  flexibleFrom: null,
  encodeRequest: (text) => {
    if (text !== "invalid") return new TextEncoder().encode(text);
    throw new EncodeError("EchoRequest", ["text"], "the text is invalid");
  },
  decodeResponse: (body) => new TextDecoder("utf-8", { fatal: true }).decode(body),
};

/** The API versions that a `TestBroker` supports by default. */
export const SUPPORTED_VERSIONS: VersionTable = {
  0: { min: 0, max: 13 },
  3: { min: 0, max: 4 },
  17: { min: 0, max: 1 },
  18: { min: 0, max: 5 },
  36: { min: 0, max: 2 },
  60: { min: 0, max: 2 },
};

/** A request that the broker has received. */
export interface Request {
  readonly apiKey: number;
  readonly apiVersion: number;
  readonly correlationId: number;
  /** The body of an `Echo`. */
  readonly text: string;
  /** The whole frame, including its size prefix. */
  readonly frame: Uint8Array;
}

/** The broker's side of one connection. */
export class Session {
  /** All requests except ApiVersions. */
  readonly requests: Request[] = [];
  /** The number of bytes received. */
  received = 0;
  /** Whether the client was the one to end the streams. */
  isClosed = false;
  /** How often the client has called `Duplex.close`. */
  freed = 0;
  readonly #broker: TestBroker;
  readonly #end: MemoryEnd;
  readonly #reader: FrameReader = new FrameReader();
  #responded = 0;
  #read: Promise<void> | undefined;
  #resume: () => void = () => {};

  constructor(broker: TestBroker, end: MemoryEnd) {
    this.#broker = broker;
    this.#end = end;
  }

  /** The text of each request. */
  get texts(): string[] {
    return this.requests.map(({ text }) => text);
  }

  /** The number of requests without a response. */
  get pendingRequests(): number {
    return this.requests.length - this.#responded;
  }

  /** Responds to the oldest pending request, by default with its own text. */
  respond(text: string = this.requests[this.#responded]?.text ?? ""): void {
    const request = this.requests[this.#responded++];
    if (!request) throw new Error("No request is pending.");
    this.send(responseFrame(request.correlationId, new TextEncoder().encode(text)));
  }

  /** Responds to the oldest pending request with a Kafka message. */
  reply<Res>(api: ServerApi<unknown, Res>, message: NoInfer<Res>): void {
    const request = this.requests[this.#responded++];
    if (!request) throw new Error("No request is pending.");
    const { correlationId, apiVersion } = request;
    this.send(encodeResponseFrame(api, { correlationId }, message, apiVersion));
  }

  send(bytes: Uint8Array): void {
    this.#end.send(bytes);
  }

  /** Closes the connection gracefully. */
  disconnect(): void {
    this.#end.close();
  }

  /** Fails the connection with a socket error. */
  fail(code: string): void {
    this.#end.fail(Object.assign(new Error(code), { code }));
  }

  /** Stops reading, which blocks the client's writes. */
  stall(): void {
    this.#read = new Promise((resolve) => this.#resume = resolve);
  }

  /** Resumes reading. */
  resume(): void {
    this.#read = undefined;
    this.#resume();
  }

  receive(bytes: Uint8Array): Promise<void> | void {
    this.received += bytes.length;
    this.#reader.push(bytes);
    for (let frame; (frame = this.#reader.next()) !== undefined;) this.#take(frame);
    return this.#read;
  }

  #take(frame: Uint8Array): void {
    const numbers = peekRequestFrame(frame);
    const request = { ...numbers, text: getBodyText(frame), frame };
    if (this.#broker.automatic(request, this)) return;
    this.requests.push(request);
    this.#broker.onRequest?.(request, this);
  }
}

/** A broker that responds to ApiVersions and leaves all other responses to the test. */
export class TestBroker {
  /** The API versions to report. */
  versions: VersionTable = SUPPORTED_VERSIONS;
  /** Whether it responds to ApiVersions. */
  respondsToApiVersions = true;
  /** The connections, in the order in which they were opened. */
  readonly sessions: Session[] = [];
  /** The target of each dial. */
  readonly targets: DialTarget[] = [];
  /** The signals of the dials. */
  readonly signals: AbortSignal[] = [];
  /** Called for every request except ApiVersions. */
  onRequest?: (request: Request, session: Session) => void;

  /** Opens a connection to this broker. */
  readonly dial: Dial = (target, signal) => {
    this.targets.push(target);
    this.signals.push(signal);
    return Promise.resolve(this.open());
  };

  /** The most recent connection. */
  get session(): Session {
    const session = this.sessions.at(-1);
    if (!session) throw new Error("No connection was opened.");
    return session;
  }

  open(): Duplex {
    const duplex = memoryDuplex((end) => {
      const session = new Session(this, end);
      this.sessions.push(session);
      return {
        receive: (bytes) => session.receive(bytes),
        closed: () => void (session.isClosed = true),
      };
    });
    const { session } = this;
    return {
      ...duplex,
      close: () => {
        session.freed++;
        duplex.close?.();
      },
    };
  }

  /** Handles an ApiVersions request. Returns `false` for any other. */
  automatic({ apiKey, apiVersion, correlationId }: Request, session: Session): boolean {
    if (apiKey !== ApiVersionsServer.key) return false;
    const apiKeys = Object.entries(this.versions).map(([key, { min, max }]) => ({
      apiKey: Number(key),
      minVersion: min,
      maxVersion: max,
    }));
    const response = { errorCode: 0, apiKeys, throttleTimeMs: 0 };
    if (this.respondsToApiVersions) {
      session.send(encodeResponseFrame(ApiVersionsServer, { correlationId }, response, apiVersion));
    }
    return true;
  }
}

/** A duplex whose streams the test controls directly. */
export class Pipe {
  readonly duplex: Duplex;
  /** The chunks that the client has written. */
  readonly written: Uint8Array[] = [];
  /** How often the client has called each way of closing. */
  readonly ended = { cancel: 0, close: 0, abort: 0, free: 0 };
  source!: ReadableStreamDefaultController<Uint8Array>;
  sink!: WritableStreamDefaultController;
  /** Closing the writable waits for this promise. */
  closing: Promise<void> = Promise.resolve();
  /** Each write waits for this promise. */
  taking: Promise<void> = Promise.resolve();

  constructor() {
    const { ended } = this;
    const readable = new ReadableStream<Uint8Array>({
      start: (controller) => void (this.source = controller),
      cancel: () => void ended.cancel++,
    });
    const writable = new WritableStream<Uint8Array>({
      start: (controller) => void (this.sink = controller),
      write: (bytes) => {
        this.written.push(bytes);
        return this.taking;
      },
      close: () => {
        ended.close++;
        return this.closing;
      },
      abort: () => void ended.abort++,
    });
    this.duplex = { readable, writable, close: () => void ended.free++ };
  }

  /** Delivers a chunk to the client. */
  push(chunk: unknown): void {
    this.source.enqueue(chunk as Uint8Array);
  }

  /** Sends the response with this correlation ID. */
  respond(correlationId: number, text: string): void {
    this.push(responseFrame(correlationId, new TextEncoder().encode(text)));
  }
}

/** Options that skip ApiVersions, so that connecting needs no response. */
export const SKIP_NEGOTIATION = {
  negotiation: "skip",
  staticVersions: SUPPORTED_VERSIONS,
} as const;

/** Returns the body after a version 1 request header as text. */
function getBodyText(frame: Uint8Array): string {
  const view = new DataView(frame.buffer, frame.byteOffset);
  return new TextDecoder().decode(frame.subarray(14 + Math.max(view.getInt16(12), 0)));
}

/** Returns a response frame with a version 0 header. */
export function responseFrame(correlationId: number, body: Uint8Array): Uint8Array {
  const frame = new Uint8Array(8 + body.length);
  const view = new DataView(frame.buffer);
  view.setInt32(0, 4 + body.length);
  view.setInt32(4, correlationId);
  frame.set(body, 8);
  return frame;
}

/** Returns a dialer with separate resolve, open and secure steps. */
export function threeStepDialer(broker: TestBroker, other: Partial<Dialer> = {}): Dialer {
  return {
    capabilities: {},
    resolve: () => Promise.resolve([ADDRESS]),
    open: broker.dial,
    secure: (duplex) => Promise.resolve(duplex),
    ...other,
  };
}

/** A call to `connectBroker` that may still be pending. */
export interface Attempt {
  readonly clock: TestClock;
  readonly broker: TestBroker;
  readonly connecting: Tracked<BrokerClient>;
}

/** Calls `connectBroker` without waiting for the result. */
export async function connecting(
  options: Partial<BrokerOptions> = {},
  getDialer: (broker: TestBroker, clock: TestClock) => Dial | Dialer = ({ dial }) => dial,
  broker: TestBroker = new TestBroker(),
): Promise<Attempt> {
  const clock = new TestClock();
  const promise = connectBroker({
    dialer: getDialer(broker, clock),
    ...NO_JITTER,
    clock,
    ...options,
  });
  const attempt = { clock, broker, connecting: track(promise) };
  await flush();
  return attempt;
}

/** Checks that the client has left no timer, pending dial or open connection. */
export function expectNothingLeft({ clock, broker }: Pick<World, "clock" | "broker">): void {
  const left = {
    timers: clock.timers,
    dials: broker.signals.filter(({ aborted }) => !aborted).length,
    sessions: broker.sessions.filter(({ freed }) => freed !== 1).length,
  };
  expect(left).toEqual({ timers: 0, dials: 0, sessions: 0 });
}

/** Advances in steps of 100 ms until connecting has settled, and returns the time taken. */
export async function untilSettled(
  { clock, connecting }: Attempt,
  maxMs = 60_000,
): Promise<number> {
  const beginMs = clock.nowMs();
  while (connecting.state === "pending" && clock.nowMs() < beginMs + maxMs) {
    await clock.advance(100);
  }
  return clock.nowMs() - beginMs;
}

/** Returns an error like those of a runtime's sockets. */
export function platformError(code: string, more: object = {}): Error {
  return Object.assign(new Error(`socket error ${code}`), { code, ...more });
}

/** An `AbortController` that tracks the listeners of its signal. */
export class TrackedAbortController extends AbortController {
  readonly listeners: Set<unknown> = new Set();

  constructor() {
    super();
    const { signal, listeners } = this;
    const add = signal.addEventListener.bind(signal) as AddListener;
    const remove = signal.removeEventListener.bind(signal) as AddListener;
    Object.assign(signal, {
      addEventListener(type: string, listener: () => void) {
        listeners.add(listener);
        add(type, listener);
      },
      removeEventListener(type: string, listener: () => void) {
        listeners.delete(listener);
        remove(type, listener);
      },
    });
  }
}

type AddListener = (type: string, listener: () => void) => void;

/** Returns a promise that never settles. */
export function never<T>(): Promise<T> {
  return new Promise(() => {});
}

/** The advertised address of the test broker. */
export const ADVERTISED = { host: "b1.internal", port: 9092 };
/** The IP address that the advertised host resolves to. */
export const ADDRESS = "10.0.0.1";

/** A client, its clock and its broker. */
export interface World {
  readonly client: BrokerClient;
  readonly clock: TestClock;
  readonly broker: TestBroker;
}

/** Options without jitter: every backoff is 50 ms and every setup timeout is 10 s. */
export const NO_JITTER: BrokerOptions = {
  ...ADVERTISED,
  reconnectBackoffMs: 50,
  socketConnectionSetupTimeoutMaxMs: 10_000,
  seed: 1,
};

/** Returns a connected client. */
export async function connected(
  options: Partial<BrokerOptions> = {},
  broker: TestBroker = new TestBroker(),
  dialer: Dial | Dialer = broker.dial,
): Promise<World> {
  const clock = new TestClock();
  const client = await connectBroker({ dialer, ...NO_JITTER, clock, ...options });
  return { client, clock, broker };
}

/** Closes a client and checks that this takes exactly `ms`. */
export async function expectCloseToTake(ms: number, { client, clock }: World): Promise<void> {
  const closing = track(client.close());
  await clock.advance(ms - 1);
  expect(closing.state).toBe("pending");
  await clock.advance(1);
  expect(closing.state).toBe("resolved");
}

/** The state of a promise. */
export interface Tracked<T> {
  state: "pending" | "resolved" | "rejected";
  value?: T;
  error?: unknown;
}

/** Makes the state of a promise readable without awaiting it. */
export function track<T>(promise: Promise<T>): Tracked<T> {
  const tracked: Tracked<T> = { state: "pending" };
  promise.then(
    (value) => Object.assign(tracked, { state: "resolved", value }),
    (error) => Object.assign(tracked, { state: "rejected", error }),
  );
  return tracked;
}

/** Returns the error that a promise rejects with. */
export async function getRejection(promise: Promise<unknown>): Promise<unknown> {
  const outcome = await promise.then((value) => ({ value }), (error) => ({ error }));
  if ("error" in outcome) return outcome.error;
  throw new Error("Expected a rejection.");
}

/** Returns the properties of a `ClientError`, without its name and message. */
export function getDetails(error: unknown): Record<string, unknown> {
  if (!(error instanceof ClientError)) throw new Error(`Expected a ClientError, got ${error}.`);
  const { name: _, ...details } = error;
  return details;
}

/** Returns the properties of the `ClientError` that a promise rejects with. */
export async function getFailure(promise: Promise<unknown>): Promise<Record<string, unknown>> {
  return getDetails(await getRejection(promise));
}

/** Returns an array that fills with the client's events. */
export function collect(client: BrokerClient): ConnectionEvent[] {
  const events: ConnectionEvent[] = [];
  const take = async () => {
    for await (const event of client.events()) events.push(event);
  };
  take();
  return events;
}

/** Collects unhandled rejections. */
export function watchRejections(): { readonly found: unknown[]; stop(): void } {
  const found: unknown[] = [];
  const onWebRejection = (event: Event) => {
    event.preventDefault();
    found.push((event as PromiseRejectionEvent).reason);
  };
  const { process } = globalThis as unknown as { process?: NodeProcess };
  const onNodeRejection = (reason: unknown) => void found.push(reason);
  globalThis.addEventListener?.("unhandledrejection", onWebRejection);
  process?.on?.("unhandledRejection", onNodeRejection);
  return {
    found,
    stop() {
      globalThis.removeEventListener?.("unhandledrejection", onWebRejection);
      process?.off?.("unhandledRejection", onNodeRejection);
    },
  };
}

interface NodeProcess {
  on?(event: string, listener: (reason: unknown) => void): void;
  off?(event: string, listener: (reason: unknown) => void): void;
}
