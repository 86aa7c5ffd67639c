import { describe, expect, it } from "vitest";
import { checkHistory } from "./check.ts";
import type { HistoryEvent, Observation, Ordering } from "./history.ts";

const HERE = { topic: "in", partition: 0 };
const MEMBER = { client: "c", group: "g" };
/** The keys of the records in the log. */
const KEYS = ["a", "a", "b", null, null];

/** A number stands for a wait of that many milliseconds. */
type Step = Observation | number | readonly Step[];

function check(steps: Step, group = {}): string[] {
  const records = KEYS.map((_, offset) => ({ offset, id: `${offset}`, isCommitted: true }));
  const sends = KEYS.map((key, i) => ({ type: "send", client: "p", id: `${i}`, key } as const));
  const events: HistoryEvent[] = [];
  let atMs = 0;
  const add = (step: Step): void => {
    if (typeof step === "number") atMs += step;
    else if ("type" in step) events.push({ ...step, atMs });
    else step.forEach(add);
  };
  add([sends, own("assigned"), steps]);
  const groups = [{ name: "g", topics: ["in"], hasStopped: true, ...group }];
  const violations = checkHistory({ events, logs: [{ ...HERE, records }], groups });
  return [...new Set(violations.map(({ kind }) => kind))];
}

function own(type: "assigned" | "revoked"): Observation {
  return { type, ...MEMBER, partitions: [HERE] };
}

function loop(ordering: Ordering, concurrency?: number): Observation {
  return { type: "loopStarted", ...MEMBER, ordering, concurrency };
}

function seek(offset: number, isBack: boolean): Observation {
  return { type: "sought", ...MEMBER, ...HERE, offset, isBack };
}

function commit(offset: number): Observation {
  return { type: "committed", group: "g", ...HERE, offset };
}

let nextDelivery = 0;

/** Returns what can happen to one delivery of a record. */
function deliver(offset: number, deliveryCount = 1) {
  const common = { ...MEMBER, ...HERE, offset, id: `${offset}`, delivery: nextDelivery++ };
  const start = { type: "delivered", ...common, deliveryCount } as const;
  const finish = { type: "finished", ...common } as const;
  const end = { type: "handlerEnded", ...common, hasFailed: false } as const;
  const retry = { type: "retried", ...common, delayMs: 1_000 } as const;
  return {
    start,
    finish,
    end,
    retry,
    fail: { ...end, hasFailed: true },
    all: [start, finish, end],
  };
}

describe("checkHistory, for a member that records its loops", () => {
  const [a0, a1, b2, none3, none4] = [deliver(0), deliver(1), deliver(2), deliver(3), deliver(4)];
  const byKey = loop("key", 5);
  const again = deliver(0, 2);

  it("accepts only the overlaps that the ordering allows", () => {
    const overlap = (ordering: Ordering) => check([loop(ordering, 5), a0.start, a1.start]);
    expect(overlap("unordered")).toEqual([]);
    for (const it of ["partition", "key", "delivery"] as const) {
      expect(overlap(it)).toEqual(["startedEarly"]);
    }
    expect(check([byKey, a0.start, b2.start, none3.start, none4.start])).toEqual([]);
    expect(check([loop("delivery"), a0.start, a1.start])).toEqual([]);
  });

  it("requires both the end of the handler and the acknowledgement before the key's next", () => {
    expect(check([byKey, a0.all, a1.start])).toEqual([]);
    expect(check([byKey, a0.start, a0.end, a1.start])).toEqual(["startedEarly"]);
    expect(check([byKey, a0.start, a0.finish, a1.start])).toEqual(["startedEarly"]);
  });

  it("finds a record that overtakes another with its key, even one that was finished before", () => {
    const reassigned = [own("revoked"), own("assigned")];
    expect(check([byKey, b2.all, a0.all, a1.all])).toEqual([]);
    expect(check([byKey, a1.all])).toEqual(["skipped"]);
    expect(check([byKey, a0.all, reassigned, a1.all, a0.all])).toEqual(["reordered"]);
  });

  it("finds too many handlers, and a start after one has thrown", () => {
    expect(check([loop("key", 1), a0.start, b2.start])).toEqual(["tooManyHandlers"]);
    expect(check([byKey, a0.start, a0.fail, 1, b2.start])).toEqual(["startedEarly"]);
  });

  it("accepts a repetition only after a retry or in the next loop, and with the next count", () => {
    const retried = [byKey, a0.start, a0.retry, a0.end];
    expect(check([retried, 1_000, again.start])).toEqual([]);
    expect(check([retried, 500, again.start])).toEqual(["startedEarly"]);
    expect(check([retried, 1_000, a0.start])).toEqual(["wrongDeliveryCount"]);
    expect(check([byKey, a0.start, a0.fail, byKey, again.start])).toEqual([]);
    expect(check([byKey, a0.start, a0.end, again.start])).toEqual(["duplicated"]);
    expect(check([byKey, a0.all, byKey, again.start])).toEqual(["duplicated"]);
  });

  it("finds a record that passes a retry, and a commit that does", () => {
    const retried = [a0.start, a0.retry, a0.end];
    expect(check([loop("delivery"), retried, a1.start])).toEqual(["startedEarly"]);
    expect(check([byKey, retried, b2.all, commit(0)])).toEqual([]);
    expect(check([byKey, retried, b2.all, commit(1)])).toContain("commitBeyondProcessed");
  });

  it("keeps the unfinished records through a seek back, and the handlers through any", () => {
    const started = [byKey, a0.start, b2.all];
    expect(check([started, seek(2, true), deliver(2).all, a0.finish, a0.end, a1.all])).toEqual([]);
    expect(check([started, seek(2, true), commit(2)])).toContain("commitBeyondProcessed");
    expect(check([started, seek(4, false), commit(4)])).toEqual([]);
    expect(check([started, seek(0, true), deliver(0).start])).toEqual(["startedEarly"]);
  });

  it("finds a repetition after an undisturbed handover, unless it follows a retry", () => {
    const handOver = (first: Step, isUndisturbed: boolean) =>
      check([byKey, first, b2.all, own("revoked"), own("assigned"), b2.all], { isUndisturbed });
    expect(handOver(a0.all, false)).toEqual([]);
    expect(handOver(a0.all, true)).toEqual(["duplicated"]);
    expect(handOver([a0.start, a0.retry, a0.end], true)).toEqual([]);
  });

  it("finds an undisturbed member that leaves a record waiting", () => {
    const wait = (...steps: Step[]) => check([byKey, steps], { isUndisturbed: true });
    expect(wait(a0.all, 500, a1.start)).toEqual([]);
    expect(wait(a0.all, b2.all, 500, a1.start)).toEqual(["startedLate"]);
    expect(wait(a0.start, a0.retry, a0.end, 1_000, again.start)).toEqual([]);
    expect(wait(a0.start, a0.retry, a0.end, 1_500, again.start)).toEqual(["startedLate"]);
  });
});
