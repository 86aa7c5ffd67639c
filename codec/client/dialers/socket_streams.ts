// Converts between Node's sockets and the web streams that dialers exchange.

import {
  enforceBackpressure,
  findDeno,
  findVersion,
  getSocketModule,
  type Socket,
} from "../../platform/sockets.ts";
import { abortable } from "./abortable.ts";
import type { Duplex } from "./dialer.ts";
import { pushDuplex } from "./push_duplex.ts";
import { release } from "./release.ts";

/** The socket behind each stream that `waitUntilOpen` has returned. */
const sockets = /* @__PURE__ */ new WeakMap<ReadableStream | WritableStream, Socket>();

/**
 * Returns the Node socket behind a duplex. Returns `undefined` if the duplex comes from another
 * dialer, or if a wrapper has replaced one of its streams.
 */
export function findSocket({ readable, writable }: Duplex): Socket | undefined {
  const socket = sockets.get(readable);
  return socket === sockets.get(writable) ? socket : undefined;
}

/** Wraps a socket in streams. */
export function toDuplex(socket: Socket): Duplex {
  return pushDuplex(({ receive, end, fail }) => {
    socket.on("error", fail).on("end", end).on("close", end);
    return socket.pause().on("data", ({ buffer, byteOffset, length }: Uint8Array) => {
      // The chunk is a Node `Buffer`. Convert it, because a `Buffer`'s `slice` does not copy.
      if (!receive(new Uint8Array(buffer, byteOffset, length))) socket.pause();
    });
  });
}

/** Returns the streams of a socket once it has opened. Destroys it if `signal` aborts first. */
export async function waitUntilOpen(
  socket: Socket,
  event: "connect" | "secureConnect",
  signal: AbortSignal,
): Promise<Duplex> {
  const duplex = toDuplex(socket);
  const opened = new Promise((resolve, reject) => socket.on(event, resolve).on("error", reject));
  await abortable(signal, opened, () => socket.destroy());
  enforceBackpressure(socket);
  sockets.set(duplex.readable, socket).set(duplex.writable, socket);
  return duplex;
}

/**
 * Wraps streams in a socket on which TLS can start. `Duplex.fromWeb` is meant for that, but in some
 * releases of Deno it ends the process when a stream fails.
 */
export function toSocket(duplex: Duplex): Socket {
  type Done = (error?: unknown) => void;
  const reader = duplex.readable.getReader();
  const writer = duplex.writable.getWriter();
  const socket = new (getSocketModule("node:stream").Duplex)({
    read(): void {
      reader.read().then(({ value }) => socket.push(value ?? null))
        .catch((error) => socket.destroy(error));
    },
    write(bytes: Uint8Array, _: string, done: Done) {
      if (bytes.length === 0) done();
      else writer.write(bytes).then(done, done);
    },
    final: (done: Done) => void writer.close().then(done, done),
    destroy(error: unknown, done: Done) {
      Promise.allSettled([writer.abort(error), reader.cancel(error), release(duplex)]);
      done(error);
    },
  });
  return socket;
}

/** Passes backpressure between a TLS socket and the result of `toSocket`, as Node does by itself. */
export function linkBackpressure(secured: Socket, plain: Socket): void {
  // Deno would keep reading while it is paused, and then miss the end of the stream.
  if (findDeno()) secured.on("pause", () => plain.pause()).on("resume", () => plain.resume());
  else if (findVersion("Bun") === undefined) return;
  // Deno and Bun can report a write as done while it is still queued, so closing would lose requests
  // that have no response. An empty write completes after all earlier ones, by which time Deno may
  // have queued the next part.
  const write = secured.write.bind(secured);
  secured.write = (bytes, done) =>
    write(bytes, function waitUntilFlushed(error) {
      if (error || plain.writableLength === 0) done(error);
      else plain.write(new Uint8Array(0), waitUntilFlushed);
    });
}
