// A producer's defaults, its events, and the limits of connecting and closing.

import { describe, expect, it } from "vitest";
import { type ClientEvent, ErrorCode } from "kafka-wire";
import { InitProducerIdServer } from "kafka-wire/messages/init-producer-id";
import { range } from "../../support/lists.ts";
import { catchClientError, catchRejection } from "../../support/promises.ts";
import { NO_CREATION, ORDER, placeOn, summarize, withProducer } from "./fixtures.ts";

function listRetried(events: ClientEvent[]): string[] {
  return events.flatMap((it) => it.type === "retrying" ? [summarize(it.error)] : []);
}

describe("a producer's options", () => {
  for (
    const [options, isIdempotent, timeoutMs] of [
      [{}, true, 30_000],
      [{ acks: -1 }, true, 30_000],
      [{ acks: "all", retries: 1 }, true, 30_000],
      [{ retries: 0 }, false, 30_000],
      [{ deliveryTimeoutMs: 40_000 }, true, 20_000],
      [{ deliveryTimeoutMs: 500 }, true, 1_000],
      [{ deliveryTimeoutMs: 8_000, requestTimeoutMs: 7_999 }, true, 7_999],
      [{ deliveryTimeoutMs: 8_000, requestTimeoutMs: 8_000 }, true, 4_000],
      [{ transactionTimeoutMs: 8_000 }, true, 30_000],
      [{ transactionTimeoutMs: 8_000, transactionalId: "t" }, true, 4_000],
    ] as const
  ) {
    const how = `wait ${timeoutMs} ms for all replicas, ${isIdempotent ? "with" : "without"}`;
    it(`${JSON.stringify(options)} ${how} a producer ID`, () =>
      withProducer(options, async (t) => {
        if ("transactionalId" in options) await t.producer.transaction((it) => it.send(ORDER));
        else await t.producer.send(ORDER);
        expect(t.listRequests("Produce")).toMatchObject([{ body: { acks: -1, timeoutMs } }]);
        expect(t.listSequences()).toBe(isIdempotent ? "0:0" : "-1:-1");
      }));
  }

  it("do not allow acks 0 with idempotence", () =>
    withProducer({}, async (t) => {
      const error = await catchRejection(t.connectProducer({ acks: 0, enableIdempotence: true }));
      expect((error as Error).message).toMatch(/acks.*idempotence is enabled/);
    }));

  it("give a record two minutes by default, for which close() waits, and its topic one minute", () =>
    withProducer({
      cluster: { ...placeOn(1), ...NO_CREATION },
      retryBackoffMaxMs: 20_000,
    }, async (t) => {
      t.fail("Produce", "NOT_ENOUGH_REPLICAS", { times: Infinity });
      const sends = [t.send("a"), t.send("a", { topic: "new" })].map((it) => t.measure(it));
      await t.producer.close();
      expect(await Promise.all(sends)).toEqual([120_000, 60_000]);
    }));
});

describe("a producer's events", () => {
  it("include those of its connections, but not single calls or final failures", () =>
    withProducer({}, async (t) => {
      const events = t.producerEvents;
      t.cluster.injectFault({ kind: "close", api: "Produce" });
      t.fail("Produce", "TOPIC_AUTHORIZATION_FAILED");
      await t.send("a");
      await t.sleep(10);
      const types = events.map(({ type }) => type);
      expect(types).toContain("disconnected");
      expect(types.filter((it) => it.startsWith("call"))).toEqual([]);
      expect(listRetried(events)).toHaveLength(1);
    }));

  it("report the retries of a lookup, and of a coordinator's request", () =>
    withProducer({ transactionalId: "t" }, async (t) => {
      const events = t.producerEvents;
      t.clock.schedule(50, t.fail("Metadata", "LEADER_NOT_AVAILABLE", { times: Infinity }));
      t.fail("EndTxn", "CONCURRENT_TRANSACTIONS");
      await t.producer.transaction((it) => it.send({ topic: "orders", value: "a" }));
      expect(listRetried(events))
        .toEqual(["LEADER_NOT_AVAILABLE maybe", "CONCURRENT_TRANSACTIONS maybe"]);
    }));

  it("report each timeout of the wait for a leader's connection once", () =>
    withProducer({ cluster: placeOn(2), requestTimeoutMs: 1_000, batchSize: 0 }, async (t) => {
      await t.send("a");
      const events = t.producerEvents;
      t.network.listener("broker-2:9092").mode = "blackHole";
      t.listRequests("Produce")[0]!.socket.cut();
      await t.sleep(10);
      const sends = range(1, 11).map((i) => t.sleep(10 * i).then(() => t.send("b")));
      await t.sleep(2_800);
      expect(listRetried(events)).toEqual(["CALL_TIMEOUT no", "CALL_TIMEOUT no"]);
      t.network.heal();
      expect((await Promise.all(sends)).flat()).toEqual(range(1, 11));
    }));
});

