import { describe, expect, it } from "vitest";
import { createPartitioner, isCanary } from "../../../codec/proposals/pods/mod.ts";
import { murmur2 } from "../../../codec/client/toolkit/partitioner.ts";
import { fromHex } from "../../support/hex.ts";
import { readKafkaVectors } from "./kafka_vectors.ts";

const OPTIONS = { partitions: 12, interval: 5, canary: true };

describe("murmur2", () => {
  it("matches Kafka 4.4.0's hash and default partition for 209 keys", async () => {
    const vectors = await readKafkaVectors("murmur2");
    expect(vectors).toHaveLength(209);
    const withoutCanaries = createPartitioner({ ...OPTIONS, interval: 0 });
    const withCanaries = createPartitioner(OPTIONS);
    for (const { hex, hash, positive } of vectors) {
      const key = fromHex(hex);
      expect([hex, murmur2(key)]).toEqual([hex, hash]);
      expect(withoutCanaries(key).partition).toBe(positive % 12);
      expect(withCanaries(key).defaultPartition).toBe(positive % 12);
      expect(withCanaries(key).partition).toBe([4, 9][positive % 2]);
    }
  });
  it("hashes only the bytes of a subarray", () => {
    const bytes = Uint8Array.of(9, 9, 9, 1, 2, 3, 4, 5, 9);
    expect(murmur2(bytes.subarray(3, 8))).toBe(murmur2(Uint8Array.of(1, 2, 3, 4, 5)));
  });
});

describe("createPartitioner", () => {
  it("cycles through the producer's own partitions, or all partitions if it has none", () => {
    for (const partitions of [1, 2, 4, 5, 6, 12, 31]) {
      const all = Array.from({ length: partitions }, (_, i) => i);
      for (const interval of [-1, 0, 1, 2, 3, 5, 10, 40]) {
        for (const canary of [false, true]) {
          const own = all.filter((partition) => isCanary(partition, interval) === canary);
          const expected = own.length > 0 ? own : all;
          const partitioner = createPartitioner({ partitions, interval, canary });
          const actual = [...expected, ...expected].map((_, hash) => partitioner(hash).partition);
          expect(actual).toEqual([...expected, ...expected]);
        }
      }
    }
  });
  it("reports the set of partitions that it chose among", () => {
    const among = (options: object) => createPartitioner({ ...OPTIONS, ...options })(0).among;
    expect(among({})).toBe("canary");
    expect(among({ canary: false })).toBe("main");
    expect(among({ partitions: 4 })).toBe("all");
    expect(among({ canary: false, interval: 1 })).toBe("all");
  });
  it("uses the low 31 bits of an integer key", () => {
    const partitioner = createPartitioner({ ...OPTIONS, canary: false });
    expect(partitioner(-1)).toEqual(partitioner(0x7fff_ffff));
  });
  it("supports the largest partition count", () => {
    const options = { partitions: 2_147_483_647, interval: 1_000_000_007, canary: true };
    expect(createPartitioner(options)(3).partition).toBe(2_000_000_013);
  });
  it("rejects an invalid partition count, interval or canary flag", () => {
    const invalid = {
      partitions: [0, -1, 1.5, NaN, 2_147_483_648],
      interval: [2.5, NaN, undefined, "5"],
      canary: ["false", undefined],
    };
    for (const [name, values] of Object.entries(invalid)) {
      for (const value of values) {
        expect(() => createPartitioner({ ...OPTIONS, [name]: value })).toThrow(`Invalid ${name}:`);
      }
    }
  });
  it("rejects a key that is neither bytes nor an integer, without printing it", () => {
    for (const key of ["secret", 0.7, NaN, undefined, new Uint16Array(2)]) {
      expect(() => createPartitioner(OPTIONS)(key as number)).toThrow(
        new TypeError(`Invalid key: expected a Uint8Array or an integer, found ${typeof key}`),
      );
    }
  });
});
