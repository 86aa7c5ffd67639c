import {
  type CommandResult,
  Connection,
  type ConnectionAction,
  type ConnectionEffect,
  type ConnectionEvent,
  type ConnectionInput,
  type ConnectionOptions,
  type ConnectionReport,
  type ConnectionState,
  type SendCommand,
  type VersionTable,
} from "../../codec/client/connection/mod.ts";
import {
  decodeRequestFrame,
  encodeResponseFrame,
  peekRequestFrame,
  type RequestFrame,
} from "../../codec/protocol/frame/mod.ts";
import { ApiVersionsServer } from "../../codec/protocol/messages/api-versions.ts";
import { SaslAuthenticateServer } from "../../codec/protocol/messages/sasl-authenticate.ts";
import { SaslHandshakeServer } from "../../codec/protocol/messages/sasl-handshake.ts";
import type { ServerApi } from "../../codec/protocol/wire/mod.ts";
import { cloneMachine, listTimers, stateKey } from "./machine_state.ts";

/** The API versions of the broker in these tests. */
export const BROKER_VERSIONS: VersionTable = {
  0: { min: 0, max: 13 },
  3: { min: 0, max: 13 },
  17: { min: 0, max: 1 },
  18: { min: 0, max: 5 },
  36: { min: 0, max: 2 },
  60: { min: 0, max: 2 },
};

export const OPTIONS: ConnectionOptions = { host: "b1.internal", port: 9092, seed: 1 };

/** Fixes the backoff at 50 ms and the setup timeout at 10 s. */
export const NO_JITTER: Partial<ConnectionOptions> = {
  reconnectBackoffMs: 50,
  socketConnectionSetupTimeoutMaxMs: 10_000,
};

export const PLAIN: Partial<ConnectionOptions> = {
  tls: false,
  sasl: { mechanism: "PLAIN", username: "alice", password: "alice-secret" },
};

/** A SASL mechanism that the driver has to evaluate. */
export const SCRAM: Partial<ConnectionOptions> = {
  tls: false,
  sasl: { mechanism: "SCRAM-SHA-256" },
};

export type Action<T extends ConnectionAction["type"]> = Extract<ConnectionAction, { type: T }>;
export type Event<T extends ConnectionEvent["type"]> = Extract<ConnectionEvent, { type: T }>;

const STARTS: readonly string[] = ["redirect", "resolve", "open"];

type ReportFields<T extends ConnectionReport["type"]> = Omit<
  Extract<ConnectionReport, { type: T }>,
  "type" | "attempt"
>;

/** A connection with a manual clock, a log of its effects, and methods that simulate the broker. */
export class Harness {
  machine: Connection;
  now = 0;
  /** Every effect polled so far. */
  readonly effects: ConnectionEffect[] = [];

  readonly options: ConnectionOptions;

  constructor(options: Partial<ConnectionOptions> = {}) {
    this.options = { ...OPTIONS, ...options };
    this.machine = new Connection(this.options);
  }

  /** The state according to the polled events. */
  get state(): ConnectionState {
    return this.allOf("stateChanged").at(-1)?.to ?? "idle";
  }

  /** The number of the most recent attempt. */
  get attempt(): number {
    const found = this.effects.findLast(({ type }) => STARTS.includes(type));
    if (!found || !("attempt" in found)) throw new Error("No attempt has started");
    return found.attempt;
  }

  /** The timer with the earliest deadline. */
  get nextTimer(): { timer: string; deadlineMs: number } {
    const timers = Object.entries(listTimers(this.machine["engine"].timers));
    const [timer, deadlineMs] = timers.toSorted(([, a], [, b]) => a - b)[0]!;
    return { timer, deadlineMs };
  }

  /** A key of the connection's state that ignores its clock and its effects. */
  get stateWithoutClock(): string {
    const copy = cloneMachine(this.machine);
    Object.assign(copy["engine"], { nowMs: 0, nextSeq: 0, effects: [], head: 0 });
    return stateKey(copy);
  }

  allOf<T extends ConnectionEffect["type"]>(type: T): Extract<ConnectionEffect, { type: T }>[] {
    return this.effects.filter((effect): effect is Extract<ConnectionEffect, { type: T }> =>
      effect.type === type
    );
  }

  lastEvent<T extends ConnectionEvent["type"]>(type: T): Event<T> {
    const found = this.effects.findLast((effect) => effect.type === type);
    if (!found) throw new Error(`No ${type} event was emitted`);
    return found as Event<T>;
  }

  /** Passes a report about the current attempt and returns the effects. */
  report<T extends ConnectionReport["type"]>(type: T, fields: ReportFields<T>): ConnectionEffect[] {
    return this.step({ type, attempt: this.attempt, ...fields } as unknown as ConnectionReport);
  }

