// `pods --plan`, and an audit's advice about a plan.

import {
  auditPlacement,
  planReassignment,
  type PodFinding,
  type PodTopic,
  type Reassignment,
} from "../../../proposals/pods/mod.ts";
import { CliError, ExitStatus } from "../errors.ts";
import { formatJsonLine } from "../json_line.ts";
import type { Output } from "../output.ts";
import { formatImpossibleMoves, formatPlanGaps, REASSIGNING } from "./format.ts";

type PlanOptions = Parameters<typeof planReassignment>[0];

/** An interval of 0 looks like the way to undo a rollout, but it lets any replica stay anywhere. */
const NO_RULES = "The plan contains no moves: --canary-interval 0 turns isolation off, and moves " +
  "nothing off the canary pod. To empty the pod, use an interval above every topic's number of " +
  "partitions, such as 1000000.";

/** What the input shows about planning, besides its brokers and topics. */
export interface PlanLimits {
  /** Why there can be no plan. */
  readonly obstacle?: string | undefined;
  /** Why a plan could be wrong. */
  readonly doubt?: string | undefined;
}

/** Returns whether an audit without errors could still have overlooked one. */
export function mayHideError(
  topics: readonly PodTopic[],
  findings: readonly PodFinding[],
): boolean {
  return topics.length === 0 ||
    findings.some(({ code }) => code === "POD_UNKNOWN" || code === "UNLABELLED");
}

/**
 * Prints the plan to standard output, and what it leaves out to standard error. The exit status is 0
 * only if the audit passes for the planned placement.
 */
export async function printPlan(
  options: PlanOptions,
  { obstacle, doubt }: PlanLimits,
  output: Output,
): Promise<number> {
  if (obstacle) throw new CliError(obstacle);
  const { reassignment, impossible } = planReassignment(options);
  const topics = applyPlan(options.topics, reassignment);
  const { findings } = auditPlacement({ brokers: options.brokers, topics, rules: options.rules });
  const errors = new Set(findings.flatMap((it) => it.severity === "error" ? it.code : []));
  const warnings = [...formatPlanGaps(findings), ...formatImpossibleMoves(impossible)];
  if (errors.size > 0) warnings.push(`The audit would still report ${[...errors].join(", ")}.`);
  if (doubt) warnings.push(doubt);
  for (const line of warnings) output.printError(`Warning: ${line}`);
  if (options.rules.size === 0) output.printError(NO_RULES);
  else if (reassignment.partitions.length === 0) output.printError("The plan contains no moves.");
  await output.print([formatJsonLine(reassignment)]);
  const hasFailed = errors.size > 0 || doubt || mayHideError(topics, findings);
  return hasFailed ? ExitStatus.FAILURE : ExitStatus.SUCCESS;
}

/** Returns the last lines of an audit: that a plan would help, or else why not. */
export function adviseOnPlan(
  options: PlanOptions,
  { obstacle }: PlanLimits,
  findings: readonly PodFinding[],
): string[] {
  if (obstacle === REASSIGNING) return ["", obstacle];
  if (!findings.some(({ code }) => code === "LEAK" || code === "SPILL")) return [];
  if (obstacle) return ["", obstacle];
  try {
    const { moves, impossible } = planReassignment(options);
    if (moves.length === 0) return ["", ...formatImpossibleMoves(impossible)];
    const what = impossible.length > 0 ? "some of these partitions" : "LEAK and SPILL";
    return ["", `Add --plan to print a reassignment that fixes ${what}.`];
  } catch (error) {
    if (error instanceof RangeError) return ["", error.message];
    throw error;
  }
}

function applyPlan(topics: readonly PodTopic[], { partitions: moved }: Reassignment): PodTopic[] {
  const planned = new Map(moved.map((it) => [`${it.topic}-${it.partition}`, it]));
  return topics.map(({ name, partitions }) => ({
    name,
    partitions: partitions.map((it) => planned.get(`${name}-${it.partition}`) ?? it),
  }));
}
