import { isBytes } from "../../protocol/wire/mod.ts";
import type { ConnectionAction, ConnectionState, TlsNames } from "../connection/effects.ts";
import type { ConnectionReport } from "../connection/inputs.ts";
import type { Dialer, Duplex } from "../dialers/dialer.ts";
import { type DirectWrite, findDirectWrite, readDirectly } from "../dialers/push_duplex.ts";
import { ignoreErrors, release } from "../dialers/release.ts";
import { concealError, identifyError, isClientError } from "../machine/callback_errors.ts";

/** A report without its `attempt` field, which the driver adds. */
export type Report = ConnectionReport extends infer R
  ? R extends { readonly attempt: number } ? Omit<R, "attempt"> : never
  : never;

export type ActionOf<Type> = Extract<ConnectionAction, { readonly type: Type }>;

/** The states of a connection in which no attempt is in progress. */
export const STATES_WITHOUT_TRANSPORT: readonly ConnectionState[] = ["idle", "backoff", "closed"];

/**
 * The codes with which runtimes report a disconnect during a TLS handshake. We report these as
 * `peerClosed` and not as `secureFailed`. A plaintext listener disconnects when it receives TLS, so
 * the error can then suggest that the listener does not use TLS.
 */
const PEER_CLOSED_CODES = ["ECONNRESET", "EPIPE", "ConnectionReset", "UnexpectedEof", "CLOSED"];

const TLS_IGNORED = "the dialer has ignored target.tls. " +
  "Start TLS with those names, or give the dialer the secure method of socketDialer()";

/**
 * The socket of one connection attempt. It performs the machine's `resolve`, `open`, `secure` and
 * `write` actions with the dialer, and reports their results and the bytes that arrive. It reports
 * nothing after `close` or `abort`.
 *
 * The dialer may be the application's code, so an exception or an invalid result from it is
 * reported as a failure too.
 */
export class Transport {
  readonly attempt: number;
  readonly #dialer: Dialer;
  readonly #onReport: (report: Report) => void;
  readonly #controller = new AbortController();
  #duplex: Duplex | undefined;
  #reader: ReadableStreamDefaultReader<Uint8Array> | undefined;
  #writer: WritableStreamDefaultWriter<Uint8Array> | undefined;
  #write: DirectWrite | undefined;
  #usesTlsUpgrade = false;
  #hasEnded = false;

  constructor(dialer: Dialer, onReport: (report: Report) => void, attempt: number) {
    this.attempt = attempt;
    this.#dialer = dialer;
    this.#onReport = onReport;
  }

