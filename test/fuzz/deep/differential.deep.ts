import { describe, expect, it } from "vitest";
import { Kafka } from "../differential/kafka.ts";
import { compareAll } from "../differential/run.ts";
import { bodyVectors } from "../../support/vectors.ts";

const VALUES = 350; // Per version. 744 × 4 × 350 is more than a million cases.

const targets = [...new Set((await bodyVectors("kafka-4.4")).map((vector) => vector.place))];

describe("message codecs", () => {
  it("match Kafka's classes on random and corrupt bodies, apart from known differences", async () => {
    const kafka = new Kafka();
    const report = await compareAll(kafka, targets, VALUES).finally(() => kafka.stop());
    expect(report.failures).toEqual([]);
    expect(targets.length).toBe(744);
    expect(report.cases).toBeGreaterThanOrEqual(1_000_000);
    // A known difference without a case is either obsolete or no longer tested.
    expect([...report.differences].filter(([, cases]) => cases === 0)).toEqual([]);
  });
});
