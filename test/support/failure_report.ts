// Adds the state of a test's clients to its failure, and ends a test that hangs in virtual time.
// runner.mjs and portable.ts pass every test to `runWithReport`, so tests need not know about it.

import type { ClientEvent, ClientStatus } from "../../mod.ts";
import type { Network } from "./network.ts";

const MAX_CLIENTS = 5;
const MAX_LINES = 8;
/**
 * Virtual time passes in microtasks, so a real timer fires only while a test waits for something
 * else. Counting these ticks rather than milliseconds keeps a busy machine from failing a test.
 */
const IDLE_TICKS = 20;
const TICK_MS = 50;

// A test may replace the globals.
const { setInterval, clearInterval } = globalThis;

/** The most recent clients of the running test. */
let logs: ClientLog[] = [];
let onNewClient: ((log: ClientLog) => void) | undefined;

/** What all clients have in common for a report. */
interface Client {
  close(): unknown;
  status?(): ClientStatus;
  assignment?(): unknown;
  metrics?(): object;
}

/** What a client on the simulated network has done. A failure of the running test shows it. */
export class ClientLog {
  readonly network: Network;
  readonly events: ClientEvent[] = [];
  readonly #name: string;
  readonly #eventTimesMs: number[] = [];
  #client: Client | undefined;
  #phase = "connecting";

  constructor(name: string, network: Network) {
    this.#name = name;
    this.network = network;
    onNewClient?.(this);
  }

  /** Records an event. It can be passed as `onEvent`. */
  readonly record = (event: ClientEvent): void => {
    this.events.push(event);
    this.#eventTimesMs.push(this.network.clock.nowMs());
  };

  /** Returns the options with an `onEvent` of the test that also records the events. */
  tap<Options extends { readonly onEvent?: (event: ClientEvent) => unknown }>(
    options: Options,
  ): Options {
    const { onEvent } = options;
    if (typeof onEvent !== "function") return options;
    return {
      ...options,
      onEvent: (event: ClientEvent) => {
        this.record(event);
        return onEvent(event);
      },
    };
  }

  /** Follows the attempt to connect, and returns it. */
  follow<Connected extends Client>(connecting: Promise<Connected>): Promise<Connected> {
    connecting.then((client) => {
      this.#client = client;
      this.#phase = "connected";
    }, (error) => this.#phase = `could not connect: ${error}`);
    return connecting;
  }

  describe(): string {
    const client = this.#client;
    const lines = [];
    if (client?.status) lines.push(`status: ${format(client.status())}`);
    if (client?.assignment) lines.push(`assignment: ${format(client.assignment())}`);
    const counters = Object.entries(client?.metrics?.() ?? {}).filter(([, value]) => value);
    if (counters.length > 0) lines.push(`metrics: ${format(Object.fromEntries(counters))}`);
    const requests = this.network.listRequests().map(({ apiName }) => apiName);
    lines.push(`last requests: ${requests.slice(-MAX_LINES).join(", ") || "none"}`);
    const events = this.events.map(({ type, message }, i) =>
      `  ${this.#eventTimesMs[i]} ms ${type}: ${message}`
    );
    lines.push(`last events:${events.length > 0 ? "" : " none"}`, ...events.slice(-MAX_LINES));
    const title = `${this.#name} (${this.#phase}), after ${this.network.clock.nowMs()} ms:`;
    return [title, ...lines].join("\n  ");
  }
}

/** Runs the body of a test. */
export async function runWithReport(body: () => unknown): Promise<void> {
  let timer: ReturnType<typeof setInterval> | undefined;
  const hung = new Promise<never>((_, reject) => {
    onNewClient = (log) => {
      logs = [...logs, log].slice(-MAX_CLIENTS);
      timer ??= watchIdleTime(reject);
    };
  });
  try {
    await Promise.race([body(), hung]);
  } catch (error) {
    if (logs.length === 0) throw error;
    const failure = error instanceof Error ? error : new Error(format(error));
    const message = [failure.message, ...logs.map((log) => log.describe())].join("\n\n");
    throw Object.defineProperty(failure, "message", { value: message });
  } finally {
    clearInterval(timer);
    onNewClient = undefined;
    forgetClients();
  }
}

/** Leaves the clients so far out of the report, so that they can be garbage collected. */
export function forgetClients(): void {
  logs = [];
}

function watchIdleTime(fail: (error: Error) => void): ReturnType<typeof setInterval> {
  let lastLog: ClientLog | undefined;
  let lastMs: number | undefined;
  let ticks = 0;
  return setInterval(() => {
    const log = logs.at(-1);
    const nowMs = log?.network.clock.nowMs();
    ticks = log && log === lastLog && nowMs === lastMs ? ticks + 1 : 0;
    [lastLog, lastMs] = [log, nowMs];
    if (ticks < IDLE_TICKS) return;
    fail(new Error("The test waits for a promise, but nothing advances the virtual clock."));
  }, TICK_MS);
}

function format(value: unknown): string {
  return JSON.stringify(value, (_, it) => {
    if (it instanceof Error) return it.message;
    return typeof it === "bigint" ? Number(it) : it;
  });
}
