// Which batches are resent, when, and in which epoch, and what each response says about them.

import { describe, expect, it } from "vitest";
import { ErrorCode } from "kafka-wire";
import { ProduceServer } from "kafka-wire/messages/produce";
import type { ErrorName } from "../../support/kit.ts";
import { range } from "../../support/lists.ts";
import { catchClientError } from "../../support/promises.ts";
import { type Outcome, placeOn, type ProducerDeployment, withProducer } from "./fixtures.ts";

/** With this `batchSize`, a batch holds two letters. */
const TWO_LETTERS = 80;
const LONG = "L".repeat(TWO_LETTERS);
const OUT_OF_ORDER = "OUT_OF_ORDER_SEQUENCE_NUMBER";

/** `uncertain` writes the batch and returns an error. `ok` leaves the request alone. */
type Response = ErrorName | "uncertain" | "ok";

function script(t: ProducerDeployment, responses: readonly Response[]): void {
  for (const it of responses) {
    if (it === "ok") t.cluster.injectFault({ kind: "slow", api: "Produce", delayMs: 0 });
    else if (it === "uncertain") t.fail("Produce", "REQUEST_TIMED_OUT", { applied: true });
    else t.fail("Produce", it);
  }
}

function listGapsMs(t: ProducerDeployment): number[] {
  const times = t.listRequests("Produce").map(({ atMs }) => atMs);
  return times.slice(1).map((atMs, i) => atMs - times[i]!);
}

describe("batches that are in flight together", () => {
  for (
    const [behavior, values, responses, outcomes] of [
      [
        "are written in a new epoch after INVALID_PRODUCER_EPOCH",
        [..."ab"],
        ["INVALID_PRODUCER_EPOCH"],
        [1, 2],
      ],
      ["are split after RECORD_LIST_TOO_LARGE", [..."ab"], ["RECORD_LIST_TOO_LARGE"], [1, 2]],
      [
        "are written behind a rejected one, whose gap has kept their uncertain attempts out",
        [LONG, ..."ab"],
        ["TOPIC_AUTHORIZATION_FAILED", "uncertain"],
        ["TOPIC_AUTHORIZATION_FAILED no", 1, 2],
      ],
      [
        "are not written again behind an uncertain one that is then denied",
        [LONG, "a"],
        ["uncertain", "uncertain", "TOPIC_AUTHORIZATION_FAILED", OUT_OF_ORDER],
        ["TOPIC_AUTHORIZATION_FAILED maybe", `${OUT_OF_ORDER} maybe`],
      ],
      [
        "are not written again behind an uncertain one that is then out of order",
        [LONG, "a"],
        ["uncertain", "uncertain", OUT_OF_ORDER, OUT_OF_ORDER],
        [`${OUT_OF_ORDER} maybe`, `${OUT_OF_ORDER} maybe`],
      ],
      [
        "are not written again behind a rejected one if the broker has forgotten the producer",
        [LONG, "a"],
        ["uncertain", "uncertain", "MESSAGE_TOO_LARGE", "UNKNOWN_PRODUCER_ID"],
        ["MESSAGE_TOO_LARGE maybe", "UNKNOWN_PRODUCER_ID maybe"],
      ],
      [
        "are not written again behind a rejected one if they have been split",
        [LONG, ..."abc"],
        ["uncertain", "uncertain", "uncertain", "MESSAGE_TOO_LARGE", "MESSAGE_TOO_LARGE"],
        ["MESSAGE_TOO_LARGE maybe", `${OUT_OF_ORDER} maybe`, `${OUT_OF_ORDER} maybe`, 4],
      ],
      [
        "are not written again behind a rejected one if a later one has been acknowledged",
        [LONG, ..."abc"],
        ["uncertain", "uncertain", "ok", "MESSAGE_TOO_LARGE", OUT_OF_ORDER, OUT_OF_ORDER],
        ["MESSAGE_TOO_LARGE maybe", `${OUT_OF_ORDER} maybe`, `${OUT_OF_ORDER} maybe`, 4],
      ],
      [
        "fail for their sequence numbers only after an attempt of their own",
        [LONG, ..."abc"],
        ["uncertain", "uncertain", "ok", "MESSAGE_TOO_LARGE", OUT_OF_ORDER],
        ["MESSAGE_TOO_LARGE maybe", 2, 3, 4],
      ],
      [
        "stay whole behind one that is split, so that the broker recognizes them",
        [..."abcd"],
        ["uncertain", "uncertain", "MESSAGE_TOO_LARGE"],
        [`${OUT_OF_ORDER} maybe`, `${OUT_OF_ORDER} maybe`, 3, 4],
      ],
      [
        "are certainly not written if the first part of a split one is accepted",
        [..."ab"],
        ["REQUEST_TIMED_OUT", "INVALID_RECORD", "ok", "INVALID_RECORD"],
        [1, "INVALID_RECORD no"],
      ],
    ] as [string, string[], Response[], Outcome[]][]
  ) {
    it(`${behavior}`, () =>
      withProducer({ cluster: placeOn(1), batchSize: TWO_LETTERS, lingerMs: 0 }, async (t) => {
        await t.send("-");
        script(t, responses);
        expect(await t.send(values)).toEqual(outcomes);
        await t.send("z");
        const written = values.filter((_, i) => !`${outcomes[i]}`.endsWith(" no"));
        expect(await t.readLog()).toBe(`-${written.join("")}z`);
      }));
  }

  it("do not resend one that was acknowledged while the oldest failed", () =>
    withProducer({ cluster: placeOn(1), batchSize: 0 }, async (t) => {
      await t.send("a");
      script(t, ["uncertain", "ok", "TOPIC_AUTHORIZATION_FAILED"]);
      expect(await t.send("bc")).toEqual(["TOPIC_AUTHORIZATION_FAILED maybe", 2]);
      expect(t.listSequences()).toBe("0:0 0:1 0:2 0:1");
    }));

  it("do not use up their retries on the failures of an earlier one", () =>
    withProducer({ cluster: placeOn(1), batchSize: 0, retries: 1 }, async (t) => {
      await t.send("a");
      script(t, ["NOT_ENOUGH_REPLICAS", "ok", "ok", "NOT_ENOUGH_REPLICAS"]);
      expect(await t.send("bc")).toEqual([1, 2]);
    }));

  it("stay whole when their first record expires", () =>
    withProducer({
      cluster: placeOn(1),
      lingerMs: 4_000,
      deliveryTimeoutMs: 5_000,
      requestTimeoutMs: 4_000,
    }, async (t) => {
      await t.send("a");
      t.network.held.add("Produce");
      const expired = t.send("b");
      await t.sleep(3_000);
      const rest = t.send("c");
      expect(await expired).toEqual(["DELIVERY_TIMEOUT maybe"]);
      const next = t.send("d");
      t.clock.schedule(100, () => t.network.release());
      await t.producer.flush();
      expect([await rest, await next, t.listSequences()]).toEqual([[2], [3], "0:0 0:1 0:3"]);
    }));
});

