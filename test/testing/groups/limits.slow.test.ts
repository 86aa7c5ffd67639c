import { describe, expect, it } from "vitest";
import { ErrorCode, OffsetCommit, OffsetDelete } from "kafka-wire/messages";
import { FakeBroker } from "kafka-wire/testing";
import { ClassicGroup } from "../../../codec/testing/groups/classic_group.ts";
import { GroupHarness, topicId } from "./group_harness.ts";

describe("The group coordinator", () => {
  it("forgets the least recently used empty group when it has 10,000 groups", () => {
    const harness = new GroupHarness();
    const { groups, offsets } = harness.broker.cluster;
    harness.join({ groupId: "live" });
    for (const groupId of ["used", "idle", "used"]) harness.commit({ groupId });
    for (let i = 3; i < 10_000; i++) groups.set(`${i}`, new ClassicGroup(), 0);
    expect(offsets.list("idle")).toHaveLength(1);
    harness.commit({ groupId: "new" });
    expect(groups.groupIds.slice(0, 3)).toEqual(["live", "used", "3"]);
    expect(offsets.list("idle")).toEqual([]);
  });

  it("fails when 10,000 groups have members", () => {
    const harness = new GroupHarness();
    harness.join({ groupId: "0" });
    const { groups } = harness.broker.cluster;
    for (let i = 1; i < 10_000; i++) groups.set(`${i}`, groups.peek("0")!, 0);
    expect(() => harness.join({ groupId: "new" })).toThrow("10000 groups");
  });

  it("deletes empty groups beyond 64 MiB, and then fails", () => {
    const harness = new GroupHarness();
    const protocols = [{ name: "range", metadata: new Uint8Array(9 << 20) }];
    const join = (groupId: string) => harness.join({ groupId, protocols })()?.errorCode;
    harness.commit({ groupId: "empty" });
    for (let i = 0; i < 8; i++) expect(join(`${i}`)).toBe(ErrorCode.NONE);
    expect(() => join("more")).toThrow("64 MiB");
    expect(harness.broker.cluster.offsets.list("empty")).toEqual([]);
    harness.nowMs = 60_000;
    expect(join("more")).toBe(ErrorCode.NONE);
  });

  it("rejects a commit that does not fit in a batch of __consumer_offsets", () => {
    const broker = new FakeBroker({ topics: [{ name: "orders", topicId, partitions: 100 }] });
    const groupId = "g".repeat(16_000);
    const partitions = Array.from({ length: 100 }, (_, partitionIndex) => ({
      partitionIndex,
      committedOffset: 1n,
      committedMetadata: null,
    }));
    const request = { groupId, topics: [{ topicId, partitions }] };
    const { topics } = new GroupHarness(broker).call(OffsetCommit, request);
    expect(topics[0]?.partitions[99]?.errorCode).toBe(ErrorCode.UNKNOWN_SERVER_ERROR);
    expect(broker.cluster.offsets.list(groupId)).toEqual([]);
  });

  it("fails instead of matching a large regular expression with many topics", () => {
    const topics = Array.from({ length: 200 }, (_, i) => ({ name: `${i}`.padEnd(249, "x") }));
    const harness = new GroupHarness(new FakeBroker({ topics }));
    const subscribe = (groupId: string, subscribedTopicRegex: string) =>
      harness.beat("a", 0, { groupId, subscribedTopicRegex }).assignment?.topicPartitions;
    expect(() => subscribe("large", "(.*){1000}")).toThrow("too large for the fake cluster");
    expect(subscribe("small", ".*")).toHaveLength(200);
  });

  it("fails instead of decoding megabytes of subscriptions", () => {
    const harness = new GroupHarness();
    const protocols = [{ name: "range", metadata: new Uint8Array(3 << 20) }];
    const groupId = "classic";
    harness.join({ groupId, protocols });
    expect(() => harness.call(OffsetDelete, { groupId, topics: [] })).toThrow("too large");
    expect(() => harness.beat("a", 0, { groupId })).toThrow("too large");
    harness.beat("a", 0);
    expect(() => harness.join({ protocols })).toThrow("too large");
  });

  it("limits a classic group to 1,000 members, including those that have only an ID", () => {
    const harness = new GroupHarness();
    const errorCodes = Array.from({ length: 1001 }, () => harness.join({}, 4)()!.errorCode);
    expect(errorCodes.indexOf(ErrorCode.GROUP_MAX_SIZE_REACHED)).toBe(1000);
  });

  it("limits a KIP-848 group to 1,000 members", () => {
    const harness = new GroupHarness();
    const join = (i: number) => harness.beat(`${i}`, 0, { subscribedTopicNames: [] }).errorCode;
    const errorCodes = Array.from({ length: 1001 }, (_, i) => join(i));
    expect(errorCodes.indexOf(ErrorCode.GROUP_MAX_SIZE_REACHED)).toBe(1000);
    expect(join(0)).toBe(ErrorCode.NONE);
  });
});