  async resolve({ host, family }: ActionOf<"resolve">): Promise<void> {
    const report = await this.#callDialer(
      (signal) => this.#dialer.resolve!(host, family, signal),
      (addresses) =>
        Array.isArray(addresses) && addresses.every((address) => typeof address === "string")
          ? { type: "resolved", addresses }
          : { type: "resolveFailed", code: "NOT_ADDRESSES" },
      ({ code, cause }) => ({ type: "resolveFailed", code, cause }),
    );
    this.#report(report);
  }

  async open({ host, address, port, tls }: ActionOf<"open">): Promise<void> {
    const remote = `${address ?? host}:${port}`;
    // A dialer that ignores `target.tls` would send credentials unencrypted, and nobody would
    // notice. So `tls` is a getter, which records whether the dialer has read it.
    let hasIgnoredTls = tls !== undefined;
    const target = !tls ? { host, address, port } : {
      host,
      address,
      port,
      get tls() {
        hasIgnoredTls = false;
        return tls;
      },
    };
    const report = await this.#callDialer(
      (signal) => this.#dialer.open(target, signal),
      (duplex) => {
        if (!this.#adopt(duplex)) return notADuplex("open");
        if (hasIgnoredTls) {
          return { type: "unsupported", code: "NOT_ENCRYPTED", message: TLS_IGNORED };
        }
        return { type: "opened", remote, ...(tls && { secured: true }) };
      },
      ({ code, tunnel, cause }) => ({ type: "openFailed", code, tunnel, cause }),
    );
    this.#report(report);
    // Start reading, unless the machine has reacted to "opened" by calling `secure`. The TLS
    // handshake needs streams that nobody has read from, so `secure` starts reading after it.
    if (report.type === "opened" && !this.#usesTlsUpgrade) this.#read();
  }

  async secure({ serverName, verifyName }: TlsNames): Promise<void> {
    this.#usesTlsUpgrade = true;
    const report = await this.#callDialer(
      (signal) => this.#dialer.secure!(this.#duplex!, { serverName, verifyName }, signal),
      (duplex) => this.#adopt(duplex) ? { type: "secured" } : notADuplex("secure"),
      ({ code, isUntrusted, cause }) =>
        PEER_CLOSED_CODES.includes(code)
          ? { type: "peerClosed", code }
          : { type: "secureFailed", code, authentication: isUntrusted, cause },
    );
    this.#report(report);
    if (report.type === "secured") this.#read();
  }

  write({ writeSeq, bytes }: ActionOf<"write">): void {
    try {
      this.#write ??= this.#startWriting();
      this.#write(bytes, (error) => {
        if (error) this.#reportClosed(error);
        else this.#report({ type: "flushed", writeSeq });
      });
    } catch (error) {
      this.#reportClosed(error); // Other code has locked the stream, or the socket threw.
    }
  }

  #startWriting(): DirectWrite {
    const { writable } = this.#duplex!;
    const writer = writable.getWriter();
    this.#writer = writer;
    const onError = (error: unknown) => this.#reportClosed(error);
    writer.closed.catch(onError);
    return findDirectWrite(writable) ??
      ((bytes, done) => writer.write(bytes).then(() => done(), onError));
  }

  /** Flushes pending writes and then closes. Never rejects. */
  async close(): Promise<void> {
    this.#hasEnded = true;
    await ignoreErrors(() => this.#writer?.close());
    await this.abort();
  }

  /** Cancels whatever is in progress and releases the socket. Never rejects. */
  async abort(): Promise<void> {
    this.#hasEnded = true;
    const reason = new Error("The connection attempt has ended.");
    this.#controller.abort(reason);
    await Promise.all([
      ignoreErrors(() => this.#writer?.abort(reason)),
      ignoreErrors(() => this.#reader?.cancel(reason)),
      this.#duplex && release(this.#duplex),
    ]);
  }

  /** Returns the report for one step of the dialer, whether it succeeds, rejects or throws. */
  async #callDialer<T>(
    step: (signal: AbortSignal) => Promise<T>,
    onSuccess: (value: T) => Report,
    onError: (error: ErrorInfo) => Report,
  ): Promise<Report> {
    try {
      return onSuccess(await step(this.#controller.signal));
    } catch (error) {
      const info = inspectError(error);
      const { code, unsupported: message } = info;
      return message === undefined ? onError(info) : { type: "unsupported", code, message };
    }
  }

  /** Takes ownership of the dialer's streams. Returns `false` if they are missing or locked. */
  #adopt(duplex: Duplex): boolean {
    const isUsable = duplex?.readable?.locked === false && duplex.writable?.locked === false;
    if (this.#hasEnded || !isUsable) release(duplex);
    if (isUsable) this.#duplex = duplex;
    return isUsable;
  }

  async #read(): Promise<void> {
    if (this.#hasEnded) return;
    try {
      const { readable } = this.#duplex!;
      const reader = readable.getReader();
      this.#reader = reader;
      readDirectly(readable, (bytes) => this.#report({ type: "received", bytes }));
      for (let next; !(next = await reader.read()).done;) {
        if (!isBytes(next.value)) return this.#report({ type: "peerClosed", code: "NOT_BYTES" });
        this.#report({ type: "received", bytes: next.value });
      }
      this.#reportClosed();
    } catch (error) {
      this.#reportClosed(error);
    }
  }

  #reportClosed(error?: unknown): void {
    if (error === undefined) return this.#report({ type: "peerClosed" });
    const { code, cause } = inspectError(error);
    this.#report({ type: "peerClosed", code, cause });
  }

  #report(report: Report): void {
    if (!this.#hasEnded) this.#onReport(report);
  }
}

function notADuplex(method: string): Report {
  const message =
    `the dialer's ${method}() must return { readable, writable } streams that are not locked`;
  return { type: "unsupported", code: "NOT_A_DUPLEX", message };
}

interface ErrorInfo {
  readonly code: string;
  readonly isUntrusted: boolean;
  /** Why the dialer can never succeed, if it says so. */
  readonly unsupported?: string | undefined;
  readonly tunnel?: string | undefined;
  /** The runtime's error, unless `code` is its own code and so says what has happened. */
  readonly cause?: Error | undefined;
}

/**
 * Extracts the code from whatever a dialer or a socket has thrown, without throwing itself. It
 * ignores the error's message, which could contain a secret, unless the reason is
 * `DIALER_UNSUPPORTED`.
 */
function inspectError(error: unknown): ErrorInfo {
  const code = identifyError(error);
  try {
    const { reason, message, tunnel, cause } = Object(error);
    // A dialer wraps the runtime's error in a `ClientError`, whose code may say less.
    const source = isClientError(error) ? cause ?? error : error;
    return {
      code,
      isUntrusted: reason === "TLS_IDENTITY",
      unsupported: reason === "DIALER_UNSUPPORTED" ? String(message) : undefined,
      tunnel: isClientError(error) && typeof tunnel === "string" ? tunnel : undefined,
      cause: code === Object(source).code ? undefined : concealError(source),
    };
  } catch {
    return { code, isUntrusted: false, cause: concealError(error) };
  }
}
