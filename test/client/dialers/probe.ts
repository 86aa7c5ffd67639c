// Runs a dialer against the servers of loopback.ts and reports what happens. Works on any runtime.

import {
  type BrokerClientOptions,
  ClientError,
  connectBroker,
  type Dialer,
  type Duplex,
  parseRedirector,
} from "kafka-wire";
import { close, type Failure, getFailure, getMessage, readText, roundTrip } from "./outcomes.ts";

export const MB = 1 << 20;

/** The loopback servers, which loopback.ts describes. Nothing listens on `closed`. */
export type Server =
  | "echo"
  | "tls"
  | "expired"
  | "http"
  | "hangup"
  | "reset"
  | "silent"
  | "halfClose"
  | "sink"
  | "release"
  | "flood"
  | "tlsFlood"
  | "stats"
  | "closed";

export type Ports = Readonly<Record<Server, number>>;

/** What the servers have observed. */
export interface Stats {
  /** The bytes that `flood` has written on its last connection. */
  flooded: number;
  /** The bytes that `sink` or `halfClose` has read on its last connection. */
  received: number;
  /** The SNI name of the last TLS handshake. */
  serverName: string | null;
  /** The number of open connections, other than the one to `stats`. */
  open: number;
}

type TlsNames = Parameters<NonNullable<Dialer["secure"]>>[1];

/** The name in the test certificate. */
export const LOCALHOST: TlsNames = { serverName: "localhost", verifyName: "localhost" };

export class Probe {
  readonly #dialer: Dialer;
  readonly #ports: Ports;

  constructor(dialer: Dialer, ports: Ports) {
    this.#dialer = dialer;
    this.#ports = ports;
  }

