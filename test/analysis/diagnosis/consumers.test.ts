import { describe, expect, it } from "vitest";
import { ErrorCode } from "kafka-wire";
import { decodeCapture } from "kafka-wire/capture";
import { registry } from "kafka-wire/messages";
import { all, describeCases, type Stage } from "./cases.ts";
import {
  Consumer,
  type ConsumerOptions,
  type FetchOptions,
  loseGroupMessages,
} from "./consumer.ts";
import { BROKER, every, ONE, Scenario, SECOND_BROKER } from "./scenario.ts";

const LOSS = "info incomplete-capture";
const UNCOMMITTED = 'info stuck-consumer: Group "g" has not committed the records that it received';
const SILENT = 'info stuck-consumer: A member of group "g" sends heartbeats but does not fetch';
const NOT_LEADER = { errorCode: ErrorCode.NOT_LEADER_OR_FOLLOWER };
const OUT_OF_RANGE = { errorCode: ErrorCode.OFFSET_OUT_OF_RANGE };

/** Returns a member of group `g` that has found its committed offset. */
function start(s: Scenario, committed = 100, options?: ConsumerOptions): Consumer {
  return new Consumer(s, options).join(0.1).fetchOffset(0.2, committed);
}

/** Fetches from offset 100 again and again. `null` stands for a consumer without a group. */
function loop(count: number, seconds: number, committed: number | null, fetch?: FetchOptions) {
  return (s: Scenario) => {
    const consumer = committed === null ? new Consumer(s) : start(s, committed);
    for (const time of every(seconds / (count - 1), count, 1)) {
      consumer.fetch(time, 100, 105, fetch);
    }
    return consumer;
  };
}

function restart(committed: number): Stage {
  return (s) =>
    every(3, 4).map((time, i) =>
      new Consumer(s, { time, memberId: `m${i}` }).join(time + 0.1, i + 1)
        .fetchOffset(time + 0.2, committed).fetch(time + 1, 100, 105).leave(time + 2)
    );
}

describeCases("a consumer that returns to one offset", {
  "is stuck after three fetches in 2 s": [
    loop(3, 2.1, 100),
    'error stuck-consumer: Group "g" is stuck at offset 100 of orders-0',
  ],
  "is not stuck after two fetches": [loop(2, 5, 100)],
  "is not stuck after nine fetches in less than 2 s": [loop(9, 1.9, 100)],
  "is distinguished from one that never commits": [
    loop(3, 3, -1),
    'error stuck-consumer: Group "g" is stuck at offset 100 of orders-0',
    "info skipped-records",
  ],
  "is only noted without a group": [loop(9, 9, null), "info stuck-consumer"],
  "is accepted if it commits in the end": [(s) => loop(3, 3, 100)(s).commit(4.5, 105)],
  "is stuck if its last transaction may still be aborted": [
    (s) => loop(3, 3, 100)(s).commit(5.9, 105, { txn: "t" }),
    "error stuck-consumer",
  ],
  "is accepted if it commits in a later transaction": [
    (s) => loop(3, 3, 100)(s).commit(6.1, 105, { txn: "t" }),
  ],
  "is accepted if it receives only markers": [loop(10, 3, 100, { batch: "marker" })],
  "is accepted if it receives only aborted records": [loop(10, 3, 100, { batch: "aborted" })],
  "is accepted if it receives only empty batches": [loop(10, 3, 100, { batch: "empty" })],
  "is accepted if the batch fits in the end": [
    (s) => loop(10, 3, null, { batch: "partial" })(s).fetch(5, 100, 105),
  ],
  "is counted at the latest offset to which it returns": [(s) => {
    const consumer = start(s, 90).fetch(0.5, 90, 105).commit(0.6, 100);
    for (const time of every(2, 3, 1)) consumer.fetch(time, 100, 105);
  }, "error stuck-consumer…3 times from offset 100"],
  "is stuck even if messages of its group were lost, because its fetches show it": [
    all(loop(3, 3, 100), loseGroupMessages(2)),
    "error stuck-consumer",
    LOSS,
  ],
  "explains the restarts of its process": [
    restart(100),
    'error stuck-consumer…Related: Group "g" rebalanced',
  ],
  "explains the restarts of a process that never commits": [
    restart(-1),
    'error stuck-consumer: Group "g" is stuck at offset 100 of orders-0…Related: Group "g" rebalanced',
    "info skipped-records",
  ],
  "is no symptom of a quota": [
    (s) => loop(3, 3, 100)(s).link.ping(5, 0.002, 900),
    'error stuck-consumer: Group "g" is stuck at offset 100 of orders-0',
    "warning throttled",
  ],
  "does not take a corrupt batch for one that does not fit": [
    loop(10, 3, null, { batch: "corrupt" }),
    "error corrupt-batch",
  ],
});

/** Commits offset 100 again at each of the times, although it has fetched up to `to`. */
function recommit(times: number[], to = 105, end = to): Stage {
  return (s) => times.reduce((c, time) => c.commit(time, 100), start(s).fetch(1, 100, to, { end }));
}

