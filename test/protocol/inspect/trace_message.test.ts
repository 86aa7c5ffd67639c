import { describe, expect, it } from "vitest";
import type { MessageCodec } from "kafka-wire";
import { formatPath, traceMessage } from "kafka-wire/inspect";
import { HeartbeatResponseCodec } from "kafka-wire/messages/heartbeat";
import { encodeMetadataRequest, MetadataRequestCodec } from "kafka-wire/messages/metadata";
import {
  allocateList,
  CLASSIC,
  COMPACT,
  type Read,
  readBool,
  readCount,
  type Reader,
  readInt16,
  readInt32s,
  readInt64,
  readInt8,
  readNullableString,
  readPresence,
  runDecode,
} from "kafka-wire/runtime";
import { withoutStacks } from "../../fuzz/hostile/oracle.ts";
import { fromHex } from "../../support/hex.ts";
import { AllTagsCodec, encodeAllTags } from "../../support/synthetic/all_tags.ts";
import { NullableTaggedCodec } from "../../support/synthetic/nullable_tagged.ts";
import {
  allMessageVersions,
  type MessageVersion,
  syntheticMessageVersions,
} from "../../support/plan.ts";
import { hashSeed, Random } from "../../support/random.ts";
import type { Message } from "../../support/same.ts";
import { splitSweep } from "../../support/slow.ts";
import {
  createFullMessage,
  createMinimalMessage,
  createRandomMessage,
} from "../../support/values.ts";
import { bodyVectors, recordVectors, type Vector } from "../../support/vectors.ts";
import { failures } from "../messages/failures.ts";
import { formatSpan, getLeaves } from "./leaves.ts";
import { findArbitraryInputProblem, findPrefixProblem, findTraceProblem } from "./spans.ts";

const golden = [
  ...await bodyVectors("kafka-4.4"),
  ...await bodyVectors("kafka-3.9"),
  ...await bodyVectors("pod"),
  ...await recordVectors("metadata-frames-4.4"),
];
const short = golden.filter(({ body }) => body.length < 300);

function label({ place }: Vector, i: number): string {
  return `${i}, ${place.name}`;
}

function encoded(place: MessageVersion, message: Message): Vector {
  return { place, body: place.codec.encode(message, place.version) };
}

function checkTraces(vectors: readonly Vector[]): string[] {
  return failures(vectors, label, ({ place, body }) => findTraceProblem(place, body));
}

describe("traceMessage() covers every byte once with the right field and value", () => {
  for (const [mark, vectors] of splitSweep(golden.filter((_, i) => i % 6 === 0), 5)) {
    it(`for golden bodies${mark}`, () => {
      expect(golden.length).toBeGreaterThan(3000);
      expect(checkTraces(vectors)).toEqual([]);
    });
  }
  it("for the full and minimal message of every version [slow]", () => {
    const places = [...allMessageVersions(), ...syntheticMessageVersions()];
    const vectors = places.flatMap((place) =>
      [createFullMessage(place.plan), createMinimalMessage(place.plan)].map((message) =>
        encoded(place, message)
      )
    );
    expect(checkTraces(vectors)).toEqual([]);
  });
  it("for random messages with nullable and tagged fields of every type", () => {
    const vectors = syntheticMessageVersions().flatMap((place) =>
      Array.from({ length: 40 }, (_, i) => encoded(place, createRandomMessage(place, i)))
    );
    expect(checkTraces(vectors)).toEqual([]);
  });
});

