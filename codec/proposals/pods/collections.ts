import type { Random } from "../../client/machine/random.ts";

export function addCount(counts: Map<number, number>, brokerId: number, delta: number): void {
  counts.set(brokerId, (counts.get(brokerId) ?? 0) + delta);
}

/** Returns a random index below `length`. For a length of 0, returns 0 and draws no number. */
export function randomIndex(random: Random, length: number): number {
  return length === 0 ? 0 : Math.floor(random.draw() * length);
}

/** Shuffles in place, with the same sequence of swaps as Java's `Collections.shuffle`. */
export function shuffle(items: unknown[], random: Random): void {
  for (let i = items.length - 1; i > 0; i--) {
    const j = randomIndex(random, i + 1);
    [items[i], items[j]] = [items[j], items[i]];
  }
}
