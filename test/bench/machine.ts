// Measures the throughput of `Connection`, and the cost of a tick when no timer is due.

import process from "node:process";
import {
  type CommandResult,
  Connection,
  type ConnectionEffect,
  type ConnectionInput,
  type ConnectionOptions,
} from "../../codec/client/connection/mod.ts";
import { ApiKey } from "../../codec/protocol/catalog/constants.ts";
import { type Effort, measure, type Timing } from "./measure.ts";

/** What to measure: a connection, the empty loop, or a connection that receives only ticks. */
export type Subject = "connection" | "nothing" | "tick";

const IN_FLIGHT = 5;
const BODY = new Uint8Array(64);
const METADATA = ApiKey.Metadata;
const OPTIONS: ConnectionOptions = {
  host: "localhost",
  port: 9092,
  seed: 1,
  clientId: "bench",
  negotiation: "skip",
  staticVersions: { [METADATA]: { min: 0, max: 13 } },
  transport: { resolve: false },
  connectionsMaxIdleMs: -1, // The ticks span days of virtual time.
};

/** The part of `Connection` that the benchmark calls. */
interface InputHandler {
  handle(input: ConnectionInput, nowMs: number): CommandResult;
  poll(): ConnectionEffect | undefined;
}

/** Discards its inputs, to measure the cost of the loop itself. */
class NoopHandler implements InputHandler {
  #seen = 0;

  handle(input: ConnectionInput, nowMs: number): CommandResult {
    if (input.type === "tick" && nowMs < 0) {
      throw new Error(`Negative time after ${this.#seen} inputs`);
    }
    this.#seen++;
    return { ok: true };
  }

  poll(): ConnectionEffect | undefined {
    return undefined;
  }
}

/** Times one response, request and flush with five requests in flight, or one tick. */
export function machine(subject: Subject, effort: string): Timing {
  const parsedEffort: Effort = JSON.parse(effort);
  if (subject === "tick") return measure(createTicker(createReadyConnection()), parsedEffort);
  const traffic = new Traffic(
    subject === "connection" ? createReadyConnection() : new NoopHandler(),
  );
  const timing = measure(() => traffic.next(), parsedEffort);
  if (subject === "connection" && traffic.responses === 0) {
    throw new Error("The connection emitted no responses");
  }
  return timing;
}

/** Simulates a client and a broker that exchange requests indefinitely. */
class Traffic {
  responses = 0;
  readonly #handler: InputHandler;
  readonly #frame: Uint8Array = new Uint8Array(8 + BODY.length);
  readonly #view: DataView = new DataView(this.#frame.buffer);
  #sent = 0;
  #nowMs = 1;

  constructor(handler: InputHandler) {
    this.#handler = handler;
    this.#view.setInt32(0, 4 + BODY.length);
    while (this.#sent < IN_FLIGHT) this.#request();
  }

  /** Delivers the response to the oldest request, and sends a new request. */
  next(): boolean {
    this.#nowMs += 0.25; // Real clocks return fractions.
    this.#view.setInt32(4, this.#sent - IN_FLIGHT);
    this.#deliver({ type: "received", attempt: 1, bytes: this.#frame });
    this.#request();
    return true;
  }

  #request(): void {
    const id = this.#sent++;
    this.#deliver({
      type: "send",
      id,
      apiKey: METADATA,
      apiVersion: 1,
      flexible: false,
      body: BODY,
    });
    this.#deliver({ type: "flushed", attempt: 1, writeSeq: id });
  }

  #deliver(input: ConnectionInput): void {
    const result = this.#handler.handle(input, this.#nowMs);
    if (!result.ok) throw new Error(`The connection rejected an input: ${result.reason}`);
    for (let effect; (effect = this.#handler.poll()) !== undefined;) {
      if (effect.type === "response") this.responses++;
    }
  }
}

function createReadyConnection(): Connection {
  const connection = new Connection(OPTIONS);
  connection.handle({ type: "connect" }, 0);
  connection.handle({ type: "opened", attempt: 1, remote: "localhost" }, 0);
  while (connection.poll() !== undefined);
  return connection;
}

function createTicker(connection: Connection): () => boolean {
  const tick = { type: "tick" } as const;
  let nowMs = 1;
  return () => {
    nowMs++;
    return connection.handle(tick, nowMs).ok;
  };
}

const TICKS = 100_000;
const ROUNDS = 12;
const WARM_UP_ROUNDS = 4; // Ignored while V8 is still compiling.

/** Returns the heap bytes that one tick allocates when no timer is due. */
export function tickHeap(): number {
  const { gc } = globalThis as unknown as { gc: () => void };
  const tick = createTicker(createReadyConnection());
  const growth = Array.from({ length: ROUNDS }, () => {
    gc();
    const before = process.memoryUsage().heapUsed;
    for (let n = 0; n < TICKS; n++) tick();
    return process.memoryUsage().heapUsed - before;
  });
  return Math.min(...growth.slice(WARM_UP_ROUNDS)) / TICKS;
}
