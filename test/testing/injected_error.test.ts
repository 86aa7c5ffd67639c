import { describe, expect, it } from "vitest";
import { ErrorCode } from "../../codec/protocol/catalog/constants.ts";
import { Fetch } from "../../codec/protocol/messages/fetch.ts";
import { Metadata } from "../../codec/protocol/messages/metadata.ts";
import { Produce } from "../../codec/protocol/messages/produce.ts";
import { encodePlainBatch } from "../../codec/protocol/records/mod.ts";
import { FakeCluster } from "../../codec/testing/mod.ts";
import { call } from "./requests.ts";

const errorCode = ErrorCode.TOPIC_AUTHORIZATION_FAILED;
const createCluster = () =>
  new FakeCluster({ brokers: 2, topics: [{ name: "orders", assignments: [[1], [1]] }] });

describe("An error fault", () => {
  it("rejects every partition of a Produce request without appending its records", async () => {
    const cluster = createCluster();
    const records = encodePlainBatch({ records: [{ timestamp: 0n }] });
    const partitionData = [0, 1].map((index) => ({ index, records }));
    const request = { acks: -1, timeoutMs: 0, topicData: [{ name: "orders", partitionData }] };
    const produce = () => call(cluster.broker(1), Produce, request, 12).responses[0];

    cluster.injectFault({ kind: "error", api: "Produce", errorCode });
    expect(produce()?.partitionResponses).toMatchObject([
      { index: 0, errorCode, baseOffset: -1n },
      { index: 1, errorCode, baseOffset: -1n },
    ]);
    expect(await cluster.readRecords("orders")).toEqual([]);
    expect(produce()?.partitionResponses).toMatchObject([{ errorCode: 0 }, { errorCode: 0 }]);
  });

  it("reports a Fetch error for the partition, without records", () => {
    const cluster = createCluster();
    cluster.appendRecords("orders", ["a"]);
    cluster.injectFault({ kind: "error", api: "Fetch", errorCode });
    const partitions = [{ partition: 0, fetchOffset: 0n, partitionMaxBytes: 1000 }];
    const request = { maxWaitMs: 500, minBytes: 1, topics: [{ topic: "orders", partitions }] };
    expect(call(cluster.broker(1), Fetch, request, 12)).toMatchObject({
      errorCode: 0,
      responses: [{ partitions: [{ errorCode, records: new Uint8Array(0) }] }],
    });
  });

  it("is counted across the brokers of a cluster, and keeps the brokers in Metadata", () => {
    const cluster = createCluster();
    cluster.injectFault({ kind: "error", api: "Metadata", errorCode, times: 2 });
    const responses = [2, 1, 2].map((id) => call(cluster.broker(id), Metadata, { topics: null }));
    expect(responses.map(({ topics }) => topics[0]?.errorCode)).toEqual([errorCode, errorCode, 0]);
    expect(responses[0]).toMatchObject({ errorCode: 0, brokers: [{ nodeId: 1 }, { nodeId: 2 }] });
  });

  it("requires an API and an error code", () => {
    const inject = (fields: object) => () =>
      createCluster().injectFault({ kind: "error", ...fields } as never);
    expect(inject({ errorCode })).toThrow("expected an API name");
    expect(inject({ api: "Produce" })).toThrow("errorCode");
  });
});
