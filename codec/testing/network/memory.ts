import { ClientError } from "../../client/errors/client_error.ts";
import type { Dial, Duplex } from "../../client/dialers/dialer.ts";
import { anArrayOf, validateOptions } from "../../protocol/options/validate.ts";
import type { FakeBroker } from "../fake_broker.ts";
import { serve, SERVE_CHECKS } from "./serve.ts";

/**
 * Returns a dial function that connects clients to fake brokers in memory.
 *
 * Dialing a broker's `host` and `port` reaches that broker. Any other address fails with
 * `ECONNREFUSED`. A client with `tls` fails with `DIALER_UNSUPPORTED`.
 *
 * @param brokers One broker, or an array that is searched again on every dial.
 * @param options The options of {@linkcode serve}. If the client uses a `VirtualClock`, pass the
 * same one as `clock`.
 * @throws {OptionsError} If an option is unknown or invalid.
 */
export function memoryDial(
  brokers: FakeBroker | readonly FakeBroker[],
  options: Parameters<typeof serve>[2] = {},
): Dial {
  validateOptions(options, SERVE_CHECKS);
  const candidates = (Array.isArray(brokers) ? brokers : [brokers]) as readonly FakeBroker[];
  validateOptions(
    { brokers: candidates },
    {
      brokers: anArrayOf({
        expected: "a FakeBroker (for a FakeCluster, pass its `brokers`)",
        test: (value) => typeof Object(value).accept === "function",
      }),
    },
  );
  return async ({ host, port, tls }, signal) => {
    signal.throwIfAborted();
    if (tls) {
      const message = "memoryDial() has no TLS. Set `tls: false`, or use startCluster({ tls }).";
      throw new ClientError(message, { reason: "DIALER_UNSUPPORTED" });
    }
    const session = candidates.find((it) => it.host === host && it.port === port)?.accept();
    if (!session || session.opening === "refuse") {
      const addresses = candidates.map((broker) => `${broker.host}:${broker.port}`).join(", ");
      const message = `${host}:${port} refused the connection. Fake brokers: ${addresses}`;
      throw new ClientError(message, { reason: "CONNECT_REFUSED", code: "ECONNREFUSED" });
    }
    if (session.opening === "blackHole") {
      await new Promise((_, reject) => {
        signal.addEventListener("abort", () => reject(signal.reason), { once: true });
      });
    }
    return memoryDuplex((end) => serve(session, end, options));
  };
}

/** The server's end of an in-memory connection. Calls after it has ended have no effect. */
export type MemoryEnd = Parameters<typeof serve>[1];

/** Receives the client's side of an in-memory connection. */
export interface MemoryPeer {
  /** Called for each write. Returning a promise blocks later writes until it settles. */
  receive(bytes: Uint8Array): void | Promise<void>;
  /** Called once if the client ends the connection before the server does. */
  closed(): void;
}

/** Returns the client's end of an in-memory connection, and passes the server's end to `accept`. */
export function memoryDuplex(accept: (end: MemoryEnd) => MemoryPeer): Duplex {
  let source: ReadableStreamDefaultController<Uint8Array>;
  let sink: WritableStreamDefaultController;
  let hasEnded = false;
  const endOnce = (notify: () => void) => {
    if (hasEnded) return;
    hasEnded = true;
    notify();
  };
  const close = () => endOnce(() => peer.closed());
  const readable = new ReadableStream<Uint8Array>({
    start(controller) {
      source = controller;
    },
    cancel: close,
  });
  const writable = new WritableStream<Uint8Array>({
    start(controller) {
      sink = controller;
    },
    write: (bytes) => hasEnded ? undefined : peer.receive(bytes),
    close,
    abort: close,
  });
  const peer = accept({
    send: (bytes) => hasEnded ? undefined : source.enqueue(bytes),
    close: () => endOnce(() => source.close()),
    fail: (error) =>
      endOnce(() => {
        source.error(error);
        sink.error(error);
      }),
  });
  return { readable, writable, close };
}
