import { describe, expect, it } from "vitest";
import {
  type ConsumerRecord,
  ErrorCode,
  OptionsError,
  type Producer,
  type Transaction,
} from "kafka-wire";
import { TxnOffsetCommitServer } from "kafka-wire/messages/txn-offset-commit";
import { RELEASES } from "../../fixtures/old_brokers.ts";
import { range } from "../../support/lists.ts";
import { catchClientError, catchRejection } from "../../support/promises.ts";
import { slowUnless } from "../../support/slow.ts";
import {
  MISTAKE,
  NO_CREATION,
  type Options,
  type ProducerDeployment,
  runRelease,
  summarize,
  withProducer,
} from "./fixtures.ts";

const TOPICS = [{ name: "orders", assignments: [[1], [2]] }, { name: "input", partitions: 3 }];

/** Sends each value to `orders-0`, and ignores the promises. */
function write(transaction: Transaction, values: string, partition = 0): void {
  for (const value of values) transaction.send({ topic: "orders", partition, value });
}

/** Runs a transaction, and returns `"committed"` or a summary of its error. */
function transact(
  producer: Producer,
  work: string | ((transaction: Transaction) => unknown),
  options?: { input: ConsumerRecord | ConsumerRecord[] },
): Promise<string> {
  const callback = typeof work === "string" ? (it: Transaction) => write(it, work) : work;
  return producer.transaction(callback, options).then(() => "committed", summarize);
}

async function writeAndThrow(transaction: Transaction): Promise<never> {
  await transaction.send({ topic: "orders", partition: 0, value: "x" });
  write(transaction, "y");
  throw MISTAKE;
}

/** Returns a function that reads the next record of `input`, which has one record per partition. */
async function readInput(
  t: ProducerDeployment,
  partitions = 1,
): Promise<() => Promise<ConsumerRecord>> {
  t.cluster.appendRecords("input", range(partitions).map((partition) => ({ partition })));
  const options = {
    groupId: "g",
    topics: ["input"],
    enableAutoCommit: false,
    acknowledgementMode: "implicit",
  } as const;
  const records = (await t.connectConsumer(options))[Symbol.asyncIterator]();
  return async () => (await records.next()).value;
}

function listCommitted(t: ProducerDeployment): string[] {
  return t.cluster.offsets.list("g").map(({ partition, offset }) => `${partition}@${offset}`);
}

