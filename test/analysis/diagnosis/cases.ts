// Registers tables of scenarios, each with all the findings that it must have.

import { describe, expect, it } from "vitest";
import { Diagnosis, type Finding } from "../../../codec/analysis/mod.ts";
import { type CaptureEvent, decodeCapture } from "../../../codec/capture/mod.ts";
import { registry } from "../../../codec/protocol/catalog/mod.ts";
import { diagnose, Scenario } from "./scenario.ts";

export type Stage = (scenario: Scenario) => unknown;

/**
 * A scenario, and a pattern for each finding. A pattern matches the start of
 * `severity kind: title | detail | advice | when`, and `…` in it stands for any text.
 */
type Case = readonly [stage: Stage, ...findings: string[]];

/** Replaces an event with any number of others. */
type Edit = (event: CaptureEvent) => CaptureEvent[];

export function describeCases(
  subject: string,
  cases: Readonly<Record<string, Case>>,
  edit?: Edit,
): void {
  describe(subject, () => {
    for (const [name, [stage, ...patterns]] of Object.entries(cases)) {
      it(name, async () => {
        const scenario = new Scenario();
        stage(scenario);
        const file = scenario.toFile();
        const texts = (await (edit ? diagnoseEdited(file, edit) : diagnose(file))).read().map(
          formatFinding,
        );
        expect(texts.map((text, i) => isMatch(text, patterns[i]) ? patterns[i] : text))
          .toEqual(patterns);
      });
    }
  });
}

/** Returns a stage that consists of several. */
export function all(...stages: Stage[]): Stage {
  return (scenario) => stages.map((stage) => stage(scenario));
}

async function diagnoseEdited(file: Uint8Array, edit: Edit): Promise<Diagnosis> {
  const diagnosis = new Diagnosis();
  for await (const event of decodeCapture(file, registry, { records: "batches" })) {
    for (const edited of edit(event)) diagnosis.add(edited);
  }
  return diagnosis;
}

function formatFinding({ severity, kind, title, detail, related, advice, when }: Finding): string {
  const symptoms = related ? ` Related: ${related.join(". ")}.` : "";
  return `${severity} ${kind}: ${title} | ${detail}${symptoms} | ${advice} | ${when}`;
}

function isMatch(text: string, pattern: string | undefined): boolean {
  const source = pattern?.replace(/[$()*+.?[\\\]^{|}]/g, "\\$&").replaceAll("…", ".*");
  return source !== undefined && new RegExp(`^${source}`).test(text);
}
