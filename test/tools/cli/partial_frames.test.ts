import { describe, expect, it } from "vitest";
import { ApiKey, ErrorCode } from "kafka-wire/messages";
import { encodePlainBatch } from "kafka-wire/records";
import { framed, heartbeatRequest } from "../../capture/support/frames.ts";
import { concat, utf8 } from "../../support/bytes.ts";
import { conversation, pcapFile } from "../../support/capture_writer.ts";
import { request, response } from "./frames.ts";
import { readExample, runCli, splitLines } from "./run_cli.ts";

function addTrailingByte(frame: Uint8Array): Uint8Array {
  return framed(frame.subarray(4), Uint8Array.of(0));
}

describe("kafka-wire decode --summary", () => {
  it("does not take the placeholders of masked frames for names", async () => {
    const partitionResponses = [{ errorCode: ErrorCode.NOT_LEADER_OR_FOLLOWER }];
    const q = concat(
      request(ApiKey.Produce, 3, 1, { acks: 1 }),
      addTrailingByte(request(ApiKey.LeaveGroup, 0, 2, { groupId: "g", memberId: "m" })),
      addTrailingByte(request(ApiKey.ApiVersions, 3, 3, { clientSoftwareName: "s" })),
    );
    const s = addTrailingByte(
      response(ApiKey.Produce, 3, 1, { responses: [{ name: "t", partitionResponses }] }),
    );
    const { out } = await runCli(["decode", "--summary", "q", "s"], { q, s });
    expect(out).toContain("1 × NOT_LEADER_OR_FOLLOWER");
    expect(out).not.toContain("«");
  });

  it("does not take the start of a truncated ApiVersions response for the whole list", async () => {
    const apiKeys = Array.from({ length: 30 }, (_, apiKey) => ({ apiKey, maxVersion: 9 }));
    const packets = conversation({
      requests: [request(ApiKey.ApiVersions, 0, 1, {})],
      responses: [response(ApiKey.ApiVersions, 0, 1, { apiKeys })],
    });
    const a = pcapFile(
      packets.map(({ t, data }) => ({ t, data: data.subarray(0, 96), origLen: data.length })),
    );
    const { out } = await runCli(["decode", "--summary", "a"], { a });
    expect(out).toContain("1 undecodable");
    expect(out).not.toContain("does not support");
  });

  it("measures the time of a filter from the first packet, like the list of events", async () => {
    const files = { a: await readExample() };
    const run = async (...args: string[]) =>
      splitLines((await runCli(["decode", ...args, "a"], files)).out);
    const [line] = await run("--filter", "request");
    const seconds = line!.trim().split(/\s+/)[1];
    expect(await run("--summary", "--filter", `request && time==${seconds}`))
      .toContainEqual(expect.stringMatching(/^1 request, 0 responses/));
  });
});

it("kafka-wire decode does not take a long SASL token for a client ID", async () => {
  const token = utf8(`n,,\x01auth=Bearer ${"secret".repeat(3_000)}\x01\x01`);
  const a = concat(heartbeatRequest(1), heartbeatRequest(2), framed(token));
  const { out } = await runCli(["decode", "--ndjson", "a"], { a });
  expect(out).toContain("invalid-header");
  expect(out).not.toContain("secret");
});

it("kafka-wire decode does not print a record as the offset of a corrupt batch", async () => {
  const value = utf8("s".repeat(200));
  const valid = encodePlainBatch({ records: [{ timestamp: 1n, value }] });
  const records = valid.slice();
  new DataView(records.buffer).setInt32(8, 80); // The length of the batch.
  const topicData = [{ name: "t", partitionData: [{ records }] }];
  for (const a of [request(ApiKey.Produce, 7, 1, { topicData }), concat(valid, value)]) {
    const { out, err } = await runCli(["decode", "--ndjson", "a"], { a });
    expect(out).toContain("Batch.magic");
    expect(out + err).not.toContain(`${new DataView(value.buffer).getBigInt64(0)}`);
  }
});
