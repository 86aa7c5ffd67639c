import type { Duplex } from "./dialer.ts";

const released = /* @__PURE__ */ new WeakSet<Duplex>();

/**
 * Closes a duplex, at most once. This cannot close a stream that is locked, so the caller
 * must also close the reader and the writer that it holds.
 */
export async function release(duplex: Duplex): Promise<void> {
  // A custom dialer can return anything.
  if (typeof duplex !== "object" || duplex === null || released.has(duplex)) return;
  released.add(duplex);
  await Promise.all([
    ignoreErrors(() => duplex.readable.cancel()),
    ignoreErrors(() => duplex.writable.abort()),
    ignoreErrors(() => duplex.close?.()),
  ]);
}

export async function ignoreErrors(cleanUp: () => unknown): Promise<void> {
  try {
    await cleanUp();
  } catch {
    // The connection is being discarded, so the error is ignored.
  }
}
