import type { AsyncDisposal } from "../../client/promises/client.ts";

/** Lets `await using` close a server. */
export function makeDisposable<Server extends { close(): Promise<void> }>(
  server: Server,
): Server & AsyncDisposal {
  // Where the runtime lacks the symbol, compiled `await using` looks for the registered one.
  const { asyncDispose = Symbol.for("Symbol.asyncDispose") } = Symbol as { asyncDispose?: symbol };
  const disposal: object = { [asyncDispose]: () => server.close() };
  return Object.assign(server, disposal as AsyncDisposal);
}