describeCases("a consumer that commits the same offset", {
  "is stuck after 15 s": [
    recommit([5, 17]),
    'error stuck-consumer: Group "g" is stuck on orders-0 | On orders-0 it has committed offset 100, and the log ends at 105. It stayed there for 16.0 s, while it kept committing that offset.',
  ],
  "is stuck even if messages of its group were lost, because its commits show it": [
    all(recommit([5, 17]), loseGroupMessages(10)),
    "error stuck-consumer",
    LOSS,
  ],
  "is only noted before that": [
    recommit([5, 15]),
    UNCOMMITTED,
  ],
  "is a warning if only the last record is left": [
    recommit([5, 17], 101),
    "warning stuck-consumer…commits the offset after",
  ],
  "is not stuck on a topic that was deleted": [(s) => {
    recommit([5, 17])(s);
    s.bootstrap().metadata(18, { ...ONE, errorCode: ErrorCode.UNKNOWN_TOPIC_OR_PARTITION });
  }],
  "is an error after that": [recommit([5, 21.1]), "error stuck-consumer"],
  "is accepted for less than 9 s": [recommit([5, 9.9]), UNCOMMITTED],
  "is accepted once": [recommit([11]), UNCOMMITTED],
  "is accepted at the end of the log": [recommit([5, 20], 100)],
  "is accepted before 10 offsets that may be markers": [recommit([5, 20], 100, 110)],
  "is not blamed for commits before the records arrived": [
    (s) => start(s).commit(1, 100).commit(2, 100).fetch(3, 100, 105).commit(13, 100),
    UNCOMMITTED,
  ],
});

/** Commits `commits` new offsets, the first after `interval` seconds, and then none for `seconds`. */
function stall(interval: number, seconds: number, commits = 3) {
  return (s: Scenario) =>
    every(1, commits).reduce(
      (consumer, i) => consumer.commit(1 + interval + i / 10, 106 - commits + i),
      start(s).fetch(1, 100, 105),
    ).fetch(2 + interval, 105, 110).stay(1.5, 2 + interval + seconds);
}

function recover(seconds: number) {
  return (s: Scenario) => stall(1, 1)(s).commit(3 + seconds, 110);
}

/** Fetches once, never commits, and stays in its group. */
function idle(seconds: number, fetch?: FetchOptions, options?: ConsumerOptions) {
  return (s: Scenario) => start(s, 100, options).fetch(1, 100, 105, fetch).stay(2, 1 + seconds);
}

/** Partition 0 stalls from 3 s to 30 s, while the consumer commits on partition 1. */
function neighbour(backlog: number, lastCommit: number): Stage {
  return (s) =>
    stall(1, 27)(s).fetchOffset(0.3, 0, { partition: 1 })
      .fetch(lastCommit - 2, 0, 10 + backlog, { partition: 1 })
      .commit(lastCommit - 1, 5, { partition: 1 }).commit(lastCommit, 10, { partition: 1 });
}