describe("traceMessage() with invalid input", () => {
  it("returns the decoder's error and the decoded part of a truncated body [slow]", () => {
    const made = syntheticMessageVersions().map((place) =>
      encoded(place, createFullMessage(place.plan))
    );
    const vectors = [...made, ...short.filter((_, i) => i % 80 === 0)];
    const check = ({ place, body }: Vector) => findPrefixProblem(place, body);
    expect(withoutStacks(() => failures(vectors, label, check))).toEqual([]);
    expect(vectors.length).toBeGreaterThan(30);
  });
  it("agrees with the decoder on corrupted bodies and never throws", () => {
    const vectors = [
      ...short.flatMap((vector, i) => i % 8 === 0 ? [corrupt(vector, i)] : []),
      ...syntheticMessageVersions().flatMap((place) =>
        Array.from(
          { length: 100 },
          (_, i) => corrupt(encoded(place, createFullMessage(place.plan)), i),
        )
      ),
    ];
    const check = ({ place, body }: Vector) => findArbitraryInputProblem(place, body);
    expect(withoutStacks(() => failures(vectors, label, check))).toEqual([]);
  });
  it("returns no spans for an unsupported version", () => {
    const { error, ...rest } = traceMessage(HeartbeatResponseCodec, new Uint8Array(6), 99);
    expect(error?.reason).toBe("unsupported-version");
    expect(rest).toEqual({ spans: [], omitted: 0, version: 99 });
  });
  it("returns all fields if the only error is trailing bytes", () => {
    const { spans, partial, error } = traceMessage(HeartbeatResponseCodec, new Uint8Array(9), 1);
    expect([error?.reason, error?.offset]).toEqual(["trailing-bytes", 6]);
    expect(partial).toEqual({ throttleTimeMs: 0, errorCode: 0 });
    expect(spans.map(formatSpan)).toEqual([
      "0-6 in -1 body : struct field",
      "0-4 in 0 body throttleTimeMs: int32 field = 0",
      "4-6 in 0 body errorCode: int16 field = 0",
    ]);
  });
  it("returns spans but no value for an oversized string or invalid UTF-8", () => {
    const tooLong = traceMessage(MetadataRequestCodec, fromHex("00000001 0009 61"), 1);
    expect(tooLong.partial).toEqual({ topics: [{}] });
    expect(tooLong.spans.slice(-2).map(formatSpan)).toEqual([
      "4-6 in 3 body topics[0].name: string field",
      "4-6 in 4 body topics[0].name: int16 length = 9",
    ]);
    const notText = traceMessage(MetadataRequestCodec, fromHex("00000001 0001 ff"), 1);
    expect(notText.partial).toEqual({ topics: [{}] });
    expect(notText.spans.slice(-3).map(formatSpan)).toEqual([
      "4-7 in 3 body topics[0].name: string field",
      "4-6 in 4 body topics[0].name: int16 length = 1",
      "6-7 in 4 body topics[0].name: string data",
    ]);
  });
  it("does not report null as the value of a non-nullable field", () => {
    for (const [hex, version] of [["00000001 ffff", 1], ["02 00", 9]] as const) {
      const { partial, error, spans } = traceMessage(MetadataRequestCodec, fromHex(hex), version);
      expect(error?.reason).toBe(version === 1 ? "null-not-allowed" : "length-out-of-range");
      expect(JSON.stringify(partial)).toMatch(/^\{"topics":\[(\{\})?\]\}$/);
      expect(spans.some(({ role, value }) => role === "field" && value === null)).toBe(false);
    }
  });
  it("propagates other errors, and throws a TypeError for input that is not a Uint8Array", () => {
    const decode = (): never => {
      throw new Error("a bug");
    };
    expect(() => traceMessage({ name: "Made", decode }, new Uint8Array(1), 0)).toThrow("a bug");
    const notBytes = { undefined, string: "text", DataView: new DataView(new ArrayBuffer(1)) };
    for (const [kind, body] of Object.entries(notBytes)) {
      const error = new TypeError(`Cannot trace message: expected Uint8Array, found ${kind}`);
      expect(() => traceMessage(HeartbeatResponseCodec, body as never, 0)).toThrow(error);
    }
  });
});

/** Creates a codec from a hand-written reader, for layouts that no schema has. */
function createCodec<T extends object>(read: Read<T>): Pick<MessageCodec<T>, "name" | "decode"> {
  return {
    name: "Made",
    decode: (body, version, options) => runDecode("Made", 0, 0, read, body, version, options),
  };
}

