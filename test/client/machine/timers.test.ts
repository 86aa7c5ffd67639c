import { describe, expect, it } from "vitest";
import { Timers } from "../../../codec/client/machine/timers.ts";

const names = ["first", "second", "third"] as const;

describe("Timers", () => {
  it("fire by deadline, and in the order of their names if the deadlines are equal", () => {
    const timers = new Timers(names);
    timers.set("third", 5);
    timers.set("second", 7);
    timers.set("first", 7);
    expect([timers.due(6), timers.due(6), timers.due(7), timers.due(7), timers.due(7)]).toEqual(
      ["third", undefined, "first", "second", undefined],
    );
  });
  it("fire exactly at their deadline", () => {
    const timers = new Timers(names);
    timers.set("first", 5);
    expect([timers.due(4), timers.due(5)]).toEqual([undefined, "first"]);
  });
  it("report the earliest deadline", () => {
    const timers = new Timers(names);
    expect(timers.deadlineMs).toBe(Infinity);
    timers.set("second", 5);
    expect([timers.deadlineMs, timers.at("second")]).toEqual(
      [5, 5],
    );
    timers.clear("second", "first");
    expect(timers.deadlineMs).toBe(Infinity);
  });
  it("fire in the order of their deadlines after they have been postponed", () => {
    const timers = new Timers(names);
    timers.set("third", 5);
    timers.set("second", 6);
    timers.set("first", 40);
    timers.hold(["second", "third"], 50);
    expect(timers.deadlineMs).toBe(40);
    expect([timers.due(49), timers.due(49), timers.due(50), timers.due(50)]).toEqual(
      ["first", undefined, "third", "second"],
    );
  });
});