describeCases("a consumer that stops committing", {
  "has stalled after 15 s": [
    stall(1, 15.5),
    'error stuck-consumer: Group "g" is stuck on orders-0',
  ],
  "is accepted for less than 15 s": [stall(1, 14.5), UNCOMMITTED],
  "has stalled if another client lost packets": [
    all(stall(1, 15.5), (s) => s.addLoss(10)),
    "error stuck-consumer",
    LOSS,
  ],
  "is not reported if its commit may have been lost": [
    all(stall(1, 15.5), loseGroupMessages(10)),
    LOSS,
  ],
  "is a warning after five minutes if its interval is uncertain": [
    stall(1, 301, 1),
    'warning stuck-consumer: Group "g" is stuck on orders-0',
  ],
  "is only noted before that": [stall(1, 299, 1), UNCOMMITTED],
  "is accepted after a shorter one": [(s) => stall(1, 39)(s).commit(42.5, 110)],
  "is accepted after one of less than three intervals": [(s) => stall(15, 40)(s).commit(58, 110)],
  "is accepted if it was not running in between": [(s) => {
    stall(1, 1)(s);
    new Consumer(s, { time: 50 }).commit(51, 110);
  }],
  "has stalled after three of its intervals": [stall(10, 31), "error stuck-consumer"],
  "is accepted for less than three of its intervals": [stall(10, 29), UNCOMMITTED],
  "is accepted while it works through another partition": [
    neighbour(50, 21.5),
    "info consumer-lag",
  ],
  "is accepted if its partition has moved": [
    (s) => stall(1, 30)(s).join(5, 2, { members: { other: [0], app: [1] } }),
    SILENT,
  ],
  "is not running just because another member is": [
    (s) => {
      stall(1, 1)(s);
      new Consumer(s, { client: "other" }).stay(1, 30);
    },
    SILENT,
    'info stuck-consumer: Group "g" has stopped before',
  ],
  "is noted if it has not committed yet": [
    idle(39),
    'info stuck-consumer: Group "g" has not committed the records that it received from orders-0',
  ],
  "is only noted if it never commits, because it may store its offsets elsewhere": [
    idle(400),
    `${UNCOMMITTED}…Member "app" on 10.0.0.99 has sent heartbeats for`,
  ],
  "is only noted if another member leaves": [
    all(idle(20), (s) => new Consumer(s, { client: "other" }).leave(21)),
    "info stuck-consumer",
  ],
  "has not stalled while it fetches": [
    (s) => idle(20, { end: 200 })(s).fetch(7, 105, 110, { end: 200 }),
    "info consumer-lag",
  ],
  "is noted after 15 s of silence": [
    (s) => idle(2, { end: 116 })(s.lastUntil(18.5)),
    'info stuck-consumer: Group "g" has stopped before the end of orders-0',
  ],
  "is not gone before that": [(s) => idle(2, { end: 116 })(s.lastUntil(17.5))],
  "has left records that it had fetched, as after a crash": [
    (s) => start(s.lastUntil(30)).fetch(1, 100, 105).commit(1.1, 102).leave(1.2),
    'info stuck-consumer: Group "g" has stopped before the end of orders-0',
  ],
  "may leave records for a moment, as in a restart": [
    (s) => start(s.lastUntil(10)).fetch(1, 100, 105).commit(1.1, 102).leave(1.2),
  ],
  "is noted if it leaves for good, although it has committed everything": [
    (s) => start(s.lastUntil(30)).fetch(1, 100, 105).commit(1.1, 105).leave(1.2),
    'info stuck-consumer: Group "g" has stopped | Its last member, "app", left the group',
  ],
  "may leave when it has read everything": [
    (s) => idle(2, { end: 115 })(s.lastUntil(30)),
    "info stuck-consumer",
  ],
  "is not gone if its coordinator is not captured": [
    (s) => new Consumer(s.lastUntil(30)).fetchOffset(0.2, 100).fetch(1, 100, 105, { end: 200 }),
    "info stuck-consumer",
  ],
  "is accepted without a group": [
    (s) => new Consumer(s).fetch(1, 0, 5, { end: 99 }).fetch(50, 5, 9, { end: 99 }),
    "info consumer-lag",
  ],
  "is accepted if an open transaction holds it back": [
    (s) =>
      start(s, 100, { readsCommitted: true }).fetch(1, 100, 100, { stable: 100, end: 200 })
        .stay(2, 20),
    SILENT,
  ],
  "is a symptom of its client's quota": [
    (s) => stall(1, 20)(s).link.ping(4, 0.002, 9_000),
    'error throttled: Client "app" lost 9.0 s to a quota…Related: Group "g" is',
  ],
  "is not gone if the others have rebalanced since": [(s) => {
    idle(2, { end: 116 })(s);
    new Consumer(s, { client: "other" }).join(5, 2).stay(6, 30);
  }, SILENT],
  "is no symptom of a member that is idle": [
    (s) => {
      const members = { app: [0], spare: [] };
      stall(1, 20)(s).join(0.5, 2, { members });
      new Consumer(s, { client: "spare" }).join(0.5, 2, { members });
    },
    "error stuck-consumer",
    "info uneven-assignment",
  ],
  "is accepted if it recovers sooner": [recover(39)],
  "is accepted if it recovers within three of its intervals": [
    (s) => stall(20, 1)(s).commit(72, 110),
  ],
  "is accepted if it recovers before its interval is known": [
    (s) => stall(1, 1, 2)(s).commit(50, 110),
  ],
  "is accepted if it recovers after a restart": [(s) => {
    stall(1, 1)(s);
    new Consumer(s, { time: 49 }).commit(50, 110);
  }],
  "waits anew after it had nothing to commit": [
    (s) =>
      start(s).fetch(1, 100, 100, { end: 120 }).fetch(2, 100, 120, { batch: "marker" }).stay(2, 30),
    SILENT,
  ],
  "is not blamed if its assignment in a new generation is unknown": [(s) => {
    const { link } = stall(1, 1)(s);
    const request = { groupId: "g", memberId: "app", generationId: 2 };
    for (const time of every(3, 10, 5)) link.call(time, "Heartbeat", 3, request, { errorCode: 0 });
  }, SILENT],
  "has stalled if it has only begun to fetch another partition": [
    (s) => stall(1, 27)(s).fetchOffset(24, 0, { partition: 1 }).fetch(25, 0, 60, { partition: 1 }),
    "error stuck-consumer",
  ],
  "is accepted if the only generation assigns its partition to another member": [
    (s) =>
      new Consumer(s).fetchOffset(0.2, 100).fetch(1, 100, 105).join(2, 1, {
        members: { other: [0], app: [1] },
      }).stay(3, 50),
    SILENT,
  ],
  "is not gone if it commits without being a member": [
    (s) =>
      new Consumer(s.lastUntil(30), { memberId: "" }).fetchOffset(0.2, 100).fetch(1, 100, 105, {
        end: 200,
      }).commit(2, 105),
    "info stuck-consumer",
  ],
  "is accepted if it recovers after its offset was deleted": [
    (s) => stall(1, 1)(s).commit(4, -1).commit(50, 110),
  ],
});

/** Fetches and commits at regular times, with these lags. The log grows by `step` each time. */
function lag(seconds: number, lags: number[], { step = 30, commits = true } = {}) {
  return (s: Scenario) => {
    const consumer = commits ? start(s, 0) : new Consumer(s);
    let position = 0;
    for (const [i, lag] of lags.entries()) {
      const [time, end] = [1 + i * seconds / (lags.length - 1), 1_000 + i * step];
      if (commits) {
        consumer.fetch(time, position, position = end)
          .commit(time + 0.1, end - lag);
      } else consumer.fetch(time, end - lag, end - lag + 1, { end });
    }
    return consumer;
  };
}

const LAG = "warning consumer-lag";

describeCases("a growing lag", {
  "is reported even if messages of the group were lost": [
    all(lag(20, [100, 200, 300], { step: 200 }), loseGroupMessages(10)),
    LAG,
    LOSS,
  ],
});

