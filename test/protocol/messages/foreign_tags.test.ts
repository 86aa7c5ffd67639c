// A later Kafka, or a vendor, may give the tag of `pod` (KIP-1095) to a field of another type.

import { describe, expect, it } from "vitest";
import {
  connectProducer,
  decodeRegisterBrokerRecord,
  encodeRegisterBrokerRecord,
  encodeRequestFrame,
  encodeResponseFrame,
  Metadata,
  MetadataResponseCodec,
  MetadataServer,
  type TaggedField,
} from "kafka-wire";
import { decodeStreams } from "kafka-wire/capture";
import { formatPath, traceMessage } from "kafka-wire/inspect";
import { formatJson } from "kafka-wire/json";
import { findShape, registry } from "kafka-wire/messages";
import { FakeCluster, memoryDial } from "kafka-wire/testing";
import { catchDecodeError, catchEncodeError } from "../../support/codec_errors.ts";
import { fromHex, toHex } from "../../support/hex.ts";
import { getCodec } from "../../support/vectors.ts";
import {
  BROKER_RECORD,
  clusterResponse,
  DIR,
  metadataResponse,
  REGISTRATION,
} from "./sample_messages.ts";

const FOREIGN_VALUES = {
  "nothing": "",
  "an int32": "00000005",
  "false, or a null string": "00",
  "a length without its string": "02",
  "a string with a byte after it": "026100",
  "invalid UTF-8": "02ff",
  "a string whose length is longer than it needs to be": "820061",
  "a UUID that is no varint": "c8".repeat(16),
  "a varint too large for a number": `${"80".repeat(200)}01`,
  "a string of 32768 bytes": `818002${"61".repeat(32768)}`,
};
const INT32 = fromHex("00000005");
const UNUSED_TAG = 126; // No later byte of the samples has this value.

interface Tagged {
  readonly pod?: string;
  readonly unknownTaggedFields?: readonly TaggedField[];
}

function extendBrokers<T extends { brokers: readonly object[] }>(response: T, extra: Tagged): T {
  return { ...response, brokers: [{ ...response.brokers[0], ...extra }] };
}

const MESSAGES: [name: string, tag: number, create: (extra: Tagged) => object][] = [
  ["MetadataResponse", 0, (extra) => extendBrokers(metadataResponse(null), extra)],
  ["DescribeClusterResponse", 0, (extra) => extendBrokers(clusterResponse(false, null), extra)],
  ["BrokerRegistrationRequest", 0, (extra) => ({ ...REGISTRATION, ...extra })],
  ["RegisterBrokerRecord", 2, (extra) => ({ ...BROKER_RECORD, ...extra })],
];

for (const [name, tag, create] of MESSAGES) {
  const codec = getCodec(name);
  const version = codec.maxVersion;

  describe(`the tag of pod in ${name}`, () => {
    for (const [what, hex] of Object.entries(FOREIGN_VALUES)) {
      it(`keeps ${what} as an unknown field`, () => {
        const data = fromHex(hex);
        const unused = create({ unknownTaggedFields: [{ tag: UNUSED_TAG, data }] });
        const bytes = codec.encode(unused, version);
        bytes[bytes.lastIndexOf(UNUSED_TAG)] = tag;
        const expected = create({ unknownTaggedFields: [{ tag, data }] });
        for (const replaceInvalidUtf8 of [false, true]) {
          const message = codec.decode(bytes, version, { replaceInvalidUtf8 });
          expect(message).toMatchObject(expected);
          expect(message).not.toHaveProperty("invalidText");
          expect(toHex(codec.encode(message, version))).toBe(toHex(bytes));
          expect(formatJson(findShape(name)!, message, version)).not.toContain('"pod"');
        }
        const { spans, error } = traceMessage(codec, bytes, version);
        expect(error).toBeUndefined();
        expect(spans.filter(({ path }) => path.includes("pod"))).toEqual([]);
        const parts = spans.filter(({ path }) =>
          formatPath(path).endsWith("unknownTaggedFields[0]")
        );
        expect(parts.map(({ role }) => role)).toEqual(["field", "tag", "size", "data"]);
      });
    }

    it("cannot hold both a pod and an unknown field", () => {
      const message = create({ pod: "canary", unknownTaggedFields: [{ tag, data: INT32 }] });
      const { path, problem } = catchEncodeError(() => codec.encode(message, version));
      expect(path.at(-1)).toBe("unknownTaggedFields");
      expect(problem).toBe(`tag ${tag} belongs to a known field that is set; omit one of them`);
    });

    it("cannot hold an unknown field that would be decoded as a pod", () => {
      const message = create({ unknownTaggedFields: [{ tag, data: fromHex("0261") }] });
      expect(() => codec.encode(message, version)).toThrow("set that field instead");
    });
  });
}

