const REPEAT_AFTER_MS = 30_000;
const MAX_REMEMBERED = 1_000;

/**
 * Returns a function that passes an error on, unless it did so for the same text a short time ago.
 * During an outage, clients reconnect many times a second.
 */
export function skipRepeats<Problem>(
  print: (problem: Problem) => void,
): (problem: Problem) => void {
  const printedAtMs = new Map<string, number>();
  return (problem) => {
    // Timeouts have jitter, so their lengths differ.
    const key = String(problem).replace(/\d+ ms/g, "");
    const nowMs = performance.now();
    if (nowMs < (printedAtMs.get(key) ?? -Infinity) + REPEAT_AFTER_MS) return;
    if (printedAtMs.size >= MAX_REMEMBERED) printedAtMs.clear();
    printedAtMs.set(key, nowMs);
    print(problem);
  };
}
