// The runtime's means to open TCP and TLS connections. Deno uses Node's modules too, because
// `Deno.startTls` takes no client certificate.

import { findBuiltin, tryBuiltin } from "./builtins.ts";

/** The parts of a `net.Socket` that a client uses. */
export interface Socket {
  readonly destroyed: boolean;
  readonly writableLength: number;
  readonly localAddress?: string | undefined;
  readonly localPort?: number | undefined;
  readonly _handle?: { readonly _nativeTcpHandle?: TcpHandle | null } | null;
  on(event: string, listener: (value: never) => void): this;
  emit(event: "data", chunk: Uint8Array): unknown;
  isPaused(): boolean;
  pause(): this;
  resume(): this;
  write(bytes: Uint8Array, done: (error?: unknown) => void): unknown;
  end(done: (error?: unknown) => void): unknown;
  destroy(error?: unknown): unknown;
}

/** The TCP connection beneath a TLS socket on Deno. */
interface TcpHandle {
  readStart(): unknown;
  readStop(): unknown;
}

/** A certificate that a server has sent, as `checkServerIdentity` receives it. */
export interface PeerCertificate {
  readonly raw?: Uint8Array;
  readonly subjectaltname?: string;
  readonly issuerCertificate?: PeerCertificate;
}

export interface TlsSocket extends Socket {
  getPeerCertificate(withChain: boolean): PeerCertificate;
}

/** The parts of an `X509Certificate` that the library uses. */
export interface Certificate {
  readonly raw: Uint8Array;
  readonly subject: string;
  readonly issuer: string;
  readonly ca: boolean;
  readonly validFrom: string;
  readonly validTo: string;
  readonly publicKey: object;
  checkIssued(issuer: Certificate): boolean;
  checkPrivateKey(key: PrivateKey): boolean;
  verify(publicKey: object): boolean;
}

export interface PrivateKey {
  export(options: { type: "pkcs8"; format: "pem" }): string;
}

/** The modules that sockets need, with the members that the library uses. */
interface SocketModules {
  "node:net": { connect(options: object): Socket };
  "node:dns/promises": {
    lookup(host: string, options: object): Promise<{ readonly address: string }[]>;
  };
  "node:tls": {
    connect(options: object): TlsSocket;
    createSecureContext(options: object): unknown;
    checkServerIdentity(name: string, certificate: PeerCertificate): Error | undefined;
  };
  "node:stream": {
    Duplex: new (methods: object) => Socket & { push(chunk: Uint8Array | null): void };
  };
  "node:crypto": {
    createPrivateKey(options: { key: string; passphrase?: string | undefined }): PrivateKey;
    X509Certificate: new (pemOrDer: string | Uint8Array) => Certificate;
  };
}

/** Returns whether the runtime has Node's sockets, as Node, Deno and Bun do. */
export function hasSockets(): boolean {
  return tryBuiltin("node:net", (net: { getDefaultAutoSelectFamily?(): boolean }) => {
    net.getDefaultAutoSelectFamily?.(); // A stub throws. Unlike `connect`, this has no effect.
    return true;
  }) ?? false;
}

/** Loads a module of a runtime that `hasSockets`. `node:tls` is slow to load, so ask late. */
export function getSocketModule<Name extends keyof SocketModules>(name: Name): SocketModules[Name] {
  return findBuiltin(name)!;
}

/**
 * Returns whether sockets can share one buffer in their `onread` option. Node passes each read to the
 * callback before it starts another. The other runtimes emulate the option, and do not promise that.
 */
export function canShareReadBuffer(): boolean {
  return !["Deno", "Bun", "WebSocketPair"].some((name) => name in globalThis);
}

/** The parts of the global `Deno` that the library uses. */
export interface DenoNamespace {
  readonly version?: { readonly deno: string };
  /** Some hosted variants of Deno cannot be asked for their permissions. */
  readonly permissions?: {
    querySync?(permission: { name: "net" }): { readonly state: string; readonly partial?: boolean };
    requestSync?(permission: { name: "net"; host: string }): { readonly state: string };
  };
  connect(options: { hostname: string; port: number; signal: AbortSignal }): Promise<{
    readonly readable: ReadableStream<Uint8Array>;
    readonly writable: WritableStream<Uint8Array>;
    setNoDelay(isEnabled: boolean): void;
    setKeepAlive(isEnabled: boolean): void;
    close(): void;
  }>;
}

export function findDeno(): DenoNamespace | undefined {
  return Reflect.get(globalThis, "Deno");
}

/** Returns `false` on Deno, unless it has `--allow-net` without a list of hosts. */
export function mayConnectAnywhere(): boolean {
  const deno = findDeno();
  if (!deno) return true;
  const permission = deno.permissions?.querySync?.({ name: "net" });
  return permission?.state === "granted" && !permission.partial;
}

/** Returns the version of Deno or Bun, or `undefined` if that is not the current runtime. */
export function findVersion(runtime: "Deno" | "Bun"): string | undefined {
  return runtime === "Deno" ? findDeno()?.version?.deno : Reflect.get(globalThis, "Bun")?.version;
}

/**
 * Makes a TLS socket on Deno stop reading from the network while it is paused. Deno otherwise keeps
 * reading and buffers without limit (see `read_stop` in its ext/node/ops/tls_wrap.rs), so a proxy
 * would hold every response that its client has not read.
 *
 * No public API reaches the TCP handle. On a socket without this private field, nothing changes.
 */
export function enforceBackpressure(socket: Socket): void {
  const update = () => {
    const tcpHandle = socket._handle?._nativeTcpHandle;
    if (socket.isPaused()) tcpHandle?.readStop();
    else tcpHandle?.readStart();
  };
  socket.on("pause", update).on("resume", update);
}
