import { describe, expect, it } from "vitest";
import { ClientError, PartialGroupError } from "kafka-wire";
import { createFailureError } from "../../../codec/client/errors/causes.ts";
import { catchRejection, nextTurn, track } from "../../support/promises.ts";
import { connected, connecting, Echo } from "./worlds.ts";

describe("ClientError", () => {
  it("has JSON with its message, offsets as strings at any depth, and no cause", () => {
    const details = { reason: "CORRUPT_BATCH", offset: 2n ** 60n, cause: "secret" } as const;
    const error = new ClientError("it is damaged", details);
    const json = {
      name: "ClientError",
      message: "It is damaged.",
      problem: "it is damaged",
      reason: "CORRUPT_BATCH",
      sent: "no",
      offset: "1152921504606846976",
    };
    expect(JSON.parse(JSON.stringify(error))).toEqual(json);
    const group = { groupId: "g", offsets: [{ lag: 1n }] };
    const unavailable = [{ topic: "t", partition: 0, committed: 2n, error }];
    expect(JSON.parse(JSON.stringify(new PartialGroupError(group as never, unavailable))))
      .toMatchObject({
        partial: { offsets: [{ lag: "1" }] },
        unavailable: [{ committed: "2", error: json }],
      });
  });

  it("has JSON whatever the application has added to it", () => {
    const error = new ClientError("closed", { reason: "CLOSED" });
    const request = { itself: {} };
    request.itself = request;
    Object.assign(error, { request, context: { error }, orderId: 7 });
    const json = { reason: "CLOSED", request: "[no JSON]", context: "[no JSON]", orderId: 7 };
    expect(JSON.parse(JSON.stringify([error, error]))).toMatchObject([json, json]);
  });

  it("has only the properties that are known", () => {
    const error = new ClientError("closed", { reason: "CLOSED", nodeId: undefined });
    expect({ ...error }).toEqual({
      name: "ClientError",
      reason: "CLOSED",
      problem: "closed",
      sent: "no",
    });
    expect(["nodeId" in error, "cause" in error]).toEqual([false, false]);
  });

  it("formats its parts as one message, and escapes the control characters in them", () => {
    const parts = { action: "read a\nb", outcome: "It is unread.", advice: "Wait." };
    const error = new ClientError("c\u001b is gone", { reason: "NODE_GONE", ...parts });
    expect(error.message).toBe(
      `Cannot ${error.action} (NODE_GONE): ${error.problem}. It is unread. Wait.`,
    );
    expect(error.message).toMatch(/^Cannot read a[ -~]+b .*: c[ -~]+ is gone[ -~]+$/);
  });

  it("states the operation, the reason, the address and a remedy for a failed connect", async () => {
    const attempt = await connecting({ dialer: () => Promise.reject({ code: "ECONNREFUSED" }) });
    const { message } = attempt.connecting.error as Error;
    expect(message).toMatch(/^Cannot connect \(CONNECT_REFUSED\): .*b1\.internal:9092/);
    expect(message).toMatch(/\. Check that the broker is running and listens on this address\.$/);
  });

  it("states whether the request of a failed call was sent", async () => {
    const { client, clock } = await connected({ maxInFlightRequestsPerConnection: 1 });
    const errors = ["a", "b"].map((text) =>
      catchRejection(client.call(Echo, text, { timeoutMs: 100 }))
    );
    await clock.advance(100);
    expect((await Promise.all(errors)).map(String)).toEqual(
      [
        "has not responded. The broker may have received the request.",
        "has not responded. The request was not sent.",
      ].map((text) =>
        `ClientError: Cannot call Echo (CALL_TIMEOUT): b1.internal:9092 ${text} ` +
        `Check the broker, or increase the timeout.`
      ),
    );
    await client.close();
  });

  it("includes the last connection failure when a queued call times out", async () => {
    const { client, network, clock } = await connected();
    track(client.call(Echo, "lost"));
    network.socket.close("ECONNRESET");
    await nextTurn();
    const error = catchRejection(client.call(Echo, "a", { timeoutMs: 10 }));
    await clock.advance(10);
    expect(String(await error)).toMatch(/CALL_TIMEOUT.*b1\.internal.* reset/);
    await client.close();
  });

  for (
    const [failure, advice] of [
      [{ reason: "CALL_TIMEOUT", lastFailure: "AUTH_FAILED" }, "Check the credentials."],
      [{ reason: "ABORTED", lastFailure: "AUTH_FAILED" }, undefined],
      [{ reason: "CALL_TIMEOUT", errorCode: 5 }, "Check the state of the cluster."],
      [{ reason: "ERROR_RESPONSE", errorCode: 29 }, "Check the ACLs"],
      [{ reason: "ALL_NODES_DOWN", lastFailure: "PEER_CLOSED" }, "Check that the port is a Kafka"],
    ] as const
  ) {
    it(`suggests the remedy for the cause of ${JSON.stringify(failure)}`, () => {
      const error = createFailureError("connect", { ...failure, problem: "failed" });
      expect(error.advice?.slice(0, advice?.length)).toBe(advice);
    });
  }
});
