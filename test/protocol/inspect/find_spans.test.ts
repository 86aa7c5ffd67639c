import { describe, expect, it } from "vitest";
import { type Span, traceMessage, traceResponseFrame } from "kafka-wire/inspect";
import { findFieldSpans, findSpanAt } from "../../../codec/protocol/inspect/find_spans.ts";
import { DescribeCluster } from "kafka-wire/messages";
import { secrets } from "../../../codec/protocol/catalog/secrets.ts";
import { allMessageVersions, syntheticMessageVersions } from "../../support/plan.ts";
import type { Message } from "../../support/same.ts";
import { fromHex, toHex } from "../../support/hex.ts";
import { createFullMessage } from "../../support/values.ts";
import { bodyVectors, type Vector } from "../../support/vectors.ts";

const golden = await bodyVectors("kafka-4.4");

describe("findSpanAt()", () => {
  it("returns the innermost span for every byte", () => {
    for (const { codec, version, plan } of syntheticMessageVersions()) {
      const body = codec.encode(createFullMessage(plan), version);
      const { spans } = traceMessage(codec, body, version);
      for (let offset = 0; offset < body.length; offset++) {
        expect(findSpanAt(spans, offset)).toBe(innermost(spans, offset));
      }
    }
  });
  it("returns undefined outside the input, and the frame span for undecoded bytes", () => {
    const frame = fromHex("00000008 00000007 00 000000"); // three bytes of throttleTimeMs
    const { spans } = traceResponseFrame(DescribeCluster, frame, 1);
    expect([findSpanAt(spans, -1), findSpanAt(spans, 12), findSpanAt([], 0)]).toEqual([
      undefined,
      undefined,
      undefined,
    ]);
    expect(findSpanAt(spans, 9)?.type).toBe("frame");
  });
});

function innermost(spans: readonly Span[], offset: number): Span | undefined {
  return spans.filter(({ start, end }) => start <= offset && offset < end).at(-1);
}

describe("findFieldSpans()", () => {
  for (const { message, path } of secrets) {
    it(`finds every value of the secret ${message}.${path.join(".")}`, () => {
      const vectors = golden.filter(({ place }) => place.codec.name === message);
      expect(vectors.length).toBeGreaterThan(0);
      const found = vectors.map((vector) => readFieldBytes(vector, path));
      expect(found).toEqual(vectors.map((vector) => valuesAt(decoded(vector), path)));
    });
  }
  it("returns the values inside an array or struct, without lengths and counts", () => {
    const place = allMessageVersions().find(({ name }) => name === "MetadataResponse v12")!;
    const body = place.codec.encode(createFullMessage(place.plan), 12);
    const { spans } = traceMessage(place.codec, body, 12);
    const lines = (path: string[]) =>
      findFieldSpans(spans, path).map(({ path, start, end }) => `${path.join(".")} ${end - start}`);
    expect(lines(["topics", "partitions", "isrNodes"])).toEqual([
      "topics.0.partitions.0.isrNodes.0 4",
    ]);
    expect(lines(["brokers"])).toEqual([
      "brokers.0.nodeId 4",
      "brokers.0.host 2",
      "brokers.0.port 4",
      "brokers.0.rack 2",
      "brokers.0.pod 2",
      "brokers.0.unknownTaggedFields.0 3",
    ]);
    expect(lines(["brokers", "nod"])).toEqual([]);
    expect(findFieldSpans(spans, []).length).toBeGreaterThan(lines(["topics"]).length);
  });
  it("does not match header fields", () => {
    const frame = fromHex("0000000a 00000007 0000 00000000");
    const api = { ...DescribeCluster, flexibleFrom: null, decodeResponse: () => ({}) };
    const { spans } = traceResponseFrame(api, frame, 0);
    expect(spans.some(({ path }) => path[0] === "correlationId")).toBe(true);
    expect(findFieldSpans(spans, ["correlationId"])).toEqual([]);
  });
});

function decoded({ place, body }: Vector): Message {
  return place.codec.decode(body, place.version) as Message;
}

function readFieldBytes({ place, body }: Vector, path: readonly string[]): string[] {
  const { spans } = traceMessage(place.codec, body, place.version);
  return findFieldSpans(spans, path).map(({ start, end }) => toHex(body.subarray(start, end)));
}

/** Returns the hex of a string or bytes field in all array elements. */
function valuesAt(value: unknown, path: readonly string[]): string[] {
  if (Array.isArray(value)) return value.flatMap((element) => valuesAt(element, path));
  if (value === null || value === undefined) return [];
  if (path.length > 0) return valuesAt((value as Message)[path[0]!], path.slice(1));
  return [toHex(typeof value === "string" ? new TextEncoder().encode(value) : value as Uint8Array)];
}