for (const transactionVersion of [1, 2] as const) {
  /** Broker 3 coordinates the transactions, and leads no partition of `orders`. */
  const withTransactions = (options: Options, scenario: (t: ProducerDeployment) => Promise<void>) =>
    withProducer({ cluster: { topics: TOPICS, transactionVersion } }, async (t) => {
      t.cluster.setCoordinator("t", 3);
      await t.producer.close();
      t.producer = await t.connectProducer({ transactionalId: "t", ...options });
      await scenario(t);
    });

  describe(`a transaction of version ${transactionVersion}`, () => {
    it("commits its records in all partitions at once, and returns the callback's result", () =>
      withTransactions({ lingerMs: 1_000 }, async (t) => {
        const result = await t.producer.transaction(async (transaction) => {
          await transaction.send({ topic: "orders", partition: 0, value: "a" });
          write(transaction, "bc", 1);
          return await t.readLog();
        });
        expect([result, await t.readLog()]).toEqual(["", "abc"]);
        expect(t.listRequests("AddPartitionsToTxn").length > 0).toBe(transactionVersion === 1);
        expect(await t.measure(transact(t.producer, "d"))).toBeLessThan(100);
      }));

    it("runs after the concurrent ones before it, whether they commit or abort", () =>
      withTransactions({}, async (t) => {
        const works = ["ab", writeAndThrow, "cd", writeAndThrow, "ef"];
        const outcomes = Promise.all(works.map((work) => transact(t.producer, work)));
        await t.producer.close();
        expect((await outcomes).map((it) => it[0]).join("")).toBe("cEcEc");
        expect(await t.readLog()).toBe("abcdef");
      }));

    for (
      const [api, name, outcome] of [
        ["Produce", "INVALID_RECORD", "INVALID_RECORD no"],
        ["Produce", "OUT_OF_ORDER_SEQUENCE_NUMBER", "OUT_OF_ORDER_SEQUENCE_NUMBER no"],
        ["Produce", "UNKNOWN_PRODUCER_ID", "UNKNOWN_PRODUCER_ID no"],
        ["Produce", "TRANSACTION_ABORTABLE", "TRANSACTION_ABORTABLE no"],
        ["Produce", "CONCURRENT_TRANSACTIONS", "committed"],
        ["Produce", "NOT_LEADER_OR_FOLLOWER", "committed"],
        ["AddPartitionsToTxn", "CONCURRENT_TRANSACTIONS", "committed"],
        ["AddPartitionsToTxn", "TOPIC_AUTHORIZATION_FAILED", "TOPIC_AUTHORIZATION_FAILED no"],
        ["AddOffsetsToTxn", "NOT_COORDINATOR", "committed"],
        ["AddOffsetsToTxn", "GROUP_AUTHORIZATION_FAILED", "GROUP_AUTHORIZATION_FAILED no"],
        ["TxnOffsetCommit", "COORDINATOR_LOAD_IN_PROGRESS", "committed"],
        ["TxnOffsetCommit", "GROUP_AUTHORIZATION_FAILED", "GROUP_AUTHORIZATION_FAILED no"],
        ["EndTxn", "NOT_COORDINATOR", "committed"],
        ["EndTxn", "CONCURRENT_TRANSACTIONS", "committed"],
        ["EndTxn", "TRANSACTION_ABORTABLE", "TRANSACTION_ABORTABLE no"],
      ] as const
    ) {
      if (api.startsWith("Add") && transactionVersion === 2) continue;
      it(`keeps its input and output together when ${api} returns ${name}`, () =>
        withTransactions({}, async (t) => {
          const read = await readInput(t);
          await transact(t.producer, "a");
          t.fail(api, name);
          expect(await transact(t.producer, "b", { input: await read() })).toBe(outcome);
          if (outcome !== "committed") {
            expect([await t.readLog(), listCommitted(t)]).toEqual(["a", []]);
            expect(await transact(t.producer, "b", { input: await read() })).toBe("committed");
          }
          expect([await t.readLog(), listCommitted(t)]).toEqual(["ab", ["0@1"]]);
        }));
    }

    it("finds its coordinator again if that has moved since the previous transaction", () =>
      withTransactions({}, async (t) => {
        await transact(t.producer, "a");
        t.cluster.setCoordinator("t", 2);
        expect([await transact(t.producer, "b"), await t.readLog()]).toEqual(["committed", "ab"]);
      }));

    it("delivers its input again after the callback has thrown", () =>
      withTransactions({}, async (t) => {
        const read = await readInput(t);
        const input = await read();
        expect(await catchRejection(t.producer.transaction(writeAndThrow, { input }))).toBe(
          MISTAKE,
        );
        expect(await transact(t.producer, "z", { input })).toBe("STALE_RECORD no");
        expect(await transact(t.producer, "a", { input: await read() })).toBe("committed");
        expect([await t.readLog(), listCommitted(t)]).toEqual(["a", ["0@1"]]);
      }));

    for (const isSameProducer of [true, false]) {
      const whose = isSameProducer ? "a queued one" : "another producer's";
      it(`does not commit past the input of ${whose}, which can still abort`, () =>
        withTransactions({}, async (t) => {
          const other = isSameProducer
            ? t.producer
            : await t.connectProducer({ transactionalId: "u" });
          const read = await readInput(t);
          const first = await read();
          t.cluster.appendRecords("input", ["second"]);
          const second = await read();
          const failLater = () => t.sleep(1_000).then(() => Promise.reject(MISTAKE));
          const outcomes = await Promise.all([
            transact(t.producer, "b", { input: second }),
            transact(other, failLater, { input: first }),
          ]);
          expect([outcomes, listCommitted(t)])
            .toEqual([["UNFINISHED_INPUT no", "Error: mistake"], []]);
          const input = [await read(), await read()];
          expect(input.map((it) => it.offset)).toEqual([0n, 1n]);
          expect(await transact(t.producer, "ab", { input })).toBe("committed");
        }));
    }

    it("commits consecutive batches of a partition together, or queued in their order", () =>
      withTransactions({}, async (t) => {
        const read = await readInput(t);
        const batches = [await read()];
        for (const _ of range(2)) {
          t.cluster.appendRecords("input", ["next"]);
          batches.push(await read());
        }
        const outcomes = [batches.slice(0, 2), batches.slice(2)]
          .map((input) => transact(t.producer, "a", { input }));
        expect(await Promise.all(outcomes)).toEqual(["committed", "committed"]);
        expect(listCommitted(t)).toEqual(["0@3"]);
      }));

    // Vitest and Deno fail a run that has an unhandled rejection.
    it("aborts after an ignored or caught failure, and its ignored sends are no unhandled rejections", () =>
      withTransactions({}, async (t) => {
        const invalid = { topic: "orders", value: 1 as never };
        expect(await transact(t.producer, (it) => [write(it, "x"), it.send(invalid)]))
          .toBe("INVALID_RECORD no");
        expect(await transact(t.producer, (it) => it.send(invalid).catch(() => write(it, "x"))))
          .toBe("INVALID_RECORD no");
        const race = (it: Transaction) =>
          Promise.all([t.sleep(100).then(() => write(it, "x")), Promise.reject(MISTAKE)]);
        expect(await transact(t.producer, race)).toBe("Error: mistake");
        await t.sleep(200);
        expect([await transact(t.producer, "a"), await t.readLog()]).toEqual(["committed", "a"]);
      }));

    for (const api of ["Produce", "TxnOffsetCommit"]) {
      it(`aborts if a record is sent after its callback, while it waits for ${api}`, () =>
        withTransactions({}, async (t) => {
          const input = await (await readInput(t))();
          const outcome = await transact(t.producer, (transaction) => {
            write(transaction, "x");
            t.network.onRequest = ({ apiName }) => {
              if (apiName === api) transaction.send({ topic: "orders", value: "y" }).catch(String);
            };
          }, { input });
          expect([outcome, await t.readLog(), listCommitted(t)])
            .toEqual(["TRANSACTION_REQUIRED no", "", []]);
        }));
    }

    it("aborts at transactionTimeoutMs if the callback hangs", () =>
      withTransactions({ transactionTimeoutMs: 5_000 }, async (t) => {
        const hang = (it: Transaction) => new Promise(() => write(it, "x"));
        const error = await catchClientError(t.producer.transaction(hang));
        expect(error.message).toContain("transactionTimeoutMs (5000 ms)");
        expect([await transact(t.producer, "a"), await t.readLog()]).toEqual(["committed", "a"]);
      }));

    it("does not commit after the coordinator has aborted it during a pause of the process", () =>
      withTransactions({ transactionTimeoutMs: 5_000 }, async (t) => {
        const outcome = await transact(t.producer, async (transaction) => {
          await transaction.send({ topic: "orders", partition: 0, value: "x" });
          t.network.pause(10_000);
          await t.sleep(10_000);
        });
        expect(outcome).toMatch(/ no$/);
        // Before version 2, a producer cannot distinguish this from being replaced.
        expect([await transact(t.producer, "a"), await t.readLog()])
          .toEqual(transactionVersion === 2 ? ["committed", "a"] : ["PRODUCER_FENCED no", ""]);
      }));

    it("has an unknown outcome while the commit is not confirmed, and the next waits for it", () =>
      withTransactions({ maxBlockMs: 5_000 }, async (t) => {
        const read = await readInput(t);
        const heal = t.fail("EndTxn", "REQUEST_TIMED_OUT", { applied: true, times: Infinity });
        expect(await transact(t.producer, "a", { input: await read() }))
          .toBe("OUTCOME_UNKNOWN maybe");
        expect(await transact(t.producer, "x")).toBe("CALL_TIMEOUT no");
        heal();
        t.cluster.appendRecords("input", ["second"]);
        const input = await read();
        expect(input.offset).toBe(1n);
        expect(await transact(t.producer, "b", { input })).toBe("committed");
        expect([await t.readLog(), listCommitted(t)]).toEqual(["ab", ["0@2"]]);
      }));

    it("has an unknown outcome if the producer is fenced between two attempts to commit", () =>
      withTransactions({}, async (t) => {
        t.cluster.injectFault({ kind: "silence", api: "EndTxn" });
        const outcome = transact(t.producer, "a");
        await t.sleep(1_000);
        await t.connectProducer({ transactionalId: "t" });
        expect([await outcome, await t.readLog()]).toEqual(["PRODUCER_FENCED maybe", "a"]);
      }));

    for (
      const [api, sent] of [["Produce", "no"], ["EndTxn", "maybe"], ["nothing", "no"]] as const
    ) {
      it(`ends within the time limit of close() while it waits for ${api}`, () =>
        withTransactions({}, async (t) => {
          t.network.held.add(api);
          const outcome = transact(t.producer, async (transaction) => {
            write(transaction, "a");
            if (api === "nothing") await new Promise(() => {});
          });
          const queued = transact(t.producer, "x");
          const closedMs = await t.measure(t.producer.close({ timeoutMs: 4_000 }));
          expect(closedMs).toBeGreaterThanOrEqual(3_000);
          expect(closedMs).toBeLessThanOrEqual(4_000);
          expect([await outcome, await queued]).toEqual([`CLOSED ${sent}`, "CLOSED no"]);
          // An open transaction would hide this record.
          t.cluster.appendRecords("orders", [{ partition: 0, value: "b" }]);
          expect(await t.readLog()).toBe(api === "EndTxn" ? "ab" : "b");
        }));
    }

    it("does not fail those that wait for it when it times out", () =>
      withTransactions({ transactionTimeoutMs: 5_000 }, async (t) => {
        const slow = transact(t.producer, () => new Promise(() => {}));
        await t.sleep(10);
        expect(await Promise.all([slow, transact(t.producer, "a"), transact(t.producer, "b")]))
          .toEqual(["TRANSACTION_ABORTED no", "committed", "committed"]);
      }));

    it("aborts at transactionTimeoutMs although a frozen leader has its records", () =>
      withTransactions({ transactionTimeoutMs: 10_000, requestTimeoutMs: 9_000 }, async (t) => {
        await transact(t.producer, "a");
        const outcome = transact(t.producer, async (transaction) => {
          await transaction.send({ topic: "orders", partition: 0, value: "x" });
          await t.sleep(9_000);
          t.cluster.freeze(1);
          write(transaction, "y");
        });
        expect(await t.measure(outcome)).toBeLessThan(11_000);
        expect(await outcome).toBe("TRANSACTION_ABORTED no");
        t.cluster.start(1);
        expect([await transact(t.producer, "b"), await t.readLog()]).toEqual(["committed", "ab"]);
      }));

    for (const api of transactionVersion === 1 ? ["EndTxn", "InitProducerId"] : ["EndTxn"]) {
      it(`reports that ${api} is denied, and the next one works when the ACL is back`, () =>
        withTransactions({}, async (t) => {
          const allow = t.fail(api, "TRANSACTIONAL_ID_AUTHORIZATION_FAILED", { times: Infinity });
          expect(await transact(t.producer, writeAndThrow)).toBe("Error: mistake");
          expect(await transact(t.producer, "z")).toBe("TRANSACTIONAL_ID_AUTHORIZATION_FAILED no");
          allow();
          expect([await transact(t.producer, "a"), await t.readLog()]).toEqual(["committed", "a"]);
        }));
    }

    it("may have committed if any attempt was uncertain, and not only the last", () =>
      withTransactions({}, async (t) => {
        t.fail("EndTxn", "REQUEST_TIMED_OUT", { applied: true });
        t.fail("EndTxn", "CONCURRENT_TRANSACTIONS");
        t.fail("EndTxn", "PRODUCER_FENCED");
        expect([await transact(t.producer, "a"), await t.readLog()])
          .toEqual([expect.stringMatching(/ maybe$/), "a"]);
      }));

    it("commits the highest offset of a partition's batches, in whichever order they are passed", () =>
      withTransactions({}, async (t) => {
        const read = await readInput(t);
        const input = [await read()];
        for (const _ of range(2)) {
          t.cluster.appendRecords("input", ["next"]);
          input.splice(1, 0, await read());
        }
        expect(await transact(t.producer, "a", { input })).toBe("committed");
        expect(listCommitted(t)).toEqual(["0@3"]);
      }));

    it("fails together with one that is nested in it", () =>
      withTransactions({ transactionTimeoutMs: 5_000 }, async (t) => {
        let inner: Promise<string> | undefined;
        const outer = await transact(t.producer, () => inner = transact(t.producer, "x"));
        expect([outer, await inner]).toEqual(["TRANSACTION_ABORTED no", "TRANSACTION_ABORTED no"]);
        expect([await transact(t.producer, "a"), await t.readLog()]).toEqual(["committed", "a"]);
      }));

    it("has errors that say what failed, what became of it and what to do", () =>
      withTransactions({ transactionTimeoutMs: 5_000, maxBlockMs: 1_000 }, async (t) => {
        const explain = async (work: (transaction: Transaction) => unknown) =>
          (await catchClientError(t.producer.transaction(work))).message;
        expect(await explain(() => t.sleep(6_000)))
          .toMatch(/transactionTimeoutMs.*callback is still running.*cannot be nested/);
        await t.sleep(2_000);
        const ended = await t.producer.transaction((it) => it);
        expect((await catchClientError(ended.send({ topic: "orders", value: "x" }))).message)
          .toMatch(
            /^Cannot send \(TRANSACTION_REQUIRED.*already finished.*before the callback finishes/,
          );
        t.fail("EndTxn", "REQUEST_TIMED_OUT", { times: Infinity });
        expect(await explain((it) => write(it, "a")))
          .toMatch(/^Cannot commit.*may or may not be committed/);
        expect(await explain(() => {})).toMatch(/^Cannot start a transaction.*has not ended/);
      }));

    // https://jepsen.io/analyses/bufstream-0.1.0
    it("is not ended by a delayed EndTxn of the previous one", () =>
      withTransactions({ requestTimeoutMs: 1_000 }, async (t) => {
        await t.producer.transaction(async (transaction) => {
          await transaction.send({ topic: "orders", partition: 0, value: "a" });
          t.listRequests("InitProducerId")[0]!.socket.delay(5_000);
        });
        await transact(t.producer, async (transaction) => {
          write(transaction, "x");
          await t.sleep(10_000);
          throw MISTAKE;
        });
        expect(t.listRequests("EndTxn").map(({ body }) => body))
          .toMatchObject([{ committed: true }, { committed: true }, { committed: false }]);
        expect(await t.readLog()).toBe("a");
      }));

    it("does not commit the offsets of a delayed TxnOffsetCommit of an earlier one", () =>
      withTransactions({ requestTimeoutMs: 1_000 }, async (t) => {
        t.cluster.setCoordinator("g", 2);
        const read = await readInput(t);
        const copy = async (value: string) => {
          const outcome = await transact(t.producer, value, { input: await read() });
          t.cluster.appendRecords("input", ["next"]);
          return outcome;
        };
        await copy("a");
        t.listRequests("TxnOffsetCommit")[0]!.socket.delay(40_000);
        await copy("b");
        const heal = t.fail("EndTxn", "COORDINATOR_LOAD_IN_PROGRESS", { times: Infinity });
        t.clock.schedule(15_000, heal);
        expect(await copy("c")).toBe("committed");
        expect(t.listRequests("TxnOffsetCommit")).toHaveLength(4);
        expect([await t.readLog(), listCommitted(t)]).toEqual(["abc", ["0@3"]]);
      }));

    it("is not opened by a delayed request of the previous one, which would time out and fence it", () =>
      withTransactions({ requestTimeoutMs: 1_000, transactionTimeoutMs: 10_000 }, async (t) => {
        t.listRequests("InitProducerId")[0]!.socket.delay(5_000);
        await transact(t.producer, async (transaction) => {
          await transaction.send({ topic: "orders", partition: 0, value: "a" });
        });
        await t.sleep(60_000);
        expect([await transact(t.producer, "b"), await t.readLog()]).toEqual(["committed", "ab"]);
      }));

    // https://github.com/apache/kafka/pull/12392, https://github.com/apache/kafka/pull/17022
    for (const delayMs of [5_000, 15_000]) {
      it(`is not joined or failed by a record of an aborted one that arrives after ${delayMs} ms`, () =>
        withTransactions({ requestTimeoutMs: 2_000, deliveryTimeoutMs: 1_000 }, async (t) => {
          await transact(t.producer, "a");
          t.listRequests("Produce")[0]!.socket.delay(delayMs);
          expect(await transact(t.producer, "x")).toBe("DELIVERY_TIMEOUT no");
          await t.sleep(8_000);
          const slow = (it: Transaction) => Promise.all([write(it, "b"), t.sleep(10_000)]);
          expect([await transact(t.producer, slow), await t.readLog()])
            .toEqual(["committed", "ab"]);
          expect(t.listBatches()).toHaveLength(3);
        }));
    }

    // https://github.com/apache/kafka/pull/3252
    for (const limit of ["deliveryTimeoutMs", "transactionTimeoutMs"]) {
      it(`does not commit if a partition has no leader for ${limit}, and names that partition`, () =>
        withTransactions({ [limit]: 5_000 }, async (t) => {
          t.cluster.stop(2);
          const input = await (await readInput(t))();
          const both = (it: Transaction) => [write(it, "x", 0), write(it, "y", 1)];
          const error = await catchClientError(t.producer.transaction(both, { input }));
          expect(error).toMatchObject({ sent: "no", topic: "orders", partition: 1 });
          expect(error.message).toMatch(/5000 ms.* partition orders-1 has no leader/);
          expect(t.listRequests("EndTxn")).toMatchObject([{ body: { committed: false } }]);
          expect([await t.readLog(), listCommitted(t)]).toEqual(["", []]);
        }));
    }

    // https://github.com/apache/kafka/pull/18448, https://github.com/typelevel/fs2-kafka/issues/1099
    it("sends nothing if it is empty, but commits its input even without records", () =>
      withTransactions({}, async (t) => {
        expect(await transact(t.producer, "", { input: [] })).toBe("committed");
        expect(await transact(t.producer, () => Promise.reject(MISTAKE))).toBe("Error: mistake");
        expect(t.listRequests("EndTxn")).toEqual([]);
        const input = await (await readInput(t))();
        expect(await transact(t.producer, "", { input })).toBe("committed");
        expect(listCommitted(t)).toEqual(["0@1"]);
      }));

    for (const moment of ["before it", "before its commit", "before its abort"]) {
      it(`fails for good if its producer is replaced ${moment}, and does not fence the successor`, () =>
        withTransactions({}, async (t) => {
          let succeeding!: Promise<string>;
          const replace = async () => {
            const successor = await t.connectProducer({ transactionalId: "t" });
            succeeding = transact(successor, (it) => Promise.all([write(it, "a"), t.sleep(9_000)]));
            await t.sleep(1_000);
          };
          if (moment === "before it") await replace();
          const outcome = await transact(t.producer, async (transaction) => {
            await transaction.send({ topic: "orders", partition: 0, value: "x" });
            await replace();
            if (moment === "before its abort") throw MISTAKE;
          });
          expect(outcome).toBe(moment.endsWith("abort") ? "Error: mistake" : "PRODUCER_FENCED no");
          const error = await catchClientError(t.producer.transaction(() => {}));
          expect(summarize(error)).toBe("PRODUCER_FENCED no");
          expect(error.message).toMatch(/^Cannot start a transaction.*Close this producer/);
          expect(summarize(await catchClientError(t.producer.ready()))).toBe("PRODUCER_FENCED no");
          expect([await succeeding, await t.readLog()]).toEqual(["committed", "a"]);
        }));
    }

    it("is fenced by the next transaction at the latest, if it writes while it is replaced", () =>
      withTransactions({}, async (t) => {
        let connecting!: Promise<Producer>;
        const error = await catchClientError(t.producer.transaction(async (transaction) => {
          const send = () => transaction.send({ topic: "orders", partition: 0, value: "x" });
          await send();
          connecting = t.connectProducer({ transactionalId: "t" });
          for (;;) await send();
        }));
        // In version 2, the abort succeeds until the successor has its epoch, as after a timeout.
        expect(error).toMatchObject(
          transactionVersion === 2
            ? { reason: "ERROR_RESPONSE", errorCode: ErrorCode.INVALID_PRODUCER_EPOCH, sent: "no" }
            : { reason: "PRODUCER_FENCED" },
        );
        const successor = await connecting;
        expect(await transact(t.producer, "x")).toBe("PRODUCER_FENCED no");
        expect([await transact(successor, "a"), await t.readLog()]).toEqual(["committed", "a"]);
      }));

    // https://github.com/apache/kafka/pull/17822
    it("fails for good if the transactional ID has expired, because it may have had a successor", () =>
      withTransactions({}, async (t) => {
        for (const api of ["AddPartitionsToTxn", "Produce", "EndTxn"]) {
          t.fail(api, "INVALID_PRODUCER_ID_MAPPING");
        }
        for (const _ of range(2)) {
          expect(await transact(t.producer, "x")).toBe("PRODUCER_FENCED no");
        }
        expect(t.listRequests("InitProducerId")).toHaveLength(1);
      }));

    // https://github.com/confluentinc/confluent-kafka-python/issues/1125
    it("fails for good if the request for a new epoch is fenced", () =>
      withTransactions({}, async (t) => {
        t.fail("EndTxn", "INVALID_TXN_STATE", { times: 2 });
        t.fail("InitProducerId", "PRODUCER_FENCED");
        for (const _ of range(2)) {
          expect(await transact(t.producer, "x")).toBe("PRODUCER_FENCED no");
        }
        expect(t.listRequests("InitProducerId")).toHaveLength(2);
      }));

    // https://github.com/apache/kafka/pull/5514, https://github.com/apache/kafka/pull/22239
    for (
      const name of [
        "ILLEGAL_GENERATION",
        "UNKNOWN_MEMBER_ID",
        "STALE_MEMBER_EPOCH",
        "GROUP_ID_NOT_FOUND",
      ] as const
    ) {
      it(`passes no offsets to the next after ${name}`, () =>
        withTransactions({}, async (t) => {
          const read = await readInput(t, 3);
          const [first, second, third] = [await read(), await read(), await read()];
          let codes = [ErrorCode.COORDINATOR_LOAD_IN_PROGRESS, ErrorCode[name]] as number[];
          for (const broker of t.cluster.brokers) {
            broker.on(TxnOffsetCommitServer, (request, context) => {
              const response = context.next(request)!;
              const errorCode = codes.shift() ?? ErrorCode.NONE;
              Object.assign(response.topics[0]!.partitions.at(-1)!, { errorCode });
              return response;
            });
          }
          expect(await transact(t.producer, "x", { input: [first, second] })).toBe(`${name} no`);
          codes = [];
          expect(await transact(t.producer, "a", { input: third })).toBe("committed");
          expect(listCommitted(t)).toEqual([`${third.partition}@1`]);
        }));
    }

    // https://github.com/confluentinc/librdkafka/issues/5511
    for (const isReplaced of [true, false]) {
      it(`${isReplaced ? "finds a new" : "aborts in time without a"} group coordinator`, () =>
        withTransactions({ transactionTimeoutMs: 10_000 }, async (t) => {
          t.cluster.setCoordinator("g", 2);
          const read = await readInput(t, 2);
          const [first, second] = [await read(), await read()];
          await transact(t.producer, "a", { input: first });
          t.cluster.stop(2);
          if (!isReplaced) t.fail("FindCoordinator", "COORDINATOR_NOT_AVAILABLE", { times: 999 });
          const outcome = transact(t.producer, "b", { input: second });
          expect(await t.measure(outcome)).toBeLessThan(11_000);
          expect(await outcome).toMatch(isReplaced ? "committed" : / no$/);
          expect(await t.readLog()).toBe(isReplaced ? "ab" : "a");
        }));
    }

    // https://github.com/confluentinc/librdkafka/pull/3272
    for (const [ending, offset] of [["commit", 1n], ["abort", 0n]] as const) {
      it(`makes the next owner of its input wait for its ${ending}${slowUnless(transactionVersion === 2)}`, () =>
        withTransactions({ transactionTimeoutMs: 600_000, maxBlockMs: 600_000 }, async (t) => {
          const input = await (await readInput(t))();
          const heal = t.fail("EndTxn", "COORDINATOR_LOAD_IN_PROGRESS", { times: Infinity });
          const outcome = transact(t.producer, "a", { input });
          await t.sleep(1_000);
          await [...t.networks.keys()].at(-1)!.close({ timeoutMs: 1_000 });
          const reading = (await readInput(t))();
          expect(await Promise.race([reading, t.sleep(70_000)])).toBeUndefined();
          if (ending === "abort") await t.connectProducer({ transactionalId: "t" });
          heal();
          expect((await reading).offset).toBe(offset);
          expect(await outcome === "committed").toBe(ending === "commit");
        }));
    }
  });
}

describe("a transactional producer", () => {
  for (const release of RELEASES) {
    const options = { transactionalId: "t", cluster: { ...runRelease(release), topics: TOPICS } };
    const isOld = release === "2.1.1";
    it(`commits, aborts and ${isOld ? "dies of" : "survives"} a failed write on Kafka ${release}`, () =>
      withProducer(options, async (t) => {
        for (const work of ["a", writeAndThrow, "b"]) await transact(t.producer, work);
        t.fail("Produce", "INVALID_RECORD");
        const error = await catchClientError(t.producer.transaction((it) => write(it, "x")));
        expect(error.message).toMatch(
          isOld ? /INVALID_RECORD.*connect a new one/ : "INVALID_RECORD",
        );
        expect(await transact(t.producer, "c"))
          .toBe(isOld ? "UNSUPPORTED_VERSION no" : "committed");
        expect(await t.readLog()).toBe(isOld ? "ab" : "abc");
      }));

    it(`${isOld ? "rejects" : "commits"} input on Kafka ${release}`, () =>
      withProducer(options, async (t) => {
        const input = await (await readInput(t))();
        const outcome = await t.producer.transaction(() => "committed", { input }).catch(String);
        expect(outcome).toMatch(isOld ? /input.*Kafka 2\.5/ : "committed");
        expect(await transact(t.producer, "a")).toBe("committed");
      }));
  }

  it("does not send a batch whose compression finishes after its transaction has aborted", () =>
    withProducer({ cluster: { topics: TOPICS } }, async (t) => {
      const producer = t.producer = await t.connectProducer({
        transactionalId: "t",
        transactionTimeoutMs: 5_000,
        compressionType: "lz4",
        compressors: { lz4: (bytes) => t.sleep(2_000).then(() => bytes) },
      });
      const late = (it: Transaction) => t.sleep(4_000).then(() => write(it, "x"));
      expect(await transact(producer, late)).toBe("TRANSACTION_ABORTED no");
      await t.sleep(2_000);
      expect(t.listRequests("Produce")).toEqual([]);
    }));

  it("names a missing topic that makes a transaction time out", () =>
    withProducer({
      cluster: NO_CREATION,
      transactionalId: "t",
      transactionTimeoutMs: 3_000,
    }, async (t) => {
      const mistyped = t.producer.transaction((it) => it.send({ topic: "odrers", value: "a" }));
      expect((await catchClientError(mistyped)).message).toMatch(
        /"odrers".*UNKNOWN_TOPIC_OR_PARTITION/,
      );
    }));

  it("explains how it is misused", () =>
    withProducer({}, async (t) => {
      const producer = await t.connectProducer({ transactionalId: "t" });
      for (
        const [misuse, message] of [
          [() => t.producer.transaction(() => {}), /transactionalId/],
          [() => producer.transaction(undefined as never), /callback/],
          [() => producer.transaction(() => {}, { inputs: [] } as never), /inputs/],
          [() => producer.transaction(() => {}, null as never), /options/],
          [() => producer.transaction(() => {}, { input: {} as never }), /expected records/],
        ] as const
      ) {
        const error = await catchRejection(misuse()) as OptionsError;
        expect(error).toBeInstanceOf(OptionsError);
        expect(error.message).toMatch(message);
      }
      const outside = await catchClientError(producer.send({ topic: "orders", value: "x" }));
      expect(summarize(outside)).toBe("TRANSACTION_REQUIRED no");
      expect(outside.message).toMatch(/Cannot send.*only in a transaction.*producer.transaction/);
      const tooLong = t.connectProducer({ transactionalId: "u", transactionTimeoutMs: 3_600_000 });
      expect((await catchClientError(tooLong)).message).toMatch(/"u".*INVALID_TRANSACTION_TIMEOUT/);
    }));
});
