// Each case has a healthy consumer and a broken one that looks as much like it as possible, because
// either verdict is easy to get right at the cost of the other.

import { describe, expect, it } from "vitest";
import { ErrorCode } from "kafka-wire";
import { formatDiagnosis } from "kafka-wire/analysis";
import { all, describeCases, type Stage } from "./cases.ts";
import { Consumer } from "./consumer.ts";
import { BROKER, diagnose, every, ONE, Scenario, SECOND_BROKER, TWO } from "./scenario.ts";

interface Workload {
  readonly client?: string;
  readonly memberId?: string;
  readonly partitions?: readonly number[];
  /** The records that arrive each second on each partition. */
  readonly rate?: number;
  /** When it fetches for the last time. */
  readonly fetchesUntil?: number;
  /** Returns the offset that is committed on a partition at a whole second, if any. */
  readonly commit?: (time: number, end: number, partition: number) => number | false;
}

/** A member that joined before the capture fetches the new records every second for a minute. */
function work(workload: Workload = {}): Stage {
  const { client = "app", memberId = client, partitions = [0], rate = 10 } = workload;
  const { commit = (time, end) => time % 5 === 0 && end, fetchesUntil = 60 } = workload;
  return (s) => {
    const [fetcher, member] = [0, 1].map(() =>
      new Consumer(s.resume(BROKER, client), { memberId })
    );
    member!.stay(0, 60);
    for (const time of every(1, 60, 1)) {
      for (const partition of partitions) {
        const end = 1_000 + time * rate;
        if (time <= fetchesUntil) {
          fetcher!.fetch(time + partition / 100, end - rate, end, { partition });
        }
        const offset = commit(time, end, partition);
        if (offset !== false) member!.commit(time + 0.1 + partition / 100, offset, { partition });
      }
    }
  };
}

function write(partition: number): Stage {
  return (s) =>
    every(1, 60).reduce((link, time) => link.produce(time, { partition }), s.bootstrap(ONE, "in"));
}

const stay = (client: string, memberId = client): Stage => (s) =>
  new Consumer(s.resume(BROKER, client), { memberId }).stay(0, 60);

/** A member of another instance stays until `to`, and leaves then unless the capture ends. */
function join(s: Scenario, memberId: string, from: number, to: number): Consumer {
  const member = new Consumer(s, { time: from - 0.01, client: "second", memberId })
    .join(from, from, { members: { app: [0], [memberId]: [] } }).stay(from + 1, to);
  return to < 60 ? member.leave(to + 0.1) : member;
}

/** The client of `work` also reads a partition that it never commits, on a connection of its own. */
function readAlso(topic: string): Stage {
  return (s) =>
    every(1, 60, 1).reduce(
      (consumer, time) => consumer.fetch(time, time, time + 1, { topic, partition: 1 }),
      new Consumer(s.resume()),
    );
}

/** A member fetched up to offset 1,000 before the capture, and new records arrive from `time` on. */
function prefetch(commit: (time: number) => number, from = Infinity): Stage {
  return (s) => {
    const consumer = new Consumer(s.resume()).stay(0, 60);
    const getEnd = (time: number) => 1_000 + Math.max(0, time - from);
    for (const time of every(1, 60, 1)) {
      consumer.fetch(time + 0.1, getEnd(time - 1), getEnd(time));
      if (time % 5 === 0) consumer.commit(time + 0.2, commit(time));
    }
  };
}

/** The member of `work` joins at the start, as the leader that assigns these partitions. */
const assign = (members: Record<string, number[]>): Stage => (s) =>
  new Consumer(s).join(0.5, 1, { members });

const KEEPS_UP = 'No problems seen. Group "g" keeps up on the';
const OPEN = 'Inconclusive. The progress of group "g" could not be checked:';

