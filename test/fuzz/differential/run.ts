// Runs the comparison for many message versions and counts the results.

import { withoutStacks } from "../hostile/oracle.ts";
import { toHex } from "../../support/hex.ts";
import type { MessageVersion } from "../../support/plan.ts";
import { Progress } from "../../support/progress.ts";
import { createCases } from "./cases.ts";
import { compare } from "./compare.ts";
import type { Kafka, KafkaResult } from "./kafka.ts";
import { DIFFERENCES, MismatchError } from "./differences.ts";

const MAX_FAILURES = 10;

/** The results of a run. */
export class Report {
  cases = 0;
  unexplained = 0;
  /** Case counts by which side accepted the body. */
  readonly verdicts = new Map<string, number>();
  /** Case counts by known difference. One case may have several. */
  readonly differences = new Map<string, number>(
    Object.values(DIFFERENCES).map((difference) => [difference, 0]),
  );
  /** The shortest unexplained case of each of the first failing versions. */
  readonly failures: string[] = [];

  /** Compares the cases of one version. */
  add(
    target: MessageVersion,
    bodies: readonly Uint8Array[],
    results: readonly KafkaResult[],
  ): void {
    const failures = bodies.flatMap((bytes, i) => this.#compare(target, bytes, results[i]!) ?? []);
    this.cases += bodies.length;
    this.unexplained += failures.length;
    if (failures.length === 0 || this.failures.length >= MAX_FAILURES) return;
    this.failures.push(failures.reduce((a, b) => b.length < a.length ? b : a));
  }

  /** Formats the counts, one per line. */
  format(): string {
    const counts = [...[...this.verdicts].sort(), ...this.differences, [
      "unexplained",
      this.unexplained,
    ]];
    return counts.map(([name, n]) => `${`${n}`.padStart(9)}  ${name}`).join("\n");
  }

  #compare(target: MessageVersion, bytes: Uint8Array, result: KafkaResult): string | undefined {
    try {
      const { verdict, differences } = compare(target, bytes, result);
      const differs = verdict === "both accept" && differences.length > 0;
      increment(this.verdicts, differs ? "both accept, with a difference" : verdict);
      for (const difference of new Set(differences)) increment(this.differences, difference);
    } catch (error) {
      const problem = error instanceof MismatchError ? error.message : `thrown: ${error}`;
      return `${target.name} ${toHex(bytes)}: ${problem}`;
    }
  }
}

function increment(counts: Map<string, number>, name: string): void {
  counts.set(name, (counts.get(name) ?? 0) + 1);
}

/** Compares about `4 * values` bodies of each version, and prints the counts. */
export async function compareAll(
  kafka: Kafka,
  targets: readonly MessageVersion[],
  values: number,
): Promise<Report> {
  const report = new Report();
  const progress = new Progress(`Differential test of ${targets.length} versions`);
  for (const target of targets) {
    const bodies = createCases(target, values);
    const results = await kafka.decode(target, bodies);
    withoutStacks(() => report.add(target, bodies, results));
    progress.at(report.cases);
  }
  progress.end(`${report.cases} cases`);
  console.log(report.format());
  return report;
}
