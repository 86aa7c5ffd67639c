import { describe, expect, it } from "vitest";
import { allMessageVersions, getMessageVersion, type MessageVersion } from "../../support/plan.ts";
import type { Message } from "../../support/same.ts";
import { createMinimalMessage } from "../../support/values.ts";
import { getCodec } from "../../support/vectors.ts";
import {
  createFillings,
  encodeFilling,
  type Filling,
  findArrayFields,
  formatFilling,
  isWithinLimits,
  MIB,
  rankFillings,
  scaleToWireSize,
  withTags,
} from "./amplification.ts";
import { type Cost, withDecodeWorker } from "./heap.ts";
import { everyNth } from "./sampling.ts";

/** How many small messages together have the size of the large one. */
const SMALL_MESSAGES = 64;
/**
 * A quadratic decoder takes up to 64 times as long for the large message as for all the small ones.
 * A linear one can take 4 times as long, because only a large message survives garbage collections.
 */
const MAX_TIME_RATIO = 8;

const fields = findArrayFields(allMessageVersions());
const ranked = rankFillings(fields.flatMap(createFillings));
const sample = [...ranked.slice(0, 20), ...everyNth(ranked.slice(20), 120)];

describe("a decoded message", () => {
  it("is measured for the 20 worst array fields and a sample of the rest", () => {
    expect(fields.length).toBeGreaterThan(1600);
    expect(sample.length).toBeGreaterThan(25);
  });

  for (let i = 0; i < sample.length; i += 40) {
    it(`retains at most 64 KiB plus 32 times its size, for arrays ${i} to ${i + 39}`, async () => {
      const costs: Cost[] = [];
      await withDecodeWorker(1024, async (worker) => {
        for (const filling of sample.slice(i, i + 40)) {
          costs.push(await worker.measureFilling(filling, 1));
        }
      });
      expect(costs.filter(({ excess }) => excess > 0)).toEqual([]);
      // The budget must also be a reasonable estimate of the real size.
      expect(costs.filter(({ charged }) => charged < 0.4 || charged > 4)).toEqual([]);
    });
  }

  it("retains at most 64 KiB plus 32 times its size, for unknown tagged fields", async () => {
    const costs = await measureBodies([0, 1, 2, 100].flatMap(createTaggedBodies));
    expect(costs.filter(({ excess }) => excess > 0)).toEqual([]);
  });

  it("retains at most 64 KiB plus 32 times its size, for a tag on each tiny struct", async () => {
    const target = getMessageVersion(getCodec("MetadataRequest"), 9);
    const costs = await measureBodies([0, 1, 2, 5, 6].map((size) => {
      const topic = { name: "", unknownTaggedFields: [{ tag: 9, data: new Uint8Array(size) }] };
      const body = target.codec.encode({ topics: new Array(10_000).fill(topic) }, 9);
      return [`tags of ${size} bytes`, target, body];
    }));
    expect(costs.filter(({ excess }) => excess > 0)).toEqual([]);
    expect(costs.at(-1)!.ratio).toBeGreaterThan(0);
  });

  it("is rejected if it consists of tiny JoinGroup members, which exceed that", () => {
    const target = getMessageVersion(getCodec("JoinGroupResponse"), 9);
    const [field] = findArrayFields([target]);
    const body = encodeFilling({ field: field!, outer: 1, inner: 50_000, bytes: 1 });
    expect(isWithinLimits(target, body)).toBe(false);
  });

  it("is charged 0.8 to 2 times the heap that it retains, for typical responses", async () => {
    const costs = await measureBodies(
      createTypicalMessages().map(([name, version, message]) => {
        const target = getMessageVersion(getCodec(name), version);
        return [target.name, target, target.codec.encode(message, version)];
      }),
    );
    expect(costs.filter(({ charged }) => charged < 0.8 || charged > 2)).toEqual([]);
  });
});

describe("decoding a hostile message of 1 MiB", () => {
  it("succeeds or reaches a limit within a 96 MB heap", async () => {
    await withDecodeWorker(96, async (worker) => {
      for (const filling of everyNth(sample, 3)) {
        const body = encodeFilling(scaleToWireSize(filling, MIB));
        expect(await worker.decode(filling.field.target, body), formatFilling(filling))
          .toMatch(/^(decoded|limit|limit-memory)$/);
      }
    });
  });

  it("takes time in proportion to its size", () => {
    const ratios = findLongArrays().map(measureTimeRatio);
    expect(ratios.length).toBeGreaterThan(5);
    expect(ratios.filter((ratio) => ratio > MAX_TIME_RATIO)).toEqual([]);
  });
});

type NamedBody = [name: string, target: MessageVersion, body: Uint8Array];