describe("connecting a producer", () => {
  it("ends at maxBlockMs with the broker's last error, although the last attempt is cut short", () =>
    withProducer({}, async (t) => {
      t.fail("InitProducerId", "COORDINATOR_LOAD_IN_PROGRESS");
      t.cluster.injectFault({ kind: "silence", api: "InitProducerId", times: Infinity });
      const failing = catchClientError(t.connectProducer({ maxBlockMs: 2_000 }));
      expect(await t.measure(failing)).toBeLessThan(2_100);
      expect(await failing)
        .toMatchObject({ errorCode: ErrorCode.COORDINATOR_LOAD_IN_PROGRESS, sent: "no" });
    }));

  it("backs off more and more", () =>
    withProducer({}, async (t) => {
      t.fail("InitProducerId", "COORDINATOR_LOAD_IN_PROGRESS", { times: 6 });
      expect(await t.measure(t.connectProducer())).toBeGreaterThan(2_000);
    }));

  for (const field of ["producerId", "producerEpoch"]) {
    it(`does not accept the ${field} -1, with which a broker would not detect duplicates`, () =>
      withProducer({ cluster: { brokers: 1 } }, async (t) => {
        t.cluster.broker(1).on(InitProducerIdServer, (request, context) => (
          { ...context.next(request)!, [field]: field === "producerId" ? -1n : -1 }
        ));
        for (const options of [{}, { transactionalId: "t" }]) {
          const error = await catchClientError(t.connectProducer({ ...options, maxBlockMs: 500 }));
          expect(summarize(error)).toBe("PROTOCOL_ERROR no");
        }
      }));
  }

  it("fails with the reason of its signal as the cause", () =>
    withProducer({}, async (t) => {
      t.cluster.injectFault({ kind: "silence", api: "InitProducerId" });
      const controller = new AbortController();
      t.clock.schedule(500, () => controller.abort("why"));
      expect(await catchClientError(t.connectProducer({ signal: controller.signal })))
        .toMatchObject({ reason: "ABORTED", cause: "why" });
    }));

  it("leaves no listener on its signal after close()", () =>
    withProducer({}, async (t) => {
      const listeners = new Set<unknown>();
      const signal = Object.assign(new AbortController().signal, {
        addEventListener: (_: string, listener: unknown) => listeners.add(listener),
        removeEventListener: (_: string, listener: unknown) => listeners.delete(listener),
      });
      const producer = await t.connectProducer({ signal });
      expect(listeners.size).toBeGreaterThan(0);
      await producer.close();
      expect(listeners.size).toBe(0);
    }));

  it("ties it to the current request of a Cloudflare Worker", () =>
    withProducer({}, async (t) => {
      const socket: { readyState?: number } = { readyState: 1 };
      Reflect.set(globalThis, "WebSocketPair", function () {
        return [socket];
      });
      const producer = t.producer = await t.connectProducer()
        .finally(() => Reflect.deleteProperty(globalThis, "WebSocketPair"));
      expect(await t.send("a")).toEqual([0]);
      delete socket.readyState;
      expect([
        ...await t.send("b"),
        await producer.ready().catch(summarize),
        await producer.flush().catch(summarize),
      ]).toEqual(range(3).map(() => "OTHER_REQUEST no"));
      socket.readyState = 1;
    }));
});