/** Falls behind on partition 0, while partition 1 keeps up with `step` records each time. */
function lagOnOne(members: Record<string, number[]>, step: number): Stage {
  return (s) => {
    const consumers = Object.keys(members).map((client) =>
      new Consumer(s, { client }).join(0.1, 1, { members })
    );
    for (const consumer of consumers) consumer.stay(1, 22);
    for (const [partition, produced, consumed] of [[0, 100, 50], [1, step, step]] as const) {
      const owner = consumers[Object.values(members).findIndex((own) => own.includes(partition))]!;
      owner.fetchOffset(0.2, 0, { partition });
      for (const i of every(1, 3)) {
        const time = 1.2 + 10 * i + partition / 2;
        owner.fetch(time, i * produced, (i + 1) * produced, { partition })
          .commit(time + 0.1, (i + 1) * consumed, { partition });
      }
    }
  };
}

describeCases("the advice for a growing lag", {
  "has more members if one member reads several partitions": [
    lagOnOne({ a: [0, 1] }, 100),
    `${LAG}…produced. | Make the handler faster, or spread the partitions over more members.`,
  ],
  "has no more members if each has one partition": [
    lagOnOne({ a: [0], b: [1] }, 100),
    `${LAG}…produced. | …another would be idle until you add partitions. |`,
  ],
  "has another assignor if a member is idle already": [
    lagOnOne({ a: [0, 1], b: [] }, 100),
    `${LAG}…adding more does not help`,
  ],
  "has the key if the partition is hot, even without the producer's traffic": [
    lagOnOne({ a: [0], b: [1] }, 25),
    `${LAG}…Partition orders-0 receives most of the records: 80%…dominant key`,
  ],
  "does not have the key for a smaller skew": [
    lagOnOne({ a: [0], b: [1] }, 26),
    `${LAG}…produced. |`,
  ],
});

describeCases("consumer-lag", {
  "reports a lag that grows by 20 in 15 s": [
    lag(15.1, [5, 15, 25]),
    `${LAG}: Group "g" is falling behind on orders-0 | …The lag grew from 5 to 25 in 15.1 s: it consumed 2.6 records per second, of 4 produced.`,
  ],
  "accepts a growth in less time": [lag(14, [5, 15, 25])],
  "accepts a single burst": [lag(20, [0, 90, 100], { step: 100 })],
  "only notes a consumer that reads nine tenths": [
    lag(20, [0, 30, 60], { step: 300 }),
    "info consumer-lag",
  ],
  "measures a consumer without a group at its fetches": [
    lag(20, [5, 15, 25], { commits: false }),
    `${LAG}: Client "app" is falling behind`,
  ],
  "is a symptom of a quota on its connection": [
    (s) => lag(20, [5, 15, 25])(s).link.ping(4, 0.002, 900),
    'warning throttled…Related: Group "g" is falling behind',
  ],
  "is no symptom of another client that has the same ID and host": [
    all(lag(20, [5, 15, 25]), (s) => s.connect(0, BROKER).ping(4, 0.002, 900)),
    "warning throttled",
    LAG,
  ],
  "accepts a shorter growth": [lag(9.9, [5, 15, 25])],
  "accepts a smaller growth": [lag(12, [5, 15, 24])],
  "accepts a consumer that reads more": [lag(12, [0, 19, 38], { step: 100 })],
  "accepts an early burst": [lag(12, [0, 86, 100], { step: 100 })],
  "accepts a late burst": [lag(12, [0, 14, 100], { step: 100 })],
  "accepts a consumer that has made up half of it": [lag(18, [0, 20, 40, 19])],
  "accepts a lag that shrinks": [lag(12, [90, 50, 10])],
  "counts from when the lag was last near its lowest": [
    lag(30, [0, 4, 6, 50, 80, 100], { step: 100 }),
    `${LAG}…grew from 4 to 100 in 24.0 s`,
  ],
  "measures at the fetches if there are only two commits": [
    (s) =>
      start(s).fetch(1, 100, 101, { end: 105 }).commit(2, 101).fetch(9, 101, 102, { end: 116 })
        .commit(10, 102).fetch(17, 102, 103, { end: 127 }),
    `${LAG}…grew from 4 to 24 in 16.0 s`,
  ],
  "keeps the start of a long growth": [
    lag(60, every(10, 61)),
    `${LAG}…from 0 to 600 in 60.0 s`,
  ],
  "does not count what an open transaction holds back": [(s) => {
    const consumer = new Consumer(s, { readsCommitted: true });
    for (const i of every(1, 3)) {
      consumer.fetch(1 + 6 * i, i, i + 1, { stable: i + 1, end: 100 * i + 1 });
    }
  }],
  "accepts ever larger bursts that are read at once": [
    (s) => new Consumer(s).fetch(1, 0, 5).fetch(7, 5, 45).fetch(13, 45, 135),
  ],
  "is a symptom of a partition that no member has": [
    all((s) => s.bootstrap({ ...ONE, leaders: [1, 1] }), lag(16, [5, 15, 25])),
    'warning uneven-assignment: No member of group "g" consumes orders-1…Related: Group "g" is',
  ],
  "keeps the middle of a long growth": [lag(600, every(10, 601)), LAG],
});

/** Has read and committed up to offset 110. */
function read(s: Scenario): Consumer {
  return start(s).fetch(1, 100, 110).commit(2, 110);
}

