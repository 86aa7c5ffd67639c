import { encodeInto } from "../../mod.ts";
import { describe, expect, it } from "vitest";
import { decodeDescribeConfigsResponse } from "../../codec/protocol/messages/describe-configs.ts";
import { decodeMetadataResponse } from "../../codec/protocol/messages/metadata.ts";
import { type Message, sameBytes } from "../support/same.ts";
import { type Case, cases, findCase, findMismatch, type metadata } from "./data.ts";
import { withDoublesAndRopes } from "./variants.ts";
import { encodeDescribeConfigsNaively, encodeMetadataNaively } from "./naive.ts";
import { decodeBaseline } from "./baseline.ts";

/** Metadata L is too slow for this suite. `npm run bench` verifies it. */
const tested = cases.filter(({ name }) => name !== "Metadata L v12");

describe("benchmark messages", () => {
  for (const benchCase of tested) {
    const { name, codec, version, message } = benchCase;
    it(`encode to the expected length and hash: ${name}`, async () => {
      expect(await findMismatch(benchCase, encodeCase(name))).toBe(undefined);
    });
    it(`decode to the original values: ${name}`, () => {
      expect(findDifference(codec.decode(encodeCase(name), version), expectedMessage(benchCase)))
        .toBe("");
    });
    it(`encode to the same bytes with doubles and ropes: ${name}`, () => {
      const target = new Uint8Array(benchCase.length);
      expect(encodeInto(benchCase.codec, withDoublesAndRopes(message()) as never, version, target))
        .toBe(benchCase.length);
      expect(sameBytes(target, encodeCase(name))).toBe(true);
    });
    it(`keep their values when converted to doubles and ropes: ${name}`, () => {
      expect(findDifference(withDoublesAndRopes(message()), message())).toBe("");
    });
  }
});

describe("benchmark reference implementations", () => {
  const M = encodeCase("Metadata M v12");
  const configs = encodeCase("DescribeConfigs x100 v4");

  it("decode Metadata to the same value as the library", () => {
    expect(findDifference(decodeMetadataResponse(M, 12), decodeBaseline(M))).toBe("");
  });
  it("encode Metadata to the same bytes as the library", () => {
    const body = encodeMetadataNaively(decodeMetadataResponse(M, 12));
    expect(sameBytes(body, M)).toBe(true);
  });
  it("encode DescribeConfigs to the same bytes as the library", () => {
    const body = encodeDescribeConfigsNaively(decodeDescribeConfigsResponse(configs, 4));
    expect(sameBytes(body, configs)).toBe(true);
  });
});

function encodeCase(name: string): Uint8Array {
  const { codec, message, version } = findCase(name);
  return codec.encode(message(), version);
}

/** Returns the message of a case, with defaults for the fields that its version lacks. */
function expectedMessage({ message, version }: Case): object {
  const all = message();
  if (!("topics" in all)) return all;
  const { topics, ...rest } = all as Metadata;
  return { ...rest, topics: topics.map((topic) => expectedTopic(topic, version)) };
}

type Metadata = ReturnType<typeof metadata>;
type Topic = Metadata["topics"][number];

function expectedTopic(topic: Topic, version: number): Topic {
  return {
    ...topic,
    topicId: version >= 10 ? topic.topicId : "A".repeat(22),
    partitions: topic.partitions.map((p) => version >= 7 ? p : { ...p, leaderEpoch: -1 }),
  };
}

/** Returns the first difference from `expected`, or "". Extra fields in `found` are ignored. */
function findDifference(found: unknown, expected: unknown): string {
  if (typeof expected !== "object" || expected === null || typeof found !== "object") {
    return Object.is(found, expected) ? "" : `: expected ${expected}, found ${found}`;
  }
  const keys = Object.keys(expected);
  if (Array.isArray(expected)) keys.push("length");
  for (const key of keys) {
    const difference = findDifference((found as Message)?.[key], (expected as Message)[key]);
    if (difference !== "") return `.${key}${difference}`;
  }
  return "";
}
