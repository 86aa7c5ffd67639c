// Helpers for checking many inputs and reporting all failures at once.

/**
 * Runs `check` on each item, and returns a labelled line for each non-empty result or exception.
 */
export function failures<T>(
  items: readonly T[],
  label: (item: T, index: number) => string,
  check: (item: T) => string,
): string[] {
  return items.flatMap((item, i) => {
    const problem = runCheck(() => check(item));
    return problem === "" ? [] : [`${label(item, i)}: ${problem}`];
  });
}

/** Returns "" if two strings are equal, and otherwise describes the difference. */
export function difference(expected: string, found: string): string {
  return expected === found ? "" : `expected ${expected}, found ${found}`;
}

function runCheck(check: () => string): string {
  try {
    return check();
  } catch (error) {
    return String(error);
  }
}
