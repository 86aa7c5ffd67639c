import { ErrorCode } from "kafka-wire";
import { all, describeCases } from "./cases.ts";
import { Consumer } from "./consumer.ts";
import { BROKER, every, type Link, ONE, type Scenario } from "./scenario.ts";

const { PRODUCER_FENCED, INVALID_PRODUCER_EPOCH, INVALID_TXN_STATE } = ErrorCode;
const IN_TRANSACTION = { transactionalId: "t", sequence: 0 };

/** Starts a producer, whose transaction begins at offset 100 half a second later. */
function begin(s: Scenario, client = "app", time = 0.5): Link {
  return s.bootstrap(ONE, client).initProducer(time, "t")
    .produce(time + 0.5, { ...IN_TRANSACTION, offset: 100 });
}

describeCases("fenced-producer", {
  "blames the timeout once it has passed": [
    (s) =>
      begin(s).produce(30, { ...IN_TRANSACTION, partition: 1 })
        .produce(61.5, { ...IN_TRANSACTION, errorCode: INVALID_PRODUCER_EPOCH }),
    'error fenced-producer: The producer with transactional ID "t" was fenced because it timed',
  ],
  "does not blame it earlier": [
    (s) => begin(s).endTransaction(60.5, "t", PRODUCER_FENCED),
    'error fenced-producer: The producer with transactional ID "t" was fenced',
  ],
  "does not count the time of an earlier transaction": [
    (s) => begin(s).endTransaction(2, "t").endTransaction(70, "t", PRODUCER_FENCED),
    'error fenced-producer: The producer with transactional ID "t" was fenced',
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
  }, 'error fenced-producer: The producer with transactional ID "t" was fenced'],
  "counts a producer that started before the capture": [(s) => {
    s.resume().endTransaction(5, "t", PRODUCER_FENCED);
    begin(s, "b");
  }, 'error fenced-producer: The producer with transactional ID "t" was fenced by another one'],
  "is an error if that keeps happening": [(s) => {
    begin(s).endTransaction(5, "t", PRODUCER_FENCED);
    for (const time of [2, 3]) s.bootstrap(ONE, "tool").initProducer(time, "t");
  }, 'error fenced-producer: The producer with transactional ID "t" was fenced by another one'],
  "accepts the abort of a transaction that the coordinator has not begun": [
    (s) =>
      begin(s).endTransaction(2, "t").endTransaction(3, "t", INVALID_TXN_STATE, false)
        .endTransaction(13, "t"),
  ],
  "does not accept the commit of such a transaction": [
    (s) => begin(s).endTransaction(2, "t").endTransaction(3, "t", INVALID_TXN_STATE),
    "error fenced-producer…INVALID_TXN_STATE",
  ],
  "does not accept another error for that abort": [
    (s) => begin(s).endTransaction(2, "t").endTransaction(3, "t", PRODUCER_FENCED, false),
    "error fenced-producer…PRODUCER_FENCED",
  ],
  "does not accept a rejected abort of a transaction with records": [
    (s) => begin(s).endTransaction(3, "t", INVALID_TXN_STATE, false),
    "error fenced-producer…INVALID_TXN_STATE",
  ],
  "does not infer a timeout that is longer than the producer has existed": [
    (s) => begin(s).endTransaction(60, "t", INVALID_PRODUCER_EPOCH).endTransaction(70, "t"),
    "error fenced-producer…was fenced |…neither a second producer nor a timeout",
  ],
  "says that it has inferred a timeout, if it has not seen the transaction begin": [
    (s) =>
      begin(s).endTransaction(2, "t").endTransaction(61, "t", INVALID_PRODUCER_EPOCH)
        .endTransaction(70, "t"),
    "error fenced-producer…timed out |…It could abort and go on",
  ],
  "infers a timeout for a producer that started before the capture": [
    (s) =>
      s.resume().endTransaction(2, "t", INVALID_PRODUCER_EPOCH).initProducer(3, "t", {
        producerId: 7n,
      }).endTransaction(4, "t"),
    "error fenced-producer…timed out |…It could abort and go on",
  ],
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
    'error fenced-producer: The producer with transactional ID "t" was fenced because it timed',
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
    'error fenced-producer…Related: Client "app" flooded',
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
    s.bootstrap().call(
      1,
      "AddPartitionsToTxn",
      4,
      { transactions: [] },
      { throttleTimeMs: 0, resultsByTransaction },
    );
  }],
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
  "warns if it blocks a consumer for 15 s": [
    hold(15.5),
    'warning open-transaction: An open transaction blocks client "reader" on orders-0',
  ],
  "only notes it if no consumer waits": [hold(15.5, false), "info open-transaction"],
  "accepts less than 5 s": [hold(4.5)],
  "only notes one that has been open for less than 15 s": [
    all(begin, hold(8.5)),
    'info open-transaction: An open transaction blocks client "reader" on orders-0',
  ],
  "reports a transaction that began before the capture": [
    hold(10.5),
    'info open-transaction: An open transaction blocks client "reader" on orders-0',
  ],
  "warns about one that is in use for longer": [
    all(keepUsing(60), hold(61)),
    'warning open-transaction: An open transaction blocks client "reader" on orders-0',
  ],
  "accepts a transaction that ends within 60 s": [(s) => hold(59)(s).fetch(62, 100, 105)],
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
    ...Array(count).fill("info open-transaction…for 11.0 s, and the log ends at 105"),
  ]])),
  "stops following a partition once another consumer sees the transaction end": [(s) => {
    const { link } = hold(1)(s);
    new Consumer(s).fetch(4, 100, 105);
    link.call(
      70,
      "Fetch",
      11,
      { maxWaitMs: 0, minBytes: 1, sessionEpoch: 1, topics: [] },
      { responses: [] },
    );
  }],
});
