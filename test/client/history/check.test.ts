import { describe, expect, it } from "vitest";
import { ErrorCode } from "kafka-wire";
import { checkHistory } from "./check.ts";
import type { Failure, Group, Observation } from "./history.ts";

const HERE = { topic: "in", partition: 0 };
const GROUP = { name: "g", topics: ["in"] };

/** Each letter is a record whose ID is that letter. A capital stands for an aborted record. */
function toLog(topic: string, letters: string) {
  const records = [...letters].map((letter, offset) => {
    const id = letter.toLowerCase();
    return {
      offset,
      id: topic === "in" ? id : `${offset}`,
      source: id,
      isCommitted: id === letter,
    };
  });
  return { topic, partition: 0, records };
}

function check(log: string, observations: Observation[], groups: Group[] = [], output = "") {
  const logs = [toLog("in", log), toLog("out", output)];
  const events = [...logs[1]!.records.map(({ id }) => send(id)), ...observations]
    .map((event, atMs) => ({ ...event, atMs }));
  // The order of the list does not matter, as when it comes from several processes.
  const violations = checkHistory({ events: events.reverse(), logs, groups });
  return [...new Set(violations.map(({ kind }) => kind))];
}

function checkGroup(log: string, observations: Observation[], group = {}, output = "") {
  const sends = [...log.toLowerCase()].map((id) => send(id));
  return check(log, [...sends, own("assigned"), ...observations], [{ ...GROUP, ...group }], output);
}

function send(id: string, more = {}): Observation {
  return { type: "send", client: "p", id, ...more };
}

function write(id: string, offset: number, more = {}): Observation[] {
  return [send(id, more), { type: "acknowledged", ...HERE, id, offset }];
}

function own(type: "assigned" | "revoked" | "lost", client = "c"): Observation {
  return { type, client, group: "g", partitions: [HERE] };
}

function read(id: string, offset: number, client = "c"): Observation[] {
  return (["delivered", "finished"] as const)
    .map((type) => ({ type, client, group: "g", ...HERE, id, offset }));
}

function commit(offset: number): Observation {
  return { type: "committed", group: "g", ...HERE, offset };
}

function truncate(id: string, offset: number): Observation {
  return { type: "truncated", ...HERE, offset, endOffset: offset + 1, removed: [{ id, offset }] };
}

describe("checkHistory, for producers", () => {
  const both = [...write("a", 0), ...write("b", 1)];

  it("accepts records that are written once and in order", () => {
    expect(check("ab", both)).toEqual([]);
  });

  it("finds a lost record, unless the test truncated it", () => {
    expect(check("a", both)).toEqual(["lost"]);
    expect(check("a", [...both, truncate("b", 1)])).toEqual([]);
  });

  it("excuses only the records that compaction has removed", () => {
    const events = [...both, { type: "compacted", removed: [{ id: "b", offset: 1 }] } as const];
    expect(check("a", events)).toEqual([]);
    expect(check("", events)).toEqual(["lost"]);
  });

  it("finds duplicated and reordered records of idempotent producers only", () => {
    const swapped = (more = {}) => [...write("a", 1, more), ...write("b", 0, more)];
    expect(check("abb", both)).toEqual(["duplicated"]);
    expect(check("ba", swapped())).toEqual(["reordered"]);
    expect(check("bab", swapped({ isIdempotent: false }))).toEqual([]);
  });

  it("finds a wrong offset and a record that nobody sent", () => {
    expect(check("a", write("a", 1))).toEqual(["wrongOffset"]);
    expect(check("abc", both)).toEqual(["unknownRecord"]);
  });

  it("finds a written record that was reported as not sent", () => {
    const fail = (sent: "no" | "maybe") =>
      check("a", [send("a"), { type: "failed", id: "a", sent }]);
    expect(fail("no")).toEqual(["failedButWritten"]);
    expect(fail("maybe")).toEqual([]);
  });

  it("compares the outcome of a transaction with the log", () => {
    const end = (log: string, outcome: "committed" | "aborted" | "unknown") =>
      check(log, [
        ...write("a", 0, { transaction: "t" }),
        ...write("b", 1, { transaction: "t" }),
        { type: "transactionEnded", transaction: "t", outcome },
      ]);
    expect([end("ab", "committed"), end("AB", "aborted")]).toEqual([[], []]);
    expect([end("ab", "unknown"), end("AB", "unknown")]).toEqual([[], []]);
    expect(end("AB", "committed")).toEqual(["lost"]);
    expect(end("ab", "aborted")).toEqual(["failedButWritten"]);
    expect(end("aB", "unknown")).toEqual(["partialTransaction"]);
  });
});

