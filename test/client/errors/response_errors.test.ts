import { describe, expect, it } from "vitest";
import {
  callWithRetries,
  ClientError,
  connectCluster,
  ErrorCode,
  OptionsError,
  throwOnError,
} from "../../../mod.ts";
import {
  InitProducerId,
  InitProducerIdServer,
} from "../../../codec/protocol/messages/init-producer-id.ts";
import { FakeCluster, memoryDial, VirtualClock } from "../../../codec/testing/mod.ts";

function catchError(response: object): ClientError {
  try {
    throwOnError(response);
  } catch (error) {
    if (error instanceof ClientError) return error;
  }
  throw new Error("Expected a ClientError");
}

describe("throwOnError", () => {
  it("returns the response to a creation that succeeded without access to the configs", () => {
    const response = { topics: [{ name: "orders", errorCode: 0, topicConfigErrorCode: 29 }] };
    expect(throwOnError(response)).toBe(response);
  });

  it("names the first errors with their partitions, starting with one that is not retriable", () => {
    const partitions = [6, 6, 0, 10, 6].map((errorCode, index) => ({ index, errorCode }));
    const error = catchError({ responses: [{ name: "a", partitions }] });
    expect(error).toMatchObject({ reason: "ERROR_RESPONSE", sent: "maybe", errorCode: 10 });
    expect(error.errors!.map(({ partition }) => partition)).toEqual([0, 1, 3, 4]);
    expect(error.message).toBe(
      'The broker returned MESSAGE_TOO_LARGE for topic "a", partition 3; ' +
        'NOT_LEADER_OR_FOLLOWER for topic "a", partition 0; ' +
        'NOT_LEADER_OR_FOLLOWER for topic "a", partition 1; and 1 more.',
    );
  });

  it("escapes and limits the text from the broker", () => {
    const text = `x\x1b[2J\n\x9b\u202e${"y".repeat(30_000)}`;
    const { message } = catchError({
      errorCode: 42,
      errorMessage: text,
      name: text,
      groupId: text,
    });
    expect(message).toMatch(/^The broker returned INVALID_REQUEST for group "x[ -~…]+$/);
    expect(message.length).toBeLessThan(4000);
  });
});

describe("callWithRetries", () => {
  const request = { transactionalId: null, transactionTimeoutMs: 0 };
  const LOADING = ErrorCode.COORDINATOR_LOAD_IN_PROGRESS;

  /** Connects to a broker that returns these error codes in turn, and then repeats the last. */
  async function connect(...errorCodes: number[]) {
    const clock = new VirtualClock();
    const { brokers, bootstrapServers } = new FakeCluster({ brokers: 1 });
    const broker = brokers[0]!.on(InitProducerIdServer, () => ({
      throttleTimeMs: 0,
      errorCode: errorCodes.length > 1 ? errorCodes.shift()! : errorCodes[0]!,
      producerId: 7n,
      producerEpoch: 0,
    }));
    const client = await clock.run(
      connectCluster({ dialer: memoryDial(brokers), bootstrapServers, clock }),
    );
    const call = (options = {}) =>
      clock.run(callWithRetries(client, InitProducerId, request, { clock, ...options }));
    const countRequests = () =>
      broker.requests.filter((it) => it.apiName === "InitProducerId").length;
    return { broker, clock, call, countRequests };
  }

  it("retries after a lost connection and after retriable errors", async () => {
    const { broker, call, countRequests } = await connect(LOADING, LOADING, LOADING, 0);
    broker.injectFault({ kind: "close", api: "InitProducerId", times: 1 });
    expect(await call()).toMatchObject({ errorCode: 0, producerId: 7n });
    expect(countRequests()).toBe(4);
  });

  it("resends a request after the request timeout if the broker has frozen", async () => {
    const { broker, call, countRequests } = await connect(0);
    broker.injectFault({ kind: "silence", api: "InitProducerId", times: 1 });
    expect(await call()).toMatchObject({ errorCode: 0 });
    expect(countRequests()).toBe(2);
  });

  it("throws an error that is not retriable at once", async () => {
    const { call, countRequests } = await connect(ErrorCode.CLUSTER_AUTHORIZATION_FAILED);
    await expect(call()).rejects.toThrow(
      "InitProducerId failed with CLUSTER_AUTHORIZATION_FAILED.",
    );
    expect(countRequests()).toBe(1);
  });

  it("backs off, and throws the last error within the timeout", async () => {
    const { call, clock, countRequests } = await connect(LOADING);
    const startMs = clock.nowMs();
    await expect(call({ timeoutMs: 5000 })).rejects.toMatchObject({
      errorCode: LOADING,
      message: expect.stringContaining("did not succeed within 5000 ms"),
    });
    expect(clock.nowMs() - startMs).toBeLessThanOrEqual(5000);
    expect(countRequests()).toBeGreaterThan(5);
    expect(countRequests()).toBeLessThan(12);
  });

  it("stops waiting when the signal is aborted", async () => {
    const { call, clock } = await connect(LOADING);
    const controller = new AbortController();
    const startMs = clock.nowMs();
    clock.schedule(10, () => controller.abort());
    await expect(call({ signal: controller.signal })).rejects.toMatchObject({ reason: "ABORTED" });
    expect(clock.nowMs() - startMs).toBe(10);
  });

  it("rejects the options that it controls itself", async () => {
    const { call } = await connect(0);
    await expect(call({ idempotent: false })).rejects.toThrow(OptionsError);
  });
});
