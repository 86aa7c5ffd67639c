// Observes the proxy's connections to the brokers by wrapping its dialer. So a recording has what a
// capture on the proxy's machine would have, including the proxy's own logins, but without TLS.

import { createSocket } from "node:dgram";
import { once } from "node:events";
import type { Direction } from "../../../capture/event.ts";
import type { CaptureTime, TcpConnection, TcpEndpoint } from "../../../capture/packet.ts";
import { elapsedMs } from "../../../capture/time.ts";
import type { Dialer, DialTarget, Duplex } from "../../../client/dialers/dialer.ts";
import { createResolver, type socketDialer } from "../../../client/dialers/socket_dialer.ts";
import { findSocket } from "../../../client/dialers/socket_streams.ts";
import { parseHost } from "../../../client/redirect/host.ts";
import { now, type TrafficLog } from "../traffic_log.ts";
import type { CaptureFile } from "./capture_file.ts";

/** A failed attempt leaves no socket to read its port from, so it gets one of these (RFC 6335). */
const DYNAMIC_PORTS = { first: 49_152, count: 16_384 };
const Side = { CLIENT: 0, BROKER: 1 } as const;

/** One connection to a broker. */
interface Recording {
  add(direction: Direction, bytes: Uint8Array): Promise<void>;
  /** Notes that a side has finished sending. */
  finish(side: 0 | 1): void;
  /** Ends the recording. The side that finished first counts as having closed the connection. */
  close(side: 0 | 1, how: "fin" | "reset"): void;
}

export class Recorder {
  readonly #log: TrafficLog;
  #file: CaptureFile | undefined;
  #connectionCount = 0;
  /** The local address of the latest connection. */
  #localAddress: string | undefined;

  constructor(log: TrafficLog) {
    this.#log = log;
  }

  writeTo(file: CaptureFile): void {
    this.#file = file;
    this.#log.tracker.observe((event) => file.add(event));
  }

  wrapDialer(dialer: ReturnType<typeof socketDialer>, usesTls: boolean): Dialer {
    const recordings = new WeakMap<Duplex, Recording>();
    return {
      // Packets need IP addresses, which the dialer does not always look up itself on Deno.
      resolve: createResolver(),
      open: async (target, signal) => {
        const start = now();
        const socket = await dialer.open(target, signal).catch(async (error) => {
          await this.#recordFailure(target, start, error?.code === "ECONNREFUSED");
          throw error;
        });
        const { localAddress = "0.0.0.0", localPort = 0 } = findSocket(socket)!;
        this.#localAddress = localAddress;
        const recording = this.#open(toEndpoint(localAddress, localPort), target, start);
        signal.addEventListener("abort", () => recording.close(Side.CLIENT, "fin"));
        recordings.set(socket, recording);
        return usesTls ? socket : tap(socket, recording);
      },
      secure: async (socket, names, signal) =>
        tap(await dialer.secure(socket, names, signal), recordings.get(socket)!),
    };
  }

  /** Ends the log and closes the file. */
  async end(): Promise<void> {
    const printed = this.#log.end();
    this.#file?.close();
    await printed;
  }

  #open(client: TcpEndpoint, target: DialTarget, start: CaptureTime): Recording {
    const { tracker } = this.#log;
    const connection = this.#createConnection(client, target);
    const { number, ends: [, server] } = connection;
    this.#log.record(() => {
      this.#file?.open(connection, start, now());
      return tracker.open(number, start, { client, server });
    });
    let first: { readonly by: 0 | 1; readonly t: CaptureTime } | undefined;
    let isOpen = true;
    return {
      add: (direction, bytes) =>
        this.#log.record(() => {
          if (!isOpen) return [];
          if (direction === "response") this.#file?.noteGreeting(number, bytes);
          return tracker.push(number, direction, now(), bytes);
        }),
      finish: (by) => first ??= { by, t: now() },
      close: (by, how) => {
        if (!isOpen) return;
        isOpen = false;
        const close = first ? { ...first, how: "fin" } as const : { by, t: now(), how };
        this.#log.record(() =>
          tracker.pushTcp({ kind: "close", connection, ...close, found: now() })
        );
      },
    };
  }

  async #recordFailure(target: DialTarget, t: CaptureTime, isRefused: boolean): Promise<void> {
    const { tracker } = this.#log;
    const found = now();
    const address = await findSourceAddress(target, this.#localAddress);
    const port = DYNAMIC_PORTS.first + this.#connectionCount % DYNAMIC_PORTS.count;
    const connection = this.#createConnection(toEndpoint(address, port), target);
    const outcome = isRefused ? "refused" : "unanswered";
    const attempt = { outcome, syns: 1, waitedMs: elapsedMs(t, found) } as const;
    await this.#log.record(() => {
      this.#file?.fail(connection, t, found, isRefused);
      return [
        ...tracker.pushTcp({ kind: "open", connection, t }),
        ...tracker.pushTcp({ kind: "close", connection, how: "end", attempt, t, found }),
      ];
    });
  }

  #createConnection(client: TcpEndpoint, { address, port }: DialTarget): TcpConnection {
    const ends = [client, toEndpoint(address!, port)] as const;
    return { number: this.#connectionCount++, ends, opener: Side.CLIENT };
  }
}

/** Returns streams that record what passes through them. */
function tap(socket: Duplex, recording: Recording): Duplex {
  const reader = socket.readable.getReader();
  const writer = socket.writable.getWriter();
  const readable = new ReadableStream<Uint8Array>({
    async pull(stream) {
      const { value } = await reader.read().catch((error) => {
        recording.close(Side.BROKER, "reset");
        throw error;
      });
      if (value === undefined) {
        recording.close(Side.BROKER, "fin");
        return stream.close();
      }
      await recording.add("response", value);
      stream.enqueue(value);
    },
  });
  const writable = new WritableStream<Uint8Array>({
    async write(bytes) {
      await recording.add("request", bytes);
      await writer.write(bytes);
    },
    close() {
      recording.finish(Side.CLIENT);
      return writer.close();
    },
  });
  return { readable, writable, close: () => socket.close?.() };
}

function toEndpoint(address: string, port: number): TcpEndpoint {
  const host = parseHost(address);
  return { address: typeof host === "string" ? address : host.canonical, port };
}

/**
 * Returns the address from which this machine reaches a target. It sends no packet.
 *
 * @param guess Is used if there is no route, and on Deno, which does not report the address.
 */
async function findSourceAddress({ address, port }: DialTarget, guess?: string): Promise<string> {
  const isIpv6 = address!.includes(":");
  const unspecified = isIpv6 ? "::" : "0.0.0.0";
  const fallback = guess?.includes(":") === isIpv6 ? guess : unspecified;
  const socket = createSocket(isIpv6 ? "udp6" : "udp4");
  try {
    socket.connect(port, address!);
    await once(socket, "connect");
    const source = socket.address().address;
    return source === unspecified ? fallback : source;
  } catch {
    return fallback;
  } finally {
    socket.close();
  }
}
