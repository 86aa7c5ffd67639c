import { describe, expect, it } from "vitest";
import { checkHistory } from "./check.ts";
import type { HistoryEvent, Observation, Ordering } from "./history.ts";

const HERE = { topic: "in", partition: 0 };
const MEMBER = { client: "c", group: "g" };
/** The keys of the records in the log. */
const KEYS = ["a", "a", "b", null, null];

/** A number stands for a wait of that many milliseconds. */
type Step = Observation | number | readonly Step[];

function check(
  steps: Step,
  group = {},
  beforeSends: Step = [],
  afterSends: Step = own("assigned"),
): string[] {
  const records = KEYS.map((_, offset) => ({ offset, id: `${offset}`, isCommitted: true }));
  const sends = KEYS.map((key, i) => ({ type: "send", client: "p", id: `${i}`, key } as const));
  const events: HistoryEvent[] = [];
  let atMs = 0;
  const add = (step: Step): void => {
    if (typeof step === "number") atMs += step;
    else if ("type" in step) events.push({ ...step, atMs });
    else step.forEach(add);
  };
  add([beforeSends, sends, afterSends, steps]);
  const groups = [{ name: "g", topics: ["in"], hasStopped: true, ...group }];
  const violations = checkHistory({ events, logs: [{ ...HERE, records }], groups });
  return [...new Set(violations.map(({ kind }) => kind))];
}

function own(type: "assigned" | "revoked", client = "c"): Observation {
  return { type, ...MEMBER, client, partitions: [HERE] };
}

function loop(ordering: Ordering, concurrency?: number, client = "c"): Observation {
  return { type: "loopStarted", ...MEMBER, client, ordering, concurrency };
}

function seek(offset: number, client = "c"): Observation {
  return { type: "sought", ...MEMBER, client, ...HERE, offset };
}

function position(offset: number, isFinal: boolean): Observation {
  return { type: "position", ...MEMBER, ...HERE, offset, isFinal };
}

function commit(offset: number): Observation {
  return { type: "committed", group: "g", ...HERE, offset };
}

function subscribe(...topics: string[]): Observation {
  return { type: "subscribed", ...MEMBER, topics };
}

let nextDelivery = 0;

