// Adapts a socket that pushes its data through events, such as a Node socket or a WebSocket, to the
// pair of web streams that a dialer returns (a `Duplex`).

import { isInReadBuffer } from "./read_buffer.ts";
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

/**
 * The operations of an event-based socket. Each `done` is called once, with an error or nothing.
 */
export interface PushSocket {
  /** Starts or resumes reading. */
  resume?(): unknown;
  /**
   * Writes bytes in order, and calls `done` when the socket is ready for more. It must not call
   * `done` synchronously.
   */
  write(bytes: Uint8Array, done: (error?: unknown) => void): unknown;
  /** Closes gracefully, and calls `done` when everything has been flushed. */
  end(done: (error?: unknown) => void): unknown;
  /** Closes immediately. May be called more than once. */
  destroy(): unknown;
}

/** Writes bytes like the writer of a stream, but calls `done` instead of returning a promise. */
export type DirectWrite = (bytes: Uint8Array, done: (error?: unknown) => void) => unknown;

// On Node, passing bytes through web streams adds 9 % to the CPU time of an awaited send. So
// `Transport` bypasses the streams that `pushDuplex` creates, and exchanges bytes with the socket
// through the functions in these maps.
//
// The maps are keyed by stream and not by duplex, because a dialer that wraps another dialer may
// replace just one of the two streams. Its replacement is not in the map, so it still sees every
// byte.
const directWrites = /* @__PURE__ */ new WeakMap<WritableStream, DirectWrite>();
const directReads = /* @__PURE__ */ new WeakMap<ReadableStream, (bytes: Uint8Array) => void>();

/**
 * Returns a function that writes straight to the socket behind `writable`, or `undefined` if
 * `pushDuplex` has not created that stream.
 */
export function findDirectWrite(writable: WritableStream): DirectWrite | undefined {
  return directWrites.get(writable);
}

/**
 * Makes a stream that `pushDuplex` has created pass its chunks straight to `onChunk`. It has no
 * effect on other streams.
 *
 * The caller must still read from the stream. The bypass starts with the first read that has to
 * wait, and that read settles only when the stream ends. A chunk may be a view of the buffer that
 * all sockets read into (see `isInReadBuffer`), and is then valid only until `onChunk` returns.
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
  const readable = new ReadableStream<Uint8Array>(
    {
      start(controller) {
        source = controller;
      },
      pull() {
        // `pull` is called only when a read is waiting and the stream's queue is empty. So we can
        // start to bypass the queue now, and no chunk overtakes an earlier one.
        onChunk = directReads.get(readable);
        socket.resume?.();
        onDrained?.();
      },
      // After the reader has cancelled the stream, keep reading from the socket and discard the
      // bytes. Closing a socket that has unread bytes resets the connection, which can lose our
      // pending writes.
      cancel: () => stopReading(() => socket.resume?.()),
    },
    { highWaterMark: 0, size },
  );
  const writable = new WritableStream<Uint8Array>(
    {
      start(controller) {
        sink = controller;
      },
      write: (bytes) => toPromise((done) => socket.write(bytes, done)),
      close: () => toPromise((done) => socket.end(done)),
      abort: () => void socket.destroy(),
    },
    { highWaterMark: BUFFER_BYTES, size },
  );
  const socket = attach({
    receive(bytes) {
      if (!isReading) return true;
      if (onChunk) {
        onChunk(bytes);
        return true;
      }
      // The next read of any socket overwrites the shared read buffer, so queue a copy.
      source.enqueue(isInReadBuffer(bytes) ? bytes.slice() : bytes);
      return source.desiredSize! > -BUFFER_BYTES;
    },
    end: () => stopReading(() => source.close()),
    fail(error) {
      // Failing a stream discards the chunks in its queue, so wait until they have been read.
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
