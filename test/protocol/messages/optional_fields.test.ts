import { describe, expect, it } from "vitest";
import * as messages from "../../../codec/protocol/catalog/mod.ts";
import type { MessageCodec } from "../../../codec/protocol/wire/mod.ts";

function roundTrip<T, Init>(codec: MessageCodec<T, Init>, message: NoInfer<Init>): T {
  return codec.decode(codec.encode(message, codec.maxVersion), codec.maxVersion);
}

describe("an omitted request field", () => {
  it("gets its neutral value, which need not be the default of its type", () => {
    expect(roundTrip(messages.CreateTopicsRequestCodec, { topics: [{ name: "t" }] }).topics)
      .toEqual([
        { name: "t", numPartitions: -1, replicationFactor: -1, assignments: [], configs: [] },
      ]);
    expect(roundTrip(messages.ListOffsetsRequestCodec, { topics: [] }).replicaId).toBe(-1);
    const resources = [{ resourceType: 2, resourceName: "t" }];
    expect(roundTrip(messages.DescribeConfigsRequestCodec, { resources }).resources)
      .toMatchObject([{ configurationKeys: null }]);
  });

  it("is an error where a default would be ambiguous or destructive", () => {
    const cases: [MessageCodec<object, never>, object, string][] = [
      [messages.ProduceRequestCodec, { timeoutMs: 1, topicData: [] }, "acks"],
      [messages.MetadataRequestCodec, {}, "topics"],
      [messages.ElectLeadersRequestCodec, {}, "topicPartitions"],
      [
        messages.EndTxnRequestCodec,
        { transactionalId: "t", producerId: 1n, producerEpoch: 0 },
        "committed",
      ],
      [
        messages.AlterConfigsRequestCodec,
        { resources: [{ resourceType: 2, resourceName: "t" }] },
        "configs",
      ],
      [
        messages.DeleteAclsRequestCodec,
        { filters: [{ resourceTypeFilter: 1 }] },
        "resourceNameFilter",
      ],
    ];
    for (const [codec, message, field] of cases) {
      expect(() => roundTrip(codec, message as never)).toThrow(`.${field}:`);
    }
  });
});
