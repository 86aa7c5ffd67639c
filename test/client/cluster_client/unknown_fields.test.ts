import { describe, expect, it } from "vitest";
import type { Api } from "kafka-wire";
import { Cluster, createSendCommand, groupByLeader } from "kafka-wire/client-parts";
import { CreateTopics, decodeMetadataRequest, Fetch, Metadata, Produce } from "kafka-wire/messages";
import { clientApis } from "../../../codec/protocol/catalog/client_apis.ts";
import { findShape } from "../../../codec/protocol/catalog/shapes.ts";
import type { StructShape } from "../../../codec/protocol/json/shape.ts";
import { catchEncodeError } from "../../support/codec_errors.ts";
import { scenario } from "../../support/kit.ts";

const DRY_RUN = { topics: [{ name: "new" }], validate_only: true };
const MESSAGE =
  'Cannot encode CreateTopicsRequest: unknown field "validate_only". Did you mean "validateOnly"?';

function encode(api: Api<object, unknown>, message: object): Uint8Array {
  const versions = { [api.key]: { min: api.minVersion, max: api.maxVersion } };
  return createSendCommand(api, { id: 1, message, versions }).body;
}

/** Lists the fields at every depth. `nest` returns a request around the struct of that field. */
function* listFields(
  { fields }: StructShape,
  nest = (struct: object) => struct,
): Generator<{ name: string; nest: typeof nest }> {
  for (const { name, struct, array } of fields) {
    yield { name, nest };
    if (struct) yield* listFields(struct, (inner) => nest({ [name]: array ? [inner] : inner }));
  }
}

describe("A request with an unknown field", () => {
  for (const connect of ["connectBroker", "connectCluster", "connectAdmin"] as const) {
    scenario(`is not sent by the client of ${connect}`, async (t) => {
      const client = await t[connect]();
      await expect(client.call(CreateTopics, DRY_RUN)).rejects.toThrow(MESSAGE);
      await expect(client.call(CreateTopics, DRY_RUN, { version: 5 })).rejects.toThrow(MESSAGE);
      expect(t.count("CreateTopics")).toBe(0);
    });
  }

  scenario("is sent if a partition only repeats its topic, as after groupByLeader", async (t) => {
    const client = await t.connectCluster({ topics: ["orders"] });
    const partition = { topic: "orders", partition: 0, fetchOffset: 0n, partitionMaxBytes: 100 };
    const limits = { maxWaitMs: 0, minBytes: 1 };
    const { route, topics } = groupByLeader(client.view(), [partition])[0]!;
    expect((await client.call(Fetch, { ...limits, topics }, { route })).responses.length).toBe(1);
    await expect(
      client.call(Fetch, { ...limits, topics: [{ topic: "other", partitions: [partition] }] }),
    )
      .rejects.toThrow('unknown field "topic"');
  });

  scenario("is rejected by send", async (t) => {
    const client = await t.connectCluster();
    const request = { Acks: 0, timeoutMs: 1, topicData: [] };
    await expect(client.send(Produce, request as never)).rejects.toThrow('Did you mean "acks"?');
  });

  it("is rejected by a Cluster, which stays unchanged", () => {
    const cluster = new Cluster({ bootstrapServers: "b1:9092", seed: 1 });
    const call = { type: "call", id: 1, api: CreateTopics, route: "any" } as const;
    expect(() => cluster.handle({ ...call, message: DRY_RUN }, 0)).toThrow(MESSAGE);
    expect(cluster.handle({ ...call, message: { topics: [] } }, 0)).toEqual({ ok: true });
  });

  it("gets our name for Kafka's spellings of every field of every API", () => {
    let count = 0;
    for (const api of clientApis) {
      for (const { name, nest } of listFields(findShape(`${api.name}Request`)!)) {
        const inSchema = name[0]!.toUpperCase() + name.slice(1);
        // Kafka's protocol guide keeps adjacent capitals in one word, as in `is_kraft_controller`.
        const inGuide = inSchema.replace(/(?<=[^A-Z])(?=[A-Z])/g, "_").toLowerCase();
        for (const spelling of [inSchema, inGuide].filter((it) => it !== name)) {
          const { problem } = catchEncodeError(() => encode(api, nest({ [spelling]: 1 })));
          expect(problem).toBe(`unknown field "${spelling}". Did you mean "${name}"?`);
        }
        count++;
      }
    }
    expect(count).toBeGreaterThan(500);
  });

  const configs: [name: string, configs: unknown, text: string][] = [
    [
      "a typing mistake",
      [{ name: "a", value: "" }, { name: "b", vaule: "secret" }],
      'topics[0].configs[1]: unknown field "vaule". Did you mean "value"?',
    ],
    ["an unrelated name", [{ password: "secret" }], "Known fields: name, value."],
    ["a name that objects inherit", [{ constructor: "secret" }], 'unknown field "constructor"'],
    ["a map in place of an array", { password: "secret" }, "configs: expected array"],
  ];
  for (const [name, value, text] of configs) {
    it(`has an error without values for ${name}`, () => {
      const request = { topics: [{ name: "secret", configs: value }] };
      const { message } = catchEncodeError(() => encode(CreateTopics, request));
      expect(message).toContain(text);
      expect(message).not.toContain("secret");
    });
  }

  it("is accepted by a raw encoder, and by an API that does not list its fields", () => {
    const request = { topics: [{ name: "new" }], dryRun: true };
    expect(encode({ ...CreateTopics, requestFields: undefined }, request))
      .toEqual(CreateTopics.encodeRequest(request, CreateTopics.maxVersion));
  });
});

it("A decoded request with unknown tags and invalid text can be passed on", () => {
  const unknownTaggedFields = [{ tag: 99, data: Uint8Array.of(1) }];
  const createRequest = (name: string) => ({ topics: [{ name, unknownTaggedFields }] });
  const bytes = encode(Metadata, createRequest("~")).map((byte) => byte === 0x7e ? 0xff : byte);
  const decoded = decodeMetadataRequest(bytes, Metadata.maxVersion, { replaceInvalidUtf8: true });
  expect(decoded.invalidText).toHaveLength(1);
  expect(encode(Metadata, decoded)).toEqual(encode(Metadata, createRequest("\ufffd")));
});
