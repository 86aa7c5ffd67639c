/** Longer input is not a typing mistake, and comparing it would take quadratic time. */
const MAX_NAME_LENGTH = 80;
const MAX_SUGGESTIONS = 3;

/** Returns up to three `candidates` that resemble `name`, closest first. Case is ignored. */
export function suggestNames(name: string, candidates: Iterable<string>): string[] {
  if (name.length > MAX_NAME_LENGTH) return [];
  const typed = name.toLowerCase();
  const maxDistance = Math.max(1, typed.length / 3);
  return [...candidates]
    .map((candidate) => {
      const lower = candidate.toLowerCase();
      // A prefix ranks after an exact match and before any misspelling.
      const isPrefix = typed.length > 1 && lower !== typed && lower.startsWith(typed);
      return { candidate, distance: isPrefix ? 0.5 : editDistance(typed, lower) };
    })
    .filter(({ distance }) => distance <= maxDistance)
    .sort((a, b) => a.distance - b.distance)
    .slice(0, MAX_SUGGESTIONS)
    .map(({ candidate }) => candidate);
}

/** Counts the insertions, deletions, replacements and adjacent swaps that turn `a` into `b`. */
function editDistance(a: string, b: string): number {
  let twoRowsUp: number[] = [];
  let previous = Array.from({ length: b.length + 1 }, (_, j) => j);
  for (let i = 1; i <= a.length; i++) {
    const row = [i];
    for (let j = 1; j <= b.length; j++) {
      const replace = previous[j - 1]! + (a[i - 1] === b[j - 1] ? 0 : 1);
      const isSwap = i > 1 && j > 1 && a[i - 1] === b[j - 2] && a[i - 2] === b[j - 1];
      const swap = isSwap ? twoRowsUp[j - 2]! + 1 : Infinity;
      row.push(Math.min(previous[j]! + 1, row[j - 1]! + 1, replace, swap));
    }
    [twoRowsUp, previous] = [previous, row];
  }
  return previous[b.length]!;
}