/** Sends a Fetch request whose fields cannot be trusted. */
function garble(consumer: Consumer, time: number): Consumer {
  consumer.link.fetch(time, 500, 0.002).pad("client").ping(time + 0.01);
  return consumer;
}

function createTool(s: Scenario): Consumer {
  return new Consumer(s, { client: "tool", memberId: "" });
}

describeCases("a consumer whose offset jumps", {
  "loses records to retention": [
    (s) => read(s).fetch(3, 110, 110, OUT_OF_RANGE).fetch(4, 900, 900, { start: 500 }),
    'error skipped-records: Group "g" skipped 790 offsets on orders-0',
  ],
  "is compared with the log's range at that time": [
    (s) =>
      read(s).fetch(3, 110, 110, OUT_OF_RANGE).fetch(4, 900, 910, { start: 500 })
        .fetch(5, 910, 990, { start: 905 }),
    "error skipped-records…jumped from 110 to 900 in orders-0. The log starts at 500 and ends at 910.",
  ],
  "has no range if no later response shows it": [
    (s) => read(s).fetch(3, 110, 110, OUT_OF_RANGE).fetch(4, 900, 900, OUT_OF_RANGE),
    "error skipped-records…110 to 900 in orders-0. Retention",
  ],
  "is an error even if packets were lost, because the broker rejected the offset": [
    all(
      (s) => read(s).fetch(3, 110, 110, OUT_OF_RANGE).fetchOffset(3.5, 110).fetch(4, 900, 900),
      loseGroupMessages(1),
    ),
    "error skipped-records…Retention",
    LOSS,
  ],
  "starts again after an offset beyond the end": [
    (s) => start(s).fetch(3, 100, 100, OUT_OF_RANGE).fetch(4, 0, 10),
    'error repeated-records: Group "g" went back 100 offsets…starts at 0 and ends at 10…beyond the end',
  ],
  "loses its committed offset": [
    (s) => read(s).fetchOffset(3, -1).fetchOffset(3.5, -1).fetch(4, 0, 10, { end: 110 }),
    'error repeated-records: Group "g" went back 110 offsets on orders-0',
  ],
  "does not lose an offset that an aborted transaction committed": [
    (s) =>
      start(s, -1).fetch(1, 0, 10).commit(2, 10, { txn: "t" }).fetchOffset(3, -1).fetch(4, 0, 10),
  ],
  "skips to the end again because it never committed": [
    (s) => start(s, -1).fetch(1, 0, 10).fetchOffset(3, -1).fetch(4, 50, 50),
    'error skipped-records: Group "g" skipped 40 offsets on orders-0',
  ],
  "is noted if a new group starts at the end and receives nothing": [
    (s) => start(s, -1).fetch(1, 50, 50, { start: 20 }),
    'info skipped-records: Group "g" skipped 30 offsets on orders-0',
  ],
  "is noted if a new group starts at the end": [
    (s) => start(s, -1).fetch(1, 50, 51),
    "info skipped-records",
  ],
  "is accepted if a new group finds an empty log": [
    (s) => start(s, -1).fetch(1, 50, 50, { start: 50 }),
  ],
  "seeks forward, and the longest jump is named": [
    (s) => read(s).fetch(3, 115, 120).fetch(4, 150, 160).fetch(5, 161, 170),
    'warning skipped-records: Group "g" skipped 36 offsets on orders-0',
  ],
  "seeks in both directions": [
    (s) => read(s).fetch(3, 109, 120).fetch(4, 150, 160),
    'warning repeated-records: Group "g" went back 1 offset on',
    'warning skipped-records: Group "g" skipped 30 offsets',
  ],
  "seeks to the end after a rebalance": [
    (s) => start(s).listOffset(0.5, 500).fetch(1, 500, 500),
    'warning skipped-records: Group "g" skipped 400 offsets on orders-0',
  ],
  "is reported if another client lost packets": [
    (s) => read(s.addLoss(1)).fetch(3, 115, 120),
    "warning skipped-records",
    LOSS,
  ],
  "is not reported if messages of its group were lost": [
    all((s) => read(s).fetch(3, 115, 120), loseGroupMessages(1)),
    LOSS,
  ],
  "may fetch again what it has not committed": [
    (s) => read(s).fetch(3, 110, 130).fetch(4, 120, 130),
  ],
  "may go back after a transaction": [
    (s) =>
      read(s).fetch(3, 110, 120).commit(4, 120, { txn: "t" }).fetch(5, 110, 120)
        .commit(6, 115, { txn: "t" }),
  ],
  "may resume where a member on another host stopped": [
    (s) => read(s).fetchOffset(3, 500).fetch(4, 500, 510),
  ],
  "may continue elsewhere after a rebalance, if the capture does not show why": [
    (s) => read(s).fetchOffset(3, 110).fetch(4, 500, 510),
  ],
  "may continue elsewhere on a new connection": [(s) => {
    read(s);
    new Consumer(s).fetch(4, 500, 510);
  }],
  "may seek without a group": [(s) => new Consumer(s).fetch(1, 0, 10).fetch(2, 500, 510)],
  "is not followed if the capture has two clusters": [(s) => {
    for (const clusterId of ["a", "b"]) s.bootstrap({ ...ONE, clusterId }, clusterId);
    read(s).fetch(3, 115, 120);
  }],
  "is followed if one response lacks the cluster ID": [(s) => {
    s.bootstrap({ ...ONE, clusterId: "a" }).metadata(0.5, ONE);
    read(s).fetch(3, 115, 120);
  }, "warning skipped-records"],
  "commits an older offset": [
    (s) => read(s).commit(3, 104).commit(4, 110),
    'warning repeated-records: Group "g" went back 6 offsets…committed offset moved back',
  ],
  "follows a tool's reset": [(s) => {
    createTool(s).commit(3, 500);
    read(s).fetchOffset(4, 500).fetch(5, 500, 510);
  }, 'info skipped-records: Group "g" skipped 390 offsets on orders-0'],
  "is accepted if no consumer starts at the tool's offset": [(s) => {
    createTool(s).commit(3, 500);
    read(s).fetchOffset(4, 600).fetch(5, 600, 610);
  }, "info skipped-records"],
  "is accepted if the other client keeps committing": [(s) => {
    createTool(s).commit(3, 400).commit(3.5, 900);
    read(s).fetchOffset(4, 900).fetch(5, 900, 910);
  }],
  "is accepted if the other client is a member": [(s) => {
    new Consumer(s, { client: "other" }).commit(3, 500);
    read(s).fetchOffset(4, 500).fetch(5, 500, 510);
  }],
  "is accepted if the other client fetches too": [(s) => {
    createTool(s).fetch(2.5, 110, 500).commit(3, 500);
    read(s).fetchOffset(4, 500).fetch(5, 500, 510);
  }],
  "is accepted if it commits for itself without being a member": [
    (s) =>
      new Consumer(s, { memberId: "" }).fetchOffset(0.2, 100).fetch(1, 100, 120).commit(2, 110)
        .fetch(3, 110, 120),
  ],
  "is not hidden by another group that goes back": [
    (s) => {
      read(s).fetch(3, 110, 110, OUT_OF_RANGE).fetch(4, 900, 900);
      start(s, 100, { client: "b", group: "h" }).fetch(1, 100, 110).commit(2, 110).fetch(
        3,
        150,
        160,
      ).fetch(4, 170, 180);
    },
    'error skipped-records: Group "g"',
    'warning skipped-records: Group "h" skipped 50 offsets on orders-0',
  ],
  "loses its committed offset after it has fetched ahead": [
    (s) => read(s).fetch(2.5, 110, 130).fetchOffset(3, -1).fetch(4, 500, 500),
    'error skipped-records: Group "g" skipped 390 offsets',
  ],
  "may start anywhere if nothing is known about it": [
    (s) => new Consumer(s).commit(1, -1).listOffset(2, 50).fetch(3, 50, 60),
  ],
  "may look up the offset that it has committed": [
    (s) => start(s).fetch(1, 100, 110).commit(2, 100).listOffset(3, 100).fetch(4, 100, 110),
  ],
  "may resume after an error other than OFFSET_OUT_OF_RANGE": [
    (s) =>
      read(s).fetch(3, 110, 120).fetch(4, 120, 120, { errorCode: ErrorCode.FENCED_LEADER_EPOCH })
        .fetch(5, 110, 120),
  ],
  "is accepted if a tool commits the same offset": [(s) => {
    createTool(s).commit(3, 110);
    read(s).fetch(2.5, 110, 120).fetchOffset(4, 110).fetch(5, 110, 120);
  }],
  "is accepted if a producer commits for it in a transaction": [(s) => {
    createTool(s).commit(3, 500, { txn: "t" });
    read(s).fetchOffset(4, 500).fetch(5, 500, 510);
  }],
  "is not followed if two connections keep taking turns": [(s) => {
    const [a, b] = [new Consumer(s), new Consumer(s)];
    for (const time of every(1, 12, 1)) {
      a.fetch(time, 100, 100, { end: 900 + 50 * time });
      b.fetch(time + 0.5, 800, 800, { end: 900 + 50 * time });
    }
  }],
  "is followed if connections take turns at the same offset": [
    (s) => {
      const consumers = [start(s, 0), new Consumer(s)];
      for (const i of every(1, 6)) consumers[i % 2]!.fetch(1 + i, i, i + 1);
      consumers[1]!.fetch(9, 500, 510);
    },
    "warning skipped-records",
    "info stuck-consumer",
  ],
  "is followed across many new connections": [
    (s) => {
      start(s, 0);
      for (const i of every(1, 5)) new Consumer(s).fetch(1 + i, 10 * i, 10 * i + 1);
      new Consumer(s).fetch(8, 50, 51).fetch(9, 500, 510);
    },
    "warning skipped-records",
    "info stuck-consumer",
  ],
  "is noted if a tool rewinds its group": [
    (s) => {
      createTool(s).commit(3, 50);
      read(s).fetchOffset(4, 50).fetch(5, 50, 110);
    },
    "info repeated-records",
  ],
  "is not linked to another client that stopped earlier": [
    (s) => {
      read(s);
      new Consumer(s, { client: "b", group: "h" }).fetchOffset(4, -1).fetch(5, 150, 160);
    },
    "info skipped-records",
  ],
  "is not linked to its own reads without a group": [
    all(
      (s) => new Consumer(s).fetch(1, 100, 110),
      (s) => new Consumer(s).fetchOffset(4, -1).fetch(5, 150, 160),
    ),
    "info skipped-records",
  ],
  "is reported for each group": [
    (s) => {
      read(s).fetch(3, 115, 120);
      start(s, 100, { client: "b", group: "h" }).fetch(1, 100, 110).fetch(3, 115, 120);
    },
    'warning skipped-records: Group "g"',
    'warning skipped-records: Group "h"',
  ],
  "may continue after a Fetch that cannot be decoded": [
    (s) => {
      const { link } = read(s);
      link.write(2.5, "client", Uint8Array.of(0, 0, 0, 11, 0, 1, 0, 11, 0, 0, 0, 9, 255, 255, 0));
      new Consumer(link).fetch(3, 115, 120);
    },
    "warning malformed-message",
    LOSS,
  ],
  "may continue after a whole exchange that was not captured": [
    (s) => {
      const consumer = read(s).fetch(3, 110, 120);
      consumer.link.lose(2);
      consumer.fetch(4, 120, 120).fetch(5, 120, 130);
    },
    LOSS,
  ],
  "may continue after a Fetch with trailing bytes": [
    (s) => garble(read(s), 2.5).fetch(3, 115, 120),
    LOSS,
  ],
  "is followed on a new connection although its old one loses data": [
    (s) => {
      garble(read(s), 4);
      new Consumer(s).fetch(3, 110, 120).fetch(5, 150, 160);
    },
    'warning skipped-records: Group "g" skipped 30 offsets',
    LOSS,
  ],
  "is not measured if its position is lost after its committed offset": [
    (s) =>
      garble(read(s).fetchOffset(3, -1).fetch(4, 110, 110, NOT_LEADER), 5).fetch(6, 0, 10, {
        end: 110,
      }),
    LOSS,
  ],
  "may continue elsewhere if its first fetch after a rebalance fails": [
    (s) => read(s).fetchOffset(3, 110).fetch(4, 110, 110, NOT_LEADER).fetch(5, 500, 510),
  ],
  "is accepted if a tool sets its first offset": [(s) => {
    createTool(s).commit(1, 100).listOffset(2, 500);
    new Consumer(s).fetchOffset(3, 100).fetch(4, 100, 110);
  }, "info consumer-lag"],
  "is accepted if a tool sets the offset of a group without members": [
    (s) => createTool(s).commit(1, 100).listOffset(2, 500),
  ],
  "is accepted if it reads up to the tool's offset": [(s) => {
    createTool(s).commit(3, 120);
    read(s).fetch(4, 110, 120).commit(5, 120);
  }, "info skipped-records"],
  "does not go back by deleting its committed offset": [(s) => read(s).commit(3, -1)],
  "does not go back by a commit with trailing bytes": [
    (s) => read(s).commit(3, 104).link.pad("client"),
    LOSS,
  ],
  "is accepted as a new group if the start of the log is unknown": [
    (s) => start(s, -1).fetch(1, 50, 50, { start: -1 }),
  ],
  "is still noted under a new group ID if packets were lost": [
    (s) => {
      read(s.addLoss(1)).leave(3);
      new Consumer(s, { group: "h" }).fetchOffset(4, -1).fetch(5, 150, 160);
    },
    "info skipped-records",
    LOSS,
  ],
  "has no lag of its own if two connections keep taking turns": [(s) => {
    const [a, b] = [new Consumer(s), new Consumer(s)];
    for (const time of every(1, 20, 1)) {
      a.fetch(time, 800, 800, { end: 900 + 50 * time });
      b.fetch(time + 0.5, 790, 790, { end: 900 + 50 * time });
    }
  }],
  "ignores a partition that a commit did not request": [(s) => {
    const topics = [{ name: "orders", partitions: [{ partitionIndex: 0, errorCode: 0 }] }];
    read(s).link.call(3, "OffsetCommit", 8, { groupId: "g", topics: [] }, { topics });
  }],
});

