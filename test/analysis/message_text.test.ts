import { describe, expect, it } from "vitest";
import { EventFormatter, parseFilter } from "kafka-wire/analysis";
import { type CaptureEvent, decodeStreams } from "kafka-wire/capture";
import type { StructShape } from "kafka-wire/json";
import { ApiKey, findShape, messages, registry, ZERO_UUID } from "kafka-wire/messages";
import { decodeAll, selectMessages } from "../capture/support/events.ts";
import { createBatch } from "../capture/support/frames.ts";
import { request as buildRequest } from "../tools/cli/frames.ts";
import { connectionEvent, decodeRecording, request, response } from "./events.ts";

/** Returns the text of a line after its columns. */
function describeEvent(event: CaptureEvent): string {
  const [line] = new EventFormatter().format(event);
  return line!.replace(/^.*? B {2}client \S+(?: {2}[\d,.]+ ms)? */, "");
}

describe("The line of a recorded frame", () => {
  const cases: Readonly<Record<string, readonly [filter: string, start: string][]>> = {
    "group-classic.pcap": [
      ["FindCoordinator && request", "group=billing"],
      ["FindCoordinator && error==0", "group=billing coordinators=[billing at 3@127.0.0.1:19122]"],
      ["Metadata && response", "brokers=[1@127.0.0.1:19102, 2@127.0.0.1:19112, 3@127.0.0.1:19122]"],
      ["JoinGroup && error", "NOT_COORDINATOR  group=billing topic=orders-gzip,orders-none"],
      ["Heartbeat && error", "REBALANCE_IN_PROGRESS  group=billing generation=1"],
      ["OffsetCommit && request", "group=billing generation=1 orders-none-0 (committedOffset="],
    ],
    "transactions.pcap": [
      ["Produce && request", "transactionalId=payments-tx acks=-1 payments-"],
      ["Produce && error", "INVALID_PRODUCER_EPOCH for payments-0  transactionalId=payments-tx"],
    ],
    "alter.pcap": [[
      "CreateTopics && error==INVALID_CONFIG && client==admin-alter && !port==19103",
      'INVALID_CONFIG for refunds: "Invalid value soon for configuration retention.ms: Not a number of type LONG"',
    ]],
    "share-group.pcap": [[
      "ShareFetch && message.responses.partitions.acquiredRecords",
      "group=shippers orders-none-0 (120 records at offsets 0-119",
    ]],
  };
  for (const [name, expected] of Object.entries(cases)) {
    it(`shows what an operator looks for in ${name}`, async () => {
      const events = await decodeRecording(name);
      for (const [filter, start] of expected) {
        const text = describeEvent(events.filter(parseFilter(filter))[0]!);
        expect(text.replace(/^forwarded in event \d+ +/, "").slice(0, start.length)).toBe(start);
      }
    });
  }
});

