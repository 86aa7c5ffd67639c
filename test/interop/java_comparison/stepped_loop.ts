import type { Consumer, ConsumerRecord } from "../../../mod.ts";

type Handler = (records: readonly ConsumerRecord[]) => Promise<void>;

/** What a scenario throws in a handler, a listener or a transaction. */
export class ApplicationError extends Error {
  static ignore(error: unknown): void {
    if (!(error instanceof ApplicationError)) throw error;
  }
}

/** A call of the handler that has not returned. */
interface Call {
  readonly records: readonly ConsumerRecord[];
  /** Whether a step has seen the records. A call can begin between two steps. */
  isSeen: boolean;
  end(error?: Error): void;
}

/** Runs a `forEach` or `forEachBatch` whose handler returns only when a step says so. */
export class SteppedLoop {
  readonly #start: (handler: Handler, signal: AbortSignal) => Promise<void>;
  #running: { readonly ended: Promise<void>; readonly controller: AbortController } | undefined;
  #call: Call | undefined;
  #onCall = () => {};

  constructor(start: (handler: Handler, signal: AbortSignal) => Promise<void>) {
    this.#start = start;
  }

  get inProgress(): readonly ConsumerRecord[] {
    return this.#call?.isSeen ? this.#call.records : [];
  }

  /** Lets the handler return, and waits for its next call. It starts a loop if none is running. */
  async next(timeoutMs: number): Promise<void> {
    this.release();
    const { ended } = this.#running ??= this.#run();
    let timer: ReturnType<typeof setTimeout> | undefined;
    const called = new Promise<void>((resolve) => {
      this.#onCall = resolve;
      timer = setTimeout(resolve, this.#call ? 0 : timeoutMs);
    });
    try {
      await Promise.race([called, ended]);
    } catch (error) {
      this.#running = undefined;
      throw error;
    } finally {
      clearTimeout(timer);
    }
    if (this.#call) this.#call.isSeen = true;
  }

  /** Lets the handler return, if a step has seen its records. The loop continues. */
  release(): void {
    if (this.#call?.isSeen) this.#call.end();
  }

  /** Lets the handler return, and ends the loop. */
  async finish(): Promise<void> {
    this.#running?.controller.abort();
    this.#call?.end();
    await this.#awaitEnd();
  }

  /** Makes the handler throw, which ends the loop. */
  async fail(): Promise<void> {
    this.#call!.end(new ApplicationError());
    await this.#awaitEnd().catch(ApplicationError.ignore);
  }

  /** Closes the consumer while the handler has its records, and then lets it return. */
  async close(consumer: Pick<Consumer, "close">, timeoutMs: number): Promise<void> {
    const closed = consumer.close({ timeoutMs });
    // Records that no step has seen must not count as finished.
    this.#onCall = () => this.#call!.end(new ApplicationError());
    this.#call?.end(this.#call.isSeen ? undefined : new ApplicationError());
    await Promise.all([closed, this.#awaitEnd().catch(ApplicationError.ignore)]);
  }

  #run(): { ended: Promise<void>; controller: AbortController } {
    const controller = new AbortController();
    const handler: Handler = (records) =>
      new Promise((resolve, reject) => {
        const end = (error?: Error) => {
          this.#call = undefined;
          if (error) reject(error);
          else resolve();
        };
        this.#call = { records, isSeen: false, end };
        this.#onCall();
      });
    const ended = this.#start(handler, controller.signal);
    ended.catch(() => {}); // The next step reports the error.
    return { ended, controller };
  }

  async #awaitEnd(): Promise<void> {
    const ended = this.#running?.ended;
    this.#running = undefined;
    await ended;
  }
}
