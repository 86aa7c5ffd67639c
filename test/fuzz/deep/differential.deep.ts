import { describe, expect, it } from "vitest";
import { Kafka } from "../differential/kafka.ts";
import { compareAll } from "../differential/run.ts";
import { bodyVectors } from "../../support/vectors.ts";

const VALUES = 350; // of each version; 744 × 4 × 350 are more than a million cases

const places = [...new Set((await bodyVectors("kafka-4.4")).map(({ place }) => place))];

describe("reliability R-04, deep: a random or damaged message", () => {
  it("is to Kafka's classes what it is to the library, or a named row says why not", async () => {
    const kafka = new Kafka();
    const report = await compareAll(kafka, places, VALUES).finally(() => kafka.stop());
    expect(report.failures).toEqual([]);
    expect(places.length).toBe(744);
    expect(report.cases).toBeGreaterThanOrEqual(1_000_000);
    // An explanation that no case needs is no longer true, or no longer tested.
    expect([...report.rows].filter(([, cases]) => cases === 0)).toEqual([]);
  });
});
