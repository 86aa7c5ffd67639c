import { checkUsage } from "../wire/errors.ts";

/** One problem with an option, a Kafka property or a redirect rule. */
export interface OptionIssue {
  /** An error rejects the options. A warning marks something valid that is probably a mistake. */
  readonly level: "error" | "warning";
  /** A stable identifier for programs, such as `UNKNOWN`, `RANGE` or `BAD_CIDR`. */
  readonly code: string;
  /** The name of the option or Kafka property, such as `limits.elements`. */
  readonly setting: string;
  /** For redirect rules, the index of the rule, counted from 0. */
  readonly rule?: number;
  /** For options written as text, the position of the problem, counted from 1. */
  readonly column?: number;
  /** A description of the problem. It never contains a secret. */
  readonly message: string;
  /** A remedy that needs code, such as `set the partitioner option`. It follows "…, or". */
  readonly alternative?: string;
}

/**
 * Thrown when options, Kafka properties or redirect rules are invalid. It lists every problem, not
 * only the first.
 *
 * @example
 * ```ts
 * import assert from "node:assert/strict";
 * import { Connection, OptionsError } from "kafka-wire";
 *
 * const options = { host: "localhost", port: 9092, seed: 1, connectTimeoutMs: -1 };
 * assert.throws(() => new Connection(options), OptionsError);
 * ```
 */
export class OptionsError extends RangeError {
  /** All errors and warnings, in the order in which they were found. */
  readonly issues: readonly OptionIssue[];

  /** Creates the error. `issues` must contain at least one issue of level `error`. */
  constructor(issues: readonly OptionIssue[]) {
    checkUsage(Array.isArray(issues), "new OptionsError(issues)");
    const sentences = issues.filter(({ level }) => level === "error").map(formatIssue);
    super(sentences.join("\n"));
    this.name = "OptionsError";
    this.issues = issues;
  }
}

function formatIssue(issue: OptionIssue): string {
  const { code, setting, rule, column, message, alternative } = issue;
  if (code === "UNKNOWN") return message;
  const inRule = rule === undefined ? "" : ` rule ${rule}`;
  const atColumn = column === undefined ? "" : `, column ${column}`;
  const verdict = code === "REQUIRED" ? "Missing" : "Invalid";
  const remedy = alternative ? `, or ${alternative}` : "";
  return `${verdict} ${setting}${inRule}${atColumn}: ${message}${remedy}`;
}
