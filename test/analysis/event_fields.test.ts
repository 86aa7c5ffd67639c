import { describe, expect, it } from "vitest";
import {
  findErrors,
  findGroups,
  findTopics,
  getThrottleTimeMs,
} from "../../codec/analysis/event_fields.ts";
import { RequestSubjects } from "../../codec/capture/kafka/request_subjects.ts";
import { decodeRecording, request, response } from "./events.ts";

describe("findGroups", () => {
  it("finds the request's group for every response of a recorded group", async () => {
    const frames = (await decodeRecording("group-classic.pcap")).filter((event) =>
      event.kind === "message"
    );
    for (
      const apiName of ["FindCoordinator", "JoinGroup", "SyncGroup", "Heartbeat", "OffsetCommit"]
    ) {
      const responses = frames.filter((f) => f.apiName === apiName && f.direction === "response");
      expect(responses.length).toBeGreaterThan(0);
      for (const event of responses) {
        const { groupId, coordinatorKeys } = frames.find(({ id }) => id === event.pairedWith)!
          .message as { groupId?: string; coordinatorKeys?: string[] };
        expect([...findGroups(event)]).toEqual(coordinatorKeys ?? [groupId]);
      }
    }
  });

  it("does not mistake a transactional ID for a group", () => {
    expect([...findGroups(request({ key: "tx", keyType: 1, coordinatorKeys: ["tx"] }))]).toEqual(
      [],
    );
  });
});

describe("findTopics", () => {
  it("uses the topics of the request only if the response names none", () => {
    const subject = { request: { topics: ["a", "b"], groups: [] } };
    expect([...findTopics(response({ responses: [] }, subject))]).toEqual(["a", "b"]);
    expect([...findTopics(response({ responses: [{ topic: "a" }] }, subject))]).toEqual(["a"]);
  });
});

describe("findErrors", () => {
  it("names the topic of an ID and the group of the request", () => {
    const partitions = [{ partitionIndex: 0, errorCode: 0 }, { partitionIndex: 2, errorCode: 6 }];
    const event = response(
      { responses: [{ topicId: "id", partitions }] },
      { topicNames: { id: "orders" }, request: { topics: ["orders"], groups: ["billing"] } },
    );
    expect(findErrors(event)).toMatchObject([
      { code: 6, topic: "orders", partition: 2, group: "billing" },
    ]);
  });

  it("reports a coordinator key as a group only if the request asked for groups", () => {
    const message = { coordinators: [{ key: "b", errorCode: 15, errorMessage: "Loading" }] };
    const [ofGroup] = findErrors(
      response(message, { request: { topics: [], groups: ["a", "b"] } }),
    );
    expect([ofGroup?.group, ofGroup?.resource, ofGroup?.message]).toEqual([
      "b",
      undefined,
      "Loading",
    ]);
    const [other] = findErrors(response(message));
    expect([other?.group, other?.resource]).toEqual([undefined, "b"]);
  });
});

describe("getThrottleTimeMs", () => {
  it("returns 0 for a message without a throttle time", () => {
    expect(getThrottleTimeMs(response({ throttleTimeMs: 250 }))).toBe(250);
    expect(getThrottleTimeMs(response({}))).toBe(0);
  });
});

describe("RequestSubjects", () => {
  it("forgets the oldest requests that never got a response", () => {
    const subjects = new RequestSubjects();
    const groupId = "g".repeat(30_000);
    const headers = Array.from({ length: 1_000 }, () => ({}));
    for (const header of headers) {
      subjects.add(header, { apiName: "Heartbeat", message: { groupId } });
    }
    expect(subjects.take(headers[0]!)).toBeUndefined();
    expect(subjects.take(headers[900]!)?.groups).toEqual([groupId]);
  });
});
