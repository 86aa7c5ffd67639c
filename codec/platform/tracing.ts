// The tracing channels of `node:diagnostics_channel`, through which a tracer follows each record.

import { tryBuiltin } from "./builtins.ts";

interface Channel {
  /** It is a method in Workers that have an older compatibility date. */
  readonly hasSubscribers: boolean | (() => boolean);
  subscribe(subscriber: (message: never) => void): void;
}

type EventName = "start" | "end" | "asyncStart" | "asyncEnd" | "error";

export type TracingChannel = Record<EventName, Channel> & {
  tracePromise<Result>(run: () => Promise<Result>, message: object): Promise<Result>;
};

/** Returns a tracing channel, or `undefined` if the runtime has none. */
export function findTracingChannel(name: string): TracingChannel | undefined {
  type Module = { tracingChannel(name: string): TracingChannel };
  // Do not try `tracePromise` too. It throws at the top level of a Worker, where tracing is
  // enabled.
  return tryBuiltin("node:diagnostics_channel", (module: Module) => module.tracingChannel(name));
}

/** Asks the channel of each event, because some versions of Bun lack the combined property. */
export function hasSubscribers(channel: TracingChannel): boolean {
  return isActive(channel.start) || isActive(channel.end) || isActive(channel.asyncStart) ||
    isActive(channel.asyncEnd) || isActive(channel.error);
}

function isActive(channel: Channel): boolean {
  return typeof channel.hasSubscribers === "function"
    ? channel.hasSubscribers()
    : channel.hasSubscribers;
}
