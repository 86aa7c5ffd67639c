// Opens a connection to a broker on behalf of another program.
//
// A `Connection` applies the redirect rules and timeouts, and performs DNS, TCP, TLS and the login,
// exactly as it does for a client. But it never gets the socket, only a stand-in. It receives the
// broker's bytes while it logs in, and its timers stop for the rest of the time. Without a login, its
// ApiVersions request is discarded, because a SASL listener accepts only one before the client's own
// login.

import { ClientError } from "../client/errors/client_error.ts";
import { Connection } from "../client/connection/connection.ts";
import type { ConnectionEvent } from "../client/connection/effects.ts";
import { FAILURE_KINDS } from "../client/connection/failure.ts";
import type { ConnectionInput } from "../client/connection/inputs.ts";
import { CONNECTION_OPTIONS, NODE_OPTIONS } from "../client/connection/options.ts";
import type { Dialer, DialTarget, Duplex } from "../client/dialers/dialer.ts";
import { pushDuplex, type PushEvents } from "../client/dialers/push_duplex.ts";
import { formatAddress } from "../client/machine/address.ts";
import { resolveOptions } from "../client/machine/options.ts";
import type { BrokerClientOptions } from "../client/cluster_client/broker_client.ts";
import { createClientClock } from "../client/driver/clock.ts";
import { Driver } from "../client/driver/driver.ts";
import { shareToken } from "../client/driver/token_cache.ts";
import { createFailureError, type ErrorFields } from "../client/errors/causes.ts";
import {
  CLIENT_OPTIONS,
  type ClientSettings,
  resolveClientOptions,
  toMachineOptions,
} from "../client/cluster_client/options.ts";
import { LINK_OPTIONS, type LinkSettings } from "./options.ts";

/** A broker as its cluster advertises it. */
export type LinkTarget = Pick<
  BrokerClientOptions,
  "host" | "port" | "nodeId" | "rack" | "pod" | "purpose"
>;

/**
 * The limit on a blocked write. The client is not read meanwhile, so its disconnect goes unnoticed.
 */
const WRITE_TIMEOUT_MS = 300_000;

/** Logins use correlation IDs far from a client's, since a repeated ID confuses Wireshark. */
const FIRST_LOGIN_CORRELATION_ID = 1_000_000_000;

/** @throws {OptionsError} If a setting is unknown or invalid. */
export function validateLinkSettings(settings: LinkSettings): void {
  new BrokerLink({ ...settings, host: "localhost", port: 9092 }); // It does nothing until it is opened.
}

/** Returns valid settings in a form with which all links use one OAuth token and one dialer. */
export function shareLinkSettings(settings: LinkSettings): LinkSettings {
  const { sasl, dialer, socketConnectionSetupTimeoutMs: setupMs } = resolveOptions(
    settings,
    LINK_OPTIONS,
  );
  // A new dialer reads the trust store, which takes 200 ms for a bundle of public authorities.
  const secured = typeof settings.tls === "object" && !settings.dialer && { tls: true, dialer };
  return {
    ...settings,
    ...secured,
    ...sasl && { sasl: shareToken(sasl, createClientClock(), setupMs) },
  };
}

/** A byte stream to a broker, for the requests of another program. */
export class BrokerLink {
  readonly #connection: Connection;
  readonly #config: ClientSettings;
  readonly #driver: Driver<ConnectionInput, ConnectionEvent>;
  readonly #address: string;
  readonly #usesTlsUpgrade: boolean;
  /** The hosts that did not resolve and the addresses that were dialled, to try each only once. */
  readonly #tried = new Set<string>();
  #lastFailure: ErrorFields | undefined;
  /** Present while the link is being opened or its login is being renewed. */
  #setup: { readonly action: string; resolve(): void; reject(error: unknown): void } | undefined;
  #reader!: ReadableStreamDefaultReader<Uint8Array>;
  #writer!: WritableStreamDefaultWriter<Uint8Array>;

  /**
   * @param checkAddress Throws to prevent a connection to an address.
   * @throws {OptionsError} If an option is unknown or invalid.
   */
  constructor(options: LinkSettings & LinkTarget, checkAddress?: (target: DialTarget) => void) {
    const config = resolveClientOptions<ClientSettings, BrokerClientOptions>(
      { ...options, connectionsMaxIdleMs: -1, reconnectBackoffMs: 0 },
      { ...NODE_OPTIONS, ...CLIENT_OPTIONS },
    );
    const connection = new Connection(
      toMachineOptions(config, CONNECTION_OPTIONS),
    );
    connection.skipToCorrelationId(FIRST_LOGIN_CORRELATION_ID);
    this.#connection = connection;
    this.#config = config;
    this.#address = formatAddress(options);
    this.#usesTlsUpgrade = Boolean(options.tls && config.dialer.secure);
    const isSettingUp = () => this.#setup !== undefined;
    this.#driver = new Driver<ConnectionInput, ConnectionEvent>(
      {
        step: (input, nowMs) => connection.step(input, nowMs),
        poll: () => connection.poll(),
        get deadlineMs() {
          return isSettingUp() ? connection.deadlineMs : undefined;
        },
      },
      { ...config, dialer: this.#wrapDialer(config.dialer, checkAddress) },
      (event) => this.#handleEvent(event),
      () => this.#finishSetupIfDone(),
    );
  }

  /** Whether the link logs in itself. */
  get hasLogin(): boolean {
    return this.#config.sasl !== undefined;
  }

