import { describe, expect, it, onTestFinished } from "vitest";
import { Kafka } from "../differential/kafka.ts";
import { compareAll } from "../differential/run.ts";
import { allMessageVersions } from "../../support/plan.ts";

const VALUES = 350; // Per version. With 4 cases each, 715 versions make a million cases.

describe("message codecs", () => {
  it("match Kafka's classes on random and corrupt bodies, apart from known differences", async () => {
    const kafka = new Kafka();
    onTestFinished(() => kafka.stop());
    const targets = await kafka.selectSupported(allMessageVersions());
    const report = await compareAll(kafka, targets, VALUES);
    expect(report.failures).toEqual([]);
    expect(report.cases).toBeGreaterThanOrEqual(1_000_000);
    // A known difference without a case is either obsolete or no longer tested.
    expect([...report.differences].filter(([, cases]) => cases === 0)).toEqual([]);
  });
});
