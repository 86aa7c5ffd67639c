import { describe, expect, it } from "vitest";
import { abortable } from "../../../codec/client/dialers/abortable.ts";
import { getMessage } from "./probe.ts";

/** Counts the listeners of a signal. */
function countListeners(
  controller: AbortController,
): { signal: AbortSignal; listeners: () => number } {
  const { signal } = controller;
  let listeners = 0;
  const add = signal.addEventListener.bind(signal);
  const remove = signal.removeEventListener.bind(signal);
  signal.addEventListener = (...args: Parameters<typeof add>) => {
    listeners++;
    add(...args);
  };
  signal.removeEventListener = (...args: Parameters<typeof remove>) => {
    listeners--;
    remove(...args);
  };
  return { signal, listeners: () => listeners };
}

describe("abortable", () => {
  it("returns the result without cleaning up, even if the signal aborts later", async () => {
    const controller = new AbortController();
    const { signal, listeners } = countListeners(controller);
    let cleanups = 0;
    expect(await abortable(signal, Promise.resolve(7), () => cleanups++)).toBe(7);
    expect(listeners()).toBe(0);
    controller.abort();
    await Promise.resolve();
    expect(cleanups).toBe(0);
  });

  it("cleans up and rethrows when the work rejects", async () => {
    const { signal, listeners } = countListeners(new AbortController());
    let cleanups = 0;
    const failing = abortable(signal, Promise.reject(new Error("no")), () => cleanups++);
    expect(await getMessage(failing)).toBe("no");
    expect([cleanups, listeners()]).toEqual([1, 0]);
  });

  it("cleans up and ignores the work once the signal aborts", async () => {
    const controller = new AbortController();
    const { signal, listeners } = countListeners(controller);
    let cleanups = 0;
    let fail = (_: Error) => {};
    const work = new Promise<never>((_, reject) => fail = reject);
    const aborted = getMessage(abortable(signal, work, () => cleanups++));
    controller.abort(new Error("enough"));
    expect(await aborted).toBe("enough");
    expect([cleanups, listeners()]).toEqual([1, 0]);
    fail(new Error("ignored"));
    await Promise.resolve();
  });

  it("cleans up and rejects if the signal is already aborted", async () => {
    let cleanups = 0;
    const signal = AbortSignal.abort(new Error("before"));
    expect(await getMessage(abortable(signal, new Promise(() => {}), () => cleanups++))).toBe(
      "before",
    );
    expect(cleanups).toBe(1);
  });
});