describe("checkHistory, for the causes of failures", () => {
  const { INVALID_TIMESTAMP, MESSAGE_TOO_LARGE, OUT_OF_ORDER_SEQUENCE_NUMBER } = ErrorCode;
  const DETAILS = {
    topic: "in",
    bytes: 100,
    isInvalid: false,
    deliveryTimeoutMs: 1_000,
    maxBlockMs: 1_000,
    hasFewRetries: false,
  };

  /** Each event takes a millisecond. */
  function fail(id: string, cause: string | number, details = {}, sent: "no" | "maybe" = "no") {
    const error: Failure = {
      ...typeof cause === "string"
        ? { reason: cause }
        : { reason: "ERROR_RESPONSE", errorCode: cause },
      message: "",
      causes: [cause],
      isRetriable: false,
    };
    return [
      send(id, { details: { ...DETAILS, ...details } }),
      { type: "failed", id, sent, error } as const,
    ];
  }

  it("finds a record that times out before its own deadline", () => {
    expect(check("", fail("a", "DELIVERY_TIMEOUT"))).toEqual(["wrongCause"]);
    expect(check("", fail("a", "DELIVERY_TIMEOUT", { deliveryTimeoutMs: 1 }))).toEqual([]);
  });

  it("finds a record that is blamed for the defect or the size of another", () => {
    const limited = { type: "limited", topic: "in", maxMessageBytes: 300 } as const;
    expect(check("", fail("a", INVALID_TIMESTAMP))).toEqual(["wrongCause"]);
    expect(check("", fail("a", INVALID_TIMESTAMP, { isInvalid: true }))).toEqual([]);
    expect(check("", [limited, ...fail("a", MESSAGE_TOO_LARGE)])).toEqual(["wrongCause"]);
    expect(check("", [limited, ...fail("a", MESSAGE_TOO_LARGE, { bytes: 300 })])).toEqual([]);
  });

  it("accepts an obstacle only for its own clients and topic, and after its grace period", () => {
    const block = (more: object) =>
      check("", [
        { type: "blocked", id: "o", clients: ["p"], causes: ["AUTH_FAILED"], ...more },
        ...fail("a", "AUTH_FAILED"),
      ]);
    expect(block({})).toEqual([]);
    for (const more of [{ clients: ["q"] }, { topic: "out" }, { graceMs: { send: 1_000 } }]) {
      expect(block(more)).toEqual(["wrongCause"]);
    }
  });

  it("accepts a gap in the sequence only after another record has failed", () => {
    const behindGap = fail("b", OUT_OF_ORDER_SEQUENCE_NUMBER, {}, "maybe");
    expect(check("", behindGap)).toEqual(["wrongCause"]);
    expect(check("", [...fail("a", INVALID_TIMESTAMP, { isInvalid: true }), ...behindGap])).toEqual(
      [],
    );
  });

  it("accepts an overtaken record only if that partition's log has been truncated", () => {
    const [sent, failed] = fail("a", OUT_OF_ORDER_SEQUENCE_NUMBER);
    const overtaking = write("b", 0, { details: DETAILS });
    const checkAfter = (partition: number, others: Observation[]) => {
      const cut = { type: "truncated", topic: "in", partition, offset: 0, endOffset: 0 } as const;
      const events = [{ ...cut, removed: [] }, sent!, ...others, failed!]
        .map((event) => ({ ...event, atMs: 0 }));
      return checkHistory({ events, logs: [toLog("in", "b")], groups: [] }).map((it) => it.kind);
    };
    expect(checkAfter(0, overtaking)).not.toContain("wrongCause");
    expect(checkAfter(1, overtaking)).toContain("wrongCause");
    expect(checkAfter(0, [])).toContain("wrongCause");
  });
});

describe("checkHistory, for a topic that is created again", () => {
  const deleted = { type: "deleted", topic: "in" } as const;

  /** The old topic has the records x and y, and the new one a and b. */
  function checkBoth(observations: Observation[]) {
    const logs = [{ ...toLog("in", "xy"), endOffset: 2 }, { ...toLog("in", "ab"), generation: 1 }];
    const events = [...[..."xyab"].map((id) => send(id)), own("assigned"), ...observations]
      .map((event, atMs) => ({ ...event, atMs }));
    return [...new Set(checkHistory({ events, logs, groups: [GROUP] }).map(({ kind }) => kind))];
  }

  it("requires the new topic from its start, but not the rest of the old one", () => {
    const before = [...read("x", 0), commit(1), deleted];
    expect(checkBoth([...before, ...read("a", 0), ...read("b", 1)])).toEqual([]);
    expect(checkBoth([...before, ...read("b", 1)])).toEqual(["skipped"]);
  });

  it("accepts that a commit for the old topic misleads the next owner, but not its sender", () => {
    const before = [...read("x", 0), deleted, commit(1)];
    const handOver = [own("revoked"), own("assigned", "d")];
    expect(checkBoth([...before, ...handOver, ...read("b", 1, "d")])).toEqual([]);
    expect(checkBoth([...before, ...read("b", 1)])).toEqual(["skipped"]);
  });
});

