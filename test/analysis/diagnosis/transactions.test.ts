import { ErrorCode } from "kafka-wire";
import { all, describeCases } from "./cases.ts";
import { Consumer } from "./consumer.ts";
import { BROKER, every, type Link, ONE, type Scenario } from "./scenario.ts";

const { PRODUCER_FENCED, INVALID_PRODUCER_EPOCH } = ErrorCode;
const IN_TRANSACTION = { transactionalId: "t", sequence: 0 };

/** Starts a producer, whose transaction begins at offset 100 half a second later. */
function begin(s: Scenario, client = "app", time = 0.5): Link {
  return s.bootstrap(ONE, client).initProducer(time, "t")
    .produce(time + 0.5, { ...IN_TRANSACTION, offset: 100 });
}

const UNEXPLAINED = "error fenced-producer: The producer with transactional.id t was fenced | " +
  "…neither a second producer nor a timeout. | Give each…Keep transactions shorter";

describeCases("fenced-producer", {
  "names both producers that share an ID": [
    (s) => {
      begin(s, "a").endTransaction(5, "t", PRODUCER_FENCED);
      begin(s, "b", 2).endTransaction(3, "t");
    },
    "error fenced-producer: Several producers share transactional.id t…Clients a and b on " +
    "10.0.0.99 received PRODUCER_FENCED once…for this ID 2 times…transactional.id. | 0.50 s to 5.00",
  ],
  "blames the timeout once it has passed": [
    (s) =>
      begin(s).produce(30, { ...IN_TRANSACTION, partition: 1 })
        .produce(61.5, { ...IN_TRANSACTION, errorCode: INVALID_PRODUCER_EPOCH }),
    "error fenced-producer…its transaction timed out…of 60,000, and was aborted. | Keep…| 61.50 s",
  ],
  "does not blame it earlier": [
    (s) => begin(s).endTransaction(60.5, "t", PRODUCER_FENCED),
    UNEXPLAINED,
  ],
  "does not count the time of an earlier transaction": [
    (s) => begin(s).endTransaction(2, "t").endTransaction(70, "t", PRODUCER_FENCED),
    UNEXPLAINED,
  ],
  "does not end a transaction with a request that failed": [
    (s) =>
      begin(s).endTransaction(2, "t", ErrorCode.CONCURRENT_TRANSACTIONS)
        .endTransaction(70, "t", PRODUCER_FENCED),
    "error fenced-producer…timed out",
  ],
  "does not take a retry or a new epoch for a second producer": [(s) => {
    begin(s).initProducer(2, "t").endTransaction(5, "t", PRODUCER_FENCED);
    s.bootstrap().initProducer(3, "t", { producerId: 7n });
  }, UNEXPLAINED],
  "counts a producer that started before the capture": [(s) => {
    s.resume().endTransaction(5, "t", PRODUCER_FENCED);
    begin(s, "b");
  }, "error fenced-producer: Several producers"],
  "is a note if a tool fenced the producer": [(s) => {
    begin(s).endTransaction(5, "t", PRODUCER_FENCED);
    s.bootstrap(ONE, "tool").initProducer(2, "t");
  }, "info fenced-producer: Client tool fenced transactional.id t without using it"],
  "is an error if that keeps happening": [(s) => {
    begin(s).endTransaction(5, "t", PRODUCER_FENCED);
    for (const time of [2, 3]) s.bootstrap(ONE, "tool").initProducer(time, "t");
  }, "error fenced-producer: Several producers"],
  "accepts a restart": [all((s) => begin(s), (s) => begin(s, "app", 5))],
  "leaves a producer without transactions to error-responses": [
    (s) => s.bootstrap().produce(1, { errorCode: INVALID_PRODUCER_EPOCH }),
    "error error-responses",
  ],
  "does not end a transaction with a commit of offsets": [
    (s) =>
      new Consumer(begin(s)).commit(2, 5, { txn: "t" }).link.endTransaction(
        70,
        "t",
        PRODUCER_FENCED,
      ),
    "error fenced-producer…timed out",
  ],
  "does not begin a transaction with a write that failed": [
    (s) =>
      s.bootstrap().initProducer(0.5, "t").produce(1, {
        ...IN_TRANSACTION,
        errorCode: ErrorCode.CONCURRENT_TRANSACTIONS,
      })
        .endTransaction(70, "t", PRODUCER_FENCED),
    UNEXPLAINED,
  ],
  "does not take a producer that restarts after a timeout for a tool": [
    (s) => [begin(s).endTransaction(70, "t", PRODUCER_FENCED), s.bootstrap().initProducer(71, "t")],
    "error fenced-producer…timed out",
  ],
  "explains its client's retries": [
    (s) =>
      every(0.1, 100, 5).reduce(
        (link, time) => link.ping(time),
        begin(s).endTransaction(4, "t", PRODUCER_FENCED),
      ),
    "error fenced-producer…Related: Client app flooded",
  ],
  "accepts the error between brokers that verify a partition": [(s) => {
    const resultsByTransaction = [{
      transactionalId: "t",
      topicResults: [{
        name: "orders",
        resultsByPartition: [{
          partitionIndex: 0,
          partitionErrorCode: ErrorCode.INVALID_TXN_STATE,
        }],
      }],
    }];
    s.bootstrap().call(1, "AddPartitionsToTxn", 4, { transactions: [] }, {
      throttleTimeMs: 0,
      resultsByTransaction,
    });
  }],
  "does not account for its client's retries if a tool fenced it": [
    (s) => {
      const link = begin(s).endTransaction(4, "t", PRODUCER_FENCED);
      for (const time of every(0.1, 100, 5)) link.ping(time);
      s.bootstrap(ONE, "tool").initProducer(2, "t");
    },
    "warning inefficient-client",
    "info fenced-producer",
  ],
  "ignores a response that cannot be trusted": [
    (s) => begin(s).pad("server"),
    "info incomplete-capture",
  ],
});

