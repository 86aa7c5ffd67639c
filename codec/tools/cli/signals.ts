import process from "node:process";

const SIGNALS = ["SIGINT", "SIGTERM"] as const;

/**
 * Calls `start`, and then waits for SIGINT or SIGTERM. A signal is never missed, so `start` can
 * announce that a server is ready. It can end the wait with an error by calling `fail`.
 */
export async function runUntilSignal(
  start: (fail: (error: unknown) => void) => Promise<void>,
): Promise<void> {
  let stop = () => {};
  try {
    await new Promise<void>((resolve, reject) => {
      stop = resolve;
      for (const signal of SIGNALS) process.on(signal, stop);
      start(reject).catch(reject);
    });
  } finally {
    for (const signal of SIGNALS) process.off(signal, stop);
  }
}