  /** Passes an input and returns the effects. */
  step(input: ConnectionInput, nowMs: number = this.now): ConnectionEffect[] {
    this.handle(input, nowMs);
    return this.pollAll();
  }

  /** Passes an input and leaves its effects pending. */
  handle(input: ConnectionInput, nowMs: number = this.now): CommandResult {
    this.now = Math.max(this.now, nowMs);
    return this.machine.handle(input, nowMs);
  }

  pollAll(): ConnectionEffect[] {
    const effects = pollAll(this.machine);
    this.effects.push(...effects);
    return effects;
  }

  tickAt(nowMs: number): ConnectionEffect[] {
    return this.step({ type: "tick" }, nowMs);
  }

  tickAtDeadline(): ConnectionEffect[] {
    const { deadlineMs } = this.machine;
    if (deadlineMs === undefined) throw new Error("The connection has no deadline");
    return this.tickAt(deadlineMs);
  }

  lastAction<T extends ConnectionAction["type"]>(type: T): Action<T> {
    const found = this.effects.findLast((effect) => effect.type === type);
    if (!found) throw new Error(`No ${type} action was emitted`);
    return found as Action<T>;
  }

  opened(fields: { secured?: boolean } = {}): ConnectionEffect[] {
    const { attempt } = this.lastAction("open");
    return this.step({ type: "opened", attempt, remote: "10.0.0.1:9092", ...fields });
  }

  receive(bytes: Uint8Array): ConnectionEffect[] {
    return this.step({ type: "received", attempt: this.lastAction("open").attempt, bytes });
  }

  lastRequest<Req>(api: ServerApi<Req, never>): RequestFrame<Req> {
    return decodeRequestFrame(api, this.lastAction("write").bytes);
  }

  /** Responds to the most recently written request. */
  reply<Res>(
    api: ServerApi<unknown, Res>,
    message: NoInfer<Res>,
    version?: number,
  ): ConnectionEffect[] {
    const { apiVersion, correlationId } = peekRequestFrame(this.lastAction("write").bytes);
    return this.receive(
      encodeResponseFrame(api, { correlationId }, message, version ?? apiVersion),
    );
  }

  replyVersions(
    versions: VersionTable = BROKER_VERSIONS,
    errorCode = 0,
    version?: number,
  ): ConnectionEffect[] {
    const apiKeys = Object.entries(versions).map(([apiKey, { min, max }]) => ({
      apiKey: Number(apiKey),
      minVersion: min,
      maxVersion: max,
    }));
    return this.reply(ApiVersionsServer, { errorCode, apiKeys }, version);
  }

  replyHandshake(errorCode = 0, mechanisms: string[] = ["PLAIN"]): ConnectionEffect[] {
    return this.reply(SaslHandshakeServer, { errorCode, mechanisms });
  }

  replyToken(
    { errorCode = 0, errorMessage = null, authBytes = new Uint8Array(0), sessionLifetimeMs = 0n }: {
      errorCode?: number;
      errorMessage?: string | null;
      authBytes?: Uint8Array;
      sessionLifetimeMs?: bigint;
    } = {},
  ): ConnectionEffect[] {
    return this.reply(SaslAuthenticateServer, {
      errorCode,
      errorMessage,
      authBytes,
      sessionLifetimeMs,
    });
  }

  /** Reports the most recent write as flushed. */
  flush(): ConnectionEffect[] {
    const { attempt, writeSeq } = this.lastAction("write");
    return this.step({ type: "flushed", attempt, writeSeq });
  }

  /** Responds with a raw body. */
  respond(correlationId: number, body: readonly number[] = []): ConnectionEffect[] {
    return this.receive(responseFrame(correlationId, body));
  }

  /** Sends Metadata v1 with an empty body, and leaves the write pending. */
  send(id: number, fields: Partial<SendCommand> = {}): CommandResult {
    return this.handle({
      type: "send",
      id,
      apiKey: 3,
      apiVersion: 1,
      flexible: false,
      body: new Uint8Array(0),
      ...fields,
    });
  }

  /** Sends a request and flushes it, so that the next one can be sent. */
  sendAndFlush(id: number, fields: Partial<SendCommand> = {}): CommandResult {
    const result = this.send(id, fields);
    this.pollAll();
    if (result.ok) this.flush();
    return result;
  }
}

export function pollAll(machine: Connection): ConnectionEffect[] {
  const effects: ConnectionEffect[] = [];
  for (let effect; (effect = machine.poll()) !== undefined;) effects.push(effect);
  return effects;
}

/** Returns a frame with response header v0. */
export function responseFrame(correlationId: number, body: readonly number[] = []): Uint8Array {
  const frame = new Uint8Array(8 + body.length);
  const view = new DataView(frame.buffer);
  view.setInt32(0, 4 + body.length);
  view.setInt32(4, correlationId);
  frame.set(body, 8);
  return frame;
}