describe("The verdict on a consumer", () => {
  const cases: Record<string, [Stage, headline: string]> = {
    "commits every 5 s": [work({ partitions: [0, 1, 2] }), `${KEEPS_UP} 3 partitions`],
    "commits every 30 s": [work({ commit: (time, end) => time % 30 === 7 && end }), KEEPS_UP],
    "commits once, late in the capture": [work({ commit: (t, end) => t === 35 && end }), KEEPS_UP],
    "commits once, early in the capture": [
      work({ commit: (time, end) => time === 3 && end }),
      `${OPEN} the capture ends before it commits what it has received`,
    ],
    "stops committing": [
      work({ commit: (time, end) => time % 5 === 0 && time <= 30 && end }),
      "Found 1 error",
    ],
    "commits what arrived before its last step of 15 s": [
      work({ commit: (time, end) => time % 15 === 0 && end - 150 }),
      KEEPS_UP,
    ],
    "stays 50 s behind": [
      work({ commit: (time, end) => time % 5 === 0 && end - 500 }),
      `${OPEN} records are waiting, and there is no clear trend`,
    ],
    "makes up for a backlog": [
      work({ commit: (time, end) => time % 5 === 0 && end - 900 + 10 * time }),
      'No problems seen. Group "g" is catching up on the one partition in the capture, with 300 offsets',
    ],
    "makes up for a backlog, but has not fetched one of its partitions lately": [
      all(...[60, 53].map((fetchesUntil, partition) =>
        work({
          partitions: [partition],
          fetchesUntil,
          commit: (time, end) => time % 5 === 0 && end - 900 + 10 * time,
        })
      )),
      OPEN,
    ],
    "makes up for too little of a backlog": [
      work({ commit: (time, end) => time % 5 === 0 && end - 900 + 3 * time }),
      `${OPEN} records are waiting`,
    ],
    "only seems to make up for a backlog, because it no longer sees the log grow": [
      work({ fetchesUntil: 50, commit: (time, end) => time % 5 === 0 && end - 500 }),
      `${OPEN} records are waiting`,
    ],
    "leaves more undone after its second long step": [
      work({ commit: (time, end) => time === 25 ? end - 50 : time === 50 && end - 200 }),
      `${OPEN} records are waiting`,
    ],
    "is far behind what it fetched before the capture": [
      prefetch((time) => 100 + time, 55),
      `${OPEN} records are waiting`,
    ],
    "is far behind what it fetched before the capture, on an idle topic": [
      prefetch((time) => 100 + time),
      `${OPEN} it has committed far less of orders-0 than it has fetched`,
    ],
    "stands still far behind what it fetched before the capture": [
      prefetch(() => 100),
      `${OPEN} it has committed far less of orders-0 than it has fetched`,
    ],
    "catches up with what it fetched before the capture": [
      prefetch((time) => 100 + 10 * time),
      'No problems seen. Group "g" is catching up',
    ],
    "has committed all but a few markers of what it fetched before the capture": [
      prefetch(() => 998),
      'No problems seen. Group "g"',
    ],
    "leaves a tenth of the records undone": [
      work({ commit: (time, end) => time % 5 === 0 && end - time }),
      `${OPEN} records are waiting`,
    ],
    "falls behind a little on each of its partitions": [
      work({
        partitions: [0, 1, 2],
        rate: 1,
        commit: (time, end) => time % 4 === 0 && end - time / 4,
      }),
      "Found 1 warning",
    ],
    "commits all partitions but one": [
      work({ partitions: [0, 1], commit: (time, end, index) => time % 5 + index === 0 && end }),
      "Found 1 warning",
    ],
    "commits all partitions but one that is on another broker": [
      all(work(), readAlso("orders")),
      "Found 1 warning",
    ],
    "never commits one of the topics on its connection": [
      (s) => {
        const consumer = new Consumer(s.resume()).stay(0, 60);
        for (const time of every(5, 12, 1)) {
          consumer.fetch(time, time, time + 5).commit(time + 0.1, time + 5)
            .fetch(time + 0.2, time, time + 5, { topic: "refunds" });
        }
      },
      "Found 1 warning",
    ],
    "may read another topic without a group": [
      all(work(), readAlso("prices")),
      `${OPEN} no commit for prices-1 was seen`,
    ],
    "does not fetch a partition that is assigned to it": [
      all(work(), assign({ app: [0, 1] })),
      `${OPEN} no fetch of orders-1 was seen after the assignment`,
    ],
    "leaves a partition to a member on another host": [
      all(work(), assign({ app: [0], remote: [1] }), write(1)),
      KEEPS_UP,
    ],
    "does not fetch a partition whose topic is named only at the end": [
      all(work(), (s) =>
        every(1, 60).reduce(
          (link, time) => link.produce(time, { partition: 1 }),
          s.resume(BROKER, "in").metadata(55.5, ONE),
        )),
      `${OPEN} nothing shows whether a member on another host reads its other partitions`,
    ],
    "has a fetch session in which every partition is idle": [
      (s) => {
        const { link } = new Consumer(s.resume()).stay(0, 30);
        for (const time of every(1, 30)) {
          const request = { maxWaitMs: 500, minBytes: 1, sessionId: 1, sessionEpoch: 9 + time };
          link.call(time + 0.1, "Fetch", 11, { ...request, topics: [] }, { responses: [] }, 0.5);
        }
      },
      'No problems seen. Group "g" keeps fetching, and no records arrive',
    ],
    "runs beside a tool that reads a few records and exits": [
      all(work(), (s) => new Consumer(s, { client: "tool" }).fetch(2, 0, 10, { topic: "prices" })),
      KEEPS_UP,
    ],
    "commits a partition that it does not fetch": [
      all(work(), (s) => {
        const member = new Consumer(s.resume());
        for (const time of every(5, 12, 1)) member.commit(time, 7, { partition: 1 });
      }),
      `${OPEN} no recent response shows the end of orders-1`,
    ],
    "does not fetch a partition that is written to": [
      all(work(), write(1)),
      `${OPEN} nothing shows whether a member on another host reads its other partitions`,
    ],
    "has a member that may stand by": [
      all(work(), stay("spare")),
      `${OPEN} nothing shows what member \"spare\" should be fetching`,
    ],
    "has a member that stands by, because the other reads the only partition": [
      all(work(), stay("spare"), (s) => s.bootstrap(ONE, "tool")),
      KEEPS_UP,
    ],
    "has a silent member and a partition that nobody reads": [
      all(work(), stay("hung"), (s) => s.bootstrap({ ...ONE, leaders: [1, 1] }), write(1)),
      "Found 1 warning",
    ],
    "has a member that has been silent for only 20 s, and a partition that nobody reads": [
      all(
        work(),
        (s) => new Consumer(s.resume(BROKER, "hung"), { memberId: "hung" }).stay(39, 60),
        (s) => s.bootstrap({ ...ONE, leaders: [1, 1] }),
        write(1),
      ),
      `${OPEN} nothing shows what member \"hung\" should be fetching`,
    ],
    "has two working members with one client ID": [
      all(work({ memberId: "a" }), work({ memberId: "b", partitions: [1] })),
      `${KEEPS_UP} 2 partitions`,
    ],
    "has a silent member with the client ID of a working one": [
      all(work({ memberId: "a" }), stay("app", "b")),
      `${OPEN} nothing shows what member \"app\" should be fetching`,
    ],
    "has received records for 7 s, and not committed": [
      (s) => new Consumer(s.resume()).stay(0, 20).fetch(1, 0, 0).fetch(13, 0, 5).fetch(20, 5, 5),
      `${OPEN} it has received records, and no commit was seen`,
    ],
    "is replaced once": [
      all(
        work(),
        (s) => [join(s, "old", 1, 20), join(s, "new", 25, 60).fetch(59, 0, 0, { partition: 1 })],
      ),
      KEEPS_UP,
    ],
    "has a member that leaves for the second time": [
      all(work(), (s) => [join(s, "old", 1, 20), join(s, "new", 25, 55)]),
      'Inconclusive. The rebalances of group "g" could not be checked: a member crashed or restarted',
    ],
    "has a member that vanishes after another has joined": [
      all(work(), (s) => [
        new Consumer(s.resume(BROKER, "old"), { memberId: "old" }).stay(0, 20),
        join(s, "new", 25, 60).fetch(59, 0, 0, { partition: 1 }),
      ]),
      'Inconclusive. The rebalances of group "g" could not be checked: a member crashed or restarted',
    ],
    "loses a member on another host that did not leave": [
      all(
        work(),
        (s) => new Consumer(s).join(0.5, 1, { members: { app: [0], remote: [1] } }).join(20.5, 2),
      ),
      'Inconclusive. The rebalances of group "g" could not be checked: a member crashed or restarted',
    ],
    "has disappeared with everything committed": [
      all(work(), (s) => s.lastUntil(80)),
      `${OPEN} nothing shows whether it stopped on purpose or has moved to another host`,
    ],
  };
  for (const [name, [stage, headline]] of Object.entries(cases)) {
    it(`that ${name}`, async () => {
      const scenario = new Scenario();
      stage(scenario);
      const diagnosis = await diagnose(scenario.toFile());
      const lines = formatDiagnosis(diagnosis.read(), diagnosis.examined, Infinity);
      expect(lines.find((line) => /^(?:No problems|Inconclusive|Found)/.test(line)))
        .toContain(headline);
      const verdicts = { N: "healthy", I: "inconclusive", F: "problem" };
      expect(diagnosis.verdict).toBe(verdicts[headline[0] as keyof typeof verdicts]);
    });
  }
});

