// Records the inputs and effects of a `Connection`. Nothing happens unless a test passes an input.

import {
  type CommandResult,
  Connection,
  type ConnectionEffect,
  type ConnectionInput,
  type ConnectionOptions,
  type ConnectionReport,
  type ConnectionState,
  type SendCommand,
  type VersionTable,
} from "../../codec/client/mod.ts";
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
import { concat } from "./bytes.ts";

export type Options = Partial<ConnectionOptions>;
export type Effect<Type extends ConnectionEffect["type"]> = Extract<
  ConnectionEffect,
  { type: Type }
>;

export const BROKER_VERSIONS: VersionTable = {
  0: { min: 0, max: 13 },
  3: { min: 0, max: 13 },
  17: { min: 0, max: 1 },
  18: { min: 0, max: 5 },
  36: { min: 0, max: 2 },
  60: { min: 0, max: 2 },
};

export const OPTIONS: ConnectionOptions = { host: "b1.internal", port: 9092, seed: 1 };
export const PLAIN: Options = {
  tls: false,
  sasl: { mechanism: "PLAIN", username: "alice", password: "alice-secret" },
};
/** A SASL mechanism that the driver has to evaluate. */
export const SCRAM: Options = { tls: false, sasl: { mechanism: "SCRAM-SHA-256" } };

export class ConnectionHarness {
  readonly options: ConnectionOptions;
  readonly machine: Connection;
  readonly inputs: { readonly input: ConnectionInput; readonly nowMs: number }[] = [];
  /** Every effect polled so far. */
  readonly effects: ConnectionEffect[] = [];
  /** The time of the next input. */
  now = 0;

  constructor(options: Options = {}) {
    this.options = { ...OPTIONS, ...options };
    this.machine = new Connection(this.options);
  }

  get state(): ConnectionState {
    return this.machine.state;
  }

  /** The number of the most recent attempt. */
  get attempt(): number {
    return this.effects.findLast((effect) => "attempt" in effect)!.attempt;
  }

  allOf<Type extends ConnectionEffect["type"]>(type: Type): Effect<Type>[] {
    return this.effects.filter((effect): effect is Effect<Type> => effect.type === type);
  }

  last<Type extends ConnectionEffect["type"]>(type: Type): Effect<Type> {
    const found = this.allOf(type).at(-1);
    if (!found) throw new Error(`No ${type} effect was emitted`);
    return found;
  }

  lastRequest<Req>(api: ServerApi<Req, never>): RequestFrame<Req> {
    return decodeRequestFrame(api, this.last("write").bytes);
  }

  /** Passes an input and leaves its effects pending. */
  handle(input: ConnectionInput, nowMs: number = this.now): CommandResult {
    this.now = nowMs;
    this.inputs.push({ input, nowMs });
    return this.machine.handle(input, nowMs);
  }

  pollAll(): ConnectionEffect[] {
    const effects = pollAll(this.machine);
    this.effects.push(...effects);
    return effects;
  }

  /** Passes an input and returns the effects, as the methods below do. */
  step(input: ConnectionInput, nowMs: number = this.now): ConnectionEffect[] {
    this.handle(input, nowMs);
    return this.pollAll();
  }

  report<Type extends ConnectionReport["type"]>(
    type: Type,
    fields: Omit<Extract<ConnectionReport, { type: Type }>, "type" | "attempt">,
  ): ConnectionEffect[] {
    return this.step({ type, attempt: this.attempt, ...fields } as unknown as ConnectionReport);
  }

  tickAt(nowMs: number): ConnectionEffect[] {
    return this.step({ type: "tick" }, nowMs);
  }

  tickAtDeadline(): ConnectionEffect[] {
    return this.tickAt(this.machine.deadlineMs!);
  }

  opened(fields: { secured?: boolean } = {}): ConnectionEffect[] {
    return this.report("opened", { remote: "10.0.0.1:9092", ...fields });
  }

  flush(): ConnectionEffect[] {
    return this.report("flushed", { writeSeq: this.last("write").writeSeq });
  }

  receive(bytes: Uint8Array): ConnectionEffect[] {
    return this.report("received", { bytes });
  }

  respond(correlationId: number, body: readonly number[] = []): ConnectionEffect[] {
    return this.receive(responseFrame(correlationId, body));
  }

