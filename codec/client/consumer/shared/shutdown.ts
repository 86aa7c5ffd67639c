import type { CloseOptions } from "../../cluster_client/client.ts";
import type { Context } from "../../context/context.ts";
import { type ContextSettings, validateCloseOptions } from "../../context/options.ts";
import type { ClientStatus } from "../../context/status.ts";
import type { RecordSource } from "./record_source.ts";

const DEFAULT_TIMEOUT_MS = 10_000;
/** The time that committing and leaving get, after the wait for the records in progress. */
export const LEAVE_TIMEOUT_MS = 5_000;

/** The parts of `close`: the records in progress, listeners and commits, and leaving the group. */
type Stage = "work" | "commit" | "leave";

/** Waits for a condition until the time for a stage of `close` is up. Returns whether it holds. */
export type WaitInStage = (stage: Stage, condition: () => boolean) => Promise<boolean>;

/** What a consumer does to close. */
interface Steps {
  /** Waits for the records in progress, saves their results, and leaves the group by `deadlineMs`. */
  finish(waitUntil: WaitInStage, deadlineMs: number): Promise<void>;
  /** Gives up whatever is left, just before the connections are closed. */
  abandon(): void;
}

/**
 * Closes a consumer or a share consumer once, on request or after a failure, and ends its loops.
 *
 * A later call can shorten the time limit. That brings the end of every stage forward, so that the
 * consumer still commits and leaves its group.
 */
export class Shutdown {
  readonly #context: Context<ContextSettings>;
  readonly #source: RecordSource<unknown>;
  readonly #steps: Steps;
  readonly #endsMs: Record<Stage, number> = { work: Infinity, commit: Infinity, leave: Infinity };
  #closed: Promise<void> | undefined;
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
    return this.#closed !== undefined;
  }

  /** @param listenerSinceMs When a running listener was called. It counts as a record in progress. */
  getStatus(isJoining: boolean, listenerSinceMs: number = Infinity): ClientStatus {
    const state = this.hasBegun ? "closed" : isJoining ? "joining" : "running";
    const { oldestDeliveryMs, loopFailure } = this.#source;
    const oldestMs = Math.min(oldestDeliveryMs, listenerSinceMs);
    const status = this.#context.getStatus(state, oldestMs, this.#failure?.error);
    return loopFailure ? { ...status, state: "stalled", error: loopFailure } : status;
  }

  /** Sets the error that the loops throw. Only the first failure is kept. */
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
      if (!hasLoop) source.markEndReported();
      if (this.#failure && !isReported) throw this.#failure.error;
    });
    // The loop throws the same error, so a signal handler can ignore this promise.
    if (hasLoop) closing.catch(() => {});
    return closing;
  }

  /**
   * Starts to close. Without `timeoutMs`, it keeps the limit of an earlier call, which the
   * application has chosen.
   */
  begin(timeoutMs?: number): Promise<void> {
    if (timeoutMs !== undefined || !this.hasBegun) this.#limit(timeoutMs ?? DEFAULT_TIMEOUT_MS);
    if (this.#closed) return this.#closed;
    // The steps have to start after `stop` below.
    const closed = Promise.resolve().then(() => this.#run());
    this.#closed = closed;
    this.#source.stop(closed.then(() => this.#failure && Promise.reject(this.#failure.error)));
    return closed;
  }

  #limit(timeoutMs: number): void {
    const ends = this.#endsMs;
    const deadlineMs = this.#context.clock.nowMs() + timeoutMs;
    const afterWorkMs = Math.min(timeoutMs / 2, LEAVE_TIMEOUT_MS);
    ends.work = Math.min(ends.work, deadlineMs - afterWorkMs);
    // A listener or a commit that is stuck must not keep the partitions from the other members.
    ends.commit = Math.min(ends.commit, deadlineMs - afterWorkMs / 5);
    ends.leave = Math.min(ends.leave, deadlineMs);
    this.#context.tasks.notify();
  }

  async #run(): Promise<void> {
    const context = this.#context;
    let isFinished = false;
    const handleFinish = () => {
      isFinished = true;
      context.tasks.notify();
    };
    this.#steps.finish(this.#waitUntil, this.#endsMs.leave).then(handleFinish, handleFinish);
    await this.#waitUntil("leave", () => isFinished).catch(() => {});
    this.#steps.abandon();
    await context.close();
  }

  readonly #waitUntil: WaitInStage = async (stage, condition) => {
    for (;;) {
      const endMs = this.#endsMs[stage];
      const hasNews = () => condition() || this.#endsMs[stage] < endMs;
      if (!await this.#context.tasks.waitUntil(hasNews, endMs)) return false;
      if (condition()) return true;
    }
  };
}
