import { describe, expect, it } from "vitest";
import { runWithReport } from "./failure_report.ts";
import { Deployment } from "./kit.ts";
import { catchRejection, hang } from "./promises.ts";

async function getReport(test: () => Promise<unknown>): Promise<string> {
  return (await catchRejection(runWithReport(test)) as Error).message;
}

describe("the report of a failed test", () => {
  it("has the actual value, and the status and last events of each client", async () => {
    const report = await getReport(() =>
      new Deployment().run(async (t) => {
        t.append(2);
        const reader = await t.start({ groupId: "g" });
        await t.untilEqual(() => reader.records.length, 3);
      })
    );
    expect(report).toMatch(/expected 2 to be 3[^]*"state":"running"[^]*ms assigned: /);
  });

  it("says what a client that never connects is waiting for", async () => {
    const report = await getReport(() =>
      new Deployment({ brokers: 1 }).run(async (t) => {
        t.cluster.stop(1);
        await t.connectProducer({ retryConnect: true, onEvent() {} });
      })
    );
    expect(report).toMatch(/not settle within 200000 ms[^]*\(connecting\)[^]*ECONNREFUSED/);
  });

  it("comes long before the test's timeout if nothing advances the clock", async () => {
    const report = await getReport(() => new Deployment().connectProducer().then(hang));
    expect(report).toMatch(/nothing advances the virtual clock[^]*producer \(connected\)/);
  });
});