function corrupt({ place, body }: Vector, index: number): Vector {
  const random = new Random(hashSeed(`${place.name} ${index}`));
  const bytes = body.slice();
  if (bytes.length > 0) bytes[random.below(bytes.length)] = random.one([0, 1, 2, 127, 128, 255]);
  return { place, body: bytes };
}

describe("traceMessage() with ambiguous bytes", () => {
  const kitchen = syntheticMessageVersions().filter(({ name }) => name.startsWith("Kitchen"));
  const types: readonly [field: string, version: number, type: string][] = [
    ["nS", 0, "string"],
    ["nS", 1, "compact string"],
    ["oldS", 1, "string"],
    ["nB", 0, "bytes"],
    ["nB", 1, "compact bytes"],
    ["nAS", 0, "array"],
    ["nAS", 1, "compact array"],
    ["nSt", 0, "struct"],
    ["nSt", 1, "struct"],
  ];
  for (const [field, version, type] of types) {
    it(`identifies a null ${type} in ${field} of version ${version}`, () => {
      const { codec, plan } = kitchen[version]!;
      const body = codec.encode({ ...createFullMessage(plan), [field]: null }, version);
      const { spans } = traceMessage(codec, body, version);
      const [whole, part, ...more] = spans.filter(({ path }) => path[0] === field);
      expect([whole!.type, whole!.value, more]).toEqual([type, null, []]);
      expect(part!.value).toBe(type === "struct" ? false : null);
    });
  }
  it("distinguishes a nullable struct from the struct nested in it", () => {
    const inner = (r: Reader) => {
      r.down("b");
      const x = readInt8(r, "x");
      r.up();
      return { x };
    };
    const outer = (r: Reader) => {
      r.down("a");
      const b = inner(r);
      r.up();
      return { b };
    };
    const read = (r: Reader) => ({ a: readPresence(r, "a") ? outer(r) : null });
    const { spans } = traceMessage(createCodec(read), Uint8Array.of(1, 9), 0);
    expect(spans.map(formatSpan)).toEqual([
      "0-2 in -1 body : struct field",
      "0-2 in 0 body a: struct field",
      "0-1 in 1 body a: int8 presence = true",
      "1-2 in 1 body a.b: struct field",
      "1-2 in 3 body a.b.x: int8 field = 9",
    ]);
  });
});

describe("traceMessage() with tagged fields", () => {
  it("makes the tag and size children of their field", () => {
    const unknownTaggedFields = [{ tag: 300, data: Uint8Array.of(9) }];
    const body = encodeAllTags({ a: 1, t1: 7, t3: { x: 2 }, unknownTaggedFields }, 0);
    const { spans } = traceMessage(AllTagsCodec, body, 0);
    expect(spans.slice(2).map(formatSpan)).toEqual([
      "1-18 in 0 body taggedFields: tagged fields field",
      "1-2 in 2 body taggedFields: uvarint count = 3",
      "2-8 in 2 body t1: int32 field = 7",
      "2-3 in 4 body t1: uvarint tag = 1",
      "3-4 in 4 body t1: uvarint size = 4",
      "4-8 in 4 body t1: int32 data",
      "8-14 in 2 body t3: struct field",
      "8-9 in 8 body t3: uvarint tag = 3",
      "9-10 in 8 body t3: uvarint size = 4",
      "10-11 in 8 body t3: uvarint presence = true",
      "11-13 in 8 body t3.x: int16 field = 2",
      "13-14 in 8 body t3.taggedFields: tagged fields field",
      "13-14 in 13 body t3.taggedFields: uvarint count = 0",
      "14-18 in 2 body unknownTaggedFields[0]: unknown tagged field field",
      "14-16 in 15 body unknownTaggedFields[0]: uvarint tag = 300",
      "16-17 in 15 body unknownTaggedFields[0]: uvarint size = 1",
      "17-18 in 15 body unknownTaggedFields[0]: unknown tagged field data",
    ]);
  });
  it("traces a null struct", () => {
    const { spans } = traceMessage(NullableTaggedCodec, fromHex("01 00 01 00"), 0);
    expect(spans.filter(({ path }) => path[0] === "s").map(formatSpan)).toEqual([
      "1-4 in 1 body s: struct field = null",
      "1-2 in 3 body s: uvarint tag = 0",
      "2-3 in 3 body s: uvarint size = 1",
      "3-4 in 3 body s: uvarint presence = false",
    ]);
  });
  it("traces non-minimal varints", () => {
    const { spans, error } = traceMessage(AllTagsCodec, fromHex("01 8100 8100 8400 00000007"), 0);
    expect(error).toBeUndefined();
    expect(getLeaves(spans).map(({ start, role }) => `${start} ${role}`)).toEqual([
      "0 field",
      "1 count",
      "3 tag",
      "5 size",
      "7 data",
    ]);
  });
  it("assigns a tag to the section if its value is missing", () => {
    const { spans, partial } = traceMessage(AllTagsCodec, fromHex("01 01 01 04 0000"), 0);
    expect(partial).toEqual({ a: 1 });
    expect(spans.slice(-3).map(formatSpan)).toEqual([
      "1-2 in 2 body taggedFields: uvarint count = 1",
      "2-3 in 2 body taggedFields: uvarint tag = 1",
      "3-4 in 2 body taggedFields: uvarint size = 4",
    ]);
  });
});

