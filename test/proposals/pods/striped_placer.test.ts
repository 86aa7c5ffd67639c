import { describe, expect, it } from "vitest";
import { createStripedPlacer, PlacementError } from "kafka-wire/pods";
import { readKafkaVectors } from "./kafka_vectors.ts";

describe("createStripedPlacer", () => {
  it("matches Kafka 4.4.0's StripedReplicaPlacer in three calls on each of 600 clusters", async () => {
    const vectors = await readKafkaVectors("placement");
    for (const { seed, brokers, calls } of vectors) {
      const placer = createStripedPlacer(seed);
      const actual = calls.map(({ count, replicationFactor }) => {
        try {
          const next = placer({ start: 0, replicationFactor, brokers, pods: [], location: "" });
          return Array.from({ length: count }, () => next());
        } catch (error) {
          if (error instanceof PlacementError) return undefined;
          throw error;
        }
      });
      expect(JSON.stringify(actual)).toBe(JSON.stringify(calls.map(({ replicas }) => replicas)));
    }
    const calls = vectors.flatMap(({ calls }) => calls);
    expect([vectors.length, calls.length]).toEqual([600, 1_800]);
    expect(calls.filter(({ replicas }) => replicas === undefined)).toHaveLength(296);
  });
});
