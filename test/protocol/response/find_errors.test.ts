import { describe, expect, it } from "vitest";
import { ErrorCode, findErrors } from "kafka-wire";
import { ZERO_UUID } from "kafka-wire/messages";

describe("findErrors", () => {
  it("returns nothing for a successful response", () => {
    const response = { errorCode: 0, topics: [{ errorCode: 0, records: new Uint8Array(4) }] };
    expect(findErrors(response)).toEqual([]);
  });

  it("reports an error of a group before those of its partitions", () => {
    const partitions = [{ partitionIndex: 4, errorCode: 0 }, { partitionIndex: 0, errorCode: 3 }];
    const topics = [{ name: "orders", topicId: ZERO_UUID, partitions }];
    expect(findErrors({ groups: [{ groupId: "billing", topics, errorCode: 30 }] })).toEqual([{
      code: ErrorCode.GROUP_AUTHORIZATION_FAILED,
      name: "GROUP_AUTHORIZATION_FAILED",
      retriable: false,
      message: null,
      path: ["groups", 0, "errorCode"],
      group: "billing",
    }, {
      code: ErrorCode.UNKNOWN_TOPIC_OR_PARTITION,
      name: "UNKNOWN_TOPIC_OR_PARTITION",
      retriable: true,
      message: null,
      path: ["groups", 0, "topics", 0, "partitions", 1, "errorCode"],
      group: "billing",
      topic: "orders",
      partition: 0,
    }]);
  });

  it("pairs each of several codes in a struct with its own message", () => {
    const partition = {
      errorCode: 6,
      errorMessage: "moved",
      acknowledgeErrorCode: 121,
      acknowledgeErrorMessage: "not acquired",
    };
    expect(findErrors(partition).map(({ message }) => message)).toEqual(["moved", "not acquired"]);
  });

  it("names an unknown code and a quota entity", () => {
    const entity = [
      { entityType: "user", entityName: "alice" },
      { entityType: "client-id", entityName: null },
    ];
    expect(findErrors({ entries: [{ errorCode: 999, entity }] })).toMatchObject([
      { name: "ERROR_999", retriable: false, resource: "user=alice,client-id=<default>" },
    ]);
  });
});
