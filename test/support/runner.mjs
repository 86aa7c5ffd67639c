// Vitest's runner, with the reports of failure_report.ts and the marks of slow.ts.

import { readFileSync } from "node:fs";
import { isDeepStrictEqual } from "node:util";
import { expect, TestRunner } from "vitest";
import { runWithReport } from "./failure_report.ts";
import { hasSlowMarks, isMarkedSlow } from "./slow.ts";

// Vitest needs several microseconds for each byte that it compares. This only recognizes equal
// bytes, so Vitest still decides and reports every other case.
expect.addEqualityTesters([
  (a, b) => a instanceof Uint8Array && isDeepStrictEqual(a, b) ? true : undefined,
]);

export default class ReportingRunner extends TestRunner {
  // Vitest's own filters would report the other suite's tests as skipped. It also counts the tests
  // before it calls a subclass's `onCollected`, so they have to be removed in a wrapper.
  onBeforeCollect() {
    const { onCollected, config: { name } } = this;
    if (name !== "quick" && name !== "slow-marked") return;
    this.onCollected = (files) => {
      for (const file of files) {
        // The config finds the files in the same way, so no test can be left out of both suites.
        if (!hasSlowMarks(readFileSync(file.filepath, "utf8"))) continue;
        keepTests(file, (test) => isMarkedSlow(test.name) === (name === "slow-marked"));
      }
      return onCollected(files);
    };
  }

  runTask(test) {
    return runWithReport(TestRunner.getTestFn(test));
  }
}

/** Removes the other tests from a suite, and returns whether any are left. */
function keepTests(suite, isKept) {
  suite.tasks = suite.tasks.filter((task) => task.tasks ? keepTests(task, isKept) : isKept(task));
  return suite.tasks.length > 0;
}
