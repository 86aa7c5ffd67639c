import { expect, it } from "vitest";
import { ReadScheduler } from "../../codec/testing/network/read_scheduler.ts";

it("ReadScheduler returns to the event loop between slow reads, and keeps their order", () => {
  let nowMs = 0;
  const timers: (() => void)[] = [];
  const scheduler = new ReadScheduler({
    nowMs: () => nowMs,
    schedule(_delayMs, callback) {
      timers.push(callback);
      return () => {};
    },
  });
  const served: string[] = [];
  for (const [name, durationMs] of Object.entries({ a: 0, b: 100, c: 100, d: 0, e: 0 })) {
    scheduler.add(() => {
      served.push(name);
      nowMs += durationMs;
    });
  }
  for (const timer of timers) {
    served.push("|");
    timer();
  }
  expect(served.join("")).toBe("ab|c|de");
});