/** Appends ten records at each of the offsets. */
function append(offsets: number[], sequences: number[] = []) {
  return (s: Scenario) =>
    offsets.reduce((link, offset, i) => {
      const options = { offset, records: 10, ...i in sequences && { sequence: sequences[i]! } };
      return link.produce(i + 1, options);
    }, s.bootstrap());
}

function fetchUnknownId(s: Scenario): void {
  const link = s.connect(0, BROKER, { client: "old" });
  const partitions = [{
    partitionIndex: 0,
    errorCode: ErrorCode.UNKNOWN_TOPIC_ID,
    highWatermark: -1n,
    records: null,
  }];
  const response = { responses: [{ topicId: "CCECAwQFBgcICQoLDA0ODw", partitions }] };
  for (const time of [4, 5, 8]) {
    link.call(time, "Fetch", 13, { maxWaitMs: 0, minBytes: 0, topics: [] }, response);
  }
}

describeCases("lost-records", {
  "accepts a consumer that goes back, and reads from a follower that is behind": [(s) => {
    new Consumer(s.bootstrap()).fetch(1, 9, 10);
    new Consumer(s.connect(0, SECOND_BROKER)).fetch(3, 7, 8);
  }],
  "accepts a follower that does not have the offset yet": [(s) => {
    new Consumer(s.bootstrap()).fetch(1, 9, 10).fetch(4, 10, 11);
    new Consumer(s.connect(0, SECOND_BROKER))
      .fetch(3, 10, 10, { ...OUT_OF_RANGE, request: { rackId: "b" } });
  }],
  "reports records that a consumer had received, if their epoch ends before them": [(s) => {
    const { link } = new Consumer(s.bootstrap()).fetch(1, 100, 110).fetch(2, 110, 110);
    const partitions = [{ partition: 0, errorCode: 0, leaderEpoch: 0, endOffset: 60n }];
    const topics = [{ topic: "orders", partitions }];
    link.call(3, "OffsetForLeaderEpoch", 4, { topics }, { topics });
  }, 'error lost-records: Topic "orders" lost 50 records'],
  "reports acknowledged records whose offsets are used again": [
    append([100, 40]),
    'error lost-records: Topic "orders" lost 70 records that had been written | The end of ' +
    "orders-0 went back from 110 to 40. | …unclean.leader.election",
  ],
  "names the latest leader before the loss": [
    (s) => {
      const link = append([100, 40])(s);
      for (const [time, leader] of [[1.2, 3], [1.4, 2], [1.6, -1], [5, 1]] as const) {
        link.metadata(time, { ...ONE, leaders: [leader], replicas: [1] });
      }
    },
    "error lost-records…Broker 2 became its leader at 1.4 s.",
  ],
  "is still an error if another client lost packets": [
    (s) => append([100, 40])(s.addLoss(1)),
    "error lost-records",
    LOSS,
  ],
  "accepts an idempotent producer's retries": [append([100, 110, 100, 110], [0, 10, 0, 10])],
  "accepts a first batch that may be a retry": [append([100, 40], [, 0] as number[])],
  "reports an idempotent producer's new batch": [
    append([100, 110, 40], [0, 10, 20]),
    "error lost-records",
  ],
  "counts batches that were in flight together once": [
    (s) => append([100])(s).produce(2, { offset: 40 }).produce(2, { offset: 30 }),
    'error lost-records: Topic "orders" lost 70 records',
  ],
  "accepts responses that overtake each other": [(s) => {
    s.bootstrap().produce(1, { offset: 0, latency: 0.2 });
    s.bootstrap().produce(1.1, { offset: 1 });
  }],
  "reports four truncations": [append([50, 40, 30, 20, 10]), "error lost-records"],
  "takes a log that is longer again on the first broker for one in another cluster": [(s) => {
    s.bootstrap().produce(1, { offset: 900 }).produce(3, { offset: 901 });
    s.connect(0, "10.1.0.1:9092").produce(2, { offset: 5 });
  }],
  "accepts a new leader whose high watermark is behind": [
    (s) => read(s).fetch(3, 110, 110, { end: 105 }),
  ],
  "does not name the leader of another partition": [
    (s) =>
      append([100, 40])(s).metadata(1.2, { ...ONE, leaders: [1, 2] }).metadata(1.4, {
        ...ONE,
        leaders: [1, 3],
      }),
    "error lost-records…to 40. |",
  ],
  "accepts two clusters that have the same topic": [(s) => {
    append([100])(s).produce(3, { offset: 110 });
    s.connect(0, SECOND_BROKER).produce(2, { offset: 40 });
  }],
  "explains UNKNOWN_TOPIC_ID by a topic that was created again": [(s) => {
    append([100, 0])(s).metadata(3, { ...ONE, topicId: "BBECAwQFBgcICQoLDA0ODw" });
    fetchUnknownId(s);
  }, 'error lost-records…Related: Client "old" received UNKNOWN_TOPIC_ID'],
  "does not take another error for a deletion": [
    (s) => append([100, 0])(s).produce(1.5, { errorCode: ErrorCode.NOT_LEADER_OR_FOLLOWER }),
    'error lost-records: Topic "orders" lost 110',
  ],
  "does not take a missing topic ID for a new one": [
    (s) => append([100, 0])(s).metadata(3, { ...ONE, topicId: "AAAAAAAAAAAAAAAAAAAAAA" }),
    'error lost-records: Topic "orders" lost 110',
  ],
  "does not explain UNKNOWN_TOPIC_ID by a truncation": [
    all(append([100, 40]), fetchUnknownId),
    "error lost-records",
    "error error-responses",
  ],
  "does not explain other errors by a topic that was created again": [
    (s) => {
      const link = append([100, 0])(s).metadata(3, { ...ONE, topicId: "BBECAwQFBgcICQoLDA0ODw" });
      for (const time of [4, 5, 8]) new Consumer(link).heartbeat(time, ErrorCode.NOT_COORDINATOR);
    },
    "error lost-records",
    "error error-responses",
  ],
  "reports the second of two batches that were in flight": [
    (s) => append([100])(s).produce(2, { offset: 110 }).produce(2, { offset: 40 }),
    "error lost-records",
  ],
  "ignores a response without an offset": [
    append([100, -1, 40]),
    'error lost-records: Topic "orders" lost 70',
  ],
});

describe("the record that a consumer is stuck on", () => {
  it("is not looked for in a response that ends before it", async () => {
    const scenario = new Scenario();
    const consumer = start(scenario, 100).commit(0.5, 100).fetch(1, 90, 100).fetch(2, 100, 105);
    consumer.commit(5, 100).commit(18, 100);
    const ids = [];
    for await (const event of decodeCapture(scenario.toFile(), registry)) {
      if (event.kind === "message" && event.records?.length) ids.push(event.id);
    }
    const { record } = (await scenario.findProblems()).find(({ record }) => record)!;
    expect(record).toMatchObject({ event: ids[1], offset: 100 });
  });
});
