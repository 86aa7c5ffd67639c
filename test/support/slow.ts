// A test of a quick file whose name ends in " [slow]" belongs to the slow suite. This lets a long
// sweep stay beside the other tests of its subject, and share their helpers.

const MARK = " [slow]";

/** Returns the end of a test's name, for a sweep of which `npm test` runs only some cases. */
export function slowUnless(isQuick: boolean): string {
  return isQuick ? "" : MARK;
}

export function isMarkedSlow(testName: string): boolean {
  return testName.endsWith(MARK);
}

/** Returns whether the source of a test file marks any of its tests. */
export function hasSlowMarks(source: string): boolean {
  return source.includes(MARK) || source.includes("slowUnless(");
}
