import { describe, expect, it } from "vitest";
import { connectCluster, connectConsumer, connectProducer, ErrorCode } from "kafka-wire";
import { ListGroups } from "kafka-wire/messages/list-groups";
import { FakeCluster, memoryDial } from "kafka-wire/testing";

// Deno's type check maps this name to the portable test functions, which have no fake timers.
const VITEST: string = "vitest";
const { afterEach, beforeEach, vi } = await import(VITEST);

const RECORD = { topic: "t", value: "x" };
const TIMERS = ["setTimeout", "clearTimeout"] as const;
/** What the test runners replace by default. */
const STYLES = {
  "Jest": [...TIMERS, "performance", "queueMicrotask"],
  "Vitest": [...TIMERS, "performance"],
  "Vitest 2": TIMERS,
} as const;

let kafka: FakeCluster;
const getOptions = () => ({
  dialer: memoryDial(kafka.brokers),
  bootstrapServers: kafka.bootstrapServers,
});

beforeEach(() => void (kafka = new FakeCluster({ brokers: 1, topics: [{ name: "t" }] })));
afterEach(() => void vi.useRealTimers());

for (const [style, names] of Object.entries(STYLES)) {
  const useFakeTimers = () => vi.useFakeTimers({ toFake: [...names] });

  describe(`with the fake timers of ${style}`, () => {
    it("a producer sends while they are on, and after they are turned off", async () => {
      const producer = await connectProducer(getOptions());
      await producer.send(RECORD);
      useFakeTimers();
      await producer.send(RECORD);
      vi.useRealTimers();
      expect((await producer.send(RECORD)).offset).toBe(2n);
      await producer.close();
    });

    it("a producer sends a lingering record whose timer was dropped", async () => {
      const producer = await connectProducer({ ...getOptions(), lingerMs: 5 });
      await producer.send(RECORD);
      useFakeTimers();
      const first = producer.send(RECORD);
      await vi.advanceTimersByTimeAsync(0);
      vi.useRealTimers();
      const results = await Promise.all([first, producer.send(RECORD)]);
      expect(results.map(({ offset }) => offset)).toEqual([1n, 2n]);
      await producer.close();
    });

    it("a call times out after they have run ahead and are turned off", async () => {
      useFakeTimers();
      const client = await connectCluster({ ...getOptions(), metadataMaxAgeMs: 1_000_000 });
      await vi.advanceTimersByTimeAsync(500_000);
      await client.call(ListGroups, {});
      vi.useRealTimers();
      kafka.freeze(1);
      await expect(client.call(ListGroups, {}, { timeoutMs: 10 })).rejects.toThrow("CALL_TIMEOUT");
      await client.close();
    });
  });
}

it("with Vitest's default fake timers, a retry and a consumer group wait for them", async () => {
  vi.useFakeTimers();
  const advanceFor = async <Result>(promise: Promise<Result>) =>
    (await Promise.all([promise, vi.advanceTimersByTimeAsync(10_000)]))[0];
  const producer = await connectProducer(getOptions());
  await producer.send(RECORD);
  kafka.injectFault({ kind: "error", api: "Produce", errorCode: ErrorCode.NOT_ENOUGH_REPLICAS });
  const retried = producer.send(RECORD);
  expect(await Promise.race([retried, vi.advanceTimersByTimeAsync(1).then(() => "waits")]))
    .toBe("waits");
  expect((await advanceFor(retried)).offset).toBe(1n);
  await producer.close();

  const consumer = await connectConsumer({
    ...getOptions(),
    groupId: "g",
    topics: ["t"],
    acknowledgementMode: "implicit",
  });
  const records = consumer[Symbol.asyncIterator]();
  expect((await advanceFor(records.next())).value?.offset).toBe(0n);
  await records.return!();
  await advanceFor(consumer.close());
});

it("fake timers drive the timeouts of a client that connected before they were on", async () => {
  const client = await connectCluster(getOptions());
  vi.useFakeTimers({ toFake: [...STYLES.Jest] });
  kafka.freeze(1);
  const onError = vi.fn();
  client.call(ListGroups, {}, { timeoutMs: 20_000 }).catch(onError);
  await vi.advanceTimersByTimeAsync(19_900);
  expect(onError).not.toHaveBeenCalled();
  await vi.advanceTimersByTimeAsync(200);
  expect(onError).toHaveBeenCalledWith(expect.objectContaining({ reason: "CALL_TIMEOUT" }));
  await client.close();
});

it("a producer that connected while only the time was fake sends after it is real again", async () => {
  vi.useFakeTimers({ toFake: ["Date", "performance"] });
  const producer = await connectProducer({ ...getOptions(), lingerMs: 5 });
  vi.useRealTimers();
  await producer.send(RECORD);
  expect((await producer.send(RECORD)).offset).toBe(1n);
  await producer.close();
});
