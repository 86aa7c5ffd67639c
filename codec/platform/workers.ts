// What is special about Cloudflare Workers.

import { findBuiltin } from "./builtins.ts";

interface WorkersGlobals {
  readonly WebSocketPair?: new () => { readonly 0: { readonly readyState: number } };
}

/** Returns `connect` of `cloudflare:sockets`. A Worker needs `nodejs_compat` to look it up. */
export function findWorkersConnect<Connect>(): Connect | undefined {
  if (!("WebSocketPair" in globalThis)) return undefined;
  return findBuiltin<{ connect: Connect }>("cloudflare:sockets")?.connect;
}

/**
 * Returns a function that tells whether it is called while handling another request than this one.
 * It always returns `false` on other runtimes, and within one Durable Object.
 *
 * A Worker's sockets and timers belong to the request that created them, and silently stop when it
 * ends. No API identifies that request, but a WebSocket throws if another one touches it.
 */
export function trackRequest(): () => boolean {
  const { WebSocketPair } = globalThis as WorkersGlobals;
  if (!WebSocketPair) return () => false;
  const socket = new WebSocketPair()[0];
  return () => {
    try {
      return socket.readyState === undefined;
    } catch {
      return true;
    }
  };
}
