import { ApiKey, ErrorCode } from "../../../codec/protocol/catalog/mod.ts";
import { encodeBatch } from "../../../codec/protocol/records/mod.ts";
import { utf8 } from "../../support/bytes.ts";
import { conversation, pcapFile } from "../../support/capture_writer.ts";
import { request, response } from "../cli/frames.ts";

/** A value whose ID a JavaScript number cannot hold. */
export const ORDER_JSON = `{"id":9007199254740993,"note":"${"long ".repeat(300)}end","tags":["a"]}`;

/** Returns a Produce request for partition 0 of `orders`. */
export function createProduceRequest(id: number, acks: number, records: Uint8Array | null) {
  const topicData = [{ name: "orders", partitionData: [{ index: 0, records }] }];
  return request(ApiKey.Produce, 9, id, { acks, topicData });
}

/** Returns a capture whose event 2 has a gzip batch with a JSON value, a binary one and a null. */
export async function createRecordCapture(): Promise<Uint8Array> {
  const headers = [{ key: "trace-id", value: utf8("abc") }];
  const batch = await encodeBatch({
    codec: "gzip",
    records: [
      { key: utf8("order-1"), value: utf8(ORDER_JSON), headers },
      { key: null, value: Uint8Array.of(0, 0, 0, 0, 7, ...new Uint8Array(40).fill(0xfe)) },
      { key: utf8("order-1"), value: null },
    ].map((record) => ({ ...record, timestamp: 1_700_000_000_000n })),
  });
  return pcapFile(conversation({ requests: [createProduceRequest(1, 0, batch)] }));
}

/** Returns a capture with a successful response, then a routine, a retriable and a fatal error. */
export function createErrorCapture(): Uint8Array {
  const fetch = (id: number, errorCode: number) => {
    const responses = [{ topic: "orders", partitions: [{ errorCode }] }];
    return [request(ApiKey.Fetch, 12, id, {}), response(ApiKey.Fetch, 12, id, { responses })];
  };
  const exchanges = [
    fetch(1, ErrorCode.NONE),
    [
      request(ApiKey.JoinGroup, 9, 2, {}),
      response(ApiKey.JoinGroup, 9, 2, { errorCode: ErrorCode.MEMBER_ID_REQUIRED }),
    ],
    fetch(3, ErrorCode.NOT_LEADER_OR_FOLLOWER),
    fetch(4, ErrorCode.TOPIC_AUTHORIZATION_FAILED),
  ];
  return pcapFile(conversation({
    requests: exchanges.map(([request]) => request!),
    responses: exchanges.map(([, response]) => response!),
  }));
}
