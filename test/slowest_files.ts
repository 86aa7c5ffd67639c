// Measures the test files, and starts the slowest first, so that no worker ends long after the others.
// Vitest does that only with the times of an earlier run, which a fresh clone does not have.

import { appendFileSync, readFileSync } from "node:fs";
import { relative } from "node:path";
import { BaseSequencer, type Reporter, type TestSpecification } from "vitest/node";

/** A copy of the report of `.ci/run`. An outdated line affects only the order. */
const SLOWEST = readFileSync(new URL("slowest_files.txt", import.meta.url), "utf8");

export class SlowestFirst extends BaseSequencer {
  override async sort(files: TestSpecification[]): Promise<TestSpecification[]> {
    const seconds = new Map(
      Array.from(SLOWEST.matchAll(/(\d+)s (.+)/g), ([, time, name]) => [name, Number(time)]),
    );
    const getSeconds = (file: TestSpecification) => seconds.get(formatName(file)) ?? 0;
    // The files of a suite stay together, because they can share their processes.
    return (await super.sort(files)).sort((a, b) =>
      a.project.name.localeCompare(b.project.name) || getSeconds(b) - getSeconds(a)
    );
  }
}

/** Appends a line for each test file to `path`. The time includes loading, which may start a broker. */
export function reportTimes(path: string): Reporter {
  return {
    onTestModuleEnd(file) {
      const { collectDuration, duration } = file.diagnostic();
      const seconds = Math.round((collectDuration + duration) / 1_000);
      appendFileSync(path, `${String(seconds).padStart(4)}s ${formatName(file)}\n`);
    },
  };
}

function formatName({ project, moduleId }: Pick<TestSpecification, "project" | "moduleId">) {
  return `${relative(".", moduleId)} (${project.name})`;
}
