import { formatFinding } from "../../../analysis/diagnosis/format_diagnosis.ts";
import type { Finding } from "../../../analysis/mod.ts";
import { wrap } from "../../../analysis/text/strings.ts";
import { formatCount } from "../../../capture/format.ts";
import { checkCluster, type CheckStep } from "../../../check/mod.ts";
import { CHECK_OPTIONS } from "../../../check/options.ts";
import { type Arguments, MAX_INT32 } from "../arguments.ts";
import { getExitStatus, parseFailOn } from "../fail_on.ts";
import { formatJsonLine } from "../json_line.ts";
import type { Output } from "../output.ts";
import { readApplicationOptions } from "./options.ts";

const LABEL_WIDTH = 10;

/** Runs `kafka-wire check`. */
export async function runCheck(args: Arguments, output: Output): Promise<number> {
  const [timeoutMs] = args.getIntegers("timeout", 100, MAX_INT32);
  const groupId = args.get("group");
  const failOn = parseFailOn(args) ?? "error";
  let printing: Promise<unknown> = Promise.resolve();
  const print = (lines: string[]) => {
    printing = printing.then(() => output.print(lines));
    printing.catch(() => {}); // It is awaited at the end.
  };
  const { findings, steps } = await checkCluster({
    ...readApplicationOptions(args, CHECK_OPTIONS),
    topics: args.getAll("topic"),
    ...groupId !== undefined && { groupId },
    ...timeoutMs !== undefined && { timeoutMs },
    onStep: (step) => {
      if (!args.has("json")) print(formatStep(step, output.proseWidth));
    },
    onWait: (message) => output.printError(message),
  });

  const count = (severity: string) => findings.filter((it) => it.severity === severity).length;
  const problems = ["error", "warning"].filter(count).map((it) => formatCount(count(it), it));
  const reasons = new Set(steps.flatMap(({ reason }) => reason ?? []));
  const doubt = reasons.has("undecided") && "It is not known whether the group makes progress.";
  const verdict = [
    problems.length > 0
      ? `Found ${problems.join(" and ")}.`
      : doubt
      ? "Inconclusive."
      : `No problems found${reasons.size > 0 ? " in the steps that could be checked" : ""}.`,
    reasons.has("failed") && "The result is incomplete: see the unchecked steps.",
    doubt,
  ].filter(Boolean).join(" ");
  print(
    args.has("json")
      ? [formatJsonLine({ findings, steps: steps.map(({ finding: _, ...step }) => step) })]
      : ["", ...wrap(verdict, "", "", output.proseWidth)],
  );
  await printing;
  // A stuck group is a warning.
  return getExitStatus(failOn, findings, { warning: doubt }, output);
}

function formatStep({ result, title, finding }: CheckStep, width: number): string[] {
  if (finding) return formatFinding(finding as Finding, width);
  const label = result === "passed" ? "ok" : "unchecked";
  return wrap(title, label.padEnd(LABEL_WIDTH), " ".repeat(LABEL_WIDTH), width);
}
