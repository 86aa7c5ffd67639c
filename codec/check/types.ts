import type { Finding } from "../analysis/diagnosis/types.ts";

/**
 * A problem that `checkCluster` has found. It has the fields of a finding in a capture, but no
 * times or events. It is an `error` if it stops a client from working, or records were lost.
 *
 * @experimental
 */
export interface CheckFinding extends Omit<Finding, "kind"> {
  /**
   * The kind of problem: one of a capture, or one of these.
   *
   * - `unreachable-bootstrap-server`: it has no DNS entry or accepts no connection.
   * - `unknown-topic`, `unknown-group`: it does not exist, or no topic has an assigned ID.
   * - `no-coordinator`: groups or transactions cannot work.
   * - `rejected-setting`: the cluster does not accept a setting of the client.
   * - `unread-topic`: the group does not read a topic that was named.
   * - `incomplete-check`: a request has failed, and no other error explains that.
   */
  readonly kind:
    | Finding["kind"]
    | "unreachable-bootstrap-server"
    | "unknown-topic"
    | "unknown-group"
    | "no-coordinator"
    | "rejected-setting"
    | "unread-topic"
    | "incomplete-check";
}

/**
 * The result of one step on a client's path.
 *
 * @experimental
 */
export interface CheckStep {
  /** A step that is `"not checked"` has not passed. */
  readonly result: "passed" | "not checked" | "finding";
  /** One line that states the result. Control characters are escaped. */
  readonly title: string;
  /**
   * Why the result is `"not checked"`.
   *
   * - `failed`: a broker or a partition is down, or a request has failed. One of the findings is
   *   then an error.
   * - `undecided`: the check cannot tell whether the group has a lag, or is working on it.
   * - `denied`: the user lacks a permission.
   * - `unsupported`: the broker lacks an API, the step would disturb a running client, or the check
   *   does not cover this kind of group.
   * - `unknown`: the step needs something that was not given or found, such as a group ID.
   */
  readonly reason?: "failed" | "undecided" | "denied" | "unsupported" | "unknown";
  /** The problem, if the result is `"finding"`. */
  readonly finding?: CheckFinding;
}
