import { ErrorCode } from "kafka-wire";
import { all, describeVerdicts, type Stage } from "./cases.ts";
import { Consumer } from "./consumer.ts";
import {
  BROKER,
  every,
  type Link,
  ONE,
  type ProduceOptions,
  type Scenario,
  SECOND_BROKER,
  TWO,
} from "./scenario.ts";

const LOST = 'error lost-records: Topic "orders" lost 70 records';
const UNORDERED = "they seem to jump, but a difference between clocks could explain that";
const DOUBT = `offsets of topic "orders": ${UNORDERED}`;

/** Appends up to offset 110 on broker 1, which responds at 1 s. Metadata names broker 2 at `electedAt`. */
function fill(options?: ProduceOptions, electedAt = 0.9): (s: Scenario) => Link {
  return (s) => {
    s.bootstrap(TWO).metadata(electedAt, { ...TWO, leaders: [2] });
    return s.connect(0, BROKER).produce(1, { offset: 100, records: 10, latency: 0, ...options });
  };
}

/** Appends a record at offset 40 on broker 2. */
function write(time: number, file = 0, options?: ProduceOptions): (s: Scenario) => Link {
  return (s) => s.connect(0, SECOND_BROKER).inFile(file).produce(time, { offset: 40, ...options });
}

/** Appends a record at offset 40 on broker 1, after a consumer has read up to 110 there at 1 s. */
function writeAfterFetch(connectedAt: number, time: number): Stage {
  return (s) => {
    new Consumer(s.bootstrap()).fetch(1, 100, 110);
    s.connect(connectedAt, BROKER).produce(time, { offset: 40 });
  };
}

/** Each of `count` consumers fetches `times` times from `start` on, and the log ends at 30. */
function poll(count: number, times = 1, start = 2.5): Stage {
  return (s) => {
    for (const i of every(1, count)) {
      const consumer = new Consumer(s.connect(0, SECOND_BROKER, { client: `c${i}` }));
      for (const time of every(0.01, times, start)) consumer.fetch(time, 30, 30);
    }
  };
}

/** A consumer has read up to 110, and learns at `time` where its leader epoch ends. */
function endEpoch(time: number, endOffset: bigint): Stage {
  const partitions = [{ partition: 0, errorCode: 0, leaderEpoch: 0, endOffset }];
  const topics = [{ topic: "orders", partitions }];
  return (s) =>
    new Consumer(s, { client: "reader" }).fetch(1.1, 100, 110).fetch(1.2, 110, 110).link
      .call(time, "OffsetForLeaderEpoch", 4, { topics }, { topics });
}

const addCluster: Stage = (s) =>
  ["a", "b"].map((clusterId) => s.connect(0, BROKER).metadata(0.5, { ...TWO, clusterId }));