  open(server: Server, signal: AbortSignal = neverAborted()): Promise<Duplex> {
    const target = { host: "127.0.0.1", address: null, port: this.#ports[server] };
    return this.#dialer.open(target, signal);
  }

  async openTls(server: Server, names = LOCALHOST, signal = neverAborted()): Promise<Duplex> {
    const plain = await this.open(server);
    try {
      return await this.#dialer.secure!(plain, names, signal);
    } catch (error) {
      close(plain);
      throw error;
    }
  }

  /** Polls the servers' statistics until `condition` holds. */
  async stats(condition: (stats: Stats) => boolean = () => true): Promise<Stats> {
    for (let i = 0; i < 500; i++) {
      const stats = JSON.parse(await this.#read("stats"));
      if (condition(stats)) return stats;
      await sleep(20);
    }
    throw new Error("The servers did not reach the expected state.");
  }

  /** Lets `sink` start reading, and disconnects the clients of `silent`. */
  async release(): Promise<void> {
    await this.#read("release");
  }

  /** Waits until all connections are closed, and returns how many are open. */
  async openConnections(): Promise<number> {
    await this.release();
    return (await this.stats(({ open }) => open === 0)).open;
  }

  async #read(server: Server): Promise<string> {
    const duplex = await this.open(server);
    return await readText(duplex).finally(() => close(duplex));
  }

  async echo(): Promise<string> {
    return await roundTrip(await this.open("echo"), "hello");
  }

  async echoOverTls(names: TlsNames): Promise<{ text: string; serverName: string | null }> {
    const text = await roundTrip(await this.openTls("tls", names), "secret");
    return { text, serverName: (await this.stats()).serverName };
  }

  unknownHost(): Promise<Failure> {
    const host = "no-such-host.invalid";
    const { resolve, open } = this.#dialer;
    if (resolve) return getFailure(resolve(host, "any", neverAborted()));
    return getFailure(open({ host, address: null, port: 1 }, neverAborted()));
  }

  /** Aborts before, while and after opening. Returns both rejections and the echoed text. */
  async abortOpen(): Promise<string[]> {
    const before = await getMessage(this.open("silent", AbortSignal.abort("before")));
    const [early, late] = [new AbortController(), new AbortController()];
    const opening = getMessage(this.open("silent", early.signal));
    early.abort(new Error("while opening"));
    const duplex = await this.open("echo", late.signal);
    late.abort(new Error("too late"));
    await sleep(20);
    return [before, await opening, await roundTrip(duplex, "still open")];
  }

  abortHandshake(): Promise<string> {
    const controller = new AbortController();
    setTimeout(() => controller.abort(new Error("during the handshake")), 50);
    return getMessage(this.openTls("silent", LOCALHOST, controller.signal));
  }

  /** Reads until the server closes its side, then writes 1,000 bytes. */
  async writeAfterHalfClose(): Promise<{ text: string; received: number }> {
    const duplex = await this.open("halfClose");
    const text = await readText(duplex);
    const writer = duplex.writable.getWriter();
    await writer.write(new Uint8Array(1000)).catch(() => {}); // Some runtimes close both sides.
    await writer.close().catch(() => {});
    const { received } = await this.stats(({ received, open }) => received > 0 || open === 0);
    close(duplex);
    return { text, received };
  }

  async useAfterReset(): Promise<{ read: Failure; wrote: boolean }> {
    const duplex = await this.open("reset");
    const writer = duplex.writable.getWriter();
    await writer.write(new Uint8Array(10));
    const read = await getFailure(duplex.readable.getReader().read());
    const wrote = await writer.write(new Uint8Array(10)).then(() => true, () => false);
    close(duplex);
    return { read, wrote };
  }

  /** Writes 64 MB. `early` is the number of bytes accepted before the server started to read. */
  async writeToSlowReader(): Promise<{ early: number; received: number }> {
    const duplex = await this.open("sink");
    const writer = duplex.writable.getWriter();
    let written = 0;
    const write = () => writer.write(new Uint8Array(MB)).then(() => written += MB);
    const writes = Array.from({ length: 64 }, write);
    const early = await whenStable(() => written);
    await this.release();
    await Promise.all(writes);
    await writer.close();
    const { received } = await this.stats(({ received }) => received === 64 * MB);
    close(duplex);
    return { early, received };
  }

  /** Reads 64 MB. `early` is the number of bytes that the server wrote while reading was paused. */
  async readSlowly(
    { tls = false } = {},
  ): Promise<{ early: number; read: number; intact: boolean }> {
    const duplex = await (tls ? this.openTls("tlsFlood") : this.open("flood"));
    const reader = duplex.readable.getReader();
    let next = await reader.read();
    const early = await whenStable(async () => (await this.stats()).flooded);
    let read = 0;
    let intact = true;
    for (; !next.done; next = await reader.read()) {
      intact &&= next.value[0] === "flood".charCodeAt((read % MB) % 5);
      read += next.value.length;
    }
    close(duplex);
    return { early, read, intact };
  }

  /** Closes during a blocked write, waits for it to settle, and returns the open connections. */
  async closeDuringWrite(): Promise<number> {
    const duplex = await this.open("sink");
    const writer = duplex.writable.getWriter();
    const writing = Promise.allSettled([writer.write(new Uint8Array(32 * MB)), writer.closed]);
    await sleep(50);
    await Promise.allSettled([writer.abort(), duplex.close?.()]);
    await writing;
    return await this.openConnections();
  }

  /** Writes 8 MB, closes gracefully, and returns the number of bytes that arrived. */
  async closeGracefully(): Promise<number> {
    const duplex = await this.open("sink");
    const writer = duplex.writable.getWriter();
    await Promise.all([writer.write(new Uint8Array(8 * MB)), writer.close(), this.release()]);
    close(duplex);
    return (await this.stats(({ open }) => open === 0)).received;
  }

  /** Returns the reason and code with which `connectBroker` fails. */
  async connectFailure(
    server: Server,
    options: Partial<BrokerClientOptions> = {},
  ): Promise<unknown[]> {
    const port = this.#ports[server];
    const dialer = { ...this.#dialer, requiresTls: false }; // Some of the servers have no TLS.
    const error = await connectBroker({ dialer, host: "localhost", port, ...options })
      .then((client) => client.close(), (error) => error);
    if (!(error instanceof ClientError)) throw new Error(`Expected a ClientError, got ${error}.`);
    return [error.reason, error.code];
  }

  /**
   * Returns the reason and code with which `connectBroker` fails for a TLS server whose certificate
   * does not match the advertised host.
   */
  wrongHostFailure(): Promise<unknown[]> {
    const host = "elsewhere.example";
    const redirector = parseRedirector(`${host} => 127.0.0.1:${this.#ports.tls}`);
    return this.connectFailure("tls", { host, redirector, tls: true });
  }
}

async function whenStable(measure: () => number | Promise<number>): Promise<number> {
  for (let last = -1;; await sleep(250)) {
    const value = await measure();
    if (value === last) return value;
    last = value;
  }
}

function sleep(ms: number): Promise<void> {
  return new Promise((resolve) => setTimeout(resolve, ms));
}

function neverAborted(): AbortSignal {
  return new AbortController().signal;
}
