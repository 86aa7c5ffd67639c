// The loops that the guides show, one for each way of committing. Unlike the applications of the runs
// with faults, they catch no error that the guides do not catch.

import { ClientError, type Consumer, type ConsumerRecord } from "../../../mod.ts";

type Records = readonly ConsumerRecord[];

export interface Application {
  /** Takes some time over records that the loop has delivered. */
  handle(records: Records): Promise<void>;
  /** Writes the records to the output topic in a transaction. */
  copy(input: Records, options?: { mayAbort: boolean }): Promise<void>;
  sleep(ms: number): Promise<void>;
}

export const LOOPS = {
  async autoCommit(consumer, app) {
    for await (const record of consumer) await app.handle([record]);
  },
  commitRecord: (consumer, app) =>
    consumer.forEach(async (record) => {
      await app.handle([record]);
      await consumer.commit(record);
    }, { concurrency: 3 }),
  commitBatch: (consumer, app) =>
    consumer.forEachBatch(async (records) => {
      await app.handle(records);
      await consumer.commit(records);
    }, { maxWaitMs: 200, concurrency: 2 }),
  /** It commits so rarely that records are finished before both a rebalance and the first commit. */
  commitFinished: (consumer, app) =>
    consumer.forEach(async (record) => {
      await app.handle([record]);
      if (record.offset % 5n === 4n) await consumer.commit();
    }),
  commitOffsets: (consumer, app) =>
    consumer.forEach(async (record) => {
      const { topic, partition, offset } = record;
      await app.handle([record]);
      await consumer.commitOffsets([{ topic, partition, offset: offset + 1n }]);
    }),
  transaction: (consumer, app) =>
    consumer.forEachBatch(async (input) => {
      await app.handle(input);
      await app.copy(input);
    }, { maxWaitMs: 200 }),
  async transactionWithRetry(consumer, app) {
    for await (const input of consumer.batches({ maxWaitMs: 200 })) {
      await app.handle(input);
      try {
        await app.copy(input, { mayAbort: true });
      } catch (error) {
        if (error instanceof ClientError) throw error;
        consumer.retry(input, { delayMs: 3_000 });
      }
    }
  },
  /**
   * The guides advise against this loop, because its records are finished before their transaction. A
   * rebalance in between fails that transaction, whose input must then be delivered again.
   */
  async transactionOnTimer(consumer, app) {
    const collected: ConsumerRecord[] = [];
    let isRunning = true;
    void (async () => {
      for (; isRunning; await app.sleep(8_000)) {
        if (collected.length > 0) await app.copy(collected.splice(0)).catch(() => {});
      }
    })();
    await consumer.forEach(async (record) => {
      await app.handle([record]);
      collected.push(record);
    }).finally(() => isRunning = false);
  },
} satisfies Record<string, (consumer: Consumer, app: Application) => Promise<void>>;
