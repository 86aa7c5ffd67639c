import type { AcceptedSocket } from "../../platform/tcp_server.ts";
import { toDataView } from "../../protocol/records/layout.ts";
import type { FakeSession } from "../fake_session.ts";
import { serve } from "../serve.ts";

const SIZE_PREFIX_BYTES = 4;

/** Receives the bytes of a connection as they are read and written. */
export type TrafficObserver = (direction: "request" | "response", bytes: Uint8Array) => void;

/** Connects a broker's session to a socket. */
export function serveSocket(
  session: FakeSession,
  socket: AcceptedSocket,
  onError: (error: unknown) => void,
  observe: TrafficObserver | undefined,
): void {
  const connection = serve(session, {
    send(bytes) {
      observe?.("response", bytes);
      socket.write(bytes);
    },
    close: () => socket.end(() => socket.destroy()),
    fail: () => socket.resetAndDestroy(),
    ready: read,
  }, { onError });

  // Reads one request at a time, and only once the previous response is on its way. A single chunk
  // can hold a thousand Fetch requests, whose responses would not fit in memory together.
  let missingBytes = 0;
  function read(): void {
    while (!socket.writableNeedDrain) {
      // A read of an empty buffer takes nothing, but lets the socket notice a disconnect.
      if (connection.isBusy() && socket.readableLength > 0) return;
      const isPrefix = missingBytes <= 0;
      const size = isPrefix ? SIZE_PREFIX_BYTES : Math.min(missingBytes, socket.readableLength);
      const chunk = socket.read(size);
      if (chunk === null) return;
      if (isPrefix && chunk.length === size) missingBytes = toDataView(chunk).getInt32(0);
      else missingBytes -= chunk.length;
      // The decoders rely on `slice()` making a copy, which `Buffer.slice()` does not.
      const bytes = new Uint8Array(chunk.buffer, chunk.byteOffset, chunk.length);
      observe?.("request", bytes);
      connection.receive(bytes);
    }
  }
  socket.on("readable", read).on("drain", read).on("close", connection.closed);
}
