import { describe, expect, it } from "vitest";
import * as messages from "../../../codec/protocol/catalog/mod.ts";
import type { MessageCodec } from "kafka-wire";
import { ZERO_UUID } from "kafka-wire/messages";
import type { StructShape } from "kafka-wire/json";
import type { FieldShape } from "../../../codec/protocol/json/shape.ts";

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

  it("may be the name or the ID of a topic", () => {
    const topicId = "AAAAAAAAAAAAAAAAAAAAAQ";
    const topics = [{ name: "t" }, { topicId }];
    const expected = [{ name: "t", topicId: ZERO_UUID }, { name: null, topicId }];
    expect(roundTrip(messages.DeleteTopicsRequestCodec, { topics }).topics).toEqual(expected);
    expect(roundTrip(messages.MetadataRequestCodec, { topics }).topics).toEqual(expected);
    expect(() => messages.encodeMetadataRequest({ topics }, 9)).toThrow("topics[1].name");
  });

  it("may be one that another field makes unnecessary", () => {
    const members = [{ groupInstanceId: "i" }];
    expect(roundTrip(messages.LeaveGroupRequestCodec, { groupId: "g", members }).members)
      .toMatchObject([{ memberId: "" }]);
    const components = [{ entityType: "user", matchType: 2 }];
    expect(roundTrip(messages.DescribeClientQuotasRequestCodec, { components }).components)
      .toMatchObject([{ match: null }]);
  });

  it("may be any that only some versions have", () => {
    const samples = { bool: true, int64: 1n, string: "s", uuid: ZERO_UUID };
    const createValue = (field: FieldShape, version: number): unknown => {
      if (field.struct) return createMinimal(field.struct, version);
      if (field.type === "bytes" || field.type === "records") return new Uint8Array(0);
      return samples[field.type as keyof typeof samples] ?? 1;
    };
    // Structs are set so that their fields are covered too. Metadata needs a name before version 10.
    const createMinimal = ({ fields }: StructShape, version: number): object =>
      Object.fromEntries(
        fields.filter(({ versions: [min, max] }) => min <= version && version <= max)
          .filter(({ required, struct, name }) => required || struct || name === "name")
          .map((f) => [f.name, f.array ? [createValue(f, version)] : createValue(f, version)]),
      );
    for (const codec of messages.messages.filter(({ type }) => type === "request")) {
      for (let version = codec.minVersion; version <= codec.maxVersion; version++) {
        const request = createMinimal(messages.findShape(codec.name)!, version);
        expect(() => codec.encode(request as never, version)).not.toThrow();
      }
    }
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
        messages.IncrementalAlterConfigsRequestCodec,
        {
          resources: [{
            resourceType: 2,
            resourceName: "t",
            configs: [{ name: "retention.ms", configOperation: 0, value: undefined }],
          }],
        },
        "value",
      ],
      [
        messages.AlterClientQuotasRequestCodec,
        { entries: [{ entity: [], ops: [{ key: "producer_byte_rate", value: undefined }] }] },
        "value",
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