describeVerdicts("a log that is shorter on another broker", {
  "has lost records if that shows 1 s later": [all(fill(), write(2)), LOST],
  "may have lost records if that shows sooner": [all(fill(), write(1.99)), DOUBT],
  "may have lost records although the old leader has since sent a consumer a lower end": [
    all(fill(), (s) => new Consumer(s).fetch(1.2, 30, 30), write(1.5)),
    DOUBT,
  ],
  "may have lost records if another clock shows that": [all(fill(), write(9, 1)), DOUBT],
  "has lost records if that broker was elected in between, whatever the clocks": [
    all(fill({}, 1.01), write(1.1, 1)),
    LOST,
  ],
  "may have lost records if another broker was elected in between": [
    all(fill(), (s) => s.connect(0, BROKER).metadata(1.01, TWO), write(1.1, 1)),
    DOUBT,
  ],
  "is accepted if it continues at the same end": [all(fill(), write(1.5, 1, { offset: 110 }))],
  "is accepted in a capture of several clusters": [all(addCluster, fill(), write(1.5))],
  "has lost records from the first doubtful write, once a later one confirms that": [
    all(fill(), (s) => write(1.5)(s).produce(1.6).produce(2.5)),
    LOST,
  ],
  "has lost records from the second write, if that is lower than the doubtful one": [
    all(fill(), write(1.5, 0, { offset: 50 }), write(2.5)),
    LOST,
  ],
  "does not count a second loss from a doubtful write before the first": [
    all(fill(), (s) => write(1.5)(s).produce(2.5, { records: 50 }).produce(3, { offset: 81 })),
    'error lost-records: Topic "orders" lost 80 records',
  ],
  "is not also in doubt after a loss": [
    all(fill(), write(2), (s) => s.connect(0, BROKER).produce(2.5, { offset: 30 })),
    LOST,
  ],
  "has lost records once, although it has grown beyond another client's write since": [
    all(fill(), (s) => write(2)(s).produce(2.1, { offset: 120, latency: 0 }), (s) => {
      s.connect(0, SECOND_BROKER).produce(2.2, { offset: 41 });
    }),
    LOST,
  ],
  "has lost records although many other clients have received a lower end since": [
    all(fill(), poll(20, 2), write(3)),
    LOST,
  ],
  "is compared with the latest end of a client that has been active among them": [
    all(
      (s) => fill()(s).produce(2.505, { offset: 110, latency: 0 }),
      poll(15),
      poll(1, 1, 2.6),
      write(4),
    ),
    'error lost-records: Topic "orders" lost 71 records',
  ],
  "has lost records that were written before the topic's name is known": [(s) => {
    const link = s.connect(0, BROKER).produce(1, { offset: 100, records: 10 });
    new Consumer(link).fetchOffset(1.1, 0).link.metadata(1.2, TWO).produce(2, { offset: 40 });
  }, LOST],
  "may be in another cluster if no leader has changed": [
    all((s) => s.bootstrap(TWO).produce(1, { offset: 100 }), write(3)),
    'offsets of topic "orders": they went back, but it may exist in two clusters',
  ],
});

describeVerdicts("a log that is shorter on the same broker", {
  "is accepted on a connection that shows that the broker has not restarted": [
    writeAfterFetch(0.9, 5),
  ],
  "has lost records on a newer connection": [writeAfterFetch(1.1, 5), LOST],
  "may have lost records on a newer connection within 1 s": [writeAfterFetch(1.1, 1.9), DOUBT],
  "may have lost records after its election, because the earlier end may be the newer one": [
    (s) => {
      new Consumer(s.bootstrap({ ...ONE, leaders: [2] })).fetch(1, 100, 110).link.metadata(
        1.1,
        ONE,
      );
      s.connect(1.2, BROKER).produce(1.3, { offset: 40 });
    },
    DOUBT,
  ],
  "may have lost records in a later file that continues no connection": [(s) => {
    s.bootstrap().produce(1, { offset: 100, records: 10 }).close(2, "client");
    s.connect(20, BROKER).inFile(1).produce(21, { offset: 40 });
  }, DOUBT],
});

describeVerdicts("an idempotent producer that is given a lower offset in another file", {
  "has lost records with its next batch, however soon": [
    all(fill({ sequence: 5 }), write(1.1, 1, { sequence: 15 })),
    LOST,
  ],
  "has lost records with the first batch of its next epoch": [
    all(fill({ sequence: 2 ** 31 - 20 }), write(1.1, 1, { sequence: 0, producerEpoch: 1 })),
    LOST,
  ],
  "has lost records with the batch after a retry": [
    all(
      fill({ sequence: 5 }),
      (s) => write(1.1, 1, { sequence: 5 })(s).produce(1.2, { sequence: 6 }),
    ),
    'error lost-records: Topic "orders" lost 69 records',
  ],
  "has only repeated a batch with the same sequence number": [
    all(fill({ sequence: 5 }), write(3, 1, { sequence: 5 })),
  ],
  "has only repeated a batch of its previous epoch": [
    all(fill({ sequence: 0, producerEpoch: 1 }), write(3, 1, { sequence: 15 })),
  ],
});