describe("The line of a frame", () => {
  it('shows the string "null" in a field whose default is null', () => {
    const options = { apiKey: 12, apiName: "Heartbeat", version: 4 };
    expect(describeEvent(request({ groupInstanceId: "null" }, options))).toBe(
      "groupInstanceId=null",
    );
  });

  it("shows whether a transaction commits or aborts", () => {
    const options = { apiKey: 26, apiName: "EndTxn", version: 3 };
    for (const committed of [true, false]) {
      expect(describeEvent(request({ committed }, options))).toBe(`committed=${committed}`);
    }
  });

  it("starts with the errors of a huge response, and stays short", () => {
    const responses = Array.from({ length: 200 }, (_, topic) => ({
      name: `t${topic}`,
      topicId: ZERO_UUID,
      partitionResponses: Array.from({ length: 50 }, (_, index) => {
        const errorCode = topic >= 195 && index !== 2 ? 6 : 0;
        return { index, errorCode, baseOffset: errorCode ? -1n : 7n };
      }),
    }));
    const event = response(
      { responses, throttleTimeMs: 1_500 },
      { apiName: "Produce", version: 9 },
    );
    expect(describeEvent(event)).toBe(
      "NOT_LEADER_OR_FOLLOWER for t195[0-1,3-49], t196[0-1,3-49], t197[0-1,3-49] … 2 more  " +
        "throttled 1,500 ms  t0-0 (baseOffset=7), t0-1 (baseOffset=7), t0-2 (baseOffset=7), t0-3 (baseOffset=7) … 9,996 more",
    );
  });

  it("shows an element of each kind of array, and is bounded, for every API", () => {
    const fill = ({ fields }: StructShape): object =>
      Object.fromEntries(fields.map(({ name, type, array, struct }) => {
        const value = struct ? fill(struct) : type === "string" ? "x".repeat(30) : 1;
        return [name, array ? Array(9).fill(value) : /rrorCode/.test(name) ? 0 : value];
      }));
    for (const shape of messages.map(({ name }) => findShape(name)!)) {
      const [, apiName, suffix] = /^(.+)(Request|Response)$/.exec(shape.name) ?? [];
      if (apiName === undefined) continue;
      const create = suffix === "Request" ? request : response;
      const text = describeEvent(create(fill(shape), { apiName, version: shape.maxVersion }));
      expect(text).not.toMatch(/\d items?\]|\{…\}|undefined|\[object/);
      expect(text.length).toBeLessThan(800);
    }
  });

  it("shows a feature level as unknown if it has no epoch", async () => {
    const toBytes = (hex: string) =>
      Uint8Array.from(hex.match(/../g)!, (pair) => parseInt(pair, 16));
    const body =
      "0000020012000000040000000000020014020e6b726166742e76657273696f6e0000000100021702116d" +
      "657461646174612e76657273696f6e0007000700";
    const requests = toBytes("000000110012000400000001000161000261023100");
    const responses = toBytes(
      `${(4 + body.length / 2).toString(16).padStart(8, "0")}00000001${body}`,
    );
    const formatter = new EventFormatter({ details: "all" });
    let text = "";
    for await (const event of decodeStreams({ requests, responses }, registry)) {
      text += formatter.format(event).join("\n");
    }
    expect(text).toContain("finalizedFeatures=[metadata.version=unknown]");
    expect(text).toContain("maxVersionLevel=unknown minVersionLevel=unknown");
  });

  it("is coloured by its meaning, while escape sequences from the wire stay escaped", () => {
    const formatter = new EventFormatter({ color: true, findShape: () => undefined });
    const lines = [
      connectionEvent(),
      request({ name: "\u001b[2J" }),
      response({}),
      response({ errorCode: 3 }),
      response({ throttleTimeMs: 1 }),
    ].flatMap((event) => formatter.format(event));
    expect(lines.map((line) => line.split("\u001b[").slice(1).map((rest) => parseInt(rest))))
      .toEqual([[2, 0], [36, 0], [], [31, 0], [33, 0]]);
  });
});

describe("The line of a frame with a long list", () => {
  async function formatLine(frame: Uint8Array, width: number): Promise<string> {
    const [event] = selectMessages(await decodeAll(frame));
    return new EventFormatter({ width }).format(event!)[0]!;
  }

  it("counts every topic that it leaves out", async () => {
    const topics = Array.from({ length: 50 }, (_, i) => ({ name: `orders-of-region-${i}` }));
    const line = await formatLine(buildRequest(ApiKey.Metadata, 1, 1, { topics }), 160);
    expect(line).toContain(`… ${topics.length - line.match(/orders-of/g)!.length} more`);
  });

  it("shows the records of each of many partitions", async () => {
    const partitionData = Array.from({ length: 12 }, (_, index) => ({
      index,
      records: createBatch(...Array<string>(index + 2).fill("paid")),
    }));
    const message = { acks: 1, timeoutMs: 1, topicData: [{ name: "t", partitionData }] };
    const line = await formatLine(buildRequest(ApiKey.Produce, 9, 1, message), 1_000);
    for (const { index } of partitionData) {
      expect(line).toContain(`t-${index} (${index + 2} records`);
    }
  });
});
