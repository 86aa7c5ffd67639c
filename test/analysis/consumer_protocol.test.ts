import { describe, expect, it } from "vitest";
import { EventFormatter, formatEventAsJson, parseFilter } from "kafka-wire/analysis";
import { type CaptureEvent, decodeCapture, type LogRecordEvent } from "kafka-wire/capture";
import { encodeSubscription } from "../../codec/protocol/consumer/consumer_protocol.ts";
import { registry } from "kafka-wire/messages";
import { readRepoFile } from "../support/read_file.ts";
import { batch, decodeRecording, response } from "./events.ts";

const format = (event: CaptureEvent) =>
  new EventFormatter({ details: "all" }).format(event).join("\n");

async function readGroupRecords(): Promise<LogRecordEvent[]> {
  const path = "test/fixtures/captures/logs/__consumer_offsets-1/00000000000000000000.log";
  const events = decodeCapture(await readRepoFile(path), registry, { topic: "__consumer_offsets" });
  const records: LogRecordEvent[] = [];
  for await (const event of events) if (event.kind === "record") records.push(event);
  return records.filter(parseFilter("record==GroupMetadata && message.members"));
}

describe("Subscriptions and assignments", () => {
  it("are found, printed and exported in each message of a recorded group", async () => {
    const events = await decodeRecording("group-classic.pcap");
    for (
      const [filter, field] of [
        ["JoinGroup && request", "protocols.consumerSubscription.topics"],
        ["JoinGroup && response", "members.consumerSubscription.topics"],
        ["SyncGroup && request", "assignments.consumerAssignment.assignedPartitions.topic"],
        ["SyncGroup && response", "consumerAssignment.assignedPartitions.topic"],
        ["DescribeGroups", "groups.members.consumerSubscription.topics"],
        ["DescribeGroups", "groups.members.consumerAssignment.assignedPartitions.topic"],
      ] as const
    ) {
      const event = events.find(parseFilter(`${filter} && message.${field}==orders-none`))!;
      expect(parseFilter("topic==orders-none && group==billing")(event)).toBe(true);
      expect(new EventFormatter().format(event)[0]).toContain("orders-none");
      expect(format(event)).toMatch(/consumer(Subscription|Assignment)/);
      const json = JSON.parse(formatEventAsJson(event)).message;
      const values = field.split(".").reduce((all, name) => all.flatMap((v) => v[name]), [json]);
      expect(values).toContain("orders-none");
    }
  });

  it("are opened in __consumer_offsets, in a segment and in a Fetch response", async () => {
    const [record] = await readGroupRecords();
    const { members } = JSON.parse(formatEventAsJson(record!)).coordinator.value;
    const [topic] = members[0].consumerSubscription.topics;
    expect(members[0].subscription).toBeTypeOf("string");
    const batches = [{ ...batch(), records: [record!] }];
    const fetch = response({}, { records: [{ path: [], topic: "__consumer_offsets", batches }] });
    for (const event of [record!, fetch]) {
      expect(parseFilter(`topic==${topic} && group`)(event)).toBe(true);
      expect(format(event)).toContain(`topics=[${topic}`);
      expect(formatEventAsJson(event)).toContain('"consumerAssignment":{"version":');
    }
  });

  it("stay bytes if they are invalid or belong to another protocol type", () => {
    const subscription = encodeSubscription({ topics: ["orders"] });
    const isOpened = (metadata: Uint8Array, protocolType: string) =>
      formatEventAsJson(
        response(
          { protocolType: null, members: [{ metadata }] },
          { apiName: "JoinGroup", request: { topics: [], groups: ["g"], protocolType } },
        ),
      ).includes("consumerSubscription");
    expect(isOpened(subscription, "consumer")).toBe(true);
    expect(isOpened(subscription, "connect")).toBe(false);
    expect(isOpened(subscription.subarray(0, 9), "consumer")).toBe(false);
  });
});
