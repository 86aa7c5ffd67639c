import { type BestEffortAdmin, connectBestEffortAdmin } from "../../../client/admin/admin.ts";
import { fetchMetadata, toDescription } from "../../../client/admin/metadata.ts";
import { selectPartitions } from "../../../client/admin/offsets.ts";
import type { BestEffortReader } from "../../../client/admin/best_effort_reader.ts";
import type { AdminOptions } from "../../../client/admin/types.ts";
import { formatPartition, type TopicPartition } from "../../../client/cluster/partitions.ts";
import type { ConsumerOptions } from "../../../client/consumer/options.ts";
import type { Consumer } from "../../../client/consumer/types.ts";
import { CONTEXT_OPTIONS } from "../../../client/context/options.ts";
import { toClientError } from "../../../client/errors/causes.ts";
import { ClientError } from "../../../client/errors/client_error.ts";
import { pickOptions } from "../../../client/machine/options.ts";
import { IsolationLevel, OffsetSpec } from "../../../protocol/enums.ts";
import { waitForAbort } from "../signals.ts";
import { describeFailures } from "./partial.ts";
import type { Session } from "./session.ts";

const CHECK_INTERVAL_MS = 1_000;
/** A consumer is stalled after this long. By then, a broker that has crashed has a successor. */
const MIN_IDLE_MS = 10_000;

/** Where a partition stops short, and why. Without an offset, none of it is read. */
interface Gap {
  readonly offset?: bigint | undefined;
  readonly error: ClientError;
}

/**
 * Knows which records `--tail` and `--until-end` have to leave out. A consumer alone would wait for
 * every partition, and would take the start of an open transaction for the end.
 */
export class Coverage {
  readonly #session: Session;
  readonly #admin: BestEffortAdmin;
  readonly #timeoutMs: number | undefined;
  /** The offset up to which each partition has to be read. */
  readonly #ends = new Map<string, bigint>();
  readonly #gaps = new Map<string, Gap>();
  /** The offsets where the transactions start that have stayed open. */
  readonly #heldBack = new Map<string, bigint>();
  #partitions: readonly TopicPartition[] = [];

