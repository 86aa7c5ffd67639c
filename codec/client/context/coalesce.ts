/** Returns a function that runs `task` in a microtask, once for all calls until then. */
export function coalesce(task: () => void): () => void {
  let isScheduled = false;
  // Fake timers can drop the callbacks of `queueMicrotask`, but not those of a promise.
  const resolved = Promise.resolve();
  const run = () => {
    isScheduled = false;
    task();
  };
  return () => {
    if (!isScheduled) void resolved.then(run);
    isScheduled = true;
  };
}
