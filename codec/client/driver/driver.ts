import type { ClientError } from "../errors/client_error.ts";
import type { ConnectionAction, ConnectionState } from "../connection/effects.ts";
import { concealError, describeCallbackError } from "../machine/callback_errors.ts";
import type { CommandResult, Machine } from "../machine/machine.ts";
import type { SaslOptions } from "../connection/sasl_options.ts";
import type { Dialer } from "../dialers/dialer.ts";
import { type Clock, DeadlineTimer } from "./clock.ts";
import { createSaslHandler } from "./sasl_handler.ts";
import { type ActionOf, type Report, STATES_WITHOUT_TRANSPORT, Transport } from "./transport.ts";

/** The fields of a `Connection` or `Cluster` event that the driver reads. */
export interface MachineEvent {
  readonly type: string;
  /** Identifies one of a cluster's connections. */
  readonly connection?: string | undefined;
  readonly to?: ConnectionState;
}

/**
 * A state machine as the driver uses it. `step` does the same as `handle` but does not validate the
 * input, so the driver must pass only valid inputs.
 */
type DrivenMachine<Input, Effect> = Omit<Machine<Input, Effect>, "handle"> & {
  step(input: Input, nowMs: number): CommandResult;
};

/** What a driver needs to open sockets, set timers and log in. */
export interface DriverConfig {
  readonly dialer: Dialer;
  readonly clock: Clock;
  readonly sasl?: SaslOptions | undefined;
  readonly socketConnectionSetupTimeoutMs: number;
  /** Called if a request for an OAuth token is slow, or fails while the old token is valid. */
  readonly onTokenWarning?: (error: ClientError) => void;
}

type Action = ConnectionAction & { readonly connection?: string };

/** How long `waitForTransports` waits before it destroys sockets that have not closed. */
const LINGER_MS = 1000;

/**
 * Connects a `Connection` or `Cluster` state machine to real sockets and timers.
 *
 * After each input, the driver polls the machine's effects. It performs the actions, such as
 * opening a socket or writing to it, and passes their results back to the machine as reports.
 * Events go to `onEvent`. It also keeps one timer set for the machine's next deadline.
 */
export class Driver<Input, Event extends MachineEvent> {
  readonly #machine: DrivenMachine<Input, Event | Action>;
  readonly #config: DriverConfig;
  readonly #handleSasl: ReturnType<typeof createSaslHandler> | undefined;
  readonly #timer: DeadlineTimer;
  readonly #onEvent: (event: Event) => void;
  readonly #afterInput: () => void;
  /** The transport of each connection's current attempt. */
  readonly #transports = new Map<string | undefined, Transport>();
  readonly #closingTransports = new Map<Transport, Promise<void>>();
  #isBusy = false;

