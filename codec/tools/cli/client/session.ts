import type { ClientEvent } from "../../../client/cluster_client/events.ts";
import { receiveRepeats } from "../../../client/cluster_client/repeated_events.ts";
import type { BootstrapLists } from "../../../client/cluster/options.ts";
import type { ClientOptions } from "../../../client/cluster_client/options.ts";
import { type Clock, systemClock } from "../../../client/driver/clock.ts";
import { CliError } from "../errors.ts";
import type { CliIo } from "../io.ts";
import type { Output } from "../output.ts";
import { describeError } from "./errors.ts";

/** The time that a command has to finish its work after it was stopped. */
export const CLOSE_TIMEOUT_MS = 10_000;

const CHECK_INTERVAL_MS = 100;
/** A client warns only after ten seconds without progress, which is too long for a terminal. */
const CHECKS_UNTIL_EXPLAINED = 25;
/**
 * A failure is forgotten after this many checks. A lasting one recurs sooner, because backoffs end
 * after about a second. Unlike time, checks do not pass while the process is suspended.
 */
const CHECKS_UNTIL_FORGOTTEN = 20;

/** Connects the clients of a command, and tells the user on standard error how they are doing. */
export class Session {
  readonly clock: Clock;
  readonly #dialer: CliIo["dialer"];
  readonly #output: Output;
  readonly #isVerbose: boolean;
  #failure = { message: "", checks: 0 };
  #isWorking = false;
  #hasConnected = false;

  constructor(io: CliIo, output: Output, isVerbose = false) {
    this.clock = io.clock ?? systemClock;
    this.#dialer = io.dialer;
    this.#output = output;
    this.#isVerbose = isVerbose;
  }

  /** Why a client is retrying a request or a connection, or `""` if none has lately. */
  get failure(): string {
    const { message, checks } = this.#failure;
    return checks < CHECKS_UNTIL_FORGOTTEN ? message : "";
  }

  /**
   * Returns a connected client. After that, `signal` has no effect.
   *
   * @throws {ClientError} If it cannot connect.
   * @throws {CliError} If `signal` is aborted first.
   */
  async connect<Options extends ClientOptions & BootstrapLists, Client>(
    connect: (options: Options) => Promise<Client>,
    options: Options,
    signal?: AbortSignal,
  ): Promise<Client> {
    const connecting = new AbortController();
    const abort = () => connecting.abort();
    signal?.addEventListener("abort", abort);
    const { clock, handleEvent: onEvent } = this;
    const servers = options.bootstrapServers ?? options.bootstrapControllers;
    const check = () =>
      this.#hasConnected ? "the brokers to respond" : `a connection to ${servers}`;
    try {
      const dialer = this.#dialer && { dialer: this.#dialer };
      const client = connect({ clock, onEvent, ...dialer, ...options, signal: connecting.signal });
      return await this.explainWaits(client, check);
    } catch (error) {
      throw signal?.aborted ? this.createWaitError(check()) : error;
    } finally {
      signal?.removeEventListener("abort", abort);
    }
  }

  /**
   * Returns the result of `work`. Until then, it calls `check` ten times a second for what the
   * command is waiting for, and prints that if it has been the same for a few seconds.
   */
  async explainWaits<Result>(
    work: Promise<Result>,
    check: () => string | undefined,
  ): Promise<Result> {
    let cancel = () => {};
    let wait = { subject: "", checks: 0 };
    const repeat = () => {
      cancel = this.clock.schedule(CHECK_INTERVAL_MS, repeat);
      this.#failure.checks++;
      const subject = check() ?? "";
      if (subject !== wait.subject) wait = { subject, checks: 0 };
      if (subject && ++wait.checks === CHECKS_UNTIL_EXPLAINED) {
        this.#output.printError(`Waiting for ${subject}. ${this.failure}`.trimEnd());
      }
    };
    repeat();
    this.#isWorking = true;
    return await work.finally(() => {
      cancel();
      this.#isWorking = false;
    });
  }

  /** Returns the error of a command that ends while it is still waiting for `subject`. */
  createWaitError(subject: string): CliError {
    const problem = `Stopped while waiting for ${subject}. ${this.failure}`.trimEnd();
    return new CliError(`${problem} Run "kafka-wire check" to find the cause.`);
  }

  /** Prints the warnings of a client, and the other events that a user should see. */
  readonly handleEvent = receiveRepeats((event: ClientEvent): void => {
    const { type, level } = event;
    const message = "error" in event ? describeError(event.error) : event.message;
    this.#hasConnected ||= type === "connected";
    if (type === "retrying" || type === "disconnected" && level !== "debug") {
      this.#failure = { message, checks: 0 };
    }
    // Closing a client ends its stall too, but that is no recovery.
    const isNotable = type === "dynamicConfig" || type === "recovered" && this.#isWorking ||
      this.#isVerbose && (type === "assigned" || type === "revoked");
    if (level === "debug" || level === "info" && !isNotable) return;
    const mayRepeat = type === "lost" || type === "commitFailed";
    this.#output.printError(mayRepeat ? `${message} Records may be printed again.` : message);
  });
}
