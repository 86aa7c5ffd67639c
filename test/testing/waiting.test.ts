import { describe, expect, it } from "vitest";
import { connectBroker } from "kafka-wire";
import {
  Fetch,
  FetchServer,
  Metadata,
  type MetadataResponseInit,
  MetadataServer,
} from "kafka-wire/messages";
import { encodePlainBatch } from "kafka-wire/records";
import { FakeBroker, FakeCluster, memoryDial, VirtualClock } from "kafka-wire/testing";
import { send } from "./requests.ts";

const BATCH = encodePlainBatch({ records: [{ timestamp: 1n }] });

/** Starts a Fetch that waits for up to 500 ms on the leader of an empty partition. */
async function startFetch(prepare?: (broker: FakeBroker) => void) {
  const cluster = new FakeCluster({
    brokers: 2,
    topics: [{ name: "orders", assignments: [[1, 2]] }],
  });
  const broker = cluster.broker(1);
  prepare?.(broker);
  const clock = new VirtualClock();
  const client = await connectBroker({
    dialer: memoryDial(broker, { clock }),
    host: broker.host,
    port: broker.port,
    clock,
  });
  const { topicId, partitions: [partition] } = cluster.topic("orders")!;
  const partitions = [{
    partition: 0,
    currentLeaderEpoch: 0,
    fetchOffset: 0n,
    partitionMaxBytes: 1000,
  }];
  const fetched = client.call(Fetch, {
    maxWaitMs: 500,
    minBytes: 1,
    topics: [{ topicId, partitions }],
  })
    .then(({ responses, sessionId }) => {
      const { errorCode, records } = responses[0]!.partitions[0]!;
      return { atMs: clock.nowMs(), errorCode, bytes: records?.length, sessionId };
    });
  await clock.advance(100);
  return { cluster, clock, client, fetched, log: partition!.log };
}

describe("A Fetch that waits for records", () => {
  it("returns nothing after maxWaitMs", async () => {
    const { clock, fetched } = await startFetch();
    expect(await clock.run(fetched)).toMatchObject({ atMs: 500, errorCode: 0, bytes: 0 });
  });
  it("returns as soon as records are appended", async () => {
    const { clock, fetched, log } = await startFetch();
    log.append(BATCH);
    expect(await clock.run(fetched)).toMatchObject({ atMs: 100, bytes: BATCH.length });
  });
  it("fails as soon as the leader moves", async () => {
    const { cluster, clock, fetched } = await startFetch();
    cluster.setLeader("orders", 0, 2);
    expect(await clock.run(fetched)).toMatchObject({ atMs: 100, errorCode: 74 });
  });
  it("holds up later requests on its connection", async () => {
    const { clock, client } = await startFetch();
    await clock.run(client.call(Metadata, { topics: [] }));
    expect(clock.nowMs()).toBe(500);
  });
  it("leaves no timer behind when its connection closes", async () => {
    const { cluster, clock, fetched, client } = await startFetch();
    cluster.stop(1);
    await expect(clock.run(fetched)).rejects.toThrow();
    await clock.run(client.close());
    expect(clock.pending).toBe(0);
  });
  it("can be wrapped by a handler that calls next()", async () => {
    const { clock, fetched, log } = await startFetch((broker) =>
      broker.on(FetchServer, (request, context) => ({ ...context.next(request)!, sessionId: 9 }))
    );
    log.append(BATCH);
    expect(await clock.run(fetched)).toMatchObject({ bytes: BATCH.length, sessionId: 9 });
  });
  it("runs a handler that wraps it only at the start and at the end", async () => {
    let calls = 0;
    const { cluster, clock, fetched } = await startFetch((broker) =>
      broker.on(FetchServer, (request, context) => {
        calls++;
        return context.next(request);
      })
    );
    cluster.createTopic({ name: "other" });
    expect(await clock.run(fetched)).toMatchObject({ atMs: 500 });
    expect(calls).toBe(2);
  });
  it("is not woken by other requests or by records for other partitions", () => {
    const cluster = new FakeCluster({ brokers: 1, topics: [{ name: "orders", partitions: 2 }] });
    const session = cluster.broker(1).accept();
    let wakes = 0;
    session.drive(() => {}, () => wakes++);
    const partitions = [{ partition: 0, fetchOffset: 0n, partitionMaxBytes: 1000 }];
    const topics = [{ topic: "orders", partitions }];
    send(session, Fetch, { maxWaitMs: 500, minBytes: 1, topics }, 12);
    send(cluster.broker(1), Metadata, { topics: null });
    cluster.appendRecords("orders", [{ partition: 1 }]);
    expect(wakes).toBe(0);
    cluster.appendRecords("orders", [{ partition: 0 }]);
    expect(wakes).toBe(1);
  });
});

describe("RequestContext.wait()", () => {
  it("lets a retry move the deadline", () => {
    const session = new FakeBroker().on(
      MetadataServer,
      function handle(request, context): MetadataResponseInit | null {
        if (context.nowMs >= 20) return context.next(request);
        return context.wait(() => handle(request, context), context.nowMs + 10);
      },
    ).accept();
    expect([send(session, Metadata, { topics: [] }), session.deadlineMs]).toEqual([[], 10]);
    expect([session.resume(10), session.deadlineMs]).toEqual([[], 20]);
    expect([session.resume(20).length, session.deadlineMs]).toEqual([1, Infinity]);
  });
  it("limits the bytes that queue behind the request", () => {
    const broker = new FakeBroker({ socketRequestMaxBytes: 100 })
      .on(MetadataServer, (_, context) => context.wait(() => null));
    const session = broker.accept();
    send(session, Metadata, { topics: [] });
    expect(session.receive(new Uint8Array(104))).toEqual([]);
    expect(session.receive(new Uint8Array(1))).toEqual([{ type: "close", afterMs: 0 }]);
    expect(broker.closeReasons).toEqual([
      "More than 100 bytes are queued behind a waiting request",
    ]);
  });
});
