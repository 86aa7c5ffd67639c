import type { Duplex } from "./dialer.ts";

const releases = /* @__PURE__ */ new WeakMap<Duplex, Promise<unknown>>();

/**
 * Closes a duplex, at most once, and waits until it has closed. This cannot close a stream that is
 * locked, so the caller must also close the reader and the writer that it holds.
 */
export async function release(duplex: Duplex): Promise<void> {
  // A custom dialer can return anything.
  if (typeof duplex !== "object" || duplex === null) return;
  const closing = releases.get(duplex) ?? Promise.all([
    ignoreErrors(() => duplex.readable.cancel()),
    ignoreErrors(() => duplex.writable.abort()),
    ignoreErrors(() => duplex.close?.()),
  ]);
  releases.set(duplex, closing);
  await closing;
}

export async function ignoreErrors(cleanUp: () => unknown): Promise<void> {
  try {
    await cleanUp();
  } catch {
    // The connection is being discarded, so the error is ignored.
  }
}
