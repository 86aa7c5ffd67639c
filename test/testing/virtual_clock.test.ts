import { describe, expect, it } from "vitest";
import { VirtualClock } from "kafka-wire/testing";
import { nextTurn } from "../support/promises.ts";

/** Returns a function that schedules named timers, and a log of when they fired. */
function trackTimers(
  clock: VirtualClock,
): { at(delayMs: number, name: string): () => void; log: string[] } {
  const log: string[] = [];
  return {
    log,
    at: (delayMs, name) => clock.schedule(delayMs, () => log.push(`${clock.nowMs()} ${name}`)),
  };
}

const wait = (clock: VirtualClock, ms: number) =>
  new Promise<void>((resolve) => clock.schedule(ms, resolve));

describe("VirtualClock", () => {
  it("does not advance by itself", async () => {
    const clock = new VirtualClock({ nowMs: 1000 });
    const { log, at } = trackTimers(clock);
    at(1, "a");
    for (let i = 0; i < 1000; i++) await undefined;
    expect([clock.nowMs(), log, clock.pending]).toEqual([1000, [], 1]);
  });
  it("advance() fires timers by due time and then in scheduling order", async () => {
    const clock = new VirtualClock();
    const { log, at } = trackTimers(clock);
    at(30, "late");
    at(10, "first");
    at(10, "second");
    at(20, "middle");
    at(31, "later");
    await clock.advance(30);
    expect(log).toEqual(["10 first", "10 second", "20 middle", "30 late"]);
    expect([clock.nowMs(), clock.pending]).toEqual([30, 1]);
  });
  it("does not fire a cancelled timer, and ignores repeated cancellation", async () => {
    const clock = new VirtualClock();
    const { log, at } = trackTimers(clock);
    const cancel = at(10, "a");
    at(10, "b");
    cancel();
    cancel();
    await clock.advance(10);
    cancel();
    expect([log, clock.pending]).toEqual([["10 b"], 0]);
  });
  it("lets a timer schedule and cancel other timers during advance()", async () => {
    const clock = new VirtualClock();
    const { log, at } = trackTimers(clock);
    const cancel = at(20, "never");
    clock.schedule(10, () => {
      cancel();
      at(5, "new");
    });
    await clock.advance(100);
    expect(log).toEqual(["15 new"]);
  });
  it("lets promises settle before, between and after timers", async () => {
    const clock = new VirtualClock();
    const log: string[] = [];
    const walk = async () => {
      for (let i = 0; i < 3; i++) {
        await wait(clock, 10);
        for (let hop = 0; hop < 50; hop++) await undefined; // Below the clock's idle threshold.
        log.push(`${clock.nowMs()}`);
      }
    };
    const walking = walk();
    await clock.advance(30);
    expect(log).toEqual(["10", "20", "30"]);
    await walking;
  });
  it("keeps waiting for a promise chain while it uses the clock", async () => {
    const clock = new VirtualClock();
    let isDone = false;
    (async () => {
      for (let hop = 0; hop < 10_000; hop++) {
        await undefined;
        if (hop % 90 === 0) clock.nowMs();
      }
      isDone = true;
    })();
    await clock.advance(1);
    expect(isDone).toBe(true);
  });
  it("run() advances until the promise settles", async () => {
    const clock = new VirtualClock();
    const twice = async () => {
      await wait(clock, 86_400);
      await wait(clock, 600);
      return "done";
    };
    expect(await clock.run(twice())).toBe("done");
    expect(clock.nowMs()).toBe(87_000);
  });
  it("run() does not advance for a promise that needs no timer", async () => {
    const clock = new VirtualClock();
    const { log, at } = trackTimers(clock);
    at(1, "a");
    expect(await clock.run(Promise.resolve(1))).toBe(1);
    expect([log, clock.nowMs()]).toEqual([[], 0]);
  });
  it("run() rejects with the promise's error", async () => {
    const clock = new VirtualClock();
    const failing = wait(clock, 5).then(() => Promise.reject(new Error("no")));
    await expect(clock.run(failing)).rejects.toThrow(new Error("no"));
  });
  it("run() throws if the promise is pending and no timer is scheduled", async () => {
    const clock = new VirtualClock();
    await expect(clock.run(new Promise(() => {}))).rejects.toThrow(
      new Error(
        "The promise is pending but no timer is scheduled. If it waits for real I/O, set the clock's `settle` option.",
      ),
    );
  });
  it("run() throws when the time limit is reached", async () => {
    const clock = new VirtualClock();
    const again = () => void clock.schedule(60_000, again);
    again();
    await expect(clock.run(new Promise(() => {}), 600_000)).rejects.toThrow(
      new Error("The promise did not settle within 600000 ms of virtual time."),
    );
    expect(clock.nowMs()).toBe(600_000);
  });
  it("advance() rejects with the error of a timer and stops at its time", async () => {
    const clock = new VirtualClock();
    clock.schedule(5, () => {
      throw new Error("thrown");
    });
    await expect(clock.advance(10)).rejects.toThrow(new Error("thrown"));
    expect(clock.nowMs()).toBe(5);
  });
  it("schedule() rejects delays outside the range of setTimeout", () => {
    for (const delayMs of [0, -1, 0.5, NaN, 2_147_483_648, Infinity]) {
      expect(() => new VirtualClock().schedule(delayMs, () => {}))
        .toThrow(new RangeError(`The delay must be from 1 to 2147483647 ms, but is ${delayMs}.`));
    }
  });
  it("never goes backwards, even with concurrent advance() calls", async () => {
    const clock = new VirtualClock();
    await expect(clock.advance(-1)).rejects.toThrow(
      new RangeError("Cannot advance by -1 ms: time cannot go backwards."),
    );
    const longer = clock.advance(100);
    await Promise.all([longer, clock.advance(10)]);
    expect(clock.nowMs()).toBe(100);
  });
  it("waits for real asynchronous work with the settle option", async () => {
    const hashed = crypto.subtle.digest("SHA-256", new Uint8Array(1000));
    const clock = new VirtualClock({ settle: () => hashed.then(nextTurn) });
    const { byteLength } = await clock.run(wait(clock, 10).then(() => hashed));
    expect(byteLength).toBe(32);
  });
});
