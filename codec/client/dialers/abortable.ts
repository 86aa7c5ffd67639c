/**
 * Waits for `work`, or rejects with the signal's reason as soon as the signal aborts.
 *
 * @param cleanUp Called if the signal aborts first or `work` rejects.
 */
export async function abortable<T>(
  signal: AbortSignal,
  work: Promise<T>,
  cleanUp: () => unknown,
): Promise<T> {
  let onAbort = () => {};
  const aborted = new Promise<never>((_, reject) => {
    onAbort = () => reject(signal.reason);
    signal.addEventListener("abort", onAbort);
    if (signal.aborted) onAbort();
  });
  try {
    return await Promise.race([aborted, work]);
  } catch (error) {
    cleanUp();
    throw error;
  } finally {
    signal.removeEventListener("abort", onAbort);
  }
}