export function openingConnection(options: Partial<ConnectionOptions> = {}): Harness {
  const conn = new Harness(options);
  conn.step({ type: "connect" });
  const resolve = conn.effects.find(({ type }) => type === "resolve");
  if (resolve) {
    const { attempt } = conn.lastAction("resolve");
    conn.step({ type: "resolved", attempt, addresses: ["10.0.0.1"] });
  }
  return conn;
}

export function readyConnection(
  options: Partial<ConnectionOptions> = {},
  versions?: VersionTable,
): Harness {
  const conn = openingConnection(options);
  conn.opened();
  conn.flush();
  conn.replyVersions(versions);
  return conn;
}

/** Returns a ready connection with requests 1 to `count` in flight. Their IDs are their correlation IDs. */
export function inFlight(count: number, options: Partial<ConnectionOptions> = {}): Harness {
  const conn = readyConnection({ ...NO_JITTER, ...options });
  for (let id = 1; id <= count; id++) conn.sendAndFlush(id);
  return conn;
}

/** Waits for the backoff, then starts a new attempt and opens its socket. */
export function reconnect(conn: Harness): void {
  conn.tickAtDeadline();
  conn.step({ type: "connect" });
  conn.report("resolved", { addresses: ["10.0.0.1"] });
  conn.opened();
}

/** Returns the type of each effect, and `from>to` for a state change. */
export function effectTypes(effects: readonly ConnectionEffect[]): string[] {
  return effects.map((effect) =>
    effect.type === "stateChanged" ? `${effect.from}>${effect.to}` : effect.type
  );
}

/** Returns a connection that has failed once and is backing off for 50 ms. */
export function backoffConnection(options: Partial<ConnectionOptions> = {}): Harness {
  const conn = openingConnection({ ...NO_JITTER, ...options });
  conn.report("openFailed", { code: "ECONNREFUSED" });
  return conn;
}

/** Returns a connection whose SaslHandshake has succeeded. */
export function saslConnection(options: Partial<ConnectionOptions> = {}): Harness {
  const conn = openingConnection({ ...SCRAM, ...options });
  conn.opened();
  conn.flush();
  conn.replyVersions();
  conn.flush();
  conn.replyHandshake(0, [conn.options.sasl!.mechanism]);
  return conn;
}

/** Returns a ready connection that has authenticated with PLAIN. */
export function plainConnection(
  options: Partial<ConnectionOptions> = {},
  sessionLifetimeMs: bigint = 0n,
): Harness {
  const conn = saslConnection({ ...PLAIN, ...options });
  conn.flush();
  conn.replyToken({ sessionLifetimeMs });
  conn.flush();
  conn.replyVersions();
  return conn;
}

/** Returns a connection in `state`, without jitter. In `draining`, request 1 is in flight. */
export function connectionIn(
  state: ConnectionState,
  options: Partial<ConnectionOptions> = {},
): Harness {
  const steady = { ...NO_JITTER, ...options };
  switch (state) {
    case "idle":
      return new Harness(steady);
    case "backoff":
      return backoffConnection(steady);
    case "redirecting":
      return connecting(new Harness({ ...steady, redirector: "ask-driver" }));
    case "resolving":
      return connecting(new Harness(steady));
    case "tcp":
      return openingConnection(steady);
    case "tls": {
      const conn = openingConnection({ ...steady, tls: true });
      conn.opened();
      return conn;
    }
    case "sasl":
      return saslConnection(steady);
    case "negotiating": {
      const conn = openingConnection(steady);
      conn.opened();
      return conn;
    }
    case "ready":
      return readyConnection(steady);
    case "draining": {
      const conn = readyConnection(steady);
      conn.send(1);
      conn.pollAll();
      conn.step({ type: "drain" });
      return conn;
    }
    case "closed": {
      const conn = new Harness(steady);
      conn.step({ type: "close" });
      return conn;
    }
  }
}

function connecting(conn: Harness): Harness {
  conn.step({ type: "connect" });
  return conn;
}

export function withoutSeq(effects: readonly ConnectionEffect[]): object[] {
  return effects.map(({ seq: _, ...rest }) => rest);
}

export function int32At(bytes: Uint8Array, offset: number): number {
  return new DataView(bytes.buffer, bytes.byteOffset).getInt32(offset);
}

export function concat(...parts: readonly Iterable<number>[]): Uint8Array {
  return new Uint8Array(parts.flatMap((part) => [...part]));
}

export function sizePrefix(size: number): Uint8Array {
  return new Uint8Array([size >>> 24, size >>> 16 & 255, size >>> 8 & 255, size & 255]);
}
