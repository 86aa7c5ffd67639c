import { isInReadBuffer } from "../../protocol/frame/read_buffer.ts";
import type { Duplex } from "./dialer.ts";

/** The number of bytes that may be buffered in each direction before backpressure applies. */
export const BUFFER_BYTES: number = 1 << 16;

/** The callbacks that an event-based socket calls. */
export interface PushEvents {
  /** Delivers bytes. Returns `false` if the socket should pause until `resume` is called. */
  receive(bytes: Uint8Array): boolean;
  /** Reports that the peer has finished sending. */
  end(): void;
  /** Reports that the socket can no longer be read or written. */
  fail(error: unknown): void;
}

/** The operations of an event-based socket. Each `done` is called once, with an error or nothing. */
export interface PushSocket {
  /** Starts or resumes reading. */
  resume?(): unknown;
  /** Writes bytes in order, and calls `done` when it is ready for more, but not before it returns. */
  write(bytes: Uint8Array, done: (error?: unknown) => void): unknown;
  /** Closes gracefully, and calls `done` when everything has been flushed. */
  end(done: (error?: unknown) => void): unknown;
  /** Closes immediately. May be called more than once. */
  destroy(): unknown;
}

/** Writes bytes like the writer of a stream, but calls `done` instead of returning a promise. */
export type DirectWrite = (bytes: Uint8Array, done: (error?: unknown) => void) => unknown;

// On Node, passing through the web streams adds 9 % to the CPU time of an awaited send, so the
// clients bypass them. The keys are the streams rather than the duplex, because a dialer that wraps
// another one may replace either stream, and must then see all of its bytes.
const directWrites = /* @__PURE__ */ new WeakMap<WritableStream, DirectWrite>();
const directReads = /* @__PURE__ */ new WeakMap<ReadableStream, (bytes: Uint8Array) => void>();

/** Returns the function that writes to the socket behind a stream of `pushDuplex`, if it is one. */
export function findDirectWrite(writable: WritableStream): DirectWrite | undefined {
  return directWrites.get(writable);
}

/**
 * Lets a stream of `pushDuplex` pass its chunks to `onChunk` while a read is pending. That read then
 * settles only when the stream ends. It has no effect on other streams. A chunk that `isInReadBuffer`
 * is valid only until `onChunk` returns.
 */
export function readDirectly(readable: ReadableStream, onChunk: (bytes: Uint8Array) => void): void {
  directReads.set(readable, onChunk);
}

/**
 * Wraps an event-based socket in web streams without copying bytes. Nothing is read from the socket
 * before the first read of the stream, so TLS can still be started on it.
 */
export function pushDuplex(attach: (events: PushEvents) => PushSocket): Duplex {
  let source: ReadableStreamDefaultController<Uint8Array>;
  let sink: WritableStreamDefaultController;
  let isReading = true;
  let onDrained: (() => void) | undefined;
  let onChunk: ((bytes: Uint8Array) => void) | undefined;
  const stopReading = (finish: () => void) => {
    if (isReading) finish();
    isReading = false;
  };
  const size = (chunk: Uint8Array) => chunk.length;
  const readable = new ReadableStream<Uint8Array>({
    start(controller) {
      source = controller;
    },
    pull() {
      // A read is pending, so all earlier chunks have been delivered and none can be overtaken.
      onChunk = directReads.get(readable);
      socket.resume?.();
      onDrained?.();
    },
    // Keep draining: closing a socket with unread bytes resets it and can lose pending writes.
    cancel: () => stopReading(() => socket.resume?.()),
  }, { highWaterMark: 0, size });
  const writable = new WritableStream<Uint8Array>({
    start(controller) {
      sink = controller;
    },
    write: (bytes) => toPromise((done) => socket.write(bytes, done)),
    close: () => toPromise((done) => socket.end(done)),
    abort: () => void socket.destroy(),
  }, { highWaterMark: BUFFER_BYTES, size });
  const socket = attach({
    receive(bytes) {
      if (!isReading) return true;
      if (onChunk) {
        onChunk(bytes);
        return true;
      }
      source.enqueue(isInReadBuffer(bytes) ? bytes.slice() : bytes);
      return source.desiredSize! > -BUFFER_BYTES;
    },
    end: () => stopReading(() => source.close()),
    fail(error) {
      // An error empties the stream's queue, so it waits until the queued chunks have been read.
      stopReading(() => {
        onDrained = () => source.error(error);
        if (source.desiredSize === 0) onDrained();
      });
      sink.error(error);
    },
  });
  directWrites.set(writable, (bytes, done) => socket.write(bytes, done));
  return { readable, writable, close: () => void socket.destroy() };
}

function toPromise(start: (done: (error?: unknown) => void) => void): Promise<void> {
  return new Promise((resolve, reject) => start((error) => (error ? reject(error) : resolve())));
}