describe("a partition's sequence numbers", () => {
  for (
    const [situation, prepare] of [
      ["a minute without records", (t) => t.sleep(60_000)],
      ["a change of leader", (t) => {
        t.moveLeader();
        return t.sleep(1_500);
      }],
      ["a failure in another topic has started an epoch", (t) => {
        t.cluster.createTopic({ name: "other" });
        script(t, ["INVALID_RECORD"]);
        return t.send("x", { topic: "other" });
      }],
    ] as [string, (t: ProducerDeployment) => Promise<unknown>][]
  ) {
    it(`keep the order at a broker that has forgotten the producer, after ${situation}`, () =>
      withProducer({ batchSize: 0, metadataMaxAgeMs: 1_000 }, async (t) => {
        await t.send("a");
        await prepare(t);
        t.cluster.expireProducers("orders", 0);
        script(t, ["NOT_ENOUGH_REPLICAS"]);
        expect([await t.send("bc"), await t.readLog()]).toEqual([[1, 2], "abc"]);
      }));
  }

  for (const hasGap of [false, true]) {
    it(`do not restart for an uncertain batch ${hasGap ? "after a past gap" : "that is the first"}`, () =>
      withProducer({}, async (t) => {
        if (hasGap) {
          script(t, ["INVALID_RECORD"]);
          for (const value of "xa") await t.send(value);
        }
        script(t, ["uncertain", OUT_OF_ORDER]);
        expect(await t.send("b")).toEqual([`${OUT_OF_ORDER} maybe`]);
        expect(await t.readLog()).toBe(hasGap ? "ab" : "b");
      }));
  }

  it("do not restart for another partition's epoch while any batch is uncertain", () =>
    withProducer({ cluster: placeOn(1, 1), batchSize: 0 }, async (t) => {
      await t.send("a", { partition: 0 });
      t.cluster.expireProducers("orders", 0);
      script(t, ["NOT_ENOUGH_REPLICAS", "uncertain", "INVALID_RECORD"]);
      const sending = t.send("bc", { partition: 0 });
      await t.sleep(20);
      await t.send("x", { partition: 1 });
      expect([await sending, await t.readLog()]).toEqual([[`${OUT_OF_ORDER} no`, 1], "ac"]);
    }));

  for (const name of ["INVALID_RECORD", OUT_OF_ORDER] as const) {
    it(`do not return to an earlier epoch when another partition gets a late ${name}`, () =>
      withProducer({ cluster: placeOn(1, 2) }, async (t) => {
        await t.send("-", { partition: 1 });
        t.network.listener("broker-2:9092").latencyMs = 1_000;
        script(t, [name, "INVALID_RECORD", "INVALID_RECORD"]);
        const late = t.send("x", { partition: 1 });
        await t.sleep(10);
        for (const value of "xxa") await t.send(value, { partition: 0 });
        await late;
        expect(await t.send("b", { partition: 0 })).toEqual([1]);
        expect(t.listSequences()).toBe("0:0 1:0 2:0 2:1");
      }));
  }

  it("do not restart for an uncertain batch after one that has expired without being sent", () =>
    withProducer({ cluster: placeOn(1), batchSize: 0, deliveryTimeoutMs: 3_000 }, async (t) => {
      t.cluster.injectFault({ kind: "throttle", api: "Produce", throttleTimeMs: 4_000 });
      await t.send("a");
      expect(await t.send("x")).toEqual(["DELIVERY_TIMEOUT no"]);
      // A broker that has restarted recognizes only the last batch of each producer.
      script(t, ["uncertain", "uncertain", OUT_OF_ORDER]);
      expect([await t.send("bc"), await t.readLog()]).toEqual([
        [`${OUT_OF_ORDER} maybe`, 2],
        "abc",
      ]);
    }));

  it("have no overlap if a record is sent while a batch is being split", () =>
    withProducer({}, async (t) => {
      script(t, ["INVALID_RECORD"]);
      t.network.onRequest = () => {
        if (t.listBatches().length !== 2) return;
        t.network.onRequest = undefined;
        t.send("c");
      };
      await t.send("ab");
      await t.producer.flush();
      expect([await t.send("d"), t.listSequences()]).toEqual([[3], "0:0 0:0 0:1 0:2 0:3"]);
    }));
});

