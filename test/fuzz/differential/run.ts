// reliability R-04: the cases of many versions against Kafka's classes, counted.

import { withoutStacks } from "../hostile/oracle.ts";
import { toHex } from "../../support/hex.ts";
import type { MessageVersion } from "../../support/plan.ts";
import { Progress } from "../../support/progress.ts";
import { casesOf } from "./cases.ts";
import { compare } from "./compare.ts";
import type { Answer, Kafka } from "./kafka.ts";
import { ROWS, Unexplained } from "./differences.ts";

const MOST_FAILURES = 10;

/** What became of the cases. */
export class Report {
  cases = 0;
  unexplained = 0;
  /** Cases by verdict. */
  readonly verdicts = new Map<string, number>();
  /** Cases by explanation; one may need several. */
  readonly rows = new Map<string, number>(Object.values(ROWS).map((row) => [row, 0]));
  /** The shortest unexplained case of the first few versions that have any. */
  readonly failures: string[] = [];

  /** Compares the cases of one version. */
  add(place: MessageVersion, bodies: readonly Uint8Array[], answers: readonly Answer[]): void {
    const failures = bodies.flatMap((bytes, i) => this.#one(place, bytes, answers[i]!) ?? []);
    this.cases += bodies.length;
    this.unexplained += failures.length;
    if (failures.length === 0 || this.failures.length >= MOST_FAILURES) return;
    this.failures.push(failures.reduce((a, b) => b.length < a.length ? b : a));
  }

  /** The counts, one a line. */
  table(): string {
    const counts = [...[...this.verdicts].sort(), ...this.rows, ["unexplained", this.unexplained]];
    return counts.map(([name, n]) => `${`${n}`.padStart(9)}  ${name}`).join("\n");
  }

  #one(place: MessageVersion, bytes: Uint8Array, answer: Answer): string | undefined {
    try {
      const { verdict, rows } = compare(place, bytes, answer);
      const differs = verdict === "both accept" && rows.length > 0;
      count(this.verdicts, differs ? "both accept, with a difference" : verdict);
      for (const row of new Set(rows)) count(this.rows, row);
    } catch (error) {
      const what = error instanceof Unexplained ? error.message : `thrown: ${error}`;
      return `${place.name} ${toHex(bytes)}: ${what}`;
    }
  }
}

function count(counts: Map<string, number>, name: string): void {
  counts.set(name, (counts.get(name) ?? 0) + 1);
}

/** About four times `values` cases of each of these versions. */
export async function compareAll(
  kafka: Kafka,
  places: readonly MessageVersion[],
  values: number,
): Promise<Report> {
  const report = new Report();
  const progress = new Progress(`R-04 ${places.length} versions`);
  for (const place of places) {
    const bodies = casesOf(place, values);
    const answers = await kafka.ask(place, bodies);
    withoutStacks(() => report.add(place, bodies, answers));
    progress.at(report.cases);
  }
  progress.end(`${report.cases} cases`);
  console.log(report.table());
  return report;
}
