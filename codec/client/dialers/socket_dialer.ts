import {
  canShareReadBuffer,
  enforceBackpressure,
  getSocketModule,
  hasSockets,
  isDeno,
  type PrivateKey,
  type Socket,
} from "../../platform/sockets.ts";
import { getReadBuffer } from "../../protocol/frame/read_buffer.ts";
import { OptionsError } from "../../protocol/options/options_error.ts";
import { findOptionIssues, throwOnErrors } from "../../protocol/options/validate.ts";
import { ClientError } from "../errors/client_error.ts";
import { settingError } from "../machine/options.ts";
import { abortable } from "./abortable.ts";
import type { Dialer, Duplex } from "./dialer.ts";
import { pushDuplex } from "./push_duplex.ts";
import { TLS_CHECKS, type TlsOptions, toText, untrustedCertificate } from "./tls.ts";

/**
 * How long a socket is silent before TCP keepalives start. Cloud load balancers drop a connection
 * after as little as four minutes of silence. Without keepalives, they would drop a connection that
 * is waiting for a slow response, such as that of JoinGroup.
 */
const KEEPALIVE_MS = 60_000;

const NO_SOCKETS = "this runtime has no sockets that the library can find. " +
  "In a browser, pass webSocketDialer(WebSocket, getUrl). " +
  'In a Cloudflare Worker, enable nodejs_compat or pass workersDialer(connect) with connect from "cloudflare:sockets". ' +
  "Node needs version 20.16, 22.3 or later";

/**
 * Returns the dialer that the clients use by default on Node, Deno and Bun. You need it only to
 * build a dialer of your own. Its `secure` method works on any streams, so a dialer for a proxy can
 * replace `open` and keep TLS. The client then needs `tls: true`.
 *
 * It resolves host names with the system resolver and keeps the resolver's order. On Deno it
 * connects by host name instead, so that `--allow-net` can list host names. There, `addressFamily`
 * has no effect.
 *
 * @throws {OptionsError} If the runtime has no sockets, a TLS option is unknown or invalid, or the
 *   key cannot be used.
 * @example
 * ```ts ignore
 * import { connectCluster } from "kafka-wire";
 * import { socketDialer } from "kafka-wire/client-parts";
 *
 * const { secure } = socketDialer({ ca });
 * const dialer = { open: ({ host, port }, signal) => openThroughProxy(host, port, signal), secure };
 * const client = await connectCluster({ bootstrapServers: "broker-1:9093", dialer, tls: true });
 * ```
 */
export function socketDialer(tls: TlsOptions = {}): Dialer & Required<Pick<Dialer, "secure">> {
  if (!hasSockets()) throwOnErrors([settingError("REQUIRED", "dialer", NO_SOCKETS)]);
  throwOnErrors(findOptionIssues(tls, TLS_CHECKS, "tls"));
  const { ca, servername, verifyHostname = true, minVersion = "TLSv1.2", maxVersion = "TLSv1.3" } =
    tls;
  if (minVersion > maxVersion) throw tlsError("minVersion", "it is newer than tls.maxVersion");
  const settings = {
    ...(ca && { ca: [ca].flat().map(toText) }),
    ...loadClientCertificate(tls),
    minVersion,
    maxVersion,
    rejectUnauthorized: true, // Otherwise NODE_TLS_REJECT_UNAUTHORIZED could turn it off.
  };
  return {
    // A setting that is `undefined` counts too. With `{ ca: process.env.CA }`, the caller wants TLS
    // even if the variable is not set, and must not get a plaintext connection instead.
    requiresTls: Object.keys(tls).length > 0,
    ...(!isDeno() && { resolve }),
    async open({ host, address, port }, signal) {
      const socket: Socket = getSocketModule("node:net").connect({
        host: address ?? host,
        port,
        noDelay: true,
        keepAlive: true,
        keepAliveInitialDelay: KEEPALIVE_MS,
        allowHalfOpen: true,
        // If we connect by host name, let the runtime try each of the host's addresses. Otherwise
        // `Connection` has chosen the address, and tries the others itself.
        autoSelectFamily: address === null,
        // Read into a reused buffer, instead of allocating a chunk for each read. A socket with
        // `onread` emits no "data" events, so the callback emits them for `toDuplex`. Once TLS has
        // started, the runtime ignores `onread`.
        onread: !canShareReadBuffer() ? undefined : {
          buffer: getReadBuffer(),
          callback(length: number, buffer: Uint8Array) {
            socket.emit("data", buffer.subarray(0, length));
          },
        },
      });
      return await waitUntilOpen(socket, "connect", signal).catch((error) => {
        throw error?.name === "NotCapable" ? permissionError(host, port, error) : error;
      });
    },
    async secure(duplex, { serverName, verifyName }, signal) {
      const { checkServerIdentity, connect: connectTls } = getSocketModule("node:tls");
      const { readable, writable } = duplex;
      const tcpSocket = findSocket(duplex) ??
        getSocketModule("node:stream").Duplex.fromWeb({ readable, writable });
      if (tcpSocket.destroyed) {
        // ECONNRESET is also what Node reports if the socket closes during the handshake.
        const error = new Error("The connection closed before the TLS handshake.");
        throw Object.assign(error, { code: "ECONNRESET" });
      }
      const socket = connectTls({
        ...settings,
        socket: tcpSocket,
        servername: servername ?? serverName ?? undefined,
        checkServerIdentity: (_: string, certificate: unknown) =>
          verifyHostname ? checkServerIdentity(servername ?? verifyName, certificate) : undefined,
      });
      return await waitUntilOpen(socket, "secureConnect", signal).catch((error) => {
        throw isCertificateError(error?.code) ? untrustedCertificate(error.code, error) : error;
      });
    },
  };
}

