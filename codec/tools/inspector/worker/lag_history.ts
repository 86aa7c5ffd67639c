import type { Progress } from "../../../analysis/offsets/types.ts";
import { getGroup, getLag } from "../../../analysis/traffic/consumers.ts";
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
}

/** A sample whose lags are each named by one of their partitions. */
interface RawSample {
  readonly seconds: number;
  readonly lags: readonly { readonly progress: Progress; lag: number }[];
}

/**
 * Samples the lag of consumers while a capture is read, because the model has only the latest. The
 * lags get their names when they are read, because a group or a topic's name can appear late.
 */
export class LagHistory {
  readonly #traffic: Traffic;
  #samples: RawSample[] = [];
  #intervalSeconds = FIRST_INTERVAL_SECONDS;
  #now = 0;
  /** The times of the first and the last change since the last sample. */
  #changes: { readonly from: number; to: number } | undefined;

  constructor(traffic: Traffic) {
    this.#traffic = traffic;
    traffic.observe({
      onEvent: (_event, time) => this.#advance(time),
      onOffsets: () => {
        this.#changes ??= { from: this.#now, to: 0 };
        this.#changes.to = this.#now;
      },
    });
  }

  /** Returns the samples so far, in order. */
  read(): readonly LagSample[] {
    const latest = this.#changes ? [this.#sample(this.#changes.to)] : [];
    return [...this.#samples, ...latest].map(({ seconds, lags }) => ({
      seconds,
      lags: lags.map(({ progress, lag }) => ({ ...identify(progress), lag })),
    }));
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
