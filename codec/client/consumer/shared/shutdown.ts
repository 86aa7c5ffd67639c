import type { Context } from "../../context/context.ts";
import {
  type CloseOptions,
  type ContextSettings,
  validateCloseOptions,
} from "../../context/options.ts";
import type { ClientStatus } from "../../context/status.ts";
import type { RecordSource } from "./record_source.ts";

const DEFAULT_TIMEOUT_MS = 10_000;
/** The time that committing and leaving get, after the wait for the records in progress. */
export const LEAVE_TIMEOUT_MS = 5_000;

/** What a consumer does to close. */
interface Steps {
  /** Waits for the records in progress until `graceEndMs`, saves their results, and leaves the group. */
  finish(graceEndMs: number, deadlineMs: number): Promise<void>;
  /** Gives up whatever is left, just before the connections are closed. */
  abandon(): void;
}

/** Closes a consumer or a share consumer once, on request or after a failure, and ends its loops. */
export class Shutdown {
  readonly #context: Context<ContextSettings>;
  readonly #source: RecordSource<unknown>;
  readonly #steps: Steps;
  #finishing: Promise<void> | undefined;
  /** What the loops throw when the consumer has closed. */
  #failure: { readonly error: unknown } | undefined;

  constructor(context: Context<ContextSettings>, source: RecordSource<unknown>, steps: Steps) {
    this.#context = context;
    this.#source = source;
    this.#steps = steps;
    context.tasks.observeFailures((error) => {
      this.addFailure(error);
      void this.begin();
    });
  }

  get hasBegun(): boolean {
    return this.#finishing !== undefined;
  }

  getStatus(isJoining: boolean): ClientStatus {
    const state = this.hasBegun ? "closed" : isJoining ? "joining" : "running";
    return this.#context.getStatus(state, this.#source.oldestDeliveryMs, this.#failure?.error);
  }

  /** Only the first failure is kept. */
  addFailure(error: unknown): void {
    this.#failure ??= { error };
  }

  /** Implements the public method. */
  close(options: CloseOptions = {}): Promise<void> {
    const source = this.#source;
    const isReported = source.hasReportedEnd && this.#context.tasks.isClosed;
    const hasLoop = source.hasLoop || source.hasReportedEnd;
    try {
      validateCloseOptions(options);
    } catch (error) {
      return Promise.reject(error);
    }
    const closing = this.begin(options.timeoutMs).then(() => {
      source.hasReportedEnd ||= !hasLoop;
      if (this.#failure && !isReported) throw this.#failure.error;
    });
    // The loop throws the same error, so a signal handler can ignore this promise.
    if (hasLoop) closing.catch(() => {});
    return closing;
  }

  async begin(timeoutMs: number = DEFAULT_TIMEOUT_MS): Promise<void> {
    const context = this.#context;
    const deadlineMs = context.clock.nowMs() + timeoutMs;
    const graceEndMs = deadlineMs - Math.min(timeoutMs / 2, LEAVE_TIMEOUT_MS);
    const isFirst = !this.hasBegun;
    // The steps have to start after `source.stop` below.
    this.#finishing ??= Promise.resolve().then(() => this.#steps.finish(graceEndMs, deadlineMs));
    const closed = context.tasks.waitFor(this.#finishing, deadlineMs).catch(() => {}).then(() => {
      this.#steps.abandon();
      return context.close();
    });
    if (isFirst) {
      this.#source.stop(closed.then(() => this.#failure && Promise.reject(this.#failure.error)));
    }
    await closed;
  }
}