/** A consumer sees the last stable offset at 100 for `seconds`, from 2 s on. */
function hold(seconds: number, readsCommitted = true) {
  return (s: Scenario) =>
    new Consumer(s, { client: "reader", readsCommitted })
      .fetch(2, 100, 100, { stable: 100, end: 101 })
      .fetch(2 + seconds, 100, 100, { stable: 100, end: 105 });
}

/** The producer keeps appending to its transaction. */
function keepUsing(seconds: number) {
  return (s: Scenario) => begin(s).produce(seconds, { ...IN_TRANSACTION, sequence: 1 });
}

describeCases("open-transaction", {
  "reports a transaction that has not been used for 10 s": [
    all(begin, hold(9.5)),
    "error open-transaction: Open transaction t blocks client reader on orders-0 | …stayed at 100 " +
    "for 9.5 s, while the high watermark went from 101 to 105. The transaction belongs to client " +
    "app (producer 7). It has not been used for 10.5 s. Its transaction.timeout.ms is 60,000. " +
    "Client reader cannot read further",
  ],
  "accepts a shorter pause": [all(begin, hold(8.5))],
  "reports a transaction that began before the capture": [
    hold(10.5),
    "warning open-transaction: An open transaction blocks…who began the transaction. Client",
  ],
  "is an error without its producer only after 60 s": [hold(60.5), "error open-transaction"],
  "accepts one that is no more than twice as long as the one before": [
    (s) =>
      hold(30)(s).fetch(33, 100, 110, { end: 120, stable: 110 }).fetch(92, 110, 110, {
        end: 130,
        stable: 110,
      }),
  ],
  "is a warning if no consumer waits for it": [
    hold(10.5, false),
    "warning open-transaction: An open transaction blocks orders-0 | …Any consumer with",
  ],
  "accepts a transaction that is in use for less than 60 s": [all(keepUsing(60), hold(59))],
  "warns about one that is in use for longer": [
    all(keepUsing(60), hold(61)),
    "warning open-transaction: Open transaction t blocks",
  ],
  "reports a transaction that hangs while its producer moves on": [(s) => {
    begin(s).endTransaction(3, "t").produce(12, { ...IN_TRANSACTION, sequence: 1 });
    hold(11)(s);
  }, "error open-transaction: Open transaction t blocks"],
  "accepts a transaction that ends within 60 s": [(s) => hold(59)(s).fetch(62, 100, 105)],
  "warns about one that ends later": [
    all(begin, (s) => hold(61)(s).fetch(64, 100, 105)),
    "warning open-transaction: Open transaction t blocked…(producer 7). Its",
  ],
  "accepts transactions that follow each other": [(s) => {
    const consumer = new Consumer(s, { readsCommitted: true });
    for (const i of every(1, 15)) {
      consumer.fetch(1 + 5 * i, i, i + 1, { stable: i + 1, end: i + 9 });
    }
  }],
  ...Object.fromEntries(([
    ["follows a fetch session that omits the partition", { sessionEpoch: 1 }, 1],
    ["forgets the partition with a new session", { sessionEpoch: 0 }, 0],
    ["forgets a partition that the session drops", {
      sessionEpoch: 1,
      forgottenTopicsData: [{ topic: "orders", partitions: [0] }],
    }, 0],
  ] as const).map(([name, session, count]) => [name, [
    (s: Scenario) => {
      const link = s.connect(0, BROKER);
      new Consumer(link).fetch(1, 100, 100, { stable: 100, end: 105 });
      const request = { maxWaitMs: 500, minBytes: 1, topics: [], ...session };
      link.call(12, "Fetch", 11, request, { responses: [] });
    },
    ...Array(count).fill("warning open-transaction…for 11.0 s, while the high watermark was 105"),
  ]])),
  "stops following a partition once another consumer sees the transaction end": [(s) => {
    const { link } = hold(1)(s);
    new Consumer(s).fetch(4, 100, 105);
    link.call(70, "Fetch", 11, { maxWaitMs: 0, minBytes: 1, sessionEpoch: 1, topics: [] }, {
      responses: [],
    });
  }],
  ...Object.fromEntries([23, 25].map((seconds) => [
    `${seconds < 24 ? "accepts" : "reports"} ${seconds} s after a transaction of 12 s`,
    [
      (s: Scenario) =>
        hold(12)(s).fetch(15, 100, 105, { stable: 105, end: 110 }).fetch(15 + seconds, 105, 105, {
          stable: 105,
          end: 110,
        }),
      ...seconds < 24 ? [] : ["warning open-transaction"],
    ] as const,
  ])),
  "is a warning if no consumer waits for an abandoned one": [
    all(begin, hold(11, false)),
    "warning open-transaction",
  ],
});