async function resolve(host: string): Promise<string[]> {
  const { lookup } = getSocketModule("node:dns/promises");
  return (await lookup(host, { all: true, verbatim: true })).map(({ address }) => address);
}

function permissionError(host: string, port: number, cause: unknown): ClientError {
  const message = `Deno has no permission to connect. Run it with --allow-net=${host}:${port}.`;
  return new ClientError(message, { reason: "DIALER_UNSUPPORTED", code: "NotCapable", cause });
}

/**
 * Returns the client's certificate and its decrypted key. It checks both before connecting, because
 * a TLS handshake with a bad key would fail without naming the cause.
 */
function loadClientCertificate(
  { cert, key, passphrase }: TlsOptions,
): { cert?: string; key?: string } {
  if (cert === undefined && key === undefined && passphrase === undefined) return {};
  if (key === undefined) throw tlsError("key", "it is required with a certificate or a passphrase");
  if (cert === undefined) throw tlsError("cert", "it is required with a private key");
  const isEncrypted = /-----BEGIN ENCRYPTED|,ENCRYPTED/.test(toText(key));
  if (isEncrypted && passphrase === undefined) {
    throw tlsError("passphrase", "it is required because the key is encrypted (ssl.key.password)");
  }
  const { createPrivateKey, X509Certificate } = getSocketModule("node:crypto");
  let privateKey: PrivateKey;
  try {
    privateKey = createPrivateKey({ key: toText(key), ...(isEncrypted && { passphrase }) });
  } catch {
    if (!isEncrypted) throw tlsError("key", "the private key is damaged or of an unknown type");
    throw tlsError(
      "passphrase",
      "it does not decrypt the key. If it is correct, this runtime lacks the key's cipher: " +
        "run `openssl pkcs8 -topk8 -v2 aes-256-cbc -in key.pem -out new-key.pem`",
    );
  }
  let certificate: InstanceType<typeof X509Certificate>;
  try {
    certificate = new X509Certificate(toText(cert));
  } catch {
    throw tlsError("cert", "the certificate is damaged");
  }
  if (!certificate.checkPrivateKey(privateKey)) {
    throw tlsError("key", "it does not belong to the first certificate of the chain");
  }
  return { cert: toText(cert), key: privateKey.export({ type: "pkcs8", format: "pem" }) };
}

function tlsError(option: keyof TlsOptions, message: string): OptionsError {
  return new OptionsError([settingError("RANGE", `tls.${option}`, message)]);
}

/** The socket behind each stream that `open` has returned. */
const sockets = /* @__PURE__ */ new WeakMap<ReadableStream | WritableStream, Socket>();

/**
 * Returns the Node socket behind a duplex. Returns `undefined` if the duplex comes from another
 * dialer, or if a wrapper has replaced one of its streams.
 */
export function findSocket({ readable, writable }: Duplex): Socket | undefined {
  const socket = sockets.get(readable);
  return socket === sockets.get(writable) ? socket : undefined;
}

/** Wraps a socket in streams. */
export function toDuplex(socket: Socket): Duplex {
  return pushDuplex(({ receive, end, fail }) => {
    socket.on("error", fail).on("end", end).on("close", end);
    return socket.pause().on("data", ({ buffer, byteOffset, length }: Uint8Array) => {
      // The chunk is a Node `Buffer`, and decoded byte fields are views of it. Convert it, so that
      // those fields are a plain `Uint8Array` on every runtime.
      if (!receive(new Uint8Array(buffer, byteOffset, length))) socket.pause();
    });
  });
}

async function waitUntilOpen(
  socket: Socket,
  event: "connect" | "secureConnect",
  signal: AbortSignal,
): Promise<Duplex> {
  const duplex = toDuplex(socket);
  const opened = new Promise((resolve, reject) => socket.on(event, resolve).on("error", reject));
  await abortable(signal, opened, () => socket.destroy());
  enforceBackpressure(socket);
  sockets.set(duplex.readable, socket).set(duplex.writable, socket);
  return duplex;
}

/**
 * Matches Node's `ERR_TLS_CERT_*` codes and OpenSSL's verification codes, such as
 * `CERT_HAS_EXPIRED`, but not `ECONNRESET` or `ERR_SSL_WRONG_VERSION_NUMBER`.
 */
function isCertificateError(code: unknown): boolean {
  if (typeof code !== "string") return false;
  return code.startsWith("ERR_") ? code.startsWith("ERR_TLS_CERT") : /^[A-Z]+_/.test(code);
}