  /**
   * @param onEvent Receives every event of the machine, in order.
   * @param afterInput Called when all effects of a report or a timer tick have been handled.
   */
  constructor(
    machine: DrivenMachine<Input, Event | Action>,
    config: DriverConfig,
    onEvent: (event: Event) => void,
    afterInput: () => void = () => {},
  ) {
    this.#machine = machine;
    this.#config = config;
    const { sasl, clock, socketConnectionSetupTimeoutMs, onTokenWarning } = config;
    this.#handleSasl = sasl && createSaslHandler({
      sasl,
      onReport: (report) => this.#report(report, report),
      onTokenWarning,
      socketConnectionSetupTimeoutMs,
      clock,
    });
    this.#timer = new DeadlineTimer(clock, () => {
      this.handle({ type: "tick" } as Input);
      afterInput();
    });
    this.#onEvent = onEvent;
    this.#afterInput = afterInput;
  }

  /**
   * Whether the machine is in the middle of handling an input. Application code can run at that
   * time, in an encoder, a decoder or a redirector, and must not pass the machine another input.
   */
  get isBusy(): boolean {
    return this.#isBusy;
  }

  checkNotBusy(): void {
    if (!this.#isBusy) return;
    throw new Error(
      "Cannot use a client from inside its own encoder, decoder or redirector. " +
        "Defer the call with queueMicrotask().",
    );
  }

  /** Passes an input to the machine, performs the resulting effects and resets the timer. */
  handle(input: Input): CommandResult {
    this.checkNotBusy();
    let result: CommandResult;
    this.#isBusy = true;
    try {
      const nowMs = this.#config.clock.nowMs();
      if (this.#timer.startGraceIfLate(nowMs)) {
        const delayMs = this.#timer.graceEndMs - nowMs;
        this.#machine.step({ type: "postponeTimeouts", delayMs } as Input, nowMs);
      }
      result = this.#machine.step(input, nowMs);
    } finally {
      this.#isBusy = false;
    }
    for (let effect; (effect = this.#machine.poll());) this.#perform(effect as Action);
    this.setTimer();
    return result;
  }

  /** Sets the timer to the machine's deadline. `handle` does so after every input. */
  setTimer(): void {
    this.#timer.set(this.#machine.deadlineMs ?? Infinity);
  }

  /** Waits for the transports that are closing, and aborts those that take too long. */
  async waitForTransports(): Promise<void> {
    let cancel = () => {};
    const timeout = new Promise<void>((resolve) => {
      cancel = this.#config.clock.schedule(LINGER_MS, resolve);
    });
    await Promise.race([Promise.all(this.#closingTransports.values()), timeout]);
    cancel();
    for (const transport of this.#closingTransports.keys()) transport.abort();
  }

  #handleEvent(event: Event): void {
    // The machine emits no `abort` action if an attempt ends during the DNS lookup, or if the peer
    // has closed the socket. So release the transport whenever a state change shows that the
    // attempt is over.
    if (event.type === "stateChanged" && STATES_WITHOUT_TRANSPORT.includes(event.to!)) {
      this.#endTransport(event.connection, "abort");
    }
    this.#onEvent(event);
  }

  /**
   * Performs an action. An effect that is not an action is an event, and goes to `#handleEvent`.
   */
  #perform(action: Action): void {
    this.#handleSasl?.(action);
    switch (action.type) {
      case "redirect":
        void this.#redirect(action);
        return;
      case "evaluateChallenge":
        return; // `#handleSasl` performs it.
      case "resolve":
        void this.#getTransport(action).resolve(action);
        return;
      case "open":
        void this.#getTransport(action).open(action);
        return;
      case "secure":
        void this.#getTransport(action).secure(action);
        return;
      case "write":
        return this.#getTransport(action).write(action);
      case "close":
      case "abort":
        if (this.#transports.get(action.connection)?.attempt !== action.attempt) return;
        return this.#endTransport(action.connection, action.type);
      default:
        return this.#handleEvent(action satisfies never);
    }
  }

  /**
   * Passes a report to the machine, and fails its connection if that throws. Reports come from
   * promises and from a socket's event listeners, where an exception would end the process.
   */
  #report({ connection, attempt }: Pick<Action, "connection" | "attempt">, report: Report): void {
    // Each report is a new object, so we can add the two fields to it without making a copy.
    const input = report as { attempt?: number; connection?: string | undefined };
    input.attempt = attempt;
    input.connection = connection;
    try {
      this.handle(input as Input);
      this.#afterInput();
    } catch (error) {
      const exception = `the client has thrown ${describeCallbackError(error)}`;
      const cause = concealError(error);
      this.handle({ type: "peerClosed", exception, cause, attempt, connection } as Input);
      this.#afterInput();
    }
  }

  async #redirect(action: Action & ActionOf<"redirect">): Promise<void> {
    let report: Report;
    try {
      report = { type: "redirected", decision: await action.decision };
    } catch (error) {
      const message = describeCallbackError(error);
      report = { type: "redirectFailed", message, cause: concealError(error) };
    }
    this.#report(action, report);
  }

  #getTransport(action: Action): Transport {
    let transport = this.#transports.get(action.connection);
    if (!transport) {
      const onReport = (report: Report) => this.#report(action, report);
      transport = new Transport(this.#config.dialer, onReport, action.attempt);
      this.#transports.set(action.connection, transport);
    }
    return transport;
  }

  #endTransport(connection: string | undefined, method: "close" | "abort"): void {
    const transport = this.#transports.get(connection);
    if (!transport) return;
    this.#transports.delete(connection);
    const closing = transport[method]().then(() => void this.#closingTransports.delete(transport));
    this.#closingTransports.set(transport, closing);
  }
}