function measureBodies(bodies: readonly NamedBody[]): Promise<Cost[]> {
  return withDecodeWorker(1024, async (worker) => {
    const costs: Cost[] = [];
    for (const body of bodies) costs.push(await worker.measureBody(...body));
    return costs;
  });
}

/** Returns bodies with many unknown tagged fields in a few structs. */
function createTaggedBodies(size: number): NamedBody[] {
  const addTags = (target: MessageVersion, message: Message, sections: number): NamedBody => {
    const body = withTags(target, target.codec.encode(message, target.version), sections, size);
    return [`${target.name}, tags of ${size} bytes`, target, body];
  };
  const header = getMessageVersion(getCodec("RequestHeader"), 2);
  const metadata = getMessageVersion(getCodec("MetadataResponse"), 13);
  const brokers = new Array(4).fill(createMinimalMessage(metadata.plan.body[1]!.struct!));
  return [
    addTags(header, createMinimalMessage(header.plan), 1),
    addTags(metadata, { ...createMinimalMessage(metadata.plan), brokers }, 4),
  ];
}

/** Returns responses like those of an ordinary cluster. */
function createTypicalMessages(): [name: string, version: number, message: Message][] {
  const numbers = (n: number) => Array.from({ length: n }, (_, i) => i);
  const name = (kind: string, i: number) => `${kind}-of-the-cluster-${i}`;
  const partitions = numbers(12).map((partitionIndex) => ({
    errorCode: 0,
    partitionIndex,
    leaderId: 1,
    replicaNodes: [1, 2, 3],
    isrNodes: [1, 2, 3],
  }));
  const topics = numbers(50).map((i) => ({ errorCode: 0, name: name("topic", i), partitions }));
  const brokers = numbers(9).map((nodeId) => ({
    nodeId,
    host: name("broker", nodeId),
    port: 9092,
  }));
  const configs = numbers(60).map((i) => ({
    name: name("setting", i),
    value: `${i * 1000}`,
    readOnly: false,
    isSensitive: false,
    synonyms: [{ name: name("synonym", i), value: `${i * 1000}`, source: 5 }],
  }));
  const results = [{
    errorCode: 0,
    errorMessage: null,
    resourceType: 2,
    resourceName: "a",
    configs,
  }];
  const versions = numbers(80).map((apiKey) => ({ apiKey, minVersion: 0, maxVersion: 9 }));
  const members = numbers(60).map((i) => ({
    memberId: name("member", i),
    groupInstanceId: null,
    metadata: new Uint8Array(30),
  }));
  const committed = numbers(200).map((partitionIndex) => ({
    partitionIndex,
    committedOffset: 123_456_789n,
    metadata: "",
    errorCode: 0,
  }));
  return [
    ["MetadataResponse", 12, { brokers, topics }],
    ["DescribeConfigsResponse", 4, { throttleTimeMs: 0, results }],
    ["ApiVersionsResponse", 3, { errorCode: 0, apiKeys: versions }],
    ["OffsetFetchResponse", 5, { topics: [{ name: "a", partitions: committed }] }],
    ["JoinGroupResponse", 7, {
      errorCode: 0,
      generationId: 3,
      protocolName: "range",
      leader: name("member", 0),
      memberId: name("member", 0),
      members,
    }],
  ];
}

/** Returns, for each element type, the worst single long array that is within the limits. */
function findLongArrays(): Filling[] {
  const byType = new Map<string, Filling>();
  for (const filling of ranked.filter(({ outer }) => outer === 1)) {
    const { target, path } = filling.field;
    const { type } = path.at(-1)!;
    if (!byType.has(type) && isWithinLimits(target, encodeFilling(filling))) {
      byType.set(type, filling);
    }
  }
  return [...byType.values()];
}

/** Returns the time for 1 MiB in one message divided by that in small ones. Retries if it is high. */
function measureTimeRatio(filling: Filling): number {
  const { codec, version } = filling.field.target;
  const encode = (bytes: number) => encodeFilling(scaleToWireSize(filling, bytes));
  const measure = (body: Uint8Array, runs: number) => {
    const start = performance.now();
    for (let i = 0; i < runs; i++) codec.decode(body, version);
    return performance.now() - start;
  };
  // With one-byte elements, the element limit is reached before 1 MiB.
  const size = encode(MIB).length > 0.9 * MIB ? MIB : 0.8 * MIB;
  const [small, large] = [encode(size / SMALL_MESSAGES), encode(size)];
  measure(small, SMALL_MESSAGES); // Compiling the decoder would lower the ratio.
  let min = Infinity;
  for (let i = 0; i < 8 && min > MAX_TIME_RATIO; i++) {
    min = Math.min(min, measure(large, 1) / measure(small, SMALL_MESSAGES));
  }
  return min;
}
