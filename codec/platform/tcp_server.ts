import { findBuiltin } from "./builtins.ts";
import type { Socket } from "./sockets.ts";

/** The parts of a `net.Socket` that a server uses. */
export interface AcceptedSocket extends Socket {
  allowHalfOpen: boolean;
  readonly remoteAddress?: string | undefined;
  readonly remotePort?: number | undefined;
  readonly readableLength: number;
  readonly writableNeedDrain: boolean;
  read(size: number): Uint8Array | null;
  write(bytes: Uint8Array, done?: (error?: unknown) => void): unknown;
  resetAndDestroy(): void;
}

interface TlsModule {
  createSecureContext(options: { cert: string; key: string }): object;
  TLSSocket: new (
    socket: AcceptedSocket,
    options: { isServer: true; secureContext: object },
  ) => AcceptedSocket;
}

/**
 * Returns a function that starts the server's side of TLS on a socket. Throws the runtime's error
 * if the PEM text is invalid, or the key does not belong to the certificate.
 */
export function createTlsAcceptor(
  identity: { readonly cert: string; readonly key: string },
): (socket: AcceptedSocket) => AcceptedSocket {
  const tls = findBuiltin<TlsModule>("node:tls");
  if (!tls) throw new Error("this runtime has no node:tls");
  const secureContext = tls.createSecureContext(identity);
  return (socket) => {
    const secured = new tls.TLSSocket(socket, { isServer: true, secureContext });
    // Only a TCP socket can be reset.
    secured.resetAndDestroy = () => socket.resetAndDestroy();
    return secured;
  };
}