  /** Whether {@linkcode renewLogin} has to precede the next request (KIP-368). */
  get isLoginDue(): boolean {
    return this.hasLogin && this.#config.clock.nowMs() >= (this.#connection.deadlineMs ?? Infinity);
  }

  /**
   * Connects and logs in. Like a client, it tries every address of the host.
   *
   * @throws {ClientError} If that fails, or the link is closed first.
   */
  open(): Promise<unknown> {
    return this.#setUp("connect", { type: "connect" });
  }

  /**
   * Logs in again. Call it only when all responses have been read, and write nothing meanwhile.
   *
   * @throws {ClientError} If that fails.
   */
  renewLogin(): Promise<unknown> {
    return this.#setUp("renew the login", { type: "tick" });
  }

  /** Returns the next bytes from the broker. */
  read(): Promise<ReadableStreamReadResult<Uint8Array>> {
    return this.#reader.read();
  }

  /**
   * Resolves when the socket has accepted the bytes, or has failed, which `read` reports.
   *
   * @throws {ClientError} If the broker has stopped reading.
   */
  write(bytes: Uint8Array): Promise<unknown> {
    return new Promise((resolve, reject) => {
      const timer = setTimeout(() => {
        const message = `Closed a connection to ${this.#address}: the broker has not read a ` +
          `request for ${WRITE_TIMEOUT_MS} ms.`;
        reject(new ClientError(message, { reason: "REQUEST_TIMEOUT" }));
      }, WRITE_TIMEOUT_MS);
      this.#writer.write(bytes).then(resolve, resolve).then(() => clearTimeout(timer));
    });
  }

  /** Ends the direction to the broker. Its responses can still be read. */
  end(): void {
    this.#writer.close().catch(() => {});
  }

  /** Releases the socket at once. It can be called at any time. */
  close(): void {
    this.#endSetup({ reason: "CLOSED", problem: "the connection was closed" });
    this.#driver.handle({ type: "close" });
  }

  #setUp(action: string, input: ConnectionInput): Promise<unknown> {
    return new Promise<void>((resolve, reject) => {
      this.#setup = { action, resolve, reject };
      if (!this.#driver.handle(input).ok) this.close();
    });
  }

  #endSetup(failure?: ErrorFields): void {
    if (failure) this.#setup?.reject(createFailureError(this.#setup.action, failure));
    else this.#setup?.resolve();
    this.#setup = undefined;
    this.#driver.setTimer();
  }

  #finishSetupIfDone(): void {
    const { isOpen } = this.#connection.load(this.#config.clock.nowMs());
    if (this.hasLogin ? isOpen : this.#connection.state === "negotiating") this.#endSetup();
  }

  #handleEvent(event: ConnectionEvent): void {
    if (event.type === "available" && this.#setup) this.#driver.handle({ type: "connect" });
    if (event.type !== "disconnected") return;
    const { reason, phase, detail: { message: problem, ...details } } = event;
    const failure = { reason, phase, problem, ...details };
    this.#lastFailure = failure;
    const isRepeated = reason === "DNS_FAILED" && !this.#markTried(problem);
    // A failed login renewal is final: it belongs to its socket, so no other address can help.
    const isFinal = phase === "ready" || !["address", "socket"].includes(FAILURE_KINDS[reason]);
    if (isRepeated || isFinal) this.#endSetup(failure);
  }

  /** Returns `false` if this has been tried before. */
  #markTried(key: string): boolean {
    return !this.#tried.has(key) && Boolean(this.#tried.add(key));
  }

  #wrapDialer(dialer: Dialer, checkAddress?: (target: DialTarget) => void): Dialer {
    return {
      // A hosts file can list an address twice, which would look like the end of the list.
      resolve: async (...query) => [...new Set(await dialer.resolve!(...query))],
      open: async (target, signal) => {
        if (!this.#markTried(`${target.address ?? target.host} ${target.port}`)) {
          this.#endSetup(this.#lastFailure!);
          throw new Error("Every address has been tried.");
        }
        checkAddress?.(target);
        const socket = await dialer.open(target, signal);
        return this.#usesTlsUpgrade || signal.aborted ? socket : this.#takeOver(socket);
      },
      secure: async (plain, names, signal) => {
        const socket = await dialer.secure!(plain, names, signal);
        return signal.aborted ? socket : this.#takeOver(socket);
      },
    };
  }

  /** Keeps the socket, and returns its stand-in. */
  #takeOver(socket: Duplex): Duplex {
    const reader = socket.readable.getReader();
    this.#reader = reader;
    const writer = socket.writable.getWriter();
    this.#writer = writer;
    return pushDuplex((login) => {
      if (this.hasLogin) this.#reader = this.#divertLogins(reader, login).getReader();
      return {
        write: (bytes, done) => {
          if (this.hasLogin) writer.write(bytes).then(done, done);
        },
        end: (done) => done(),
        destroy() {
          Promise.allSettled([writer.abort(), reader.cancel()]);
          socket.close?.();
        },
      };
    });
  }

  /** Returns the broker's bytes without those of logins. It reads ahead, so a login needs no reader. */
  #divertLogins(
    reader: ReadableStreamDefaultReader<Uint8Array>,
    login: PushEvents,
  ): ReadableStream<Uint8Array> {
    return new ReadableStream({
      pull: async (stream) => {
        try {
          for (let next; !(next = await reader.read()).done;) {
            if (!this.#setup) return stream.enqueue(next.value);
            login.receive(next.value);
          }
          login.end();
          stream.close();
        } catch (error) {
          login.fail(error);
          stream.error(error);
        }
      },
    });
  }
}
