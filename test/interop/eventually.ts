const TIMEOUT_MS = 30_000;
const POLL_INTERVAL_MS = 20;

/**
 * Retries `check` until it succeeds, and rethrows its last error after 30 seconds. This replaces
 * `vi.waitFor`, which is not available on Deno.
 */
export async function eventually<T>(check: () => T | Promise<T>): Promise<T> {
  const deadlineMs = performance.now() + TIMEOUT_MS;
  for (;;) {
    try {
      return await check();
    } catch (error) {
      if (performance.now() > deadlineMs) throw error;
    }
    await new Promise((resolve) => setTimeout(resolve, POLL_INTERVAL_MS));
  }
}
