// Finds a lag that keeps growing. One burst also raises a lag, so it must have grown in both halves
// of the period.

import type { Moment } from "../traffic/evidence.ts";
import { MIN_TREND_SECONDS } from "./rule.ts";

export const MIN_GROWTH = 20;
/**
 * A lag counts as growing if at least this share of the new work is left undone, and each half of
 * the period has at least this share of the growth.
 */
export const MIN_SHARE = 0.2;
const MAX_SAMPLES = 24;

/** `end` is how much there is to do in all, and `lag` is how much of that is not done. */
export interface Sample extends Moment {
  readonly end: number;
  readonly lag: number;
}

/** A few evenly spaced samples of the whole capture, and the latest. */
export class Series {
  #samples: Sample[] = [];
  #spacing = 1;
  #latest: Sample | undefined;

  get samples(): Sample[] {
    return [...new Set([...this.#samples, ...this.#latest ? [this.#latest] : []])];
  }

  add(sample: Sample): void {
    this.#latest = sample;
    if (sample.time - (this.#samples.at(-1)?.time ?? -Infinity) < this.#spacing) return;
    if (this.#samples.push(sample) < MAX_SAMPLES) return;
    this.#samples = this.#samples.filter((_, index) => index % 2 === 0);
    this.#spacing *= 2;
  }
}

/** Returns the samples from which and up to which the lag has grown, if it has. */
export function findGrowth(
  samples: readonly Sample[],
  minGrowth: number = MIN_GROWTH,
  minShare: number = MIN_SHARE,
): [first: Sample, last: Sample] | undefined {
  const last = samples.at(-1);
  const lowest = Math.min(...samples.map(({ lag }) => lag));
  // The growth began when the lag was last near its lowest value.
  const first = samples.filter(({ lag }) => lag - lowest <= (last!.lag - lowest) / 20).at(-1);
  if (!first || !last || last.time - first.time < MIN_TREND_SECONDS) return undefined;
  const growth = last.lag - first.lag;
  const getDistance = ({ time }: Sample) => Math.abs(time - (first.time + last.time) / 2);
  const halfway = samples.reduce((a, b) => getDistance(b) < getDistance(a) ? b : a);
  const isSteady = Math.min(halfway.lag - first.lag, last.lag - halfway.lag) >= MIN_SHARE * growth;
  const isLarge = growth >= Math.max(minGrowth, minShare * (last.end - first.end));
  return isSteady && isLarge ? [first, last] : undefined;
}
