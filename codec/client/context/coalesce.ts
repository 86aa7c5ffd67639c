/**
 * Returns a function that schedules `task` to run in a microtask. However often the function is
 * called before then, `task` runs once.
 */
export function coalesce(task: () => void): () => void {
  let isScheduled = false;
  // Use a promise and not `queueMicrotask`, whose callbacks the fake timers of an application's
  // tests can drop.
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
