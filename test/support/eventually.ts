const POLL_INTERVAL_MS = 20;

/**
 * Retries `check` until it succeeds, and rethrows its last error after `timeoutMs`. This replaces
 * `vi.waitFor`, which is not available on Deno.
 */
export async function eventually<T>(check: () => T | Promise<T>, timeoutMs = 30_000): Promise<T> {
  const deadlineMs = performance.now() + timeoutMs;
  for (;;) {
    try {
      return await check();
    } catch (error) {
      if (performance.now() > deadlineMs) throw error;
    }
    await new Promise((resolve) => setTimeout(resolve, POLL_INTERVAL_MS));
  }
}