describe("The verdict on a producer", () => {
  const getVerdict = async (seconds: number, state = ONE) => {
    const scenario = new Scenario();
    every(1, seconds + 1, 0.5).reduce(
      (link, time) => link.produce(time),
      scenario.bootstrap(state),
    );
    return (await diagnose(scenario.toFile())).verdict;
  };

  it("is inconclusive until the capture covers 15 s", async () => {
    expect([await getVerdict(14), await getVerdict(15)]).toEqual(["inconclusive", "healthy"]);
  });

  it("is inconclusive while a replica may be catching up", async () => {
    expect(await getVerdict(20, { ...TWO, replicas: [1, 2] })).toBe("healthy");
    expect(await getVerdict(20, { ...TWO, replicas: [1, 2], isr: [1] })).toBe("inconclusive");
  });
});

/** Fetches partition 1 from offset 42 every second. */
function retry(errorCode?: number): Stage {
  return (s) => {
    const consumer = new Consumer(s.resume()).fetchOffset(0.5, 42, { partition: 1 });
    for (const time of every(1, 50, 10)) {
      consumer.fetch(time, 42, 50, { partition: 1 });
      if (errorCode) consumer.commit(time + 0.5, 50, { partition: 1, errorCode });
    }
  };
}

describeCases("a consumer that starts over at one offset", {
  "may have a bad record or a service that is down, even if it gets on with other partitions": [
    all(work(), retry()),
    'error stuck-consumer: Group "g" is stuck at offset 42 of orders-1…a service that it needs is down',
  ],
  "is a symptom of its rejected commits": [
    all(work(), retry(ErrorCode.OFFSET_METADATA_TOO_LARGE)),
    'error error-responses: Client "app" received OFFSET_METADATA_TOO_LARGE…Related: Group "g" is stuck',
  ],
  "is not excused by a commit that failed during a rebalance": [
    all(
      work(),
      retry(),
      (s) =>
        new Consumer(s.resume()).commit(30.5, 1_300, {
          errorCode: ErrorCode.REBALANCE_IN_PROGRESS,
        }),
    ),
    'error stuck-consumer: Group "g" is stuck at offset 42 of orders-1…a service that it needs is down',
  ],
  "may retry for as long as it did on a record that it then got past": [(s) => {
    const consumer = new Consumer(s.resume()).fetchOffset(0.5, 42);
    for (const time of every(1, 6, 1)) consumer.fetch(time, 42, 50);
    consumer.commit(6.5, 45);
    for (const time of every(1, 7, 7)) consumer.fetch(time, 45, 50);
  }],
  "has got past it if it has been fetching later records for long": [(s) => {
    const consumer = new Consumer(s.resume()).fetchOffset(0.5, 42);
    for (const time of every(1, 5, 1)) consumer.fetch(time, 42, 50);
    for (const time of every(1, 30, 6)) consumer.fetch(time, 44 + time, 45 + time);
  }, 'info stuck-consumer: Group "g" has not committed'],
});

