import type { AcceptedSocket } from "../../platform/tcp_server.ts";
import { toDataView } from "../../protocol/wire/bytes.ts";
import type { FakeSession } from "../session/fake_session.ts";
import { serve } from "./serve.ts";
import type { ReadScheduler } from "./read_scheduler.ts";

const SIZE_PREFIX_BYTES = 4;
const MAX_BUFFERED_MIB = 256;

/** Receives the bytes of a connection as they are read and written. */
export type TrafficObserver = (direction: "request" | "response", bytes: Uint8Array) => void;

/**
 * Limits the memory of all connections together: the requests that are incomplete or waiting, and
 * the responses that clients have not read.
 */
export class ConnectionMemory {
  /** The bytes that each connection holds, keyed by the function that closes it. */
  readonly #sizes = new Map<(reason: string) => void, number>();
  #totalBytes = 0;

  /** Records the size of a connection. Beyond the limit, closes the largest of the others. */
  update(close: (reason: string) => void, bytes: number): void {
    this.#totalBytes += bytes - (this.#sizes.get(close) ?? 0);
    this.#sizes.delete(close);
    if (bytes === 0) return;
    while (this.#totalBytes > MAX_BUFFERED_MIB << 20 && this.#sizes.size > 0) {
      const [closeLargest] = [...this.#sizes].reduce((a, b) => b[1] > a[1] ? b : a);
      this.update(closeLargest, 0);
      closeLargest(`Unfinished requests and unread responses exceed ${MAX_BUFFERED_MIB} MiB`);
    }
    this.#sizes.set(close, bytes);
  }
}

/** Connects a broker's session to a socket. */
export function serveSocket(
  session: FakeSession,
  socket: AcceptedSocket,
  { memory, scheduler }: { readonly memory: ConnectionMemory; readonly scheduler: ReadScheduler },
  onError: (error: unknown) => void,
  observe: TrafficObserver | undefined,
): void {
  const connection = serve(
    session,
    {
      send(bytes) {
        observe?.("response", bytes);
        socket.write(bytes);
      },
      close: () => socket.end(() => socket.destroy()),
      fail: () => socket.resetAndDestroy(),
      ready: read,
    },
    { onError },
  );

  // Reads one request at a time, and only once the previous response is on its way. A single chunk
  // can hold a thousand Fetch requests, whose responses would not fit in memory together.
  let missingBytes = 0;
  let requestBytes = 0;
  function read(): void {
    readRequests();
    if (missingBytes <= 0 && !connection.isBusy()) requestBytes = 0;
    const bytes = Math.max(requestBytes, session.waitingBytes) + socket.writableLength;
    memory.update(close, socket.destroyed ? 0 : bytes);
  }
  function readRequests(): void {
    while (!socket.writableNeedDrain) {
      // A read of an empty buffer takes nothing, but lets the socket notice a disconnect.
      if (connection.isBusy() && socket.readableLength > 0) return;
      const isPrefix = missingBytes <= 0;
      const size = isPrefix ? SIZE_PREFIX_BYTES : Math.min(missingBytes, socket.readableLength);
      const chunk = socket.read(size);
      if (chunk === null) return;
      if (isPrefix && chunk.length === size) missingBytes = toDataView(chunk).getInt32(0);
      else missingBytes -= chunk.length;
      requestBytes = isPrefix ? 0 : requestBytes + chunk.length;
      // An observer may rely on `slice()` making a copy, which `Buffer.slice()` does not.
      const bytes = new Uint8Array(chunk.buffer, chunk.byteOffset, chunk.length);
      observe?.("request", bytes);
      connection.receive(bytes);
    }
  }
  function close(reason: string): void {
    session.end(reason);
    socket.destroy();
  }
  socket.on("readable", () => scheduler.add(read)).on("drain", read);
  socket.on("error", ({ code }: { readonly code?: string }) => {
    if (code?.startsWith("ERR_SSL_")) close(`TLS failed: ${code}`);
  });
  socket.on("close", () => {
    connection.closed();
    memory.update(close, 0);
  });
}
