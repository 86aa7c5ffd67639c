import type { OffsetChange, Progress } from "../../../analysis/offsets/types.ts";
import { getFinishedOffset, getGroup, getLag } from "../../../analysis/traffic/consumers.ts";
import type { Traffic } from "../../../analysis/traffic/traffic.ts";

/** The limit on samples. Beyond it, the interval grows so that half as many remain. */
const MAX_SAMPLES = 1_000;
const FIRST_INTERVAL_SECONDS = 0.01;
/** A sample keeps only the largest lags. */
const MAX_LAGS = 50;

/** The lag of a group, or of a client without one, on all partitions of a topic. */
export interface TopicLag {
  readonly field: "group" | "client";
  readonly consumer: string;
  readonly topic: string;
  readonly lag: number;
}

/** The lags from a time on, in seconds from the first packet. */
export interface LagSample {
  readonly seconds: number;
  readonly lags: readonly TopicLag[];
  /** The parts of `lags` that may have existed before, but that no earlier sample could show. */
  readonly discoveries: readonly TopicLag[];
}

/** A sample whose lags are each named by one of their partitions. */
interface RawSample {
  readonly seconds: number;
  readonly lags: readonly { readonly progress: Progress; lag: number }[];
}

/** Lag that came to light late. A member can commit or retry far below what it has fetched. */
interface Discovery {
  readonly seconds: number;
  readonly progress: Progress;
  readonly lag: number;
  /** False if the lag was known before, and has turned out to count from a lower offset. */
  readonly isFirst: boolean;
}

/**
 * Samples the lag of consumers while a capture is read, because the model has only the latest. The
 * lags get their names when they are read, because a group or a topic's name can appear late.
 */
export class LagHistory {
  readonly #traffic: Traffic;
  #samples: RawSample[] = [];
  readonly #discoveries: Discovery[] = [];
  /** The offset from which each lag counts, until the committed offset is known. */
  readonly #estimates = new WeakMap<Progress, number | "committed">();
  #intervalSeconds = FIRST_INTERVAL_SECONDS;
  #now = 0;
  /** The times of the first and the last change since the last sample. */
  #changes: { readonly from: number; to: number } | undefined;

  constructor(traffic: Traffic) {
    this.#traffic = traffic;
    traffic.observe({
      onEvent: (_event, time) => this.#advance(time),
      onOffsets: (change) => {
        this.#discover(change);
        this.#changes ??= { from: this.#now, to: 0 };
        this.#changes.to = this.#now;
      },
    });
  }

  /** Returns the samples so far, in order. */
  read(): readonly LagSample[] {
    const latest = this.#changes ? [this.#sample(this.#changes.to)] : [];
    const name = ({ progress, lag }: RawSample["lags"][number]) => ({
      ...identify(progress),
      lag,
    });
    let next = 0;
    return [...this.#samples, ...latest].map(({ seconds, lags }) => {
      const first = next;
      while (this.#discoveries[next]?.seconds! <= seconds) next++;
      // Without a group, the lag counts from the position, and a seek really changes it.
      const discoveries = this.#discoveries.slice(first, next)
        .filter(({ isFirst, progress }) => isFirst || identify(progress).field === "group").map(
          name,
        );
      return { seconds, lags: lags.map(name), discoveries };
    });
  }

  #discover(change: OffsetChange): void {
    if (change.type === "merge" && !this.#estimates.has(change.progress)) {
      const estimate = this.#estimates.get(change.from);
      if (estimate !== undefined) this.#estimates.set(change.progress, estimate);
    }
    for (const progress of "log" in change ? change.log.consumers.values() : [change.progress]) {
      const estimate = this.#estimates.get(progress);
      if (estimate === "committed") continue;
      const [offset, { endOffset }] = [getFinishedOffset(progress), progress.log];
      if (offset === undefined || endOffset === undefined) continue;
      this.#estimates.set(progress, progress.committed === undefined ? offset : "committed");
      const lag = (estimate ?? endOffset) - offset;
      const isFirst = estimate === undefined;
      if (lag > 0) this.#discoveries.push({ seconds: this.#now, progress, lag, isFirst });
    }
  }

  #advance(time: number): void {
    // Packets are not always in order, but the samples must be.
    this.#now = Math.max(this.#now, time);
    if (!this.#changes || this.#now < this.#changes.from + this.#intervalSeconds) return;
    this.#samples.push(this.#sample(this.#changes.to));
    this.#changes = undefined;
    if (this.#samples.length > MAX_SAMPLES) this.#thinOut();
  }

  #thinOut(): void {
    const span = this.#samples.at(-1)!.seconds - this.#samples[0]!.seconds;
    this.#intervalSeconds = Math.max(span / (MAX_SAMPLES / 2), this.#intervalSeconds);
    const slots = this.#samples.map(({ seconds }) => Math.floor(seconds / this.#intervalSeconds));
    this.#samples = this.#samples.filter((_, i) => slots[i] !== slots[i + 1]);
  }

  #sample(seconds: number): RawSample {
    const totals = new Map<string, RawSample["lags"][number]>();
    for (const progress of this.#traffic.offsets.listProgress()) {
      const { lag } = getLag(progress) ?? {};
      if (lag === undefined) continue;
      const key = JSON.stringify(identify(progress));
      if (!totals.has(key)) totals.set(key, { progress, lag: 0 });
      totals.get(key)!.lag += lag;
    }
    return { seconds, lags: [...totals.values()].sort((a, b) => b.lag - a.lag).slice(0, MAX_LAGS) };
  }
}

function identify(progress: Progress): Omit<TopicLag, "lag"> {
  if (progress.mergedInto) return identify(progress.mergedInto);
  const [group, { topic }] = [getGroup(progress), progress.log];
  return group === undefined
    ? { field: "client", consumer: progress.client?.clientId ?? "", topic }
    : { field: "group", consumer: group, topic };
}
