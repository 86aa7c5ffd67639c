import { type Clock, DeadlineTimer, systemClock } from "../../client/driver/clock.ts";
import {
  aFunction,
  anObject,
  type Checks,
  validateOptions,
} from "../../protocol/options/validate.ts";
import type { FakeSession } from "../session/fake_session.ts";
import type { FakeAction } from "../faults/faults.ts";

export const SERVE_CHECKS: Checks<NonNullable<Parameters<typeof serve>[2]>> = {
  clock: anObject(),
  onError: aFunction,
};

/**
 * Connects a fake broker's session to any transport, such as a socket.
 *
 * @param session The result of `broker.accept()`.
 * @param transport Callbacks that send bytes to the client, close the connection, and abort it.
 * To limit memory as Kafka does, pass one request at a time, stop reading while `isBusy()`, and
 * continue when the optional `ready` is called.
 * @param options `clock` is the broker's time and defaults to the system clock. Use one clock for
 * a whole cluster. `onError` receives the error of a failed handler. By default that error is
 * printed with `console.error`.
 * @returns Functions to call when the client sends bytes and when the connection has closed.
 * @throws {OptionsError} If an option is unknown or invalid.
 * @example
 * ```ts
 * import { createServer } from "node:net";
 * import { FakeBroker, serve } from "kafka-wire/testing";
 *
 * const broker = new FakeBroker();
 * const server = createServer((socket) => {
 *   const connection = serve(broker.accept(), {
 *     send: (bytes) => socket.write(bytes),
 *     close: () => socket.end(),
 *     fail: () => socket.destroy(),
 *   });
 *   socket.on("data", connection.receive).on("close", connection.closed).on("error", () => {});
 * });
 * // Call server.listen(broker.port) to accept clients.
 * ```
 */
export function serve(
  session: FakeSession,
  transport: {
    send(bytes: Uint8Array): void;
    close(): void;
    fail(error: Error): void;
    ready?(): void;
  },
  options: {
    readonly clock?: Clock | undefined;
    readonly onError?: ((error: unknown) => void) | undefined;
  } = {},
): {
  /** Passes bytes from the client to the broker. */
  receive(bytes: Uint8Array): void;
  /** Reports that the client has closed the connection. */
  closed(): void;
  /** Returns whether a request is waiting or its response is delayed. */
  isBusy(): boolean;
} {
  validateOptions(options, SERVE_CHECKS);
  const { clock = systemClock, onError = (error) => console.error(error) } = options;
  const timer = new DeadlineTimer(clock, resume);
  /** The actions to perform, in order. The first one, if any, is waiting for its delay. */
  const queue: FakeAction[] = [];
  let cancelDelay: (() => void) | undefined;

  function enqueue(actions: readonly FakeAction[]): void {
    for (const action of actions) queue.push(action); // Too many for a spread call.
    while (queue[0] && queue[0].afterMs <= 0) perform(queue.shift()!);
    const [delayed] = queue;
    if (!delayed || cancelDelay) return;
    cancelDelay = clock.schedule(delayed.afterMs, () => {
      cancelDelay = undefined;
      queue[0] = { ...delayed, afterMs: 0 };
      enqueue([]);
      reportIfReady();
    });
  }
  function clearQueue(): void {
    queue.length = 0;
    cancelDelay?.();
    cancelDelay = undefined;
  }
  function perform(action: FakeAction): void {
    switch (action.type) {
      case "send":
        return transport.send(action.bytes);
      case "silence":
        return timer.set(Infinity);
      case "close":
        stop();
        return transport.close();
      case "reset":
        stop();
        return transport.fail(
          Object.assign(new Error("The fake broker reset the connection"), { code: "ECONNRESET" }),
        );
    }
  }
  function isBusy(): boolean {
    return session.isWaiting || queue.length > 0;
  }
  function reportIfReady(): void {
    if (!isBusy()) transport.ready?.();
  }
  function resume(): void {
    run((nowMs) => session.resume(nowMs));
    reportIfReady();
  }
  function stop(): void {
    clearQueue();
    timer.set(Infinity);
    session.end();
  }
  function run(step: (nowMs: number) => readonly FakeAction[]): void {
    try {
      enqueue(step(clock.nowMs()));
      timer.set(session.deadlineMs);
    } catch (error) {
      stop();
      transport.fail(error as Error);
      onError(error);
    }
  }

  session.drive((action) => {
    clearQueue(); // A broker that goes down does not send its delayed responses.
    enqueue([action]);
  }, () => void Promise.resolve().then(resume));
  // The transport is already open, so a reset is the closest thing to a refused connection.
  if (session.opening === "refuse") enqueue([{ type: "reset", afterMs: 0 }]);
  if (session.opening === "hangUp") enqueue([{ type: "close", afterMs: 0 }]);

  return {
    receive: (bytes) => run((nowMs) => session.receive(bytes, nowMs)),
    closed: stop,
    isBusy,
  };
}
