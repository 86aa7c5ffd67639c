/**
 * Something that a capture shows to be wrong, or that limits what it can show.
 *
 * @experimental
 */
export interface Finding {
  /** The kind of problem. The reference on captures describes each, with its thresholds. */
  readonly kind:
    | "unreachable-advertised-listener"
    | "mixed-clusters"
    | "protocol-mismatch"
    | "authentication-failure"
    | "broker-down"
    | "unresponsive-broker"
    | "planned-shutdown"
    | "under-replicated"
    | "corrupt-batch"
    | "malformed-message"
    | "mismatched-responses"
    | "authorization-failure"
    | "message-too-large"
    | "throttled"
    | "high-latency"
    | "dropped-connections"
    | "packet-loss"
    | "fenced-producer"
    | "open-transaction"
    | "lost-records"
    | "skipped-records"
    | "repeated-records"
    | "rebalance-storm"
    | "slow-rebalance"
    | "uneven-assignment"
    | "stuck-consumer"
    | "consumer-lag"
    | "producer-lag"
    | "timestamps-in-seconds"
    | "inefficient-client"
    | "error-responses"
    | "hot-partition"
    | "incomplete-capture";
  /**
   * `error` if a client could not do its work or records were lost, `warning` if clients were slowed
   * down or the evidence is weaker, and `info` for what may well be normal.
   */
  readonly severity: "error" | "warning" | "info";
  /** One line that states what happened and to whom. Like the other texts, it is already escaped. */
  readonly title: string;
  /** What the capture shows, with a note if the evidence is indirect. */
  readonly detail: string;
  /** The titles of the other findings that this problem has caused, the most severe first. */
  readonly related?: readonly string[];
  /** What to check or change. */
  readonly advice: string;
  /**
   * A `kafka-wire` command line that the advice refers to. It is safe to paste into a POSIX shell,
   * fish, PowerShell or cmd.exe, and is absent if it would need a name that is not.
   */
  readonly command?: string;
  /** The record that a consumer has not got past, and the `id` of a Fetch response that has it. */
  readonly record?: {
    readonly event: number;
    readonly topic: string;
    readonly partition: number;
    readonly offset: number;
  };
  /** `start` and `end` as text, in the format that the `time` option of `Diagnosis` selects. */
  readonly when: string;
  /** When the problem began, in seconds from the first packet, or 0 without timestamps. */
  readonly start: number;
  /** When the problem was last seen, in seconds from the first packet. */
  readonly end: number;
  /** The `id`s of up to 20 events that show the problem, in ascending order. */
  readonly events: readonly number[];
}

/**
 * The result of a diagnosis in one word.
 *
 * - `problem`: a finding is a warning or an error.
 * - `inconclusive`: none is, but the capture has no response, is shorter than 15 s, has a
 *   `flaw`, or lacks the evidence for a check that has `isRequired`.
 * - `healthy`: neither applies. That covers only the traffic in the capture.
 *
 * @experimental
 */
export type DiagnosisVerdict = "problem" | "inconclusive" | "healthy";

/**
 * The traffic that a diagnosis is based on, and what it could and could not show.
 *
 * @experimental
 */
export interface ExaminedTraffic {
  /** The seconds from the first packet to the last. */
  readonly seconds: number;
  /** The number of requests that were decoded. */
  readonly requests: number;
  /** The number of responses that were decoded. */
  readonly responses: number;
  /** The number of connections with Kafka traffic. */
  readonly connections: number;
  /** The number of broker addresses that those connections went to. */
  readonly brokers: number;
  /** The number of probable broker addresses with TLS that could not be decrypted, if any. */
  readonly encryptedBrokers?: number;
  /** For each consumer that keeps up, a sentence on what it was seen to do. */
  readonly scope: readonly string[];
  /**
   * A flaw of the capture that could hide any problem, such as `the snap length has cut packets`.
   * If there is one, no check passes.
   */
  readonly flaw?: string;
  /** The checks that passed. A subject is not listed for a check that a finding about it contradicts. */
  readonly checked: readonly DiagnosisCheck[];
  /** The checks for which the capture is too short or too partial. */
  readonly unchecked: readonly DiagnosisCheck[];
}

/**
 * Something that a diagnosis checks, and the subjects for which it had the same result.
 *
 * @experimental
 */
export interface DiagnosisCheck {
  /** What is checked, such as `progress` or `logins`. */
  readonly name: string;
  /** Such as `group "billing"` or `broker 2`, escaped. Empty if the capture shows no subject. */
  readonly subjects: readonly string[];
  /** Why the subjects could not be checked. Absent for a pass. */
  readonly reason?: string;
  /** Set if the diagnosis is inconclusive without this check. */
  readonly isRequired?: true;
  /** A `kafka-wire check` command that measures what a required check could not. */
  readonly command?: string;
}
