// The controller confirms a change when it is in its log; each broker acts on it some time later.

const LIMIT_MS = 30_000;
const PAUSE_MS = 20;

/** Repeats a check until it holds, or throws its last failure. Tests on Deno have no `vi.waitFor`. */
export async function eventually<T>(check: () => Promise<T>): Promise<T> {
  const deadlineMs = performance.now() + LIMIT_MS;
  for (;;) {
    try {
      return await check();
    } catch (error) {
      if (performance.now() > deadlineMs) throw error;
    }
    await new Promise((resolve) => setTimeout(resolve, PAUSE_MS));
  }
}
