import { ClientError } from "../errors/client_error.ts";
import { bracketIPv6, formatAddress } from "../machine/address.ts";
import { abortable } from "./abortable.ts";
import type { Dialer, Duplex } from "./dialer.ts";
import { untrustedCertificate } from "./tls.ts";

/** The members of a `cloudflare:sockets` socket that {@linkcode workersDialer} uses. */
export interface WorkersSocket extends Duplex {
  /** Resolves when the socket has opened, and rejects if it cannot. */
  readonly opened: Promise<unknown>;
  /** Settles when the socket has closed. */
  readonly closed: Promise<unknown>;
  /** Closes the socket. */
  close(): Promise<unknown>;
  /** Starts TLS and returns the socket to use from then on. */
  startTls(options?: { expectedServerHostname: string }): WorkersSocket;
}

/**
 * Returns a dialer for Cloudflare Workers. With `nodejs_compat` and a compatibility date from
 * 2024-09-23, the clients use it by default.
 *
 * The runtime resolves host names itself and trusts only its own certificate authorities. It cannot
 * send one TLS server name and verify another (`TLS_NAMES_DIFFER`). Its errors have no codes, so
 * failures are reported as `CONNECT_FAILED` or `TLS_FAILED`.
 *
 * @param connect The `connect` function of `cloudflare:sockets`.
 * @example
 * ```ts ignore
 * import { connect } from "cloudflare:sockets";
 * import { connectCluster } from "kafka-wire";
 * import { workersDialer } from "kafka-wire/client-parts";
 *
 * const client = await connectCluster({ dialer: workersDialer(connect), bootstrapServers: "broker-1:9092" });
 * ```
 */
export function workersDialer(
  connect: (
    address: { hostname: string; port: number },
    options: { secureTransport: "starttls"; allowHalfOpen: boolean },
  ) => WorkersSocket,
): Dialer {
  if (typeof connect !== "function") {
    throw new TypeError('Cannot create a Workers dialer: pass connect from "cloudflare:sockets".');
  }
  const hosts = new WeakMap<Duplex, string>();
  return {
    async open({ host, address, port }, signal) {
      const options = { secureTransport: "starttls", allowHalfOpen: true } as const;
      // The runtime joins the host and the port with a colon, so IPv6 needs brackets.
      const socket = connect({ hostname: bracketIPv6(address ?? host), port }, options);
      hosts.set(socket, (address ?? host).toLowerCase());
      return await waitUntilOpen(socket, signal, (cause) => {
        const details = { reason: "UNREACHABLE", code: "CONNECT_FAILED", cause } as const;
        return new ClientError(`Cannot connect to ${formatAddress({ host, port })}.`, details);
      });
    },
    async secure(duplex, { serverName, verifyName }, signal) {
      if (serverName !== null && serverName !== verifyName) {
        throw new ClientError(
          `Cannot send "${serverName}" as the TLS server name and verify "${verifyName}": ` +
            "this runtime uses one name for both.",
          { reason: "DIALER_UNSUPPORTED", code: "TLS_NAMES_DIFFER" },
        );
      }
      // By default, the runtime verifies the certificate against the host that the socket connected
      // to. Pass `expectedServerHostname` only if we need another name, because the runtime logs an
      // error for that option, and Cloudflare may reject it.
      const options = hosts.get(duplex) === verifyName.toLowerCase()
        ? undefined
        : { expectedServerHostname: verifyName };
      return await waitUntilOpen((duplex as WorkersSocket).startTls(options), signal, (cause) => {
        const code = "TLS_FAILED";
        return /certificate/i.test(Object(cause).message)
          ? untrustedCertificate(code, cause)
          : new ClientError("The TLS handshake failed.", { reason: "TLS_HANDSHAKE", code, cause });
      });
    },
  };
}

async function waitUntilOpen(
  socket: WorkersSocket,
  signal: AbortSignal,
  wrapError: (cause: unknown) => ClientError,
): Promise<Duplex> {
  socket.closed.catch(() => {}); // The streams report the same error.
  const opened = socket.opened.catch((cause) => Promise.reject(wrapError(cause)));
  await abortable(signal, opened, () => socket.close().catch(() => {}));
  return socket;
}