describe("a Produce response", () => {
  it('gives sent "no" only for the errors that a broker returns before it appends', () =>
    withProducer({ cluster: { brokers: 1 }, retries: 0 }, async (t) => {
      const rejections = [];
      let errorCode: number;
      t.editResults(() => ({ errorCode }));
      for (const name of Object.keys(ErrorCode) as ErrorName[]) {
        errorCode = ErrorCode[name];
        if (`${await t.send("a")}`.endsWith(" no")) rejections.push(name);
      }
      expect(rejections.sort()).toEqual([
        "CLUSTER_AUTHORIZATION_FAILED",
        "CONCURRENT_TRANSACTIONS",
        "CORRUPT_MESSAGE",
        "INVALID_PRODUCER_EPOCH",
        "INVALID_PRODUCER_ID_MAPPING",
        "INVALID_RECORD",
        "INVALID_REQUIRED_ACKS",
        "INVALID_TIMESTAMP",
        "INVALID_TOPIC_EXCEPTION",
        "INVALID_TXN_STATE",
        "MESSAGE_TOO_LARGE",
        "NOT_ENOUGH_REPLICAS",
        "OUT_OF_ORDER_SEQUENCE_NUMBER",
        "PRODUCER_FENCED",
        "RECORD_LIST_TOO_LARGE",
        "TOPIC_AUTHORIZATION_FAILED",
        "TRANSACTIONAL_ID_AUTHORIZATION_FAILED",
        "TRANSACTION_ABORTABLE",
        "UNKNOWN_PRODUCER_ID",
        "UNKNOWN_TOPIC_ID",
        "UNSUPPORTED_COMPRESSION_TYPE",
        "UNSUPPORTED_FOR_MESSAGE_FORMAT",
      ]);
    }));

  it("is followed by a retry in the same epoch if its error is temporary", () =>
    withProducer({}, async (t) => {
      const names = [
        "UNKNOWN_SERVER_ERROR",
        "NOT_ENOUGH_REPLICAS_AFTER_APPEND",
        "KAFKA_STORAGE_ERROR",
        "NETWORK_EXCEPTION",
        "UNKNOWN_TOPIC_OR_PARTITION",
      ] as const;
      for (const [offset, name] of names.entries()) {
        t.fail("Produce", name, { applied: true });
        expect(await t.send("a"), name).toEqual([offset]);
      }
      expect(await t.readLog()).toBe("aaaaa");
    }));

  for (const [retries, outcome] of [[0, "PROTOCOL_ERROR maybe"], [1, 0]] as const) {
    it(`leaves the outcome open if it lacks the partition, with ${retries} retries`, () =>
      withProducer({ retries }, async (t) => {
        let count = 0;
        t.leader.on(ProduceServer, (request, context) => ({
          ...context.next(request)!,
          ...count++ === 0 && { responses: [] },
        }));
        expect([await t.send("a"), await t.readLog()]).toEqual([[outcome], "a"]);
      }));

    it(`leaves the outcome open if its body cannot be decoded, with ${retries} retries`, () =>
      withProducer({ retries }, async (t) => {
        await t.send("a");
        const { socket } = t.listRequests("Produce")[0]!;
        const send = socket.send.bind(socket);
        socket.send = (bytes) => {
          socket.send = send;
          send(bytes.slice().fill(0xff, 9));
        };
        expect([await t.send("b"), await t.readLog()]).toEqual([[outcome || 1], "ab"]);
      }));
  }

  it("gives each topic and partition of a request its own result", () =>
    withProducer({
      cluster: { brokers: 1, topics: ["a", "b"].map((name) => ({ name, partitions: 2 })) },
    }, async (t) => {
      const all = ["a", "b"].flatMap((topic) =>
        range(2).map((partition) => ({ topic, partition }))
      );
      for (const [i, it] of all.entries()) await t.send("x".repeat(i + 1), it);
      const results = await Promise.all(all.map((it) => t.producer.send({ ...it, value: "" })));
      expect(results).toMatchObject(all.map((it, i) => ({ ...it, offset: BigInt(i + 1) })));
      expect(t.listRequests("Produce")).toHaveLength(5);
    }));

  it("has its append time reported after a retry, and if it equals a record's timestamp", () =>
    withProducer({}, async (t) => {
      t.editResults(() => ({ logAppendTimeMs: 99n }));
      const send = (timestamp: number) =>
        t.producer.send({ topic: "orders", value: "", timestamp }).then((it) => it.timestamp);
      expect(await Promise.all([5, 99].map(send))).toEqual([99, 99]);
      script(t, ["uncertain"]);
      expect(await send(5)).toBe(99);
    }));

  it("has the broker's explanation quoted, but not that of another record", () =>
    withProducer({}, async (t) => {
      for (const [count, expected] of [[0, "batch"], [1, "record"], [2, "record 0"]] as const) {
        t.editResults(() => ({
          errorCode: ErrorCode.INVALID_RECORD,
          errorMessage: "bad batch",
          recordErrors: range(count).map((batchIndex) => (
            { batchIndex, batchIndexErrorMessage: `bad record ${batchIndex}` }
          )),
        }));
        const { message } = await catchClientError(t.producer.send({ topic: "orders", value: "" }));
        expect(message).toMatch(new RegExp(`bad ${expected}.*was not written`));
      }
    }));
});