/** A member stays for `seconds`, and leaves without a reason. */
function leaveAfter(s: Scenario, seconds: number): Consumer {
  return new Consumer(s).join(1).stay(2, seconds + 1).leave(seconds + 1.5);
}

const OVERRUN =
  'warning rebalance-storm: Group "g" rebalanced because client "app" exceeded the poll';

describeCases("a member that leaves without a reason", {
  "has exceeded the poll interval if its application still commits": [
    (s) => leaveAfter(s, 10).commit(12, 5, { errorCode: ErrorCode.UNKNOWN_MEMBER_ID }),
    OVERRUN,
  ],
  "has exceeded it if it stayed that long, and joins again on its connection": [
    (s) => new Consumer(leaveAfter(s, 300).link, { memberId: "new" }).join(305, 2),
    OVERRUN,
  ],
  "has not if it stayed for less": [
    (s) => new Consumer(leaveAfter(s, 290).link, { memberId: "new" }).join(295, 2),
  ],
});

describeCases("a planned shutdown", {
  "does not account for a lag that is still growing when the capture ends": [
    all(work({ commit: (time, end) => time % 5 === 0 && end - 5 * time }), (s) => {
      s.connect(0, SECOND_BROKER).ping(31.9).close(32, "server");
      s.connect(0, BROKER).metadata(1, { ...TWO, leaders: [2], replicas: [2, 1] })
        .metadata(33, { ...ONE, replicas: [1] });
    }),
    'warning consumer-lag: Group "g" is falling behind',
    "info planned-shutdown",
  ],
});

