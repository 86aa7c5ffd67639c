// A test of a quick file whose name ends in " [slow]" belongs to the slow suite. This lets a long
// sweep stay beside the other tests of its subject, and share their helpers.

const MARK = " [slow]";

/** Returns the end of a test's name, for a sweep of which `npm test` runs only some cases. */
export function slowUnless(isQuick: boolean): string {
  return isQuick ? "" : MARK;
}

/**
 * Splits the cases of a sweep between two tests. `npm test` gets the first case and every `step`th
 * after it, and the slow suite gets the others. Each part comes with the end of its test's name.
 */
export function splitSweep<Case>(
  cases: readonly Case[],
  step: number,
): [mark: string, cases: Case[]][] {
  return [
    [" (a sample)", cases.filter((_, i) => i % step === 0)],
    [MARK, cases.filter((_, i) => i % step !== 0)],
  ];
}

export function isMarkedSlow(testName: string): boolean {
  return testName.endsWith(MARK);
}

/** Returns whether the source of a test file marks any of its tests. */
export function hasSlowMarks(source: string): boolean {
  return source.includes(MARK) || /\b(slowUnless|splitSweep)\(/.test(source);
}
