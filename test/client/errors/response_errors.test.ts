import { describe, expect, it } from "vitest";
import { ClientError, throwOnError } from "kafka-wire";

function catchResponseError(response: object): ClientError {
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
    const error = catchResponseError({ responses: [{ name: "a", partitions }] });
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
    const { message } = catchResponseError({
      errorCode: 42,
      errorMessage: text,
      name: text,
      groupId: text,
    });
    expect(message).toMatch(/^The broker returned INVALID_REQUEST for group "x[ -~…]+$/);
    expect(message.length).toBeLessThan(4000);
  });
});
