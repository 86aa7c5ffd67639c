/** Returns a function that runs `task` in a microtask, once for all calls until then. */
export function coalesce(task: () => void): () => void {
  let isScheduled = false;
  return () => {
    if (isScheduled) return;
    isScheduled = true;
    // Fake timers can drop the callbacks of `queueMicrotask`, but not those of a promise.
    void Promise.resolve().then(() => {
      isScheduled = false;
      task();
    });
  };
}