describe("a partition's backoff", () => {
  const options = { retryBackoffMs: 1_000, retryBackoffMaxMs: 60_000 };

  it("grows with each failure and starts again after a success, whatever the metadata does", () =>
    withProducer({ ...options, metadataMaxAgeMs: 1_000 }, async (t) => {
      for (const times of [3, 1]) {
        t.fail("Produce", "NOT_ENOUGH_REPLICAS", { times });
        await t.send("a");
      }
      const [first, , third, , afterSuccess] = listGapsMs(t);
      expect(first).toBeGreaterThan(700);
      expect(third).toBeGreaterThan(3_000);
      expect(afterSuccess).toBeLessThan(1_500);
    }));

  it("neither ends with the requests of other partitions, nor delays them", () =>
    withProducer({ ...options, cluster: placeOn(1, 1) }, async (t) => {
      script(t, ["NOT_ENOUGH_REPLICAS"]);
      const retried = t.measure(t.send("a", { partition: 0 }));
      await t.sleep(100);
      expect(await t.measure(t.send("b", { partition: 1 }))).toBeLessThan(100);
      expect(await retried).toBeGreaterThan(700);
    }));

  it("ends when the partition has a new leader", () =>
    withProducer({ ...options, metadataMaxAgeMs: 1_000 }, async (t) => {
      t.fail("Produce", "NOT_ENOUGH_REPLICAS", { times: 4 });
      const sending = t.send("a");
      while (t.listBatches().length < 4) await t.sleep(500);
      t.moveLeader();
      expect(await t.measure(sending)).toBeLessThan(3_000);
    }));

  it("is short after CONCURRENT_TRANSACTIONS", () =>
    withProducer(options, async (t) => {
      script(t, ["CONCURRENT_TRANSACTIONS"]);
      await t.send("a");
      expect(listGapsMs(t)[0]).toBeLessThan(100);
    }));

  it("does not make later batches smaller", () =>
    withProducer({}, async (t) => {
      script(t, ["NOT_ENOUGH_REPLICAS"]);
      for (const _ of range(2)) await t.send("abcd");
      expect(t.listBatches().map(({ count }) => count)).toEqual([4, 4, 4]);
    }));
});