/** Returns what can happen to one delivery of a record. */
function deliver(offset: number, deliveryCount = 1, client = "c") {
  const common = { ...MEMBER, client, ...HERE, offset, id: `${offset}`, delivery: nextDelivery++ };
  const start = { type: "delivered", ...common, deliveryCount } as const;
  const finish = { type: "finished", ...common } as const;
  const end = { type: "handlerEnded", ...common, hasFailed: false } as const;
  const retry = { type: "retried", ...common, delayMs: 1_000 } as const;
  return {
    start,
    finish,
    end,
    retry,
    commit: { type: "commitRequested", ...common } as const,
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

  it("finds a record or an assignment of a topic that the member has removed", () => {
    const removed = [byKey, subscribe("other"), 1];
    expect(check([removed, a0.start])).toEqual(["notSubscribed"]);
    expect(check([removed, own("revoked"), own("assigned")])).toEqual(["notSubscribed"]);
    expect(check([removed, subscribe("in"), a0.start])).toEqual([]);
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

  it("drops the unfinished records at a seek, but still waits for their handlers", () => {
    const started = [byKey, a0.start, b2.all];
    expect(check([started, seek(2), deliver(2).all, commit(3)])).toEqual([]);
    expect(check([started, seek(2), a0.finish, a0.end, a1.all])).toEqual(["reordered"]);
    expect(check([started, seek(0), deliver(0).start])).toEqual(["startedEarly"]);
  });

  it("finds a record that starts after the signal of its loop has aborted", () => {
    const aborted = [byKey, a0.all, { type: "loopAborted", ...MEMBER } as const, 1];
    expect(check([aborted, a1.start])).toEqual(["startedEarly"]);
    expect(check([aborted, byKey, a1.start])).toEqual([]);
  });

  it("lets a position pass a record in progress, but not one that awaits its retry", () => {
    expect(check([byKey, a0.start, position(1, false)])).toEqual([]);
    expect(check([byKey, a0.start, a0.retry, position(0, false)])).toEqual([]);
    expect(check([byKey, a0.start, a0.retry, position(1, false)])).toEqual(["wrongPosition"]);
  });

  it("requires the oldest unfinished offset as the position in onPartitionsRevoked", () => {
    const revokeAt = (offset: number) => check([byKey, a0.all, a1.start, position(offset, true)]);
    expect([0, 1, 2].map(revokeAt)).toEqual([["wrongPosition"], [], ["wrongPosition"]]);
    expect(check([byKey, a0.all, seek(0), position(1, true)])).toEqual(["wrongPosition"]);
  });

  it("finds an undisturbed member that leaves a record waiting", () => {
    const wait = (...steps: Step[]) => check([byKey, steps], { isUndisturbed: true });
    expect(wait(a0.all, 500, a1.start)).toEqual([]);
    expect(wait(a0.all, b2.all, 500, a1.start)).toEqual(["startedLate"]);
    expect(wait(a0.start, a0.retry, a0.end, 1_000, again.start)).toEqual([]);
    expect(wait(a0.start, a0.retry, a0.end, 1_500, again.start)).toEqual(["startedLate"]);
  });
});

describe("checkHistory, for a handover", () => {
  const [a0, a1, b2] = [deliver(0), deliver(1), deliver(2)];
  const byKey = loop("key", 5);
  const retried = [a0.start, a0.retry, a0.end];
  const handOver = [own("revoked"), own("assigned", "d"), loop("key", 5, "d")];
  const next = (offset: number) => deliver(offset, 1, "d");
  const checkUndisturbed = (...steps: Step[]) => check(steps, { isUndisturbed: true });

  it("finds a repetition in an undisturbed group, even behind a retry", () => {
    expect(check([byKey, a0.all, b2.all, handOver, next(2).all])).toEqual([]);
    expect(checkUndisturbed(byKey, a0.all, b2.all, handOver, next(2).all)).toEqual(["duplicated"]);
    expect(checkUndisturbed(byKey, retried, b2.all, handOver, next(0).all)).toEqual([]);
    expect(checkUndisturbed(byKey, retried, b2.all, handOver, next(2).all)).toEqual(["duplicated"]);
  });

  it("accepts the repetition of a record that has overtaken an older one with its key", () => {
    const first = [loop("unordered", 5), retried, a1.all, handOver];
    expect(checkUndisturbed(first, next(0).all, next(1).all)).toEqual([]);
  });

  it("finds a repetition by a later owner, unless one has sought meanwhile", () => {
    const first = [byKey, retried, b2.all, handOver];
    const back = [own("revoked", "d"), own("assigned"), deliver(2).all];
    expect(checkUndisturbed(first, back)).toEqual(["duplicated"]);
    expect(checkUndisturbed(first, seek(0, "d"), back)).toEqual([]);
  });

  it("finds a former owner that is still at work, unless its time was cut short", () => {
    const hurried = { type: "hurried", client: "c" } as const;
    const after = [handOver, next(2).start];
    expect(checkUndisturbed(byKey, a0.start, a0.finish, after)).toEqual(["twoOwners"]);
    expect(checkUndisturbed(byKey, a0.start, a0.end, 6_000, after)).toEqual(["twoOwners"]);
    expect(checkUndisturbed(byKey, a0.start, hurried, handOver, next(0).start)).toEqual([]);
  });

  it("accepts that an acknowledgement which holds up no record gets only 5 seconds", () => {
    const abandon = (ms: number) =>
      checkUndisturbed(loop("unordered", 5), a0.start, a0.end, ms, handOver, next(0).all);
    expect(abandon(5_000)).toEqual([]);
    expect(abandon(1_000)).toEqual(["duplicated"]);
  });

  it("finds an owner that repeats a key's older record and skips its newer one", () => {
    const repeatOlder = [handOver, next(0).all];
    expect(check([byKey, a0.all, a1.all, repeatOlder, next(1).all, commit(2)])).toEqual([]);
    expect(check([byKey, a0.all, a1.all, repeatOlder, commit(2)])).toEqual(["skipped"]);
    expect(check([loop("unordered", 5), a0.all, a1.all, repeatOlder, commit(2)])).toEqual([]);
    expect(check([byKey, a0.all, a1.all, a1.commit, repeatOlder, commit(2)])).toEqual([]);
  });

  it("finds a commit that names an unfinished record as finished", () => {
    const naming = { ...commit(0), finished: [{ first: 2, last: 2 }] };
    expect(check([byKey, retried, b2.all, naming])).toEqual([]);
    expect(check([byKey, retried, b2.start, naming])).toEqual(["commitBeyondProcessed"]);
  });

  it("requires every record again after a reset, and none that has expired", () => {
    const reset = { type: "reset", group: "g", ...HERE, offset: 0 } as const;
    const older = [handOver, next(0).all, next(1).all, commit(3)];
    expect(check([byKey, retried, b2.all, older])).toEqual([]);
    expect(check([byKey, retried, b2.all, reset, older])).toContain("commitBeyondProcessed");
    expect(check([byKey, retried, { type: "expired", ...HERE, offset: 2 }, commit(2)])).toEqual([]);
  });

  it("requires the records from the last of two seeks on", () => {
    const read = [byKey, a0.all, a1.all, b2.all];
    expect(check([read, seek(0), seek(1), deliver(1).all])).toEqual([]);
    expect(check([read, seek(0), seek(1), deliver(0).all])).toEqual(["reordered"]);
    expect(check([read, seek(1), seek(0), deliver(1).all])).toEqual(["skipped"]);
  });

  it("finds a record that is delivered while the group's commit lists it", () => {
    const listed = [byKey, retried, b2.all, { ...commit(0), finished: [{ first: 2, last: 2 }] }];
    const replay = deliver(2).all;
    expect(check([listed, seek(2), replay])).toEqual(["listedButDelivered"]);
    expect(check([listed, seek(2), commit(0), replay])).toEqual([]);
    expect(check([listed, { type: "listsIgnored", ...MEMBER }, seek(2), replay])).toEqual([]);
  });

  it("requires the records that a forged list names", () => {
    const forged = { ...commit(0), finished: [{ first: 0, last: 99 }], isForged: true };
    expect(check([byKey, forged, commit(0), a0.all, commit(1)])).toEqual([]);
    expect(check([byKey, forged, commit(1)])).toContain("commitBeyondProcessed");
  });
});

describe("checkHistory, for a member that states how promptly it starts records", () => {
  const [a0, a1, b2] = [deliver(0), deliver(1), deliver(2)];
  const start = (ordering: Ordering, concurrency: number, minRecordsAhead = 100): Step => {
    const expectation = { maxIdleMs: 500, minRecordsAhead };
    return [{ type: "loopStarted", ...MEMBER, ordering, concurrency, expectation }, a0.start];
  };
  const checkCalm = (...steps: Step[]) => check(steps, {}, [{ type: "calm" }]);

  it("finds an idle handler, but only once nothing fails", () => {
    expect(checkCalm(start("key", 2), 300, b2.start)).toEqual([]);
    expect(checkCalm(start("key", 2), 9_000, b2.start)).toEqual(["idleHandler"]);
    expect(check([start("key", 2), 9_000, b2.start])).toEqual([]);
  });

  it("accepts a wait for a handler, for the ordering, and at the partition's limit", () => {
    const rest = [9_000, a0.finish, a0.end, a1.start];
    expect(checkCalm(start("key", 1), rest)).toEqual([]);
    expect(checkCalm(start("partition", 2), rest)).toEqual([]);
    expect(checkCalm(start("key", 2, 2), rest)).toEqual([]);
    expect(checkCalm(start("key", 2, 3), rest)).toEqual(["idleHandler"]);
  });

  it("counts from when a retry is due", () => {
    const retried = [start("partition", 2), 9_000, a0.retry, a0.end];
    expect(checkCalm(retried, 1_200, deliver(0, 2).start)).toEqual([]);
    expect(checkCalm(retried, 2_000, deliver(0, 2).start)).toEqual(["idleHandler"]);
  });
});

describe("checkHistory, for a member that reads batches", () => {
  const OPTIONS = { maxRecords: 3, maxWaitMs: 1_000, concurrency: 2 };
  const expectation = { maxIdleMs: 500, minRecordsAhead: 100, hasAmpleMemory: true };
  const start: Step = {
    type: "loopStarted",
    ...MEMBER,
    ordering: "delivery",
    concurrency: 2,
    expectation,
  };

  function batch(offsets: number[], deliveryCount = 1, options = {}) {
    const subject = { ...MEMBER, batch: nextDelivery++ };
    const records = offsets.map((offset) => deliver(offset, deliveryCount));
    const ended = { type: "batchEnded", ...subject } as const;
    return {
      start: [
        { type: "batchStarted", ...subject, size: offsets.length, ...OPTIONS, ...options } as const,
        records.map((it) => ({ ...it.start, ...subject })),
      ],
      finish: [records.map((it) => [it.finish, it.end]), ended],
      throwAfterLoss: [records.map((it) => ({ ...it.end, hasThrown: true })), ended],
    };
  }

  it("finds a batch that is empty, too large or out of order", () => {
    expect(check([start, batch([0, 1, 2]).start])).toEqual([]);
    expect(check([start, batch([]).start])).toEqual(["wrongBatch"]);
    expect(check([start, batch([0, 1, 2, 3]).start])).toEqual(["wrongBatch"]);
    expect(check([start, batch([1, 0]).start])).toContain("reordered");
  });

  it("finds a partition in two batches, and too many batches", () => {
    const first = batch([0, 1]);
    expect(check([start, first.start, first.finish, batch([2]).start])).toEqual([]);
    expect(check([start, first.start, batch([2]).start])).toEqual(["startedEarly"]);
    expect(check([start, first.start, batch([2], 1, { concurrency: 1 }).start]))
      .toContain("tooManyHandlers");
  });

  it("requires the records of a handler that has thrown again", () => {
    const first = batch([0, 1]);
    const thrown = [start, first.start, first.throwAfterLoss];
    expect(check([thrown, batch([0, 1], 2).start])).toEqual([]);
    expect(check([thrown, batch([2]).start])).toEqual(["startedEarly"]);
  });

  it("accepts only the batch that was filling after its topic was removed", () => {
    const removed = [start, subscribe("other"), 1];
    const first = batch([0, 1]);
    expect(check([removed, first.start])).toEqual([]);
    expect(check([removed, first.start, first.finish, batch([2]).start]))
      .toEqual(["notSubscribed"]);
    expect(check([removed, batch([0], 1, { maxWaitMs: 0 }).start])).toEqual(["notSubscribed"]);
  });

  it("wants a batch to wait until it is full, until maxWaitMs, or until a close or a rebalance", () => {
    const checkWait = (...steps: Step[]) =>
      check(steps, { isUndisturbed: true }, [{ type: "calm" }, start, own("assigned"), 5_000], []);
    expect(checkWait(100, batch([0, 1, 2]).start)).toEqual([]);
    expect(checkWait(1_200, batch([0]).start)).toEqual([]);
    expect(checkWait(100, batch([0]).start)).toEqual(["unfilledBatch"]);
    expect(checkWait(2_000, batch([0]).start)).toEqual(["idleHandler"]);
    expect(checkWait(100, { type: "closed", client: "c" }, batch([0]).start)).toEqual([]);
    expect(checkWait(100, batch([0]).start, own("revoked"))).toEqual([]);
  });
});