describe("traceMessage() options", () => {
  it("replaceInvalidUtf8 applies to both the message and the spans", () => {
    const body = fromHex("00000001 0002 61ff");
    const options = { replaceInvalidUtf8: true };
    const { spans, message } = traceMessage(MetadataRequestCodec, body, 1, options);
    expect(message).toEqual(MetadataRequestCodec.decode(body, 1, options));
    expect(message?.invalidText?.length).toBe(1);
    expect(spans.find(({ type }) => type === "string")?.value).toBe("a\ufffd");
  });
  it("spans have the same text with and without replaceInvalidUtf8", () => {
    const names = ["", "a".repeat(64), "a".repeat(65), "\u0080", "\ufeffa"];
    const body = encodeMetadataRequest({ topics: names.map((name) => ({ name })) }, 1);
    for (const replaceInvalidUtf8 of [false, true]) {
      const { spans } = traceMessage(MetadataRequestCodec, body, 1, { replaceInvalidUtf8 });
      const strings = spans.filter(({ type, role }) => type === "string" && role === "field");
      expect(strings.map(({ value }) => value)).toEqual(names);
    }
  });
  it("allowTrailingBytes leaves the extra bytes without a span", () => {
    const options = { allowTrailingBytes: true };
    const { spans, error } = traceMessage(HeartbeatResponseCodec, new Uint8Array(9), 1, options);
    expect([error, spans[0]!.end]).toEqual([undefined, 6]);
  });
  it("the missing option allows counts and lengths to extend past the input", () => {
    const body = encodeMetadataRequest({ topics: [{ name: "abc" }, { name: "def" }] }, 1);
    const trace = (length: number, missing?: number) =>
      traceMessage(MetadataRequestCodec, body.subarray(0, length), 1, missing ? { missing } : {});
    for (let length = 0; length < body.length; length++) {
      const { spans, error } = trace(length, body.length - length);
      const all = getLeaves(trace(body.length).spans).filter(({ end }) => end <= length);
      expect(getLeaves(spans).map(({ end }) => end)).toEqual(all.map(({ end }) => end));
      expect(error?.reason).toBe("truncated");
    }
    const cut = trace(7, 7);
    expect(cut.partial).toEqual({ topics: [{}] });
    expect(cut.error?.message).toBe(
      "Cannot decode MetadataRequest.topics[0].name at byte 6: expected string (3 bytes), found 1 byte",
    );
    expect(trace(7, 6).error?.reason).toBe("truncated");
    expect(trace(4, 3).error?.reason).toBe("length-out-of-range"); // two topics take 4 bytes
    expect(trace(7, NaN).error?.reason).toBe("length-out-of-range");
  });
  it("the missing option returns the available elements of an int32 array", () => {
    const read = (r: Reader) => ({
      f: readBool(r, "f"),
      s: readInt16(r, "s"),
      l: readInt32s(r, "l", CLASSIC),
    });
    const body = fromHex("01 0002 00000003 00000001 00000002 0000"); // half of the third is missing
    const { partial, error } = traceMessage(createCodec(read), body, 0, { missing: 2 });
    expect(partial).toEqual({ f: true, s: 2, l: [1, 2] });
    expect([error?.path, error?.offset]).toEqual([["l"], 7]);
  });
  it("the missing option causes no error if the message ends before the missing bytes", () => {
    const { message, error } = traceMessage(HeartbeatResponseCodec, new Uint8Array(6), 1, {
      missing: 5,
    });
    expect([message?.errorCode, error]).toEqual([0, undefined]);
  });
  it("the missing option raises the default budget but not an explicit one", () => {
    const read = (r: Reader) => ({ l: allocateList(r, readCount(r, "l", CLASSIC, 1), 60) });
    const trace = (missing: number) =>
      traceMessage(createCodec(read), fromHex("00000bb8"), 0, { missing });
    expect(trace(2999).error?.reason).toBe("length-out-of-range");
    expect(trace(3000).error).toBeUndefined(); // 180,000 bytes of heap
    const options = { missing: 3000, limits: { budget: 65_536 } };
    const { error } = traceMessage(createCodec(read), fromHex("00000bb8"), 0, options);
    expect(error?.reason).toBe("limit-memory");
  });
  it("limits apply as they do when decoding", () => {
    const body = encodeMetadataRequest({ topics: [{ name: "a" }, { name: "b" }] }, 1);
    const { error, partial } = traceMessage(MetadataRequestCodec, body, 1, {
      limits: { elements: 1 },
    });
    expect([error?.reason, partial]).toEqual(["limit", { topics: [] }]);
  });
  it("limits.budget keeps the value read just before it runs out", () => {
    const read = (r: Reader) => ({ n: readNullableString(r, "n", COMPACT), i: readInt64(r, "i") });
    const { error, partial } = traceMessage(createCodec(read), new Uint8Array(9), 0, {
      limits: { budget: 0 },
    });
    expect([error?.reason, partial]).toEqual(["limit-memory", { n: null }]);
  });
  it("maxSpans limits the spans but still decodes the whole message", () => {
    const body = encodeMetadataRequest({ topics: [{ name: "a" }, { name: "b" }] }, 1);
    const all = traceMessage(MetadataRequestCodec, body, 1);
    for (const maxSpans of [0, 1, 5, all.spans.length, NaN]) {
      const { spans, omitted, message } = traceMessage(MetadataRequestCodec, body, 1, { maxSpans });
      expect(message).toEqual(all.message);
      expect(spans).toEqual(all.spans.slice(0, maxSpans || 0));
      expect(spans.length + omitted).toBe(all.spans.length);
    }
  });
  it("maxSpans limits the partial message to the fields that have spans", () => {
    const body = encodeMetadataRequest({ topics: [{ name: "a" }, { name: "b" }] }, 1);
    const cut = body.subarray(0, -1);
    const { partial } = traceMessage(MetadataRequestCodec, cut, 1, { maxSpans: 6 });
    expect(partial).toEqual({ topics: [{ name: "a" }] });
    expect(traceMessage(MetadataRequestCodec, cut, 1, { maxSpans: 0 }).partial).toBeUndefined();
  });
  it("default options produce spans that survive structuredClone", () => {
    const body = encodeMetadataRequest({ topics: [{ name: "a" }] }, 1);
    const { spans } = traceMessage(MetadataRequestCodec, body, 1);
    expect(structuredClone(spans)).toEqual(spans);
    expect(formatPath(spans.at(-1)!.path)).toBe("topics[0].name");
  });
});

describe("traceMessage() limits", () => {
  it("apply even if they are inherited from a prototype", () => {
    const body = encodeMetadataRequest({ topics: [{ name: "a" }, { name: "b" }] }, 1);
    const limits = Object.create({ elements: 1 });
    expect(traceMessage(MetadataRequestCodec, body, 1, { limits }).error?.reason).toBe("limit");
  });
});
