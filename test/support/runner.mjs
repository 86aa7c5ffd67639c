// Vitest's runner, with the reports of failure_report.ts.

import { TestRunner } from "vitest";
import { runWithReport } from "./failure_report.ts";

export default class ReportingRunner extends TestRunner {
  runTask(test) {
    return runWithReport(TestRunner.getTestFn(test));
  }
}
