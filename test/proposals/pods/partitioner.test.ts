import { describe, expect, it } from "vitest";
import { canaryPartitioner, isCanary } from "kafka-wire/pods";
import { murmur2 } from "../../../codec/client/producer/partitioner.ts";
import { fromHex } from "../../support/hex.ts";
import { readKafkaVectors } from "./kafka_vectors.ts";

const OPTIONS = { interval: 5, canary: true };
const record = (key: Uint8Array | null) => ({ topic: "t", key, value: null });

describe("murmur2", () => {
  it("matches Kafka 4.4.0's hash and default partition for 209 keys", async () => {
    const vectors = await readKafkaVectors("murmur2");
    expect(vectors).toHaveLength(209);
    const withoutCanaries = canaryPartitioner({ ...OPTIONS, interval: 0 });
    const canary = canaryPartitioner(OPTIONS);
    const regular = canaryPartitioner({ ...OPTIONS, canary: false });
    for (const { hex, hash, positive } of vectors) {
      const key = fromHex(hex);
      expect([hex, murmur2(key)]).toEqual([hex, hash]);
      expect(withoutCanaries(record(key), 12)).toBe(positive % 12);
      expect(canary(record(key), 12)).toBe([4, 9][positive % 2]);
      expect(regular(record(key), 12)).toBe([0, 1, 2, 3, 5, 6, 7, 8, 10, 11][positive % 10]);
    }
  });
});

describe("canaryPartitioner", () => {
  it("returns the producer's own partitions for a record without a key, or all if it has none", () => {
    for (const interval of [-1, 0, 1, 2, 3, 5, 10, 40]) {
      for (const canary of [false, true]) {
        const partitioner = canaryPartitioner({ interval, canary });
        for (const count of [1, 2, 4, 5, 6, 12, 31]) {
          const all = [...Array(count).keys()];
          const own = all.filter((partition) => isCanary(partition, interval) === canary);
          expect(partitioner(record(null), count)).toEqual(own.length > 0 ? own : all);
        }
      }
    }
  });
  it("returns the same list for the same partition count", () => {
    const partitioner = canaryPartitioner(OPTIONS);
    const [first, , third] = [12, 20, 12].map((count) => partitioner(record(null), count));
    expect(third).toBe(first);
  });
  it("rejects an invalid interval or canary flag", () => {
    const invalid = { interval: [2.5, NaN, undefined, "5"], canary: ["false", undefined] };
    for (const [name, values] of Object.entries(invalid)) {
      for (const value of values) {
        expect(() => canaryPartitioner({ ...OPTIONS, [name]: value })).toThrow(`Invalid ${name}:`);
      }
    }
  });
  it("rejects an invalid partition count", () => {
    for (const count of [0, -1, 1.5, NaN, 1_000_001]) {
      expect(() => canaryPartitioner(OPTIONS)(record(null), count))
        .toThrow('Invalid partition count of topic "t"');
    }
  });
  it("rejects a key that is not bytes, without printing it", () => {
    expect(() => canaryPartitioner(OPTIONS)(record("secret" as never), 12))
      .toThrow(new TypeError("Invalid key: expected a Uint8Array, found string"));
  });
});
