import type { Finding } from "../../analysis/diagnosis/types.ts";
import type { Arguments, Option } from "./arguments.ts";
import { ExitStatus } from "./errors.ts";
import type { Output } from "./output.ts";

/** The lowest severity of a finding that makes a command fail. */
export type FailOn = "error" | "warning";

/** Returns the `--fail-on` option of a command that prints findings. */
export function createFailOnOption(defaultSeverity?: FailOn): Option {
  return {
    name: "fail-on",
    value: "SEVERITY",
    description: "Exit with 1 if a finding is at least this severe: error or warning. " +
      (defaultSeverity ? `Default: ${defaultSeverity}.` : "By default, no finding does."),
  };
}

/** Returns the value of `--fail-on`, if it was specified. */
export function parseFailOn(args: Arguments): FailOn | undefined {
  const failOn = args.get("fail-on");
  if (failOn === undefined || failOn === "error" || failOn === "warning") return failOn;
  throw args.invalidValue("fail-on", failOn, "error or warning");
}

/**
 * Returns the exit status for a result. Without `failOn`, every result is a success.
 *
 * @param doubts Why `findings` may lack a problem of each severity. Printed if the status is 4.
 */
export function getExitStatus(
  failOn: FailOn | undefined,
  findings: readonly Pick<Finding, "severity">[],
  doubts: { readonly [severity in FailOn]?: string | false | undefined },
  output: Output,
): number {
  const fails = (severity: string) => failOn && (severity === "error" || severity === failOn);
  if (findings.some(({ severity }) => fails(severity))) return ExitStatus.FAILURE;
  const doubt = failOn && (doubts.error || doubts[failOn]);
  if (doubt) output.printError(`--fail-on ${failOn} cannot pass. ${doubt}`);
  return doubt ? ExitStatus.UNDECIDED : ExitStatus.SUCCESS;
}