describe("another field under the tag of pod", () => {
  const unknownTaggedFields = [{ tag: 0, data: INT32 }];

  it("is written in the order of the tags", () => {
    const fields = [{ tag: 3, data: fromHex("aa") }, { tag: 2, data: INT32 }];
    const record = { ...BROKER_RECORD, logDirs: [DIR], unknownTaggedFields: fields };
    const dirs = "00 11 02 101112131415161718191a1b1c1d1e1f";
    expect(toHex(encodeRegisterBrokerRecord(record, 4)))
      .toContain(toHex(fromHex(`03 ${dirs} 02 04 00000005 03 01 aa`)));
  });

  it("is not accepted under Kafka's own tags in the same struct", () => {
    const start = toHex(encodeRegisterBrokerRecord(BROKER_RECORD, 4)).slice(0, -2);
    for (const tag of [0, 1]) {
      const bytes = fromHex(`${start} 01 0${tag} 04 01000005`);
      expect(catchDecodeError(() => decodeRegisterBrokerRecord(bytes, 4)).reason).toBe("tag-size");
      const record = { ...BROKER_RECORD, unknownTaggedFields: [{ tag, data: INT32 }] };
      expect(() => encodeRegisterBrokerRecord(record, 4)).toThrow("set that field instead");
    }
  });

  it("is not assumed if a capture ends inside a pod", () => {
    const bytes = MetadataResponseCodec.encode(metadataResponse("x".repeat(8)), 12);
    const end = bytes.indexOf(0x78) + 2;
    const options = { missing: bytes.length - end };
    const { error } = traceMessage(MetadataResponseCodec, bytes.slice(0, end), 12, options);
    expect(error).toMatchObject({ reason: "truncated", path: ["brokers", 0, "pod"] });
  });

  it("does not exempt a pod from the memory budget", () => {
    const decode = (pod: string) => {
      const bytes = MetadataResponseCodec.encode(metadataResponse(pod), 12);
      return MetadataResponseCodec.decode(bytes, 12, { limits: { budget: 10_000 } });
    };
    expect(decode("x").brokers[0]!.pod).toBe("x");
    expect(catchDecodeError(() => decode("x".repeat(20_000))))
      .toMatchObject({ reason: "limit-memory", path: ["brokers", 0, "pod"] });
  });

  it("is shown in a capture", async () => {
    const header = { correlationId: 1, clientId: "test" };
    const response = extendBrokers(metadataResponse(null), { unknownTaggedFields });
    const streams = {
      requests: encodeRequestFrame(Metadata, header, { topics: null }, 12),
      responses: encodeResponseFrame(MetadataServer, header, response, 12),
    };
    const messages: unknown[] = [];
    for await (const event of decodeStreams(streams, registry)) {
      if (event.kind === "message") messages.push(event.message);
    }
    expect(messages[1]).toMatchObject({ brokers: [{ pod: null, unknownTaggedFields }] });
  });

  it("does not stop a producer", async () => {
    const { brokers, bootstrapServers } = new FakeCluster({ brokers: 1, topics: [{ name: "a" }] });
    let count = 0;
    brokers[0]!.on(MetadataServer, (request, context) => {
      count++;
      return extendBrokers(context.next(request)!, { unknownTaggedFields });
    });
    const producer = await connectProducer({ dialer: memoryDial(brokers), bootstrapServers });
    const result = await producer.send({ topic: "a", value: "b" }).finally(() => producer.close());
    expect(result).toMatchObject({ topic: "a" });
    expect(count).toBeGreaterThan(0);
  });
});