  /** Responds to the most recently written request. */
  reply<Res>(api: ServerApi<unknown, Res>, body: NoInfer<Res>, version?: number) {
    const { apiVersion, correlationId } = peekRequestFrame(this.last("write").bytes);
    return this.receive(encodeResponseFrame(api, { correlationId }, body, version ?? apiVersion));
  }

  replyVersions(versions: VersionTable = BROKER_VERSIONS, errorCode = 0, version?: number) {
    const apiKeys = Object.entries(versions)
      .map(([key, { min, max }]) => ({ apiKey: Number(key), minVersion: min, maxVersion: max }));
    return this.reply(ApiVersionsServer, { errorCode, apiKeys }, version);
  }

  replyHandshake(errorCode = 0, mechanisms: string[] = ["PLAIN"]) {
    return this.reply(SaslHandshakeServer, { errorCode, mechanisms });
  }

  replyToken(fields: Partial<Parameters<typeof SaslAuthenticateServer.encodeResponse>[0]> = {}) {
    const empty = { errorCode: 0, errorMessage: null, authBytes: new Uint8Array(0) };
    return this.reply(SaslAuthenticateServer, { ...empty, ...fields });
  }

  /** Sends Metadata v1 with an empty body, and leaves the write pending. */
  send(id: number, fields: Partial<SendCommand> = {}): CommandResult {
    const request = { apiKey: 3, apiVersion: 1, flexible: false, body: new Uint8Array(0) };
    return this.handle({ type: "send", id, ...request, ...fields });
  }

  /** Sends a request and flushes it, so that the next one can be sent. */
  sendAndFlush(id: number, fields: Partial<SendCommand> = {}): CommandResult {
    const result = this.send(id, fields);
    this.pollAll();
    if (result.ok) this.flush();
    return result;
  }
}

/** Starts an attempt, after any backoff, and reports these addresses if it needs DNS. */
export function dial(
  conn: ConnectionHarness,
  addresses: readonly string[] = ["10.0.0.1"],
): ConnectionHarness {
  while (conn.state === "backoff") conn.tickAtDeadline();
  conn.step({ type: "connect" });
  if (conn.state === "resolving") conn.report("resolved", { addresses });
  return conn;
}

/** Returns a connection whose socket has just opened. */
export function openConnection(options: Options = {}): ConnectionHarness {
  const conn = dial(new ConnectionHarness(options));
  conn.opened();
  return conn;
}

/** Returns a connection that has received ApiVersions. With SASL, it has sent SaslHandshake. */
export function readyConnection(options: Options = {}, versions?: VersionTable): ConnectionHarness {
  const conn = openConnection(options);
  conn.replyVersions(versions);
  return conn;
}

/** Returns a ready connection with requests 1 to `count` in flight. Their IDs are their correlation IDs. */
export function inFlight(count: number, options: Options = {}): ConnectionHarness {
  const conn = readyConnection(options);
  for (let id = 1; id <= count; id++) conn.sendAndFlush(id);
  return conn;
}

/** Returns a connection whose SaslHandshake has succeeded. */
export function saslConnection(options: Options = {}): ConnectionHarness {
  const conn = readyConnection({ ...SCRAM, ...options });
  conn.replyHandshake();
  return conn;
}

/** Returns a ready connection that has authenticated with PLAIN. */
export function plainConnection(options: Options = {}, sessionLifetimeMs = 0n): ConnectionHarness {
  const conn = saslConnection({ ...PLAIN, ...options });
  conn.replyToken({ sessionLifetimeMs });
  conn.replyVersions();
  return conn;
}

export function pollAll(machine: Connection): ConnectionEffect[] {
  const effects: ConnectionEffect[] = [];
  for (let effect; (effect = machine.poll()) !== undefined;) effects.push(effect);
  return effects;
}

/** Returns the type of each effect, and `from>to` for a state change, separated by spaces. */
export function effectTypes(effects: readonly ConnectionEffect[]): string {
  return effects
    .map((effect) => effect.type === "stateChanged" ? `${effect.from}>${effect.to}` : effect.type)
    .join(" ");
}

export function withoutSeq(effects: readonly ConnectionEffect[]): object[] {
  return effects.map(({ seq: _, ...rest }) => rest);
}

/** Returns a frame with response header v0. */
export function responseFrame(correlationId: number, body: readonly number[] = []): Uint8Array {
  return concat(int32(4 + body.length), int32(correlationId), body);
}

export function int32(value: number): Uint8Array {
  return Uint8Array.of(value >>> 24, value >>> 16, value >>> 8, value);
}