  /**
   * Finds out which partitions can be read to their end.
   *
   * @param timeoutMs The wait for a leader or a transaction, if the user has chosen one.
   */
  static async open(
    session: Session,
    options: ConsumerOptions,
    timeoutMs: number | undefined,
    signal: AbortSignal,
  ): Promise<Coverage> {
    const adminOptions = pickOptions<AdminOptions>(options, CONTEXT_OPTIONS);
    const admin = await session.connect(connectBestEffortAdmin, adminOptions, signal);
    const coverage = new Coverage(session, admin, timeoutMs);
    const findSubject = () =>
      coverage.#heldBack.size > 0 ? "a transaction to end" : "the leaders of the partitions";
    try {
      const loading = Promise.race([coverage.#load(options), waitForAbort(signal)]);
      await session.explainWaits(loading, findSubject);
      if (signal.aborted) throw session.createWaitError(findSubject());
    } catch (error) {
      await admin.close();
      throw error;
    }
    return coverage;
  }

  private constructor(session: Session, admin: BestEffortAdmin, timeoutMs: number | undefined) {
    this.#session = session;
    this.#admin = admin;
    this.#timeoutMs = timeoutMs;
  }

  get isComplete(): boolean {
    return this.#gaps.size === 0 && this.#heldBack.size === 0;
  }

  /** Returns the options without the unavailable partitions, or `undefined` if no other is left. */
  restrict(options: ConsumerOptions): ConsumerOptions | undefined {
    const partitions = (options.partitions ?? this.#partitions)
      .filter((it) => !this.#gaps.has(formatPartition(it)));
    if (this.#gaps.size > 0 && partitions.length === 0) return undefined;
    const onPartitionsAssigned: ConsumerOptions["onPartitionsAssigned"] = (...args) => {
      const [, consumer] = args;
      // `--tail` counts back from the consumer's own ends, which can be later.
      for (const it of consumer.assignment()) this.#ends.set(formatPartition(it), it.position!);
      return options.onPartitionsAssigned?.(...args);
    };
    return {
      ...options,
      ...this.#gaps.size > 0 && { topics: [], partitions },
      ...options.from === "end" && { onPartitionsAssigned },
    };
  }

  /**
   * Resolves `gaveUp` when all the partitions that a consumer has yet to finish are unavailable.
   *
   * @param getIdleMs Returns how long the command has been waiting for a record.
   */
  watch(consumer: Consumer, getIdleMs: () => number): { gaveUp: Promise<void>; cancel(): void } {
    let cancelTimer = () => {};
    let isCancelled = false;
    const waitForStall = async () => {
      while (!isCancelled) {
        await new Promise<void>((resolve) => {
          cancelTimer = this.#session.clock.schedule(CHECK_INTERVAL_MS, resolve);
        });
        const isStalled = () =>
          !isCancelled && consumer.status().error && getIdleMs() >= MIN_IDLE_MS;
        const gaps = isStalled() && await this.#explainStall(consumer, getIdleMs);
        if (!gaps || !isStalled()) continue;
        for (const [key, gap] of gaps) this.#gaps.set(key, gap);
        return;
      }
    };
    return {
      gaveUp: waitForStall(),
      cancel() {
        isCancelled = true;
        cancelTimer();
      },
    };
  }

  /** Returns a line for each cause of missing records. */
  describeGaps(): string[] {
    const gaps = Array.from(this.#gaps, ([key, { offset, error }]) => (
      { name: offset === undefined ? key : `${key} from offset ${offset}`, error }
    ));
    const held = Array.from(this.#heldBack, ([key, offset]) => `${key} from offset ${offset}`);
    const transaction = `An open transaction holds back the records of ${held.join(", ")}. ` +
      "To include them, and aborted ones, add --command-property isolation.level=read_uncommitted.";
    return [...describeFailures("read", gaps), ...held.length > 0 ? [transaction] : []];
  }

  close(): Promise<void> {
    return this.#admin.close();
  }

  async #load({ topics = [], partitions, isolationLevel }: ConsumerOptions): Promise<void> {
    const reader = this.#admin.createReader(this.#timeoutMs);
    if (partitions) this.#partitions = partitions;
    else {
      const metadata = await reader.retry(() => fetchMetadata(reader, topics as string[]));
      // The consumer waits for a new topic, and reports one that is missing or denied.
      if (metadata.topics.some(({ errorCode }) => errorCode)) return;
      this.#partitions = metadata.topics.flatMap((it) => selectPartitions(toDescription(it)))
        .map(({ topic, partition }) => ({ topic, partition }));
    }
    for (const [key, end] of await reader.findOffsets(this.#partitions, OffsetSpec.LATEST)) {
      if (end instanceof ClientError) this.#gaps.set(key, { error: end });
      else this.#ends.set(key, end);
    }
    if (isolationLevel !== "read_uncommitted") await this.#awaitTransactions(reader);
  }

  /**
   * Waits for open transactions to end. A busy topic always has one, so only a lasting one is a
   * gap.
   */
  async #awaitTransactions(reader: BestEffortReader): Promise<void> {
    const { clock } = this.#session;
    const deadlineMs = clock.nowMs() + reader.waitMs;
    let pending = this.#partitions.filter((it) => this.#ends.has(formatPartition(it)));
    for (let attempts = 0;; attempts++) {
      const { READ_COMMITTED } = IsolationLevel;
      const stable = await reader.findOffsets(pending, OffsetSpec.LATEST, READ_COMMITTED);
      this.#heldBack.clear();
      for (const [key, offset] of stable) {
        if (offset instanceof ClientError) this.#gaps.set(key, { error: offset });
        else if (offset < this.#ends.get(key)!) this.#heldBack.set(key, offset);
      }
      pending = pending.filter((it) => this.#heldBack.has(formatPartition(it)));
      if (pending.length === 0 || clock.nowMs() >= deadlineMs) break;
      await reader.backOff(attempts, deadlineMs - clock.nowMs());
    }
    for (const [key, offset] of this.#heldBack) this.#ends.set(key, offset);
  }

  /**
   * Returns a gap for each unfinished partition, unless one of them may still be read. The consumer
   * can also be waiting for records that are newer than the command, which are no gap. A quota or a
   * narrow link stalls a consumer too, so a leader that responds is waited for, as long as it has not
   * rejected the Fetch.
   */
  async #explainStall(
    consumer: Consumer,
    getIdleMs: () => number,
  ): Promise<Map<string, Gap> | undefined> {
    const unfinished = consumer.assignment().filter((it) => {
      const end = this.#ends.get(formatPartition(it));
      return end === undefined ? it.lag !== 0n : (it.position ?? -1n) < end;
    });
    const reader = this.#admin.createReader(this.#timeoutMs);
    const ends = await reader.findOffsets(unfinished, OffsetSpec.LATEST).catch(toClientError);
    const { error: stall } = consumer.status();
    const isRejected = stall?.errorCode !== undefined && getIdleMs() >= MIN_IDLE_MS + reader.waitMs;
    const gaps = new Map<string, Gap>();
    for (const partition of unfinished) {
      const key = formatPartition(partition);
      const end = ends instanceof ClientError ? ends : ends.get(key);
      const error = end instanceof ClientError ? end : isRejected && stall;
      if (!error) return undefined;
      gaps.set(key, { offset: partition.position, error });
    }
    return gaps;
  }
}
