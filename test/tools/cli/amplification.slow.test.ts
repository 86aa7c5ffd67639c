// Small inputs whose output, memory or time once grew with the product of two of their parts.

import { describe, expect, it } from "vitest";
import { encodeAssignment } from "../../../codec/protocol/consumer/consumer_protocol.ts";
import { ApiKey, ErrorCode } from "kafka-wire/messages";
import { encodeBatch } from "kafka-wire/records";
import { request, response } from "./frames.ts";
import { runCli, splitLines } from "./run_cli.ts";

const LONG_NAME = "t".repeat(16_000);

function repeat<T>(length: number, create: (index: number) => T): T[] {
  return Array.from({ length }, (_, index) => create(index));
}

/** Decodes one exchange, and returns the output. */
async function decode(
  [apiKey, version]: readonly [number, number],
  requestBody: object,
  responseBody: object,
  ...options: string[]
): Promise<string> {
  const q = request(apiKey, version, 1, requestBody);
  const s = response(apiKey, version, 1, responseBody);
  const { status, out } = await runCli(["decode", ...options, "q", "s"], { q, s });
  expect(status).toBe(0);
  return out;
}

describe("A very long name", () => {
  it("is not repeated in full for each record set and error", async () => {
    const partitionData = repeat(500, (index) => ({ index, records: Uint8Array.of(1) }));
    const partitionResponses = repeat(500, (index) => ({ index, errorCode: 6 }));
    const out = await decode(
      [ApiKey.Produce, 3],
      { transactionalId: LONG_NAME, acks: 1, topicData: [{ name: LONG_NAME, partitionData }] },
      { responses: [{ name: LONG_NAME, partitionResponses }] },
      "--ndjson",
    );
    expect(out.length).toBeLessThan(1_000_000);
    expect(out).toContain(`"name":"${LONG_NAME}"`);
  });

  it("is not compared for each partition", async () => {
    const topics = [{ name: LONG_NAME, partitionIndexes: repeat(200_000, (index) => index) }];
    expect(await decode([ApiKey.OffsetFetch, 3], { topics }, {})).toContain("[0-199999]");
  });
});

it("The errors of many groups are counted, and limited in the flat fields", async () => {
  const groupsNames = repeat(50_001, (index) => `g${index}`);
  const errorCode = ErrorCode.GROUP_ID_NOT_FOUND;
  const results = groupsNames.map((groupId) => ({ groupId, errorCode }));
  const out = await decode([ApiKey.DeleteGroups, 0], { groupsNames }, { results }, "--ndjson");
  const { errors, message } = JSON.parse(splitLines(out).find((line) => line.includes("results"))!);
  expect([errors.length, message.results.length]).toEqual([50_000, 50_001]);
});

describe("The consumer protocol", () => {
  const countDecoded = async (...fields: Uint8Array[]) => {
    const assignments = fields.map((assignment) => ({ assignment }));
    const out = await decode([ApiKey.SyncGroup, 0], { assignments }, {}, "--ndjson");
    return out.split("consumerAssignment").length - 1;
  };

  it("is decoded up to 4 MiB for each message", async () => {
    const large = encodeAssignment({ assignedPartitions: [], userData: new Uint8Array(1_500_000) });
    expect(await countDecoded(large, large, large)).toBe(2);
  });

  it("is decoded up to the 16th invalid field", async () => {
    const valid = encodeAssignment({ assignedPartitions: [] });
    const invalid = Uint8Array.of(1);
    expect(await countDecoded(...repeat(15, () => invalid), valid, invalid, valid)).toBe(1);
  });

  it("can repeat the assignment of one member", async () => {
    const assignedPartitions = repeat(20_000, (index) => ({ topic: `t${index}`, partitions: [1] }));
    const assignments = [
      { memberId: "m", assignment: encodeAssignment({ assignedPartitions }) },
      ...repeat(20_000, () => ({ memberId: "m" })),
    ];
    const body = { groupId: "g", memberId: "m", assignments };
    expect(await decode([ApiKey.SyncGroup, 0], body, {}, "--summary")).toContain("19,996 more");
  });
});

it("Compressed records of an internal topic count towards the limit by their size", async () => {
  const records = await encodeBatch({
    codec: "gzip",
    records: [{ timestamp: 1n, value: new Uint8Array(6_400) }],
  });
  const isLimited = async (name: string) => {
    const body = { acks: 1, topicData: [{ name, partitionData: [{ records }] }] };
    const options = ["--details", "all", "--limit", "messageRecords=50"];
    return (await decode([ApiKey.Produce, 7], body, {}, ...options)).includes("messageRecords");
  };
  expect([await isLimited("__consumer_offsets"), await isLimited("orders")]).toEqual([true, false]);
});
