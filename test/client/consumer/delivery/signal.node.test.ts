import { getEventListeners } from "node:events";
import process from "node:process";
import { setImmediate } from "node:timers/promises";
import { describe, expect, it } from "vitest";
import { Deployment, scenario } from "../../../support/kit.ts";
import { range } from "../../../support/lists.ts";

describe("The signal of a record", () => {
  it("can have a listener for each of many handlers without a warning", async () => {
    const warnings: string[] = [];
    const onWarning = ({ name }: Error) => void warnings.push(name);
    process.on("warning", onWarning);
    await new Deployment({}).run(async (t) => {
      t.append(1);
      const { records } = await t.start();
      await t.untilEqual(() => records.length, 1);
      for (const _ of range(0, 1_000)) records[0]!.signal.addEventListener("abort", () => {});
    });
    await setImmediate();
    process.off("warning", onWarning);
    expect(warnings).not.toContain("MaxListenersExceededWarning");
  });
});

describe("The signal of a loop", () => {
  scenario("has no listener left once the loop has ended", async (t) => {
    const { signal } = new AbortController();
    const consumer = await t.connectConsumer({ until: "end" });
    await consumer.forEach(() => {}, { signal });
    expect(getEventListeners(signal, "abort")).toEqual([]);
  });
});