describeVerdicts("a loss that a producer has noticed before a consumer", {
  "counts once": [all(fill(), write(3), endEpoch(4, 40n)), LOST],
  "counts further if the consumer's epoch ends earlier still": [
    all(fill(), write(3), endEpoch(4, 39n)),
    'error lost-records: Topic "orders" lost 72 records',
  ],
});

/** A member reads up to 110. Its group's offset is in `file`. It then fetches from `to`. */
function jump(file: number, to: number, show: (member: Consumer) => unknown, errorCode = 0): Stage {
  return (s) => {
    show(new Consumer(s.connect(0, BROKER).inFile(file)));
    new Consumer(s).fetch(1, 100, 110).fetch(2, 110, 110, { errorCode }).fetch(3, to, to);
  };
}

const commit = (member: Consumer) => member.commit(1.5, 110).heartbeat(3);
const resume = (member: Consumer) => member.fetchOffset(0.5, 100).heartbeat(3);
const startAnew = (member: Consumer) => resume(member).fetchOffset(2.5, -1);
const GROUP_DOUBT = `offsets of group "g": ${UNORDERED}`;

describeVerdicts("a consumer whose group's offsets are in another file than its fetches", {
  "may have gone back behind its commit": [jump(1, 50, commit), GROUP_DOUBT],
  "may have gone back behind the offset that it resumed at": [jump(1, 50, resume), GROUP_DOUBT],
  "may have applied its reset policy": [jump(1, 500, startAnew), GROUP_DOUBT],
  "has skipped records if it seeks ahead": [jump(1, 500, commit), "warning skipped-records"],
  "has skipped records after OFFSET_OUT_OF_RANGE": [
    jump(1, 500, commit, ErrorCode.OFFSET_OUT_OF_RANGE),
    "error skipped-records",
  ],
});

describeVerdicts("a consumer whose group's offsets are in the same file as its fetches", {
  "has gone back, even if another file has a heartbeat of the group": [
    all(jump(0, 50, commit), (s) => new Consumer(s.connect(0, BROKER).inFile(1)).heartbeat(3)),
    "warning repeated-records",
  ],
  "has gone back, even if another file has its commits for another partition": [
    all(
      jump(0, 50, commit),
      (s) => new Consumer(s.connect(0, BROKER).inFile(1)).commit(2, 7, { partition: 1 }),
    ),
    "warning repeated-records",
  ],
  "has applied its reset policy": [jump(0, 500, startAnew), "error skipped-records"],
});

/** The group commits 110 in the first file, and then 50 in `file`. */
function commitLess(file: number): Stage {
  return (s) => {
    new Consumer(s).commit(1, 110).heartbeat(3);
    new Consumer(s.connect(0, BROKER).inFile(file)).commit(2, 50);
  };
}

describeVerdicts("a committed offset that is lower than the one before", {
  "has gone back in the same file": [commitLess(0), "warning repeated-records"],
  "may be the earlier one in another file": [commitLess(1), GROUP_DOUBT],
});

/** A file ends at 2 s. `stage` adds its last packets, and another file lasts until `end`. */
function endEarly(end: number, stage = (link: Link) => link.ping(2, Infinity)): Stage {
  return (s) => stage(s.lastUntil(0).lastUntil(end).connect(0, BROKER).inFile(1).ping(1.9));
}

describeVerdicts("a broker whose file ends before another", {
  "may have stalled if a request waits for 3 s after that": [
    endEarly(5),
    "responsiveness…packets are missing",
  ],
  "is accepted after a shorter time": [endEarly(4.9)],
  "is accepted if no request waits": [endEarly(20, (link) => link.ping(2))],
  "is accepted if the client has closed the connection": [
    endEarly(20, (link) => link.ping(2, Infinity).close(2.1, "client")),
  ],
  "is accepted if the other file shows it to respond": [
    all(endEarly(9), (s) => every(2, 5, 1).reduce((link, t) => link.ping(t), s.bootstrap())),
  ],
});