describe("checkHistory, for consumers", () => {
  const [a, b] = [read("a", 0), read("b", 1)];
  const handOver = [own("revoked"), own("assigned", "d")];

  it("accepts that a new owner repeats only what was not committed", () => {
    const again = [...read("a", 0, "d"), ...read("b", 1, "d")];
    expect(checkGroup("ab", [...a, ...handOver, ...again, commit(2)])).toEqual([]);
    expect(checkGroup("ab", [...a, commit(1), ...handOver, ...again])).toEqual(["duplicated"]);
  });

  it("finds records that are skipped, reordered or not in the log", () => {
    expect(checkGroup("ab", a)).toEqual(["skipped"]);
    expect(checkGroup("ab", [...b, ...a])).toEqual(["skipped", "reordered"]);
    expect(checkGroup("a", [...a, ...b])).toEqual(["unknownRecord"]);
  });

  it("finds a repeated record, unless the consumer has rewound", () => {
    expect(checkGroup("a", [...a, ...a])).toEqual(["duplicated"]);
    expect(checkGroup("a", [...a, { type: "rewound", client: "c" }, ...a])).toEqual([]);
  });

  it("requires a member to continue exactly where it has sought", () => {
    const seek = (offset: number): Observation => ({
      type: "sought",
      client: "c",
      group: "g",
      ...HERE,
      offset,
    });
    expect(checkGroup("ab", [seek(1), ...b, commit(2)])).toEqual([]);
    expect(checkGroup("ab", [seek(1), ...a, ...b])).toEqual(["reordered"]);
    expect(checkGroup("ab", [...a, ...b, seek(0), ...a, ...b])).toEqual([]);
    expect(checkGroup("ab", [...a, ...b, seek(0), ...b])).toEqual(["skipped"]);
  });

  it("lets a seek to the end skip the records up to the end that the leader has reported", () => {
    const place = { client: "c", group: "g", ...HERE };
    const seek = { type: "sought", ...place, offset: 0, isToEnd: true } as const;
    expect(checkGroup("ab", [seek, { type: "endListed", ...place, offset: 1 }, ...b])).toEqual([]);
    expect(checkGroup("ab", [seek, ...b])).toEqual(["skipped"]);
  });

  it("requires only the committed records of a group that has stopped", () => {
    const copy = (output: string) =>
      checkGroup("ab", [...a, commit(1)], { copiesTo: "out", hasStopped: true }, output);
    expect([copy("a"), copy("")]).toEqual([[], ["lost"]]);
  });

  it("finds an aborted read, unless the group reads uncommitted records", () => {
    expect(checkGroup("Ab", b)).toEqual([]);
    expect(checkGroup("Ab", [...a, ...b])).toEqual(["abortedRead"]);
    expect(checkGroup("Ab", [...a, ...b], { readsUncommitted: true })).toEqual([]);
  });

  it("finds a commit of a record that is still in progress", () => {
    expect(checkGroup("a", [a[0]!, commit(1), a[1]!])).toEqual(["commitBeyondProcessed"]);
  });

  it("requires the records that replace truncated ones", () => {
    const before = [...read("x", 0), truncate("x", 0), commit(1)];
    expect(checkGroup("ab", [...before, ...a, ...b])).toEqual([]);
    expect(checkGroup("ab", [...before, ...b])).toEqual(["skipped"]);
  });

  it("follows a position through several truncations", () => {
    const before = [
      ...read("x", 0),
      ...read("y", 1),
      commit(2),
      truncate("y", 1),
      truncate("x", 0),
    ];
    expect(checkGroup("ab", [...before, ...a, ...b])).toEqual([]);
  });

  it("finds a member that continues after another has taken over", () => {
    const takeOver = [own("assigned", "d"), ...read("a", 0, "d")];
    expect(checkGroup("a", [...takeOver, own("lost")])).toEqual([]);
    expect(checkGroup("a", [...takeOver, ...a])).toEqual(["twoOwners"]);
    expect(checkGroup("a", [own("revoked"), ...a])).toEqual(["twoOwners"]);
  });

  it("requires each input of a copy exactly once in its output", () => {
    const copy = (output: string) => checkGroup("ab", [...a, ...b], { copiesTo: "out" }, output);
    expect([copy("ab"), copy("a"), copy("abb")]).toEqual([[], ["lost"], ["duplicated"]]);
  });

  it("finds a commit that undoes a transaction, unless it was late or follows a seek", () => {
    const copy = (output: string, ...rest: Observation[]) =>
      checkGroup("ab", [...a, ...b, commit(2), ...rest], { copiesTo: "out" }, output);
    const late = { type: "committedLate", group: "g", ...HERE, offset: 1 } as const;
    const seek = { type: "sought", client: "c", group: "g", ...HERE, offset: 1 } as const;
    expect(copy("ab", commit(1))).toEqual(["transactionUndone"]);
    expect(copy("abb", commit(1), late)).toEqual([]);
    expect(copy("aab", commit(1), late)).toEqual(["duplicated"]);
    expect(copy("abb", seek, commit(1))).toEqual([]);
    expect(copy("ab", seek, commit(0))).toEqual(["transactionUndone"]);
  });
});
