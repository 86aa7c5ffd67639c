/**
 * Returns a function that tests host names against a glob. `*` matches any characters within one
 * label, and `**` matches one or more labels.
 *
 * It does not build a regular expression, which could backtrack exponentially. The time is at most
 * proportional to the length of the glob times the length of the name.
 */
export function compileGlob(glob: string): (name: string) => boolean {
  // In `matchesSequence`, "**" matches zero or more labels. To require at least one, put a "*"
  // before it, which matches exactly one label.
  const patterns = glob.split(".").flatMap((label) => label === "**" ? ["*", "**"] : [label]);
  return (name) => matchesSequence(patterns, name.split("."), "**", matchesLabel);
}

function matchesLabel(pattern: string, label: string): boolean {
  return matchesSequence(pattern, label, "*", (expected, actual) => expected === actual);
}

/**
 * Matches a sequence of labels or characters against a pattern in which `wildcard` matches zero or
 * more items.
 *
 * After a mismatch, it goes back to the most recent wildcard and lets it consume one more item.
 * Earlier wildcards never need to be revisited, because the latest can absorb whatever they could.
 */
function matchesSequence(
  pattern: ArrayLike<string>,
  items: ArrayLike<string>,
  wildcard: string,
  matchesItem: (pattern: string, item: string) => boolean,
): boolean {
  let patternIndex = 0;
  let itemIndex = 0;
  let retry: { patternIndex: number; itemIndex: number } | undefined;
  while (itemIndex < items.length) {
    const expected = pattern[patternIndex];
    if (expected === wildcard) {
      patternIndex++;
      retry = { patternIndex, itemIndex };
    } else if (expected !== undefined && matchesItem(expected, items[itemIndex]!)) {
      patternIndex++;
      itemIndex++;
    } else if (retry) {
      retry.itemIndex++;
      ({ patternIndex, itemIndex } = retry);
    } else {
      return false;
    }
  }
  while (pattern[patternIndex] === wildcard) patternIndex++;
  return patternIndex === pattern.length;
}
