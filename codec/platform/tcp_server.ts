import { findBuiltin } from "./builtins.ts";

/** The parts of a `net.Socket` that a server uses. */
export interface AcceptedSocket {
  readonly remoteAddress?: string | undefined;
  readonly remotePort?: number | undefined;
  readonly localAddress?: string | undefined;
  readonly localPort?: number | undefined;
  readonly readableLength: number;
  readonly writableNeedDrain: boolean;
  read(size: number): Uint8Array | null;
  write(bytes: Uint8Array): void;
  end(onFlushed: () => void): void;
  destroy(): void;
  resetAndDestroy(): void;
  on(event: "readable" | "drain" | "error", listener: () => void): this;
  on(event: "close", listener: (hadError: boolean) => void): this;
}

/** The parts of a `net.Server` that the library uses. */
export interface TcpServer {
  listen(
    options: { host: string; port: number; exclusive: boolean },
    onListening: () => void,
  ): void;
  address(): { readonly port: number };
  close(): void;
  on(event: "connection", listener: (socket: AcceptedSocket) => void): this;
  once(event: "error", listener: (error: unknown) => void): this;
}

/** Returns a server that is not yet listening, or `undefined` if the runtime lacks `node:net`. */
export function createTcpServer(): TcpServer | undefined {
  const net = findBuiltin<{ createServer(options: { noDelay: boolean }): TcpServer }>("node:net");
  return net?.createServer({ noDelay: true });
}