/** A producer commits the member's offsets in a transaction every 5 s. After 15 s, it ends as given. */
function transform(isCommitted: boolean, errorCode = 0): Stage {
  return all(work({ commit: () => false }), (s) => {
    const link = s.resume(BROKER, "out");
    for (const time of every(5, 12, 5)) {
      new Consumer(link, { memberId: "app" }).commit(time + 0.2, 1_000 + 10 * time, { txn: "t" });
      const request = { transactionalId: "t", producerId: 7n, producerEpoch: 0 };
      const committed = isCommitted || time <= 15;
      link.call(
        time + 0.3,
        "EndTxn",
        3,
        { ...request, committed },
        { throttleTimeMs: 0, errorCode: time <= 15 ? 0 : errorCode },
      );
    }
  });
}

describeCases("offsets in a transaction", {
  "count for the member if it is committed": [transform(true)],
  "do not make a lower one a step back if their transaction was aborted": [(s) => {
    const consumer = new Consumer(s.resume()).commit(1, 200, { txn: "t" });
    const request = { transactionalId: "t", producerId: 7n, producerEpoch: 0, committed: false };
    consumer.link.call(2, "EndTxn", 3, request, { throttleTimeMs: 0, errorCode: 0 });
    consumer.commit(3, 150, { txn: "t" }).link.endTransaction(4, "t");
  }],
  "do not count if the coordinator rejects its commit": [
    transform(true, ErrorCode.CONCURRENT_TRANSACTIONS),
    'error stuck-consumer: Group "g" is stuck on orders-0 | On orders-0 it has committed offset 1,150,',
  ],
  "do not count if it is aborted": [
    transform(false),
    'error stuck-consumer: Group "g" is stuck on orders-0 | On orders-0 it has committed offset 1,150,',
  ],
});
